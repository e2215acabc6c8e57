//! The author's edits as lines of their own session, so that they outlast the editor and a reload.
//!
//! A line is `figure SOURCE EVENTS MICROSECONDS DIGEST KIND STOP QUESTION TEXT`. It applies to every run of that scenario that has this
//! digest at this moment. So it survives playing on, and waits while another branch or run is shown.

use super::model::{Facts, Figure, Step};
use super::recording::Recording;
use crate::features::prelude::*;
use crate::features::shared::screen::FIGURE_LINE;

/// Stands for a line break. Captions have no other control characters.
const BREAK: &str = "\u{1f}";
/// The room for the lines of other runs, well below that of a session. The oldest give way.
const MAX_OTHER_BYTES: usize = 50_000;

/// What a draft has besides the figure.
pub(super) struct Draft {
    /// How the lines of this scenario can begin. New lines get the first.
    prefixes: Vec<String>,
    others: Vec<String>,
    /// The last step that was proposed, with its digest. Those up to it aren't proposed again.
    pub(super) proposed: Option<(Moment, u64)>,
}

impl Draft {
    /// Reads the lines. The figure has those that apply to this run.
    pub(super) fn read(lines: &[String], recording: &mut Recording) -> (Draft, Figure) {
        let mut draft = Draft { prefixes: prefixes(recording), others: Vec::new(), proposed: None };
        let (mut figure, mut bytes) = (Figure::default(), 0);
        for line in lines {
            if draft.apply(line, &mut figure, recording).is_none() {
                bytes += line.len();
                draft.others.extend((bytes <= MAX_OTHER_BYTES).then(|| line.clone()));
            }
        }
        (draft, figure)
    }

    fn apply(&mut self, line: &str, figure: &mut Figure, recording: &mut Recording) -> Option<()> {
        let mut words = self.prefixes.iter().find_map(|prefix| line.strip_prefix(prefix))?.splitn(7, ' ');
        let mut number = || words.next()?.parse::<u64>().ok();
        let (moment, digest) = (Moment { events: number()?, at: Time::from_micros(number()?) }, number()?);
        let world = recording.at(moment).world();
        if (Moment::of(world), world.digest()) != (moment, digest) {
            return None;
        }
        let (kind, stop, question) = (words.next()?, words.next()?.parse().ok(), words.next()?);
        let text = words.next().unwrap_or_default().replace(BREAK, "\n");
        match kind {
            "title" => _ = figure.title.get_or_insert(text),
            "proposed" => self.proposed = self.proposed.max(Some((moment, digest))),
            "step" | "reworded" => {
                let step = Step {
                    moment,
                    stop,
                    caption: (kind == "reworded").then_some(text),
                    question: (question != "-").then(|| question.to_owned()),
                };
                figure.steps.insert(figure.steps.partition_point(|other| other.moment <= moment), step);
            }
            _ => return None,
        }
        Some(())
    }

    /// The lines for a figure, and then those of other runs.
    pub(super) fn write(&self, figure: &Figure, facts: &[Facts]) -> Vec<String> {
        let line = |(Moment { events, at }, digest), head: &str, text: &str| {
            format!(
                "{}{events} {} {digest} {head} {}",
                self.prefixes[0],
                at.as_micros(),
                text.replace('\n', BREAK)
            )
        };
        let mut lines = Vec::from_iter(self.proposed.map(|place| line(place, "proposed - -", "")));
        lines.extend(
            figure
                .title
                .as_ref()
                .map(|title| line((figure.steps[0].moment, facts[0].digest), "title - -", title)),
        );
        for (Step { moment, caption, stop, question }, facts) in figure.steps.iter().zip(facts) {
            let kind = if caption.is_some() { "reworded" } else { "step" };
            let stop = stop.map_or("-".to_owned(), |stop| stop.to_string());
            let head = [kind, &stop, question.as_deref().unwrap_or("-")].join(" ");
            lines.push(line((*moment, facts.digest), &head, caption.as_deref().unwrap_or_default()));
        }
        lines.extend_from_slice(&self.others);
        lines
    }
}

/// `SOURCE` is a hash of the scenario. A lesson can be reworded, so it also goes by its name, with the number of its stops, because
/// `STOP` counts them.
fn prefixes(recording: &Recording) -> Vec<String> {
    let text = recording.source.to_string();
    let hash = text.bytes().fold(0_u32, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into()));
    let by_name = recording.lesson.map(|name| format!("{FIGURE_LINE}{name}/{} ", recording.stops.len()));
    by_name.into_iter().chain([format!("{FIGURE_LINE}{hash} ")]).collect()
}
