//! Runs the tests and checks in parts and adds up the results.

use std::env;
use std::fs;
use std::io::{self, Write};
use std::process::{Child, Command, ExitCode};
use std::time::{Duration, Instant};

use crate::Result;
use crate::debian;
use crate::dist;
use crate::go;
use crate::needs;
use crate::run::{self, say, usual};
use crate::setup::{self, Toolbox, WASM};
use crate::tally::Tally;

const APP: &str = "raft-playground";
const RIVAL: &str = "bench/rival/Cargo.toml";
const PAGE_TESTS: &str = "tests/page";
/// The test files that also run in a browser. The others behave the same natively.
const WASM_TESTS: [&str; 4] = ["--test", "web", "--test", "determinism"];

/// A part of the tests that you can run separately.
pub struct TestPart {
    /// Its name on the command line.
    pub name: &'static str,
    /// What it checks, in a few words.
    pub about: &'static str,
    /// How many seconds it takes on two cores if nothing has been compiled.
    usual: u64,
    run: fn(&mut Bench) -> Result<Tally>,
}

/// All parts. The fast ones come first, so that simple mistakes show up early.
pub const PARTS: [TestPart; 11] = [
    TestPart { name: "format", about: "code formatting (cargo fmt)", usual: 5, run: format },
    TestPart { name: "clippy", about: "lints, while compiling the native tests", usual: 220, run: clippy },
    TestPart { name: "clippy-wasm", about: "lints for the page as wasm", usual: 60, run: clippy_wasm },
    TestPart { name: "rival", about: "lints for the benchmark of the raft crate", usual: 35, run: rival },
    TestPart { name: "native", about: "all native tests", usual: 140, run: native },
    TestPart { name: "doctest", about: "examples in the documentation", usual: 5, run: doctest },
    TestPart { name: "doc", about: "the documentation builds without warnings", usual: 30, run: doc },
    TestPart {
        name: "swarm",
        about: "random faults break nothing, and every flaw is found",
        usual: 15,
        run: swarm,
    },
    TestPart { name: "browser", about: "tests in a browser (wasm-pack)", usual: 40, run: browser },
    TestPart { name: "phone", about: "the page starts soon on a slow phone", usual: 50, run: phone },
    TestPart { name: "page", about: "tests of the built page (Playwright)", usual: 780, run: page },
];

/// The checks to run before a commit. `PARTS` cover all of them.
pub const QUICK: TestPart =
    TestPart { name: "quick", about: "format, clippy and the fast native tests", usual: 240, run: quick };

/// State that the parts share.
struct Bench {
    tools: Toolbox,
    /// Compiles the page's program for release while other parts run. It mostly uses one core.
    ahead: Option<Child>,
    /// The result of building dist/, if that has happened in this run.
    built: Option<Result<()>>,
}

impl Bench {
    /// Builds the page for release, once for all parts.
    fn dist(&mut self) -> Result<()> {
        if let Some(mut ahead) = self.ahead.take() {
            // The build below reports any error.
            let _ = ahead.wait();
        }
        let Bench { tools, built, .. } = self;
        built.get_or_insert_with(|| dist::build_and_measure(tools)).clone()
    }
}

/// The result of a part.
struct TestPartResult {
    part: &'static str,
    tally: Tally,
    time: Duration,
}

/// Runs the given parts, or all of them. A failing part doesn't stop the others.
pub fn test(names: &[&str]) -> Result<ExitCode> {
    let parts = choose(names)?;
    let mut bench = Bench { tools: Toolbox::new(), ahead: None, built: None };
    // It compiles the tests.
    setup::need_component(&bench.tools, "clippy", "clippy")?;
    if env::var_os("CI").is_some() {
        // CI compiles everything once.
        bench.tools.set("CARGO_INCREMENTAL", "0".to_owned());
    }
    if names.is_empty() {
        if let Err(problem) = needs::provide(&mut bench.tools, &needs::TO_TEST) {
            // Only the parts that need the missing tool fail.
            run::report(&problem);
        }
        bench.ahead = run::start_silently(setup::building_page(&bench.tools, true));
    }
    let time = parts.iter().map(|part| part.usual).sum();
    say(&format!(
        "\nThis takes about {} on two cores, and less the next time.",
        usual(Duration::from_secs(time))
    ));
    let count = parts.len();
    let attempts = parts.into_iter().enumerate();
    let outcomes: Vec<TestPartResult> =
        attempts.map(|(done, part)| attempt(part, &format!("{} of {count}", done + 1), &mut bench)).collect();
    setup::tidy_up();
    Ok(report(&outcomes))
}

fn choose(names: &[&str]) -> Result<Vec<&'static TestPart>> {
    let all = || PARTS.iter().chain([&QUICK]);
    if let Some(unknown) = names.iter().find(|name| all().all(|part| part.name != **name)) {
        let known: Vec<&str> = all().map(|part| part.name).collect();
        return Err(format!("There is no part `{unknown}`; choose from {}.", known.join(", ")));
    }
    if names.is_empty() {
        return Ok(PARTS.iter().collect());
    }
    Ok(all().filter(|part| names.contains(&part.name)).collect())
}

fn attempt(part: &'static TestPart, place: &str, bench: &mut Bench) -> TestPartResult {
    let time = usual(Duration::from_secs(part.usual));
    say(&format!("\n== {} ({place}, usually {time}): {}", part.name, part.about));
    let begun = Instant::now();
    let tally = (part.run)(bench).unwrap_or_else(|problem| {
        run::report(&problem);
        Tally::check(false)
    });
    let time = begun.elapsed();
    say(&format!("== {}: {}", part.name, shown(tally, time)));
    TestPartResult { part: part.name, tally, time }
}

fn report(outcomes: &[TestPartResult]) -> ExitCode {
    say("");
    for TestPartResult { part, tally, time } in outcomes {
        let mark = if tally.failed == 0 { "ok    " } else { "FAILED" };
        say(&format!("{mark} {part:<12} {}", shown(*tally, *time)));
    }
    let sum: Tally = outcomes.iter().map(|outcome| outcome.tally).sum();
    let time = outcomes.iter().map(|outcome| outcome.time).sum::<Duration>();
    say(&format!("total  {:.1} s\n", time.as_secs_f64()));
    say(&format!("{} passed, {} failed", sum.passed, sum.failed));
    if sum.failed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn shown(tally: Tally, time: Duration) -> String {
    format!("{} passed, {} failed, {:.1} s", tally.passed, tally.failed, time.as_secs_f64())
}

fn format(bench: &mut Bench) -> Result<Tally> {
    setup::need_component(&bench.tools, "rustfmt", "fmt")?;
    // Without `--all`, because that would check the whole project again through the shared harness.
    let rival = check(bench.tools.cargo().args(["fmt", "--check", "--manifest-path", RIVAL]))?;
    Ok(in_both(|manifest| check(bench.tools.cargo().args(["fmt", "--all", "--check"]).args(manifest)))?
        + rival)
}

/// Compiles all native tests, so that the other parts only run them.
fn clippy(bench: &mut Bench) -> Result<Tally> {
    let build = ["test", "--workspace", "--tests", "--no-run"];
    in_both(|manifest| lint(bench.tools.cargo().args(build).args(manifest)))
}

fn clippy_wasm(bench: &mut Bench) -> Result<Tally> {
    setup::need_target(&bench.tools)?;
    let build = ["test", "--no-run", "--package", APP, "--target", WASM];
    lint(bench.tools.cargo().args(build).args(WASM_TESTS))
}

/// Compiles with clippy. A warning doesn't stop the build, but fails the check.
fn lint(build: &mut Command) -> Result<Tally> {
    let is_warning = |found: &mut bool, line: &str| *found |= line.starts_with("warning");
    let (status, warned) = run::read_along(setup::linting(build), io::stdout(), is_warning)?;
    Ok(Tally::check(status.success() && !warned))
}

/// `bench/rival` has its own workspace and target directory, because only the benchmark needs it.
fn rival(bench: &mut Bench) -> Result<Tally> {
    let mut lint = bench.tools.cargo();
    lint.args(["clippy", "--manifest-path", RIVAL, "--all-targets", "--target-dir"]);
    lint.arg(run::target_directory().join("rival"));
    check(lint.args(["--", "--deny", "warnings"]))
}

fn native(bench: &mut Bench) -> Result<Tally> {
    go::need_go(&mut bench.tools)?;
    debian::need_java(&bench.tools)?;
    native_tests(bench, &["--", "--include-ignored", "--skip", "by_hand"])
}

fn native_tests(bench: &Bench, options: &[&str]) -> Result<Tally> {
    let test = ["test", "--workspace", "--tests", "--no-fail-fast"];
    in_both(|manifest| count(setup::linting(bench.tools.cargo().args(test).args(manifest).args(options))))
}

fn quick(bench: &mut Bench) -> Result<Tally> {
    Ok(format(bench)? + clippy(bench)? + native_tests(bench, &[])?)
}

fn doctest(bench: &mut Bench) -> Result<Tally> {
    count(setup::linting(bench.tools.cargo().args(["test", "--workspace", "--doc", "--no-fail-fast"])))
}

fn doc(bench: &mut Bench) -> Result<Tally> {
    let document = ["doc", "--workspace", "--no-deps"];
    check(bench.tools.cargo().args(document).env("RUSTDOCFLAGS", "--deny warnings"))
}

/// 2,000 seeds without a failure count as one test, 300 long ones as another, and so does each flaw that is
/// found.
fn swarm(bench: &mut Bench) -> Result<Tally> {
    // The debug build that the tests use is fast enough and avoids another build.
    let lab = || setup::build_with_tests(&bench.tools, "lab");
    let seeds = check(lab()?.args(["swarm", "--seeds", "2000", "--seconds", "10"]))?;
    let long = check(lab()?.args(["swarm", "--seeds", "300", "--seconds", "60"]))?;
    Ok(seeds + long + count(lab()?.args(["swarm", "--flaws"]))?)
}

fn browser(bench: &mut Bench) -> Result<Tally> {
    let Bench { tools, .. } = bench;
    setup::need_target(tools)?;
    debian::need_chromium(tools)?;
    setup::need_tool(tools, &setup::wasm_pack())?;
    setup::need_tool(tools, &setup::wasm_bindgen_tests()?)?;
    setup::need_crates(tools)?;
    let mut pack = tools.command("wasm-pack");
    pack.args(["test", "--headless", "--chrome", "--mode", "no-install", "."]);
    pack.args(WASM_TESTS);
    // The default of 20 seconds is too short for a debug build on a busy machine.
    pack.env("WASM_BINDGEN_TEST_TIMEOUT", "120");
    count(setup::linting(&mut pack))
}

fn phone(bench: &mut Bench) -> Result<Tally> {
    bench.dist()?;
    debian::need_chromium(&mut bench.tools)?;
    check(bench.tools.command("node").args(["tests/page/measure.mjs", "phone"]))
}

fn page(bench: &mut Bench) -> Result<Tally> {
    bench.dist()?;
    let Bench { tools, .. } = bench;
    debian::need_chromium(tools)?;
    setup::need_tool(tools, &setup::mdbook())?;
    debian::need_hugo(tools)?;
    let lab = setup::build_with_tests(tools, "lab")?;
    let mut node = tools.command("node");
    node.env("LAB", lab.get_program()).env("LAB_FOR_NODE", dist::build_lab(tools)?);
    count(node.arg("tests/page/run.mjs").args(page_tests()?))
}

fn page_tests() -> Result<Vec<String>> {
    let folder = fs::read_dir(PAGE_TESTS).map_err(|why| format!("can't read {PAGE_TESTS}: {why}."))?;
    let mut tests: Vec<String> = folder
        .filter_map(|entry| entry.ok()?.file_name().into_string().ok())
        .filter(|name| name.ends_with(".test.mjs"))
        .map(|name| format!("{PAGE_TESTS}/{name}"))
        .collect();
    tests.sort();
    if tests.is_empty() {
        return Err(format!("{PAGE_TESTS} has no *.test.mjs files."));
    }
    Ok(tests)
}

/// Runs the same for the project and for xtask, which is a separate workspace.
fn in_both(run: impl Fn([&'static str; 2]) -> Result<Tally>) -> Result<Tally> {
    Ok(run(["--manifest-path", "Cargo.toml"])? + run(["--manifest-path", "xtask/Cargo.toml"])?)
}

/// Runs a command that counts as one test.
fn check(command: &mut Command) -> Result<Tally> {
    let (status, _) = run::counted(command, io::stdout())?;
    Ok(Tally::check(status.success()))
}

/// Runs a command that prints how many tests passed and failed.
fn count(command: &mut Command) -> Result<Tally> {
    count_on(command, io::stdout())
}

/// A command that fails without reporting a failed test, for example because it doesn't compile, counts as one
/// failure.
fn count_on(command: &mut Command, screen: impl Write + Send + 'static) -> Result<Tally> {
    let (status, tally) = run::counted(command, screen)?;
    let failed_uncounted = !status.success() && tally.failed == 0;
    Ok(tally + Tally { passed: 0, failed: usize::from(failed_uncounted) })
}

#[cfg(test)]
mod tests {
    use super::{PARTS, choose, count_on};
    use crate::tally::Tally;
    use std::io;
    use std::process::Command;

    fn counted(script: &str) -> Tally {
        // Not printed, or xtask would count this output as test results.
        count_on(Command::new("sh").args(["-c", script]), io::sink()).unwrap()
    }

    #[test]
    fn all_parts_run_unless_some_are_named() {
        assert_eq!(choose(&[]).unwrap().len(), PARTS.len());
        let chosen = choose(&["page", "format"]).unwrap();
        assert_eq!(chosen.iter().map(|part| part.name).collect::<Vec<_>>(), ["format", "page"]);
        assert!(choose(&["formt"]).is_err_and(|problem| problem.contains("`formt`")));
    }

    #[test]
    fn results_on_stdout_and_stderr_are_counted() {
        let script = "echo 'test result: \x1b[32mok\x1b[m. 2 passed; 0 failed;'; echo 'ℹ pass 3' >&2";
        assert_eq!(counted(script), Tally { passed: 5, failed: 0 });
    }

    #[test]
    fn a_command_that_fails_without_a_count_is_one_failure() {
        assert_eq!(counted("exit 101"), Tally { passed: 0, failed: 1 });
        let script = "echo 'test result: FAILED. 2 passed; 3 failed;'; exit 101";
        assert_eq!(counted(script), Tally { passed: 2, failed: 3 });
    }
}
