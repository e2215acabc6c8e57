//! What `raft-lab plan` says about a planned cluster.

use std::process::Command;

/// The exit status, the output and the errors.
pub(crate) fn lab(words: &[&str]) -> (Option<i32>, String, String) {
    let output = Command::new(env!("CARGO_BIN_EXE_raft-lab")).args(words).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).expect("it writes UTF-8");
    (output.status.code(), text(output.stdout), text(output.stderr))
}

#[test]
#[ignore = "slow"]
fn slow_a_plan_from_ping_has_its_figures_its_flags_and_a_crash_that_can_be_run() {
    let folder = tempfile::tempdir().unwrap();
    let [ping, svg, crash] = ["ping.txt", "plan.svg", "crash.raft"]
        .map(|name| folder.path().join(name).to_str().unwrap().to_owned());
    std::fs::write(&ping, "rtt min/avg/max/mdev = 149.1/150.0/152.0/0.4 ms\n").unwrap();
    let (status, text, _) =
        lab(&["plan", "--product", "k3s", "--ping", &ping, "--svg", &svg, "--scenario", &crash]);
    assert_eq!(status, Some(0));
    assert!(
        text.starts_with("After a crash, there is no leader for ")
            && text.contains("--etcd-arg=election-timeout=5000"),
        "{text}"
    );
    assert!(std::fs::read_to_string(svg).unwrap().contains(text.split(". ").next().unwrap()));
    assert_eq!(lab(&["run", &crash]).0, Some(0));
}

#[test]
fn a_wrong_value_names_its_option_and_an_unknown_option_is_an_invalid_command() {
    let (status, _, errors) = lab(&["plan", "--members", "eastus,atlantis"]);
    assert!(status == Some(1) && errors.starts_with("--members: “atlantis” is not a region"), "{errors}");
    assert_eq!(lab(&["plan", "--regions", "eastus"]).0, Some(2));
}

#[test]
fn a_column_that_is_not_understood_is_refused_by_its_name() {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, "from,to,Laufzeit\noslo,rome,40\n").unwrap();
    let (status, text, errors) = lab(&["plan", "--ping", file.path().to_str().unwrap()]);
    assert!(status == Some(1) && text.is_empty() && errors.contains("column “Laufzeit”"), "{errors}");
}

#[test]
fn sites_without_a_round_trip_get_the_answer_about_their_majority() {
    for (members, status) in [("north,north,south,south", 0), ("eastus,eastus,south,south", 1)] {
        let (found, text, _) = lab(&["plan", "--members", members]);
        assert!(found == Some(status) && text.contains("or without south, there is no majority"), "{text}");
    }
}
