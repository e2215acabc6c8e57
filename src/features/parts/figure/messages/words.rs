//! The labels in the message diagram. A request is labeled with its name in the Raft paper, and a reply with its meaning in plain words.

use player::names::{Names, is_refused, operation_in};
use player::servers::{all_servers, sides};
use raft::{
    AppendEntries, AppendOutcome, Body, ClientId, InstallOutcome, LogIndex, Message, Reason, Refusal,
    VotePurpose,
};
use scenario::entry_range;
use sim::{Answer, Ask, Endpoint, Operation, Packet};

use crate::features::prelude::*;
use crate::features::shared::refusal::behind;

/// The label of a message that has just been sent.
pub(super) fn message(packet: &Packet, run: &Experiment) -> String {
    let names = Names(run.scenario());
    match packet {
        Packet::Raft(message) => between_servers(message, behind(packet, run.world().now(), run), run),
        Packet::Request { ask: Ask::Session, .. } => tr!("open a session"),
        Packet::Request { ask: Ask::Operation(operation), .. } => {
            names.request(*operation).unwrap_or_else(|| match operation {
                Operation::Get { key } => tr!("read {key}"),
                _ => tr!("write {}", text::operation(*operation)),
            })
        }
        Packet::Answer { client, answer, .. } => {
            to_client(*answer, run.operations().latest(*client).map(|asked| asked.operation), names)
        }
    }
}

/// Prefixes a request's label with the client's name. This is needed when there are several clients, because the message diagram has only
/// one lifeline for all of them.
pub(super) fn with_client(words: &str, client: ClientId) -> String {
    [&text::endpoint(Endpoint::Client(client)), translated(": "), words].concat()
}

/// The label of a message between two servers. If the message refuses a vote, `refusal` is the reason.
fn between_servers(message: &Message, refusal: Option<Reason>, run: &Experiment) -> String {
    let Message { to, term, .. } = message;
    let is_outdated = || tr!("no: the term is now {term}");
    match &message.body {
        Body::RequestVote(request) if request.purpose == VotePurpose::PreVote => {
            tr!("PreVote for term {term}")
        }
        Body::RequestVote(_) => tr!("RequestVote for term {term}"),
        Body::RequestVoteReply(reply) if reply.vote_granted && reply.pre_vote => tr!("would vote for {to}"),
        Body::RequestVoteReply(reply) if reply.vote_granted => tr!("votes for {to}"),
        Body::RequestVoteReply(_) => match refusal {
            Some(Reason::RefusedVote { because, .. }) => match because {
                Refusal::AlreadyVoted { candidate } => tr!("no: voted for {candidate}"),
                Refusal::LogBehind { .. } => tr!("no: {to}'s log is behind"),
                Refusal::StaleTerm { .. } => is_outdated(),
            },
            Some(Reason::IgnoredCandidate { .. }) => tr!("no: heard from a leader"),
            _ => tr!("no"),
        },
        Body::AppendEntries(request) => append_entries(request, message, run),
        Body::AppendEntriesReply(reply) => match reply.outcome {
            AppendOutcome::Matches { match_index } if is_news(message, match_index, run.world()) => {
                tr!("has entry {match_index}")
            }
            AppendOutcome::Matches { .. } => tr!("follows {to}"),
            AppendOutcome::Mismatch { prev_log_index, .. } => tr!("no: lacks {to}'s entry {prev_log_index}"),
            AppendOutcome::StaleTerm => is_outdated(),
        },
        Body::InstallSnapshot(_) => "InstallSnapshot".to_owned(),
        Body::InstallSnapshotReply(reply) => match reply.outcome {
            InstallOutcome::Wants { .. } => tr!("needs the next part"),
            InstallOutcome::Covers { match_index } => tr!("has entry {match_index}"),
            InstallOutcome::StaleTerm => is_outdated(),
        },
        Body::TimeoutNow => "TimeoutNow".to_owned(),
    }
}

/// Whether a follower's reply confirms entries for the first time, so that the leader learns something new.
fn is_news(reply: &Message, matched: LogIndex, world: &World) -> bool {
    matched.0 > 0 && !player::traffic::is_routine_reply(&Packet::Raft(reply.clone()), world)
}

fn append_entries(request: &AppendEntries, message: &Message, run: &Experiment) -> String {
    let (Some(first), Some(last)) = (request.entries.first(), request.entries.last()) else {
        let known =
            run.world().host(message.to).and_then(Host::server).map(|server| server.state().commit_index());
        let committed = request.leader_commit.min(request.prev_log_index);
        let is_in_term = run.world().host(message.to).is_some_and(|host| host.term() == message.term);
        return if is_in_term && known.is_some_and(|known| known < committed) {
            tr!("heartbeat: entry {committed} is committed")
        } else {
            tr!("heartbeat of term {}", message.term)
        };
    };
    let entries = entry_range(first.index, last.index);
    let is_request = operation_in(&last.command).is_some() && !World::is_filler(&last.command);
    if first.index == last.index && is_request {
        let command = Names(run.scenario()).entry(&last.command);
        tr!("AppendEntries: {entries} ({})", command.unwrap_or_else(|| text::entry_label(&last.command)))
    } else {
        tr!("AppendEntries: {entries}")
    }
}

fn to_client(answer: Answer, operation: Option<Operation>, names: Names<'_>) -> String {
    match (answer, operation) {
        (Answer::Done { .. }, Some(operation)) if is_refused(operation, answer) => tr!("no"),
        _ if let Some(words) = names.answer(answer) => words,
        (Answer::Done { value: Some(value) }, Some(Operation::Get { key } | Operation::Add { key, .. })) => {
            names.value(key, value).unwrap_or_else(|| format!("{key} = {value}"))
        }
        (Answer::Done { value: None }, Some(Operation::Get { key })) => tr!("{key} has no value"),
        (Answer::Done { .. } | Answer::Accepted, Some(operation)) if !names.are_given() => {
            tr!("{} is done", text::operation(operation))
        }
        _ if answer.took_effect() => tr!("Done"),
        _ => text::message(experiment::What::Answer(answer)),
    }
}

/// The text of a banner that says which links are cut.
pub(super) fn network(world: &World) -> String {
    const MAX_LINKS: usize = 4;
    let names = |side: &ServerSet| side.iter().map(|server| server.to_string()).collect::<Vec<_>>().join(" ");
    let sides: Vec<String> = sides(world).iter().map(names).collect();
    if !sides.is_empty() {
        return tr!("The network is split: {}", sides.join(" | "));
    }
    let all = all_servers(world);
    let links = sim::Links { from: all, to: all, both_ways: false }.iter();
    let cut = |(from, to): (ServerId, ServerId)| match (world.link(from, to).cut, world.link(to, from).cut) {
        (true, true) if from < to => Some(format!("{from}–{to}")),
        (true, false) => Some(format!("{from}→{to}")),
        _ => None,
    };
    let cuts: Vec<String> = links.filter_map(cut).collect();
    match cuts.len() {
        0 => tr!("All links work again"),
        1..=MAX_LINKS => tr!("Cut links: {}", cuts.join(translated(", "))),
        count => tr!("{count} links are cut"),
    }
}
