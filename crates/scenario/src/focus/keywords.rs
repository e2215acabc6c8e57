//! The fixed words of `# focus` comments.

/// Defines an enum in which each variant stands for one fixed word of `# focus` comments.
macro_rules! keywords {
    ($(#[$doc:meta])* $name:ident { $($(#[$about:meta])* $variant:ident = $word:literal,)* }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum $name {
            $($(#[$about])* $variant,)*
        }

        impl $name {
            /// The spellings of all variants, in declaration order.
            pub const WORDS: &'static [&'static str] = &[$($word,)*];

            /// The variant that is spelled `word`, if there is one.
            #[must_use]
            pub fn named(word: &str) -> Option<$name> {
                let index = Self::WORDS.iter().position(|known| *known == word)?;
                Some([$($name::$variant,)*][index])
            }

            /// The spelling of this variant.
            #[must_use]
            pub fn word(self) -> &'static str {
                Self::WORDS[self as usize]
            }
        }
    };
}

keywords! {
    /// A keyword in a `# focus` comment. It names something to label in the picture, a duration to draw as a bar, or a Raft option.
    Keyword {
        /// The votes that were given.
        Vote = "vote",
        /// The vote requests and vote counts of candidates.
        Candidate = "candidate",
        /// Labels the refusals, such as a denied vote or a rejected AppendEntries.
        Refuse = "refuse",
        /// Entries that are in flight or were just replicated, and the replies to them.
        Send = "send",
        /// The heartbeats.
        Heartbeat = "heartbeat",
        /// The latest answer to a client.
        Answer = "answer",
        /// A client's request, even if the client is only about to send it.
        Client = "client",
        /// Lost messages and values.
        Lost = "lost",
        /// Labels the messages that are held back in the network.
        Delay = "delay",
        /// Labels a snapshot that a leader sends to a follower.
        Snapshot = "snapshot",
        /// The servers that have restarted.
        Restart = "restart",
        /// A leader that has stepped down.
        StepDown = "steps down",
        /// A server that has redirected a client.
        Redirect = "redirect",
        /// A server's election timer.
        Timer = "timer",
        /// The sides of a partition. Each side is drawn as a group.
        Split = "split",
        /// The servers that store the entry named in the comment. They are drawn as a group.
        Majority = "majority",
        /// A synonym of `majority`: groups the servers that store the entry named in the comment.
        Committed = "committed",
        /// A synonym of `majority`: groups the servers that store the entry named in the comment.
        Copies = "copies",
        /// A synonym of `majority`: groups the servers that store the entry named in the comment.
        Stored = "stored",
        /// The range of election timeouts.
        ElectionTimeout = "election-timeout",
        /// The length of the timer that is running on each server.
        TimerLengths = "timer-lengths",
        /// The time between heartbeats.
        HeartbeatInterval = "heartbeat-interval",
        /// The time that one message takes to arrive.
        Latency = "latency",
        /// The time that a message and its reply take together.
        RoundTrip = "round-trip",
        /// The time that a disk write takes.
        DiskTime = "disk-time",
        /// The time to apply an entry.
        ApplyTime = "apply-time",
        /// How long a client waits before it asks again.
        ClientPatience = "client-patience",
        /// The length of a lease.
        LeaseTime = "lease-time",
        /// How long the latest request took.
        RequestTime = "request-time",
        /// Whether Pre-Vote is on.
        PreVote = "pre-vote",
        /// Whether check-quorum is on.
        CheckQuorum = "check-quorum",
        /// Whether leader stickiness is on.
        LeaderStickiness = "leader-stickiness",
        /// Whether leases are on.
        LeaseReads = "lease-reads",
        /// Whether a new leader adds an empty entry.
        NoOp = "no-op",
        /// Whether backtracking is on.
        Backtracking = "backtracking",
    }
}

keywords! {
    /// A variable of Figure 2 or Figure 13.
    Variable {
        /// A server's term.
        CurrentTerm = "currentTerm",
        /// The candidate that a server voted for in its current term.
        VotedFor = "votedFor",
        /// The index of the last entry that a server knows to be committed.
        CommitIndex = "commitIndex",
        /// The leader's commitIndex at the moment when a read arrives (thesis 6.4).
        ReadIndex = "ReadIndex",
        /// The index of the last entry that a server has applied.
        LastApplied = "lastApplied",
        /// The last entry that a leader knows a follower to have.
        MatchIndex = "matchIndex",
        /// The next entry that a leader sends to a follower.
        NextIndex = "nextIndex",
        /// The commitIndex in an AppendEntries.
        LeaderCommit = "leaderCommit",
        /// The index of the entry just before the new entries in an AppendEntries.
        PrevLogIndex = "prevLogIndex",
        /// The term of the entry at prevLogIndex.
        PrevLogTerm = "prevLogTerm",
        /// The index of a candidate's last entry.
        LastLogIndex = "lastLogIndex",
        /// The term of a candidate's last entry.
        LastLogTerm = "lastLogTerm",
        /// The index of the last entry that a snapshot covers.
        LastIncludedIndex = "lastIncludedIndex",
        /// The term of the last entry that a snapshot covers.
        LastIncludedTerm = "lastIncludedTerm",
    }
}

keywords! {
    /// A fixed text that the page shows along with a scenario, such as the label of the *Yes* button. A scenario can supply its own wording
    /// with a comment such as `# focus word yes: Ja`.
    Word {
        /// The answer *Yes*.
        Yes = "yes",
        /// The answer *No*.
        No = "no",
        /// The answer *None* or *No value*.
        None = "none",
        /// *Right*, which starts the feedback on a right answer.
        Right = "right",
        /// *Not quite*, which starts the feedback on a wrong answer.
        Wrong = "wrong",
        /// The sentence that reveals the correct answer: *The answer is {answer}.*
        Answer = "answer",
        /// The sentence that repeats the reader's answer: *You said: {answer}.*
        Said = "said",
        /// *You now know*, before the closing summary.
        Summary = "summary",
    }
}

keywords! {
    /// What the reader must be able to see for a sentence to make sense.
    Need {
        /// The sentence needs the interactive page. It either tells the reader what to do, or mentions something that never appears in the
        /// static pictures of a figure (a recorded run with captions).
        Page = "page",
        /// The picture of the cluster.
        Cluster = "cluster",
        /// The table of logs.
        Logs = "logs",
    }
}

/// The words that can begin a `# focus` comment, each with an example of its use.
pub(super) const FORMS: [(&str, &str); 6] = [
    ("group", "group voted S3: {count} voted"),
    ("compare", "compare last S1 S3"),
    ("value", "value S1 x"),
    ("ghost", "ghost S3 log 1 2 3"),
    ("sentence", "sentence 2 needs logs"),
    ("word", "word yes: Ja"),
];
