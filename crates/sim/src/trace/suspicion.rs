//! Finds suspicious decisions in the log of another Raft implementation. This module looks at the logged decisions that differ from what
//! the built-in server would do, but that aren't proven mistakes.
//!
//! Most such differences arise because the built-in server had to guess some state. A difference is suspicious only if the logged lines
//! show both that a rule applied and that the decision broke the rule. Then only an unlogged event could excuse the decision.

use raft::{LogIndex, Membership, Refusal, ServerId, ServerSet, Term};

use super::complete::gaps;
use super::evidence::TraceEvidence;
use super::slots::{Slot, slot};
use super::{Letter, Report, Says, Seen, SeenLog, SeenRole, Sent, Told};
use crate::{Excuse, Gap, Mistake};

impl TraceEvidence {
    /// If an unproven `mistake` is suspicious, returns the `Excuse`: what would have to be missing from the trace for the decision to be
    /// correct. `knows_log` is true if the server's Raft log before the event is known from the trace, and false if it was guessed.
    pub(crate) fn suspects(&self, position: usize, mistake: &Mistake, knows_log: bool) -> Option<Excuse> {
        let report = &self.trace.reports()[position];
        if let Mistake::LedWithoutMajority { term, .. } = *mistake
            && self.elections.first_leaders.get(&term).is_some_and(|first| *first != report.server)
        {
            // Another server already leads this term, and "at most one leader can be elected in a given term" (Figure 3). But the logged
            // lines may not show which server is to blame.
            return Some(Excuse::MissingSupport);
        }
        let previous = self.states_around(report.server, position).0.last()?.0 as usize;
        let (before, after) = (&self.trace.reports()[previous].after, &report.after);
        // If the sequence numbers show that lines are missing, those lines may explain the difference.
        if report.number.is_some() && report.told != Told::Start && !self.elections.is_gapless[position] {
            return None;
        }
        let request = self.message(report).filter(|letter| !letter.partial);
        let accepts = matches!(report.told, Told::Handle { grants: Some(true), .. });
        let has_voted = |seen: &Seen, vote| seen.voted_for == Some(Some(vote));
        let unsaved = |is_shown: bool| is_shown.then(|| self.unsaved(previous, position)).flatten();
        let missing = |is_shown: bool| {
            is_shown.then(|| self.incomplete(position, Some(self.trace.reports()[previous].line))).flatten()
        };
        match *mistake {
            Mistake::ForgotTerm { old, new } | Mistake::TermWentBack { old, new } => {
                unsaved(before.term == Some(old) && after.term == Some(new))
            }
            Mistake::ForgotVote { candidate: old, .. } | Mistake::ChangedVote { old, .. } => {
                unsaved(has_voted(before, old) && after.voted_for.is_some() && after.term.is_some())
            }
            Mistake::ForgotEntries { from, .. } => {
                // The server may have saved a leader's snapshot, which replaces its entries, and crashed before it could log that
                // event.
                let has_installed = before.committed() < after.log_start();
                unsaved(
                    before.loses(after, from)
                        && !has_installed
                        && !self.is_unsent_own_entry(report.server, position, from),
                )
            }
            Mistake::GrantedVote { because: Refusal::StaleTerm { current }, .. } => {
                unsaved(accepts && before.term == Some(current))
            }
            Mistake::ObeyedStaleLeader { term, .. } => unsaved(accepts && before.term == Some(term)),
            Mistake::GrantedVote { because: Refusal::AlreadyVoted { candidate }, term, .. } => {
                let has_granted = self.granted(&self.trace.reports()[previous]) == Some((term, candidate));
                unsaved(accepts && (has_granted || before.term == Some(term) && has_voted(before, candidate)))
            }
            Mistake::GrantedVote { because: Refusal::LogBehind { .. }, candidate, term } => {
                let grants = accepts || after.term == Some(term) && has_voted(after, candidate);
                missing(knows_log && request.is_some() && grants && after.keeps_log(before))
            }
            // A server may refuse a vote because it already knows the term's leader. That can't be the reason if the server has only just
            // entered the term.
            Mistake::RefusedVote { term, .. } => missing(
                knows_log
                    && request.is_some()
                    && before.term.is_some_and(|own| own < term)
                    && after.term == Some(term)
                    && after.voted_for.flatten().is_none()
                    && after.keeps_log(before),
            ),
            Mistake::SkippedCheck { own_term, .. } => missing(
                knows_log
                    && request.is_some()
                    && accepts
                    && own_term.is_some()
                    && matches!(after.log, None | Some(SeenLog::Last(_))),
            ),
            Mistake::DeletedEntries { from, .. } => missing(knows_log && before.loses(after, from)),
            Mistake::RewroteOwnLog { from, .. } => {
                missing(before.term.is_some() && before.term == after.term && before.loses(after, from))
            }
            Mistake::CommittedTooMuch { index, .. } => {
                let exceeds = |letter: &Letter| match &letter.says {
                    Says::AppendEntries { prev_log_index, entries, .. } => {
                        prev_log_index.0.saturating_add(entries.count()) < index.0
                    }
                    _ => false,
                };
                let may_commit = |letter: &Letter| matches!(letter.says, Says::AppendEntries { leader_commit, .. } if index <= leader_commit);
                let is_new = before.commit.is_some_and(|commit| commit < index);
                missing(
                    is_new && accepts && request.is_some_and(|letter| exceeds(letter) && may_commit(letter)),
                )
            }
            // Some programs log each intermediate commit index on the way to an entry of the leader's own term. So the commit is
            // suspicious only if the next report doesn't advance the commit index further.
            Mistake::CommittedOldTerm { index, .. } => missing(
                knows_log
                    && self.commits_as_leader(report, position, index)
                    && self.following(position).is_none_or(|next| next.after.commit <= Some(index)),
            ),
            Mistake::CommittedWithoutMajority { index, holders, .. }
                if self.commits_as_leader(report, position, index) =>
            {
                self.short_of_majority(position, holders, |other| {
                    self.may_store_unseen(other, index, position)
                })
            }
            Mistake::LedWithoutMajority { term, voters, .. }
                if before.role == Some(SeenRole::Candidate) && before.term == Some(term) =>
            {
                self.short_of_majority(position, voters, |other| self.may_vote_unseen(other, term, position))
            }
            _ => None,
        }
    }

    /// Whether the trace shows all entries in the message that `report` handles. If so, the built-in server that replays the trace can keep
    /// its Raft log identical to the log of the real server.
    pub(crate) fn shows_entries(&self, report: &Report) -> bool {
        self.message(report).is_none_or(|letter| match &letter.says {
            Says::AppendEntries { entries, .. } => !letter.partial && !matches!(entries, Sent::Count(1..)),
            Says::InstallSnapshot { .. } => false,
            _ => true,
        })
    }

    /// Builds the `Excuse` that a crash undid the event in the report at `previous`. Returns `None` if the trace is complete for all
    /// servers. Such a trace shows that no server relied on the event, so no excuse is needed.
    fn unsaved(&self, previous: usize, position: usize) -> Option<Excuse> {
        let is_complete = |server| {
            let (before, later) = self.states_around(server, position);
            later.first().or(before.last()).is_some_and(|(state, _)| self.is_complete[*state as usize])
        };
        let Report { line, told, .. } = &self.trace.reports()[previous];
        let has_replied = matches!(told, Told::Handle { grants: Some(_), .. });
        let excuse = if has_replied {
            Excuse::UnsentReply { line: *line }
        } else {
            Excuse::UnsavedState { line: *line }
        };
        (self.begins_midway || !ServerSet::first(self.servers).iter().all(is_complete)).then_some(excuse)
    }

    /// Checks a decision that needs a majority. Returns `None` if a majority was possible, and otherwise the `Excuse` for the missing
    /// support. The possible supporters are the deciding server, the `known` servers, and each server for which `may_help` returns true.
    fn short_of_majority(
        &self,
        position: usize,
        known: ServerSet,
        may_help: impl Fn(ServerId) -> bool,
    ) -> Option<Excuse> {
        let report = &self.trace.reports()[position];
        let members = match report.after.members {
            Some(_) => self.members(report.server, position)?,
            None if self.logs_members => return None,
            None => Membership::of(ServerSet::first(self.servers)),
        };
        let helps = |other: &ServerId| *other == report.server || known.contains(*other) || may_help(*other);
        let helpers: ServerSet = members.all().iter().filter(helps).collect();
        if members.is_quorum(helpers) { None } else { self.incomplete(position, None) }
    }

    /// Builds an `Excuse` which says that the trace is incomplete: either an event is missing after the line `since` or, if `since` is
    /// `None`, replies are missing. The excuse lists the `Gaps` in the trace that could hide the missing lines.
    fn incomplete(&self, position: usize, since: Option<u32>) -> Option<Excuse> {
        let Report { server, line, ref told, .. } = self.trace.reports()[position];
        let is_without_cause = since.is_none() && !matches!(told, Told::Handle { .. });
        if self.is_complete[position] && !is_without_cause {
            return None;
        }
        let mut gaps = gaps(self.trace.reports(), position);
        if is_without_cause {
            gaps.add(Gap::Cause, line);
        }
        Some(match since {
            _ if gaps.iter().any(|(gap, _)| gap != Gap::Numbers) => {
                Excuse::Incomplete { server, since, gaps }
            }
            Some(since) => Excuse::MissingEvent { server, since },
            None => Excuse::MissingSupport,
        })
    }

    /// The state reports of `server` around the report at `position`. They run from the server's last earlier report through its
    /// first report that is certainly later.
    fn around(&self, server: ServerId, position: usize) -> impl Iterator<Item = &Report> {
        let (states, (before, later)) = (&self.states[slot(server)], self.states_around(server, position));
        let end = (states.len() - later.len() + 1).min(states.len());
        states[before.len().saturating_sub(1)..end]
            .iter()
            .map(|(state, _)| &self.trace.reports()[*state as usize])
    }

    /// Whether the trace has already begun to record `server` at `position`. If it hasn't, the server may have handled requests that the
    /// trace doesn't show, and a request that it handles later may be a repeat of one of those.
    fn is_followed(&self, server: ServerId, position: usize) -> bool {
        !self.begins_midway || self.state_before(server, position).is_some()
    }

    /// Whether `server` may already have had the entry at `index` at the time of the report at `position`. Only that server's own
    /// lines are considered.
    fn may_store_unseen(&self, server: ServerId, index: LogIndex, position: usize) -> bool {
        let (term, settled) = (self.trace.reports()[position].after.term, self.settled(position));
        let is_followed = self.is_followed(server, position);
        let is_got_later = |report: &Report| {
            let brings = |letter: &Letter| matches!(letter.says, Says::AppendEntries { prev_log_index, .. } if prev_log_index < index);
            is_followed && settled < report.clock && self.message(report).is_some_and(brings)
        };
        let may_hold = |report: &Report| match report.after.slot(index) {
            Slot::Entry(own) => Some(own) == term && !is_got_later(report),
            Slot::Unknown => !is_got_later(report),
            Slot::Empty => false,
        };
        // If the server logs nothing after this point, it may still have received the entry. That can be ruled out only if the traced
        // implementation logs the AppendEntries requests that it handles.
        let is_silent = self.next(server, position).is_none() && !self.elections.logs_requests[1];
        is_silent || self.states[slot(server)].is_empty() || self.around(server, position).any(may_hold)
    }

    /// Whether `voter` may already have voted for the candidate that wrote the report at `position`. Only the voter's own lines are
    /// considered.
    fn may_vote_unseen(&self, voter: ServerId, term: Term, position: usize) -> bool {
        let candidate = self.trace.reports()[position].server;
        let Some((vote, shown)) = self.votes.get(&(term, voter)) else {
            return self.around(voter, position).all(|report| report.after.voted_for.is_none());
        };
        let cast = &self.trace.reports()[*shown as usize];
        let is_cast =
            self.is_followed(voter, position) && (self.granted(cast).is_some() || cast.sent().is_some());
        *vote == candidate && !(is_cast && self.settled(position) < cast.clock)
    }
}

impl Seen {
    /// Whether the server's log is the same as in `earlier`, or one of the two states doesn't show the log.
    fn keeps_log(&self, earlier: &Seen) -> bool {
        self.log.is_none() || earlier.log.is_none() || self.log == earlier.log
    }
}
