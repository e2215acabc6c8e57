//! Measures and spaces a text that may have Han characters. A lecturer's scenario can have them in any language of the page.

/// Whether a character is as wide as two letters, and needs no spaces around its words.
#[must_use]
pub fn is_wide(character: char) -> bool {
    matches!(character, '\u{2e80}'..='\u{9fff}' | '\u{ff01}'..='\u{ff60}')
}

fn is_han(character: char) -> bool {
    matches!(character, '\u{3400}'..='\u{9fff}')
}

/// The width of a text in letters.
#[must_use]
pub fn width(text: &str) -> usize {
    text.chars().map(|character| 1 + usize::from(is_wide(character))).sum()
}

/// How many words a text has for a reader. Three Han characters take as long as two English words.
#[must_use]
pub fn words(text: &str) -> usize {
    let others = text.split(|c: char| c.is_whitespace() || is_wide(c)).filter(|word| !word.is_empty());
    others.count() + (2 * text.chars().filter(|c| is_han(*c)).count()).div_ceil(3)
}

/// A text with a space between Han and Latin, and none between Han or beside full-width signs. A translator can't know what
/// a hole begins or ends with.
pub(crate) fn spaced(text: &str) -> String {
    let (mut spaced, mut before, mut has_space) = (String::new(), '\n', false);
    for next in text.chars() {
        if next == ' ' {
            has_space = true;
            continue;
        }
        let is_sign = |c| is_wide(c) && !is_han(c);
        let is_mixed = |han, other: char| is_han(han) && other.is_ascii_alphanumeric();
        let is_close = is_sign(before) || is_sign(next) || is_han(before) && is_han(next);
        if has_space && !is_close || is_mixed(before, next) || is_mixed(next, before) {
            spaced.push(' ');
        }
        spaced.push(next);
        (before, has_space) = (next, false);
    }
    if has_space { spaced + " " } else { spaced }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn han_characters_are_twice_as_wide_and_are_read_without_spaces() {
        assert_eq!(["set x to 7", "把 x 设为 7", "é，"].map(width), [10, 11, 3]);
        assert_eq!(
            ["S1 is the leader.", "S1 是领导者。", "", "领导者崩溃了，谁来接替？"].map(words),
            [4, 4, 0, 7]
        );
    }
}
