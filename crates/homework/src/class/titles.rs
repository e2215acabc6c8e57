//! The titles of lessons, for tables that people read. Scripts read the names.

use std::collections::BTreeMap;

use lessons::LESSONS;

use crate::Past;
use crate::code::CATCH;
use crate::own::{OWN, own_name};
use crate::written::WRITE;

/// The titles of the lessons. The default has none, so each lesson goes by its name.
#[derive(Default)]
pub(super) struct Titles(Option<BTreeMap<String, String>>);

impl Titles {
    /// The titles of all lessons and tasks, and of the own scenarios in `past`.
    pub(super) fn new(past: Past<'_>) -> Titles {
        let mut titles = BTreeMap::new();
        titles.extend(LESSONS.iter().map(|lesson| (lesson.name.to_owned(), lesson.title().to_owned())));
        titles.insert(format!("{WRITE}all"), "All of Raft".to_owned());
        titles.insert(format!("{WRITE}store"), "A key–value store".to_owned());
        titles.insert(CATCH.to_owned(), "Catch the bug".to_owned());
        for text in past.texts(OWN) {
            let name = own_name(text);
            let title = lessons::title(text.trim_start_matches('\u{feff}')).unwrap_or("Untitled");
            // Two columns must not have the same heading.
            let is_taken = titles.values().any(|other| other == title);
            let title = if is_taken { format!("{title} ({name})") } else { title.to_owned() };
            titles.entry(name).or_insert(title);
        }
        Titles(Some(titles))
    }

    /// The title of the lesson with this name, or else the name.
    pub(super) fn of(&self, name: &str) -> String {
        let Some(titles) = &self.0 else { return name.to_owned() };
        let exercise = || Some(format!("Write Raft, exercise {}", name.strip_prefix(WRITE)?));
        titles.get(name).cloned().or_else(exercise).unwrap_or_else(|| name.to_owned())
    }
}
