//! Turns the text of a lesson into captions. Some sentences don't work in a figure, because they tell the learner to do something or refer
//! to something that only the lesson's page shows.
//!
//! A comment such as `# focus sentence 2 needs logs` marks the sentences that a figure may have to leave out. The sentence numbers also
//! apply to a translation, which keeps the sentences in the same order. A test checks this for all lessons.

use scenario::focus::{Comments, Focus, Need};
use scenario::{Scenario, Statement, Text};

use super::captions::sentences_in;
use crate::features::prelude::*;

/// Whether the pictures of a figure show the cluster, and whether they show the logs.
#[derive(Clone, Copy)]
pub(super) struct Drawn {
    pub(super) cluster: bool,
    pub(super) logs: bool,
}

/// The caption for the lesson step at `line`. Instructions to the learner are removed. If the step starts a task, the task's goals are
/// added in their place.
pub(super) fn caption(text: &Text, line: u32, lesson: &Scenario, comments: &Comments) -> String {
    let all = sentences_of(text, line, comments);
    let has_order = all.iter().any(|(need, _)| *need == Some(Need::Page));
    let kept = all.into_iter().filter(|(need, _)| *need != Some(Need::Page));
    let mut sentences: Vec<String> = kept.map(|(_, words)| words).collect();
    let goals: Vec<String> =
        goals_after(line, lesson).iter().map(|goal| tr!("{}.", lesson_line(goal.as_str()))).collect();
    if has_order && !goals.is_empty() {
        sentences.push(tr!("Goal: {}", goals.join(language::gap())));
    }
    sentences.join(language::gap())
}

/// The title for a figure (a recorded run with captions) that is made from a lesson. The title of a task starts with words that address the
/// learner, followed by a colon. A figure has no learner, so those words are replaced with *Task*.
pub(super) fn title(title: &Text, lesson: &Scenario) -> String {
    let words = lesson_line(title.as_str());
    let has = |is_such: fn(&Statement) -> bool| lesson.statements().any(is_such);
    let is_task =
        has(|line| matches!(line, Statement::Goal(_))) && !has(|line| matches!(line, Statement::You(_)));
    match words.split_once([':', '：']) {
        Some((_, task)) if is_task => tr!("Task: {}", task.trim()),
        _ => words,
    }
}

/// The sentences of a lesson step that refer to the cluster or the logs, although `drawn` says that the pictures don't show that part. The
/// sentences are translated.
pub(super) fn not_drawn(text: &Text, line: u32, comments: &Comments, drawn: Drawn) -> Vec<String> {
    let is_missing = |need: Option<Need>| match need {
        Some(Need::Cluster) => !drawn.cluster,
        Some(Need::Logs) => !drawn.logs,
        _ => false,
    };
    sentences_of(text, line, comments)
        .into_iter()
        .filter(|(need, _)| is_missing(*need))
        .map(|(_, words)| words)
        .collect()
}

/// The descriptions of the goals that the lesson sets between `line` and its next step. The labels of `goal` statements come first,
/// followed by the labels of `never` statements.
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

/// Splits the translated text of a step into sentences. Each sentence is paired with its `Need`, if any: what must be visible for the
/// sentence to make sense. If the translation has a different number of sentences than the original, it is returned unsplit.
fn sentences_of(text: &Text, line: u32, comments: &Comments) -> Vec<(Option<Need>, String)> {
    let translation = lesson_line(text.as_str());
    let sentences = sentences_in(&translation);
    if sentences.len() != sentences_in(text.as_str()).len() {
        return vec![(None, translation.clone())];
    }
    let need_of = |number: usize| {
        comments.of_step(line).find_map(|comment| match &comment.focus {
            Focus::Sentences(numbers, need) if numbers.contains(&number) => Some(*need),
            _ => None,
        })
    };
    (1..).zip(sentences).map(|(number, words)| (need_of(number), words.to_owned())).collect()
}
