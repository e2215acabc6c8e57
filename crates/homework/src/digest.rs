//! The digest in a completion code, which says what variant the student had.

use lessons::Lesson;

use crate::hash::short_hash;
use crate::{Naming, Number, Past, Variant, identity};

/// The lessons of release `c4e93200`, without their annotations. Up to release `b932b577`, a code had the digest of these words
/// for as long as its lesson kept their [`identity()`]. When that changes, the text moves to `past-lessons.txt`. Only the checker
/// reads this list.
const FIRST_WORDINGS: &str = include_str!("../first-wordings.txt");

/// The digest of a variant of the lesson or the own scenario with this name.
pub(crate) fn of_variant(name: &str, variant: &str) -> u32 {
    if Lesson::named(name).is_some() { identity(variant) } else { of_words(variant) }
}

/// Whether the digest is that of this variant in the lesson's first wording.
pub(crate) fn fits_first_wording(digest: u32, name: &str, number: &Number, variant: &str) -> bool {
    let Some(text) = Past::new(FIRST_WORDINGS).texts(name).next() else { return false };
    let first = Variant::with_naming(text, name, number, Naming::BySeed).text;
    digest == of_words(&first) && identity(&first) == identity(variant)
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
