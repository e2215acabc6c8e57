//! What explanations predict, so that a run can refute them.

use raft::{ClientId, LogIndex, ServerId, Term, Time};
use sim::MessageId;

/// What a sentence says about the future, if the visitor does nothing and no disk loses data.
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
        /// When its timer runs out.
        at: Time,
    },
    /// While its leader stays one, the server gets messages from it.
    Hears {
        /// The follower.
        server: ServerId,
        /// Its leader.
        from: ServerId,
    },
    /// The server gets nothing that the other one sends from now on, while that one's role stays the same.
    HearsNothing {
        /// The server that hears nothing.
        server: ServerId,
        /// The server that it follows.
        from: ServerId,
    },
    /// The message arrives at this time.
    Arrives {
        /// The message.
        message: MessageId,
        /// When it arrives.
        at: Time,
    },
    /// The message doesn't arrive.
    NeverArrives(MessageId),
    /// While its leader stays one, the server learns from it that an entry is committed.
    Learns {
        /// The follower.
        server: ServerId,
        /// Its leader.
        from: ServerId,
        /// The index of the entry.
        index: LogIndex,
    },
    /// Every future leader has the entry.
    Stays {
        /// Its index.
        index: LogIndex,
        /// Its term.
        term: Term,
    },
    /// No server with the entry can win an election.
    NoLeaderHas {
        /// Its index.
        index: LogIndex,
        /// Its term.
        term: Term,
    },
    /// A server with the entry could win an election, once all servers run and reach each other.
    CanReturn {
        /// Its index.
        index: LogIndex,
        /// Its term.
        term: Term,
    },
    /// The next leader has the entry.
    NextLeaderHas {
        /// Its index.
        index: LogIndex,
        /// Its term.
        term: Term,
    },
    /// A server without the entry could win an election, once all servers run and reach each other.
    CanBeLost {
        /// Its index.
        index: LogIndex,
        /// Its term.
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
    /// While it leads this term, the server starts no election, and no other server leads it.
    LeadsAlone {
        /// The leader.
        server: ServerId,
        /// Its term.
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
    /// While its term and configuration stay the same, the leader commits the entry as soon as so many more servers have
    /// acknowledged it, and not before.
    Needs {
        /// The leader.
        leader: ServerId,
        /// The index of an entry of its own term.
        index: LogIndex,
        /// How many more servers it needs.
        more: u32,
    },
    /// While its term and its joint configuration stay the same, the leader commits the entry as soon as a majority of
    /// the old and of the new voters have acknowledged it, and not before.
    NeedsBoth {
        /// The leader.
        leader: ServerId,
        /// The index of an entry of its own term.
        index: LogIndex,
    },
    /// While it leads, the leader doesn't commit the first entry before the second.
    CommitsWith {
        /// The leader.
        leader: ServerId,
        /// The index of the entry.
        index: LogIndex,
        /// The index of the leader's own entry.
        with: LogIndex,
    },
    /// Once the server's log matches its leader's up to there, it no longer has this entry.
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
        /// The index of the entry with its request.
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
    /// The client asks for nothing.
    AsksNothing(ClientId),
    /// Without an answer, the client asks again at this time.
    AsksAgain {
        /// The client.
        client: ClientId,
        /// When it does.
        at: Time,
    },
    /// Without an answer, the client gives up at this time.
    GivesUp {
        /// The client.
        client: ClientId,
        /// When it does.
        at: Time,
    },
}
