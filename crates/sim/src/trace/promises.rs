//! Finds out from a trace (another implementation's logged run) what a server must have saved to disk. A server may report a state
//! change in the trace before saving it, because Figure 2 only requires saving "before responding to RPCs". So a crash may legally
//! undo a change, unless another server may already rely on that change.

use raft::{LogIndex, Membership, ServerId, ServerSet, Term};

use super::evidence::{ReportedState, TraceEvidence};
use super::slots::{Slot, slot};
use super::{Report, Says, SeenRole, Told};

impl TraceEvidence {
    /// The vote that the reporting server cast in `term` before the report at `position`. Returns `None` unless other servers may
    /// already rely on that vote.
    pub(crate) fn promised_vote(&self, position: usize, term: Term) -> Option<ServerId> {
        let durable = self.durable(self.trace.reports()[position].server, position);
        durable.voted_for.filter(|_| durable.term == term)
    }

    /// Whether another server became the leader of `term` before the report at `position`, and couldn't have won without the
    /// reporting server's vote. That proves the vote even if no reply is logged.
    pub(super) fn has_elected(&self, position: usize, term: Term) -> bool {
        let reports = self.trace.reports();
        let server = reports[position].server;
        let Some((leader, _)) = self.leaders.get(&term).filter(|(leader, _)| *leader != server) else {
            return false;
        };
        let leads = |(state, _): &ReportedState| {
            let Report { after, clock, .. } = &reports[*state as usize];
            after.term == Some(term)
                && after.role == Some(SeenRole::Leader)
                && *clock < reports[position].clock
        };
        self.states_around(*leader, position).0.iter().any(leads)
            && self.members(server, position).is_some_and(|members| {
                !members.is_quorum(self.possible_voters(*leader, term, position).without(server))
            })
    }

    /// Whether the leader of `term` committed the entry at `index` before the report at `position`, and needed the reporting
    /// server's copy for a majority.
    fn has_helped_commit(&self, position: usize, index: LogIndex, term: Term) -> bool {
        let reports = self.trace.reports();
        let server = reports[position].server;
        let Some((leader, _)) = self.leaders.get(&term).filter(|(leader, _)| *leader != server) else {
            return false;
        };
        let commits = |(state, _): &ReportedState| {
            let Report { after, clock, .. } = &reports[*state as usize];
            after.term == Some(term) && Some(index) <= after.commit && *clock < reports[position].clock
        };
        self.states_around(*leader, position).0.iter().any(commits)
            && self.members(server, position).is_some_and(|members| {
                !members.is_quorum(self.possible_holders(*leader, (index, term), position).without(server))
            })
    }

    /// Whether `server` was required to save the entry at `index` to disk. This refers to the entry that the server held before the
    /// report at `position`.
    pub(super) fn promised_entry(&self, server: ServerId, position: usize, index: LogIndex) -> bool {
        let (before, _) = self.states_around(server, position);
        let report = |(state, _): &ReportedState| &self.trace.reports()[*state as usize];
        if before.last().is_some_and(|last| index <= report(last).after.log_start()) {
            // The entry is in the snapshot, so its term is unknown. Only consider the reports in which `index` is committed,
            // because the other reports could be about an earlier entry at the same index.
            return before.iter().filter(|state| index <= report(state).after.committed()).any(|state| {
                let position = state.0 as usize;
                self.confirms(report(state), index) && !self.interrupted.contains(&position)
                    || self.counts_itself(position, index)
            });
        }
        let Some(Slot::Entry(term)) = before.last().map(|last| report(last).after.slot(index)) else {
            return false;
        };
        if self.has_helped_commit(position, index, term) {
            return true;
        }
        let has_got_it = self.leaders.get(&term).is_some_and(|(leader, _)| *leader != server);
        let holding =
            before.iter().rev().take_while(|state| !report(state).after.slot(index).differs_from(term));
        holding.filter(|state| report(state).after.slot(index) == Slot::Entry(term)).any(|state| {
            let (position, report) = (state.0 as usize, report(state));
            let has_replied = has_got_it || self.confirms(report, index);
            has_replied && !self.interrupted.contains(&position) || self.counts_itself(position, index)
        })
    }

    /// Whether `server` appended the entry at `index` as a leader, and nothing in the trace shows that the server has sent or saved
    /// the entry.
    pub(super) fn is_unsent_own_entry(&self, server: ServerId, position: usize, index: LogIndex) -> bool {
        let Some(Slot::Entry(term)) = self.state_before(server, position).map(|before| before.slot(index))
        else {
            return false;
        };
        let mut sent =
            self.trace.reports().iter().filter(|report| report.server == server).filter_map(Report::sent);
        self.leaders.get(&term).is_some_and(|(leader, _)| *leader == server)
            && !sent.any(|letter| letter.term == term && letter.reaches(index))
            && !self.promised_entry(server, position, index)
    }

    /// Whether the reporting server's reply tells a leader that the server has the entry at `index`.
    fn confirms(&self, report: &Report, index: LogIndex) -> bool {
        self.message(report).filter(|letter| letter.reaches(index)).is_some_and(|letter| match letter.says {
            // The reply to InstallSnapshot has no success flag, so check the server's state instead.
            Says::InstallSnapshot { .. } => {
                report.after.term == Some(letter.term) && index <= report.after.log_start()
            }
            _ => matches!(report.told, Told::Handle { grants: Some(true), .. }),
        })
    }

    /// Whether the report at `position` shows a leader that commits at least up to `index`, and needs its own copy of the entry for
    /// a majority. Such a leader must have saved the entry. If the other servers alone are a majority, a leader may commit an entry
    /// before saving it (thesis 10.2.1).
    fn counts_itself(&self, position: usize, index: LogIndex) -> bool {
        let report = &self.trace.reports()[position];
        let Report { server, after, .. } = report;
        let Some(commit) = after.commit.filter(|commit| index <= *commit) else { return false };
        let Slot::Entry(term) = after.slot(commit) else { return false };
        if after.role != Some(SeenRole::Leader) || !self.commits_as_leader(report, position, commit) {
            return false;
        }
        // Some implementations advance the commit index one entry at a time, and log each value. So a commit index that points at
        // an entry of an earlier term may be only an intermediate value, and proves nothing.
        if after.term != Some(term) {
            return false;
        }
        let holders = self
            .counted_copies(position, commit)
            .unwrap_or_else(|| self.possible_holders(*server, (commit, term), position).without(*server));
        let all = Membership { voters: ServerSet::first(self.servers), ..Membership::default() };
        !after.members.unwrap_or(all).is_quorum(holders)
    }

    /// The followers that have acknowledged the entry at `index` to the leader that made the report at `position`. Returns `None`
    /// if the trace may lack some of their replies.
    fn counted_copies(&self, position: usize, index: LogIndex) -> Option<ServerSet> {
        let reports = self.trace.reports();
        let Report { server, told, after, .. } = &reports[position];
        let states = &self.states[slot(*server)];
        // Some implementations log a state change first, and only then the reply that caused it. So include the next report too.
        let end = states.partition_point(|(state, _)| *state as usize <= position)
            + usize::from(*told == Told::Change);
        let heard = states.get(..end)?;
        let confirms = |report: &&Report| {
            self.message(report).is_some_and(|letter| {
                Some(letter.term) == after.term
                    && matches!(letter.says, Says::Appended { success: true, last_new } if index <= last_new)
            })
        };
        let replies = heard.iter().rev().map(|(state, _)| &reports[*state as usize]);
        let replies = replies.skip_while(|report| report.after.slot(index) == Slot::Empty);
        let replies = replies.take_while(|report| report.after.slot(index) != Slot::Empty).filter(confirms);
        self.is_complete[heard.last()?.0 as usize]
            .then(|| replies.filter_map(|report| self.sender(report)).collect())
    }
}
