//! The note beside a student's points: everything about their codes that the lecturer should know.

use std::collections::BTreeSet;

use super::titles::Titles;
use super::verdict::Verdict;
use super::{ClassRow, NOT_SET, OUTDATED, REPEATED, count_verdicts};
use crate::{Task, counted};

/// The note for the rows of one student. `lessons` are those that count for the total.
pub(super) fn note(student: &[&ClassRow], lessons: &[&str], titles: &Titles) -> String {
    let unreadable: Vec<Verdict> =
        student.iter().filter(|row| row.is_unreadable()).map(|row| row.verdict()).collect();
    let has_code = |lesson: &str| student.iter().any(|row| row.lesson() == Some(lesson));
    let lacking = lessons.iter().filter(|lesson| !has_code(lesson)).count();

    let mut notes = Vec::new();
    for &lesson in lessons {
        let remarks =
            if has_code(lesson) { remarks(student, lesson) } else { vec![why_no_code(&unreadable, lacking)] };
        notes.extend(remarks.iter().map(|remark| format!("{}: {remark}", titles.of(lesson))));
    }
    for row in student {
        let Some(lesson) = row.lesson().filter(|lesson| !lessons.contains(lesson)) else { continue };
        let lesson = titles.of(lesson);
        notes.push(format!("{lesson}: {NOT_SET}"));
        if !row.verdict().counts() {
            notes.push(format!("{lesson}: {}", row.verdict().label()));
        }
    }
    // Otherwise the lessons without a code have already named the unreadable ones.
    if lacking == 0 {
        for (verdict, count) in count_verdicts(unreadable) {
            notes.push(format!("{} {}", counted(count, "code"), verdict.label()));
        }
    }
    notes.join("; ")
}

/// What is special about the code that counts for a lesson, and why the student's other codes for it don't count.
fn remarks(student: &[&ClassRow], lesson: &str) -> Vec<String> {
    let verdicts = student.iter().filter(|row| row.lesson() == Some(lesson)).map(|row| row.verdict());
    let rejected: BTreeSet<Verdict> = verdicts.filter(|verdict| !verdict.counts()).collect();
    let Some(row) = counted_row(student, lesson) else {
        return rejected.iter().map(|verdict| verdict.label().to_owned()).collect();
    };

    let mut remarks = Vec::new();
    if row.verdict() == Verdict::Unfinished {
        remarks.push(Verdict::Unfinished.label().to_owned());
    }
    if row.is_outdated {
        remarks.push(OUTDATED.to_owned());
    }
    if row.counted().is_some_and(|checked| checked.task == Some(Task::Shown)) {
        remarks.push("solution shown".to_owned());
    }
    if student.iter().any(|row| row.lesson() == Some(lesson) && row.is_repeated) {
        remarks.push(REPEATED.to_owned());
    }
    remarks
        .extend(rejected.iter().map(|verdict| format!("a further code doesn't count ({})", verdict.label())));
    remarks
}

/// Why one of the `lacking` lessons has no code. An unreadable code doesn't say which lesson it is for.
fn why_no_code(unreadable: &[Verdict], lacking: usize) -> String {
    let mut reasons = Vec::new();
    if unreadable.len() < lacking {
        reasons.push(Verdict::Missing.label());
    }
    reasons.extend(count_verdicts(unreadable.iter().copied()).keys().map(|verdict| verdict.label()));
    reasons.join(" or ")
}

/// The code that counts for a student in a lesson: the first valid one, or else the last unfinished one.
pub(super) fn counted_row<'a>(student: &[&'a ClassRow], lesson: &str) -> Option<&'a ClassRow> {
    let codes = || student.iter().copied().filter(|row| row.lesson() == Some(lesson));
    codes().find(|row| row.is_valid()).or_else(|| codes().rfind(|row| row.verdict() == Verdict::Unfinished))
}
