//! Tests that the sentences in the event log describe what a disk write or a snapshot really changes.

use experiment::{News, run};
use raft::{Dice, Reason};
use scenario::Scenario;

/// Runs a scenario that must pass, and returns the text of its whole event log.
#[track_caller]
fn sentences(text: &str) -> String {
    let scenario = Scenario::parse(text).unwrap_or_else(|errors| panic!("{errors}\n{text}"));
    let mut said = String::new();
    let outcome = run(&scenario, &mut |_, item| {
        said.extend(item.sentence().map(|one| format!("{}. {}\n", one.headline, one.detail)));
    });
    assert_eq!(outcome.expect("its setup works").failures, [], "{text}");
    said
}

#[test]
fn a_failed_write_is_described_by_what_it_would_have_changed() {
    let refuses = "state S2 term 1 log 1\ntimeout S1\ntimeout S1\nuntil S2 term 2";
    for (lines, words) in [
        (
            "campaign S1\ncrash S1 torn\nrestart S1\nexpect S1 term 1",
            "was writing its vote for S1 in term 1.",
        ),
        (&format!("{refuses}\ncrash S2 torn\nrestart S2\nexpect S2 term 1"), "was writing term 2."),
        ("disk S1 full\ncampaign S1\nuntil S1 is crashed\nexpect S1 term 0", "couldn't write term 1,"),
        (
            "state S2 term 1\ndisk S2 full\ncampaign S1\nuntil S2 is crashed",
            "write its vote for S1 in term 1,",
        ),
        ("flaw vote-twice\ncampaign S1\ncrash S1 torn\nrestart S1", "had already saved term 1."),
        (
            "state S1 S3 term 1 log 1 1 1\nstate S2 term 2 vote S1\ndisk S2 full\nelect S1\nuntil S2 is crashed",
            "couldn't write entries 1–3,",
        ),
    ] {
        let said = sentences(&format!("servers 3\n{lines}"));
        assert!(said.contains(words), "{words} is not in\n{said}");
    }
}

#[test]
fn a_snapshot_names_its_configuration_only_if_that_is_new() {
    let by_snapshot = |change: &str| {
        sentences(&format!(
            "servers 3\noption complete\nelect S1\nuntil all commit 1\ncrash S3\n{change}\nuntil S1 S2 commit >= 2\n\
             compact S1\ntry drop all to S3\nrestart S3\nuntil S3 snapshot >= 2"
        ))
    };
    let said = by_snapshot("demote S3");
    assert!(said.contains("S3 switches to the configuration S1 and S2 with"), "{said}");
    assert!(!by_snapshot("request set x 1").contains("configuration"));
}

/// Generates a scenario with random configuration changes, snapshots, and crashes that lose writes.
fn random_changes(seed: u64) -> String {
    let mut dice = Dice::new(seed);
    let mut text = format!("servers 4\nseed {seed}\noption complete\ndisk all 5ms..40ms\nelect S1\n");
    for _ in 0..30 {
        let server = 2 + dice.below(3);
        let verb = ["demote", "add", "crash", "restart"][dice.below(4) as usize];
        let unlucky = 2 + dice.below(3);
        // The configuration change reaches a follower, which may crash while it is still writing the change to disk.
        text += &format!("try {verb} S{server}\nwait 15ms\ntry crash S{unlucky}\ntry restart S{unlucky}\n");
        text += &format!("wait {}ms\ntry compact S1\n", 5 + dice.below(200));
    }
    text
}

#[test]
fn a_server_never_changes_its_configuration_without_a_sentence() {
    let mut remarks = [0, 0];
    for seed in 0..12 {
        let scenario = Scenario::parse(&random_changes(seed)).expect("it is a scenario");
        let mut told = [raft::Membership::of(raft::ServerSet::first(4)); 4];
        let outcome = run(&scenario, &mut |now, item| {
            let News::Explained(_, server, reason) = item.news else { return };
            let told = &mut told[usize::from(server.number()) - 1];
            match (reason, item.remark) {
                (_, Some(scenario::Remark::ConfigurationOfSnapshot(_, membership))) => {
                    assert_ne!(std::mem::replace(told, membership), membership, "seed {seed}");
                    remarks[0] += 1;
                }
                (_, Some(scenario::Remark::ConfigurationOnDisk(_, membership))) => {
                    assert_ne!(std::mem::replace(told, membership), membership, "seed {seed}");
                    remarks[1] += 1;
                }
                (
                    Reason::ChangedMembership { membership, .. }
                    | Reason::AdoptedMembership { membership, .. }
                    | Reason::RolledBackMembership { membership, .. },
                    _,
                ) => *told = membership,
                _ => {}
            }
            if item.number == now.feed().count() {
                let actual = now.world().host(server).expect("it has decided").membership();
                assert_eq!(*told, actual, "{server} at {:?} with seed {seed}", item.moment());
            }
        });
        outcome.expect("its setup works");
    }
    assert!(remarks.iter().all(|count| 0 < *count), "snapshots and restarts both occur: {remarks:?}");
}

#[test]
fn a_server_without_a_configuration_is_not_said_to_have_one_of_no_server() {
    let said = sentences(
        "servers 3\noption no-op on\nelect S1\nuntil all commit 1\nadd S4 learner\nuntil S4 log 2\ncrash S4\nrestart S4\nexpect S4 log 0",
    );
    assert!(said.contains("S4 has no configuration on its disk") && !said.contains("no server"), "{said}");
}
