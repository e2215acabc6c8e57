//! Runs the tests and checks in parts and adds up the results.
//!
//! `.ci/run` runs `cargo xtask test` and then `cargo xtask test release`, and prints the sum.
//!
//! * A part whose tool is missing fails and names the tool, so that no test is skipped unnoticed.
//! * Clippy compiles the native tests, so that the lints need no build of their own. A plain `cargo test` compiles them
//!   again.
//! * Slow native tests, and those that need Go or Java, are marked `#[ignore]`, and only `test release` runs them. Tests
//!   whose names start with `instructions` run only on request.
//! * `test` runs the page tests in `DEBUG` (`tests/page/run.mjs`) in a debug build. `test release` runs all others in the
//!   page as it ships, and briefly each command that the README names (`tests/page/commands.test.mjs`).
//! * With `BUILT_PAGE=dist`, commands use the page in that folder instead of building it.

use std::env;
use std::io::{self, Write};
use std::path::Path;
use std::process::{Child, Command, ExitCode};
use std::time::{Duration, Instant};

use crate::Result;
use crate::dist;
use crate::lab;
use crate::lint;
use crate::needs::{self, Need};
use crate::run::{self, check, format_estimate, print};
use crate::setup::{self, Toolbox, WASM};
use crate::tally::Tally;

/// The environment variable with the folder of a built page, for the page tests and the commands that use one.
pub const BUILT_PAGE: &str = "BUILT_PAGE";
const XTASK: [&str; 2] = ["--manifest-path", "xtask/Cargo.toml"];

/// A part of the tests that you can run separately.
struct TestPart {
    /// Its name on the command line.
    name: &'static str,
    /// What it checks, in a few words.
    about: &'static str,
    /// How many seconds it takes on two cores if only the parts before it have run.
    typical_seconds: u64,
    needs: &'static [Need],
    run: fn(&mut Toolbox) -> Result<Tally>,
}

/// The parts of `cargo xtask test`. The fast ones come first, so that simple mistakes show up early.
const PARTS: [TestPart; 9] = [
    TestPart {
        name: "format",
        about: "code formatting (cargo fmt)",
        typical_seconds: 5,
        needs: &[],
        run: format,
    },
    TestPart {
        name: "clippy",
        about: "lints, while compiling the native tests",
        typical_seconds: 220,
        needs: &[],
        run: clippy,
    },
    TestPart {
        name: "native",
        about: "the native tests, except slow ones",
        typical_seconds: 110,
        needs: &[],
        run: native,
    },
    TestPart {
        name: "exceptions",
        about: "the list of unchecked files has not grown",
        typical_seconds: 1,
        needs: &[],
        run: |_| lint::exceptions(),
    },
    TestPart {
        name: "javascript",
        about: "formatting, lints (Biome) and types (TypeScript) of JavaScript",
        typical_seconds: 5,
        needs: &[Need::NodePackages],
        run: lint::javascript,
    },
    TestPart {
        name: "doctest",
        about: "examples in the documentation",
        typical_seconds: 5,
        needs: &[],
        run: doctest,
    },
    TestPart {
        name: "clippy-wasm",
        about: "lints for the page as wasm",
        typical_seconds: 90,
        needs: &[],
        run: clippy_wasm,
    },
    TestPart {
        name: "browser",
        about: "tests in a browser (wasm-pack)",
        typical_seconds: 25,
        needs: &[Need::Chromium, Need::WasmPack, Need::WasmBindgenTests],
        run: browser,
    },
    TestPart {
        name: "page",
        about: "the main tests of the page, in a debug build (Playwright)",
        typical_seconds: 70,
        needs: &[Need::Chromium, Need::NodePackages, Need::Trunk, Need::WasmBindgen],
        run: page,
    },
];

/// How many of the first `PARTS` `cargo xtask test quick` runs.
const QUICK: usize = 3;

/// The parts of `cargo xtask test release`. The page compiles while the first ones run.
const RELEASE: [TestPart; 8] = [
    TestPart {
        name: "doc",
        about: "the documentation builds without warnings",
        typical_seconds: 50,
        needs: &[],
        run: doc,
    },
    TestPart {
        name: "slow",
        about: "the slow native tests, and those with Go and Java",
        typical_seconds: 250,
        needs: &[Need::Go, Need::Java],
        run: slow,
    },
    TestPart {
        name: "go",
        about: "formatting (gofmt) and lints (go vet) of Go",
        typical_seconds: 5,
        needs: &[Need::Go],
        run: lint::go,
    },
    TestPart {
        name: "python",
        about: "formatting, lints (Ruff) and types (mypy) of Python",
        typical_seconds: 5,
        needs: &[],
        run: lint::python,
    },
    TestPart {
        name: "deny",
        about: "licenses, sources and duplicates of crates (cargo deny)",
        typical_seconds: 3,
        needs: &[Need::CargoDeny],
        run: lint::deny,
    },
    TestPart {
        name: "workflows",
        about: "the workflows for GitHub (actionlint)",
        typical_seconds: 1,
        needs: &[Need::Actionlint],
        run: lint::workflows,
    },
    TestPart {
        name: "swarm",
        about: "random faults break nothing",
        typical_seconds: 15,
        needs: &[],
        run: swarm,
    },
    TestPart {
        name: "shipped",
        about: "the other tests of the page, as it ships, and xtask's commands",
        typical_seconds: 1_200,
        needs: &[
            Need::Chromium,
            Need::ChineseFont,
            Need::NodePackages,
            Need::Trunk,
            Need::WasmBindgen,
            Need::Go,
            Need::Java,
            Need::MdBook,
            Need::Hugo,
            Need::OtherBrowsers,
        ],
        run: shipped,
    },
];

/// The result of a part.
struct TestPartResult {
    part: &'static str,
    tally: Tally,
    time: Duration,
}

/// The parts, for the help.
pub fn usage() -> String {
    let list = |parts: &[TestPart]| -> String {
        parts.iter().map(|part| format!("\n  {:<24} {}", part.name, part.about)).collect()
    };
    format!(
        "\nParts of `cargo xtask test`:{}\n\nParts of `cargo xtask test release`:{}",
        list(&PARTS),
        list(&RELEASE)
    )
}

/// Runs the given parts, and of the page tests only the given files, if there are any. A failing part doesn't stop the others.
pub fn test(args: &[&str]) -> Result<ExitCode> {
    let (files, names): (Vec<&str>, Vec<&str>) = args.iter().partition(|arg| arg.ends_with(".mjs"));
    if let Some(file) = files.iter().find(|file| !Path::new(file).is_file()) {
        return Err(format!(
            "There is no file {file}; name a file of page tests such as tests/page/crash.test.mjs."
        ));
    }
    let parts = choose(if names.is_empty() && !files.is_empty() { &["page"] } else { &names })?;
    let mut tools = Toolbox::new();
    tools.set("PAGE_TESTS", files.join("\n"));
    // It compiles the tests.
    setup::ensure_component(&tools, "clippy", "clippy")?;
    needs::install_missing(&mut tools, &[Need::Target, Need::Crates])?;
    let time = Duration::from_secs(parts.iter().map(|part| part.typical_seconds).sum());
    print(&format!("This takes about {} on two cores, and less the next time.", format_estimate(time)));
    // Installing tools, and the end of a build, leave a core idle. Each part repeats its build, and reports any error.
    let has = |name| parts.iter().any(|part| part.name == name);
    let mut background = Vec::new();
    if has("clippy") && has("browser") {
        background.extend([setup::build_tests_command(&tools), build_wasm_tests_command(&tools)]);
    }
    if has("shipped") && env::var_os(BUILT_PAGE).is_none() {
        background.push(dist::build_command(&tools));
    }
    let background: Vec<Child> = background.into_iter().filter_map(run::spawn_silently).collect();
    let mut all_needs = Vec::new();
    for need in parts.iter().flat_map(|part| part.needs) {
        if !all_needs.contains(need) {
            all_needs.push(*need);
        }
    }
    if let Err(problem) = needs::install_missing(&mut tools, &all_needs) {
        // Only the parts that need the missing tool fail.
        run::report_error(&problem);
    }
    let count = parts.len();
    let numbered = parts.into_iter().enumerate();
    let outcomes: Vec<TestPartResult> = numbered
        .map(|(done, part)| run_part(part, &format!("{} of {count}", done + 1), &mut tools))
        .collect();
    for mut build in background {
        let _ = build.wait();
    }
    setup::remove_tool_builds();
    Ok(report(&outcomes))
}

fn choose(names: &[&str]) -> Result<Vec<&'static TestPart>> {
    let all = || PARTS.iter().chain(&RELEASE);
    let mut chosen: Vec<&str> = Vec::new();
    for name in names {
        match *name {
            "quick" => chosen.extend(PARTS[..QUICK].iter().map(|part| part.name)),
            "release" => chosen.extend(RELEASE.iter().map(|part| part.name)),
            name if all().any(|part| part.name == name) => chosen.push(name),
            unknown => {
                let known: Vec<&str> = all().map(|part| part.name).collect();
                return Err(format!(
                    "There is no part `{unknown}`; choose from quick, release, {}.",
                    known.join(", ")
                ));
            }
        }
    }
    Ok(if names.is_empty() {
        PARTS.iter().collect()
    } else {
        all().filter(|part| chosen.contains(&part.name)).collect()
    })
}

fn run_part(part: &'static TestPart, position: &str, tools: &mut Toolbox) -> TestPartResult {
    let time = format_estimate(Duration::from_secs(part.typical_seconds));
    print(&format!("\n== {} ({position}, usually {time}): {}", part.name, part.about));
    let start = Instant::now();
    let tally = needs::install_missing(tools, part.needs).and_then(|()| (part.run)(tools)).unwrap_or_else(
        |problem| {
            run::report_error(&problem);
            Tally::check(false)
        },
    );
    let time = start.elapsed();
    print(&format!("== {}: {}", part.name, summary(tally, time)));
    TestPartResult { part: part.name, tally, time }
}

fn report(outcomes: &[TestPartResult]) -> ExitCode {
    print("");
    for TestPartResult { part, tally, time } in outcomes {
        let mark = if tally.failed == 0 { "ok    " } else { "FAILED" };
        print(&format!("{mark} {part:<12} {}", summary(*tally, *time)));
    }
    let sum: Tally = outcomes.iter().map(|outcome| outcome.tally).sum();
    let time = outcomes.iter().map(|outcome| outcome.time).sum::<Duration>();
    print(&format!("total  {:.1} s\n", time.as_secs_f64()));
    print(&format!("{} passed, {} failed", sum.passed, sum.failed));
    if sum.failed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn summary(tally: Tally, time: Duration) -> String {
    format!("{} passed, {} failed, {:.1} s", tally.passed, tally.failed, time.as_secs_f64())
}

fn format(tools: &mut Toolbox) -> Result<Tally> {
    setup::ensure_component(tools, "rustfmt", "fmt")?;
    let format = ["fmt", "--all", "--check"];
    let checks = lint::WORKSPACES.map(|folder| check(tools.cargo().args(format).current_dir(folder)));
    checks.into_iter().sum::<Result<Tally>>().map(lint::with_format_hint)
}

/// Compiles all native tests, so that the other parts only run them.
fn clippy(tools: &mut Toolbox) -> Result<Tally> {
    Ok(lint(&mut setup::build_tests_command(tools))?
        + lint(tools.cargo().args(["test", "--no-run"]).args(XTASK))?)
}

fn clippy_wasm(tools: &mut Toolbox) -> Result<Tally> {
    lint(&mut build_wasm_tests_command(tools))
}

/// The build that wasm-pack begins with.
fn build_wasm_tests_command(tools: &Toolbox) -> Command {
    let mut build = tools.cargo();
    setup::with_clippy(&mut build).args(["build", "--tests", "--target", WASM]);
    build
}

/// Compiles with Clippy. A warning doesn't stop the build, but fails the check.
fn lint(build: &mut Command) -> Result<Tally> {
    let is_warning = |found: &mut bool, line: &str| *found |= line.starts_with("warning");
    let (status, warned) = run::tee(setup::with_clippy(build), io::stdout(), is_warning)?;
    Ok(Tally::check(status.success() && !warned))
}

fn native(tools: &mut Toolbox) -> Result<Tally> {
    Ok(cargo_test(tools, &["--tests"])? + cargo_test(tools, &XTASK)?)
}

fn slow(tools: &mut Toolbox) -> Result<Tally> {
    cargo_test(tools, &["--tests", "--", "--ignored", "--skip", "by_hand"])
}

fn doctest(tools: &mut Toolbox) -> Result<Tally> {
    cargo_test(tools, &["--doc"])
}

fn cargo_test(tools: &Toolbox, options: &[&str]) -> Result<Tally> {
    count(setup::with_clippy(tools.cargo().args(["test", "--workspace", "--no-fail-fast"]).args(options)))
}

fn doc(tools: &mut Toolbox) -> Result<Tally> {
    check(tools.cargo().args(["doc", "--workspace", "--no-deps"]).env("RUSTDOCFLAGS", "--deny warnings"))
}

/// Runs the swarm. 2,000 seeds without a failure count as one test, and 300 long ones as another.
fn swarm(tools: &mut Toolbox) -> Result<Tally> {
    let lab = build_lab(tools)?;
    let swarm =
        |seeds, seconds| check(tools.command(&lab).args(["swarm", "--seeds", seeds, "--seconds", seconds]));
    Ok(swarm("2000", "10")? + swarm("300", "60")?)
}

/// The path of the lab program. The debug build of the tests is fast enough, and avoids another build.
fn build_lab(tools: &Toolbox) -> Result<String> {
    run::pass_through(setup::build_tests_command(tools).arg("--quiet"))?;
    Ok(run::target_directory().join("debug/lab").to_string_lossy().into_owned())
}

fn browser(tools: &mut Toolbox) -> Result<Tally> {
    count(setup::with_clippy(tools.command("wasm-pack").args(["test", "--headless", "--chrome"])))
}

/// Runs the main page tests in a debug build. With the profile and the compiler of `browser`, trunk has little left to
/// compile.
fn page(tools: &mut Toolbox) -> Result<Tally> {
    let folder = run::target_directory().join("tested-site");
    let mut trunk = tools.command("trunk");
    trunk.args(["build", "--offline=true", "--skip-version-check", "--dist"]).arg(&folder);
    run::pass_through(setup::with_clippy(&mut trunk))?;
    count(page_tests(tools, "--debug")?.env(BUILT_PAGE, folder))
}

fn shipped(tools: &mut Toolbox) -> Result<Tally> {
    let lab_for_node = lab::build_for_node(tools, false)?;
    let linted = lint(&mut dist::splitter(tools, "build"))?;
    crate::ensure_page(tools)?;
    let mut tests = page_tests(tools, "--release")?;
    // Otherwise xtask's commands would build the page again while other tests use it.
    tests.env(BUILT_PAGE, env::var_os(BUILT_PAGE).unwrap_or("dist".into()));
    Ok(linted + count(tests.env("LAB_FOR_NODE", lab_for_node))?)
}

fn page_tests(tools: &Toolbox, group: &str) -> Result<Command> {
    let mut node = tools.command("node");
    node.args(["tests/page/run.mjs", group]).env(lab::BUILT, build_lab(tools)?);
    Ok(node)
}

/// Runs a command that prints how many tests passed and failed.
fn count(command: &mut Command) -> Result<Tally> {
    count_with_output(command, io::stdout())
}

/// Runs a command, copies its output, and counts its test results. A command that fails without reporting a failed test,
/// for example because it doesn't compile, counts as one failure.
fn count_with_output(command: &mut Command, output: impl Write + Send + 'static) -> Result<Tally> {
    let (status, tally) = run::counted(command, output)?;
    let failed_uncounted = !status.success() && tally.failed == 0;
    Ok(tally + Tally { passed: 0, failed: usize::from(failed_uncounted) })
}

#[cfg(test)]
mod tests {
    use super::{PARTS, RELEASE, choose, count_with_output};
    use crate::tally::Tally;
    use std::io;
    use std::process::Command;

    fn counted(script: &str) -> Tally {
        // Not printed, or xtask would count this output as test results.
        count_with_output(Command::new("sh").args(["-c", script]), io::sink()).unwrap()
    }

    #[test]
    fn parts_are_chosen_by_their_names_or_by_those_of_their_groups() {
        let chosen = |names: &[&str]| choose(names).unwrap().iter().map(|part| part.name).collect::<Vec<_>>();
        assert_eq!(chosen(&[]).len(), PARTS.len());
        assert_eq!(chosen(&["release"]).len(), RELEASE.len());
        assert_eq!(chosen(&["page", "quick", "format"]), ["format", "clippy", "native", "page"]);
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
