//! The settings of the World panel, each with its unit, its slider and its actions.

use language::{tr, translatable, translated};
use player::servers::all_servers;
use raft::{ServerId, ServerSet};
use sim::{
    Action, ClockRate, Host, Link, LinkAction, Links, Permille, ServerAction, SettingKind, SettingUnit, Span,
    World,
};

use super::quantity::{Value, read, write};

/// A setting of the World panel.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WorldSetting {
    /// The latency of messages.
    Latency(LinkSelection),
    /// The share of lost messages.
    Loss(LinkSelection),
    /// The share of duplicated messages.
    Duplication(LinkSelection),
    /// The share of reordered messages.
    Reordering(LinkSelection),
    /// The write latency of one disk, or of all disks.
    Disk(Option<ServerId>),
    /// The speed of a server's clock.
    Clock(ServerId),
    /// A setting of all servers or clients.
    Of(SettingKind),
}

/// The links that a setting applies to.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum LinkSelection {
    /// All links.
    #[default]
    All,
    /// All links from one server.
    From(ServerId),
    /// All links to one server.
    To(ServerId),
    /// The link from one server to another.
    One(ServerId, ServerId),
}

/// The current value of a setting, as the panel displays it.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct SettingValue {
    /// The value; `None` if the setting is switched off. If servers or links have different values, this is the range that covers them all.
    pub value: Option<Value>,
    /// Whether the servers or links have different values for the setting.
    pub differs: bool,
}

const RATES: &[u64] =
    &[0, 1, 2, 5, 10, 20, 30, 50, 70, 100, 150, 200, 250, 300, 400, 500, 600, 700, 800, 900, 1_000];
const CLOCK: &str = translatable("enter a percentage from 10 to 1000 %, where 100 % is normal speed");

impl WorldSetting {
    fn unit(self) -> SettingUnit {
        match self {
            WorldSetting::Latency(_) | WorldSetting::Disk(_) => SettingUnit::Span,
            WorldSetting::Loss(_)
            | WorldSetting::Duplication(_)
            | WorldSetting::Reordering(_)
            | WorldSetting::Clock(_) => SettingUnit::Percent,
            WorldSetting::Of(kind) => kind.description().unit,
        }
    }

    /// The word for this setting when it is switched off (“off” or “never”); `None` if it can't be switched off.
    fn off(self) -> Option<&'static str> {
        let can_be = matches!(self, WorldSetting::Of(kind) if kind.description().can_be_off);
        can_be.then_some(translatable(if self.unit() == SettingUnit::Count { "never" } else { "off" }))
    }

    /// The error message that says which values are valid.
    fn expected(self) -> &'static str {
        translated(match (self.unit(), self.off()) {
            (SettingUnit::Span, _) => "enter a duration or a range, such as 20 ms, 10–20 ms or 1.5 s",
            (SettingUnit::Duration, None) => "enter a duration, such as 50 ms or 1.5 s",
            (SettingUnit::Duration, _) => "enter a duration, such as 250 ms, or off",
            _ if matches!(self, WorldSetting::Clock(_)) => CLOCK,
            (SettingUnit::Percent, _) => "enter a percentage from 0 to 100 %, such as 2.5 %",
            (_, None) => "enter a whole number, 1 or more",
            (_, Some(_)) => "enter a whole number, 1 or more, or never",
        })
    }

    /// The value of this setting in a world.
    pub fn read(self, world: &World) -> SettingValue {
        let (setup, default_disk) = (world.setup(), world.setup().disk_latency);
        match self {
            WorldSetting::Latency(ways) => ways.read(world, |link| latency(link, world).into()),
            WorldSetting::Loss(ways) => ways.read(world, |link| permille(link.loss)),
            WorldSetting::Duplication(ways) => ways.read(world, |link| permille(link.duplication)),
            WorldSetting::Reordering(ways) => ways.read(world, |link| permille(link.reordering)),
            WorldSetting::Disk(server) => {
                let hosts = server.and_then(|id| world.host(id)).map_or(world.hosts(), std::slice::from_ref);
                SettingValue::of(hosts.iter().map(|host| host.disk_latency().unwrap_or(default_disk).into()))
            }
            WorldSetting::Clock(server) => {
                let rate = world.host(server).map_or(ClockRate::TRUE, Host::clock_rate);
                SettingValue::of([Value::one(rate.get().into())])
            }
            WorldSetting::Of(kind) => {
                let own = |host: &Host| setup.of(host.id()).value(kind);
                let each =
                    |usual| SettingValue::of(world.hosts().iter().map(|host| own(host).unwrap_or(usual)));
                setup.value(kind).map(each).unwrap_or_default()
            }
        }
    }

    /// The actions that set a value; `None` stands for *off* or *never*.
    ///
    /// # Errors
    ///
    /// If the value is invalid.
    pub fn actions(self, value: Option<Value>, world: &World) -> Result<Vec<Action>, &'static str> {
        let expected = self.expected();
        if !value.map_or(self.off().is_some(), |value| self.unit().allows(value)) {
            return Err(expected);
        }
        let (span, Value { max, .. }) = (value.unwrap_or_default().span(), value.unwrap_or_default());
        let rate = u16::try_from(max).ok().and_then(Permille::new).ok_or(expected);
        let link = |ways: LinkSelection, action| Ok(vec![Action::Links(ways.links(), action)]);
        match self {
            WorldSetting::Latency(ways) => link(ways, LinkAction::SetLatency(span)),
            WorldSetting::Loss(ways) => link(ways, LinkAction::SetLoss(rate?)),
            WorldSetting::Duplication(ways) => link(ways, LinkAction::SetDuplication(rate?)),
            WorldSetting::Reordering(ways) => link(ways, LinkAction::SetReordering(rate?)),
            WorldSetting::Disk(server) => {
                let servers = server.map_or_else(|| all_servers(world), only);
                let set = |server| Action::Server(server, ServerAction::SetDiskLatency(span));
                Ok(servers.iter().map(set).collect())
            }
            WorldSetting::Clock(server) => {
                let rate = u16::try_from(max).ok().and_then(ClockRate::new).ok_or(expected)?;
                Ok(vec![Action::Server(server, ServerAction::SetClock(rate))])
            }
            WorldSetting::Of(kind) => Ok(vec![Action::Set(kind.with(value))]),
        }
    }

    /// Formats a value for display, with its unit. `None` becomes *off* or *never*.
    pub fn write(self, value: Option<Value>) -> String {
        value.map_or_else(
            || translated(self.off().unwrap_or_default()).to_owned(),
            |value| write(self.unit(), value),
        )
    }

    /// Parses what the visitor has typed.
    ///
    /// # Errors
    ///
    /// If the text is invalid, returns a message that says what to enter instead.
    pub fn parse(self, text: &str) -> Result<Option<Value>, &'static str> {
        if self
            .off()
            .is_some_and(|off| off.eq_ignore_ascii_case(text.trim()) || translated(off) == text.trim())
        {
            return Ok(None);
        }
        read(self.unit(), text).map(Some).ok_or(self.expected())
    }

    /// The values at which this setting's slider can stop. If the setting can be *off*, the first stop is `None`. If it can be *never*, the
    /// last stop is `None`, because *never* is the maximum.
    pub fn stops(self) -> Vec<Option<u64>> {
        let stops = match self {
            WorldSetting::Latency(_) => [vec![0], decades(1_000, 2_000_000)].concat(),
            WorldSetting::Disk(_) => [vec![0], decades(100, 1_000_000)].concat(),
            WorldSetting::Loss(_) | WorldSetting::Duplication(_) | WorldSetting::Reordering(_) => {
                RATES.to_vec()
            }
            WorldSetting::Clock(_) => (900..=1_100).step_by(10).collect(),
            WorldSetting::Of(kind) => decades(kind.description().range.0, kind.description().range.1),
        };
        let mut stops: Vec<Option<u64>> = stops.into_iter().map(Some).collect();
        if let Some(off) = self.off() {
            stops.insert(if off == "off" { 0 } else { stops.len() }, None);
        }
        stops
    }

    /// The index of the slider stop that is closest to the current value.
    pub fn stop(self, reading: SettingValue) -> usize {
        let stops = self.stops();
        let distance = |stop: &Option<u64>| match (*stop, reading.value) {
            (Some(stop), Some(value)) => stop.abs_diff(value.max),
            (None, None) => 0,
            _ => u64::MAX,
        };
        (0..stops.len()).min_by_key(|&index| distance(&stops[index])).unwrap_or(0)
    }

    /// The value at the slider stop `index`. If the value is a range, the stop sets the maximum, and the minimum is scaled in proportion.
    pub fn at_stop(self, index: usize, reading: SettingValue) -> Option<Value> {
        let max = self.stops().get(index).copied().flatten()?;
        if self.unit() != SettingUnit::Span {
            return Some(Value::one(max));
        }
        let part = |value: Value| max * value.min / value.max.max(1);
        let min = reading.value.filter(|value| value.max != 0).map_or(max, part);
        // Round the minimum down to the precision that can be displayed.
        Some(Value { min: min - min % 100, max })
    }
}

/// The faults of a link in words: *20 % lost, 30–40 ms*. Defaults are left out.
pub fn faults(link: &Link, usual: Span) -> String {
    let rate = |rate: Permille| (rate != Permille::ZERO).then(|| write(SettingUnit::Percent, permille(rate)));
    let slow = link.latency.filter(|latency| *latency != usual);
    let faults = [
        rate(link.loss).map(|share| tr!("{share} lost")),
        slow.map(|latency| write(SettingUnit::Span, latency.into())),
        rate(link.duplication).map(|share| tr!("{share} duplicated")),
        rate(link.reordering).map(|share| tr!("{share} reordered")),
    ];
    faults.into_iter().flatten().collect::<Vec<_>>().join(translated(", "))
}

impl SettingValue {
    /// Combines several values into one range that covers them all.
    pub(crate) fn of(values: impl IntoIterator<Item = Value>) -> SettingValue {
        values.into_iter().fold(SettingValue::default(), |all, next| {
            let known = all.value.unwrap_or(next);
            let value = Value { min: known.min.min(next.min), max: known.max.max(next.max) };
            SettingValue { value: Some(value), differs: all.differs || known != next }
        })
    }
}

impl LinkSelection {
    /// Converts the selection to the simulation's [`Links`].
    pub fn links(self) -> Links {
        let (from, to) = match self {
            LinkSelection::All => (Links::ALL.from, Links::ALL.to),
            LinkSelection::From(server) => (only(server), Links::ALL.to),
            LinkSelection::To(server) => (Links::ALL.from, only(server)),
            LinkSelection::One(from, to) => (only(from), only(to)),
        };
        Links { from, to, both_ways: false }
    }

    /// Whether the link from one server to another is included.
    pub fn has(self, from: ServerId, to: ServerId) -> bool {
        let Links { from: some, to: others, .. } = self.links();
        some.contains(from) && others.contains(to)
    }

    /// The label for this selection, such as *all links* or *S1 → S3*.
    pub fn name(self) -> String {
        match self {
            LinkSelection::All => tr!("all links"),
            LinkSelection::From(server) => tr!("from {server}"),
            LinkSelection::To(server) => tr!("to {server}"),
            LinkSelection::One(from, to) => format!("{from} → {to}"),
        }
    }

    fn read(self, world: &World, read: impl Fn(&Link) -> Value) -> SettingValue {
        let all = all_servers(world);
        let existing = Links { from: all, to: all, both_ways: false };
        let mut included = existing.iter().filter(|&(from, to)| self.has(from, to));
        // A cluster of one server has no links, so read the settings that the link from S1 to S2 would have.
        let first = included.next().unwrap_or((ServerId::new(1), ServerId::new(2)));
        SettingValue::of([first].into_iter().chain(included).map(|(from, to)| read(world.link(from, to))))
    }
}

/// The latency of a link: its own, or the default.
pub(crate) fn latency(link: &Link, world: &World) -> Span {
    link.latency.unwrap_or(world.setup().latency)
}

/// The slider stops in the range `from..=to`. They are round numbers that are about evenly spaced on a logarithmic scale.
pub fn decades(from: u64, to: u64) -> Vec<u64> {
    const ROUND: [u64; 18] = [10, 11, 12, 13, 15, 16, 18, 20, 22, 25, 30, 35, 40, 50, 60, 70, 80, 90];
    let scales = (0..).map(|power| 10_u64.pow(power)).take_while(|scale| *scale <= to);
    let mut stops: Vec<u64> = scales
        .flat_map(|scale| ROUND.map(|round| round * scale / 10))
        .filter(|stop| (from..=to).contains(stop))
        .collect();
    stops.dedup();
    stops
}

fn only(server: ServerId) -> ServerSet {
    [server].into_iter().collect()
}

fn permille(rate: Permille) -> Value {
    Value::one(rate.get().into())
}
