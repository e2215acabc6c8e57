//! The settings of a server. The defaults are the paper's values.

use core::fmt;

use crate::{Duration, Flaw, Flaws, ServerSet};

/// The settings of a server. All servers of a cluster should use the same settings.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Config {
    /// The shortest election timeout. Each time the timer is reset, a new timeout is chosen uniformly from
    /// `election_timeout_min..=election_timeout_max` (§5.2).
    pub election_timeout_min: Duration,
    /// The longest election timeout, inclusive.
    pub election_timeout_max: Duration,
    /// The interval between heartbeats (§5.2).
    pub heartbeat_interval: Duration,
    /// The maximum number of entries in one AppendEntries.
    pub max_batch: u32,
    /// The maximum number of AppendEntries in flight to one follower (thesis 10.2.2). With 1, the leader
    /// waits for each reply, as in the paper.
    pub max_in_flight: u32,
    /// The maximum number of bytes in one InstallSnapshot (Figure 13).
    pub snapshot_chunk: u32,
    /// On a mismatch, the leader skips all entries of the conflicting term at once. The follower's reply says where
    /// that term starts (§5.3).
    pub backtracking: bool,
    /// A new leader appends a no-op entry to commit the entries of earlier terms (§8).
    pub no_op: bool,
    /// A server asks whether it would win an election before it starts a new term (thesis 9.6).
    pub pre_vote: bool,
    /// A leader steps down if it hears from no majority for an election timeout (thesis 6.2).
    pub check_quorum: bool,
    /// A server ignores candidates while it hears from a leader (thesis 4.2.3).
    pub leader_stickiness: bool,
    /// Clients have sessions, so that a repeated command takes effect only once (thesis 6.3).
    pub sessions: bool,
    /// The maximum number of sessions. When the limit is exceeded, the least recently used session expires.
    pub max_sessions: u32,
    /// A leader with a lease answers reads without asking the others (thesis 6.4.1). This is safe only with
    /// `leader_stickiness`, and only while clock rates differ by at most `clock_drift_bound_permille`.
    pub lease_reads: bool,
    /// The maximum difference between the rates of two clocks, in thousandths.
    pub clock_drift_bound_permille: u32,
    /// Election timeouts are counted in ticks of one heartbeat interval, as in etcd. Each new term restarts the
    /// election timer and chooses a random timeout, which the server then uses for the whole term.
    pub ticks: bool,
    /// With `check_quorum`, a leader divides time into fixed windows, as in etcd, and steps down if it has not heard
    /// from a majority during a window. Each window is as long as the shortest election timeout.
    pub quorum_windows: bool,
    /// A leader sends new entries while it writes them to its own disk, but then sends and commits nothing until that
    /// write is durable, as in etcd. In the thesis, the leader continues without waiting (thesis 10.2.1).
    pub leader_waits: bool,
    /// A candidate counts a Pre-Vote reply even if the reply belongs to one of its earlier Pre-Vote requests, as in etcd.
    pub late_pre_votes: bool,
    /// A heartbeat doesn't restart a follower's election timer, as in hashicorp/raft (`runFollower`). Instead, the
    /// timer fires at random intervals, and the follower starts an election if the leader has by then been silent for
    /// the shortest election timeout.
    pub periodic_timer: bool,
    /// A follower that knows a leader ignores vote requests from all other servers until its own election timer
    /// expires, as in hashicorp/raft (`requestVote`).
    pub sticky_until_timeout: bool,
    /// A leader steps down if it has not heard from a majority for this long, as in hashicorp/raft
    /// (`checkLeaderLease`). The leader checks at every heartbeat. Reads don't rely on this lease.
    pub leader_lease: Option<Duration>,
    /// The servers that are preferred as leaders. A leader that is not in this set transfers leadership to one of them
    /// (thesis 3.10).
    pub preferred: ServerSet,
    /// The witnesses: servers that vote and store log entries, but discard the client commands in those entries, as in
    /// Dragonboat. A witness therefore never becomes leader. This differs from the witness of thesis 11.7.2, which
    /// stores complete entries.
    pub witnesses: ServerSet,
    /// Turns on three safeguards for clusters with witnesses.
    ///
    /// First, a leader refuses a configuration change that would leave only witnesses as voters. Second, a leader that
    /// removes itself brings a voter that is not a witness up to date before it steps down. Third, if no majority is
    /// possible without a witness, the leader sends an entry to a witness only once the entry is on the leader's own
    /// disk.
    pub guards_data: bool,
    /// Simulates a slow state machine: the server applies a committed entry only when it receives
    /// [`Input::Apply`](crate::Input::Apply).
    pub slow_apply: bool,
    /// The deliberate bugs that are switched on.
    pub flaws: Flaws,
}

impl Default for Config {
    /// Basic Raft (Figure 2) without extensions. Election timeouts are 150 to 300 ms, as in §9.3, and a leader sends
    /// three heartbeats within the shortest election timeout.
    fn default() -> Config {
        Config {
            election_timeout_min: Duration::from_millis(150),
            election_timeout_max: Duration::from_millis(300),
            heartbeat_interval: Duration::from_millis(50),
            max_batch: 64,
            max_in_flight: 1,
            snapshot_chunk: 1024,
            backtracking: false,
            no_op: false,
            pre_vote: false,
            check_quorum: false,
            leader_stickiness: false,
            sessions: false,
            max_sessions: 1_000,
            lease_reads: false,
            clock_drift_bound_permille: 100,
            ticks: false,
            quorum_windows: false,
            leader_waits: false,
            late_pre_votes: false,
            periodic_timer: false,
            sticky_until_timeout: false,
            leader_lease: None,
            preferred: ServerSet::EMPTY,
            witnesses: ServerSet::EMPTY,
            guards_data: true,
            slow_apply: false,
            flaws: Flaws::NONE,
        }
    }
}

impl Config {
    /// All options that a production system would turn on. Reads are confirmed by a majority, not by a lease.
    #[must_use]
    pub fn complete() -> Config {
        Config {
            max_in_flight: 16,
            backtracking: true,
            no_op: true,
            pre_vote: true,
            check_quorum: true,
            leader_stickiness: true,
            sessions: true,
            ..Config::default()
        }
    }

    /// Settings that imitate etcd 3.5 with its default flags.
    #[must_use]
    pub fn like_etcd() -> Config {
        Config {
            election_timeout_min: Duration::from_millis(1_000),
            election_timeout_max: Duration::from_millis(2_000),
            heartbeat_interval: Duration::from_millis(100),
            sessions: false,
            ticks: true,
            quorum_windows: true,
            leader_waits: true,
            late_pre_votes: true,
            ..Config::complete()
        }
    }

    /// Settings that imitate hashicorp/raft 1.7 with its defaults, which Nomad also uses.
    #[must_use]
    pub fn like_hashicorp() -> Config {
        Config {
            election_timeout_min: Duration::from_millis(1_000),
            election_timeout_max: Duration::from_millis(2_000),
            heartbeat_interval: Duration::from_millis(100),
            sessions: false,
            periodic_timer: true,
            sticky_until_timeout: true,
            leader_lease: Some(Duration::from_millis(500)),
            ..Config::complete()
        }
    }

    /// The duration of a read lease, on the leader's own clock. Once a majority has replied to a heartbeat round, no
    /// other leader can be elected for this long after the round began (thesis 6.4.1).
    #[must_use]
    pub const fn lease(&self) -> Duration {
        let drift = 1_000 + self.clock_drift_bound_permille as u64;
        Duration::from_micros(self.election_timeout_min.as_micros() * 1_000 / drift)
    }

    /// Checks whether a cluster can run with these settings.
    ///
    /// # Errors
    ///
    /// Returns the error for the first invalid setting.
    pub const fn validate(&self) -> Result<(), ConfigError> {
        if self.heartbeat_interval.as_micros() == 0 {
            return Err(ConfigError::NoHeartbeatInterval);
        }
        if self.election_timeout_min.as_micros() <= self.heartbeat_interval.as_micros() {
            return Err(ConfigError::TimeoutWithinHeartbeat);
        }
        if self.election_timeout_max.as_micros() < self.election_timeout_min.as_micros() {
            return Err(ConfigError::TimeoutsCrossed);
        }
        if self.max_batch == 0 || self.max_in_flight == 0 || self.snapshot_chunk == 0 {
            return Err(ConfigError::NothingMaySend);
        }
        if self.sessions && self.max_sessions == 0 {
            return Err(ConfigError::NoSessionFits);
        }
        if self.lease_reads && !self.leader_stickiness {
            return Err(ConfigError::LeaseWithoutStickiness);
        }
        if self.lease_reads && self.ticks {
            return Err(ConfigError::LeaseWithTicks);
        }
        Ok(())
    }
}

impl Flaw {
    /// Whether the flaw has any effect with these settings. A flaw in an optional feature has no effect while that
    /// feature is off.
    #[must_use]
    pub const fn matters(self, config: &Config) -> bool {
        match self {
            Flaw::NoSessions | Flaw::SnapshotForgetsSessions | Flaw::ReuseSessionId => config.sessions,
            Flaw::NoLeaderStickiness => config.leader_stickiness || config.sticky_until_timeout,
            Flaw::NoPreVoteReply => config.pre_vote,
            _ => true,
        }
    }
}

/// Why a [`Config`] can't work.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ConfigError {
    /// The heartbeat interval is zero, so a leader would never stop sending.
    NoHeartbeatInterval,
    /// The shortest election timeout is not longer than the heartbeat interval, so followers would depose a
    /// healthy leader (§5.6).
    TimeoutWithinHeartbeat,
    /// The longest election timeout is shorter than the shortest.
    TimeoutsCrossed,
    /// `max_batch`, `max_in_flight` or `snapshot_chunk` is zero, so nothing would be replicated.
    NothingMaySend,
    /// `sessions` is on but `max_sessions` is zero, so no client could open a session.
    NoSessionFits,
    /// `lease_reads` is on without `leader_stickiness`. A lease is only safe if followers don't vote for another server
    /// while they hear from the leader.
    LeaseWithoutStickiness,
    /// `lease_reads` and `ticks` are both on. A lease assumes that no election timer fires before the shortest election
    /// timeout, but a timer that counts ticks can fire earlier.
    LeaseWithTicks,
}

impl fmt::Display for ConfigError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(crate::translatable(match self {
            ConfigError::NoHeartbeatInterval => "the heartbeat interval is 0: make it at least 1 us",
            ConfigError::TimeoutWithinHeartbeat => {
                "the shortest election timeout must be longer than the heartbeat interval (§5.6)"
            }
            ConfigError::TimeoutsCrossed => {
                "the longest election timeout must not be shorter than the shortest"
            }
            ConfigError::NothingMaySend => "max_batch, max_in_flight and snapshot_chunk must be at least 1",
            ConfigError::NoSessionFits => "max_sessions is 0: make it at least 1",
            ConfigError::LeaseWithoutStickiness => "lease-reads needs leader-stickiness (thesis 6.4.1)",
            ConfigError::LeaseWithTicks => {
                "lease-reads can't be used with ticks: a timer could fire during a lease"
            }
        }))
    }
}

impl core::error::Error for ConfigError {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ignoring_the_leader_matters_with_either_kind_of_stickiness() {
        let off = Config { leader_stickiness: false, sticky_until_timeout: false, ..Config::default() };
        let configs =
            [off, Config { leader_stickiness: true, ..off }, Config { sticky_until_timeout: true, ..off }];
        assert_eq!(configs.map(|config| Flaw::NoLeaderStickiness.matters(&config)), [false, true, true]);
    }

    #[test]
    fn invalid_settings_are_rejected_with_the_reason() {
        let ok = Config::default();
        let ms = Duration::from_millis;
        let check = |config: Config, expected| assert_eq!(config.validate(), expected);
        check(ok, Ok(()));
        check(Config { election_timeout_max: ok.election_timeout_min, ..ok }, Ok(()));
        check(Config { heartbeat_interval: ms(0), ..ok }, Err(ConfigError::NoHeartbeatInterval));
        check(Config { heartbeat_interval: ms(150), ..ok }, Err(ConfigError::TimeoutWithinHeartbeat));
        check(Config { election_timeout_max: ms(149), ..ok }, Err(ConfigError::TimeoutsCrossed));
        check(Config { max_batch: 0, ..ok }, Err(ConfigError::NothingMaySend));
        check(Config { max_in_flight: 0, ..ok }, Err(ConfigError::NothingMaySend));
        check(Config { snapshot_chunk: 0, ..ok }, Err(ConfigError::NothingMaySend));
        check(Config { sessions: true, max_sessions: 0, ..ok }, Err(ConfigError::NoSessionFits));
        check(Config { lease_reads: true, ..ok }, Err(ConfigError::LeaseWithoutStickiness));
        check(Config { lease_reads: true, leader_stickiness: true, ..ok }, Ok(()));
        check(Config::complete(), Ok(()));
    }

    /// A lease must expire before any follower can vote, even a follower whose clock runs fast by the maximum allowed drift.
    #[test]
    fn a_lease_is_shorter_than_the_shortest_timeout_by_the_drift_bound() {
        let config = Config { clock_drift_bound_permille: 500, ..Config::default() };
        assert_eq!(config.lease(), Duration::from_millis(100));
    }
}
