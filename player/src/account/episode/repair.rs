//! Log repairs, in which a leader brings a follower's log up to date (§5.3, §7).
//!
//! A repair begins when a leader can reach a follower that has missed entries. It ends when the follower has all entries that the leader
//! had at the beginning. Sending the newest entry to a follower that is otherwise up to date isn't a repair.

use std::ops::RangeInclusive;

use experiment::ObservedStep;
use raft::{LogIndex, Reason, ServerId, Term};
use sim::World;

use super::{Cause, Episode, Kind, Milestone};
use crate::account::leadership::Leaders;
use crate::account::{Account, reasons};
use crate::servers::has_entry;

/// A leader brings a follower's log up to date.
#[derive(Clone, PartialEq, Debug)]
pub struct Repair {
    /// The server whose log is repaired.
    pub follower: ServerId,
    /// The leader that repairs the follower's log.
    pub leader: ServerId,
    /// How many AppendEntries the follower rejected because the entry before the new entries didn't match.
    pub refusals: u32,
    /// The entries that the follower has deleted.
    pub deleted: Option<RangeInclusive<LogIndex>>,
    /// The entries that the follower has stored.
    pub stored: Option<RangeInclusive<LogIndex>>,
    /// The last index of the snapshot that the follower has installed.
    pub snapshot: Option<LogIndex>,
    /// Whether the follower has caught up. A repair ends incomplete if the leader steps down or can no longer reach the follower.
    pub is_complete: bool,
    /// The term and the index of the leader's last entry when the repair began.
    target: (Term, LogIndex),
    leader_term: Term,
}

impl Repair {
    /// Updates the repair with one decision of the follower. Returns whether the decision is important enough to list as a `KeyMoment` of
    /// the repair: the first rejection, a deletion, or the installation of a snapshot.
    fn note(&mut self, reason: Reason) -> bool {
        let extend = |range: &mut Option<RangeInclusive<LogIndex>>, first: LogIndex, last: LogIndex| {
            let earlier = range.take().unwrap_or(first..=last);
            *range = Some(first.min(*earlier.start())..=last.max(*earlier.end()));
        };
        match reason {
            Reason::RefusedMismatch { .. } => {
                self.refusals += 1;
                self.refusals == 1
            }
            Reason::DeletedConflict { from, last, .. } => {
                extend(&mut self.deleted, from, last);
                true
            }
            Reason::AppendedEntries { first, last, .. } => {
                extend(&mut self.stored, first, last);
                false
            }
            Reason::InstalledSnapshot { index, .. } => {
                self.snapshot = Some(index);
                true
            }
            _ => false,
        }
    }
}

fn open_repair(episode: &Episode) -> Option<&Repair> {
    if let Kind::Repair(repair) = &episode.kind { Some(repair).filter(|_| episode.is_open()) } else { None }
}

impl Account {
    /// Begins, updates and ends repairs for the current step. `before` says who was leading before this step.
    pub(in crate::account) fn note_repairs(&mut self, before: &Leaders, step: &ObservedStep) {
        let world = step.world;
        let is_same_leader = before.heard == self.leaders.heard;
        let newly_reached =
            if is_same_leader { self.leaders.peers.difference(before.peers) } else { self.leaders.peers };
        // A repair can also be needed if a message was lost, or if a new entry conflicts with an old entry. These cases only become visible
        // when the follower rejects entries, deletes entries or installs a snapshot.
        for (server, reason) in reasons(step) {
            if matches!(
                reason,
                Reason::RefusedMismatch { .. }
                    | Reason::DeletedConflict { .. }
                    | Reason::InstalledSnapshot { .. }
            ) {
                self.begin_repair(server, Cause::Timer, true, world);
            }
        }
        self.continue_repairs(step);
        for follower in newly_reached.iter() {
            let cause = match self
                .episodes()
                .rfind(|episode| episode.end == Some(self.now) && episode.election().is_some())
            {
                Some(election) if self.actions.cause_of_step(self.now) == Cause::Timer => {
                    Cause::Episode { number: election.number }
                }
                _ => self.actions.cause_of_step(self.now),
            };
            self.begin_repair(follower, cause, false, world);
        }
    }

    /// Begins a repair if the follower lacks the leader's last entry, or if `is_under_way` is true. `is_under_way` means that the follower
    /// has just rejected or replaced entries.
    fn begin_repair(&mut self, follower: ServerId, cause: Cause, is_under_way: bool, world: &World) {
        let Some((leader, leader_term)) = self.leaders.heard else { return };
        let Some((source, host)) = world.host(leader).zip(world.host(follower)) else { return };
        let target = source.log().end();
        // A server with a higher term accepts nothing from this leader (§5.1).
        let is_served = self.leaders.peers.contains(follower)
            && source.membership().all().contains(follower)
            && host.term() <= leader_term;
        let has_repair = self
            .episodes()
            .filter_map(|episode| open_repair(episode))
            .any(|repair| repair.follower == follower);
        if !is_served || has_repair || follower == leader || has_entry(host, target) && !is_under_way {
            return;
        }
        let repair = Repair {
            follower,
            leader,
            refusals: 0,
            deleted: None,
            stored: None,
            snapshot: None,
            is_complete: false,
            target,
            leader_term,
        };
        let deed = if let Cause::Action(deed) = &cause { Some(deed.clone()) } else { None };
        let episode = self.begin(Kind::Repair(repair), cause);
        if let Some(deed) = deed {
            episode.join(&deed);
        }
    }

    fn continue_repairs(&mut self, step: &ObservedStep) {
        let now = self.now;
        let Leaders { heard, peers, .. } = self.leaders;
        self.update(&|episode| open_repair(episode).is_some(), &mut |episode| {
            let Kind::Repair(repair) = &mut episode.kind else { return false };
            let server = repair.follower;
            let own = reasons(step).filter(|(by, _)| *by == server).map(|(_, reason)| reason);
            let key_reasons: Vec<Reason> = own.filter(|reason| repair.note(*reason)).collect();
            repair.is_complete = step.world.host(server).is_some_and(|host| has_entry(host, repair.target));
            let can_go_on = heard == Some((repair.leader, repair.leader_term)) && peers.contains(server);
            let is_over = repair.is_complete || !can_go_on;
            key_reasons
                .into_iter()
                .for_each(|reason| episode.mark(now, Milestone::Decided { server, reason }));
            is_over
        });
    }
}
