//! Log repairs, in which a leader brings a follower's log up to date (§5.3, §7).
//!
//! A repair begins when a leader can reach a follower that has missed entries. It ends when the follower has all entries that the leader
//! had at the beginning. Sending the newest entry to a follower that is otherwise up to date isn't a repair.

use std::ops::RangeInclusive;

use experiment::ObservedStep;
use raft::{LogIndex, Reason, ServerId, Term};
use sim::{Moment, World};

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
    /// The refusal that has led the leader furthest back.
    pub mismatch: Option<Mismatch>,
    /// The last index of the snapshot that the leader has begun to send.
    pub snapshot_sent: Option<LogIndex>,
    /// The moment of the latest progress, once the follower has refused or needs a snapshot.
    pub(in crate::account) progressed: Option<Moment>,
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

/// A failed consistency check (§5.3).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Mismatch {
    /// The entry that the leader asked about.
    pub index: LogIndex,
    /// The term of that entry in the leader's log.
    pub leaders_term: Term,
    /// The term of that entry in the follower's log, if the log is that long.
    pub own_term: Option<Term>,
    /// The lowered nextIndex, once the refusal has reached the leader.
    pub next_index: Option<LogIndex>,
}

impl Repair {
    /// Follows the search for the last shared entry, with one decision of the follower or the leader.
    fn note_progress(&mut self, server: ServerId, reason: Reason, now: Moment) {
        match reason {
            // Each heartbeat repeats the leader's question, so only a refusal of an earlier entry is progress.
            Reason::RefusedMismatch {
                prev_log_index: index, prev_log_term: leaders_term, own_term, ..
            } if server == self.follower && self.mismatch.is_none_or(|known| index < known.index) => {
                self.mismatch = Some(Mismatch { index, leaders_term, own_term, next_index: None });
            }
            Reason::SteppedBack { follower, next_index }
                if (server, follower) == (self.leader, self.follower) =>
            {
                let Some(mismatch) = &mut self.mismatch else { return };
                mismatch.next_index = Some(next_index);
            }
            Reason::SentSnapshot { to, index, .. } if (server, to) == (self.leader, self.follower) => {
                self.snapshot_sent = Some(index);
            }
            Reason::AppendedEntries { .. } | Reason::InstalledSnapshot { .. }
                if server == self.follower && self.progressed.is_some() => {}
            _ => return,
        }
        self.progressed = Some(now);
    }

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

/// Whether `leader` still leads `term`, and can exchange messages with `follower`. It needs no majority for that, so the old leader of a
/// split network repairs logs, too.
fn serves(leader: ServerId, term: Term, follower: ServerId, world: &World) -> bool {
    let leads = world.host(leader).is_some_and(|host| host.leading().is_some() && host.term() == term);
    // A server with a higher term accepts nothing from this leader (§5.1).
    let accepts = world.host(follower).is_some_and(|host| host.term() <= term);
    leads && accepts && world.peers(leader).contains(follower)
}

pub(in crate::account) fn open_repair(episode: &Episode) -> Option<&Repair> {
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
        // when the follower rejects or deletes entries, or needs a snapshot.
        let has_deleted = reasons(step).any(|(_, reason)| matches!(reason, Reason::DeletedConflict { .. }));
        for (server, reason) in reasons(step) {
            match reason {
                Reason::RefusedMismatch { leader, .. } | Reason::InstalledSnapshot { leader, .. } => {
                    self.begin_repair(leader, server, Cause::Timer, true, world)
                }
                Reason::AppendedEntries { leader, .. } if has_deleted => {
                    self.begin_repair(leader, server, Cause::Timer, true, world)
                }
                Reason::SentSnapshot { to, .. } => self.begin_repair(server, to, Cause::Timer, false, world),
                _ => {}
            }
        }
        self.continue_repairs(step);
        let Some((leader, _)) = self.leaders.heard else { return };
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
            self.begin_repair(leader, follower, cause, false, world);
        }
    }

    /// Begins a repair if the follower lacks the leader's last entry, or if `is_under_way` is true. `is_under_way` means that the follower
    /// has just rejected or replaced entries.
    fn begin_repair(
        &mut self,
        leader: ServerId,
        follower: ServerId,
        cause: Cause,
        is_under_way: bool,
        world: &World,
    ) {
        let Some((source, host)) = world.host(leader).zip(world.host(follower)) else { return };
        let target = source.log().end();
        let leader_term = source.term();
        let is_served =
            serves(leader, leader_term, follower, world) && source.membership().all().contains(follower);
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
            mismatch: None,
            snapshot_sent: None,
            progressed: None,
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
        self.update(&|episode| open_repair(episode).is_some(), &mut |episode| {
            let Kind::Repair(repair) = &mut episode.kind else { return false };
            let server = repair.follower;
            reasons(step).for_each(|(by, reason)| repair.note_progress(by, reason, now));
            let own = reasons(step).filter(|(by, _)| *by == server).map(|(_, reason)| reason);
            let key_reasons: Vec<Reason> = own.filter(|reason| repair.note(*reason)).collect();
            repair.is_complete = step.world.host(server).is_some_and(|host| has_entry(host, repair.target));
            let can_go_on = serves(repair.leader, repair.leader_term, server, step.world);
            let is_over = repair.is_complete || !can_go_on;
            key_reasons
                .into_iter()
                .for_each(|reason| episode.mark(now, Milestone::Decided { server, reason }));
            is_over
        });
    }
}
