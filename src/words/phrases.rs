//! Finds phrases that must not be split across lines, such as *term 1*, *x = 3* and *150 ms*.

use language::is_wide;

/// The units that follow a number.
const UNITS: [&str; 4] = ["ms", "s", "毫秒", "秒"];

/// Splits a text into parts, each with a flag that says whether the part must stay on one line.
pub(super) fn split(text: &str) -> Vec<(&str, bool)> {
    let mut parts = Vec::new();
    // The byte range of the latest phrase. The next phrase may overlap and extend it, as in *after 150 ms*.
    let (mut start, mut end) = (0, 0);
    for (space, _) in text.match_indices(' ') {
        let before = &text[space - word_length(text[..space].chars().rev())..space];
        let after = &text[space + 1..][..word_length(text[space + 1..].chars())];
        let is_number = |word: &str| word.starts_with(|first: char| first.is_ascii_digit());
        let is_numbered = before.ends_with(char::is_alphabetic) && is_number(after);
        let has_unit = is_number(before) && UNITS.contains(&after);
        if !(is_numbered || has_unit || before == "=" || after == "=") {
            continue;
        }
        let next = space - before.len();
        if end <= next {
            parts.extend([(&text[start..end], true), (&text[end..next], false)]);
            start = next;
        }
        end = space + 1 + after.len();
    }
    parts.extend([(&text[start..end], true), (&text[end..], false)]);
    parts.retain(|(part, _)| !part.is_empty());
    parts
}

/// The length in bytes of the first word in `characters`. Chinese has no spaces between words, so this assumes the most
/// common word length, two characters.
fn word_length(characters: impl Iterator<Item = char> + Clone) -> usize {
    let is_latin = |next: &char| next.is_ascii_alphanumeric() || matches!(next, '-' | '=');
    let latin = characters.clone().take_while(is_latin).count();
    let chinese = characters.take(2).take_while(|next| is_wide(*next) && next.is_alphabetic());
    if latin == 0 { chinese.map(char::len_utf8).sum() } else { latin }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, expected: &[&str]) {
        let parts = split(text);
        assert_eq!(parts.iter().map(|(part, _)| *part).collect::<String>(), text);
        let phrases: Vec<&str> =
            parts.into_iter().filter_map(|(part, is_it)| is_it.then_some(part)).collect();
        assert_eq!(phrases, expected);
    }

    #[test]
    fn a_number_stays_with_its_name_and_its_unit() {
        check("S1 leads term 1, and has entry 2 of Figure 8.", &["term 1", "entry 2", "Figure 8"]);
        check("Then x = 3 is lost after 150 ms, and 2 servers stop.", &["x = 3", "after 150 ms", "and 2"]);
        check("150 ms", &["150 ms"]);
        check("S1 是任期 1 的领导者，等了 150 毫秒。", &["任期 1", "等了 150 毫秒"]);
    }

    #[test]
    fn other_texts_have_no_phrase() {
        for text in ["", " ", "S1 and S2 vote.", "Größe  ✓ “log” "] {
            check(text, &[]);
        }
    }
}
