//! `cargo xtask`: the commands to serve, test, measure and release Raft Playground.
//!
//! Each command first installs the tools it needs, so a new machine only needs Rust. xtask has no dependencies, so that it starts in
//! seconds.
//!
//! | modules | purpose |
//! | --- | --- |
//! | `serve`, `test`, `dist`, `release`, `record`, `bench`, `walk`, `lab` | the commands |
//! | `unpacked` | builds the page for `serve` and the first tests |
//! | `lint`, `sources` | formatting, lints and types of JavaScript, CSS, Python and Go, and the files that they apply to |
//! | `needs`, `setup`, `conda`, `download`, `package_manager`, `chromium`, `node`, `go`, `python`, `actionlint` | find and install tools |
//! | `toolbox`, `run`, `running`, `progress`, `tally` | run other programs, show their progress, and count their test results |
//! | `system` | what differs between operating systems |

mod actionlint;
mod bench;
mod chromium;
mod conda;
mod dist;
mod download;
mod go;
mod lab;
mod lessons;
mod lint;
mod needs;
mod node;
mod package_manager;
mod progress;
mod python;
mod record;
mod release;
mod run;
mod running;
mod serve;
mod setup;
mod sources;
mod system;
mod tally;
mod test;
mod toolbox;
mod unpacked;
mod walk;

use std::env;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use needs::Need;
use run::{print, print_error};
use toolbox::Toolbox;

/// A result whose error is a sentence that says what is wrong, where, and what to do.
type Result<T> = std::result::Result<T, String>;

const USAGE: &str = "\
Serve, test, measure and release Raft Playground

  cargo xtask serve [--release | --profile NAME] [--port N] [--open]
                           serve the page at http://127.0.0.1:8080/ and rebuild it on change
  cargo xtask run FILE…    run scenarios and report whether they pass (cargo xtask run --help)
  cargo xtask swarm        test random clusters under random faults (cargo xtask swarm --help)
  cargo xtask incident FILE…
                           see why a real cluster lost its leader (cargo xtask incident --help)
  cargo xtask plan         simulate a cluster that you plan (cargo xtask plan --help)
  cargo xtask trace FILE…  find the first mistake in the log of your own Raft (cargo xtask trace --help)
  cargo xtask try -- PROGRAM
                           try your own Raft under simulated faults (cargo xtask try --help)
  cargo xtask adapter LANGUAGE
                           print what your program needs for that
  cargo xtask new FOLDER   begin a Raft in Rust
  cargo xtask experiment NAME
                           measure something in many runs (cargo xtask experiment --help)
  cargo xtask explore      visit everything that can happen within bounds (cargo xtask explore --help)
  cargo xtask logs LOG…    answer what exams ask about a few logs (cargo xtask logs --help)
  cargo xtask catch FILE   check which flaws your tests catch (cargo xtask catch --help)
  cargo xtask check-codes FILE
                           check the completion codes of a class (cargo xtask check-codes --help)
  cargo xtask test         run the lints, the native tests, and the main job in Chromium
  cargo xtask test release test the page as it ships, with a sample of each sweep
  cargo xtask test full [--changed [REV]]
                           run the whole sweeps, and the tests with other people's tools
                             --changed  only the parts that the changes since REV, or the upstream branch, can affect
  cargo xtask test before-release
                           run xtask's commands, the native tests under Wine, and the usual commands in a fresh clone
  cargo xtask test quick   run only Rust's lints and the native tests; use it before a commit
  cargo xtask test PART…   run only these parts (listed below)
  cargo xtask test FILE…   run only these files of tests in JavaScript; after `shipped`, in the page as it ships
  cargo xtask fmt          format Rust, JavaScript, CSS, Python and Go
  cargo xtask translate    update po/ from the English texts, and list what is left to translate
  cargo xtask dist [--url URL] [--sizes] [--compress] [--npm] [--scorm[=LESSON,…]]
                           build the page for release into dist/
                             --url  the address where you will host it, for links and previews
                             --sizes  print the download of each part
                             --compress  also write a .gz and a .br file beside each file
                             --npm  also build an npm package in dist/npm/
                             --scorm  also build SCORM 1.2 packages for Moodle: one per learning path, or one of these lessons
  cargo xtask release      write the site, the kit, the single file and the npm package to target/release-files/
  cargo xtask record [REV] record the latest commit, or REV, as a release that the tests keep working
  cargo xtask measure [--brief] [PART…]
                           measure the built page in Chromium: load, again, actions, frames, diagram, hour, share, embed,
                           drawing, and features, which also times raft-lab
  cargo xtask pictures [NAME…]
                           renew the pictures docs/NAME.png from the built page, all or these
  cargo xtask browsers [--brief]
                           test the built page in Firefox and WebKit
  cargo xtask walk [--browser NAME] [--from SEED] [--seeds N] [--steps N] [--minutes N]
                           use the built page at random, in chromium, firefox or webkit
  cargo xtask walk FILE    take the steps of a walk that failed again
  cargo xtask bench [--brief]
                           measure the core and the simulation, natively and in wasm

--brief only shows that a command works.

Missing tools are installed first, in ~/.cache/raft-playground. If a browser or Python is missing, you are offered the command of
your package manager.
";

/// What Trunk and its hooks need. It gets wasm-bindgen by itself.
const FOR_TRUNK: &[Need] = &[Need::Target(setup::WASM), Need::Node, needs::PRODUCT];

fn main() -> ExitCode {
    let args: Vec<String> = env::args().skip(1).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    match enter_repository().and_then(|caller| dispatch(&args, &caller)) {
        Ok(code) => code,
        Err(problem) => {
            run::report_error(&problem);
            ExitCode::FAILURE
        }
    }
}

/// Changes to the repository's root, because all paths in this program are relative to it. Returns the
/// folder from which the program was called.
fn enter_repository() -> Result<PathBuf> {
    let caller = env::current_dir().map_err(|error| format!("can't find the current folder: {error}."))?;
    env::set_current_dir(sources::ROOT).map_err(|error| format!("can't open {}: {error}.", sources::ROOT))?;
    Ok(caller)
}

fn dispatch(args: &[&str], caller: &Path) -> Result<ExitCode> {
    // The output of the other commands is a result, which may go into a file.
    if let [
        "serve" | "test" | "dist" | "release" | "record" | "fmt" | "before-build" | "pictures" | "browsers"
        | "measure" | "walk",
        ..,
    ] = args
    {
        progress::keep_reporting();
    }
    match args {
        ["serve", options @ ..] => serve::serve(&serve::Options::parse(options)?),
        [
            "run" | "swarm" | "experiment" | "explore" | "trace" | "incident" | "plan" | "try" | "adapter"
            | "new" | "logs" | "catch" | "check-codes",
            ..,
        ] => lab::forward(&Toolbox::new(), caller, args),
        ["test", parts @ ..] => test::test(parts, caller),
        ["fmt"] => exit_code(lint::format(&mut Toolbox::new())),
        ["translate"] => exit_code(translate(&mut Toolbox::new())),
        ["dist", options @ ..] => exit_code(dist::dist(&mut Toolbox::new(), &dist::Options::parse(options)?)),
        ["release"] => exit_code(release::release(&mut Toolbox::new())),
        ["record"] => exit_code(record::record(&Toolbox::new(), "HEAD")),
        ["record", revision] => exit_code(record::record(&Toolbox::new(), revision)),
        ["measure", parts @ ..] => measure(parts),
        ["pictures", names @ ..] => with_page(needs::TO_OPEN, "tests/page/pictures.mjs", names),
        ["browsers", options @ ..] => with_page(needs::OTHER_BROWSERS, "tests/page/browsers.mjs", options),
        ["walk", options @ ..] => {
            exit_code(walk::walk(&mut Toolbox::new(), &walk::Options::parse(options, caller)?))
        }
        ["bench"] => exit_code(bench::bench(&mut Toolbox::new(), false)),
        ["bench", "--brief"] => exit_code(bench::bench(&mut Toolbox::new(), true)),
        ["before-build"] => exit_code(needs::ensure(&mut Toolbox::new(), FOR_TRUNK)),
        ["after-build"] => exit_code(after_build()),
        ["help" | "--help" | "-h"] => {
            print(&usage());
            Ok(ExitCode::SUCCESS)
        }
        [] => {
            print_error(&usage());
            Ok(ExitCode::from(2))
        }
        _ => {
            print_error(&usage());
            print_error(&format!("error: There is no command `cargo xtask {}`.", args.join(" ")));
            Ok(ExitCode::from(2))
        }
    }
}

fn exit_code(result: Result<()>) -> Result<ExitCode> {
    result.map(|()| ExitCode::SUCCESS)
}

fn usage() -> String {
    USAGE.to_owned() + &test::usage()
}

/// Trunk runs this after each build.
fn after_build() -> Result<()> {
    let folder = system::folder_in("TRUNK_STAGING_DIR").ok_or("only trunk runs `after-build`.")?;
    let mut tools = Toolbox::new();
    needs::ensure(&mut tools, FOR_TRUNK)?;
    unpacked::add_site(&tools, &folder, &["--from", "trunk"])
}

/// Brings the translations up to date with the English texts.
fn translate(tools: &mut Toolbox) -> Result<()> {
    needs::ensure(tools, &[Need::Node, needs::PRODUCT])?;
    // The script would compile it without a sign of progress.
    run::step(&mut setup::build_text_finder_command(tools), "compiling the finder of texts")?;
    run::pass_through(tools.command("node").arg("xtask/translate.mjs"))
}

/// Runs a script that opens the built page in a browser.
fn with_page(browser: &[Need], script: &str, args: &[&str]) -> Result<ExitCode> {
    let mut tools = Toolbox::new();
    dist::ensure_page(&mut tools, browser)?;
    exit_code(run::pass_through(tools.command("node").arg(script).args(args)))
}

/// Measures the built page, and a release build of the lab program.
fn measure(parts: &[&str]) -> Result<ExitCode> {
    let mut tools = Toolbox::new();
    dist::ensure_page(&mut tools, needs::TO_OPEN)?;
    let mut names = parts.iter().filter(|part| !part.starts_with("--")).peekable();
    let has_lab = names.peek().is_none() || names.any(|name| *name == "features" || name.starts_with("lab-"));
    let lab = if has_lab { lab::program(&tools)? } else { String::new() };
    exit_code(run::pass_through(
        tools.command("node").env("RAFT_LAB", lab).arg("tests/page/measure.mjs").args(parts),
    ))
}
