//! The state of the figure editor.

use super::draft::Draft;
use super::model::{Basis, Facts, Figure, Step};
use super::pictures::Still;
use super::recording::{Original, Outcome, Recording, Stop};
use super::script;
use super::step_names::StepNames;
use crate::features::prelude::*;
use crate::features::shared::job::Progress;

/// The limit is 26 because steps are labeled with the letters of the alphabet.
const MAX_STEPS: usize = 26;
/// The maximum number of steps that the editor proposes. Eight steps fill two pages with four steps each.
pub(super) const MAX_PROPOSED: usize = 8;

/// Whether the open scenario has more captions than a figure. This is known before its run is recorded, which can take seconds.
pub(super) fn has_too_many_steps(player: &Player) -> bool {
    MAX_STEPS < player.stops().filter(|line| matches!(line.statement, scenario::Statement::Say(_))).count()
}

/// The figure being edited, and the run that it shows. The figure always has at least one step.
pub(super) struct Editor {
    pub(super) recording: Recording,
    pub(super) figure: Figure,
    /// The data derived from the run for each step, in the same order as `figure.steps`.
    pub(super) facts: Vec<Facts>,
    /// The position of the timeline's cursor. This is an index into `recording.changes`, the list of moments at which the picture changes.
    pub(super) cursor: usize,
    /// What a step at the cursor would show.
    pub(super) preview: Option<Facts>,
    /// The index of the step for which the author most recently chose a question.
    pub(super) asking: Option<usize>,
    pub(super) draft: Draft,
    pub(super) names: StepNames,
}

impl Editor {
    /// Restores the figure from `draft` (the author's saved edits), and proposes new steps for what has happened in the run since those
    /// edits. If the author has paused the run (`has_frozen`), the paused moment is proposed as a step too.
    pub(super) async fn open(
        original: Original,
        draft: &[String],
        has_frozen: bool,
        progress: &Progress,
    ) -> Result<Editor, &'static str> {
        let now = original.moment;
        let mut recording = Recording::of(original, progress).await?;
        pauses::pause().await;
        let (mut draft, mut figure) = Draft::read(draft, &mut recording);
        let mut facts = Vec::new();
        if figure.steps.is_empty() {
            (figure, facts) = script::read(&mut recording, progress).await;
            draft.proposed = None;
        }
        let cursor = recording.change_at(now);
        if !recording.is_written() || figure.steps.is_empty() {
            if figure.steps.is_empty() {
                figure.steps.push(Step::at(recording.opening));
            }
            let known = figure
                .steps
                .iter()
                .map(|step| step.moment)
                .chain(draft.proposed)
                .max()
                .unwrap_or(recording.opening);
            let room = (MAX_PROPOSED - 1).min(MAX_STEPS.saturating_sub(figure.steps.len()));
            // `change` is the latest moment, up to the current one, at which the picture changed. If the author has paused the run, that
            // moment normally becomes a step of the figure. The exception is a pause after all activity had ended. Then `change` is only
            // the run's last reply, which the author didn't mean to select, so don't force a step there.
            let change = recording.changes[cursor].moment;
            let is_after_story = cursor + 1 == recording.changes.len() && change < now;
            let frozen = (has_frozen && !is_after_story).then_some(change);
            let last_change = recording.last_visible_change;
            let proposed = recording.whole().0.steps_after(known, frozen, last_change, room);
            draft.proposed = recording.changes.last().map(|last| last.moment);
            figure.steps.extend(proposed.into_iter().map(Step::at));
        }

        let names = StepNames::for_scenario(&recording.source);
        let facts = figure.facts(facts, &mut recording, progress).await;
        let mut editor =
            Editor { recording, figure, facts, cursor, preview: None, asking: None, draft, names };
        editor.point_at(cursor);
        // Drawing the editor takes long enough to get a frame of its own.
        pauses::pause().await;
        Ok(editor)
    }

    /// Like [`Editor::open`] for a run that is playing, but without pauses.
    pub(super) fn open_at_once(player: &Player, draft: &[String]) -> Result<Editor, &'static str> {
        pauses::at_once(Editor::open(Original::of(player)?, draft, false, &Progress::default()))
    }

    /// The important moments of the run (`Outcome`) that have no step in the figure. A moment isn't listed if the author removed its step.
    /// The list is empty if the scenario defines its own steps and the author hasn't changed the run.
    pub(super) fn left_out(&self) -> Vec<&Outcome> {
        if self.recording.is_written() {
            return Vec::new();
        }
        let steps = || self.figure.steps.iter().chain(self.figure.removed.iter().map(|(_, step)| step));
        self.recording
            .outcomes
            .iter()
            .filter(|outcome| steps().all(|step| step.moment != outcome.moment))
            .collect()
    }

    /// Finds the first incomplete question, which blocks exporting the figure. Returns the index of its step and a message for the author.
    pub(super) fn unfinished(&self) -> Option<(usize, String)> {
        self.figure.steps.iter().enumerate().find_map(|(index, step)| {
            let lack = step.own_question()?.complete().err()?;
            Some((
                index,
                tr!(
                    "The question of step ({}) isn't finished. {}, or choose “No question”",
                    self.names.of(index),
                    translated(lack)
                ),
            ))
        })
    }

    /// If the figure's `step` was taken from a step that the scenario defines, returns that scenario step.
    pub(super) fn stop(&self, step: &Step) -> Option<&Stop> {
        self.recording.stops.get(step.stop?)
    }

    pub(super) fn stills(&self) -> Vec<Still> {
        self.facts.iter().map(|facts| facts.still.clone()).collect()
    }

    /// The figure as the text of a scenario.
    pub(super) fn text(&mut self) -> String {
        script::write(&self.figure, &self.facts, &mut self.recording)
    }

    pub(super) fn steps(&self) -> impl Iterator<Item = (&Step, &Facts)> {
        self.figure.steps.iter().zip(&self.facts)
    }

    pub(super) fn point_at(&mut self, change: usize) {
        self.cursor = change.min(self.recording.changes.len() - 1);
        let moment = self.recording.changes[self.cursor].moment;
        let before = self.steps().filter(|(step, _)| step.moment < moment).last().map(|(_, facts)| facts);
        let basis = Basis::of(before, &Step::at(moment), None);
        if self.preview.as_ref().is_none_or(|preview| preview.basis != basis) {
            self.preview = Some(Facts::of(basis, &mut self.recording));
        }
    }

    /// The reason why the moment at the cursor can't become a step, or `None` if it can.
    pub(super) fn obstacle(&self) -> Option<&'static str> {
        if self.figure.steps.iter().any(|step| step.moment == self.recording.changes[self.cursor].moment) {
            Some(translatable("This moment is already a step. Drag the timeline to another moment"))
        } else {
            (MAX_STEPS <= self.figure.steps.len())
                .then_some(translatable("A figure can have 26 steps. Remove one first"))
        }
    }

    /// Adds a step at the cursor. If the author removed a step there earlier, that step is restored with its caption.
    pub(super) fn add(&mut self) {
        let removed = self
            .figure
            .removed
            .iter()
            .rposition(|(_, step)| self.recording.change_at(step.moment) == self.cursor);
        let new = (0, Step::at(self.recording.changes[self.cursor].moment));
        let (index, step) = removed.map_or(new, |at| self.figure.removed.remove(at));
        self.insert(index, step);
    }

    pub(super) fn remove(&mut self, index: usize) {
        if index < self.figure.steps.len() && 1 < self.figure.steps.len() {
            self.figure.removed.push((index, self.figure.steps.remove(index)));
            self.refresh();
        }
    }

    pub(super) fn undo_removal(&mut self) {
        if let Some((index, step)) = self.figure.removed.pop() {
            self.insert(index, step);
        }
    }

    /// Inserts a step in chronological order. `index` only matters if other steps have the same moment, which can happen in a lesson.
    fn insert(&mut self, index: usize, step: Step) {
        let steps = &mut self.figure.steps;
        let first = steps.partition_point(|other| other.moment < step.moment);
        self.cursor = self.recording.change_at(step.moment);
        steps.insert(index.clamp(first, steps.partition_point(|other| other.moment <= step.moment)), step);
        self.refresh();
    }

    pub(super) fn refresh(&mut self) {
        let known = std::mem::take(&mut self.facts);
        self.facts = pauses::at_once(self.figure.facts(known, &mut self.recording, &Progress::default()));
        self.point_at(self.cursor);
    }
}
