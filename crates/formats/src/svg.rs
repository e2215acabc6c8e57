//! Text in SVG files.

/// Escapes text for an element or a quoted attribute. XML forbids most control characters, so they become spaces.
#[must_use]
pub fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;").replace(char::is_control, " ")
}

/// Wraps text into lines of at most `columns` characters, because SVG doesn't. A longer word gets a line of its own.
#[must_use]
pub fn wrap(text: &str, columns: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_ascii_whitespace() {
        match lines.last_mut().filter(|line| line.chars().count() + word.chars().count() < columns) {
            Some(line) => line.extend([" ", word]),
            None => lines.push(word.to_owned()),
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escaped_text_can_end_neither_an_element_nor_an_attribute() {
        assert_eq!(escape("a&b</text>\"\x07"), "a&amp;b&lt;/text>&quot; ");
    }

    #[test]
    fn lines_break_at_spaces_but_not_at_no_break_spaces() {
        assert_eq!(wrap("ää ää 5\u{a0}% unbreakable a", 5), ["ää ää", "5\u{a0}%", "unbreakable", "a"]);
    }
}
