//! The questions of the Raft user study that are lessons, and how its participants did.
//!
//! In 2013, 45 students answered eight questions about Raft after an hour's lecture (Ongaro's thesis, chapter 7 and
//! appendix A, <https://github.com/ongardie/dissertation>, CC BY).

use crate::Lesson;

/// The lessons that ask questions of the study, in its order.
const LESSONS: [&str; 5] = [
    "log-three-of-five",
    "timing-far-apart",
    "disk-lost-entry",
    "log-deposed-leader",
    "membership-leader-leaves",
];

/// The results of all participants in quarters of a point, from the data of the thesis's charts.
const RESULTS: [u32; 45] = [
    20, 22, 24, 28, 56, 63, 64, 66, 66, 67, 71, 72, 78, 80, 86, 86, 88, 90, 92, 92, 94, 104, 108, 110, 112,
    112, 112, 114, 114, 120, 124, 128, 128, 134, 134, 140, 140, 144, 145, 146, 166, 166, 168, 170, 186,
];
/// The maximum score, in quarters of a point.
const MAX_SCORE: u32 = 240;

/// The lessons with questions of the study.
pub fn lessons() -> impl Iterator<Item = &'static Lesson> {
    LESSONS.into_iter().filter_map(Lesson::named)
}

/// How many of the 45 participants got a smaller share of the points than `right` of `all`.
#[must_use]
pub fn surpassed(right: usize, all: usize) -> usize {
    let share = |result: u32| u64::from(result) * all as u64;
    RESULTS.iter().filter(|result| share(**result) < right as u64 * u64::from(MAX_SCORE)).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_results_have_the_published_mean_and_the_lessons_exist() {
        let sum: u32 = RESULTS.iter().sum();
        // 25.7 points.
        assert_eq!((10 * sum + 2 * 45) / (4 * 45), 257);
        assert!(RESULTS.is_sorted());
        assert_eq!(lessons().count(), LESSONS.len());
    }

    #[test]
    fn a_reader_is_compared_by_the_share_of_right_answers() {
        assert_eq!([0, 1, 2, 3, 4, 5].map(|right| surpassed(right, 5)), [0, 4, 21, 37, 45, 45]);
    }
}
