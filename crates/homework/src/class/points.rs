//! The points of each student in each lesson.

use lessons::LESSONS;

use super::notes::{counted_row, note};
use super::students::students;
use super::verdict::Verdict;
use super::{Class, ClassRow};
use crate::Checked;

/// A table with a row for each student, and a score such as `1 of 2` for each lesson. A spreadsheet would read `1/2` as a date.
pub(super) fn of(class: &Class) -> Vec<Vec<String>> {
    let students = students(&class.rows);
    let lessons: Vec<&str> = counted(class).into_iter().map(|(name, _)| name).collect();
    let titles =
        ["student".to_owned()].into_iter().chain(lessons.iter().map(|name| class.titles.of(name))).collect();
    let row = |student: &Vec<&ClassRow>| {
        let points = lessons.iter().map(|name| {
            result(student, name)
                .map_or_else(str::to_owned, |done| format!("{} of {}", done.right(), done.questions()))
        });
        [student[0].label()].into_iter().chain(points).collect()
    };
    with_names([titles].into_iter().chain(students.iter().map(row)).collect(), &students)
}

/// A table with a row for each student, and points that a spreadsheet can add up.
pub(super) fn grades(class: &Class) -> Vec<Vec<String>> {
    let lessons = counted(class);
    let students = students(&class.rows);
    let mut titles = vec!["student".to_owned()];
    titles.extend(lessons.iter().map(|(name, most)| format!("{} (of {most})", class.titles.of(name))));
    titles.extend([format!("total (of {})", most_points(&lessons)), "note".to_owned()]);
    let names: Vec<&str> = lessons.iter().map(|(name, _)| *name).collect();
    let row = |student: &Vec<&ClassRow>| {
        let mut cells = vec![student[0].label()];
        cells.extend(names.iter().map(|name| result(student, name).map_or(0, Checked::points).to_string()));
        cells.extend([total(student, &lessons).to_string(), note(student, &names, &class.titles)]);
        cells
    };
    with_names([titles].into_iter().chain(students.iter().map(row)).collect(), &students)
}

/// Adds the students' names, if there are any. They come last, so that scripts find the other columns in the same places.
fn with_names(mut table: Vec<Vec<String>>, students: &[Vec<&ClassRow>]) -> Vec<Vec<String>> {
    let name_of =
        |student: &Vec<&ClassRow>| student.iter().map(|row| row.name.clone()).find(|name| !name.is_empty());
    if students.iter().any(|student| name_of(student).is_some()) {
        let names = students.iter().map(|student| name_of(student).unwrap_or_default());
        for (row, name) in table.iter_mut().zip(["name".to_owned()].into_iter().chain(names)) {
            row.push(name);
        }
    }
    table
}

pub(super) fn totals(class: &Class) -> (Vec<usize>, usize) {
    let lessons = counted(class);
    (students(&class.rows).iter().map(|student| total(student, &lessons)).collect(), most_points(&lessons))
}

pub(super) fn completeness(class: &Class) -> String {
    if class.assignment.is_none() {
        return "Without the homework's link, the checker knows only what was handed in. A lesson that no student has done isn't in the total.".to_owned();
    }
    let lessons = counted(class);
    let most = most_points(&lessons);
    let mut lines = vec!["The total counts all lessons of the homework's link.".to_owned()];
    for student in students(&class.rows) {
        let missing: Vec<String> = lessons
            .iter()
            .map(|(name, _)| *name)
            .filter(|name| result(&student, name).err() == Some(Verdict::Missing.label()))
            .map(|name| class.titles.of(name))
            .collect();
        if !missing.is_empty() {
            let label = student[0].label().replace(char::is_control, " ");
            lines.push(format!(
                "  {label}: {} of {most} points. Missing: {}",
                total(&student, &lessons),
                missing.join(", ")
            ));
        }
    }
    lines.join("\n")
}

fn total(student: &[&ClassRow], lessons: &[(&str, usize)]) -> usize {
    lessons.iter().filter_map(|(name, _)| result(student, name).ok()).map(Checked::points).sum()
}

fn most_points(lessons: &[(&str, usize)]) -> usize {
    lessons.iter().map(|(_, most)| most).sum()
}

/// The lessons that were set, or else those that were handed in, each with its points.
fn counted(class: &Class) -> Vec<(&str, usize)> {
    let students = students(&class.rows);
    // The class may have done an earlier edition, with other questions.
    let in_codes = |name| {
        students.iter().filter_map(|student| result(student, name).ok()).map(Checked::most_points).max()
    };
    // If no code of a lesson counts, the others still show how many points it has.
    let in_any_code = |name| {
        let rows = class.rows.iter().filter(|row| row.lesson() == Some(name));
        rows.flat_map(|row| &row.checked).map(Checked::most_points).max()
    };
    match &class.assignment {
        Some(set) => set
            .lessons
            .iter()
            .map(|lesson| (lesson.name.as_str(), in_codes(lesson.name.as_str()).unwrap_or(lesson.points)))
            .collect(),
        None => lessons(&class.rows)
            .into_iter()
            .map(|name| (name, in_codes(name).or_else(|| in_any_code(name)).unwrap_or(0)))
            .collect(),
    }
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

/// What counts for a student in a lesson, or the word that stands in the place of the points.
fn result<'a>(student: &[&'a ClassRow], lesson: &str) -> Result<&'a Checked, &'static str> {
    let codes = || student.iter().filter(|row| row.lesson() == Some(lesson));
    if let Some(checked) = counted_row(student, lesson).and_then(ClassRow::counted) {
        Ok(checked)
    } else if codes().any(|row| row.is_not_run()) {
        Err(Verdict::NotRun.label())
    } else if codes().next().is_some() || student.iter().any(|row| row.is_unreadable()) {
        // An unreadable code may be for any lesson.
        Err("invalid")
    } else {
        Err(Verdict::Missing.label())
    }
}
