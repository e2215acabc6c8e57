//! The panel that shows all logs, aligned by index, with each server's state machine next to its log. The panel only scrolls if the
//! differences between the logs don't fit into its width.

use player::LogCell;
use raft::LogIndex;
use web_sys::Element;

use super::LogView;
use super::cells::{CHOSEN_ID, indexes, log_row};
use super::columns::width_of;
use super::counts;
use super::marks::Grid;
use super::matches::Matches;
use super::pointers;
use super::reasons::Reason;
use super::steps;
use super::table::{Reserved, Row, Table};
use crate::features::prelude::*;
use crate::features::{logs, look};
use crate::ui::{keyed, style, use_width};
use crate::words;

/// The target width of a narrow column, in pixels. `FIXED_PX` is the width of the server names and the state machines together.
const NARROW_PX: u64 = 25;
const FIXED_PX: u64 = 100;
/// A scroll position within this many pixels of the right edge counts as scrolled to the end.
const END_TOLERANCE: i32 = 24;

#[derive(PartialEq, Properties)]
pub(crate) struct LogsProps {
    pub(crate) table: Rc<Table>,
    pub(crate) on: Callback<Command>,
}

/// The logs panel. It keeps the newest entries in view unless the visitor scrolls back.
#[component]
pub(crate) fn Logs(LogsProps { table, on }: &LogsProps) -> Html {
    let node = use_node_ref();
    let (width, view, used) = (use_width(&node, 0), table.view, width_of(&table.columns));
    let (scroller, report) = (node.clone(), on.clone());
    let onscroll = move |_| {
        let Some(scroller) = scroller.cast::<Element>() else { return };
        let is_scrolled_back =
            END_TOLERANCE < scroller.scroll_width() - scroller.client_width() - scroller.scroll_left();
        if is_scrolled_back != view.is_scrolled_back {
            report.emit(logs::Command::Scroll(LogView { is_scrolled_back, ..view }).into());
        }
    };
    let (scroller, report) = (node.clone(), on.clone());
    use_effect_with((width, view, used, table.chosen), move |_| {
        let room = width.saturating_sub(FIXED_PX) / NARROW_PX;
        if 0 < width && room != view.room {
            report.emit(logs::Command::Scroll(LogView { room, ..view }).into());
        }
        // Only read positions if the table is wide enough to scroll, because reading them forces the browser to lay out the page.
        if let Some(scroller) = scroller.cast::<Element>().filter(|_| room < used) {
            match scroller.query_selector(&format!("#{CHOSEN_ID}")) {
                Ok(Some(chosen)) => scroll_into_view(&scroller, &chosen),
                _ if !view.is_scrolled_back => scroller.set_scroll_left(scroller.scroll_width()),
                _ => {}
            }
        }
    });
    // Track the focus ring with a CSS class. Matching `:focus-visible` with `:has()` in the style sheet would slow down every animation
    // frame.
    let has_ring = use_state_eq(|| false);
    let ringed = has_ring.then_some("ringed");
    let track_focus = Callback::from(move |event: Event| {
        let shows_focus = |focused: Element| focused.matches(":focus-visible").unwrap_or(false);
        has_ring.set(event.target_dyn_into().is_some_and(shows_focus));
    });
    let (onfocusin, onkeyup) = (track_focus.reform(Event::from), track_focus.reform(Event::from));
    let onfocusout = track_focus.reform(Event::from);
    let has_terms = table.rows.iter().all(|row| !row.is_plain);
    let counts = counts::code().map(|code| (code.draw)(&table.counts, has_terms));
    let (deleted, count) = counts.map(|counts| (counts.deleted, counts.count)).unwrap_or_default();
    let foot = table.reason.as_ref().map_or(count, Reason::draw);
    let known = table.known();
    let title = known.map_or_else(|| tr!("Logs"), |known| tr!("Logs, as {} sees them", known.seen_by));
    let key = known.filter(|known| known.has_indexes).map(|_| html! { <p class="index-key"><span>{ translated("known up to matchIndex") }</span>{ "▲ nextIndex" }</p> });
    let (lines, height) = match table.reserved {
        Some(reserved) => (reserved.pointed.len() as usize, 0),
        None => (pointers::lines(&table.pointers), pointers::height(&table.pointers)),
    };
    let size = format!("--pointer-lines:{lines};--pointer-height:{height}");
    let prerendered = (!cfg!(target_arch = "wasm32") && lines > 0).then(|| size.clone());
    html! {
        <div role="group" class={classes!("logs", known.map(|_| "as-known"))} ~style={style(size)} data-style={prerendered} aria-label={translated("Logs")}>
            <div class="heading">
                <h2>{ title }</h2>
                if view.is_scrolled_back {
                    { button(logs::Command::End, None, on) }
                }
                { legend(table) }
            </div>
            <div class={classes!("scroller", ringed)} ref={node} {onscroll} {onfocusin} {onkeyup} {onfocusout}>
                { grid(table, on) }
            </div>
            <div class="below-logs">
                <div>{ deleted }</div>
                if table.matches.is_none() {
                    <div class="logs-foot">{ key }{ foot }</div>
                }
            </div>
        </div>
    }
}

/// Draws a legend for the symbols that currently appear in the table.
fn legend(table: &Table) -> Html {
    if let Some(known) = table.known() {
        return html! {
            <ul class="legend">
                <li><i class="swatch unknown" />{ tr!("unknown to {}", known.seen_by) }</li>
                if table.explains_commits { <li>{ words::entry_symbol(false) }</li><li>{ words::entry_symbol(true) }</li> }
            </ul>
        };
    }
    let mut cells = table.rows.iter().flat_map(|row| row.cells.iter().flatten());
    html! {
        <ul class="legend">
            if table.explains_commits {
                <li>{ words::entry_symbol(false) }</li>
                <li class="full-cell">{ words::entry_symbol(true) }</li>
            }
            if cells.clone().any(|cell| cell.committed.is_none()) {
                <li><b>{ "? " }</b>{ translated("may or may not be committed") }</li>
            }
            // The legend lists *not on disk* only while playback is paused, because the item would flicker during playback.
            if table.is_paused && cells.any(|cell| !cell.on_disk) {
                <li><i class="swatch unsynced" />{ translated("not on disk") }</li>
            }
            if table.rows.iter().any(|row| row.progress.is_some()) {
                <li><i class="tick next" />{ translated("next to send") }</li>
                <li><i class="tick match" />{ translated("matching") }</li>
            }
        </ul>
    }
}

/// Draws the table. The table as a whole takes the keyboard focus, because cells appear and disappear as the logs change.
fn grid(table: &Rc<Table>, on: &Callback<Command>) -> Html {
    let (key_table, on_key) = (Rc::clone(table), on.clone());
    let onkeydown = move |event: KeyboardEvent| {
        let is_chord = event.alt_key() || event.ctrl_key() || event.meta_key();
        if let Some(cell) = key_table.cell_after_key(&event.key()).filter(|_| !is_chord) {
            event.prevent_default();
            on_key.emit(logs::Command::Choose(cell).into());
        }
    };
    let choose = on.filter_reform(|event: MouseEvent| clicked(&event.target_dyn_into()?));
    let onclick = move |event| _ = choose.emit(event);
    let is_there = |cell: &LogCell| cell.index.is_none_or(|index| index.0 <= table.last());
    let (chosen, width) = (table.chosen.filter(is_there).map(|_| CHOSEN_ID), width_of(&table.columns));
    // The style sheet uses the length of the longest state machine text to hide what doesn't fit.
    let letters =
        table.rows.iter().filter_map(|row| Some(language::width(row.machine.as_ref()?))).max().unwrap_or(0);
    let letters =
        table.reserved.filter(|_| table.known().is_none()).map_or(letters, |reserved| reserved.state_letters);
    let rows = table.reserved.map_or(table.rows.len(), |reserved| reserved.rows as usize);
    let reserved = table.reserved.filter(|_| table.known().is_none());
    let grid = Grid {
        columns: &table.columns,
        servers: table.rows.iter().map(|row| row.server).collect(),
        pointed: reserved.map_or(ServerSet::EMPTY, |reserved| reserved.pointed),
        has_terms: table.rows.iter().all(|row| !row.is_plain),
    };
    let foot = steps::marks(&table.argument, grid).or_else(|| table.matches.as_ref().map(Matches::draw));
    let class = classes!(
        foot.is_some().then_some("with-foot"),
        (12 < width).then_some("many"),
        reserved.is_some_and(|reserved| reserved.has_values).then_some("with-values"),
        reserved.is_some_and(|reserved| reserved.has_ghost).then_some("with-ghost"),
        table.argument.values.is_some().then_some("about-values"),
        (letters == 0 || reserved.is_some_and(|reserved| reserved.hides_state)).then_some("stateless")
    );
    let lines = |row: &Rc<Row>| {
        let log = keyed(u64::from(row.server.number()), log_row, (row.clone(), table.columns.clone()));
        let gap = |reserved: Reserved| {
            let class = classes!("gap", reserved.pointed.contains(row.server).then_some("for-pointers"));
            html! { <tr key={format!("gap-{}", row.server)} {class} aria-hidden="true"><td /></tr> }
        };
        let pointers = steps::line_of_pointers(&table.pointers, row.server, &table.columns);
        [Some(log), pointers.or_else(|| table.reserved.map(gap))]
    };
    let size = format!("--columns:{width};--rows:{rows};--letters:{letters}");
    // A prerendered table has no inline style. Instead, `xtask/site/places.mjs` generates a CSS rule for each `data-style` attribute.
    let prerendered = (!cfg!(target_arch = "wasm32")).then(|| size.clone());
    html! {
        <table {class} ~style={style(size)} data-style={prerendered} role="grid" tabindex="0" aria-label={translated("Logs of all servers")} aria-activedescendant={chosen}
            aria-colcount={(table.last() + 2).to_string()} {onkeydown} {onclick}>
            { indexes(&table.columns, table.rows.first(), table.has_long_headers, table.key.as_deref()) }
            <tbody>{ for table.rows.iter().flat_map(lines).flatten() }</tbody>
            { foot }
        </table>
    }
}

/// The command for a click in the table. A click on a cell selects the cell, and a click on a server's name selects the server.
fn clicked(target: &Element) -> Option<Command> {
    let near = |selector, name| target.closest(selector).ok().flatten()?.get_attribute(name);
    let server = ServerId::new(near("[data-log]", "data-log")?.parse().ok()?);
    let Some(index) = near("[data-index]", "data-index") else {
        return Some(look::Command::Select(server).into());
    };
    Some(logs::Command::Choose(LogCell { server, index: index.parse().ok().map(LogIndex) }).into())
}

/// Scrolls horizontally until the cell is visible and not covered by the server names.
fn scroll_into_view(scroller: &Element, cell: &Element) {
    let [frame, cell] = [scroller, cell].map(Element::get_bounding_client_rect);
    let by = (cell.right() - frame.right()).max(0.0).min(cell.left() - frame.left() - FIXED_PX as f64 / 2.0);
    scroller.set_scroll_left(scroller.scroll_left() + by as i32);
}
