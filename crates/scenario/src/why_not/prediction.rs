//! The predictions that *why not?* answers make, in a form that a test can check by continuing the run.

use raft::{ClientId, LogIndex, ServerId, Term, Time};
use sim::MessageId;

/// A claim about the future that a *why not?* answer makes. The claim assumes that the visitor does nothing and that no disk loses data.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Prediction {
    /// The server can't win an election.
    CannotWin(ServerId),
    /// The server does nothing.
    Rests(ServerId),
    /// Unless it gets a message, the server's election timer runs out at this time, and not before.
    TimesOut {
        /// The server.
        server: ServerId,
        /// The time at which the election timer runs out.
        at: Time,
    },
    /// `server` keeps receiving messages from the server `from`, as long as that server stays the leader.
    Hears {
        /// The follower.
        server: ServerId,
        /// The follower's leader.
        from: ServerId,
    },
    /// `server` receives no new messages from the server `from`, as long as that server keeps its current role. Messages that
    /// were already sent don't count.
    HearsNothing {
        /// The server that hears nothing.
        server: ServerId,
        /// The leader that `server` follows.
        from: ServerId,
    },
    /// The message arrives at this time.
    Arrives {
        /// The message.
        message: MessageId,
        /// The time at which the message arrives.
        at: Time,
    },
    /// The message doesn't arrive.
    NeverArrives(MessageId),
    /// If `from` stays the leader, `server` learns from it that the entry is committed.
    Learns {
        /// The follower.
        server: ServerId,
        /// The follower's leader.
        from: ServerId,
        /// The index of the entry.
        index: LogIndex,
    },
    /// Every future leader has the entry.
    Stays {
        /// The index of the entry.
        index: LogIndex,
        /// The term of the entry.
        term: Term,
    },
    /// No server with the entry can win an election.
    NoLeaderHas {
        /// The index of the entry.
        index: LogIndex,
        /// The term of the entry.
        term: Term,
    },
    /// A server with the entry could win an election, once all servers run and reach each other.
    CanReturn {
        /// The index of the entry.
        index: LogIndex,
        /// The term of the entry.
        term: Term,
    },
    /// The next leader has the entry.
    NextLeaderHas {
        /// The index of the entry.
        index: LogIndex,
        /// The term of the entry.
        term: Term,
    },
    /// A server without the entry could win an election, once all servers run and reach each other.
    CanBeLost {
        /// The index of the entry.
        index: LogIndex,
        /// The term of the entry.
        term: Term,
    },
    /// The server doesn't acknowledge the entry before its disk has finished a write.
    AwaitsDisk {
        /// The server.
        server: ServerId,
        /// The index of the entry.
        index: LogIndex,
    },
    /// The leader hasn't sent the entry yet, and first waits for an answer from the follower.
    AwaitsAnswer {
        /// The leader.
        leader: ServerId,
        /// The follower.
        from: ServerId,
        /// The index of the entry.
        index: LogIndex,
    },
    /// As long as the server is the leader of this term, it starts no election, and no other server is the leader of the same term.
    LeadsAlone {
        /// The leader.
        server: ServerId,
        /// The leader's term.
        term: Term,
    },
    /// If the server were told to start an election now, it wouldn't.
    WouldNotStand(ServerId),
    /// If a candidate asked the voter now, the voter would ignore it.
    WouldIgnore {
        /// The server that would be asked.
        voter: ServerId,
        /// The server that would ask.
        candidate: ServerId,
    },
    /// The candidate doesn't get the voter's vote in this term.
    Refuses {
        /// The server that has refused.
        voter: ServerId,
        /// The candidate.
        candidate: ServerId,
        /// The candidate's term.
        term: Term,
    },
    /// The leader commits the entry as soon as `more` further servers have acknowledged it, and not before. This assumes that
    /// the leader's term and configuration stay the same.
    Needs {
        /// The leader.
        leader: ServerId,
        /// The index of an entry from the leader's own term.
        index: LogIndex,
        /// How many more acknowledgements the leader needs.
        more: u32,
    },
    /// The leader commits the entry as soon as majorities of both the old and the new voters have acknowledged it, and not
    /// before. This assumes that the leader's term and joint configuration stay the same.
    NeedsBoth {
        /// The leader.
        leader: ServerId,
        /// The index of an entry from the leader's own term.
        index: LogIndex,
    },
    /// As long as `leader` stays the leader, the entry at `index` is committed no earlier than the entry at `with`.
    CommitsWith {
        /// The leader.
        leader: ServerId,
        /// The index of the entry.
        index: LogIndex,
        /// The index of an entry from the leader's own term.
        with: LogIndex,
    },
    /// Once the log of `server` matches the leader's log up to `index`, that server no longer has the entry with this `index` and `term`.
    Replaces {
        /// The leader.
        leader: ServerId,
        /// The server with the entry.
        server: ServerId,
        /// The index of the entry.
        index: LogIndex,
        /// The term of the entry.
        term: Term,
    },
    /// The server doesn't answer the client before it has applied the entry.
    AnswersAfter {
        /// The server.
        server: ServerId,
        /// The client.
        client: ClientId,
        /// The index of the entry that contains the client's request.
        index: LogIndex,
    },
    /// The server doesn't answer the client before another server has replied to it.
    AwaitsReply {
        /// The server.
        server: ServerId,
        /// The client.
        client: ClientId,
    },
    /// The client gets no answer before it asks again.
    GetsNoAnswer(ClientId),
    /// The client sends no request.
    AsksNothing(ClientId),
    /// Without an answer, the client asks again at this time.
    AsksAgain {
        /// The client.
        client: ClientId,
        /// The time at which the client asks again.
        at: Time,
    },
    /// Without an answer, the client gives up at this time.
    GivesUp {
        /// The client.
        client: ClientId,
        /// The time at which the client gives up.
        at: Time,
    },
}
