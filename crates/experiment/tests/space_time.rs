//! The data of the space–time diagram is complete, and does not depend on how it was built.

use std::collections::BTreeMap;

use experiment::{Ending, Experiment, Landmark, Lane, Passage, SpaceTime, SpaceTimeMark, SpaceTimeMarkKind};
use raft::{ClientId, Dice, Duration, ServerId, Time};
use sim::{
    Action, ClusterAction, Endpoint, EventKind, Key, LinkAction, Links, MessageAction, MessageId, Moment,
    Operation, Permille, ServerAction, Setup, Status,
};

const S1: ServerId = ServerId::new(1);
/// An upper bound on the number of messages that one step can send.
const A_STEP: usize = 100;

fn busy(seed: u64) -> Experiment {
    let setup = Setup {
        seed,
        load_interval: Some(Duration::from_millis(20)),
        compact_after: Some(20),
        ..Setup::default()
    };
    Experiment::bare(setup).expect("it can work")
}

/// A random action, which the world may refuse.
fn some_action(experiment: &Experiment, dice: &mut Dice) -> Action {
    let server = ServerId::new(dice.below(5) as u8 + 1);
    let flights: Vec<MessageId> = experiment.world().flights().map(|(id, _)| id).collect();
    let message = flights.get(dice.below(flights.len().max(1) as u64) as usize).copied();
    let share = Permille::new(dice.below(200) as u16).expect("a share");
    match (dice.below(12), message) {
        (0, _) => Action::Server(server, ServerAction::Crash),
        (1..4, _) => Action::Server(server, ServerAction::Restart),
        (4, _) => Action::Server(server, ServerAction::Pause),
        (5..7, _) => Action::Server(server, ServerAction::Resume),
        (7, _) => Action::Links(Links::ALL, LinkAction::SetDuplication(share)),
        (8, _) => Action::Links(Links::ALL, LinkAction::SetLoss(share)),
        (9, Some(id)) => Action::Message(id, MessageAction::Drop),
        (10, Some(id)) => Action::Message(id, MessageAction::Delay(Duration::from_millis(30))),
        _ => Action::Cluster(ClusterAction::Request {
            client: ClientId(1),
            via: None,
            operation: Operation::Set { key: Key::new("x").expect("a letter is a key"), value: 1 },
        }),
    }
}

/// An independent record of a run's messages: the sender, the receiver, the time of sending and the outcome of each.
type Record = BTreeMap<MessageId, (Endpoint, Endpoint, Time, Option<Ending>)>;

/// Runs a cluster with random faults. Returns the experiment, the record of its messages, and a diagram built step by step.
fn run(seed: u64, steps: usize) -> (Experiment, Record, SpaceTime) {
    let (mut experiment, mut dice, mut record) = (busy(seed), Dice::new(seed), Record::new());
    let mut diagram = SpaceTime::new(&experiment, Time::ZERO, Time::ZERO);
    for step in 0..steps {
        if step % 40 == 39 {
            let action = some_action(&experiment, &mut dice);
            // Impossible actions are refused.
            if experiment.act(action).is_err() {
                continue;
            }
        } else {
            experiment.step();
        }
        diagram.note(&experiment);
        let moment = experiment.moment();
        for event in experiment.happened() {
            match &event.kind {
                EventKind::Sent { id, packet, .. } => {
                    record.insert(*id, (packet.from(), packet.to(), event.at, None));
                }
                EventKind::Arrived { id, .. } => {
                    record.get_mut(id).expect("it was sent").3 = Some(Ending { moment, lost: None });
                }
                EventKind::Lost { id, cause, .. } => {
                    record.get_mut(id).expect("it was sent").3 = Some(Ending { moment, lost: Some(*cause) });
                }
                _ => {}
            }
        }
    }
    (experiment, record, diagram)
}

/// Builds a diagram for a range of time, with repeated calls to `cover`.
fn covered(experiment: &Experiment, from: Time, until: Time) -> SpaceTime {
    let mut diagram = SpaceTime::new(experiment, from, until);
    while !diagram.cover(experiment, from, until, 97) {}
    diagram
}

type Content<'a> = (Vec<&'a Passage>, Vec<&'a SpaceTimeMark>, &'a [Lane], Moment);

fn content(diagram: &SpaceTime) -> Content<'_> {
    (diagram.messages().collect(), diagram.marks().collect(), diagram.lanes(), diagram.until())
}

#[test]
fn a_strip_has_every_message_with_its_fate() {
    let mut lost = 0;
    for seed in 1..=6 {
        let (_, record, diagram) = run(seed, 3_000);
        let summary = |message: &Passage| (message.id, (message.from, message.to, message.sent, message.end));
        let messages: Record = diagram.messages().map(summary).collect();
        assert_eq!(messages, record, "seed {seed}");
        lost += record.values().filter(|(.., end)| end.is_some_and(|end| end.lost.is_some())).count();
    }
    assert!(100 < lost, "{lost}");
}

#[test]
fn a_strip_does_not_depend_on_how_it_was_built() {
    for seed in 1..=6 {
        let (mut experiment, _, listened) = run(seed, 6_000);
        let end = experiment.end();
        let replayed = covered(&experiment, Time::ZERO, end.at);
        assert_eq!(content(&replayed), content(&listened), "seed {seed}");
        // After going back, the diagram still covers the time ahead of the cursor.
        let middle = Time::from_micros(end.at.as_micros() / 2);
        experiment.go(experiment::Destination::Time(middle)).expect("it was there");
        assert_eq!(content(&covered(&experiment, Time::ZERO, end.at)), content(&listened), "seed {seed}");
        assert_eq!((experiment.moment().at, experiment.end()), (middle, end), "to look changes nothing");
        // A diagram of the first half can be extended with `note` and `cover` to give the same result.
        let mut growing = covered(&experiment, Time::ZERO, middle);
        assert!(growing.until() <= experiment.moment());
        while experiment.moment() < end {
            experiment.step();
            growing.note(&experiment);
        }
        while !growing.cover(&experiment, Time::ZERO, end.at, 97) {}
        assert_eq!(content(&growing), content(&listened), "seed {seed}");
    }
}

#[test]
fn a_partial_strip_matches_the_full_one() {
    let (experiment, _, whole) = run(3, 12_000);
    let at = |part: u64| Time::from_micros(experiment.end().at.as_micros() * part / 10);
    let (from, until) = (at(6), at(7));
    let mut part = covered(&experiment, from, until);
    assert!(Time::ZERO < part.from() && part.from() <= from, "{:?}", part.from());
    assert!(until <= part.until().at && part.until() < experiment.end());
    let is_in = |message: &&Passage| part.from() < message.sent && message.sent <= until;
    let known = |message: &Passage| Passage {
        end: message.end.filter(|end| end.moment.at <= until),
        ..message.clone()
    };
    let ours: Vec<Passage> = part.messages().filter(is_in).map(known).collect();
    let theirs: Vec<Passage> = whole.messages().filter(is_in).map(known).collect();
    assert!(100 < ours.len(), "{}", ours.len());
    assert_eq!(ours, theirs);
    // The partial diagram includes the messages that were already in flight at its start.
    let flying = |message: &&Passage| message.sent < part.from() && message.is_flying_at(part.from());
    assert_eq!(part.messages().filter(flying).count(), whole.messages().filter(flying).count());
    // Move the range to an earlier time, to a later time and back again, and then cover the whole run.
    for span in [(at(1), at(2)), (at(8), at(9)), (at(6), at(7)), (at(0), at(10))] {
        while !part.cover(&experiment, span.0, span.1, 500) {}
        assert!(part.from() <= span.0 && span.1 <= part.until().at, "{span:?}");
    }
    assert_eq!(content(&part).0, content(&whole).0);
}

#[test]
fn each_branch_has_its_own_diagram() {
    let mut experiment = busy(1);
    experiment.run_until(Time::from_micros(900_000), u64::MAX);
    let mut diagram = covered(&experiment, Time::ZERO, Time::from_micros(2_000_000));
    experiment.go(experiment::Destination::Time(Time::from_micros(600_000))).expect("it was there");
    let leader = experiment.world().leader().expect("half a second is enough");
    experiment.act(Action::Server(leader, ServerAction::Crash)).expect("it runs");
    experiment.run_until(Time::from_micros(800_000), u64::MAX);
    while !diagram.cover(&experiment, Time::ZERO, Time::from_micros(2_000_000), 500) {}
    assert_eq!((diagram.branch(), diagram.until()), (experiment.branch().id(), experiment.end()));
    let action_mark = SpaceTimeMarkKind::Deed { words: format!("crash {leader}"), by_scenario: false };
    assert_eq!(diagram.marks().filter(|mark| mark.kind == action_mark).count(), 1);
    let lane = &diagram.lanes()[usize::from(leader.number()) - 1];
    assert_eq!(lane.last().map(|stretch| stretch.status), Some(Status::Crashed));
    assert!(lane.iter().any(|stretch| stretch.status == Status::Leader));
}

#[test]
fn marks_distinguish_scenario_actions_from_manual_ones() {
    let text = "servers 3\nseed 1\nstart\n\nwait 300ms\ncrash S1\n";
    let scenario = scenario::Scenario::parse(text).expect("it can be read");
    let mut experiment = Experiment::new(scenario).expect("it can work");
    experiment.run_until(Time::from_micros(400_000), u64::MAX);
    experiment.act(Action::Server(S1, ServerAction::Restart)).expect("it is crashed");
    let diagram = covered(&experiment, Time::ZERO, experiment.end().at);
    let action_marks = diagram.marks().filter_map(|mark| match &mark.kind {
        SpaceTimeMarkKind::Deed { words, by_scenario } => Some((&**words, *by_scenario)),
        _ => None,
    });
    assert_eq!(action_marks.collect::<Vec<_>>(), [("crash S1", true), ("restart S1", false)]);
}

#[test]
fn messages_wait_at_a_paused_server() {
    let mut experiment = busy(1);
    experiment.run_until(Time::from_micros(600_000), u64::MAX);
    let leader = experiment.world().leader().expect("half a second is enough");
    let other = ServerId::new(if leader == S1 { 2 } else { 1 });
    experiment.act(Action::Server(other, ServerAction::Pause)).expect("it runs");
    experiment.run_until(Time::from_micros(700_000), u64::MAX);
    let waits = |diagram: &SpaceTime| {
        let all = diagram.messages().filter(|message| message.to == Endpoint::Server(other));
        all.filter(|message| diagram.waits_since(message) == Some(message.due)).count()
    };
    let flying = experiment.world().flights().filter(|(_, flight)| flight.waits).count();
    assert!(0 < flying);
    assert_eq!(waits(&covered(&experiment, Time::ZERO, experiment.end().at)), flying);
    experiment.act(Action::Server(other, ServerAction::Resume)).expect("it is paused");
    experiment.run_until(Time::from_micros(900_000), u64::MAX);
    assert_eq!(waits(&covered(&experiment, Time::ZERO, experiment.end().at)), flying, "they did wait");
}

#[test]
fn elections_leaders_and_commits_are_marked() {
    let mut experiment = busy(2);
    while experiment.next(Landmark::Commit) != experiment::Arrival::There {}
    let diagram = covered(&experiment, Time::ZERO, experiment.end().at);
    let has = |is: fn(&SpaceTimeMarkKind) -> bool| diagram.marks().any(|mark| is(&mark.kind));
    assert!(has(|kind| matches!(kind, SpaceTimeMarkKind::Election(..))));
    assert!(has(|kind| matches!(kind, SpaceTimeMarkKind::Leads(..))));
    let last = diagram.marks().last().expect("there are some");
    assert!(
        matches!(last.kind, SpaceTimeMarkKind::Commit(..)) && last.moment == experiment.moment(),
        "{last:?}"
    );
}

#[test]
fn a_strip_is_bounded_and_reports_that_it_is_full() {
    let mut experiment = busy(1);
    experiment.run_until(Time::from_micros(120_000_000), u64::MAX);
    let end = experiment.end().at;
    let diagram = covered(&experiment, Time::ZERO, end);
    assert!(
        diagram.is_full() && diagram.until().at < end,
        "{:?}, {} messages",
        diagram.until(),
        diagram.messages().len()
    );
    assert!(diagram.messages().len() < SpaceTime::MOST_MESSAGES + A_STEP);
    // As time advances, data outside the range is dropped.
    let mut diagram = SpaceTime::new(&experiment, end, end);
    let mut max_messages = 0;
    for second in 121..300 {
        let until = Time::from_micros(second * 1_000_000);
        experiment.run(until, u64::MAX, |experiment| {
            diagram.note(experiment);
            false
        });
        let from = Time::from_micros((second - 1) * 1_000_000);
        assert!(diagram.cover(&experiment, from, until, 0), "it has listened");
        assert!(!diagram.is_full() && diagram.from() <= from && diagram.until() == experiment.end());
        max_messages = max_messages.max(diagram.messages().len());
    }
    assert!(
        SpaceTime::MOST_MESSAGES / 2 < max_messages && max_messages < SpaceTime::MOST_MESSAGES + A_STEP,
        "{max_messages}"
    );
}
