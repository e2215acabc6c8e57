//! The settings of a world, and the errors that make a setup invalid.

use std::fmt;
use std::mem::discriminant;

use raft::{ConfigError, Dice, Duration, Flaw, ServerId};

/// The maximum cluster size.
pub(crate) const MAX_SERVERS: u8 = 9;
/// The maximum of any duration: one hour.
pub(crate) const MAX_DURATION: Duration = Duration::from_millis(3_600_000);

/// A setting. It is part of the [`Setup`](crate::Setup) and can be changed later with [`Action::Set`](crate::Action::Set).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Setting {
    /// [`Config::election_timeout_min`](raft::Config::election_timeout_min) and [`Config::election_timeout_max`](raft::Config::election_timeout_max).
    ElectionTimeout(Span),
    /// [`Config::heartbeat_interval`](raft::Config::heartbeat_interval).
    HeartbeatInterval(Duration),
    /// [`Config::max_batch`](raft::Config::max_batch).
    MaxBatch(u32),
    /// [`Config::max_in_flight`](raft::Config::max_in_flight).
    MaxInFlight(u32),
    /// [`Config::snapshot_chunk`](raft::Config::snapshot_chunk).
    SnapshotChunk(u32),
    /// [`Config::backtracking`](raft::Config::backtracking).
    Backtracking(bool),
    /// [`Config::no_op`](raft::Config::no_op).
    NoOp(bool),
    /// [`Config::pre_vote`](raft::Config::pre_vote).
    PreVote(bool),
    /// [`Config::check_quorum`](raft::Config::check_quorum).
    CheckQuorum(bool),
    /// [`Config::leader_stickiness`](raft::Config::leader_stickiness).
    LeaderStickiness(bool),
    /// [`Config::sessions`](raft::Config::sessions). All servers must apply each entry under the same value, so the value can't
    /// change once any server has a log entry.
    Sessions(bool),
    /// [`Config::max_sessions`](raft::Config::max_sessions). All servers must apply each entry under the same value, so the value
    /// can't change once any server has a log entry.
    MaxSessions(u32),
    /// [`Config::lease_reads`](raft::Config::lease_reads).
    LeaseReads(bool),
    /// [`Config::clock_drift_bound_permille`](raft::Config::clock_drift_bound_permille).
    ClockDriftBound(u32),
    /// Turns a flaw (a deliberate bug) on or off.
    Flaw(Flaw, bool),
    /// [`Setup::client_patience`](crate::Setup::client_patience).
    ClientPatience(Duration),
    /// [`Setup::load_interval`](crate::Setup::load_interval).
    LoadInterval(Option<Duration>),
    /// [`Setup::compact_after`](crate::Setup::compact_after).
    CompactAfter(Option<u32>),
    /// [`Setup::client_attempts`](crate::Setup::client_attempts).
    ClientAttempts(Option<u32>),
    /// [`Config::ticks`](raft::Config::ticks).
    Ticks(bool),
    /// [`Config::quorum_windows`](raft::Config::quorum_windows).
    QuorumWindows(bool),
    /// [`Config::leader_waits`](raft::Config::leader_waits).
    LeaderWaits(bool),
    /// [`Config::late_pre_votes`](raft::Config::late_pre_votes).
    LatePreVotes(bool),
    /// [`Setup::in_order`](crate::Setup::in_order).
    InOrder(bool),
    /// [`Setup::client_latency`](crate::Setup::client_latency).
    ClientLatency(Option<Span>),
    /// [`Setup::disk_tail`](crate::Setup::disk_tail).
    DiskTail(Option<Duration>),
    /// [`Setup::apply_time`](crate::Setup::apply_time).
    ApplyTime(Option<Duration>),
    /// [`Setup::safeguards`](crate::Setup::safeguards).
    Safeguards(bool),
    /// [`Setup::force_truncates`](crate::Setup::force_truncates).
    ForceTruncates(bool),
    /// [`Config::periodic_timer`](raft::Config::periodic_timer).
    PeriodicTimer(bool),
    /// [`Config::sticky_until_timeout`](raft::Config::sticky_until_timeout).
    StickyUntilTimeout(bool),
    /// [`Config::leader_lease`](raft::Config::leader_lease).
    LeaderLease(Option<Duration>),
}

impl Setting {
    /// Whether the setting may differ between servers. False for settings that must be the same on all servers, and for settings
    /// that don't concern servers.
    #[must_use]
    pub const fn may_differ(self) -> bool {
        !matches!(
            self,
            Setting::Sessions(_)
                | Setting::MaxSessions(_)
                | Setting::LeaseReads(_)
                | Setting::ClockDriftBound(_)
                | Setting::ClientPatience(_)
                | Setting::ClientAttempts(_)
                | Setting::LoadInterval(_)
                | Setting::InOrder(_)
                | Setting::Safeguards(_)
                | Setting::ForceTruncates(_)
        )
    }

    /// Whether `self` and `other` are the same setting, regardless of the value.
    pub(crate) fn is_same(self, other: Setting) -> bool {
        match (self, other) {
            (Setting::Flaw(one, _), Setting::Flaw(other, _)) => one == other,
            _ => discriminant(&self) == discriminant(&other),
        }
    }
}

/// A probability in thousandths.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Permille(u16);

/// The speed of a clock, in thousandths of real time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ClockRate(u16);

impl Permille {
    /// Probability zero.
    pub const ZERO: Permille = Permille(0);

    /// A probability of `permille` thousandths, or none if that exceeds 1,000.
    #[must_use]
    pub const fn new(permille: u16) -> Option<Permille> {
        if permille <= 1_000 { Some(Permille(permille)) } else { None }
    }

    /// The probability in thousandths.
    #[must_use]
    pub const fn get(self) -> u16 {
        self.0
    }
}

impl ClockRate {
    /// The speed of real time.
    pub const TRUE: ClockRate = ClockRate(1_000);
    /// A tenth of the speed of real time.
    pub const MIN: ClockRate = ClockRate(100);
    /// Ten times the speed of real time.
    pub const MAX: ClockRate = ClockRate(10_000);

    /// A speed of `permille` thousandths of real time, or none if it is not between [`ClockRate::MIN`] and
    /// [`ClockRate::MAX`].
    #[must_use]
    pub const fn new(permille: u16) -> Option<ClockRate> {
        let fits = ClockRate::MIN.0 <= permille && permille <= ClockRate::MAX.0;
        if fits { Some(ClockRate(permille)) } else { None }
    }

    /// The speed in thousandths of real time.
    #[must_use]
    pub const fn get(self) -> u16 {
        self.0
    }
}

/// A range of durations, inclusive.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Span {
    /// The shortest duration.
    pub min: Duration,
    /// The longest duration.
    pub max: Duration,
}

impl Span {
    /// From `min` to `max` milliseconds.
    #[must_use]
    pub const fn millis(min: u64, max: u64) -> Span {
        Span { min: Duration::from_millis(min), max: Duration::from_millis(max) }
    }

    /// Checks that the range is not reversed and not too long.
    ///
    /// # Errors
    ///
    /// What is wrong with the range.
    pub fn validate(self) -> Result<(), SetupError> {
        if self.max < self.min {
            return Err(SetupError::SpanCrossed(self));
        }
        if MAX_DURATION < self.max {
            return Err(SetupError::TooLong(self.max));
        }
        Ok(())
    }

    pub(crate) fn roll(self, dice: &mut Dice) -> Duration {
        dice.between(self.min, self.max)
    }
}

/// Why a [`Setup`](crate::Setup) is invalid.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SetupError {
    /// The number of servers is out of range.
    Servers(u8),
    /// `client_patience`, `load_interval` or `apply_time` is zero, so virtual time would not advance.
    NoPause,
    /// A client must make at least one attempt.
    NoAttempt,
    /// The longest duration is shorter than the shortest.
    SpanCrossed(Span),
    /// A duration exceeds [`Setup::LONGEST`](crate::Setup::LONGEST).
    TooLong(Duration),
    /// The server's number exceeds the maximum cluster size.
    NoSuchServer(ServerId),
    /// This setting must be the same on all servers.
    MustBeSame,
    /// With leases, the shortest election timeout must be the same on all servers.
    LeaseAcrossTimeouts(ServerId),
    /// The server configuration is invalid.
    Config(ConfigError),
}

impl fmt::Display for SetupError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            SetupError::Servers(n) => {
                write!(f, "a cluster can't have {n} servers: choose 1 to {}", MAX_SERVERS)
            }
            SetupError::NoPause => f.write_str(raft::translatable(
                "a client's patience, the pause between requests and apply-time must be longer than 0",
            )),
            SetupError::NoAttempt => f.write_str("a client must ask at least once"),
            SetupError::SpanCrossed(Span { min, max }) => {
                write!(f, "from {min:?} to {max:?}: the longest must not be shorter than the shortest")
            }
            SetupError::TooLong(length) => {
                write!(f, "{} s is too long: at most 1 hour", length.as_millis() / 1_000)
            }
            SetupError::NoSuchServer(server) => {
                write!(f, "there can be no {server}: servers are S1 to S{}", MAX_SERVERS)
            }
            SetupError::MustBeSame => f.write_str("this is the same for all servers: leave the server out"),
            SetupError::LeaseAcrossTimeouts(server) => write!(
                f,
                "lease-reads needs the same shortest election timeout on all servers, but {server}'s differs (thesis 6.4.1)"
            ),
            SetupError::Config(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for SetupError {}
