//! Searches for flaws: how many seeds it takes until each one does harm.

use raft::{Dice, Duration, Flaw, Flaws, ServerId};
use sim::{Setting, Setup, Span};

use crate::outcome::TrialOutcome;
use crate::plan::{Kind, Plan, pick};

/// A mutation test: a search for a run that fails because of one flaw.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Hunt {
    /// The flaw.
    pub flaw: Flaw,
}

impl Hunt {
    /// Every flaw does harm within this many seeds.
    pub const MAX_SEEDS: u64 = 500;
    /// How long faults last in a search for harm that takes many steps in a certain order.
    pub const LONG: Duration = Duration::from_millis(60_000);

    /// A search for each flaw, in the order of [`Flaw::ALL`].
    pub fn all() -> impl Iterator<Item = Hunt> {
        Flaw::ALL.into_iter().map(|flaw| Hunt { flaw })
    }

    /// The first seed, starting from 1, for which the flaw does harm, and the outcome.
    #[must_use]
    pub fn find(self) -> Option<(u64, TrialOutcome)> {
        let mut runs = (1..=Hunt::MAX_SEEDS).map(|seed| (seed, self.plan(seed).run()));
        runs.find(|(_, outcome)| outcome.failure.is_some())
    }

    /// The plan for a seed, with the flaw on. Situations to which its rule applies are frequent.
    #[must_use]
    pub fn plan(self, seed: u64) -> Plan {
        let mut plan = self.plan_without(seed);
        plan.setup.config.flaws = Flaws::only(self.flaw);
        plan
    }

    /// Like [`Hunt::plan`], for demonstrations: the run continues until a guarantee is broken, not only a rule behind it.
    #[must_use]
    pub fn plan_until_harm(self, seed: u64) -> Plan {
        // These rarely do harm, and only after a long time.
        let is_rare = matches!(self.flaw, Flaw::TrustStaleAcknowledgement | Flaw::SnapshotGoesBack);
        Plan { until_harm: !is_rare, ..self.plan(seed) }
    }

    /// The plan for a seed without the flaw, to confirm that the flaw is the cause.
    #[must_use]
    pub fn plan_without(self, seed: u64) -> Plan {
        let mut plan = Plan::new(seed);
        let dice = &mut Dice::keyed(seed, &[HUNT, self.flaw as u64]);
        let Conditions { servers, shares, pause } = conditions(self.flaw);
        plan.setup.servers = pick(dice, servers);
        plan.pause = dice.between(pause.min, pause.max);
        plan.shares = shares.to_vec();
        adjust_settings(self.flaw, &mut plan.setup, dice);
        if self.flaw == Flaw::TrustStaleAcknowledgement {
            plan.length = Hunt::LONG;
        }
        plan
    }
}

/// The key of the random number stream for what a search adds to a plan.
const HUNT: u64 = 102;

/// The conditions under which a flaw is likely to do harm.
struct Conditions {
    /// The possible cluster sizes.
    servers: &'static [u8],
    shares: &'static [(Kind, u64)],
    pause: Span,
}

/// The conditions for a flaw. Most only need elections, and entries that some servers lack.
fn conditions(flaw: Flaw) -> Conditions {
    use Kind::*;
    let usual = Span::millis(10, 60);
    let of = |servers, shares, pause| Conditions { servers, shares, pause };
    match flaw {
        Flaw::VoteTwice | Flaw::ForgetTerm => of(
            &[3, 5],
            &[
                (Campaign, 6),
                (CrashSynced, 4),
                (LineUpTimers, 2),
                (Partition, 2),
                (Write, 2),
                (Restart, 5),
                (Heal, 3),
            ],
            usual,
        ),
        Flaw::SkipElectionRestriction
        | Flaw::CompareLogByIndexOnly
        | Flaw::CommitWithoutQuorum
        | Flaw::SkipConsistencyCheck
        | Flaw::CommitPastLastNewEntry
        | Flaw::LeaderDropsUncommitted => of(
            &[3, 4, 5],
            &[(Campaign, 4), (CrashSynced, 2), (Partition, 3), (Cut, 2), (Write, 8), (Restart, 3), (Heal, 7)],
            usual,
        ),
        Flaw::CommitOldTerm => of(
            &[3, 5],
            &[(Campaign, 6), (CrashSynced, 3), (Partition, 3), (Write, 4), (Restart, 4), (Heal, 4)],
            Span::millis(10, 30),
        ),
        Flaw::TruncateOnStaleAppend => {
            of(&[3, 5], &[(Duplicate, 6), (Delay, 4), (Campaign, 2), (Write, 10)], usual)
        }
        Flaw::TrustStaleAcknowledgement => {
            // With short pauses, many actions happen while a message is held, so elections and conflicts can
            // come first.
            let shares = &[
                (Hold, 6),
                (Release, 6),
                (Transfer, 4),
                (Partition, 3),
                (Heal, 4),
                (Campaign, 6),
                (Write, 12),
            ];
            of(&[5], shares, Span::millis(5, 15))
        }
        Flaw::AcknowledgeBeforeDurable | Flaw::LeaderCountsUnsyncedSelf => {
            of(&[3, 5], &[(Crash, 4), (DiskLatency, 4), (Campaign, 2), (Write, 10), (Restart, 5)], usual)
        }
        Flaw::ChangeMembershipBeforeOwnCommit => of(
            &[4],
            &[(ChangeOne, 8), (Campaign, 8), (Partition, 6), (Heal, 4), (Write, 3)],
            Span::millis(4, 16),
        ),
        Flaw::ChangeTwoServersAtOnce => {
            of(&[3, 4, 5], &[(Replace, 8), (Campaign, 5), (Partition, 4), (Write, 4), (Heal, 5)], usual)
        }
        Flaw::NoSessions => of(&[3, 5], &[(Write, 10), (Duplicate, 4), (Drop, 4)], usual),
        Flaw::ReadWithoutQuorum | Flaw::ReadBeforeOwnCommit => {
            of(&[3, 4, 5], &[(Read, 10), (Write, 6), (Campaign, 3), (Partition, 3), (Heal, 4)], usual)
        }
        Flaw::ReuseSessionId => {
            let shares = &[
                (Write, 12),
                (Duplicate, 8),
                (Hold, 8),
                (Drop, 4),
                (Campaign, 1),
                (Release, 5),
                (Deliver, 4),
            ];
            of(&[3, 5], shares, usual)
        }
        Flaw::SnapshotGoesBack => of(
            &[3, 4, 5],
            &[(Write, 10), (Partition, 2), (Duplicate, 3), (Hold, 3), (Campaign, 1), (Heal, 3), (Release, 4)],
            usual,
        ),
        Flaw::SnapshotForgetsSessions => of(
            &[3, 4, 5],
            &[(Write, 10), (Partition, 2), (CrashSynced, 2), (Drop, 3), (Heal, 3), (Restart, 3)],
            usual,
        ),
        Flaw::NoLeaderStickiness => of(
            &[3, 5],
            &[(Read, 12), (Write, 8), (Campaign, 3), (Partition, 2), (Heal, 3)],
            Span::millis(3, 15),
        ),
        Flaw::NoPreVoteReply => of(
            &[2, 3, 4],
            &[(Write, 6), (Partition, 3), (Campaign, 4), (CrashSynced, 2), (Heal, 4), (Restart, 3)],
            usual,
        ),
        // A candidate's request must arrive after another one has won with the same vote.
        Flaw::ClearVoteOnHeartbeat => of(
            &[3, 5],
            &[(LineUpTimers, 6), (Campaign, 4), (Delay, 4), (Latency, 3), (Cut, 3), (Heal, 3)],
            Span::millis(5, 30),
        ),
        Flaw::RestartTimerOnAnyMessage => of(&[3], &[(Write, 8), (Partition, 3), (Heal, 3)], usual),
    }
}

/// Changes settings without which a flaw does little or no harm.
fn adjust_settings(flaw: Flaw, setup: &mut Setup, dice: &mut Dice) {
    let config = &mut setup.config;
    // Make it easier for elections to change the leader.
    (config.leader_stickiness, config.lease_reads, config.check_quorum) = (false, false, false);
    match flaw {
        Flaw::CommitOldTerm | Flaw::ChangeMembershipBeforeOwnCommit => {
            config.no_op = false;
            setup.load_interval = None;
            if flaw == Flaw::ChangeMembershipBeforeOwnCommit {
                use_low_latencies(setup);
            }
        }
        Flaw::ReadBeforeOwnCommit => config.no_op = false,
        Flaw::NoSessions | Flaw::SnapshotForgetsSessions | Flaw::ReuseSessionId => {
            config.sessions = true;
            if flaw == Flaw::ReuseSessionId {
                config.max_sessions = 1 + dice.below(2) as u32;
            }
            setup.client_patience = Duration::from_millis(20 + dice.below(60));
        }
        Flaw::NoLeaderStickiness => {
            (config.leader_stickiness, config.lease_reads) = (true, true);
            // A lease long enough for a whole election.
            (config.election_timeout_min, config.election_timeout_max) =
                (Duration::from_millis(600), Duration::from_millis(1_200));
            use_low_latencies(setup);
        }
        // Frequent retries fill the log of a leader that has no followers.
        Flaw::TrustStaleAcknowledgement => setup.client_patience = Duration::from_millis(60),
        Flaw::NoPreVoteReply => config.pre_vote = true,
        // S1 campaigns more often than the others, also when it lacks entries and can't win.
        Flaw::RestartTimerOnAnyMessage => {
            (config.pre_vote, config.heartbeat_interval) = (false, Duration::from_millis(50));
            (config.election_timeout_min, config.election_timeout_max) =
                (Duration::from_millis(300), Duration::from_millis(600));
            setup.set_own(ServerId::new(1), Setting::ElectionTimeout(Span::millis(150, 150)));
            use_low_latencies(setup);
        }
        _ => {}
    }
    if matches!(flaw, Flaw::SnapshotGoesBack | Flaw::SnapshotForgetsSessions) {
        setup.compact_after = Some(1 + dice.below(5) as u32);
    }
}

/// Sets low latencies, so that actions between two messages are seldom too late.
fn use_low_latencies(setup: &mut Setup) {
    (setup.latency, setup.disk_latency) = (Span::millis(1, 3), Span::millis(0, 1));
}
