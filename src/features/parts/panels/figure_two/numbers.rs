//! The numbers behind a decision, without a sentence around them.

use raft::{ElectionCause, LogIndex, Membership, Reason, Refusal, Rule, ServerId, ServerSet};

use crate::text;

/// What a server compared when it decided by a rule, and the result, each on a line. Empty if the rule says it all.
pub(super) fn numbers(s: ServerId, rule: Rule, reason: &Reason) -> String {
    match *reason {
        Reason::HigherTerm { from, old, new } => format!("{from}’s term: {new}\n{s}’s term: {old}"),
        Reason::Applied { index, .. }
        | Reason::AppendedCommand { index, .. }
        | Reason::AppendedNoop { index, .. } => format!("entry {index}"),
        Reason::Started { term, .. } => format!("term on disk: {term}"),
        Reason::IgnoredStaleReply { from, term } => format!("{from}’s answer: term {term}"),

        Reason::StartedElection { term, .. } if rule == Rule::Candidates1 => format!("term {term}"),
        Reason::StartedElection { cause, .. } | Reason::StartedPreVote { cause, .. } => match cause {
            ElectionCause::NoLeader { timeout } | ElectionCause::NoWinner { timeout } => {
                format!("waited {}", text::millis(timeout))
            }
            ElectionCause::WouldBeElected { by } => {
                format!("would vote for it: {}", language::in_english(|| text::servers(by)))
            }
            ElectionCause::Transfer { from } => format!("asked by {from}"),
            ElectionCause::MadeToTimeOut | ElectionCause::Asked => String::new(),
        },
        Reason::GrantedVote { candidate, up_to_date, .. } => {
            let log = if up_to_date { "up-to-date" } else { "behind" };
            format!("{candidate}’s log: {log}\n→ granted")
        }
        Reason::RefusedVote { candidate, term, because, .. } => match because {
            Refusal::StaleTerm { current } => {
                format!("{candidate}’s term: {term}\n{s}’s term: {current}\n→ refused")
            }
            Refusal::AlreadyVoted { candidate } => format!("{s}’s vote: {candidate}\n→ refused"),
            Refusal::LogBehind { own_index, own_term, their_index, their_term } => format!(
                "{candidate}’s last entry: {their_index}, term {their_term}\n\
                 {s}’s last entry: {own_index}, term {own_term}\n→ refused"
            ),
        },
        Reason::CountedVote { from, votes, needed, .. } => format!("{from}: yes\n{votes} of {needed} needed"),
        Reason::WasRefusedVote { from, .. } => format!("{from}: no"),
        Reason::BecameLeader { term, voters, membership, .. } => {
            format!("{}\n→ leader of term {term}", share(voters, membership))
        }
        Reason::FollowsLeader { leader, term, .. } => format!("{leader} leads term {term}"),
        Reason::HeardRivalLeader { rival, term } => format!("{rival} claims term {term}, too"),
        Reason::IgnoredCandidate { candidate, term, .. } => format!("{candidate}, term {term}: ignored"),

        Reason::SentHeartbeat { to } => format!("to {to}"),
        Reason::SentEntries { to, first, last } => format!("{} to {to}", entries(first, last)),
        Reason::FollowerMatched { follower, match_index } => {
            format!("{follower} matches up to {match_index}")
        }
        Reason::SteppedBack { follower, next_index } => {
            format!("{follower} refused\n→ nextIndex {next_index}")
        }
        Reason::RefusedStaleLeader { leader, leader_term, term } => {
            format!("{leader}’s term: {leader_term}\n{s}’s term: {term}\n→ refused")
        }
        Reason::RefusedMismatch { leader, prev_log_index, prev_log_term, own_term } => {
            let own = own_term.map_or("none".to_owned(), |term| format!("term {term}"));
            format!("{leader}’s entry {prev_log_index}: term {prev_log_term}\n{s}’s: {own}\n→ refused")
        }
        Reason::DeletedConflict { from, own_term, leader_term, last } => format!(
            "entry {from}: term {own_term}, the leader’s {leader_term}\n→ deleted {}",
            entries(from, last)
        ),
        Reason::AppendedEntries { first, last, .. } => entries(first, last),
        Reason::MatchedLeader { match_index, .. } => format!("nothing new after {match_index}"),
        Reason::LearnedCommit { commit_index, leader_commit, last_new } => {
            format!("leaderCommit: {leader_commit}\nlast new entry: {last_new}\n→ commitIndex {commit_index}")
        }

        Reason::Committed { index, entry_term, term, holders, membership, .. } => {
            let holders = share(holders, membership);
            format!("{holders}\nentry’s term: {entry_term}, mine: {term}\n→ commitIndex {index}")
        }
        Reason::WithheldCommit { index, entry_term, term, holders, membership, .. } => {
            let holders = share(holders, membership);
            format!("{holders}\nentry {index}’s term: {entry_term}, mine: {term}\n→ not yet")
        }

        Reason::TookSnapshot { index, .. } | Reason::InstalledSnapshot { index, .. } => {
            format!("up to entry {index}")
        }
        Reason::SentSnapshot { to, index, .. } => format!("up to entry {index}, to {to}"),
        Reason::IgnoredOldSnapshot { index, commit_index, .. } => {
            format!("snapshot: {index}\ncommitIndex: {commit_index}")
        }
        // The sentence in the list of reasons says more than a number could.
        _ => String::new(),
    }
}

fn entries(first: LogIndex, last: LogIndex) -> String {
    if first == last { format!("entry {first}") } else { format!("entries {first}–{last}") }
}

/// A share of the voters: *S1, S2 and S4: 3 of 5*. A joint configuration counts its old and new voters separately (§6).
fn share(servers: ServerSet, membership: Membership) -> String {
    let of = |half: ServerSet| format!("{} of {}", servers.intersection(half).len(), half.len());
    let new = of(membership.voters);
    let count =
        if membership.is_joint() { format!("{} old, {new} new", of(membership.outgoing)) } else { new };
    format!("{}: {count}", language::in_english(|| text::servers(servers)))
}
