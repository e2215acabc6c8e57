//! The texts between the lessons: how each chapter opens and ends, and the introduction to the paper.
//!
//! `**` encloses bold words, and a backtick a name from the paper.

use language::translatable;

/// The texts of a chapter.
#[derive(Debug)]
pub struct Notes {
    /// What it is about, in a sentence.
    pub about: &'static str,
    /// The problem that the chapter before it has left.
    pub problem: &'static str,
    /// How Raft goes about it.
    pub idea: &'static str,
    /// The first sentence of the recap.
    pub claim: &'static str,
    /// Situations, each with what happens then.
    pub rules: &'static [[&'static str; 2]],
    /// What people often get wrong.
    pub trap: &'static str,
    /// What a reader can do afterwards.
    pub skill: &'static str,
}

/// The introduction to the paper.
#[derive(Debug)]
pub struct Paper {
    /// The paragraphs before the boxes.
    pub before: [&'static str; 3],
    /// The boxes of Figure 2, each with the question that it answers.
    pub boxes: [[&'static str; 2]; 4],
    /// The paragraphs after them.
    pub after: [&'static str; 2],
}

/// The page *The paper*.
pub const PAPER: Paper = translatable(Paper {
    before: [
        "Diego Ongaro and John Ousterhout published Raft in 2014. The usual choice then was Paxos, which many engineers found hard to learn. So they split the problem into parts that you can study one at a time. This course does the same.",
        "You don't have to read the paper, but now you can. When a lesson says “§5.2” or “Figure 8”, it tells you where to look in its extended version. “Thesis” means Ongaro's dissertation, which adds details.",
        "One page is worth keeping open. **Figure 2** holds the core of Raft in four boxes:",
    ],
    boxes: [
        [
            "**State**",
            "What does a server remember, and what must be on disk? In your shop: the term, the vote and the log.",
        ],
        [
            "**RequestVote**",
            "How does a server ask for a vote, and when does it get one? In your shop: refusing a candidate that is behind.",
        ],
        ["**AppendEntries**", "How does the leader copy its log? In your shop: replacing Ben's old request."],
        ["**Rules for Servers**", "When does each server act? In your shop: waiting before you say “sold”."],
    ],
    after: [
        "It looks dense, but each rule is there because the shop fails without it. If one puzzles you, ask what would happen to Ana's ticket.",
        "In the other lessons, a note such as “Leaders 4” names the rule at work: the fourth one for leaders in Figure 2.",
    ],
});

/// Questions that no lesson can play, with their answers. `docs/questions.md` says more.
pub const ANSWERED: [[&str; 2]; 7] = translatable([
    [
        "What if the state machine isn't deterministic?",
        "The servers end up with different data, and Raft doesn't notice, because it never compares results. Let the leader choose times and random numbers, and put them into the entry.",
    ],
    [
        "What if applying an entry fails with an I/O error?",
        "The server must retry or stop. It can't skip the entry, because the others apply it. They carry on as long as they have a majority.",
    ],
    [
        "How do many Raft groups make one database?",
        "The database splits its keys into shards, and runs a Raft group with its own log and leader for each (Multi-Raft). Raft orders commands only within a group, so a transaction across groups needs another protocol, usually two-phase commit.",
    ],
    [
        "What happens when a term overflows?",
        "Raft has no rule for it, because a 64-bit term outlasts the cluster: at ten elections a second, it takes 58 billion years. A term must never start again at 0.",
    ],
    [
        "Does a snapshot block writes?",
        "It doesn't have to. The server keeps a frozen copy of its state machine, with copy-on-write, and saves that while it applies new entries (§7).",
    ],
    [
        "Why do large entries cause elections?",
        "Heartbeats can wait behind them, on the network or at the disk. A follower that hears nothing for its election timeout starts an election (§5.6).",
    ],
    [
        "Why does a server vote for a candidate outside its configuration?",
        "The voter may not have the entry yet that has added the candidate. If it refused, a cluster with a running majority could stay without a leader (thesis 4.1).",
    ],
]);

/// The texts of the chapters, in their order.
pub(crate) static NOTES: [Notes; 12] = translatable([
    Notes {
        about: "Break a ticket shop, and end up with Raft.",
        problem: "Ana and Ben want the same concert seat. Can your shop sell it exactly once, while servers crash and links break?",
        idea: "You break the shop with your own hands. Each repair is one of Raft's ideas.",
        claim: "**Raft makes servers agree on one order of requests.** You have used its main parts. These are their usual names. From now on, a note such as “§5.2” points to the Raft paper, which you don't have to read.",
        rules: &[
            ["All servers together", "A **cluster**."],
            ["Ana and Ben", "**Clients**. Each request has a **command**."],
            ["The server with the star", "The **leader**. The others are **followers**."],
            ["Choosing a new star", "An **election**. A server that asks for votes is a **candidate**."],
            ["The numbered list", "The **log**. Each request in it is an **entry**."],
            [
                "A leader saves a new sale on more than half",
                "The entry is **committed**. It will never be undone, as long as the disks keep it.",
            ],
            [
                "Who has the seat",
                "The **state machine**. Each server **applies** the committed entries to its own, in order.",
            ],
        ],
        trap: "A request without an answer may or may not take effect.",
        skill: "Explain what consensus is, and why it takes a majority, a leader and a log.",
    },
    Notes {
        about: "Eight questions, without jargon.",
        problem: "You've seen Raft work. Can you predict what it does next?",
        idea: "The servers now keep a number, x, instead of a seat. You make a prediction, and the cluster shows whether you were right.",
        claim: "**A cluster only works if more than half of its servers are in touch with the leader, which counts as one.**",
        rules: &[
            [
                "The leader crashes",
                "The first follower whose timer runs out asks for votes. It needs a majority.",
            ],
            ["The network splits", "Only a side with a majority can confirm a new write."],
            ["A server comes back", "The leader sends it what it has missed."],
        ],
        trap: "A confirmed write survives. One without an answer may survive, or may be replaced.",
        skill: "Predict what a crash or a broken link does to a cluster.",
    },
    Notes {
        about: "How one server gets to lead.",
        problem: "You crashed the leader, and another server took over. But no server saw the crash. The others only noticed silence, and a broken link is just as silent. How can they choose a leader, when the last one may still be running?",
        idea: "Raft numbers its elections. Each number is a **term**. It starts with an election, and lasts until the next one. A server has one vote in each term, and a winner needs a majority, so a term can't have two winners.",
        claim: "**A term has at most one leader** (Election Safety), because any two majorities share a server, and that server votes only once.",
        rules: &[
            [
                "A follower's or candidate's timer runs out",
                "It adds 1 to `currentTerm`, votes for itself, restarts the timer, and sends `RequestVote`. Timeouts are random, so ties rarely repeat.",
            ],
            [
                "A message has a later term",
                "The server adopts that term, clears `votedFor`, and becomes a follower.",
            ],
            ["A request has an earlier term", "The server refuses, and replies with `currentTerm`."],
            [
                "A candidate asks for a vote in this term",
                "It gets it if `votedFor` is empty or names it, and its log isn't behind (see Safety). Only a yes restarts the voter's timer.",
            ],
            [
                "A majority has voted for a candidate",
                "It leads, and keeps sending heartbeats. A server that gets one, even a candidate, follows it and restarts its timer, unless it is in a later term.",
            ],
        ],
        trap: "Two servers can lead at the same time, in different terms.",
        skill: "Explain how a leader is elected, and why a term can't have two.",
    },
    Notes {
        about: "How a write reaches every server.",
        problem: "You have a leader, but messages get lost. How do all servers end up with its log?",
        idea: "The leader appends each command to its log, as an entry with a position (its **index**) and the current term. It sends the entry until each follower has it. A follower only accepts entries that continue its own log, so the logs can't drift apart unnoticed.",
        claim: "**If two logs have an entry with the same index and term, they are equal up to there** (Log Matching).",
        rules: &[
            [
                "The leader gets a command",
                "It appends an entry, and sends each follower `AppendEntries` with the entries from its `nextIndex` on.",
            ],
            [
                "A follower lacks the previous entry (`prevLogIndex`, `prevLogTerm`)",
                "It refuses. The leader lowers `nextIndex`, and tries again.",
            ],
            [
                "It has that entry",
                "It appends what it lacks. It only deletes an entry that conflicts with a new one, and all after it. The leader then raises `matchIndex`.",
            ],
            [
                "The leader knows that a majority has an entry of its term",
                "It raises `commitIndex`, and sends that as `leaderCommit`. A follower adopts it as far as the message shows that their logs match.",
            ],
            [
                "`commitIndex` is above `lastApplied`",
                "The server applies the next entry. The leader then answers the client.",
            ],
        ],
        trap: "An entry can be committed before any server knows it. `commitIndex` is what a server knows.",
        skill: "Follow a write from the client into every log.",
    },
    Notes {
        about: "Why committed entries survive.",
        problem: "A leader overwrites entries that conflict with its own. What stops a new one from erasing Ana's ticket?",
        idea: "Any two majorities share a server. So every winner needs a vote from a server that has Ana's entry. A voter compares the last entries of the two logs, and refuses a candidate whose log is behind its own. A second rule covers entries that earlier leaders didn't get committed.",
        claim: "**If an entry is committed in one term, every leader of a later term has it** (Leader Completeness). So no two servers apply different entries at one index (State Machine Safety).",
        rules: &[
            [
                "A candidate asks for a vote",
                "It sends `lastLogIndex` and `lastLogTerm`. The voter refuses if its own log is more up-to-date.",
            ],
            [
                "Two logs are compared",
                "The later last term wins. Only if those are equal, the longer log wins.",
            ],
            [
                "An entry is committed",
                "A majority has it, so every winner needs a vote from a server that has it.",
            ],
            [
                "A majority has an entry of an earlier term",
                "The leader doesn't count its copies (Figure 8). It commits an entry of its own term, and that commits all before it.",
            ],
        ],
        trap: "An entry can be on a majority and still be replaced, if it only got there in a later term.",
        skill: "Explain why a new leader can't erase a committed entry, and what Figure 8 is about.",
    },
    Notes {
        about: "Disks, clocks and Pre-Vote.",
        problem: "Those guarantees assume that servers remember. What must survive a restart, and what if messages are slow?",
        idea: "A crash erases a server's memory, but not its disk. Writing to disk is slow, so Raft keeps only three things there, and works out the rest again. Slow messages can delay a cluster, but they never make it wrong.",
        claim: "**A server saves its term, its vote and its log before it answers.** Safety depends on that, and never on timing, unless a leader trusts its clock for reads (a lease).",
        rules: &[
            [
                "Persistent, on disk",
                "`currentTerm`, `votedFor` and the log. A server that forgets its vote can elect two leaders in one term.",
            ],
            [
                "Volatile, in memory",
                "`commitIndex`, `lastApplied`, and a leader's `nextIndex` and `matchIndex`.",
            ],
            [
                "A server restarts",
                "It is a follower. It learns from the leader what is committed, and applies those entries again.",
            ],
            [
                "You choose an election timeout",
                "It must be much longer than a message and its answer take, or leaders keep changing.",
            ],
        ],
        trap: "A server with a wiped disk has broken its promises. Don't let it rejoin as if it had only restarted.",
        skill: "Say what a server must keep on disk, and what breaks without each of those things.",
    },
    Notes {
        about: "Adding and removing servers.",
        problem: "Some servers never come back. How do you replace one, when that changes what a majority is?",
        idea: "The list of members, the **configuration**, is an entry in the log. Servers get it at different times, so each step must be small enough that the old and the new majorities overlap.",
        claim: "**The old and the new members must never be able to decide separately.**",
        rules: &[
            ["A server stores a configuration", "It uses it at once, before it is committed."],
            [
                "One server joins or leaves",
                "Old and new majorities overlap. The next change waits until this one, and an entry of the leader's term, is committed.",
            ],
            [
                "Several change at once",
                "In between comes joint consensus: each decision needs a majority of the old and of the new members.",
            ],
            ["A new server has an empty log", "It first catches up as a learner, without a vote."],
        ],
        trap: "A change needs a leader, and a majority of the new members. A joint one needs one of the old, too. So remove dead servers early.",
        skill: "Add and remove servers without risking two leaders.",
    },
    Notes {
        about: "Log compaction: keeping the log short.",
        problem: "The log grows with every write. How can servers shorten it, and still help one that is far behind?",
        idea: "After a thousand writes to x, only its last value matters. So a server saves its state machine as a **snapshot**, and deletes the entries that led there.",
        claim: "**A snapshot replaces entries that the server has applied.** Each server takes its own.",
        rules: &[
            [
                "A server takes a snapshot",
                "It keeps `lastIncludedIndex` and `lastIncludedTerm`, so that the check before the next entry still works.",
            ],
            [
                "A follower needs an entry that the leader has deleted",
                "The leader sends `InstallSnapshot` instead.",
            ],
            [
                "A follower gets a newer snapshot",
                "It keeps the entries after it if it has the snapshot's last entry. Otherwise it discards its whole log.",
            ],
        ],
        trap: "A late snapshot must never take a state machine back in time.",
        skill: "Explain how a log stays short, and when a leader must send a snapshot.",
    },
    Notes {
        about: "Retries, reads and leases.",
        problem: "The servers agree, but Ana never got her answer. If she asks again, does she pay twice?",
        idea: "She can't tell whether her request or its answer got lost, so she has to ask again. If she numbers her requests, the servers can recognize a repeat. Even a read needs care, because an old leader may not know that it has been replaced.",
        claim: "**Each request should take effect exactly once, between when it is sent and when it is answered** (linearizability).",
        rules: &[
            ["A client gets no answer", "It sends the request again, with the same serial number."],
            [
                "A server applies a command",
                "The client's session, a part of the state machine, keeps its number and result. A repeat gets that result, and isn't run again.",
            ],
            [
                "The leader gets a read",
                "It needs a committed entry of its own term. It notes `commitIndex`, has a majority confirm that it still leads, and answers once it has applied that far.",
            ],
        ],
        trap: "A repeated command can be in the log twice. The session keeps it from running twice.",
        skill: "Retry a request without running it twice.",
    },
    Notes {
        about: "Backups, witnesses and lost majorities.",
        problem: "Everything so far needs a majority and working disks. What do you do when you lose them?",
        idea: "Without a majority, Raft stops, on purpose. Operators can force it to go on, but they give up a guarantee. These lessons show which one.",
        claim: "**Once more than half of the servers are lost for good, every way back can lose confirmed writes.**",
        rules: &[
            [
                "You force a survivor to lead alone",
                "Writes that it never got are lost. The other old servers must not come back.",
            ],
            ["You restore a backup", "Everything after the backup is lost."],
            [
                "You have two data centers",
                "Surviving the loss of either one takes a vote in a third place, such as a witness.",
            ],
        ],
        trap: "Cutting a corrupt entry out of a log can lose a committed write.",
        skill: "Weigh the ways to recover a cluster that has lost its majority.",
    },
    Notes {
        about: "Break one rule, and watch.",
        problem: "You know the rules. Which could you leave out, and what would break?",
        idea: "Each lesson changes one rule, often in a way that a real implementation once did. Most of the time, nothing happens. You'll see the run in which it does.",
        claim: "**A broken Raft passes ordinary tests.** It takes a crash or a network fault at the right moment to expose it.",
        rules: &[
            ["The longer log wins an election", "A leader can lack a committed entry."],
            ["A follower deletes entries without a conflict", "A late message can erase a committed entry."],
            ["A server answers before its disk has the entry", "A crash can lose a confirmed write."],
            ["A leader answers reads by itself", "A client can read a stale value."],
        ],
        trap: "Raft assumes that servers may stop, but never lie.",
        skill: "Recognize the bugs that real implementations have had.",
    },
    Notes {
        about: "A cluster that you haven't seen.",
        problem: "You've met the rules one at a time. Real failures don't come that way. Can you read a cluster that you've never seen?",
        idea: "Your shop is in trouble. Read the logs before you act: “t2” on an entry means term 2.",
        claim: "",
        rules: &[],
        trap: "",
        skill: "Read an unfamiliar cluster, and get it working again.",
    },
]);
