use raft::Time;
use sim::{Action, LinkAction, Links, ServerAction, Setting, Setup, Span};

use super::*;
use crate::features::world::axis::HANDLES;

const fn ms(min: u64, max: u64) -> Value {
    Value { min: 1_000 * min, max: 1_000 * max }
}

const USUAL: Timing = Timing {
    latency: ms(3, 6),
    disk: ms(1, 3),
    farthest: Some(ms(3, 6)),
    majority: true,
    led: false,
    heartbeat: 50_000,
    timeout: ms(150, 300),
    clocks: (1_000, 1_000),
};

/// §5.6: "The broadcast time should be an order of magnitude less than the election timeout".
#[test]
fn ten_times_the_slowest_broadcast_is_steady_and_less_is_tight() {
    let check = |max, expected| {
        let timing = Timing { latency: ms(3, max), ..USUAL };
        assert_eq!((timing.verdict(), timing.ratio_in_tenths()), expected, "{max} ms each way");
    };
    check(6, (TimingVerdict::Steady, 100));
    check(7, (TimingVerdict::Tight, 88));
    check(20, (TimingVerdict::Tight, 34));
    assert_eq!(USUAL.broadcast(), ms(7, 15));
}

#[test]
fn a_heartbeat_that_may_come_too_late_is_not_steady() {
    let check = |heartbeat, expected| {
        assert_eq!(Timing { heartbeat, ..USUAL }.verdict(), expected, "{heartbeat:?}");
    };
    check(146_000, TimingVerdict::Steady);
    check(147_000, TimingVerdict::Tight);
    check(149_000, TimingVerdict::Tight);
}

#[test]
fn wrong_clocks_are_taken_into_account() {
    let check = |clocks, expected| assert_eq!(Timing { clocks, ..USUAL }.verdict(), expected, "{clocks:?}");
    check((1_000, 900), TimingVerdict::Steady);
    check((1_010, 1_000), TimingVerdict::Tight);
    // The leader's clock is so slow that its heartbeats arrive after the others have timed out.
    check((3_000, 300), TimingVerdict::Tight);
    check((10_000, 1_000), TimingVerdict::Tight);
    let slow = Timing { heartbeat: 140_000, timeout: ms(150, 160), ..USUAL };
    assert_eq!(Timing { clocks: (10_000, 800), ..slow }.verdict(), TimingVerdict::CannotHold);
}

#[test]
fn a_broadcast_as_long_as_a_timeout_gives_no_stable_leader() {
    let check = |latency, expected| {
        assert_eq!(Timing { latency, ..USUAL }.verdict(), expected, "{latency:?}");
    };
    check(ms(10, 150), TimingVerdict::Tight);
    check(ms(100, 100), TimingVerdict::Tight);
    check(ms(100, 123), TimingVerdict::CannotHold);
    check(ms(1_000, 1_000), TimingVerdict::CannotHold);
}

/// Runs a cluster for 30 s, and returns two numbers. The first is the fraction of the last 27 s during which a majority had a leader, in
/// thousandths. The second is the highest term.
fn led(mut world: World) -> (u64, u64) {
    let (start, end) = (3_000, 30_000);
    let mut led = 0;
    for ms in start..end {
        world.run_until(Time::from_micros(ms * 1_000), &mut Vec::new());
        let term = world.leader().and_then(|leader| world.host(leader)).map(sim::Host::term);
        let followed = world.hosts().iter().filter(|host| Some(host.term()) == term).count();
        led += u64::from(world.hosts().len() < 2 * followed);
    }
    (led * 1_000 / (end - start), world.hosts().iter().map(|host| host.term().0).max().unwrap_or(0))
}

#[test]
fn the_verdicts_match_simulated_runs() {
    for (latency, timeout, verdict) in [
        (Span::millis(3, 6), Span::millis(150, 300), TimingVerdict::Steady),
        (Span::millis(10, 20), Span::millis(430, 860), TimingVerdict::Steady),
        (Span::millis(100, 150), Span::millis(150, 300), TimingVerdict::CannotHold),
        (Span::millis(10, 20), Span::millis(51, 55), TimingVerdict::Tight),
        (Span::millis(30, 40), Span::millis(51, 90), TimingVerdict::CannotHold),
    ] {
        for seed in 1..4 {
            let mut setup = Setup { seed, latency, ..Setup::default() };
            setup.set(Setting::ElectionTimeout(timeout));
            let world = World::new(setup).expect("it can work");
            assert_eq!(Timing::of(&world).verdict(), verdict, "{latency:?} {timeout:?}");
            let (led, terms) = led(world);
            let holds = match verdict {
                TimingVerdict::Steady => led == 1_000 && terms <= 2,
                TimingVerdict::Tight => 0 < led,
                _ => led < 300 && 30 < terms,
            };
            assert!(holds, "{verdict:?}: {latency:?} {timeout:?}, seed {seed}: {led} {terms}");
        }
    }
}

#[test]
fn a_handle_pushes_the_other_end_along() {
    let moved = |handle, to: u64| USUAL.moved(handle, 1_000 * to);
    assert_eq!(moved(Handle::TimeoutMin, 400).timeout, ms(400, 400));
    assert_eq!(moved(Handle::TimeoutMax, 100).timeout, ms(100, 100));
    assert_eq!(moved(Handle::Heartbeat, 20).heartbeat, 20_000);
    assert_eq!(moved(Handle::BroadcastMax, 43).latency, ms(3, 20));
    assert_eq!(moved(Handle::BroadcastMin, 21).latency, ms(10, 10));
    assert_eq!(moved(Handle::BroadcastMin, 0).latency, ms(0, 6));
    for (handle, ..) in HANDLES {
        assert_eq!(USUAL.moved(handle, 99_000).value_of(handle), 99_000, "{handle:?}");
    }
}

/// A world with three servers and low latency, after `actions` have been applied.
fn three(seed: u64, pre_vote: bool, actions: &[Action]) -> World {
    let setup = Setup { servers: 3, seed, latency: Span::millis(2, 5), ..Setup::default() };
    let mut world = World::new(setup).expect("it can work");
    let pre_vote = pre_vote.then_some(Action::Set(Setting::PreVote(true)));
    for action in pre_vote.iter().chain(actions) {
        world.act(action.clone(), &mut Vec::new()).expect("it is possible");
    }
    world
}

fn slow_disk(server: u8) -> Action {
    Action::Server(ServerId::new(server), ServerAction::SetDiskLatency(Span::millis(800, 800)))
}

fn far(server: u8, millis: u64) -> Action {
    let (from, to) = ([ServerId::new(server)].into_iter().collect(), Links::ALL.to);
    Action::Links(Links { from, to, both_ways: true }, LinkAction::SetLatency(Span::millis(millis, millis)))
}

#[test]
fn a_majority_decides_whether_a_leader_can_stay() {
    for (pre_vote, actions, verdict) in [
        (false, vec![slow_disk(2)], TimingVerdict::Steady),
        (false, vec![slow_disk(1)], TimingVerdict::Steady),
        (false, vec![slow_disk(2), slow_disk(3)], TimingVerdict::CannotHold),
        (false, vec![far(3, 100)], TimingVerdict::Steady),
        (false, vec![far(1, 100)], TimingVerdict::Steady),
        // S3 doesn't hear from a leader in time, so it starts elections in ever higher terms.
        (false, vec![far(3, 500)], TimingVerdict::Disturbed),
        (true, vec![far(3, 500)], TimingVerdict::Steady),
    ] {
        for seed in 1..4 {
            let world = three(seed, pre_vote, &actions);
            assert_eq!(Timing::of(&world).verdict(), verdict, "{actions:?}");
            let (led, terms) = led(world);
            let stays = led == 1_000 && terms <= 2;
            assert_eq!(stays, verdict == TimingVerdict::Steady, "{verdict:?}: {actions:?}, {led} {terms}");
        }
    }
}

/// The heartbeats of the current leader are already on their way, but no vote can arrive within an election timeout.
#[test]
fn on_a_network_that_became_too_slow_elections_fail_once_the_leader_has_crashed() {
    let mut world = World::new(Setup { seed: 1, ..Setup::default() }).expect("it can work");
    world.run_until(Time::from_micros(2_000_000), &mut Vec::new());
    let slow = Action::Links(Links::ALL, LinkAction::SetLatency(Span::millis(150, 200)));
    world.act(slow, &mut Vec::new()).expect("it is possible");
    assert_eq!(Timing::of(&world).verdict(), TimingVerdict::OnlyThisOne);
    let (leader, term) = (world.leader().expect("a leader"), world.highest_term().0);
    world.act(Action::Server(leader, ServerAction::Crash), &mut Vec::new()).expect("it runs");
    let (led, last_term) = led(world);
    assert!(led == 0 && term + 10 < last_term, "{led} {last_term}");
}

#[test]
fn a_leader_stays_where_no_other_could_be_elected() {
    let mut world = three(1, false, &[]);
    world.run_until(Time::from_micros(2_000_000), &mut Vec::new());
    for action in [slow_disk(1), slow_disk(2), slow_disk(3)] {
        world.act(action, &mut Vec::new()).expect("it is possible");
    }
    assert_eq!(Timing::of(&world).verdict(), TimingVerdict::OnlyThisOne);
    let leader = world.leader();
    world.run_until(Time::from_micros(20_000_000), &mut Vec::new());
    assert!(leader.is_some() && world.leader() == leader);
    world.act(Action::Server(leader.unwrap(), ServerAction::Crash), &mut Vec::new()).expect("it runs");
    assert_eq!(Timing::of(&world).verdict(), TimingVerdict::CannotHold);
    let another = world.hosts().iter().find(|host| host.server().is_some()).map(Host::id).unwrap();
    world.act(Action::Server(another, ServerAction::Crash), &mut Vec::new()).expect("it runs");
    assert_eq!(Timing::of(&world).verdict(), TimingVerdict::NoMajority);
}
