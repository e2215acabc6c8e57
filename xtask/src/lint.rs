//! Checks the formatting, lints and types of JavaScript, CSS, Python and Go, the crates that we depend on, and the workflows.
//!
//! Tests are formatted and linted, but need no types.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use crate::Result;
use crate::go;
use crate::needs::{self, Need};
use crate::run::{self, check, print};
use crate::running::Running;
use crate::sources::{self, CSS, GO, JAVASCRIPT, PYTHON};
use crate::tally::Tally;
use crate::toolbox::Toolbox;

/// The folders of our Cargo workspaces.
pub const WORKSPACES: [&str; 5] = [".", "xtask/bindgen", "xtask/runner", "xtask/split", "xtask/texts"];
/// Node.js starts these. On Windows, the scripts in `.bin` take too few arguments.
const BIOME: &str = "tests/node_modules/@biomejs/biome/bin/biome";
const TSC: &str = "tests/node_modules/typescript/bin/tsc";
/// The folders with a `tsconfig.json`: for Node.js, for pages, and for the service worker.
const TYPESCRIPT_PROJECTS: [&str; 3] = [".", "www", "www/service-worker"];
const WORKFLOWS: &str = ".github/workflows";

/// Formats the files of all languages. It doesn't download Go only to format it.
pub fn format(tools: &mut Toolbox) -> Result<()> {
    needs::ensure(tools, &[needs::RUSTFMT, Need::Node, needs::TESTS, Need::PythonLinters])?;
    for folder in WORKSPACES {
        run::pass_through(tools.cargo().args(["fmt", "--all"]).current_dir(folder))?;
    }
    run::pass_through(tools.command("node").arg(BIOME).args(["format", "--write"]).args(files_for_biome()?))?;
    run::pass_through(tools.command("ruff").args(["format", "--no-cache"]).args(sources::all(PYTHON)?))?;
    if go::find(tools)? {
        run::pass_through(go::gofmt(tools).arg("-w").args(sources::all(GO)?))
    } else {
        print("Go is not installed, so its files were not formatted. `cargo xtask test go` installs it.");
        Ok(())
    }
}

/// Runs Biome on scripts and style sheets, and TypeScript's checker.
pub fn javascript(tools: &mut Toolbox) -> Result<Tally> {
    let files = files_for_biome()?;
    let biome = |args: &[&str]| check(tools.command("node").arg(BIOME).args(args).args(&files));
    Ok(biome(&["format"]).map(with_format_hint)? + biome(&["lint", "--error-on-warnings"])? + types(tools)?)
}

/// Biome skips those of them that `biome.jsonc` excludes.
fn files_for_biome() -> Result<Vec<String>> {
    sources::all(&[JAVASCRIPT, CSS].concat())
}

/// Runs `tsc` with each `tsconfig.json`, and checks that together they cover all scripts outside the tests.
fn types(tools: &Toolbox) -> Result<Tally> {
    let mut uncovered = sources::all(JAVASCRIPT)?;
    uncovered.retain(|file| !sources::is_test(file));
    let mut tally = Tally::default();
    for project in TYPESCRIPT_PROJECTS {
        let mut tsc = tools.command("node");
        // `skipLibCheck` skips our own .d.ts files too. So it is off here, and errors in packages are ignored instead.
        tsc.args([TSC, "-p", project, "--listFiles", "--skipLibCheck", "false", "--skipDefaultLibCheck"]);
        let mut output = TscOutput::default();
        Running::start(&mut tsc, &format!("tsc -p {project}"))?
            .wait()
            .text
            .lines()
            .for_each(|line| output.read(line));
        let TscOutput { files, errors, .. } = output;
        errors.iter().for_each(|line| print(line));
        uncovered.retain(|file| !Path::new(file).canonicalize().is_ok_and(|path| files.contains(&path)));
        tally = tally + Tally::check(errors.is_empty() && !files.is_empty());
    }
    for file in &uncovered {
        run::report_error(&format!("no tsconfig.json covers {file}; add it to `include` or `files` in one."));
    }
    Ok(tally + Tally::check(uncovered.is_empty()))
}

/// What `tsc --listFiles` prints.
#[derive(Default)]
struct TscOutput {
    /// The files that it has checked.
    files: Vec<PathBuf>,
    /// The lines of its errors, except those in packages.
    errors: Vec<String>,
    /// Whether the latest error is in a package. An error can have several lines.
    is_in_package: bool,
}

impl TscOutput {
    fn read(&mut self, line: &str) {
        if Path::new(line).is_absolute() {
            return self.files.extend(Path::new(line).canonicalize());
        }
        if let Some((location, _)) = line.split_once("error TS") {
            self.is_in_package = location.contains("node_modules/");
        }
        if !self.is_in_package {
            self.errors.push(line.to_owned());
        }
    }
}

/// Runs Ruff and mypy on all Python files.
pub fn python(tools: &mut Toolbox) -> Result<Tally> {
    let mut files = sources::all(PYTHON)?;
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
    let files = sources::all(GO)?;
    // gofmt prints the files that differ, but succeeds.
    let formatted = run::check_output(go::gofmt(tools).arg("-l").args(&files), |output| {
        Tally::check(output.is_success && output.text.is_empty())
    })
    .map(with_format_hint)?;
    Ok(formatted + check(tools.command("sh").arg("xtask/vet.sh").args(&files))?)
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
        // The test runner is other people's program. We ship none of it, and don't choose its crates.
        let checks: &[&str] =
            if folder == "xtask/runner" { &["sources"] } else { &["licenses", "sources", "bans"] };
        tally = tally + check(deny.args(checks))?;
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
    use super::TscOutput;

    #[test]
    fn type_errors_count_unless_they_are_in_a_package() {
        let ours = ["www/a.d.ts(1,1): error TS2322: 'node_modules/b' is wrong.", "The reason."];
        let theirs = ["tests/node_modules/b/b.d.ts(1,1): error TS2322: It is wrong.", "Another reason."];
        let mut output = TscOutput::default();
        for line in [theirs, ours, theirs].concat() {
            output.read(line);
        }
        assert_eq!(output.errors, ours);
    }

    #[test]
    fn the_workflows_use_the_image_of_our_rust_version() {
        let toolchain = include_str!("../../rust-toolchain.toml");
        let version = toolchain.lines().find_map(|line| line.strip_prefix("channel = ")).unwrap();
        let image = format!("image: rust:{}-", version.trim_matches('"'));
        assert!(include_str!("../../.github/workflows/tests.yml").contains(&image), "{image}");
        assert!(include_str!("../../.github/workflows/pages.yml").contains(&image), "{image}");
    }
}
