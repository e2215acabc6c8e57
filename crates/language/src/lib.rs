//! Shows English texts in another language. The English text is the key, and `po/` has the translations
//! (`docs/translating.md`). This crate knows nothing about Raft.
//!
//! | in the source | for |
//! | --- | --- |
//! | `tr!("{s} stores {}", range)` | what would be `format!` |
//! | `translated("Next")` | a text without holes, as a `&str` |
//! | `translatable("Next")`, and `translated(label)` or [`translated_with`] where it is shown | a text in a table |
//! | [`lesson_line`] | a text from a scenario |
//! | [`provide_line`] | a text in a scenario that the program writes |
//!
//! # Invariants
//!
//! * Until [`install`] is called, everything is English. So is a text that the catalog lacks.
//! * The language is the only global state in `crates/`, and no run depends on it: `raft`, `sim` and `check` don't use this
//!   crate. Code decides first and translates last, so it never looks into a translated text or stores one.
//! * A hole takes a name, a number, a list or a whole clause, never a piece of grammar such as *has* or *have*.

extern crate self as language;

mod catalog;
mod provided;
mod script;

use std::fmt::{Display, Write};

pub use catalog::{extend, in_english, install, install_texts, tag};
pub use provided::provide_line;
pub use script::{is_wide, width, words};
pub use tr::tr;

/// The characters that stand for the holes of a template, in their order.
const HOLES: std::ops::Range<u8> = 0x10..0x20;

/// Marks texts for the translators, as gettext's `N_` does: one, or all in a `match` or an array. They stay English until they
/// are passed to [`translated`].
#[must_use]
pub const fn translatable<T>(texts: T) -> T {
    texts
}

/// A text without holes, in the installed language.
#[must_use]
#[inline(never)]
pub fn translated(text: &str) -> &str {
    catalog::find(text).unwrap_or(text)
}

/// A [`translatable`] text with holes such as `{server}`, in the installed language. The values are in the order of the holes.
#[must_use]
pub fn translated_with(text: &str, values: &[&dyn Display]) -> String {
    let mut pieces = text.split(['{', '}']).step_by(2);
    let mut template = pieces.next().unwrap_or_default().to_owned();
    for (hole, piece) in HOLES.zip(pieces) {
        template.push(hole.into());
        template += piece;
    }
    fill(&template, values)
}

/// What [`tr!`] expands to.
#[doc(hidden)]
#[must_use]
#[inline(never)]
pub fn fill(template: &str, holes: &[&dyn Display]) -> String {
    let translation = catalog::find(template);
    let mut text = String::new();
    for character in translation.unwrap_or(template).chars() {
        match holes.get((character as usize).wrapping_sub(HOLES.start.into())) {
            Some(hole) => _ = write!(text, "{hole}"),
            None => text.push(character),
        }
    }
    if translation.is_some() { script::spaced(&text) } else { text }
}

/// A line of a lesson in the installed language. Its servers count as holes, so a student's variant is found, too. Other
/// lines stay as they are written.
#[must_use]
pub fn lesson_line(line: &str) -> String {
    // The mark keeps a word in somebody's scenario from being taken for the label of a button.
    let (mut key, mut servers, mut before) = (String::from("#"), Vec::new(), ' ');
    for character in line.chars() {
        if before == 'S' && character.is_ascii_digit() {
            if !servers.contains(&character) {
                servers.push(character);
            }
            key.extend(
                HOLES.zip(&servers).find(|(_, known)| **known == character).map(|(hole, _)| char::from(hole)),
            );
        } else {
            key.push(character);
        }
        before = character;
    }
    let server =
        |character: char| servers.get((character as usize).wrapping_sub(HOLES.start.into())).copied();
    match catalog::find(&key) {
        Some(translation) => {
            translation.chars().map(|character| server(character).unwrap_or(character)).collect()
        }
        None => provided::find(line).unwrap_or_else(|| line.to_owned()),
    }
}

/// Joins items for a sentence: *a, b and c*.
#[must_use]
pub fn list(items: &[impl AsRef<str>]) -> String {
    formats::join(items, translated(", "), |list, item| tr!("{list} and {item}"))
}

/// What stands between two sentences: a space, or nothing in a language whose full stop has room of its own.
#[must_use]
pub fn gap() -> &'static str {
    if tr!("{}.", "").starts_with(is_wide) { "" } else { " " }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn without_a_language_tr_is_format() {
        let (s, term) = ("S1", 4);
        assert_eq!(
            tr!(
                "{s} leads term {term}, \
            \"{s}\"\u{a0}{} and {}",
                1 + 1,
                list(&["a", "b", "c"]),
            ),
            "S1 leads term 4, \"S1\"\u{a0}2 and a, b and c"
        );
        assert_eq!(
            (tag(), gap(), translated("Next"), &*lesson_line("S2 leads")),
            ("en", " ", "Next", "S2 leads")
        );
    }

    #[test]
    fn a_translation_orders_the_holes_and_gets_spaces_only_beside_latin() {
        install_texts(&[
            ("\x10 votes for \x11", "\x11得到\x10 的选票"),
            ("\x10 and \x11", "\x10和\x11"),
            (", ", "、"),
            ("\x10.", "\x10。"),
        ]);
        let votes = |voter, candidate| tr!("{voter} votes for {candidate}");
        assert_eq!(votes("S1", "S2"), "S2 得到 S1 的选票");
        assert_eq!(translated_with("{voter} votes for {candidate}", &[&"S1", &"S2"]), votes("S1", "S2"));
        assert_eq!(votes("它", "（S2）"), "（S2）得到它的选票");
        assert_eq!(in_english(|| list(&["S1", "S2"])), "S1 and S2");
        assert_eq!(list(&["S1", "S2", "S3"]), "S1、S2 和 S3");
        assert_eq!((tag(), gap()), ("zh-Hans", ""));
    }

    #[test]
    fn a_further_piece_of_the_catalog_keeps_the_earlier_ones() {
        install_texts(&[("Next", "下一步")]);
        // The hash of `a`.
        extend("zh-Hans\ne40c292c甲".to_owned());
        assert_eq!(["Next", "a", "b"].map(translated), ["下一步", "甲", "b"]);
    }

    #[test]
    fn a_changed_text_shows_in_english() {
        install_texts(&[("Next", "下一步")]);
        assert_eq!(
            [translated("Next"), translated("Next step"), translated("")],
            ["下一步", "Next step", ""]
        );
    }

    #[test]
    fn a_line_of_a_lesson_is_found_with_any_servers_and_is_no_label() {
        install_texts(&[
            ("#S\x10 asks S\x11, and S\x10 wins", "S\x11 收到请求，S\x10 获胜"),
            ("Back", "上一步"),
        ]);
        assert_eq!(lesson_line("S3 asks S1, and S3 wins"), "S1 收到请求，S3 获胜");
        for own in ["S3 asks S1, and S2 wins", "Back"] {
            assert_eq!(lesson_line(own), own);
        }
    }

    #[test]
    fn a_damaged_catalog_translates_nothing() {
        for catalog in ["", "<!doctype html>\n<p>请登录，然后再试</p>\n\nx"] {
            install(catalog.to_owned());
            assert_eq!((tag(), translated("Next")), ("en", "Next"));
        }
    }
}
