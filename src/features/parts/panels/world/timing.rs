//! The timing requirement of the paper (§5.6): *broadcastTime ≪ electionTimeout ≪ MTBF*.

use player::servers::{available, membership};
use raft::{ServerId, ServerSet};
use sim::{Host, SettingKind, World};

use crate::features::shared::dial::{self, SettingValue, WorldSetting};
use crate::features::shared::quantity::Value;

/// The durations that decide whether a leader can stay in office, in microseconds.
///
/// A leader needs only a majority (§5.2, §5.3), so what counts is the fastest one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Timing {
    /// The latency of messages in the fastest majority, from the fastest to the slowest link.
    pub latency: Value,
    /// The write latency in the fastest majority, from the fastest to the slowest disk.
    pub disk: Value,
    /// The latency from its leader to the farthest voter that starts elections without asking first (thesis 9.6).
    pub farthest: Option<Value>,
    /// Whether a majority of the voters run and reach each other.
    pub majority: bool,
    /// Whether a majority follows a leader at the moment.
    pub led: bool,
    /// The heartbeat interval.
    pub heartbeat: u64,
    /// The election timeout.
    pub timeout: Value,
    /// The rates of the fastest and the slowest clock, in thousandths.
    pub clocks: (u16, u16),
}

/// What to expect according to §5.6.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum TimingVerdict {
    /// A leader stays until it crashes.
    Steady,
    /// Leaders are elected, but votes may split, or a heartbeat may come too late.
    Tight,
    /// The leader can stay, but if it crashes, no other can.
    OnlyThisOne,
    /// Election timeouts interrupt elections, or heartbeats come too late.
    CannotHold,
    /// One server hears from each leader too late, and replaces it.
    Disturbed,
    /// Too few servers run and reach each other.
    NoMajority,
}

/// A handle on the axis that can be dragged.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Handle {
    /// The fastest broadcast.
    BroadcastMin,
    /// The slowest broadcast.
    BroadcastMax,
    /// The heartbeat interval.
    Heartbeat,
    /// The shortest election timeout.
    TimeoutMin,
    /// The longest election timeout.
    TimeoutMax,
}

impl Timing {
    /// The timing of a world. Where servers differ, it spans those of the fastest majority.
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

    /// The verdict according to §5.6.
    ///
    /// *Steady* needs the factor of ten that the paper asks for between the slowest broadcast and the
    /// shortest election timeout, which must also allow for a fast heartbeat followed by a slow one. The
    /// paper's broadcastTime is an average: if it is no shorter than the average timeout, most candidates
    /// give up before their votes arrive, and no leader lasts. A leader that exists needs no votes, only heartbeats that
    /// arrive in time.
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
        // Before the first heartbeat reaches it, it has begun an election in a later term.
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

    /// The shortest election timeout divided by the slowest broadcast, in tenths.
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

    /// The timing with a handle moved. If a handle would cross the other end of its range, it pushes that
    /// end along. Moving a broadcast changes the latency, not the disks.
    pub(crate) fn moved(self, handle: Handle, to: u64) -> Timing {
        let travels = |disk: u64| to.saturating_sub(disk) / 2;
        // All links get this latency.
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

/// The latencies of links and disks in the fastest majority around a leader. None if too few servers can follow it.
fn majority_of(world: &World, voters: ServerSet, leader: ServerId) -> Option<(Value, Value)> {
    let available = available(world, voters);
    let disk = |id| WorldSetting::Disk(Some(id)).read(world).value.unwrap_or_default();
    let link = |id| SettingValue::of([latency(world, leader, id), latency(world, id, leader)]).value;
    let joined = |id: &ServerId| !world.link(leader, *id).cut && !world.link(*id, leader).cut;
    let others = available.without(leader).iter().filter(joined);
    let mut others: Vec<(Value, Value)> = others.filter_map(|id| Some((link(id)?, disk(id)))).collect();
    others.sort_unstable_by_key(|(latency, disk)| 2 * latency.max + disk.max);
    // With the leader, more than half.
    let needed = others.get(..voters.len() as usize / 2).filter(|_| available.contains(leader))?;
    let latency = SettingValue::of(needed.iter().map(|(latency, _)| *latency)).value;
    let disks = needed.iter().map(|(_, disk)| *disk).chain([disk(leader)]);
    Some((latency.unwrap_or(world.setup().latency.into()), SettingValue::of(disks).value?))
}

/// The latency to the farthest of the voters that don't use Pre-Vote.
fn farthest(world: &World, voters: ServerSet, leader: ServerId) -> Option<Value> {
    let asks_first = |id: ServerId| world.setup().of(id).config.pre_vote;
    let runs = |id: ServerId| world.server(id).is_some() && !world.link(leader, id).cut;
    let others = voters.without(leader).iter().filter(|id| runs(*id) && !asks_first(*id));
    others.map(|id| latency(world, leader, id)).max_by_key(|latency| latency.max)
}

fn latency(world: &World, from: ServerId, to: ServerId) -> Value {
    dial::latency(world.link(from, to), world).into()
}

/// Whether there is a leader, and a majority is in its term.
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

/// The virtual time that passes while a clock measures this duration.
fn by_clock(length: u64, permille: u16) -> u64 {
    length * 1_000 / u64::from(permille.max(1))
}

#[cfg(test)]
mod tests;
