//! The sentences of a lesson as captions. A lesson speaks to a learner who can act, and about the picture on its own page.
//!
//! The English text decides about each sentence, and the translation follows by its place. A test checks both for all lessons.

use scenario::{Scenario, Statement, Text};

use super::captions::sentences_in;
use crate::features::prelude::*;

/// How the orders in our lessons begin, in lowercase, perhaps after *Now* or *Then*.
const ORDERS: [&str; 15] = [
    "break ",
    "cause ",
    "crash ",
    "cut off ",
    "elect ",
    "get ",
    "keep ",
    "let ",
    "lose ",
    "make ",
    "sell ",
    "try ",
    "watch ",
    "it's your turn",
    "your turn",
];

/// A part of a lesson's page that a sentence can point at.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    Cluster,
    Logs,
    /// A table below the logs, which no figure has.
    Table,
}

/// The words by which our lessons point at something that is drawn.
const POINTERS: [(&str, Place); 9] = [
    ("ring around", Place::Cluster),
    ("It shows how much longer", Place::Cluster),
    ("red cross", Place::Cluster),
    ("Each cell", Place::Logs),
    ("dashed", Place::Logs),
    ("box is now solid", Place::Logs),
    ("is marked with the term", Place::Logs),
    ("the label is shortened", Place::Logs),
    ("table shows", Place::Table),
];

/// What the pictures of a figure have.
#[derive(Clone, Copy)]
pub(super) struct Drawn {
    pub(super) cluster: bool,
    pub(super) logs: bool,
}

/// The caption for the step in a line of a lesson: without orders, and with the goals if the step sets a task.
pub(super) fn caption(text: &Text, line: u32, lesson: &Scenario) -> String {
    let goals = goals_after(line, lesson);
    let all = sentences_of(text);
    let first_order = all.iter().position(|(english, _)| is_order(english));
    // The rest of a task's text is about how to do it.
    let end = first_order.filter(|_| !goals.is_empty()).unwrap_or(all.len());
    let is_kept = |english: &str| !is_order(english) && place_in(english) != Some(Place::Table);
    let kept = all.into_iter().take(end).filter(|(english, _)| is_kept(english));
    let mut sentences: Vec<String> = kept.map(|(_, words)| words).collect();
    if first_order.is_some() && !goals.is_empty() {
        let goals: Vec<String> = goals.iter().map(|goal| tr!("{}.", lesson_line(goal.as_str()))).collect();
        sentences.push(tr!("Goal: {}", goals.join(language::gap())));
    }
    sentences.join(language::gap())
}

/// The title of a lesson, in which *Your turn:* becomes *Task:*.
pub(super) fn title(title: &Text) -> String {
    let words = lesson_line(title.as_str());
    match words.split_once([':', '：']) {
        Some((_, task)) if title.as_str().starts_with("Your turn:") => tr!("Task: {}", task.trim()),
        _ => words,
    }
}

/// The sentences of a step that point at something which these pictures lack, translated.
pub(super) fn not_drawn(text: &Text, drawn: Drawn) -> Vec<String> {
    let is_missing = |english: &str| match place_in(english) {
        Some(Place::Cluster) => !drawn.cluster,
        Some(Place::Logs) => !drawn.logs,
        Some(Place::Table) | None => false,
    };
    sentences_of(text)
        .into_iter()
        .filter(|(english, _)| is_missing(english))
        .map(|(_, words)| words)
        .collect()
}

fn is_order(sentence: &str) -> bool {
    let lowercase = sentence.to_ascii_lowercase();
    let rest = lowercase.trim_start_matches("now ").trim_start_matches("then ");
    ORDERS.iter().any(|order| rest.starts_with(order))
}

fn place_in(sentence: &str) -> Option<Place> {
    POINTERS.iter().find(|(words, _)| sentence.contains(words)).map(|(_, place)| *place)
}

/// The labels of the task between a line and the next step: what to reach, and then what must never happen.
fn goals_after(line: u32, lesson: &Scenario) -> Vec<&Text> {
    let later = lesson.lines.iter().skip_while(|other| other.number <= line).map(|line| &line.statement);
    let task: Vec<&Statement> = later.take_while(|statement| !statement.is_step()).collect();
    let (mut goals, mut limits) = (Vec::new(), Vec::new());
    for pair in task.windows(2) {
        match pair {
            [Statement::Goal(_), Statement::Label(label)] => goals.push(label),
            [Statement::Never(_), Statement::Label(label)] => limits.push(label),
            _ => {}
        }
    }
    goals.append(&mut limits);
    goals
}

/// Each English sentence with its translation. A translation that has more or fewer sentences stays whole.
fn sentences_of(text: &Text) -> Vec<(&str, String)> {
    let english = sentences_in(text.as_str());
    let translation = lesson_line(text.as_str());
    let translated = sentences_in(&translation);
    if english.len() == translated.len() {
        english.into_iter().zip(translated.into_iter().map(str::to_owned)).collect()
    } else {
        vec![("", translation.clone())]
    }
}
