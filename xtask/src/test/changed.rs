//! `cargo xtask test full --changed REV`: the parts of the full tests that a change can affect.

use std::process::Command;

use super::parts::{Group, Part};
use crate::Result;
use crate::run::{self, print};
use crate::toolbox::Toolbox;

/// What every build depends on. In these lists, a path stands for all that begin with it, and one with `!` takes some back.
const BUILD: &str = "Cargo.toml Cargo.lock rust-toolchain.toml .cargo/ xtask/src/test";
/// What makes the page as it ships, and opens it.
const PAGE: &str = "index.html package xtask/ !xtask/times.tsv tests/package tests/command.mjs tests/python.mjs tests/sweep.mjs \
    tests/page/serve.mjs tests/page/visit.mjs tests/page/test.mjs tests/page/reuse.mjs tests/page/clock.mjs \
    tests/page/timers.mjs";
/// The crates that run and check a cluster.
const ENGINE: &str = "crates/raft/ crates/sim/ crates/check/ crates/scenario/ crates/experiment/ crates/trace/ crates/formats/ \
    crates/language/ crates/tr/";

/// The files that each part of `test full` depends on, besides [`BUILD`].
const INPUTS: [(&str, &[&str]); 12] = [
    ("go", &["lab/adapters/go/ lab/examples/go/ tests/trace/loggers/ xtask/vet.sh"]),
    ("doc", &["crates/ src/ player/ lab/src/ bench/"]),
    ("adapters", &[ENGINE, "lab/ crates/guests/ crates/swarm/"]),
    ("sweeps", &["crates/ src/ player/ scenarios/ !scenarios/regressions/"]),
    (
        "lessons",
        &[
            PAGE,
            ENGINE,
            "scenarios/ !scenarios/regressions/ crates/lessons/ src/ player/ po/ www/ !www/write/ !www/course/ \
        tests/page/layout tests/page/saved_pictures. www/picture/ tests/page/poster tests/page/pseudo_language",
        ],
    ),
    (
        "site",
        &[
            PAGE,
            "docs/ README.md CONTRIBUTING.md ARCHITECTURE.md src/ po/ www/ tests/page/pages. tests/page/policy. tests/page/walk \
        tests/page/axe. tests/page/course. tests/page/worksheet. tests/page/incident. tests/page/deployment. tests/page/offline. tests/page/host. \
        tests/page/phone. tests/page/plan. tests/page/bad_network. tests/page/stored. tests/node/worker",
        ],
    ),
    (
        "mutants",
        &[
            PAGE,
            ENGINE,
            "crates/guests/ crates/swarm/ src/features/parts/sandbox www/write/ tests/judge/ tests/page/writ \
        lab/adapters/raft.py",
        ],
    ),
    (
        "tools",
        &[
            PAGE,
            "www/ src/ player/ crates/ lab/ bench/ docs/trace.md tests/tools/ tests/trace/ tests/page/browsers.mjs \
        tests/page/kit.mjs tests/page/measure.mjs tests/page/harness.mjs tests/page/walk tests/page/webdriver.mjs",
        ],
    ),
    ("systems", &["xtask/src/ lab/src/ lab/tests/ lab/Cargo.toml"]),
    ("oldest-node", &[PAGE, "tests/node/ www/service-worker/"]),
    ("public-items", &["crates/"]),
    (
        "clone",
        &[
            ".gitattributes Trunk.toml index.html webdriver.json build.rs package xtask/src/ xtask/unpacked.mjs tests/clone/",
        ],
    ),
];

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
    print(&format!("Files that have changed since {revision}: {}", files.len()));
    let mut parts = Vec::new();
    for part in Group::Full.parts() {
        let reasons = affecting(part.name, &files);
        let more = if reasons.len() > 3 { format!(" and {} more", reasons.len() - 3) } else { String::new() };
        if reasons.is_empty() {
            print(&format!("  skip {:<12} nothing that it depends on", part.name));
            continue;
        }
        print(&format!("  run  {:<12} {}{more}", part.name, reasons[..reasons.len().min(3)].join(", ")));
        parts.push(part);
    }
    if let Some(lessons) = only_lessons(&affecting("lessons", &files)) {
        print(&format!("Of the lessons, only: {}", lessons.join(", ")));
        tools.set("LESSONS", format!("^({})$", lessons.join("|")));
    }
    Ok(parts)
}

/// Those of the files that a part depends on.
fn affecting<'a>(part: &str, files: &[&'a str]) -> Vec<&'a str> {
    let own = INPUTS.iter().filter(|(name, _)| *name == part).flat_map(|(_, lists)| *lists);
    let lists: Vec<&&str> = own.chain([&BUILD]).collect();
    files.iter().copied().filter(|file| lists.iter().any(|list| has(list, file))).collect()
}

fn has(list: &str, file: &str) -> bool {
    let last = list.split_whitespace().rfind(|path| file.starts_with(path.trim_start_matches('!')));
    last.is_some_and(|path| !path.starts_with('!'))
}

/// The names of the lessons, if these files are all lessons.
fn only_lessons<'a>(files: &[&'a str]) -> Option<Vec<&'a str>> {
    let names = files.iter().map(|file| file.strip_prefix("scenarios/")?.strip_suffix(".raft"));
    names.collect::<Option<Vec<_>>>().filter(|names| !names.is_empty())
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::path::Path;

    use super::{BUILD, Group, INPUTS, affecting, only_lessons};

    fn parts_for(file: &str) -> Vec<&str> {
        Group::Full
            .parts()
            .map(|part| part.name)
            .filter(|part| !affecting(part, &[file]).is_empty())
            .collect()
    }

    #[test]
    fn a_change_runs_the_parts_that_depend_on_it() {
        assert_eq!(parts_for("scenarios/log-figure-8.raft"), ["sweeps", "lessons"]);
        assert_eq!(parts_for("www/styles/panels.css"), ["lessons", "site", "tools"]);
        assert_eq!(parts_for("www/write/judge/rules.js"), ["site", "mutants", "tools"]);
        assert_eq!(parts_for("lab/examples/go/go.mod"), ["go", "adapters", "tools"]);
        assert_eq!(
            parts_for("crates/raft/src/lib.rs"),
            ["doc", "adapters", "sweeps", "lessons", "mutants", "tools", "public-items"]
        );
        assert_eq!(parts_for("Cargo.lock").len(), Group::Full.parts().count());
        assert_eq!(parts_for("tests/page/crash.test.mjs"), [""; 0]);
    }

    #[test]
    fn if_only_lessons_have_changed_the_others_are_left_out() {
        assert_eq!(only_lessons(&["scenarios/a.raft", "scenarios/b.raft"]), Some(vec!["a", "b"]));
        assert_eq!(only_lessons(&["scenarios/a.raft", "www/styles/panels.css"]), None);
    }

    #[test]
    fn every_part_has_its_inputs_and_they_exist() {
        assert!(Group::Full.parts().map(|part| part.name).eq(INPUTS.map(|(name, _)| name)));
        let lists = INPUTS.iter().flat_map(|(_, lists)| *lists).chain([&BUILD]);
        for path in lists.flat_map(|list| list.split_whitespace()) {
            let path = format!("../{}", path.trim_start_matches('!'));
            let (folder, start) = path.rsplit_once('/').unwrap();
            let mut entries = fs::read_dir(Path::new(folder)).expect(&path).flatten();
            assert!(entries.any(|entry| entry.file_name().to_string_lossy().starts_with(start)), "{path}");
        }
    }
}
