//! Proposes a caption for a step: first the actions since the previous step, then a description of what the step's picture shows.

use experiment::Feat;
use player::account::words::joined;
use player::servers::{is_any_cut, sides};
use sim::{Action, ClusterAction, EventKind, Interception, LinkAction, Operation, ServerAction, TimedAction};

use crate::features::prelude::*;

/// Something that happened between two steps. Consecutive items of the same kind are merged into one sentence.
#[derive(Clone, Debug)]
pub(super) enum Told {
    Crash(ServerSet),
    Restart(ServerSet),
    TimeOut(ServerSet),
    /// Links are cut in one direction.
    Cut {
        from: ServerSet,
        to: ServerSet,
    },
    Requests {
        operations: Vec<Operation>,
        via: Option<ServerId>,
    },
    Other(String),
}

impl Told {
    /// Describes the action that was just performed in `run`, for a caption. Returns `None` if the action needs no sentence of its own. An
    /// action needs none if the picture, or the sentence about the server's decision, explains it better. An action that is only a side
    /// effect of a button or a scenario statement needs none either.
    pub(super) fn of(timed: &TimedAction, run: &Experiment) -> Option<Told> {
        let only = |server| ServerSet::from_iter([server]);
        let sides = sides(run.world());
        let sentence = match timed.action {
            Action::Message(_, sim::MessageAction::Deliver)
            | Action::Cluster(ClusterAction::GiveUp(_))
            | Action::Server(_, ServerAction::SetState(_) | ServerAction::Campaign) => return None,
            Action::Message(..)
                if timed.was_wanted || run.chronicle().last_action() != Some(run.moment()) =>
            {
                return None;
            }
            Action::Message(..)
                if let Some(EventKind::Lost { packet, .. }) =
                    run.happened().last().map(|event| &event.kind) =>
            {
                tr!(
                    "A message from {} to {} is lost.",
                    text::endpoint(packet.from()),
                    text::endpoint(packet.to())
                )
            }
            Action::Cluster(ClusterAction::Intercept(_, Interception::Drop)) => {
                tr!("Some messages get lost.")
            }
            Action::Cluster(ClusterAction::Intercept(..)) => tr!("Some messages are held up."),
            Action::Cluster(ClusterAction::StopIntercepting(_)) => tr!("Messages get through again."),
            Action::Links(sim::Links { from, to, both_ways: false }, LinkAction::Cut)
                if from.len() == 1 && to.len() == 1 =>
            {
                return Some(Told::Cut { from, to });
            }
            Action::Links(_, LinkAction::SetLatency(span)) => {
                tr!("Some links now take {}.", text::millis(span.max))
            }
            Action::Server(server, ServerAction::WipeDisk) => {
                tr!("The disk of {server} is wiped. Raft relies on each server to keep its log and its vote.")
            }
            Action::Server(server, ServerAction::TimeOut) => return Some(Told::TimeOut(only(server))),
            Action::Server(server, ServerAction::Crash | ServerAction::CrashSynced) => {
                return Some(Told::Crash(only(server)));
            }
            Action::Server(server, ServerAction::Restart) => return Some(Told::Restart(only(server))),
            Action::Cluster(ClusterAction::Request { operation, via, .. }) => {
                let is_repeated = run
                    .chronicle()
                    .receipts()
                    .any(|receipt| receipt.asked == run.moment() && !receipt.entries.is_empty());
                if !is_repeated {
                    return Some(Told::Requests { operations: vec![operation], via });
                }
                tr!("The client got no answer, so it sends {} again.", name(operation))
            }
            Action::Cluster(ClusterAction::Partition(_)) if let [one, other] = sides[..] => {
                let smaller = if other.len() < one.len() { other } else { one };
                tr!("The network splits and cuts off {}.", text::servers(smaller))
            }
            Action::Cluster(ClusterAction::Partition(_)) if sides.len() > 2 => {
                tr!("The network splits into {} sides.", sides.len())
            }
            Action::Cluster(ClusterAction::ChangeMembership {
                change: raft::Change::Replace(voters),
                ..
            }) => {
                tr!("An operator wants {} as the new members.", text::servers(voters))
            }
            Action::Links(_, LinkAction::Heal) if !is_any_cut(run.world()) => tr!("The network heals."),
            _ => tr!("{}.", scenario::narrate(run.happened().first()?)?.headline),
        };
        Some(Told::Other(sentence))
    }

    fn words(&self) -> String {
        match self {
            Told::Crash(servers) if servers.len() == 1 => tr!("{} crashes.", text::servers(*servers)),
            Told::Crash(servers) => tr!("{} crash.", text::servers(*servers)),
            Told::Restart(servers) if servers.len() == 1 => tr!("{} restarts.", text::servers(*servers)),
            Told::Restart(servers) => tr!("{} restart.", text::servers(*servers)),
            Told::TimeOut(servers) if servers.len() == 1 => {
                tr!("{} is forced to time out.", text::servers(*servers))
            }
            Told::TimeOut(servers) => tr!("{} are forced to time out.", text::servers(*servers)),
            Told::Requests { operations, via } => {
                let what = match operations[..] {
                    [one] => name(one),
                    [one, other] => tr!("{} and {}", name(one), name(other)),
                    _ => tr!("{} requests", operations.len()),
                };
                match via {
                    Some(server) => tr!("A client sends {} to {server}.", what),
                    None => tr!("A client sends {}.", what),
                }
            }
            Told::Cut { from, to } => {
                tr!("Messages from {} no longer reach {}.", text::servers(*from), text::servers(*to))
            }
            Told::Other(sentence) => sentence.clone(),
        }
    }
}

/// Turns the items into sentences, in order. Consecutive items of the same kind are merged.
pub(super) fn sentences(happened: impl IntoIterator<Item = Told>) -> Vec<String> {
    let mut joined: Vec<Told> = Vec::new();
    for told in happened {
        match (joined.last_mut(), told) {
            (Some(Told::Crash(all)), Told::Crash(more))
            | (Some(Told::Restart(all)), Told::Restart(more))
            | (Some(Told::TimeOut(all)), Told::TimeOut(more)) => *all = all.union(more),
            (Some(Told::Requests { operations, via }), Told::Requests { operations: more, via: same })
                if *via == same =>
            {
                operations.extend(more)
            }
            (Some(Told::Cut { from, to }), Told::Cut { from: sender, to: receiver })
                if *from == sender || *to == receiver =>
            {
                *from = from.union(sender);
                *to = to.union(receiver);
            }
            (_, told) => joined.push(told),
        }
    }
    let mut sentences: Vec<String> = joined.iter().map(Told::words).collect();
    sentences.dedup();
    sentences
}

/// The maximum number of sentences in a proposed caption.
pub(super) const MAX_SENTENCES: usize = 3;

/// Builds a step's caption. It starts with what `happened` since the previous step, and continues with the most important sentences about
/// the `picture`. A sentence about the picture is skipped if the `previous` caption already contains it.
pub(super) fn caption(happened: &[String], picture: &[String], previous: &str) -> String {
    let is_new = |sentence: &&str| !sentences_in(previous).contains(sentence);
    let mut own: Vec<String> =
        picture.iter().flat_map(|text| sentences_in(text)).filter(is_new).map(str::to_owned).collect();
    own.truncate(MAX_SENTENCES - usize::from(!happened.is_empty()));
    let room = MAX_SENTENCES - own.len();
    let mut context: Vec<String> =
        happened.iter().flat_map(|text| sentences_in(text)).map(str::to_owned).collect();
    if context.len() > room {
        let rest = context.split_off(room - 1);
        context.push(in_one_sentence(&rest));
    }
    if context.is_empty() && own.is_empty() {
        return tr!("Time passes.");
    }
    joined(context.into_iter().chain(own))
}

/// Splits a text into sentences. Works for all supported languages.
pub(super) fn sentences_in(text: &str) -> Vec<&str> {
    let mut sentences = Vec::new();
    let mut start = 0;
    for (index, sign) in text.char_indices() {
        let end = index + sign.len_utf8();
        let rest = &text[end..];
        let is_before_space = matches!(sign, '.' | '?' | '!') && rest.starts_with(' ');
        if is_before_space || matches!(sign, '。' | '？' | '！') && !rest.starts_with('”') {
            sentences.push(text[start..end].trim());
            start = end;
        }
    }
    sentences.push(text[start..].trim());
    sentences.retain(|sentence| !sentence.is_empty());
    sentences
}

/// Joins short sentences into one sentence with semicolons. If there are more than `MAX_CLAUSES`, only the last ones are kept.
fn in_one_sentence(sentences: &[String]) -> String {
    const MAX_CLAUSES: usize = 4;
    let latest = &sentences[sentences.len().saturating_sub(MAX_CLAUSES)..];
    let clause = |(index, sentence): (usize, &String)| {
        let clause = sentence.trim_end_matches(['.', '。']);
        // A name, such as S1, keeps its capital.
        let is_word =
            clause.chars().nth(1).is_some_and(|second| second == ' ' || second.is_ascii_lowercase());
        if index > 0 && is_word && clause.is_char_boundary(1) {
            clause[..1].to_lowercase() + &clause[1..]
        } else {
            clause.to_owned()
        }
    };
    tr!("{}.", latest.iter().enumerate().map(clause).collect::<Vec<_>>().join(translated("; ")))
}

/// Proposes a title for the run so far, given its `actions`. The title stays visible while the reader answers the figure's questions, so it
/// must not reveal an answer.
pub(super) fn title(run: &Experiment, actions: &[Action]) -> String {
    let has_crash = actions.iter().any(|action| matches!(action, Action::Server(_, ServerAction::Crash)));
    let has_cut = actions.iter().any(|action| {
        matches!(action, Action::Cluster(ClusterAction::Partition(_)) | Action::Links(_, LinkAction::Cut))
    });
    let changes_members = actions
        .iter()
        .any(|action| matches!(action, Action::Cluster(ClusterAction::ChangeMembership { .. })));
    let compacts = actions.iter().any(|action| matches!(action, Action::Server(_, ServerAction::Compact)));
    let is_request = |action: &Action| matches!(action, Action::Cluster(ClusterAction::Request { .. }));
    let has_any = |feats: &[Feat]| feats.iter().any(|feat| run.chronicle().feats().contains(*feat));
    if has_any(&[Feat::Overwritten, Feat::RunsTwice, Feat::FigureEight, Feat::LostWrite]) {
        tr!("The fate of a write")
    } else if changes_members {
        tr!("A change of members")
    } else if compacts {
        tr!("A snapshot")
    } else if has_any(&[Feat::NewLeader, Feat::SplitVote]) && !has_any(&[Feat::Commit]) {
        tr!("An election")
    } else if has_crash && !has_cut {
        tr!("When servers crash")
    } else if has_cut && !has_crash {
        tr!("When the network fails")
    } else if !actions.is_empty() && actions.iter().all(is_request) {
        tr!("How Raft handles a request")
    } else {
        tr!("A run of Raft")
    }
}

fn name(operation: Operation) -> String {
    if operation.is_read() { tr!("a read") } else { text::operation(operation) }
}
