//! The receiver of the RequestVote RPC (Figure 2), in any role.

use crate::turn::Turn;
use crate::{
    Body, Flaw, LogIndex, Reason, Refusal, RequestVote, RequestVoteReply, ServerId, State, Term, VotePurpose,
};

/// Replies to a candidate. Returns true if the candidate received this server's vote for the term.
pub(crate) fn receive(
    state: &mut State,
    candidate: ServerId,
    term: Term,
    request: RequestVote,
    turn: &mut Turn<'_>,
) -> bool {
    let pre_vote = request.purpose == VotePurpose::PreVote;
    // A Pre-Vote request asks about an election in the term after the sender's current term (thesis 9.6).
    let election_term = if pre_vote { term.next() } else { term };
    let refusal = refusal(state, candidate, election_term, request);
    match refusal {
        None => {
            let up_to_date = own_last(state) <= last_of(request);
            turn.explain(Reason::GrantedVote { candidate, term: election_term, up_to_date, pre_vote });
        }
        Some(because) => {
            turn.explain(Reason::RefusedVote { candidate, term: election_term, because, pre_vote })
        }
    }
    let vote_granted = refusal.is_none();
    if vote_granted && !pre_vote && state.voted_for.is_none() {
        state.vote_for(candidate, turn);
    }
    let reply = RequestVoteReply { vote_granted, pre_vote, asked: request.asked };
    state.reply(candidate, Body::RequestVoteReply(reply), turn);
    vote_granted && !pre_vote
}

fn refusal(state: &State, candidate: ServerId, term: Term, request: RequestVote) -> Option<Refusal> {
    // 1. Reply false if term < currentTerm (§5.1). Also refuse a Pre-Vote for an election in currentTerm itself.
    let pre_vote = request.purpose == VotePurpose::PreVote;
    if term < state.current_term || pre_vote && term == state.current_term {
        return Some(Refusal::StaleTerm { current: state.current_term });
    }
    // 2. If votedFor is null or candidateId, and candidate's log is at least as up-to-date as
    //    receiver's log, grant vote (§5.2, §5.4).
    if let Some(voted_for) = state.voted_for
        && voted_for != candidate
        && !pre_vote
    {
        return Some(Refusal::AlreadyVoted { candidate: voted_for });
    }
    let (own, their) = (own_last(state), last_of(request));
    let ((own_term, own_index), (their_term, their_index)) = (own, their);
    let mut behind = their < own;
    if state.has(Flaw::CompareLogByIndexOnly) {
        behind = their_index < own_index;
    }
    if behind && !state.has(Flaw::SkipElectionRestriction) {
        return Some(Refusal::LogBehind { own_index, own_term, their_index, their_term });
    }
    None
}

/// The server's last term and index, which are compared as a pair: "If the logs have last entries with different terms,
/// then the log with the later term is more up-to-date. If the logs end with the same term, then whichever log is longer is
/// more up-to-date" (§5.4.1).
fn own_last(state: &State) -> (Term, LogIndex) {
    (state.log.last_term(), state.log.last_index())
}

fn last_of(request: RequestVote) -> (Term, LogIndex) {
    (request.last_log_term, request.last_log_index)
}
