//! The marks of a step that are drawn on the stage: `groups`, `values`, and a comparison of two `terms`. Those in the logs are in
//! `logs/marks.rs`. This code arrives with the lessons.

mod groups;
mod outline;
mod terms;
mod values;

use player::{Callout, Target};

use super::geometry::Space;
use super::inputs::{Contents, StageInputs};
use crate::features::prelude::*;
use crate::ui::spoken;

/// The marks in one picture.
#[derive(Default)]
pub(super) struct DrawnMarks {
    /// What lies below the links and the servers.
    pub(super) below: Html,
    pub(super) above: Html,
    /// How many labels they have.
    pub(super) labels: usize,
    /// Two outlines that overlap are hard to follow among the links.
    pub(super) hides_idle_links: bool,
}

/// Draws the marks, and keeps later labels off them.
pub(super) fn draw(space: &mut Space, inputs: StageInputs<'_>) -> DrawnMarks {
    let argument = inputs.argument();
    let is_on_stage = |callout: &&Callout| matches!(callout.target, Target::One(_) | Target::Message { .. });
    let written = inputs.player.named().callouts.iter().filter(is_on_stage).count();
    let groups = groups::draw(&argument, written, space);
    let terms = argument.comparison.as_ref().and_then(|comparison| terms::draw(comparison, space));
    let (lines, terms) = terms.unwrap_or_default();
    // Beginners see the values at the servers anyway, and in rows they stand at the end of each log.
    let has_room_for_values = inputs.symbols.contents == Contents::Term && inputs.room.rows.is_none();
    let values = argument.values.as_ref().filter(|_| has_room_for_values);
    let (cables, values) =
        values.map(|values| values::draw(values, space, inputs.player)).unwrap_or_default();
    let in_words = argument.in_words();
    let description = (!in_words.is_empty())
        .then(|| html! { <g class="marks-in-words" role="img" aria-label={spoken(&in_words)} /> });
    DrawnMarks {
        below: html! { <g class="marks"><g>{ groups.below }</g>{ lines }{ cables }</g> },
        above: html! { <><g class="marks" aria-hidden="true"><g>{ groups.above }</g>{ terms }{ values }</g>{ description }</> },
        ..groups
    }
}
