//! The core's plain values: presets, sets, citations, and how they are printed and hashed.

use std::hash::{DefaultHasher, Hash, Hasher};

use raft::{
    Change, ChangeRefusal, Chunked, ClientId, Config, Duration, ElectionCause, Entries, Flaw, Flaws,
    LogIndex, Membership, Reason, Rule, ServerSet, SessionId, Sessions, Term, Time,
};

use crate::common::{S1, S2, entries};

const fn ms(millis: u64) -> Duration {
    Duration::from_millis(millis)
}

#[test]
fn the_complete_configuration_has_the_extensions_of_the_thesis_but_no_lease() {
    let config = Config::complete();
    assert!(config.max_in_flight > 1, "pipelining (thesis 10.2.2)");
    assert!(config.backtracking && config.no_op && config.sessions);
    assert!(config.pre_vote && config.check_quorum && config.leader_stickiness);
    assert!(!config.lease_reads);
}

/// Both have an election timeout of one to two seconds, a heartbeat every 100 ms, and no sessions.
#[test]
fn the_presets_have_the_defaults_of_etcd_and_of_hashicorp_raft() {
    let both = Config {
        election_timeout_min: ms(1_000),
        election_timeout_max: ms(2_000),
        heartbeat_interval: ms(100),
        sessions: false,
        ..Config::complete()
    };
    let etcd = Config { ticks: true, quorum_windows: true, leader_waits: true, late_pre_votes: true, ..both };
    assert_eq!(Config::like_etcd(), etcd);
    let hashicorp =
        Config { periodic_timer: true, sticky_until_timeout: true, leader_lease: Some(ms(500)), ..both };
    assert_eq!(Config::like_hashicorp(), hashicorp);
}

#[test]
fn a_flaw_that_is_switched_on_twice_is_on() {
    let mut flaws = Flaws::NONE;
    assert!(flaws.is_empty());
    for _ in 0..2 {
        flaws.set(Flaw::CommitOldTerm, true);
        assert!(flaws.has(Flaw::CommitOldTerm) && !flaws.is_empty());
    }
}

#[test]
fn a_flaw_matters_only_with_the_option_that_it_breaks() {
    for flaw in [Flaw::NoSessions, Flaw::NoLeaderStickiness, Flaw::NoPreVoteReply] {
        assert_eq!(
            [Config::default(), Config::complete()].map(|config| flaw.matters(&config)),
            [false, true]
        );
    }
    assert!(Flaw::CommitOldTerm.matters(&Config::default()));
}

#[test]
fn sessions_are_empty_until_one_is_opened() {
    let mut sessions = Sessions::default();
    assert!(sessions.is_empty());
    sessions.open(SessionId(LogIndex(1)), ClientId(1), LogIndex(1), 10);
    assert!(!sessions.is_empty());
}

#[test]
fn a_flaw_cites_the_section_with_the_rule_that_it_breaks() {
    for (flaw, section) in [
        (Flaw::SkipElectionRestriction, "§5.4.1"),
        (Flaw::CommitWithoutQuorum, "§5.3"),
        (Flaw::LeaderCountsUnsyncedSelf, "thesis 10.2.1"),
        (Flaw::SnapshotForgetsSessions, "thesis 6.3"),
    ] {
        assert_eq!(flaw.section(), section, "{flaw:?}");
    }
}

/// Thesis figure 4.1 numbers the steps of AddServer and RemoveServer.
#[test]
fn a_refused_membership_change_cites_the_step_that_refuses_it() {
    for (change, because, rule) in [
        (Change::AddVoter(S2), ChangeRefusal::NotCaughtUp, Rule::AddServer2),
        (Change::AddVoter(S2), ChangeRefusal::ChangeUnderWay, Rule::AddServer3),
        (Change::Remove(S2), ChangeRefusal::ChangeUnderWay, Rule::RemoveServer2),
        (Change::Remove(S2), ChangeRefusal::TransferUnderWay, Rule::Transfer),
    ] {
        assert_eq!(Reason::RefusedChange { change, because }.rule(), Some(rule));
    }
}

/// §6: both C-old,new and the C-new after it belong to joint consensus.
#[test]
fn the_configuration_after_a_joint_one_cites_joint_consensus() {
    let membership = Membership::of(ServerSet::first(3));
    let rule =
        |leaves_joint| Reason::ChangedMembership { index: LogIndex(2), membership, leaves_joint }.rule();
    assert_eq!([rule(true), rule(false)], [Rule::JointConsensus, Rule::LatestConfiguration].map(Some));
}

/// Figure 2: the timeout is a rule for followers, and starting the election is a rule for candidates.
#[test]
fn only_the_start_of_an_election_follows_a_second_rule() {
    let rules = |reason: Reason| reason.rules().collect::<Vec<_>>();
    let started = |cause| Reason::StartedElection { term: Term(2), cause };
    let timed_out = started(ElectionCause::NoLeader { timeout: ms(200) });
    assert_eq!(rules(timed_out), [Rule::Followers2, Rule::Candidates1]);
    assert_eq!(rules(started(ElectionCause::Asked)), [Rule::Candidates1]);
    assert_eq!(rules(Reason::Resigned { term: Term(2) }), [Rule::Transfer]);
}

#[test]
fn a_failed_assertion_tells_servers_terms_indexes_and_times_apart() {
    let values = (S1, ServerSet::first(2), Term(3), LogIndex(4), ms(5), Time::ZERO + ms(6));
    assert_eq!(format!("{values:?}"), "(S1, {S1, S2}, t3, i4, 5000us, @6000us)");
    assert_eq!(format!("{:?}", Flaws::only(Flaw::CommitOldTerm)), "{CommitOldTerm}");
}

/// The model checker takes two states with the same hash for one state.
#[test]
fn logs_and_messages_with_different_entries_have_different_hashes() {
    fn hash(value: impl Hash) -> u64 {
        let mut hasher = DefaultHasher::new();
        value.hash(&mut hasher);
        hasher.finish()
    }
    let (one, other) = (entries(1, &[1, 1]), entries(1, &[1, 2]));
    assert_ne!(hash(Entries::from(one.clone())), hash(Entries::from(other.clone())));
    assert_ne!(hash(Chunked::from(one)), hash(Chunked::from(other)));
}
