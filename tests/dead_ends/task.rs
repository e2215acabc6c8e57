//! The moves that a task offers.

use raft::ServerId;
use scenario::{Condition, Instruction, Scenario, Statement, Who};
use sim::World;

use super::play::{Move, Play};

pub(super) struct Task {
    pub(super) start: Play,
    /// The task's buttons. A task without buttons offers each kind of action in its solution, for every server or link.
    pub(super) offered: Vec<Move>,
    /// What random readers choose from: the task's buttons, or else the actions of its solution.
    pub(super) likely: Vec<Move>,
    pub(super) solution: Vec<Move>,
}

impl Task {
    pub(super) fn new(scenario: &Scenario) -> Task {
        let buttons: Vec<Move> =
            scenario.all_buttons().map(|(label, actions)| Move::Press(label.to_string(), actions)).collect();
        let solution = solution(scenario, &buttons);
        let start = Play::at_task(scenario);
        if !buttons.is_empty() {
            return Task { start, offered: buttons.clone(), likely: buttons, solution };
        }
        let likely = distinct(solution.iter().filter(|next| next.is_action()).cloned());
        let servers: Vec<ServerId> = (1..=scenario.setup.servers).map(ServerId::new).collect();
        let similar = likely.iter().flat_map(|action| similar_actions(action, &servers));
        let offered = distinct(likely.iter().cloned().chain(similar));
        Task { start, offered, likely, solution }
    }
}

/// The solution as a reader plays it. In a task with buttons, an action stands for the button that begins with it.
fn solution(scenario: &Scenario, buttons: &[Move]) -> Vec<Move> {
    let statements = scenario.lines[scenario.solution()..].iter().map(|line| &line.statement);
    let mut moves = Vec::new();
    for statement in statements.take_while(|statement| !matches!(statement, Statement::Again(..))) {
        match statement {
            Statement::Wait(length) => moves.push(Move::Wait(*length)),
            Statement::Until { condition, .. } => moves.push(Move::WaitUntil(condition.clone())),
            Statement::Do(action) if buttons.is_empty() => moves.push(Move::Do(action.clone())),
            Statement::Do(_) => {
                let begins_with_it = |it: &&Move| matches!(it, Move::Press(_, all) if all[0] == *statement);
                moves.extend(buttons.iter().find(begins_with_it).cloned());
            }
            Statement::Elect { server, .. } => {
                let has_won = Condition::parse(&format!("{server} leads")).expect("it is a condition");
                moves.extend([parse(&format!("timeout {server}")), Move::WaitUntil(has_won)]);
            }
            _ => {}
        }
    }
    moves
}

/// What the page offers because the solution has this action: the same for every server or link, and what takes it back.
fn similar_actions(action: &Move, servers: &[ServerId]) -> Vec<Move> {
    if let Move::Do(Instruction::Request { operation, .. }) = *action {
        let client = World::VISITOR;
        let via = |id: &ServerId| Instruction::Request { client, operation, via: Some(Who::Server(*id)) };
        return servers.iter().map(via).map(Move::Do).collect();
    }
    let text = action.to_string();
    let patterns = match text.split(' ').next().expect("it has a verb") {
        "crash" | "restart" => "crash {a}; restart {a}",
        "pause" | "resume" => "pause {a}; resume {a}",
        "cut" => "cut {a} <-> {b}; heal",
        "partition" => "partition {a} | {others}; heal",
        "heal" => "heal",
        "add" => "add {a}; add {a} learner",
        verb => &format!("{verb} {{a}}"),
    };
    let mut actions = Vec::new();
    for a in servers {
        let others: Vec<String> = servers.iter().filter(|id| *id != a).map(ServerId::to_string).collect();
        for b in &others {
            let texts = patterns.replace("{a}", &a.to_string()).replace("{b}", b);
            let texts = texts.replace("{others}", &others.join(" "));
            // A link has two names.
            let is_repeat = |text: &&str| text.starts_with("cut") && *b < a.to_string();
            actions.extend(texts.split("; ").filter(|text| !is_repeat(text)).map(parse));
        }
    }
    actions
}

fn parse(text: &str) -> Move {
    let scenario = Scenario::parse(&format!("servers 9\n{text}")).expect(text);
    let Statement::Do(action) = &scenario.lines[0].statement else { panic!("{text} is no action") };
    Move::Do(action.clone())
}

fn distinct(moves: impl Iterator<Item = Move>) -> Vec<Move> {
    let mut distinct = Vec::new();
    for next in moves {
        if !distinct.contains(&next) {
            distinct.push(next);
        }
    }
    distinct
}
