//! Text about mistakes in a trace: what the server did, and what Raft does in the same state.

use raft::{LogIndex, Refusal, ServerId};
use sim::{Excuse, Mistake};

use super::words::{list, range};
use super::{Sentence, Source, Weight};

/// The sentence for a server's mistake in a replayed trace.
#[must_use]
pub fn narrate_mistake(server: ServerId, mistake: Mistake) -> Sentence {
    let (headline, detail) = text(server, mistake);
    let rule = mistake.rule();
    Sentence {
        headline,
        detail,
        source: Some(Source { section: rule.section(), rule: rule.name() }),
        server: Some(server),
        term: None,
        weight: Weight::Broken,
        predictions: Vec::new(),
    }
}

/// What would excuse a suspicious decision, and what to log to settle it. `line` names a line of the log, as in *line 6*.
#[must_use]
pub fn narrate_excuse(excuse: Excuse, line: impl Fn(u32) -> String) -> (String, &'static str) {
    const ALL: &str = "To settle it, log every request and every reply from term 0 on, with “number” and the whole state (docs/trace.md).";
    const REPLIES: &str = "To settle it, save before you log, and let callers log each reply that they handle, with “event”, “args”, “reply” and “from” (docs/trace.md).";
    match excuse {
        Excuse::UnsentReply { line: number } => {
            (format!("unless the reply in {} never left", line(number)), REPLIES)
        }
        Excuse::UnsavedState { line: number } => {
            (format!("unless it crashed before it saved or sent what {} shows", line(number)), ALL)
        }
        Excuse::MissingEvent { server, since } => {
            (format!("unless an event of {server} is missing after {}", line(since)), ALL)
        }
        Excuse::MissingSupport => (
            "unless more servers agreed than the lines show, or the cluster has other members".to_owned(),
            ALL,
        ),
    }
}

fn text(s: ServerId, mistake: Mistake) -> (String, String) {
    match mistake {
        Mistake::GrantedVote { candidate, term, because } => {
            (format!("{s} votes for {candidate} in term {term}, which Raft forbids"), granted(candidate, because))
        }
        Mistake::RefusedVote { candidate, term } => (
            format!("{s} refuses to vote for {candidate} in term {term}, but should"),
            format!("It has not voted for another server in this term, and {candidate}'s log is at least as up-to-date as its own."),
        ),
        Mistake::RefusedVoteAgain { candidate, term } => (
            format!("{s} has voted for {candidate} in term {term}, but refuses when it is asked again"),
            "A server grants its vote if votedFor is null or already this candidate. This does no harm, because the second request could have been lost.".to_owned(),
        ),
        Mistake::RecordedRefusedVote { candidate, term, because } => (
            format!("{s} refuses {candidate} in term {term}, but records a vote for it"),
            granted(candidate, because),
        ),
        Mistake::ChangedLogOnRefusal { leader, from } => (
            format!("{s} refuses entries from {leader}, but changes its log from entry {from} on"),
            "A server that refuses stores nothing, and deletes only entries that conflict with the leader's.".to_owned(),
        ),
        Mistake::ChangedVote { term, old, new: None } => (
            format!("{s} forgets its vote in term {term}"),
            format!("It voted for {old}. That vote counts until the term ends, so it must not vote again."),
        ),
        Mistake::ChangedVote { term, old, new: Some(new) } => (
            format!("{s} votes for {new} in term {term}, but already voted for {old}"),
            "A server has one vote in each term. With two, a term could get two leaders.".to_owned(),
        ),
        Mistake::IgnoredTerm { own, seen } => (
            format!("{s} stays in term {own}, but has seen term {seen}"),
            "A message with a higher term makes every server enter that term as a follower.".to_owned(),
        ),
        Mistake::IgnoredReply { from, own, seen } => (
            format!("{s} stays in term {own}, but {from}'s reply has term {seen}"),
            "A higher term makes every server enter that term as a follower, even if the reply is late. This does no harm, because the reply could have been lost.".to_owned(),
        ),
        Mistake::KeptTerm { term } => (
            format!("{s} starts an election, but stays in term {term}"),
            "Each election has a new term, so a candidate first raises its term by one.".to_owned(),
        ),
        Mistake::KeptVote { candidate, old, new } => (
            format!("{s} enters term {new}, but keeps its vote for {candidate} from term {old}"),
            "A vote counts for one term. A server that enters a new one has no vote yet, or it would refuse the candidates of that term.".to_owned(),
        ),
        Mistake::OtherCommand { index, term, other } => (
            if other == s {
                format!("{s} changes the command in entry {index} of term {term}")
            } else {
                format!("{s} and {other} have different commands in entry {index} of term {term}")
            },
            "Entries with the same index and term must have the same command (Log Matching). Check that the leader sends exactly the entries after prevLogIndex, and that each server stores them at their index.".to_owned(),
        ),
        Mistake::TermWentBack { old, new } => {
            (format!("{s} goes back from term {old} to term {new}"), "Terms only increase.".to_owned())
        }
        Mistake::LedWithoutMajority { term, voters, needed } => (
            format!("{s} becomes leader of term {term} without a majority"),
            match voters.len() {
                0 => format!("It needs {needed} votes. The trace shows none."),
                votes => format!("It has {votes} of the {needed} votes that it needs: {}.", list(voters)),
            },
        ),
        Mistake::StayedCandidate { leader, term } => (
            format!("{s} stays a candidate, but {leader} leads term {term}"),
            "A candidate that hears from the leader of its term becomes a follower.".to_owned(),
        ),
        Mistake::ObeyedStaleLeader { leader, leader_term, term } => (
            format!("{s} accepts entries from {leader}, a deposed leader"),
            format!("{leader}'s message is from term {leader_term}, but {s} is in term {term}."),
        ),
        Mistake::SkippedCheck { leader, prev_log_index, prev_log_term, own_term } => (
            format!("{s} accepts entries from {leader} that don't fit its log"),
            format!(
                "They follow entry {prev_log_index} of term {prev_log_term}, but {s} {}. It must refuse, so that {leader} sends earlier entries first.",
                own_term.map_or("has no such entry".to_owned(), |term| format!("has an entry of term {term} there")),
            ),
        ),
        Mistake::RefusedEntries { leader, last } => (
            format!("{s} refuses entries from {leader} that fit its log"),
            format!("With them, its log would match {leader}'s up to entry {last}."),
        ),
        Mistake::DeletedEntries { from, last } => (
            format!("{s} deletes {}, but nothing conflicts", range(from, last)),
            "A late message can contain fewer entries than the server has. It may already have confirmed the others, so it deletes only entries that conflict with the leader's.".to_owned(),
        ),
        Mistake::KeptConflict { index, own_term, leader_term } => (
            format!("{s} keeps entry {index}, which conflicts with the leader's log"),
            leader_term.map_or_else(
                || format!("An earlier entry conflicts, so this one, from term {own_term}, must go, too."),
                |term| format!("Its entry is from term {own_term}, and the leader's is from term {term}."),
            ),
        ),
        Mistake::LostNewEntries { from, last } => (
            format!("{s} accepts {}, but does not store {}", range(from, last), them(from, last)),
            "The leader counts on every server that says that it has an entry.".to_owned(),
        ),
        Mistake::RewroteOwnLog { from, last } => (
            format!("{s} leads, but changes {} of its own log", range(from, last)),
            "A leader only appends to its log.".to_owned(),
        ),
        Mistake::CommittedWithoutMajority { index, holders, needed } => (
            format!("{s} commits entry {index} without a majority"),
            format!(
                "As far as it knows, the entry is stored on {}: {} of the {needed} servers that it needs.",
                list(holders),
                holders.len()
            ),
        ),
        Mistake::CommittedOldTerm { index, entry_term, term } => (
            format!("{s} commits entry {index} of an earlier term"),
            format!(
                "The entry is of term {entry_term}, and {s} leads term {term}. Copies on a majority are not enough: another leader can replace such an entry (Figure 8). {s} must first commit an entry of its own term."
            ),
        ),
        Mistake::CommittedTooMuch { index, allowed } => (
            format!("{s} commits up to entry {index}, but only {allowed} is safe"),
            "The leader has confirmed only entries up to there: the rest of the log may differ from its own.".to_owned(),
        ),
        Mistake::ForgotTerm { old, new } => {
            (format!("{s} restarts in term {new}, but was in term {old}"), on_disk("term"))
        }
        Mistake::ForgotVote { term, candidate } => (
            format!("{s} restarts without its vote for {candidate} in term {term}"),
            on_disk("vote"),
        ),
        Mistake::ForgotEntries { from, last } => {
            (format!("{s} restarts without {}", range(from, last)), on_disk("log"))
        }
    }
}

fn granted(candidate: ServerId, because: Refusal) -> String {
    match because {
        Refusal::StaleTerm { current } => format!("It is already in term {current}."),
        Refusal::AlreadyVoted { candidate } => format!("It already voted for {candidate} in this term."),
        Refusal::LogBehind { own_index, own_term, their_index, their_term } => format!(
            "Its own log is more up-to-date: its last entry has index {own_index} and term {own_term}, {candidate}'s has index {their_index} and term {their_term}. {candidate} could lack committed entries."
        ),
    }
}

fn on_disk(what: &str) -> String {
    format!("Other servers rely on it, so its {what} must survive a restart.")
}

fn them(from: LogIndex, last: LogIndex) -> &'static str {
    if from == last { "it" } else { "them" }
}
