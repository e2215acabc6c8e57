//! Text about elections: why one starts, and why a server grants or refuses a vote.

use raft::{ElectionCause, LogIndex, Refusal, ServerId, Term};

use super::words::{list, millis};

/// What a starting server finds on its disk.
pub(super) fn disk(term: Term, voted_for: Option<ServerId>, last_index: LogIndex) -> String {
    if (term, voted_for, last_index) == (Term::ZERO, None, LogIndex::ZERO) {
        return "Its disk is empty.".to_owned();
    }
    let vote = voted_for.map_or("no vote".to_owned(), |candidate| format!("a vote for {candidate}"));
    let log = match last_index {
        LogIndex::ZERO => "no entries".to_owned(),
        last_index => format!("the log up to entry {last_index}"),
    };
    format!("Its disk holds this term, {vote}, and {log}.")
}

/// Why a server starts an election.
pub(super) fn why(cause: ElectionCause) -> String {
    match cause {
        ElectionCause::NoLeader { timeout } => {
            format!(
                "For {}, its election timeout, it did not hear from a leader or vote for another server.",
                millis(timeout)
            )
        }
        ElectionCause::NoWinner { timeout } => {
            format!(
                "For {}, its election timeout, it neither won nor heard from a winner, so it tries again.",
                millis(timeout)
            )
        }
        ElectionCause::WouldBeElected { by } => format!("Enough servers would vote for it: {}.", list(by)),
        ElectionCause::Transfer { from } => format!("{from}, the leader, told it to take over."),
        ElectionCause::MadeToTimeOut => "Its election timer was made to expire.".to_owned(),
        ElectionCause::Asked => "It was told to, without waiting for its election timer.".to_owned(),
    }
}

/// The term that the server is in. A pre-vote is about the next term, which no server has entered yet.
pub(super) fn own_term(term: Term, pre_vote: bool) -> Term {
    if pre_vote { term.previous() } else { term }
}

pub(super) fn why_granted(candidate: ServerId, up_to_date: bool, pre_vote: bool) -> String {
    let (why, end) = if pre_vote {
        ("doesn't hear from a leader", " A pre-vote is not binding.")
    } else {
        ("has no record of another vote in this term", "")
    };
    if up_to_date {
        format!("It {why}, and {candidate}'s log is at least as up-to-date as its own.{end}")
    } else {
        format!("It {why}. {candidate}'s log is less up-to-date than its own, but it ignores that.{end}")
    }
}

/// Why a server ignores a candidate.
pub(super) fn why_ignored(s: ServerId, leader: Option<ServerId>) -> String {
    match leader {
        Some(leader) if leader == s => {
            "It is the leader, and as far as it knows, a majority follows it, so no election is needed.".to_owned()
        }
        Some(leader) => format!("It has heard from {leader}, its leader, and has not timed out since, so it sees no need for an election."),
        None => {
            "It started or heard from a leader less than an election timeout ago, so there may be no need for an election."
                .to_owned()
        }
    }
}

pub(super) fn why_refused(s: ServerId, candidate: ServerId, because: Refusal, pre_vote: bool) -> String {
    match because {
        Refusal::StaleTerm { current } if pre_vote => {
            format!("It is already in term {current}, and can only agree to a later term.")
        }
        Refusal::StaleTerm { current } => format!("{s} is already in term {current}."),
        Refusal::AlreadyVoted { candidate } if candidate == s => {
            "It already voted for itself in this term.".to_owned()
        }
        Refusal::AlreadyVoted { candidate } => format!("It already voted for {candidate} in this term."),
        Refusal::LogBehind { own_index, own_term, their_index, their_term } if own_term == their_term => {
            format!(
                "Both logs end in term {own_term}, but its own is longer: it ends at entry {own_index}, {candidate}'s at entry {their_index}. A leader must have every committed entry."
            )
        }
        Refusal::LogBehind { own_index, own_term, their_index, their_term } if own_term < their_term => {
            format!(
                "Its own log is longer: it ends at entry {own_index}, {candidate}'s at entry {their_index}. {candidate}'s last entry is newer (term {their_term}, not {own_term}), but it ignores that."
            )
        }
        Refusal::LogBehind { own_index, own_term, their_index, their_term } => format!(
            "Its last entry (index {own_index}, term {own_term}) is newer than {candidate}'s (index {their_index}, term {their_term}). A leader must have every committed entry."
        ),
    }
}

/// Whose vote a candidate counts.
pub(super) fn counts(s: ServerId, from: ServerId, pre_vote: bool) -> String {
    match (from == s, pre_vote) {
        (true, false) => format!("{s} counts its own vote"),
        (true, true) => format!("{s} counts its own pre-vote"),
        (false, false) => format!("{s} counts {from}'s vote"),
        (false, true) => format!("{s} counts {from}'s pre-vote"),
    }
}

/// How many votes a candidate has, or would have. In a joint configuration, the half that is further from
/// its majority decides.
pub(super) fn votes_of(votes: u32, needed: u32, joint: bool, has: &str) -> String {
    let of = if needed == 1 { "the 1 vote".to_owned() } else { format!("the {needed} votes") };
    match (votes < needed, joint) {
        (false, true) => format!("It {has} a majority of both the old and the new configuration."),
        (false, false) if votes == 1 => format!("It {has} 1 vote, a majority."),
        (false, false) => format!("It {has} {votes} votes, a majority."),
        (true, true) => {
            format!("It {has} {votes} of {of} it needs in the configuration further from a majority.")
        }
        (true, false) => format!("It {has} {votes} of {of} it needs."),
    }
}
