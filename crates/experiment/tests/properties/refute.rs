//! Continues the simulation from a moment, to check whether the predictions made at that moment come true.

use std::ops::ControlFlow::{self, Break, Continue};

use raft::{
    AppendOutcome, Body, ClientId, Duration, LogIndex, Membership, Reason, Role, ServerId, ServerSet, Term,
    Time,
};
use scenario::{Prediction, Sentence, could_win};
use sim::{
    Action, Answer, ClusterAction, Endpoint, Event, EventKind, Host, Interception, Key, LinkAction, Links,
    MessageAction, MessageId, MessageKind, MessagePattern, Operation, Packet, Permille, ServerAction, Status,
    World,
};

/// A description of what contradicts a prediction, or `None` if nothing does.
type Refutation = Option<String>;

/// How much virtual time to simulate when checking a prediction.
const LONG: Duration = Duration::from_millis(1_500);
/// The tolerance for timer deadlines in microseconds. It is needed because a server's local clock is rounded.
const ROUNDED: u64 = 20;

pub(super) fn refute(world: &World, prediction: Prediction) -> Refutation {
    let moment = world;
    match prediction {
        Prediction::CannotWin(server) => {
            (could_win(&silent(world, Some(server)), server)?).then(|| format!("{server} wins an election"))
        }
        Prediction::Rests(server) => play(world, world.now() + LONG, |_, event| match event.kind {
            EventKind::Explained { server: acts, .. } if acts == server => {
                Break(Some(format!("it acts at {}", at(event.at))))
            }
            _ => Continue(()),
        }),
        Prediction::TimesOut { server, at } => times_out(world, server, at),
        Prediction::Hears { server, from } => (next_from(world, from, server, |_| true) == Heard::Nothing)
            .then(|| format!("{server} hears nothing from {from}")),
        Prediction::HearsNothing { server, from } => (next_from(world, from, server, |_| true)
            == Heard::Message)
            .then(|| format!("{server} hears from {from}")),
        Prediction::Learns { server, from, index } => {
            let knows = |world: &World| {
                world.server(server).is_some_and(|server| index <= server.state().commit_index())
            };
            (next_from(world, from, server, knows) == Heard::Nothing)
                .then(|| format!("{server} never learns it"))
        }
        Prediction::Arrives { message, at: due } => {
            let gone = play(world, due, |_, event| match event.kind {
                EventKind::Arrived { id, .. } if id == message => Break(Some(event.at)),
                _ => Continue(()),
            });
            (gone != Some(due)).then(|| format!("it arrives at {gone:?} instead of {due:?}"))
        }
        Prediction::NeverArrives(message) => play(world, world.now() + LONG, |_, event| match event.kind {
            EventKind::Arrived { id, .. } if id == message => {
                Break(Some(format!("it arrives at {}", at(event.at))))
            }
            _ => Continue(()),
        }),
        Prediction::Stays { index, term } | Prediction::NextLeaderHas { index, term } => {
            let winner = winner(world, |has| !has, index, term)?;
            Some(format!("{winner} could win without entry {index} of term {term}"))
        }
        Prediction::NoLeaderHas { index, term } => {
            let winner = winner(world, |has| has, index, term)?;
            Some(format!("{winner} could win with entry {index} of term {term}"))
        }
        Prediction::CanBeLost { index, term } => winner(world, |has| !has, index, term)
            .is_none()
            .then(|| format!("no server without entry {index} of term {term} could win")),
        Prediction::CanReturn { index, term } => winner(world, |has| has, index, term)
            .is_none()
            .then(|| format!("no server with entry {index} of term {term} could win")),
        Prediction::AwaitsDisk { server, index } => awaits_disk(world, server, index),
        Prediction::AwaitsAnswer { leader, from, index } => awaits_answer(world, leader, from, index),
        Prediction::LeadsAlone { server, term } => play(world, world.now() + LONG, |world, event| {
            let EventKind::Explained { server: acts, reason } = &event.kind else { return Continue(()) };
            match reason {
                Reason::BecameLeader { term: leads, .. } if *leads == term && has_votes(moment, server) => {
                    Break(Some(format!("{acts} also leads term {term}")))
                }
                Reason::StartedElection { .. } if *acts == server => {
                    Break(Some(format!("it starts an election at {}", at(event.at))))
                }
                // The prediction only holds while the server leads. Once the server has stepped down, it may start an election like
                // any follower, so stop checking.
                _ if world.host(server).is_none_or(|host| host.leading().is_none()) => Break(None),
                _ => Continue(()),
            }
        }),
        Prediction::WouldNotStand(server) => {
            let (mut world, mut record) = (world.clone(), Vec::new());
            world.act(Action::Server(server, ServerAction::Campaign), &mut record).ok()?;
            let stands = |event: &Event| {
                matches!(event.kind, EventKind::Explained { reason: Reason::StartedElection { .. }, .. })
            };
            record.iter().any(stands).then(|| format!("{server} starts an election"))
        }
        Prediction::WouldIgnore { voter, candidate } => would_ignore(world, voter, candidate),
        Prediction::Refuses { voter, candidate, term } => {
            play(world, world.now() + LONG, |_, event| match event.kind {
                EventKind::Explained {
                    server,
                    reason: Reason::CountedVote { from, term: of, pre_vote: false, .. },
                } if (server, from, of) == (candidate, voter, term) => {
                    Break(Some(format!("it gets the vote at {}", at(event.at))))
                }
                _ => Continue(()),
            })
        }
        Prediction::Needs { leader, index, more } => {
            let (_, _, before) = acknowledged(world, leader, index)?;
            needs(world, leader, index, |membership, now| {
                more <= now.difference(before).intersection(membership.voters).len()
            })
        }
        Prediction::NeedsBoth { leader, index } => {
            needs(world, leader, index, |membership, now| membership.is_quorum(now))
        }
        Prediction::CommitsWith { leader, index, with } => {
            let term = world.host(leader)?.term();
            play(world, world.now() + LONG, |world, _| match world.server(leader) {
                Some(server) if server.is_leader() && server.state().current_term() == term => {
                    let commit = server.state().commit_index();
                    let is_early = index <= commit && commit < with;
                    if is_early {
                        Break(Some(format!("it commits only up to entry {commit}")))
                    } else {
                        Continue(())
                    }
                }
                _ => Break(None),
            })
        }
        Prediction::Replaces { leader, server, index, term } => replaces(world, leader, server, index, term),
        Prediction::AnswersAfter { server, client, index } => {
            play(world, world.now() + LONG, |world, event| match &event.kind {
                EventKind::Sent { packet, .. }
                    if answers(moment, packet, client) && packet.from() == Endpoint::Server(server) =>
                {
                    let applied =
                        world.server(server).map_or(LogIndex::ZERO, |server| server.state().last_applied());
                    Break((applied < index).then(|| format!("{server} answers after entry {applied}")))
                }
                _ => Continue(()),
            })
        }
        Prediction::AwaitsReply { server, client } => {
            play(world, world.now() + LONG, |_, event| match &event.kind {
                EventKind::Arrived { packet: Packet::Raft(message), .. } if message.to == server => {
                    Break(None)
                }
                EventKind::Sent { packet, .. }
                    if answers(moment, packet, client) && packet.from() == Endpoint::Server(server) =>
                {
                    Break(Some(format!("it answers at {}, before any reply", at(event.at))))
                }
                _ => Continue(()),
            })
        }
        Prediction::GetsNoAnswer(client) => play(world, world.now() + LONG, |_, event| match &event.kind {
            EventKind::Arrived { packet, .. } if answers(moment, packet, client) => {
                Break(Some(format!("an answer arrives at {}", at(event.at))))
            }
            EventKind::Sent { packet: Packet::Request { client: asks, .. }, .. } if *asks == client => {
                Break(None)
            }
            _ => Continue(()),
        }),
        Prediction::AsksNothing(client) => play(world, world.now() + LONG, |_, event| match &event.kind {
            EventKind::Sent { packet: Packet::Request { client: asks, .. }, .. } if *asks == client => {
                Break(Some(format!("it asks at {}", at(event.at))))
            }
            _ => Continue(()),
        }),
        Prediction::AsksAgain { client, at } | Prediction::GivesUp { client, at } => {
            let gives_up = matches!(prediction, Prediction::GivesUp { .. });
            let world = &without_messages(world, |packet| packet.to() == Endpoint::Client(client));
            let mut world = world.clone();
            intercept(
                &mut world,
                MessagePattern { to: Some(Endpoint::Client(client)), ..MessagePattern::default() },
            );
            let did = play(&world, at + LONG, |_, event| match &event.kind {
                EventKind::Sent { packet: Packet::Request { client: asks, .. }, .. } if *asks == client => {
                    Break(Some((event.at, false)))
                }
                EventKind::GaveUp { client: gives, .. } if *gives == client => Break(Some((event.at, true))),
                _ => Continue(()),
            });
            (did != Some((at, gives_up)))
                .then(|| format!("what it does next is {did:?}, not {:?}", (at, gives_up)))
        }
    }
}

/// Whether a packet answers the client's pending request, rather than an earlier request.
fn answers(world: &World, packet: &Packet, client: ClientId) -> bool {
    let known = world.clients().iter().find(|known| known.id() == client);
    let serial = known.and_then(|client| client.call()).map(|call| call.serial);
    match packet {
        Packet::Answer { client: to, serial: of, answer: Answer::Done { .. }, .. } => {
            *to == client && serial == Some(*of)
        }
        _ => false,
    }
}

/// Checks that an explanation is complete: if a follower can't win an election, the answer to "why isn't it the leader?" must say so.
pub(super) fn find_missing(world: &World, server: ServerId, sentences: &[Sentence]) -> Refutation {
    let says_so = |prediction: &Prediction| match prediction {
        Prediction::CannotWin(who) | Prediction::Rests(who) => *who == server,
        _ => false,
    };
    let is_follower = world.server(server).is_some_and(|server| matches!(server.role(), Role::Follower(_)));
    if !is_follower || sentences.iter().flat_map(|sentence| &sentence.predictions).any(says_so) {
        return None;
    }
    // Skip the cases in which it is unclear whether `server` can win: a disk is so slow that winning takes luck, another candidate
    // may be about to win, or a new configuration may be about to take effect.
    let shortest = world.setup().config.election_timeout_min;
    // A full disk can also make the case unclear. A voter with a full disk can't store a new vote, but it can repeat an earlier
    // vote for `server`, in a term that `server` has since forgotten. Whether `server` wins with that vote depends on luck.
    let (membership, term) = (world.host(server)?.membership(), world.host(server)?.term());
    let is_unclear = |host: &Host| {
        host.disk_latency().is_some_and(|latency| shortest <= latency.max)
            || host.is_disk_full() && host.vote() == Some(server) && term < host.term()
            // A leader with a corrupt disk may stop before or after it has voted.
            || host.disk().corrupt().is_some() && host.status() == Status::Leader
            || host.status() == Status::Candidate
            || host.membership() != membership
            || host.membership().is_joint()
    };
    if world.hosts().iter().any(is_unclear) {
        return None;
    }
    let can_win = could_win(&silent(world, Some(server)), server)?;
    (!can_win).then(|| format!("{server} can't win, and nothing says why"))
}

/// Checks the claim that a server could win an election: the server must be able to reach a majority. This check is independent
/// of the code that makes the claim.
pub(super) fn refute_winner(world: &World, server: ServerId) -> Refutation {
    let host = world.host(server)?;
    let answers = |other: &ServerId| {
        let is_up = world.host(*other).is_some_and(|other| other.server().is_some() && !other.is_paused());
        *other == server || is_up && !world.link(server, *other).cut && !world.link(*other, server).cut
    };
    let Membership { voters, outgoing, .. } = host.membership();
    let reached: ServerSet = voters.union(outgoing).iter().filter(answers).collect();
    // The current links may not decide the matter. A candidate may have received its votes before the links were cut, and messages
    // in flight may bring a new configuration. So the claim isn't refuted in those cases.
    let is_candidate = host.server().is_some_and(|server| matches!(server.role(), Role::Candidate(_)));
    // Don't judge a joint configuration, because fewer servers may be enough for a majority once it has ended.
    let is_certain = !is_candidate
        && outgoing.is_empty()
        && world.hosts().iter().all(|other| other.membership() == host.membership());
    let brings_more = world.flights().any(|(_, flight)| flight.packet.is(MessageKind::Entries));
    (is_certain && !brings_more && !host.membership().is_quorum(reached))
        .then(|| format!("{server} reaches only {reached:?}"))
}

/// Whether a majority still remembers its vote for `leader` or has moved to a later term. If too many disks have lost the vote,
/// the term could get a second leader.
fn has_votes(world: &World, leader: ServerId) -> bool {
    let Some(leading) = world.host(leader) else { return false };
    let remembers = |host: &&Host| {
        leading.term() < host.term() || (host.term(), host.vote()) == (leading.term(), Some(leader))
    };
    leading.membership().is_quorum(world.hosts().iter().filter(remembers).map(Host::id).collect())
}

fn at(time: Time) -> String {
    format!("{} µs", time.as_micros())
}

/// Runs a copy of the world, and passes each event to `see`. Stops when `see` returns `Break`, or at the time `end`.
fn play<T>(
    world: &World,
    end: Time,
    mut see: impl FnMut(&World, &Event) -> ControlFlow<Option<T>>,
) -> Option<T> {
    let (mut world, mut record) = (world.clone(), Vec::new());
    while world.next_event_at().is_some_and(|due| due <= end) {
        record.clear();
        world.step(&mut record);
        for event in &record {
            if let Break(result) = see(&world, event) {
                return result;
            }
        }
    }
    None
}

fn act(world: &mut World, action: Action) {
    // Ignore errors: some actions are impossible, such as resuming a server that isn't paused.
    let _ = world.act(action, &mut Vec::new());
}

fn intercept(world: &mut World, pattern: MessagePattern) {
    act(world, Action::Cluster(ClusterAction::Intercept(pattern, Interception::Drop)));
}

fn without_messages(world: &World, such: impl Fn(&Packet) -> bool) -> World {
    let mut world = world.clone();
    let flights: Vec<MessageId> =
        world.flights().filter(|(_, flight)| such(&flight.packet)).map(|(id, _)| id).collect();
    for id in flights {
        act(&mut world, Action::Message(id, MessageAction::Drop));
    }
    world
}

/// A copy of the world without log replication: all messages in flight are dropped, and only the server `except` may send entries
/// or snapshots.
fn silent(world: &World, except: Option<ServerId>) -> World {
    let mut world = without_messages(world, |_| true);
    for from in world.hosts().iter().map(Host::id).filter(|id| Some(*id) != except).collect::<Vec<_>>() {
        for kind in [MessageKind::AppendEntries, MessageKind::InstallSnapshot] {
            let from = Some(Endpoint::Server(from));
            intercept(&mut world, MessagePattern { from, to: None, kind: Some(kind) });
        }
    }
    world
}

/// Checks that the server's timer fires at `due`, and not earlier, if the server receives no messages.
fn times_out(world: &World, server: ServerId, due: Time) -> Refutation {
    let mut deaf = without_messages(world, |packet| packet.to() == Endpoint::Server(server));
    intercept(&mut deaf, MessagePattern { to: Some(Endpoint::Server(server)), ..MessagePattern::default() });
    let deadline = deaf.server(server)?.deadline();
    let ends = play(&deaf, due + LONG, |world, event| {
        let is_set = world.server(server).is_some_and(|server| server.deadline() == deadline);
        if is_set { Continue(()) } else { Break(Some(event.at)) }
    });
    let is_exact =
        ends.is_some_and(|ends| ends.since(due).as_micros().max(due.since(ends).as_micros()) <= ROUNDED);
    // A candidate that needs no other votes wins the election before its timer fires.
    let wins = deaf.server(server).is_some_and(|running| matches!(running.role(), Role::Candidate(_)))
        && deaf.host(server).is_some_and(|host| host.membership().is_quorum([server].into_iter().collect()));
    (!is_exact && !wins).then(|| format!("its timer runs out at {ends:?} instead of {due:?}"))
}

#[derive(Clone, Copy, PartialEq, Debug)]
enum Heard {
    /// The receiver got a message that was sent after the check began.
    Message,
    Nothing,
    /// Before any such message arrived, the sender's role, term or configuration changed, or the receiver's term changed.
    Changed,
}

/// Continues the run to see whether the server `to` receives a new AppendEntries or InstallSnapshot message from the server `from`.
/// Messages that are already in flight don't count. A new message only counts if `is_true` returns true just after the message has
/// arrived.
fn next_from(world: &World, from: ServerId, to: ServerId, is_true: impl Fn(&World) -> bool) -> Heard {
    let role = |world: &World| {
        let server = world.server(from)?;
        let follows = world.host(to).map(Host::term);
        Some((server.state().current_term(), server.is_leader(), server.state().membership(), follows))
    };
    let (now, before) = (role(world), world.flights().map(|(id, _)| id).max());
    let heard = play(world, world.now() + LONG, |world, event| match &event.kind {
        _ if role(world) != now => Break(Some(Heard::Changed)),
        EventKind::Arrived { id, packet: Packet::Raft(message) }
            if (message.from, message.to) == (from, to)
                && before < Some(*id)
                && matches!(message.body, Body::AppendEntries(_) | Body::InstallSnapshot(_))
                && is_true(world) =>
        {
            Break(Some(Heard::Message))
        }
        _ => Continue(()),
    });
    heard.unwrap_or(Heard::Nothing)
}

/// Repairs all faults, and then finds a server that could win an election. `such` filters the servers to try. It is called with a
/// flag that says whether a server has the entry with this `index` and `term`.
fn winner(world: &World, such: impl Fn(bool) -> bool, index: LogIndex, term: Term) -> Option<ServerId> {
    let mut world = world.clone();
    act(&mut world, Action::Links(Links::ALL, LinkAction::Heal));
    act(&mut world, Action::Links(Links::ALL, LinkAction::SetLoss(Permille::ZERO)));
    act(&mut world, Action::Cluster(ClusterAction::StopIntercepting(None)));
    let ids: Vec<ServerId> = world.hosts().iter().map(Host::id).collect();
    let latency = world.setup().disk_latency;
    for id in &ids {
        for action in [
            ServerAction::FreeDisk,
            ServerAction::Repair,
            ServerAction::SetDiskLatency(latency),
            ServerAction::CrashSynced,
            ServerAction::Restart,
        ] {
            act(&mut world, Action::Server(*id, action));
        }
    }
    // Skip a server whose snapshot covers the entry: such entries are committed, but the snapshot doesn't show their terms.
    let fits = |id: &ServerId| {
        world.host(*id).is_some_and(|host| {
            let log = host.log();
            log.base_index() <= index && such(log.term_at(index) == Some(term))
        })
    };
    ids.iter().copied().filter(fits).find(|id| could_win(&silent(&world, None), *id) == Some(true))
}

/// Checks that `voter` would ignore `candidate`: makes the candidate time out now, and delivers its vote request at once.
fn would_ignore(world: &World, voter: ServerId, candidate: ServerId) -> Refutation {
    let mut world = without_messages(world, |_| true);
    act(&mut world, Action::Server(candidate, ServerAction::TimeOut));
    world.settle();
    let asks = |packet: &Packet| match packet {
        Packet::Raft(message) => {
            (message.from, message.to) == (candidate, voter) && matches!(message.body, Body::RequestVote(_))
        }
        _ => false,
    };
    // Take the last request, because the candidate's disk may have held back requests from earlier elections.
    let (request, _) = world.flights().filter(|(_, flight)| asks(&flight.packet)).last()?;
    let mut record = Vec::new();
    world.act(Action::Message(request, MessageAction::Deliver), &mut record).ok()?;
    let votes = |event: &Event| match event.kind {
        EventKind::Explained { server, reason: Reason::GrantedVote { .. } } => server == voter,
        _ => false,
    };
    record.iter().any(votes).then(|| format!("{voter} votes for {candidate}"))
}

/// The leader's term, its configuration, and the servers that it knows to have the entry at `index`. `None` if it isn't the leader.
fn acknowledged(world: &World, leader: ServerId, index: LogIndex) -> Option<(Term, Membership, ServerSet)> {
    let (state, progress) = world.host(leader)?.leading()?;
    let followers = progress.followers().filter(|(_, progress)| index <= progress.match_index);
    let mut voters: ServerSet = followers.map(|(follower, _)| follower).collect();
    if index <= state.log().durable_index() {
        voters.insert(leader);
    }
    Some((state.current_term(), state.membership(), voters))
}

/// Checks that the leader commits an entry exactly when enough servers have acknowledged the entry.
fn needs(
    world: &World,
    leader: ServerId,
    index: LogIndex,
    are_enough: impl Fn(Membership, ServerSet) -> bool,
) -> Refutation {
    let (term, membership, _) = acknowledged(world, leader, index)?;
    play(world, world.now() + LONG, |world, event| {
        let same = acknowledged(world, leader, index).filter(|now| (now.0, now.1) == (term, membership));
        let Some((_, _, servers)) = same else { return Break(None) };
        let is_committed = world.server(leader).is_some_and(|server| index <= server.state().commit_index());
        match (are_enough(membership, servers), is_committed) {
            (true, true) => Break(None),
            (false, false) => Continue(()),
            _ => Break(Some(format!("with {servers:?} at {}, committed is {is_committed}", at(event.at)))),
        }
    })
}

/// Checks that `server` replaces its entry with this index and term. The entry must be gone once the server has acknowledged
/// that index to the leader. Clients send requests to the leader, so that the leader's log grows.
fn replaces(world: &World, leader: ServerId, server: ServerId, index: LogIndex, term: Term) -> Refutation {
    let mut world = world.clone();
    let leads = world.host(leader)?.term();
    for client in 20..24 {
        let operation = Operation::Set { key: Key::new("x").ok()?, value: 1 };
        let request = ClusterAction::Request { client: ClientId(client), via: Some(leader), operation };
        act(&mut world, Action::Cluster(request));
    }
    play(&world, world.now() + LONG, |world, event| {
        let Some((now, _, voters)) = acknowledged(world, leader, index) else { return Break(None) };
        let has = world.host(server).is_some_and(|host| host.log().term_at(index) == Some(term));
        match voters.contains(server) && has {
            _ if now != leads => Break(None),
            true => Break(Some(format!("{server} still has it at {}", at(event.at)))),
            false => Continue(()),
        }
    })
}

fn awaits_disk(world: &World, server: ServerId, index: LogIndex) -> Refutation {
    if world.host(server)?.disk().writing() == 0 {
        return Some(format!("{server}'s disk is idle"));
    }
    play(world, world.now() + LONG, |_, event| match &event.kind {
        EventKind::Synced { server: synced, .. } if *synced == server => Break(None),
        EventKind::Sent { packet: Packet::Raft(message), .. } if message.from == server => {
            match &message.body {
                Body::AppendEntriesReply(reply) => match reply.outcome {
                    AppendOutcome::Matches { match_index } if index <= match_index => {
                        Break(Some(format!("{server} acknowledges it at {}, before", at(event.at))))
                    }
                    _ => Continue(()),
                },
                _ => Continue(()),
            }
        }
        _ => Continue(()),
    })
}

fn awaits_answer(world: &World, leader: ServerId, from: ServerId, index: LogIndex) -> Refutation {
    let term = world.host(leader)?.log().term_at(index);
    if term.is_some() && world.host(from)?.log().term_at(index) == term {
        return Some(format!("{from} has entry {index}, so {leader} has sent it"));
    }
    play(world, world.now() + LONG, |world, event| match &event.kind {
        _ if !world.server(leader).is_some_and(|server| matches!(server.role(), Role::Leader(_))) => {
            Break(None)
        }
        EventKind::Arrived { packet: Packet::Raft(message), .. }
            if (message.from, message.to) == (from, leader) =>
        {
            Break(None)
        }
        EventKind::Sent { packet: Packet::Raft(message), .. }
            if (message.from, message.to) == (leader, from) =>
        {
            match &message.body {
                Body::AppendEntries(append) if append.entries.iter().any(|entry| entry.index == index) => {
                    Break(Some(format!("it sends entry {index} at {}, without an answer", at(event.at))))
                }
                _ => Continue(()),
            }
        }
        _ => Continue(()),
    })
}
