//! Single runs of a planned cluster. Each is a scenario, so that the page can show it.

use std::fmt::Write;

use experiment::Experiment;
use raft::{Dice, Reason, Term};
use scenario::Scenario;
use sim::{Event, EventKind, Host, World};

use crate::blueprint::{Blueprint, pairs_below};
use crate::product::Timeouts;

/// The title of the scenarios.
pub const TITLE: &str = "A leader crashes in your plan";
/// What etcd needs for a write besides its disk and the network, in microseconds. It is fitted to the measurements.
const WRITE_OVERHEAD: u64 = 800;
/// After this many election timeouts without a leader, a run ends.
const MAX_TIMEOUTS: u64 = 30;
/// A longer election timeout doesn't fit into a scenario. It dwarfs every round trip, so its outage is scaled from this one's.
const LONGEST_TIMEOUT_MS: u64 = 100_000;
/// The key of the random numbers for `write_before_sending`.
const LEADER_DISK: u64 = u64::MAX;

/// A failover: what follows the crash of a leader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Takeover {
    /// The microseconds until a new leader has committed an entry, or until the run gives up.
    pub outage: u64,
    /// The member that leads then.
    pub next: Option<usize>,
    /// The member that crashed.
    pub crashed: usize,
    /// The seed of the run.
    pub seed: u64,
    /// Whether the member has led at all. One whose lease is over before a majority has answered can't.
    pub has_led: bool,
}

/// Leader stability in runs without faults.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Stability {
    /// How often a leader is lost.
    pub losses: u64,
    /// How often an election timer fires, with Pre-Vote: etcd logs that it “is starting a new election”.
    pub elections: u64,
    /// The microseconds with a leader.
    pub led: u64,
    /// All microseconds.
    pub length: u64,
}

impl std::ops::AddAssign for Stability {
    fn add_assign(&mut self, other: Stability) {
        self.losses += other.losses;
        self.elections += other.elections;
        self.led += other.led;
        self.length += other.length;
    }
}

/// Runs a scenario. Returns whether it came to its end, and adds the number of its events to `work`.
fn run(scenario: &str, work: &mut u64, mut observe: impl FnMut(&World, &[Event])) -> bool {
    let scenario = Scenario::parse(scenario).expect("a test runs the extreme plans");
    let mut run = Experiment::unchecked(scenario).expect("the form checks the setup");
    run.finish(|now| observe(now.world(), now.happened()));
    observe(run.world(), &[]);
    *work += run.world().events();
    run.watch().director().failure().is_none()
}

/// A user's name of a site, fit for a `say` line.
fn sayable(name: &str) -> String {
    const MAX_LETTERS: usize = 24;
    name.chars().filter(|sign| sign.is_alphanumeric() || " -_.()".contains(*sign)).take(MAX_LETTERS).collect()
}

/// Half of a round trip, and up to 2 % more.
fn one_way(round_trip: u64) -> String {
    format!("{}us..{}us", (round_trip / 2).max(1), (round_trip * 51 / 100).max(1))
}

impl Blueprint {
    /// The timeouts of its scenarios.
    fn played(&self) -> Timeouts {
        match self.timeouts.election {
            ..=LONGEST_TIMEOUT_MS => self.timeouts,
            _ => {
                Timeouts { heartbeat: LONGEST_TIMEOUT_MS / 10, election: LONGEST_TIMEOUT_MS, ..self.timeouts }
            }
        }
    }

    /// The lines that set the cluster up, with clients at a site. No election timer fires yet.
    fn setup(&self, clients: usize, seed: u64) -> String {
        let Timeouts { heartbeat, election, pre_vote } = self.played();
        let (options, overhead) = if self.product.runs_etcd() {
            ("like-etcd".to_owned(), WRITE_OVERHEAD)
        } else {
            (format!("like-hashicorp\noption   leader-lease {}ms", election / 2), 0)
        };
        let (members, disk) = (self.members.len(), self.disk + overhead);
        let mut text = format!(
            "title    {TITLE}\nservers  {members}\nseed     {seed}\ndisk     {}us..{}us\noption   {options}\noption   pre-vote {}\n\
             option   disk-tail {}us\noption   client-patience 60s\noption   heartbeat-interval {heartbeat}ms\n\
             # No timer fires while the cluster is set up.\noption   election-timeout 1000s..2000s\n",
            disk * 9 / 10,
            disk * 11 / 10,
            if pre_vote { "on" } else { "off" },
            (self.disk_tail + overhead).max(1),
        );
        for member in 0..members {
            let _ = writeln!(
                text,
                "option   S{} client-latency {}",
                member + 1,
                one_way(self.round_trips[clients][self.members[member]])
            );
        }
        text += "start\n";
        for (one, two) in pairs_below(members) {
            let _ =
                writeln!(text, "latency  S{} <-> S{} {}", one + 1, two + 1, one_way(self.between(one, two)));
        }
        text
    }

    fn start_timers(&self) -> String {
        let election = self.played().election;
        format!("option   election-timeout {election}ms..{}ms", 2 * election)
    }

    /// The lines after which a member leads, and has led for a random time.
    fn beginning(&self, leader: usize, clients: usize, seed: u64) -> String {
        let Timeouts { heartbeat, election, .. } = self.played();
        // Periodic timers need a while to drift apart, as they have in a cluster that has run for long.
        let (least, spread) = if self.product.runs_etcd() {
            (1, 1_000 * heartbeat)
        } else {
            (3_000 * election, 3_000 * election)
        };
        let rest = least + Dice::keyed(seed, &[]).below(spread);
        let (setup, leader, timers) = (self.setup(clients, seed), leader + 1, self.start_timers());
        format!(
            "{setup}campaign S{leader}\nuntil    S{leader} leads and all commit >= 1 within 500s\n{timers}\nwait     {rest}us\n"
        )
    }

    /// The microseconds that a real leader of hashicorp/raft spends on its own disk before it sends an entry. The simulated one
    /// writes while it sends, as etcd does. These times have the same distribution as those of the simulated disks.
    fn write_before_sending(&self, dice: &mut Dice) -> u64 {
        if self.product.runs_etcd() || self.members.len() == 1 {
            return 0;
        }
        let usual = self.disk * 9 / 10 + dice.below(self.disk / 5 + 1);
        if dice.below(50) == 0 { usual.max(dice.below(2 * self.disk_tail + 1)) } else { usual }
    }

    /// The scenario of a crash of the leader.
    #[must_use]
    pub fn crash(&self, leader: usize, seed: u64) -> String {
        let places: Vec<String> = (0..self.members.len())
            .map(|member| format!("S{} in {}", member + 1, sayable(self.site_of(member))))
            .collect();
        let election = self.played().election;
        let shorter = match self.timeouts.election {
            own if own == election => String::new(),
            _ => format!(" Their timeout is shortened to {} s here.", election / 1_000),
        };
        format!(
            "# A crash of the leader in the cluster of your plan.\n{}say      Your members: {}.{shorter} S{2} leads, and crashes in the next step.\ncrash    S{2}\n\
             say      S{2} crashes. The others wait for their election timeouts.\n\
             until    a leader and leader commit >= 2 within {3}ms\nsay      A new leader has committed its first entry, so writes go on.\n\
             # Now you know: Nothing can be written until an election timeout has run out, and that server has won a majority.\n",
            self.beginning(leader, self.members[leader], seed),
            places.join(", "),
            leader + 1,
            MAX_TIMEOUTS * election
        )
    }

    /// Runs the scenario of [`Blueprint::crash`], and adds the number of its events to `work`.
    pub fn takeover(&self, crashed: usize, seed: u64, work: &mut u64) -> Takeover {
        let (mut since, mut until, mut next) = (None, 0, None);
        let is_led = run(&self.crash(crashed, seed), work, |world, _| {
            until = world.now().as_micros();
            since = since.or(world.hosts()[crashed].server().is_none().then_some(until));
            next = world.leader().map(|leader| usize::from(leader.number()) - 1);
        });
        let (own, played) = (self.timeouts.election, self.played().election);
        let scaled = |time: u64| (u128::from(time) * u128::from(own) / u128::from(played)) as u64;
        let first_write = self.write_before_sending(&mut Dice::keyed(seed, &[LEADER_DISK]));
        let outage = since
            .filter(|_| is_led)
            .map_or(1_000 * MAX_TIMEOUTS * own, |since| scaled(until - since) + first_write);
        Takeover { outage, next: next.filter(|_| is_led), crashed, seed, has_led: since.is_some() }
    }

    /// The microseconds of some writes, one after the other, by a client at a site that asks the leader. There are fewer if
    /// the leader is lost.
    pub fn writes(&self, leader: usize, clients: usize, seed: u64, work: &mut u64) -> Vec<u64> {
        let lines = format!(
            "repeat 50\nexpect S{0} leads\nrequest C1 S{0} set x 1\nuntil C1 answered within 30s\nwait 20ms\nend\n",
            leader + 1
        );
        let (mut times, mut called) = (Vec::new(), 0);
        run(&(self.beginning(leader, clients, seed) + &lines), work, |world, events| {
            for event in events {
                match event.kind {
                    EventKind::Called { .. } => called = world.now().as_micros(),
                    EventKind::Returned { .. } => times.push(world.now().as_micros() - called),
                    _ => {}
                }
            }
        });
        let dice = &mut Dice::keyed(seed, &[LEADER_DISK]);
        times.into_iter().map(|time| time + self.write_before_sending(dice)).collect()
    }

    /// What happens in a new cluster during these lines of a scenario, which begin when it has elected its first leader. A far
    /// leader that has once heard its followers can stay, but a new one can't begin.
    pub fn stability(&self, lines: &str, seed: u64, work: &mut u64) -> Stability {
        let patience = MAX_TIMEOUTS * self.played().election;
        let scenario = format!(
            "{}{}\nuntil a leader within {patience}ms\n{lines}",
            self.setup(0, seed),
            self.start_timers()
        );
        let (mut sum, mut before) = (Stability::default(), None::<(u64, Option<Term>)>);
        run(&scenario, work, |world, events| {
            let (at, term) = (
                world.now().as_micros(),
                world.leader().and_then(|leader| world.host(leader)).map(Host::term),
            );
            if let Some((then, old)) = before {
                let is_election = |event: &&Event| {
                    matches!(event.kind, EventKind::Explained { reason: Reason::StartedPreVote { .. }, .. })
                };
                let (losses, elections) = (
                    u64::from(old.is_some() && old != term),
                    events.iter().filter(is_election).count() as u64,
                );
                sum += Stability {
                    losses,
                    elections,
                    led: if old.is_some() { at - then } else { 0 },
                    length: at - then,
                };
            }
            before = (before.is_some() || term.is_some()).then_some((at, term));
        });
        // It never had a leader.
        if before.is_none() { Stability { length: 1_000 * patience, ..sum } } else { sum }
    }
}
