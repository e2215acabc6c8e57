//! The paths through the course, and the stops along them.

use crate::{Chapter, LESSONS, Lesson, chapters};

/// A way through the course. Each has all the stops of the shorter ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Debug)]
pub enum Path {
    /// Only *The last seat*.
    Story,
    /// The story, the key lessons, and the paper.
    Short,
    /// The story, the core lessons with their recaps, the last challenge, and the paper.
    #[default]
    Core,
}

/// A lesson or a page of the course.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stop {
    /// The problem that a chapter solves.
    Opening(Chapter),
    /// A lesson.
    Lesson(&'static Lesson),
    /// The rules of a chapter.
    Recap(Chapter),
    /// The introduction to the paper and its Figure 2.
    Paper,
    /// What the reader can do now.
    End,
}

impl Chapter {
    /// Its main lessons, and then the optional ones. The main lessons are those on [`Path::Core`], but at least the first three.
    #[must_use]
    pub fn main_and_optional(self) -> (&'static [Lesson], &'static [Lesson]) {
        const MIN_MAIN: usize = 3;
        self.lessons.split_at(Path::Core.among(self.lessons).count().max(MIN_MAIN).min(self.lessons.len()))
    }
}

/// What [`Path::Short`] adds to the story.
const KEY: [&str; 5] =
    ["election-you-terms", "log-you-sell", "log-turned-away", "log-you-append", "safety-lost-ticket"];

/// What [`Path::Core`] adds to those.
const CORE: [&str; 16] = [
    "election-silence",
    "election-tie",
    "safety-you-vote",
    "safety-overlap",
    "safety-you-vote-longer",
    "safety-four-copies",
    "safety-you-commit",
    "disk-two-leaders",
    "disk-you-save",
    "disk-old-leader",
    "client-charged-twice",
    "read-you-answer",
    "read-new-leader",
    "snapshot-you-delete",
    "membership-shop-grows",
    "last-challenge",
];

/// The other lessons that teach what one of those does.
const REPEATS: [&str; 29] = [
    "election-vote-again",
    "election-equal-timeouts",
    "log-replication",
    "log-heartbeat-check",
    "log-skipped-check",
    "election-missing-entry",
    "election-equal-logs",
    "safety-majorities-overlap",
    "election-later-term",
    "bug-longer-log-wins",
    "log-figure-8",
    "task-figure-8",
    "log-three-of-five",
    "log-figure-8-rule-off",
    "safety-own-term",
    "bug-your-turn",
    "disk-early-acknowledgement",
    "client-retry",
    "client-retry-session",
    "client-retry-flaw",
    "read-index",
    "read-stale",
    "task-stale-read",
    "read-after-election",
    "bug-read-too-early",
    "snapshot-lagging-server",
    "task-snapshot",
    "membership-single-step",
    "membership-two-majorities",
];

impl Lesson {
    /// Whether it teaches only what a lesson of [`Path::Core`] does.
    #[must_use]
    pub fn repeats_path(&self) -> bool {
        REPEATS.contains(&self.name)
    }
}

impl Path {
    /// All paths, the shortest first.
    pub const ALL: [Path; 3] = [Path::Story, Path::Short, Path::Core];

    /// The minutes in its name. A test holds [`Path::effort`] within a tenth of them.
    #[must_use]
    pub fn minutes(self) -> usize {
        [10, 30, 90][self as usize]
    }

    /// Whether it passes a stop.
    #[must_use]
    pub fn has(self, stop: Stop) -> bool {
        match stop {
            Stop::Lesson(lesson) => {
                lesson.is_story()
                    || Path::Short <= self && KEY.contains(&lesson.name)
                    || self == Path::Core && CORE.contains(&lesson.name)
            }
            // Each lesson on a path sets its own scene, and two pages in a row would lose the reader.
            Stop::Opening(_) => false,
            // The other recaps have rules that the short path skips.
            Stop::Recap(chapter) => {
                chapter.is_story() || self == Path::Core && self.among(chapter.lessons).next().is_some()
            }
            Stop::Paper => Path::Short <= self,
            Stop::End => true,
        }
    }

    /// Those of these lessons that it passes.
    pub fn among(self, lessons: &'static [Lesson]) -> impl Iterator<Item = &'static Lesson> {
        lessons.iter().filter(move |lesson| self.has(Stop::Lesson(lesson)))
    }

    /// Its stops, in their order.
    pub fn stops(self) -> impl Iterator<Item = Stop> {
        Stop::all().into_iter().filter(move |stop| self.has(*stop))
    }

    /// The path that a reader of this one is on at a stop: this one, or else the shortest longer one that has the stop.
    #[must_use]
    pub fn at(self, stop: Stop) -> Option<Path> {
        Path::ALL.into_iter().find(|path| self <= *path && path.has(stop))
    }

    /// Where the main button leads from a stop. Off the paths, it stays in the chapter up to its recap.
    #[must_use]
    pub fn after(self, stop: Stop) -> Option<Stop> {
        let mut later = Stop::all().into_iter().skip_while(|other| *other != stop).skip(1);
        match (self.at(stop), stop) {
            (None, Stop::Opening(chapter)) if let Some(first) = self.among(chapter.lessons).next() => {
                Some(Stop::Lesson(first))
            }
            (None, Stop::Opening(_) | Stop::Lesson(_)) => later.next(),
            (path, _) => later.find(|stop| path.unwrap_or(self).has(*stop)),
        }
    }

    /// The path that a lesson counts in, its number, and how many there are. The story counts by itself, and so do the
    /// optional lessons of each chapter.
    #[must_use]
    pub fn position(self, lesson: &'static Lesson) -> (Option<Path>, usize, usize) {
        let path = self.at(Stop::Lesson(lesson)).filter(|_| !lesson.is_story());
        let counts = |other: &&'static Lesson| match path {
            Some(path) => !other.is_story() && path.has(Stop::Lesson(other)),
            None => other.topic == lesson.topic && (other.is_story() || !Path::Core.has(Stop::Lesson(other))),
        };
        let counted = || LESSONS.iter().filter(counts);
        (path, counted().take_while(|other| *other != lesson).count() + 1, counted().count())
    }
}

impl Stop {
    /// All stops, on a path or not, in the order of the course.
    #[must_use]
    pub fn all() -> Vec<Stop> {
        let mut all = Vec::new();
        for chapter in chapters() {
            all.push(Stop::Opening(chapter));
            all.extend(chapter.lessons.iter().map(Stop::Lesson));
            all.extend(chapter.next().map(|_| Stop::Recap(chapter)));
        }
        // The paper's words come last, when the reader has invented what they stand for.
        all.extend([Stop::Paper, Stop::End]);
        all
    }
}

#[cfg(test)]
mod tests {
    use std::iter::successors;

    use super::*;

    fn lesson(name: &str) -> &'static Lesson {
        Lesson::named(name).expect(name)
    }

    #[test]
    fn the_lessons_that_repeat_the_path_exist_and_are_off_it() {
        for name in REPEATS {
            assert!(!Path::Core.has(Stop::Lesson(lesson(name))), "{name}");
        }
    }

    #[test]
    fn the_main_button_passes_every_stop_of_a_path_and_no_other() {
        for path in Path::ALL {
            let walked: Vec<Stop> =
                successors(Some(Stop::Lesson(&LESSONS[0])), |stop| path.after(*stop)).collect();
            assert_eq!(walked, path.stops().collect::<Vec<_>>());
            assert_eq!(walked.last(), Some(&Stop::End));
        }
        assert_eq!(
            Path::ALL.map(|path| path.among(LESSONS).count()),
            [6, 6 + KEY.len(), 6 + KEY.len() + CORE.len()]
        );
    }

    #[test]
    fn the_main_button_leads_from_every_stop_to_the_end() {
        for (path, stop) in
            Path::ALL.into_iter().flat_map(|path| Stop::all().into_iter().map(move |stop| (path, stop)))
        {
            assert_eq!(successors(Some(stop), |stop| path.after(*stop)).last(), Some(Stop::End));
        }
    }

    #[test]
    fn the_core_lessons_come_first_in_their_chapter() {
        for chapter in chapters() {
            assert!(
                chapter.lessons.is_sorted_by_key(|lesson| !Path::Core.has(Stop::Lesson(lesson))),
                "{}",
                chapter.title()
            );
        }
    }

    #[test]
    fn at_most_one_page_stands_between_two_lessons() {
        for path in Path::ALL {
            let stops: Vec<Stop> = path.stops().filter(|stop| *stop != Stop::End).collect();
            let has_lesson = |pair: &[Stop]| pair.iter().any(|stop| matches!(stop, Stop::Lesson(_)));
            assert!(stops.windows(2).all(has_lesson), "{path:?}");
        }
    }

    #[test]
    fn ana_stays_to_the_end_of_every_path() {
        assert!(Path::Core.among(LESSONS).all(|lesson| lesson.text().contains("\nname C1 Ana\n")));
    }

    #[test]
    fn no_path_cites_the_paper_before_it_is_mentioned() {
        let mut texts = Path::Core.stops().map(|stop| stop.texts().concat());
        let first = texts.find(|text| text.contains('§') || text.contains("Figure"));
        assert!(first.is_some_and(|text| text.contains("the Raft paper")));
    }

    #[test]
    fn each_name_from_the_paper_is_in_a_core_lesson_before_a_recap_uses_it() {
        let mut taught = String::new();
        for stop in Path::Core.stops() {
            let text = stop.texts().concat();
            if let Stop::Lesson(_) = stop {
                taught += &text;
            }
            for name in text.split('`').skip(1).step_by(2) {
                assert!(taught.contains(name), "{name}");
            }
        }
    }

    #[test]
    fn a_lesson_counts_within_the_story_the_path_or_the_optional_lessons_of_its_chapter() {
        assert_eq!(Path::Core.position(lesson("story-2-sold-twice")), (None, 2, 6));
        assert_eq!(Path::Core.position(lesson("log-you-sell")), (Some(Path::Core), 4, 21));
        assert_eq!(Path::Short.position(lesson("log-you-sell")), (Some(Path::Short), 2, 5));
        assert_eq!(Path::Core.position(lesson("basics-2-majority")), (None, 2, 8));
        assert_eq!(Path::Core.position(lesson("election-first")).1, 1);
    }
}
