//! Marks are drawings that support a step's explanation: outlines around `groups` of servers, the servers' `values`, and a comparison of
//! two `terms`. The marks inside the logs are in `logs/marks.rs`. This code is in the lazy chunk for lessons.

mod groups;
mod outline;
mod terms;
mod values;

use player::{Callout, Target};

use super::geometry::Space;
use super::inputs::{Contents, StageInputs};
use crate::features::prelude::*;
use crate::ui::spoken;

/// The rendered annotations (marks) of a lesson step, such as outlines around groups of servers.
#[derive(Default)]
pub(super) struct DrawnMarks {
    /// The layer that is drawn underneath the links and the servers.
    pub(super) below: Html,
    pub(super) above: Html,
    /// The number of labels that the annotations use.
    pub(super) labels: usize,
    /// Whether to hide idle links, because they make overlapping outlines hard to follow.
    pub(super) hides_idle_links: bool,
}

/// Draws the current step's annotations, and reserves their space so that later labels don't cover them.
pub(super) fn draw(space: &mut Space, inputs: StageInputs<'_>) -> DrawnMarks {
    let argument = inputs.argument();
    let is_on_stage = |callout: &&Callout| matches!(callout.target, Target::One(_) | Target::Message { .. });
    let written = inputs.player.named().callouts.iter().filter(is_on_stage).count();
    let groups = groups::draw(&argument, written, space);
    let terms = argument.comparison.as_ref().and_then(|comparison| terms::draw(comparison, space));
    let (lines, terms) = terms.unwrap_or_default();
    // Skip the value annotations in two cases in which the values are already visible. Beginners see them next to the servers, and the
    // layout with one row per server shows them at the end of each log.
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
