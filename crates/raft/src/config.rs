//! The settings of a server. The defaults are the paper's values.

use core::fmt;

use crate::{Duration, Flaw, Flaws, ServerSet};

/// The settings of a server. All servers of a cluster should use the same.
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
    /// On a mismatch, a follower reports where the conflicting term starts, so that the leader can skip all
    /// of it (§5.3).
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
    /// The maximum number of sessions. Beyond it, the least recently used one expires.
    pub max_sessions: u32,
    /// A leader with a lease answers reads without asking the others (thesis 6.4.1). This is safe only with
    /// `leader_stickiness`, and only while clock rates differ by at most `clock_drift_bound_permille`.
    pub lease_reads: bool,
    /// The maximum difference between the rates of two clocks, in thousandths.
    pub clock_drift_bound_permille: u32,
    /// Time passes in ticks of one heartbeat interval, and each new term starts the election timer with a timeout that
    /// stays for the whole term, as in etcd.
    pub ticks: bool,
    /// With `check_quorum`, a leader looks for a majority in fixed windows of the shortest election timeout, as in etcd.
    pub quorum_windows: bool,
    /// A leader sends entries while it writes them, but then sends and commits nothing until its own write is done, as in
    /// etcd. The thesis lets it go on (10.2.1).
    pub leader_waits: bool,
    /// A Pre-Vote counts even if it answers an earlier request, as in etcd.
    pub late_pre_votes: bool,
    /// A heartbeat doesn't restart a follower's timer. The timer fires at random intervals, and starts an election if the
    /// leader has been silent for the shortest election timeout, as in hashicorp/raft (`runFollower`).
    pub periodic_timer: bool,
    /// A follower ignores all candidates but its leader until its own timer starts an election, as in hashicorp/raft
    /// (`requestVote`).
    pub sticky_until_timeout: bool,
    /// A leader steps down at a heartbeat if it has heard no majority for this long, as in hashicorp/raft
    /// (`checkLeaderLease`). Reads don't rely on it.
    pub leader_lease: Option<Duration>,
    /// The servers that should lead. Any other leader hands over to one of them (thesis 3.10).
    pub preferred: ServerSet,
    /// The servers that vote and store entries without their commands, and so never lead, as in Dragonboat. The
    /// witness of thesis 11.7.2 stores whole entries.
    pub witnesses: ServerSet,
    /// No change leaves only witnesses as voters, a leader that removes itself first brings a voter with data up to date, and a
    /// witness that every majority needs gets no entry before it is on the leader's disk.
    pub guards_data: bool,
    /// The state machine is slow: an entry is only applied with [`Input::Apply`](crate::Input::Apply).
    pub slow_apply: bool,
    /// Deliberate bugs.
    pub flaws: Flaws,
}

impl Default for Config {
    /// Figure 2 without extensions, election timeouts of 150 to 300 ms as in §9.3, and three heartbeats per
    /// shortest timeout.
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

    /// etcd 3.5 with its default flags.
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

    /// hashicorp/raft 1.7 with its default settings, which are those of Nomad.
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

    /// How long, on the leader's own clock, no other leader can be elected after a majority replied (thesis
    /// 6.4.1).
    #[must_use]
    pub const fn lease(&self) -> Duration {
        let drift = 1_000 + self.clock_drift_bound_permille as u64;
        Duration::from_micros(self.election_timeout_min.as_micros() * 1_000 / drift)
    }

    /// Checks whether a cluster can run with these settings.
    ///
    /// # Errors
    ///
    /// The first setting that can't work.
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
    /// Whether the flaw has any effect with these settings. It has none if the option it concerns is off.
    #[must_use]
    pub const fn matters(self, config: &Config) -> bool {
        match self {
            Flaw::NoSessions | Flaw::SnapshotForgetsSessions | Flaw::ReuseSessionId => config.sessions,
            Flaw::NoLeaderStickiness => config.leader_stickiness,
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
    /// No client could open a session.
    NoSessionFits,
    /// Leases rely on `leader_stickiness`: followers must not vote for another server while they hear from
    /// the leader.
    LeaseWithoutStickiness,
    /// Leases rely on the shortest election timeout, and in ticks a timer can fire before it.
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

    /// A lease must expire before any follower can vote, even one whose clock is fast by the allowed drift.
    #[test]
    fn a_lease_is_shorter_than_the_shortest_timeout_by_the_drift_bound() {
        let config = Config { clock_drift_bound_permille: 500, ..Config::default() };
        assert_eq!(config.lease(), Duration::from_millis(100));
    }
}
