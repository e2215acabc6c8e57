//! The test scenarios that the visitor has written in *Catch the bug*. They are stored in the visitor's browser, together with the finished
//! lessons.

use std::rc::Rc;

/// The prefix of a line that stores one of the visitor's test scenarios.
pub(super) const PREFIX: &str = "catch ";

/// The test scenarios that the visitor has written for each level of *Catch the bug*. A level can have several tests if they come from
/// different browsers or tabs. The last test of a level is its current one. That is compatible with older versions of the playground, which
/// keep only the last test.
#[derive(Clone, Default)]
pub struct TestRecord(Vec<WrittenTest>);

#[derive(Clone)]
struct WrittenTest {
    name: String,
    /// The most stars that any test for this level has earned; 0 until a test has caught the level's deliberate bug.
    stars: u8,
    text: Rc<str>,
}

impl TestRecord {
    /// The name of the *Catch the bug* level in which the visitor's test has to catch all the deliberate bugs.
    pub const ALL: &str = "all";

    /// The stars earned for a level; 0 if the level isn't solved.
    pub fn stars(&self, name: &str) -> u8 {
        self.find(name).map_or(0, |test| test.stars)
    }

    /// The text of the visitor's current test scenario for a level.
    pub fn text(&self, name: &str) -> Option<Rc<str>> {
        self.find(name).map(|test| Rc::clone(&test.text))
    }

    fn find(&self, name: &str) -> Option<&WrittenTest> {
        self.0.iter().rfind(|test| test.name == name)
    }

    /// Whether the visitor has more than one test scenario stored for the level `name`.
    pub fn has_others(&self, name: &str) -> bool {
        1 < self.0.iter().filter(|test| test.name == name).count()
    }

    /// Makes another of a level's tests the current one. Repeated calls cycle through all of them.
    pub fn take_other(&mut self, name: &str) {
        if let Some(first) = self.0.iter().find(|test| test.name == name).cloned() {
            self.push(name, 0, &first.text);
        }
    }

    /// Replaces the text of a level's current test, and keeps the level's best number of stars.
    pub fn keep(&mut self, name: &str, stars: u8, text: &str) {
        let stars = stars.max(self.stars(name));
        if let Some(current) = self.0.iter().rposition(|test| test.name == name) {
            self.0.remove(current);
        }
        self.push(name, stars, text);
    }

    /// Makes `text` the current test of a level, and keeps the level's other tests.
    fn push(&mut self, name: &str, stars: u8, text: &str) {
        let stars = stars.max(self.stars(name));
        self.0.retain(|test| test.name != name || *test.text != *text);
        self.0.iter_mut().filter(|test| test.name == name).for_each(|test| test.stars = stars);
        self.0.push(WrittenTest { name: name.to_owned(), stars, text: text.into() });
    }

    /// Serializes the visitor's test scenarios for the browser's storage, one per line.
    pub(super) fn lines(&self) -> String {
        let line = |WrittenTest { name, stars, text }: &WrittenTest| {
            let text = text.replace('\\', "\\\\").replace('\n', "\\n");
            format!("{PREFIX}{name} {stars} {text}\n")
        };
        self.0.iter().map(line).collect()
    }

    /// Adds the test from a line of the stored progress. Lines that aren't tests are ignored.
    pub(super) fn add(&mut self, line: &str) {
        let mut words = line.strip_prefix(PREFIX).into_iter().flat_map(|rest| rest.splitn(3, ' '));
        let (Some(name), Some(stars), Some(text)) = (words.next(), words.next(), words.next()) else {
            return;
        };
        let (mut unescaped, mut is_escaped) = (String::new(), false);
        for character in text.chars() {
            match character {
                'n' if is_escaped => unescaped.push('\n'),
                '\\' if !is_escaped => {
                    is_escaped = true;
                    continue;
                }
                character => unescaped.push(character),
            }
            is_escaped = false;
        }
        self.push(name, stars.parse().unwrap_or_default(), &unescaped);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_are_restored_whole_and_the_most_stars_stay() {
        let mut first = TestRecord::default();
        first.keep("vote-twice", 3, "servers 3\nsay a \\n b\\\n");
        first.keep("vote-twice", 1, "servers 3\nsay a \\n b\\\n\n");
        first.keep(TestRecord::ALL, 0, "");
        let mut second = TestRecord::default();
        first.lines().lines().for_each(|line| second.add(line));
        second.add("done basics-1-crash");
        assert_eq!(second.lines(), first.lines());
        assert_eq!((second.stars("vote-twice"), second.stars("all")), (3, 0));
        assert_eq!(second.text("vote-twice").as_deref(), Some("servers 3\nsay a \\n b\\\n\n"));
    }

    #[test]
    fn typing_replaces_only_the_current_text_and_each_other_one_comes_up_in_turn() {
        let mut tests = TestRecord::default();
        ["catch all 0 a", "catch all 0 b", "catch all 0 c"].into_iter().for_each(|line| tests.add(line));
        tests.keep("all", 0, "typed");
        for text in ["a", "b", "typed"] {
            tests.take_other("all");
            assert_eq!(tests.text("all").as_deref(), Some(text));
        }
    }
}
