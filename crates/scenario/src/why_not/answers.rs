//! Why a client is still waiting.

use check::Judges;
use language::{tr, translated};
use raft::{ClientId, Command, LogIndex, Role, Rule, ServerId, State};
use sim::{Answer, Ask, Call, Client, Endpoint, Host, MessageId, Packet, World};

use super::Prediction;
use super::because;
use super::commits::{committed, why_not_committed};
use super::facts::{Fate, fate, until};
use crate::narrate::words::{client_name, client_subject, operation_phrase};
use crate::narrate::{Sentence, plain};

pub(super) fn why_not_answered(world: &World, judges: Option<&Judges>, id: ClientId) -> Vec<Sentence> {
    let known = world.clients().iter().find(|client| client.id() == id);
    let waits = known.and_then(|client| Some((client, client.call()?)));
    let Some((client, call)) = waits else {
        let sentence = plain(tr!("{} is not waiting for an answer", client_subject(id)), "");
        return vec![sentence.predicting([Prediction::AsksNothing(id)])];
    };
    let mut sentences: Vec<Sentence> = message_in_flight(world, client).into_iter().collect();
    let servers = world.hosts().iter().filter_map(|host| host.server());
    let entries = servers.filter_map(|server| Some((server, entry_of(server.state(), client, call)?)));
    // Several servers may have the request's entry in their logs. Prefer a leader, and break ties by the highest current term.
    match entries.max_by_key(|(server, _)| (server.is_leader(), server.state().current_term())) {
        // The entry is applied and the answer is in flight, so there is nothing to add.
        Some((server, index)) if index <= server.state().last_applied() && !sentences.is_empty() => {}
        Some((server, index)) => sentences.extend(explain_entry(world, judges, server.state(), id, index)),
        None if sentences.is_empty() => sentences.push(at_the_server(world, client, call)),
        None => {}
    }
    sentences.push(next_retry(world, client, call));
    sentences
}

/// A sentence about the latest message in flight to or from the client, if there is one.
fn message_in_flight(world: &World, client: &Client) -> Option<Sentence> {
    let end = Endpoint::Client(client.id());
    let mine = |packet: &Packet| packet.from() == end || packet.to() == end;
    // Take the last message, because earlier messages may be answers that will arrive too late.
    let (MessageId(id), flight) = world.flights().filter(|(_, flight)| mine(&flight.packet)).last()?;
    let fate = fate(world, flight);
    let status = match fate {
        Fate::Held => tr!("held"),
        Fate::Waits => tr!("waiting because the server is paused"),
        Fate::Lost | Fate::Arrives(_) => tr!("arriving {}", until(world, flight.arrives)),
    };
    let sentence = match &flight.packet {
        Packet::Request { to, ask, .. } => {
            let headline = match ask {
                Ask::Session => tr!("Its request for a session is in flight to {to}: message {id}, {status}"),
                Ask::Operation(_) => tr!("Its request is in flight to {to}: message {id}, {status}"),
            };
            let crashed = world.host(*to).is_some_and(|host| host.server().is_none());
            let detail =
                if crashed { tr!("{to} has crashed, so the message will be lost.") } else { String::new() };
            because(Rule::ClientRedirect, headline, detail)
        }
        Packet::Answer { from, answer, .. } => {
            let what = match answer {
                Answer::Done { .. } | Answer::Accepted => translated("It says that the request took effect."),
                Answer::Refused => translated("It says that the request had no effect."),
                Answer::SessionOpened { .. } => {
                    translated("It opens the session that the client needs first.")
                }
                Answer::NoSession => {
                    translated("It says that the client has no session, so the request had no effect.")
                }
                Answer::NotLeader { .. } => translated("It says that this server is not the leader."),
            };
            because(
                Rule::ClientRedirect,
                tr!("An answer from {from} is in flight: message {id}, {status}"),
                what,
            )
        }
        Packet::Raft(_) => return None,
    };
    Some(sentence.predicting([fate.prediction(MessageId(id))]))
}

/// The index of the client's request in a server's log.
fn entry_of(state: &State, client: &Client, call: Call) -> Option<LogIndex> {
    let wanted = |command: &Command| match command {
        Command::Client(command) => (command.client, command.serial) == (client.id(), call.serial),
        Command::OpenSession(who) => {
            *who == client.id() && client.session().is_none() && !call.operation.is_read()
        }
        Command::Noop | Command::Unknown | Command::Configure(_) => false,
    };
    // Each retry can add another entry for the same request. The client gets its answer from the first of these entries that
    // isn't applied yet.
    let entries = || state.log().iter().rev().filter(|entry| wanted(&entry.command)).map(|entry| entry.index);
    entries().take_while(|index| state.last_applied() < *index).last().or_else(|| entries().next())
}

fn explain_entry(
    world: &World,
    judges: Option<&Judges>,
    state: &State,
    client: ClientId,
    index: LogIndex,
) -> Vec<Sentence> {
    let l = state.id();
    if index <= state.last_applied() {
        let headline = tr!("Its request took effect on {l}, as entry {index}");
        let detail = translated("But the answer is no longer in flight.");
        let sentence = because(Rule::Leaders2, headline, detail);
        return vec![committed(world, index, state.log().term_at(index), sentence)];
    }
    let answers = Prediction::AnswersAfter { server: l, client, index };
    if index <= state.commit_index() {
        let headline = tr!("Its request is entry {index} of {l}, which is committed but not applied yet");
        return vec![because(Rule::AllServers1, headline, is_slow(state)).predicting([answers])];
    }
    let headline = tr!("Its request is entry {index} of {l}, which is not marked as committed yet");
    let detail = translated("The leader answers once it has applied the entry.");
    let mut sentences = vec![because(Rule::Leaders2, headline, detail).predicting([answers])];
    sentences.extend(why_not_committed(world, judges, l, index));
    sentences
}

fn is_slow(state: &State) -> String {
    let (applied, commit) = (state.last_applied(), state.commit_index());
    tr!(
        "Answers come from its state machine, which is slow: it has applied {applied} of {commit} committed entries."
    )
}

/// Explains what the server that the client asked is doing with the request.
fn at_the_server(world: &World, client: &Client, call: Call) -> Sentence {
    // A leader that the client asked earlier may still be working on the client's read.
    let reads = |host: &&Host| host.is_reading(client.id(), call.serial) && host.leading().is_some();
    let asks: ServerId = world.hosts().iter().find(reads).map_or(client.asks(), Host::id);
    let Some(host) = world.host(asks) else {
        return because(Rule::ClientRedirect, tr!("There is no {asks}"), "");
    };
    let Some(server) = host.server() else {
        let detail = translated("Everything in its memory is lost, including the request.");
        return because(Rule::ClientRedirect, tr!("It asked {asks}, which has crashed"), detail)
            .predicting([Prediction::Rests(asks), Prediction::GetsNoAnswer(client.id())]);
    };
    if host.is_reading(client.id(), call.serial) && server.is_leader() {
        let state = server.state();
        let in_term = state.log().term_at(state.commit_index()) == Some(state.current_term());
        if let Role::Leader(leader) = server.role()
            && let Some(index) =
                leader.read_index(client.id(), call.serial).filter(|index| state.last_applied() < *index)
        {
            let headline = tr!("{asks} has received the read, but has not applied entry {index} yet");
            let answers = Prediction::AnswersAfter { server: asks, client: client.id(), index };
            return because(Rule::ClientQuery6, headline, is_slow(state)).predicting([answers]);
        }
        let sentence = if in_term {
            because(
                Rule::ClientQuery4,
                tr!("{asks} has received the read, and is checking that it is still the leader"),
                translated(
                    "Before it answers, a majority must reply to heartbeats that it sent after the read arrived.",
                ),
            )
        } else {
            because(
                Rule::ClientQuery2,
                tr!("{asks} has received the read, but has not committed an entry in its term yet"),
                tr!(
                    "Until an entry of term {} is committed, it may not know every committed entry.",
                    state.current_term()
                ),
            )
        };
        // The leader may need no reply at all: it may be a majority by itself, or only be waiting for its own disk.
        let needs_no_reply = state.membership().is_quorum([asks].into_iter().collect())
            || !in_term && state.log().durable_index() < state.log().last_index();
        return sentence.predicting(
            (!needs_no_reply).then_some(Prediction::AwaitsReply { server: asks, client: client.id() }),
        );
    }
    let headline = match (server.role(), server.leader()) {
        (Role::Leader(leader), _)
            if leader.transferring_to().or(leader.successor(server.state())).is_some() =>
        {
            return because(
                Rule::Transfer,
                tr!("{asks} is transferring leadership"),
                translated("It doesn't accept requests until that is done."),
            )
            .predicting([Prediction::GetsNoAnswer(client.id())]);
        }
        (Role::Leader(_), _) => {
            tr!("It asked {asks}, the leader, but the request is not in the log")
        }
        (_, Some(leader)) => tr!("It asked {asks}, but the leader is {leader}"),
        (_, None) => tr!("It asked {asks}, which is not the leader and doesn't know of one"),
    };
    because(Rule::ClientRedirect, headline, translated("The request or its answer is lost, or was rejected."))
        .predicting([Prediction::GetsNoAnswer(client.id())])
}

/// Says when the client will retry or give up.
fn next_retry(world: &World, client: &Client, call: Call) -> Sentence {
    let attempts = call.attempts;
    let gives_up = world.setup().client_attempts.is_some_and(|max_attempts| max_attempts <= attempts);
    let asks_again = world.asks_again_at(client.id());
    let prediction = asks_again.map(|at| match (client.id(), gives_up) {
        (client, true) => Prediction::GivesUp { client, at },
        (client, false) => Prediction::AsksAgain { client, at },
    });
    let name = client_name(client.id());
    let headline = match asks_again.map(|at| until(world, at)) {
        Some(when) if gives_up => tr!("Without an answer, {name} gives up {when}"),
        Some(when) => tr!("Without an answer, {name} asks another server {when}"),
        None => tr!("{} waits without a time limit", client_subject(client.id())),
    };
    let operation = operation_phrase(call.operation);
    let detail = match attempts {
        1 => tr!("It has asked once so far, to {operation}."),
        _ => tr!("It has asked {attempts} times so far, to {operation}."),
    };
    because(Rule::ClientRedirect, headline, detail).predicting(prediction)
}
