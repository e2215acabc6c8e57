//! Finds and installs the tools that need no root, in a folder of our own.

use std::env;
use std::fs;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::Result;
use crate::conda;
use crate::run;
use crate::system::System;
use crate::toolbox::Toolbox;

/// Rust's compilation target for browsers.
pub const WASM: &str = "wasm32-unknown-unknown";

/// Cargo's options for compiling a tool.
const TOOL_PROFILE: &[&str] = &[
    // With these, a tool compiles and runs faster.
    "--config=profile.dev.debug=false",
    "--config=profile.dev.debug-assertions=false",
    "--config=profile.dev.overflow-checks=false",
    "--config=profile.dev.incremental=false",
    "--config=profile.dev.codegen-units=1",
    // For macOS 27, as in our Cargo.toml. A tool's own settings for its dependencies would reset the first option.
    "--config=profile.dev.build-override.strip='none'",
    "--config=profile.dev.package.'*'.strip='none'",
];

/// A program in an exact version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PinnedTool {
    pub program: &'static str,
    version: &'static str,
    /// Its package on crates.io, or the folder with its source here.
    package: &'static str,
    /// Whether conda-forge has this version under the name of the program.
    conda: bool,
    /// More options of `cargo install`.
    options: &'static [&'static str],
}

/// Generates the JavaScript that loads the wasm. Its version is that of the crate. `xtask/bindgen` compiles in a third of the time of
/// the complete one.
pub const WASM_BINDGEN: PinnedTool =
    PinnedTool { package: "xtask/bindgen", conda: false, ..tool("wasm-bindgen", "0.2.126") };
/// The complete wasm-bindgen, with the runner for tests in a browser.
pub const WASM_BINDGEN_TESTS: PinnedTool =
    PinnedTool { program: "wasm-bindgen-test-runner", package: "xtask/runner", ..WASM_BINDGEN };
/// Runs tests in a browser.
pub const WASM_PACK: PinnedTool = tool("wasm-pack", "0.14.0");
/// Only a test of `Trunk.toml` needs it. This is the latest release that compiles with Rust 1.95.
pub const TRUNK: PinnedTool = tool("trunk", "0.21.14");
/// The tests put a playground into a book. They need neither its server nor its search, which take the longest to compile.
pub const MDBOOK: PinnedTool =
    PinnedTool { options: &["--locked", "--no-default-features"], ..tool("mdbook", "0.5.2") };
/// Checks the licenses, sources and duplicates of crates.
pub const CARGO_DENY: PinnedTool = tool("cargo-deny", "0.19.0");
/// Controls Firefox.
pub const GECKODRIVER: PinnedTool = tool("geckodriver", "0.37.1");

const fn tool(name: &'static str, version: &'static str) -> PinnedTool {
    PinnedTool { program: name, version, package: name, conda: true, options: &["--locked"] }
}

impl PinnedTool {
    /// Looks for the tool on PATH and in the cache.
    pub fn find(self, tools: &mut Toolbox) -> Result<bool> {
        Ok(self == WASM_BINDGEN && WASM_BINDGEN_TESTS.find(tools)?
            || find(tools, &self.root()?, |tools| tools.has_version(self.program, self.version)))
    }

    /// Downloads the tool with conda or `cargo binstall` if one of them is installed, and otherwise compiles it.
    pub fn install(self, tools: &mut Toolbox) -> Result<()> {
        let (PinnedTool { program, version, package, .. }, root) = (self, self.root()?);
        let conda =
            self.conda.then(|| conda::install(tools, &format!("{program}={version}"), &root)).flatten();
        let binstall = (self.is_published() && tools.find("cargo-binstall").is_some()).then(|| {
            let mut binstall = tools.cargo();
            // Don't let it compile: `compile` is faster.
            binstall.args(["binstall", "--no-confirm", "--disable-strategies", "compile", "--root"]);
            binstall.arg(&root).arg(format!("{package}@{version}"));
            binstall
        });
        for mut download in conda.into_iter().chain(binstall) {
            if run::logged(&mut download, &format!("downloading {program} {version}"), &log(program)?).is_ok()
                && self.find(tools)?
            {
                return Ok(());
            }
        }
        self.compile(tools, &root)
    }

    fn compile(self, tools: &Toolbox, root: &Path) -> Result<()> {
        let mut install = tools.cargo();
        // The page compiles beside this one, and leaves a core idle at its end. A larger tool would starve on a busy computer.
        if self == WASM_BINDGEN
            && let Some(nice) = System::current().nice().filter(|nice| tools.find(nice).is_some())
        {
            install = tools.command(nice);
            install.args(["-n", "10"]).arg(tools.cargo().get_program());
        }
        if self.is_published() {
            install.args(["install", self.package, "--version", self.version]);
        } else {
            install.args(["install", "--path", self.package]);
        }
        // A debug build takes a quarter of the time, and is hardly slower to use.
        install.args(self.options).args(["--debug", "--force"]).env_remove("RUSTFLAGS");
        install.args(TOOL_PROFILE).arg("--root").arg(root);
        // All tools share a directory, so that common crates compile once and an interrupted installation can continue.
        install.arg("--target-dir").arg(cache()?.join("build"));
        run::logged(
            &mut install,
            &format!("compiling {} {}", self.program, self.version),
            &log(self.program)?,
        )
    }

    fn root(self) -> Result<PathBuf> {
        // Our own tool changes more often than its version.
        let revision = fs::read(format!("{}/src/main.rs", self.package))
            .map(|source| format!("-{:x}", BuildHasherDefault::<DefaultHasher>::new().hash_one(source)))
            .unwrap_or_default();
        root(self.package.rsplit('/').next().unwrap_or_default(), &(self.version.to_owned() + &revision))
    }

    /// Whether the tool comes from crates.io, and not from a folder here.
    fn is_published(self) -> bool {
        !self.package.contains('/')
    }
}

/// The folder in which we install a tool.
pub fn root(name: &str, version: &str) -> Result<PathBuf> {
    Ok(cache()?.join("tools").join(format!("{name}-{version}")))
}

/// Whether a tool `works` as the user has it, or else as we have installed it in `root`. Later commands then get that one.
pub fn find(tools: &mut Toolbox, root: &Path, works: impl Fn(&Toolbox) -> bool) -> bool {
    [tools.clone(), tools.with(root)].into_iter().find(works).map(|found| *tools = found).is_some()
}

/// Whether Rust's standard library for a target is installed.
pub fn has_target(tools: &Toolbox, target: &str) -> bool {
    let libraries = ["--print", "target-libdir", "--target", target];
    run::output_of(tools.command("rustc").args(libraries)).is_some_and(|folder| Path::new(&folder).is_dir())
}

/// Installs a `target` or a `component` of Rust.
pub fn rustup_add(tools: &Toolbox, kind: &str, name: &str) -> Result<()> {
    tools.find("rustup").ok_or(format!(
        "Rust's {kind} {name} is missing, and so is rustup, which installs it; install Rust from https://rustup.rs and run this command again."
    ))?;
    run::logged(
        tools.command("rustup").args([kind, "add", name]),
        &format!("installing Rust's {kind} {name}"),
        &log(name)?,
    )
}

/// Compiles the program that finds the texts in Rust.
pub fn build_text_finder_command(tools: &Toolbox) -> Command {
    let mut build = tools.cargo();
    build.args(["build", "--locked", "--manifest-path", "xtask/texts/Cargo.toml"]);
    build
}

/// The command that compiles and lints all native tests and programs. Cargo enables the features that tests need only when
/// it builds a test, so building both at once compiles the shared crates only once.
pub fn build_tests_command(tools: &Toolbox) -> Command {
    let mut build = tools.cargo();
    with_clippy(&mut build).args(["build", "--locked", "--workspace", "--tests", "--bins"]);
    build
}

/// Cargo's options for a debug build in wasm. It runs only briefly, so it optimizes as little as `serve`. A profile of its own would
/// compile all macros again.
pub fn quick_wasm_options() -> Vec<String> {
    let unoptimized =
        include_str!("../../Cargo.toml").lines().filter(|line| line.ends_with(".opt-level = 0"));
    unoptimized.map(|line| format!("--config=profile.dev.package.{}", line.replace(' ', ""))).collect()
}

/// Lets clippy compile the project's crates. Unlike `cargo clippy`, the result can run, so lints and tests share a build.
pub fn with_clippy(cargo: &mut Command) -> &mut Command {
    cargo.env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver")
}

/// The log file of an installation.
pub fn log(name: &str) -> Result<PathBuf> {
    Ok(cache()?.join("log").join(name).with_extension("log"))
}

/// Deletes the large files from compiling the tools, unless another command is compiling a tool right now. `serve` leaves them, because
/// the test runner reuses those of wasm-bindgen.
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

/// The folder for installed tools and their logs.
pub fn cache() -> Result<PathBuf> {
    let configured = env::var_os("XDG_CACHE_HOME").map(PathBuf::from).filter(|path| path.is_absolute());
    configured
        .or_else(|| Some(env::home_dir()?.join(".cache")))
        .map(|folder| folder.join("raft-playground"))
        .ok_or("There is no home directory for the tools; set HOME or XDG_CACHE_HOME.".to_owned())
}

#[cfg(test)]
mod stripping;

#[cfg(test)]
mod tests {
    use super::{WASM_BINDGEN, is_in_use};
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
        drop(lock);
        fs::remove_dir_all(build).unwrap();
    }

    #[test]
    fn the_test_runner_has_the_same_crates_as_our_wasm_bindgen_so_that_it_can_reuse_them() {
        let [lean, runner] = [include_str!("../bindgen/Cargo.lock"), include_str!("../runner/Cargo.lock")];
        let checksums = lean.lines().filter(|line| line.starts_with("checksum = "));
        let others: Vec<&str> = checksums.filter(|checksum| !runner.contains(checksum)).collect();
        assert_eq!(
            others, [""; 0],
            "copy the runner's Cargo.lock to xtask/bindgen, and run `cargo fetch` there"
        );
    }

    #[test]
    fn our_wasm_bindgen_has_the_version_of_the_crate() {
        let [page, ours] = [include_str!("../../Cargo.lock"), include_str!("../bindgen/Cargo.lock")];
        for (lock, name) in [
            (page, "wasm-bindgen"),
            (ours, "wasm-bindgen-lean"),
            (ours, "wasm-bindgen-cli-support"),
            (include_str!("../runner/Cargo.lock"), "wasm-bindgen-cli"),
        ] {
            assert!(
                lock.contains(&format!("name = \"{name}\"\nversion = \"{}\"", WASM_BINDGEN.version)),
                "{name}"
            );
        }
    }
}
