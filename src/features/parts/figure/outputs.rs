//! What the author has chosen for the pictures, and the sheet that follows from it.

use std::ops::Range;

use super::editor::Editor;
use super::pictures::{self, Show, letter};
use super::sheet::{self, Sheet, question_lines};
use crate::features::prelude::*;
use crate::features::shared::screen::Paper;
use crate::features::still_messages;

/// The steps to save.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]

pub enum Chosen {
    #[default]
    All,
    One(usize),
    Between {
        first: usize,
        last: usize,
    },
}

/// The settings of the pictures.
#[derive(Clone, Copy, PartialEq, Default)]
pub(super) struct Outputs {
    /// `None` leaves it to the run.
    pub(super) show: Option<Show>,
    pub(super) paper: Paper,
    pub(super) chosen: Chosen,
    pub(super) hides_questions: bool,
}

impl Outputs {
    /// Logs that are the same everywhere and always would only take room. Written sentences may speak of them all the same.
    pub(super) fn show(self, editor: &Editor) -> Show {
        let are_logs_idle = editor.recording.stops.is_empty() && pictures::are_logs_idle(&editor.stills());
        self.show.unwrap_or(if are_logs_idle { Show::Cluster } else { Show::ClusterAndLogs })
    }

    /// The indexes of the chosen steps. There is at least one.
    pub(super) fn shown(self, editor: &Editor) -> Range<usize> {
        let count = editor.facts.len();
        match self.chosen {
            // The messages of one step are those that have led to it.
            Chosen::One(index) if index < count && self.show == Some(Show::Messages) => {
                index.saturating_sub(1)..index + 1
            }
            Chosen::One(index) if index < count => index..index + 1,
            Chosen::Between { first, last } if first <= last && last < count => first..last + 1,
            _ => 0..count,
        }
    }

    /// The diagram of the messages between the chosen steps, if the author wants one.
    pub(super) fn messages(self, editor: &mut Editor) -> Option<Html> {
        if self.show != Some(Show::Messages) {
            return None;
        }
        let steps: Vec<_> = self
            .shown(editor)
            .map(|index| (editor.figure.steps[index].moment, format!("({})", letter(index))))
            .collect();
        let beats: Vec<Moment> = editor.recording.changes.iter().map(|change| change.moment).collect();
        Some(still_messages(editor.recording.at(steps[0].0), &steps, &beats, self.paper))
    }

    pub(super) fn sheet(self, editor: &mut Editor) -> Sheet {
        let steps = editor.steps().map(|(step, facts)| sheet::Step {
            still: facts.still.clone(),
            caption: step.caption(facts).to_owned(),
            question: match step.question(facts) {
                Some(question) if !self.hides_questions => question_lines(&question),
                _ => Vec::new(),
            },
        });
        let whole = Sheet::new(editor.figure.title(&editor.facts).to_owned(), steps.collect());
        Sheet {
            shown: self.shown(editor),
            show: self.show(editor),
            paper: self.paper,
            messages: self.messages(editor),
            ..whole
        }
    }
}
