//! Writes down a run of our own core under random faults, as a program does that uses the logging functions of
//! `docs/trace.md`.

use std::collections::BTreeMap;
use std::fmt::Write;

use raft::{
    AppendOutcome, Body, Change, Dice, Duration, Flaw, InstallOutcome, Message, Reason, Role, ServerId,
    ServerSet, Time, VotePurpose,
};
use sim::{
    Action, ClusterAction, Event, EventKind, LinkAction, Links, MessageId, Operation, Packet, Permille,
    ServerAction, Setting, Setup, Span, World,
};

/// What a run has, apart from elections and requests.
#[derive(Clone, Copy, Default)]
pub(crate) struct Kind {
    pub(crate) snapshots: bool,
    pub(crate) changes_members: bool,
    /// Whether each event has a number: counted for each server, or for all.
    pub(crate) numbers: Option<Numbers>,
    pub(crate) flaw: Option<Flaw>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Numbers {
    OfServer,
    OfAll,
}

/// The lines of a run.
pub(crate) fn run(seed: u64, kind: Kind) -> Vec<String> {
    let mut dice = Dice::keyed(seed, &[1]);
    let mut world = World::new(setup(seed, kind, &mut dice)).expect("the defaults work");
    let mut scribe = TraceWriter { kind, ..TraceWriter::default() };
    let mut out = Vec::new();
    for (most, set) in [
        (150, LinkAction::SetLoss as fn(Permille) -> LinkAction),
        (100, LinkAction::SetDuplication),
        (100, LinkAction::SetReordering),
    ] {
        let share = Permille::new(dice.below(most) as u16).expect("it is below one");
        let _ = world.act(Action::Links(Links::ALL, set(share)), &mut out);
    }
    out.clear();
    for round in 1..=40 {
        let until = Time::from_micros(round * 100_000);
        while world.next_event_at().is_some_and(|at| at <= until) {
            world.step(&mut out);
            scribe.note(&world, &out);
            out.clear();
        }
        // Most actions are impossible now and then.
        let _ = world.act(act(&mut dice, &world, kind), &mut out);
        scribe.note(&world, &out);
        out.clear();
    }
    scribe.lines
}

fn setup(seed: u64, kind: Kind, dice: &mut Dice) -> Setup {
    let mut setup = Setup { seed, servers: 3 + dice.below(3) as u8, ..Setup::default() };
    setup.load_interval = Some(Duration::from_millis(60 + dice.below(200)));
    // A handler returns when everything is on disk.
    setup.disk_latency = Span { min: Duration::ZERO, max: Duration::ZERO };
    setup.compact_after = kind.snapshots.then(|| 2 + dice.below(6) as u32);
    let mut flip = || dice.below(2) == 0;
    for setting in [
        Setting::NoOp(flip()),
        Setting::Backtracking(flip()),
        Setting::LeaderStickiness(flip()),
        Setting::CheckQuorum(flip()),
        Setting::PreVote(flip()),
    ] {
        setup.set(setting);
    }
    if let Some(flaw) = kind.flaw {
        setup.set(Setting::Flaw(flaw, true));
        // These shapes are rare if a leader sends all entries at once, or begins with one of its own.
        if matches!(flaw, Flaw::CommitOldTerm | Flaw::CommitPastLastNewEntry) {
            setup.set(Setting::NoOp(false));
            setup.config.max_batch = 1;
        }
    }
    setup
}

fn act(dice: &mut Dice, world: &World, kind: Kind) -> Action {
    let servers = world.hosts().len() as u64;
    let mut any = || ServerId::new(dice.below(servers) as u8 + 1);
    let (one, other) = (any(), any());
    let links = Links { from: [one].into_iter().collect(), to: ServerSet::first(9), both_ways: true };
    match dice.below(if kind.changes_members { 14 } else { 11 }) {
        0 => Action::Server(one, ServerAction::CrashSynced),
        1..=3 => Action::Server(one, ServerAction::Restart),
        4 => Action::Server(one, ServerAction::Campaign),
        5 => Action::Links(links, LinkAction::Cut),
        6 | 7 => Action::Links(links, LinkAction::Heal),
        8 => Action::Cluster(ClusterAction::Partition(vec![[one, other].into_iter().collect()])),
        9 => Action::Cluster(ClusterAction::TransferLeadership { via: None, to: one }),
        10 => {
            let operation = Operation::parse("set x 1").expect("an operation");
            Action::Cluster(ClusterAction::Request { client: World::VISITOR, via: None, operation })
        }
        11 => change(Change::AddVoter(ServerId::new(servers as u8 + 1))),
        12 => change(Change::Remove(one)),
        _ => change(Change::Replace([one, other, ServerId::new(servers as u8)].into_iter().collect())),
    }
}

fn change(change: Change) -> Action {
    Action::Cluster(ClusterAction::ChangeMembership { via: None, change })
}

#[derive(Default)]
struct TraceWriter {
    kind: Kind,
    lines: Vec<String>,
    counts: BTreeMap<u8, u64>,
    /// The state that each server has reported.
    told: BTreeMap<ServerId, String>,
    /// Requests whose replies weren't sent yet.
    open: Vec<Message>,
    /// The requests that were answered, by the id of the reply.
    answered: BTreeMap<MessageId, Message>,
    now: Time,
}

impl TraceWriter {
    fn note(&mut self, world: &World, happened: &[Event]) {
        if self.now < world.now() {
            self.now = world.now();
            for request in std::mem::take(&mut self.open) {
                self.write_event(world, request.to, &format!(",{}", rpc(&request)));
            }
        }
        for event in happened {
            match &event.kind {
                EventKind::Arrived { packet: Packet::Raft(message), .. } if is_request(message) => {
                    self.open.push(message.clone());
                }
                EventKind::Arrived { id, packet: Packet::Raft(message) } => {
                    if let Some(request) = self.answered.get(id).cloned() {
                        let (rpc, reply) = (rpc(&request), reply(message));
                        self.write_event(
                            world,
                            message.to,
                            &format!(",{rpc},{reply},\"from\":{}", message.from.number()),
                        );
                    }
                }
                EventKind::Sent { id, packet: Packet::Raft(message), copy_of } => {
                    if let Some(request) = copy_of.and_then(|id| self.answered.get(&id)).cloned() {
                        self.answered.insert(*id, request);
                    } else if let Some(index) = self.open.iter().position(|request| answers(message, request))
                    {
                        let request = self.open.remove(index);
                        self.write_event(
                            world,
                            message.from,
                            &format!(",{},{}", rpc(&request), reply(message)),
                        );
                        self.answered.insert(*id, request);
                    }
                }
                EventKind::Explained { server, reason: Reason::Started { .. } } => {
                    self.open.retain(|request| request.to != *server);
                    self.write_event(world, *server, ",\"event\":\"start\"");
                }
                _ => {}
            }
        }
        for host in world.hosts() {
            let handles = self.open.iter().any(|request| request.to == host.id());
            let state = state(world, host.id(), self.kind);
            if host.server().is_some() && !handles && self.told.get(&host.id()) != Some(&state) {
                self.write_event(world, host.id(), "");
            }
        }
    }

    fn write_event(&mut self, world: &World, server: ServerId, event: &str) {
        if world.server(server).is_none() {
            return;
        }
        let state = state(world, server, self.kind);
        let micros = world.now().as_micros();
        let time = format!("{}.{:03}", micros / 1_000, micros % 1_000);
        let number = self.kind.numbers.map_or(String::new(), |numbers| {
            let key = if numbers == Numbers::OfAll { 0 } else { server.number() };
            let count = self.counts.entry(key).or_default();
            *count += 1;
            format!(",\"number\":{count}")
        });
        self.lines.push(format!("{{\"server\":{},\"time\":{time}{number}{event},{state}}}", server.number()));
        self.told.insert(server, state);
    }
}

fn is_request(message: &Message) -> bool {
    matches!(message.body, Body::RequestVote(_) | Body::AppendEntries(_) | Body::InstallSnapshot(_))
}

fn answers(reply: &Message, request: &Message) -> bool {
    (reply.from, reply.to) == (request.to, request.from)
        && matches!(
            (&request.body, &reply.body),
            (Body::RequestVote(_), Body::RequestVoteReply(_))
                | (Body::AppendEntries(_), Body::AppendEntriesReply(_))
                | (Body::InstallSnapshot(_), Body::InstallSnapshotReply(_))
        )
}

fn state(world: &World, server: ServerId, kind: Kind) -> String {
    let Some(running) = world.server(server) else { return String::new() };
    let state = running.state();
    let role = match running.role() {
        Role::Follower(_) => "follower",
        Role::Candidate(_) => "candidate",
        Role::Leader(_) => "leader",
    };
    let vote = state.voted_for().map_or("null".to_owned(), |vote| vote.number().to_string());
    let terms: Vec<String> = state.log().iter().map(|entry| entry.term.0.to_string()).collect();
    let mut text = format!(
        "\"state\":\"{role}\",\"currentTerm\":{},\"votedFor\":{vote},\"log\":[{}],\"commitIndex\":{}",
        state.current_term().0,
        terms.join(","),
        state.commit_index().0
    );
    if kind.snapshots {
        let _ = write!(text, ",\"logStart\":{}", state.log().base_index().0);
    }
    if kind.changes_members {
        let list =
            |set: ServerSet| set.iter().map(|id| id.number().to_string()).collect::<Vec<_>>().join(",");
        let members = state.membership();
        let _ = match members.outgoing.is_empty() {
            true => write!(text, ",\"members\":[{}]", list(members.voters)),
            false => write!(text, ",\"members\":[[{}],[{}]]", list(members.outgoing), list(members.voters)),
        };
    }
    text
}

/// The name and the arguments.
fn rpc(message: &Message) -> String {
    let (term, from) = (message.term.0, message.from.number());
    match &message.body {
        Body::RequestVote(request) => format!(
            "\"event\":\"RequestVote\",\"args\":{{\"term\":{term},\"candidateId\":{from},\"lastLogIndex\":{},\"lastLogTerm\":{}{}}}",
            request.last_log_index.0,
            request.last_log_term.0,
            if request.purpose == VotePurpose::PreVote { ",\"preVote\":true" } else { "" }
        ),
        Body::AppendEntries(request) => {
            let entries: Vec<String> =
                request.entries.iter().map(|entry| format!("{{\"term\":{}}}", entry.term.0)).collect();
            format!(
                "\"event\":\"AppendEntries\",\"args\":{{\"term\":{term},\"leaderId\":{from},\"prevLogIndex\":{},\"prevLogTerm\":{},\"entries\":[{}],\"leaderCommit\":{}}}",
                request.prev_log_index.0,
                request.prev_log_term.0,
                entries.join(","),
                request.leader_commit.0
            )
        }
        Body::InstallSnapshot(request) => format!(
            "\"event\":\"InstallSnapshot\",\"args\":{{\"term\":{term},\"leaderId\":{from},\"lastIncludedIndex\":{},\"lastIncludedTerm\":{}}}",
            request.meta.last_included_index.0, request.meta.last_included_term.0
        ),
        body => panic!("{body:?} is no request"),
    }
}

fn reply(message: &Message) -> String {
    let term = message.term.0;
    match &message.body {
        Body::RequestVoteReply(reply) => {
            format!("\"reply\":{{\"term\":{term},\"voteGranted\":{}}}", reply.vote_granted)
        }
        Body::AppendEntriesReply(reply) => {
            let success = matches!(reply.outcome, AppendOutcome::Matches { .. });
            format!("\"reply\":{{\"term\":{term},\"success\":{success}}}")
        }
        Body::InstallSnapshotReply(reply) => {
            let _: InstallOutcome = reply.outcome;
            format!("\"reply\":{{\"term\":{term}}}")
        }
        body => panic!("{body:?} is no reply"),
    }
}
