//! A figure while it is edited.

use super::draft::Draft;
use super::model::{Facts, Figure, Step};
use super::proposal::propose;
use super::recording::Recording;
use super::script;
use crate::features::prelude::*;

/// One for each letter.
const MAX_STEPS: usize = 26;

/// The figure, which has at least one step, with its run.
pub(super) struct Editor {
    pub(super) recording: Recording,
    pub(super) figure: Figure,
    /// Those of each step.
    pub(super) facts: Vec<Facts>,
    /// The steps that were removed, each with its index, the latest last.
    pub(super) removed: Vec<(usize, Step)>,
    /// The change that the timeline points at.
    pub(super) cursor: usize,
    /// What a step there would show.
    pub(super) preview: Option<Facts>,
    draft: Draft,
}

impl Editor {
    /// Continues the draft, with steps for what has happened since.
    pub(super) fn open(player: &Player, draft: &[String]) -> Result<Editor, &'static str> {
        let mut recording = Recording::of(player)?;
        let (mut draft, mut figure) = Draft::read(draft, &mut recording);
        if figure.steps.is_empty() {
            (figure, draft.proposed) = (script::read(&mut recording), None);
        }
        let is_written =
            !recording.stops.is_empty() && recording.deeds.iter().all(|deed| deed.timed.was_wanted);
        if !is_written || figure.steps.is_empty() {
            let known =
                draft.proposed.map(|(moment, _)| moment).max(figure.steps.last().map(|step| step.moment));
            for moment in propose(&mut recording) {
                if known.is_none_or(|known| recording.change_at(known) < recording.change_at(moment)) {
                    figure.steps.push(Step::at(moment));
                    draft.proposed = Some((moment, recording.at(moment).world().digest()));
                }
            }
        }
        let cursor = recording.changes.len() - 1;
        let mut editor = Editor {
            recording,
            figure,
            facts: Vec::new(),
            removed: Vec::new(),
            cursor,
            preview: None,
            draft,
        };
        editor.refresh();
        Ok(editor)
    }

    pub(super) fn draft(&self) -> Vec<String> {
        self.draft.write(&self.figure, &self.facts)
    }

    pub(super) fn scenario(&mut self) -> scenario::Scenario {
        script::write(&self.figure, &self.facts, &mut self.recording)
    }

    pub(super) fn steps(&self) -> impl Iterator<Item = (&Step, &Facts)> {
        self.figure.steps.iter().zip(&self.facts)
    }

    pub(super) fn point_at(&mut self, change: usize) {
        self.cursor = change.min(self.recording.changes.len() - 1);
        let moment = self.recording.changes[self.cursor].moment;
        let previous = self.figure.steps.iter().map(|step| step.moment).rfind(|other| *other < moment);
        self.preview = Some(Facts::of(previous, moment, None, &mut self.recording));
    }

    /// Why the moment at the cursor can't become a step, if so.
    pub(super) fn obstacle(&self) -> Option<&'static str> {
        if self.figure.steps.iter().any(|step| self.recording.change_at(step.moment) == self.cursor) {
            Some(translatable("This moment is a step already. Drag the timeline to another one"))
        } else {
            (MAX_STEPS <= self.figure.steps.len())
                .then_some(translatable("A figure can have 26 steps. Remove one first"))
        }
    }

    /// Makes the moment at the cursor a step. One that was removed there returns with its caption.
    pub(super) fn add(&mut self) {
        let removed =
            self.removed.iter().rposition(|(_, step)| self.recording.change_at(step.moment) == self.cursor);
        let new = (0, Step::at(self.recording.changes[self.cursor].moment));
        let (index, step) = removed.map_or(new, |at| self.removed.remove(at));
        self.insert(index, step);
    }

    pub(super) fn remove(&mut self, index: usize) {
        if index < self.figure.steps.len() && 1 < self.figure.steps.len() {
            self.removed.push((index, self.figure.steps.remove(index)));
            self.refresh();
        }
    }

    pub(super) fn undo_removal(&mut self) {
        if let Some((index, step)) = self.removed.pop() {
            self.insert(index, step);
        }
    }

    /// The `index` only decides among the steps of one moment, of which a lesson can have several.
    fn insert(&mut self, index: usize, step: Step) {
        let steps = &mut self.figure.steps;
        let first = steps.partition_point(|other| other.moment < step.moment);
        self.cursor = self.recording.change_at(step.moment);
        steps.insert(index.clamp(first, steps.partition_point(|other| other.moment <= step.moment)), step);
        self.refresh();
    }

    fn refresh(&mut self) {
        self.facts = self.figure.facts(&mut self.recording);
        self.point_at(self.cursor);
    }
}
