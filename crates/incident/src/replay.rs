//! Puts our cluster into the situation of an incident, with and without a remedy.

use std::fmt::Write;

use experiment::Experiment;
use scenario::Scenario;
use sim::World;

use crate::model::{Incident, Insight};
use crate::replay_setup::{Fault, ReplaySetup};
use crate::time::{Millis, SECOND, duration};

/// A trouble that lasted longer is played for this long.
const MAX_DURATION: Millis = 60 * SECOND;
/// The number of runs behind each figure.
const RUNS: u64 = 9;

/// A mitigation: a change to the cluster of an incident.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Remedy {
    /// No change.
    AsItWas,
    /// Pre-Vote is on (thesis 9.6).
    PreVote,
    /// Two more servers.
    MoreServers,
    /// The timeouts are half as long.
    ShorterTimeouts,
    /// The timeouts are five times as long.
    LongerTimeouts,
}

/// What a remedy does in our cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RemedyResult {
    /// The remedy.
    pub remedy: Remedy,
    /// *With 5 servers*
    pub name: String,
    /// How long there is no leader with a majority, in the median run.
    pub without_leader: Millis,
    /// *no leader for 1.3 s*
    pub result: String,
    /// The scenario of the median run.
    pub scenario: String,
}

impl Insight {
    /// Whether our cluster can be put into its situation.
    #[must_use]
    pub fn can_be_played(&self) -> bool {
        self.replay_setup.is_some()
    }

    /// What the runs of [`Incident::remedies`] are, and what they assume.
    #[must_use]
    pub fn method(&self) -> String {
        self.replay_setup.as_ref().map_or_else(String::new, |setup| {
            let source = if setup.is_timeout_logged { "as logged" } else { "the default, because the logs don't have it" };
            let library = if setup.is_hashicorp { "hashicorp/raft" } else { "etcd" };
            format!(
                "Simulated with the options of {library}: the median of {RUNS} runs, with an election timeout of {} ({source}). A leader \
                 counts only while a majority follows it, so the figures differ from the logs. Faults last a minute at most.",
                duration(setup.election_timeout)
            )
        })
    }
}

impl Incident {
    /// Plays an insight as it was, and with each remedy that changes something.
    #[must_use]
    pub fn remedies(&self, insight: &Insight) -> Vec<RemedyResult> {
        let Some(setup) = &insight.replay_setup else { return Vec::new() };
        let all = [
            Remedy::AsItWas,
            Remedy::PreVote,
            Remedy::MoreServers,
            Remedy::ShorterTimeouts,
            Remedy::LongerTimeouts,
        ];
        let try_one = |remedy| {
            let (name, changed) = setup.with(remedy)?;
            let run = |seed| {
                let scenario = self.scenario(&changed, &name, seed);
                Some((without_leader(&scenario)?, scenario))
            };
            let mut runs: Vec<(Millis, String)> = (1..=RUNS).filter_map(run).collect();
            runs.sort_unstable();
            let (without_leader, scenario) = runs.get(runs.len() / 2)?.clone();
            let result = if without_leader == 0 {
                "the leader stays".to_owned()
            } else {
                format!("no leader for {}", duration(without_leader))
            };
            Some(RemedyResult { remedy, name, without_leader, result, scenario })
        };
        all.into_iter().filter_map(try_one).collect()
    }

    fn scenario(&self, setup: &ReplaySetup, title: &str, seed: u64) -> String {
        let ReplaySetup { servers, leader, election_timeout, heartbeat, pre_vote, .. } = setup;
        let name = |server: usize| match self.members.get(server) {
            Some(member) => format!("S{} ({})", server + 1, member.name),
            None => format!("S{}", server + 1),
        };
        let options = match setup.is_hashicorp {
            true => format!("like-hashicorp\noption   leader-lease {}ms", election_timeout / 2),
            false => "like-etcd".to_owned(),
        };
        let mut text = format!(
            "# The situation of your incident. Change a line to try something else.\n\
             title    {title}\nservers  {servers}\nseed     {seed}\nlatency  1ms..2ms\noption   {options}\n\
             option   pre-vote {}\noption   heartbeat-interval {heartbeat}ms\noption   election-timeout {election_timeout}ms..{}ms\n\n\
             elect    S{}\noption   load-interval {}ms\nwait     {}ms\nsay      {} is the leader.\n",
            if *pre_vote { "on" } else { "off" },
            2 * election_timeout,
            leader + 1,
            5 * heartbeat,
            // Periodic timers need a while to drift apart.
            (seed as Millis + 6) * election_timeout / 3,
            name(*leader),
        );
        let begin = setup.faults.iter().map(|(_, from, _)| *from).min().unwrap_or(0);
        let mut steps: Vec<(Millis, String, String)> = Vec::new();
        for &(fault, from, to) in &setup.faults {
            let [(start, starts), (end, ends)] = match fault {
                Fault::Crash(one) => {
                    [("crash S_", "stops"), ("restart S_", "starts again")].map(|(line, words)| {
                        (line.replace('_', &(one + 1).to_string()), format!("{} {words}.", name(one)))
                    })
                }
                Fault::Pause(one) => {
                    [("pause S_", "freezes"), ("resume S_", "goes on")].map(|(line, words)| {
                        (line.replace('_', &(one + 1).to_string()), format!("{} {words}.", name(one)))
                    })
                }
                Fault::Disk(one, ms) => {
                    [(ms.clamp(1, MAX_DURATION), "slow"), (2, "fast again")].map(|(ms, words)| {
                        (
                            format!("disk S{} {ms}ms", one + 1),
                            format!("The disk of {} is {words}.", name(one)),
                        )
                    })
                }
                Fault::Cut(one, two) => [("cut", "breaks"), ("heal", "works again")].map(|(verb, words)| {
                    (
                        format!("{verb} S{} <-> S{}", one + 1, two + 1),
                        format!("The link between {} and {} {words}.", name(one), name(two)),
                    )
                }),
            };
            let from = (from - begin).min(MAX_DURATION);
            steps.extend([
                (from, start, starts),
                ((to - begin).clamp(from + 1, from + MAX_DURATION), end, ends),
            ]);
        }
        steps.sort_by_key(|(at, ..)| *at);
        let mut now = 0;
        // What happens within a heartbeat is one step.
        for together in steps.chunk_by(|one, two| two.0 - one.0 < *heartbeat) {
            if now < together[0].0 {
                let _ = writeln!(text, "wait     {}ms", together[0].0 - now);
            }
            now = together[0].0;
            text.extend(together.iter().map(|(_, line, _)| format!("try      {line}\n")));
            let _ = writeln!(
                text,
                "say      {}",
                together.iter().map(|(.., words)| &**words).collect::<Vec<_>>().join(" ")
            );
        }
        text + &format!(
            "wait     {}ms\nsay      Now change the cluster, and break it again.\n",
            5 * election_timeout
        )
    }
}

impl ReplaySetup {
    /// The name of a remedy, and the situation with it.
    fn with(&self, remedy: Remedy) -> Option<(String, ReplaySetup)> {
        let mut changed = self.clone();
        let mut scale = |times: Millis, by: Millis| {
            (changed.election_timeout, changed.heartbeat) =
                (self.election_timeout * times / by, (self.heartbeat * times / by).max(1));
            format!("With a timeout of {}", duration(changed.election_timeout))
        };
        let name = match remedy {
            Remedy::AsItWas => "Simulated as it was".to_owned(),
            Remedy::ShorterTimeouts => scale(1, 2),
            Remedy::LongerTimeouts => scale(5, 1),
            Remedy::PreVote => {
                (!std::mem::replace(&mut changed.pre_vote, true)).then(|| "With pre-vote".to_owned())?
            }
            Remedy::MoreServers => {
                changed.servers += 2;
                // A server that was cut off from all others is cut off from the new ones, too.
                let cuts: Vec<_> = self
                    .faults
                    .iter()
                    .filter(|(fault, ..)| matches!(fault, Fault::Cut(one, _) if *one == self.leader))
                    .collect();
                if let [(_, from, to), _, ..] = cuts[..] {
                    changed.faults.extend(
                        (self.servers..changed.servers).map(|new| (Fault::Cut(self.leader, new), *from, *to)),
                    );
                }
                (changed.servers <= 9).then(|| format!("With {} servers", changed.servers))?
            }
        };
        Some((name, changed))
    }
}

/// For how long a scenario has no leader that a majority follows, after its first one.
fn without_leader(scenario: &str) -> Option<Millis> {
    let mut run = Experiment::unchecked(Scenario::parse(scenario).ok()?).ok()?;
    let (mut sum, mut since, mut had_leader) = (0, None, false);
    let mut observe = |world: &World| {
        let now = (world.now().as_micros() / 1_000) as Millis;
        sum += since.map_or(0, |since| now - since);
        let is_led = is_led(world);
        had_leader |= is_led;
        since = (had_leader && !is_led).then_some(now);
    };
    run.finish(|now| observe(now.world()));
    observe(run.world());
    run.watch().director().failure().is_none().then_some(sum)
}

fn is_led(world: &World) -> bool {
    let is_running = |host: &&sim::Host| host.server().is_some() && !host.is_paused();
    let running = || world.hosts().iter().filter(is_running);
    let leader = running().find(|host| Some(host.id()) == world.leader());
    leader.is_some_and(|leader| {
        let follows = |host: &&sim::Host| {
            host.term() == leader.term()
                && (host.id() == leader.id() || !world.link(leader.id(), host.id()).cut)
        };
        world.hosts().len() < 2 * running().filter(follows).count()
    })
}
