//! The numbers behind a decision, without a sentence around them.

use language::tr;
use raft::{ElectionCause, LogIndex, Membership, Reason, Refusal, Rule, ServerId, ServerSet, Term};
use scenario::entry_range;

use crate::text;

/// What a server compared when it decided by a rule, and the result, each on a line. Empty if the rule says it all.
pub(super) fn numbers(s: ServerId, rule: Rule, reason: &Reason) -> String {
    match *reason {
        Reason::HigherTerm { from, old, new } => lines(&[term_of(from, new), term_of(s, old)]),
        Reason::Applied { index, .. }
        | Reason::AppendedCommand { index, .. }
        | Reason::AppendedNoop { index, .. } => tr!("entry {index}"),
        Reason::Started { term, .. } => tr!("term on disk: {term}"),
        Reason::IgnoredStaleReply { from, term } => tr!("{from}’s answer: term {term}"),

        Reason::StartedElection { term, .. } if rule == Rule::Candidates1 => tr!("term {term}"),
        Reason::StartedElection { cause, .. } | Reason::StartedPreVote { cause, .. } => match cause {
            ElectionCause::NoLeader { timeout } | ElectionCause::NoWinner { timeout } => {
                tr!("waited {}", text::millis(timeout))
            }
            ElectionCause::WouldBeElected { by } => tr!("would vote for it: {}", text::servers(by)),
            ElectionCause::Transfer { from } => tr!("asked by {from}"),
            ElectionCause::MadeToTimeOut | ElectionCause::Asked => String::new(),
        },
        Reason::GrantedVote { candidate, up_to_date, .. } => {
            let log = if up_to_date {
                tr!("{candidate}’s log: up-to-date")
            } else {
                tr!("{candidate}’s log: behind")
            };
            lines(&[log, tr!("→ granted")])
        }
        Reason::RefusedVote { candidate, term, because, .. } => match because {
            Refusal::StaleTerm { current } => refused(&[term_of(candidate, term), term_of(s, current)]),
            Refusal::AlreadyVoted { candidate } => refused(&[tr!("{s}’s vote: {candidate}")]),
            Refusal::LogBehind { own_index, own_term, their_index, their_term } => {
                refused(&[last_entry(candidate, their_index, their_term), last_entry(s, own_index, own_term)])
            }
        },
        Reason::CountedVote { from, votes, needed, .. } => {
            lines(&[tr!("{from}: yes"), tr!("{votes} of {needed} needed")])
        }
        Reason::WasRefusedVote { from, .. } => tr!("{from}: no"),
        Reason::BecameLeader { term, voters, membership, .. } => {
            lines(&[share(voters, membership), tr!("→ leader of term {term}")])
        }
        Reason::FollowsLeader { leader, term, .. } => tr!("{leader} leads term {term}"),
        Reason::HeardRivalLeader { rival, term } => tr!("{rival} claims term {term}, too"),
        Reason::IgnoredCandidate { candidate, term, .. } => tr!("{candidate}, term {term}: ignored"),

        Reason::SentHeartbeat { to } => tr!("to {to}"),
        Reason::SentEntries { to, first, last } if first == last => tr!("entry {first} to {to}"),
        Reason::SentEntries { to, first, last } => tr!("entries {first}–{last} to {to}"),
        Reason::FollowerMatched { follower, match_index } => {
            tr!("{follower} matches up to {match_index}")
        }
        Reason::SteppedBack { follower, next_index } => {
            lines(&[tr!("{follower} refused"), format!("→ nextIndex {next_index}")])
        }
        Reason::RefusedStaleLeader { leader, leader_term, term, .. } => {
            refused(&[term_of(leader, leader_term), term_of(s, term)])
        }
        Reason::RefusedMismatch { leader, prev_log_index, prev_log_term, own_term } => {
            let own = own_term.map_or(tr!("none"), |term| tr!("term {term}"));
            refused(&[tr!("{leader}’s entry {prev_log_index}: term {prev_log_term}"), tr!("{s}’s: {own}")])
        }
        Reason::DeletedConflict { from, own_term, leader_term, last } => lines(&[
            tr!("entry {from}: term {own_term}, the leader’s {leader_term}"),
            tr!("→ deleted {}", entry_range(from, last)),
        ]),
        Reason::AppendedEntries { first, last, .. } => entry_range(first, last),
        Reason::MatchedLeader { match_index, .. } => tr!("nothing new after {match_index}"),
        Reason::LearnedCommit { commit_index, leader_commit, last_new } => lines(&[
            format!("leaderCommit: {leader_commit}"),
            tr!("last new entry: {last_new}"),
            format!("→ commitIndex {commit_index}"),
        ]),

        Reason::Committed { index, entry_term, term, holders, membership, .. } => lines(&[
            share(holders, membership),
            tr!("entry’s term: {entry_term}, mine: {term}"),
            format!("→ commitIndex {index}"),
        ]),
        Reason::WithheldCommit { index, entry_term, term, holders, membership, .. } => lines(&[
            share(holders, membership),
            tr!("entry {index}’s term: {entry_term}, mine: {term}"),
            tr!("→ not yet"),
        ]),

        Reason::TookSnapshot { index, .. } | Reason::InstalledSnapshot { index, .. } => {
            tr!("up to entry {index}")
        }
        Reason::SentSnapshot { to, index, .. } => tr!("up to entry {index}, to {to}"),
        Reason::IgnoredOldSnapshot { index, commit_index, .. } => {
            lines(&[tr!("snapshot: {index}"), format!("commitIndex: {commit_index}")])
        }
        // The sentence in the list of reasons says more than a number could.
        _ => String::new(),
    }
}

fn lines(parts: &[String]) -> String {
    parts.join("\n")
}

fn refused(compared: &[String]) -> String {
    lines(&[lines(compared), tr!("→ refused")])
}

fn term_of(server: ServerId, term: Term) -> String {
    tr!("{server}’s term: {term}")
}

fn last_entry(server: ServerId, index: LogIndex, term: Term) -> String {
    tr!("{server}’s last entry: {index}, term {term}")
}

/// A share of the voters: *S1, S2 and S4: 3 of 5*. A joint configuration counts its old and new voters separately (§6).
fn share(servers: ServerSet, membership: Membership) -> String {
    let of = |half: ServerSet| tr!("{} of {}", servers.intersection(half).len(), half.len());
    let new = of(membership.voters);
    let count = if membership.is_joint() { tr!("{} old, {new} new", of(membership.outgoing)) } else { new };
    tr!("{}: {count}", text::servers(servers))
}
