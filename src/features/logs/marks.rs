//! The annotations that a lesson step draws below the logs: ghost rows (extra rows of entries, such as deleted ones), and the comparison of
//! two cells.

use player::argument::{Argument, Comparison, Ghost, Side};

use super::cells::{as_wide_as, entry};
use super::columns::{Column, percent_of};
use super::fit::Layout;
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::ui::style;

/// The layout of the log table, which the annotations must line up with.
#[derive(Clone, Copy)]
pub(super) struct Grid<'a> {
    pub(super) layout: &'a Layout,
    /// The servers that have a row in the table. `pointed` has the servers with an extra line below their row, for labels such as
    /// commitIndex that point at an entry.
    pub(super) servers: ServerSet,
    pub(super) pointed: ServerSet,
    /// Whether to show terms. This is false for beginners, who haven't learned about terms yet.
    pub(super) has_terms: bool,
}

/// The height of a ghost row (an extra row of entries below the logs), measured in lines of text. `COMPARISON_LINES` is the height of the
/// row that compares two cells.
pub(super) const GHOST_LINES: usize = 2;
const COMPARISON_LINES: usize = 3;

pub(super) fn lines(argument: &Argument) -> usize {
    GHOST_LINES * argument.ghosts.len() + COMPARISON_LINES * usize::from(argument.compares_cells())
}

/// Draws the table's footer, if the step has extra rows of entries or a comparison. The footer is hidden from screen readers, because the
/// picture of the cluster describes the same annotations in words.
pub(super) fn foot(argument: &Argument, grid: Grid<'_>) -> Option<Html> {
    let comparison = argument.comparison.as_ref().and_then(|comparison| comparison_row(comparison, grid));
    (argument.rows_below_logs() > 0).then(|| {
        html! { <tfoot class="marks" aria-hidden="true">{ comparison }{ for argument.ghosts.iter().map(|ghost| ghost_row(ghost, grid)) }</tfoot> }
    })
}

fn ghost_row(ghost: &Ghost, grid: Grid<'_>) -> Html {
    let cell = |column: &Column| {
        let Some(cell) = ghost.cells.iter().rfind(|cell| column.has(cell.index)) else {
            return html! { <td /> };
        };
        let tick = cell.is_matched.then(|| html! { <em>{ "✓" }</em> });
        html! {
            <td class={classes!("ghost-cell", term_class(cell.term))}>
                { entry(grid.has_terms.then_some(cell.term), &cell.label, grid.layout) }{ tick }
            </td>
        }
    };
    html! {
        <tr class={classes!("ghost", ghost.is_deleted.then_some("deleted"))}>
            <th><span>{ &ghost.name }</span></th>{ for grid.layout.columns.iter().map(cell) }<td />
        </tr>
    }
}

/// Draws the comparison of two cells: a bracket that hangs from the outer edges of the cells, with a label on it that shows both compared
/// values.
fn comparison_row(comparison: &Comparison, grid: Grid<'_>) -> Option<Html> {
    let place_of = |side: &Side| {
        grid.layout.columns.iter().position(|column| side.index.is_some_and(|index| column.has(index)))
    };
    let [first, second] = &comparison.sides;
    let is_reversed = (place_of(second)?, second.server) < (place_of(first)?, first.server);
    let [left, right] = if is_reversed { [second, first] } else { [first, second] };
    let (from, to) = (place_of(left)?, place_of(right)?);
    let wire = |class: &'static str, side: &Side| {
        let rows = grid.servers.iter().filter(|server| *server > side.server).count();
        let pointers = grid.pointed.iter().filter(|server| *server >= side.server).count();
        styled(class, format!("--rows-below:{rows};--pointers-below:{pointers}"))
    };
    let piece = |(place, column): (usize, &Column)| {
        let wires = html! {
            <>
                if (from..=to).contains(&place) { <s class="across" /> }
                if place == from { { wire("left", left) } }
                if place == to { { wire("right", right) } }
            </>
        };
        as_wide_as(*column, wires)
    };
    // Divide the free space around the label according to the bracket's position: the further right the bracket, the more space goes to the
    // label's left. This keeps the label inside the table and always in contact with the bracket.
    let bracket = percent_of(&grid.layout.columns[from..=to]);
    let [before, after] = [&grid.layout.columns[..from], &grid.layout.columns[to + 1..]]
        .map(|columns| styled("room", format!("--room:{}", 2 * percent_of(columns) + bracket)));
    let side =
        |side: &Side| html! { <b class={term_class(side.term)}>{ side.server }{ " " }{ &side.words }</b> };
    Some(html! {
        <tr class="comparison">
            <td />
            <td colspan={grid.layout.columns.len().to_string()}>
                <div class="tips">{ for grid.layout.columns.iter().enumerate().map(piece) }</div>
                <p>
                    { before }
                    <span>
                        { side(left) }<em>{ comparison.relation.sign(is_reversed) }</em>{ side(right) }
                        if let Some(label) = &comparison.label { <small>{ label }</small> }
                    </span>
                    { after }
                </p>
            </td>
            <td />
        </tr>
    })
}

/// An empty element whose style sets the CSS custom properties in `properties`. In a prerendered page, the script `xtask/site/places.mjs`
/// supplies those properties.
fn styled(class: &'static str, properties: String) -> Html {
    let prerendered = (!cfg!(target_arch = "wasm32")).then(|| properties.clone());
    html! { <s {class} ~style={style(properties)} data-style={prerendered} /> }
}
