//! The rules from Figure 2 of the Raft paper and from the figures that extend it, paraphrased briefly.
//!
//! Each paraphrase is stored next to a quotation of the original. If you change a paraphrase, check it against the quotation.

use language::translatable;
use raft::{Config, Rule};

/// One box of rules in the Figure 2 panel.
pub(crate) struct FigureBox {
    pub(crate) name: &'static str,
    /// Where the box's rules come from; empty for Figure 2.
    pub(crate) source: &'static str,
    pub(crate) shown: Visibility,
    lines: &'static [RuleLine],
}

/// Controls when a box's lines appear, and how they are labeled.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Visibility {
    /// The box is always shown, and its lines are numbered as in the paper.
    Always,
    /// The box is shown as soon as this rule or one of the box's lines becomes relevant. The lines are numbered as in the paper.
    With(Rule),
    /// Each line is shown as soon as it becomes relevant, and is labeled with the name of its rule.
    OneByOne,
}

/// One line of a box in the Figure 2 panel: a rule, or a heading for the lines that follow. Some lines in the paper involve no decision by
/// a server. For such a line, `rule` is `None`, and the line is never shown as applied.
#[derive(PartialEq, Debug)]
pub(crate) struct RuleLine {
    pub(crate) rule: Option<Rule>,
    pub(crate) words: &'static str,
    /// The original wording from the paper or the thesis, or empty if there is none. A translated page shows it below `words`.
    pub(crate) quotation: &'static str,
    is_heading: bool,
}

const fn line(rule: Rule, words: &'static str, quotation: &'static str) -> RuleLine {
    RuleLine { rule: Some(rule), words, quotation, is_heading: false }
}

const fn plain(words: &'static str, quotation: &'static str) -> RuleLine {
    RuleLine { rule: None, words, quotation, is_heading: false }
}

const fn heading(words: &'static str) -> RuleLine {
    RuleLine { rule: None, words, quotation: "", is_heading: true }
}

impl FigureBox {
    /// The lines of the box, grouped by heading. The heading is empty if the box needs none besides its name.
    pub(crate) fn groups(&self) -> impl Iterator<Item = (&'static str, &'static [RuleLine])> {
        self.lines.chunk_by(|_, next| !next.is_heading).map(|lines| match lines {
            [first, lines @ ..] if first.is_heading => (first.words, lines),
            lines => ("", lines),
        })
    }
}

/// The rule in Figure 2's *State* box, which says what a server keeps on disk.
pub(crate) const ON_DISK: RuleLine = line(
    Rule::PersistentState,
    translatable("Write this to disk before answering."),
    "Updated on stable storage before responding to RPCs",
);

/// The boxes in the left column, below the *State* box, as in Figure 2 of the paper.
pub(crate) const LEFT: &[FigureBox] = &[FigureBox {
    name: "AppendEntries",
    source: "",
    shown: Visibility::Always,
    lines: &[
        line(
            Rule::AppendEntries1,
            translatable("Refuse if its term is older than mine."),
            "Reply false if term < currentTerm",
        ),
        line(
            Rule::AppendEntries2,
            translatable("Refuse if I don’t have the entry before the new ones."),
            "Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm",
        ),
        line(
            Rule::AppendEntries3,
            translatable("Delete an entry that conflicts with a new one, and all after it."),
            "If an existing entry conflicts with a new one (same index but different terms), delete the \
             existing entry and all that follow it",
        ),
        line(
            Rule::AppendEntries4,
            translatable("Append any entries I don’t have."),
            "Append any new entries not already in the log",
        ),
        line(
            Rule::AppendEntries5,
            translatable("Raise commitIndex to leaderCommit, but not past the last new entry."),
            "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)",
        ),
    ],
}];

/// The boxes in the right column, as in the paper.
pub(crate) const RIGHT: &[FigureBox] = &[
    FigureBox {
        name: "RequestVote",
        source: "",
        shown: Visibility::Always,
        lines: &[
            line(
                Rule::RequestVote1,
                translatable("Refuse if its term is older than mine."),
                "Reply false if term < currentTerm",
            ),
            line(
                Rule::RequestVote2,
                translatable(
                    "Vote for it if I haven’t voted for another server and its log is at least as up-to-date as mine.",
                ),
                "If votedFor is null or candidateId, and candidate's log is at least as up-to-date as \
                 receiver's log, grant vote",
            ),
        ],
    },
    FigureBox {
        name: translatable("Rules for servers"),
        source: "",
        shown: Visibility::Always,
        lines: &[
            heading(translatable("All servers")),
            line(
                Rule::AllServers1,
                translatable("Apply committed entries in order."),
                "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state \
                 machine",
            ),
            line(
                Rule::AllServers2,
                translatable("If a message has a higher term, adopt it and become a follower."),
                "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert \
                 to follower",
            ),
            heading(translatable("Followers")),
            plain(
                translatable("Answer candidates and leaders."),
                "Respond to RPCs from candidates and leaders",
            ),
            line(
                Rule::Followers2,
                translatable("If I neither hear from a leader nor grant a vote in time, become a candidate."),
                "If election timeout elapses without receiving AppendEntries RPC from current leader or \
                 granting vote to candidate: convert to candidate",
            ),
            heading(translatable("Candidates")),
            line(
                Rule::Candidates1,
                translatable("Start the next term, vote for myself, ask all others."),
                "On conversion to candidate, start election: Increment currentTerm. Vote for self. Reset \
                 election timer. Send RequestVote RPCs to all other servers",
            ),
            line(
                Rule::Candidates2,
                translatable("With votes from a majority, become leader."),
                "If votes received from majority of servers: become leader",
            ),
            line(
                Rule::Candidates3,
                translatable("If this term has a leader, follow it."),
                "If AppendEntries RPC received from new leader: convert to follower",
            ),
            line(
                Rule::Candidates4,
                translatable("If the election takes too long, start another."),
                "If election timeout elapses: start new election",
            ),
            heading(translatable("Leaders")),
            line(
                Rule::Leaders1,
                translatable("Send heartbeats, at once and when idle."),
                "Upon election: send initial empty AppendEntries RPCs (heartbeat) to each server; repeat \
                 during idle periods to prevent election timeouts",
            ),
            line(
                Rule::Leaders2,
                translatable("Append each command, and answer once it’s applied."),
                "If command received from client: append entry to local log, respond after entry applied \
                 to state machine",
            ),
            line(
                Rule::Leaders3,
                translatable("Send entries from nextIndex. If refused, go back."),
                "If last log index ≥ nextIndex for a follower: send AppendEntries RPC with log entries \
                 starting at nextIndex. If successful: update nextIndex and matchIndex for follower. If \
                 AppendEntries fails because of log inconsistency: decrement nextIndex and retry",
            ),
            line(
                Rule::Leaders4,
                translatable("Commit an entry of my term once a majority has it."),
                "If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and \
                 log[N].term == currentTerm: set commitIndex = N",
            ),
        ],
    },
];

/// The boxes for options and extensions, which appear when they become relevant.
pub(crate) const MORE: &[FigureBox] = &[
    FigureBox {
        name: "InstallSnapshot",
        source: translatable("From Figure 13"),
        shown: Visibility::With(Rule::Compaction),
        lines: &[
            line(
                Rule::InstallSnapshot1,
                translatable("Refuse if its term is older than mine."),
                "Reply immediately if term < currentTerm",
            ),
            plain(
                translatable("Start a new snapshot with the first part."),
                "Create new snapshot file if first chunk (offset is 0)",
            ),
            plain(
                translatable("Store each part at its offset."),
                "Write data into snapshot file at given offset",
            ),
            line(
                Rule::InstallSnapshot4,
                translatable("Answer, and wait for more parts until the last one."),
                "Reply and wait for more data chunks if done is false",
            ),
            line(
                Rule::InstallSnapshot5,
                translatable("Keep the snapshot, and discard older ones."),
                "Save snapshot file, discard any existing or partial snapshot with a smaller index",
            ),
            line(
                Rule::InstallSnapshot6,
                translatable("If my log has its last entry, keep the entries after that, and answer."),
                "If existing log entry has same index and term as snapshot's last included entry, retain \
                 log entries following it and reply",
            ),
            line(
                Rule::InstallSnapshot7,
                translatable("Otherwise, discard my whole log."),
                "Discard the entire log",
            ),
            plain(
                translatable("Load the snapshot into the state machine."),
                "Reset state machine using snapshot contents (and load snapshot's cluster configuration)",
            ),
        ],
    },
    FigureBox {
        name: translatable("More rules"),
        source: translatable("From the paper's text and the thesis"),
        shown: Visibility::OneByOne,
        lines: &[
            heading(translatable("Terms and leaders")),
            line(
                Rule::StaleTerms,
                translatable("Ignore answers that are out of date."),
                "If a server receives a request with a stale term number, it rejects the request. (§5.1)",
            ),
            line(
                Rule::ElectionSafety,
                translatable("A term has at most one leader."),
                "At most one leader can be elected in a given term. (Figure 3)",
            ),
            line(
                Rule::LeaderCompleteness,
                translatable("Every leader of a later term has every committed entry."),
                "If a log entry is committed in a given term, then that entry will be present in the logs \
                 of the leaders for all higher-numbered terms. (Figure 3)",
            ),
            line(
                Rule::PreVote,
                translatable("Ask whether I would win before I start a term."),
                "A candidate only increments its term if it first learns from a majority of the cluster \
                 that they would be willing to grant the candidate their votes. (thesis 9.6)",
            ),
            line(
                Rule::CheckQuorum,
                translatable("As leader, step down if no majority answers in time."),
                "A leader in Raft steps down if an election timeout elapses without a successful round of \
                 heartbeats to a majority of its cluster. (thesis 6.2)",
            ),
            line(
                Rule::LeaderStickiness,
                translatable("While I hear from a leader, ignore candidates."),
                "If a server receives a RequestVote request within the minimum election timeout of \
                 hearing from a current leader, it does not update its term or grant its vote. (thesis \
                 4.2.3)",
            ),
            line(
                Rule::Noop,
                translatable("As a new leader, append an empty entry."),
                "Upon becoming leader, append no-op entry to log. (thesis 6.4)",
            ),
            line(
                Rule::Transfer,
                translatable("Let another server take over once it has my whole log."),
                "The prior leader fully updates the target server's log to match its own. (thesis 3.10)",
            ),
            heading(translatable("Clients")),
            line(
                Rule::ClientRedirect,
                translatable("If I’m not the leader, redirect clients to it."),
                "That server will reject the client's request and supply information about the most \
                 recent leader it has heard from. (§8)",
            ),
            line(
                Rule::RegisterClient3,
                translatable("Open a session when its entry is applied."),
                "Apply command in log order, allocating session for new client. (thesis, Figure 6.1)",
            ),
            line(
                Rule::ClientRequest3,
                translatable("Skip a command without a session."),
                "Reply SESSION_EXPIRED if no record of clientId … (thesis, Figure 6.1)",
            ),
            line(
                Rule::ClientRequest4,
                translatable("Don’t execute a command twice. Repeat the answer."),
                "If sequenceNum already processed from client, reply OK with stored response. (thesis, \
                 Figure 6.1)",
            ),
            line(
                Rule::ClientQuery2,
                translatable("Before a read, commit an entry of my term."),
                "Wait until last committed entry is from this leader's term. (thesis, Figure 6.1)",
            ),
            line(
                Rule::ClientQuery4,
                translatable("Before a read, ask a majority whether I still lead."),
                "Send new round of heartbeats, and wait for reply from majority of servers. (thesis, \
                 Figure 6.1)",
            ),
            line(
                Rule::ClientQuery6,
                translatable("Answer a read once all entries before it are applied."),
                "Wait for state machine to advance at least to the readIndex log entry. Process query. \
                 (thesis, Figure 6.1)",
            ),
            line(
                Rule::Lease,
                translatable("Skip asking while no other leader can be elected."),
                "While the leader held its lease, it would service read-only queries without \
                 communication. (thesis 6.4.1)",
            ),
            heading(translatable("Snapshots")),
            line(
                Rule::Compaction,
                translatable("Replace the start of the log with a snapshot."),
                "Once a server completes writing a snapshot, it may delete all log entries up through the \
                 last included index … (§7)",
            ),
            line(
                Rule::SendSnapshot,
                translatable("Send the snapshot if a follower needs deleted entries."),
                "The leader must occasionally send snapshots to followers that lag behind. (§7)",
            ),
            heading(translatable("Members")),
            line(
                Rule::LatestConfiguration,
                translatable("Use the latest configuration in my log, committed or not."),
                "A server always uses the latest configuration in its log, regardless of whether the \
                 entry is committed. (§6)",
            ),
            line(
                Rule::AddServer2,
                translatable("Before a server gets a vote, let it catch up."),
                "Catch up new server for fixed number of rounds. (thesis, Figure 4.1)",
            ),
            line(
                Rule::AddServer3,
                translatable("Before adding a server, commit the previous change."),
                "Wait until previous configuration in log is committed. (thesis, Figure 4.1)",
            ),
            line(
                Rule::RemoveServer2,
                translatable("Before removing a server, commit the previous change."),
                "Wait until previous configuration in log is committed. (thesis, Figure 4.1)",
            ),
            // This rule is specific to the playground. The thesis doesn't state it, so there is no quotation.
            line(Rule::MembershipChange, translatable("Refuse changes that make no sense."), ""),
            line(
                Rule::MayCampaign,
                translatable("Once my removal is committed, stop starting elections."),
                "A server that is not part of its own latest configuration should still start new \
                 elections, as it might still be needed until the C-new entry is committed. (thesis \
                 4.2.2)",
            ),
            line(
                Rule::RemovedLeader,
                translatable("As leader, step down once my removal is committed."),
                "The leader waits until C-new is committed to step down. (thesis 4.2.2)",
            ),
            line(
                Rule::JointConsensus,
                translatable("While two configurations apply, ask a majority of each."),
                "Agreement (for elections and entry commitment) requires separate majorities from both \
                 the old and new configurations. (§6)",
            ),
        ],
    },
];

/// Returns the paraphrase of a rule, and whether the rule is in Figure 2.
pub(crate) fn words_of(rule: Rule) -> (&'static str, bool) {
    let find = |boxes: &'static [FigureBox]| {
        boxes.iter().flat_map(|part| part.lines).find(|line| line.rule == Some(rule))
    };
    match find(MORE) {
        Some(line) => (line.words, false),
        None => (find(LEFT).or(find(RIGHT)).unwrap_or(&ON_DISK).words, true),
    }
}

/// Whether `config` enables the optional Raft extension that `rule` belongs to. False for a rule that belongs to no option.
pub(crate) fn is_on(rule: Rule, config: &Config) -> bool {
    match rule {
        Rule::PreVote => config.pre_vote,
        Rule::CheckQuorum => config.check_quorum,
        Rule::LeaderStickiness => config.leader_stickiness,
        Rule::Noop => config.no_op,
        Rule::RegisterClient3 | Rule::ClientRequest3 | Rule::ClientRequest4 => config.sessions,
        Rule::Lease => config.lease_reads,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parts() -> impl Iterator<Item = &'static FigureBox> {
        [LEFT, RIGHT, MORE].into_iter().flatten()
    }

    #[test]
    fn every_rule_has_one_line() {
        let lines = || parts().flat_map(FigureBox::groups).flat_map(|(_, lines)| lines).chain([&ON_DISK]);
        for rule in Rule::ALL {
            assert_eq!(lines().filter(|line| line.rule == Some(rule)).count(), 1, "{rule:?}");
        }
    }

    #[test]
    fn lines_have_the_numbers_of_the_paper() {
        for part in parts().filter(|part| part.shown != Visibility::OneByOne) {
            for (heading, lines) in part.groups() {
                let heading = if heading.is_empty() { part.name } else { heading };
                for (line, number) in lines.iter().zip(1..) {
                    if let Some(rule) = line.rule {
                        assert_eq!(rule.name(), format!("{heading} {number}"));
                    }
                }
            }
        }
    }
}
