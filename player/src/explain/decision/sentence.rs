//! Describes a decision with a headline and a gray detail line. Most decisions reuse the text from the event list. This module replaces the
//! texts that are too long for one line, or that mention a client id and a serial number that the visitor has never seen.

use language::tr;
use raft::{LogIndex, ReadProof, Reason, Refusal};
use scenario::entry_range;
use sim::Status;

use super::Decision;
use crate::explain::variables::{Value, Variable};
use crate::names::entry_name;
use crate::text;

impl Decision {
    /// Returns `(headline, detail)`: what the server does, and why.
    pub fn sentence(&self) -> (String, String) {
        let usual = text::reason(self.server, self.main().reason);
        let headline = self.headline().unwrap_or(usual.headline);
        (tr!("{}.", headline), self.detail().unwrap_or(usual.detail))
    }

    /// Whether a leader has become a follower.
    pub(crate) fn has_stepped_down(&self) -> bool {
        self.changes.iter().any(|change| change.old == Value::Role(Status::Leader))
    }

    fn headline(&self) -> Option<String> {
        let s = self.server;
        let entry = || self.main().entry.as_ref().map(entry_name);
        Some(match self.main().reason {
            Reason::HigherTerm { new, .. } if self.has_stepped_down() => {
                tr!("{s} hears of term {new}, and steps down")
            }
            Reason::RefusedVote { candidate, pre_vote: false, .. } => tr!("{s} refuses {candidate} its vote"),
            Reason::RefusedMismatch { leader, .. } => tr!("{s} tells {leader} that their logs don't match"),
            Reason::SteppedBack { follower, .. } => tr!("{follower} has refused, so {s} goes back"),
            Reason::AppendedCommand { .. } => tr!("{s} appends {}", entry()?),
            Reason::FollowerMatched { follower, .. } => tr!("{s} learns that {follower} has {}", entry()?),
            Reason::Committed { index, .. } => match self.first_committed() {
                Some(first) if first < index => tr!("{s} commits {}", entry_range(first, index)),
                _ => tr!("{s} commits {}", entry()?),
            },
            Reason::RefusedCommand { .. } | Reason::RefusedInTransfer { .. } => tr!("{s} refuses a request"),
            Reason::DelayedRead { .. } | Reason::BeganRead { .. } => tr!("{s} does not answer the read yet"),
            Reason::ServedRead { .. } => tr!("{s} answers the read"),
            _ => return None,
        })
    }

    fn detail(&self) -> Option<String> {
        let s = self.server;
        Some(match self.main().reason {
            Reason::RefusedVote {
                candidate,
                because: Refusal::LogBehind { own_index, own_term, their_index, their_term },
                ..
            } if their_term <= own_term => {
                let log = if their_index == LogIndex::ZERO {
                    tr!("{candidate}'s log is empty.")
                } else if their_term == own_term {
                    tr!("{candidate}'s log ends in the same term, but is shorter.")
                } else if their_index > own_index {
                    tr!("{candidate}'s log is longer, but ends in an older term.")
                } else {
                    tr!("{candidate}'s log ends in an older term.")
                };
                match self.rulings[0].reason {
                    Reason::HigherTerm { new, .. } => {
                        log + language::gap() + &tr!("{s} still adopts term {new}.")
                    }
                    _ => log,
                }
            }
            Reason::AppendedCommand { .. } => {
                tr!("A leader puts each request into its own log first, and then copies it to the others.")
            }
            Reason::DeletedConflict { from, own_term, leader_term, .. } => {
                tr!(
                    "Its entry {from} was from term {own_term}, and the leader's is from term {leader_term}. The leader's log wins."
                )
            }
            Reason::DoubtedMismatch { follower, match_index } => {
                tr!("{follower} already confirmed entry {match_index}, and matchIndex never decreases.")
            }
            Reason::WithheldCommit { entry_term, term, .. } => {
                tr!(
                    "The entry is from term {entry_term}. {s} counts copies only for its own term, {term} (Figure 8)."
                )
            }
            Reason::BeganRead { proof: ReadProof::Round(_), .. } => {
                tr!(
                    "There could be a newer leader with newer data. So {s} first asks a majority, “Am I still your leader?”"
                )
            }
            _ => return None,
        })
    }

    pub(crate) fn first_committed(&self) -> Option<LogIndex> {
        self.changes.iter().find_map(|change| match (change.variable, change.old) {
            (Variable::CommitIndex, Value::Number(old)) => Some(LogIndex(old).next()),
            _ => None,
        })
    }
}
