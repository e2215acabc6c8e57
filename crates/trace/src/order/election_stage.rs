//! How far a server has got, which limits what it can send.

use raft::Term;
use sim::{Letter, Says, Seen, SeenRole};

use crate::objects::json::FoldedWord;

/// A server's term, and its part in that term's election. It never decreases.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub(crate) struct ElectionStage {
    pub(crate) term: Term,
    part: ElectionRole,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
enum ElectionRole {
    #[default]
    Voter,
    Candidate,
    Leader,
    /// A follower again, after it lost the election, restarted or stepped down.
    Retired,
}

impl ElectionStage {
    /// The stage after this state was reported.
    pub(crate) fn after(self, seen: &Seen) -> ElectionStage {
        let term = seen.term.unwrap_or(self.term);
        let before = if term == self.term { self.part } else { ElectionRole::Voter };
        let part = match seen.role {
            Some(SeenRole::Candidate) => ElectionRole::Candidate,
            Some(SeenRole::Leader) => ElectionRole::Leader,
            Some(SeenRole::Follower) if before == ElectionRole::Voter => ElectionRole::Voter,
            Some(SeenRole::Follower) => ElectionRole::Retired,
            None => before,
        };
        self.max(ElectionStage { term, part })
    }

    /// The first and the last stage in which a server sends this message.
    pub(crate) fn of_sender(letter: &Letter) -> (ElectionStage, ElectionStage) {
        let (first, last) = match letter.says {
            // A server asks for pre-votes before it enters the term.
            Says::RequestVote { pre_vote: true, .. } | Says::Vote { pre_vote: true, .. } => {
                return (
                    ElectionStage::default(),
                    ElectionStage { term: letter.term, part: ElectionRole::Retired },
                );
            }
            Says::RequestVote { .. } => (ElectionRole::Candidate, ElectionRole::Candidate),
            Says::AppendEntries { .. } | Says::InstallSnapshot { .. } | Says::TimeoutNow => {
                (ElectionRole::Leader, ElectionRole::Leader)
            }
            Says::Vote { .. } | Says::Appended { .. } | Says::Installed { .. } => {
                (ElectionRole::Voter, ElectionRole::Retired)
            }
        };
        (ElectionStage { term: letter.term, part: first }, ElectionStage { term: letter.term, part: last })
    }
}

/// The role with this name, which may begin with `State`.
pub(crate) fn role_named(name: &str) -> Option<SeenRole> {
    match FoldedWord::new(name).trim_start_matches("state") {
        "follower" => Some(SeenRole::Follower),
        "candidate" => Some(SeenRole::Candidate),
        "leader" => Some(SeenRole::Leader),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_server_goes_through_the_stages_of_each_term_in_order() {
        let state = |term, role| Seen { term: Some(Term(term)), role: Some(role), ..Seen::default() };
        let (follower, candidate, leader) = (SeenRole::Follower, SeenRole::Candidate, SeenRole::Leader);
        let mut stage = ElectionStage::default();
        for (state, is_new) in [
            (state(1, follower), true),
            (state(1, follower), false),
            (state(2, candidate), true),
            (state(2, follower), true),
            (Seen::default(), false),
            (state(3, candidate), true),
            (state(3, leader), true),
            (state(3, follower), true),
            (state(3, follower), false),
            (state(1, leader), false),
        ] {
            let next = stage.after(&state);
            assert_eq!((next != stage, stage <= next), (is_new, true), "{state:?}");
            stage = next;
        }
    }
}
