//! The points of each student in each lesson.

use lessons::LESSONS;

use super::students::students;
use super::{ClassRow, MISSING, OUTDATED, UNFINISHED};
use crate::{Checked, Problem, Task};

/// A table with a row for each student, and `right/questions` for each lesson.
pub(super) fn of(rows: &[ClassRow]) -> Vec<Vec<String>> {
    let lessons = lessons(rows);
    let titles = ["student"].iter().chain(&lessons).map(|&name| name.to_owned()).collect();
    let row = |student: Vec<&ClassRow>| {
        let points = lessons.iter().map(|name| {
            result(&student, name)
                .map_or_else(str::to_owned, |done| format!("{}/{}", done.right(), done.questions()))
        });
        [student[0].label()].into_iter().chain(points).collect()
    };
    [titles].into_iter().chain(students(rows).into_iter().map(row)).collect()
}

/// A table with a row for each student, and points that a spreadsheet can add up.
pub(super) fn grades(rows: &[ClassRow]) -> Vec<Vec<String>> {
    let (lessons, students) = (lessons(rows), students(rows));
    let max_points = |name: &&str| {
        let results = students.iter().filter_map(|student| result(student, name).ok());
        results.map(Checked::most_points).max().unwrap_or(0)
    };
    let mut titles = vec!["student".to_owned()];
    titles.extend(lessons.iter().map(|name| format!("{name} (of {})", max_points(name))));
    titles
        .extend([format!("total (of {})", lessons.iter().map(max_points).sum::<usize>()), "note".to_owned()]);
    let row = |student: &Vec<&ClassRow>| {
        let (mut cells, mut total, mut notes) = (vec![student[0].label()], 0, Vec::new());
        for name in &lessons {
            let (points, note) = match result(student, name) {
                Ok(done) if !done.is_finished => (done.points(), Some(UNFINISHED)),
                Ok(done) if is_outdated(student, done) => (done.points(), Some(OUTDATED)),
                Ok(done) => (done.points(), (done.task == Some(Task::Shown)).then_some("solution shown")),
                Err(why) => (0, Some(why)),
            };
            total += points;
            cells.push(points.to_string());
            notes.extend(note.map(|note| format!("{name}: {note}")));
        }
        cells.extend([total.to_string(), notes.join("; ")]);
        cells
    };
    [titles].into_iter().chain(students.iter().map(row)).collect()
}

/// The names of the lessons that there are codes for, in the order of learning.
fn lessons(rows: &[ClassRow]) -> Vec<&str> {
    let named = || rows.iter().flat_map(|row| &row.code).map(|code| &*code.lesson);
    let mut lessons: Vec<&str> = Vec::new();
    for name in LESSONS.iter().map(|lesson| lesson.name).chain(named()) {
        if !lessons.contains(&name) && named().any(|other| other == name) {
            lessons.push(name);
        }
    }
    lessons
}

/// What counts for a student in a lesson: the first valid code, or else the last unfinished one. Or why there is none.
fn result<'a>(student: &[&'a ClassRow], lesson: &str) -> Result<&'a Checked, &'static str> {
    let codes = || student.iter().filter(|row| row.code.as_ref().is_ok_and(|code| code.lesson == lesson));
    let counted = || codes().filter_map(|row| row.counted());
    // Nothing tells the lesson of a damaged code.
    let is_damaged = student.iter().any(|row| row.code == Err(Problem::Damaged));
    let why = if codes().next().is_some() || is_damaged { "invalid" } else { MISSING };
    let why = if codes().any(|row| row.is_not_run()) { "not run" } else { why };
    counted().find(|done| done.is_finished).or_else(|| counted().next_back()).ok_or(why)
}

fn is_outdated(student: &[&ClassRow], done: &Checked) -> bool {
    student.iter().any(|row| row.is_outdated && row.counted().is_some_and(|own| std::ptr::eq(own, done)))
}
