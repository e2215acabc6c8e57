//! The state as JSON, for scripts and tests on the page.
//!
//! This is a public contract: fields may be added, but never changed or removed, even if the types of the
//! core change.

use player::servers::cut;
use raft::{AppendOutcome, Body, Timer};
use serde::{Serialize, Serializer};
use sim::{Endpoint, Flight, MessageId};

use crate::features::Page;
use crate::features::prelude::*;

/// The state of one playground.
#[derive(Serialize)]
struct PageState {
    version: u64,
    /// The exact value; JavaScript rounds numbers above 2^53.
    seed: u64,
    now_us: u64,
    events: u64,
    /// 16 hexadecimal digits.
    digest: String,
    playing: bool,
    speed: String,
    leader: Option<u64>,
    servers: Vec<ServerState>,
    /// The links that are cut: from one server to another.
    cut: Vec<(u64, u64)>,
    messages: Vec<MessageState>,
    violations: Vec<Violation>,
    notices: Vec<String>,
    /// The caption above the stage.
    caption: Option<String>,
    /// The current branch.
    branch: u64,
    branches: Vec<BranchState>,
    /// The end of that branch.
    end_us: u64,
    /// Whether this is its end. Elsewhere, an action creates a new branch.
    is_at_end: bool,
    /// `None` without a scenario.
    scenario: Option<ScenarioState>,
}

#[derive(Serialize)]
struct ScenarioState {
    title: String,
    /// Its name, if it is a lesson.
    name: Option<&'static str>,
    /// The number of steps, and the number of the current one; 0 before the first.
    sentences: u64,
    sentence: u64,
    over: bool,
    /// What went differently than expected.
    failures: Vec<String>,
}

#[derive(Serialize)]
struct BranchState {
    id: u64,
    name: String,
    /// When it split off; for the first branch, the beginning of the history.
    fork_us: u64,
    end_us: u64,
}

#[derive(Serialize)]
struct ServerState {
    id: u64,
    running: bool,
    paused: bool,
    role: &'static str,
    term: u64,
    voted_for: Option<u64>,
    log: Vec<EntryState>,
    commit_index: u64,
    last_applied: u64,
    #[serde(serialize_with = "pairs")]
    machine: Vec<(String, i64)>,
    /// `None` for leaders and crashed servers.
    timeout_us_left: Option<u64>,
    /// Its configuration: voters, old voters of a joint configuration, and learners.
    voters: Vec<u64>,
    outgoing: Vec<u64>,
    learners: Vec<u64>,
}

#[derive(Serialize)]
struct EntryState {
    index: u64,
    term: u64,
    command: String,
}

#[derive(Serialize)]
struct MessageState {
    id: u64,
    /// The number of the server; `None` for a client.
    from: Option<u64>,
    to: Option<u64>,
    /// The number of the client that sends or receives it, if any.
    client: Option<u64>,
    kind: &'static str,
    /// `None` for messages from and to clients.
    term: Option<u64>,
    /// The number of entries in an AppendEntries.
    entries: Option<u64>,
    /// Whether a reply is positive.
    success: Option<bool>,
    sent_us: u64,
    arrives_us: u64,
    held: bool,
}

/// A broken guarantee.
#[derive(Serialize)]
pub(super) struct Violation {
    property: &'static str,
    at_us: u64,
    events: Vec<u64>,
    servers: Vec<u64>,
    term: u64,
    index: Option<u64>,
}

/// The current state as JSON.
pub fn to_json(page: &Page) -> String {
    let world = page.world();
    let state = PageState {
        version: 1,
        seed: page.seed(),
        now_us: world.now().as_micros(),
        events: world.events(),
        digest: format!("{:016x}", world.digest()),
        playing: page.is_playing(),
        speed: page.speed().to_string(),
        leader: world.leader().map(number),
        servers: world.hosts().iter().map(|host| server(host, page)).collect(),
        cut: cut(world).map(|(from, to)| (number(from), number(to))).collect(),
        messages: world.flights().map(|(id, flight)| message(id, flight)).collect(),
        violations: page.run.judges().violations().iter().map(Violation::of).collect(),
        notices: page.notices.list().iter().map(|notice| notice.text.clone()).collect(),
        caption: page.headline().map(|sentence| sentence.headline.clone()),
        branch: page.run.branch().id().0.into(),
        branches: page.run.history().branches().iter().map(branch).collect(),
        end_us: page.run.end().at.as_micros(),
        is_at_end: page.run.is_at_end(),
        scenario: page.scenario_title().map(|title| scenario(page, title)),
    };
    // Serializing numbers and strings cannot fail.
    serde_json::to_string(&state).unwrap_or_default()
}

/// Serializes pairs as an object.
fn pairs<S: Serializer>(pairs: &[(String, i64)], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(pairs.iter().map(|(key, value)| (key, value)))
}

fn server(host: &Host, page: &Page) -> ServerState {
    let (running, membership) = (host.server(), host.membership());
    let state = running.map(raft::Server::state);
    ServerState {
        id: number(host.id()),
        running: running.is_some(),
        paused: host.is_paused(),
        role: host.status().name(),
        term: host.term().0,
        voted_for: host.vote().map(number),
        log: host.log().iter().map(entry).collect(),
        commit_index: state.map_or(0, |state| state.commit_index().0),
        last_applied: state.map_or(0, |state| state.last_applied().0),
        machine: host.key_value().iter().map(|(key, value)| (key.to_string(), value)).collect(),
        timeout_us_left: running.and_then(|server| match server.timer() {
            Some((Timer::Election, at)) => Some(at.since(host.local_time(page.world().now())).as_micros()),
            _ => None,
        }),
        voters: numbers(membership.voters),
        outgoing: numbers(membership.outgoing),
        learners: numbers(membership.learners),
    }
}

fn numbers(servers: ServerSet) -> Vec<u64> {
    servers.iter().map(number).collect()
}

/// All numbers have the same type, because each other type would add its own code to the page.
pub(super) fn number(server: ServerId) -> u64 {
    server.number().into()
}

fn entry(entry: &raft::Entry) -> EntryState {
    EntryState { index: entry.index.0, term: entry.term.0, command: text::assignment(&entry.command) }
}

fn message(id: MessageId, flight: &Flight) -> MessageState {
    let packet = &flight.packet;
    let server = |endpoint| match endpoint {
        Endpoint::Server(server) => Some(number(server)),
        Endpoint::Client(_) => None,
    };
    let client = |endpoint| match endpoint {
        Endpoint::Server(_) => None,
        Endpoint::Client(client) => Some(client.0.into()),
    };
    let raft = match packet {
        sim::Packet::Raft(message) => Some(message),
        _ => None,
    };
    let body = raft.map(|message| &message.body);
    MessageState {
        id: id.0,
        from: server(packet.from()),
        to: server(packet.to()),
        client: client(packet.from()).or_else(|| client(packet.to())),
        kind: text::kind(packet),
        term: raft.map(|message| message.term.0),
        entries: match body {
            Some(Body::AppendEntries(request)) => Some(request.entries.len() as u64),
            _ => None,
        },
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

fn branch(branch: &sim::Branch) -> BranchState {
    BranchState {
        id: branch.id().0.into(),
        name: branch.name().to_owned(),
        fork_us: branch.fork().at.as_micros(),
        end_us: branch.end().at.as_micros(),
    }
}

fn scenario(page: &Page, title: &str) -> ScenarioState {
    ScenarioState {
        title: title.to_owned(),
        name: page.lesson(),
        sentences: page.sentences().count() as u64,
        sentence: page.sentence().map_or(0, |place| place as u64 + 1),
        over: page.is_over(),
        failures: page.run.failures().iter().map(ToString::to_string).collect(),
    }
}

impl Violation {
    pub(super) fn of(verdict: &check::Verdict) -> Violation {
        Violation {
            property: verdict.property.name(),
            at_us: verdict.at.as_micros(),
            events: verdict.events.clone(),
            servers: verdict.servers.iter().copied().map(number).collect(),
            term: verdict.term.0,
            index: verdict.indexes.first().map(|index| index.0),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::time;

    #[test]
    fn the_json_matches_the_page() {
        let (options, notices) = Options::parse("seed=3&servers=3&load=250&speed=1&color=red");
        let mut page = Page::new(&options, 3, notices);
        for _ in 0..100 {
            page.update(Command::Time(time::Command::Pass(16_667)), &mut Vec::new());
        }
        let json = to_json(&page);
        let leader = page.world().leader().unwrap().number();
        for part in [
            r#"{"version":1,"seed":3,"now_us":"#.to_owned(),
            format!(r#""digest":"{:016x}""#, page.world().digest()),
            format!(r#""playing":true,"speed":"1","leader":{leader}"#),
            r#""log":[{"index":1,"term":1,"command":""#.to_owned(),
            r#""violations":[],"notices":["“color” is not a setting"#.to_owned(),
            r#""branch":1,"branches":[{"id":1,"name":"the first run","fork_us":0,"end_us":"#.to_owned(),
            r#""is_at_end":true,"scenario":null"#.to_owned(),
        ] {
            assert!(json.contains(&part), "{part} is not in {json}");
        }
    }
}
