//! Tests how operators recover a cluster that has lost its majority. Also tests that a witness (a voter without data) can't
//! make a cluster unusable.

use experiment::{Opening, Outcome, Session, run};
use scenario::Scenario;

/// Three servers that have applied x = 1, and a backup of that state. `OPTION` is a placeholder for an option line.
const BEGINNING: &str =
    "servers 3\nOPTION\noption no-op on\nelect S1\nrequest set x 1\nuntil all value x 1\nbackup S1\n";

/// Runs a scenario, and returns its outcome and the text of its whole event log.
fn played(text: &str) -> (Outcome, String) {
    let scenario = Scenario::parse(text).unwrap_or_else(|errors| panic!("{errors}\n{text}"));
    let mut said = String::new();
    let outcome = run(&scenario, &mut |_, item| {
        if let Some(sentence) = item.sentence() {
            said += &format!("{}. {}\n", sentence.headline, sentence.detail);
        }
    });
    (outcome.expect("a setup that was parsed can work"), said)
}

#[track_caller]
fn passes(text: &str) -> String {
    let (outcome, said) = played(text);
    assert!(outcome.failures.is_empty(), "{:?}\n{text}", outcome.failures);
    said
}

#[track_caller]
fn after_backup(option: &str, rest: &str) -> String {
    passes(&(BEGINNING.replace("OPTION", option) + rest))
}

#[test]
fn two_clusters_refuse_each_others_messages_with_a_reason() {
    for start in ["restore S3", "force-new-cluster S3"] {
        let rest = "wait 3s\nexpect S3 leads and S3 voters S3 and S1 leads term 1 and S2 term 1";
        let said = after_backup("", &format!("{start}\n{rest}"));
        assert!(said.contains("its cluster has another ID"), "{start}");
    }
}

#[test]
fn an_old_server_joins_the_new_cluster_only_with_a_wiped_disk() {
    after_backup(
        "",
        "crash S1 S2\nforce-new-cluster S3\nuntil S3 leads and S3 commit >= 4\nrestart S1\nadd S1 learner\nwait 1s\n\
         expect S1 log 2\ncrash S1\nwipe S1\nrestart S1\nuntil S1 commit >= 5\nexpect S1 value x 1",
    );
}

#[test]
fn wiped_servers_wait_whenever_they_were_wiped() {
    for order in [
        "wipe all\nrestore S2\nrestart S1 S3",
        "restore S2\nwipe S1 S3\nrestart S1 S3",
        "wipe all\nrestart S1 S3\nrestore S2",
    ] {
        let rest =
            "wait 3s\nexpect S2 leads and S1 S3 term 0\nadd S1\nuntil S1 value x 1\nexpect no violation";
        after_backup("", &format!("crash all\n{order}\n{rest}"));
    }
}

#[test]
fn a_backup_is_restored_on_several_members_as_one_cluster() {
    let rest = "crash all\nrestore all\nwait 3s\nexpect one leader and voters S1 S2 S3 and all value x 1 and no violation";
    assert!(after_backup("", rest).contains("S1, S2 and S3 are the voters of a new cluster"));
}

#[test]
fn several_survivors_begin_with_the_most_up_to_date_of_their_logs() {
    for (behind, ahead) in [("S2", "S3"), ("S3", "S2")] {
        after_backup(
            "",
            &format!(
                "crash {behind}\nrequest set x 2\nuntil {ahead} value x 2\ncrash S1\nforce-new-cluster S2 S3\n\
                 until S2 S3 value x 2\nexpect voters S2 S3 and no violation"
            ),
        );
    }
}

#[test]
fn like_etcd_a_forced_cluster_drops_the_entries_after_its_commit_index() {
    let rest = "request set x 2\nuntil S2 log 3\nintercept drop from S1 AppendEntries\nuntil C1 answered\n\
                expect S2 commit 2\ncrash all\nforce-new-cluster S2\nuntil S2 leads and S2 commit >= 4\n";
    let said = after_backup(
        "option like-etcd",
        &format!(
            "{rest}expect S2 value x 1 and violation leader-completeness and violation state-machine-safety"
        ),
    );
    assert!(said.contains("Entry 3 was committed, and is lost"));
    after_backup("", &format!("{rest}expect S2 value x 2 and no violation"));
}

#[test]
fn a_witness_gets_the_data_of_a_new_cluster_whether_that_is_forced_or_restored() {
    for start in
        ["force-new-cluster S2 S3", "force-new-cluster all", "restore S2 S3", "restore all", "restore S3"]
    {
        let rest = "elect S3\nuntil S3 value x 1\nwait 1s\nexpect no violation";
        let said = after_backup("", &format!("witness S3\nwait 100ms\ncrash all\n{start}\n{rest}"));
        assert_eq!(said.matches("is no longer a witness").count(), 1, "{start}");
    }
}

#[test]
fn no_cluster_is_forced_from_the_log_of_a_witness() {
    let said = after_backup(
        "",
        "witness S3\ncrash S2\nrequest set x 2\nuntil S1 value x 2\ncrash all\nexpect refused force-new-cluster S3\n\
         force-new-cluster S2 S3\nuntil S2 S3 value x 1\nexpect violation leader-completeness and violation state-machine-safety",
    );
    assert!(said.contains("Entry 3 was committed, and is lost"), "{said}");
}

#[test]
fn a_loss_names_every_committed_entry_whatever_is_left_of_the_other_logs() {
    let write = "request C2 S2 add x 1\nuntil C2 answered\n".repeat(2);
    for stale in [0, 1, 5] {
        for others in ["crash all", "compact S2 S3\nwait 20ms\ncrash all", "crash all\nwipe S2 S3"] {
            for start in ["force-new-cluster S1", "restore S1"] {
                let own = "request C1 S1 set y 1\nwait 30ms\ngive-up C1\n".repeat(stale);
                let (_, said) = played(&format!(
                    "{}until C1 answered\npartition S1 | S2 S3\n{own}elect S2\n{write}wait 100ms\n{others}\n{start}",
                    BEGINNING.replace("OPTION", "option election-timeout 5s..6s")
                ));
                assert!(
                    said.contains("Entries 3 to 5 were committed, and are lost"),
                    "{stale} {others} {start}\n{said}"
                );
            }
        }
    }
    let placed =
        "servers 3\nstate S1 term 1 log 1 1 1 commit 2\nstate S2 term 1 log 1 1\nforce-new-cluster S3";
    assert!(played(placed).1.contains("Entries 1 to 2 were committed, and are lost"));
}

#[test]
fn without_safeguards_two_servers_make_two_clusters_and_that_is_said() {
    for start in ["force-new-cluster S1 S2", "restore S1 S2"] {
        let rest = format!("crash all\n{start}\nexpect S1 voters S1 and S2 voters S2");
        let (outcome, said) = played(&(BEGINNING.replace("OPTION", "option safeguards off") + &rest));
        assert!(outcome.failures.iter().all(|failure| failure.line == 0), "{:?}", outcome.failures);
        assert!(said.contains("two servers make two clusters") && !said.contains("write is lost"), "{said}");
    }
}

#[test]
fn the_first_entry_of_a_new_cluster_counts_for_log_matching() {
    let rest = "force-new-cluster S3\ncampaign S2\nwait 1s\nexpect S2 S3 entry 3 term 2 and violation log-matching and violation state-machine-safety";
    after_backup("", rest);
}

#[test]
fn a_server_with_an_unreadable_snapshot_stops_when_it_has_to_send_it() {
    let said = after_backup(
        "",
        "expect refused corrupt S1 snapshot\ncrash S3\nrequest set x 2\nuntil S1 S2 value x 2\ncompact S1\nwait 20ms\n\
         corrupt S1 snapshot\nrestart S3\nuntil S1 is crashed\nexpect refused restart S1\n\
         expect refused truncate S1\nrepair S1\nrestart S1\nuntil all value x 2\nexpect no violation",
    );
    assert!(said.contains("S1 stops, because it can't read its snapshot"));
}

#[test]
fn a_newer_snapshot_replaces_an_unreadable_one() {
    after_backup(
        "",
        "compact S2\nwait 20ms\ncorrupt S2 snapshot\nrequest set x 2\nuntil all value x 2\nwait 20ms\ncrash S2\nexpect refused restart S2\n\
         compact S3\nwait 20ms\ncorrupt S3 snapshot\nrequest set x 3\nuntil S3 value x 3\ncompact S3\nwait 20ms\ncrash S3\nrestart S3",
    );
}

#[test]
fn the_last_voter_with_data_stays_one() {
    for last in ["remove S1", "demote S1", "replace S3", "witness S1"] {
        after_backup("", &format!("witness S3\nremove S2\nwait 200ms\nexpect refused {last}"));
    }
}

#[test]
fn a_leader_that_removes_itself_under_load_leaves_a_server_with_data_that_can_win() {
    for seed in 1..=40 {
        passes(&format!(
            "servers 3\nseed {seed}\noption no-op on\noption load-interval 10ms\nwitness S3\nelect S1\nwait 300ms\n\
             remove S1\nuntil S2 leads within 2s\nexpect no violation"
        ));
    }
}

#[test]
fn no_sentence_says_that_a_witness_has_data() {
    let text = "servers 3\noption compact-after 1\nwitness S3\nelect S1\ncrash S3\nrequest set x 1\nuntil S2 value x 1\nrestart S3\n\
                request set x 2\nuntil S3 applied 2\nrequest set x 3\nuntil S3 value x 3 within 1s";
    let (outcome, said) = played(text);
    assert!(
        said.contains("S3, a witness, notes")
            && !said.contains("S3 applies")
            && !said.contains("S3 installs"),
        "{said}"
    );
    assert!(outcome.failures[0].to_string().contains("S3 is a witness"));
}

#[test]
fn a_session_from_before_cluster_ids_opens_as_it_was() {
    let text = "raft-session 1\nsum d4f85de8\n[shown 1] digest 519241ce5d352077 observed\nat       1.367404s event 120\n[view]\ntab why\n\
                speed 1/50\nscene simple\n[scenario]\nservers  3\noption   compact-after 250\n[branch 1] the first run\n\
                at       140.545ms event 0\ncampaign S1\nat       167.404ms event 7\nrequest  set x 1\nat       367.404ms event 38\n\
                backup   S1\nat       367.404ms event 39\nrestore  S3\nat       1.367404s event 120\n";
    let mut opening = Opening::new(Session::parse(text).expect("it is whole")).expect("it is short");
    while !opening.go_on(1_000).expect("it leads there") {}
    let experiment = opening.finish();
    assert_eq!(
        (experiment.world().digest(), experiment.world().setup().safeguards),
        (0x5192_41ce_5d35_2077, false)
    );
}
