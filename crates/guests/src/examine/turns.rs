//! Watches what the servers send in each turn. A log has only the messages that arrive, so it can't tell a message that wasn't sent
//! from one that was lost.

use std::collections::BTreeMap;

use raft::{Duration, Rule, ServerId, ServerSet, Time};
use serde_json::{Map, Value};

use super::{Doubt, SHORTEST_TIMEOUT};
use crate::names::is_one_of;

/// A heartbeat in every millisecond is a fifth of this. Its replies may all come at once, after a pause of some seconds.
const MAX_MESSAGES_PER_SECOND: u32 = 5_000;
const SECOND: Duration = Duration::from_millis(1_000);
/// The tests of the timer need only a few requests.
const MAX_SAMPLES: usize = 30;

/// What a server has written in a turn.
#[derive(Debug, Default)]
pub(super) struct Turn {
    /// The receivers of its messages to servers.
    pub(super) sent: Vec<ServerId>,
    /// When it wants its next turn.
    pub(super) wait: Time,
    /// Its role, in lower case, and its term, if it has logged them.
    pub(super) role: Option<String>,
    pub(super) term: Option<u64>,
    /// The request that it has logged.
    pub(super) request: Option<Request>,
}

/// A RequestVote or an AppendEntries, as its receiver has logged it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Request {
    pub(super) is_vote: bool,
    pub(super) term: u64,
    /// Whether it is an AppendEntries that doesn't fit an empty log.
    pub(super) needs_entries: bool,
    pub(super) is_granted: bool,
}

/// A request of a run, with the text of its message.
#[derive(Debug)]
pub(super) struct Sample {
    pub(super) from: ServerId,
    pub(super) request: Request,
    pub(super) message: String,
}

/// The first line that a server got in a run, and some of its requests.
#[derive(Debug, Default)]
pub(super) struct Samples {
    pub(super) first: String,
    pub(super) requests: Vec<Sample>,
}

/// What the turns of a run have shown.
#[derive(Debug, Default)]
pub(super) struct Turns {
    servers: BTreeMap<ServerId, Server>,
    samples: BTreeMap<ServerId, Samples>,
    /// The longest election timeout that was seen: the time from the start of an undisturbed server to its first election.
    timeout: Option<Duration>,
    pub(super) doubts: Vec<Doubt>,
    pub(super) is_flooded: bool,
}

/// What is known of a server since its start.
#[derive(Debug, Default)]
struct Server {
    role: String,
    term: u64,
    /// When its previous turn began, and when it wanted the next one.
    previous: Option<(Time, Time)>,
    /// A clock that starts with the server, and stands still while a pause or a disk delays its turns.
    awake: Time,
    /// Whether it has neither received nor sent a message between servers.
    is_undisturbed: bool,
    /// The servers that it has sent a message in its term.
    addressed: ServerSet,
    /// The values of `awake` from which it owes each server a message as a leader. It owes none while it waits for a reply.
    owes: BTreeMap<ServerId, Time>,
    /// When it began to count its messages, and how many each server has got since.
    second: (Time, BTreeMap<ServerId, u32>),
}

impl Turn {
    pub(super) fn read(lines: &[String]) -> Turn {
        let mut turn = Turn::default();
        for line in lines.iter().filter(|line| !line.starts_with("{\"disk\"")) {
            let Some(fields) = line.find('{').and_then(|start| object(&line[start..])) else { continue };
            let is_protocol = line.starts_with('{');
            if field(&fields, "server").is_some() {
                turn.add_event(&fields);
            } else if let Some(wait) = fields.get("wait").and_then(Value::as_u64).filter(|_| is_protocol) {
                turn.wait = Time::from_micros(wait);
            } else if is_protocol {
                turn.sent.extend(fields.get("dest").and_then(server_at));
            }
        }
        turn
    }

    fn add_event(&mut self, event: &Map<String, Value>) {
        let role = field(event, "state").and_then(Value::as_str).map(str::to_lowercase);
        self.role = role.or(self.role.take());
        self.term = field(event, "currentterm").and_then(Value::as_u64).or(self.term);
        self.request = Request::read(event).or(self.request);
    }
}

impl Request {
    fn read(event: &Map<String, Value>) -> Option<Request> {
        let (args, reply) = (field(event, "args")?.as_object()?, field(event, "reply")?.as_object()?);
        if field(event, "from").is_some() || field(args, "prevote").is_some_and(|flag| *flag == true) {
            return None;
        }
        let name = field(event, "event")?.as_str()?;
        let is_vote = is_one_of(name, &["requestvote"]);
        let is_granted = field(reply, if is_vote { "votegranted" } else { "success" })?.as_bool()?;
        let needs_entries = field(args, "prevlogterm").and_then(Value::as_u64).is_some_and(|term| 0 < term);
        let request = Request { is_vote, term: field(args, "term")?.as_u64()?, needs_entries, is_granted };
        (is_vote || is_one_of(name, &["appendentries"])).then_some(request)
    }
}

impl Turns {
    pub(super) fn start(&mut self, server: ServerId, first: &str) {
        self.servers.insert(server, Server { is_undisturbed: true, ..Server::default() });
        self.samples
            .entry(server)
            .or_insert_with(|| Samples { first: first.to_owned(), requests: Vec::new() });
    }

    pub(super) fn samples(&self) -> Vec<(ServerId, &Samples)> {
        self.samples.iter().map(|(server, samples)| (*server, samples)).collect()
    }

    /// Adds the turn that `line` has begun.
    ///
    /// # Errors
    ///
    /// If the server floods the network.
    pub(super) fn add(&mut self, id: ServerId, line: &str, turn: &Turn) -> Result<(), String> {
        let Some((now, message)) = crate::line::parts_of_event(line) else { return Ok(()) };
        let from = message.and_then(object).and_then(|message| server_at(message.get("src")?));
        if let (Some(message), Some(from), Some(request)) = (message, from, turn.request) {
            self.samples.entry(id).or_default().add(from, request, message);
        }
        let peers: ServerSet = self.servers.keys().copied().filter(|peer| *peer != id).collect();
        let server = self.servers.entry(id).or_default();
        if let Some((began, wanted)) = server.previous.replace((now, turn.wait)) {
            server.awake = server.awake + now.min(wanted).max(began).since(began);
        }
        // Some programs start their first election at once.
        let awake = server.awake.since(Time::ZERO);
        let is_timeout = from.is_none() && SHORTEST_TIMEOUT <= awake;
        if server.is_undisturbed && is_timeout && turn.role.as_deref() == Some("candidate") {
            self.timeout = self.timeout.max(Some(awake));
        }
        server.is_undisturbed &= from.is_none() && turn.sent.is_empty();
        let unasked = server.note_state(id, turn, peers, from.is_none());
        let silent = server.note_messages(from, turn);
        let silent = silent.filter(|(_, silence)| self.timeout.is_some_and(|timeout| timeout < *silence));
        let neglected = silent.map(|(peer, silence)| neglected(id, peer, silence));
        let counted = server.count(now, turn);
        for doubt in unasked.into_iter().chain(neglected) {
            if self.doubts.iter().all(|known| known.kind != doubt.kind) {
                self.doubts.push(doubt);
            }
        }
        self.is_flooded = counted.is_err();
        counted
    }
}

impl Samples {
    fn add(&mut self, from: ServerId, request: Request, message: &str) {
        let is_new = self.requests.iter().all(|known| (known.from, known.request) != (from, request));
        if is_new && self.requests.len() < MAX_SAMPLES {
            self.requests.push(Sample { from, request, message: message.to_owned() });
        }
    }
}

impl Server {
    /// Notes the role and the term after a turn. A candidate must "send RequestVote RPCs to all other servers" (Figure 2).
    fn note_state(&mut self, id: ServerId, turn: &Turn, peers: ServerSet, is_timeout: bool) -> Option<Doubt> {
        let role = turn.role.clone().unwrap_or_else(|| self.role.clone());
        let term = turn.term.unwrap_or(self.term);
        let (old_role, old_term) =
            (std::mem::replace(&mut self.role, role), std::mem::replace(&mut self.term, term));
        if self.role != old_role {
            self.owes = peers.iter().map(|peer| (peer, self.awake)).collect();
        }
        if term == old_term {
            return None;
        }
        let unasked = peers.difference(std::mem::take(&mut self.addressed)).iter().next()?;
        let has_timed_out = is_timeout && old_role == "candidate" && self.role == "candidate";
        has_timed_out.then(|| Doubt {
            kind: "Unasked",
            line: None,
            headline: format!(
                "{id} is a candidate in term {old_term}, but doesn't ask {unasked} for its vote"
            ),
            detail: "A candidate asks all other servers at once, because any of them may be down.",
            rule: Rule::Candidates1,
            unless: "it is still waiting for an earlier reply of that server",
        })
    }

    /// Notes the messages of a turn. For a leader, returns the server that it has left alone for longest, and for how long.
    fn note_messages(&mut self, from: Option<ServerId>, turn: &Turn) -> Option<(ServerId, Duration)> {
        if let Some(from) = from {
            self.owes.entry(from).or_insert(self.awake);
        }
        for to in &turn.sent {
            self.addressed.insert(*to);
            self.owes.remove(to);
        }
        let (peer, since) = self.owes.iter().min_by_key(|(_, since)| **since)?;
        (self.role == "leader").then(|| (*peer, self.awake.since(*since)))
    }

    /// Counts the messages of a turn.
    fn count(&mut self, now: Time, turn: &Turn) -> Result<(), String> {
        if self.second.0 + SECOND <= now {
            self.second = (now, BTreeMap::new());
        }
        for to in &turn.sent {
            let count = self.second.1.entry(*to).or_default();
            *count += 1;
            if MAX_MESSAGES_PER_SECOND < *count {
                return Err(format!(
                    "the program floods the network: it sends {to} more than {MAX_MESSAGES_PER_SECOND} messages in one second\n\
                     Does it answer every reply with a new request? Then each heartbeat starts an exchange that never ends."
                ));
            }
        }
        Ok(())
    }
}

/// A leader must send heartbeats "during idle periods to prevent election timeouts" (Figure 2).
fn neglected(leader: ServerId, peer: ServerId, silence: Duration) -> Doubt {
    Doubt {
        kind: "NoHeartbeat",
        line: None,
        headline: format!("{leader} leads, but sends {peer} nothing for {} ms", silence.as_millis()),
        detail: "A leader sends AppendEntries even if it has no new entries, so that no follower starts an election.",
        rule: Rule::Leaders1,
        unless: "all election timeouts are longer than that",
    }
}

/// The JSON object at the start of a text.
fn object(text: &str) -> Option<Map<String, Value>> {
    serde_json::Deserializer::from_str(text).into_iter().next()?.ok()
}

/// The field with this name, which is written without `_` and in lower case.
fn field<'a>(fields: &'a Map<String, Value>, name: &str) -> Option<&'a Value> {
    fields.iter().find(|(field, _)| is_one_of(field, &[name])).map(|(_, value)| value)
}

/// The server with an address such as `n2`.
fn server_at(address: &Value) -> Option<ServerId> {
    let number = address.as_str()?.strip_prefix('n')?.parse().ok()?;
    (1..=ServerId::MAX).contains(&number).then(|| ServerId::new(number))
}
