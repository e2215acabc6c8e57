//! The digest in a completion code, which says what variant the student had.

use lessons::Lesson;

use crate::hash::short_hash;
use crate::{Number, Past, Variant, identity};

/// The lessons of release `c4e93200`, without their annotations. Its checkers know a lesson only by its words, so each lesson makes
/// the digest of these words for as long as it has their [`identity()`]. After that, the text moves to `past-lessons.txt`.
///
/// Checkers older than that release reject the codes of a reworded lesson. Checkers up to and including it also reject
/// a student who acts as soon as the task of `last-challenge` begins. `docs/homework.md` tells lecturers to update.
const FIRST_WORDINGS: &str = include_str!("../first-wordings.txt");

/// The digest of a student's variant of the lesson or the own scenario with this name.
pub(crate) fn of_variant(name: &str, number: &Number, variant: &str) -> u32 {
    if Lesson::named(name).is_none() {
        return of_words(variant);
    }
    let today = identity(variant);
    let first = Past::new(FIRST_WORDINGS).texts(name).next().map(|text| Variant::of_text(text, name, number));
    match first {
        Some(first) if identity(&first.text) == today => of_words(&first.text),
        _ => today,
    }
}

/// Whether any version has made this digest from the text of this variant. In the oldest codes, `show timers` counts.
pub(crate) fn fits(digest: u32, variant: &str) -> bool {
    [of_words(variant), short_hash(variant), identity(variant)].contains(&digest)
}

/// The digest of a whole text, except for its annotations.
pub(crate) fn of_words(text: &str) -> u32 {
    short_hash(&without_annotations(text))
}

pub(crate) fn without_annotations(text: &str) -> String {
    text.split_inclusive('\n').filter(|line| !scenario::is_annotation(line.trim_end())).collect()
}
