//! The chapters of the course. Each has the lessons of one topic.

use crate::notes::NOTES;
use crate::{BASICS, LESSONS, Lesson, Notes};

/// A chapter of the course.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Chapter {
    /// Its number, from 1.
    pub number: usize,
    /// Its lessons, in the order of learning. There is at least one.
    pub lessons: &'static [Lesson],
}

/// All chapters, in the order of learning.
pub fn chapters() -> impl Iterator<Item = Chapter> {
    let topics = LESSONS.chunk_by(|one, next| one.topic == next.topic);
    (1..).zip(topics).map(|(number, lessons)| Chapter { number, lessons })
}

impl Chapter {
    /// Its title, without the sections of the paper.
    #[must_use]
    pub fn title(self) -> &'static str {
        let topic = self.lessons[0].topic;
        topic.split_once(" (").map_or(topic, |(title, _)| title)
    }

    /// The sections of the paper that it covers, such as `§5.2`, if there are any.
    #[must_use]
    pub fn sections(self) -> Option<&'static str> {
        self.lessons[0].topic.split_once(" (")?.1.strip_suffix(')')
    }

    /// What it is about, in a sentence.
    #[must_use]
    pub fn about(self) -> &'static str {
        self.notes().about
    }

    /// Its opening and its recap.
    #[must_use]
    pub fn notes(self) -> &'static Notes {
        &NOTES[self.number - 1]
    }

    /// Its name in an address. People have linked to *Check yourself* under an earlier title.
    #[must_use]
    pub fn name(self) -> String {
        let title = if self.title() == BASICS { "Raft in ten minutes" } else { self.title() };
        title.to_ascii_lowercase().replace(' ', "-")
    }

    /// Whether it is *The last seat*.
    #[must_use]
    pub fn is_story(self) -> bool {
        self.lessons[0].is_story()
    }

    /// The exercises of *Write Raft* for its rules, in their order.
    #[must_use]
    pub fn exercises(self) -> Vec<usize> {
        let has = |number: &usize| self.lessons.iter().any(|lesson| lesson.exercise() == Some(*number));
        (1..=crate::EXERCISES.len()).filter(has).collect()
    }

    /// The chapter after it.
    #[must_use]
    pub fn next(self) -> Option<Chapter> {
        chapters().nth(self.number)
    }
}

impl Lesson {
    /// The chapter that it belongs to. [`Lesson::OWN`] has none.
    #[must_use]
    pub fn chapter(&self) -> Option<Chapter> {
        chapters().find(|chapter| chapter.lessons[0].topic == self.topic)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_topic_is_one_chapter_with_a_sentence() {
        assert_eq!(chapters().count(), NOTES.len());
        assert!(
            LESSONS
                .iter()
                .all(|lesson| lesson.chapter().is_some_and(|chapter| chapter.lessons.contains(lesson)))
        );
        let timing = chapters().nth(5).unwrap();
        assert_eq!((timing.title(), timing.sections()), ("Crashes and timing", Some("§5.5, §5.6")));
    }
}
