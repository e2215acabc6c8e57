//! `cargo xtask test full --changed REV`: the parts of the full tests that a change can affect.

use std::process::Command;

use super::packages::Workspace;
use super::parts::{Group, Part};
use super::suites;
use crate::Result;
use crate::run::{self, print};
use crate::sources;
use crate::toolbox::Toolbox;
use Input::{Code, NativeTests, Paths, ScriptTests};

/// What a part depends on. A path stands for all that begin with it, and a package for the path of its manifest.
#[derive(Clone, Copy)]
enum Input {
    /// These paths. One with `!` takes some back.
    Paths(&'static str),
    /// All that goes into these packages.
    Code(&'static str),
    /// All that goes into these packages and their tests.
    NativeTests(&'static str),
    /// These files of tests in JavaScript, with all helpers and data in `tests/`.
    ScriptTests(&'static [&'static str]),
}

const ALL_PACKAGES: &str = "";

/// What every part depends on.
const BUILD: Input =
    Paths("Cargo.toml Cargo.lock rust-toolchain.toml .cargo/ vendor/ xtask/src/ xtask/cc xtask/Cargo.toml");
/// The package of the page.
const PROGRAM: Input = Code("Cargo.toml");
/// What makes a page of that program.
const SCRIPTS: Input =
    Paths("index.html www/ po/ package .npmrc xtask/ !xtask/times.tsv lab/adapters/raft.py");
const MANUAL: Input = Paths("docs/ README.md CONTRIBUTING.md ARCHITECTURE.md LICENSE- CITATION.cff");
const LAB: Input = Code("lab/");
/// The logs of real clusters, which the tests of the page open, too.
const RECORDINGS: Input = Paths("crates/incident/tests/");
const WORKSPACE_TESTS: Input = NativeTests("Cargo.toml bench/ crates/ lab/ player/ tests/");

/// What each part of `test full` depends on, besides [`BUILD`].
const INPUTS: [(&str, &[Input]); 10] = [
    ("go", &[Paths("lab/adapters/go/ lab/examples/go/ tests/trace/loggers/ xtask/vet.sh")]),
    ("doc", &[Code(ALL_PACKAGES)]),
    ("adapters", &[NativeTests("lab/"), Paths("package www/write/")]),
    ("sweeps", &[WORKSPACE_TESTS]),
    ("lessons", &[PROGRAM, SCRIPTS, ScriptTests(suites::LESSONS)]),
    ("site", &[PROGRAM, SCRIPTS, MANUAL, LAB, RECORDINGS, ScriptTests(suites::SITE)]),
    ("mutants", &[PROGRAM, SCRIPTS, LAB, ScriptTests(suites::MUTANTS)]),
    (
        "tools",
        &[
            Code(ALL_PACKAGES),
            SCRIPTS,
            MANUAL,
            RECORDINGS,
            Paths("tests/trace/"),
            ScriptTests(&["tests/tools/"]),
        ],
    ),
    ("systems", &[Code(ALL_PACKAGES), NativeTests("lab/"), Paths("clippy.toml tests/Cargo.toml")]),
    (
        "oldest-node",
        &[PROGRAM, SCRIPTS, MANUAL, Paths("biome.jsonc tsconfig.json"), ScriptTests(suites::FIRST_GROUP)],
    ),
];

impl Input {
    fn has(self, file: &str, workspace: &Workspace) -> bool {
        match self {
            Paths(list) => {
                let last =
                    list.split_whitespace().rfind(|path| file.starts_with(path.trim_start_matches('!')));
                last.is_some_and(|path| !path.starts_with('!'))
            }
            Code(list) => workspace.packages(list).any(|package| workspace.builds_with(package, file)),
            NativeTests(list) => workspace.packages(list).any(|package| workspace.tests_with(package, file)),
            ScriptTests(own) if file.ends_with(".test.mjs") => own.iter().any(|path| file.starts_with(path)),
            ScriptTests(_) => file.starts_with("tests/") && !sources::has_extension(file, &["rs"]),
        }
    }
}

/// The parts that the changes since a revision can affect, also those that aren't committed. Prints which and why. Without
/// a revision, it takes the branch that this one follows.
pub fn choose(revision: Option<&str>, tools: &mut Toolbox) -> Result<Vec<&'static Part>> {
    let revision = revision.unwrap_or("@{upstream}");
    let git =
        |args: &[&str]| run::output_of(Command::new("git").args(["-c", "core.quotePath=false"]).args(args));
    let changed = git(&["diff", "--name-only", "--no-renames", "--end-of-options", revision, "--"]).ok_or(format!(
        "Git doesn't know the revision `{revision}`; name the commit before your change, as in `test full --changed HEAD~1`."
    ))?;
    let new = git(&["ls-files", "--others", "--exclude-standard"]).unwrap_or_default();
    let files: Vec<&str> = changed.lines().chain(new.lines()).collect();
    if files.is_empty() {
        print(&format!(
            "Nothing has changed since {revision}. If you have committed your change there, name the commit before it."
        ));
        return Ok(Vec::new());
    }
    let workspace = Workspace::read()?;
    print(&format!("Files that have changed since {revision}: {}", files.len()));
    let mut parts = Vec::new();
    for part in Group::Full.parts() {
        let reasons = affecting(part.name, &files, &workspace);
        let more = if reasons.len() > 3 { format!(" and {} more", reasons.len() - 3) } else { String::new() };
        if reasons.is_empty() {
            print(&format!("  skip {:<12} nothing that it depends on", part.name));
            continue;
        }
        print(&format!("  run  {:<12} {}{more}", part.name, reasons[..reasons.len().min(3)].join(", ")));
        parts.push(part);
    }
    if let Some(lessons) = only_lessons(&affecting("lessons", &files, &workspace)) {
        print(&format!("Of the lessons, only: {}", lessons.join(", ")));
        tools.set("LESSONS", format!("^({})$", lessons.join("|")));
    }
    Ok(parts)
}

/// Those of the files that a part depends on.
fn affecting<'a>(part: &str, files: &[&'a str], workspace: &Workspace) -> Vec<&'a str> {
    let own = INPUTS.iter().filter(|(name, _)| *name == part).flat_map(|(_, inputs)| *inputs);
    let inputs: Vec<&Input> = own.chain([&BUILD]).collect();
    files.iter().copied().filter(|file| inputs.iter().any(|input| input.has(file, workspace))).collect()
}

/// The names of the lessons, if these files are all lessons.
fn only_lessons<'a>(files: &[&'a str]) -> Option<Vec<&'a str>> {
    let lessons = files.iter().filter(|file| !file.starts_with("scenarios/regressions/"));
    let names = lessons.map(|file| file.strip_prefix("scenarios/")?.strip_suffix(".raft"));
    names.collect::<Option<Vec<_>>>().filter(|names| !names.is_empty())
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::path::Path;

    use super::*;

    #[test]
    fn a_change_runs_the_parts_that_depend_on_it() {
        let workspace = Workspace::read().unwrap();
        let parts_for = |file: &str| {
            let parts = Group::Full.parts().map(|part| part.name);
            Vec::from_iter(parts.filter(|part| !affecting(part, &[file], &workspace).is_empty())).join(" ")
        };
        let all_but_go = "doc adapters sweeps lessons site mutants tools systems oldest-node";
        for (file, parts) in [
            ("crates/raft/src/lib.rs", all_but_go),
            ("scenarios/log-figure-8.raft", all_but_go),
            ("player/src/lib.rs", "doc sweeps lessons site mutants tools systems oldest-node"),
            ("lab/adapters/rust/src/rules.rs", "doc adapters sweeps site mutants tools systems"),
            ("tests/language/completion.rs", "sweeps"),
            ("crates/exam/tests/reachable.rs", "sweeps"),
            ("tests/page/clock.mjs", "lessons site mutants tools oldest-node"),
            ("tests/page/layout.test.mjs", "lessons"),
            ("tests/page/crash.test.mjs", ""),
            ("docs/hosting.md", "site tools oldest-node"),
            ("Cargo.lock", &format!("go {all_but_go}")),
        ] {
            assert_eq!(parts_for(file), parts, "{file}");
        }
    }

    #[test]
    fn if_only_lessons_have_changed_the_others_are_left_out() {
        assert_eq!(only_lessons(&["scenarios/a.raft", "scenarios/b.raft"]), Some(vec!["a", "b"]));
        assert_eq!(only_lessons(&["scenarios/a.raft", "www/styles/panels.css"]), None);
    }

    #[test]
    fn every_part_has_its_inputs_and_they_exist() {
        assert!(Group::Full.parts().map(|part| part.name).eq(INPUTS.map(|(name, _)| name)));
        let inputs = INPUTS.iter().flat_map(|(_, inputs)| *inputs).chain([&BUILD]);
        let paths = inputs.flat_map(|input| match input {
            Paths(list) | Code(list) | NativeTests(list) => list.split_whitespace().collect(),
            ScriptTests(paths) => paths.to_vec(),
        });
        for path in paths {
            let path = format!("../{}", path.trim_start_matches('!'));
            let (folder, start) = path.rsplit_once('/').unwrap();
            let mut entries = fs::read_dir(Path::new(folder)).expect(&path).flatten();
            assert!(entries.any(|entry| entry.file_name().to_string_lossy().starts_with(start)), "{path}");
        }
    }
}
