//! Finds the logged decisions that Raft doesn't allow.
//!
//! Where Raft leaves a choice, no decision is a mistake. Such choices include when a server starts an election, how a leader probes
//! a follower's log, when committed entries are applied, and whether a server ignores candidates while it hears from a leader
//! (thesis 4.2.3).

use raft::{Observed, ObservedRole, Reason, Role, Server, ServerId, ServerSet, majority};

use super::seen::BeforeEvent;
use super::{OwnDecision, TraceReplay, World};
use crate::trace::slot;
use crate::{Mistake, Report, SeenRole, Told};

/// An event from the trace (`report`), together with how the playground's built-in Raft server reacted to the same event.
struct Case<'a> {
    /// The server's state before the event.
    before: &'a BeforeEvent,
    /// The built-in server after the event.
    raft: &'a Server,
    /// How the built-in server decided, if the event is a request.
    decided: Option<Reason>,
    report: &'a Report,
    observed: &'a Observed,
}

impl World {
    /// The ways in which the logged server's decisions in `report` differ from those of the playground's built-in Raft server. A difference
    /// counts as a mistake only if the trace proves that it is one.
    pub(super) fn mistakes(
        &self,
        before: &BeforeEvent,
        raft: &Server,
        report: &Report,
        observed: &Observed,
    ) -> Vec<Mistake> {
        let decided = self.decided(report.server).filter(|_| matches!(report.told, Told::Handle { .. }));
        let decided = decided.map(|decision| decision.reason);
        let case = Case { before, raft, decided, report, observed };
        let [election, vote, snapshot, command] =
            self.replay.as_ref().map_or([None; 4], |TraceReplay { evidence, next, .. }| {
                let position = next - 1;
                [
                    evidence.election_mistake(position),
                    evidence.uncompared_vote(position),
                    evidence.kept_after_snapshot(position),
                    evidence.other_command(position),
                ]
            });
        if report.told == Told::Start {
            let promised = self.replay.as_ref().and_then(|TraceReplay { evidence, next, .. }| {
                evidence.promised_vote(next - 1, observed.term)
            });
            return case.forgotten(promised).into_iter().flatten().chain(command).collect();
        }
        // Only the first mistake that the trace proves is recorded. So this array lists causes before their consequences.
        let mistakes = [
            election,
            case.reply().or(vote),
            case.term(),
            case.vote(),
            case.role(),
            snapshot,
            case.log(),
            command,
            self.commit(&case),
        ];
        mistakes.into_iter().flatten().collect()
    }

    /// How the built-in Raft server decided on the latest request that `server` received.
    pub(super) fn decided(&self, server: ServerId) -> Option<&OwnDecision> {
        self.replay.as_ref()?.decided[slot(server)].as_ref()
    }

    /// Checks a logged commit index that is higher than the built-in server's commit index. Returns the mistake, if any.
    fn commit(&self, case: &Case<'_>) -> Option<Mistake> {
        let Case { raft, observed, .. } = *case;
        let index = observed.commit_index;
        // The entries in the server's snapshot are committed (§7).
        if index <= raft.state().commit_index() || index <= self.log_start_before(case.report.server) {
            return None;
        }
        let Role::Leader(leader) = raft.role() else {
            // Report a mistake only if the trace shows a request to this server. Otherwise there is no way to know which commit index the
            // leader sent.
            let allowed = raft.state().commit_index();
            return self.decided(case.report.server).map(|_| Mistake::CommittedTooMuch { index, allowed });
        };
        let logs_replies = self.replay.as_ref().is_some_and(|replay| replay.logs_replies);
        let entry_term = raft.state().log().term_at(index).unwrap_or(observed.term);
        let mut holders: ServerSet = [raft.state().id()].into_iter().collect();
        for (server, progress) in leader.followers() {
            let stores =
                || self.host(server).is_some_and(|host| host.log().term_at(index) == Some(entry_term));
            if index <= progress.match_index || !logs_replies && stores() {
                holders.insert(server);
            }
        }
        let term = observed.term;
        let membership = raft.state().membership();
        // Committing an entry of an earlier term is wrong with or without a majority. Check for that mistake first, because the majority
        // may only become visible in a later line of the log file. The exception is an entry that the leader knows to be "stored on every
        // server", which is safe to commit (§5.4.2).
        let is_everywhere = logs_replies && membership.all().difference(holders).is_empty();
        if entry_term < term && !is_everywhere {
            return Some(Mistake::CommittedOldTerm { index, entry_term, term });
        }
        if !membership.is_quorum(holders) {
            let needed = majority(membership.voters);
            return Some(Mistake::CommittedWithoutMajority { index, holders, needed });
        }
        None
    }
}

impl Case<'_> {
    /// The mistakes of a server that restarts without some of its persistent state (Figure 2).
    ///
    /// The server may lose a new term that it hasn't sent in any message yet. It must then still have the vote that it `promised` in
    /// the earlier term.
    fn forgotten(&self, promised: Option<ServerId>) -> [Option<Mistake>; 3] {
        let Case { before, observed, .. } = *self;
        let (old, new, last) = (before.term, observed.term, before.last_index);
        let vote = if new == old { before.voted_for } else { promised };
        [
            (new < old).then_some(Mistake::ForgotTerm { old, new }),
            vote.filter(|vote| observed.voted_for != Some(*vote))
                .map(|candidate| Mistake::ForgotVote { term: new, candidate }),
            (observed.keeps < last).then_some(Mistake::ForgotEntries { from: observed.keeps.next(), last }),
        ]
    }

    /// The mistake, if the reported reply differs from the built-in server's reply.
    fn reply(&self) -> Option<Mistake> {
        let Told::Handle { grants: Some(grants), .. } = self.report.told else {
            return None;
        };
        match (grants, self.decided?) {
            (true, Reason::RefusedVote { candidate, term, because, .. }) => {
                Some(Mistake::GrantedVote { candidate, term, because })
            }
            (false, Reason::GrantedVote { candidate, term, pre_vote: false, .. }) if !self.may_stick() => {
                let has_voted = self.before.term == term && self.before.voted_for == Some(candidate);
                Some(if has_voted {
                    Mistake::RefusedVoteAgain { candidate, term }
                } else {
                    Mistake::RefusedVote { candidate, term }
                })
            }
            (true, refusal) => accepted(refusal),
            (false, Reason::MatchedLeader { leader, .. } | Reason::AppendedEntries { leader, .. }) => {
                Some(Mistake::RefusedEntries { leader, last: self.raft.state().log().last_index() })
            }
            _ => None,
        }
    }

    /// Whether the server may ignore a candidate because it hears from a leader (thesis 4.2.3).
    fn may_stick(&self) -> bool {
        self.before.hears_leader && self.observed.term == self.before.term
    }

    fn term(&self) -> Option<Mistake> {
        let (old, new, seen) = (self.before.term, self.observed.term, self.raft.state().current_term());
        if new < old {
            return Some(Mistake::TermWentBack { old, new });
        }
        (new < seen).then_some(Mistake::IgnoredTerm { own: new, seen })
    }

    /// "Each server will vote for at most one candidate in a given term" (§5.2).
    fn vote(&self) -> Option<Mistake> {
        let (term, new) = (self.observed.term, self.observed.voted_for);
        if term == self.before.term
            && let Some(old) = self.before.voted_for
            && new != Some(old)
        {
            return Some(Mistake::ChangedVote { term, old, new });
        }
        match self.decided? {
            Reason::RefusedVote { candidate, term: refused, because, .. }
                if refused == term && new == Some(candidate) && self.raft.state().voted_for() != new =>
            {
                Some(if self.refuses() {
                    Mistake::RecordedRefusedVote { candidate, term, because }
                } else {
                    Mistake::GrantedVote { candidate, term, because }
                })
            }
            _ => None,
        }
    }

    /// Whether the logged server refused the request.
    fn refuses(&self) -> bool {
        matches!(self.report.told, Told::Handle { grants: Some(false), .. })
    }

    /// "If votes received from majority of servers: become leader" (§5.2).
    fn role(&self) -> Option<Mistake> {
        // Not every trace shows the reply, so new entries in the server's log also count as acceptance.
        let accepts = matches!(self.report.told, Told::Handle { grants: Some(true), .. })
            || self.report.after.log.is_some() && self.before.last_index < self.observed.keeps;
        if let Some(Reason::MatchedLeader { leader, .. } | Reason::AppendedEntries { leader, .. }) =
            self.decided
            && accepts
            && self.report.after.role == Some(SeenRole::Candidate)
        {
            return Some(Mistake::StayedCandidate { leader, term: self.observed.term });
        }
        let ObservedRole::Leader(voters) = self.observed.role else {
            return None;
        };
        let (term, membership) = (self.observed.term, self.raft.state().membership());
        let has_won =
            self.raft.is_leader() && self.raft.state().current_term() == term || membership.is_quorum(voters);
        let needed = majority(membership.voters);
        (!has_won).then_some(Mistake::LedWithoutMajority { term, voters, needed })
    }

    fn log(&self) -> Option<Mistake> {
        let Observed { keeps, entries, .. } = self.observed;
        let (before, raft) = (self.before, self.raft.state().log());
        let (from, last) = (keeps.next(), raft.last_index());
        let own_term = entries.first().map(|entry| entry.term);
        let role = self.report.after.role;
        if before.leads && role != Some(SeenRole::Follower) || role == Some(SeenRole::Leader) {
            let last = before.last_index;
            return (*keeps < last).then_some(Mistake::RewroteOwnLog { from, last });
        }
        match (self.decided?, raft.term_at(from)) {
            // The request shows that this entry conflicts, so the server may delete the entry and all that follow it (§5.3).
            (Reason::RefusedMismatch { prev_log_index, .. }, _)
                if prev_log_index <= from && own_term.is_none() =>
            {
                None
            }
            (
                refusal
                @ (Reason::RefusedMismatch { leader, .. } | Reason::RefusedStaleLeader { leader, .. }),
                _,
            ) if *keeps < last || own_term.is_some() => {
                if self.refuses() {
                    Some(Mistake::ChangedLogOnRefusal { leader, from })
                } else {
                    accepted(refusal)
                }
            }
            (Reason::MatchedLeader { .. } | Reason::AppendedEntries { .. }, leader_term) => {
                match (own_term, leader_term) {
                    (None, None) => None,
                    (Some(own_term), leader_term) => {
                        Some(Mistake::KeptConflict { index: from, own_term, leader_term })
                    }
                    (None, Some(term)) if before.term_at(from, raft) == Some(term) => {
                        Some(Mistake::DeletedEntries { from, last })
                    }
                    (None, Some(_)) => Some(Mistake::LostNewEntries { from, last }),
                }
            }
            _ => None,
        }
    }
}

/// The mistake that a logged server made by accepting an AppendEntries request. `refusal` is the reason why the built-in Raft server
/// refused the same request.
fn accepted(refusal: Reason) -> Option<Mistake> {
    match refusal {
        Reason::RefusedStaleLeader { leader, leader_term, term, .. } => {
            Some(Mistake::ObeyedStaleLeader { leader, leader_term, term })
        }
        Reason::RefusedMismatch { leader, prev_log_index, prev_log_term, own_term } => {
            Some(Mistake::SkippedCheck { leader, prev_log_index, prev_log_term, own_term })
        }
        _ => None,
    }
}
