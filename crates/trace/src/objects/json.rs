//! Reads JSON piece by piece. Values stay text until someone needs them.

use std::borrow::Cow;
use std::fmt;
use std::ops::Deref;

use raft::{LogIndex, Term};
use serde::Deserialize;
use serde::de::{DeserializeSeed, Deserializer as _, Error, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde_json::value::RawValue;

/// A word in lower case without `_`, `-` and spaces, so that `currentTerm` and `current_term` are the same.
pub(crate) struct FoldedWord {
    bytes: [u8; FoldedWord::MAX],
    length: usize,
}

impl FoldedWord {
    /// No word that has a meaning is longer. A longer one is read as empty.
    const MAX: usize = 28;

    pub(crate) fn new(text: &str) -> FoldedWord {
        let mut word = FoldedWord { bytes: [0; FoldedWord::MAX], length: 0 };
        for byte in text.bytes() {
            match byte {
                b'_' | b'-' | b' ' => continue,
                _ if word.length < FoldedWord::MAX && byte.is_ascii() => {}
                _ => return FoldedWord { length: 0, ..word },
            }
            word.bytes[word.length] = byte.to_ascii_lowercase();
            word.length += 1;
        }
        word
    }
}

impl Deref for FoldedWord {
    type Target = str;

    fn deref(&self) -> &str {
        str::from_utf8(&self.bytes[..self.length]).unwrap_or_default()
    }
}

/// Calls `take` with the folded name and the value of each field of an object, and ignores what follows. Returns false if
/// the object is not complete.
pub(crate) fn fields<'a>(object: &'a str, mut take: impl FnMut(&str, &'a str)) -> bool {
    written_fields(object, |name, _, value| take(name, value))
}

/// Like [`fields`], but `take` also gets each name as it is written.
pub(crate) fn written_fields<'a>(object: &'a str, take: impl FnMut(&str, &'a str, &'a str)) -> bool {
    // An error's message takes longer than a whole object.
    object.trim_ascii_start().starts_with('{')
        && serde_json::Deserializer::from_str(object).deserialize_map(FieldVisitor(take)).is_ok()
}

/// What follows an object, whose last value this is.
pub(crate) fn rest<'a>(object: &'a str, last: &str) -> &'a str {
    let end = last.as_ptr() as usize + last.len() - object.as_ptr() as usize;
    object[end..].split_once('}').map_or("", |(_, rest)| rest)
}

/// What follows the first object in a text. If that object is damaged, the next one may begin inside it.
pub(crate) fn after_object(text: &str) -> Option<&str> {
    /// Searching a deep nest again from each of its braces would take quadratic time.
    const MAX_BRACES: usize = 16;
    let object = &text[text.find('{')?..];
    let mut last = &object[..0];
    if fields(object, |_, value| last = value) {
        return Some(rest(object, last));
    }
    let error = syntax_error(object).map_or(1, |error| error.column);
    let read = &object[1..object.floor_char_boundary(error).max(1)];
    let inner = read.rmatch_indices('{').take(MAX_BRACES).last();
    Some(&object[1 + inner.map_or(read.len(), |(start, _)| start)..])
}

/// A syntax error in a text that should be an object.
pub(crate) struct JsonError {
    pub(crate) what: String,
    /// The character, starting from 1.
    pub(crate) column: usize,
    /// Whether only the end is missing.
    pub(crate) is_cut: bool,
}

/// The syntax error in an object, if it has one.
pub(crate) fn syntax_error(object: &str) -> Option<JsonError> {
    let mut deserializer = serde_json::Deserializer::from_str(object);
    let error = IgnoredAny::deserialize(&mut deserializer).err()?;
    let text = error.to_string();
    let what = text.split(" at line ").next().unwrap_or_default().to_owned();
    Some(JsonError { what, column: error.column(), is_cut: error.is_eof() })
}

/// Calls `take` with each item of a list. Returns false if it is not a list.
pub(crate) fn items<'a>(list: &'a str, take: impl FnMut(&'a str)) -> bool {
    list.trim_ascii_start().starts_with('[')
        && serde_json::Deserializer::from_str(list).deserialize_seq(Items(take)).is_ok()
}

/// A text or a number, as it is written. Some languages write 1 as 1.0.
pub(crate) fn text(value: &str) -> Option<Cow<'_, str>> {
    match value.as_bytes().first()? {
        b'"' if value.contains('\\') => serde_json::from_str(value).ok().map(Cow::Owned),
        b'"' => Some(Cow::Borrowed(value.trim_matches('"'))),
        b'-' | b'0'..=b'9' => Some(Cow::Borrowed(value.strip_suffix(".0").unwrap_or(value))),
        _ => None,
    }
}

/// A number that counts something. Some programs write it as a text. Terms and indexes leave room for higher ones.
pub(crate) fn number(value: &str) -> Option<u64> {
    let dressed = |_| {
        let digits = value.trim_matches('"');
        digits.strip_suffix(".0").unwrap_or(digits).parse()
    };
    value.parse().or_else(dressed).ok().filter(|number| *number <= MAX_NUMBER)
}

const MAX_NUMBER: u64 = (1 << 60) - 1;

/// The first number in a value that is too large for [`number`].
pub(crate) fn too_large(value: &str) -> Option<&str> {
    let is_too_large = |word: &&str| {
        // JavaScript prints a number from 10^21 on as 1e+21.
        let (digits, exponent) = word.split_once("e+").unwrap_or((word, "0"));
        let whole = digits.split_once('.').map_or(digits, |(whole, _)| whole);
        let is_number = !whole.is_empty() && whole.bytes().all(|byte| byte.is_ascii_digit());
        is_number && (number(whole).is_none() || number(exponent) > Some(18))
    };
    value.split(['[', ']', '{', '}', ',', ':', '"', ' ']).find(is_too_large)
}

/// The value of the first field with this folded name.
pub(crate) fn field<'a>(object: &'a str, wanted: &str) -> Option<&'a str> {
    let mut found = None;
    fields(object, |name, value| found = found.or((name == wanted).then_some(value)));
    found
}

/// An index. Where the first entry has index 0, the one before it is -1, which is [`BEFORE_0`].
pub(crate) fn index(value: &str) -> Option<LogIndex> {
    number(value)
        .map(LogIndex)
        .or_else(|| matches!(value.trim_matches('"'), "-1" | "-1.0").then_some(BEFORE_0))
}

/// The index before 0. Adding one with [`u64::wrapping_add`] gives 0.
pub(crate) const BEFORE_0: LogIndex = LogIndex(u64::MAX);

/// The term of an entry. There is none at the index before the first one, which some programs write as -1.
pub(crate) fn log_term(value: &str) -> Option<Term> {
    index(value).map(|term| if term == BEFORE_0 { Term::ZERO } else { Term(term.0) })
}

/// A boolean.
pub(crate) fn boolean(value: &str) -> Option<bool> {
    match value {
        "true" => Some(true),
        "false" => Some(false),
        _ => None,
    }
}

struct FieldVisitor<F>(F);

impl<'a, F: FnMut(&str, &'a str, &'a str)> Visitor<'a> for FieldVisitor<F> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'a>>(mut self, mut map: A) -> Result<(), A::Error> {
        while let Some((name, written)) = map.next_key_seed(FieldNameSeed)? {
            (self.0)(&name, written, map.next_value::<&RawValue>()?.get());
        }
        Ok(())
    }
}

struct Items<F>(F);

impl<'a, F: FnMut(&'a str)> Visitor<'a> for Items<F> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a list")
    }

    fn visit_seq<A: SeqAccess<'a>>(mut self, mut list: A) -> Result<(), A::Error> {
        while let Some(item) = list.next_element::<&RawValue>()? {
            (self.0)(item.get());
        }
        Ok(())
    }
}

/// Reads the name of a field without an allocation. Also returns it as it is written, unless it has an escape.
struct FieldNameSeed;

impl<'a> DeserializeSeed<'a> for FieldNameSeed {
    type Value = (FoldedWord, &'a str);

    fn deserialize<D: serde::Deserializer<'a>>(self, deserializer: D) -> Result<Self::Value, D::Error> {
        deserializer.deserialize_str(self)
    }
}

impl<'a> Visitor<'a> for FieldNameSeed {
    type Value = (FoldedWord, &'a str);

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a name")
    }

    fn visit_borrowed_str<E: Error>(self, name: &'a str) -> Result<Self::Value, E> {
        Ok((FoldedWord::new(name), name))
    }

    fn visit_str<E: Error>(self, name: &str) -> Result<Self::Value, E> {
        Ok((FoldedWord::new(name), ""))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_compared_without_case_and_separators() {
        for name in ["currentTerm", "CurrentTerm", "current_term", "CURRENT-TERM"] {
            assert_eq!(&*FoldedWord::new(name), "currentterm");
        }
        assert_eq!(&*FoldedWord::new("a name that is longer than all names with a meaning"), "");
        assert_eq!(&*FoldedWord::new("größe"), "");
    }

    #[test]
    fn fields_are_passed_on_as_they_are_written() {
        let mut found = Vec::new();
        let object = r#"{"a_B": 1.50, "c": {"d": [null]}, "\u0065": "\"x\""} and more"#;
        assert!(fields(object, |name, value| found.push((name.to_owned(), value))));
        let expected = [("ab", "1.50"), ("c", r#"{"d": [null]}"#), ("e", r#""\"x\"""#)];
        assert_eq!(found, expected.map(|(name, value)| (name.to_owned(), value)));
    }

    #[test]
    fn an_object_that_is_cut_is_not_complete() {
        let object = r#"{"a":{"b":[1,2]},"c":"d"}"#;
        for cut in 0..object.len() {
            assert!(!fields(&object[..cut], |_, _| {}), "cut at {cut}");
        }
    }

    #[test]
    fn texts_and_numbers_are_names() {
        assert_eq!(text("17").as_deref(), Some("17"));
        assert_eq!(text("17.0").as_deref(), Some("17"));
        assert_eq!(text(r#""n 1""#).as_deref(), Some("n 1"));
        assert_eq!(text(r#""\"a\"""#).as_deref(), Some("\"a\""));
        assert_eq!(text("null"), None);
        assert_eq!(text("[1]"), None);
    }
}
