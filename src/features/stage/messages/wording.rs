//! The label of each message in the picture, in everyday words. The message's name and fields from the Raft paper appear on its detail card
//! instead.

use player::names::{Names, is_refused};
use raft::{AppendEntries, AppendOutcome, Body, Command, Entry, InstallOutcome, Message, Term, VotePurpose};
use sim::{Answer, Ask, Operation, Packet};

use crate::features::prelude::*;
use crate::features::stage::label::Tone;

/// The purpose of a message, which determines how it is drawn.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    Request,
    Heartbeat,
    Entry,
    Yes,
    No,
}

impl Kind {
    pub(crate) fn tone(self) -> Tone {
        match self {
            Kind::Request | Kind::Heartbeat | Kind::Entry => Tone::Neutral,
            Kind::Yes => Tone::Yes,
            Kind::No => Tone::No,
        }
    }
}

/// What a message says.
pub(crate) struct Wording {
    pub(crate) words: String,
    pub(crate) kind: Kind,
    /// A shorter text, for a link that has no room for `words`.
    pub(crate) short: Option<String>,
    /// The text and the term of the log entry that the message carries. If this is set, the message is drawn like that entry's cell in the
    /// log.
    pub(crate) entry: Option<(String, Term)>,
}

pub(crate) fn of(packet: &Packet, run: &Experiment, is_plain: bool) -> Wording {
    let (world, names) = (run.world(), Names(run.scenario()));

    let message = match packet {
        Packet::Raft(message) => message,
        Packet::Request { ask: Ask::Operation(operation), .. } => {
            let short = match *operation {
                Operation::Get { key } => names.value(key, 0).map(|value| value + "?"),
                _ => names.written(*operation),
            };
            return Wording {
                short: Some(short.unwrap_or_else(|| text::operation(*operation))),
                ..asks(names.request(*operation).unwrap_or_else(|| asked(*operation)))
            };
        }
        Packet::Request { ask: Ask::Session, .. } => return asks(tr!("New session")),
        Packet::Answer { answer, .. } => {
            let asked = packet.client().and_then(|client| run.operations().latest(client));
            return of_answer(*answer, asked.map(|asked| asked.operation), run);
        }
    };
    match &message.body {
        Body::RequestVote(request) if request.purpose == VotePurpose::PreVote => asks(tr!("Would you vote?")),
        Body::RequestVote(_) => Wording { short: Some(tr!("Vote?")), ..asks(tr!("Vote for me?")) },
        // Some languages translate these votes differently from the *Yes* and *No* that answer a question, so they need their own
        // translation keys.
        Body::RequestVoteReply(reply) if reply.vote_granted => answers(true, text::capitalize(&tr!("yes"))),
        Body::RequestVoteReply(_) => answers(false, text::capitalize(&tr!("no"))),
        Body::AppendEntries(request) if request.entries.is_empty() => {
            let words = if names.are_given() { tr!("Still here") } else { tr!("Heartbeat") };
            Wording { kind: Kind::Heartbeat, ..asks(words) }
        }
        Body::AppendEntries(request) => Wording {
            kind: Kind::Entry,
            entry: cell(request, names, is_plain),
            ..asks(entries(request, names, is_plain))
        },
        Body::AppendEntriesReply(reply) => match reply.outcome {
            AppendOutcome::Matches { match_index } if is_news(message, match_index, world) => {
                answers(true, tr!("Stored"))
            }
            AppendOutcome::Matches { .. } => answers(true, tr!("OK")),
            AppendOutcome::Mismatch { prev_log_index: index, conflict_term, .. }
                if run.scenario().lines.is_empty() =>
            {
                let words = if conflict_term.is_none() {
                    tr!("No entry {index}")
                } else {
                    tr!("Entry {index} differs")
                };
                Wording { short: Some(tr!("No match")), ..answers(false, words) }
            }
            AppendOutcome::Mismatch { .. } => answers(false, tr!("No match")),
            AppendOutcome::StaleTerm => answers(false, tr!("Old term")),
        },
        Body::InstallSnapshot(_) => asks(tr!("Snapshot")),
        Body::InstallSnapshotReply(reply) => match reply.outcome {
            InstallOutcome::Wants { .. } => answers(true, tr!("Send more")),
            InstallOutcome::Covers { .. } => answers(true, tr!("Stored")),
            InstallOutcome::StaleTerm => answers(false, tr!("Old term")),
        },
        Body::TimeoutNow => asks(tr!("Take over")),
    }
}

fn asks(words: String) -> Wording {
    Wording { words, kind: Kind::Request, short: None, entry: None }
}

fn answers(agrees: bool, words: String) -> Wording {
    Wording { kind: if agrees { Kind::Yes } else { Kind::No }, ..asks(words) }
}

/// The answer to a client's operation. It carries the value that was read or written.
pub(crate) fn of_answer(answer: Answer, operation: Option<Operation>, run: &Experiment) -> Wording {
    let names = Names(run.scenario());
    match (answer, operation) {
        (Answer::Done { .. }, Some(operation)) if is_refused(operation, answer) => {
            answers(false, text::capitalize(&tr!("no")))
        }
        (Answer::Done { .. }, _) if names.are_given() => {
            answers(true, names.answer(answer).unwrap_or_else(|| tr!("Done")))
        }
        (Answer::Done { .. }, Some(Operation::Set { key, value } | Operation::Swap { key, value, .. }))
        | (Answer::Done { value: Some(value) }, Some(Operation::Get { key } | Operation::Add { key, .. })) => {
            answers(true, format!("{key} = {value}"))
        }
        (Answer::Done { value: None }, Some(Operation::Get { .. })) => answers(true, tr!("no value")),
        _ if answer.took_effect() => answers(true, tr!("Done")),
        (Answer::NotLeader { leader: Some(leader) }, _) => answers(false, tr!("Ask {leader}")),
        _ => answers(false, text::capitalize(&text::message(experiment::What::Answer(answer)))),
    }
}

/// What a client asks for.
pub(crate) fn asked(operation: Operation) -> String {
    match operation {
        Operation::Set { key, value } => tr!("Set {key} to {value}"),
        Operation::Get { key } => tr!("What is {key}?"),
        operation => text::operation(operation),
    }
}

/// The text and the term for drawing an AppendEntries request as a log cell. If the request has several entries, the text gives their
/// number. For beginners (`is_plain`), the text describes the last entry instead.
fn cell(request: &AppendEntries, names: Names<'_>, is_plain: bool) -> Option<(String, Term)> {
    let Entry { index, term, command } = request.entries.last()?;
    let label = match command {
        _ if 1 < request.entries.len() && !is_plain => text::entries(request.entries.len() as u64),
        _ if let Some(words) = names.entry(command) => words,
        Command::Client(_) if !World::is_filler(command) => text::entry_label(command),
        _ if is_plain => tr!("Store this"),
        _ => tr!("entry {index}"),
    };
    Some((label, *term))
}

fn entries(request: &AppendEntries, names: Names<'_>, is_plain: bool) -> String {
    let many = request.entries.len();
    let only = if many == 1 { request.entries.last() } else { None };
    if let Some(entry) = only
        && matches!(entry.command, Command::Client(_))
        && !World::is_filler(&entry.command)
    {
        tr!("Store {}", names.entry(&entry.command).unwrap_or_else(|| text::entry_label(&entry.command)))
    } else if is_plain {
        // Avoid the word "entry", because beginners haven't learned about log entries yet.
        tr!("Store this")
    } else if let Some(entry) = only {
        tr!("Store entry {}", entry.index)
    } else {
        tr!("Store {many} entries")
    }
}

/// Whether `reply` acknowledges entries that the leader has actually sent, as opposed to answering a heartbeat. A higher match index isn't
/// enough to tell the two apart. The reply to a new leader's heartbeat can raise the match index too, if the follower already has older
/// entries.
fn is_news(reply: &Message, matched: raft::LogIndex, world: &World) -> bool {
    let Some((host, (_, leader))) = world.host(reply.to).and_then(|host| Some((host, host.leading()?)))
    else {
        return false;
    };
    leader.followers().any(|(follower, progress)| {
        let was_sent = host.log().term_at(matched) == Some(host.term()) || progress.next_index <= matched;
        follower == reply.from && progress.match_index < matched && was_sent
    })
}

/// A text that spells out a heartbeat's consistency check (§5.3). Returns `None` unless the current step mentions the entry at the
/// heartbeat's `prev_log_index`.
pub(crate) fn check(packet: &Packet, entries: &[(ServerSet, u64)]) -> Option<String> {
    let Packet::Raft(Message { body: Body::AppendEntries(request), .. }) = packet else { return None };
    let (index, term) = (request.prev_log_index, request.prev_log_term);
    let is_named = request.entries.is_empty() && entries.iter().any(|(_, named)| *named == index.0);
    is_named.then(|| tr!("My entry {index} is from term {term}"))
}
