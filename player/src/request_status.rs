//! What has become of the visitor's request, and what it waits for. Each status is read from the run, so it is the same
//! however the visitor has reached the moment.

mod words;

use std::cmp::Reverse;
use std::sync::Arc;

use experiment::{Asked, End, Experiment, Landmark};
use raft::{Duration, LogIndex, ServerId, ServerSet, Term};
use sim::{Answer, Host, Operation, Packet, World};

use crate::Player;
use crate::servers::{available, can_elect, has_quorum, is_unresponsive, membership, reached_from};
use crate::traffic::will_arrive;

/// For how long an answered request remains the subject: three seconds at the default speed.
const LINGERS: Duration = Duration::from_millis(60);

/// How a client's operation stands.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RequestStatus {
    operation: Operation,
    progress: Progress,
    /// The entry that `progress` is about. A client that asks again can get several.
    entry: Option<(LogIndex, Term)>,
    /// How many different entries it has in the logs.
    entries: u32,
    /// Whether the server that it has asked has `entry`.
    is_at_server: bool,
    /// Whether `entry` is from an earlier term than that of the leader.
    is_old: bool,
    /// The request that it was queued behind, which has its answer.
    previous: Option<Operation>,
    client: ClientState,
}

/// How far the operation has come in the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Progress {
    /// No log has it. A read never gets into one.
    NotStored,
    /// So many logs have its entry. `needed` is the size of a majority, if they are fewer, and counting them is all that it takes.
    Stored {
        copies: u32,
        needed: Option<u32>,
    },
    Committed,
}

/// What the client has got, or why it still waits.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum ClientState {
    Answered(Answer),
    GaveUp,
    /// The request is on its way to this server.
    Sending(ServerId),
    /// The answer is on its way from this server.
    Receiving(ServerId),
    /// This server's refusal is on its way, with the leader that it knows.
    Redirected(ServerId, Option<ServerId>),
    /// No majority of the servers can reach each other.
    NoMajority,
    /// The server that it has asked is crashed or paused.
    Unresponsive(ServerId),
    /// The leader that it has asked can reach only so many servers, itself included, which are no majority.
    Outnumbered(ServerId, u32),
    /// The server that it has asked leads, and can reach a majority.
    AtLeader(ServerId),
    /// The server that it has asked doesn't lead, and neither does any other.
    NoLeader,
    /// The server that it has asked doesn't lead, but another one does.
    AtFollower(ServerId),
}

impl Player {
    /// In free play, the visitor's request while it is open, and for a moment after. A broken guarantee, or an event that the
    /// visitor has chosen, is more important.
    pub fn request_status(&self) -> Option<RequestStatus> {
        let run = &self.run;
        let has_other_subject = !run.judges().violations().is_empty()
            || self.spotlight.story().is_some_and(|story| story.moment == run.moment());
        if self.has_scenario() || self.has_guests() || has_other_subject {
            return None;
        }
        let asked = run.operations().latest(self.request.client)?;
        let is_recent = asked.end.is_none_or(|(end, _)| {
            let has_acted_since = run.last(Landmark::Action).is_some_and(|action| end.events < action.events);
            run.world().now() < end.at + LINGERS && !has_acted_since
        });
        is_recent.then(|| RequestStatus::of(asked, run))?
    }
}

impl RequestStatus {
    fn of(asked: &Asked, run: &Experiment) -> Option<RequestStatus> {
        let client = match asked.end {
            Some((_, End::Answered(answer))) => ClientState::Answered(answer),
            Some((_, End::GaveUp)) => ClientState::GaveUp,
            None => why_waiting(asked, asked.attempts.last()?.server, run.world()),
        };
        let (world, entries) = (run.world(), entries_of(asked, run.world()));
        // A committed one, or else the first one of the latest term.
        let rank = |&(index, term): &(LogIndex, Term)| {
            (run.judges().is_committed(index, term), term, Reverse(index))
        };
        let entry = entries.iter().copied().max_by_key(rank);
        let [server, leader] =
            [asked.attempts.last().map(|attempt| attempt.server), world.leader()].map(|id| world.host(id?));
        let was_before = |other: &&Arc<Asked>| {
            other.client == asked.client
                && other.number < asked.number
                && matches!(other.end, Some((end, End::Answered(_))) if end.at == asked.called.at)
        };
        Some(RequestStatus {
            operation: asked.operation,
            progress: progress(asked, entry, run),
            entry,
            entries: entries.len() as u32,
            is_at_server: server
                .zip(entry)
                .is_some_and(|(host, (index, term))| host.log().term_at(index) == Some(term)),
            is_old: leader.zip(entry).is_some_and(|(leader, (_, term))| term < leader.term()),
            previous: run.operations().iter().rfind(was_before).map(|other| other.operation),
            client,
        })
    }

    /// The index and the term of the request's entry, if a log has it.
    pub fn entry(self) -> Option<(LogIndex, Term)> {
        self.entry
    }
}

/// The index and the term of each entry that a request has in any log.
fn entries_of(asked: &Asked, world: &World) -> Vec<(LogIndex, Term)> {
    let mut entries = Vec::new();
    for entry in world.hosts().iter().flat_map(|host| host.log().iter()).filter(|entry| asked.is_in(entry)) {
        let place = (entry.index, entry.term);
        entries.extend((!entries.contains(&place)).then_some(place));
    }
    entries
}

fn progress(asked: &Asked, entry: Option<(LogIndex, Term)>, run: &Experiment) -> Progress {
    let world = run.world();
    let was_applied = asked.effects.iter().any(|effect| effect.index.is_some());
    if was_applied || entry.is_some_and(|(index, term)| run.judges().is_committed(index, term)) {
        return Progress::Committed;
    }
    let has_it = |host: &&Host| entry.is_some_and(|(index, term)| host.log().term_at(index) == Some(term));
    let holders: ServerSet = world.hosts().iter().filter(has_it).map(Host::id).collect();
    if holders.is_empty() {
        return Progress::NotStored;
    }
    let members = membership(world);
    let only_counts = members.all() == members.voters
        && holders.difference(members.voters).is_empty()
        && world.setup().flaws().iter().next().is_none();
    let needed = (only_counts && !members.is_quorum(holders)).then(|| members.voters.len() / 2 + 1);
    Progress::Stored { copies: holders.len(), needed }
}

/// `server` is the one that the client has asked last.
fn why_waiting(asked: &Asked, server: ServerId, world: &World) -> ClientState {
    let arriving = world.flights().map(|(_, flight)| flight).filter(|flight| will_arrive(flight, world));
    let under_way = arriving.filter_map(|flight| match flight.packet {
        Packet::Request { client, serial, to, .. } if (client, serial) == (asked.client, asked.serial) => {
            Some(ClientState::Sending(to))
        }
        Packet::Answer { client, serial, from, answer }
            if (client, serial) == (asked.client, asked.serial) =>
        {
            Some(match answer {
                Answer::NotLeader { leader } => {
                    ClientState::Redirected(from, leader.filter(|leader| *leader != from))
                }
                _ => ClientState::Receiving(from),
            })
        }
        _ => None,
    });
    let leads = world.host(server).is_some_and(|host| host.leading().is_some());
    let reached = available(world, reached_from(world, server));
    match under_way.last() {
        // Asking one server after another leads nowhere then.
        Some(ClientState::Sending(_) | ClientState::Redirected(..))
            if 1 < asked.times && !can_elect(world) =>
        {
            ClientState::NoMajority
        }
        Some(state) => state,
        None if !can_elect(world) => ClientState::NoMajority,
        None if is_unresponsive(world, server) => ClientState::Unresponsive(server),
        None if leads && !has_quorum(world, reached) => ClientState::Outnumbered(server, reached.len()),
        None if leads => ClientState::AtLeader(server),
        None if world.leader().is_none() => ClientState::NoLeader,
        None => ClientState::AtFollower(server),
    }
}

#[cfg(test)]
mod tests;
