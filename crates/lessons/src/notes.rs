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
        "Diego Ongaro and John Ousterhout published Raft in 2014. The usual consensus algorithm at the time was Paxos, which many engineers found hard to learn. To be easier to learn, Raft splits consensus into parts that you can study separately. This course does the same.",
        "You don't have to read the paper, but the story has prepared you for it. In the lessons, “§5.2” and “Figure 8” refer to the paper's extended version. “Thesis” means Ongaro's dissertation, which adds details.",
        "The most useful page of the paper is **Figure 2**, which summarizes Raft in four boxes:",
    ],
    boxes: [
        ["**State**", "What does a server remember? It keeps its term, its vote and its log."],
        [
            "**RequestVote**",
            "When does a candidate get a vote? A server refuses a candidate whose log is behind its own.",
        ],
        [
            "**AppendEntries**",
            "How do followers copy the leader's log? They replace any entries that conflict with the leader's.",
        ],
        [
            "**Rules for Servers**",
            "When does each server act? Each waits for a condition. For example, a leader waits for a majority before it sells a seat.",
        ],
    ],
    after: [
        "Figure 2 looks dense, but every rule is necessary. If a rule puzzles you, imagine the story's ticket shop without that rule. What could happen to Ana's ticket?",
        "Later lessons and the playground cite these rules by short names. For example, “Leaders 4” means the fourth rule for leaders in Figure 2.",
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
        "The server must retry or stop. It can't skip the entry, because the other servers apply it. They keep working as long as they have a majority.",
    ],
    [
        "How do many Raft groups make one database?",
        "The database splits its keys into shards, and runs a Raft group with its own log and leader for each (Multi-Raft). Raft orders commands only within a group, so a transaction across groups needs another protocol, usually two-phase commit.",
    ],
    [
        "What happens when a term overflows?",
        "Raft has no rule for it, because a 64-bit term outlasts the cluster: at ten elections a second, it lasts billions of years. A term must never start again at 0.",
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
        "The voter may not yet have the entry that added the candidate. If it refused, the cluster could be left without a leader even though a majority is running (thesis 4.1).",
    ],
]);

/// The texts of the chapters, in their order.
pub(crate) static NOTES: [Notes; 12] = translatable([
    Notes {
        about: "Discover Raft by breaking a ticket shop.",
        problem: "Ana and Ben want the same concert seat. Can your shop sell it exactly once, while servers crash and links break?",
        idea: "You break the shop yourself. Each repair is one of Raft's ideas.",
        claim: "**Raft makes servers agree on one order of requests.** From now on, a note such as “§5.2” points to the Raft paper, which you don't have to read. Here are the usual names for what you have used.",
        rules: &[
            ["All servers together", "A **cluster**."],
            ["Ana and Ben", "**Clients**. What they ask the shop to do is a **command**."],
            ["The server with the star", "The **leader**. The others are **followers**."],
            ["Choosing a new star", "An **election**. A server that asks for votes is a **candidate**."],
            ["The numbered list", "The **log**. Each request in it is an **entry**."],
            [
                "More than half have saved the leader's new entry",
                "The entry is **committed**. It will never be undone, as long as the disks keep it.",
            ],
            [
                "A server's record of who has the seat",
                "Its **state machine**. The server **applies** the committed entries to it: it carries them out, in order.",
            ],
        ],
        trap: "A request without an answer may or may not take effect.",
        skill: "Explain what consensus is, and why it takes a majority, a leader and a log.",
    },
    Notes {
        about: "Eight questions, without jargon.",
        problem: "Can you predict what a Raft cluster does next?",
        idea: "The servers now keep a number, x, instead of a seat. You make a prediction, and the cluster shows whether you were right.",
        claim: "**A cluster only works if more than half of its servers, counting the leader, are in touch with the leader.**",
        rules: &[
            [
                "The leader crashes",
                "The first follower whose timer runs out asks for votes. It needs a majority.",
            ],
            ["The network splits", "Only a side with a majority can confirm a new write."],
            ["A server comes back", "The leader sends it what it has missed."],
        ],
        trap: "A confirmed write survives. An unconfirmed write may survive or be replaced.",
        skill: "Predict what a crash or a broken link does to a cluster.",
    },
    Notes {
        about: "How one server gets to lead.",
        problem: "When a leader crashes, another server takes over. But no server sees the crash. The others only notice silence, and a broken link is just as silent. How can they choose a leader, when the last one may still be running?",
        idea: "Raft numbers its elections. Each number is a **term**. It starts with an election, and lasts until the next one. A server has one vote in each term, and a winner needs a majority, so a term can't have two winners.",
        claim: "**A term has at most one leader**, because any two majorities share a server, and that server votes only once.",
        rules: &[
            [
                "A server's timer runs out",
                "It starts the next term, votes for itself, and asks for votes. Timeouts are random, so ties rarely repeat.",
            ],
            [
                "A majority has voted for a candidate",
                "It becomes the leader. Its heartbeats keep the others from starting an election.",
            ],
            ["A message has a later term", "The server moves on to that term, and becomes a follower."],
            [
                "A leader sends a message",
                "The receiver follows that leader, unless the receiver is already in a later term.",
            ],
        ],
        trap: "Two servers can lead at the same time, in different terms.",
        skill: "Explain how a leader is elected, and why a term can't have two leaders.",
    },
    Notes {
        about: "How a write reaches every server.",
        problem: "You have a leader, but messages get lost. How do all servers end up with its log?",
        idea: "The leader appends each command to its log, as an entry with a position (its **index**) and the current term. It sends the entry until each follower has it. A follower only accepts entries that continue its own log, so the logs can't drift apart unnoticed.",
        claim: "**If two logs have an entry with the same number and term, they are equal up to that entry.**",
        rules: &[
            [
                "The leader gets a request",
                "It adds an entry and sends it out, with the number and term of the entry before it.",
            ],
            [
                "A follower doesn't have that earlier entry",
                "It refuses. The leader goes back one entry, and tries again.",
            ],
            ["The follower does have it", "It saves the new entry, and replaces any that conflict with it."],
            [
                "A majority has saved the new entry",
                "The leader commits it, applies it, and answers the client.",
            ],
        ],
        trap: "Followers only learn that an entry is committed from the leader's next message.",
        skill: "Explain how a request gets into the logs, and when it is committed.",
    },
    Notes {
        about: "Why committed entries survive.",
        problem: "A leader overwrites entries that conflict with its own. What stops a new one from erasing Ana's ticket?",
        idea: "Any two majorities share a server. So every winner needs a vote from a server that has Ana's entry. A voter compares the last entries of the two logs, and refuses a candidate whose log is behind its own. A second rule covers entries that earlier leaders left uncommitted.",
        claim: "**If an entry is committed in one term, every leader of a later term has it.**",
        rules: &[
            [
                "A candidate's log is behind the voter's",
                "The voter refuses. A log is behind if it ends in an earlier term, or ends in the same term and is shorter.",
            ],
            [
                "An entry is committed",
                "A majority has it, so every winner needs a vote from a server that has it.",
            ],
            [
                "A majority has an entry of an earlier term",
                "That isn't enough. The leader must commit an entry from its own term, which also commits all entries before it.",
            ],
        ],
        trap: "Until then, the old entry can still be replaced, even though a majority has it (Figure 8).",
        skill: "Explain why a new leader can't erase a committed entry, and what Figure 8 is about.",
    },
    Notes {
        about: "Disks, clocks and Pre-Vote.",
        problem: "Those guarantees assume that servers remember. What must survive a restart, and what if messages are slow?",
        idea: "A crash erases a server's memory, but not its disk. So Raft keeps three things on disk and rebuilds the rest. Slow messages can delay a cluster, but they never cause a wrong result. Safety never depends on timing, unless a leader trusts its clock for reads (a lease).",
        claim: "**A server saves its term, its vote and its log on its disk before it answers.**",
        rules: &[
            ["If it forgot its vote", "It could vote twice, so a term could have two leaders."],
            ["If it forgot an entry", "A committed sale could be lost."],
            ["If it forgot its term", "It could obey a leader that has been replaced."],
        ],
        trap: "These rules protect against a crash, but not against a wiped disk.",
        skill: "Say what a server must keep on disk, and what breaks if it doesn't.",
    },
    Notes {
        about: "Retries, reads and leases.",
        problem: "The servers agree, but Ana never got her answer. If she asks again, does she pay twice?",
        idea: "She can't tell whether her request or its answer got lost, so she has to ask again. If she numbers her requests, the servers can recognize a repeat. Even a read needs care, because an old leader may not know that it has been replaced.",
        claim: "**A request must not take effect twice, and an answer must not be out of date.**",
        rules: &[
            [
                "A client gets no answer",
                "It asks again with the same serial number, so the servers can recognize the repeat.",
            ],
            ["The leader gets a read", "It first checks that a majority still follows it."],
            [
                "A leader has just been elected",
                "It commits an empty entry before it answers reads. Then it knows that its earlier entries are committed, too.",
            ],
        ],
        trap: "A repeated request can be in the log twice, but it is only carried out once.",
        skill: "Explain how Raft avoids running a request twice or giving an out-of-date answer.",
    },
    Notes {
        about: "Log compaction: keeping the log short.",
        problem: "The log grows with every write. How can servers shorten it, and still help one that is far behind?",
        idea: "After a thousand writes to x, only its last value matters. So a server saves its state machine as a **snapshot** and deletes the entries that it covers. A leader sends its snapshot to a follower with `InstallSnapshot`. A late snapshot must never take a state machine back in time.",
        claim: "**A snapshot replaces entries that the server has applied.** Each server takes its own.",
        rules: &[
            ["A log gets too long", "The server saves the result of its entries, and deletes them."],
            [
                "A follower needs an entry that the leader has deleted",
                "The leader sends its snapshot, and then the entries after it.",
            ],
        ],
        trap: "A snapshot must keep the number and term of its last entry, for the consistency check.",
        skill: "Explain how a log stays short, and when a leader must send a snapshot.",
    },
    Notes {
        about: "Adding and removing servers.",
        problem: "Some servers never come back. How do you replace one, if that changes the majority?",
        idea: "The list of members, the **configuration**, is an entry in the log. Servers get it at different times, so the old and the new majorities must overlap at each step. Any change needs a leader and a majority of the new members, so remove dead servers early.",
        claim: "**The old and the new members must never be able to decide separately.**",
        rules: &[
            [
                "A server gets a new list of members",
                "It uses the new list at once, even before that list is committed.",
            ],
            [
                "The change is under way",
                "Elections and commits need a majority of the old members, and also a majority of the new ones.",
            ],
        ],
        trap: "The servers don't all hear of a change at the same moment.",
        skill: "Explain why a membership change needs two majorities.",
    },
    Notes {
        about: "Backups, witnesses and lost majorities.",
        problem: "Everything so far needs a majority and working disks. What do you do when you lose them?",
        idea: "Without a majority, Raft stops on purpose. Operators can force it to continue, but they give up a guarantee. These lessons show which one.",
        claim: "**Once more than half of the servers are lost for good, every way to recover can lose confirmed writes.**",
        rules: &[
            [
                "You force a survivor to lead alone",
                "Writes that it never got are lost. The other old servers must not come back.",
            ],
            ["You restore a backup", "Everything after the backup is lost."],
            [
                "You have two data centers",
                "To survive the loss of either one, you need a vote at a third site, such as a witness.",
            ],
        ],
        trap: "Cutting a corrupt entry out of a log can lose a committed write.",
        skill: "Weigh the ways to recover a cluster that has lost its majority.",
    },
    Notes {
        about: "See what happens without a rule.",
        problem: "Which of Raft's rules could you leave out, and what would break?",
        idea: "Each lesson changes one rule, often in a way that a real implementation once did. Most of the time, nothing goes wrong. You'll see a run in which something does.",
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
        problem: "The lessons show the rules one at a time. Real failures don't come that way. Can you read a cluster that you've never seen?",
        idea: "Your shop is in trouble. Before you act, compare the terms of the entries in the logs.",
        claim: "",
        rules: &[],
        trap: "",
        skill: "Find out what is wrong with a cluster, and fix it.",
    },
]);
