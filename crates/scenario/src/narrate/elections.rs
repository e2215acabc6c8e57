//! Text about elections: why one starts, and why a server grants or refuses a vote.

use language::{tr, translated};
use raft::{ElectionCause, LogIndex, Refusal, ServerId, Term};

use super::words::{list, millis};

/// A sentence that says what a server finds on its disk when it starts.
pub(super) fn disk(term: Term, voted_for: Option<ServerId>, last_index: LogIndex) -> String {
    if (term, voted_for, last_index) == (Term::ZERO, None, LogIndex::ZERO) {
        return tr!("Its disk is empty.");
    }
    let vote = voted_for.map_or(tr!("no vote"), |candidate| tr!("a vote for {candidate}"));
    let log = match last_index {
        LogIndex::ZERO => tr!("no entries"),
        last_index => tr!("the log up to entry {last_index}"),
    };
    tr!("Its disk holds this term, {vote}, and {log}.")
}

/// Why a server starts an election.
pub(super) fn why(cause: ElectionCause) -> String {
    match cause {
        ElectionCause::NoLeader { timeout } => {
            tr!(
                "It neither heard from a leader nor voted for another server within its election timeout of {}.",
                millis(timeout)
            )
        }
        ElectionCause::NoWinner { timeout } => {
            tr!(
                "It neither won nor heard from a winner within its election timeout of {}, so it tries again.",
                millis(timeout)
            )
        }
        ElectionCause::WouldBeElected { by } => tr!("Enough servers would vote for it: {}.", list(by)),
        ElectionCause::Transfer { from } => tr!("{from}, the leader, told it to take over."),
        ElectionCause::MadeToTimeOut => tr!("Its election timer was forced to expire."),
        ElectionCause::Asked => tr!("It was told not to wait for its election timer."),
    }
}

/// The candidate's current term, given the `term` in its vote request. A pre-vote request names the next term, which the
/// candidate hasn't entered yet.
pub(super) fn own_term(term: Term, pre_vote: bool) -> Term {
    if pre_vote { term.previous() } else { term }
}

pub(super) fn why_granted(candidate: ServerId, up_to_date: bool, pre_vote: bool) -> String {
    let why = if pre_vote {
        translated("It doesn't hear from a leader")
    } else {
        translated("It has no record of another vote in this term")
    };
    let why = if up_to_date {
        tr!("{why}, and {candidate}'s log is at least as up-to-date as its own.")
    } else {
        tr!("{why}. {candidate}'s log is less up-to-date than its own, but it ignores that.")
    };
    if pre_vote { tr!("{why} A pre-vote is not binding.") } else { why }
}

/// Why a server ignores a candidate.
pub(super) fn why_ignored(s: ServerId, leader: Option<ServerId>) -> String {
    match leader {
        Some(leader) if leader == s => {
            tr!("It is the leader, and as far as it knows, a majority follows it, so no election is needed.")
        }
        Some(leader) => tr!(
            "It has heard from {leader}, its leader, and has not timed out since, so it sees no need for an election."
        ),
        None => {
            tr!(
                "It started or heard from a leader less than an election timeout ago, so there may be no need for an election."
            )
        }
    }
}

pub(super) fn why_refused(s: ServerId, candidate: ServerId, because: Refusal, pre_vote: bool) -> String {
    match because {
        Refusal::StaleTerm { current } if pre_vote => {
            tr!("It is already in term {current}, and can only agree to a later term.")
        }
        Refusal::StaleTerm { current } => tr!("{s} is already in term {current}."),
        Refusal::AlreadyVoted { candidate } if candidate == s => {
            tr!("It already voted for itself in this term.")
        }
        Refusal::AlreadyVoted { candidate } => tr!("It already voted for {candidate} in this term."),
        Refusal::LogBehind { own_index, own_term, their_index, their_term } if own_term == their_term => {
            tr!(
                "Both logs end in term {own_term}, but its own is longer: it ends at entry {own_index}, {candidate}'s at entry {their_index}. A leader must have every committed entry."
            )
        }
        Refusal::LogBehind { own_index, own_term, their_index, their_term } if own_term < their_term => {
            tr!(
                "Its own log is longer: it ends at entry {own_index}, {candidate}'s at entry {their_index}. {candidate}'s last entry is newer (term {their_term}, not {own_term}), but it ignores that."
            )
        }
        Refusal::LogBehind { own_index, own_term, their_index, their_term } => tr!(
            "Its last entry (index {own_index}, term {own_term}) is newer than {candidate}'s (index {their_index}, term {their_term}). A leader must have every committed entry."
        ),
    }
}

/// The headline that says whose vote a candidate counts.
pub(super) fn counts(s: ServerId, from: ServerId, pre_vote: bool) -> String {
    match (from == s, pre_vote) {
        (true, false) => tr!("{s} counts its own vote"),
        (true, true) => tr!("{s} counts its own pre-vote"),
        (false, false) => tr!("{s} counts {from}'s vote"),
        (false, true) => tr!("{s} counts {from}'s pre-vote"),
    }
}

/// Says how many votes a candidate has, or would have in a pre-vote. In a joint configuration, the numbers refer to the old or
/// the new voters, whichever are further from a majority.
pub(super) fn votes_of(votes: u32, needed: u32, joint: bool, pre_vote: bool) -> String {
    let of = if needed == 1 { tr!("the 1 vote") } else { tr!("the {needed} votes") };
    let count = match (votes < needed, joint) {
        (false, true) => tr!("a majority of both the old and the new configuration"),
        (false, false) if votes == 1 => tr!("1 vote, a majority"),
        (false, false) => tr!("{votes} votes, a majority"),
        (true, true) => tr!("{votes} of {of} it needs in the configuration further from a majority"),
        (true, false) => tr!("{votes} of {of} it needs"),
    };
    if pre_vote { tr!("It would have {count}.") } else { tr!("It has {count}.") }
}
