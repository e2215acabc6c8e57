//! What lines spell out is said, and no error is passed over in silence.

use incident::{Incident, InsightKind, Naming, Severity};

use crate::recordings::{files_in, logs, named, pasted, read};

/// A line of etcd, at this many seconds after 10:05.
fn etcd(seconds: u32, level: &str, message: &str, fields: &str) -> String {
    format!(r#"{{"level":"{level}","ts":"2026-03-04T10:05:{seconds:02}.000Z","msg":"{message}"{fields}}}"#)
        + "\n"
}

fn failure(error: &str) -> String {
    etcd(0, "warn", "request failed", &format!(r#","local-member-id":"a1a1a1a1","error":"{error}""#))
}

fn incident(text: &str) -> Incident {
    read(&pasted(text)).expect(text)
}

#[test]
fn each_excerpt_has_its_headline() {
    for (folder, headline) in
        include_str!("excerpts/headlines.txt").lines().skip(1).filter_map(|line| line.split_once(": "))
    {
        assert_eq!(read(&files_in(&format!("excerpts/{folder}"))).expect(folder).headline(), headline);
    }
}

#[test]
fn one_line_with_a_cause_gets_that_cause_and_a_next_step_for_its_product() {
    let of = |logger: &str, message: &str| format!("2026-03-04T10:05:00.000Z [ERROR] {logger}: {message}");
    let k3s = |message: &str| {
        format!(r#"Mar 04 10:05:00 a k3s[7]: time="2026-03-04T10:05:00Z" level=fatal msg="{message}""#)
    };
    for (line, cause, step) in [
        (failure("x509: certificate has expired or is not yet valid"), "had expired", "kubeadm certs renew"),
        (
            failure("x509: certificate signed by unknown authority"),
            "unknown authority",
            "--peer-trusted-ca-file",
        ),
        (of("nomad.raft", "x509: certificate is valid for a, not b"), "wrong name", "server.REGION.nomad"),
        (failure("cluster ID mismatch"), "cluster IDs differed", "--initial-cluster-token"),
        (k3s("bootstrap data already found and encrypted with different token"), "token", "server/token"),
        (failure("no space left on device"), "disk was full", "Free up space"),
        (of("agent.server.raft", "no space left on device"), "disk was full", "Raft directory"),
        (failure("etcdserver: mvcc: database space exceeded"), "quota", "alarm disarm"),
        (failure("walpb: crc mismatch"), "corrupt", "restore a snapshot"),
        (
            failure("the member has been permanently removed from the cluster"),
            "removed",
            "add the member again",
        ),
        (failure("lookup kv-2: no such host"), "didn't resolve", "headless service"),
        (failure("connect: no route to host"), "no route", "firewall"),
        (of("nomad.raft", "Unrecognized msg type 41"), "another version", "Leave the data as it is"),
        (of("storage.raft", "no known peers, aborting election"), "no peers", "vault operator init"),
        ("etcdserver: mvcc: database space exceeded".to_owned(), "quota", "alarm disarm"),
    ] {
        let incident = incident(&line);
        let worst = &incident.insights[incident.worst()];
        assert!(worst.headline.contains(cause) && worst.advice.contains(step), "{line}: {worst:?}");
    }
}

#[test]
fn the_end_of_a_line_tells_an_expired_certificate_from_one_that_is_not_yet_valid() {
    let dates = "x509: certificate has expired or is not yet valid";
    let [early, late] = ["before", "after"]
        .map(|order| format!("{dates}: current time 2026-03-04T10:05:00Z is {order} 2026-03-04T11:00:00Z"));
    let alert = "remote error: tls: expired certificate";
    for (log, cause, is_renewal_advised) in [
        (failure(&late), "a certificate had expired.", true),
        (failure(&early), "a certificate wasn't valid yet.", false),
        (failure(dates), "a certificate had expired or wasn't valid yet.", true),
        (failure(alert), "a certificate had expired or wasn't valid yet.", true),
        (failure(alert) + &failure(&early), "a certificate wasn't valid yet.", false),
    ] {
        let [finding] = &incident(&log).insights[..] else { panic!("{log}") };
        assert!(finding.headline.ends_with(cause) && finding.advice.contains("clock"), "{finding:?}");
        assert_eq!(finding.advice.contains("renew"), is_renewal_advised, "{finding:?}");
    }
}

#[test]
fn a_line_that_has_the_words_of_a_cause_but_means_another_one_is_only_quoted() {
    for (message, error) in [
        ("watch failed", "inotify_add_watch /etc/etcd: no space left on device"),
        (
            "dial failed",
            "x509: certificate signed by unknown authority (possibly because of insecure algorithm SHA1-RSA)",
        ),
        ("failed to publish local member to cluster through raft", "etcdserver: too many requests"),
    ] {
        let line = etcd(0, "error", message, &format!(r#","local-member-id":"a1a1a1a1","error":"{error}""#));
        assert!(incident(&line).headline().contains(&format!("logged “{message}")), "{line}");
    }
}

#[test]
fn a_lost_lease_is_not_rafts_leader_and_is_blamed_on_a_slow_write_at_that_time() {
    let lost = "Mar 04 11:05:12 a k3s[7]: F0304 11:05:12.000000 7 server.go:1] leaderelection lost\n";
    let alone = incident(lost);
    assert_eq!(
        alone.headline(),
        "A Kubernetes controller lost its lease at 11:05:12: it couldn't renew the lease in time."
    );
    assert!(alone.insights[alone.worst()].detail.starts_with("That isn't Raft's leader."));
    // Only this line has the time zone.
    let slow = r#"Mar 04 11:05:10 a k3s[7]: {"level":"warn","ts":"2026-03-04T11:05:10.000+0100","msg":"slow fdatasync","took":"9s"}"#;
    assert_eq!(
        incident(&format!("{slow}\n{lost}")).headline(),
        "A Kubernetes controller lost its lease at 11:05:12: in etcd, the disk of a was slow, and 1 write took 9.0 s."
    );
}

#[test]
fn an_unknown_error_is_listed_and_only_raft_is_then_said_to_have_no_trouble() {
    for name in ["etcd-healthy", "etcd-json-killed"] {
        // Alone, a follower's log doesn't say why its leader is gone.
        let mut files = named(name).files[..1].to_vec();
        files[0].1 = files[0]
            .1
            .lines()
            .filter(|line| !line.contains("\"warn\""))
            .map(|line| format!("{line}\n"))
            .collect();
        let last = files[0].1.lines().rfind(|line| line.contains("\"info\"")).unwrap().to_owned();
        let (start, _) = last.split_once("\"msg\"").unwrap();
        for number in [17, 4711] {
            files[0].1 += &format!(
                "{}\"msg\":\"gremlin {number} ate 10.0.0.1:80\"}}\n",
                start.replace("\"info\"", "\"error\"")
            );
        }
        let incident = read(&files).unwrap();
        let listed = incident.complaints.iter().find(|one| one.message == "gremlin … ate …").expect(name);
        assert_eq!((listed.count, listed.servers.len(), listed.first.is_some()), (2, 1, true));
        let summary = incident.markdown(incident.worst(), None);
        assert!(
            summary.contains("gremlin")
                && !summary.replace("no trouble with Raft", "").contains("no trouble")
                && !summary.contains("don't say why"),
            "{summary}"
        );
    }
}

#[test]
fn all_that_is_fatal_is_listed_however_many_other_errors_there_are() {
    let line = |level, letter| etcd(0, level, &format!("etcd has trouble {letter}"), "");
    let log: String =
        ('a'..='z').map(|letter| line("error", letter).repeat(2) + &line("fatal", letter)).collect();
    let incident = incident(&log);
    assert_eq!(incident.complaints.iter().filter(|one| one.severity == Severity::Fatal).count(), 26);
    assert!(incident.notes.contains(&"14 other warnings and errors are not listed.".to_owned()));
}

#[test]
fn the_servers_whose_certificates_are_refused_are_named() {
    let incident = read(&named("etcd-wrong-peer-certificate").files).unwrap();
    let advice = &incident.insights[incident.worst()].advice;
    assert!(advice.starts_with("Others refused the certificate of node-1 and node-2."), "{advice}");
}

#[test]
fn a_quota_that_is_disarmed_has_ended() {
    let alarm = |seconds, what| etcd(seconds, "warn", what, r#","alarm":"NOSPACE""#);
    let kind = |log: String| incident(&log).insights[0].kind;
    assert_eq!(kind(alarm(0, "alarm raised")), InsightKind::Failure);
    assert_eq!(kind(alarm(0, "alarm raised") + &alarm(30, "alarm disarmed")), InsightKind::Cause);
}

/// The log of the leader `aaaaaaaa` up to 10:05:20, when it has lost its majority and campaigns, and the logs of members that have stopped.
fn without(configuration: &str, gone: &[&str]) -> Incident {
    let raft = |seconds, message: &str| etcd(seconds, "info", &format!("aaaaaaaa {message}"), "");
    let mut log =
        raft(0, &format!("switched to configuration {configuration}")) + &raft(1, "became leader at term 2");
    log += &raft(8, "stepped down to follower since quorum is not active");
    log.extend([10, 15, 20].map(|seconds| raft(seconds, "became pre-candidate at term 2")));
    let stopped = |id: &&str| {
        etcd(1, "info", &format!("{id} became follower at term 2"), "")
            + &etcd(6, "info", "closed etcd server", "")
    };
    let logs = [log].into_iter().chain(gone.iter().map(stopped));
    read(&(1..).zip(logs).map(|(number, log)| (format!("kv-{number}.log"), log)).collect::<Vec<_>>()).unwrap()
}

#[test]
fn half_of_four_voters_are_no_majority_and_learners_do_not_count() {
    let [a, b, c, d] = [0xaaaa_aaaa_u32, 0xbbbb_bbbb, 0xcccc_cccc, 0xdddd_dddd];
    let is_total = |incident: Incident| incident.headline().starts_with("No leader since 10:05:08");
    assert!(is_total(without(&format!("voters=({a} {b} {c} {d})"), &["bbbbbbbb"])));
    assert!(is_total(without(&format!("voters=({a} {b}) learners=({c} {d})"), &[])));
    // The other two may have elected a leader.
    assert!(!is_total(without(&format!("voters=({a} {b} {c}) learners=({d})"), &["dddddddd"])));
}

#[test]
fn a_restart_without_a_shutdown_is_called_no_more_than_that() {
    let life = |at, term| {
        etcd(at, "info", "restarting local member", r#","local-member-id":"aaaaaaaa""#)
            + &etcd(at, "info", "aaaaaaaa switched to configuration voters=(2863311530)", "")
            + &etcd(at + 1, "info", &format!("aaaaaaaa became leader at term {term}"), "")
    };
    assert_eq!(
        incident(&(life(0, 2) + &life(40, 3))).headline(),
        "aaaaaaaa restarted at 10:05:40 without logging a shutdown."
    );
}

#[test]
fn the_logs_of_other_systems_are_named() {
    let written = [
        ("kafka", "[2026-03-04 10:05:00,000] INFO [RaftManager id=1] Completed transition to Leader"),
        (
            "zookeeper",
            "2026-03-04 10:05:00,000 [myid:1] - WARN  [QuorumPeer] - Exception when following the leader",
        ),
    ];
    let written = written.map(|(name, line)| (format!("{name}.log"), line.to_owned()));
    for file in files_in("other-systems").into_iter().chain(written) {
        let logs = logs(std::slice::from_ref(&file));
        let said = logs.advice().unwrap_or_default().to_lowercase();
        assert!(
            logs.groups().is_empty() && said.contains(file.0.trim_end_matches(".log")),
            "{}: {said}",
            file.0
        );
    }
}

#[test]
fn the_summary_has_the_headline_the_next_step_and_its_lines() {
    let logs = logs(&files_in("excerpts/disk-full-etcd"));
    let incident = logs.incident(logs.groups()[0], Naming::Own);
    let summary = incident.markdown(incident.worst(), Some(&logs));
    assert!(summary.starts_with(&format!("### {}\n\netcd, 2026-03-04", incident.headline())));
    for part in ["**Next:** Free up space", "\n    kv-1.log:", "there are 3.\n\n    {\"level\":\"fatal\""] {
        assert!(summary.contains(part), "{part}: {summary}");
    }
}
