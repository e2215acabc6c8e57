//! After a task, the reader can replay the same actions with a missing Raft rule switched on. This module explains the first decision that
//! differs in that replay. The usual event descriptions assume that the reader knows all of Raft. These explanations only use words that
//! the course has taught by the time it introduces the rule.

use language::{tr, translated};
use raft::{ElectionCause, Flaw, Flaws, LogIndex, ReadProof, Reason, ServerId};
use scenario::{Sentence, Weight, flaw_does, rule_broken_by};
use sim::{Host, Moment, World};

use super::TurningPoint;
use crate::explain::decision::{Comparison, Decision, Held, Ruling};
use crate::text;

/// Builds the `TurningPoint` (the first decision that differs in a replay) for one `reason` of a decision that a server has just made.
/// `world` is the replay's simulation, in which the deliberate bugs in `flaws` are switched off.
pub(super) fn of_decision(
    decision: &Decision,
    reason: Reason,
    world: &World,
    flaws: Flaws,
) -> Option<TurningPoint> {
    let server = decision.server;
    let host = world.host(server)?;
    let ruling = decision.rulings.iter().find(|ruling| ruling.reason == reason)?;
    let mut sentence = text::reason(server, reason);
    if let Some(words) = refusal(server, ruling).or_else(|| spoken(host, reason, flaws)) {
        (sentence.headline, sentence.detail) = words;
    }
    // If the decision is about one of the server's own entries, don't highlight the sender of the message.
    let sender = decision.sender().filter(|_| ruling.entry.is_none());
    Some(TurningPoint {
        moment: decision.moment,
        sentence,
        servers: sender.into_iter().chain([server]).collect(),
        entry: ruling.index(),
    })
}

/// Builds the `TurningPoint` (the first decision that differs in a replay) for a Raft rule that produces no `Reason`, such as a rule about
/// disk writes. At `moment`, the server `s` follows a rule that one of the deliberate bugs in `flaws` would break.
pub(super) fn of_rules(moment: Moment, s: ServerId, flaws: Flaws) -> TurningPoint {
    let rule = |flaw| {
        tr!("The rule: {}. Without it, {}.", translated(rule_broken_by(flaw)), translated(flaw_does(flaw)))
    };
    let only = flaws.iter().find(|flaw| Flaws::only(*flaw) == flaws);
    let (headline, detail) = only.and_then(|flaw| instead_of(flaw, s)).unwrap_or_else(|| {
        (tr!("{s} acts differently here"), flaws.iter().map(rule).collect::<Vec<_>>().join(language::gap()))
    });
    let sentence = Sentence {
        headline,
        detail,
        source: None,
        server: Some(s),
        term: None,
        weight: Weight::Decision,
        predictions: Vec::new(),
    };
    TurningPoint { moment, sentence, servers: [s].into_iter().collect(), entry: None }
}

/// A headline and an explanation of what a correct server does at the point where `flaw` first makes a difference.
fn instead_of(flaw: Flaw, s: ServerId) -> Option<(String, String)> {
    Some(match flaw {
        Flaw::VoteTwice => (
            tr!("{s} writes its vote to disk"),
            tr!("After a restart, it will still know that it has voted in this term."),
        ),
        Flaw::ForgetTerm => (
            tr!("{s} writes its term to disk"),
            tr!("After a restart, it will still know which leaders are out of date."),
        ),
        Flaw::ClearVoteOnHeartbeat => (
            tr!("{s} keeps its vote"),
            tr!("The term is still the same. A second vote could elect a second leader."),
        ),
        Flaw::TruncateOnStaleAppend => (
            tr!("{s} keeps its later entries"),
            tr!(
                "Nothing in this message conflicts with them, and the leader may be counting on these copies."
            ),
        ),
        Flaw::LeaderDropsUncommitted => (
            tr!("{s} keeps all its entries"),
            tr!("An earlier leader may have committed them without telling the others."),
        ),
        Flaw::CommitPastLastNewEntry => (
            tr!("{s} commits only what this message confirms"),
            tr!("Its later entries may differ from the leader's."),
        ),
        Flaw::TrustStaleAcknowledgement => (
            tr!("{s} ignores an answer from an earlier term"),
            tr!("The logs may have changed since then, so that answer proves nothing."),
        ),
        Flaw::AcknowledgeBeforeDurable => (
            tr!("{s} waits for its disk before it answers"),
            tr!("Others rely on the answer, and a crash would erase anything that is only in memory."),
        ),
        Flaw::LeaderCountsUnsyncedSelf => (
            tr!("{s} does not count its own copy yet"),
            tr!("That copy isn't on its disk, so a crash could still erase it."),
        ),
        Flaw::SnapshotForgetsSessions => (
            tr!("{s} saves the sessions in its snapshot"),
            tr!("A server that starts from this snapshot needs them to recognize a repeated request."),
        ),
        Flaw::ReuseSessionId => (
            tr!("{s} gives the session a new id"),
            tr!("This way, a late request from an old session can't be mistaken for a new one."),
        ),
        _ => return None,
    })
}

/// A headline that says what the server refuses, and an explanation of the check that failed.
fn refusal(s: ServerId, ruling: &Ruling) -> Option<(String, String)> {
    Some(match (ruling.reason, ruling.failed()?.comparison.clone()) {
        (Reason::RefusedVote { candidate, term, .. }, Comparison::Vote { own: Some(chosen), .. })
            if chosen != s =>
        {
            (
                tr!("{s} refuses to vote for {candidate}"),
                tr!("This time, {s} remembers that it has already voted for {chosen} in term {term}."),
            )
        }
        (Reason::RefusedVote { candidate, pre_vote: false, .. }, Comparison::LastEntries { own, .. }) => (
            tr!("{s} refuses to vote for {candidate}"),
            tr!(
                "{candidate}'s log is behind: it lacks {s}'s entry {}. As the leader, {candidate} could erase that entry.",
                own.index
            ),
        ),
        (
            Reason::RefusedStaleLeader { leader, .. },
            Comparison::Terms { theirs: leader_term, own: term, .. },
        ) => (
            tr!("{s} refuses to follow {leader}"),
            tr!(
                "{leader} was elected in term {leader_term}. But {s} remembers term {term}, so it knows that {leader} is out of date."
            ),
        ),
        (
            Reason::RefusedMismatch { leader, .. },
            Comparison::Entries { index, theirs: Held::Entry(term), own: Held::Entry(own), .. },
        ) => (
            tr!("{s} checks its log and says no to {leader}"),
            tr!(
                "{leader} asked, “Do you have entry {index} from term {term}?” But {s}'s entry {index} is from term {own}, so it is a different entry."
            ),
        ),
        // The text doesn't say how many servers have the entry. The picture shows all copies, but the leader only counts the copies that it
        // has heard about, so the two numbers could differ.
        (Reason::WithheldCommit { index, .. }, Comparison::EntryTerm { entry: entry_term, own: term }) => (
            tr!("{s} does not commit entry {index} yet"),
            tr!(
                "A majority has the entry, but it is from term {entry_term}, and {s} leads term {term}. For an older entry, a majority isn't enough."
            ),
        ),
        _ => return None,
    })
}

/// A headline and an explanation for a server's decision. Used if the function `refusal` has no text for the decision.
fn spoken(host: &Host, reason: Reason, flaws: Flaws) -> Option<(String, String)> {
    let s = host.id();
    Some(match reason {
        Reason::StartedElection { cause: ElectionCause::NoLeader { .. }, .. } => (
            tr!("{s} stops waiting and asks for votes"),
            tr!("It hasn't heard from a leader for too long, so it tries to become the leader itself."),
        ),
        Reason::GrantedVote { candidate, pre_vote: false, .. } => (
            tr!("{s} votes for {candidate}"),
            tr!(
                "This time, {candidate} asked while {s} was still waiting, so {s} hadn't used its vote on itself."
            ),
        ),
        Reason::AppendedCommand { index, .. }
            if flaws.iter().any(|flaw| flaw == Flaw::CommitWithoutQuorum) =>
        {
            (
                tr!("{s} does not commit entry {index} yet"),
                tr!("Only {s} has the entry, so it could still be lost. {s} waits until a majority has it."),
            )
        }
        Reason::SkippedDuplicate { serial, index, .. } if is_repeat(host, index) => (
            tr!("{s} skips entry {index}"),
            tr!(
                "It has the same serial number, #{serial}, as a request that {s} has already applied. So it is only a repeat."
            ),
        ),
        Reason::BeganRead { proof: ReadProof::Round(_), .. } => (
            tr!("{s} does not answer the read yet"),
            tr!(
                "There could be a newer leader with newer data. So {s} first asks a majority, “Am I still your leader?”"
            ),
        ),
        Reason::DelayedRead { .. } => (
            tr!("{s} does not answer the read yet"),
            tr!(
                "Until {s} commits an entry of its own term, it can't be sure which older entries are committed."
            ),
        ),
        Reason::AppendedNoop { term, .. } => (
            tr!("{s} adds an empty entry as soon as it wins"),
            tr!(
                "The entry is from {s}'s own term, term {term}. Once a majority has it, {s} knows that all earlier entries are committed, too."
            ),
        ),
        Reason::ChangedMembership { index, membership, .. } if membership.is_joint() => (
            tr!("{s} writes both the old and the new member list into entry {index}"),
            tr!("Now {s} needs a majority of each list, so the new servers alone can't decide anything."),
        ),
        _ => return None,
    })
}

/// Whether the client request in the entry at `index` is also in an earlier entry. A skipped entry isn't always such a repeat, because a
/// server also skips a request that a later request has overtaken.
fn is_repeat(host: &Host, index: LogIndex) -> bool {
    let command = host.log().entry(index).map(|entry| &entry.command);
    host.log().iter().any(|entry| entry.index < index && Some(&entry.command) == command)
}
