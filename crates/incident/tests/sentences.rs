//! What is said besides the headline, and about logs that say little.

use incident::{EpisodeKind, Incident, Naming};

use crate::recordings::{logs, named, pasted, read};

fn whole(name: &str) -> Incident {
    read(&named(name).files).unwrap()
}

#[test]
fn a_failed_candidacy_has_the_reason_of_each_refusal() {
    let incident = whole("consul-killed");
    let lost = incident.episodes.iter().filter(|episode| episode.kind == EpisodeKind::Loses);
    assert_eq!(
        lost.map(|episode| &*episode.text).collect::<Vec<_>>(),
        [
            "At 05:04:00, server-a asked for votes for term 3, and didn't win. server-b didn't answer. server-c refused: it still had a leader.",
            "At 05:04:02, server-c asked for votes for term 3, and didn't win. server-a refused: it had already voted in this term. server-b didn't answer.",
        ]
    );
}

#[test]
fn a_refusal_of_etcd_gets_its_reason_from_the_two_logs_in_its_line() {
    let refusal = |own: &str| {
        let line = format!(
            "2026-12-23 05:00:00.1 I | raft: aaaaaaaa [{own}] rejected MsgVote from bbbbbbbb [logterm: 4, index: 9] at term 5"
        );
        read(&pasted(&line)).unwrap().insights.remove(0).detail
    };
    assert_eq!(
        refusal("logterm: 4, index: 10, vote: 0"),
        "aaaaaaaa refused: the log of bbbbbbbb lacked entries."
    );
    assert_eq!(
        refusal("logterm: 3, index: 10, vote: aaaaaaaa"),
        "aaaaaaaa refused: it had already voted in this term."
    );
}

#[test]
fn if_the_logs_do_not_tell_the_cause_they_say_which_file_would() {
    let files = named("etcd-json-quorum-lost").files;
    let incident = read(&files[1..2]).unwrap();
    assert_eq!(
        incident.headline(),
        "No leader for 13.6 s: node-2 couldn't reach a majority, and had no contact with node-1 and node-3."
    );
    assert_eq!(
        incident.insights[incident.worst()].advice,
        "Add the logs of node-1 and node-3, which should say why."
    );
}

#[test]
fn a_leader_that_never_comes_back_is_missed_by_the_majority() {
    let mut files = named("etcd-json-killed").files;
    files.iter_mut().for_each(|(_, text)| text.truncate(text.find("2026-12-23T05:03:42").unwrap()));
    assert_eq!(
        read(&files).unwrap().headline(),
        "No leader for 1.0 s: node-1 and node-3 lost contact with node-2, whose log ends before that."
    );
}

#[test]
fn an_outage_that_goes_on_says_since_when() {
    let mut files = named("etcd-json-quorum-lost").files;
    let is_early = |line: &&str| line.split("T05:04:").nth(1).is_some_and(|seconds| seconds < "33");
    files.iter_mut().for_each(|(_, text)| {
        *text = text.lines().filter(is_early).map(|line| format!("{line}\n")).collect()
    });
    assert_eq!(
        read(&files).unwrap().headline(),
        "No leader since 05:04:23, for at least 8.5 s: node-1 and node-3 had stopped."
    );
}

#[test]
fn the_order_of_the_votes_tells_how_wrong_a_clock_or_a_time_zone_is() {
    assert!(whole("form-journald-clocks").notes[0].starts_with("The clock of storage-3 is 38.0 s ahead"));
    assert!(whole("etcd-3.3-killed-new-york").notes[0].starts_with("The time zone of node-2 is 5 h behind"));
    assert_eq!(whole("etcd-3.5-killed-tokyo").notes, [""; 0]);
}

#[test]
fn each_region_of_tikv_is_a_cluster_of_its_own() {
    let logs = logs(&named("form-tikv-regions").files);
    let leader = |group| {
        let incident = logs.incident(group, Naming::Own);
        let leads =
            incident.episodes.iter().find(|episode| episode.kind == EpisodeKind::Leads(Some(3))).unwrap();
        format!("{}: peer {}", incident.system, incident.members[leads.server.unwrap()].id.as_ref().unwrap())
    };
    assert_eq!(
        logs.groups().into_iter().map(leader).collect::<Vec<_>>(),
        ["TiKV, region 2: peer 6", "TiKV, region 44: peer 48"]
    );
}

#[test]
fn tikv_says_who_deposed_a_leader_and_why_a_vote_was_refused() {
    let line = |time: &str, message: &str| {
        format!("[2026/12/23 05:00:{time} +08:00] [INFO] [raft.rs:1] {message} [raft_id=4] [region_id=2]\n")
    };
    let log = [
        line("00.000", r#"["became leader at term 6"] [term=6]"#),
        line(
            "20.000",
            r#"["[logterm: 6, index: 9, vote: 4] ignored vote from 5 [logterm: 6, index: 8]: lease is not expired"] ["msg type"=MsgRequestVote] [term=6]"#,
        ),
        line(
            "30.000",
            r#"["received a message with higher term from 5"] ["msg type"=MsgAppendResponse] [message_term=7] [term=6] [from=5]"#,
        ),
        line("30.000", r#"["became follower at term 7"] [term=7]"#),
    ];
    assert_eq!(
        read(&pasted(&log.concat())).unwrap().headline(),
        "peer 4 lost the lead at 05:00:30: peer 5 didn't hear from peer 4 for a while, and forced an election."
    );
}

#[test]
fn the_sentences_of_an_old_consul_are_read() {
    let log = r#"
        2018/09/28 20:52:01 [INFO] raft: Node at 10.0.0.1:8300 [Candidate] entering Candidate state in term 7
        2018/09/28 20:52:01 [INFO] raft: Node at 10.0.0.1:8300 [Leader] entering Leader state
        2018/09/28 20:52:15 [WARN] raft: Failed to contact 10.0.0.2:8300 in 2.5s
        2018/09/28 20:52:15 [ERR] raft: Failed to AppendEntries to {Voter c 10.0.0.3:8300}: read tcp: i/o timeout
        2018/09/28 20:52:15 [WARN] raft: Failed to contact quorum of nodes, stepping down"#;
    assert_eq!(
        read(&pasted(log)).unwrap().headline(),
        "10.0.0.1 lost the lead at 20:52:15: 10.0.0.1 couldn't reach a majority, and had no contact with c and 10.0.0.2."
    );
}

#[test]
fn cockroachdb_is_told_which_setting_prints_elections_and_is_read_with_it() {
    let quiet = logs(&pasted(
        "I261223 05:00:00.000000 14 1@cli/start.go:1 ⋮ [T1,n1] 23  CockroachDB node starting at 2026-12-23",
    ));
    assert!(quiet.groups().is_empty() && quiet.advice().unwrap().contains("--vmodule=raft=2"));
    let verbose = "I261223 05:00:01.000000 14 raft/raft.go:1 ⋮ [T1,n1,s1,r5/1:‹/Table/3›] 24  1 became leader at term 6";
    assert_eq!(read(&pasted(verbose)).unwrap().system, "CockroachDB, range 5");
}

#[test]
fn lines_without_times_get_advice_and_other_programs_are_not_taken_for_a_cluster() {
    assert!(
        logs(&pasted("raft: 264a95685372689c became leader at term 4"))
            .advice()
            .unwrap()
            .contains("no timestamps")
    );
    for text in [
        "2026/12/23 05:00:00 1 became leader at term 4",
        "2026/12/23 05:00:00 S1 became candidate at term 4, election won",
        "2026-12-23T05:00:00Z agent: shutdown complete; added member 5",
    ] {
        let logs = logs(&pasted(text));
        assert!(logs.groups().is_empty() && logs.advice().is_none(), "{text}");
    }
}
