//! The completion codes of a class, in a table as a spreadsheet saves it.

mod html;
mod names;
mod notes;
mod points;
mod read;
mod students;
mod summary;
mod table;
mod titles;
mod verdict;

use std::collections::BTreeMap;

use catch::Level;
use scenario::{QuizAnswer, QuizQuestion};

use crate::number::NumberMatch;
use crate::written::checked_after_run;
use crate::{Assignment, Checked, Code, Number, Past, Problem, Reply, RunVerdict, Task};
use read::Owners;
use table::ClassTable;
use titles::Titles;
use verdict::Verdict;

const OUTDATED: &str = "had passed when the code was made, but today's stricter check refuses it";
const REPEATED: &str = "handed in more than once";
const NOT_SET: &str = "not in this homework";
/// The most rows that the column *same* names.
const MAX_SAME: usize = 50;

/// A code, or a student without one.
struct ClassRow {
    /// The number of its row in the file, from 1.
    row_number: usize,
    student: String,
    /// The student's name, if the table has names besides the numbers.
    name: String,
    /// [`Problem::NotACode`] if there is none.
    code: Result<Code, Problem>,
    checked: Result<Checked, Problem>,
    /// Whether the code has the student's number.
    fit: NumberMatch,
    /// Whether its JavaScript passes only the check of earlier versions.
    is_outdated: bool,
    /// Whether another row has the same code, and the table has no number that shows whose code it is.
    is_repeated: bool,
}

/// The checked codes of a class.
pub struct Class {
    table: ClassTable,
    rows: Vec<ClassRow>,
    owners: Owners,
    assignment: Option<Assignment>,
    titles: Titles,
}

impl Class {
    /// The columns of the results.
    const COLUMNS: [&str; 9] =
        ["row", "student", "number", "lesson", "result", "questions", "right", "replies", "same"];

    /// Replays all codes of a table.
    #[must_use]
    pub fn check(table: &[u8]) -> Class {
        Class::check_with(table, Past::default())
    }

    /// Replays all codes of a table, also those of earlier versions of the lessons.
    #[must_use]
    pub fn check_with(table: &[u8], past: Past<'_>) -> Class {
        Class::check_with_progress(table, past, &mut |_, _| {})
    }

    /// Replays all codes of a table. Before each row, `progress` gets how many rows are done, and how many there are.
    pub fn check_with_progress(
        table: &[u8],
        past: Past<'_>,
        progress: &mut dyn FnMut(usize, usize),
    ) -> Class {
        let table = ClassTable::read(table);
        let (rows, owners) = read::rows(&table.rows, past, progress);
        Class { table, rows, owners, assignment: None, titles: Titles::default() }
    }

    /// From now on, the points count the lessons that were set, whether or not they were handed in.
    pub fn set_assignment(&mut self, assignment: Assignment) {
        self.assignment = Some(assignment);
    }

    /// From now on, the tables and notes name each lesson by its title. `past` has the lecturer's own scenarios.
    pub fn show_titles(&mut self, past: Past<'_>) {
        self.titles = Titles::new(past);
    }

    /// A warning if no code has the student number of its row. The [summary](Class::summary) includes it.
    #[must_use]
    pub fn warning(&self) -> Option<&'static str> {
        match self.owners {
            Owners::Known => None,
            Owners::Shifted => Some(
                "No code matches the student number in its row, but the codes match other rows. One column of your table has \
                 probably been shifted or sorted on its own. Export the table again.",
            ),
            // Such a code is already reported as another student's.
            Owners::Unknown if self.rows.iter().all(|row| row.fit != NumberMatch::Yes) => None,
            Owners::Unknown => Some(
                "No code matches a student number in its row, so the checker can't tell whether students handed in their own \
                 codes. Add a column with the student numbers, or compare each student with the column “number”.",
            ),
        }
    }

    /// What the totals count. With an assignment, a line follows for each student who lacks a lesson.
    #[must_use]
    pub fn completeness(&self) -> String {
        points::completeness(self)
    }

    /// The total of each student, and how many points there can be.
    #[must_use]
    pub fn totals(&self) -> (Vec<usize>, usize) {
        points::totals(self)
    }

    /// The tasks and texts of the codes from *Write Raft* that haven't been run.
    pub fn to_run(&self) -> impl Iterator<Item = (&str, String)> {
        self.rows.iter().filter(|row| row.is_not_run()).filter_map(|row| row.code.as_ref().ok()?.written())
    }

    /// Records the verdict on each text of [`Class::to_run`], in the same order.
    pub fn take_verdicts(&mut self, verdicts: impl IntoIterator<Item = RunVerdict>) {
        for (row, verdict) in self.rows.iter_mut().filter(|row| row.is_not_run()).zip(verdicts) {
            let text = row.code.as_ref().ok().and_then(Code::written).unwrap_or_default().1;
            row.checked = checked_after_run(text, verdict != RunVerdict::Fails);
            row.is_outdated = verdict == RunVerdict::PassedEarlier;
        }
    }

    /// Whether all codes are valid or unfinished, and there are some if there are students.
    #[must_use]
    pub fn is_valid(&self) -> bool {
        self.rows.iter().all(|row| row.is_missing() || row.counted().is_some())
            && (self.rows.is_empty() || !self.rows.iter().all(ClassRow::is_missing))
    }

    /// The points of each student in each lesson, such as `1 of 2`, with the names of the lessons first. If a student
    /// has several codes for a lesson, the first valid one counts.
    #[must_use]
    pub fn points(&self) -> Vec<Vec<String>> {
        points::of(self)
    }

    /// The table for a gradebook: the points as numbers, their total, and a note about what needs attention. The
    /// column names say how many points there can be. If the class's table has names, they follow in a last column.
    #[must_use]
    pub fn grades(&self) -> Vec<Vec<String>> {
        points::grades(self)
    }

    /// The grades in the format of the table that was read.
    pub fn grade_lines(&self) -> impl Iterator<Item = String> {
        self.grade_lines_with(self.table.separator)
    }

    /// The grades with this separator. A student's number that a spreadsheet would change is written as `="0042"`.
    pub fn grade_lines_with(&self, separator: char) -> impl Iterator<Item = String> {
        self.grades().into_iter().map(move |cells| {
            let others = cells[1..].iter().map(|cell| table::as_text(cell));
            table::line([table::as_student(&cells[0])].into_iter().chain(others), separator)
        })
    }

    /// The results, with the names of the columns first.
    pub fn results(&self) -> impl Iterator<Item = [String; 9]> {
        let by_content = students::rows_by_content(&self.rows);
        [Class::COLUMNS.map(str::to_owned)]
            .into_iter()
            .chain(self.rows.iter().map(move |row| row.results(&by_content, &self.titles)))
    }

    /// The results in the format of the table that was read.
    pub fn lines(&self) -> impl Iterator<Item = String> {
        self.results().map(|cells| self.table.line(&cells))
    }

    /// The points in the format of the table that was read.
    pub fn point_lines(&self) -> impl Iterator<Item = String> {
        self.points().into_iter().map(|cells| self.table.line(&cells))
    }

    /// How many codes are valid, why the others aren't, and which wrong answers the class gave.
    #[must_use]
    pub fn summary(&self) -> String {
        summary::of(self)
    }
}

impl ClassRow {
    fn is_missing(&self) -> bool {
        self.code == Err(Problem::NotACode)
    }

    /// Whether the student handed in a code whose lesson and number can't be read.
    fn is_unreadable(&self) -> bool {
        self.code.is_err() && !self.is_missing()
    }

    fn lesson(&self) -> Option<&str> {
        self.code.as_ref().ok().map(|code| &*code.lesson)
    }

    fn is_not_run(&self) -> bool {
        matches!(self.checked, Err(Problem::NotRun))
    }

    /// The student, or at least the number in the code.
    fn label(&self) -> String {
        match &self.code {
            Ok(code) if self.student.is_empty() => code.number.to_string(),
            _ => self.student.clone(),
        }
    }

    /// The student's number, if a code has confirmed it.
    fn number(&self) -> Option<&Number> {
        self.code.as_ref().ok().filter(|_| self.fit == NumberMatch::Yes).map(|code| &code.number)
    }

    fn verdict(&self) -> Verdict {
        Verdict::of(&self.code, &self.checked, self.fit)
    }

    fn is_valid(&self) -> bool {
        self.verdict() == Verdict::Valid
    }

    /// What the code says, if it earns points.
    fn counted(&self) -> Option<&Checked> {
        self.checked.as_ref().ok().filter(|_| self.verdict().counts())
    }

    /// Its cell in the column *result*, which scripts read.
    fn result(&self) -> String {
        match (self.verdict(), &self.checked) {
            (Verdict::Valid, _) if self.is_outdated => format!("valid: {OUTDATED}"),
            (Verdict::Copied, _) => "made for another student's number".to_owned(),
            (Verdict::Rounded, _) => "the spreadsheet has rounded the student's number".to_owned(),
            (Verdict::Unsolved, _) => "the task isn't solved by these actions".to_owned(),
            (verdict @ Verdict::Missing, _) | (verdict, Ok(_)) => verdict.label().to_owned(),
            (_, Err(problem)) => problem.to_string(),
        }
    }

    /// Its cells in the table of results.
    fn results(&self, by_content: &BTreeMap<String, Vec<usize>>, titles: &Titles) -> [String; 9] {
        let (number, lesson) = self
            .code
            .as_ref()
            .map_or_else(|_| Default::default(), |code| (code.number.to_string(), titles.of(&code.lesson)));
        let checked = self.checked.as_ref();
        let count = |count: fn(&Checked) -> usize| {
            checked.map_or_else(|_| String::new(), |checked| count(checked).to_string())
        };
        let same = self.code.iter().flat_map(|code| &by_content[&code.content()]);
        let mut same = same.filter(|number| **number != self.row_number).map(usize::to_string);
        let mut named: Vec<String> = same.by_ref().take(MAX_SAME).collect();
        named.extend(same.next().map(|_| "and more".to_owned()));
        [
            self.row_number.to_string(),
            self.student.clone(),
            number,
            lesson,
            self.result(),
            count(Checked::questions),
            count(Checked::right),
            checked.map_or(Vec::new(), feedback).join(" | "),
            named.join(" "),
        ]
    }
}

/// How often each verdict occurs.
fn count_verdicts(verdicts: impl IntoIterator<Item = Verdict>) -> BTreeMap<Verdict, usize> {
    let mut counts = BTreeMap::new();
    for verdict in verdicts {
        *counts.entry(verdict).or_default() += 1;
    }
    counts
}

/// The flaws that weren't caught, or else the wrong answers with the lesson's replies.
fn feedback(checked: &Checked) -> Vec<String> {
    match &checked.caught {
        Some(caught) => {
            let missed = Level::all().filter(|level| !caught.contains(&level.flaw));
            let names: Vec<&str> = missed.map(|level| level.flaw.name()).collect();
            if names.is_empty() { Vec::new() } else { vec![format!("missed {}", names.join(" "))] }
        }
        None => {
            let shown =
                (checked.task == Some(Task::Shown)).then(|| "shown: the solution of the task".to_owned());
            checked.replies.iter().filter_map(wrong_answer).chain(shown).collect()
        }
    }
}

/// A wrong answer as the student saw it. It begins as in the code, because scripts read this column.
fn wrong_answer(reply: &Reply) -> Option<String> {
    let given = reply.given.filter(|_| !reply.is_right())?;
    let words = reply.question.reply_to(given).map_or(String::new(), |words| format!(": {words}"));
    let choice = quoted_choice(&reply.question, given).map_or(String::new(), |choice| format!(": {choice}"));
    Some(format!("{given}{choice}{words}"))
}

/// The words on the button of an answer, if that is a choice.
fn quoted_choice(question: &QuizQuestion, answer: QuizAnswer) -> Option<String> {
    let QuizAnswer::Choice(index) = answer else { return None };
    question.choices.get(usize::from(index)).map(|(_, words)| format!("“{}”", words.as_str()))
}

#[cfg(test)]
mod tests;
