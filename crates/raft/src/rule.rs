//! The rules that reasons refer to, as numbered in the figures of the paper and the thesis.

use crate::translatable;
use crate::{Change, ChangeRefusal, ElectionCause, ReadProof, Reason, Refusal, Staleness};

/// A rule of Raft: a numbered line of Figure 2 or 13 or of the thesis' figures 4.1 or 6.1, or a rule stated
/// only in the text.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Rule {
    /// All servers: apply committed entries.
    AllServers1,
    /// All servers: adopt a higher term and become a follower.
    AllServers2,
    /// Followers: start an election if the election timeout elapses.
    Followers2,
    /// Candidates: start an election.
    Candidates1,
    /// Candidates: become leader with votes from a majority.
    Candidates2,
    /// Candidates: follow a new leader.
    Candidates3,
    /// Candidates: start a new election if the election timeout elapses.
    Candidates4,
    /// Leaders: send heartbeats.
    Leaders1,
    /// Leaders: append a client's command, and respond once it is applied.
    Leaders2,
    /// Leaders: send the entries that a follower lacks, and retry from an earlier index on a mismatch.
    Leaders3,
    /// Leaders: commit entries of the current term that a majority stores.
    Leaders4,
    /// AppendEntries receiver: reject an earlier term.
    AppendEntries1,
    /// AppendEntries receiver: reject entries if the log does not match just before them.
    AppendEntries2,
    /// AppendEntries receiver: delete conflicting entries.
    AppendEntries3,
    /// AppendEntries receiver: append new entries.
    AppendEntries4,
    /// AppendEntries receiver: advance the commit index.
    AppendEntries5,
    /// RequestVote receiver: reject an earlier term.
    RequestVote1,
    /// RequestVote receiver: vote once per term, for a candidate whose log is up-to-date.
    RequestVote2,
    /// A server's term, vote and log survive a restart (Figure 2, thesis 3.8).
    PersistentState,
    /// Election Safety: at most one leader per term (Figure 3).
    ElectionSafety,
    /// Leader Completeness: committed entries are in the logs of all later leaders (Figure 3).
    LeaderCompleteness,
    /// A server ignores messages from earlier terms.
    StaleTerms,
    /// A new leader appends a no-op entry.
    Noop,
    /// A server that is not the leader redirects clients.
    ClientRedirect,
    /// A server replaces the start of its log by a snapshot.
    Compaction,
    /// A leader sends its snapshot to a follower that lags behind.
    SendSnapshot,
    /// InstallSnapshot receiver: wait for more chunks.
    InstallSnapshot4,
    /// InstallSnapshot receiver: discard older snapshots.
    InstallSnapshot5,
    /// InstallSnapshot receiver: keep the entries after the snapshot.
    InstallSnapshot6,
    /// InstallSnapshot receiver: discard the entire log.
    InstallSnapshot7,
    /// A server asks whether it would win an election before it starts a new term.
    PreVote,
    /// A leader that hears from no majority steps down.
    CheckQuorum,
    /// A server that hears from a leader ignores candidates.
    LeaderStickiness,
    /// A leader transfers leadership to another server.
    Transfer,
    /// A server uses the latest configuration in its log.
    LatestConfiguration,
    /// AddServer: the new server catches up before it votes.
    AddServer2,
    /// AddServer: the previous configuration must be committed.
    AddServer3,
    /// RemoveServer: the previous configuration must be committed.
    RemoveServer2,
    /// A leader refuses an invalid configuration change, such as one that has no effect or leaves no voter.
    MembershipChange,
    /// A server that is not a voter starts no elections, unless its removal is not committed yet.
    MayCampaign,
    /// A leader that is not in the new configuration steps down once that configuration is committed.
    RemovedLeader,
    /// C-old and C-new decide jointly until the joint configuration is committed.
    JointConsensus,
    /// RegisterClient: open a session when the entry is applied.
    RegisterClient3,
    /// ClientRequest: reject commands without a session.
    ClientRequest3,
    /// ClientRequest: answer a repeated command without executing it again.
    ClientRequest4,
    /// ClientQuery: wait for a commit in the current term.
    ClientQuery2,
    /// ClientQuery: confirm with a majority that the leader still leads.
    ClientQuery4,
    /// ClientQuery: wait until the state machine has applied the read index.
    ClientQuery6,
    /// A leader answers reads without asking the others while no other leader can be elected.
    Lease,
    /// InstallSnapshot receiver: reject a stale term.
    InstallSnapshot1,
}

impl Rule {
    /// All rules.
    pub const ALL: [Rule; 50] = [
        Rule::AllServers1,
        Rule::AllServers2,
        Rule::Followers2,
        Rule::Candidates1,
        Rule::Candidates2,
        Rule::Candidates3,
        Rule::Candidates4,
        Rule::Leaders1,
        Rule::Leaders2,
        Rule::Leaders3,
        Rule::Leaders4,
        Rule::AppendEntries1,
        Rule::AppendEntries2,
        Rule::AppendEntries3,
        Rule::AppendEntries4,
        Rule::AppendEntries5,
        Rule::RequestVote1,
        Rule::RequestVote2,
        Rule::PersistentState,
        Rule::ElectionSafety,
        Rule::LeaderCompleteness,
        Rule::StaleTerms,
        Rule::Noop,
        Rule::ClientRedirect,
        Rule::Compaction,
        Rule::SendSnapshot,
        Rule::InstallSnapshot4,
        Rule::InstallSnapshot5,
        Rule::InstallSnapshot6,
        Rule::InstallSnapshot7,
        Rule::PreVote,
        Rule::CheckQuorum,
        Rule::LeaderStickiness,
        Rule::Transfer,
        Rule::LatestConfiguration,
        Rule::AddServer2,
        Rule::AddServer3,
        Rule::RemoveServer2,
        Rule::MembershipChange,
        Rule::MayCampaign,
        Rule::RemovedLeader,
        Rule::JointConsensus,
        Rule::RegisterClient3,
        Rule::ClientRequest3,
        Rule::ClientRequest4,
        Rule::ClientQuery2,
        Rule::ClientQuery4,
        Rule::ClientQuery6,
        Rule::Lease,
        Rule::InstallSnapshot1,
    ];

    /// The rule's name. For a numbered line of a figure, this is the heading and the line number, such as "Leaders 4".
    #[must_use]
    pub const fn name(self) -> &'static str {
        translatable(match self {
            Rule::AllServers1 => "All servers 1",
            Rule::AllServers2 => "All servers 2",
            Rule::Followers2 => "Followers 2",
            Rule::Candidates1 => "Candidates 1",
            Rule::Candidates2 => "Candidates 2",
            Rule::Candidates3 => "Candidates 3",
            Rule::Candidates4 => "Candidates 4",
            Rule::Leaders1 => "Leaders 1",
            Rule::Leaders2 => "Leaders 2",
            Rule::Leaders3 => "Leaders 3",
            Rule::Leaders4 => "Leaders 4",
            Rule::AppendEntries1 => "AppendEntries 1",
            Rule::AppendEntries2 => "AppendEntries 2",
            Rule::AppendEntries3 => "AppendEntries 3",
            Rule::AppendEntries4 => "AppendEntries 4",
            Rule::AppendEntries5 => "AppendEntries 5",
            Rule::RequestVote1 => "RequestVote 1",
            Rule::RequestVote2 => "RequestVote 2",
            Rule::PersistentState => "Persistent state",
            Rule::ElectionSafety => "Election Safety",
            Rule::LeaderCompleteness => "Leader Completeness",
            Rule::StaleTerms => "Terms",
            Rule::Noop => "No-op",
            Rule::ClientRedirect => "Client interaction",
            Rule::Compaction => "Log compaction",
            Rule::SendSnapshot => "InstallSnapshot",
            Rule::InstallSnapshot1 => "InstallSnapshot 1",
            Rule::InstallSnapshot4 => "InstallSnapshot 4",
            Rule::InstallSnapshot5 => "InstallSnapshot 5",
            Rule::InstallSnapshot6 => "InstallSnapshot 6",
            Rule::InstallSnapshot7 => "InstallSnapshot 7",
            Rule::PreVote => "Pre-Vote",
            Rule::CheckQuorum => "Check quorum",
            Rule::LeaderStickiness => "Disruptive servers",
            Rule::Transfer => "Leadership transfer",
            Rule::LatestConfiguration => "Latest configuration",
            Rule::AddServer2 => "AddServer 2",
            Rule::AddServer3 => "AddServer 3",
            Rule::RemoveServer2 => "RemoveServer 2",
            Rule::MembershipChange => "Membership changes",
            Rule::MayCampaign => "Non-voting servers",
            Rule::RemovedLeader => "Removed leader",
            Rule::JointConsensus => "Joint consensus",
            Rule::RegisterClient3 => "RegisterClient 3",
            Rule::ClientRequest3 => "ClientRequest 3",
            Rule::ClientRequest4 => "ClientRequest 4",
            Rule::ClientQuery2 => "ClientQuery 2",
            Rule::ClientQuery4 => "ClientQuery 4",
            Rule::ClientQuery6 => "ClientQuery 6",
            Rule::Lease => "Lease",
        })
    }

    /// The section of the paper or thesis that states the rule.
    #[must_use]
    pub const fn section(self) -> &'static str {
        translatable(match self {
            Rule::AllServers1
            | Rule::Leaders2
            | Rule::Leaders3
            | Rule::AppendEntries2
            | Rule::AppendEntries3
            | Rule::AppendEntries4
            | Rule::AppendEntries5 => "§5.3",
            Rule::AllServers2
            | Rule::AppendEntries1
            | Rule::InstallSnapshot1
            | Rule::RequestVote1
            | Rule::StaleTerms => "§5.1",
            Rule::Followers2
            | Rule::Candidates1
            | Rule::Candidates2
            | Rule::Candidates3
            | Rule::Candidates4
            | Rule::Leaders1
            | Rule::RequestVote2
            | Rule::ElectionSafety => "§5.2",
            Rule::LeaderCompleteness => "§5.4",
            Rule::Leaders4 => "§5.4.2",
            Rule::Noop | Rule::ClientRedirect => "§8",
            Rule::Compaction
            | Rule::SendSnapshot
            | Rule::InstallSnapshot4
            | Rule::InstallSnapshot5
            | Rule::InstallSnapshot6
            | Rule::InstallSnapshot7 => "§7",
            Rule::PersistentState => "thesis 3.8",
            Rule::PreVote => "thesis 9.6",
            Rule::CheckQuorum => "thesis 6.2",
            Rule::LeaderStickiness => "thesis 4.2.3",
            Rule::Transfer => "thesis 3.10",
            Rule::LatestConfiguration | Rule::AddServer3 | Rule::RemoveServer2 | Rule::MembershipChange => {
                "thesis 4.1"
            }
            Rule::AddServer2 => "thesis 4.2.1",
            Rule::MayCampaign | Rule::RemovedLeader => "thesis 4.2.2",
            Rule::JointConsensus => "§6",
            Rule::RegisterClient3 | Rule::ClientRequest3 | Rule::ClientRequest4 => "thesis 6.3",
            Rule::ClientQuery2 | Rule::ClientQuery4 | Rule::ClientQuery6 => "thesis 6.4",
            Rule::Lease => "thesis 6.4.1",
        })
    }
}

impl Reason {
    /// The rule behind the decision, if the paper or the thesis has one.
    #[must_use]
    pub const fn rule(&self) -> Option<Rule> {
        Some(match self {
            Reason::Started { .. } => Rule::PersistentState,
            Reason::HigherTerm { .. } => Rule::AllServers2,
            Reason::Applied { .. } => Rule::AllServers1,
            Reason::IgnoredStaleReply { because, .. } => match because {
                Staleness::OldTerm => Rule::StaleTerms,
                Staleness::LateVote => Rule::Candidates2,
                Staleness::LateRefusal => Rule::Leaders3,
                Staleness::Unawaited => return None,
            },
            Reason::StartedPreVote { .. } => Rule::PreVote,
            Reason::StartedElection { cause, .. } => cause.rule(),
            Reason::MayNotCampaign { .. } => Rule::MayCampaign,
            Reason::BoundByLease { .. } => Rule::Lease,
            Reason::IgnoredCandidate { .. } => Rule::LeaderStickiness,
            Reason::GrantedVote { pre_vote: true, .. }
            | Reason::RefusedVote { pre_vote: true, .. }
            | Reason::CountedVote { pre_vote: true, .. }
            | Reason::WasRefusedVote { pre_vote: true, .. } => Rule::PreVote,
            Reason::RefusedVote { because: Refusal::StaleTerm { .. }, .. } => Rule::RequestVote1,
            Reason::GrantedVote { .. } | Reason::RefusedVote { .. } => Rule::RequestVote2,
            Reason::CountedVote { .. } | Reason::WasRefusedVote { .. } | Reason::BecameLeader { .. } => {
                Rule::Candidates2
            }
            Reason::FollowsLeader { was_candidate: true, .. } => Rule::Candidates3,
            Reason::FollowsLeader { .. } => Rule::Followers2,
            Reason::HeardRivalLeader { .. } => Rule::ElectionSafety,
            Reason::LostQuorum { .. } => Rule::CheckQuorum,
            Reason::LeftCluster { .. } => Rule::RemovedLeader,
            Reason::SentHeartbeat { .. } => Rule::Leaders1,
            Reason::AppendedCommand { .. } => Rule::Leaders2,
            Reason::AppendedNoop { .. } => Rule::Noop,
            Reason::RefusedCommand { .. } | Reason::RefusedRequest { .. } => Rule::ClientRedirect,
            Reason::SentEntries { .. }
            | Reason::FollowerMatched { .. }
            | Reason::SteppedBack { .. }
            | Reason::DoubtedMismatch { .. } => Rule::Leaders3,
            Reason::RefusedStaleLeader { is_snapshot: true, .. } => Rule::InstallSnapshot1,
            Reason::RefusedStaleLeader { .. } => Rule::AppendEntries1,
            Reason::RefusedMismatch { .. } => Rule::AppendEntries2,
            Reason::RefusedToUncommit { .. } => Rule::LeaderCompleteness,
            Reason::DeletedConflict { .. } => Rule::AppendEntries3,
            Reason::AppendedEntries { .. } | Reason::MatchedLeader { .. } => Rule::AppendEntries4,
            Reason::Committed { .. } | Reason::WithheldCommit { .. } => Rule::Leaders4,
            Reason::LearnedCommit { .. } => Rule::AppendEntries5,
            Reason::TookSnapshot { .. } | Reason::SkippedSnapshot { .. } => Rule::Compaction,
            Reason::SentSnapshot { .. } => Rule::SendSnapshot,
            Reason::StoredSnapshotPart { .. } => Rule::InstallSnapshot4,
            Reason::IgnoredOldSnapshot { .. } => Rule::InstallSnapshot5,
            Reason::InstalledSnapshot { keeps_suffix: true, .. } => Rule::InstallSnapshot6,
            Reason::InstalledSnapshot { .. } => Rule::InstallSnapshot7,
            Reason::OpenedSession { .. } | Reason::ExpiredSession { .. } => Rule::RegisterClient3,
            Reason::RefusedWithoutSession { .. } => Rule::ClientRequest3,
            Reason::SkippedDuplicate { .. } => Rule::ClientRequest4,
            Reason::DelayedRead { .. } => Rule::ClientQuery2,
            Reason::BeganRead { proof: ReadProof::Lease { .. }, .. } => Rule::Lease,
            Reason::BeganRead { .. } => Rule::ClientQuery4,
            Reason::ServedRead { .. } => Rule::ClientQuery6,
            Reason::ChangedMembership { membership, leaves_joint, .. }
            | Reason::AdoptedMembership { membership, leaves_joint, .. } => {
                if membership.is_joint() || *leaves_joint {
                    Rule::JointConsensus
                } else {
                    Rule::LatestConfiguration
                }
            }
            Reason::RolledBackMembership { .. } => Rule::LatestConfiguration,
            Reason::RefusedChange { change, because } => because.rule(change),
            Reason::StartedTransfer { .. }
            | Reason::RefusedTransfer { .. }
            | Reason::RefusedInTransfer { .. }
            | Reason::ToldToTakeOver { .. }
            | Reason::PrefersLeader { .. }
            | Reason::Resigned { .. }
            | Reason::AbortedTransfer { .. } => Rule::Transfer,
        })
    }

    /// All rules that the decision follows. The start of an election always follows *Candidates 1*, in addition to the
    /// rule for the election's cause. Ignoring a late reply follows no rule: the cited one only explains why nothing is left to do.
    pub fn rules(&self) -> impl Iterator<Item = Rule> + use<> {
        let is_late =
            matches!(self, Reason::IgnoredStaleReply { because, .. } if *because != Staleness::OldTerm);
        let (rule, is_election) =
            (self.rule().filter(|_| !is_late), matches!(self, Reason::StartedElection { .. }));
        let election = Some(Rule::Candidates1).filter(|election| is_election && Some(*election) != rule);
        rule.into_iter().chain(election)
    }

    /// The section of the paper or thesis that states the rule.
    #[must_use]
    pub fn section(&self) -> Option<&'static str> {
        match self {
            Reason::RefusedVote { because: Refusal::LogBehind { .. }, pre_vote: false, .. } => {
                Some(translatable("§5.4.1"))
            }
            _ => self.rule().map(Rule::section),
        }
    }
}

impl ElectionCause {
    const fn rule(&self) -> Rule {
        match self {
            ElectionCause::NoLeader { .. } => Rule::Followers2,
            ElectionCause::NoWinner { .. } => Rule::Candidates4,
            ElectionCause::MadeToTimeOut | ElectionCause::Asked => Rule::Candidates1,
            ElectionCause::WouldBeElected { .. } => Rule::PreVote,
            ElectionCause::Transfer { .. } => Rule::Transfer,
        }
    }
}

impl ChangeRefusal {
    const fn rule(&self, change: &Change) -> Rule {
        match (self, change) {
            (ChangeRefusal::NotCaughtUp, _) => Rule::AddServer2,
            (ChangeRefusal::TransferUnderWay, _) => Rule::Transfer,
            // Until a leader has committed an entry of its own term, it can't know whether the previous configuration
            // is committed.
            (
                ChangeRefusal::ChangeUnderWay | ChangeRefusal::NoCommitInTerm,
                Change::AddLearner(_) | Change::AddVoter(_),
            ) => Rule::AddServer3,
            (ChangeRefusal::ChangeUnderWay | ChangeRefusal::NoCommitInTerm, Change::Remove(_)) => {
                Rule::RemoveServer2
            }
            _ => Rule::MembershipChange,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_rules_are_listed_once_and_have_different_names() {
        for (index, rule) in Rule::ALL.into_iter().enumerate() {
            assert_eq!(rule as usize, index, "{rule:?}");
            assert!(Rule::ALL[..index].iter().all(|other| other.name() != rule.name()), "{rule:?}");
        }
        assert_eq!(
            Rule::ALL.last(),
            Some(&Rule::InstallSnapshot1),
            "the last rule of the enum is the last one here"
        );
    }
}
