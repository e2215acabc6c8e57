//! The transitions between roles, which are drawn as arrows, and their causes.

use raft::{ElectionCause, Reason, Term};
use sim::Status;

use crate::features::prelude::*;

/// A transition between roles: an arrow in Figure 4 of the Raft paper.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Arrow {
    Start,
    Campaign,
    Retry,
    Win,
    Concede,
    StepDown,
}

impl Arrow {
    pub(super) const ALL: [Arrow; 6] =
        [Arrow::Start, Arrow::Campaign, Arrow::Retry, Arrow::Win, Arrow::Concede, Arrow::StepDown];

    /// The roles at the start and at the end of the arrow.
    pub(super) fn ends(self) -> [Status; 2] {
        match self {
            Arrow::Start => [Status::Crashed, Status::Follower],
            Arrow::Campaign => [Status::Follower, Status::Candidate],
            Arrow::Retry => [Status::Candidate, Status::Candidate],
            Arrow::Win => [Status::Candidate, Status::Leader],
            Arrow::Concede => [Status::Candidate, Status::Follower],
            Arrow::StepDown => [Status::Leader, Status::Follower],
        }
    }

    /// The arrow's label while it isn't highlighted: the general rule for this transition.
    pub(super) fn rule(self) -> &'static str {
        translated(translatable(match self {
            Arrow::Start => "starts or restarts",
            Arrow::Campaign => "hears no leader in time",
            Arrow::Retry => "no winner: tries again",
            Arrow::Win => "a majority votes for it",
            Arrow::Concede => "hears the winner, or sees a later term",
            Arrow::StepDown => "sees a later term",
        }))
    }
}

/// Why a server changed its role.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Cause {
    Silence,
    Timeout,
    PreVote,
    WonPreVote,
    LaterTerm(Term),
    HeardLeader,
    NoMajority,
    /// No cause is known beyond the transition itself.
    Plain,
}

/// A change of role.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Change {
    pub(super) arrow: Arrow,
    pub(super) cause: Cause,
}

impl Change {
    /// The role change from `from` to `to`. `None` if the diagram of roles has no arrow for that transition.
    pub(super) fn between(from: Status, to: Status, cause: Cause) -> Option<Change> {
        Arrow::ALL.into_iter().find(|arrow| arrow.ends() == [from, to]).map(|arrow| Change { arrow, cause })
    }

    /// The role change, if any, that happens when a server in the role `from` makes the decision that `reason` describes.
    pub(super) fn of(reason: Reason, from: Status) -> Option<Change> {
        let (to, cause) = match reason {
            Reason::Started { .. } => return Some(Change { arrow: Arrow::Start, cause: Cause::Plain }),
            Reason::StartedPreVote { .. } => (Status::Candidate, Cause::PreVote),
            Reason::StartedElection { cause, .. } => {
                let cause = match cause {
                    ElectionCause::NoLeader { .. } => Cause::Silence,
                    ElectionCause::MadeToTimeOut => Cause::Timeout,
                    ElectionCause::WouldBeElected { .. } => Cause::WonPreVote,
                    _ => Cause::Plain,
                };
                (Status::Candidate, cause)
            }
            Reason::BecameLeader { .. } => (Status::Leader, Cause::Plain),
            Reason::HigherTerm { new, .. } => (Status::Follower, Cause::LaterTerm(new)),
            Reason::FollowsLeader { .. } => (Status::Follower, Cause::HeardLeader),
            Reason::LostQuorum { .. } => (Status::Follower, Cause::NoMajority),
            _ => return None,
        };
        Change::between(from, to, cause)
    }

    /// The label of a highlighted arrow, which says why `servers` made this transition. The label is in the past tense, so it stays true as
    /// the run continues.
    pub(super) fn words(self, servers: ServerSet) -> String {
        let who = if servers.len() <= 2 { text::servers(servers) } else { tr!("{} servers", servers.len()) };
        match (self.cause, self.arrow) {
            (Cause::Silence, _) => tr!("{who} heard no leader in time"),
            (Cause::Timeout, _) => tr!("{who} timed out"),
            (Cause::PreVote, _) => tr!("{who} asked for pre-votes"),
            (Cause::WonPreVote, _) => tr!("{who} won the pre-vote"),
            (Cause::LaterTerm(term), _) => tr!("{who} saw the later term {term}"),
            (Cause::HeardLeader, _) => tr!("{who} heard from the leader"),
            (Cause::NoMajority, _) => tr!("{who} didn't hear from a majority"),
            (Cause::Plain, Arrow::Start) => tr!("{who} started"),
            (Cause::Plain, Arrow::Campaign) => tr!("{who} started an election"),
            (Cause::Plain, Arrow::Retry) => tr!("{who} tried again"),
            (Cause::Plain, Arrow::Win) => tr!("{who} won the election"),
            (Cause::Plain, Arrow::Concede) => tr!("{who} stopped asking for votes"),
            (Cause::Plain, Arrow::StepDown) => tr!("{who} stepped down"),
        }
    }
}
