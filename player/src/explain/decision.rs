//! How a server has decided in one step: the message, what it compared, the verdict, and what changed.
//!
//! A [`Reason`] names the rule that a server applied, but lacks many of the values that the server compared. This module takes those values
//! from the message and from the server's state before the step.

mod checks;
mod comparison;
mod received;
mod sentence;
mod verdict;

use experiment::{Destination, Experiment, decider, is_decision};
use raft::{Entry, Flaw, LogIndex, Reason, ServerId};
use sim::{Action, Endpoint, Event, EventKind, MessageAction, MessageId, Moment, ServerAction, World};

use super::variables::Change;
pub use comparison::{Check, Comparison, Held, Pair, Side};
pub use received::ReceivedMessage;
pub use verdict::Verdict;

/// What a server has done in one step, and why.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Decision {
    /// The moment after the step.
    pub moment: Moment,
    /// The server that has decided.
    pub server: ServerId,
    /// The message that triggered the decision. `None` if the trigger was a timer, the disk or an action.
    pub received: Option<ReceivedMessage>,
    /// The rules that the server applied, in order. There is at least one.
    pub rulings: Vec<Ruling>,
    /// The server's variables that changed in the step.
    pub changes: Vec<Change>,
}

/// One application of a Raft rule by a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Ruling {
    /// The reason that the server recorded when it applied the rule.
    pub reason: Reason,
    /// What the rule compares, in order.
    pub checks: Vec<Check>,
    /// The entry in the server's log that the ruling is about.
    pub entry: Option<Entry>,
    /// The flaw (a deliberate bug) that disabled a part of the rule, if any.
    pub flaw: Option<Flaw>,
}

impl Decision {
    /// The decision made in a step, given the step's events and the world before and after the step. `None` if no server recorded a reason.
    pub fn of(before: &World, happened: &[Event], after: &World) -> Option<Decision> {
        let explained = happened.iter().filter_map(|event| match event.kind {
            EventKind::Explained { server, reason } => Some((server, reason)),
            _ => None,
        });
        let server = decider(happened).or_else(|| Some(explained.clone().next()?.0))?;
        let reasons: Vec<Reason> =
            explained.filter(|(by, _)| *by == server).map(|(_, reason)| reason).collect();
        let new = after.host(server)?;
        let old = before.host(server).unwrap_or(new);
        let is_resumed = happened
            .iter()
            .any(|event| event.kind == EventKind::Acted(Action::Server(server, ServerAction::Resume)));
        let received = happened.iter().filter(|_| !is_resumed).find_map(|event| match &event.kind {
            EventKind::Arrived { packet, .. } if packet.to() == Endpoint::Server(server) => {
                Some(ReceivedMessage::new(packet, old))
            }
            _ => None,
        });
        let step = checks::Step { before: old, after: new, received: received.as_ref(), is_resumed };
        let rulings =
            (0..reasons.len()).map(|place| step.ruling(reasons[place], &reasons[..place])).collect();
        Some(Decision {
            moment: Moment::of(after),
            server,
            received,
            rulings,
            changes: Change::all(old, new),
        })
    }

    /// The decision made in the latest step of a run. This replays the run from a keyframe (a saved checkpoint), so don't call it in every
    /// animation frame.
    pub fn latest(run: &Experiment) -> Option<Decision> {
        let mut copy = run.clone();
        copy.go(Destination::Back).ok()?;
        let before = copy.world().clone();
        while copy.world().events() < run.world().events() && copy.step() {}
        Decision::of(&before, copy.happened(), copy.world())
    }

    /// Delivers a message, and returns what its receiver decides.
    pub fn by_delivering(message: MessageId, world: &mut World) -> Option<Decision> {
        let before = world.clone();
        let mut happened = Vec::new();
        world.act(Action::Message(message, MessageAction::Deliver), &mut happened).ok()?;
        Decision::of(&before, &happened, world)
    }

    /// The most important ruling (application of a Raft rule) in the step. The other rulings either lead up to this one or follow from it.
    pub fn main(&self) -> &Ruling {
        let rank = |ruling: &&Ruling| match ruling.reason {
            Reason::LeftCluster { .. } => 8,
            Reason::BecameLeader { .. } | Reason::DeletedConflict { .. } | Reason::ServedRead { .. } => 7,
            Reason::StartedElection { .. } | Reason::Committed { .. } | Reason::WithheldCommit { .. } => 6,
            Reason::HigherTerm { .. } if self.has_stepped_down() => 4,
            Reason::FollowerMatched { .. } | Reason::CountedVote { .. } | Reason::LearnedCommit { .. } => 4,
            Reason::FollowsLeader { .. } | Reason::TookSnapshot { .. } | Reason::OpenedSession { .. } => 3,
            Reason::HigherTerm { .. } | Reason::Applied { .. } | Reason::SentEntries { .. } => 2,
            reason if is_decision(&reason) => 5,
            _ => 1,
        };
        self.rulings.iter().rev().max_by_key(rank).expect("a decision has a reason")
    }

    /// The flaw (a deliberate bug) that disabled a check in this step, if any.
    pub fn flaw(&self) -> Option<Flaw> {
        self.main().flaw.or_else(|| self.rulings.iter().find_map(|ruling| ruling.flaw))
    }

    /// The sender of the message that triggered the decision, if the sender is a server.
    pub fn sender(&self) -> Option<ServerId> {
        Some(self.received.as_ref()?.message()?.from)
    }

    /// The comparisons of all rulings in this decision.
    pub fn comparisons(&self) -> impl Iterator<Item = &Comparison> {
        self.rulings.iter().flat_map(|ruling| &ruling.checks).map(|check| &check.comparison)
    }
}

impl Ruling {
    /// The first check that failed, not counting checks that a flaw skipped.
    pub fn failed(&self) -> Option<&Check> {
        self.checks.iter().find(|check| !check.is_skipped && !check.comparison.holds())
    }

    /// The checks that explain the verdict. A server stops at the first one that fails.
    pub fn deciding_checks(&self) -> Vec<&Check> {
        let Some(failed) = self.failed() else {
            let goes_without_saying =
                |check: &Check| self.checks.len() > 1 && matches!(check.comparison, Comparison::Terms { .. });
            return self.checks.iter().filter(|check| !goes_without_saying(check)).collect();
        };
        // Keep the check that counts the entry's copies, even though that check passed. A leader's refusal to commit (Figure 8) is only
        // surprising if the visitor sees that a majority has the entry.
        let stays =
            |check: &&Check| check.is_skipped || matches!(check.comparison, Comparison::Copies { .. });
        self.checks.iter().take_while(|check| *check != failed).filter(stays).chain([failed]).collect()
    }

    /// The index in the server's log that the ruling is about.
    pub fn index(&self) -> Option<LogIndex> {
        let compared = || self.failed()?.comparison.own_index();
        self.entry.as_ref().map(|entry| entry.index).or_else(compared)
    }
}

#[cfg(test)]
mod tests;
