//! A property test of `Knowledge` (what one server knows about the cluster). `Knowledge` must show what the server last learned, and may
//! only change because of that server's own events or clock.

use std::collections::{BTreeMap, BTreeSet};

use raft::{AppendOutcome, Body, InstallOutcome, Message, Reason, Time};
use sim::{Action, Endpoint, EventKind, Packet, World};

use super::*;
use crate::explain::belief::{Belief, Grounds};
use crate::explain::random_runs::{after, each_step, kind};
use crate::servers::is_any_cut;

/// The messages that a server has received since it last started. Each is stored with the server's local time and its term just after the
/// message arrived.
#[derive(Default)]
struct Inbox(Vec<(Time, Term, Message)>);

impl Inbox {
    fn from(&self, sender: ServerId, host: &Host) -> impl DoubleEndedIterator<Item = (Time, &Message)> {
        let term = host.term();
        self.0
            .iter()
            .filter(move |(_, own, message)| *own == term && message.from == sender)
            .map(|(at, _, message)| (*at, message))
    }

    fn has_heard(&self, sender: ServerId, host: &Host, now: Time) -> bool {
        let latest = self.from(sender, host).rfind(|(_, message)| message.term == host.term());
        latest.zip(host.server()).is_some_and(|((at, _), server)| {
            host.local_time(now).since(at) < server.state().config().election_timeout_min
        })
    }

    fn confirms(&self, sender: ServerId, index: LogIndex, host: &Host) -> bool {
        index == LogIndex::ZERO
            || self.from(sender, host).rev().any(|(_, message)| match message.body {
                Body::AppendEntriesReply(reply) => {
                    matches!(reply.outcome, AppendOutcome::Matches { match_index } if match_index >= index)
                }
                Body::InstallSnapshotReply(reply) => {
                    matches!(reply.outcome, InstallOutcome::Covers { match_index } if match_index >= index)
                }
                _ => false,
            })
    }

    fn supports(&self, knowledge: &Knowledge, host: &Host, now: Time) -> bool {
        let has_role = |peer: &Peer| {
            let shows = |body: &Body| match body {
                Body::RequestVote(_) => Status::Candidate,
                Body::AppendEntries(_) | Body::InstallSnapshot(_) | Body::TimeoutNow => Status::Leader,
                _ => Status::Follower,
            };
            peer.role.is_none_or(|role| {
                self.from(peer.id, host).rev().any(|(_, message)| shows(&message.body) == role)
            })
        };
        ServerSet::first(7).iter().all(|id| knowledge.peer(id).is_some() == self.has_heard(id, host, now))
            && knowledge.heard.iter().all(|peer| peer.term == host.term() && has_role(peer))
            && knowledge.followers.iter().all(|log| self.confirms(log.id, log.match_index, host))
    }

    fn has_grounds(&self, grounds: Grounds, host: &Host, now: Time) -> bool {
        let leader = host.server().and_then(raft::Server::leader);
        let others = host.membership().all().without(host.id());
        let is_open = |index| {
            host.leading().is_some() && index == host.log().last_index() && index > host.last_commit_index()
        };
        let says_yes =
            |message: &Message| matches!(message.body, Body::RequestVoteReply(reply) if reply.vote_granted);
        match grounds {
            Grounds::OnlyDisk => host.server().is_none(),
            Grounds::HoldsBack(index) => {
                is_open(index) && others.iter().all(|id| !self.has_heard(id, host, now))
            }
            Grounds::Confirmed(index, by) => {
                is_open(index) && by.iter().all(|id| self.confirms(id, index, host))
            }
            Grounds::Inherited(index) => is_open(index) && host.log().term_at(index) != Some(host.term()),
            Grounds::Silent(servers) => servers.iter().all(|id| !self.has_heard(id, host, now)),
            Grounds::AllAnswer => {
                host.leading().is_some() && others.iter().all(|id| self.has_heard(id, host, now))
            }
            Grounds::Votes(voters) => {
                host.status() == Status::Candidate
                    && voters.iter().all(|id| self.from(id, host).any(|(_, message)| says_yes(message)))
            }
            Grounds::HearsLeader => leader.is_some_and(|leader| self.has_heard(leader, host, now)),
            Grounds::Waits(vote) => leader.is_none() && host.vote() == vote,
        }
    }
}

fn is_true(belief: Belief, host: &Host, world: &World) -> bool {
    let is = |status, term| host.status() == status && host.term() == term;
    let follows = |leader| host.status() == Status::Follower && host.server().unwrap().leader() == leader;
    let leads = |id| {
        world.host(id).is_some_and(|other| other.status() == Status::Leader && other.term() == host.term())
    };
    let latest = world.leader().and_then(|leader| world.host(leader)).map(Host::term);
    match belief {
        Belief::Nothing => host.status() == Status::Crashed,
        Belief::Leads(term) => is(Status::Leader, term) && latest == Some(term),
        Belief::StillLeads(term) => is(Status::Leader, term) && latest > Some(term),
        Belief::Stands(term) => is(Status::Candidate, term) && host.vote() == Some(host.id()),
        Belief::WouldStand => host.status() == Status::Candidate,
        Belief::Follows(leader) => follows(Some(leader)) && leads(leader),
        Belief::FollowsInSplit(leader) => follows(Some(leader)) && is_any_cut(world),
        Belief::StillFollows(leader) => follows(Some(leader)) && !leads(leader),
        Belief::KnowsNoLeader(term) => follows(None) && host.term() == term,
    }
}

fn concerns(event: &EventKind, server: ServerId) -> bool {
    match event {
        EventKind::Arrived { packet, .. } => packet.to() == Endpoint::Server(server),
        EventKind::Acted(Action::Server(whose, _)) => *whose == server,
        EventKind::Acted(Action::Set(_)) => true,
        other => other.server() == Some(server),
    }
}

/// Deliberate bugs that the oracle must detect. Each bug uses global state that the server can't know.
const PEEKS: [fn(&mut Knowledge, &World); 4] = [
    |knowledge, world| knowledge.heard.retain(|peer| world.peers(knowledge.server).contains(peer.id)),
    |knowledge, world| {
        knowledge.heard.iter_mut().for_each(|peer| peer.term = world.host(peer.id).unwrap().term())
    },
    |knowledge, world| {
        knowledge.heard.iter_mut().for_each(|peer| peer.role = world.host(peer.id).map(Host::status))
    },
    |knowledge, world| {
        knowledge
            .followers
            .iter_mut()
            .for_each(|log| log.match_index = world.host(log.id).unwrap().log().last_index())
    },
];

fn check_runs(seeds: std::ops::Range<u64>) {
    let mut unnoticed = PEEKS.to_vec();
    let mut said = BTreeSet::new();
    let mut rejected = BTreeSet::new();
    for seed in seeds {
        let mut inboxes: BTreeMap<ServerId, Inbox> = BTreeMap::new();
        let mut known: BTreeMap<ServerId, Knowledge> = BTreeMap::new();
        each_step(seed, &mut |_, run| {
            let world = run.world();
            for host in world.hosts() {
                let inbox = inboxes.entry(host.id()).or_default();
                let own: Vec<&EventKind> = run
                    .happened()
                    .iter()
                    .map(|event| &event.kind)
                    .filter(|event| concerns(event, host.id()))
                    .collect();
                inbox.0.retain(|(_, term, _)| *term == host.term());
                for event in &own {
                    match event {
                        EventKind::Arrived { packet: Packet::Raft(message), .. } => {
                            inbox.0.push((host.local_time(world.now()), host.term(), message.clone()))
                        }
                        EventKind::Explained { reason: Reason::Started { .. }, .. } => inbox.0.clear(),
                        _ => {}
                    }
                }
                let knowledge = Knowledge::of(host, run);
                assert!(inbox.supports(&knowledge, host, world.now()), "seed {seed}: {knowledge:?}");
                if let Some(earlier) = known.insert(host.id(), knowledge.clone())
                    && own.is_empty()
                {
                    assert_eq!(knowledge.followers, earlier.followers, "seed {seed}");
                    assert!(knowledge.heard.iter().all(|peer| earlier.heard.contains(peer)), "seed {seed}");
                }
                unnoticed.retain(|peek| {
                    let mut planted = knowledge.clone();
                    peek(&mut planted, world);
                    inbox.supports(&planted, host, world.now())
                });

                let belief = Belief::of(host, world);
                let grounds = Grounds::of(host, &knowledge);
                assert!(
                    is_true(belief, host, world) && inbox.has_grounds(grounds, host, world.now()),
                    "seed {seed}: {belief:?}, {grounds:?}"
                );
                if !own.is_empty() {
                    // Also check each claim against a different server. Every kind of claim must be rejected at least once, which shows
                    // that the oracle can fail.
                    let first = &world.hosts()[0];
                    said.extend([kind(&belief), kind(&grounds)]);
                    rejected.extend((!is_true(belief, first, world)).then(|| kind(&belief)));
                    rejected.extend(
                        (!inboxes[&first.id()].has_grounds(grounds, first, world.now()))
                            .then(|| kind(&grounds)),
                    );
                }
            }
        });
    }
    assert_eq!(unnoticed.len(), 0);
    assert_eq!((said.len(), &said), (18, &rejected));
}

#[test]
#[ignore = "slow"]
fn a_server_knows_what_it_has_last_learned_and_each_look_from_above_is_noticed() {
    check_runs(0..20);
}

#[test]
#[ignore = "slow"]
fn sweep_a_server_knows_what_it_has_last_learned() {
    check_runs(20..300);
}

#[test]
fn a_new_leader_has_not_heard_a_crashed_server_and_takes_one_that_has_just_crashed_for_a_follower() {
    let run = after("servers 3; crash S3; elect S1; crash S2");
    let knowledge = Knowledge::of(&run.world().hosts()[0], &run);
    assert_eq!(knowledge.heard, [Peer { id: ServerId::new(2), term: Term(1), role: Some(Status::Follower) }]);
    assert_eq!(knowledge.silent, ServerSet::from_iter([ServerId::new(3)]));
}
