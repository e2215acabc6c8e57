//! How long the course takes. The site and the manual both use this rule.

use std::iter::Sum;

use scenario::{QuizLine, Scenario, Statement};

use crate::{PAPER, Path, Stop};

/// Half the usual speed of reading, because a reader also looks at the picture and watches it move.
const WORDS_PER_MINUTE: usize = 100;
const SECONDS_PER_QUESTION: usize = 30;
const SECONDS_PER_ACTION: usize = 12;
const SECONDS_PER_PUZZLE: usize = 120;

/// What a reader has to do who needs no hint.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Effort {
    /// The words to read.
    pub words: usize,
    /// The questions to answer.
    pub questions: usize,
    /// The actions that the solutions of the tasks take.
    pub actions: usize,
    /// The tasks whose solution the reader has to find. Those of the story say what to do.
    pub puzzles: usize,
}

impl Effort {
    /// The effort of any scenario, such as a lecturer's own.
    #[must_use]
    pub fn of_scenario(text: &str) -> Effort {
        let solution = statements(text).skip_while(|statement| *statement != Statement::Solution);
        let actions =
            solution.filter(|statement| matches!(statement, Statement::Do(_) | Statement::Elect { .. }));
        let questions =
            statements(text).filter(|statement| matches!(statement, Statement::Quiz(QuizLine::Ask(_))));
        let has_task = statements(text).any(|statement| matches!(statement, Statement::Goal(_)));
        Effort {
            words: count_words(&texts_of_scenario(text)),
            questions: questions.count(),
            actions: actions.count(),
            puzzles: usize::from(has_task),
        }
    }

    /// How long it takes, to the nearest minute, and at least one.
    #[must_use]
    pub fn minutes(self) -> usize {
        let seconds = self.words * 60 / WORDS_PER_MINUTE
            + self.questions * SECONDS_PER_QUESTION
            + self.actions * SECONDS_PER_ACTION
            + self.puzzles * SECONDS_PER_PUZZLE;
        ((seconds + 30) / 60).max(1)
    }
}

impl Sum for Effort {
    fn sum<I: Iterator<Item = Effort>>(efforts: I) -> Effort {
        efforts.fold(Effort::default(), |sum, one| Effort {
            words: sum.words + one.words,
            questions: sum.questions + one.questions,
            actions: sum.actions + one.actions,
            puzzles: sum.puzzles + one.puzzles,
        })
    }
}

impl Path {
    /// The effort of all its stops.
    #[must_use]
    pub fn effort(self) -> Effort {
        self.stops().map(Stop::effort).sum()
    }
}

impl Stop {
    /// What a reader has to do here.
    #[must_use]
    pub fn effort(self) -> Effort {
        match self {
            Stop::Lesson(lesson) if lesson.is_story() => {
                Effort { puzzles: 0, ..Effort::of_scenario(lesson.text()) }
            }
            Stop::Lesson(lesson) => Effort::of_scenario(lesson.text()),
            _ => Effort { words: count_words(&self.texts()), ..Effort::default() },
        }
    }

    /// What a reader reads here. The end is no part of the way.
    pub(crate) fn texts(self) -> Vec<String> {
        let texts = match self {
            Stop::Lesson(lesson) => return texts_of_scenario(lesson.text()),
            Stop::Opening(chapter) => vec![chapter.notes().problem, chapter.notes().idea],
            Stop::Recap(chapter) => {
                let notes = chapter.notes();
                [notes.rules.as_flattened(), &[notes.claim, notes.trap]].concat()
            }
            Stop::Paper => [&PAPER.before[..], PAPER.boxes.as_flattened(), &PAPER.after].concat(),
            Stop::End => Vec::new(),
        };
        texts.into_iter().map(str::to_owned).collect()
    }
}

/// What a reader of a scenario reads. One who solves its task doesn't see the solution.
fn texts_of_scenario(text: &str) -> Vec<String> {
    let read = statements(text).take_while(|statement| *statement != Statement::Solution);
    let again = statements(text).filter_map(|statement| match statement {
        Statement::Again(_, block) => Some(block.0.into_iter().map(|line| line.statement)),
        _ => None,
    });
    let words = read.chain(again.flatten()).filter_map(|statement| match &statement {
        Statement::Quiz(QuizLine::Choice(_, text) | QuizLine::Reason(text)) => Some(text.to_string()),
        _ => statement.prose().map(ToString::to_string),
    });
    words.chain([crate::known(text)]).collect()
}

fn count_words(texts: &[String]) -> usize {
    texts.iter().map(|text| text.split_whitespace().count()).sum()
}

fn statements(text: &str) -> impl Iterator<Item = Statement> {
    Scenario::parse(text).into_iter().flat_map(|scenario| scenario.lines).map(|line| line.statement)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Lesson;

    #[test]
    fn each_path_takes_the_minutes_in_its_name_within_a_tenth() {
        let efforts = Path::ALL.map(|path| (path.minutes(), path.effort().minutes(), path.effort()));
        assert!(efforts.iter().all(|(named, taken, _)| named.abs_diff(*taken) * 10 <= *named), "{efforts:?}");
    }

    #[test]
    fn a_task_counts_the_actions_of_its_solution_but_not_its_words() {
        let lesson = Lesson::named("basics-8-your-turn").unwrap();
        let task = Stop::Lesson(lesson);
        assert_eq!((task.effort().questions, task.effort().actions), (1, 3));
        let (before, solution) = lesson.text().split_once("\nsolution\n").unwrap();
        let is_counted = |text: &str| {
            let step = text.lines().find_map(|line| line.strip_prefix("say ")).unwrap();
            task.texts().concat().contains(step)
        };
        assert!(is_counted(before) && !is_counted(solution));
    }
}
