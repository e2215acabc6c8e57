//! The matters that a run can settle, and how much each one counts.

use std::mem::{Discriminant, discriminant};

use raft::{Reason, ServerId, Term};

/// What some decisions are about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Topic {
    Win {
        leader: ServerId,
        term: Term,
    },
    Tie(Term),
    /// The candidate is refused for its log (§5.4.1).
    LogBehind {
        candidate: ServerId,
        term: Term,
    },
    /// A candidate of this term is refused for another reason.
    Refusal {
        term: Term,
        because: Discriminant<raft::Refusal>,
    },
    /// An election for this term has begun, and has no outcome.
    Campaign(Term),
    /// Candidates can't reach a majority.
    InVain,
    /// The leader of this term hears of a higher one.
    StepDown(Term),
    /// The last entry of this leader waits.
    Uncommitted(ServerId),
    /// This leader can't commit an entry of an earlier term (§5.4.2).
    OldTerm(ServerId),
    Commit {
        leader: ServerId,
        term: Term,
    },
    /// Followers get entries that they have missed.
    CatchUp,
    /// A follower gets a snapshot in place of entries (§7).
    Snapshot,
    /// Entries give way to those of this term.
    Deletion(Term),
    /// This server has a read.
    Read(ServerId),
    /// No majority is left.
    Outage,
    /// The request with this number has come to harm.
    Harm(u64),
    Violation,
    /// A server turns a client away.
    Redirection,
    /// A kind of decision that a healthy cluster doesn't need.
    Rare(Discriminant<Reason>),
}

/// How much a figure needs a step, from 0 to 10.
pub(super) type Weight = u8;

impl Topic {
    /// The topic of a decision that needs no context. A new reason is worth a step, unless it is listed here.
    pub(super) fn of_rare(reason: Reason) -> Option<Topic> {
        use Reason::*;
        match reason {
            RefusedCommand { .. } => Some(Topic::Redirection),
            Started { .. }
            | Applied { .. }
            | GrantedVote { .. }
            | CountedVote { .. }
            | WasRefusedVote { .. }
            | FollowsLeader { .. }
            | AppendedNoop { .. }
            | RefusedStaleLeader { .. }
            | RefusedMismatch { .. }
            | SteppedBack { .. }
            | LearnedCommit { .. }
            | OpenedSession { .. }
            | ServedRead { .. }
            | AdoptedMembership { .. }
            | MayNotCampaign { .. } => None,
            _ => Some(Topic::Rare(discriminant(&reason))),
        }
    }

    /// Whether its outcome leaves nothing to say about an earlier topic.
    pub(super) fn settles(self, earlier: Topic, is_open: bool) -> bool {
        match (self, earlier) {
            (Topic::Win { term, .. } | Topic::Tie(term), Topic::Refusal { term: refused, .. }) => {
                refused <= term
            }
            (
                Topic::Win { term, .. }
                | Topic::Tie(term)
                | Topic::LogBehind { term, .. }
                | Topic::Refusal { term, .. },
                Topic::Campaign(begun),
            ) => begun <= term,
            (Topic::Win { leader, term }, _) => earlier == Topic::LogBehind { candidate: leader, term },
            (Topic::Commit { leader, .. }, Topic::Uncommitted(waiting)) => is_open && leader == waiting,
            (Topic::LogBehind { candidate, .. }, Topic::LogBehind { candidate: same, .. }) => {
                is_open && candidate == same
            }
            _ => false,
        }
    }

    /// The weight of its outcome, and that of its cause.
    pub(super) fn weights(self) -> [Weight; 2] {
        match self {
            Topic::Harm(_) => [10, 6],
            Topic::Violation => [9, 2],
            Topic::Deletion(_) | Topic::Tie(_) | Topic::LogBehind { .. } => [9, 5],
            Topic::Rare(_) | Topic::Uncommitted(_) | Topic::OldTerm(_) => [8, 0],
            Topic::Snapshot => [8, 5],
            Topic::Read(_) => [7, 1],
            Topic::CatchUp => [6, 5],
            // Without a step, the next caption still tells these.
            Topic::Win { .. } | Topic::Commit { .. } => [6, 3],
            Topic::StepDown(_) => [6, 2],
            Topic::InVain
            | Topic::Campaign(_)
            | Topic::Outage
            | Topic::Refusal { .. }
            | Topic::Redirection => [5, 0],
        }
    }

    /// Whether two outcomes would teach the same.
    pub(super) fn is_like(self, other: Topic) -> bool {
        match self {
            Topic::Rare(_) => self == other,
            _ => discriminant(&self) == discriminant(&other),
        }
    }
}

/// Whether a decision begins something, or refuses something.
pub(super) fn is_origin(reason: Reason) -> bool {
    use Reason::*;
    matches!(
        reason,
        StartedElection { .. }
            | AppendedCommand { .. }
            | ChangedMembership { .. }
            | ServedRead { .. }
            | RefusedMismatch { .. }
            | RefusedStaleLeader { .. }
    )
}
