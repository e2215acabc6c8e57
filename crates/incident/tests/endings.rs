//! An orderly shutdown is no failure and hides no cause, and a cause that has ended isn't said to go on.

use incident::{EpisodeKind, Incident, InsightKind};
use raft::Dice;

use crate::recordings::{pasted, read};
use crate::written::Product::{self, *};
use crate::written::{Log, SUPERVISORS, Supervisor, answer, check_seeds, etcd_id, pick, says};

const CLUSTER: &str = "c0c0c0c0c0c0c0c0";
const OTHER_CLUSTER: &str = "d0d0d0d0d0d0d0d0";
const PRODUCTS: [Product; 8] = [Etcd, OldEtcd, K3s, Consul, Nomad, Vault, Rqlite, Tikv];

fn new_log(dice: &mut Dice, product: Product, number: u64) -> Log {
    // Only systemd shows that k3s was told to stop.
    let supervisors = if product == K3s { &SUPERVISORS[1..3] } else { &SUPERVISORS };
    Log::new(product, pick(dice, supervisors), number)
}

/// A server that has been the leader or a follower for some minutes.
fn running(dice: &mut Dice, product: Product) -> Log {
    let mut log = new_log(dice, product, 1);
    log.start(CLUSTER, 2).wait(1_500);
    if dice.below(3) > 0 {
        log.win(3);
    }
    log.wait(120_000 + dice.below(60_000) as i64);
    log
}

fn says_it_goes_on(incident: &Incident) -> bool {
    incident.insights.iter().any(|one| matches!(one.kind, InsightKind::Failure | InsightKind::Outage))
        || [" on: ", " on with ", " since ", "don't show that it has ended"]
            .iter()
            .any(|words| says(incident, words))
}

#[test]
#[ignore = "slow"]
fn an_orderly_shutdown_is_no_failure_whatever_its_exit_status() {
    check_seeds(400, |dice| {
        let product = pick(dice, &PRODUCTS);
        let mut log = running(dice, product);
        log.stop(dice);
        for term in 4..4 + dice.below(3) {
            log.wait(pick(dice, &[1_200, 20_000, 300_000]))
                .start(CLUSTER, term)
                .wait(1_500)
                .win(term + 1)
                .wait(70_000);
            if term == 4 {
                log.stop(dice);
            }
        }
        let is_right = |incident: &Incident| {
            incident.insights.iter().all(|one| one.kind == InsightKind::Planned)
                && says(incident, "shut down")
        };
        (vec![log], Box::new(is_right))
    });
}

#[test]
fn a_rolling_restart_is_no_trouble() {
    check_seeds(60, |dice| {
        let product = pick(dice, &[Etcd, OldEtcd, Consul, Nomad, Vault]);
        let supervisor = pick(dice, &SUPERVISORS);
        let mut logs: Vec<Log> = (1..=3).map(|number| Log::new(product, supervisor, number)).collect();
        logs.iter_mut().for_each(|log| _ = log.start(CLUSTER, 2));
        logs[0].wait(1_500).win(3);
        for (turn, time) in [(2, 100_000), (1, 200_000), (0, 300_000)] {
            logs[turn].now = time;
            logs[turn].stop(dice).wait(4_000).start(CLUSTER, 3);
        }
        logs[1].now = 305_500;
        logs[1].win(4);
        let is_right = |incident: &Incident| {
            incident.headline().starts_with("The logs show no trouble")
                && incident.insights.iter().all(|one| one.kind == InsightKind::Planned)
        };
        (logs, Box::new(is_right))
    });
}

#[test]
#[ignore = "slow"]
fn a_crash_or_a_kill_during_or_after_a_stop_request_is_still_a_failure() {
    check_seeds(400, |dice| {
        let product = pick(dice, &[Etcd, OldEtcd, K3s, Consul, Nomad, Vault]);
        let mut log = running(dice, product);
        let error = "the gremlin ate the state";
        match if log.shows_exits() { dice.below(7) } else { 0 } {
            0 => log.request_stop("terminated").print("panic: the gremlin ate the state").exit(2),
            1 => log.request_stop("terminated").wait(90_000).exit(137),
            2 => log.request_stop("terminated").wait(500).log("error", error).exit(1),
            3 => log.request_stop("terminated").info("agent: busy").wait(200_000).info("agent: busy").exit(1),
            // The process shuts down by itself.
            4 => log.log("error", error).shut_down().exit(1),
            5 => {
                log.systemd("Stopping backup.service - Backup...").print("==> Caught signal: hangup").exit(1)
            }
            _ => log.stop(dice).wait(1_200).start(CLUSTER, 3).log("error", error).exit(1),
        };
        let is_right = |incident: &Incident| {
            ["exited", "fatal error"].iter().any(|words| incident.headline().contains(words))
                && InsightKind::Cause <= incident.insights[incident.worst()].kind
        };
        (vec![log], Box::new(is_right))
    });
}

#[test]
fn a_stop_is_orderly_in_an_excerpt_in_reverse_and_below_a_status() {
    let mut log = Log::new(Nomad, Supervisor::Systemd, 1);
    log.request_stop("interrupt").wait(1_000).shut_down().wait(1_000).exit(1).systemd("Stopped <TITLE>.");
    let status = "     Active: failed (Result: exit-code) since Wed 2026-03-04 10:00:02 UTC; 3s ago
   Main PID: 41 (code=exited, status=1/FAILURE)\n";
    let reversed = log.text.lines().rev().map(|line| format!("{line}\n")).collect();
    let without_info =
        log.text.lines().filter(|line| !line.contains('Z')).map(|line| format!("{line}\n")).collect();
    let without_prefixes =
        log.text.lines().map(|line| format!("{}\n", line.split_once("]: ").unwrap().1)).collect();
    for text in [format!("{status}{}", log.text), reversed, without_info, without_prefixes, log.text] {
        let incident = read(&pasted(&text)).expect(&text);
        assert!(incident.headline().contains(" was shut down at 10:00:0"), "{}\n{text}", incident.headline());
    }
}

#[test]
fn a_start_that_only_systemd_logs_is_a_start() {
    for product in [K3s, Nomad] {
        for supervisor in [Supervisor::Systemd, Supervisor::OldSystemd] {
            let mut log = Log::new(product, supervisor, 1);
            log.request_stop("interrupt").shut_down().exit(1).wait(3_000).systemd("Started backup.service.");
            assert!(says(&answer(&[&log]), "no restart after that"), "{}", log.text);
            assert!(says(&answer(&[log.systemd("Started <TITLE>.")]), "started it again"), "{}", log.text);
        }
    }
}

#[test]
fn a_vault_stays_sealed_after_its_restart_only_until_it_is_unsealed() {
    let mut log = Log::new(Vault, Supervisor::Systemd, 1);
    log.start(CLUSTER, 2).win(3).wait(60_000).request_stop("interrupt").shut_down().exit(0).wait(3_000);
    log.info("core: incrementing seal generation: generation=1").wait(60_000).info("core: vault is unsealed");
    let incident = answer(&[&log]);
    assert!(incident.headline().ends_with("was unsealed at 10:02:03."), "{}", incident.headline());
    assert!(
        !says(&incident, "stayed sealed") && !says(&incident, "operator unseal"),
        "{:?}",
        incident.insights
    );
}

#[test]
fn the_name_of_a_pod_that_is_shut_down_is_no_cause() {
    let lookup = format!(
        r#"prober detected unhealthy status","remote-peer-id":"{}","error":"dial tcp: lookup box-2: no such host"#,
        etcd_id(2)
    );
    for is_shut_down in [true, false] {
        let [mut leader, mut pod] = [1, 2].map(|number| Log::new(Etcd, Supervisor::Kubernetes, number));
        leader.start(CLUSTER, 2).win(3).wait(62_000).log("warn", &lookup).wait(5_000).log("warn", &lookup);
        pod.start(CLUSTER, 2).wait(60_000);
        if is_shut_down {
            pod.request_stop("terminated").shut_down();
        }
        assert_eq!(says(&answer(&[&leader, &pod]), "didn't resolve"), !is_shut_down);
    }
}

/// A product, its line about a cause, our words for that cause, and the lines of which each shows the end.
type Trouble = (Product, &'static str, &'static str, &'static [&'static str]);

const PUBLISHED: &str =
    "etcdserver: published {Name:box-1 ClientURLs:[http://192.0.2.1:2379]} to cluster c0c0c0c0c0c0c0c0";
const READY: &str = "ready to serve client requests";
const PEER_IS_BACK: &str = r#"peer became active","peer-id":"a2a2a2a2a2a2a2a2"#;
const SYNCED: &str = "agent: Synced node info";

#[rustfmt::skip]
const TROUBLES: [Trouble; 19] = [
    (OldEtcd, "etcdserver: publish error: etcdserver: request timed out, possibly due to connection lost", "wasn't committed", &[PUBLISHED, READY]),
    (Etcd, r#"failed to publish local member to cluster through raft","error":"etcdserver: request timed out"#, "wasn't committed", &["published local member to cluster through raft", READY]),
    (OldEtcd, "raft: <ID> no leader at term 3; dropping index reading msg", "no leader", &[PUBLISHED, "raft: raft.node: <ID> elected leader a2a2a2a2a2a2a2a2 at term 4"]),
    (Consul, r#"agent: Coordinate update error: error="No cluster leader""#, "no leader", &[SYNCED, "agent.server: New leader elected: payload=box-2"]),
    (Etcd, r#"prober detected unhealthy status","remote-peer-id":"a2a2a2a2a2a2a2a2","error":"x509: certificate signed by unknown authority"#, "unknown authority", &[PEER_IS_BACK]),
    (K3s, r#"prober detected unhealthy status","remote-peer-id":"a2a2a2a2a2a2a2a2","error":"x509: certificate has expired or is not yet valid: current time 1 is before 2"#, "wasn't valid yet", &[PEER_IS_BACK]),
    (Etcd, r#"prober detected unhealthy status","remote-peer-id":"a2a2a2a2a2a2a2a2","error":"connect: no route to host"#, "no route", &[PEER_IS_BACK, r#"removed member","removed-remote-peer-id":"a2a2a2a2a2a2a2a2"#]),
    (OldEtcd, "rafthttp: request cluster ID mismatch (got d0d0d0d0d0d0d0d0 want c0c0c0c0c0c0c0c0)", "cluster IDs differed", &["rafthttp: peer a2a2a2a2a2a2a2a2 became active"]),
    (Nomad, r#"nomad.raft: failed to heartbeat to: peer=192.0.2.2:8300 error="lookup box-2: no such host""#, "didn't resolve", &[r#"nomad.raft: pipelining replication: peer="{Voter b 192.0.2.2:8300}""#]),
    (Etcd, r#"alarm raised","alarm":"NOSPACE"#, "quota", &[r#"alarm disarmed","alarm":"NOSPACE"#]),
    (OldEtcd, "etcdserver: alarm NOSPACE raised by peer a2a2a2a2a2a2a2a2", "quota", &["etcdserver: alarm disarmed memberID:1 alarm:NOSPACE"]),
    (Etcd, r#"failed to save snapshot","local-member-id":"<ID>","error":"no space left on device"#, "disk was full", &["saved snapshot", READY]),
    (Nomad, r#"nomad.raft: failed to take snapshot: error="no space left on device""#, "disk was full", &["nomad.raft: snapshot complete up to: index=90"]),
    (Consul, "agent.server.raft: no known peers, aborting election", "no peers", &[SYNCED, "agent.server: New leader elected: payload=box-2"]),
    (Nomad, "nomad.raft: not part of stable configuration, aborting election", "wasn't a voter", &["nomad: cluster leadership acquired"]),
    (Consul, "agent.server: Member has a conflicting expect value. All nodes should expect the same number.", "bootstrap_expect", &[SYNCED]),
    (Consul, "agent.server: Two nodes are in bootstrap mode. Only one node should be in bootstrap mode, not adding Raft peer.", "bootstrap mode", &["agent.server: New leader elected: payload=box-2"]),
    (Etcd, r#"failed to read WAL","error":"walpb: crc mismatch"#, "corrupt", &[READY]),
    (Vault, r#"storage.raft: updating configuration: servers="[{Suffrage:Voter ID:a Address:192.0.2.1:8300} {Suffrage:Voter ID:b Address:127.0.0.1:8300}]""#, "loopback",
        &[r#"storage.raft: updating configuration: servers="[{Suffrage:Voter ID:a Address:192.0.2.1:8300} {Suffrage:Voter ID:b Address:192.0.2.2:8300}]""#]),
];

/// A server that logs a cause once or several times.
fn troubled(dice: &mut Dice, (product, line, ..): Trouble) -> Log {
    let mut log = new_log(dice, product, 1);
    log.start(CLUSTER, 2).wait(pick(dice, &[7_000, 200_000]));
    for _ in 0..=dice.below(4) {
        log.wait(5_000).log("error", line);
    }
    log
}

#[test]
#[ignore = "slow"]
fn a_cause_that_a_later_line_shows_to_have_ended_is_not_said_to_go_on() {
    check_seeds(400, |dice| {
        let trouble @ (.., ends) = pick(dice, &TROUBLES);
        let mut log = troubled(dice, trouble);
        // The end may be in the same millisecond as the error.
        log.wait(pick(dice, &[-7, 70, 2_000, 25_000])).info(pick(dice, ends));
        (vec![log], Box::new(|incident| !says_it_goes_on(incident)))
    });
}

#[test]
#[ignore = "slow"]
fn a_cause_that_has_not_ended_is_the_headline_also_after_a_final_stop() {
    check_seeds(400, |dice| {
        let trouble @ (_, line, words, ends) = pick(dice, &TROUBLES);
        let mut log = troubled(dice, trouble);
        if dice.below(3) == 0 && !words.contains("no leader") {
            log.wait(1_000).info(pick(dice, ends)).wait(100_000).log("error", line);
        }
        if dice.below(3) > 0 {
            log.wait(pick(dice, &[1_500, 20_000])).stop(dice);
        }
        let is_right = move |incident: &Incident| {
            let is_open = says_it_goes_on(incident) || says(incident, "no new leader after that");
            incident.headline().contains(words) && is_open
        };
        (vec![log], Box::new(is_right))
    });
}

#[test]
fn a_start_that_is_published_after_one_timeout_is_no_trouble() {
    let log = "2026-03-04 10:00:00.600000 I | etcdserver: starting member a1a1a1a1a1a1a1a1 in cluster c0c0c0c0c0c0c0c0
raft2026/03/04 10:00:07 INFO: a1a1a1a1a1a1a1a1 became leader at term 6
2026-03-04 10:00:07.700000 E | etcdserver: publish error: etcdserver: request timed out\n";
    let headline = |log: &str| read(&pasted(log)).unwrap().headline().to_owned();
    assert!(headline(log).contains("couldn't finish starting"));
    assert_eq!(
        headline(&format!("{log}2026-03-04 10:00:07.800000 I | {PUBLISHED}")),
        "The logs show no trouble: box-1 became leader at 10:00:07."
    );
}

#[test]
fn links_that_come_back_one_after_the_other_have_all_ended() {
    let mut log = Log::new(OldEtcd, Supervisor::None, 1);
    for peer in [2, 3].map(etcd_id) {
        log.log(
            "warn",
            &format!("rafthttp: health check for peer {peer} could not connect: no route to host"),
        );
        assert!(says_it_goes_on(&answer(&[&log])));
        log.wait(5_000).info(&format!("rafthttp: peer {peer} became active")).wait(5_000);
        assert!(!says_it_goes_on(&answer(&[&log])));
    }
}

#[test]
fn failed_starts_have_ended_when_one_succeeds() {
    for product in [Etcd, Consul, Nomad, Vault] {
        let mut log = Log::new(product, Supervisor::Systemd, 1);
        for _ in 0..3 {
            log.start(CLUSTER, 2)
                .log("error", "listen tcp :80: bind: address already in use")
                .exit(1)
                .wait(10_000);
        }
        assert!(answer(&[&log]).headline().contains("from 10:00:00 on"), "{product:?}");
        let incident = answer(&[log.start(CLUSTER, 2)]);
        assert!(incident.headline().contains("from 10:00:00 to 10:00:20"), "{}", incident.headline());
        assert!(!says_it_goes_on(&incident), "{product:?}");
    }
}

#[test]
fn a_removed_member_that_is_added_again_under_a_new_id_has_joined() {
    let mut old = Log::new(OldEtcd, Supervisor::None, 1);
    old.start(CLUSTER, 2)
        .log("error", "etcdserver: the member has been permanently removed from the cluster");
    assert!(says_it_goes_on(&answer(&[&old])));
    let mut new = Log::new(OldEtcd, Supervisor::None, 4);
    new.wait(90_000).info("etcdmain: etcd Version: 3.4.0").start(CLUSTER, 0).info(READY);
    old.text += &new.text;
    let incident = answer(&[&old]);
    assert!(says(&incident, "had been removed") && !says_it_goes_on(&incident), "{:?}", incident.insights);
}

#[test]
fn a_stop_that_costs_the_majority_outranks_only_a_cause_that_has_ended() {
    for (alarm, headline) in [("alarm raised", "exceeded the quota"), ("alarm disarmed", "box-2 had stopped")]
    {
        let [mut leader, mut follower] = [1, 2].map(|number| Log::new(Etcd, Supervisor::None, number));
        leader.start(CLUSTER, 2).configure(&[1, 2]).win(3).wait(60_000);
        for message in ["alarm raised", alarm] {
            leader.log("warn", &format!(r#"{message}","alarm":"NOSPACE"#));
        }
        follower.start(CLUSTER, 2).wait(90_000).request_stop("interrupt").shut_down();
        leader.wait(32_000).info("<ID> stepped down to follower since quorum is not active");
        for term in 4..9 {
            leader.wait(2_000).info(&format!("<ID> became candidate at term {term}"));
        }
        let incident = answer(&[&leader, &follower]);
        assert!(incident.headline().contains(headline), "{}", incident.headline());
        assert!(incident.insights.iter().any(|one| one.kind == InsightKind::Outage));
    }
}

#[test]
#[ignore = "slow"]
fn a_server_with_another_cluster_id_is_no_voter_and_its_mismatch_is_the_headline() {
    check_seeds(150, |dice| {
        let product = pick(dice, &[Etcd, OldEtcd]);
        let [mut alone, mut joiner] = [1, 2].map(|number| new_log(dice, product, number));
        let mismatch = |own: &str, other: &str| match product {
            Etcd => format!(
                r#"request cluster ID mismatch","local-member-cluster-id":"{own}","remote-peer-cluster-id":"{other}"#
            ),
            _ => format!("rafthttp: request cluster ID mismatch (got {other} want {own})"),
        };
        alone.start(CLUSTER, 0).configure(&[1]).win(2).wait(60_000);
        joiner.wait(60_000).start(OTHER_CLUSTER, 0).configure(&[1, 2, 3][..pick(dice, &[2, 3])]);
        for term in 2..4 + dice.below(8) {
            joiner.wait(1_500).info(&format!("<ID> became candidate at term {term}"));
            joiner.log("error", &mismatch(OTHER_CLUSTER, CLUSTER));
            alone.wait(1_500).log("error", &mismatch(CLUSTER, OTHER_CLUSTER));
        }
        for log in [&mut alone, &mut joiner] {
            if dice.below(3) > 0 {
                log.wait(pick(dice, &[100, 5_000, 25_000])).stop(dice);
            }
        }
        let is_right = |incident: &Incident| {
            incident.headline().contains("the cluster IDs differed")
                && !["cluster of two", "had stopped", "lost the lead", "No leader"]
                    .iter()
                    .any(|words| says(incident, words))
        };
        (vec![alone, joiner], Box::new(is_right))
    });
}

#[test]
fn the_leader_of_one_cluster_does_not_replace_that_of_another() {
    let [mut one, mut two] = [1, 2].map(|number| Log::new(Etcd, Supervisor::None, number));
    one.start(CLUSTER, 2).configure(&[1]).win(3);
    two.wait(30_000).start(OTHER_CLUSTER, 6).configure(&[2]).win(7);
    let incident = answer(&[&one, &two]);
    assert_eq!(incident.headline(), "The logs show no trouble: box-1 became leader at 10:00:00.");
    assert!(incident.notes.iter().any(|note| note.starts_with("box-2 belonged to another cluster")));

    let [mut one, mut two] = [1, 2].map(|number| Log::new(Consul, Supervisor::None, number));
    for (log, delay) in [(&mut one, 0), (&mut two, 30_000)] {
        log.wait(delay).start(CLUSTER, 0).win(2).wait(40_000 - delay);
        log.log("error", "agent.server: Only one node should be in bootstrap mode, not adding Raft peer.");
    }
    let incident = answer(&[&one, &two]);
    assert!(incident.headline().contains("bootstrap mode") && !says(&incident, "lost the lead"));
}

#[test]
fn a_cluster_that_is_restored_under_a_new_id_is_still_one_cluster() {
    let [mut one, mut two] = [1, 2].map(|number| Log::new(Etcd, Supervisor::None, number));
    one.start(CLUSTER, 2)
        .win(3)
        .wait(60_000)
        .shut_down()
        .wait(20_000)
        .start(OTHER_CLUSTER, 1)
        .wait(60_000)
        .win(4);
    two.start(CLUSTER, 2).wait(100_000).shut_down().wait(30_000).start(OTHER_CLUSTER, 1);
    let incident = answer(&[&one, &two]);
    for term in [3, 4] {
        assert!(
            incident.episodes.iter().any(|episode| episode.kind == EpisodeKind::Leads(Some(term))),
            "{term}"
        );
    }
}
