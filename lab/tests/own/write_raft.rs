//! Files from the page Write Raft, with the module `raft` that `adapter python-raft` prints.

use std::fs;
use std::process::Command;

use super::{EARLY_CRASH, folder, python, try_in};

const SHORT: [&str; 4] = ["--seeds", "1", "--seconds", "2"];
const ON_DISK: &str = r#"["current_term", "voted_for", "log"]"#;

/// A file of `tests/judge/python`, which the page's judge also gets.
fn sample(name: &str) -> String {
    fs::read_to_string(format!("{}/../tests/judge/python/{name}", env!("CARGO_MANIFEST_DIR"))).expect(name)
}

/// The solution, with each old text replaced by its new one.
fn solution_with(changes: &[(&str, &str)]) -> String {
    changes.iter().fold(sample("solution.py"), |text, (old, new)| {
        assert!(text.contains(old), "solution.py doesn't have {old}");
        text.replace(old, new)
    })
}

#[track_caller]
fn check(program: &str, options: &[&str], expected: &[&str]) {
    let folder = folder("write-raft");
    let adapter = Command::new(env!("CARGO_BIN_EXE_raft-lab")).args(["adapter", "python-raft"]).output();
    fs::write(folder.join("raft.py"), adapter.expect("it was built").stdout).expect("there is room");
    fs::write(folder.join("my_raft.py"), program).expect("there is room");
    let (_, output) = try_in(&folder, options, &[python(), "raft.py", "my_raft.py"]);
    fs::remove_dir_all(&folder).expect("it was created");
    assert!(expected.iter().all(|part| output.contains(part)), "{expected:?}: {output}");
    assert!(!output.contains("logs no events"), "{output}");
}

#[test]
#[ignore = "slow"]
fn slow_the_solution_passes_even_if_it_prints_lines_of_the_protocol() {
    let prints = ("self.votes.add(peer)", r#"self.votes.add(peer); print('{"wait":0}\n{"disk":""}')"#);
    check(&solution_with(&[prints]), &SHORT, &["nothing went wrong"]);
}

#[test]
#[ignore = "needs Python 3.10"]
fn a_file_with_its_own_dataclasses_and_enums_passes() {
    check(&sample("typed.py"), &SHORT, &["nothing went wrong"]);
}

#[test]
#[ignore = "slow"]
fn slow_only_what_on_disk_names_survives_a_crash() {
    let forgetful = solution_with(&[(ON_DISK, r#"["current_term", "log"]"#)]);
    check(&forgetful, &EARLY_CRASH, &["restarts without its vote"]);
}

#[test]
#[ignore = "slow"]
fn slow_an_error_is_reported_with_its_line() {
    let options = ["--servers", "1", "--seeds", "1", "--seconds", "1", "--faults", "none"];
    for (change, place, message) in [
        ((ON_DISK, r#"["votedFor"]"#), "after __init__", "'votedFor', which names no attribute"),
        (("current_term += 1", "current_term += 2 / 2"), "after on_election_timeout", "but it is 1.0"),
        (("self.votes = {self.me}", "self.votes = {me}"), "in on_election_timeout", "NameError"),
    ] {
        check(&solution_with(&[change]), &options, &["my_raft.py, line ", place, message]);
    }
}

/// `cargo test --release -p raft-lab --test native write_raft::by_hand -- --ignored`
#[test]
#[ignore = "takes a minute"]
fn by_hand_mistakes_in_replication_are_named() {
    let commits_by_counting = ("self.log[n].term == self.current_term and ", "");
    check(&solution_with(&[commits_by_counting]), &[], &["of an earlier term"]);
    let always_truncates = ("index < len(self.log) and self.log[index].term == entry.term", "False");
    check(&solution_with(&[always_truncates]), &["--seconds", "2"], &["but nothing conflicts"]);
}
