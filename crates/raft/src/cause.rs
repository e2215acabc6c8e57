//! The details of a [`Reason`](crate::Reason): why an election started, why a request was refused, why a leadership
//! transfer was aborted, and how a read was confirmed.

use crate::{Duration, LogIndex, Round, ServerId, ServerSet, Term, Time};

/// Why a server started an election.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ElectionCause {
    /// A follower heard from no leader within its election timeout.
    NoLeader {
        /// The follower's election timeout that elapsed.
        timeout: Duration,
    },
    /// A candidate's election timed out without a winner.
    NoWinner {
        /// The candidate's election timeout that elapsed.
        timeout: Duration,
    },
    /// [`Input::TimeOut`](crate::Input::TimeOut) forced the server's election timer to fire.
    MadeToTimeOut,
    /// [`Input::Campaign`](crate::Input::Campaign) told the server to start an election.
    Asked,
    /// A majority granted the server's Pre-Vote request.
    WouldBeElected {
        /// The servers that granted the Pre-Vote.
        by: ServerSet,
    },
    /// The leader told the server to take over (leadership transfer).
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
        /// The candidate that the server voted for.
        candidate: ServerId,
    },
    /// The candidate's log is less up-to-date than the voter's.
    LogBehind {
        /// The index of the voter's last log entry.
        own_index: LogIndex,
        /// The term of the voter's last log entry.
        own_term: Term,
        /// The index of the candidate's last log entry.
        their_index: LogIndex,
        /// The term of the candidate's last log entry.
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
    /// The leader skips the confirmation, because the flaw `ReadWithoutQuorum` is on.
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
        /// The target of the transfer that is in progress.
        to: ServerId,
    },
    /// The target is a witness, which stores no client data and therefore can't become leader.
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
