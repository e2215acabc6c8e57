//! Finds and installs the tools that build the page.

use std::env;
use std::fs;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::Result;
use crate::conda;
use crate::run;

/// Rust's compilation target for browsers.
pub const WASM: &str = "wasm32-unknown-unknown";

/// The tools installed so far. Programs started through it find them on their PATH.
pub struct Toolbox {
    folders: Vec<PathBuf>,
    variables: Vec<(&'static str, String)>,
}

impl Toolbox {
    /// A toolbox with only the tools on PATH.
    pub fn new() -> Toolbox {
        Toolbox { folders: Vec::new(), variables: Vec::new() }
    }

    /// A command with the tools' folders first on its PATH.
    pub fn command(&self, program: &str) -> Command {
        let path = env::var_os("PATH").unwrap_or_default();
        let folders = self.folders.iter().cloned().chain(env::split_paths(&path));
        let mut command = Command::new(program);
        if let Ok(path) = env::join_paths(folders) {
            command.env("PATH", path);
        }
        command.envs(self.variables.iter().map(|(name, value)| (name, value)));
        // Trunk rejects the usual NO_COLOR=1.
        if env::var_os("NO_COLOR").is_some_and(|value| !value.is_empty()) {
            command.env("NO_COLOR", "true");
        }
        command
    }

    /// The cargo that started this program.
    pub fn cargo(&self) -> Command {
        self.command(&env::var("CARGO").unwrap_or("cargo".to_owned()))
    }

    /// Sets an environment variable for all programs that are started later.
    pub fn set(&mut self, variable: &'static str, value: String) {
        self.variables.push((variable, value));
    }

    /// Puts a folder first on the PATH of all programs that are started later.
    pub fn prepend_to_path(&mut self, folder: PathBuf) {
        if !self.folders.contains(&folder) {
            self.folders.insert(0, folder);
        }
    }
}

/// A program in an exact version.
pub struct PinnedTool {
    program: &'static str,
    version: String,
    /// Its package on crates.io, or the folder with its source here.
    package: &'static str,
    /// Whether conda-forge has this version under the name of the program.
    conda: bool,
    /// Whether to compile it without its default features.
    no_default_features: bool,
}

impl PinnedTool {
    /// The folder where the tool is installed.
    fn root(&self) -> Result<PathBuf> {
        let name = self.package.rsplit('/').next().unwrap_or_default();
        // Our own tool changes more often than its version.
        let source = fs::read(format!("{}/src/main.rs", self.package));
        let revision = source
            .map(|source| format!("-{:x}", BuildHasherDefault::<DefaultHasher>::new().hash_one(source)))
            .unwrap_or_default();
        Ok(cache()?.join("tools").join(format!("{name}-{}{revision}", self.version)))
    }

    /// Whether the tool comes from crates.io, and not from a folder here.
    fn is_published(&self) -> bool {
        !self.package.contains('/')
    }

    /// Whether the tool is on PATH or in the cache, in its pinned version.
    pub fn is_installed(&self, tools: &Toolbox) -> Result<bool> {
        Ok(self.is_on_path(tools) || self.is_in(&self.root()?))
    }

    fn is_on_path(&self, tools: &Toolbox) -> bool {
        has_version(tools.command(self.program), &self.version)
    }

    fn is_in(&self, root: &Path) -> bool {
        has_version(Command::new(root.join("bin").join(self.program)), &self.version)
    }
}

/// Builds and serves the page.
pub fn trunk() -> PinnedTool {
    // The latest release that compiles with Rust 1.95.
    tool("trunk", "0.21.14")
}

/// Generates the JavaScript that loads the wasm. This is `xtask/bindgen`, which compiles in a third of the time, unless
/// the complete wasm-bindgen is already installed.
pub fn wasm_bindgen() -> Result<PinnedTool> {
    let complete = wasm_bindgen_tests()?;
    if complete.is_in(&complete.root()?) {
        return Ok(complete);
    }
    let version = wasm_bindgen_version()?;
    Ok(PinnedTool {
        program: "wasm-bindgen",
        version,
        package: "xtask/bindgen",
        conda: false,
        no_default_features: false,
    })
}

/// The complete wasm-bindgen, with the runner for tests in a browser.
pub fn wasm_bindgen_tests() -> Result<PinnedTool> {
    let version = wasm_bindgen_version()?;
    let program = "wasm-bindgen-test-runner";
    // The default features are for websites with HTTPS.
    Ok(PinnedTool { program, version, package: "wasm-bindgen-cli", conda: false, no_default_features: true })
}

/// The version of the wasm-bindgen crate in Cargo.lock, which the tool must match.
fn wasm_bindgen_version() -> Result<String> {
    let lock = fs::read_to_string("Cargo.lock")
        .map_err(|error| format!("can't read Cargo.lock: {error}; restore it from Git."))?;
    locked_version(&lock, "wasm-bindgen").ok_or(
        "Cargo.lock has no version of wasm-bindgen, which the tool must match; restore Cargo.lock \
         from Git."
            .to_owned(),
    )
}

/// Runs tests in a browser.
pub fn wasm_pack() -> PinnedTool {
    tool("wasm-pack", "0.14.0")
}

/// Builds books from Markdown. The page tests put a playground into one.
pub fn mdbook() -> PinnedTool {
    // The tests don't need its server and search, which take the longest to compile.
    PinnedTool { no_default_features: true, ..tool("mdbook", "0.5.2") }
}

/// Checks the licenses, sources and duplicates of crates.
pub fn cargo_deny() -> PinnedTool {
    tool("cargo-deny", "0.19.0")
}

/// Controls Firefox.
pub fn geckodriver() -> PinnedTool {
    tool("geckodriver", "0.37.1")
}

fn tool(name: &'static str, version: &str) -> PinnedTool {
    PinnedTool {
        program: name,
        version: version.to_owned(),
        package: name,
        conda: true,
        no_default_features: false,
    }
}

/// Installs Rust's standard library for wasm.
pub fn ensure_target(tools: &Toolbox) -> Result<()> {
    if has_target(tools) {
        return Ok(());
    }
    ensure_rustup(&format!("Rust's {WASM} target"))?;
    let what = format!("installing Rust's {WASM} target");
    run::logged(tools.command("rustup").args(["target", "add", WASM]), &what, &log("target")?)
}

/// Whether Rust's standard library for wasm is installed.
pub fn has_target(tools: &Toolbox) -> bool {
    let libraries = ["--print", "target-libdir", "--target", WASM];
    run::output_of(tools.command("rustc").args(libraries)).is_some_and(|folder| Path::new(&folder).is_dir())
}

/// Installs a component of the Rust toolchain, such as clippy, unless `cargo COMMAND` works.
pub fn ensure_component(tools: &Toolbox, component: &str, command: &str) -> Result<()> {
    if has_component(tools, command) {
        return Ok(());
    }
    ensure_rustup(component)?;
    let add = ["component", "add", component];
    run::logged(tools.command("rustup").args(add), &format!("installing {component}"), &log(component)?)
}

fn has_component(tools: &Toolbox, command: &str) -> bool {
    run::output_of(tools.cargo().args([command, "--version"])).is_some()
}

/// Downloads all crates in Cargo.lock, because trunk and wasm-pack build offline.
pub fn ensure_crates(tools: &Toolbox) -> Result<()> {
    if has_crates(tools) {
        return Ok(());
    }
    let fetch = ["fetch", "--locked"];
    run::logged(tools.cargo().args(fetch), "downloading the crates in Cargo.lock", &log("fetch")?)
}

/// Whether all crates in Cargo.lock are downloaded.
pub fn has_crates(tools: &Toolbox) -> bool {
    run::output_of(tools.cargo().args(["fetch", "--locked", "--offline"])).is_some()
}

/// The command that compiles and lints all native tests and programs. Cargo enables the features that tests need only when
/// it builds a test, so building both at once compiles the shared crates only once.
pub fn build_tests_command(tools: &Toolbox) -> Command {
    let mut build = tools.cargo();
    with_clippy(&mut build).args(["build", "--locked", "--workspace", "--tests", "--bins"]);
    build
}

/// Lets clippy compile the project's crates. Unlike `cargo clippy`, the result can run, so lints and tests share a build.
pub fn with_clippy(cargo: &mut Command) -> &mut Command {
    cargo.env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver")
}

/// The command that compiles the page's program like trunk, so that trunk can reuse the result.
pub fn build_page_command(tools: &Toolbox, for_release: bool) -> Command {
    let mut build = tools.cargo();
    build.args(["build", "--quiet", "--locked", "--target", WASM, "--bin", "playground"]);
    // The profiles set in index.html.
    build.args(["--profile", if for_release { "page" } else { "serve" }]);
    build
}

/// Checks that there is a C compiler, which Rust needs for linking.
pub fn ensure_compiler() -> Result<()> {
    // The same list as in xtask/cc, which cargo uses as the linker.
    let found = ["cc", "gcc", "clang"].iter().any(|compiler| run::on_path(compiler).is_some());
    if found { Ok(()) } else { Err(run::NO_COMPILER.to_owned()) }
}

/// The log file of an installation.
pub fn log(name: &str) -> Result<PathBuf> {
    Ok(cache()?.join("log").join(name).with_extension("log"))
}

fn ensure_rustup(what: &str) -> Result<()> {
    match run::on_path("rustup") {
        Some(_) => Ok(()),
        None => Err(format!(
            "{} is missing, and rustup, which installs it, isn't available; install Rust from \
             https://rustup.rs and run this command again.",
            what
        )),
    }
}

/// Installs a tool if it is missing, and adds it to the PATH of later commands.
pub fn ensure_tool(tools: &mut Toolbox, tool: &PinnedTool) -> Result<()> {
    if tool.is_on_path(tools) {
        return Ok(());
    }
    let root = tool.root()?;
    if !tool.is_in(&root) {
        fetch_tool(tools, tool, &root).or_else(|_| compile_tool(tools, tool, &root))?;
    }
    if !tool.is_in(&root) {
        return Err(format!(
            "{} was installed in {} but doesn't report version {}; delete that folder and run \
             this command again.",
            tool.program,
            root.display(),
            tool.version
        ));
    }
    tools.prepend_to_path(root.join("bin"));
    Ok(())
}

/// Downloads a compiled tool from conda-forge or with `cargo binstall`, if one of them is installed.
fn fetch_tool(tools: &Toolbox, tool: &PinnedTool, root: &Path) -> Result<()> {
    let PinnedTool { program, version, package, .. } = tool;
    let is_published = tool.is_published();
    let conda = tool.conda.then(|| conda::install(&format!("{program}={version}"), root)).flatten();
    let binstall = || {
        run::output_of(tools.cargo().args(["binstall", "-V"]))?;
        let mut binstall = tools.cargo();
        // Don't let it compile: `compile_tool` is faster.
        binstall.args(["binstall", "--no-confirm", "--disable-strategies", "compile", "--root"]);
        binstall.arg(root).arg(format!("{package}@{version}"));
        Some(binstall)
    };
    let what = format!("downloading {program} {version}");
    let mut installers = conda.into_iter().chain(is_published.then(binstall).flatten()).peekable();
    if is_published && installers.peek().is_none() {
        let helpers = if tool.conda { "conda, micromamba or cargo-binstall" } else { "cargo-binstall" };
        run::print(&format!(
            "{program} has to be compiled. To save that time, install {helpers}, or {program} {version} itself, for \
             example with brew."
        ));
    }
    let log = log(&format!("{program}-download"))?;
    let is_fetched =
        installers.any(|mut command| run::logged(&mut command, &what, &log).is_ok() && tool.is_in(root));
    is_fetched.then_some(()).ok_or(format!("{program} {version} can't be downloaded."))
}

fn compile_tool(tools: &Toolbox, tool: &PinnedTool, root: &Path) -> Result<()> {
    ensure_compiler()?;
    // The page may compile at the same time. It takes longer, so it goes first.
    let mut install = run::with_low_priority(tools.cargo());
    install.arg("install");
    if !tool.is_published() {
        install.args(["--path", tool.package, "--locked"]);
    } else {
        install.args([tool.package, "--version", &tool.version]);
        // It locks crates that are too new for some registry mirrors.
        install.args((tool.package != "wasm-bindgen-cli").then_some("--locked"));
    }
    // A debug build of trunk takes two minutes instead of eight, and is hardly slower to use.
    install.arg("--debug").env_remove("RUSTFLAGS");
    // Without these, a tool compiles and runs faster.
    for setting in ["DEBUG", "DEBUG_ASSERTIONS", "OVERFLOW_CHECKS", "INCREMENTAL"] {
        install.env(format!("CARGO_PROFILE_DEV_{setting}"), "false");
    }
    install.env("CARGO_PROFILE_DEV_CODEGEN_UNITS", "1");
    if tool.package == "wasm-bindgen-cli" {
        // As in xtask/bindgen.
        install.args(["--config", "profile.dev.package.walrus.opt-level=1"]);
    }
    install.args(tool.no_default_features.then_some("--no-default-features"));
    install.arg("--root").arg(root);
    // All tools share a directory, so that common crates compile once and an interrupted installation can
    // continue.
    install.arg("--target-dir").arg(cache()?.join("build"));
    let what = format!("compiling {} {}", tool.program, tool.version);
    run::logged(&mut install, &what, &log(tool.program)?)
}

/// Deletes the files from compiling the tools. They are large and no longer needed, unless another command is compiling
/// a tool right now.
pub fn remove_tool_builds() {
    if let Ok(cache) = cache() {
        let build = cache.join("build");
        // If nothing was compiled, there is nothing to delete.
        if !is_in_use(&build) {
            let _ = fs::remove_dir_all(build);
        }
    }
}

/// Whether cargo is building in this directory: it locks a file there.
fn is_in_use(build: &Path) -> bool {
    fs::File::open(build.join("debug/.cargo-lock"))
        .is_ok_and(|lock| matches!(lock.try_lock(), Err(fs::TryLockError::WouldBlock)))
}

/// Whether the program runs and reports this version.
pub fn has_version(mut program: Command, version: &str) -> bool {
    run::output_of(program.arg("--version")).is_some_and(|output| reports_version(&output, version))
}

/// Whether output such as `trunk 0.21.14`, `mdbook v0.5.4` or `wasm-bindgen 0.2.126 (…)` has this version.
fn reports_version(output: &str, version: &str) -> bool {
    output.split_whitespace().nth(1).map(|word| word.trim_start_matches('v')) == Some(version)
}

/// The version of a package in a Cargo.lock file.
fn locked_version(lock: &str, package: &str) -> Option<String> {
    let name = format!("name = \"{package}\"");
    let mut lines = lock.lines().skip_while(|line| *line != name);
    let version = lines.nth(1)?.strip_prefix("version = \"")?;
    Some(version.trim_end_matches('"').to_owned())
}

/// The folder for installed tools and their logs.
pub fn cache() -> Result<PathBuf> {
    let configured = env::var_os("XDG_CACHE_HOME").map(PathBuf::from).filter(|path| path.is_absolute());
    configured
        .or_else(|| Some(env::home_dir()?.join(".cache")))
        .map(|folder| folder.join("raft-playground"))
        .ok_or("There is no home directory for the tools; set HOME or XDG_CACHE_HOME.".to_owned())
}

#[cfg(test)]
mod tests {
    use super::{is_in_use, locked_version, reports_version};
    use std::{env, fs, process};

    #[test]
    fn a_directory_in_which_cargo_builds_is_in_use() {
        let build = env::temp_dir().join(format!("raft-playground-build-{}", process::id()));
        assert!(!is_in_use(&build), "there is none");
        fs::create_dir_all(build.join("debug")).unwrap();
        let lock = fs::File::create(build.join("debug/.cargo-lock")).unwrap();
        assert!(!is_in_use(&build));
        lock.lock().unwrap();
        assert!(is_in_use(&build));
        fs::remove_dir_all(build).unwrap();
    }

    #[test]
    fn a_tool_must_have_exactly_the_required_version() {
        assert!(reports_version("trunk 0.21.14", "0.21.14"));
        assert!(reports_version("mdbook v0.5.4", "0.5.4"));
        assert!(reports_version("wasm-bindgen 0.2.126 (abc)", "0.2.126"));
        assert!(!reports_version("wasm-bindgen 0.2.12", "0.2.126"));
        assert!(!reports_version("", "0.2.126"));
    }

    #[test]
    fn our_wasm_bindgen_has_the_version_of_the_crate() {
        let [page, ours] = [include_str!("../../Cargo.lock"), include_str!("../bindgen/Cargo.lock")];
        let version = locked_version(page, "wasm-bindgen").unwrap();
        assert_eq!(locked_version(ours, "wasm-bindgen-lean").as_ref(), Some(&version));
        assert_eq!(locked_version(ours, "wasm-bindgen-cli-support"), Some(version));
    }

    #[test]
    fn the_version_of_a_crate_is_read_from_the_lock_file() {
        let lock = "[[package]]\nname = \"wasm-bindgen-shared\"\nversion = \"0.1.0\"\n\n\
                    [[package]]\nname = \"wasm-bindgen\"\nversion = \"0.2.126\"\nsource = \"…\"\n";
        assert_eq!(locked_version(lock, "wasm-bindgen").as_deref(), Some("0.2.126"));
        assert_eq!(locked_version(lock, "trunk"), None);
    }
}
