//! The summary of a class: which codes need attention, and the misconceptions of the students.

use std::cmp::Reverse;
use std::ptr;

use catch::Level;
use lessons::{LESSONS, Lesson};
use raft::Flaw;
use scenario::{QuizAnswer, QuizQuestion, Scenario, flaw_does};

use super::notes::counted_row;
use super::students::students;
use super::verdict::Verdict;
use super::{Class, ClassRow, NOT_SET, REPEATED, count_verdicts, quoted_choice};
use crate::{Checked, Reply, Task, counted, identity, own_name};

/// The [`overview`], and how many students chose each wrong answer.
pub(super) fn of(class: &Class) -> String {
    let mut lines = vec![overview(class)];
    lines.extend(class.warning().map(|warning| format!("Warning: {warning}")));
    let codes = answered(class);
    for lesson in LESSONS.iter().chain([&Lesson::OWN]) {
        let mut left: Vec<&Checked> = codes
            .iter()
            .copied()
            .filter(|checked| checked.lesson == lesson && checked.caught.is_none())
            .collect();
        // Earlier versions of a lesson may have other questions.
        while let Some(text) = left.first().map(|first| &*first.text) {
            let (same, others): (Vec<&Checked>, Vec<&Checked>) =
                left.iter().copied().partition(|checked| is_same_lesson(checked, text));
            let (title, name) = match *lesson {
                Lesson::OWN => (lessons::title(text).unwrap_or("Untitled"), own_name(text)),
                _ => (lesson.title(), lesson.name.to_owned()),
            };
            let valid = same.iter().filter(|checked| checked.is_finished).count();
            let unfinished = match same.len() - valid {
                0 => String::new(),
                count => format!(", {count} {}", Verdict::Unfinished.label()),
            };
            lines.push(format!("\n{title} ({name}): {valid} valid{unfinished}"));
            let written: Vec<QuizQuestion> =
                Scenario::parse(text).iter().flat_map(Scenario::questions).collect();
            for (index, Reply { question, .. }) in same[0].replies.iter().enumerate() {
                // The servers have other names in each variant, but the lines are the same.
                let question = written.iter().find(|other| other.line == question.line).unwrap_or(question);
                // An unfinished code doesn't tell a shown answer from a question that the student hasn't reached.
                let reached = same
                    .iter()
                    .filter(|checked| checked.is_finished || checked.replies[index].given.is_some());
                let replies: Vec<&Reply> = reached.map(|checked| &checked.replies[index]).collect();
                if !replies.is_empty() {
                    lines.extend(answers(question, &replies));
                }
            }
            if same[0].task.is_some() {
                let [solved, shown] = [Task::Solved, Task::Shown]
                    .map(|task| same.iter().filter(|checked| checked.task == Some(task)).count());
                lines.push(format!("  The task\n  {solved:>5} solved\n  {shown:>5} chose Show me how"));
            }
            left = others;
        }
    }
    let caught: Vec<&[Flaw]> = codes.iter().filter_map(|checked| checked.caught.as_deref()).collect();
    if !caught.is_empty() {
        lines.push(format!("\nCatch the bug (catch): {} valid", caught.len()));
        lines.extend(Level::all().map(|Level { flaw, .. }| {
            let count = caught.iter().filter(|caught| caught.contains(&flaw)).count();
            format!("  {count:>5} caught {}: {}", flaw.name(), flaw_does(flaw))
        }));
    }
    lines.join("\n")
}

/// The codes whose answers the summary counts: the valid ones, and each unfinished one that earns its student's points.
fn answered(class: &Class) -> Vec<&Checked> {
    let mut rows = Vec::new();
    for student in students(&class.rows) {
        let is_counted = |row: &ClassRow| {
            row.lesson()
                .and_then(|lesson| counted_row(&student, lesson))
                .is_some_and(|other| ptr::eq(other, row))
        };
        rows.extend(student.iter().copied().filter(|row| row.is_valid() || is_counted(row)));
    }
    // What students have written has no questions.
    rows.retain(|row| row.code.as_ref().is_ok_and(|code| code.task().is_none()));
    rows.into_iter().filter_map(|row| row.checked.as_ref().ok()).collect()
}

/// One line that accounts for every code, such as "4 codes, 1 valid, 2 made for another student, 1 damaged, 1 missing".
fn overview(class: &Class) -> String {
    let codes = || class.rows.iter().filter(|row| !row.is_missing());
    let mut verdicts = count_verdicts(codes().map(|row| row.verdict()));
    let valid = verdicts.remove(&Verdict::Valid).unwrap_or(0);
    let outdated = codes().filter(|row| row.is_outdated && row.is_valid()).count();
    // A form can have several rows for a student.
    let missing =
        students(&class.rows).iter().filter(|student| student.iter().all(|row| row.is_missing())).count();
    let repeated = codes().filter(|row| row.is_repeated && row.verdict().counts()).count();
    let not_set = class.assignment.as_ref().map_or(0, |assignment| {
        let is_set = |lesson: &str| assignment.lessons.iter().any(|set| set.name == lesson);
        codes().filter_map(|row| row.lesson()).filter(|lesson| !is_set(lesson)).count()
    });

    let mut line = format!("{}, {valid} valid", counted(codes().count(), "code"));
    if outdated > 0 {
        line += &format!(", {outdated} of them refused by today's stricter check");
    }
    for (verdict, count) in verdicts {
        line += &format!(", {count} {}", verdict.label());
        if verdict == Verdict::NotRun {
            line += ", because only check.html has a sandbox";
        }
    }
    if missing > 0 {
        line += &format!(", {missing} {}", Verdict::Missing.label());
    }
    // These codes also have a verdict above, so they stand apart from the counts that add up.
    for (count, remark) in [(repeated, REPEATED), (not_set, NOT_SET)] {
        if count > 0 {
            line += &format!("; {} {remark}", counted(count, "code"));
        }
    }
    line
}

/// Whether a code is for the lesson with this text. Own scenarios in other words have other names, so they stay apart.
fn is_same_lesson(checked: &Checked, text: &str) -> bool {
    let is_built_in = *checked.lesson != Lesson::OWN;
    checked.text == text || (is_built_in && identity(&checked.text) == identity(text))
}

/// A question as the lesson has it, with the answers to its variants.
fn answers(question: &QuizQuestion, replies: &[&Reply]) -> Vec<String> {
    let mut answers: Vec<(usize, String)> = Vec::new();
    for reply in replies.iter().filter(|reply| !reply.is_right()) {
        let text = describe_answer(question, reply);
        match answers.iter_mut().find(|(_, answer)| *answer == text) {
            Some((count, _)) => *count += 1,
            None => answers.push((1, text)),
        }
    }
    let right = replies.iter().filter(|reply| reply.is_right()).count();
    // In an own scenario, the right answer can depend on the seed.
    let is_common = |answer: &QuizAnswer| replies.iter().all(|reply| reply.question.answer == Some(*answer));
    let words =
        replies[0].question.answer.filter(is_common).and_then(|answer| quoted_choice(question, answer));
    let words = words.map_or(String::new(), |words| format!(": {words}"));
    let mut lines = vec![format!("  {}", question.text.as_str()), format!("  {right:>5} right{words}")];
    // The most frequent ones first, then by alphabet. There are few, and a sort would make the page larger.
    while let Some(first) = (0..answers.len()).min_by_key(|&at| (Reverse(answers[at].0), &answers[at].1)) {
        let (count, answer) = answers.swap_remove(first);
        lines.push(format!("  {count:>5} {answer}"));
    }
    lines
}

/// A wrong answer to a variant, in the words of the lesson's own question.
fn describe_answer(question: &QuizQuestion, reply: &Reply) -> String {
    let Some(given) = reply.given else {
        return "chose Show answer".to_owned();
    };
    let words = |answer: QuizAnswer| quoted_choice(question, answer).unwrap_or_else(|| answer.to_string());
    let index = reply.question.replies.iter().position(|(_, to, _)| *to == given);
    match (index.and_then(|index| question.replies.get(index)), given) {
        (Some((_, answer, text)), _) => format!("answered {}: {}", words(*answer), text.as_str()),
        (None, QuizAnswer::Servers(_)) => "answered other servers".to_owned(),
        (None, given) => format!("answered {}", words(given)),
    }
}
