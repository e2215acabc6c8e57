//! A cause is named only if the logs show it. Late news hides no outage, silence is no failed link, and a later symptom is no
//! cause. Each test also has the case in which the logs do show the cause.

use incident::{Incident, InsightKind, Millis};
use raft::Dice;

use crate::written::Product::{self, *};
use crate::written::{Log, Supervisor, answer, check_seeds, etcd_id, pick, says};

const WITH_LINKS: [Product; 6] = [Etcd, OldEtcd, K3s, Consul, Nomad, Vault];

/// The lines of one server about the others. The server `box-N` has the address `192.0.2.N`.
impl Log {
    fn at(&mut self, time: Millis) -> &mut Log {
        self.now = time;
        self
    }

    fn is_etcd(&self) -> bool {
        matches!(self.product, Etcd | OldEtcd | K3s)
    }

    fn campaign(&mut self, term: u64) -> &mut Log {
        if self.is_etcd() {
            self.info(&format!("<ID> became candidate at term {term}"))
        } else {
            self.raft(&format!("entering candidate state: node=<NODE> term={term}"))
        }
    }

    fn follow(&mut self, leader: u64, term: u64) -> &mut Log {
        if self.is_etcd() {
            self.info(&format!("raft.node: <ID> elected leader {} at term {term}", etcd_id(leader)))
        } else {
            self.raft(&format!(
                "entering follower state: follower=<NODE> leader-address=192.0.2.{leader}:8300"
            ))
        }
    }

    fn miss_leader(&mut self, leader: u64, term: u64) -> &mut Log {
        if self.is_etcd() {
            self.info(&format!("raft.node: <ID> lost leader {} at term {term}", etcd_id(leader)))
        } else {
            self.raft(&format!(
                "heartbeat timeout reached, starting election: last-leader-addr=192.0.2.{leader}:8300"
            ))
        }
    }

    fn lose_quorum(&mut self, term: u64) -> &mut Log {
        if self.is_etcd() {
            self.info("<ID> stepped down to follower since quorum is not active")
                .info(&format!("<ID> became follower at term {term}"))
        } else {
            self.raft("failed to contact quorum of nodes, stepping down")
                .raft("entering follower state: follower=<NODE> leader-address=")
        }
    }

    fn refuse_vote(&mut self, candidate: u64, term: u64) -> &mut Log {
        if self.is_etcd() {
            self.info(&format!(
                "<ID> [logterm: {term}, index: 9, vote: 0] ignored MsgVote from {} [logterm: {term}, index: 8] at term {term}: lease is not expired",
                etcd_id(candidate)
            ))
        } else {
            self.raft(&format!(
                "rejecting vote request since we have a leader: from=192.0.2.{candidate}:8300 leader=192.0.2.1:8300"
            ))
        }
    }

    fn meet_higher_term(&mut self, peer: u64, term: u64) -> &mut Log {
        if self.is_etcd() {
            self.info(&format!(
                "<ID> [term: {term}] received a MsgAppResp message with higher term from {} [term: {}]",
                etcd_id(peer),
                term + 9
            ))
        } else {
            self.raft(&format!(
                "peer has newer term, stopping replication: peer=\"{{Voter box-{peer} 192.0.2.{peer}:8300}}\""
            ))
            .raft("entering follower state: follower=<NODE> leader-address=")
        }
    }

    fn fail_to_reach(&mut self, peer: u64, error: &str) -> &mut Log {
        let id = etcd_id(peer);
        match self.product {
            Etcd | K3s => self.log(
                "warn",
                &format!(
                    r#"peer became inactive (message send to peer failed)","peer-id":"{id}","error":"{error}"#
                ),
            ),
            OldEtcd => {
                self.log("warn", &format!("rafthttp: failed to read {id} on stream Message ({error})"))
            }
            _ => {
                self.raft(&format!("failed to appendEntries to: peer=192.0.2.{peer}:8300 error=\"{error}\""))
            }
        }
    }

    fn remove(&mut self, peer: u64, dice: &mut Dice) -> &mut Log {
        if self.is_etcd() {
            return self.info(&format!(
                "etcdserver/membership: removed member {} from cluster c0c0c0c0",
                etcd_id(peer)
            ));
        }
        let rest = "[{Suffrage:Voter ID:box-1 Address:192.0.2.1:8300}]";
        self.raft(&match dice.below(3) {
            0 => format!("removed peer, stopping replication: peer=box-{peer} last-index=88"),
            1 => format!(
                "updating configuration: command=RemoveServer server-id=box-{peer} servers=\"{rest}\""
            ),
            _ => format!("Updating configuration with RemoveServer (box-{peer}, ) to {rest}"),
        })
    }

    fn add(&mut self, peer: u64) -> &mut Log {
        if self.is_etcd() {
            return self
                .info(&format!("etcdserver/membership: added member {} to cluster c0c0c0c0", etcd_id(peer)));
        }
        self.raft(&format!(
            "updating configuration: command=AddNonvoter servers=\"[{{Suffrage:Nonvoter ID:box-{peer} Address:192.0.2.{peer}:8300}}]\""
        ))
    }
}

fn cluster(product: Product) -> [Log; 3] {
    [1, 2, 3].map(|number| Log::new(product, Supervisor::None, number))
}

/// The beginning and the end of each time without a leader.
fn outages(incident: &Incident) -> Vec<(Millis, Millis)> {
    let lost = incident
        .insights
        .iter()
        .filter(|one| matches!(one.kind, InsightKind::LeaderLost | InsightKind::Outage));
    lost.map(|one| (one.from, one.to)).collect()
}

#[test]
fn news_of_a_leader_hides_no_outage_that_its_own_log_proves_however_late_or_early_it_is() {
    check_seeds(80, |dice| {
        let product = pick(dice, &[Consul, Consul, Nomad, Vault, Etcd, OldEtcd]);
        let [mut leader, mut witness, _] = cluster(product);
        witness.start("c0c0c0c0", 1);
        // Without terms in the lines, nothing corrects a clock that is behind.
        let delay = pick(dice, &[200, 900, 2_500, 6_000, if leader.is_etcd() { 50 } else { -1_500 }]);
        let is_gossip = product == Consul && dice.below(3) > 0;
        leader.start("c0c0c0c0", 1).wait(5_000);
        for term in 2..5 {
            leader.campaign(term).win(term);
            witness.at(leader.now + delay);
            if is_gossip {
                witness.info("agent.server: New leader elected: payload=box-1");
            } else {
                witness.follow(1, term);
            }
            if term < 4 {
                leader
                    .wait(pick(dice, &[3, 700, 60_000]))
                    .lose_quorum(term)
                    .wait(pick(dice, &[8_000, 13_000, 45_000]));
            }
        }
        let alone = outages(&answer(&[&leader]));
        assert_eq!(alone.len(), 2, "{}", leader.text);
        (vec![leader, witness], Box::new(move |incident| outages(incident) == alone))
    });
}

#[test]
fn news_still_shows_an_election_after_the_end_of_the_leaders_own_log() {
    let [mut leader, mut witness, _] = cluster(Consul);
    let news = "agent.server: New leader elected: payload=box-1";
    leader.campaign(2).win(2).wait(3).lose_quorum(2);
    witness.start("", 1).at(2_500).info(news);
    assert!(answer(&[&leader, &witness]).headline().starts_with("box-1 lost the lead"));
    witness.at(9_000).info(news);
    assert!(answer(&[&leader, &witness]).headline().starts_with("box-1 was elected again by 10:00:09"));
}

#[derive(Clone, Copy, PartialEq)]
enum Silence {
    Removed,
    /// It was removed and added again long before.
    RemovedEarlier,
    LinkFails,
    /// Its port was closed before it started.
    WasDown,
    Unexplained,
}

#[test]
#[ignore = "slow"]
fn a_server_that_hears_no_leader_gets_the_link_or_its_removal_as_the_cause_only_if_a_line_shows_that() {
    use Silence::*;
    check_seeds(120, |dice| {
        let [mut leader, _, mut candidate] = cluster(pick(dice, &WITH_LINKS));
        let why = pick(dice, &[Removed, Removed, RemovedEarlier, LinkFails, WasDown, Unexplained]);
        leader.campaign(3).win(3).wait(1_000).add(3).wait(20_000);
        match why {
            Removed => leader.at(110_000).fail_to_reach(3, "i/o timeout").at(112_000).remove(3, dice),
            RemovedEarlier => leader.remove(3, dice).wait(20_000).add(3),
            LinkFails => leader.at(119_000).fail_to_reach(3, "i/o timeout"),
            WasDown => leader.at(115_000).fail_to_reach(3, "connection refused"),
            Unexplained => &mut leader,
        };
        for round in 0..4 {
            candidate.at(120_000 + 2_000 * round).campaign(4 + round as u64);
            leader.at(candidate.now).refuse_vote(3, 3);
        }
        if dice.below(3) > 0 {
            leader.wait(1_500);
            if why == Removed {
                leader.add(3);
            }
            leader.meet_higher_term(3, 3).wait(5_000).campaign(13).win(13);
        }
        let is_right = move |incident: &Incident| {
            says(incident, "had been removed") == (why == Removed)
                && says(incident, "Look at the link") == (why == LinkFails)
                && (matches!(why, Removed | LinkFails) || says(incident, "The logs don't show why"))
        };
        (if dice.below(2) == 0 { vec![leader] } else { vec![leader, candidate] }, Box::new(is_right))
    });
}

/// Errors that a server which is gone also causes, and our words for them.
const OF_ABSENCE: [(&str, &str); 4] = [
    ("dial tcp: lookup box-2: no such host", "didn't resolve"),
    ("dial tcp: lookup box-2 on 192.0.2.53:53: server misbehaving", "didn't resolve"),
    ("dial tcp 192.0.2.2:2380: connect: no route to host", "no route"),
    ("dial tcp 192.0.2.2:2380: connect: network is unreachable", "no route"),
];

/// What the findings say, and when they begin.
fn findings(incident: &Incident) -> Vec<(Millis, String)> {
    incident.insights.iter().map(|one| (one.from, format!("{} {}", one.headline, one.advice))).collect()
}

#[test]
#[ignore = "slow"]
fn an_error_that_follows_the_loss_of_a_server_neither_becomes_its_cause_nor_moves_its_start() {
    check_seeds(120, |dice| {
        let [mut log, ..] = cluster(pick(dice, &WITH_LINKS));
        let (error, words) = pick(dice, &OF_ABSENCE);
        let first = pick(dice, &["EOF", "connection reset by peer", "i/o timeout", "connection refused"]);
        if dice.below(2) == 0 {
            log.campaign(3).win(3).at(60_000).fail_to_reach(2, first);
        } else {
            log.follow(2, 3).at(60_000).miss_leader(2, 4).fail_to_reach(2, first).wait(300).follow(3, 4);
        }
        let before = findings(&answer(&[&log]));
        log.wait(pick(dice, &[20, 3_000, 20_000, 100_000]));
        for _ in 0..=dice.below(4) {
            log.fail_to_reach(2, error).wait(5_000);
        }
        (vec![log], Box::new(move |incident| findings(incident) == before && !says(incident, words)))
    });
}

#[test]
fn the_same_error_is_the_cause_if_it_comes_first_or_after_contact_was_back() {
    check_seeds(60, |dice| {
        let [mut log, ..] = cluster(pick(dice, &WITH_LINKS));
        let (error, words) = pick(dice, &OF_ABSENCE);
        log.campaign(3).win(3).at(30_000);
        if dice.below(2) == 0 {
            log.fail_to_reach(2, "EOF").wait(500);
            if log.is_etcd() {
                log.info(&format!("rafthttp: peer {} became active", etcd_id(2)));
            } else {
                log.raft("pipelining replication: peer=192.0.2.2:8300");
            }
        }
        log.at(60_000).fail_to_reach(2, error).wait(2_000).fail_to_reach(2, "i/o timeout");
        log.wait(3_000).fail_to_reach(2, error);
        let is_right = move |incident: &Incident| {
            incident.headline().contains(words) && incident.headline().contains("from 10:01:00 on")
        };
        (vec![log], Box::new(is_right))
    });
}

#[test]
#[ignore = "slow"]
fn what_goes_wrong_long_after_a_leader_was_lost_is_reported_but_not_as_the_reason() {
    let expired = "x509: certificate has expired or is not yet valid";
    for product in WITH_LINKS {
        for (error, words) in [(expired, "certificate"), ("EOF", "contact"), OF_ABSENCE[0], OF_ABSENCE[2]] {
            for (delay, is_cause) in [(1_000, true), (25_000, false), (50_000, false)] {
                let [mut log, ..] = cluster(product);
                log.campaign(3).win(3).at(60_000).lose_quorum(3);
                for second in 1..70 {
                    log.at(60_000 + 1_000 * second).campaign(3 + second as u64);
                    if delay <= 1_000 * second {
                        log.fail_to_reach(2, error);
                    }
                }
                let incident = answer(&[&log]);
                let outage =
                    incident.insights.iter().find(|one| one.kind == InsightKind::Outage).expect(&log.text);
                assert_eq!(
                    outage.headline.contains(words),
                    is_cause,
                    "{product:?}, {delay}: {}",
                    outage.headline
                );
                assert!(says(&incident, words), "{product:?}, {delay}: {:?}", findings(&incident));
            }
        }
    }
}

#[test]
fn a_bad_certificate_after_a_restart_is_named_but_not_blamed_for_the_earlier_election() {
    for product in WITH_LINKS {
        let [mut log, ..] = cluster(product);
        log.follow(2, 3).at(60_000).fail_to_reach(2, "EOF").miss_leader(2, 4).wait(900).follow(3, 4);
        log.at(65_000).fail_to_reach(2, "x509: certificate signed by unknown authority");
        let incident = answer(&[&log]);
        let loss = incident.insights.iter().find(|one| one.kind == InsightKind::LeaderLost).expect(&log.text);
        assert!(!loss.headline.contains("certificate"), "{}", loss.headline);
        assert!(incident.headline().contains("couldn't reconnect"), "{}", incident.headline());
        assert!(says(&incident, "Contact had been lost at 10:01:00"), "{:?}", incident.insights);
    }
}
