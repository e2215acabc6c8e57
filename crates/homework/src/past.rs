//! The texts that lessons had before.

/// Earlier texts of lessons. Codes from before a change to a lesson's [`identity`](crate::identity()) are checked
/// against the text that they were made with.
#[derive(Clone, Copy, Default, Debug)]
pub struct Past<'a>(&'a str);

/// Begins the line with the name of a lesson.
const HEADER_PREFIX: &str = "=== ";

impl<'a> Past<'a> {
    /// Reads a list in which each text follows a line `=== NAME`. The lecturer's own scenarios have the name `own`.
    #[must_use]
    pub fn new(list: &'a str) -> Past<'a> {
        Past(list)
    }

    /// All earlier texts of a lesson.
    pub(crate) fn texts(self, name: &str) -> impl Iterator<Item = &'a str> {
        let mut rest = Some(self.0);
        std::iter::from_fn(move || {
            loop {
                let (head, text) = rest?.strip_prefix(HEADER_PREFIX)?.split_once('\n')?;
                let end = text.find(&format!("\n{HEADER_PREFIX}")).map(|end| end + 1);
                rest = end.map(|end| &text[end..]);
                if head.trim_end() == name {
                    return Some(&text[..end.unwrap_or(text.len())]);
                }
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::Past;

    #[test]
    fn a_lesson_can_have_several_earlier_texts() {
        let past = Past::new("=== a\ntitle A\nsay 1 === 1\n=== b\ntitle B\n=== a\ntitle The first A\n");
        assert_eq!(past.texts("b").collect::<Vec<_>>(), ["title B\n"]);
        assert_eq!(past.texts("a").count(), 2);
        assert_eq!(past.texts("c").count(), 0);
    }

    #[test]
    fn released_codes_are_valid_if_the_earlier_texts_have_windows_line_ends() {
        let list = include_str!("../past-lessons.txt").replace('\n', "\r\n");
        for code in include_str!("../../../tests/released/codes.txt").lines() {
            assert!(crate::check_with(&code.parse().expect(code), Past::new(&list)).expect(code).is_solved);
        }
    }
}
