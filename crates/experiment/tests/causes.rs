//! Causes and consequences of steps, and comparisons of branches.

use std::collections::BTreeMap;

use experiment::{Arrival, Connection, Destination, Experiment, Landmark};
use raft::{ClientId, Dice, Duration, Mark, Reason, ServerId, Time};
use sim::{
    Action, BranchError, BranchId, ClusterAction, Endpoint, Event, EventKind, Key, LinkAction, Links,
    MessageAction, MessageId, Moment, Operation, Permille, ServerAction, Setup,
};

fn busy(seed: u64) -> Experiment {
    let mut setup = Setup {
        seed,
        load_interval: Some(Duration::from_millis(20)),
        compact_after: Some(20),
        ..Setup::default()
    };
    setup.config.max_in_flight = 4;
    Experiment::bare(setup).expect("it can work")
}

/// A random action, which the world may refuse.
fn some_action(experiment: &Experiment, dice: &mut Dice) -> Action {
    let server = ServerId::new(dice.below(5) as u8 + 1);
    let flights: Vec<MessageId> = experiment.world().flights().map(|(id, _)| id).collect();
    let message = flights.get(dice.below(flights.len().max(1) as u64) as usize).copied();
    let key = Key::new("x").expect("a letter is a key");
    let duplication = Permille::new(dice.below(200) as u16).expect("a share");
    match (dice.below(12), message) {
        (0, _) => Action::Server(server, ServerAction::Crash),
        (1..3, _) => Action::Server(server, ServerAction::Restart),
        (3, _) => Action::Server(server, ServerAction::Pause),
        (4..6, _) => Action::Server(server, ServerAction::Resume),
        (6, _) => Action::Links(Links::ALL, LinkAction::SetDuplication(duplication)),
        (7, Some(id)) => Action::Message(id, MessageAction::Hold),
        (8, Some(id)) => Action::Message(id, MessageAction::Duplicate),
        (9, Some(id)) => Action::Message(id, MessageAction::Deliver),
        (10, Some(id)) => Action::Message(id, MessageAction::Release),
        _ => Action::Cluster(ClusterAction::Request {
            client: ClientId(1),
            via: None,
            operation: Operation::Set { key, value: dice.below(9) as i64 },
        }),
    }
}

/// An independent record of every sent message and every disk write, used to check the causes that the experiment reports.
#[derive(Default)]
struct Record {
    sent: BTreeMap<MessageId, Moment>,
    wrote: BTreeMap<(ServerId, Mark), Moment>,
    checked: usize,
}

impl Record {
    /// Compares each arrival with the step that sent the message, and each completed write with the step
    /// that started it.
    fn check(&mut self, experiment: &Experiment, happened: &[Event]) {
        let here = experiment.moment();
        let cause = experiment.cause(here);
        for event in happened {
            match &event.kind {
                EventKind::Sent { id, .. } => _ = self.sent.insert(*id, here),
                // A server numbers its writes from the beginning after a restart.
                EventKind::Explained { server, reason: Reason::Started { .. } } => {
                    self.wrote.retain(|(whose, _), _| whose != server);
                }
                EventKind::Wrote { server, .. } => {
                    let host = experiment.world().host(*server).expect("who writes is there");
                    let mark = host.disk().last_writing().expect("it writes");
                    self.wrote.insert((*server, mark), here);
                }
                EventKind::Arrived { id, packet } => {
                    let (from, to) = (packet.from(), packet.to());
                    let moment = Some(self.sent[id]);
                    assert_eq!(cause, Some(Connection { moment, message: Some(*id), from, to }));
                    let back = experiment.consequences(self.sent[id]);
                    let forth = Connection { moment: Some(here), message: Some(*id), from, to };
                    // `back` holds the consequences of the step that sent the message. It is empty if that step is so old that it was
                    // dropped. The message's cause is still known in that case.
                    assert!(back.is_empty() || back.contains(&forth), "{back:?} {forth:?}");
                    self.checked += usize::from(!back.is_empty());
                }
                EventKind::Synced { server, mark } => {
                    let endpoint = Endpoint::Server(*server);
                    // Find the step that started the disk write with the sequence number `mark`. If a step writes twice, `self.wrote` only
                    // has the second write's number, so look for the first recorded number that is at least `mark`.
                    let mut from_here_on = self.wrote.range((*server, *mark)..);
                    let moment = from_here_on.next().map(|(_, moment)| *moment);
                    let link = cause.expect("a write was asked for");
                    assert_eq!((link.moment, link.message), (moment, None));
                    assert_eq!((link.from, link.to), (endpoint, endpoint));
                }
                _ => {}
            }
        }
    }
}

#[test]
fn an_arrival_is_traced_back_to_the_step_that_sent_the_message() {
    for seed in 1..=4 {
        let (mut experiment, mut dice, mut record) = (busy(seed), Dice::new(seed), Record::default());
        for step in 0..20_000 {
            if step % 50 == 0 {
                let action = some_action(&experiment, &mut dice);
                // Impossible actions are refused.
                if experiment.act(action).is_err() {
                    continue;
                }
            } else {
                experiment.step();
            }
            let happened = experiment.happened().to_vec();
            record.check(&experiment, &happened);
        }
        assert!(5_000 < record.checked, "seed {seed}: {}", record.checked);
    }
}

/// Five servers. S1 is the leader and has just committed a client's request.
fn committed() -> Experiment {
    let mut experiment = Experiment::bare(Setup::default()).expect("it can work");
    experiment.act(Action::Server(S1, ServerAction::Campaign)).expect("it can");
    experiment.run_until(Time::from_micros(100_000), u64::MAX);
    let key = Key::new("x").expect("a letter is a key");
    let operation = Operation::Set { key, value: 1 };
    let request = ClusterAction::Request { client: ClientId(1), via: Some(S1), operation };
    experiment.act(Action::Cluster(request)).expect("it can");
    while experiment.next(Landmark::Commit) != Arrival::There {}
    experiment
}

const S1: ServerId = ServerId::new(1);

/// Formats a chain of causes, for example *C1 → S1 → S2 (disk) → S1*.
fn chain_text(chain: &[Connection]) -> String {
    let name = |end: Endpoint| match end {
        Endpoint::Server(server) => server.to_string(),
        Endpoint::Client(ClientId(client)) => format!("C{client}"),
    };
    let disk = |link: &Connection| if link.message.is_none() { " (disk)" } else { "" };
    let first = chain.first().map_or(String::new(), |link| name(link.from));
    chain.iter().fold(first, |chain_text, link| format!("{chain_text} → {}{}", name(link.to), disk(link)))
}

#[test]
fn a_commit_is_traced_back_to_the_client_request() {
    let experiment = committed();
    let chain = experiment.chain(experiment.moment());
    assert_eq!(chain_text(&chain), "C1 → S1 → S4 → S4 (disk) → S1");
    assert_eq!(experiment.cause(experiment.moment()), chain.last().copied());
    let first = chain[0].moment.expect("what was sent was sent sometime");
    assert_eq!(experiment.cause(first), None, "an action caused it");
}

#[test]
fn after_going_back_a_message_is_in_flight_again() {
    let mut experiment = committed();
    let (end, chain) = (experiment.moment(), experiment.chain(experiment.moment()));
    let asked = chain[0].moment.expect("it was sent");
    let arrived = experiment.consequences(asked);
    assert_eq!(arrived, [Connection { moment: chain[1].moment, ..chain[0] }]);
    experiment.seek(asked);
    let on_its_way = experiment.consequences(asked);
    assert_eq!(on_its_way, [Connection { moment: None, ..chain[0] }]);
    let message = chain[0].message.expect("a request is a message");
    assert_eq!(experiment.go(Destination::Arrives(message)), Ok(Arrival::There));
    assert_eq!(Some(experiment.moment()), chain[1].moment);
    assert_eq!(experiment.end(), end, "to look changes nothing");
    // The message has already arrived, so there is no arrival to seek to.
    assert_eq!(experiment.go(Destination::Arrives(message)), Ok(Arrival::Nowhere));
    assert_eq!(Some(experiment.moment()), chain[1].moment);
}

#[test]
fn going_to_the_arrival_of_a_held_message_returns_the_cursor() {
    let mut experiment = committed();
    let (message, _) = experiment.world().flights().next().expect("heartbeats are on their way");
    experiment.act(Action::Message(message, MessageAction::Hold)).expect("it is on its way");
    let here = experiment.moment();
    assert_eq!(experiment.go(Destination::Arrives(message)), Ok(Arrival::Nowhere));
    assert_eq!(experiment.moment(), here);
}

/// An experiment with two branches: the original run, and a branch on which the leader crashes after 300 ms.
fn two_branches() -> (Experiment, [BranchId; 2]) {
    let mut experiment = committed();
    experiment.run_until(Time::from_micros(2_000_000), u64::MAX);
    let one = experiment.branch().id();
    experiment.go(Destination::Time(Time::from_micros(300_000))).expect("it was there");
    experiment.act(Action::Server(S1, ServerAction::Crash)).expect("it leads");
    experiment.run_until(Time::from_micros(1_500_000), u64::MAX);
    let other = experiment.branch().id();
    (experiment, [one, other])
}

#[test]
fn two_branches_are_compared_in_a_sentence() {
    let (mut experiment, [one, other]) = two_branches();
    let comparison = experiment.compare(one, other, 10_000).expect("both are there");
    assert_eq!(comparison.parted, experiment.branch().fork());
    assert_eq!(
        comparison.to_string(),
        "On the first run, everything continues as before; on crash S1 instead, S5 starts an election for term 2 (at 0.471 s)"
    );
    let none = experiment.compare(one, one, 10_000).expect("it is there");
    assert_eq!(none.to_string(), "There is no difference between the first run and the first run yet");
    let hasty = experiment.compare(one, other, 1).expect("both are there");
    assert!(hasty.gave_up && hasty.difference.is_none());
    assert_eq!(
        hasty.to_string(),
        "The first difference between the first run and crash S1 instead is too far away to be found"
    );
    experiment.go(Destination::Time(Time::from_micros(400_000))).expect("it was there");
    experiment.act(Action::Server(ServerId::new(2), ServerAction::Crash)).expect("it runs");
    let third = experiment.branch().id();
    let early = experiment.compare(other, third, 10_000).expect("both are there");
    assert!(early.difference.is_none() && early.actions_differ);
    assert_eq!(
        early.to_string(),
        "Only the actions differ between crash S1 instead and crash S2 instead so far"
    );
    assert_eq!(experiment.compare(one, BranchId(9), 1), Err(BranchError::NoSuchBranch(BranchId(9))));
}

#[test]
fn a_second_cursor_shows_the_same_time_on_another_branch() {
    let (mut experiment, [one, other]) = two_branches();
    let parted = experiment.branch().fork();
    let end = experiment.end();
    for millis in [400, 310, 900, 1_500] {
        let time = Time::from_micros(millis * 1_000);
        experiment.go(Destination::Time(time)).expect("it was there");
        let mut second = experiment.beside(one).expect("it is there");
        while second.go_on(100) != Arrival::There {}
        assert_eq!((second.branch().id(), second.world().now()), (one, time));
        assert_eq!(second.world().leader(), Some(S1), "on the first run it goes on leading");
        assert!(second.told_since(parted).all(|item| parted < item.moment()));
        let crash = experiment.told_since(parted).last().expect("it crashed").sentence();
        assert_eq!(crash.expect("that is told").headline, "S1 crashes");
        // `second` shows the other branch at the time of the main cursor. To follow the main cursor, `second` must be able to seek again.
        second.set_out(Destination::Time(Time::from_micros(350_000))).expect("it was there");
        while second.go_on(100) != Arrival::There {}
        assert_eq!(second.world().now(), Time::from_micros(350_000));
    }
    assert_eq!((experiment.branch().id(), experiment.end()), (other, end));
    // One branch is shorter than the other.
    experiment.go(Destination::Branch(one)).expect("it is there");
    let mut second = experiment.beside(other).expect("it is there");
    while second.go_on(u64::MAX) != Arrival::There {}
    assert_eq!(second.moment(), end);
}
