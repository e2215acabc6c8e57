//! Applies the host page's locks to statements, scenarios and sessions.
//!
//! Every action needs a control that is not locked. If several controls perform the same action, one unlocked control is enough. This
//! applies to clicks, shortcuts, typed statements, dropped files, links and messages. The host page itself, the host page's scenario and
//! the lessons are exempt from the locks.
//!
//! A typed statement or an opened scenario needs the same controls as the equivalent commands, so it can't bypass a lock.

use experiment::{Experiment, Session};
use lessons::LESSONS;
use player::{OwnWrites, Player, Tap};
use raft::{Config, Flaw, ServerId};
use scenario::{Instruction, MemberChange, Route, Scenario, Servers, Statement};
use sim::{
    Interception, LinkAction, MessageAction, MessagePattern, Operation, ServerAction, Setting, SettingUnit,
    Setup, World,
};

use crate::features::shared::allowed::{Allowed, locked};
use crate::features::shared::context::ViewContext;
use crate::features::shared::dial::WorldSetting;
use crate::features::shared::need::Need;
use crate::features::shared::screen::Detail;
use crate::features::{
    Command, Part, clients, cluster, evidence, members, message, scenarios, server, stage, time, world,
};

/// The ids of the controls that an action requires. Each inner list holds alternatives, and at least one control in every
/// list must be unlocked.
type Requirements = Vec<Vec<&'static str>>;

/// Lists the control ids of equivalent commands. Any one of them is enough to allow an action.
macro_rules! any {
    ($($command:expr),+) => { vec![$(Command::from($command).id()),+] };
}

impl Allowed {
    /// If a lock forbids the request that the visitor has typed, returns the id of the locked control.
    pub(crate) fn missing_for_request(&self, player: &Player) -> Option<&'static str> {
        self.missing_for_operation(player.request.operation().ok()?)
    }

    pub(crate) fn missing_for_operation(&self, operation: Operation) -> Option<&'static str> {
        self.first_missing(&vec![of_operation(operation)])
    }

    /// A lesson's task can offer a button that runs `statements`. Returns the id of the first locked control that these statements need, if
    /// any.
    pub(crate) fn missing_for_button(&self, statements: &[Statement]) -> Option<&'static str> {
        self.first_missing(&statements.iter().flat_map(of_statement).collect())
    }

    pub(crate) fn missing_for_instruction(&self, instruction: &Instruction) -> Option<&'static str> {
        self.first_missing(&vec![of_instruction(instruction)])
    }

    /// Returns an error message if a lock forbids `statement`. Don't use this for the host page's own statements, which are exempt from
    /// locks.
    pub(crate) fn lock_of_statement(&self, statement: &Statement) -> Option<String> {
        self.first_missing(&of_statement(statement)).map(locked)
    }

    /// Checks whether the visitor may open a run from the Experiments panel, and returns the id of the locked control if not. Such a run is
    /// a scenario text that can contain any options, deliberate bugs and faults.
    pub(crate) fn missing_for_any_text(&self) -> Option<&'static str> {
        self.first_missing(&vec![any![scenarios::Command::Run]])
    }

    /// The id of the first required control that is locked.
    fn first_missing(&self, required: &Requirements) -> Option<&'static str> {
        let missing = required.iter().find(|ids| !ids.iter().any(|id| self.allows(id)))?;
        missing.first().copied()
    }

    /// The lazily loaded code that is needed to parse a visitor's scenario or session, and to check it against the host page's locks.
    pub(crate) fn needs_for_text(&self, text: &str) -> Vec<Need> {
        Need::of_text(text).into_iter().chain((!self.is_all()).then_some(Need::Part(Part::Texts))).collect()
    }

    /// The id of the first locked control that a scenario text needs. Returns `None` for a text with errors, which is rejected elsewhere.
    pub(crate) fn missing_for_text(&self, text: &str, player: &Player) -> Option<&'static str> {
        if self.is_all() { None } else { self.missing_for_scenario(&Scenario::parse(text).ok()?, player) }
    }

    /// Checks a session's scenario and its recorded actions, and returns the id of the first locked control that they need. Actions that
    /// the *Crash* and *Send* buttons may have recorded are skipped here. They can only be checked by replaying the run, which
    /// [`Allowed::missing_beside_taps`] does.
    pub(crate) fn missing_for_session(&self, session: &Session, player: &Player) -> Option<&'static str> {
        if self.is_all() {
            return None;
        }
        let is_free_play = session.scenario.lines.is_empty();
        let mut own_writes = OwnWrites::default();
        let mut actions = session.instructions().filter(|instruction| {
            !(is_free_play && (own_writes.accepts(instruction) || self.allows_tap_for(instruction)))
        });
        let in_actions = || actions.find_map(|instruction| self.missing_for_instruction(instruction));
        self.missing_for_scenario(&session.scenario, player).or_else(in_actions)
    }

    /// Free play's *Crash* and *Send* buttons can record actions that would otherwise need a locked control. This method replays `run`, and
    /// checks for each such action that the button really would have performed it at that moment. Returns the id of the locked control for
    /// the first action that fails the check.
    pub(crate) fn missing_beside_taps(&self, run: &Experiment) -> Option<&'static str> {
        let mut replay = None;
        for branch in run.history().branches() {
            for timed in branch.actions().iter().filter(|timed| !timed.was_wanted) {
                let instruction = Instruction::from(&timed.action);
                let missing =
                    Tap::recording(&instruction).and_then(|_| self.missing_for_instruction(&instruction));
                if missing.is_none() {
                    continue;
                }
                let replay = replay.get_or_insert_with(|| run.clone());
                if replay.branch().id() != branch.id() {
                    replay.switch_to(branch.id()).expect("the copy has the same branches");
                }
                replay.seek(timed.moment);
                if !Tap::would_take(&timed.action, replay.world()) {
                    return missing;
                }
            }
        }
        None
    }

    /// Whether free play's *Crash* or *Send* button can record this instruction, and that button is unlocked.
    fn allows_tap_for(&self, instruction: &Instruction) -> bool {
        let ids = match Tap::recording(instruction) {
            Some(Tap::Crash) => of_server(&ServerAction::Crash),
            Some(Tap::Send) => any![stage::Command::Send, server::Command::Request, server::Command::Read],
            None => return false,
        };
        self.first_missing(&vec![ids]).is_none()
    }

    /// Finds a statement in `scenario` that does the same as a locked control, and returns that control's id. A scenario is exempt if
    /// its statements are exactly those of a lesson, or of the open scenario.
    fn missing_for_scenario(&self, scenario: &Scenario, player: &Player) -> Option<&'static str> {
        let same = |known: &Scenario| !known.lines.is_empty() && has_same_statements(known, scenario);
        let played = player.run.scenario();
        let known =
            LESSONS.iter().filter_map(|lesson| Scenario::parse(lesson.loaded_text()?).ok()).find(same);
        let is_known = known.is_some() || same(played);
        let setups =
            [&Setup::default(), &played.setup, known.as_ref().map_or(&played.setup, |known| &known.setup)];
        let mut lines = scenario.lines.iter().filter(|_| !is_known);
        let in_lines = || lines.find_map(|line| self.first_missing(&of_statement(&line.statement)));
        self.first_missing(&of_setup(&scenario.setup, setups)).or_else(in_lines)
    }
}

impl ViewContext<'_> {
    /// Whether the solution of the open task uses this command.
    pub(crate) fn is_task_with(&self, command: impl Into<Command>) -> bool {
        self.controls_of_task().is_some_and(|ids| ids.contains(&command.into().id()))
    }

    /// The ids of the controls that are used in the solution of the lesson's open task. Returns `None` if the visitor should be offered all
    /// controls instead.
    pub(crate) fn controls_of_task(&self) -> Option<Vec<&'static str>> {
        if self.screen.detail(self.player) == Detail::Tools || !self.player.is_hands_on_task() {
            return None;
        }
        self.player.has_solution().then(|| self.controls_of_solution())
    }

    fn controls_of_solution(&self) -> Vec<&'static str> {
        self.player.solution().iter().flat_map(|line| of_statement(&line.statement)).flatten().collect()
    }
}

/// Whether two scenarios have the same statements, ignoring their prose, their line numbers and their solutions.
fn has_same_statements(one: &Scenario, other: &Scenario) -> bool {
    without_words(one).eq(without_words(other))
}

/// The part of a scenario line that matters when two scenarios are compared: the line without its prose.
#[derive(PartialEq)]
enum Wordless<'a> {
    Statement(&'a Statement),
    Button(&'a [Statement]),
}

fn without_words(scenario: &Scenario) -> impl Iterator<Item = Wordless<'_>> {
    use Statement::{Again, Button, DeadEnd, Hint, Quiz, Say};
    scenario.lines[..scenario.solution()].iter().filter_map(|line| match &line.statement {
        Button(_, actions) => Some(Wordless::Button(actions)),
        // Text statements need no control, so they don't matter for the locks.
        Say(_) | Hint(_) | Quiz(_) | DeadEnd(..) | Again(..) => None,
        statement => (!statement.is_annotation()).then_some(Wordless::Statement(statement)),
    })
}

/// The controls that must be unlocked to use `setup`. If a setting has the same value in one of the `known` setups, that setting needs no
/// control.
fn of_setup(setup: &Setup, known: [&Setup; 3]) -> Requirements {
    let mut required: Requirements = Vec::new();
    let mut differs = |is_same: &dyn Fn(&Setup) -> bool, ids: Vec<&'static str>| {
        if !known.into_iter().any(is_same) {
            required.push(ids);
        }
    };
    let Config { flaws, .. } = setup.config;
    differs(&|known| known.config.flaws == flaws, of_setting(Setting::Flaw(Flaw::VoteTwice, true)));
    differs(&|known| Config { flaws, ..known.config } == setup.config, of_setting(Setting::PreVote(true)));
    let switches = |setup: &Setup| (setup.in_order, setup.force_truncates, setup.safeguards);
    differs(&|known| switches(known) == switches(setup), of_setting(Setting::InOrder(true)));
    let world = |setup: &Setup| {
        (setup.latency, setup.disk_latency, setup.client_latency, setup.disk_tail, setup.apply_time)
    };
    differs(&|known| world(known) == world(setup), any![any_setting()]);
    let clients = |setup: &Setup| (setup.client_patience, setup.client_attempts);
    differs(&|known| clients(known) == clients(setup), any![any_setting()]);
    differs(&|known| known.compact_after == setup.compact_after, any![any_setting()]);
    let load = Setting::LoadInterval(setup.load_interval);
    differs(&|known| known.load_interval == setup.load_interval, of_setting(load));
    let own = setup.own.iter().filter(|own| !known.into_iter().any(|known| known.own.contains(own)));
    required.extend(own.map(|(_, setting)| of_setting(*setting)));
    required
}

/// A command that stands for changing any setting in the *World* panel.
fn any_setting() -> Command {
    world::Command::Set(WorldSetting::Disk(None), None).into()
}

// ── The controls that each kind of statement needs ──

/// A placeholder for commands that take a server. A command has the same control whichever server it names.
const S1: ServerId = ServerId::new(1);

fn of_operation(operation: Operation) -> Vec<&'static str> {
    match operation {
        Operation::Get { .. } => any![server::Command::Read],
        _ => any![server::Command::Request, stage::Command::Send, clients::Command::Ask],
    }
}

fn of_server(action: &ServerAction) -> Vec<&'static str> {
    use server::Command::{Do, Set};
    match action {
        // `Campaign` needs the control of `TimeOut`, because an election timeout also makes a server a candidate.
        ServerAction::Campaign => any![Do(ServerAction::TimeOut)],
        ServerAction::SetDiskLatency(_) => any![Set(server::ServerSetting::Disk), any_setting()],
        ServerAction::SetClock(_) => any![Set(server::ServerSetting::Clock), any_setting()],
        ServerAction::Set(setting) => of_setting(*setting),
        // An action without a button, such as replacing the state on a disk, needs the control of the most drastic action: wiping the disk.
        action => any![server::Command::like(action).unwrap_or(Do(ServerAction::WipeDisk))],
    }
}

fn of_links(action: LinkAction, route: Route) -> Vec<&'static str> {
    match action {
        LinkAction::Cut if route_is_of_one(route) => any![server::Command::CutOff],
        LinkAction::Cut => any![stage::Command::Cut, world::Command::Cut],
        LinkAction::Heal if route_is_all(route) => any![stage::Command::HealAll],
        LinkAction::Heal if route_is_of_one(route) => any![server::Command::Reconnect],
        LinkAction::Heal => any![stage::Command::Cut, world::Command::Heal],
        _ => any![any_setting()],
    }
}

fn of_message(action: MessageAction) -> Vec<&'static str> {
    any![match action {
        MessageAction::Delay(_) => message::Command::DELAY,
        action => message::Command::Do(action),
    }]
}

fn of_setting(setting: Setting) -> Vec<&'static str> {
    match setting {
        // These two settings share their controls with the switches for sessions and for leases.
        Setting::MaxSessions(_) | Setting::ClockDriftBound(_) => any![world::Command::Switch(setting)],
        _ if setting.parts().is_some_and(|(kind, _)| kind.description().unit == SettingUnit::Switch) => {
            any![world::Command::Switch(setting)]
        }
        Setting::Flaw(flaw, is_on) => any![evidence::Command::Switch(flaw, is_on)],
        Setting::LoadInterval(Some(_)) => any![world::Command::LoadOn, any_setting()],
        Setting::LoadInterval(None) => any![world::Command::LoadOff, any_setting()],
        _ => any![any_setting()],
    }
}

fn of_statement(statement: &Statement) -> Requirements {
    match statement {
        Statement::Do(instruction) | Statement::Try(instruction) | Statement::ExpectRefused(instruction) => {
            vec![of_instruction(instruction)]
        }
        Statement::Button(_, actions) => actions.iter().flat_map(of_statement).collect(),
        // `elect` makes the server a candidate, and drops the messages to servers that must not vote, so it needs both controls.
        Statement::Elect { .. } => vec![of_server(&ServerAction::Campaign), of_message(MessageAction::Drop)],
        Statement::Wait(_) | Statement::Until { .. } | Statement::At { .. } => {
            vec![any![time::Command::Play]]
        }
        Statement::Say(_)
        | Statement::Expect(_)
        | Statement::Never(_)
        | Statement::Goal(_)
        | Statement::Show(_)
        | Statement::Name(..)
        | Statement::Label(_)
        | Statement::Hint(_)
        | Statement::Solution
        | Statement::Quiz(_)
        | Statement::You(_)
        | Statement::DeadEnd(..)
        | Statement::Again(..)
        | Statement::Repeat(_)
        | Statement::End => Vec::new(),
    }
}

/// The ids of the controls that are equivalent to an instruction. The match has no wildcard arm, so that a new kind of instruction can't
/// bypass the locks.
fn of_instruction(instruction: &Instruction) -> Vec<&'static str> {
    use cluster::Command::*;
    match instruction {
        Instruction::Servers(action, _) => of_server(action),
        Instruction::SpreadTimers => any![SpreadTimers],
        Instruction::LineUpTimers => any![LineUpTimers],
        Instruction::Links(action, route) => of_links(*action, *route),
        Instruction::Partition(_) => any![stage::Command::Part],
        Instruction::Message(action, _) => of_message(*action),
        Instruction::Intercept(_, Interception::Drop) => of_message(MessageAction::Drop),
        Instruction::Intercept(_, Interception::Hold) => of_message(MessageAction::Hold),
        Instruction::Intercept(_, Interception::Delay(length)) => of_message(MessageAction::Delay(*length)),
        Instruction::StopIntercepting(_) => any![EndRule(MessagePattern::default())],
        Instruction::Request { operation, .. } => of_operation(*operation),
        // In free play, requests come from one-shot clients (clients that never retry). If all of these clients are busy, sending
        // another request makes one of them give up. So the controls that send requests also allow `GiveUp`.
        Instruction::GiveUp(client) if sim::Client::is_one_shot(*client) => {
            any![GiveUp(*client), stage::Command::Send, server::Command::Request, server::Command::Read]
        }
        Instruction::GiveUp(_) => any![GiveUp(World::VISITOR)],
        Instruction::Change { change: MemberChange::Add(_), .. } => any![AddVoter(S1), Promote(S1)],
        Instruction::Change { change: MemberChange::AddLearner(_), .. } => any![AddLearner(S1)],
        Instruction::Change { change: MemberChange::Remove(_), .. } => any![Remove(S1)],
        Instruction::Change { change: MemberChange::Demote(_), .. } => any![Demote(S1)],
        Instruction::Change { .. } => any![members::Command::ReplaceVoters],
        Instruction::Transfer { .. } => {
            any![server::Command::HandOver, HandOver(S1)]
        }
        Instruction::FollowRaft => any![FollowRaft],
        Instruction::Set(setting) => of_setting(*setting),
    }
}

fn is_one(servers: Servers) -> bool {
    matches!(servers, Servers::Leader) || matches!(servers, Servers::These(these) if these.len() == 1)
}

fn route_is_of_one(Route { from, to, .. }: Route) -> bool {
    is_one(from) && to == Servers::All || is_one(to) && from == Servers::All
}

fn route_is_all(Route { from, to, .. }: Route) -> bool {
    from == Servers::All && to == Servers::All
}
