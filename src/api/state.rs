//! The playground's state as JSON, for tests and for the host page's scripts.
//!
//! This is a public contract: fields may be added, but never changed or removed, even if the types of the
//! core change.
//!
//! For that reason the core types don't implement `Serialize`, and this module builds its own objects. Refactoring the
//! core then can't change the JSON.

use player::servers::cut;
use raft::{AppendOutcome, Body, Timer};
use serde::{Serialize, Serializer};
use sim::{Endpoint, Flight, MessageId};

use super::json::{json, object};
use crate::features::Page;
use crate::features::prelude::*;

/// The current state as JSON.
pub fn to_json(page: &Page) -> String {
    let world = page.player.world();
    json(object! {
        version: 1_u64,
        // The JSON has the exact seed, although JavaScript rounds numbers above 2^53.
        seed: page.player.seed(),
        now_us: world.now().as_micros(),
        events: world.events(),
        digest: format!("{:016x}", world.digest()),
        playing: page.player.is_playing(),
        speed: page.player.speed().ratio().to_string(),
        leader: world.leader().map(number),
        servers: list(world.hosts().iter().map(|host| server(host, world))),
        // The cut links, as `[from, to]` pairs of server numbers.
        cut: list(cut(world).map(|(from, to)| (number(from), number(to)))),
        messages: list(world.flights().map(|(id, flight)| message(id, flight))),
        violations: list(page.player.run.judges().violations().iter().map(violation)),
        notices: list(page.player.notices.list().iter().map(|notice| notice.text.clone())),
        // A description of the latest event. The custom element adds a `headline` field with the text that the visitor sees.
        caption: page.player.headline().map(|sentence| sentence.headline.clone()),
        // The current branch.
        branch: u64::from(page.player.run.branch().id().0),
        branches: list(page.player.run.history().branches().iter().map(branch)),
        // The time at which the current branch ends.
        end_us: page.player.run.end().at.as_micros(),
        // Whether the current moment is the end of the branch. At any earlier moment, an action creates a new branch.
        is_at_end: page.player.run.is_at_end(),
        scenario: page.player.scenario_title().map(|title| scenario(page, title)),
    })
}

fn list<T>(items: impl Iterator<Item = T>) -> Vec<T> {
    items.collect()
}

/// A server's number as a `u64`. The JSON uses one integer type, because each additional type would add serialization code to the download.
pub(super) fn number(server: ServerId) -> u64 {
    server.number().into()
}

fn server(host: &Host, world: &World) -> impl Serialize {
    let (running, membership) = (host.server(), host.membership());
    let state = running.map(raft::Server::state);
    let numbers = |servers: ServerSet| list(servers.iter().map(number));
    object! {
        id: number(host.id()),
        running: running.is_some(),
        paused: host.is_paused(),
        role: host.status().name(),
        term: host.term().0,
        voted_for: host.vote().map(number),
        log: list(host.log().iter().map(entry)),
        commit_index: state.map_or(0, |state| state.commit_index().0),
        last_applied: state.map_or(0, |state| state.last_applied().0),
        machine: MachineValues(host),
        // The time left on the election timer. Null for leaders and crashed servers.
        timeout_us_left: running.and_then(|server| match server.timer() {
            Some((Timer::Election, at)) => Some(at.since(host.local_time(world.now())).as_micros()),
            _ => None,
        }),
        // The server's configuration: the voters, the old voters of a joint configuration, and the learners.
        voters: numbers(membership.voters),
        outgoing: numbers(membership.outgoing),
        learners: numbers(membership.learners),
    }
}

/// The keys and values of a server's state machine, as an object.
struct MachineValues<'a>(&'a Host);

impl Serialize for MachineValues<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.key_value().iter().map(|(key, value)| (key.to_string(), value)))
    }
}

fn entry(entry: &raft::Entry) -> impl Serialize {
    object! { index: entry.index.0, term: entry.term.0, command: text::assignment(&entry.command) }
}

fn message(id: MessageId, flight: &Flight) -> impl Serialize {
    let packet = &flight.packet;
    let [(from, from_client), (to, to_client)] = [packet.from(), packet.to()].map(|end| match end {
        Endpoint::Server(server) => (Some(number(server)), None),
        Endpoint::Client(client) => (None, Some(u64::from(client.0))),
    });
    let raft = match packet {
        sim::Packet::Raft(message) => Some(message),
        _ => None,
    };
    let body = raft.map(|message| &message.body);
    object! {
        id: id.0,
        // The server numbers of the sender and the receiver. Either is null if that end is a client.
        from,
        to,
        // The number of the client that sends or receives the message, if any.
        client: from_client.or(to_client),
        kind: text::kind(packet),
        // Null for messages from and to clients.
        term: raft.map(|message| message.term.0),
        entries: match body {
            Some(Body::AppendEntries(request)) => Some(request.entries.len() as u64),
            _ => None,
        },
        // Whether a reply grants the vote or accepts the entries. Null for all other messages.
        success: match body {
            Some(Body::RequestVoteReply(reply)) => Some(reply.vote_granted),
            Some(Body::AppendEntriesReply(reply)) => {
                Some(matches!(reply.outcome, AppendOutcome::Matches { .. }))
            }
            _ => None,
        },
        sent_us: flight.sent.as_micros(),
        arrives_us: flight.arrives.as_micros(),
        held: flight.held.is_some(),
    }
}

fn branch(branch: &sim::Branch) -> impl Serialize {
    object! {
        id: u64::from(branch.id().0),
        name: branch.name(),
        // When this branch split off. For the first branch, this is the beginning of the history.
        fork_us: branch.fork().at.as_micros(),
        end_us: branch.end().at.as_micros(),
    }
}

fn scenario(page: &Page, title: &str) -> impl Serialize {
    object! {
        title,
        // The lesson's name, or null if the scenario is not a lesson.
        name: page.player.lesson(),
        // The number of steps, and the number of the current step (0 before the first step).
        sentences: page.player.sentences().count() as u64,
        sentence: page.player.sentence().map_or(0, |index| index as u64 + 1),
        over: page.player.is_over(),
        // The scenario's expectations that were not met.
        failures: list(page.player.run.failures().iter().map(ToString::to_string)),
    }
}

/// A broken guarantee.
pub(super) fn violation(verdict: &check::Verdict) -> impl Serialize {
    object! {
        property: verdict.property.name(),
        at_us: verdict.at.as_micros(),
        events: &verdict.events,
        servers: list(verdict.servers.iter().copied().map(number)),
        term: verdict.term.0,
        index: verdict.indexes.first().map(|index| index.0),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::time;

    #[test]
    fn the_json_matches_the_page() {
        let (options, notices) = Options::parse("seed=3&servers=3&load=250&speed=1&them=dark");
        let mut page = Page::new(&options, 3, notices);
        for _ in 0..100 {
            page.update(Command::Time(time::Command::Pass(16_667)), &mut Vec::new());
        }
        let json = to_json(&page);
        let leader = page.player.world().leader().unwrap().number();
        for part in [
            r#"{"version":1,"seed":3,"now_us":"#.to_owned(),
            format!(r#""digest":"{:016x}""#, page.player.world().digest()),
            format!(r#""playing":true,"speed":"1","leader":{leader}"#),
            r#""log":[{"index":1,"term":1,"command":""#.to_owned(),
            r#""violations":[],"notices":["“them” is not a setting"#.to_owned(),
            r#""branch":1,"branches":[{"id":1,"name":"the first run","fork_us":0,"end_us":"#.to_owned(),
            r#""is_at_end":true,"scenario":null"#.to_owned(),
        ] {
            assert!(json.contains(&part), "{part} is not in {json}");
        }
    }
}
