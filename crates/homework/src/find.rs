//! Finds completion codes in what students hand in.

use crate::code::with_checksum;
use crate::{Code, Problem};

const CHECKSUM_DIGITS: usize = 8;

/// All completion codes in a text, in their order: joined with `+`, in a sentence, or broken by an e-mail.
///
/// The checksum tells where a code ends. So invisible characters and the `>` of a quoted e-mail do no harm, and other
/// capitals don't either.
#[must_use]
pub fn codes_in(text: &str) -> Vec<Result<Code, Problem>> {
    let text: String = without_markup(text).chars().filter_map(typed).collect();
    let (mut rest, mut codes) = (text.as_bytes(), Vec::new());
    while let Some(start) = start(rest) {
        rest = &rest[start..];
        // A damaged code has no other end than the next one.
        let next = self::start(&rest[1..]).map_or(rest.len(), |next| next + 1);
        let (code, end) = read(&rest[..next]);
        codes.push(code);
        rest = &rest[end..];
    }
    codes
}

/// A text without what web pages put into long words, and with the `+` and the spaces that addresses write differently.
fn without_markup(text: &str) -> String {
    const WORD_BREAKS: [&str; 9] =
        ["<wbr>", "<wbr/>", "<wbr />", "<br>", "<br/>", "<br />", "&lt;wbr&gt;", "&shy;", "&#8203;"];
    const SPACES: [&str; 5] = ["%2b", "%20", "%0a", "%0d", "&nbsp;"];
    let without = |text: String, part: &str, new| text.replace(part, new).replace(&part.to_uppercase(), new);
    let text = WORD_BREAKS.iter().fold(text.to_owned(), |text, part| without(text, part, ""));
    SPACES.iter().fold(text, |text, part| without(text, part, " "))
}

/// The character that was typed, if there was one: word processors replace hyphens, and add invisible characters.
fn typed(c: char) -> Option<char> {
    match c {
        '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}' => None,
        '\u{2010}'..='\u{2014}' | '\u{2212}' => Some('-'),
        c => Some(c),
    }
}

/// Where the first code starts. A file such as `draft1.pdf` is none.
pub(crate) fn start(text: &[u8]) -> Option<usize> {
    (0..text.len()).find(|&at| (at == 0 || !text[at - 1].is_ascii_alphabetic()) && is_start(&text[at..]))
}

/// Whether a text starts with `raft`, a number and a dot.
fn is_start(text: &[u8]) -> bool {
    // An e-mail may break it anywhere.
    let mut bytes = text.iter().filter(|byte| !byte.is_ascii_whitespace());
    !text[0].is_ascii_whitespace()
        && b"raft".iter().all(|byte| bytes.next().is_some_and(|other| other.eq_ignore_ascii_case(byte)))
        && bytes.next().is_some_and(u8::is_ascii_digit)
        && bytes.find(|byte| !byte.is_ascii_digit()) == Some(&b'.')
}

/// The code at the start of a text, and where it ends.
fn read(text: &[u8]) -> (Result<Code, Problem>, usize) {
    /// Each part that looks like a checksum costs a pass over the code. Far fewer do in a real one.
    const MAX_CHECKSUMS: usize = 32;
    let (mut code, mut part, mut tries) = (String::new(), 0, 0);
    for (at, byte) in
        text.iter().enumerate().filter(|(_, byte)| byte.is_ascii_alphanumeric() || b"-_.".contains(byte))
    {
        code.push(char::from(*byte));
        part = if *byte == b'.' { code.len() } else { part };
        if code.len() - part == CHECKSUM_DIGITS
            && code[part..].bytes().all(|byte| byte.is_ascii_hexdigit())
            && tries < MAX_CHECKSUMS
        {
            tries += 1;
            if let Some(code) = restore_case(&code) {
                return (code.parse(), at + 1);
            }
        }
    }
    (Err(Problem::Damaged), text.len())
}

/// The code as the page has made it, if the checksum is right with some capitals.
fn restore_case(code: &str) -> Option<String> {
    let (code, sum) = code.rsplit_once('.')?;
    let numbers: [fn(&str) -> String; 3] = [str::to_owned, str::to_ascii_lowercase, str::to_ascii_uppercase];
    let others = numbers.into_iter().map(|number| with_capitals(code, number));
    let mut all = [code.to_owned()].into_iter().chain(others).map(with_checksum);
    all.find(|with_checksum| {
        with_checksum.rsplit_once('.').is_some_and(|(_, right)| right.eq_ignore_ascii_case(sum))
    })
}

/// A code without its checksum, with capitals where the page writes them: in `S1`, `C1` and the answer `A`.
fn with_capitals(code: &str, number: fn(&str) -> String) -> String {
    let part = |(index, part): (usize, &str)| {
        if index == 2 {
            return number(part);
        }
        let mut part = part.to_ascii_lowercase().into_bytes();
        for at in 0..part.len() {
            let is_server = b"sc".contains(&part[at])
                && (at == 0 || part[at - 1] == b'_')
                && part.get(at + 1).is_some_and(u8::is_ascii_digit);
            if 3 < index && (is_server || part.len() == 1) {
                part[at].make_ascii_uppercase();
            }
        }
        String::from_utf8(part).unwrap_or_default()
    };
    code.split('.').enumerate().map(part).collect::<Vec<_>>().join(".")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Codes of all kinds of lessons, as earlier versions have made them.
    fn released() -> impl Iterator<Item = (&'static str, Code)> {
        let codes = include_str!("../../../tests/released/codes.txt").lines();
        codes.map(|text| (text, text.parse().expect(text)))
    }

    fn found(text: &str) -> Vec<Code> {
        let found = codes_in(text).into_iter();
        found.map(|code| code.unwrap_or_else(|problem| panic!("{text}: {problem}"))).collect()
    }

    #[test]
    fn every_code_is_found_however_it_was_pasted() {
        for (text, code) in released() {
            let (one, other) = text.split_at(text.len() / 2);
            for pasted in [
                text.to_uppercase(),
                text.replacen('r', "R", 1),
                format!("My code: {text}."),
                format!("<{text}>, and thank you. draft1.pdf"),
                format!("\u{feff}{one}\u{200b}{other}\u{a0}"),
                format!("> {one}\r\n> {other}\r\n"),
                text.replacen('-', "\u{2011}", 1),
                format!("<p>{one}<wbr>{other}</p>").replacen('f', "<WBR />f", 1),
            ] {
                assert_eq!(found(&pasted), std::slice::from_ref(&code), "{pasted}");
            }
        }
    }

    #[test]
    fn all_codes_of_a_homework_are_found_in_one_text() {
        let codes: Vec<Code> = released().map(|(_, code)| code).collect();
        for separator in ["+", " + ", "%2B", "%2b", "%20", "", "\n", ", ", "; and "] {
            let texts: Vec<&str> = released().map(|(text, _)| text).collect();
            assert_eq!(found(&texts.join(separator)), codes, "{separator:?}");
        }
    }

    #[test]
    fn a_damaged_code_does_not_hide_its_neighbours() {
        for (text, code) in released() {
            let damaged = &text[..text.len() - 1];
            let all = codes_in(&format!("{text}+{damaged}+{text}"));
            assert_eq!(all, [Ok(code.clone()), Err(Problem::Damaged), Ok(code)], "{text}");
        }
    }

    #[test]
    fn other_texts_have_no_codes() {
        for text in
            ["", "4711", "raft", "raft1", "I forgot it", "draft1.pdf", "aircraft2.", "Raft in ten minutes"]
        {
            assert_eq!(codes_in(text), [], "{text}");
        }
    }
}
