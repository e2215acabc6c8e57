//! The list of levels.

use language::translatable;
use raft::Flaw;

use crate::level::Level;

impl Level {
    /// All levels, in an order in which each one needs little more than those before it.
    pub fn all() -> impl Iterator<Item = Level> {
        LEVELS.iter().copied()
    }

    /// The level of a flaw.
    ///
    /// # Panics
    ///
    /// Never: a test finds a level for each flaw.
    #[must_use]
    pub fn of(flaw: Flaw) -> Level {
        Level::all().find(|level| level.flaw == flaw).expect("each flaw has a level")
    }

    /// The level after it.
    #[must_use]
    pub fn next(&self) -> Option<Level> {
        Level::all().skip_while(|level| level != self).nth(1)
    }
}

static LEVELS: &[Level] = &[
    Level {
        flaw: Flaw::TruncateOnStaleAppend,
        title: translatable("A value for everyone"),
        hints: translatable([
            "If a client sets x to 1 and nothing goes wrong, what should every server end up knowing?",
            "A follower gets messages all the time, and most of them carry no entries. What do those messages do to its log?",
            "Send a request (`request set x 1`) and end with `until all value …`. The test fails if that takes longer \
             than ten seconds.",
        ]),
        solution: "\
servers 3
request set x 1
until all value x 1",
    },
    Level {
        flaw: Flaw::CommitWithoutQuorum,
        title: translatable("Too early"),
        hints: translatable([
            "How many servers must have an entry before it is committed?",
            "Send a request, and stop at the moment the leader commits the entry. Which servers have it?",
            "After `until leader commit 1`, check what the logs of a `majority` contain.",
        ]),
        solution: "\
servers 3
request set x 1
until leader commit 1
expect majority log 1",
    },
    Level {
        flaw: Flaw::ClearVoteOnHeartbeat,
        title: translatable("One vote per term"),
        hints: translatable([
            "What does a server have to remember until the term ends?",
            "Let S1 win an election. Which vote do the others remember after they have heard from their new leader?",
            "After `elect S1` and `wait 50ms`, expect that S2's `vote` is still the same.",
        ]),
        solution: "\
servers 3
elect S1
wait 50ms
expect S2 vote S1",
    },
    Level {
        flaw: Flaw::VoteTwice,
        title: translatable("The forgotten vote"),
        hints: translatable([
            "What must a server still know after a crash?",
            "Let S1 win an election, and crash a server that voted for it.",
            "Conditions on a crashed server read its disk. So after `crash S2`, check its `vote`.",
        ]),
        solution: "\
servers 3
elect S1
crash S2
expect S2 vote S1",
    },
    Level {
        flaw: Flaw::ForgetTerm,
        title: translatable("Back in time"),
        hints: translatable([
            "Which number must never decrease, not even in a crash?",
            "Let S1 win an election, and crash a server that followed it into the new term.",
            "Conditions on a crashed server read its disk. So after `crash S2`, check its `term`.",
        ]),
        solution: "\
servers 3
elect S1
crash S2
expect S2 term 1",
    },
    Level {
        flaw: Flaw::LeaderDropsUncommitted,
        title: translatable("A new leader's log"),
        hints: translatable([
            "What may a leader do with the entries that it already has?",
            "Begin with servers that have an entry, but don't know yet whether it is committed. Then let them elect a leader.",
            "`state all term 1 log 1` gives each server an entry of term 1. What must be true of the log of the next `leader`?",
        ]),
        solution: "\
servers 3
state all term 1 log 1
until leader log 1",
    },
    Level {
        flaw: Flaw::SkipElectionRestriction,
        title: translatable("The wrong winner"),
        hints: translatable([
            "Which servers must not become the leader?",
            "Two of three servers have an entry. Let the third one run for election.",
            "`state S1 S2 term 1 log 1`, then `campaign S3`. The next leader must have the entry: `until leader log …`.",
        ]),
        solution: "\
servers 3
state S1 S2 term 1 log 1
campaign S3
until leader log 1",
    },
    Level {
        flaw: Flaw::CompareLogByIndexOnly,
        title: translatable("Longer isn't newer"),
        hints: translatable([
            "Which of two logs is more up-to-date: one with two entries of term 1, or one with one entry of term 2?",
            "Give two servers the shorter log with the later term, and give the third server the longer log. Then let \
             the third server run for election.",
            "`state S1 S2 term 2 log 2`, `state S3 term 2 log 1 1`, `campaign S3`. What must be the `last term` of every later leader?",
        ]),
        solution: "\
servers 3
state S1 S2 term 2 log 2
state S3 term 2 log 1 1
campaign S3
until leader last term 2",
    },
    Level {
        flaw: Flaw::SkipConsistencyCheck,
        title: translatable("The odd one out"),
        hints: translatable([
            "What does a leader do if a follower has a different entry?",
            "Two of three servers have an entry from term 2. The third has an older entry at the same index.",
            "`state S1 S2 term 2 log 2`, `state S3 term 1 log 1`. How should the three logs compare once a leader has \
             done its work?",
        ]),
        solution: "\
servers 3
state S1 S2 term 2 log 2
state S3 term 1 log 1
until logs equal",
    },
    Level {
        flaw: Flaw::RestartTimerOnAnyMessage,
        title: translatable("Always interrupted"),
        hints: translatable([
            "What happens if a server that can't win an election asks for votes again and again?",
            "The server that can't win must be the fastest. Give it a short election timeout, and the others an entry that it lacks.",
            "`option S3 election-timeout 100ms`, `state S1 S2 term 1 log 1`. What should this cluster have before long?",
        ]),
        solution: "\
servers 3
option S3 election-timeout 100ms
state S1 S2 term 1 log 1
until a leader",
    },
    Level {
        flaw: Flaw::CommitOldTerm,
        title: translatable("Figure 8"),
        hints: translatable([
            "A new leader finds an old entry on all servers. Does it commit the entry at once?",
            "Begin with an entry of term 1 on all servers, elect a leader for term 2, and don't send it any requests.",
            "`state all term 1 log 1`, `elect S1`, `wait 200ms`. Which commit index does S1 have now?",
        ]),
        solution: "\
servers 3
state all term 1 log 1
elect S1
wait 200ms
expect S1 commit 0",
    },
    Level {
        flaw: Flaw::AcknowledgeBeforeDurable,
        title: translatable("Slow disk, fast answer"),
        hints: translatable([
            "When may a server say that it votes for a candidate?",
            "In a cluster of two, a candidate needs the other server's vote. Give that server a very slow disk.",
            "`disk S2 1s`, `campaign S1`, `wait 200ms`. What is S1 now?",
        ]),
        solution: "\
servers 2
disk S2 1s
campaign S1
wait 200ms
expect S1 is candidate",
    },
    Level {
        flaw: Flaw::LeaderCountsUnsyncedSelf,
        title: translatable("The leader's own disk"),
        hints: translatable([
            "In a cluster of two, how many disks must have an entry before the client is told that it's done?",
            "Elect S1. Then make its disk very slow and have a client send a request.",
            "`elect S1`, `disk S1 1s`, `request set x 1`, `wait 200ms`. Is the client still waiting?",
        ]),
        solution: "\
servers 2
elect S1
disk S1 1s
request set x 1
wait 200ms
expect C1 waits",
    },
    Level {
        flaw: Flaw::ReadBeforeOwnCommit,
        title: translatable("What is committed?"),
        hints: translatable([
            "A leader was just elected. Does it know which entries are committed?",
            "Let a client read something from a leader that hasn't committed anything in its term.",
            "`request get x`, `wait 1s`. Without an entry from its own term, the leader can't answer. Is the client \
             still waiting?",
        ]),
        solution: "\
servers 3
request get x
wait 1s
expect C1 waits",
    },
    Level {
        flaw: Flaw::NoSessions,
        title: translatable("Once is enough"),
        hints: translatable([
            "A client gets no answer and asks again. How many times may its command take effect?",
            "The client has to retry even though nothing is lost, so make it impatient: `option client-patience 20ms`.",
            "Let it add 1 to x (`request add x 1`), and `wait 1s`. What is x now?",
        ]),
        solution: "\
servers 3
option sessions on
option client-patience 20ms
request add x 1
wait 1s
expect S1 value x 1",
    },
    Level {
        flaw: Flaw::ChangeMembershipBeforeOwnCommit,
        title: translatable("Not so fast"),
        hints: translatable([
            "What must a new leader do before it changes the membership?",
            "Let the servers elect a leader, then immediately ask it for a change that it must refuse.",
            "`until a leader`, and then `expect refused add …`.",
        ]),
        solution: "\
servers 3
until a leader
expect refused add S4",
    },
    Level {
        flaw: Flaw::ChangeTwoServersAtOnce,
        title: translatable("Two majorities"),
        hints: translatable([
            "Which configuration do servers use while they replace several voters at once?",
            "Let the leader commit an entry first. Then replace two of the three servers.",
            "`until leader commit 1`, `replace S1 S4 S5`. What must the configuration be right after that?",
        ]),
        solution: "\
servers 3
request set x 1
until leader commit 1
replace S1 S4 S5
expect joint",
    },
    Level {
        flaw: Flaw::NoPreVoteReply,
        title: translatable("Would you vote for me?"),
        hints: translatable([
            "With Pre-Vote, what does a server learn from the others before it starts an election?",
            "In a cluster of two, each server needs the other one's vote. What if they are in different terms?",
            "`state S2 term 2` puts S2 ahead. What should the two have before long?",
        ]),
        solution: "\
servers 2
option pre-vote on
state S2 term 2
until a leader",
    },
    Level {
        flaw: Flaw::NoLeaderStickiness,
        title: translatable("Don't disturb"),
        hints: translatable([
            "All servers hear from their leader. Should they vote for another one?",
            "Elect S1, and give the others time to hear from it. Then let S2 run for election.",
            "`elect S1`, `wait 50ms`, `campaign S2`, `wait 50ms`. What must S2 not have become?",
        ]),
        solution: "\
servers 3
option leader-stickiness on
elect S1
wait 50ms
campaign S2
wait 50ms
expect not S2 leads",
    },
    Level {
        flaw: Flaw::ReadWithoutQuorum,
        title: translatable("Still the leader?"),
        hints: translatable([
            "A leader can't reach any other server. May it answer a client that reads x?",
            "Let the leader commit something first, so that it can answer reads. Then take its followers away and send \
             a read.",
            "After `until C1 answered`, run `crash followers` and `request get x`. Is the client still waiting after 100 ms?",
        ]),
        solution: "\
servers 3
request set x 1
until C1 answered
crash followers
request get x
wait 100ms
expect C1 waits",
    },
    Level {
        flaw: Flaw::CommitPastLastNewEntry,
        title: translatable("An entry of its own"),
        hints: translatable([
            "The leader says that entry 1 is committed. Is it safe for a follower to commit its own entry 1?",
            "Give S3 an entry 1 that is older than the other servers' entry 1. S3 must learn the commit index without \
             receiving the leader's entries.",
            "`intercept drop to S3 Entries` lets only heartbeats through. After a request and `wait 1s`, what may S3 have committed?",
        ]),
        solution: "\
servers 3
state S1 S2 term 2 log 2
state S3 term 2 log 1
intercept drop to S3 Entries
request set x 1
wait 1s
expect S3 commit 0",
    },
    Level {
        flaw: Flaw::SnapshotForgetsSessions,
        title: translatable("The new server"),
        hints: translatable([
            "What must a snapshot contain besides the values?",
            "Let a client add 1 to x. Then add a server that receives a snapshot instead of the log, and let the \
             client add 1 again.",
            "`option compact-after 1` makes a snapshot after each entry, and `add S4` adds a server. What must x be on all servers?",
        ]),
        solution: "\
servers 3
option sessions on
option compact-after 1
request add x 1
until C1 answered
add S4
request add x 1
until all value x 2",
    },
    Level {
        flaw: Flaw::TrustStaleAcknowledgement,
        title: translatable("Old news"),
        hints: translatable([
            "S1 leads, is deposed, and leads again. What does it know about the logs of the others?",
            "S2's replies to S1 must take so long that S1 is the leader of a later term when they arrive.",
            "`state all term 1 log 1`, `latency S2 -> S1 200ms`, then `elect S1`, `elect S3` and `elect S1` again. After 150 ms, what is `S1 match S2`?",
        ]),
        solution: "\
servers 3
state all term 1 log 1
latency S2 -> S1 200ms
elect S1
elect S3
elect S1
wait 150ms
expect S1 match S2 0",
    },
    Level {
        flaw: Flaw::SnapshotGoesBack,
        title: translatable("The late snapshot"),
        hints: translatable([
            "A snapshot arrives late, after newer entries. What should the follower do with it?",
            "Deliver a snapshot to S3 twice: once right away, and again after S3 has a newer entry. The leader sends a \
             snapshot if S3 has missed a lot.",
            "`cut S1 -> S3` until the first request is answered. After `heal` and `until message S1->S3 InstallSnapshot`, `duplicate` this message, `delay` it by 500ms, and set x to 2. What is x on S3 a second later?",
        ]),
        solution: "\
servers 3
option compact-after 1
elect S1
cut S1 -> S3
request set x 1
until C1 answered
heal
until message S1->S3 InstallSnapshot
duplicate S1->S3 InstallSnapshot
delay S1->S3 InstallSnapshot 500ms
request set x 2
until S3 value x 2
wait 1s
expect S3 value x 2",
    },
    Level {
        flaw: Flaw::ReuseSessionId,
        title: translatable("A voice from the past"),
        hints: translatable([
            "A client has a new session. What happens to a late copy of a command from its old one?",
            "The server has room for only one session, so C2's request ends C1's session. Before that, `duplicate` one \
             of C1's requests and `hold` the copy.",
            "After the answer `no-session`, C1 opens a new session with its next request. Then run `until message \
             S1->C1 Answer` and `deliver C1->S1 Request`. What should x be once C1 has its answer?",
        ]),
        solution: "\
servers 1
option sessions on
option max-sessions 1
request add x 1
until C1 answered
request add x 1
until message C1->S1 Request
duplicate C1->S1 Request
hold C1->S1 Request
until C1 answered
request C2 add y 1
until C2 answered
request add x 1
until C1 answered no-session
request add x 1
until message S1->C1 Answer
deliver C1->S1 Request
until C1 answered
expect S1 value x 3",
    },
];
