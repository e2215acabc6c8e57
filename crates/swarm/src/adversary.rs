//! An adversary for guests. Random faults rarely make the shapes that break Raft, so it aims at them.
//!
//! It sees only who leads, and whether a client has its answer. It steers elections by cutting links, and measures time in
//! the length of the first election, so it needs to know nothing about the servers' messages or timeouts. All that it does
//! is a fault that Raft tolerates (§5.1), and is recorded, so that a run can be shortened and repeated without it.

use raft::{ClientId, Dice, Duration, ServerId, ServerSet, Time};
use sim::{
    Action, ClusterAction, Endpoint, Interception, Key, LinkAction, Links, MessageAction, MessageId,
    MessagePattern, Operation, ServerAction, World,
};

use crate::guests::Visit;
use crate::trial::{Cluster, ClusterTrial};

/// A cluster that tells who leads.
pub trait Watched: Cluster {
    /// The servers that take themselves for the leader.
    fn leaders(&self) -> ServerSet;
}

/// What the adversary aims at. With fewer than five servers, some shapes can't be made.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Attack {
    /// Requests and replies arrive when their leader leads again, with other entries.
    LateReply,
    /// Two leaders leave different entries at the same index, and each is elected again (§5.4.2).
    Figure8,
    /// The voters of one candidate restart before a second one of the same term asks them.
    VoteAcrossRestart,
    /// An AppendEntries arrives after a newer one.
    OldAppend,
    /// A client reads at a leader that doesn't know yet that another one has committed a write (§8).
    StaleRead,
}

/// The key of the adversary's random number stream.
const ADVERSARY: u64 = 104;
/// How long the first election may take.
const FIRST_ELECTION: Duration = Duration::from_millis(20_000);
/// Shorter first elections say more about the network than about the timers.
const SHORTEST_TIMEOUT: Duration = Duration::from_millis(100);
/// They take turns, so that several can wait for their answers. The last client is for the test of progress.
const CLIENTS: i64 = World::MAX_CLIENTS as i64 - 1;
/// The key that is read in the end.
const READ_BACK: &str = "x";
/// The key for many writes at once. Linearizability is checked only for keys with few open operations.
const FILLER: &str = "y";

impl Attack {
    /// The attacks that seeds choose from. Stored results depend on what each seed does, so later attacks aren't among them.
    pub const ALL: [Attack; 4] =
        [Attack::LateReply, Attack::Figure8, Attack::VoteAcrossRestart, Attack::OldAppend];

    /// The attack of a seed.
    #[must_use]
    pub const fn of(seed: u64) -> Attack {
        Attack::ALL[(seed % Attack::ALL.len() as u64) as usize]
    }

    /// What the adversary does, to follow “an adversary”.
    #[must_use]
    pub const fn description(self) -> &'static str {
        match self {
            Attack::LateReply => "holds messages back until the same server leads again",
            Attack::Figure8 => "lets two leaders take turns, each with entries that the other lacks",
            Attack::VoteAcrossRestart => "restarts the voters between two requests of the same term",
            Attack::OldAppend => "delivers an old AppendEntries after a newer one",
            Attack::StaleRead => "reads at a leader that was deposed without knowing it",
        }
    }

    /// Carries it out, and then repairs everything.
    pub fn visit<C: Watched>(self, cluster: C) -> Visit<C> {
        let dice = Dice::keyed(cluster.world().setup().seed, &[ADVERSARY]);
        let trial = ClusterTrial { cluster, deeds: Vec::new() };
        let mut adversary = Adversary { trial, dice, timeout: SHORTEST_TIMEOUT, requests: 0, spared: None };
        // If the servers don't play along, the run ends early.
        let _ = adversary.carry_out(self);
        let Adversary { trial, .. } = adversary;
        let (verdict, now) = (trial.verdict(), trial.cluster.world().now());
        trial.into_visit(&verdict, Some(now))
    }
}

/// Its methods return `None` if the attack can't go on.
struct Adversary<C> {
    trial: ClusterTrial<C>,
    dice: Dice,
    /// How long the first election took: about the shortest election timeout, and more than a heartbeat interval.
    timeout: Duration,
    requests: i64,
    /// Links that stay when the others are cut.
    spared: Option<Links>,
}

impl<C: Watched> Adversary<C> {
    fn carry_out(&mut self, attack: Attack) -> Option<()> {
        self.wait_for(FIRST_ELECTION, |cluster| !cluster.leaders().is_empty())?;
        self.timeout = self.now().since(Time::ZERO).max(SHORTEST_TIMEOUT);
        let leader = self.trial.cluster.leaders().iter().next()?;
        self.commit(leader)?;
        let mut others: Vec<ServerId> = self.all().iter().filter(|server| *server != leader).collect();
        for at in 1..others.len() {
            others.swap(at, self.dice.below(at as u64 + 1) as usize);
        }
        if others.len() < 2 {
            return None;
        }
        match attack {
            Attack::LateReply => self.late_reply(leader, &others),
            Attack::Figure8 => self.figure_8(leader, &others),
            Attack::VoteAcrossRestart => self.vote_across_restart(leader, &others),
            Attack::OldAppend => self.old_append(leader, &others),
            Attack::StaleRead => self.stale_read(leader, &others),
        }
    }

    // ── The attacks ──

    fn late_reply(&mut self, leader: ServerId, others: &[ServerId]) -> Option<()> {
        let (follower, rival, voters, needed) = (others[0], others[1], &others[2..], self.needed());
        // The follower confirms more entries than the two later terms will have.
        self.connect(leader, &[follower])?;
        self.write(leader, FILLER, 7)?;
        self.pass(2)?;
        self.hold(follower, Some(leader))?;
        self.pass(2)?;
        self.hold(leader, Some(follower))?;
        self.pass(2)?;
        self.stop_holding()?;

        self.elect(rival, voters)?;
        self.commit(rival)?;
        // The rival needs the old leader for a majority, so it replaces that one's entries.
        self.elect(rival, &[&[leader], &voters[..needed - 1]].concat())?;
        self.commit(rival)?;

        self.elect(leader, &[&[follower], &voters[..needed - 1]].concat())?;
        // The follower refuses the old requests, with the leader's new term. That would often hide what follows.
        if (self.trial.cluster.world().setup().seed / Attack::ALL.len() as u64).is_multiple_of(2) {
            // A newer reply would undo what the old one does.
            self.pass(3)?;
            self.deliver_held(leader)?;
            self.pass(2)?;
        }
        // With the old replies, the new entries seem to have a majority.
        self.connect(leader, &voters[..needed - 1])?;
        self.write(leader, READ_BACK, 1)?;
        self.pass(1)?;
        self.write(leader, FILLER, 6)?;
        self.pass(2)?;
        self.deliver_held(follower)?;
        self.pass(2)?;
        self.read_from(rival, &[&[follower], &voters[needed - 1..]].concat())
    }

    fn figure_8(&mut self, leader: ServerId, others: &[ServerId]) -> Option<()> {
        let (rival, rest, needed) = (others[0], &others[1..], self.needed());
        let (friends, voters) = rest.split_at(rest.len().saturating_sub(needed));
        // (a) The leader's entries reach no majority.
        self.connect(leader, friends)?;
        let entries = 1 + self.dice.below(3);
        self.write(leader, READ_BACK, entries)?;
        self.pass(2)?;
        // (b) The rival has other entries there, and keeps them to itself.
        self.elect(rival, &[voters, &[leader][..needed - voters.len()]].concat())?;
        self.connect(rival, &[])?;
        let entries = 1 + self.dice.below(4);
        self.write(rival, READ_BACK, entries)?;
        // (c) The first leader copies its old entries to a majority.
        self.elect(leader, &rest[..needed.min(rest.len())])?;
        self.pass(6)?;
        if self.dice.below(2) == 0 {
            // (d) The rival can still replace them.
            return self.read_from(rival, rest);
        }
        // (e) The leader meets the rival's entries, whose term is higher than that of its own.
        self.elect(leader, &[&[rival], &rest[..needed - 1]].concat())?;
        self.commit(leader)
    }

    fn vote_across_restart(&mut self, leader: ServerId, others: &[ServerId]) -> Option<()> {
        let (candidates, needed) = ([others[0], others[1]], self.needed());
        let voters = [&[leader], &others[2..]].concat();
        let voters = &voters[..needed];
        // Otherwise, the voters might have a longer log, or start elections of their own.
        self.pass(2)?;
        for server in self.all().iter().filter(|server| !candidates.contains(server)) {
            self.act(Action::Server(server, ServerAction::CrashSynced))?;
        }
        candidates.iter().try_for_each(|candidate| self.hold(*candidate, None))?;
        let have_asked = |cluster: &C| candidates.iter().all(|server| !held(cluster, *server).is_empty());
        self.wait_for(self.quarters(24), have_asked)?;
        self.stop_holding()?;
        for candidate in candidates {
            for voter in voters {
                // The first time, they are down already.
                self.act(Action::Server(*voter, ServerAction::Crash))?;
                self.act(Action::Server(*voter, ServerAction::Restart))?;
            }
            self.connect(candidate, voters)?;
            self.deliver_held(candidate)?;
            let _ = self.wait_for(self.quarters(1), |cluster| cluster.leaders().contains(candidate));
        }
        // Two leaders of one term would give two commands the same index.
        for candidate in candidates {
            self.connect(candidate, voters)?;
            self.write(candidate, READ_BACK, 1)?;
            self.pass(2)?;
        }
        self.read_from(voters[0], &[&voters[1..], &candidates[..1]].concat())
    }

    fn old_append(&mut self, leader: ServerId, others: &[ServerId]) -> Option<()> {
        let (followers, rest) = others.split_at(self.needed());
        self.connect(leader, followers)?;
        self.hold(leader, Some(followers[0]))?;
        self.write(leader, READ_BACK, 1)?;
        self.pass(2)?;
        self.stop_holding()?;
        self.commit(leader)?;
        self.commit(leader)?;
        self.connect(leader, &[])?;
        self.deliver_held(leader)?;
        // Of this majority, only that follower has the entries.
        self.read_from(followers[0], rest)
    }

    fn stale_read(&mut self, leader: ServerId, others: &[ServerId]) -> Option<()> {
        let (majority, minority) = others.split_at_checked(self.needed() + 1)?;
        let (rival, voters) = (majority[0], &majority[1..]);
        self.pass(2)?;
        if self.dice.below(2) == 0 {
            // Replies to heartbeats from before the read don't show that it still leads (thesis 6.4).
            voters.iter().try_for_each(|voter| self.hold(*voter, Some(leader)))?;
            self.pass(2)?;
            self.stop_holding()?;
        }
        // Nor do the replies of a minority.
        self.spared = both_ways(leader, minority);
        self.elect(rival, voters)?;
        self.commit(rival)?;
        self.ask(leader, Operation::Get { key: key(READ_BACK) })?;
        self.pass(1)?;
        voters.iter().try_for_each(|voter| self.deliver_held(*voter))?;
        self.wait_for_answer()
    }

    // ── Their steps ──

    /// Makes a server the leader, with links only to these voters. If it wins an election, this returns at that moment.
    fn elect(&mut self, candidate: ServerId, voters: &[ServerId]) -> Option<()> {
        let leads = |cluster: &C| cluster.leaders().contains(candidate);
        let has_rival = |cluster: &C| voters.iter().any(|voter| cluster.leaders().contains(*voter));
        if leads(&self.trial.cluster) {
            // A voter may know a higher term.
            self.connect(candidate, voters)?;
            if self.wait_for(self.quarters(3), |cluster| !leads(cluster)).is_none() {
                return Some(());
            }
        }
        for _ in 0..4 {
            if has_rival(&self.trial.cluster) {
                // It would keep hearing that leader.
                self.connect(candidate, &[])?;
                self.pass(8)?;
            }
            self.connect(candidate, voters)?;
            if self.wait_for(self.quarters(12), leads).is_some() {
                return Some(());
            }
        }
        None
    }

    /// Lets another leader answer a read, which shows a lost write even if the servers log nothing.
    fn read_from(&mut self, leader: ServerId, voters: &[ServerId]) -> Option<()> {
        // Without a log, a deposed leader seems to lead until it starts an election.
        for _ in 0..2 {
            self.elect(leader, voters)?;
            self.ask(leader, Operation::Get { key: key(READ_BACK) })?;
            self.wait_for_answer()?;
            if is_idle(&self.trial.cluster, self.latest_client()) {
                break;
            }
        }
        Some(())
    }

    fn commit(&mut self, leader: ServerId) -> Option<()> {
        self.write(leader, READ_BACK, 1)?;
        self.wait_for_answer()
    }

    /// Sends writes, without waiting for their answers.
    fn write(&mut self, leader: ServerId, name: &str, count: u64) -> Option<()> {
        (0..count)
            .try_for_each(|_| self.ask(leader, Operation::Set { key: key(name), value: self.requests + 1 }))
    }

    fn ask(&mut self, server: ServerId, operation: Operation) -> Option<()> {
        self.requests += 1;
        let client = self.latest_client();
        if !is_idle(&self.trial.cluster, client) {
            self.act(Action::Cluster(ClusterAction::GiveUp(client)))?;
        }
        self.act(Action::Cluster(ClusterAction::Request { client, via: Some(server), operation }))
    }

    fn wait_for_answer(&mut self) -> Option<()> {
        let client = self.latest_client();
        let _ = self.wait_for(self.quarters(16), |cluster| is_idle(cluster, client));
        self.trial.verdict().ok()
    }

    fn latest_client(&self) -> ClientId {
        ClientId(1 + ((self.requests - 1) % CLIENTS) as u32)
    }

    /// Cuts all links but those between a server and these others.
    fn connect(&mut self, center: ServerId, others: &[ServerId]) -> Option<()> {
        self.act(Action::Links(Links::ALL, LinkAction::Cut))?;
        let mut kept = both_ways(center, others).into_iter().chain(self.spared);
        kept.try_for_each(|links| self.act(Action::Links(links, LinkAction::Heal)))
    }

    fn hold(&mut self, from: ServerId, to: Option<ServerId>) -> Option<()> {
        let pattern =
            MessagePattern { from: Some(Endpoint::Server(from)), to: to.map(Endpoint::Server), kind: None };
        self.act(Action::Cluster(ClusterAction::Intercept(pattern, Interception::Hold)))
    }

    fn stop_holding(&mut self) -> Option<()> {
        self.act(Action::Cluster(ClusterAction::StopIntercepting(None)))
    }

    fn deliver_held(&mut self, from: ServerId) -> Option<()> {
        let held = held(&self.trial.cluster, from);
        held.into_iter().try_for_each(|id| self.act(Action::Message(id, MessageAction::Deliver)))
    }

    // ── Time ──

    /// Lets some quarters of a timeout pass.
    fn pass(&mut self, quarters: u64) -> Option<()> {
        self.trial.run_until(self.now() + self.quarters(quarters)).ok()
    }

    /// Runs until something is true. Returns `None` if that takes longer than the limit.
    fn wait_for(&mut self, limit: Duration, is_done: impl Fn(&C) -> bool) -> Option<()> {
        let end = self.now() + limit;
        while !is_done(&self.trial.cluster) {
            if end <= self.now() {
                return None;
            }
            let next = self.trial.cluster.world().next_event_at().map_or(end, |at| at.min(end));
            self.trial.run_until(next).ok()?;
        }
        Some(())
    }

    fn quarters(&self, count: u64) -> Duration {
        Duration::from_micros(self.timeout.as_micros() * count / 4)
    }

    fn now(&self) -> Time {
        self.trial.cluster.world().now()
    }

    fn act(&mut self, action: Action) -> Option<()> {
        self.trial.act(action).ok()
    }

    fn all(&self) -> ServerSet {
        ServerSet::first(self.trial.cluster.world().setup().servers)
    }

    /// How many others a server needs for a majority.
    fn needed(&self) -> usize {
        usize::from(self.trial.cluster.world().setup().servers / 2)
    }
}

/// The links between a server and these others, if there are any.
fn both_ways(center: ServerId, others: &[ServerId]) -> Option<Links> {
    let (from, to) = ([center].into_iter().collect(), others.iter().copied().collect());
    (!others.is_empty()).then_some(Links { from, to, both_ways: true })
}

fn key(name: &str) -> Key {
    Key::new(name).expect("a letter is a key")
}

fn is_idle(cluster: &impl Cluster, id: ClientId) -> bool {
    cluster.world().clients().iter().all(|client| client.id() != id || client.call().is_none())
}

/// The held messages from a server to others, oldest first.
fn held(cluster: &impl Cluster, from: ServerId) -> Vec<MessageId> {
    let flights = cluster.world().flights().filter(|(_, flight)| {
        let is_to_server = matches!(flight.packet.to(), Endpoint::Server(_));
        flight.held.is_some() && flight.packet.from() == Endpoint::Server(from) && is_to_server
    });
    flights.map(|(id, _)| id).collect()
}
