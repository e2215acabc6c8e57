//! Runs the native tests as programs for Windows, under Wine. That shows nothing about MSVC, virus scanners or winget.

use std::fs;

use super::elsewhere::TARGETS;
use super::suites::Runner;
use crate::Result;
use crate::run;
use crate::tally::Tally;

/// Rust's standard library takes random numbers from a library that Wine 8 lacks. This one passes the call on to the older function.
const RANDOM_NUMBERS: &str = "EXPORTS\nProcessPrng = advapi32.SystemFunction036\n";

/// The tests that start Python, Node.js or cargo, by a part of their names. Wine has none of them.
const NEED_OTHER_PROGRAMS: &[&str] = &[
    "own::a_correct_server",
    "own::a_mistake_is_found",
    "own::a_program_that_fails",
    "own::fields::",
    "own::in_real_time",
    "own::without_a_log",
    "own::write_raft::",
    "runs::a_program_that_needs_the_current_folder",
    "runs::each_run_has_a_folder",
    "runs::harmless_mistakes",
    "runs::suspicions_are_listed",
    "test::jobs::tests::",
    "setup::stripping::",
];

/// Runs the native tests that aren't ignored, and need no other program.
pub fn native(runner: &mut Runner) -> Result<Tally> {
    let prefix = run::target_directory().join("wine");
    let mut tools = runner.tools.clone();
    tools.set("WINEPREFIX", prefix.to_string_lossy().into_owned());
    for (variable, value) in [
        ("WINEDEBUG", "-all"),
        // Otherwise, Wine offers downloads, and adds itself to the user's menus.
        ("WINEDLLOVERRIDES", "mscoree,mshtml,winemenubuilder.exe="),
        ("LC_ALL", "C.UTF-8"),
        ("CARGO_TARGET_X86_64_PC_WINDOWS_GNU_RUNNER", "wine"),
    ] {
        tools.set(variable, value.to_owned());
    }
    run::step(tools.command("wine").args(["winecfg", "-v", "win10"]), "setting up Wine")?;
    let library = prefix.join("drive_c/windows/system32/bcryptprimitives.dll");
    if !library.exists() {
        let exports = library.with_extension("def");
        fs::write(&exports, RANDOM_NUMBERS)
            .map_err(|error| format!("can't write {}: {error}.", exports.display()))?;
        run::step(
            tools.command("x86_64-w64-mingw32-gcc").args(["-shared", "-o"]).args([library, exports]),
            "completing Wine",
        )?;
    }
    let mut test = tools.cargo();
    test.args([
        "test",
        "--locked",
        "--workspace",
        "--tests",
        "--no-fail-fast",
        "--target",
        TARGETS[0],
        "--",
        "--quiet",
    ]);
    run::count(test.args(NEED_OTHER_PROGRAMS.iter().flat_map(|name| ["--skip", name])))
}
