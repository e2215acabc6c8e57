//! The details of a [`Reason`](crate::Reason): causes, refusals and proofs.

use crate::{Duration, LogIndex, Round, ServerId, ServerSet, Term, Time};

/// Why a server started an election.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ElectionCause {
    /// A follower heard from no leader within its election timeout.
    NoLeader {
        /// Its election timeout.
        timeout: Duration,
    },
    /// A candidate's election timed out without a winner.
    NoWinner {
        /// Its election timeout.
        timeout: Duration,
    },
    /// Its election timer was fired by [`Input::TimeOut`](crate::Input::TimeOut).
    MadeToTimeOut,
    /// It was told to by [`Input::Campaign`](crate::Input::Campaign).
    Asked,
    /// A majority granted its Pre-Vote.
    WouldBeElected {
        /// The servers that granted it.
        by: ServerSet,
    },
    /// The leader transferred leadership to it.
    Transfer {
        /// The previous leader.
        from: ServerId,
    },
}

/// Why a server refused its vote.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Refusal {
    /// The candidate's term is stale.
    StaleTerm {
        /// The voter's term.
        current: Term,
    },
    /// The server already voted for another candidate in this term.
    AlreadyVoted {
        /// The candidate that has its vote.
        candidate: ServerId,
    },
    /// The candidate's log is less up-to-date than the voter's.
    LogBehind {
        /// The voter's last index.
        own_index: LogIndex,
        /// The voter's last term.
        own_term: Term,
        /// The candidate's last index.
        their_index: LogIndex,
        /// The candidate's last term.
        their_term: Term,
    },
}

/// How a leader confirms that it is still the leader before it answers a read.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ReadProof {
    /// A majority replies to this heartbeat round, which began after the read arrived.
    Round(Round),
    /// A majority replied so recently that no other leader can have been elected since.
    Lease {
        /// When the lease expires, on the leader's clock.
        until: Time,
    },
    /// No confirmation, because of a flaw.
    Nothing,
}

/// Why a leader can't transfer leadership.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum TransferRefusal {
    /// The target is the leader itself.
    LeadsAlready,
    /// The target is not a voter, so it can't become leader.
    NotVoter,
    /// Another transfer is in progress.
    UnderWay {
        /// The target of that transfer.
        to: ServerId,
    },
    /// The target is a witness, which has no data to lead with.
    Witness,
}

/// Why a leader aborted a leadership transfer.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum TransferEnd {
    /// The target did not take over in time.
    TooLate,
    /// The target is no longer a voter, so it can't become leader.
    NotVoter,
}
