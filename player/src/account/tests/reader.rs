//! Compares an `Account` with the recorded steps of its run. The checks go both ways: the `Account` must contain nothing false, and omit
//! nothing.

use std::ops::RangeInclusive;

use experiment::Fate;
use raft::{Body, LogIndex, Reason};
use sim::{
    Action, Answer, ClusterAction, EventKind, Host, MessageAction, Moment, Packet, ServerAction, Status,
};

use super::elections::{self, accepted_leader};
use super::record::Step;
use crate::account::{
    Account, Cause, Confirmation, Delivery, Episode, HandledMessage, Kind, MembershipChange, MessageKind,
    Milestone, Repair, Request,
};
use crate::names::operation_in;

/// Lists the differences between `account` and `steps`. Both must cover the run up to the same moment, and `account` must not have dropped
/// any episodes.
pub(super) fn errors(account: &Account, steps: &[Step]) -> Vec<String> {
    let mut errors = elections::errors(account, steps);
    for episode in account.episodes() {
        let reader = Reader { account, episode, steps };
        errors.extend(reader.error().map(|error| format!("{error}: {episode:?}")));
    }
    for pair in steps.windows(2) {
        errors.extend(
            omission(account, &pair[0], &pair[1]).map(|error| format!("{error}: {:?}", pair[1].events)),
        );
    }
    errors
}

/// Returns an error if something happened in `step` that should have an episode but has none.
fn omission(account: &Account, before: &Step, step: &Step) -> Option<&'static str> {
    let now = step.moment;
    let is_told = |is_it: &dyn Fn(&Kind) -> bool| {
        let covers = |episode: &Episode| episode.start <= now && episode.end.is_none_or(|end| now <= end);
        account.episodes().any(|episode| covers(episode) && is_it(&episode.kind))
    };
    let has_stepped_down = |host: &&Host| {
        let was_leader = before.world.host(host.id()).is_some_and(|host| host.status() == Status::Leader);
        let has_restarted = step
            .reasons()
            .any(|(server, reason)| server == host.id() && matches!(reason, Reason::Started { .. }));
        was_leader && host.server().is_some() && host.status() != Status::Leader && !has_restarted
    };
    for host in step.world.hosts().iter().filter(has_stepped_down) {
        if !is_told(&|kind| matches!(kind, Kind::StepDown { leader, .. } if *leader == host.id())) {
            return Some("missed step-down");
        }
    }
    let is_served = |server| {
        accepted_leader(&step.world).is_some_and(|leader| {
            step.world.peers(leader.id()).contains(server) && leader.membership().all().contains(server)
        })
    };
    for (server, reason) in step.reasons() {
        let is_repair = matches!(reason, Reason::DeletedConflict { .. } | Reason::InstalledSnapshot { .. })
            && is_served(server);
        if is_repair && !is_told(&|kind| matches!(kind, Kind::Repair(repair) if repair.follower == server)) {
            return Some("missed repair");
        }
    }
    for kind in step.kinds() {
        let is_missed = match kind {
            EventKind::Called { client, operation, .. } => !account
                .episodes()
                .filter_map(|episode| episode.request())
                .any(|request| (request.receipt.client, request.receipt.operation) == (*client, *operation)),
            EventKind::Acted(action @ (Action::Server(..) | Action::Links(..) | Action::Set(_))) => {
                !matches!(action, Action::Server(_, ServerAction::SetState(_)))
                    && !is_told(&|kind| matches!(kind, Kind::Action { action: told, .. } if told == action))
            }
            EventKind::Acted(Action::Message(id, MessageAction::Hold | MessageAction::Delay(_))) => {
                !is_told(&|kind| matches!(kind, Kind::Message(message) if message.id == *id))
            }
            EventKind::Stopped { .. } | EventKind::CouldNotRead { .. } => {
                !is_told(&|kind| matches!(kind, Kind::Failure { .. }))
            }
            _ => false,
        };
        if is_missed {
            return Some("missed episode");
        }
    }
    let is_first_violation = before.violations == 0 && step.violations > 0;
    (is_first_violation && !is_told(&|kind| matches!(kind, Kind::Violation { index: 0 })))
        .then_some("missed violation")
}

struct Reader<'a> {
    account: &'a Account,
    episode: &'a Episode,
    steps: &'a [Step],
}

impl Reader<'_> {
    fn at(&self, moment: Moment) -> &Step {
        &self.steps[moment.events as usize]
    }

    /// The steps of the episode, including its first and its last step.
    fn during(&self) -> &[Step] {
        let last = self.episode.end.map_or(self.steps.len() - 1, |end| end.events as usize);
        &self.steps[self.episode.start.events as usize..=last]
    }

    fn error(&self) -> Option<&'static str> {
        let first = self.at(self.episode.start);
        let (name, is_true) = match &self.episode.kind {
            Kind::Election(_) => ("election", true),
            Kind::Request(request) => (
                "request",
                self.has_commit(request) && self.has_fate(request) && self.has_confirmation(request),
            ),
            Kind::Repair(repair) => ("repair", self.has_repair(repair)),
            Kind::StepDown { leader, term, reason, message, .. } => {
                let before = self.steps[first.moment.events as usize - 1].world.host(*leader);
                let has_led =
                    before.is_some_and(|host| host.status() == Status::Leader && host.term() == *term);
                let has_message = message.is_some() == matches!(reason, Reason::HigherTerm { .. });
                (
                    "step-down",
                    has_led && has_message && first.reasons().any(|said| said == (*leader, *reason)),
                )
            }
            Kind::Membership(change) => ("membership", self.has_change(change)),
            Kind::Action { action, .. } => ("action", first.action() == Some(action)),
            Kind::Message(message) => ("message", self.has_delivery(message)),
            Kind::Failure { event, .. } => ("failure", first.kinds().any(|kind| kind == event)),
            Kind::Violation { index } => (
                "violation",
                (self.steps[first.moment.events as usize - 1].violations..first.violations).contains(index),
            ),
        };
        let checks = [
            (name, is_true),
            ("cause", self.has_cause()),
            ("key moments", self.has_key_moments()),
            ("counts", self.has_counts()),
        ];
        checks.into_iter().find(|(_, holds)| !holds).map(|(name, _)| name)
    }

    fn has_cause(&self) -> bool {
        match &self.episode.cause {
            Cause::Start => self.episode.start.events == 0,
            Cause::Timer => true,
            Cause::Action(deed) => {
                deed.moment <= self.episode.start && self.at(deed.moment).action() == Some(&deed.action)
            }
            Cause::Episode { number } => *number < self.episode.number,
        }
    }

    fn has_key_moments(&self) -> bool {
        let keys = &self.episode.key_moments;
        keys.is_sorted_by_key(|key| key.moment)
            && keys.iter().all(|key| match &key.milestone {
                Milestone::Acted(Action::Cluster(ClusterAction::Request { .. }))
                    if key.moment == self.episode.start =>
                {
                    true
                }
                Milestone::Acted(action) => self.at(key.moment).action() == Some(action),
                Milestone::Decided { server, reason } => {
                    self.at(key.moment).reasons().any(|said| said == (*server, *reason))
                }
                Milestone::Tie { .. } => self.episode.election().is_some_and(|election| election.ties > 0),
                Milestone::Outcome => {
                    let changed = self.episode.request().map(|request| request.receipt.changed);
                    self.episode.end == Some(key.moment)
                        || self.episode.end < Some(key.moment) && changed == Some(key.moment)
                }
            })
    }

    /// Checks the episode's message counts. Messages sent in the episode's last step don't count, because they belong to whatever follows.
    fn has_counts(&self) -> bool {
        let steps = self.during().iter().filter(|step| Some(step.moment) != self.episode.end);
        let lost =
            steps.clone().flat_map(Step::kinds).filter(|kind| matches!(kind, EventKind::Lost { .. })).count();
        let sent: Vec<&Packet> = steps
            .flat_map(Step::kinds)
            .filter_map(|kind| {
                if let EventKind::Sent { packet, copy_of: None, .. } = kind { Some(packet) } else { None }
            })
            .collect();
        let count = |is_it: fn(&Body) -> bool| {
            sent.iter()
                .filter(|packet| matches!(packet, Packet::Raft(message) if is_it(&message.body)))
                .count() as u64
        };
        let told = self.account.messages_during(self.episode);
        let has_share = |host: &Host| {
            let end = sim::Endpoint::Server(host.id());
            let is_received =
                |kind: &&EventKind| matches!(kind, EventKind::Arrived { packet, .. } if packet.to() == end);
            told.sent_by(host.id()) == sent.iter().filter(|packet| packet.from() == end).count() as u64
                && told.received_by(host.id())
                    == self.during()[1..].iter().flat_map(Step::kinds).filter(is_received).count() as u64
        };
        told.total() == sent.len() as u64
            && told.lost == lost as u64
            && self.during()[0].world.hosts().iter().all(has_share)
            && told.of(MessageKind::VoteReply)
                == count(|body| matches!(body, Body::RequestVoteReply(reply) if !reply.pre_vote))
            && told.of(MessageKind::VoteRequest)
                + told.of(MessageKind::VoteReply)
                + told.of(MessageKind::PreVoteRequest)
                + told.of(MessageKind::PreVoteReply)
                == count(|body| matches!(body, Body::RequestVote(_) | Body::RequestVoteReply(_)))
            && told.of(MessageKind::Entries)
                == count(|body| matches!(body, Body::AppendEntries(sent) if !sent.entries.is_empty()))
            && told.of(MessageKind::Heartbeat)
                == count(|body| matches!(body, Body::AppendEntries(sent) if sent.entries.is_empty()))
            && told.of(MessageKind::EntriesReply) + told.of(MessageKind::HeartbeatReply)
                == count(|body| matches!(body, Body::AppendEntriesReply(_)))
    }

    /// Checks the commit of a write. No two writes in the test runs have the same value, so the value identifies a write's entries.
    fn has_commit(&self, request: &Request) -> bool {
        let write = request.receipt.operation;
        let commits_it = |step: &Step| {
            step.reasons().find_map(|(leader, reason)| {
                let Reason::Committed { index, holders, .. } = reason else { return None };
                let applied = step.kinds().filter_map(|kind| {
                    if let EventKind::Applied { entry, .. } = kind { Some(entry) } else { None }
                });
                let mut entries = step.world.host(leader)?.log().iter().chain(applied);
                let is_covered =
                    entries.any(|entry| entry.index <= index && operation_in(&entry.command) == Some(write));
                is_covered.then_some((step.moment, leader, holders))
            })
        };
        let seen = self.steps[self.episode.start.events as usize..].iter().find_map(commits_it);
        write.is_read() || seen == request.commit.map(|commit| (commit.moment, commit.leader, commit.holders))
    }

    /// For a read, checks the list of followers that are said to have confirmed the leader's leadership. A message from each of these
    /// followers must have arrived during the read.
    fn has_confirmation(&self, request: &Request) -> bool {
        let Some(Confirmation::Replies(followers)) = request.confirmation else { return true };
        followers.iter().all(|follower| {
let is_reply = |kind: &EventKind| matches!(kind, EventKind::Arrived { packet: Packet::Raft(reply), .. } if reply.from == follower);
self.during().iter().flat_map(Step::kinds).any(is_reply)
})
    }

    fn has_fate(&self, request: &Request) -> bool {
        let receipt = &request.receipt;
        let last = &self.during()[self.during().len() - 1];
        let answer = last.kinds().find_map(|kind| match *kind {
            EventKind::Returned { client, operation, answer, .. }
                if (client, operation) == (receipt.client, receipt.operation) =>
            {
                Some(answer)
            }
            _ => None,
        });
        let is_stored = |host: &Host| {
            host.log().iter().any(|entry| operation_in(&entry.command) == Some(receipt.operation))
        };
        let is_applied = |kind: &EventKind| matches!(kind, EventKind::Applied { entry, .. } if operation_in(&entry.command) == Some(receipt.operation));
        match receipt.fate {
            Fate::Waiting => self.episode.is_open() && answer.is_none(),
            Fate::Done | Fate::Stale => matches!(answer, Some(Answer::Done { .. })),
            Fate::Refused => answer.is_some_and(|answer| !matches!(answer, Answer::Done { .. })),
            Fate::Overwritten => {
                request.commit.is_none() && !self.at(receipt.changed).world.hosts().iter().any(is_stored)
            }
            // Accept an applied entry in place of a commit. With a flaw (a deliberate bug), a follower can apply an entry that no leader
            // has committed.
            Fate::Untold | Fate::Lost => {
                request.commit.is_some() || self.steps.iter().flat_map(Step::kinds).any(is_applied)
            }
            _ => answer.is_none(),
        }
    }

    fn has_repair(&self, repair: &Repair) -> bool {
        let Repair { follower, leader, .. } = *repair;
        let steps = self.during();
        let said: Vec<Reason> = steps
            .iter()
            .flat_map(Step::reasons)
            .filter(|(server, _)| *server == follower)
            .map(|(_, reason)| reason)
            .collect();
        let span = |of: fn(&Reason) -> Option<[LogIndex; 2]>| -> Option<RangeInclusive<LogIndex>> {
            let ends = || said.iter().filter_map(of).flatten();
            Some(ends().min()?..=ends().max()?)
        };
        let (Some(source), Some(copy)) =
            (steps[0].world.host(leader), steps[steps.len() - 1].world.host(follower))
        else {
            return false;
        };
        let (source, copy) = (source.log(), copy.log());
        let has_all = source.last_index() <= copy.base_index()
            || copy.term_at(source.last_index()) == Some(source.last_term());
        repair.refusals as usize
            == said.iter().filter(|reason| matches!(reason, Reason::RefusedMismatch { .. })).count()
            && repair.deleted
                == span(|reason| {
                    if let Reason::DeletedConflict { from, last, .. } = *reason {
                        Some([from, last])
                    } else {
                        None
                    }
                })
            && repair.stored
                == span(|reason| {
                    if let Reason::AppendedEntries { first, last, .. } = *reason {
                        Some([first, last])
                    } else {
                        None
                    }
                })
            && repair.snapshot.is_some()
                == said.iter().any(|reason| matches!(reason, Reason::InstalledSnapshot { .. }))
            && repair.is_complete == has_all
    }

    fn has_change(&self, change: &MembershipChange) -> bool {
        let last = &self.during()[self.during().len() - 1];
        let is_applied = |host: &Host| {
            let is_it = |entry: &raft::Entry| matches!(entry.command, raft::Command::Configure(members) if members == change.membership);
            host.log().iter().any(|entry| is_it(entry) && entry.index <= host.last_commit_index())
                || host.log().base_index() == host.last_commit_index()
                    && host.membership() == change.membership
        };
        let has_commit = last.reasons().any(|(_, reason)| matches!(reason, Reason::Committed { .. }));
        let is_asked = matches!(self.during()[0].action(), Some(Action::Cluster(ClusterAction::ChangeMembership { change: asked, .. })) if *asked == change.change);
        is_asked
            && (self.episode.is_open() || has_commit)
            && (!change.is_committed || last.world.hosts().iter().any(is_applied))
    }

    fn has_delivery(&self, message: &HandledMessage) -> bool {
        let ends = self.during().iter().flat_map(|step| step.kinds().map(|kind| (step.moment, kind)));
        let end = ends.into_iter().find_map(|(moment, kind)| match *kind {
            EventKind::Arrived { id, .. } if id == message.id => Some((moment, false)),
            EventKind::Lost { id, .. } if id == message.id => Some((moment, true)),
            _ => None,
        });
        let is_lost = |delivery| matches!(delivery, Delivery::Lost { .. });
        end == self.episode.end.zip(message.delivery.map(is_lost))
    }
}
