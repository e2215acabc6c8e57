//! Decides whether a trace proves a mistake.
//!
//! A log file may lack anything: lines, fields, the output of some servers, or its beginning. Whatever the file doesn't show is
//! unknown, so a decision is a [`Mistake`] only if no correct Raft implementation could have written the same lines. The proofs rely
//! on these facts about every correct run:
//!
//! - The reports of one server are in order. The order of reports from different servers is known only if their timestamps differ.
//! - Terms never decrease, and a vote counts for the whole term. A crash may undo a new term or a vote, but not once the server
//!   has sent a message: "Updated on stable storage before responding to RPCs" (Figure 2).
//! - A leader only appends to its log (§5.3), and no server deletes a committed entry (§5.4).

use std::cmp::Ordering;

use raft::{LogIndex, Refusal, ServerId, ServerSet, Term};

use super::evidence::{ReportedState, TraceEvidence};
use super::slots::{Slot, slot};
use super::{Letter, Report, Says, Seen, SeenRole, Told};
use crate::Mistake;

impl TraceEvidence {
    /// Whether the trace proves `mistake`, which means that no correct Raft implementation could have written the report at `position`.
    /// `mistake` describes how the logged server's decision differs from that of the playground's built-in server. `is_guess` says whether
    /// the built-in server's decision depends on something that even a complete log file doesn't show.
    pub(crate) fn proves(&self, position: usize, mistake: &Mistake, is_guess: bool) -> bool {
        let report = &self.trace.reports()[position];
        let is_message = matches!(report.told, Told::Handle { .. });
        // Usually, a complete trace is enough to prove a mistake. The exceptions are miscounting replies and losing state in a crash, which
        // need their own proof below unless this report handles a message. For example, a server that crashes may have saved a change
        // without logging it, or logged a change without saving it.
        let has_logged_cause = is_message || !mistake.counts_replies() && !mistake.follows_crash();
        if matches!(mistake, Mistake::StayedCandidate { .. }) && self.follows_at_once(report, position) {
            return false;
        }
        if has_logged_cause && self.is_complete[position] && !is_guess {
            // The trace shows everything that the logged server has seen. So the logged server should have made the same decision as the
            // playground's built-in Raft server.
            return true;
        }
        let after = &report.after;
        let message = self.message(report);
        let durable = self.durable(report.server, position);
        let accepts = matches!(report.told, Told::Handle { grants: Some(true), .. });
        match *mistake {
            Mistake::ForgotTerm { old, new }
                if after.term == Some(new) && self.has_elected(position, old) =>
            {
                true
            }
            Mistake::ForgotVote { term, candidate }
                if after.term == Some(term)
                    && after.voted_for.is_some()
                    && self.leaders.get(&term).is_some_and(|(leader, _)| *leader == candidate)
                    && self.has_elected(position, term) =>
            {
                true
            }
            Mistake::GrantedVote { candidate, term, because }
            | Mistake::RecordedRefusedVote { candidate, term, because } => {
                let shows = after.term == Some(term) && after.voted_for == Some(Some(candidate));
                let is_forbidden = match because {
                    Refusal::StaleTerm { .. } => {
                        after.term.is_some_and(|own| term < own) || term < durable.term
                    }
                    Refusal::AlreadyVoted { .. } => {
                        durable.term == term && durable.voted_for.is_some_and(|old| old != candidate)
                    }
                    Refusal::LogBehind { .. } => self.log_order(report, message) == Some(Ordering::Less),
                };
                (accepts || shows) && is_forbidden
            }
            Mistake::RefusedVote { candidate, term } | Mistake::RefusedVoteAgain { candidate, term } => {
                after.term == Some(term)
                    && after.voted_for == Some(mistake.is_harmless().then_some(candidate))
                    && self.log_order(report, message).is_some_and(|order| order.is_ge())
                    && self.had_no_leader(term, position)
            }
            Mistake::ChangedVote { term, old, .. } | Mistake::ForgotVote { term, candidate: old } => {
                after.voted_for.is_some()
                    && after.term == Some(term)
                    && durable.term == term
                    && durable.voted_for == Some(old)
            }
            // Ignoring the higher term of a RequestVote isn't a mistake. After hearing from a leader of any term, a server may ignore
            // candidates for a while.
            Mistake::IgnoredTerm { own, .. } | Mistake::IgnoredReply { own, .. } => {
                after.term == Some(own)
                    && message.is_some_and(|letter| {
                        own < letter.term
                            && !letter.is_pre_vote()
                            && !matches!(letter.says, Says::RequestVote { .. })
                    })
            }
            Mistake::TermWentBack { new, .. } | Mistake::ForgotTerm { new, .. } => {
                after.term == Some(new) && new < durable.term
            }
            Mistake::LedWithoutMajority { term, .. } => {
                let may_lead = |seen: &Seen| {
                    seen.role.is_none_or(|role| role == SeenRole::Leader)
                        && seen.term.is_none_or(|own| own == term)
                };
                after.role == Some(SeenRole::Leader)
                    && after.term == Some(term)
                    && !self.state_before(report.server, position).is_some_and(may_lead)
                    && self.members(report.server, position).is_some_and(|members| {
                        let counted = self.counted_votes(report.server, term, position);
                        let voters =
                            counted.unwrap_or_else(|| self.possible_voters(report.server, term, position));
                        !members.is_quorum(voters)
                    })
            }
            Mistake::ObeyedStaleLeader { leader_term, .. } => {
                accepts && after.term.is_some_and(|own| leader_term < own)
            }
            Mistake::SkippedCheck { prev_log_index, prev_log_term, .. } => {
                accepts && is_whole(message) && after.slot(prev_log_index).differs_from(prev_log_term)
            }
            Mistake::RefusedEntries { .. } => message.is_some_and(|letter| match letter.says {
                Says::AppendEntries { prev_log_index, prev_log_term, .. } => {
                    !letter.partial
                        && after.term == Some(letter.term)
                        // A server can't run the consistency check against an entry that its snapshot has replaced, so it may refuse such a
                        // request.
                        && !after.may_have_replaced(prev_log_index)
                        && after.slot(prev_log_index) == Slot::Entry(prev_log_term)
                }
                _ => false,
            }),
            Mistake::KeptConflict { .. } | Mistake::LostNewEntries { .. } => {
                accepts && is_whole(message) && message.is_some_and(|letter| after.contradicts(letter))
            }
            Mistake::DeletedEntries { from, .. }
                if self.is_complete[position] && self.had_snapshot(position) =>
            {
                self.state_before(report.server, position).is_some_and(|before| before.loses(after, from))
            }
            // If no message caused the deletion, a crash may have lost entries that weren't on disk yet.
            Mistake::DeletedEntries { from, last } => {
                is_message
                    && self.cannot_delete(report, position, from, last)
                    && !self.is_unsent_own_entry(report.server, position, from)
            }
            Mistake::ForgotEntries { from, last } => self.lost_promised_entry(report, position, from, last),
            Mistake::RewroteOwnLog { .. } => {
                self.state_before(report.server, position).is_some_and(|before| {
                    // A candidate that wins an election has accepted no entries from another leader in that term. So, like a leader, it
                    // must not have lost any entries.
                    let wins = before.role == Some(SeenRole::Candidate) && before.term.is_some();
                    (wins || before.role == Some(SeenRole::Leader))
                        && before.term == after.term
                        && after.role == Some(SeenRole::Leader)
                        && before.lost_entries(after)
                })
            }
            Mistake::CommittedWithoutMajority { index, .. } => match after.slot(index) {
                Slot::Entry(term) if self.commits_as_leader(report, position, index) => {
                    self.members(report.server, position).is_some_and(|members| {
                        !members.is_quorum(self.possible_holders(report.server, (index, term), position))
                    })
                }
                _ => false,
            },
            Mistake::CommittedOldTerm { index, term, .. } => {
                self.commits_as_leader(report, position, index)
                    && matches!(after.slot(index), Slot::Entry(old) if old < term)
                    && !self.commits_in_steps(report, position, index, term)
            }
            Mistake::CommittedTooMuch { index, .. } => {
                is_whole(message) && self.commits_too_much(report, position, index)
            }
            Mistake::StayedCandidate { term, .. } => {
                let obeys = message.is_some_and(|letter| {
                    letter.term == term && matches!(letter.says, Says::AppendEntries { .. })
                });
                obeys && after.role == Some(SeenRole::Candidate) && after.term == Some(term)
            }
            // This can't be proven here, because an event that is missing from the trace may have changed the server's log.
            Mistake::ChangedLogOnRefusal { .. } => false,
            // These mistakes are found in the trace itself, not by comparing with the built-in server, so they are already proven.
            Mistake::KeptTerm { .. }
            | Mistake::KeptVote { .. }
            | Mistake::KeptAfterSnapshot { .. }
            | Mistake::OtherCommand { .. } => true,
        }
    }

    /// Whether the server's next report shows that it became a follower in the same term. Some implementations change the role in another
    /// thread, so they log the role change only after the message that caused it.
    fn follows_at_once(&self, report: &Report, position: usize) -> bool {
        self.following(position).is_some_and(|Report { told, after, .. }| {
            *told == Told::Change && after.role == Some(SeenRole::Follower) && after.term == report.after.term
        })
    }

    /// The first report after `position` that comes from the same server and shows that server's state.
    pub(super) fn following(&self, position: usize) -> Option<&Report> {
        let server = self.trace.reports()[position].server;
        let (next, _) = self.states[slot(server)].get(self.next_state(server, position))?;
        Some(&self.trace.reports()[*next as usize])
    }

    /// The index in `states` of the server's first state report after `position`.
    fn next_state(&self, server: ServerId, position: usize) -> usize {
        self.states[slot(server)].partition_point(|(state, _)| *state as usize <= position)
    }

    /// Finds a vote for a candidate whose log is behind the voter's log (§5.4.1). This covers the two cases in which the playground's
    /// built-in Raft server doesn't compare the logs during a replay. First, at a server's first report, the built-in server has no log
    /// yet. Second, the built-in server ignores a pre-vote request while it hears from a leader.
    pub(crate) fn uncompared_vote(&self, position: usize) -> Option<Mistake> {
        let report = &self.trace.reports()[position];
        let grants = matches!(report.told, Told::Handle { grants: Some(true), .. });
        let request = self.message(report).filter(|_| grants)?;
        let [(their_term, their_index), (own_term, own_index)] = self.last_entries(report, Some(request))?;
        let is_uncompared = request.is_pre_vote() || self.state_before(report.server, position).is_none();
        let is_behind = (their_term, their_index) < (own_term, own_index);
        let term = if request.is_pre_vote() { request.term.next() } else { request.term };
        let because = Refusal::LogBehind { own_index, own_term, their_index, their_term };
        (is_uncompared && is_behind).then_some(Mistake::GrantedVote {
            candidate: self.sender(report)?,
            term,
            because,
        })
    }

    /// How a candidate's log compares with the voter's, if both are known.
    fn log_order(&self, report: &Report, message: Option<&Letter>) -> Option<Ordering> {
        self.last_entries(report, message).map(|[candidate, voter]| candidate.cmp(&voter))
    }

    /// The term and index of the candidate's last entry and of the voter's last entry, in that order.
    fn last_entries(&self, report: &Report, message: Option<&Letter>) -> Option<[(Term, LogIndex); 2]> {
        let letter = message.filter(|letter| !letter.partial)?;
        let Says::RequestVote { last_log_index, last_log_term, pre_vote } = letter.says else {
            return None;
        };
        // For a pre-vote, only a reply that grants it can be checked. A pre-vote doesn't change the voter's state, so only the reply shows
        // the decision. A refusal proves nothing, because a server may refuse a pre-vote for reasons other than its log (thesis 9.6).
        if pre_vote && !matches!(report.told, Told::Handle { grants: Some(true), .. }) {
            return None;
        }
        let last = report.after.log.as_ref()?.last_index();
        let term = match report.after.slot(last) {
            Slot::Entry(term) => term,
            _ if last <= report.after.committed() => self.snapshot_term(last)?,
            _ => return None,
        };
        Some([(last_log_term, last_log_index), (term, last)])
    }

    /// The servers whose votes `candidate` has counted, or `None` if the trace may not show all of them. A vote in the candidate's first
    /// report after `position` is included, because some programs log a reply only after the state change that the reply caused.
    fn counted_votes(&self, candidate: ServerId, term: Term, position: usize) -> Option<ServerSet> {
        let (states, reports) = (&self.states[slot(candidate)], self.trace.reports());
        let next = self.next_state(candidate, position);
        let (last, _) = states.get(next)?;
        let vote = |report: &Report| match self.message(report) {
            Some(Letter { term, says: Says::Vote { granted, pre_vote: false }, .. }) => {
                Some((*term, *granted))
            }
            _ => None,
        };
        let reply = &reports[*last as usize];
        let shows_all = self.is_complete[*last as usize]
            && reply.clock == reports[position].clock
            && vote(reply).is_some();
        let heard = states[..=next].iter().map(|(state, _)| &reports[*state as usize]);
        let voters = heard.filter(|report| vote(report) == Some((term, true)));
        shows_all.then(|| voters.filter_map(|report| self.sender(report)).chain([candidate]).collect())
    }

    /// The servers that may have voted for `candidate` in `term` by the time of the report at `position`.
    pub(super) fn possible_voters(&self, candidate: ServerId, term: Term, position: usize) -> ServerSet {
        let all = ServerSet::first(ServerId::MAX);
        all.iter().filter(|voter| self.may_have_voted(*voter, candidate, term, position)).collect()
    }

    fn may_have_voted(&self, voter: ServerId, candidate: ServerId, term: Term, position: usize) -> bool {
        let reports = self.trace.reports();
        if let Some((voted_for, shown)) = self.votes.get(&(term, voter)) {
            // `cast` is the first report that shows the vote. Its time is the time of the vote only under two conditions: the report
            // handles the candidate's request, and no earlier request can be missing from the trace. The servers' clocks may differ, so
            // compare the order of the reports as well as their timestamps. A vote always comes before the report that counts it.
            let cast = &reports[*shown as usize];
            let is_cast = self.is_complete[*shown as usize]
                && self.sender(cast) == Some(candidate)
                && self.message(cast).is_some_and(|letter| {
                    letter.term == term && matches!(letter.says, Says::RequestVote { .. })
                });
            return *voted_for == candidate
                && ((*shown as usize) < position || cast.clock <= self.settled(position) || !is_cast);
        }
        let here = Some(&reports[position])
            .filter(|report| report.server == voter && report.after.term == Some(term));
        here.or_else(|| self.next(voter, position)).is_none_or(|Report { after, .. }| match after.term {
            Some(own) if own == term => after.voted_for.is_none(),
            own => own.is_none_or(|own| term < own),
        })
    }

    /// Whether the trace rules out that `term` had a leader by the time of the report at `position`.
    fn had_no_leader(&self, term: Term, position: usize) -> bool {
        let server = self.trace.reports()[position].server;
        self.members(server, position).is_some_and(|members| {
            let mut voters = members.voters.union(members.outgoing).iter();
            !voters.any(|leader| {
                self.may_have_led(leader, term, position)
                    && members.is_quorum(self.possible_voters(leader, term, position))
            })
        })
    }

    /// Whether `server` may have been the leader of `term` by the time of the report at `position`. A leader stays the leader until its
    /// term ends. So if a later report shows `server` as a candidate in `term`, it can't have been the leader.
    fn may_have_led(&self, server: ServerId, term: Term, position: usize) -> bool {
        self.next(server, position).is_none_or(|Report { after, .. }| {
            after.term.is_none_or(|own| term <= own)
                && !(after.term == Some(term) && after.role == Some(SeenRole::Candidate))
        })
    }

    /// The servers that may have stored `entry` by the time of the report at `position`.
    pub(super) fn possible_holders(
        &self,
        leader: ServerId,
        entry: (LogIndex, Term),
        position: usize,
    ) -> ServerSet {
        let all = ServerSet::first(ServerId::MAX);
        all.iter().filter(|holder| *holder == leader || self.may_hold(*holder, entry, position)).collect()
    }

    fn may_hold(&self, holder: ServerId, (index, term): (LogIndex, Term), position: usize) -> bool {
        let (before, _) = self.states_around(holder, position);
        let reports = self.trace.reports();
        let held =
            |(state, _): &ReportedState| reports[*state as usize].after.slot(index) == Slot::Entry(term);
        if before.last().is_some_and(held) {
            return true;
        }
        let Some(next) = self.next(holder, position) else { return true };
        match next.after.slot(index) {
            // No server deletes a committed entry.
            Slot::Empty => false,
            Slot::Entry(own) if own != term => false,
            Slot::Entry(_) | Slot::Unknown => true,
        }
    }

    /// Whether a server has lost an entry in the range `from..=last` in a restart. An entry only counts if the server was required to save
    /// it, and no leader can have replaced it.
    fn lost_promised_entry(&self, report: &Report, position: usize, from: LogIndex, last: LogIndex) -> bool {
        let (Some(before), Some(log)) = (self.state_before(report.server, position), &report.after.log)
        else {
            return false;
        };
        // If the first lost entry was in a snapshot, the trace may say too little about that entry. So also check two other entries: the
        // first entry beyond the log's new end, and the first entry after the old snapshot.
        let indexes = [
            from,
            LogIndex(log.last_index().0.saturating_add(1)),
            LogIndex(before.log_start().0.saturating_add(1)),
        ];
        indexes.into_iter().filter(|index| (from..=last).contains(index)).any(|index| {
            let was_committed = index <= before.committed() && before.loses_or_replaces(&report.after, index);
            (was_committed || self.cannot_delete(report, position, index, last))
                && self.promised_entry(report.server, position, index)
        })
    }

    /// Whether a server lost the entries from `from` to `last`, although no leader can have replaced them.
    fn cannot_delete(&self, report: &Report, position: usize, from: LogIndex, last: LogIndex) -> bool {
        let (Some(before), Some(term)) = (self.state_before(report.server, position), report.after.term)
        else {
            return false;
        };
        let is_gone = before.loses_or_replaces(&report.after, from);
        let Slot::Entry(newest) = before.slot(last) else { return false };
        // If the newest entry is from the current term, no leader can have replaced it: a term has only one leader, and that leader
        // never replaces its own entries.
        is_gone && (newest == term || self.all_leaders_agree(before, term, last, position))
    }

    /// Whether the leaders of all terms from `before.term` through `term` agree with the log in `before`. A leader agrees if it had
    /// no conflicting entry up to `last_index`.
    fn all_leaders_agree(&self, before: &Seen, term: Term, last_index: LogIndex, position: usize) -> bool {
        const MAX_TERMS: u64 = 20;
        let Some(from) = before.term.filter(|from| term.0 - from.0.min(term.0) < MAX_TERMS) else {
            return false;
        };
        (from.0..=term.0).map(Term).all(|term| {
            let Some((leader, last)) = self.leaders.get(&term) else {
                return self.had_no_leader(term, position);
            };
            // Prefer the leader's first state after `position`, because entries that the leader appended later don't matter.
            let next = self.next(*leader, position).map(|next| &next.after);
            let then = next.filter(|next| next.term == Some(term) && next.role == Some(SeenRole::Leader));
            let log = then.unwrap_or(&self.trace.reports()[*last as usize].after);
            // Entries in the server's own snapshot are committed, so they need no comparison. Entries in the leader's snapshot can't
            // be compared directly, but they match if a later entry matches (§5.3).
            let start = log.log_start().max(before.log_start());
            let is_comparable =
                start == before.log_start() || start < last_index && log.slot(start.next()) != Slot::Empty;
            is_comparable
                && (start.0..last_index.0)
                    .map(|index| LogIndex(index + 1))
                    .all(|index| log.slot(index) == Slot::Empty || log.slot(index) == before.slot(index))
        })
    }

    /// Whether the server's previous report shows it as the leader of the same term as in `report`, with a commit index below `index`.
    pub(super) fn commits_as_leader(&self, report: &Report, position: usize, index: LogIndex) -> bool {
        self.state_before(report.server, position).is_some_and(|before| {
            before.role == Some(SeenRole::Leader)
                && before.term.is_some()
                && before.term == report.after.term
                && before.commit.is_some_and(|commit| commit < index)
        })
    }

    /// Whether a leader may also have committed a later entry than `index`, one from its own term. In that case, `index` may be only an
    /// intermediate value of the commit index, because some programs log every increment of the commit index.
    fn commits_in_steps(&self, report: &Report, position: usize, index: LogIndex, term: Term) -> bool {
        let Some(log) = &report.after.log else { return true };
        let mut own = (index.0 + 1..=log.last_index().0).map(LogIndex);
        let Some(own) =
            own.find(|own| !matches!(report.after.slot(*own), Slot::Entry(other) if other < term))
        else {
            return false;
        };
        self.members(report.server, position).is_none_or(|members| {
            members.is_quorum(self.possible_holders(report.server, (own, term), position))
        })
    }

    /// Whether the trace proves that the follower committed the entry at `index` without its leader's permission.
    fn commits_too_much(&self, report: &Report, position: usize, index: LogIndex) -> bool {
        let Some(term) = report.after.term else { return false };
        let Some((leader, last)) = self.leaders.get(&term) else { return false };
        let log = &self.trace.reports()[*last as usize].after;
        let conflicts = matches!((report.after.slot(index), log.slot(index)), (Slot::Entry(own), Slot::Entry(other)) if own != other);
        let before = self.state_before(report.server, position);
        // If the follower's previous report is already in this term, only this term's leader can have raised the follower's commit index
        // since that report.
        let is_from_this_leader = before.is_some_and(|before| {
            before.term == Some(term) && before.commit.is_some_and(|commit| commit < index)
        });
        // If the leader's message allows this commit, the follower isn't at fault. Any contradiction then lies in what the leader itself
        // has logged.
        let is_allowed = self.message(report).is_some_and(|letter| match letter.says {
            Says::AppendEntries { leader_commit, .. } => index <= leader_commit && letter.reaches(index),
            _ => letter.reaches(index),
        });
        let later = self
            .next(*leader, position)
            .filter(|_| is_from_this_leader && !is_allowed)
            .map(|next| &next.after);
        // A conflict doesn't count in the follower's first report, because the follower may have committed the entry long ago.
        conflicts && before.is_some()
            || later.is_some_and(|after| {
                after.term == Some(term)
                    && after.role == Some(SeenRole::Leader)
                    && after.commit.is_some_and(|commit| commit < index)
            })
    }
}

fn is_whole(message: Option<&Letter>) -> bool {
    message.is_some_and(|letter| !letter.partial)
}
