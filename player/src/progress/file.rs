//! Saves and loads the progress file, which contains all of a learner's work. `docs/sessions.md` describes the file's lines and how
//! they are merged.

use std::collections::BTreeMap;

use language::tr;
use lessons::{Lesson, Path};

use super::{DONE, FIRST_LINE, LearningProgress, TRIED, code, homework, record, review};

/// What the browser has stored, by key.
type Stored = BTreeMap<String, String>;

/// The prefix of the line that gives the file's line count, which is used to detect a truncated file.
const LINES: &str = "lines ";
/// The prefix of the line that says whose homework the file has.
const STUDENT: &str = "student ";
/// The maximum number of lines in a file, which is far more than a learner needs. The limit exists because merging takes quadratic
/// time.
const MAX_LINES: usize = 3_000;

impl LearningProgress {
    /// Whether a file contains progress.
    pub fn is_progress_file(text: &str) -> bool {
        text.lines().next().is_some_and(|line| line.trim() == FIRST_LINE)
    }

    /// The student whose homework belongs in a progress file: `given` if the page has a student number, or else the student who has
    /// entered their number on the homework page, and hasn't left.
    pub fn student_of_file(given: Option<&str>, stored: &Stored) -> Option<String> {
        given.map(str::to_owned).or_else(|| homework::current_student(stored))
    }

    /// Builds a progress file from this progress and the work in the browser's storage. Of the homework, it has only that of `student`.
    pub fn file(&self, stored: &Stored, student: Option<&str>) -> String {
        let progress = self.with(stored);
        let mut rest = student.map_or_else(String::new, |student| format!("{STUDENT}{student}\n"));
        rest += &(progress.text().split_off(FIRST_LINE.len() + 1) + &progress.left_line());
        rest.extend(stored.iter().filter_map(|(key, text)| homework::line(key, text, student?)));
        rest.extend(stored.iter().map(|(key, text)| code::lines(key, text, student)));
        format!("{FIRST_LINE}\n{LINES}{}\n{rest}", rest.lines().count() + 2)
    }

    /// Merges a progress file into this progress and into the storage, and returns a message that says what was new. `write` stores a
    /// value under a key, and returns false if it fails.
    ///
    /// # Errors
    ///
    /// Returns a message that says what is wrong with the file or the storage, and what to do. In that case nothing has changed.
    pub fn load(
        &mut self,
        file: &str,
        stored: &Stored,
        write: &mut dyn FnMut(&str, &str) -> bool,
    ) -> Result<String, String> {
        check(file)?;
        let (mut changes, versions) = merged_code(file, stored)?;
        let homework = merge_homework(file, stored, &mut changes)?;
        let mut merged = self.with(stored);
        let before = merged.text();
        merged.merge(file);
        if merged.left().is_none() {
            merged.take_left(file);
            // Appending the learner's position to the preferences is enough, because the last `lesson` line overrides any earlier ones.
            let preferences = format!("{}\n{}", read(stored, Self::PREFERENCES), merged.left_line());
            changes.extend(merged.left().map(|_| (Self::PREFERENCES.to_owned(), preferences)));
        }
        merged.stored = merged.text();
        changes.insert(Self::KEY.to_owned(), merged.text());
        if let Some(failed) = changes.iter().position(|(key, text)| !write(key, text)) {
            for key in changes.keys().take(failed).rev() {
                write(key, read(stored, key));
            }
            return Err(tr!(
                "Nothing was loaded: this browser's storage is full or blocked. Allow this site to store data, or use another browser."
            ));
        }
        *self = merged;
        let mut news = news(&before, &self.stored, versions, &homework);
        if let Some(student) = file.lines().find_map(|line| line.strip_prefix(STUDENT)) {
            news += language::gap();
            news += &tr!("The homework in the file is that of student {}.", crate::text::short(student));
        }
        if homework.has_conflict {
            news += language::gap();
            news += &tr!(
                "Some homework in the file has other first answers than this browser. The answers in this browser were kept."
            );
        }
        Ok(news)
    }

    /// A copy of this learning progress, merged with the progress that other browser tabs have stored.
    fn with(&self, stored: &Stored) -> LearningProgress {
        let mut progress = self.clone();
        progress.follow(read(stored, Self::KEY));
        progress.take_left(read(stored, Self::PREFERENCES));
        progress
    }

    fn left_line(&self) -> String {
        self.left().map(|lesson| format!("{}{}\n", Self::LEFT, lesson.name)).unwrap_or_default()
    }

    fn take_left(&mut self, text: &str) {
        for lesson in text.lines().filter_map(|line| Lesson::named(line.strip_prefix(Self::LEFT)?)) {
            self.record_opened(lesson);
        }
    }

    fn merge(&mut self, file: &str) {
        let mut other = LearningProgress::default();
        other.add(file);
        // The default path counts only if the learner has chosen it.
        let chosen =
            [&*self, &other].into_iter().filter(|side| side.has_chosen_path || side.path != Path::default());
        let path = chosen.map(|side| side.path).max();
        // `add` lets the data that is added last determine the current test scenarios and the most recently finished lesson. So add this
        // browser's own progress again after the file, to keep this browser's values.
        let own = self.text();
        self.add(file);
        self.add(&own);
        self.path = path.unwrap_or_default();
        self.done.iter_mut().for_each(|done| done.missed &= !other.was_right(done.lesson));
    }
}

fn read<'a>(stored: &'a Stored, key: &str) -> &'a str {
    stored.get(key).map_or("", String::as_str)
}

fn check(file: &str) -> Result<(), String> {
    let lines = file.lines().count();
    if !LearningProgress::is_progress_file(file) || MAX_LINES < lines {
        return Err(tr!(
            "Nothing was loaded: this isn't a progress file. Choose the file that you got from Save progress."
        ));
    }
    let promised = file.lines().find_map(|line| line.strip_prefix(LINES)?.parse().ok());
    // Editors and chat programs drop the final newline. A last line without a newline therefore counts as complete if it can be parsed.
    let unended = file.rsplit('\n').next().filter(|line| !line.trim().is_empty());
    if lines < 2 {
        Err(tr!("Nothing was loaded: the file is empty or incomplete. Save it again on the other device."))
    } else if lines < promised.unwrap_or(0) || unended.is_some_and(|line| !has_meaning(line)) {
        Err(damaged(lines + usize::from(unended.is_none())))
    } else {
        Ok(())
    }
}

fn has_meaning(line: &str) -> bool {
    let mut progress = LearningProgress::default();
    progress.add(line);
    progress.take_left(line);
    // Accept any line that holds *Write Raft* source code or homework. Such a line is validated later, when it is parsed.
    line.starts_with(code::PREFIX)
        || line.starts_with(STUDENT)
        || line.starts_with(homework::PREFIX)
        || progress.left.is_some()
        || progress.text() != LearningProgress::default().text()
}

fn damaged(line: usize) -> String {
    tr!(
        "Nothing was loaded: the file is damaged or incomplete at line {line}. Save it again on the other device."
    )
}

/// Merges the learner's *Write Raft* source code from a progress file with the source code in the browser's storage. Returns the key-value
/// pairs to write to the storage, and how many versions of the source code the file has added.
fn merged_code(file: &str, stored: &Stored) -> Result<(Stored, usize), String> {
    let (mut stores, mut new) = (BTreeMap::new(), 0);
    for (index, line) in file.lines().enumerate() {
        let Some(line) = line.strip_prefix(code::PREFIX) else { continue };
        let (key, name, task) = code::read(line).ok_or_else(|| damaged(index + 1))?;
        let tasks = stores.entry(key).or_insert_with_key(|key| code::tasks(read(stored, key)));
        new += code::merge(tasks.entry(name).or_insert(().into()), &task);
    }
    let text = |(key, tasks)| (key, serde_json::Value::Object(tasks).to_string());
    Ok((stores.into_iter().map(text).collect(), new))
}

/// Merges the homework in a progress file with the stored homework, and adds the values to store to `changes`.
fn merge_homework(file: &str, stored: &Stored, changes: &mut Stored) -> Result<homework::Merged, String> {
    let mut merged = homework::Merged::default();
    for (index, line) in file.lines().enumerate() {
        let Some(line) = line.strip_prefix(homework::PREFIX) else { continue };
        let (key, loaded) = homework::read(line).ok_or_else(|| damaged(index + 1))?;
        let text = changes.entry(key).or_insert_with_key(|key| read(stored, key).to_owned());
        let mut own = homework::parse(text);
        homework::merge(&mut own, &loaded, &mut merged);
        *text = own.to_string();
    }
    Ok(merged)
}

/// Builds the message that lists what a progress file has added. `before` and `after` are the serialized progress before and after the
/// merge. `versions` is how many versions of the learner's *Write Raft* source code were added.
fn news(before: &str, after: &str, versions: usize, homework: &homework::Merged) -> String {
    let is_new = |line: &&str| !before.lines().any(|known| known == *line);
    let count = |prefix| after.lines().filter(|line| line.starts_with(prefix)).filter(is_new).count();
    let [lessons, questions, tests, tried] = [DONE, review::PREFIX, record::PREFIX, TRIED].map(count);
    let kinds = [
        (lessons, tr!("finished lessons ({lessons})")),
        (questions, tr!("questions to review ({questions})")),
        (tests, tr!("tests in Catch the bug ({tests})")),
        (tried, tr!("things to try ({tried})")),
        (homework.added, tr!("homework ({})", homework.added)),
        (versions, tr!("versions of code in Write Raft ({versions})")),
    ];
    let added: Vec<String> =
        kinds.into_iter().filter(|(count, _)| 0 < *count).map(|(_, words)| words).collect();
    if added.is_empty() {
        tr!("The file was loaded. This browser already had all of its lessons, tests and code.")
    } else if 0 < versions {
        tr!(
            "Added from the file: {}. If both devices had code for an exercise, the editor shows the newer code. Choose “Earlier version” to see the other.",
            language::list(&added)
        )
    } else {
        tr!("Added from the file: {}.", language::list(&added))
    }
}

#[cfg(test)]
mod tests;
