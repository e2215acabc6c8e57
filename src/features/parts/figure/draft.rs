//! Stores the author's edits as lines in the author's session, so that the edits survive closing the editor and reloading the page.
//!
//! A line has the format `figure SOURCE EVENTS MICROSECONDS DIGEST KIND STOP QUESTION TEXT`. `EVENTS` and `MICROSECONDS` identify a moment.
//! The line applies to any run of the scenario `SOURCE` in which the simulation state at that moment has the hash `DIGEST`. So a line stays
//! valid when the run continues. While another branch or run is shown, the line is kept for later. `docs/sessions.md` lists the values of
//! `KIND`.

use super::model::{Figure, Step};
use super::own_question::OWN;
use super::recording::Recording;
use crate::drafts::fingerprint;
use crate::features::prelude::*;
use crate::features::shared::screen::FIGURE_LINE;

/// The character that stands for a line break in stored text. This is unambiguous, because captions contain no other control characters.
const BREAK: &str = "\u{1f}";
/// The limit on the total size of the draft lines that belong to other runs. It is well below the size limit of a session. The oldest lines
/// are dropped first.
const MAX_OTHER_BYTES: usize = 50_000;

/// The bookkeeping for a draft, which is the author's edits to a figure, stored as lines of text. The edits themselves are in `Figure`.
pub(super) struct Draft {
    /// The hash of the scenario. Each stored line has this hash in its `SOURCE` field, unless the scenario is a lesson. For a lesson, that
    /// field has the lesson's name (`lesson`).
    hash: String,
    lesson: Option<&'static str>,
    /// The stored lines that hold the author's edits to figures of other runs.
    pub(super) others: Vec<String>,
    /// The editor has already suggested steps for the figure up to this moment of the run, and won't suggest those steps again.
    pub(super) proposed: Option<Moment>,
    /// The figure's key in the browser's storage. It is assigned at the first edit.
    pub(super) id: Option<u32>,
}

/// A parsed line of a draft (the stored edits to a figure). Only lines that apply to the current run become a `Line`.
struct Line<'a> {
    moment: Moment,
    kind: &'a str,
    stop: Option<usize>,
    key: &'a str,
    text: String,
}

/// The placeholder for an empty `STOP` or `QUESTION` field.
const NONE: &str = "-";

impl Draft {
    /// Builds a figure from those stored `lines` that apply to the run in `recording`. The remaining lines are kept in `Draft::others`.
    pub(super) fn read(lines: &[String], recording: &mut Recording) -> (Draft, Figure) {
        let mut draft = Draft {
            hash: fingerprint(&recording.source.to_string()).to_string(),
            lesson: recording.lesson,
            others: Vec::new(),
            proposed: None,
            id: None,
        };
        let mut figure = Figure::default();
        let mut bytes = 0;
        for line in lines {
            if draft.parse(line, recording).and_then(|line| draft.apply(line, &mut figure)).is_none() {
                bytes += line.len();
                draft.others.extend((bytes <= MAX_OTHER_BYTES).then(|| line.clone()));
            }
        }
        figure.steps.sort_by_key(|step| step.moment);
        (draft, figure)
    }

    fn parse<'a>(&self, line: &'a str, recording: &mut Recording) -> Option<Line<'a>> {
        let mut words = line.strip_prefix(FIGURE_LINE)?.splitn(8, ' ');
        let source = words.next()?;
        let stops_then = match source.split_once('/') {
            Some((name, stops)) if Some(name) == self.lesson => stops.parse().ok()?,
            None if source == self.hash => recording.stops.len(),
            _ => return None,
        };
        let mut number = || words.next()?.parse::<u64>().ok();
        let moment = Moment { events: number()?, at: Time::from_micros(number()?) };
        if recording.digest_at(moment)? != number()? {
            return None;
        }
        Some(Line {
            moment,
            kind: words.next()?,
            stop: words
                .next()?
                .parse()
                .ok()
                .and_then(|stop| todays_stop(stop, stops_then, moment, recording)),
            key: words.next()?,
            text: words.next().unwrap_or_default().replace(BREAK, "\n"),
        })
    }

    /// Applies a line to the figure. A `step` or `reworded` line starts a step, and the lines after it add details to that step.
    fn apply(&mut self, Line { moment, kind, stop, key, text }: Line, figure: &mut Figure) -> Option<()> {
        let latest = figure.steps.last_mut().filter(|step| step.moment == moment);
        match kind {
            "title" => _ = figure.title.get_or_insert(text),
            "proposed" => self.proposed = self.proposed.max(Some(moment)),
            "id" => self.id = self.id.or(key.parse().ok()),
            "step" | "reworded" => figure.steps.push(Step {
                stop,
                caption: (kind == "reworded").then_some(text),
                question: (key != NONE).then(|| key.to_owned()),
                ..Step::at(moment)
            }),
            "known" => latest?.is_as_known = true,
            "asks" => latest?.reword_question(key, text),
            "answer" => latest?.own.set_answer(key.parse().ok()?, text),
            "right" => latest?.own.right = key.parse().ok(),
            "why" => latest?.own.reason = text,
            "removed" => {
                figure.removed.push((key.parse().ok()?, figure.steps.pop_if(|step| step.moment == moment)?))
            }
            _ => return None,
        }
        Some(())
    }

    /// Serializes a figure as lines. The figure must have at least one step.
    pub(super) fn write(&mut self, figure: &Figure, recording: &mut Recording) -> Vec<String> {
        // A lesson is identified by its name, because rewording the lesson would change its hash. The number of lesson steps (`stops`) is
        // included because the `STOP` field is an index into them, and a later version of the lesson may have more or fewer steps.
        let source =
            self.lesson.map_or_else(|| self.hash.clone(), |name| format!("{name}/{}", recording.stops.len()));
        let mut print = |Line { moment, kind, stop, key, text }: Line| {
            let digest = recording.digest_at(moment).unwrap_or_default();
            let stop = stop.map_or(NONE.to_owned(), |stop| stop.to_string());
            format!(
                "{FIGURE_LINE}{source} {} {} {digest} {kind} {stop} {key} {}",
                moment.events,
                moment.at.as_micros(),
                text.replace('\n', BREAK)
            )
        };
        let bare = |moment, kind| Line { moment, kind, stop: None, key: NONE, text: String::new() };
        let mut lines = Vec::from_iter(self.proposed.map(|moment| print(bare(moment, "proposed"))));
        lines.extend(
            figure.title.clone().map(|text| print(Line { text, ..bare(figure.steps[0].moment, "title") })),
        );
        let removed = figure.removed.iter().map(|(index, step)| (Some(index), step));
        for (index, step) in figure.steps.iter().map(|step| (None, step)).chain(removed) {
            let mut add = |kind: &str, key: &str, text: &str| {
                lines.push(print(Line {
                    moment: step.moment,
                    kind,
                    stop: step.stop,
                    key,
                    text: text.to_owned(),
                }))
            };
            write_step(step, &mut add);
            if let Some(index) = index {
                add("removed", &index.to_string(), "");
            }
        }
        // Store the figure's ID at the moment of its last step. If a branch diverges before that moment, the `id` line doesn't apply to the
        // branch, so a figure that is made from the branch gets its own ID.
        let id = self.id.get_or_insert_with(|| fingerprint(&lines.concat())).to_string();
        lines.extend(figure.steps.last().map(|last| print(Line { key: &id, ..bare(last.moment, "id") })));
        lines
    }
}

/// Serializes a step by calling `add` with the kind, the key and the text of each line.
fn write_step(step: &Step, add: &mut dyn FnMut(&str, &str, &str)) {
    let question = step.question.as_deref().unwrap_or(NONE);
    match &step.caption {
        Some(caption) => add("reworded", question, caption),
        None => add("step", question, ""),
    }
    if step.is_as_known {
        add("known", NONE, "");
    }
    for (key, words) in &step.wordings {
        add("asks", key, words);
    }
    if step.own != Default::default() {
        add("asks", OWN, &step.own.text);
        for (index, answer) in step.own.answers.iter().enumerate() {
            add("answer", &index.to_string(), answer);
        }
        add("right", &step.own.right.map_or(NONE.to_owned(), |index| index.to_string()), "");
        add("why", NONE, &step.own.reason);
    }
}

/// Converts `stop`, the index of a scenario step as stored in a draft, to an index into `recording.stops`. The index is unchanged if the
/// scenario still has `stops_then` steps. Otherwise, the lesson has been revised, and the result is the step at `moment` whose index is
/// closest to `stop`.
fn todays_stop(stop: usize, stops_then: usize, moment: Moment, recording: &Recording) -> Option<usize> {
    let stops = &recording.stops;
    if stops.len() == stops_then {
        return Some(stop);
    }
    let at_moment = (0..stops.len()).filter(|index| stops[*index].moment == moment);
    at_moment.min_by_key(|index| index.abs_diff(stop))
}
