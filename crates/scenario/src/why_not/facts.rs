//! What keeps two servers from communicating, and which messages are in flight between them.
//!
//! All explanations use this module to find out which servers reach each other, so that no explanation overlooks an obstacle.
//! `could.rs` answers the same questions about elections by simulating a copy of the world, and a test compares the two.

use language::{tr, translatable, translated};
use raft::{Body, Duration, LogIndex, Message, Server, ServerId, ServerSet, Term, Time};
use sim::{
    Endpoint, Flight, Host, HostLog, Interception, MessageId, MessageKind, MessagePattern, Packet, World,
};

use super::Prediction;
use crate::narrate::words::{list, millis};

/// A part of an explanation's sentence, together with any prediction that this part makes about the run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Clause {
    pub(super) text: String,
    pub(super) predictions: Vec<Prediction>,
}

impl Clause {
    pub(super) fn new(text: impl Into<String>, predictions: impl IntoIterator<Item = Prediction>) -> Clause {
        Clause { text: text.into(), predictions: predictions.into_iter().collect() }
    }
}

impl<T: Into<String>> From<T> for Clause {
    fn from(text: T) -> Clause {
        Clause::new(text, [])
    }
}

/// Something that keeps two servers from communicating until the situation changes. Each direction is considered separately.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Obstacle {
    Crashed,
    Paused,
    /// The voter's disk is so slow that its vote wouldn't be written before the candidate starts the next election.
    SlowDisk,
    /// The server's disk is full, so the server stops when it has to store a vote or entries.
    FullDisk,
    OtherCluster,
    Cut(Direction),
    Lossy(Direction),
    Dropped(Direction),
    Held(Direction),
}

/// The direction of a message, as seen from the server that sends the request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Direction {
    Outbound,
    Inbound,
}

impl Obstacle {
    /// All obstacles, in the order in which a sentence lists them.
    const ALL: [Obstacle; 13] = [
        Obstacle::Crashed,
        Obstacle::Paused,
        Obstacle::SlowDisk,
        Obstacle::FullDisk,
        Obstacle::OtherCluster,
        Obstacle::Cut(Direction::Outbound),
        Obstacle::Cut(Direction::Inbound),
        Obstacle::Lossy(Direction::Outbound),
        Obstacle::Lossy(Direction::Inbound),
        Obstacle::Dropped(Direction::Outbound),
        Obstacle::Dropped(Direction::Inbound),
        Obstacle::Held(Direction::Outbound),
        Obstacle::Held(Direction::Inbound),
    ];

    fn describe(self, from: ServerId, others: ServerSet, [asked, answered]: [&str; 2]) -> String {
        use Obstacle::*;
        let (is_one, asker, others) = (others.len() == 1, from.to_string(), list(others));
        let (from, to, messages) = match self {
            Cut(way) | Lossy(way) | Dropped(way) | Held(way) if way == Direction::Inbound => {
                (&others, &asker, answered)
            }
            _ => (&asker, &others, asked),
        };
        let messages = translated(messages);
        match self {
            Crashed if is_one => tr!("{others} has crashed"),
            Crashed => tr!("{others} have crashed"),
            Paused if is_one => tr!("{others} is paused"),
            Paused => tr!("{others} are paused"),
            SlowDisk if is_one => tr!("the disk of {others} takes longer than an election timeout"),
            SlowDisk => tr!("the disks of {others} take longer than an election timeout"),
            FullDisk if is_one => tr!("the disk of {others} is full"),
            FullDisk => tr!("the disks of {others} are full"),
            OtherCluster if is_one => tr!("{others} is in a cluster with another ID"),
            OtherCluster => tr!("{others} are in a cluster with another ID"),
            Cut(_) if is_one => tr!("the link from {from} to {to} is cut"),
            Cut(_) => tr!("the links from {from} to {to} are cut"),
            Lossy(_) if is_one => tr!("the link from {from} to {to} loses every message"),
            Lossy(_) => tr!("the links from {from} to {to} lose every message"),
            Dropped(_) => tr!("a rule drops {messages} from {from} to {to}"),
            Held(_) => tr!("a rule holds {messages} from {from} to {to}"),
        }
    }
}

/// The obstacle that stops all messages of `kind` from `from` to `to`, if there is one. It can be the link, an intercept rule
/// or a different cluster ID.
fn stopped(
    world: &World,
    [from, to]: [ServerId; 2],
    kind: MessageKind,
    direction: Direction,
) -> Option<Obstacle> {
    let link = world.link(from, to);
    if link.cut {
        return Some(Obstacle::Cut(direction));
    }
    if world.are_in_two_clusters(from, to) {
        return Some(Obstacle::OtherCluster);
    }
    if link.loss.get() == 1_000 {
        return Some(Obstacle::Lossy(direction));
    }
    let is = |end: Option<Endpoint>, server| end.is_none_or(|end| end == Endpoint::Server(server));
    let appends = matches!(kind, MessageKind::Heartbeat | MessageKind::Entries);
    let fits = |pattern: &MessagePattern| {
        let is_kind = |of| of == kind || appends && of == MessageKind::AppendEntries;
        is(pattern.from, from) && is(pattern.to, to) && pattern.kind.is_none_or(is_kind)
    };
    let does = |what| world.rules().iter().any(|(pattern, how)| *how == what && fits(pattern));
    if does(Interception::Drop) {
        Some(Obstacle::Dropped(direction))
    } else {
        does(Interception::Hold).then_some(Obstacle::Held(direction))
    }
}

/// A type of RPC. The first field lists the message kinds of its requests, and the second those of its replies. The third field
/// holds the words that a sentence uses for the requests and for the replies.
#[derive(Clone, Copy)]
pub(super) struct Rpc(&'static [MessageKind], &'static [MessageKind], [&'static str; 2]);

impl Rpc {
    pub(super) const ENTRIES: Rpc = Rpc(
        &[MessageKind::Entries],
        &[MessageKind::AppendEntriesReply],
        [translatable("the entries"), translatable("the acknowledgements")],
    );
    const VOTES: Rpc = Rpc(
        &[MessageKind::RequestVote],
        &[MessageKind::RequestVoteReply],
        [translatable("the vote requests"), translatable("the votes")],
    );
    const BOTH_VOTES: Rpc = Rpc(
        &[MessageKind::PreVote, MessageKind::RequestVote],
        &[MessageKind::PreVoteReply, MessageKind::RequestVoteReply],
        Rpc::VOTES.2,
    );

    /// The RPCs that must get through for `host` to win an election.
    pub(super) fn of_candidate(host: &Host) -> Rpc {
        let asks_first = host.server().is_some_and(|server| server.state().config().pre_vote);
        if asks_first { Rpc::BOTH_VOTES } else { Rpc::VOTES }
    }
}

/// Returns the `servers` that would answer if `from` sent a request now, including `from` itself. Also returns clauses that
/// explain why the other servers wouldn't.
pub(super) fn reach(world: &World, from: ServerId, servers: ServerSet, rpc: Rpc) -> (ServerSet, Vec<Clause>) {
    separated(world, from, servers, rpc, &|_| false)
}

/// Like [`reach`], but for servers that `from` has already sent a request to. If a request or a reply is still in flight, a
/// separate sentence describes that message. In that case, only these obstacles are reported: a cut link, a crashed or paused
/// server, and a slow disk.
pub(super) fn awaited(
    world: &World,
    from: ServerId,
    servers: ServerSet,
    rpc: Rpc,
) -> (ServerSet, Vec<Clause>) {
    separated(world, from, servers, rpc, &|to| has_in_flight(world, [from, to], rpc))
}

fn separated(
    world: &World,
    from: ServerId,
    servers: ServerSet,
    Rpc(asks, answers, names): Rpc,
    has_in_flight: &dyn Fn(ServerId) -> bool,
) -> (ServerSet, Vec<Clause>) {
    let obstacle = |to: ServerId| match world.host(to) {
        _ if to == from => None,
        Some(host) if host.server().is_none() => Some(Obstacle::Crashed),
        Some(host) if host.is_paused() => Some(Obstacle::Paused),
        Some(host) if asks.contains(&MessageKind::RequestVote) && is_slow(world, from, host) => {
            Some(Obstacle::SlowDisk)
        }
        _ => {
            let obstacle = |ends, kinds: &[MessageKind], direction| {
                kinds.iter().find_map(|kind| stopped(world, ends, *kind, direction))
            };
            let obstacle = obstacle([from, to], asks, Direction::Outbound)
                .or_else(|| obstacle([to, from], answers, Direction::Inbound));
            let is_full =
                world.host(to).is_some_and(|host| host.is_disk_full() && must_write(world, from, host, asks));
            let obstacle = obstacle.or(is_full.then_some(Obstacle::FullDisk));
            // If a request or reply is already in flight, ignore the obstacle unless it is a cut link. Only a cut link stops a
            // message that has already been sent.
            obstacle.filter(|obstacle| matches!(obstacle, Obstacle::Cut(_)) || !has_in_flight(to))
        }
    };
    let with =
        |wanted: Option<Obstacle>| servers.iter().filter(|to| obstacle(*to) == wanted).collect::<ServerSet>();
    let obstacles = Obstacle::ALL.into_iter().map(|obstacle| (obstacle, with(Some(obstacle))));
    let obstacles = obstacles
        .filter(|(_, others)| !others.is_empty())
        .map(|(obstacle, others)| obstacle.describe(from, others, names).into());
    (with(None), obstacles.collect())
}

/// If a server's disk keeps it from winning an election, returns a headline and a detail that say so.
pub(super) fn unfit_disk(world: &World, host: &Host) -> Option<(String, &'static str)> {
    let s = host.id();
    if host.is_disk_full() {
        let detail = translated(
            "A candidate must write its new term and its own vote to disk before it asks for votes. That write would fail, and it would stop.",
        );
        return Some((tr!("{s} can't win an election, because its disk is full"), detail));
    }
    let detail = translated(
        "A candidate must write its new term and its own vote to disk before it asks for votes. Its election timer runs out first, so it has to start again.",
    );
    is_slow(world, s, host).then(|| (tr!("{s} can't win an election, because its disk is too slow"), detail))
}

/// Whether `asked` has to write to disk before it can grant a request. No write is needed if the vote or the entries are
/// already on its disk.
fn must_write(world: &World, from: ServerId, asked: &Host, asks: &[MessageKind]) -> bool {
    let (Some(asking), held) = (world.host(from), asked.disk().held()) else { return false };
    if asks.contains(&MessageKind::RequestVote) {
        return held.voted_for != Some(from) || held.current_term <= asking.term();
    }
    HostLog::OnDisk(held).term_at(asking.log().last_index()) != Some(asking.log().last_term())
}

/// The time at which a full disk or a corrupt entry will stop `server`, if that happens soon. The time depends on the messages
/// that the server receives, so this function simulates ahead in a copy of the world.
fn stops_at(world: &World, server: ServerId) -> Option<Time> {
    const MAX_EVENTS: u32 = 500;
    world
        .host(server)
        .filter(|host| (host.is_disk_full() || host.disk().corrupt().is_some()) && host.server().is_some())?;
    let (mut world, mut record) = (world.clone(), Vec::new());
    (0..MAX_EVENTS)
        .find_map(|_| (world.step(&mut record) && world.server(server).is_none()).then(|| world.now()))
}

/// Whether the voter's disk is too slow for an election. A vote must be on disk before it is sent (Figure 2). If that write
/// takes too long, the candidate has already started its next election.
fn is_slow(world: &World, candidate: ServerId, voter: &Host) -> bool {
    let Some(candidate) = world.host(candidate) else { return false };
    // The voter can repeat a vote that is already on its disk, without another write.
    if voter.vote() == Some(candidate.id()) && candidate.term() < voter.term() {
        return false;
    }
    // A candidate can lose its current term in a crash, and restart in an earlier term. It may then reach the lost term again just
    // as an old vote for that term arrives. The voter needs no new disk write for that vote.
    let flying = world.flights().filter_map(|(_, flight)| {
        if let Packet::Raft(message) = &flight.packet { Some(message) } else { None }
    });
    let is_old_vote = |message: &Message| {
        let grants = matches!(message.body, Body::RequestVoteReply(reply) if reply.vote_granted);
        grants
            && (message.from, message.to) == (voter.id(), candidate.id())
            && candidate.term() < message.term
    };
    if voter.unsent().chain(flying).any(is_old_vote) {
        return false;
    }
    let timeout = world.setup().of(candidate.id()).config.election_timeout_max;
    let timeout = timeout.as_micros() * 1_000 / u64::from(candidate.clock_rate().get());
    let latency = voter.disk_latency().unwrap_or(world.setup().disk_latency);
    // The vote has to wait for the writes that are already queued.
    let backlog = voter.disk().busy_until().since(world.now());
    timeout <= latency.min.as_micros() || 10 * timeout <= backlog.as_micros()
}

/// The last term and index that a server uses in elections. After a failed write, they come from the log on its disk.
pub(super) fn last(host: &Host) -> (Term, LogIndex) {
    let log = if host.has_failed_write() { HostLog::OnDisk(host.disk().held()) } else { host.log() };
    log.end()
}

/// Whether a request or reply is in flight between two servers.
fn has_in_flight(world: &World, [from, to]: [ServerId; 2], Rpc(asks, answers, _): Rpc) -> bool {
    let is = |packet: &Packet, [from, to]: [ServerId; 2], kinds: &[MessageKind]| {
        let ends = (Endpoint::Server(from), Endpoint::Server(to));
        (packet.from(), packet.to()) == ends && kinds.iter().any(|kind| packet.is(*kind))
    };
    world
        .flights()
        .any(|(_, Flight { packet, .. })| is(packet, [from, to], asks) || is(packet, [to, from], answers))
}

/// Why the server `to` receives no more messages from its leader. `None` if messages still get through. Only the direction from
/// the leader to that server is considered.
pub(super) fn silence(world: &World, leader: ServerId, to: ServerId) -> Option<Clause> {
    let host = world.host(leader)?;
    let nothing = Prediction::HearsNothing { server: to, from: leader };
    // Messages that are waiting for the leader's disk will still be sent, unless the leader is paused. If there are such
    // messages, don't predict that the server hears nothing.
    let is_final = host.is_paused() || host.unsent().all(|message| message.to != to);
    let part = |text: String| Some(Clause::new(text, is_final.then_some(nothing)));
    let stops = |kind| stopped(world, [leader, to], kind, Direction::Outbound);
    match host.leading() {
        _ if world.host(to).is_some_and(Host::is_paused) => part(tr!("{to} is paused")),
        _ if host.server().is_none() => part(tr!("{leader} has crashed")),
        _ if host.is_paused() => part(tr!("{leader} is paused")),
        None => part(tr!("{leader} is no longer the leader")),
        // A leader only sends to the servers of its configuration (thesis 4.2.3).
        Some((_, knows)) if !knows.followers().any(|(follower, _)| follower == to) => {
            part(tr!("{leader} sends nothing to {to}, which is not in its configuration"))
        }
        Some(_) if let Some(wait) = late_heartbeat(world, host) => Some(
            tr!("{leader}'s clock has jumped back, so its next heartbeat is only due in {}", millis(wait))
                .into(),
        ),
        Some(_) if host.disk().corrupt().is_some() && stops_at(world, leader).is_some() => {
            Some(tr!("{leader} will stop, because it can't read its disk").into())
        }
        Some(_) if waits_for_disk(world, host, to) => {
            Some(tr!("{leader} sends nothing while it waits for its own disk").into())
        }
        Some(_) if stops(MessageKind::Heartbeat).is_none() => stops_at(world, to)
            .filter(|_| world.host(to).is_some_and(Host::is_disk_full))
            .map(|_| tr!("{to}'s full disk will stop it").into()),
        Some(_) => match (
            stops(MessageKind::Heartbeat)?,
            stops(MessageKind::Entries),
            stops(MessageKind::InstallSnapshot),
        ) {
            (obstacle, Some(_), Some(_)) => {
                part(obstacle.describe(leader, [to].into_iter().collect(), [translatable("the messages"); 2]))
            }
            (Obstacle::Held(_), ..) => Some(tr!("a rule holds the heartbeats from {leader} to {to}").into()),
            _ => Some(tr!("a rule drops the heartbeats from {leader} to {to}").into()),
        },
    }
}

/// Whether the leader's messages to the server `to` are delayed by disk writes that take longer than a heartbeat interval.
fn waits_for_disk(world: &World, leader: &Host, to: ServerId) -> bool {
    leader.server().map(|server| server.state().config()).is_some_and(|config| {
        let waits = config.leader_waits || leader.unsent().any(|message| message.to == to);
        let next_write = leader.disk_latency().unwrap_or(world.setup().disk_latency).min;
        waits && config.heartbeat_interval < leader.disk().busy_until().since(world.now()).max(next_write)
    })
}

/// The time until the leader's next heartbeat, if that is longer than the heartbeat interval because the leader's clock has
/// jumped back.
fn late_heartbeat(world: &World, leader: &Host) -> Option<Duration> {
    let server = leader.server()?;
    let due = server.timer_set() + server.state().config().heartbeat_interval;
    (leader.local_time(world.now()) < server.timer_set()).then(|| left(world, leader, due))
}

/// Builds a clause about each of `servers`. Servers with the same text share one clause: *S2, S3: in term 4*.
pub(super) fn per_server(servers: ServerSet, clause_of: &dyn Fn(ServerId) -> Clause) -> Vec<Clause> {
    let mut groups: Vec<(ServerSet, Clause)> = Vec::new();
    for server in servers.iter() {
        let Clause { text, predictions } = clause_of(server);
        match groups.iter_mut().find(|(_, known)| known.text == text) {
            Some((others, known)) => {
                others.insert(server);
                known.predictions.extend(predictions);
            }
            None => groups.push(([server].into_iter().collect(), Clause { text, predictions })),
        }
    }
    let name = |(servers, part): (ServerSet, Clause)| Clause {
        text: tr!("{}: {}", list(servers), part.text),
        ..part
    };
    groups.into_iter().map(name).collect()
}

/// What will happen to a message in flight.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Fate {
    Arrives(Time),
    Held,
    /// The receiver is paused.
    Waits,
    Lost,
}

pub(super) fn fate(world: &World, flight: &Flight) -> Fate {
    let is_cut = match (flight.packet.from(), flight.packet.to()) {
        (Endpoint::Server(from), Endpoint::Server(to)) => world.link(from, to).cut,
        _ => false,
    };
    let receiver = match flight.packet.to() {
        Endpoint::Server(server) => world.host(server),
        Endpoint::Client(_) => None,
    };
    let is_foreign =
        matches!(flight.packet, Packet::Raft(Message { to, .. }) if !world.accepts(to, flight.cluster));
    if flight.held.is_some() {
        Fate::Held
    } else if flight.doomed || is_cut || is_foreign || receiver.is_some_and(|host| host.server().is_none()) {
        Fate::Lost
    } else if flight.waits || receiver.is_some_and(Host::is_paused) {
        Fate::Waits
    } else if receiver.and_then(|host| stops_at(world, host.id())).is_some_and(|at| at < flight.arrives) {
        Fate::Lost
    } else {
        Fate::Arrives(flight.arrives)
    }
}

impl Fate {
    pub(super) fn prediction(self, message: MessageId) -> Prediction {
        match self {
            Fate::Arrives(at) => Prediction::Arrives { message, at },
            Fate::Held | Fate::Waits | Fate::Lost => Prediction::NeverArrives(message),
        }
    }
}

/// Describes the first message in flight from `from` to `to` whose body satisfies `is`: *its answer, message 17, arrives in 4 ms*.
pub(super) fn first_in_flight(
    world: &World,
    [from, to]: [ServerId; 2],
    what: &str,
    is: &dyn Fn(&Body) -> bool,
) -> Option<Clause> {
    let fits = |flight: &Flight| match &flight.packet {
        Packet::Raft(message) => (message.from, message.to) == (from, to) && is(&message.body),
        _ => false,
    };
    let (MessageId(id), flight) = world.flights().find(|(_, flight)| fits(flight))?;
    let fate = fate(world, flight);
    let text = match fate {
        Fate::Held => tr!("{what}, message {id}, is held"),
        Fate::Waits => tr!("{what}, message {id}, waits until {to} resumes"),
        Fate::Lost => tr!("{what}, message {id}, will be lost"),
        Fate::Arrives(at) => tr!("{what}, message {id}, arrives {}", until(world, at)),
    };
    Some(Clause::new(text, [fate.prediction(MessageId(id))]))
}

/// Describes `time` relative to the current time: *in 12 ms*, or *now*.
pub(super) fn until(world: &World, time: Time) -> String {
    match time.since(world.now()) {
        left if left.as_millis() == 0 => tr!("now"),
        left => tr!("in {}", millis(left)),
    }
}

/// The virtual time that remains until the server's own clock shows `deadline`.
pub(super) fn left(world: &World, host: &Host, deadline: Time) -> Duration {
    let left = deadline.since(host.local_time(world.now()));
    Duration::from_micros(left.as_micros() * 1_000 / u64::from(host.clock_rate().get()))
}

/// Predicts when a server's election timer runs out. `None` if the server is paused, or if a failing write may stop the server
/// first.
pub(super) fn times_out(world: &World, host: &Host, server: &Server) -> Option<Prediction> {
    // A full disk stops the server at its next write. While the state machine is still applying entries, it may write a
    // snapshot at any time.
    let will_stop = host.is_disk_full() && (0 < host.disk().writing() || server.state().is_applying());
    let deadline = server.deadline().filter(|_| !host.is_paused() && !will_stop)?;
    Some(Prediction::TimesOut { server: host.id(), at: when(world, host, deadline) })
}

/// The virtual time at which the server's own clock shows `deadline`.
fn when(world: &World, host: &Host, deadline: Time) -> Time {
    world.now() + left(world, host, deadline)
}

/// Joins reasons: *The link from S1 to S3 is cut; S2 has crashed.*
pub(super) fn join_clauses(reasons: &[Clause]) -> String {
    let mut text = reasons.iter().map(|part| &part.text[..]).collect::<Vec<_>>().join(translated("; "));
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    if text.is_empty() { text } else { tr!("{text}.") }
}

/// All predictions of the given clauses.
pub(super) fn predictions(reasons: Vec<Clause>) -> impl Iterator<Item = Prediction> {
    reasons.into_iter().flat_map(|part| part.predictions)
}
