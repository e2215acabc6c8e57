//! The author's settings for exporting pictures, and the code that builds a `Sheet` from them.

use std::ops::Range;

use super::editor::Editor;
use super::lesson_captions::{self, Drawn};
use super::messages::{Diagram, DiagramStep};
use super::model::{Facts, Step};
use super::pictures::{self, Show};
use super::sheet::{self, Fit, Sheet, question_lines};
use crate::features::prelude::*;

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

/// The settings for exporting pictures.
#[derive(Clone, Copy, PartialEq, Default)]
pub(super) struct Outputs {
    /// What the pictures show. `None` chooses automatically, based on the run.
    pub(super) show: Option<Show>,
    pub(super) fit: Fit,
    pub(super) chosen: Chosen,
    pub(super) hides_questions: bool,
}

impl Outputs {
    /// What the pictures show. Unless the author has chosen otherwise, the logs are hidden if they are identical on all servers and never
    /// change, because they would only waste space. But if the figure's steps come from a scenario, the logs stay visible, because the
    /// scenario's text may refer to them.
    pub(super) fn show(self, editor: &Editor) -> Show {
        let are_logs_idle = editor.recording.stops.is_empty() && pictures::are_logs_idle(&editor.stills());
        self.show.unwrap_or(if are_logs_idle { Show::Cluster } else { Show::ClusterAndLogs })
    }

    /// The indexes of the chosen steps. There is at least one.
    pub(super) fn shown(self, editor: &Editor) -> Range<usize> {
        let count = editor.facts.len();
        match self.chosen {
            // The message diagram for a single step shows the messages that led to it, so it starts at the previous step.
            Chosen::One(index) if index < count && self.show == Some(Show::Messages) => {
                index.saturating_sub(1)..index + 1
            }
            Chosen::One(index) if index < count => index..index + 1,
            Chosen::Between { first, last } if first <= last && last < count => first..last + 1,
            _ => 0..count,
        }
    }

    /// The diagram of the messages between the chosen steps, if the author wants one.
    pub(super) fn messages(self, editor: &mut Editor) -> Option<Rc<Diagram>> {
        if self.show != Some(Show::Messages) {
            return None;
        }
        let step = |step: &Step| DiagramStep {
            moment: step.moment,
            needs_heartbeats: editor.stop(step).is_some_and(|stop| stop.has_heartbeats),
        };
        let steps: Vec<DiagramStep> = editor.figure.steps[self.shown(editor)].iter().map(step).collect();
        Some(Rc::new(Diagram::new(editor.recording.at(steps[0].moment), &steps)))
    }

    /// Finds the sentences in a step's caption that don't fit the chosen kind of picture, because they refer to something that isn't drawn.
    pub(super) fn not_drawn(self, step: &Step, facts: &Facts, editor: &Editor) -> Vec<String> {
        let Some(stop) = editor.stop(step) else { return Vec::new() };
        let Some(text) = stop.line.statement.prose() else { return Vec::new() };
        let show = self.show(editor);
        let cluster = matches!(show, Show::ClusterAndLogs | Show::Cluster);
        let drawn = Drawn { cluster, logs: pictures::has_logs(&editor.stills(), show) };
        let mut sentences =
            lesson_captions::not_drawn(text, stop.line_in_text, &editor.recording.comments, drawn);
        sentences.retain(|sentence| step.caption(facts).contains(sentence));
        sentences
    }

    /// The step's caption, without the sentences that refer to something that isn't drawn (see `not_drawn`). If no sentence remains,
    /// returns the automatically generated caption.
    fn caption(self, step: &Step, facts: &Facts, editor: &Editor) -> String {
        let mut caption = step.caption(facts).to_owned();
        for sentence in self.not_drawn(step, facts, editor) {
            caption = caption.replace(&(sentence.clone() + language::gap()), "").replace(&sentence, "");
            if caption.trim().is_empty() {
                return facts.caption.clone();
            }
        }
        caption
    }

    pub(super) fn sheet(self, editor: &mut Editor) -> Sheet {
        let steps = editor.steps().map(|(step, facts)| sheet::Step {
            still: facts.still.clone(),
            caption: self.caption(step, facts, editor),
            question: match step.question(facts) {
                Some(question) if !self.hides_questions => question_lines(&question),
                _ => Vec::new(),
            },
        });
        let whole = Sheet::new(editor.figure.title(&editor.facts).to_owned(), steps.collect());
        Sheet {
            shown: self.shown(editor),
            show: self.show(editor),
            fit: self.fit,
            names: editor.names,
            messages: self.messages(editor),
            ..whole
        }
    }
}
