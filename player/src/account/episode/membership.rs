//! Tracks each membership change (§6, thesis 4.1) as an episode, which is a part of the run that is about one thing. The episode begins
//! when the leader appends the first configuration entry for the change. It ends when the final configuration entry is committed.

use experiment::ObservedStep;
use raft::{Change, LogIndex, Membership, Reason, ServerId, Term};
use sim::{Action, ClusterAction};

use super::actions::Deed;
use super::{Cause, Episode, Kind, Milestone};
use crate::account::{Account, reasons};

/// A membership change that a leader has accepted.
#[derive(Clone, PartialEq, Debug)]
pub struct MembershipChange {
    /// The requested change.
    pub change: Change,
    /// The leader that appended the latest configuration entry of this change.
    pub leader: ServerId,
    /// The configuration in the latest log entry that was appended for this membership change.
    pub membership: Membership,
    /// Whether the final configuration entry is committed. The episode also ends, with this still false, if another entry is committed in
    /// its place.
    pub is_committed: bool,
    pub(in crate::account) index: LogIndex,
    term: Term,
}

fn is_open_change(episode: &Episode) -> bool {
    episode.is_open() && matches!(episode.kind, Kind::Membership(_))
}

impl Account {
    pub(crate) fn note_membership(&mut self, deed: Option<&Deed>, step: &ObservedStep) {
        let now = self.now;
        for (leader, reason) in reasons(step) {
            let Reason::ChangedMembership { index, membership, leaves_joint } = reason else { continue };
            let term = step.world.host(leader).map_or(Term::ZERO, sim::Host::term);
            let decided = Milestone::Decided { server: leader, reason };
            match deed.map(|deed| (deed, &deed.action)) {
                Some((deed, &Action::Cluster(ClusterAction::ChangeMembership { change, .. })))
                    if !leaves_joint =>
                {
                    let change =
                        MembershipChange { change, leader, membership, is_committed: false, index, term };
                    self.begin(Kind::Membership(change), Cause::Action(deed.clone())).mark(now, decided);
                }
                // In joint consensus, the leader appends the second configuration entry automatically, without an action.
                _ => self.update(&is_open_change, &mut |episode| {
                    let Kind::Membership(change) = &mut episode.kind else { return false };
                    if change.membership.without_outgoing() == membership {
                        *change = MembershipChange { leader, membership, index, term, ..*change };
                        episode.mark(now, decided.clone());
                    }
                    false
                }),
            }
        }
        if !reasons(step).any(|(_, reason)| matches!(reason, Reason::Committed { .. })) {
            return;
        }
        let (committed_term, committed_index) = step.chronicle.committed();
        self.update(&is_open_change, &mut |episode| {
            let Kind::Membership(change) = &mut episode.kind else { return false };
            if step.judges.is_committed(change.index, change.term) {
                change.is_committed = !change.membership.is_joint();
                change.is_committed
            } else {
                change.index <= committed_index || change.term < committed_term
            }
        });
    }

    /// Why a leader has left the cluster. A leader can only leave because of the latest membership change, so this returns the cause of
    /// that membership change.
    pub(crate) fn cause_of_removal(&self) -> Cause {
        let change = self.episodes().rfind(|episode| matches!(episode.kind, Kind::Membership(_)));
        change.map_or(Cause::Timer, |episode| episode.cause.clone())
    }
}
