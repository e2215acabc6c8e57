//! The timing requirement of the paper (§5.6): *broadcastTime ≪ electionTimeout ≪ MTBF*.

use player::servers::{available, membership};
use raft::{ServerId, ServerSet};
use sim::{Host, SettingKind, World};

use crate::features::shared::dial::{self, SettingValue, WorldSetting};
use crate::features::shared::quantity::Value;

/// The durations, in microseconds, that determine whether the cluster can keep a stable leader.
///
/// A leader only needs a majority (§5.2, §5.3), so latencies are taken from the majority that can respond fastest.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Timing {
    /// The range of one-way message latencies between the leader and the other servers in the majority that responds fastest.
    pub latency: Value,
    /// The range of disk write latencies among the servers in the majority that responds fastest.
    pub disk: Value,
    /// The latency of the slowest link from the leader to a voter. Voters that use Pre-Vote (thesis 9.6) are ignored. The server that can
    /// hear from a majority fastest is assumed to be the leader.
    pub farthest: Option<Value>,
    /// Whether a majority of the voters are running and can reach each other.
    pub majority: bool,
    /// Whether a majority follows a leader at the moment.
    pub led: bool,
    pub heartbeat: u64,
    /// The range of election timeouts.
    pub timeout: Value,
    /// The rates of the fastest and the slowest clock, in thousandths.
    pub clocks: (u16, u16),
}

/// How stable leadership is expected to be, according to the timing requirement of §5.6.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum TimingVerdict {
    /// A leader stays in charge until it crashes.
    Steady,
    /// Leaders are elected, but votes may split, or a heartbeat may come too late.
    Tight,
    /// The current leader is stable, but if it crashes, no stable replacement can be elected.
    OnlyThisOne,
    /// No leader is stable, because election timeouts interrupt elections or heartbeats arrive too late.
    CannotHold,
    /// One server always times out before it hears from the leader, so it keeps forcing new elections.
    Disturbed,
    /// Too few servers are running and can reach each other.
    NoMajority,
}

/// A draggable handle on the time axis. Each handle sets one of the durations in `Timing`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Handle {
    /// The shortest *broadcastTime*, which is the time to reach a majority and hear back from it.
    BroadcastMin,
    /// The longest *broadcastTime*.
    BroadcastMax,
    Heartbeat,
    /// The shortest election timeout.
    TimeoutMin,
    /// The longest election timeout.
    TimeoutMax,
}

impl Timing {
    /// Reads the timing from the simulated cluster. If links or disks differ in speed, the ranges cover only the servers in
    /// the fastest majority.
    pub(crate) fn of(world: &World) -> Timing {
        let read = |setting: WorldSetting| setting.read(world).value.unwrap_or_default();
        let rates = || world.hosts().iter().map(|host| host.clock_rate().get());
        let voters = membership(world).voters;
        let fastest = voters
            .iter()
            .filter_map(|leader| Some((leader, majority_of(world, voters, leader)?)))
            .min_by_key(|(_, (latency, disk))| 2 * latency.max + disk.max);
        let usual = (world.setup().latency.into(), read(WorldSetting::Disk(None)));
        let (latency, disk) = fastest.map_or(usual, |(_, majority)| majority);
        Timing {
            latency,
            disk,
            farthest: fastest.and_then(|(leader, _)| farthest(world, voters, leader)),
            majority: fastest.is_some(),
            led: is_led(world, voters),
            heartbeat: read(WorldSetting::Of(SettingKind::HeartbeatInterval)).max,
            timeout: read(WorldSetting::Of(SettingKind::ElectionTimeout)),
            clocks: (rates().max().unwrap_or(1_000), rates().min().unwrap_or(1_000)),
        }
    }

    /// The time to reach a majority and hear from it, including its disk writes: the paper's *broadcastTime*.
    pub(crate) fn broadcast(self) -> Value {
        let Timing { latency, disk, .. } = self;
        Value { min: 2 * latency.min + disk.min, max: 2 * latency.max + disk.max }
    }

    /// Judges the timing according to §5.6.
    ///
    /// `Steady` requires the shortest election timeout to be at least ten times the slowest broadcast, as the paper asks. That timeout must
    /// also be longer than the longest gap between two heartbeats, which occurs when a fast heartbeat is followed by a slow one.
    ///
    /// The paper's *broadcastTime* is an average. If it is at least as long as the average election timeout, most candidates give up before
    /// their votes arrive, and no leader lasts. An existing leader is an exception: it needs no votes, so it lasts as long as its
    /// heartbeats arrive in time.
    pub(crate) fn verdict(self) -> TimingVerdict {
        let (fastest, slowest) = self.clocks;
        let Value { min, max } = self.timeout;
        let broadcast = self.broadcast();
        let (impatient, patient) = (by_clock(min, fastest), by_clock(max, slowest));
        let heartbeat = by_clock(self.heartbeat, slowest);
        let jitter = self.latency.max - self.latency.min;
        let arrives = heartbeat + jitter < impatient;
        let farthest = self.farthest.unwrap_or_default();
        let elects = (broadcast.min + broadcast.max).max(2 * heartbeat) < impatient + patient;
        // True if the farthest voter always starts an election in a later term before a new leader's first heartbeat reaches it.
        let disturbs = patient <= farthest.min;
        if !self.majority {
            TimingVerdict::NoMajority
        } else if self.led && arrives && (!elects || disturbs) {
            TimingVerdict::OnlyThisOne
        } else if !elects {
            TimingVerdict::CannotHold
        } else if disturbs {
            TimingVerdict::Disturbed
        } else if 10 * broadcast.max <= impatient && arrives && farthest.max < impatient {
            TimingVerdict::Steady
        } else {
            TimingVerdict::Tight
        }
    }

    /// The ratio of the shortest election timeout to the longest *broadcastTime*, multiplied by 10.
    pub(crate) fn ratio_in_tenths(self) -> u64 {
        10 * by_clock(self.timeout.min, self.clocks.0) / self.broadcast().max.max(1)
    }

    /// The value of a handle, in microseconds.
    pub(crate) fn value_of(self, handle: Handle) -> u64 {
        match handle {
            Handle::BroadcastMin => self.broadcast().min,
            Handle::BroadcastMax => self.broadcast().max,
            Handle::Heartbeat => self.heartbeat,
            Handle::TimeoutMin => self.timeout.min,
            Handle::TimeoutMax => self.timeout.max,
        }
    }

    /// Returns the timing after the visitor drags `handle` to the value `to`. If the minimum of a range is dragged past its maximum, or the
    /// other way around, both ends move together. Dragging a *broadcastTime* handle changes the network latency but not the disk latency.
    pub(crate) fn moved(self, handle: Handle, to: u64) -> Timing {
        let travels = |disk: u64| to.saturating_sub(disk) / 2;
        // The new latency applies to all links, including the link to the farthest voter.
        let with = |latency| Timing { latency, farthest: self.farthest.map(|_| latency), ..self };
        match handle {
            Handle::BroadcastMin => with(from(self.latency, travels(self.disk.min))),
            Handle::BroadcastMax => with(up_to(self.latency, travels(self.disk.max))),
            Handle::Heartbeat => Timing { heartbeat: to, ..self },
            Handle::TimeoutMin => Timing { timeout: from(self.timeout, to), ..self },
            Handle::TimeoutMax => Timing { timeout: up_to(self.timeout, to), ..self },
        }
    }
}

/// The ranges of link latency and disk latency in the fastest majority that includes `leader`. `None` if `leader` can't reach a majority.
fn majority_of(world: &World, voters: ServerSet, leader: ServerId) -> Option<(Value, Value)> {
    let available = available(world, voters);
    let disk = |id| WorldSetting::Disk(Some(id)).read(world).value.unwrap_or_default();
    let link = |id| SettingValue::of([latency(world, leader, id), latency(world, id, leader)]).value;
    let joined = |id: &ServerId| !world.link(leader, *id).cut && !world.link(*id, leader).cut;
    let others = available.without(leader).iter().filter(joined);
    let mut others: Vec<(Value, Value)> = others.filter_map(|id| Some((link(id)?, disk(id)))).collect();
    others.sort_unstable_by_key(|(latency, disk)| 2 * latency.max + disk.max);
    // Together with the leader, `voters.len() / 2` other voters make a majority.
    let needed = others.get(..voters.len() as usize / 2).filter(|_| available.contains(leader))?;
    let latency = SettingValue::of(needed.iter().map(|(latency, _)| *latency)).value;
    let disks = needed.iter().map(|(_, disk)| *disk).chain([disk(leader)]);
    Some((latency.unwrap_or(world.setup().latency.into()), SettingValue::of(disks).value?))
}

/// The latency of the slowest link from `leader` to another voter. Ignores voters that use Pre-Vote, have crashed, or are
/// cut off from `leader`.
fn farthest(world: &World, voters: ServerSet, leader: ServerId) -> Option<Value> {
    let asks_first = |id: ServerId| world.setup().of(id).config.pre_vote;
    let runs = |id: ServerId| world.server(id).is_some() && !world.link(leader, id).cut;
    let others = voters.without(leader).iter().filter(|id| runs(*id) && !asks_first(*id));
    others.map(|id| latency(world, leader, id)).max_by_key(|latency| latency.max)
}

fn latency(world: &World, from: ServerId, to: ServerId) -> Value {
    dial::latency(world.link(from, to), world).into()
}

/// Whether there is a leader that isn't paused, and a majority of the voters are in its term.
fn is_led(world: &World, voters: ServerSet) -> bool {
    let leader = world.leader().and_then(|leader| world.host(leader)).filter(|host| !host.is_paused());
    leader.map(Host::term).is_some_and(|term| {
        let follows = |id: &ServerId| world.host(*id).is_some_and(|host| host.term() == term);
        voters.len() as usize / 2 < voters.iter().filter(follows).count()
    })
}

fn from(range: Value, min: u64) -> Value {
    Value { min, max: range.max.max(min) }
}

fn up_to(range: Value, max: u64) -> Value {
    Value { min: range.min.min(max), max }
}

/// Converts `length`, a duration on a server's clock, to virtual time. `permille` is the clock's speed, in thousandths of normal speed.
fn by_clock(length: u64, permille: u16) -> u64 {
    length * 1_000 / u64::from(permille.max(1))
}

#[cfg(test)]
mod tests;
