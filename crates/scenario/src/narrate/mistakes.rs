//! Text about mistakes in a trace (the log of another Raft implementation): what the server did, and what Raft does in the same
//! state.

use std::sync::OnceLock;

use language::tr;
use raft::{Refusal, ServerId};
use sim::Mistake;

use super::words::{list, range};
use super::{Sentence, Source, Weight};

/// A function that builds the headline and the detail for a mistake.
type Wording = fn(ServerId, Mistake) -> (String, String);

static LINKED: OnceLock<Wording> = OnceLock::new();

/// Registers the function that describes a server's mistakes. Mistakes only occur in a replayed trace (the log of another Raft
/// implementation). So with the Cargo feature `split`, the descriptions are only linked into the lazily loaded chunk that replays traces.
pub(crate) fn link_mistakes() {
    LINKED.get_or_init(|| text);
}

/// The sentence for a server's mistake in a replayed trace.
#[must_use]
pub fn narrate_mistake(server: ServerId, mistake: Mistake) -> Sentence {
    let wording = if cfg!(feature = "split") { LINKED.get().copied() } else { Some(text as Wording) };
    let rule = mistake.rule();
    let (headline, detail) =
        wording.map_or_else(|| (rule.name().to_owned(), String::new()), |text| text(server, mistake));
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

fn text(s: ServerId, mistake: Mistake) -> (String, String) {
    match mistake {
        Mistake::GrantedVote { candidate, term, because } => {
            (tr!("{s} votes for {candidate} in term {term}, which Raft forbids"), granted(candidate, because))
        }
        Mistake::RefusedVote { candidate, term } => (
            tr!("{s} refuses to vote for {candidate} in term {term}, but should"),
            tr!(
                "It has not voted for another server in this term, and {candidate}'s log is at least as up-to-date as its own."
            ),
        ),
        Mistake::RefusedVoteAgain { candidate, term } => (
            tr!("{s} voted for {candidate} in term {term}, but refuses when asked again"),
            tr!(
                "A server grants its vote if votedFor is null or already this candidate. This does no harm, because the second request could have been lost."
            ),
        ),
        Mistake::RecordedRefusedVote { candidate, term, because } => (
            tr!("{s} refuses {candidate} in term {term}, but records a vote for it"),
            granted(candidate, because),
        ),
        Mistake::ChangedLogOnRefusal { leader, from } => (
            tr!("{s} refuses entries from {leader}, but changes its log from entry {from} on"),
            tr!(
                "A server that refuses stores nothing, and deletes only entries that conflict with the leader's."
            ),
        ),
        Mistake::ChangedVote { term, old, new: None } => (
            tr!("{s} forgets its vote in term {term}"),
            tr!("It voted for {old}. That vote counts until the term ends, so it must not vote again."),
        ),
        Mistake::ChangedVote { term, old, new: Some(new) } => (
            tr!("{s} votes for {new} in term {term}, but already voted for {old}"),
            tr!("A server has one vote in each term. With two, a term could get two leaders."),
        ),
        Mistake::IgnoredTerm { own, seen } => (
            tr!("{s} stays in term {own}, but has seen term {seen}"),
            tr!("A message with a higher term makes every server enter that term as a follower."),
        ),
        Mistake::IgnoredReply { from, own, seen } => (
            tr!("{s} stays in term {own}, but {from}'s reply has term {seen}"),
            tr!(
                "A higher term makes every server enter that term as a follower, even if the reply is late. This does no harm, because the reply could have been lost."
            ),
        ),
        Mistake::KeptTerm { term } => (
            tr!("{s} starts an election, but stays in term {term}"),
            tr!("Each election has a new term, so a candidate first raises its term by one."),
        ),
        Mistake::KeptVote { candidate, old, new } => (
            tr!("{s} enters term {new}, but keeps its vote for {candidate} from term {old}"),
            tr!(
                "A vote is valid for one term. A server must clear its vote when it enters a new term, or it would refuse that term's candidates."
            ),
        ),
        Mistake::OtherCommand { index, term, other } => (
            if other == s {
                tr!("{s} changes the command in entry {index} of term {term}")
            } else {
                tr!("{s} and {other} have different commands in entry {index} of term {term}")
            },
            tr!(
                "Entries with the same index and term must have the same command (Log Matching). Check that the leader sends exactly the entries after prevLogIndex, and that each server stores them at their index."
            ),
        ),
        Mistake::TermWentBack { old, new } => {
            (tr!("{s} goes back from term {old} to term {new}"), tr!("Terms only increase."))
        }
        Mistake::LedWithoutMajority { term, voters, needed } => (
            tr!("{s} becomes leader of term {term} without a majority"),
            match voters.len() {
                0 => tr!("It needs {needed} votes. This run shows none."),
                votes if votes < needed => {
                    tr!("It has {votes} of the {needed} votes that it needs: {}.", list(voters))
                }
                _ => tr!("It has the votes of {}. {}", list(voters), who_counts()),
            },
        ),
        Mistake::StayedCandidate { leader, term } => (
            tr!("{s} stays a candidate, but {leader} leads term {term}"),
            tr!("A candidate that hears from the leader of its term becomes a follower."),
        ),
        Mistake::ObeyedStaleLeader { leader, leader_term, term } => (
            tr!("{s} accepts entries from {leader}, a deposed leader"),
            tr!("{leader}'s message is from term {leader_term}, but {s} is in term {term}."),
        ),
        Mistake::SkippedCheck { leader, prev_log_index, prev_log_term, own_term } => {
            (tr!("{s} accepts entries from {leader} that don't fit its log"), {
                let instead = match own_term {
                    Some(term) => tr!("{s} has an entry of term {term} there"),
                    None => tr!("{s} has no such entry"),
                };
                tr!(
                    "The entries come after entry {prev_log_index} of term {prev_log_term}, but {instead}. It must refuse, so that {leader} sends earlier entries first."
                )
            })
        }
        Mistake::RefusedEntries { leader, last } => (
            tr!("{s} refuses entries from {leader} that fit its log"),
            tr!("With them, its log would match {leader}'s up to entry {last}."),
        ),
        Mistake::DeletedEntries { from, last } => (
            tr!("{s} deletes {}, but nothing conflicts", range(from, last)),
            tr!(
                "A late message can contain fewer entries than the server has. It may already have confirmed the others, so it deletes only entries that conflict with the leader's."
            ),
        ),
        Mistake::KeptConflict { index, own_term, leader_term } => (
            tr!("{s} keeps entry {index}, which conflicts with the leader's log"),
            leader_term.map_or_else(
                || tr!("An earlier entry conflicts, so this one, from term {own_term}, must go, too."),
                |term| tr!("Its entry is from term {own_term}, and the leader's is from term {term}."),
            ),
        ),
        Mistake::KeptAfterSnapshot { index, term } => (
            tr!("{s} installs a snapshot, but keeps entries that conflict with it"),
            tr!(
                "Its log didn't have entry {index} of term {term}, where the snapshot ends, so the entire log must go (Figure 13)."
            ),
        ),
        Mistake::LostNewEntries { from, last } => (
            if from == last {
                tr!("{s} accepts entry {from}, but does not store it")
            } else {
                tr!("{s} accepts entries {from}–{last}, but does not store them")
            },
            tr!("The leader trusts every server that acknowledges an entry to have it."),
        ),
        Mistake::RewroteOwnLog { from, last } => (
            tr!("{s} leads, but changes {} of its own log", range(from, last)),
            tr!("A leader only appends to its log."),
        ),
        Mistake::CommittedWithoutMajority { index, holders, needed } => (
            tr!("{s} commits entry {index} without a majority"),
            if holders.len() < needed {
                tr!(
                    "As far as it knows, the entry is stored on {}, but it needs {needed} voters.",
                    list(holders)
                )
            } else {
                tr!("As far as it knows, the entry is stored on {}. {}", list(holders), who_counts())
            },
        ),
        Mistake::CommittedOldTerm { index, entry_term, term } => (
            tr!("{s} commits entry {index} of an earlier term"),
            tr!(
                "The entry is of term {entry_term}, and {s} leads term {term}. Copies on a majority are not enough: another leader can replace such an entry (Figure 8). {s} must first commit an entry of its own term."
            ),
        ),
        Mistake::CommittedTooMuch { index, allowed } => (
            tr!("{s} commits up to entry {index}, but only {allowed} is safe"),
            tr!(
                "The leader has confirmed the log only up to that entry. The rest may differ from the leader's log."
            ),
        ),
        Mistake::ForgotTerm { old, new } => (
            tr!("{s} restarts in term {new}, but was in term {old}"),
            tr!("Other servers rely on it, so its term must survive a restart."),
        ),
        Mistake::ForgotVote { term, candidate } => (
            tr!("{s} restarts without its vote for {candidate} in term {term}"),
            tr!("Other servers rely on it, so its vote must survive a restart."),
        ),
        Mistake::ForgotEntries { from, last } => (
            tr!("{s} restarts without {}", range(from, last)),
            tr!("Other servers rely on it, so its log must survive a restart."),
        ),
    }
}

/// Explains why a set of servers can be large enough and still not be a majority (§6).
fn who_counts() -> String {
    tr!("Only voters count, and a joint configuration needs a majority of both the old and the new voters.")
}

fn granted(candidate: ServerId, because: Refusal) -> String {
    match because {
        Refusal::StaleTerm { current } => tr!("It is already in term {current}."),
        Refusal::AlreadyVoted { candidate } => tr!("It already voted for {candidate} in this term."),
        Refusal::LogBehind { own_index, own_term, their_index, their_term } => tr!(
            "Its own log is more up-to-date: its last entry has index {own_index} and term {own_term}, {candidate}'s has index {their_index} and term {their_term}. {candidate} could lack committed entries."
        ),
    }
}
