//! `cargo xtask test`: chooses the parts of the tests, runs them, and adds up the results.
//!
//! | module | purpose |
//! | --- | --- |
//! | `parts` | the groups and their parts |
//! | `suites`, `elsewhere` | what the parts run |
//! | `changed`, `packages` | which parts of `test full` a change can affect |
//! | `jobs`, `times` | run files of tests side by side, the slowest first |
//!
//! If a tool can't be installed, the run ends at once and names it, so that no test is skipped unnoticed.

mod changed;
mod elsewhere;
mod jobs;
mod packages;
mod parts;
mod suites;
mod times;
mod wine;

use std::env;
use std::fs;
use std::path::Path;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use crate::Result;
use crate::chromium;
use crate::dist;
use crate::needs::{self, Need};
use crate::run::{self, format_estimate, print};
use crate::running::Running;
use crate::setup;
use crate::system::System;
use crate::tally::Tally;
use parts::{Group, PARTS, Part};
use suites::Runner;
use times::Times;

/// The parts of `cargo xtask test quick`.
const QUICK: [&str; 3] = ["format", "clippy", "native"];

/// `.ci/run` sets this environment variable. The page as it ships compiles on one core for minutes, so it starts a group earlier.
const RELEASE_FOLLOWS: &str = "RELEASE_FOLLOWS";

/// The result of a part.
struct Outcome {
    part: &'static str,
    tally: Tally,
    time: Duration,
}

/// The parts, for the help.
pub fn usage() -> String {
    let list = |(group, command): (Group, &str)| -> String {
        let lines = group.parts().map(|part| format!("\n  {:<24} {}", part.name, part.about));
        format!("\nParts of `cargo xtask {command}`:{}\n", lines.collect::<String>())
    };
    [
        (Group::Test, "test"),
        (Group::Release, "test release"),
        (Group::Full, "test full"),
        (Group::BeforeRelease, "test before-release"),
    ]
    .map(list)
    .concat()
}

/// Runs the given parts, and of the tests in JavaScript only the given files, if there are any. A failing part doesn't stop the
/// others.
pub fn test(args: &[&str], caller: &Path) -> Result<ExitCode> {
    let start = Instant::now();
    let (files, names): (Vec<&str>, Vec<&str>) = args.iter().partition(|arg| arg.ends_with(".mjs"));
    let files = files.into_iter().map(|file| from_root(file, caller)).collect::<Result<Vec<_>>>()?;
    let mut runner = Runner::new(files.clone(), Times::load());
    let parts = match names[..] {
        ["full", "--changed", ref revision @ ..] if revision.len() <= 1 => {
            changed::choose(revision.first().copied(), &mut runner.tools)?
        }
        [] if !files.is_empty() => choose(&[part_for(&files[0])])?,
        _ => choose(&names)?,
    };
    let _ = fs::remove_dir_all(run::target_directory().join("test-failures"));
    let background = if parts.is_empty() { Vec::new() } else { prepare(&parts, &mut runner)? };
    let outcomes: Vec<Outcome> = (1..)
        .zip(&parts)
        .map(|(number, part)| run_part(part, &format!("{number} of {}", parts.len()), &mut runner))
        .collect();
    background.into_iter().for_each(|build| _ = build.wait());
    setup::remove_tool_builds();
    runner.times.save()?;
    print(&runner.times.report());
    Ok(report(&outcomes, start.elapsed()))
}

/// The path from the repository's root of a file that was named in the folder `caller`.
fn from_root(file: &str, caller: &Path) -> Result<String> {
    let path = caller.join(file).canonicalize().or_else(|_| fs::canonicalize(file)).unwrap_or_default();
    let root = fs::canonicalize(".").map_err(|error| format!("can't find the repository: {error}."))?;
    let path = path.strip_prefix(root).map_err(|_| {
        format!("There is no file {file}; name a file of tests such as tests/page/crash.test.mjs.")
    })?;
    Ok(System::current().with_slashes(path))
}

/// The part that runs a file with the least to build.
fn part_for(file: &str) -> &'static str {
    match file.split('/').nth(1) {
        Some("node") => "node",
        Some("clone") => "clone",
        Some("commands") => "commands",
        Some("tools") => "tools",
        _ => "page",
    }
}

fn choose(names: &[&str]) -> Result<Vec<&'static Part>> {
    let is_named = |part: &Part, name: &str| match name {
        "quick" => QUICK.contains(&part.name),
        "release" => part.group == Group::Release,
        "full" => part.group == Group::Full,
        "before-release" => part.group == Group::BeforeRelease,
        name => part.name == name,
    };
    if let Some(unknown) = names.iter().find(|name| !PARTS.iter().any(|part| is_named(part, name))) {
        let known: Vec<&str> = PARTS.iter().map(|part| part.name).collect();
        return Err(format!(
            "There is no part `{unknown}`; choose from quick, release, full, before-release, {}, or run `test full --changed REV`.",
            known.join(", ")
        ));
    }
    if names.is_empty() {
        return Ok(Group::Test.parts().collect());
    }
    Ok(PARTS.iter().filter(|part| names.iter().any(|name| is_named(part, name))).collect())
}

/// Installs the tools of these parts, and returns the builds that it has started meanwhile.
fn prepare(parts: &[&Part], Runner { tools, times, next_build, .. }: &mut Runner) -> Result<Vec<Running>> {
    // Clippy compiles the tests.
    let mut all_needs = [needs::TO_COMPILE, &[Need::Component("clippy", "clippy")]].concat();
    all_needs.extend(parts.iter().flat_map(|part| part.needs.concat()));
    let missing = needs::missing(tools, &all_needs)?;
    needs::install(tools, &missing, |need| !need.is_slow())?;
    let needs_page =
        parts.iter().any(|part| part.uses_shipped_page()) || env::var_os(RELEASE_FOLLOWS).is_some();
    if needs_page {
        chromium::offer_shell(tools)?;
    }
    let time = parts.iter().filter_map(|part| times.of(part.name)).sum();
    print(&format!("Once all is compiled, this usually takes {}.", format_estimate(time)));
    // Compiling tools, and the end of a build, leave a core idle. Each part repeats its build, and reports any error.
    let has = |name| parts.iter().any(|part| part.name == name);
    let mut builds = Vec::new();
    if has("clippy") && has("browser") {
        builds.push((setup::build_tests_command(tools), suites::COMPILING));
        *next_build = Some(suites::build_wasm_tests_command(tools));
    }
    if needs_page && env::var_os(dist::BUILT_PAGE).is_none() {
        builds.push((dist::build_command(tools), dist::COMPILING));
        let mut splitter = dist::splitter(tools, "build");
        setup::with_clippy(&mut splitter);
        builds.push((splitter, "compiling the splitter"));
    }
    let background = builds.iter_mut().map(|(build, what)| Running::start(build, what)).collect();
    needs::install(tools, &missing, Need::is_slow)?;
    background
}

fn run_part(part: &'static Part, position: &str, runner: &mut Runner) -> Outcome {
    let usually = runner.times.of(part.name).map(|time| format!(", usually {}", format_estimate(time)));
    print(&format!("\n== {} ({position}{}): {}", part.name, usually.unwrap_or_default(), part.about));
    let start = Instant::now();
    runner.is_whole = matches!(part.group, Group::Full | Group::BeforeRelease);
    let tally = (part.run)(runner).unwrap_or_else(|problem| {
        run::report_error(&problem);
        Tally::check(false)
    });
    let time = start.elapsed();
    runner.times.record_part(part.name, time);
    print(&format!("== {}: {}", part.name, summary(tally, time)));
    Outcome { part: part.name, tally, time }
}

fn report(outcomes: &[Outcome], total: Duration) -> ExitCode {
    for Outcome { part, tally, time } in outcomes {
        let mark = if tally.failed == 0 { "ok    " } else { "FAILED" };
        print(&format!("{mark} {part:<12} {}", summary(*tally, *time)));
    }
    let sum: Tally = outcomes.iter().map(|outcome| outcome.tally).sum();
    print(&format!("total  {:.1} s, with tools and builds\n", total.as_secs_f64()));
    print(&format!("{} passed, {} failed", sum.passed, sum.failed));
    if sum.failed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn summary(tally: Tally, time: Duration) -> String {
    format!("{} passed, {} failed, {:.1} s", tally.passed, tally.failed, time.as_secs_f64())
}

#[cfg(test)]
mod tests {
    use super::{PARTS, choose};

    fn chosen(names: &[&str]) -> Vec<&'static str> {
        choose(names).unwrap().iter().map(|part| part.name).collect()
    }

    #[test]
    fn parts_are_chosen_by_their_names_or_by_those_of_their_groups() {
        assert_eq!(chosen(&["page", "quick", "format"]), ["format", "clippy", "native", "page"]);
        assert!(choose(&["formt"]).is_err_and(|problem| problem.contains("`formt`")));
    }

    #[test]
    fn the_groups_have_each_part_once() {
        let all =
            [chosen(&[]), chosen(&["release"]), chosen(&["full"]), chosen(&["before-release"])].concat();
        assert_eq!(all, PARTS.each_ref().map(|part| part.name));
    }

    #[test]
    fn the_guide_for_contributors_has_every_part() {
        for part in &PARTS {
            assert!(
                include_str!("../../tests/README.md").contains(&format!("| `{}`", part.name)),
                "{}",
                part.name
            );
        }
    }
}
