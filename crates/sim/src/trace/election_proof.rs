//! Finds mistakes about terms and votes in which each logged state is legal, and only the transition between the states is wrong.
//! Comparing the logged server with the built-in server misses these mistakes.

use raft::{ServerId, Term};

use super::elections::TraceElections;
use super::evidence::TraceEvidence;
use super::{Report, Says, Seen, SeenRole, Told};
use crate::Mistake;

impl TraceEvidence {
    /// Whether any server's logged state shows a vote for `candidate` in `term`. If not, the log file may use a different name for
    /// that candidate in its vote field.
    pub(crate) fn records_vote(&self, term: Term, candidate: ServerId) -> bool {
        self.elections.recorded.contains(&(term, candidate))
    }

    /// The term and the candidate, if a server grants its vote in this report.
    pub(crate) fn granted(&self, report: &Report) -> Option<(Term, ServerId)> {
        let grants = matches!(report.told, Told::Handle { grants: Some(true), .. });
        let request = self.message(report).filter(|_| grants)?;
        let is_vote = matches!(request.says, Says::RequestVote { pre_vote: false, .. });
        self.sender(report).filter(|_| is_vote).map(|candidate| (request.term, candidate))
    }

    /// Compares the report at `position` with the same server's previous report, and returns the mistake that they prove, if any.
    pub(crate) fn election_mistake(&self, position: usize) -> Option<Mistake> {
        let report = &self.trace.reports()[position];
        if !matches!(report.told, Told::Change | Told::Handle { .. }) {
            return None;
        }
        let before = self.state_before(report.server, position)?;
        match report.after.role? {
            SeenRole::Follower => self.kept_vote(before, report, position),
            SeenRole::Candidate | SeenRole::Leader => self.kept_term(before, report, position),
        }
    }

    /// Detects a server that started an election without incrementing its term. This breaks the rule "On conversion to candidate, start
    /// election: increment currentTerm" (Figure 2).
    fn kept_term(&self, before: &Seen, report: &Report, position: usize) -> Option<Mistake> {
        let Report { server, after, .. } = report;
        let term = after.term.filter(|term| before.term == Some(*term))?;
        // It is only a mistake if the server was already a follower in this term, and another server started the term. Otherwise, the
        // server may have incremented its term correctly, just before it logged its new role.
        let has_followed = before.role == Some(SeenRole::Follower)
            && before.voted_for.is_some_and(|vote| vote != Some(*server))
            && self.elections.following.get(&(term, *server)).is_some_and(|since| *since < position);
        // The server must also request real votes in this term, or win it. Otherwise, it may only be asking for pre-votes
        // (thesis 9.6), or may increment its term a moment later.
        let asks = after.voted_for == Some(Some(*server)) && self.elections.asking.contains(&(term, *server));
        let wins = after.role == Some(SeenRole::Candidate)
            && self
                .leaders
                .get(&term)
                .is_some_and(|(leader, last)| leader == server && position < *last as usize);
        (has_followed && (asks || wins)).then_some(Mistake::KeptTerm { term })
    }

    /// Detects a follower that entered a new term but kept its vote from the old term. This breaks the definition "votedFor: candidateId
    /// that received vote in current term (or null if none)" (Figure 2).
    fn kept_vote(&self, before: &Seen, report: &Report, position: usize) -> Option<Mistake> {
        let TraceElections { asking, standing, is_gapless, logs_timeouts, logs_requests, .. } =
            &self.elections;
        let (old, new) = before.term.zip(report.after.term).filter(|(old, new)| old < new)?;
        let candidate = report.after.voted_for?.filter(|vote| before.voted_for == Some(Some(*vote)))?;
        let may_be_new = if candidate == report.server {
            // The server may have voted for itself again in the new term. One line of the log file can cover both the election timeout and
            // the message that ends the resulting election. That explanation requires that the term rose by exactly one, and that the
            // server wasn't the leader, because a leader has no election timeout.
            !logs_timeouts || before.role != Some(SeenRole::Leader) && new == old.next()
        } else {
            // The vote may be new if `candidate` sent the message that raised the term. Some Raft implementations record the sender of any
            // message with a higher term as their vote.
            *logs_requests != [true; 2] || self.sender(report).is_none_or(|sender| sender == candidate)
        };
        // The vote may be valid if `candidate` runs for election in the new term. If the server voted for itself, the log file must show
        // that it really requests votes in that term. A line with the candidate role isn't enough. The server is a follower in this report,
        // so such a line comes later, and only means that the server asks for pre-votes.
        let stands = asking.contains(&(new, candidate))
            || candidate != report.server && standing.contains(&(new, candidate));
        (is_gapless[position] && !may_be_new && !stands).then_some(Mistake::KeptVote { candidate, old, new })
    }
}
