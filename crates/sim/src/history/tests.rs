use std::hash::Hash;

use raft::{Dice, Duration, ServerId, Time};

use super::*;
use crate::{Digest, EventKind, LossCause, MessageAction, ServerAction, Span};

const S1: ServerId = ServerId::new(1);
const S2: ServerId = ServerId::new(2);
/// Limits that are low enough for a short run to reach all of them.
const TIGHT: HistoryLimits = HistoryLimits { spacing: 16, keyframes: 24, recent: 8, actions: 1_000 };

/// An observer that fingerprints everything it is shown and sometimes asks to be called between events.
#[derive(Clone, PartialEq, Debug, Default)]
struct Seen {
    all: Digest,
    /// The number of the last event that the observer was shown. `looks_at` is when the observer wants its next extra call, and
    /// `looks` counts the extra calls so far.
    events: u64,
    looks_at: Option<Time>,
    looks: u32,
}

impl Observer for Seen {
    fn observe(&mut self, world: &World, happened: &[Event]) {
        (world.events(), world.now(), happened).hash(&mut self.all);
        if self.events == world.events() {
            assert_eq!(
                (self.looks_at, happened),
                (Some(world.now()), &[][..]),
                "called at the requested time"
            );
            self.looks += 1;
        }
        self.events = world.events();
        let later = Duration::from_micros(self.all.value() % 3_000);
        self.looks_at = (!self.all.value().is_multiple_of(5)).then(|| world.now() + later);
    }

    fn looks_at(&self) -> Option<Time> {
        self.looks_at
    }
}

/// Everything that can be observed at a moment.
#[derive(Clone, PartialEq, Debug)]
struct Observation {
    branch: BranchId,
    moment: Moment,
    digest: u64,
    seen: Seen,
}

fn observation(history: &History<Seen>) -> Observation {
    Observation {
        branch: history.branch().id(),
        moment: history.moment(),
        digest: history.world().digest(),
        seen: history.observer().clone(),
    }
}

fn busy(seed: u64) -> Setup {
    Setup { seed, servers: 3, load_interval: Some(Duration::from_millis(20)), ..Setup::default() }
}

/// Zero latency, so that an event and its consequences share a microsecond.
fn instant(seed: u64) -> Setup {
    Setup { latency: Span::millis(0, 0), disk_latency: Span::millis(0, 0), ..busy(seed) }
}

fn begin(setup: Setup, limits: HistoryLimits) -> History<Seen> {
    History::with_limits(setup, |_| Seen::default(), limits).expect("a valid setup")
}

fn run_events(history: &mut History<Seen>, events: u64) {
    let until = history.moment().events + events;
    while history.moment().events < until {
        history.step(&mut Vec::new());
    }
}

/// Applies a random action, if it is possible now.
fn act(history: &mut History<Seen>, dice: &mut Dice) -> bool {
    let server = ServerId::new(dice.below(3) as u8 + 1);
    let action = match dice.below(4) {
        0 => Action::Server(server, ServerAction::TimeOut),
        1 => Action::Server(server, ServerAction::Crash),
        2 => Action::Server(server, ServerAction::Restart),
        _ => match history.world().flights().next() {
            Some((id, _)) => Action::Message(id, MessageAction::Drop),
            None => return false,
        },
    };
    history.act(action, &mut Vec::new()).is_ok()
}

/// Advances the time at random, at most to the next event.
fn rest(history: &mut History<Seen>, dice: &mut Dice) {
    let now = history.world().now().as_micros();
    if let Some(next) = history.next_at() {
        history.rest_until(Time::from_micros(now + dice.below(next.as_micros() - now + 1)));
    }
}

/// A random target on the cursor's branch.
fn anywhere(history: &History<Seen>, dice: &mut Dice) -> Target {
    let end = history.end();
    match dice.below(8) {
        0 => Target::End,
        1..4 => Target::Time(Time::from_micros(dice.below(end.at.as_micros() + 1))),
        _ => Target::Moment(Moment { events: dice.below(end.events + 1), at: Time::ZERO }),
    }
}

/// Runs `steps` random steps with occasional actions, and returns what could be observed after each step.
fn wander(history: &mut History<Seen>, dice: &mut Dice, steps: u32) -> Vec<Observation> {
    let mut sights = Vec::new();
    for _ in 0..steps {
        match dice.below(10) {
            0 => drop(act(history, dice)),
            1 => rest(history, dice),
            _ => run_events(history, 1),
        }
        sights.push(observation(history));
    }
    sights
}

/// Reruns a branch in a plain `World`, without a `History`. Returns the final world and all recorded events.
fn straight_run(history: &History<Seen>, branch: BranchId) -> (World, Vec<Event>) {
    let mut world = World::new(history.setup().clone()).expect("a valid setup");
    let mut out = Vec::new();
    for TimedAction { moment, action, .. } in history.actions(branch).expect("the complete history") {
        while world.events() < moment.events {
            world.step(&mut out);
        }
        world.rest_until(moment.at);
        world.act(action, &mut out).expect("it was possible before");
    }
    let end = history.branches().iter().find(|b| b.id() == branch).expect("the branch exists").end();
    while world.events() < end.events {
        world.step(&mut out);
    }
    world.rest_until(end.at);
    (world, out)
}

#[test]
fn seeking_restores_every_moment_exactly() {
    for seed in 0..8 {
        for (setup, limits) in
            [(busy(seed), TIGHT), (instant(seed), TIGHT), (busy(seed), HistoryLimits::default())]
        {
            let dice = &mut Dice::new(seed);
            let mut history = begin(setup, limits);
            let sights = wander(&mut history, dice, 1_000);
            assert!(20 < history.actions(history.branch().id()).expect("the complete history").len());
            for _ in 0..200 {
                let sight_then = &sights[dice.below(sights.len() as u64) as usize];
                history.seek(Target::Moment(sight_then.moment));
                assert_eq!(observation(&history), *sight_then);
            }
            assert_eq!(history.branches().len(), 1);
        }
    }
}

#[test]
fn an_observer_is_called_when_requested_between_events_and_before_actions() {
    for setup in [busy(3), instant(3)] {
        let mut history = begin(setup, TIGHT);
        wander(&mut history, &mut Dice::new(3), 1_000);
        let looks = history.observer().looks;
        assert!(100 < looks, "{looks}");
        let mut straight = begin(history.setup().clone(), TIGHT);
        for TimedAction { moment, action, .. } in
            history.actions(history.branch().id()).expect("the complete history")
        {
            while straight.moment().events < moment.events {
                straight.step(&mut Vec::new());
            }
            straight.rest_until(moment.at);
            straight.act(action, &mut Vec::new()).expect("it was possible before");
        }
        assert!(straight.run_until(history.end().at, u64::MAX, &mut Vec::new()));
        assert!(straight.moment().events >= history.end().events);
        straight.seek(Target::Moment(history.end()));
        assert_eq!(straight.observer(), history.observer());
    }
}

#[test]
fn skipping_ahead_stops_at_the_last_keyframe_before_the_change() {
    let mut history = begin(busy(1), TIGHT);
    run_events(&mut history, 300);
    for sought in [0, 5, 16, 17, 100, 299, 300] {
        history.seek(Target::Moment(Moment { events: 5, at: Time::ZERO }));
        history.skip_while(|seen| seen.events < sought);
        let expected = if sought <= 5 { 5 } else { ((sought - 1) / TIGHT.spacing * TIGHT.spacing).max(5) };
        assert_eq!(history.moment().events, expected, "{sought}");
    }
    history.seek(Target::End);
    history.skip_while(|_| true);
    assert_eq!(history.moment(), history.end());
}

#[test]
fn a_history_records_the_same_run_as_a_world_alone() {
    for seed in 0..8 {
        for setup in [busy(seed), instant(seed)] {
            let mut history = begin(setup, TIGHT);
            wander(&mut history, &mut Dice::new(seed), 1_000);
            let (world, out) = straight_run(&history, history.branch().id());
            assert_eq!(world.digest(), history.world().digest());
            assert_eq!(Moment::of(&world), history.end());
            // A replay reports the same events again.
            let end = history.end();
            history.seek(Target::Moment(Moment { events: 0, at: Time::ZERO }));
            let mut again = Vec::new();
            assert!(history.run_until(end.at, u64::MAX, &mut again));
            again.retain(|event| event.step <= end.events);
            assert_eq!(again, out);
        }
    }
}

#[test]
fn seeking_a_time_includes_all_events_of_that_time() {
    for setup in [busy(1), instant(1)] {
        let dice = &mut Dice::new(1);
        let mut history = begin(setup, TIGHT);
        let sights = wander(&mut history, dice, 500);
        for pair in sights.windows(2).filter(|pair| pair[0].moment.at < pair[1].moment.at) {
            history.seek(Target::Time(pair[0].moment.at));
            assert_eq!(observation(&history), pair[0]);
        }
        history.seek(Target::Time(history.end().at + Duration::from_millis(1)));
        assert_eq!(history.moment(), history.end());
    }
}

#[test]
fn acting_in_the_past_changes_no_existing_branch() {
    for seed in 0..12 {
        let dice = &mut Dice::new(seed);
        let mut history = begin(if seed % 2 == 0 { busy(seed) } else { instant(seed) }, TIGHT);
        let mut sights = wander(&mut history, dice, 300);
        for _ in 0..30 {
            let branches = history.branches();
            let branch = branches[dice.below(branches.len() as u64) as usize].id();
            history.switch_to(branch).expect("the branch exists");
            history.seek(anywhere(&history, dice));
            rest(&mut history, dice);
            act(&mut history, dice);
            let steps = dice.below(100) as u32;
            sights.extend(wander(&mut history, dice, steps));
        }
        assert!(10 < history.branches().len());
        for _ in 0..300 {
            let sight_then = &sights[dice.below(sights.len() as u64) as usize];
            history
                .switch_begin(sight_then.branch, Target::Moment(sight_then.moment))
                .expect("the branch exists");
            while !history.seek_on(dice.below(20)) {}
            assert_eq!(observation(&history), *sight_then);
        }
        for branch in history.branches().to_vec() {
            history.switch_to(branch.id()).expect("the branch exists");
            assert_eq!(history.world().digest(), straight_run(&history, branch.id()).0.digest());
            assert_eq!(history.moment(), branch.end());
        }
    }
}

#[test]
fn time_does_not_advance_past_a_recorded_action() {
    let mut history = begin(busy(1), TIGHT);
    run_events(&mut history, 50);
    rest(&mut history, &mut Dice::new(1));
    let Moment { events, at } = history.moment();
    history.act(Action::Server(S1, ServerAction::Crash), &mut Vec::new()).expect("the server is running");
    history.seek(Target::Moment(Moment { events, at: Time::ZERO }));
    assert_eq!(history.next_at(), Some(at));
    history.rest_until(at + Duration::from_millis(1));
    assert_eq!(history.moment(), Moment { events, at });
}

#[test]
fn acting_opens_a_branch_only_if_events_follow() {
    let mut history = begin(busy(1), TIGHT);
    run_events(&mut history, 50);
    let moment = history.moment();
    history.rest_until(history.next_at().expect("a request is due"));
    history.seek(Target::Moment(moment));
    history.act(Action::Server(S1, ServerAction::Crash), &mut Vec::new()).expect("the server is running");
    assert_eq!(history.branches().len(), 1);
    history.seek(Target::Moment(moment));
    history.act(Action::Server(S2, ServerAction::Crash), &mut Vec::new()).expect("the server is running");
    let [first, second] = history.branches() else { panic!("the second crash must open a branch") };
    assert_eq!((second.parent(), second.fork()), (Some(first.id()), moment));
    let crash = |server| TimedAction {
        moment,
        action: Action::Server(server, ServerAction::Crash),
        was_wanted: false,
    };
    assert_eq!((first.actions(), second.actions()), (&[crash(S1)][..], &[crash(S2)][..]));
    assert_eq!(history.branch(), second);
}

#[test]
fn a_refused_action_changes_nothing() {
    let mut history = begin(busy(1), TIGHT);
    run_events(&mut history, 200);
    let check = |history: &mut History<Seen>, action: Action, expected| {
        let (branches, here) = (history.branches().to_vec(), observation(history));
        let mut out = Vec::new();
        assert_eq!(history.act(action, &mut out), Err(expected));
        assert_eq!((history.branches(), observation(history), out), (&branches[..], here, Vec::new()));
    };
    let unknown = ServerId::new(9);
    check(&mut history, Action::Server(unknown, ServerAction::Crash), Refused::NoSuchServer(unknown));
    history.seek(Target::Moment(Moment { events: 100, at: Time::ZERO }));
    check(&mut history, Action::Server(S1, ServerAction::Restart), Refused::IsRunning(S1));
    while history.branches().len() < History::<Seen>::MOST_BRANCHES {
        history.seek(Target::Moment(Moment { events: 100, at: Time::ZERO }));
        history.act(Action::Server(S1, ServerAction::Crash), &mut Vec::new()).expect("the server is running");
    }
    history.seek(Target::Moment(Moment { events: 100, at: Time::ZERO }));
    check(&mut history, Action::Server(S1, ServerAction::Crash), Refused::TooManyBranches);
    history.seek(Target::End);
    history
        .act(Action::Server(S1, ServerAction::Restart), &mut Vec::new())
        .expect("acting at the end needs no new branch");
}

/// Seeks a moment and returns the number of events replayed.
fn cost(history: &mut History<Seen>, events: u64) -> u64 {
    history.seek(Target::Time(Time::ZERO));
    history.seek_begin(Target::Moment(Moment { events, at: history.end().at }));
    let begin = history.moment().events;
    history.seek_on(u64::MAX);
    history.moment().events - begin
}

#[test]
fn keyframes_are_bounded_and_detail_reports_the_cost() {
    let mut history = begin(busy(1), TIGHT);
    run_events(&mut history, TIGHT.spacing * TIGHT.keyframes as u64);
    assert_eq!(history.detail(), Detail { keyframes: 1 + TIGHT.keyframes, spacing: 16, thinned: None });
    for _ in 0..20 {
        run_events(&mut history, 1_000);
        let Detail { keyframes, spacing, thinned } = history.detail();
        assert_eq!(keyframes, 1 + TIGHT.keyframes);
        let thinned = thinned.expect("some keyframes must have been dropped");
        assert!(TIGHT.recent as u64 * spacing <= history.end().events - thinned.before.events + spacing);
        // The older keyframes are spread evenly enough: the widest gap is at most four times what it would be with equal spacing.
        let old = (TIGHT.keyframes - TIGHT.recent) as u64;
        assert!(thinned.spacing <= 4 * thinned.before.events / old, "{thinned:?}");
        // Seeking creates keyframes, so each case gets its own copy of the history.
        for (events, bound) in [
            (thinned.before.events + 1, spacing),
            (history.end().events - 1, spacing),
            (thinned.before.events - 1, thinned.spacing),
            (thinned.before.events / 3, thinned.spacing),
        ] {
            let cost = cost(&mut history.clone(), events);
            assert!(cost <= bound, "{events}: {cost}, {bound}");
        }
    }
}

#[test]
fn seeking_restores_dropped_keyframes() {
    let mut history = begin(busy(1), TIGHT);
    run_events(&mut history, 20_000);
    assert!(TIGHT.spacing < cost(&mut history, 3_000));
    assert!(cost(&mut history, 2_999) < TIGHT.spacing);
    // A keyframe from before a fork is used by both branches.
    let first = history.branch().id();
    history.seek(Target::Moment(Moment { events: 19_000, at: Time::ZERO }));
    history.act(Action::Server(S1, ServerAction::Crash), &mut Vec::new()).expect("the server is running");
    assert!(TIGHT.spacing < cost(&mut history, 5_000));
    history.switch_begin(first, Target::Time(Time::ZERO)).expect("the branch exists");
    assert!(cost(&mut history, 4_999) < TIGHT.spacing);
}

#[test]
fn too_many_actions_drop_the_start_of_the_history() {
    let mut history = begin(busy(1), HistoryLimits { actions: 20, ..TIGHT });
    let dice = &mut Dice::new(1);
    let mut sights = wander(&mut history, dice, 100);
    let first = history.branch().id();
    let early = history.moment();
    run_events(&mut history, 50);
    history.seek(Target::Moment(early));
    history
        .act(Action::Server(S1, ServerAction::TimeOut), &mut Vec::new())
        .or_else(|_| history.act(Action::Server(S1, ServerAction::Restart), &mut vec![]))
        .expect("S1 is either running or crashed");
    let second = history.branch().id();
    assert_ne!(first, second);
    assert_eq!(history.begins_at().events, 0);
    sights.extend(wander(&mut history, dice, 1_000));

    let begins_at = history.begins_at();
    assert!(early < begins_at && history.moment().events - begins_at.events < 500, "{begins_at:?}");
    assert!(history.tree.actions_in_all() <= 20);
    assert_eq!(history.switch_to(first), Err(BranchError::NoSuchBranch(first)));
    assert_eq!(history.actions(second), Err(BranchError::BeginningForgotten(begins_at)));
    assert_eq!((history.branch().parent(), history.branch().fork()), (None, begins_at));
    let left: Vec<&Observation> =
        sights.iter().filter(|observation| begins_at <= observation.moment).collect();
    for _ in 0..200 {
        let sight_then = left[dice.below(left.len() as u64) as usize];
        history.seek(Target::Moment(sight_then.moment));
        assert_eq!(observation(&history), *sight_then);
    }
    history.seek(Target::Moment(Moment { events: begins_at.events - 1, ..begins_at }));
    assert_eq!(history.moment(), begins_at);
    assert!(history.keyframes.all().all(|keyframe| begins_at <= keyframe.moment()));
}

#[test]
fn a_branch_that_splits_off_after_the_new_start_remains() {
    let mut history = begin(busy(1), HistoryLimits { actions: 20, ..TIGHT });
    let toggle = |history: &mut History<Seen>| {
        let runs = history.world().server(S1).is_some();
        let action = if runs {
            Action::Server(S1, ServerAction::Crash)
        } else {
            Action::Server(S1, ServerAction::Restart)
        };
        history.act(action, &mut Vec::new()).expect("S1 is either running or crashed");
    };
    for _ in 0..18 {
        run_events(&mut history, 40);
        toggle(&mut history);
    }
    let (first, fork) = (history.branch().id(), history.moment());
    run_events(&mut history, 200);
    let old_future = observation(&history);
    history.seek(Target::Moment(fork));
    toggle(&mut history);
    assert_ne!(history.branch().id(), first);
    toggle(&mut history);
    toggle(&mut history);
    let new_future = observation(&history);
    assert!(0 < history.begins_at().events);
    for sight_then in [old_future, new_future] {
        history.switch_to(sight_then.branch).expect("the branch splits off after the new start");
        assert_eq!(observation(&history), sight_then);
    }
    // The history drops old actions by moving its start to a later keyframe (a saved state). These actions all happen at the same time, so
    // there is no keyframe between them, and the start moves to the current moment instead.
    for _ in 0..40 {
        toggle(&mut history);
    }
    assert!(history.tree.actions_in_all() <= 20);
    let [branch] = history.branches() else { panic!("the other branches split off earlier") };
    assert!(history.keyframes.all().all(|keyframe| keyframe.branch == branch.id()));
}

#[test]
fn a_comparison_finds_the_first_difference() {
    for seed in 0..20 {
        let dice = &mut Dice::new(seed);
        let mut history = begin(busy(seed), TIGHT);
        wander(&mut history, dice, 500);
        let one = history.branch().id();
        while history.branch().id() == one {
            history.seek(anywhere(&history, dice));
            rest(&mut history, dice);
            act(&mut history, dice);
        }
        wander(&mut history, dice, 300);
        let other = history.branch().id();
        let fork = history.branch().fork();

        let comparison = history.compare(one, other, u64::MAX, &|_| true).expect("both exist");
        assert_eq!(comparison.parted, fork);
        for (side, branch) in comparison.sides.iter().zip(history.branches()) {
            assert_eq!((side.branch, side.end), (branch.id(), branch.end()));
            assert_eq!(side.events, branch.end().events - fork.events);
            let since = branch.actions().iter().filter(|timed| fork.events <= timed.moment.events);
            assert_eq!(side.actions, since.cloned().collect::<Vec<_>>());
        }
        let [one, other] = [one, other].map(|branch| {
            let all = straight_run(&history, branch).1.into_iter();
            all.filter(|h| fork.events < h.step && !matches!(h.kind, EventKind::Acted(_))).collect::<Vec<_>>()
        });
        let ends = [0, 1].map(|side| comparison.sides[side].end.at);
        let (mut one, mut other) = (one.into_iter(), other.into_iter());
        let what = |event: &Option<Event>| event.as_ref().map(|event| (event.at, event.kind.clone()));
        let differs = loop {
            let pair = [one.next(), other.next()];
            if what(&pair[0]) != what(&pair[1]) || pair[0].is_none() {
                break pair;
            }
        };
        let expected = match &differs {
            // One branch ends before the time of this event. The event may still happen there, so it doesn't count as a difference.
            [Some(event), None] if ends[1] <= event.at => Difference::None,
            [None, Some(event)] if ends[0] <= event.at => Difference::None,
            [None, None] => Difference::None,
            _ => Difference::Found(Box::new(differs)),
        };
        assert_eq!(comparison.difference, expected, "seed {seed}");
    }
}

#[test]
fn a_comparison_shows_the_first_effect_of_a_crash() {
    let mut history = begin(busy(1), TIGHT);
    run_events(&mut history, 300);
    let (one, fork) = (history.branch().id(), history.moment());
    run_events(&mut history, 300);
    history.seek(Target::Moment(fork));
    history.act(Action::Server(S2, ServerAction::Crash), &mut Vec::new()).expect("the server is running");
    let other = history.branch().id();
    assert_eq!(
        history.compare(one, other, 1_000, &|_| true).expect("both exist").difference,
        Difference::None
    );
    run_events(&mut history, 300);
    let Difference::Found(found) =
        history.compare(one, other, 1_000, &|_| true).expect("both exist").difference
    else {
        panic!("a crash must make a difference")
    };
    let kinds = found.each_ref().map(|event| event.as_ref().map(|event| &event.kind));
    let [Some(EventKind::Arrived { id, .. }), Some(EventKind::Lost { id: lost, cause, .. })] = kinds else {
        panic!("{found:?}")
    };
    assert_eq!((id, *cause), (lost, LossCause::ReceiverCrashed));
    assert_eq!(history.compare(one, other, 1, &|_| true).expect("both exist").difference, Difference::GaveUp);
    let same = history.compare(one, one, 0, &|_| true).expect("the branch exists");
    assert_eq!((same.parted, same.difference), (same.sides[0].end, Difference::None));
}

#[test]
fn branches_can_be_named_and_deleted_from_the_leaves_up() {
    let mut history = begin(busy(1), TIGHT);
    let id = |number| BranchId(number);
    for events in [300, 200, 100] {
        run_events(&mut history, 400);
        history.seek(Target::Moment(Moment { events, at: Time::ZERO }));
        history.act(Action::Server(S1, ServerAction::Crash), &mut Vec::new()).expect("the server is running");
        history.switch_to(id(1)).expect("the branch exists");
    }
    history.rename(id(2), &"ü".repeat(100)).expect("the branch exists");
    assert_eq!(history.branches()[1].name(), "ü".repeat(Branch::LONGEST_NAME));
    assert_eq!(history.rename(id(9), ""), Err(BranchError::NoSuchBranch(id(9))));
    assert_eq!(history.delete(id(1)), Err(BranchError::CursorIsThere(id(1))));
    history.switch_to(id(4)).expect("the branch exists");
    assert_eq!(history.delete(id(1)), Err(BranchError::HasBranch { branch: id(1), child: id(2) }));
    history.switch_to(id(3)).expect("the branch exists");
    run_events(&mut history, 3 * TIGHT.spacing);
    history.switch_to(id(4)).expect("the branch exists");
    let kept = |history: &History<Seen>| history.keyframes.all().filter(|k| k.branch == id(3)).count();
    assert_ne!(kept(&history), 0);
    assert_eq!(history.delete(id(3)), Ok(()));
    assert_eq!(kept(&history), 0);
    assert_eq!(history.delete(id(3)), Err(BranchError::NoSuchBranch(id(3))));
    history.seek(Target::Moment(Moment { events: 50, at: Time::ZERO }));
    history.act(Action::Server(S1, ServerAction::Crash), &mut Vec::new()).expect("the server is running");
    assert_eq!(history.branch().id(), id(5), "ids are never reused");
    assert_eq!(history.branches().iter().map(Branch::id).collect::<Vec<_>>(), [1, 2, 4, 5].map(id));
}
