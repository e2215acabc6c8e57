//! Reconstructs the values that a server compared when it applied each rule.

use raft::{Body, ElectionCause, Flaw, Flaws, LogIndex, Membership, Reason, Role, ServerId, ServerSet, Term};
use sim::Host;

use super::Ruling;
use super::comparison::{Check, Comparison, Held};
use super::received::ReceivedMessage;
use crate::explain::variables::EntryId;

/// One server's state before and after one step.
pub(super) struct Step<'a> {
    pub(super) before: &'a Host,
    pub(super) after: &'a Host,
    pub(super) received: Option<&'a ReceivedMessage>,
    /// Whether the server resumes in this step, and handles everything that queued up during its pause. The intermediate states aren't
    /// recorded, so the compared values are unknown.
    pub(super) is_resumed: bool,
}

impl Step<'_> {
    /// Describes how the server applied the Raft rule behind `reason`, including the values that it compared. `earlier` holds the reasons
    /// that the server recorded before `reason` in the same step.
    pub(super) fn ruling(&self, reason: Reason, earlier: &[Reason]) -> Ruling {
        let flaws: Vec<Flaw> = self.flaws().iter().filter(|flaw| bears_on(*flaw, reason)).collect();
        let check =
            |comparison| Check { is_skipped: flaws.iter().any(|flaw| skips(*flaw, &comparison)), comparison };
        let checks = self.comparisons(reason, earlier).unwrap_or_default().into_iter().map(check).collect();
        let entry = subject(reason).and_then(|index| self.after.log().entry(index)).cloned();
        Ruling { reason, checks, entry, flaw: flaws.first().copied() }
    }

    fn flaws(&self) -> Flaws {
        let Some(config) = self.before.server().map(|server| server.state().config()) else {
            return Flaws::NONE;
        };
        let mut flaws = config.flaws;
        config.flaws.iter().for_each(|flaw| flaws.set(flaw, flaw.matters(config)));
        flaws
    }

    fn comparisons(&self, reason: Reason, earlier: &[Reason]) -> Option<Vec<Comparison>> {
        let sender = || Some(self.received?.message()?.from);
        // Messages that arrived out of order are buffered, and then handled in the same step as the missing message (thesis 10.2.2). They
        // don't appear in `received`, so their values are unknown.
        let is_from_buffer =
            earlier.iter().chain([&reason]).filter(|reason| answers_entries(reason)).count() > 1;
        Some(match reason {
            _ if self.is_resumed || is_from_buffer => return None,
            Reason::HigherTerm { .. } | Reason::FollowsLeader { .. } => vec![self.terms()?],
            Reason::StartedElection { cause, .. } | Reason::StartedPreVote { cause, .. } => match cause {
                ElectionCause::NoLeader { timeout } | ElectionCause::NoWinner { timeout } => {
                    vec![Comparison::Timer { timeout }]
                }
                ElectionCause::WouldBeElected { .. } => vec![self.votes(earlier)],
                _ => return None,
            },
            Reason::GrantedVote { pre_vote, .. } | Reason::RefusedVote { pre_vote, .. } => {
                self.for_vote(pre_vote)?
            }
            Reason::CountedVote { .. } | Reason::WasRefusedVote { .. } | Reason::BecameLeader { .. } => {
                vec![self.votes(&[earlier, &[reason]].concat())]
            }
            Reason::RefusedStaleLeader { .. } => {
                [self.terms()?].into_iter().chain(self.previous_entries()).collect()
            }
            _ if answers_entries(&reason) => vec![self.previous_entries()?],
            Reason::DeletedConflict { from: index, own_term, leader_term, .. }
            | Reason::RefusedToUncommit { from: index, own_term, leader_term, .. } => {
                vec![Comparison::Entries {
                    sender: sender()?,
                    index,
                    theirs: Held::Entry(leader_term),
                    own: Held::Entry(own_term),
                }]
            }
            Reason::LearnedCommit { leader_commit, .. } => {
                vec![Comparison::Commits {
                    sender: sender()?,
                    theirs: leader_commit,
                    own: self.before.last_commit_index(),
                }]
            }
            Reason::SteppedBack { follower, .. } | Reason::DoubtedMismatch { follower, .. } => {
                let (index, theirs) = self.received?.mismatch()?;
                vec![Comparison::Entries {
                    sender: follower,
                    index,
                    theirs,
                    own: Held::Entry(self.before.log().term_at(index)?),
                }]
            }
            Reason::FollowerMatched { match_index, .. } if match_index > self.after.last_commit_index() => {
                let entry = EntryId { index: match_index, term: self.before.log().term_at(match_index)? };
                self.for_commit(entry, self.before.term(), self.before.membership(), &[reason])
            }
            Reason::Committed { index, entry_term, term, membership, .. }
            | Reason::WithheldCommit { index, entry_term, term, membership, .. } => {
                self.for_commit(EntryId { index, term: entry_term }, term, membership, earlier)
            }
            _ => return None,
        })
    }

    fn terms(&self) -> Option<Comparison> {
        let message = self.received?.message()?;
        Some(Comparison::Terms { sender: message.from, theirs: message.term, own: self.before.term() })
    }

    /// The comparisons for rules 1 and 2 of the RequestVote receiver (Figure 2).
    fn for_vote(&self, is_pre_vote: bool) -> Option<Vec<Comparison>> {
        let message = self.received?.message()?;
        let Body::RequestVote(request) = message.body else { return None };
        let sender = message.from;
        let mut all = vec![self.terms()?];
        if !is_pre_vote {
            // In a new term, the server hasn't voted yet (§5.2).
            all.push(Comparison::Vote {
                sender,
                own: self.before.vote().filter(|_| message.term <= self.before.term()),
            });
        }
        let theirs = EntryId { term: request.last_log_term, index: request.last_log_index };
        let own = EntryId::last_of(self.before.log());
        all.push(Comparison::LastEntries { sender, theirs, own });
        if self.flaws().has(Flaw::CompareLogByIndexOnly) {
            all.push(Comparison::Lengths { sender, theirs: theirs.index, own: own.index });
        }
        Some(all)
    }

    /// The vote count that a candidate compares with a majority (the second rule for candidates in Figure 2). The count includes the votes
    /// that `reasons` records for this step.
    fn votes(&self, reasons: &[Reason]) -> Comparison {
        let (mut granted, mut refused) = match self.before.server().map(raft::Server::role) {
            Some(Role::Candidate(candidate)) => (candidate.granted(), candidate.refused()),
            _ => (ServerSet::EMPTY, ServerSet::EMPTY),
        };
        for reason in reasons {
            match *reason {
                Reason::StartedElection { .. } | Reason::StartedPreVote { .. } => {
                    (granted, refused) = Default::default()
                }
                Reason::CountedVote { from, .. } => _ = granted.insert(from),
                Reason::WasRefusedVote { from, .. } => _ = refused.insert(from),
                _ => {}
            }
        }
        Comparison::Votes { granted, refused, members: self.before.membership() }
    }

    /// The consistency check, rule 2 of the AppendEntries receiver (Figure 2). `None` if prevLogIndex is 0 or lies inside a snapshot,
    /// because there is no entry to compare.
    fn previous_entries(&self) -> Option<Comparison> {
        let message = self.received?.message()?;
        let Body::AppendEntries(request) = &message.body else { return None };
        let index = request.prev_log_index;
        let log = self.before.log();
        let is_compared = index != LogIndex::ZERO && index >= log.base_index();
        is_compared.then(|| Comparison::Entries {
            sender: message.from,
            index,
            theirs: Held::Entry(request.prev_log_term),
            own: log.term_at(index).into(),
        })
    }

    /// The comparisons that a leader makes before it commits an entry (the fourth rule for leaders in Figure 2). The acknowledgments in
    /// `reasons` are included. The caller passes `term` and `members` because the leader may have stepped down by the end of the step.
    fn for_commit(
        &self,
        entry: EntryId,
        term: Term,
        members: Membership,
        reasons: &[Reason],
    ) -> Vec<Comparison> {
        let stored = |voter: ServerId| {
            let confirmed = reasons.iter().find_map(|reason| match *reason {
                Reason::FollowerMatched { follower, match_index } if follower == voter => Some(match_index),
                _ => None,
            });
            let host = if voter == self.after.id() { self.after } else { self.before };
            (voter, confirmed.unwrap_or_else(|| stored_as_counted(host, voter)))
        };
        let stored = members.voters.union(members.outgoing).iter().map(stored).collect();
        vec![
            Comparison::Copies { index: entry.index, stored, members },
            Comparison::EntryTerm { entry: entry.term, own: term },
        ]
    }
}

impl Comparison {
    /// The comparison that counts the replicas of the entry at `index`, as far as the leader knows of them.
    pub fn copies(leader: &Host, index: LogIndex) -> Comparison {
        let members = leader.membership();
        let voters = members.voters.union(members.outgoing);
        Comparison::Copies {
            index,
            stored: voters.iter().map(|voter| (voter, stored_as_counted(leader, voter))).collect(),
            members,
        }
    }
}

/// The last index that `leader` believes `voter` has stored. The leader's own entries count only once they are on its disk (thesis 10.2.1).
fn stored_as_counted(leader: &Host, voter: ServerId) -> LogIndex {
    if voter != leader.id() {
        let mut followers = leader.leading().into_iter().flat_map(|(_, leader)| leader.followers());
        return followers
            .find(|(id, _)| *id == voter)
            .map_or(LogIndex::ZERO, |(_, progress)| progress.match_index);
    }
    match leader.server().map(raft::Server::state) {
        Some(state) if !state.config().flaws.has(Flaw::LeaderCountsUnsyncedSelf) => {
            state.log().durable_index()
        }
        _ => leader.log().last_index(),
    }
}

fn answers_entries(reason: &Reason) -> bool {
    matches!(
        reason,
        Reason::AppendedEntries { .. } | Reason::MatchedLeader { .. } | Reason::RefusedMismatch { .. }
    )
}

/// The index of the log entry that `reason` is about, if any.
fn subject(reason: Reason) -> Option<LogIndex> {
    match reason {
        Reason::AppendedCommand { index, .. }
        | Reason::AppendedNoop { index, .. }
        | Reason::AppendedEntries { last: index, .. }
        | Reason::FollowerMatched { match_index: index, .. }
        | Reason::Committed { index, .. }
        | Reason::WithheldCommit { index, .. }
        | Reason::LearnedCommit { commit_index: index, .. }
        | Reason::Applied { index, .. }
        | Reason::SkippedDuplicate { index, .. }
        | Reason::RefusedWithoutSession { index, .. }
        | Reason::ChangedMembership { index, .. } => Some(index),
        _ => None,
    }
}

fn skips(flaw: Flaw, comparison: &Comparison) -> bool {
    matches!(
        (flaw, comparison),
        (Flaw::SkipElectionRestriction | Flaw::CompareLogByIndexOnly, Comparison::LastEntries { .. })
            | (Flaw::SkipElectionRestriction, Comparison::Lengths { .. })
            | (Flaw::SkipConsistencyCheck, Comparison::Entries { .. })
            | (Flaw::CommitWithoutQuorum, Comparison::Copies { .. })
            | (Flaw::CommitOldTerm, Comparison::EntryTerm { .. })
    )
}

/// Whether `flaw` affects the decision `reason`: a correct server would do or check something here that a server with the flaw omits.
fn bears_on(flaw: Flaw, reason: Reason) -> bool {
    use Reason::*;
    match flaw {
        Flaw::VoteTwice => matches!(reason, GrantedVote { pre_vote: false, .. } | StartedElection { .. }),
        Flaw::ForgetTerm => matches!(reason, HigherTerm { .. } | StartedElection { .. }),
        Flaw::SkipElectionRestriction => matches!(reason, GrantedVote { .. }),
        Flaw::CompareLogByIndexOnly => matches!(
            reason,
            GrantedVote { .. } | RefusedVote { because: raft::Refusal::LogBehind { .. }, .. }
        ),
        Flaw::CommitOldTerm | Flaw::CommitWithoutQuorum | Flaw::LeaderCountsUnsyncedSelf => {
            matches!(reason, Committed { .. } | WithheldCommit { .. })
        }
        Flaw::SkipConsistencyCheck | Flaw::TruncateOnStaleAppend | Flaw::ClearVoteOnHeartbeat => {
            matches!(reason, AppendedEntries { .. } | MatchedLeader { .. })
        }
        Flaw::CommitPastLastNewEntry => matches!(reason, LearnedCommit { .. }),
        Flaw::TrustStaleAcknowledgement => matches!(reason, FollowerMatched { .. } | SteppedBack { .. }),
        Flaw::AcknowledgeBeforeDurable => {
            matches!(reason, AppendedEntries { .. } | GrantedVote { pre_vote: false, .. })
        }
        Flaw::ChangeMembershipBeforeOwnCommit | Flaw::ChangeTwoServersAtOnce => {
            matches!(reason, ChangedMembership { .. })
        }
        Flaw::NoSessions => matches!(reason, Applied { .. }),
        Flaw::ReadWithoutQuorum | Flaw::ReadBeforeOwnCommit => {
            matches!(reason, BeganRead { .. } | ServedRead { .. })
        }
        Flaw::SnapshotGoesBack => matches!(reason, InstalledSnapshot { .. }),
        Flaw::SnapshotForgetsSessions => matches!(reason, TookSnapshot { .. }),
        Flaw::NoLeaderStickiness => {
            matches!(reason, GrantedVote { pre_vote: false, .. } | RefusedVote { pre_vote: false, .. })
        }
        // The server that fails to reply records no `Reason` to attach the flaw to. So attach the flaw to the start of the pre-vote
        // instead.
        Flaw::NoPreVoteReply => matches!(reason, StartedPreVote { .. }),
        Flaw::ReuseSessionId => matches!(reason, OpenedSession { .. }),
        Flaw::RestartTimerOnAnyMessage => matches!(reason, RefusedVote { .. } | RefusedStaleLeader { .. }),
        Flaw::LeaderDropsUncommitted => matches!(reason, BecameLeader { .. }),
    }
}
