//! The property test of decisions: the values in a decision must match the server's state and the message, and the verdict must follow from
//! those values.

use std::collections::BTreeSet;

use raft::{AppendOutcome, Body, Message, Role, Term};
use sim::{Host, Packet};

use super::*;
use crate::explain::random_runs::{after, each_step, kind};
use crate::explain::variables::{Value, Variable};
use crate::names::Names;

/// A server's state before and after a step, and the message that it received.
struct Truth<'a> {
    before: &'a Host,
    after: &'a Host,
    message: Option<&'a Message>,
}

impl Truth<'_> {
    fn has(&self, ruling: &Ruling) -> bool {
        let verdict_follows = match ruling.verdict().0 {
            Verdict::Yes | Verdict::Acts => ruling.failed().is_none(),
            Verdict::No | Verdict::NotYet => ruling.checks.is_empty() || ruling.failed().is_some(),
        };
        let is_flawed = self.before.server().is_some_and(|server| !server.state().config().flaws.is_empty());
        verdict_follows
            && ruling.checks.iter().all(|check| {
                self.has_numbers(&check.comparison, ruling.reason) && (is_flawed || !check.is_skipped)
            })
    }

    fn has_numbers(&self, comparison: &Comparison, reason: Reason) -> bool {
        let log = self.before.log();
        let from = |sender| self.message.filter(|message| message.from == sender);
        let body = |sender| from(sender).map(|message| &message.body);
        match *comparison {
            Comparison::Terms { sender, theirs, own } => {
                from(sender).is_some_and(|message| message.term == theirs) && own == self.before.term()
            }
            Comparison::Vote { sender, own } => {
                from(sender).is_some()
                    && own == self.before.vote().filter(|_| self.before.term() == self.after.term())
            }
            Comparison::LastEntries { sender, theirs, own } => {
                let Some(Body::RequestVote(request)) = body(sender) else { return false };
                (theirs.term, theirs.index) == (request.last_log_term, request.last_log_index)
                    && (own.term, own.index) == log.end()
            }
            Comparison::Lengths { sender, theirs, own } => {
                own == log.last_index()
                    && matches!(body(sender), Some(Body::RequestVote(request)) if request.last_log_index == theirs)
            }
            Comparison::Entries { sender, index, theirs, own } => {
                own == log.term_at(index).into()
                    && body(sender).and_then(|body| self.quoted(body, index)) == Some(theirs)
            }
            Comparison::Commits { sender, theirs, own } => {
                own == self.before.last_commit_index()
                    && matches!(body(sender), Some(Body::AppendEntries(request)) if request.leader_commit == theirs)
            }
            Comparison::Votes { granted, refused, members } => {
                match (reason, self.after.server().map(raft::Server::role)) {
                    (Reason::BecameLeader { voters, membership, .. }, _) => {
                        (granted, members) == (voters, membership)
                    }
                    (Reason::StartedElection { cause, .. }, _) => {
                        cause == raft::ElectionCause::WouldBeElected { by: granted }
                    }
                    (_, Some(Role::Candidate(now))) if self.before.term() == self.after.term() => {
                        (granted, refused) == (now.granted(), now.refused())
                    }
                    (Reason::CountedVote { from, votes, joint, .. }, _) => {
                        granted.contains(from) && (joint || granted.len() == votes)
                    }
                    _ => false,
                }
            }
            Comparison::Copies { index, ref stored, .. } => {
                let is_match = |&(id, last): &(ServerId, LogIndex)| {
                    Variable::MatchIndex(id).of(self.after).is_none_or(|value| value == Value::Number(last.0))
                };
                let agrees = match reason {
                    Reason::Committed { index: at, holders, .. }
                    | Reason::WithheldCommit { index: at, holders, .. } => {
                        at == index && holders.difference(comparison.counted()).is_empty()
                    }
                    _ => {
                        matches!(reason, Reason::FollowerMatched { match_index, .. } if match_index == index)
                    }
                };
                agrees && stored.iter().all(is_match)
            }
            Comparison::EntryTerm { entry, own } => {
                own == self.after.term()
                    && log.iter().chain(self.after.log().iter()).any(|stored| stored.term == entry)
            }
            Comparison::Timer { timeout } => self
                .before
                .server()
                .is_some_and(|server| server.deadline() == Some(server.timer_set() + timeout)),
        }
    }

    /// What a message says about the entry at `index` in its sender's log.
    fn quoted(&self, body: &Body, index: LogIndex) -> Option<Held> {
        match body {
            Body::AppendEntries(request) if request.prev_log_index == index => {
                Some(Held::Entry(request.prev_log_term))
            }
            Body::AppendEntries(request) => {
                Some(Held::Entry(request.entries.iter().find(|entry| entry.index == index)?.term))
            }
            Body::AppendEntriesReply(reply) => {
                let AppendOutcome::Mismatch { prev_log_index, conflict_term, .. } = reply.outcome else {
                    return None;
                };
                let held = if self.before.server()?.state().config().backtracking {
                    conflict_term.into()
                } else {
                    Held::Other
                };
                (prev_log_index == index).then_some(held)
            }
            _ => None,
        }
    }
}

/// Replaces one value in a comparison with a wrong value, to test that the oracle notices.
fn falsify(comparison: &mut Comparison) {
    let stranger = ServerId::new(9);
    match comparison {
        Comparison::Terms { own, .. } | Comparison::EntryTerm { own, .. } => *own = own.next(),
        Comparison::Vote { own, .. } => *own = Some(stranger),
        Comparison::LastEntries { theirs, .. } => theirs.index = theirs.index.next(),
        Comparison::Lengths { own: index, .. }
        | Comparison::Commits { own: index, .. }
        | Comparison::Copies { index, .. } => *index = index.next(),
        Comparison::Entries { theirs, .. } => *theirs = Held::Entry(Term(u64::MAX)),
        Comparison::Votes { granted, .. } => *granted = raft::ServerSet::from_iter([stranger]),
        Comparison::Timer { timeout } => *timeout = raft::Duration::ZERO,
    }
}

fn check_runs(seeds: std::ops::Range<u64>) {
    let mut compared = BTreeSet::new();
    for seed in seeds {
        each_step(seed, &mut |before, run| {
            let Some(decision) = Decision::of(before, run.happened(), run.world()) else { return };
            let after = run.world().host(decision.server).unwrap();
            let message = run.happened().iter().find_map(|event| match &event.kind {
                EventKind::Arrived { packet: Packet::Raft(message), .. } => Some(message),
                _ => None,
            });
            let truth = Truth { before: before.host(decision.server).unwrap_or(after), after, message };
            for ruling in &decision.rulings {
                assert!(truth.has(ruling), "seed {seed}: {ruling:?} in {decision:?}");
                for place in 0..ruling.checks.len() {
                    let mut planted = ruling.clone();
                    falsify(&mut planted.checks[place].comparison);
                    assert!(!truth.has(&planted), "seed {seed}: {planted:?}");
                    compared.insert(kind(&planted.checks[place].comparison));
                }
            }
            // With pipelining, nextIndex also moves when entries are only sent.
            let has_changed =
                decision.changes.iter().any(|change| !matches!(change.variable, Variable::NextIndex(_)));
            let is_stop = run.last_decision() == Some((run.moment(), decision.server));
            assert!(
                is_stop || !has_changed || after.server().is_none(),
                "seed {seed}: Step passes {decision:?}"
            );
        });
    }
    assert_eq!(compared.len(), 10, "{compared:?}");
}

#[test]
#[ignore = "slow"]
fn a_decision_has_the_numbers_of_its_server_and_its_message_and_each_wrong_number_is_noticed() {
    check_runs(0..50);
}

#[test]
#[ignore = "slow"]
fn sweep_a_decision_has_the_numbers_of_its_server_and_its_message() {
    check_runs(50..800);
}

/// A scenario after which S3 has two entries from term 1, and the other servers have one entry from term 2.
const DIVERGED: &str = "servers 3; option client-patience 1000s; elect S3; wait 30ms; partition S3; request C1 S3 set x 1; request C2 S3 set x 2; \
                        wait 30ms; elect S2; request C3 S2 set x 3; until C3 answered; crash S2; crash S3; until not message any; heal; restart S3";

fn told(statements: &str) -> Vec<String> {
    let run = after(&format!("{DIVERGED}; {statements}"));
    let decision = Decision::latest(&run).unwrap();
    let mut lines = vec![decision.received.as_ref().unwrap().words(Names(run.scenario()))];
    let numbers =
        |check: &Check| check.comparison.numbers() + if check.is_skipped { " (skipped)" } else { "" };
    lines.extend(decision.main().deciding_checks().into_iter().map(numbers));
    lines.push(decision.main().verdict().1);
    lines.extend(
        decision.changes.iter().map(|change| format!("{} {}", change.variable.name(), change.words())),
    );
    lines
}

#[test]
fn a_refused_vote_shows_both_last_entries_and_with_the_rule_off_the_skipped_check() {
    let asks = "timeout S3; timeout S3; until S1 term 3";
    assert_eq!(
        told(asks),
        [
            "Vote for me in term 3. My log ends with entry 2 from term 1.",
            "S3's last: term 1 < my last: term 2",
            "No: your log is behind",
            "currentTerm 2 → 3",
            "votedFor S2 → none",
            "leader S2 → none"
        ]
    );
    assert_eq!(
        told(&format!("flaw skip-election-restriction; {asks}"))[2..4],
        ["S3's last: term 1 < my last: term 2 (skipped)", "Yes: you get my vote"]
    );
}

#[test]
fn a_leader_learns_the_term_of_a_conflict_only_with_fast_backtracking() {
    let refuses = "timeout S1; until S1 said stepped-back";
    assert_eq!(
        told(refuses),
        [
            "No, I don't have your entry 1.",
            "S3's log: ? ≠ my log: term 2",
            "Try again from entry 1",
            "nextIndex[S3] 2 → 1"
        ]
    );
    assert_eq!(
        told(&format!("option backtracking on; {refuses}"))[..2],
        ["No, I don't have your entry 1. Mine is from term 1.", "S3's log: term 1 ≠ my log: term 2"]
    );
}
