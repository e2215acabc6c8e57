//! Finds out what a server must have saved. It may log a change first: Figure 2 only asks to save "before responding to
//! RPCs". So a crash may undo a change until another server can rely on it.

use raft::{LogIndex, Membership, ServerId, ServerSet, Term};

use super::evidence::{ReportedState, TraceEvidence};
use super::slots::{Slot, slot};
use super::{Report, Says, SeenRole, Told};

impl TraceEvidence {
    /// The vote that others may rely on, if the server of this report has given one in this term.
    pub(crate) fn promised_vote(&self, position: usize, term: Term) -> Option<ServerId> {
        let durable = self.durable(self.trace.reports()[position].server, position);
        durable.voted_for.filter(|_| durable.term == term)
    }

    /// Whether a leader has needed the vote of this report's server by then. That shows even if no reply is logged.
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

    /// Whether the leader that has made an entry has committed it by then, and needed the copy of this report's server.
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

    /// Whether a server had to save this entry, which it had before this position.
    pub(super) fn promised_entry(&self, server: ServerId, position: usize, index: LogIndex) -> bool {
        let (before, _) = self.states_around(server, position);
        let report = |(state, _): &ReportedState| &self.trace.reports()[*state as usize];
        if before.last().is_some_and(|last| index <= report(last).after.log_start()) {
            // The snapshot hides its term, so only the lines in which it is committed are certainly about this entry.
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

    /// Whether a server has appended this entry as a leader, and no line shows that it has sent or saved it.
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

    /// Whether a server tells a leader that it has this entry.
    fn confirms(&self, report: &Report, index: LogIndex) -> bool {
        self.message(report).filter(|letter| letter.reaches(index)).is_some_and(|letter| match letter.says {
            // Its reply has only a term.
            Says::InstallSnapshot { .. } => {
                report.after.term == Some(letter.term) && index <= report.after.log_start()
            }
            _ => matches!(report.told, Told::Handle { grants: Some(true), .. }),
        })
    }

    /// Whether a leader commits this entry or a later one here, and needs its own copy for that. With a majority of other
    /// servers, it may commit before it has saved the entry (thesis 10.2.1).
    fn counts_itself(&self, position: usize, index: LogIndex) -> bool {
        let report = &self.trace.reports()[position];
        let Report { server, after, .. } = report;
        let Some(commit) = after.commit.filter(|commit| index <= *commit) else { return false };
        let Slot::Entry(term) = after.slot(commit) else { return false };
        if after.role != Some(SeenRole::Leader) || !self.commits_as_leader(report, position, commit) {
            return false;
        }
        // Some programs log each step on the way to the entry that they commit.
        if after.term != Some(term) {
            return false;
        }
        let holders = self
            .counted_copies(position, commit)
            .unwrap_or_else(|| self.possible_holders(*server, (commit, term), position).without(*server));
        let all = Membership { voters: ServerSet::first(self.servers), ..Membership::default() };
        !after.members.unwrap_or(all).is_quorum(holders)
    }

    /// The followers that have confirmed an entry to a leader, if the log has all their replies.
    fn counted_copies(&self, position: usize, index: LogIndex) -> Option<ServerSet> {
        let reports = self.trace.reports();
        let Report { server, told, after, .. } = &reports[position];
        let states = &self.states[slot(*server)];
        // Some programs log a reply after what it led to.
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
