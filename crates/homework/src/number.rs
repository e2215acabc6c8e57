//! The numbers of students.

use std::fmt::{self, Display, Formatter};

use crate::hash::short_hash;

/// A student ID: 1 to 20 letters, digits or hyphens.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Number(String);

/// Whether a cell of a spreadsheet has a number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum NumberMatch {
    No,
    /// The cell may have the number, rounded by the spreadsheet.
    Rounded,
    Yes,
}

impl Number {
    /// The maximum number of characters.
    pub const LONGEST: usize = 20;

    /// Reads a number. None if it has other characters, or too many.
    #[must_use]
    pub fn read(text: &str) -> Option<Number> {
        let is_one = text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
        (is_one && (1..=Number::LONGEST).contains(&text.len())).then(|| Number(text.to_owned()))
    }

    /// Reads a number or a user name as people type it: with spaces around it, with `.`, `_` or `@`, in full width, and of any length.
    #[must_use]
    pub fn typed(text: &str) -> Option<Number> {
        let text = &narrow(text.trim());
        let is_one = text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._@".contains(&byte));
        Number::of_name(text).filter(|_| is_one)
    }

    /// The number for a user name. A long one ends with a digest, so that names which differ only at the end stay apart.
    fn of_name(name: &str) -> Option<Number> {
        let is_other = |c: char| !c.is_ascii_alphanumeric() && c != '-';
        let chars: Vec<char> = name.chars().collect();
        let runs = chars.chunk_by(|one, next| is_other(*one) && is_other(*next));
        let text: String = runs.map(|run| if is_other(run[0]) { '-' } else { run[0] }).collect();
        if text.len() <= Number::LONGEST {
            return Number::read(&text);
        }
        let text = text.to_ascii_lowercase();
        Number::read(&format!("{}-{:08x}", &text[..11], short_hash(&text)))
    }

    /// Whether a cell of a spreadsheet has this number, alone or as a word. Spreadsheets drop zeros at the start, and write
    /// long numbers as `1.2345E+04`. Learning platforms add a domain to it, or replace its other characters by hyphens.
    #[must_use]
    pub fn is_in(&self, cell: &str) -> bool {
        self.fit(cell) == NumberMatch::Yes
    }

    pub(crate) fn fit(&self, cell: &str) -> NumberMatch {
        let own = self.spellings();
        if spellings_in(cell).iter().any(|spelling| own.contains(spelling)) {
            return NumberMatch::Yes;
        }
        let is_rounded = value(&self.0).is_some_and(|(own, _)| {
            let cell = narrow(cell);
            let mut shown = words(&cell).filter_map(value);
            shown.any(|(shown, exact)| own.len() == shown.len() && own.starts_with(&shown[..exact]))
        });
        if is_rounded { NumberMatch::Rounded } else { NumberMatch::No }
    }

    /// A cell has this number if it has one of these.
    pub(crate) fn spellings(&self) -> Vec<Spelling> {
        let all = [Spelling::Normalized(normalized(&self.0)), Spelling::Name(self.0.clone())];
        all.into_iter().chain(value(&self.0).map(|(digits, _)| Spelling::Value(digits))).collect()
    }
}

/// A form in which a number and a word of a cell are compared.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Spelling {
    Normalized(String),
    Name(String),
    Value(String),
}

/// All spellings of the words of a cell.
pub(crate) fn spellings_in(cell: &str) -> Vec<Spelling> {
    let mut all = Vec::new();
    // A learning platform may have replaced a wide letter by a hyphen, so the cell also counts as it is.
    let narrowed = Some(narrow(cell)).filter(|narrowed| narrowed != cell);
    for word in words(cell).chain(narrowed.iter().flat_map(|cell| words(cell))) {
        for name in [word, word.split('@').next().unwrap_or_default()] {
            all.extend((!name.is_empty()).then(|| Spelling::Normalized(normalized(name))));
            all.extend(Number::of_name(name).map(|number| Spelling::Name(number.0)));
        }
        all.extend(value(word).map(|(digits, _)| Spelling::Value(digits)));
    }
    all
}

/// A text with ASCII for the full-width signs of a Chinese or Japanese keyboard.
fn narrow(text: &str) -> String {
    let narrow = |sign| match sign {
        '！'..='～' => char::from(b'!' + (u32::from(sign) - u32::from('！')) as u8),
        // The key for a hyphen types these.
        '−' | 'ー' => '-',
        _ => sign,
    };
    text.chars().map(narrow).collect()
}

/// A cell as a whole, and its words. But `12 345` is one number.
fn words(cell: &str) -> impl Iterator<Item = &str> {
    let has_words = value(cell).is_none();
    [cell]
        .into_iter()
        .chain(cell.split(move |c: char| has_words && (c.is_whitespace() || "()<>[],;".contains(c))))
}

/// Whether a cell seems to have the number of a student, and not a name or the title of a column.
pub(crate) fn is_number(cell: &str) -> bool {
    narrow(cell).bytes().any(|byte| byte.is_ascii_digit()) && !cell.contains(char::is_whitespace)
}

/// The form in which numbers are compared: as the setting `for` takes them, without capitals and zeros at the start.
fn normalized(text: &str) -> String {
    let mut normalized = String::new();
    for c in text.chars() {
        if c.is_ascii_alphanumeric() {
            normalized.push(c.to_ascii_lowercase());
        } else if !normalized.is_empty() && !normalized.ends_with('-') {
            normalized.push('-');
        }
    }
    normalized.truncate(Number::LONGEST);
    normalized.trim_start_matches('0').trim_end_matches('-').to_owned()
}

/// The whole number that a spreadsheet shows as `12345.0`, `12,345` or `1.2345E+04`, and how many of its digits can't be
/// rounded.
fn value(text: &str) -> Option<(String, usize)> {
    let (text, exponent) = match text.split_once(['e', 'E']) {
        Some((text, exponent)) => (text, Some(exponent.parse::<usize>().ok()?)),
        None => (text, None),
    };
    let whole = text.trim_end_matches('0');
    let has_decimals = exponent.is_none() && text.len() < whole.len() + 3 && whole.ends_with(['.', ',']);
    let mut digits = String::new();
    for c in if has_decimals { whole } else { text }.chars() {
        match c {
            '0' if digits.is_empty() => {}
            '0'..='9' => digits.push(c),
            '-' | '/' | ':' | 'A'..='Z' | 'a'..='z' => return None,
            _ => {}
        }
    }
    // Spreadsheets keep 15 digits.
    let mut exact_digits = digits.len().min(15);
    if let Some(exponent) = exponent {
        digits.truncate(digits.trim_end_matches('0').len());
        exact_digits = digits.len().checked_sub(1)?;
        while digits.len() <= exponent.min(Number::LONGEST) {
            digits.push('0');
        }
    }
    (!digits.is_empty()).then_some((digits, exact_digits))
}

impl Display for Number {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typed_numbers_keep_their_variant_and_long_names_stay_apart() {
        let typed = |text| Number::typed(text).map(|number| number.to_string());
        assert_eq!(typed(" S--0042\u{a0}").as_deref(), Some("S--0042"));
        assert_eq!(typed("ada@example.org").as_deref(), Some("ada-example-org"));
        assert_eq!(typed("ｓー４７１１\u{3000}").as_deref(), Some("s-4711"));
        assert_eq!((typed("Ada L"), typed(" ")), (None, None));
        let [one, other] = ["maximiliane.mustermann.1", "maximiliane.mustermann.2"];
        let number = Number::typed(one).unwrap();
        // Codes contain it, so it must never change.
        assert_eq!(number.to_string(), "maximiliane-872d14e4");
        assert!(number.is_in(&format!("{}@uni.example", one.to_uppercase())) && !number.is_in(other));
        // Earlier versions cut such names.
        assert!(Number::read("maximiliane-musterma").unwrap().is_in(one));
    }

    #[test]
    fn a_number_has_up_to_20_letters_digits_or_hyphens() {
        for text in ["4711", "s-0042", "a", "12345678901234567890"] {
            assert_eq!(Number::read(text).expect(text).to_string(), text);
        }
        for text in ["", "4711 ", "a.b", "a_b", "é", "123456789012345678901"] {
            assert_eq!(Number::read(text), None, "{text}");
        }
    }

    #[test]
    fn a_spreadsheet_may_drop_zeros_and_change_capitals() {
        let number = Number::read("0042a").unwrap();
        assert!(number.is_in("42A") && number.is_in(" 0042a") && !number.is_in("420a"));
    }

    /// What spreadsheets and platforms make of a number.
    fn spellings(number: &str) -> Vec<String> {
        let digits = number.trim_start_matches('0');
        let mut all = vec![
            format!("=\"{number}\""),
            format!("'{number}"),
            number.chars().filter_map(|sign| char::from_u32(u32::from(sign) + 0xfee0)).collect(),
            format!("\u{feff}{number}\u{a0}"),
            format!("{number}@uni.example"),
            format!("Ada Lovelace <{number}@uni.example>"),
            format!("Lovelace, Ada ({number})"),
        ];
        if digits.bytes().all(|byte| byte.is_ascii_digit()) {
            let (first, rest) = digits.split_at(1);
            let exponent = rest.len();
            let grouped = |separator: &str| {
                let groups: Vec<&str> =
                    digits.as_bytes().rchunks(3).rev().map(|group| str::from_utf8(group).unwrap()).collect();
                groups.join(separator)
            };
            all.extend([".0", ",00"].map(|decimals| format!("{digits}{decimals}")));
            all.extend([",", ".", "'", "’", " ", "\u{a0}", "\u{202f}"].map(grouped));
            all.extend([format!("{}.00", grouped(",")), format!("{first}.{rest}E+{exponent:02}")]);
            all.extend([format!("{first},{rest}e{exponent}"), format!("{first}.{rest}0E{exponent}")]);
        }
        all
    }

    #[test]
    fn a_number_is_found_in_every_spelling_and_no_other_number_is() {
        let numbers =
            ["4711", "0012345", "99887", "1234567", "100000", "345", "s1234567", "B-0042", "123456789012"];
        for number in numbers {
            for other in numbers {
                let other_number = Number::read(other).unwrap();
                for cell in spellings(number) {
                    assert_eq!(other_number.is_in(&cell), number == other, "{other} in {cell}");
                }
            }
        }
    }

    #[test]
    fn a_rounded_number_may_be_that_of_the_student() {
        let fit = |number: &str, cell| Number::read(number).unwrap().fit(cell);
        assert_eq!(fit("123456789012", "1.23457E+11"), NumberMatch::Rounded);
        assert_eq!(fit("12345678901234567890", "12345678901234500000"), NumberMatch::Rounded);
        assert_eq!(fit("129999", "1.3E+05"), NumberMatch::Rounded);
        for (number, cell) in [("987654321012", "1.23457E+11"), ("12345", "1.23457E+11"), ("12346", "12345")]
        {
            assert_eq!(fit(number, cell), NumberMatch::No, "{number} in {cell}");
        }
    }

    #[test]
    fn a_learning_platform_replaces_other_characters() {
        let number = Number::read("ada-lovelace-example").unwrap();
        assert!(number.is_in("ada.lovelace@example.org") && !number.is_in("ada.byron@example.org"));
    }

    #[test]
    fn names_titles_and_times_are_no_numbers() {
        for cell in ["", "Ada Lovelace", "Number", "Homework 3", "2026-01-09 10:15", "I forgot it"] {
            assert!(!is_number(cell), "{cell}");
        }
        for cell in ["4711", "４７１１", "s-0042", "1.2345E+04", "4711@uni.example", "12,345"] {
            assert!(is_number(cell), "{cell}");
        }
    }
}
