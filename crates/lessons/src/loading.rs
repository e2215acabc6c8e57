//! Lessons in a program that downloads their texts one at a time.

use std::sync::OnceLock;

use crate::{LESSONS, Lesson};

/// The texts that were provided, in the order of [`LESSONS`].
static LOADED: [OnceLock<&str>; LESSONS.len()] = [const { OnceLock::new() }; LESSONS.len()];

impl Lesson {
    /// Its text. With the feature `split`, it is `None` until it was provided.
    #[must_use]
    pub fn loaded_text(&self) -> Option<&'static str> {
        if cfg!(feature = "split") { LOADED[self.index()?].get().copied() } else { Some(self.text()) }
    }

    /// Caches a downloaded text for [`Lesson::loaded_text`]. False if it is not the text of this lesson.
    pub fn provide(&self, text: String) -> bool {
        let index = self.index().filter(|_| crate::hash(&text) == self.hash);
        index.map(|index| LOADED[index].get_or_init(|| text.leak())).is_some()
    }

    /// Provides the texts of all lessons, from the program itself.
    pub fn provide_all() {
        for (lesson, loaded) in LESSONS.iter().zip(&LOADED) {
            loaded.get_or_init(|| lesson.text());
        }
    }
}

/// Copies the lines `title` and `flaw` of a text, and the first word of each question, as far as `out` has room. Returns the
/// length of all of it.
#[cfg(any(test, feature = "split"))]
pub(crate) const fn outline(text: &str, out: &mut [u8]) -> usize {
    let (mut rest, mut length) = (text.as_bytes(), 0);
    while !rest.is_empty() {
        let mut end = 0;
        while end < rest.len() && rest[end] != b'\n' {
            end += 1;
        }
        let kept = match rest {
            [b't', b'i', b't', b'l', b'e', b' ', ..] | [b'f', b'l', b'a', b'w', b' ', ..] => end,
            [b'a', b's', b'k', b' ', ..] => 4,
            _ => 0,
        };
        let mut at = 0;
        while 0 < kept && at <= kept {
            if length < out.len() {
                out[length] = if at < kept { rest[at] } else { b'\n' };
            }
            (at, length) = (at + 1, length + 1);
        }
        rest = rest.split_at(if end < rest.len() { end + 1 } else { end }).1;
    }
    length
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lesson_knows_its_title_its_flaws_and_its_questions_without_its_text() {
        for lesson in LESSONS {
            let mut bytes = vec![0; outline(lesson.text(), &mut [])];
            outline(lesson.text(), &mut bytes);
            let short = Lesson { outline: String::from_utf8(bytes).unwrap().leak(), ..*lesson };
            let known = |lesson: &Lesson| (lesson.title(), lesson.flaw(), lesson.questions());
            assert_eq!(known(&short), known(lesson));
            assert!(short.outline.len() < 200, "{}", short.outline);
        }
    }

    #[test]
    fn only_its_own_text_can_be_provided_for_a_lesson() {
        let [one, other, ..] = LESSONS else { panic!("there are lessons") };
        assert!(!one.provide(other.text().to_owned()) && !one.provide("<h1>Sign in</h1>".to_owned()));
        assert!(one.provide(one.text().to_owned()));
    }
}
