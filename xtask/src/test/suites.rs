//! What the parts of the tests run.
//!
//! * Clippy compiles the native tests, so that the lints need no build of their own. A plain `cargo test` compiles them
//!   again.
//! * Slow native tests are marked `#[ignore]`, and `test release` runs them. It leaves those whose names start with `sweep_` to
//!   `test full`. Tests whose names start with `by_hand` run only on request.
//! * Most ignored tests of `raft-lab` need Go, Java or real time, so they run in `test full` unless their names start with `slow_`.

use std::env;
use std::fs;
use std::path::Path;
use std::process::Command;

use super::jobs::{self, Job};
use super::times::Times;
use crate::Result;
use crate::dist::{self, BUILT_PAGE};
use crate::lab;
use crate::lint;
use crate::run::{self, check, count};
use crate::running::Running;
use crate::setup::{self, WASM};
use crate::sources;
use crate::system::System;
use crate::tally::Tally;
use crate::toolbox::Toolbox;
use crate::unpacked::{self, SERVE_PROFILE};

/// What [`setup::build_tests_command`] does.
pub const COMPILING: &str = "compiling the native tests";

/// Unlike [`setup::with_clippy`], this doesn't make cargo compile anything again. So Clippy lints all that `serve` has not compiled for wasm,
/// which includes the tests. The page's own code is the same natively, and is linted there.
const CLIPPY_FOR_THE_REST: (&str, &str) = ("RUSTC_WRAPPER", "clippy-driver");

/// Fewer browsers would save more starts, but leave cores idle at the end.
const BROWSERS_PER_PLACE: usize = 4;

/// What the parts of a run share.
pub struct Runner {
    /// The installed tools.
    pub tools: Toolbox,
    /// How long parts and files take.
    pub times: Times,
    /// Whether sweeps run whole, and not as a sample (`tests/sweep.mjs`).
    pub is_whole: bool,
    /// The build of the tests for wasm. It would lock out the native build, so it runs beside the native tests.
    pub next_build: Option<Command>,
    /// The files on the command line, which replace a part's own.
    files: Vec<String>,
    has_shipped_page: bool,
}

impl Runner {
    /// A runner without tools.
    pub fn new(files: Vec<String>, times: Times) -> Runner {
        let has_shipped_page = env::var_os(BUILT_PAGE).is_some();
        Runner { tools: Toolbox::new(), times, is_whole: false, next_build: None, files, has_shipped_page }
    }

    /// Runs the tests in JavaScript whose paths begin like one of these.
    pub fn run_node(&mut self, paths: &[&str]) -> Result<Tally> {
        let mut files = self.files.clone();
        if files.is_empty() {
            files = sources::all(&["mjs"])?;
            files.retain(|file| {
                file.ends_with(".test.mjs") && paths.iter().any(|path| file.starts_with(path))
            });
        }
        let job = |files: Vec<String>| {
            let mut node = self.tools.command("node");
            node.arg("--test-reporter=spec").args((files.len() > 1).then_some("tests/page/together.mjs"));
            node.args(&files).env("SWEEP", if self.is_whole { "whole" } else { "sample" });
            Job { files, command: node }
        };
        // A whole sweep is long enough for a browser of its own.
        let browsers = if self.is_whole { files.len() } else { BROWSERS_PER_PLACE * jobs::side_by_side() };
        self.run_jobs(in_processes(files, browsers).into_iter().map(job).collect())
    }

    /// Runs those with the page as it ships.
    pub fn run_shipped(&mut self, paths: &[&str]) -> Result<Tally> {
        self.build_shipped()?;
        self.run_node(paths)
    }

    /// Builds that page, once.
    pub fn build_shipped(&mut self) -> Result<()> {
        self.tools.set(lab::BUILT, native_program(&self.tools, "raft-lab")?);
        if !self.has_shipped_page {
            let prerender = native_program(&self.tools, "prerender")?;
            dist::build(&mut self.tools, Some(&prerender), None)?;
            self.has_shipped_page = true;
        }
        // Otherwise xtask's commands would build the page again while other tests use it.
        self.tools.set(BUILT_PAGE, env::var(BUILT_PAGE).unwrap_or(dist::FOLDER.into()));
        Ok(())
    }

    /// Runs the native test programs of the workspace whose source files are chosen. Cargo would run one after the other.
    fn run_native(&mut self, is_chosen: fn(&str) -> bool, options: &[&str]) -> Result<Tally> {
        run::step(&mut setup::build_tests_command(&self.tools), COMPILING)?;
        let mut build = setup::build_tests_command(&self.tools);
        let messages = run::output_of(build.arg("--message-format=json"))
            .ok_or("The native tests don't compile; `cargo xtask test clippy` shows why.")?;
        let root = env::current_dir().unwrap_or_default();
        let job = |[program, manifest, source]: [String; 3]| {
            let name = System::current().with_slashes(Path::new(&source).strip_prefix(&root).ok()?);
            let mut command = self.tools.command(&program);
            // By this, `raft-lab` would take itself for `cargo xtask`.
            command.env_remove("CARGO_PKG_NAME");
            command.arg("--quiet").args(options).current_dir(Path::new(&manifest).parent()?);
            let suffix = if options.is_empty() || self.is_whole { "" } else { " (slow)" };
            is_chosen(&name).then(|| Job { files: vec![name + suffix], command })
        };
        let jobs = messages.lines().filter_map(test_program).filter_map(job).collect();
        let build = self
            .next_build
            .take()
            .map(|mut build| Running::start(&mut build, "compiling the tests for wasm"));
        let tally = self.run_jobs(jobs);
        // The part `clippy-wasm` reports its errors.
        build.transpose()?.map(Running::wait);
        tally
    }

    fn run_jobs(&mut self, jobs: Vec<Job>) -> Result<Tally> {
        jobs::run_all(jobs, self.is_whole, &mut self.times)
    }
}

/// Deals the page tests to this many processes. Each other file gets its own.
fn in_processes(files: Vec<String>, browsers: usize) -> Vec<Vec<String>> {
    let (of_pages, others): (Vec<String>, Vec<String>) =
        files.into_iter().partition(|file| file.starts_with("tests/page/"));
    let dealt = (0..browsers.min(of_pages.len()))
        .map(|first| of_pages[first..].iter().step_by(browsers).cloned().collect());
    dealt.chain(others.into_iter().map(|file| vec![file])).collect()
}

/// The program, its manifest and its source file, if this message of cargo is about a test program.
fn test_program(message: &str) -> Option<[String; 3]> {
    let after = |name: &str, opening: &str| Some(message.split_once(&format!("\"{name}\":{opening}"))?.1);
    let text = |name| Some(after(name, "\"")?.split('"').next()?.replace(r"\\", r"\"));
    after("profile", "{")?.split('}').next()?.contains("\"test\":true").then_some(())?;
    Some([text("executable")?, text("manifest_path")?, text("src_path")?])
}

/// The path of a program in the debug build of the tests, which is fast enough, and avoids another build.
fn native_program(tools: &Toolbox, name: &str) -> Result<String> {
    run::step(&mut setup::build_tests_command(tools), COMPILING)?;
    Ok(run::target_directory()
        .join("debug")
        .join(name)
        .with_extension(env::consts::EXE_EXTENSION)
        .to_string_lossy()
        .into_owned())
}

/// Checks the formatting of Rust.
pub fn format(Runner { tools, .. }: &mut Runner) -> Result<Tally> {
    let format = ["fmt", "--all", "--check"];
    let checks = lint::WORKSPACES.map(|folder| check(tools.cargo().args(format).current_dir(folder)));
    checks.into_iter().sum::<Result<Tally>>().map(lint::with_format_hint)
}

/// Lints the program that finds the texts in Rust, and runs the tests that need only Node.js.
pub fn node(runner: &mut Runner) -> Result<Tally> {
    let mut texts = setup::build_text_finder_command(&runner.tools);
    Ok(lint(&mut texts)? + runner.run_node(&["tests/node"])?)
}

/// Compiles all native tests, so that the other parts only run them.
pub fn clippy(Runner { tools, .. }: &mut Runner) -> Result<Tally> {
    lint(&mut setup::build_tests_command(tools))
}

/// Compiles and lints the tests for wasm.
pub fn clippy_wasm(runner: &mut Runner) -> Result<Tally> {
    check_without_warnings(&mut build_wasm_tests_command(&runner.tools))
}

/// The build that wasm-pack begins with.
pub fn build_wasm_tests_command(tools: &Toolbox) -> Command {
    let mut build = tools.cargo();
    build
        .args(["build", "--tests", "--target", WASM, "--profile", SERVE_PROFILE])
        .envs([CLIPPY_FOR_THE_REST]);
    build
}

/// Compiles with Clippy.
fn lint(build: &mut Command) -> Result<Tally> {
    check_without_warnings(setup::with_clippy(build))
}

/// Runs a build. A warning doesn't stop it, but fails the check.
fn check_without_warnings(build: &mut Command) -> Result<Tally> {
    run::check_output(build, |output| Tally::check(output.is_success && !output.has_warning()))
}

/// Runs the native tests that aren't ignored.
pub fn native(runner: &mut Runner) -> Result<Tally> {
    runner.run_native(|_| true, &[])
}

/// Selects the ignored tests, except the whole sweeps.
const IGNORED: [&str; 5] = ["--ignored", "--skip", "by_hand", "--skip", "sweep_"];

fn is_in_lab(file: &str) -> bool {
    file.starts_with("lab/")
}

/// Runs the ignored tests that need no other tools, except the whole sweeps.
pub fn slow(runner: &mut Runner) -> Result<Tally> {
    Ok(runner.run_native(|file| !is_in_lab(file), &IGNORED)?
        + runner.run_native(|file| file == "lab/tests/native.rs", &["--ignored", "::slow_"])?)
}

/// Runs the other ignored tests of `raft-lab`, except the whole sweeps.
pub fn adapters(runner: &mut Runner) -> Result<Tally> {
    runner.run_native(is_in_lab, &[&IGNORED[..], &["--skip", "::slow_"]].concat())
}

/// Runs the whole native sweeps.
pub fn sweeps(runner: &mut Runner) -> Result<Tally> {
    runner.run_native(|_| true, &["--ignored", "--skip", "by_hand", "sweep_"])
}

/// Runs the examples in the documentation.
pub fn doctest(runner: &mut Runner) -> Result<Tally> {
    count(setup::with_clippy(&mut runner.tools.cargo()).args([
        "test",
        "--workspace",
        "--no-fail-fast",
        "--doc",
    ]))
}

/// Builds the documentation.
pub fn doc(Runner { tools, .. }: &mut Runner) -> Result<Tally> {
    check(tools.cargo().args(["doc", "--workspace", "--no-deps"]).env("RUSTDOCFLAGS", "--deny warnings"))
}

/// Runs the swarm. 2,000 seeds without a failure count as one test, and 300 long ones as another.
pub fn swarm(Runner { tools, .. }: &mut Runner) -> Result<Tally> {
    let lab = native_program(tools, "raft-lab")?;
    let swarm =
        |seeds, seconds| check(tools.command(&lab).args(["swarm", "--seeds", seeds, "--seconds", seconds]));
    Ok(swarm("2000", "10")? + swarm("300", "60")?)
}

/// Runs `wasm-pack test`, with a driver that fits every version of Chrome and Edge.
pub fn browser(Runner { tools, .. }: &mut Runner) -> Result<Tally> {
    let mut wasm_pack = tools.command("wasm-pack");
    wasm_pack.args(["test", "--headless", "--chrome", "--chromedriver"]).args(tools.find("node"));
    wasm_pack.args([".", "--profile", SERVE_PROFILE]).envs([CLIPPY_FOR_THE_REST]);
    count(wasm_pack.env("CHROMEDRIVER_ARGS", "tests/page/chromedriver.mjs"))
}

/// Runs the main job in the page as `serve` builds it.
pub fn page(runner: &mut Runner) -> Result<Tally> {
    let (folder, mut tools) = (run::target_directory().join("tested-site"), runner.tools.clone());
    let _ = fs::remove_dir_all(&folder);
    unpacked::build(&mut tools, &[], SERVE_PROFILE, &folder, &[])??;
    runner.tools.set(BUILT_PAGE, folder.to_string_lossy().into_owned());
    runner.run_node(&["tests/page/main_job"])
}

/// Lints and tests the program that splits the page, and runs all tests of the page and of the judge.
pub fn shipped(runner: &mut Runner) -> Result<Tally> {
    // Clippy sees all the code when it compiles the tests. Only the plain build, which splits the page, can find unused code.
    let lints = lint(dist::splitter(&runner.tools, "test").arg("--no-run"))?
        + check_without_warnings(&mut dist::splitter(&runner.tools, "build"))?;
    let unit_tests = count(setup::with_clippy(&mut dist::splitter(&runner.tools, "test")))?;
    Ok(lints + unit_tests + runner.run_shipped(&["tests/page/", "tests/judge/"])?)
}

/// The files of `cargo xtask test`.
pub const FIRST_GROUP: &[&str] = &["tests/node/", "tests/page/main_job"];

/// The files with sweeps over the lessons.
pub const LESSONS: &[&str] = &[
    "tests/page/announcer.",
    "tests/page/histories.",
    "tests/page/layout.",
    "tests/page/poster.",
    "tests/page/pseudo_language.",
    "tests/page/saved_pictures.",
    "tests/page/second_click.",
];

/// The files with sweeps over the pages of the site.
pub const SITE: &[&str] = &[
    "tests/page/access.",
    "tests/page/axe.",
    "tests/node/worker.",
    "tests/page/bad_network.",
    "tests/page/course.",
    "tests/page/worksheet.",
    "tests/page/deployment.",
    "tests/page/incident.",
    "tests/page/long_runs.",
    "tests/page/offline.",
    "tests/page/pages.",
    "tests/page/phone.",
    "tests/page/plan.",
    "tests/page/policy.",
    "tests/page/walk.",
];

/// The files with sweeps over wrong programs.
pub const MUTANTS: &[&str] =
    &["tests/judge/", "tests/page/write.", "tests/page/write_beyond.", "tests/page/write_python."];

/// Runs the tests that need other people's tools.
pub fn tools(runner: &mut Runner) -> Result<Tally> {
    let lab_for_node = lab::build_for_node(&runner.tools, false)?;
    runner.tools.set("LAB_FOR_NODE", lab_for_node.to_string_lossy().into_owned());
    runner.run_shipped(&["tests/tools/"])
}

#[cfg(test)]
mod tests {
    use super::{in_processes, test_program};

    #[test]
    fn each_file_runs_once_and_only_page_tests_share_a_process() {
        let files @ [a, b, c, judge] = ["tests/page/a", "tests/page/b", "tests/page/c", "tests/judge/a"];
        let dealt = |browsers| in_processes(files.map(String::from).into(), browsers);
        assert_eq!(dealt(2), [vec![a, c], vec![b], vec![judge]]);
        assert_eq!(dealt(9), [[a], [b], [c], [judge]]);
    }

    #[test]
    fn only_a_program_that_was_built_as_a_test_is_run() {
        let message = |is_test| {
            format!(
                r#"{{"manifest_path":"/a/Cargo.toml","target":{{"src_path":"/a/lib.rs","test":true}},
                "profile":{{"opt_level":"0","test":{is_test}}},"executable":"C:\\a\\program.exe"}}"#
            )
        };
        assert_eq!(
            test_program(&message(true)),
            Some([r"C:\a\program.exe", "/a/Cargo.toml", "/a/lib.rs"].map(String::from))
        );
        assert_eq!(test_program(&message(false)), None);
    }
}
