//! Defines each setting's name, unit, range and description in one place. The scenario language, its reference manual and the web
//! page all use these definitions.

use raft::Duration;

use crate::setting::MAX_DURATION;
use crate::{Setting, Span};

/// The metadata of a setting: its name, unit, range and documentation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Description {
    /// The setting's name in the scenario language.
    pub name: &'static str,
    /// The unit of the setting's values.
    pub unit: SettingUnit,
    /// Whether the setting can be turned off, so that it has no value.
    pub can_be_off: bool,
    /// The smallest and the largest value that are worth trying.
    pub range: (u64, u64),
    /// A short description of what the setting does.
    pub sentence: &'static str,
    /// Where the Raft paper or thesis describes the setting. Empty if neither does.
    pub source: &'static str,
}

/// The unit of a setting.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SettingUnit {
    /// A range of durations, in microseconds.
    Span,
    /// One duration, in microseconds.
    Duration,
    /// A percentage, stored in thousandths: 25 means 2.5%.
    Percent,
    /// A number of items.
    Count,
    /// An on/off switch. Any value means on, and no value means off.
    Switch,
}

/// A setting's value, as a range of numbers in the setting's `SettingUnit`. For a single value, `min` equals `max`.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct SettingValue {
    /// The lower end.
    pub min: u64,
    /// The upper end.
    pub max: u64,
}

/// Defines `SettingKind` and the description of each setting. The web page shows a setting's `sentence` only if the setting is an
/// on/off switch, so only those sentences are marked `translatable`.
macro_rules! describe {
    ($(
        $kind:ident($type:ty) = $name:literal, $unit:ident, $range:expr, $source:literal,
        $($sentence:literal)? $(translatable($shown:literal))?;
    )*) => {
        /// A [`Setting`] without its value. Flaws (deliberate bugs) have no `SettingKind`.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum SettingKind {
            $(#[doc = concat!("`", $name, "`: ", $($sentence)? $($shown)?, ".")] $kind,)*
        }

        impl SettingKind {
            /// All kinds, in the order in which the scenario language reference lists them.
            pub const ALL: &[SettingKind] = &[$(SettingKind::$kind),*];

            /// The name, unit, range and documentation of this kind of setting.
            #[must_use]
            pub const fn description(self) -> &'static Description {
                match self {
                    $(SettingKind::$kind => &Description {
                        name: $name,
                        unit: SettingUnit::$unit,
                        can_be_off: <$type>::CAN_BE_OFF,
                        range: $range,
                        sentence: $($sentence)? $($shown)?,
                        source: $source,
                    },)*
                }
            }

            /// The setting of this kind with the given value. `None` turns the setting off.
            #[must_use]
            pub fn with(self, value: Option<SettingValue>) -> Setting {
                match self {
                    $(SettingKind::$kind => Setting::$kind(<$type>::from_value(value)),)*
                }
            }
        }

        impl Setting {
            /// Splits the setting into its kind and its value. Returns `None` for a flaw (a deliberate bug).
            #[must_use]
            pub fn parts(self) -> Option<(SettingKind, Option<SettingValue>)> {
                match self {
                    $(Setting::$kind(value) => Some((SettingKind::$kind, value.to_value())),)*
                    Setting::Flaw(..) => None,
                }
            }
        }
    };
}

const MS: u64 = 1_000;
const S: u64 = 1_000 * MS;

describe! {
    ElectionTimeout(Span) = "election-timeout", Span, (10 * MS, 100 * S), "§5.2",
        "how long a follower waits for a leader";
    HeartbeatInterval(Duration) = "heartbeat-interval", Duration, (MS, 10 * S), "§5.2",
        "the longest time that a leader goes without sending a message";
    MaxBatch(u32) = "max-batch", Count, (1, 1_000), "", "the most entries in one AppendEntries";
    MaxInFlight(u32) = "max-in-flight", Count, (1, 100), "thesis 10.2.2",
        "the most unanswered AppendEntries per follower";
    SnapshotChunk(u32) = "snapshot-chunk", Count, (1, 10_000), "Figure 13", "the most bytes in one InstallSnapshot";
    Backtracking(bool) = "backtracking", Switch, (1, 1), "§5.3",
        translatable("after a mismatch, leaders skip the whole term");
    NoOp(bool) = "no-op", Switch, (1, 1), "§8",
        translatable("a new leader adds an empty entry at once");
    PreVote(bool) = "pre-vote", Switch, (1, 1), "thesis 9.6",
        translatable("candidates first ask whether they could win");
    CheckQuorum(bool) = "check-quorum", Switch, (1, 1), "thesis 6.2",
        translatable("a leader without a majority steps down");
    LeaderStickiness(bool) = "leader-stickiness", Switch, (1, 1), "thesis 4.2.3",
        translatable("servers with a leader ignore candidates");
    Sessions(bool) = "sessions", Switch, (1, 1), "thesis 6.3",
        translatable("each command takes effect only once");
    MaxSessions(u32) = "max-sessions", Count, (1, 1_000), "", "how many clients can have a session";
    LeaseReads(bool) = "lease-reads", Switch, (1, 1), "thesis 6.4.1",
        translatable("reads rely on a clock, not on a majority");
    ClockDriftBound(u32) = "clock-drift-bound", Percent, (0, 300), "",
        "for leases: how much faster one clock can be than another";
    ClientPatience(Duration) = "client-patience", Duration, (10 * MS, 10 * S), "",
        "how long a client waits before it tries another server";
    ClientAttempts(Option<u32>) = "client-attempts", Count, (1, 100), "",
        "how often a client tries before it gives up";
    LoadInterval(Option<Duration>) = "load-interval", Duration, (10 * MS, 10 * S), "",
        "the time between automatic client requests";
    CompactAfter(Option<u32>) = "compact-after", Count, (1, 1_000), "",
        "a server takes a snapshot after applying this many entries";
    Ticks(bool) = "ticks", Switch, (1, 1), "§5.2",
        translatable("timeouts are multiples of the heartbeat interval, chosen once per term");
    QuorumWindows(bool) = "quorum-windows", Switch, (1, 1), "thesis 6.2",
        translatable("check-quorum counts in fixed windows of the shortest election timeout");
    LeaderWaits(bool) = "leader-waits", Switch, (1, 1), "thesis 10.2.1",
        translatable("a leader sends no heartbeats and commits nothing while it waits for its own disk");
    LatePreVotes(bool) = "late-pre-votes", Switch, (1, 1), "thesis 9.6",
        translatable("a Pre-Vote counts even if it answers an earlier request");
    InOrder(bool) = "in-order", Switch, (1, 1), "§5.1",
        translatable("no message between two servers overtakes another, as with TCP");
    ClientLatency(Option<Span>) = "client-latency", Span, (MS / 10, S), "",
        "how long a message takes between a client and a server, which is half of a ping";
    DiskTail(Option<Duration>) = "disk-tail", Duration, (MS, 10 * S), "", "one write in a hundred takes longer than this";
    ApplyTime(Option<Duration>) = "apply-time", Duration, (MS, 10 * S), "§5.3",
        "how long the state machine takes for each entry; answers and reads wait for it";
    Safeguards(bool) = "safeguards", Switch, (1, 1), "",
        translatable("a new cluster has its own ID, and witnesses aren't left without data");
    ForceTruncates(bool) = "force-truncates", Switch, (1, 1), "",
        translatable("a cluster started by force drops the entries after its commit index");
    PeriodicTimer(bool) = "periodic-timer", Switch, (1, 1), "§5.2",
        translatable("a follower checks at random intervals whether its leader is silent");
    StickyUntilTimeout(bool) = "sticky-until-timeout", Switch, (1, 1), "thesis 4.2.3",
        translatable("servers with a leader ignore candidates until they time out");
    LeaderLease(Option<Duration>) = "leader-lease", Duration, (10 * MS, 100 * S), "thesis 6.2",
        "a leader without a majority steps down after this time";
}

impl SettingKind {
    /// The setting that turns a switch on or off.
    #[must_use]
    pub fn switched(self, is_on: bool) -> Setting {
        self.with(is_on.to_value())
    }
}

impl SettingUnit {
    /// Whether a value is valid for this unit. The world may still reject a valid value for other reasons.
    #[must_use]
    pub fn allows(self, SettingValue { min, max }: SettingValue) -> bool {
        let (lower_bound, upper_bound) = match self {
            SettingUnit::Span | SettingUnit::Duration => (0, MAX_DURATION.as_micros()),
            SettingUnit::Percent => (0, u32::MAX.into()),
            SettingUnit::Count | SettingUnit::Switch => (1, u32::MAX.into()),
        };
        lower_bound <= min.min(max)
            && min.max(max) <= upper_bound
            && (self == SettingUnit::Span || min == max)
    }
}

impl SettingValue {
    /// A single value.
    #[must_use]
    pub const fn one(value: u64) -> SettingValue {
        SettingValue { min: value, max: value }
    }

    /// The value as a range of durations.
    #[must_use]
    pub const fn span(self) -> Span {
        Span { min: Duration::from_micros(self.min), max: Duration::from_micros(self.max) }
    }
}

impl From<Duration> for SettingValue {
    fn from(length: Duration) -> SettingValue {
        SettingValue::one(length.as_micros())
    }
}

impl From<Span> for SettingValue {
    fn from(Span { min, max }: Span) -> SettingValue {
        SettingValue { min: min.as_micros(), max: max.as_micros() }
    }
}

impl From<u32> for SettingValue {
    fn from(number: u32) -> SettingValue {
        SettingValue::one(number.into())
    }
}

/// The types that a [`Setting`] holds.
trait SettingType {
    const CAN_BE_OFF: bool = false;
    fn from_value(value: Option<SettingValue>) -> Self;
    fn to_value(self) -> Option<SettingValue>;
}

impl SettingType for Span {
    fn from_value(value: Option<SettingValue>) -> Span {
        value.unwrap_or_default().span()
    }

    fn to_value(self) -> Option<SettingValue> {
        Some(self.into())
    }
}

impl SettingType for Duration {
    fn from_value(value: Option<SettingValue>) -> Duration {
        Span::from_value(value).max
    }

    fn to_value(self) -> Option<SettingValue> {
        Some(self.into())
    }
}

impl SettingType for u32 {
    fn from_value(value: Option<SettingValue>) -> u32 {
        u32::try_from(value.unwrap_or_default().max).unwrap_or(u32::MAX)
    }

    fn to_value(self) -> Option<SettingValue> {
        Some(self.into())
    }
}

impl SettingType for bool {
    const CAN_BE_OFF: bool = true;

    fn from_value(value: Option<SettingValue>) -> bool {
        value.is_some()
    }

    fn to_value(self) -> Option<SettingValue> {
        self.then_some(SettingValue::one(1))
    }
}

impl<T: SettingType> SettingType for Option<T> {
    const CAN_BE_OFF: bool = true;

    fn from_value(value: Option<SettingValue>) -> Option<T> {
        value.map(|_| T::from_value(value))
    }

    fn to_value(self) -> Option<SettingValue> {
        self?.to_value()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Setup;

    #[test]
    fn a_setup_gives_back_each_value_that_was_set() {
        for &kind in SettingKind::ALL {
            let Description { unit, can_be_off, range: (lower_bound, upper_bound), .. } = *kind.description();
            let values = [lower_bound, upper_bound].map(|end| Some(SettingValue::one(end)));
            assert!(values.iter().flatten().all(|value| unit.allows(*value)), "{kind:?}");
            for value in values.into_iter().chain(can_be_off.then_some(None)) {
                let mut setup = Setup::default();
                setup.set(kind.with(value));
                assert_eq!(setup.value(kind), value, "{kind:?}");
            }
        }
    }

    #[test]
    fn the_reference_has_each_setting_with_its_sentence() {
        let reference = include_str!("../../../docs/scenario-language.md");
        for kind in SettingKind::ALL {
            let Description { name, sentence, source, .. } = kind.description();
            let row = reference.lines().find(|line| line.starts_with(&format!("| `{name}` |")));
            assert!(row.is_some_and(|row| row.contains(sentence) && row.contains(source)), "{name}");
        }
    }
}
