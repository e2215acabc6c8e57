//! Checks the formatting, lints and types of JavaScript, Python and Go, the crates that we depend on, and the workflows.
//!
//! The exceptions (`sources::EXCEPTIONS`) skip the checks of formatting and types, and in Go also `go vet`. Biome lints
//! all JavaScript. A type error in an exception never fails the check of a file that imports it. Tests are formatted and
//! linted, but need no types.

use std::collections::BTreeMap;
use std::io;
use std::path::Path;
use std::process::Command;

use crate::Result;
use crate::go;
use crate::node::Packages;
use crate::python;
use crate::run::{self, check, print};
use crate::setup::{self, Toolbox};
use crate::sources::{self, GO, JAVASCRIPT, PYTHON};
use crate::tally::Tally;

/// The folders of our Cargo workspaces.
pub const WORKSPACES: [&str; 5] = [".", "xtask", "xtask/bindgen", "xtask/split", "xtask/texts"];
const BIOME: &str = "tests/node_modules/.bin/biome";
const WORKFLOWS: &str = ".github/workflows";

/// Formats Rust, and the checked files of the other languages. It doesn't download Go only to format it.
pub fn format(tools: &mut Toolbox) -> Result<()> {
    setup::ensure_component(tools, "rustfmt", "fmt")?;
    for folder in WORKSPACES {
        run::pass_through(tools.cargo().args(["fmt", "--all"]).current_dir(folder))?;
    }
    Packages::Tests.ensure(tools)?;
    run::pass_through(tools.command(BIOME).args(["format", "--write"]).args(sources::checked(JAVASCRIPT)?))?;
    python::ensure_linters(tools)?;
    run::pass_through(tools.command("ruff").args(["format", "--no-cache"]).args(sources::all(PYTHON)?))?;
    if go::has_go(tools)? {
        run::pass_through(gofmt(tools)?.arg("-w").args(sources::checked(GO)?))
    } else {
        print("Go is not installed, so its files were not formatted. `cargo xtask test go` installs it.");
        Ok(())
    }
}

/// Checks that the list of exceptions has only become shorter.
pub fn exceptions() -> Result<Tally> {
    let errors = sources::exception_errors()?;
    errors.iter().for_each(|error| run::print_error(&format!("error: {error}")));
    Ok(Tally::check(errors.is_empty()))
}

/// Runs Biome and TypeScript's checker. Code in `www/` has the globals of a browser, and all other code those of Node.js.
pub fn javascript(tools: &mut Toolbox) -> Result<Tally> {
    let mut files = sources::checked(JAVASCRIPT)?;
    let mut tally = check(tools.command(BIOME).arg("format").args(&files)).map(with_format_hint)?;
    let all_files = sources::all(JAVASCRIPT)?;
    tally = tally + check(tools.command(BIOME).args(["lint", "--error-on-warnings"]).args(all_files))?;
    files.retain(|file| !sources::is_test(file));
    let (browser, node): (Vec<_>, Vec<_>) = files.iter().partition(|file| file.starts_with("www/"));
    let (worker, browser) = browser.into_iter().partition(|file| file.starts_with("www/service-worker/"));
    for (platform, files) in [("browser", browser), ("worker", worker), ("node", node)] {
        tally = tally + check(tools.command("node").args(["xtask/typecheck.mjs", platform]).args(files))?;
    }
    Ok(tally)
}

/// Runs Ruff and mypy on all Python files.
pub fn python(tools: &mut Toolbox) -> Result<Tally> {
    let mut files = sources::all(PYTHON)?;
    python::ensure_linters(tools)?;
    let ruff = |args: &[&str]| check(tools.command("ruff").args(args).arg("--no-cache").args(&files));
    let mut tally = ruff(&["format", "--check"]).map(with_format_hint)? + ruff(&["check"])?;
    files.retain(|file| !sources::is_test(file));
    // Scripts in different folders may have the same module name, which one run of mypy rejects.
    for files in by_folder(&files).into_values() {
        let mut mypy = tools.command("mypy");
        mypy.args(["--strict", "--follow-imports=silent", "--cache-dir"]);
        mypy.arg(run::target_directory().join("mypy"));
        // The example imports the adapter.
        mypy.env("MYPYPATH", "lab/adapters");
        tally = tally + check(mypy.args(files))?;
    }
    Ok(tally)
}

/// Runs gofmt and `go vet`.
pub fn go(tools: &mut Toolbox) -> Result<Tally> {
    let files = sources::checked(GO)?;
    // gofmt prints the files that differ, but succeeds.
    let has_output = |found: &mut bool, _: &str| *found = true;
    let (status, differs) = run::tee(gofmt(tools)?.arg("-l").args(&files), io::stdout(), has_output)?;
    let formatted = with_format_hint(Tally::check(status.success() && !differs));
    let exceptions = sources::exceptions()?;
    let vetted = by_folder(&files).into_keys().map(|folder| vet(tools, folder, &exceptions));
    Ok(formatted + vetted.sum::<Result<Tally>>()?)
}

/// The gofmt of the Go that the tests use. It isn't always on PATH.
fn gofmt(tools: &mut Toolbox) -> Result<Command> {
    go::ensure_go(tools)?;
    let root = run::output_of(go::command(tools)?.args(["env", "GOROOT"])).unwrap_or_default();
    let bundled = Path::new(&root).join("bin/gofmt");
    Ok(tools.command(bundled.to_str().filter(|_| bundled.is_file()).unwrap_or("gofmt")))
}

/// Vets the package in a folder. `go vet` takes only whole packages, so its findings in exceptions are filtered out.
/// It finds nothing else in a package in which an exception doesn't compile.
fn vet(tools: &Toolbox, folder: &Path, exceptions: &[String]) -> Result<Tally> {
    // With a list of files, it also works outside a module.
    let entries = folder.read_dir().map_err(|error| format!("can't read {}: {error}.", folder.display()))?;
    let names = entries.flatten().map(|entry| entry.file_name());
    let mut vet = go::command(tools)?;
    vet.arg("vet").args(names.filter(|name| sources::has_extension(&name.to_string_lossy(), GO)));
    print(&format!("in {}:", folder.display()));
    let collect =
        |files: &mut Vec<String>, line: &str| files.extend(file_of_finding(line).map(str::to_owned));
    let (status, files) = run::tee(vet.current_dir(folder), io::stdout(), collect)?;
    let exceptions: Vec<_> = exceptions.iter().flat_map(|file| Path::new(file).canonicalize()).collect();
    let is_exception = |file| folder.join(file).canonicalize().is_ok_and(|path| exceptions.contains(&path));
    let only_exceptions = !files.is_empty() && files.iter().all(is_exception);
    if only_exceptions {
        print(&format!("These findings don't count: their files are in {}.", sources::EXCEPTIONS));
    }
    Ok(Tally::check(status.success() || only_exceptions))
}

/// The file in a line of `go vet`: `./raft.go` in `vet: ./raft.go:87:13: undefined: Persister`.
fn file_of_finding(line: &str) -> Option<&str> {
    let (file, _) = line.trim_start_matches("vet: ").split_once(':')?;
    sources::has_extension(file, GO).then_some(file)
}

/// Checks the licenses, sources and duplicates of the crates in each workspace, by the rules in `deny.toml`.
pub fn deny(tools: &mut Toolbox) -> Result<Tally> {
    let mut tally = Tally::default();
    for folder in WORKSPACES {
        let manifest = format!("--manifest-path={folder}/Cargo.toml");
        // It reads the licenses from the downloaded crates.
        if run::output_of(tools.cargo().args(["fetch", "--frozen", &manifest])).is_none() {
            run::pass_through(tools.cargo().args(["fetch", "--locked", "--quiet", &manifest]))?;
        }
        let mut deny = tools.command("cargo-deny");
        deny.args(["--frozen", &manifest, "check", "--config", "deny.toml"]);
        // All workspaces share the file, so each leaves some entries unused.
        deny.args(["--allow", "unmatched-skip", "--allow", "unnecessary-skip"]);
        tally = tally + check(deny.args(["licenses", "sources", "bans"]))?;
    }
    Ok(tally)
}

/// Runs actionlint on the workflows for GitHub.
pub fn workflows(tools: &mut Toolbox) -> Result<Tally> {
    // actionlint finds the files itself only in a Git repository.
    let entries = Path::new(WORKFLOWS)
        .read_dir()
        .map_err(|error| format!("can't read {WORKFLOWS}: {error}; restore it from Git."))?;
    let paths = entries.flatten().map(|entry| entry.path());
    let files = paths.filter(|path| sources::has_extension(&path.to_string_lossy(), &["yml", "yaml"]));
    // It would run these two wherever they are installed, so the result would depend on the machine.
    check(tools.command("actionlint").args(["-shellcheck=", "-pyflakes="]).args(files))
}

/// Says how to fix the formatting if its check has failed.
pub fn with_format_hint(tally: Tally) -> Tally {
    if tally.failed > 0 {
        print("To fix the formatting, run `cargo xtask fmt`.");
    }
    tally
}

fn by_folder(files: &[String]) -> BTreeMap<&Path, Vec<&str>> {
    let mut folders = BTreeMap::<_, Vec<_>>::new();
    for file in files {
        let folder = file.rsplit_once('/').map_or(".", |(folder, _)| folder);
        folders.entry(Path::new(folder)).or_default().push(file.as_str());
    }
    folders
}

#[cfg(test)]
mod tests {
    use super::file_of_finding;

    #[test]
    fn the_workflows_use_the_image_of_our_rust_version() {
        let toolchain = include_str!("../../rust-toolchain.toml");
        let version = toolchain.lines().find_map(|line| line.strip_prefix("channel = ")).unwrap();
        let image = format!("image: rust:{}-", version.trim_matches('"'));
        assert!(include_str!("../../.github/workflows/tests.yml").contains(&image), "{image}");
        assert!(include_str!("../../.github/workflows/pages.yml").contains(&image), "{image}");
    }

    #[test]
    fn a_finding_of_go_vet_begins_with_its_file() {
        assert_eq!(file_of_finding("vet: ./raft.go:87:13: undefined: Persister"), Some("./raft.go"));
        assert_eq!(file_of_finding("main.go:14:2: unreachable code"), Some("main.go"));
        assert_eq!(file_of_finding("# command-line-arguments"), None);
        assert_eq!(file_of_finding("go: errors parsing go.mod"), None);
    }
}
