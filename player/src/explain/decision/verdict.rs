//! The result of applying a rule, with a short phrase from the server's point of view.

use language::tr;
use raft::{Reason, Refusal};
use scenario::entry_range;

use super::Ruling;

/// The result of applying a rule.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// All checks hold, and the server agrees or succeeds.
    Yes,
    /// The server refuses, or finds a mismatch.
    No,
    /// The server has to wait, for example for more votes or acknowledgments.
    NotYet,
    /// The server takes an action that doesn't involve accepting or refusing anything.
    Acts,
}

impl Ruling {
    /// The result of the rule that the server applied, and a short phrase that states the result from the server's point of view.
    pub fn verdict(&self) -> (Verdict, String) {
        use Verdict::{Acts, No, NotYet, Yes};
        match self.reason {
            Reason::Started { .. } => (Acts, tr!("Recover from disk")),
            Reason::HigherTerm { new, .. } => (Acts, tr!("Be a follower in term {new}")),
            Reason::Applied { index, .. } => (Acts, tr!("Apply entry {index}")),
            Reason::IgnoredStaleReply { .. } | Reason::IgnoredOldSnapshot { .. } => {
                (No, tr!("Ignored: out of date"))
            }

            Reason::StartedElection { term, .. } => (Acts, tr!("Ask for votes in term {term}")),
            Reason::StartedPreVote { .. } => (Acts, tr!("Ask whether I would win")),
            Reason::MayNotCampaign { .. } => (No, tr!("No: I may not lead")),
            Reason::BoundByLease { .. } => (No, tr!("No: a lease may be valid")),
            Reason::GrantedVote { pre_vote: true, .. } => (Yes, tr!("Yes: I would vote for you")),
            Reason::GrantedVote { .. } => (Yes, tr!("Yes: you get my vote")),
            Reason::IgnoredCandidate { leader: Some(leader), .. } => (No, tr!("Ignored: {leader} leads")),
            Reason::IgnoredCandidate { .. } => (No, tr!("Ignored: too early")),
            Reason::RefusedVote { because: Refusal::StaleTerm { .. }, .. }
            | Reason::RefusedStaleLeader { .. } => (No, tr!("No: your term is old")),
            Reason::RefusedVote { because: Refusal::AlreadyVoted { candidate }, .. } => {
                (No, tr!("No: I voted for {candidate}"))
            }
            Reason::RefusedVote { .. } => (No, tr!("No: your log is behind")),
            Reason::CountedVote { votes, needed, .. } if votes >= needed => (Yes, tr!("Yes: a majority")),
            Reason::CountedVote { .. } | Reason::WasRefusedVote { .. } => (NotYet, tr!("No majority yet")),
            Reason::BecameLeader { term, .. } => (Yes, tr!("Yes: I lead term {term}")),
            Reason::FollowsLeader { leader, .. } => (Yes, tr!("Follow {leader}")),
            Reason::HeardRivalLeader { .. } => (No, tr!("No: I lead this term")),
            Reason::LostQuorum { .. } | Reason::LeftCluster { .. } | Reason::Resigned { .. } => {
                (Acts, tr!("Step down"))
            }

            Reason::SentHeartbeat { to } => (Acts, tr!("A heartbeat to {to}")),
            Reason::SentEntries { to, first, last } => {
                (Acts, tr!("Send {} to {to}", entry_range(first, last)))
            }
            Reason::AppendedCommand { index, .. }
            | Reason::AppendedNoop { index, .. }
            | Reason::ChangedMembership { index, .. } => (Acts, tr!("Append entry {index}")),
            Reason::RefusedRequest { leader } | Reason::RefusedCommand { leader, .. } => {
                (No, leader.map_or_else(|| tr!("No: leader unknown"), |leader| tr!("No: ask {leader}")))
            }
            Reason::RefusedInTransfer { to, .. } => (No, tr!("No: {to} is taking over")),
            Reason::RefusedMismatch { .. } => (No, tr!("No: I lack that entry")),
            Reason::RefusedToUncommit { .. } => (No, tr!("No: mine is committed")),
            Reason::DeletedConflict { from, last, .. } => (No, tr!("Delete {}", entry_range(from, last))),
            Reason::AppendedEntries { first, last, .. } => (Yes, tr!("Store {}", entry_range(first, last))),
            Reason::MatchedLeader { .. } => (Yes, tr!("Nothing new to store")),
            Reason::FollowerMatched { .. } if self.failed().is_some() => (NotYet, tr!("Don't commit yet")),
            Reason::FollowerMatched { follower, match_index } => {
                (Acts, tr!("{follower} matches up to {match_index}"))
            }
            Reason::SteppedBack { next_index, .. } => (No, tr!("Try again from entry {next_index}")),
            Reason::DoubtedMismatch { .. } => (No, tr!("Don't go back")),

            Reason::Committed { .. } => (Yes, tr!("Yes: committed")),
            Reason::WithheldCommit { .. } => (NotYet, tr!("Don't commit yet")),
            Reason::LearnedCommit { commit_index, .. } => (Yes, tr!("Commit up to entry {commit_index}")),

            Reason::TookSnapshot { index, .. } | Reason::InstalledSnapshot { index, .. } => {
                (Acts, tr!("Snapshot up to entry {index}"))
            }
            Reason::SkippedSnapshot { .. } => (No, tr!("Nothing to compact")),
            Reason::SentSnapshot { to, .. } => (Acts, tr!("Send my snapshot to {to}")),
            Reason::StoredSnapshotPart { .. } => (NotYet, tr!("Wait for the rest")),

            Reason::OpenedSession { .. } => (Acts, tr!("Open a session")),
            Reason::ExpiredSession { .. } => (Acts, tr!("End the oldest session")),
            Reason::SkippedDuplicate { .. } => (No, tr!("Skip it: a repeat")),
            Reason::RefusedWithoutSession { .. } => (No, tr!("Skip it: no session")),
            Reason::DelayedRead { .. } => (NotYet, tr!("First commit in my term")),
            Reason::BeganRead { proof: raft::ReadProof::Round(_), .. } => {
                (NotYet, tr!("First ask a majority"))
            }
            Reason::BeganRead { .. } => (Acts, tr!("Ask no other server")),
            Reason::ServedRead { .. } => (Yes, tr!("Answer the read")),

            Reason::RefusedChange { .. } | Reason::RefusedTransfer { .. } => (No, tr!("No: I can't do that")),
            Reason::AdoptedMembership { .. } => (Acts, tr!("Use the new members")),
            Reason::RolledBackMembership { .. } => (Acts, tr!("Use the earlier members")),
            Reason::StartedTransfer { to, .. }
            | Reason::ToldToTakeOver { to }
            | Reason::PrefersLeader { to } => (Acts, tr!("Hand over to {to}")),
            Reason::AbortedTransfer { .. } => (Acts, tr!("Stay leader")),
        }
    }
}
