//! The lines of Figure 2 and of the figures that extend it, in short words of our own.

use raft::{Config, Rule};

/// A box of the panel.
pub(super) struct FigureBox {
    pub(super) name: &'static str,
    /// When its lines apply.
    pub(super) when: &'static str,
    pub(super) shown: Visibility,
    lines: &'static [RuleLine],
}

/// When lines are shown.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Visibility {
    /// Always, with the numbers of the paper.
    Always,
    /// As soon as this rule or one of the lines matters, with the numbers of the paper.
    With(Rule),
    /// Each line as soon as it matters, with the name of its rule.
    OneByOne,
}

/// A line, or the heading of those that follow. Some lines of the paper decide nothing, so they never fire.
#[derive(PartialEq, Debug)]
pub(super) struct RuleLine {
    pub(super) rule: Option<Rule>,
    pub(super) words: &'static str,
    is_heading: bool,
}

const fn line(rule: Rule, words: &'static str) -> RuleLine {
    RuleLine { rule: Some(rule), words, is_heading: false }
}

const fn plain(words: &'static str) -> RuleLine {
    RuleLine { rule: None, words, is_heading: false }
}

const fn heading(words: &'static str) -> RuleLine {
    RuleLine { rule: None, words, is_heading: true }
}

impl FigureBox {
    /// Each heading with its lines. It is empty if the name of the box says enough.
    pub(super) fn groups(&self) -> impl Iterator<Item = (&'static str, &'static [RuleLine])> {
        self.lines.chunk_by(|_, next| !next.is_heading).map(|lines| match lines {
            [first, lines @ ..] if first.is_heading => (first.words, lines),
            lines => ("", lines),
        })
    }
}

/// The line of the *State* box.
pub(super) const ON_DISK: RuleLine = line(Rule::PersistentState, "Write this to disk before answering.");

/// The boxes below *State*, as in the paper.
pub(super) const LEFT: &[FigureBox] = &[FigureBox {
    name: "AppendEntries",
    when: "when it arrives",
    shown: Visibility::Always,
    lines: &[
        line(Rule::AppendEntries1, "Refuse if its term is older than mine."),
        line(Rule::AppendEntries2, "Refuse if I don’t have the entry before the new ones."),
        line(Rule::AppendEntries3, "Delete an entry that conflicts with a new one, and all after it."),
        line(Rule::AppendEntries4, "Append the entries that I lack."),
        line(Rule::AppendEntries5, "Raise commitIndex to leaderCommit, but not past the last new entry."),
    ],
}];

/// The boxes in the right column, as in the paper.
pub(super) const RIGHT: &[FigureBox] = &[
    FigureBox {
        name: "RequestVote",
        when: "when it arrives",
        shown: Visibility::Always,
        lines: &[
            line(Rule::RequestVote1, "Refuse if its term is older than mine."),
            line(
                Rule::RequestVote2,
                "Vote for it if my vote is free or already its own, and its log is at least as up-to-date as mine.",
            ),
        ],
    },
    FigureBox {
        name: "Rules for servers",
        when: "",
        shown: Visibility::Always,
        lines: &[
            heading("All servers"),
            line(Rule::AllServers1, "Apply committed entries in order."),
            line(Rule::AllServers2, "If a message has a higher term, adopt it and become a follower."),
            heading("Followers"),
            plain("Answer candidates and leaders."),
            line(
                Rule::Followers2,
                "If I neither hear from a leader nor grant a vote in time, become a candidate.",
            ),
            heading("Candidates"),
            line(Rule::Candidates1, "Start the next term, vote for myself, ask all others."),
            line(Rule::Candidates2, "With votes from a majority, become leader."),
            line(Rule::Candidates3, "If this term has a leader, follow it."),
            line(Rule::Candidates4, "If the election takes too long, start another."),
            heading("Leaders"),
            line(Rule::Leaders1, "Send heartbeats, at once and when idle."),
            line(Rule::Leaders2, "Append each command, and answer once it’s applied."),
            line(Rule::Leaders3, "Send entries from nextIndex. If refused, go back."),
            line(Rule::Leaders4, "Commit an entry of my term once a majority has it."),
        ],
    },
];

/// The boxes for options and extensions, which appear when they matter.
pub(super) const MORE: &[FigureBox] = &[
    FigureBox {
        name: "InstallSnapshot",
        when: "when it arrives · Figure 13",
        shown: Visibility::With(Rule::Compaction),
        lines: &[
            plain("Refuse if its term is older than mine."),
            plain("Start a new snapshot with the first part."),
            plain("Store each part at its offset."),
            line(Rule::InstallSnapshot4, "Answer, and wait for more parts until the last one."),
            line(Rule::InstallSnapshot5, "Keep the snapshot, and discard older ones."),
            line(
                Rule::InstallSnapshot6,
                "If my log has its last entry, keep the entries after that, and answer.",
            ),
            line(Rule::InstallSnapshot7, "Otherwise, discard my whole log."),
            plain("Load the snapshot into the state machine."),
        ],
    },
    FigureBox {
        name: "More rules",
        when: "from the text and the thesis",
        shown: Visibility::OneByOne,
        lines: &[
            heading("Terms and leaders"),
            line(Rule::StaleTerms, "Ignore answers that are out of date."),
            line(Rule::ElectionSafety, "A term has at most one leader."),
            line(Rule::LeaderCompleteness, "Every later leader has every committed entry."),
            line(Rule::PreVote, "Ask whether I would win before I start a term."),
            line(Rule::CheckQuorum, "As leader, step down if no majority answers in time."),
            line(Rule::LeaderStickiness, "While I hear from a leader, ignore candidates."),
            line(Rule::Noop, "As a new leader, append an empty entry."),
            line(Rule::Transfer, "Let another server take over once it has my whole log."),
            heading("Clients"),
            line(Rule::ClientRedirect, "If I’m not the leader, send clients there."),
            line(Rule::RegisterClient3, "Open a session when its entry is applied."),
            line(Rule::ClientRequest3, "Skip a command without a session."),
            line(Rule::ClientRequest4, "Don’t execute a command twice. Repeat the answer."),
            line(Rule::ClientQuery2, "Before a read, commit an entry of my term."),
            line(Rule::ClientQuery4, "Before a read, ask a majority whether I still lead."),
            line(Rule::ClientQuery6, "Answer a read once all entries before it are applied."),
            line(Rule::Lease, "Don’t ask while no other leader can be elected."),
            heading("Snapshots"),
            line(Rule::Compaction, "Replace the start of the log with a snapshot."),
            line(Rule::SendSnapshot, "Send it to a follower that needs deleted entries."),
            heading("Members"),
            line(Rule::LatestConfiguration, "Use the latest configuration in my log, committed or not."),
            line(Rule::AddServer2, "Before a server gets a vote, let it catch up."),
            line(Rule::AddServer3, "Before adding a server, commit the previous change."),
            line(Rule::RemoveServer2, "Before removing a server, commit the previous change."),
            line(Rule::MembershipChange, "Refuse changes that make no sense."),
            line(Rule::MayCampaign, "Once my removal is committed, stop starting elections."),
            line(Rule::RemovedLeader, "As leader, step down once my removal is committed."),
            line(Rule::JointConsensus, "While two configurations apply, ask a majority of each."),
        ],
    },
];

/// Whether the option that a rule belongs to is on.
pub(super) fn is_on(rule: Rule, config: &Config) -> bool {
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
