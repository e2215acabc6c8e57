//! The answer has as many outages, servers and errors as the logs have, or says what it leaves out.

use incident::{InsightKind, Naming};

use crate::properties::without_info;
use crate::recordings::{LogFiles, logs, pasted, read};

#[test]
fn the_headline_counts_repeated_outages_at_any_level() {
    let lead = |round: usize| {
        let at =
            |second: usize| format!("2026-05-04T09:{:02}:{:02}.000Z", round / 2, round % 2 * 30 + second);
        format!(
            "{0} [INFO]  agent.server.raft: election won: term={2} tally=2\n\
             {1} [WARN]  agent.server.raft: failed to contact quorum of nodes, stepping down\n",
            at(0),
            at(24),
            round + 2
        )
    };
    let files = pasted(&(0..12).map(lead).collect::<String>());
    for files in [without_info(&files), files] {
        let incident = read(&files).unwrap();
        assert!(incident.headline().ends_with("12 outages in all."), "{:#?}", incident.insights);
    }
}

#[test]
fn an_id_that_is_a_host_name_is_the_server_at_that_host() {
    for (id, host) in [(".example.net", ".example.net"), ("", ".example.net"), (".example.net", "")] {
        let text = format!(
            "2026-05-04T09:00:01.000Z [WARN]  storage.raft: failed to contact: server-id=safe-2{id} time=2.51s\n\
             2026-05-04T09:00:01.100Z [WARN]  storage.raft: failed to contact: server-id=safe-3{id} time=2.52s\n\
             2026-05-04T09:00:12.000Z [WARN]  storage.raft: rejecting vote request since we have a leader: from=safe-2{host}:8201 leader=safe-3{host}:8201"
        );
        let incident = read(&[("safe-1.log".to_owned(), text)]).unwrap();
        assert_eq!(
            incident.members.iter().map(|member| &member.name).collect::<Vec<_>>(),
            ["safe-1", "safe-2", "safe-3"]
        );
        assert!(incident.notes.contains(&"There is no log from safe-2 and safe-3.".to_owned()));
    }
}

#[test]
fn a_setting_is_no_error_but_a_report_in_the_same_form_is() {
    let is_error = |line: &str| {
        let logs = logs(&pasted(&format!("{line}\n2026-05-04T09:00:00.000Z [INFO]  agent: all is well")));
        logs.incident(logs.group().unwrap(), Naming::Own).insights[0].kind != InsightKind::Calm
    };
    for line in [
        "failSwapOn: false",
        "  - failureThreshold: 8",
        "\"exit_on_error\": true,",
        "ExecStart=/bin/kubelet --fail-swap-on=false -v 2",
        "ETCD_CORRUPT_CHECK_TIME=5m",
        "  failurePolicy: Fail",
        "Restart=on-failure",
        "errors: 0",
    ] {
        assert!(!is_error(line), "{line}");
    }
    for line in [
        "error: 5 files are gone",
        "errorCode: 500",
        "Status: Failed",
        "IOException: 28",
        "errorMessage: boom",
    ] {
        assert!(is_error(line), "{line}");
    }
}

#[test]
fn servers_beyond_the_limit_are_counted_in_a_note() {
    let log = |server| {
        format!(
            "2026-05-04T09:00:00.000Z [INFO]  raft: entering follower state: follower=\"Node at 10.0.0.{server}:8300 [Follower]\""
        )
    };
    let files: LogFiles = (1..=90).map(|server| (format!("node-{server}.log"), log(server))).collect();
    assert!(
        read(&files).unwrap().insights[0].omissions().concat().contains("90 servers, and only the first 32")
    );
    assert!(!read(&files[..32]).unwrap().notes.concat().contains("only the first"));
}
