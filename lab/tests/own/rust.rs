//! The project that `raft-lab new` writes, with the example in it.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::examples::RUST;
use super::variants::merged;
use super::{folder, try_in};

/// The example itself, and groups of habits that fit together.
const VARIATIONS: [&[&str]; 5] = [
    &[],
    &[
        "it sends at most two entries at once",
        "it begins its term with an empty entry",
        "it sets commitIndex in the words of Figure 2",
        "it restarts its timer in each new term",
        "it lets a late reply lower matchIndex",
    ],
    &[
        "it sends only when the heartbeat is due",
        "it commits only when the heartbeat is due",
        "it commits one entry at a time",
        "it drops the replies to earlier requests",
        "it drops the replies of earlier terms unread",
    ],
    &[
        "it doesn't wait for replies before it sends the next entries",
        "it names only the committed entries that a follower has",
        "its commitIndex is on the disk",
    ],
    &[
        "it starts from the first entry after a refusal",
        "it takes leaderCommit as it is, from a leader that sends all its entries",
        "it starts nextIndex at 1",
    ],
];

fn correct_variations() -> impl Iterator<Item = String> {
    VARIATIONS.iter().map(|names| RUST.with(&names.iter().map(|name| RUST.habit(name)).collect::<Vec<_>>()))
}

fn run(command: &mut Command) -> (bool, String) {
    let output = command.output().expect("it is installed");
    (output.status.success(), String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned())
}

fn new_in(folder: &Path) -> (bool, String) {
    run(Command::new(env!("CARGO_BIN_EXE_raft-lab")).args(["new", "mine"]).current_dir(folder))
}

/// A project, and a folder for its build.
struct Project(PathBuf, &'static str);

impl Project {
    fn new(name: &'static str) -> Project {
        let folder = folder(name);
        assert!(new_in(&folder).0);
        Project(folder.join("mine"), name)
    }

    fn target(&self) -> PathBuf {
        Path::new(env!("CARGO_TARGET_TMPDIR")).join(self.1)
    }

    fn cargo(&self, words: &str, options: &str) -> (bool, String) {
        let mut cargo = Command::new(env!("CARGO"));
        cargo.args(words.split(' ')).current_dir(&self.0).env("CARGO_NET_OFFLINE", "true");
        cargo.env("CARGO_TARGET_DIR", self.target());
        cargo.env("RAFT_LAB", env!("CARGO_BIN_EXE_raft-lab")).env("RAFT_LAB_OPTIONS", options);
        run(cargo.env_remove("RUSTC_WORKSPACE_WRAPPER"))
    }

    fn write(&self, main: &str) {
        fs::write(self.0.join("src/main.rs"), main).expect("there is room");
    }

    /// Tries one variant of a [`merged`] program that is built.
    fn try_variant(&self, number: usize, options: &[&str]) -> (bool, String) {
        let program = self.target().join("debug/my-raft");
        try_in(&self.0, options, &[program.to_str().expect("its name is text"), &number.to_string()])
    }

    /// Builds the correct variations and the mutants as one program, in this order.
    fn build_variants(&self) {
        let mutants = RUST.mistakes().into_iter().map(|mistake| RUST.with(&[mistake]));
        self.write(&merged(&correct_variations().chain(mutants).collect::<Vec<_>>()));
        let (is_built, output) = self.cargo("build", "");
        assert!(is_built, "{output}");
    }

    fn test(&self, main: &str, options: &str) -> (bool, String) {
        self.write(main);
        self.cargo("test --test faults", options)
    }
}

impl Drop for Project {
    fn drop(&mut self) {
        fs::remove_dir_all(self.0.parent().expect("it is in a folder")).expect("it was created");
    }
}

#[test]
fn a_folder_that_exists_is_left_alone() {
    let project = Project::new("twice");
    fs::write(project.0.join("src/main.rs"), "mine").expect("there is room");
    let (is_success, output) = new_in(project.0.parent().expect("it is in a folder"));
    assert!(!is_success && output.contains("Choose a folder that doesn't exist yet"), "{output}");
    assert_eq!(fs::read_to_string(project.0.join("src/main.rs")).expect("it is there"), "mine");
}

#[test]
fn each_mistake_and_habit_changes_the_example_and_the_sweep_has_each_habit() {
    RUST.mistakes().into_iter().for_each(|mistake| assert_ne!(RUST.with(&[mistake]), RUST.with(&[])));
    correct_variations().skip(1).for_each(|variation| assert_ne!(variation, RUST.with(&[])));
    RUST.habits()
        .iter()
        .for_each(|habit| assert!(VARIATIONS.concat().contains(&habit.name), "{}", habit.name));
}

#[test]
fn judge_names_cargo_test_for_a_file_in_rust() {
    for (file, advice) in
        [("src/main.rs", "`cargo test`"), ("Cargo.toml", "`cargo test`"), ("my_raft.js", "npx")]
    {
        let (is_success, output) =
            run(Command::new(env!("CARGO_BIN_EXE_raft-lab")).args(["judge", "--json", file]));
        assert!(!is_success && output.contains(advice), "{output}");
    }
}

#[test]
#[ignore = "compiles serde"]
fn cargo_test_names_the_first_method_to_write_passes_the_example_and_finds_a_mistake() {
    let project = Project::new("rust");
    let (is_success, output) = project.cargo("test", "");
    assert!(!is_success && output.contains("start an election") && !output.contains("warning"), "{output}");
    let (is_success, output) = project.test(&RUST.with(&[]), "--seeds 5 --seconds 4");
    assert!(is_success && output.contains("nothing went wrong") && !output.contains("warning"), "{output}");
    let forgetful = RUST.with(&[RUST.mistake("its vote isn't on the disk")]);
    let (is_success, output) = project.test(&forgetful, &super::EARLY_CRASH.join(" "));
    assert!(!is_success && output.contains("restarts without its vote"), "{output}");
    let (is_success, output) = project.test(&RUST.with(&[RUST.mistake("its lastLogIndex is too high")]), "");
    let report = "seed 1: S1 sends a RequestVote that contradicts its own log: `last_log_index` is 1";
    assert!(!is_success && output.contains(report) && !output.contains("understood"), "{output}");
}

#[test]
#[ignore = "takes minutes"]
fn sweep_each_mutant_of_figure_2_in_rust_is_refused_and_each_correct_variation_passes() {
    let project = Project::new("rust-sweep");
    let lints = || project.cargo("clippy --all-targets -- -D warnings", "");
    assert!(lints().0, "{}", lints().1);
    project.write(&RUST.with(&[]));
    assert!(lints().0, "{}", lints().1);

    project.build_variants();
    let mut wrong = Vec::new();
    for (number, habits) in VARIATIONS.iter().enumerate() {
        let (is_success, output) = project.try_variant(number, &["--seeds", "40"]);
        if !is_success || !output.contains("nor in 4 with doubled messages") || output.contains("Suspicious")
        {
            wrong.push(format!("{habits:?}: {output}"));
        }
    }
    for (number, mistake) in (VARIATIONS.len()..).zip(RUST.mistakes()) {
        let (is_success, output) = project.try_variant(number, &["--no-shorten"]);
        if is_success || !output.starts_with("seed ") || !output.contains(mistake.expected_report) {
            wrong.push(format!("{}: {output}", mistake.name));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "takes minutes"]
fn sweep_try_notices_each_mutant_in_rust_without_the_rules_of_the_adapter() {
    let project = Project::new("rust-sweep-without-rules");
    let path = project.0.join("src/process.rs");
    let process = fs::read_to_string(&path).expect("it is there");
    let unchecked =
        process.replace("Err(mistake) = checked", "Err(mistake) = checked.or(Ok::<(), String>(()))");
    assert_ne!(unchecked, process);
    fs::write(path, unchecked).expect("there is room");
    project.build_variants();
    let is_noticed = |number, seeds| {
        let (is_success, output) = project.try_variant(number, &["--no-shorten", "--seeds", seeds]);
        !is_success || output.contains("Suspicious") || output.contains("A mistake without consequences")
    };
    // A suspicion doesn't end the search, so a few seeds come first.
    let mutants = (VARIATIONS.len()..).zip(RUST.mistakes());
    let missed =
        mutants.filter(|(number, _)| !["2", "20", "200"].iter().any(|seeds| is_noticed(*number, seeds)));
    assert_eq!(missed.map(|(_, mistake)| mistake.name).collect::<Vec<_>>(), [""; 0]);
}
