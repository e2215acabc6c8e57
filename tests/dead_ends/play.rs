//! A reader at a task. Unlike an `Experiment`, it keeps no history, so a search can copy it cheaply.

use std::collections::BTreeMap;
use std::fmt::{self, Write};

use check::Judges;
use raft::{ClientId, Duration, Term};
use scenario::{Condition, Director, Instruction, Next, Scenario, Statement, Who};
use sim::{Action, Answer, ClusterAction, Event, EventKind, Host, Operation, ServerAction, World};

/// How long a reader waits for something to happen.
const PATIENCE: Duration = Duration::from_millis(1_000);

/// What a reader can do.
#[derive(Clone, PartialEq)]
pub(super) enum Move {
    /// Press the task's button with this label and these statements.
    Press(String, Vec<Statement>),
    /// Use a control on a server or a link, in a task without buttons.
    Do(Instruction),
    Wait(Duration),
    WaitUntil(Condition),
}

impl Move {
    pub(super) fn is_action(&self) -> bool {
        matches!(self, Move::Press(..) | Move::Do(_))
    }
}

impl fmt::Display for Move {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Move::Press(label, _) => write!(f, "{label}"),
            Move::Do(action) => write!(f, "{action}"),
            Move::Wait(length) => write!(f, "{}ms", length.as_micros() / 1_000),
            Move::WaitUntil(condition) => write!(f, "until {condition}"),
        }
    }
}

#[derive(Clone)]
pub(super) struct Play {
    world: World,
    judges: Judges,
    /// Checks the lesson's `goal` and `never` lines.
    lesson: Director,
    /// Each client's latest request, and its answer if it has one.
    requests: BTreeMap<ClientId, (Operation, Option<Answer>)>,
    /// The value in the request field, which counts up after each write.
    next_value: i64,
}

impl Play {
    /// Plays a lesson up to its task.
    pub(super) fn at_task(scenario: &Scenario) -> Play {
        let mut task = scenario.clone();
        task.lines.truncate(task.solution());
        let world = World::new(task.setup.clone()).expect("the setup was checked");
        let judges = Judges::new(&world);
        let mut play =
            Play { world, judges, lesson: Director::new(task), requests: BTreeMap::new(), next_value: 100 };
        while !play.lesson.has_ended() {
            let next = play.lesson.next(&play.world, &play.judges);
            play.carry_out(next);
        }
        assert_eq!(play.lesson.failure(), None);
        play
    }

    pub(super) fn is_solved(&self) -> bool {
        self.lesson.goals().iter().all(|goal| goal.reached)
    }

    /// The `never` line that has fired.
    pub(super) fn broken_line(&self) -> Option<u32> {
        self.lesson.failure().map(|failure| failure.line)
    }

    pub(super) fn is_over(&self) -> bool {
        self.is_solved() || self.broken_line().is_some()
    }

    /// Whether the page enables the button or control.
    pub(super) fn allows(&self, next: &Move) -> bool {
        let (first, is_button) = match next {
            Move::Press(_, statements) if let Statement::Do(first) = &statements[0] => (first, true),
            Move::Do(action) => (action, false),
            _ => return true,
        };
        let is_allowed =
            |action: &Action| self.world.check(action).is_ok() && !(is_button && self.is_slip(action));
        first.whole(&self.world).is_ok_and(|actions| actions.iter().all(is_allowed))
    }

    /// The same rules as `slip` in `src/features/server/offers.rs`.
    fn is_slip(&self, action: &Action) -> bool {
        match *action {
            Action::Server(server, ServerAction::WipeDisk) => {
                self.world.host(server).is_some_and(|host| host.term() == Term::ZERO)
            }
            Action::Cluster(ClusterAction::Request { client, via, operation }) => {
                let waits = self.world.clients().iter().any(|it| it.id() == client && it.call().is_some());
                let has_succeeded = match operation {
                    Operation::Swap { expected, .. } => {
                        let success = Answer::Done { value: Some(expected) };
                        self.requests.get(&client) == Some(&(operation, Some(success)))
                    }
                    _ => false,
                };
                let asks_follower =
                    via.and_then(|id| self.world.host(id)).is_some_and(|it| it.leading().is_none());
                waits || has_succeeded || asks_follower
            }
            _ => false,
        }
    }

    /// A copy after these moves, or after the one that ends the task.
    pub(super) fn after(&self, moves: &[Move]) -> Play {
        let mut play = self.clone();
        for next in moves {
            if !play.is_over() {
                play.make(next);
            }
        }
        play
    }

    /// Makes a move. A disabled button does nothing.
    pub(super) fn make(&mut self, next: &Move) {
        match next {
            _ if !self.allows(next) => {}
            Move::Press(_, statements) => self.press(statements),
            Move::Do(Instruction::Request { via, operation, .. }) => self.send(*via, *operation),
            Move::Do(action) => self.press(&[Statement::Do(action.clone())]),
            Move::Wait(length) => self.wait(*length, |_| false),
            Move::WaitUntil(condition) => self.wait(PATIENCE, |play| play.holds(condition)),
        }
    }

    fn holds(&self, condition: &Condition) -> bool {
        self.lesson.holds(condition, &self.world, &self.judges)
    }

    /// The reader has only one client, whichever clients the solution uses.
    fn send(&mut self, via: Option<Who>, mut operation: Operation) {
        if let Operation::Set { value, .. } = &mut operation {
            *value = self.next_value;
            self.next_value += 1;
        }
        self.press(&[Statement::Do(Instruction::Request { client: World::VISITOR, via, operation })]);
    }

    fn press(&mut self, statements: &[Statement]) {
        let mut button = Director::new(Scenario::new(None, self.world.setup().clone(), statements.to_vec()));
        while !button.has_ended() {
            let next = button.next(&self.world, &self.judges);
            if let Next::Act(action) = &next
                && let Err(refused) = self.world.check(action)
            {
                button.acted(Err(refused));
                continue;
            }
            let events = self.carry_out(next);
            button.saw(&self.world, &self.judges, &events);
        }
    }

    fn wait(&mut self, length: Duration, is_seen: impl Fn(&Play) -> bool) {
        let end = self.world.now() + length;
        while self.world.now() < end && !self.is_solved() && !is_seen(self) {
            let is_due = self.world.next_event_at().is_some_and(|due| due <= end);
            self.carry_out(if is_due { Next::Step } else { Next::Rest(end) });
        }
    }

    fn carry_out(&mut self, next: Next) -> Vec<Event> {
        let mut events = Vec::new();
        match next {
            Next::Act(action) => _ = self.world.act(action, &mut events),
            Next::Step => _ = self.world.step(&mut events),
            Next::Rest(until) => self.world.rest_until(until),
            Next::Begin(_) | Next::Fail(_) | Next::Finish => return events,
        }
        for event in &events {
            match event.kind {
                EventKind::Acted(Action::Cluster(ClusterAction::Request { client, operation, .. })) => {
                    self.requests.insert(client, (operation, None));
                }
                EventKind::Returned { client, answer, .. } => {
                    self.requests.entry(client).and_modify(|(_, latest)| *latest = Some(answer));
                }
                _ => {}
            }
        }
        self.judges.observe(&self.world, &events);
        self.lesson.saw(&self.world, &self.judges, &events);
        events
    }

    /// How many servers have another role, plus how many can reach other servers than there.
    pub(super) fn differences_from(&self, other: &Play) -> usize {
        let hosts = self.world.hosts().iter().zip(other.world.hosts());
        let differences = |(here, there): (&Host, &Host)| {
            let has_other_peers = self.world.peers(here.id()) != other.world.peers(there.id());
            usize::from(here.status() != there.status()) + usize::from(has_other_peers)
        };
        hosts.map(differences).sum()
    }

    /// The state without its clocks and its messages in flight. Two quiet states with the same summary have the same solutions.
    pub(super) fn summary(&self) -> String {
        let world = &self.world;
        let reached: Vec<bool> = self.lesson.goals().iter().map(|goal| goal.reached).collect();
        let waiting: Vec<_> = world.clients().iter().map(|it| (it.call().is_some(), it.waiting())).collect();
        let mut text = format!("{reached:?} {waiting:?} {:?} {:?}", self.requests, world.rules());
        for host in world.hosts() {
            let role = (host.status(), host.is_paused(), host.term(), host.vote());
            let log = host.log();
            let entries: Vec<_> = log.iter().map(|entry| (entry.term, &entry.command)).collect();
            let cuts: Vec<bool> = world.hosts().iter().map(|to| world.link(host.id(), to.id()).cut).collect();
            _ = write!(
                text,
                "{role:?} {:?} {entries:?} {:?} {cuts:?}",
                log.base_index(),
                host.last_commit_index()
            );
        }
        text
    }
}
