//! Why an action is not possible.

use std::fmt;

use raft::{ClientId, Duration, ServerId};

use crate::{MessageId, SetupError};

/// Why an action is not possible now.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Refused {
    /// There is no such server.
    NoSuchServer(ServerId),
    /// The server is crashed.
    IsCrashed(ServerId),
    /// The server is running.
    IsRunning(ServerId),
    /// The server is paused.
    IsPaused(ServerId),
    /// The server is not paused.
    IsNotPaused(ServerId),
    /// The server is the leader, which has no election timer.
    Leads(ServerId),
    /// The server is not a voter, so it has no election timer.
    DoesNotVote(ServerId),
    /// No running server has an election timer.
    NoTimers,
    /// The message was delivered, lost or never sent.
    NotInFlight(MessageId),
    /// The message is already held.
    IsHeld(MessageId),
    /// The message is not held.
    IsNotHeld(MessageId),
    /// There is no interception rule with this pattern, or no rule at all.
    NoSuchRule,
    /// The maximum number of interception rules is reached.
    TooManyRules,
    /// There is no leader to ask.
    NoLeader,
    /// The action would change nothing.
    NothingToChange,
    /// The duration exceeds [`Setup::LONGEST`](crate::Setup::LONGEST).
    TooLong(Duration),
    /// The disk has no pending write that a crash could leave half written.
    NothingToTear(ServerId),
    /// The disk has no completed write that a crash could undo.
    NothingToLose(ServerId),
    /// The server has applied no entry since its last snapshot.
    NothingToCompact(ServerId),
    /// There is no such client. Requests can be sent as `C1` to `C9`, and `C11` to `C40`.
    NoSuchClient(ClientId),
    /// The client has too many requests waiting.
    ClientIsBusy(ClientId),
    /// The client is not waiting for an answer.
    ClientIsIdle(ClientId),
    /// The new server doesn't have the next unused number, or the cluster is full.
    NotTheNextServer(ServerId),
    /// A server appears in two groups of a partition.
    InTwoGroups(ServerId),
    /// The terms in the log decrease or exceed the server's term (§5.3).
    TermsOutOfOrder(ServerId),
    /// The given log has more than 1,000 entries.
    LogTooLong(ServerId),
    /// The snapshot or the commit index is beyond the end of the log.
    BeyondLog(ServerId),
    /// A server is both voter and learner, or one half of a joint configuration has no voters.
    NoSuchMembership(ServerId),
    /// The servers can't work with this setting.
    BadSetting(SetupError),
    /// The settings for client sessions can't change once any server has a log entry, because all servers must apply each entry in the same
    /// way.
    TooLate,
    /// The maximum number of branches is reached.
    TooManyBranches,
    /// The server's state rules out this action. The string is a message that tells the user what to do, with `{server}` as a
    /// placeholder for the server's name.
    Unfit(ServerId, &'static str),
}

/// Prints the variant's name. `scenario::narrate_refusal` turns it into a sentence.
impl fmt::Display for Refused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}

impl std::error::Error for Refused {}

/// Refuses an action that would change nothing.
pub(crate) fn require_change(changes: bool) -> Result<(), Refused> {
    if changes { Ok(()) } else { Err(Refused::NothingToChange) }
}
