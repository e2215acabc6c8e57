//! Translations of scenario lines that the program writes itself. The catalog can't have them: their numbers vary, or they
//! stand in no lesson.

use std::cell::Cell;

thread_local! {
    /// Each English line with its translation.
    static LINES: Cell<Vec<(String, String)>> = const { Cell::new(Vec::new()) };
}

/// Makes [`lesson_line`](crate::lesson_line) translate a line. The scenario keeps the English one, so links and saved runs
/// are the same in all languages.
pub fn provide_line(english: &str, translation: &str) {
    if english != translation && find(english).is_none() {
        let mut lines = LINES.take();
        lines.push((english.to_owned(), translation.to_owned()));
        LINES.set(lines);
    }
}

pub(crate) fn find(line: &str) -> Option<String> {
    let lines = LINES.take();
    let found = lines.iter().find(|(english, _)| english == line).map(|(_, translation)| translation.clone());
    LINES.set(lines);
    found
}
