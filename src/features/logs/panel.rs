//! The logs, aligned by index, with the state machines beside them.
//!
//! Logs get long, so only the visible columns are rendered, with spacers for the others. The widths here must therefore
//! match the style sheet.

use player::LogCell;
use raft::{LogIndex, Term};
use web_sys::Element;

use super::LogView;
use super::copies::Copies;
use super::table::{Cell, Columns, MAX_WIDE_COLUMNS, Row, Table};
use crate::features::prelude::*;
use crate::features::shared::classes::{committed_class, term_class};
use crate::features::{logs, look};
use crate::ui::{keyed, style, use_stored, use_width};
use crate::words;

/// The distance between two columns, in pixels, as in the style sheet.
const PITCH: u64 = 51;
/// The number of characters that fit into a cell, however wide they are.
const MAX_CELL_CHARS: usize = 4;
/// The width of the column for entries that are in all snapshots.
const BASE_WIDTH: u64 = 81;
/// The width of the fixed parts on the left and on the right.
const FIXED_WIDTH: u64 = 74 + 124;
/// The largest distance from the end that counts as the end, in pixels.
const END_TOLERANCE: i32 = 24;

#[derive(PartialEq, Properties)]
pub(crate) struct LogsProps {
    pub(crate) table: Rc<Table>,
    /// The card of the selected cell.
    pub(crate) entry: Html,
    pub(crate) on: Callback<Command>,
}

/// The logs. They stay at the end unless the visitor scrolls back.
#[component]
pub(crate) fn Logs(LogsProps { table, entry, on }: &LogsProps) -> Html {
    let node = use_node_ref();
    // Where the end was when it was last scrolled into view.
    let end = use_stored(|| 0);
    let started = use_stored(|| table.columns.start);
    let width = use_width(&node, 0);
    let (scroller, seen, placed, look) = (node.clone(), Rc::clone(table), end.clone(), on.clone());
    let scrolled = Callback::from(move |()| report_view(&scroller, &seen, placed.get(), &look));
    let (drawn, seen, report) = (node.clone(), Rc::clone(table), scrolled.clone());
    // Only if there are other columns or a different width: reading the position makes the browser lay out the page.
    use_effect_with((table.columns, table.view, table.sought, width), move |_| {
        let Some(scroller) = drawn.cast::<Element>() else { return };
        let has_moved = started.replace(seen.columns.start) != seen.columns.start;
        match seen.view.from {
            None => {
                scroller.set_scroll_left(scroller.scroll_width());
                end.set(scroller.scroll_left());
                seen.sought.inspect(|index| scroll_into_view(&scroller, &seen, *index));
            }
            // When old columns are removed, the visible ones must not move.
            Some(from) if has_moved => scroller.set_scroll_left(left_of(&seen, from) as i32),
            Some(_) => {}
        }
        report.emit(());
    });
    let onscroll = scrolled.reform(|_: Event| ());
    // A class for the style sheet: looking for `:focus-visible` with `:has()` would slow down every frame.
    let has_ring = use_state_eq(|| false);
    let ringed = has_ring.then_some("ringed");
    let track_focus = Callback::from(move |event: Event| {
        let shows_focus = |focused: Element| focused.matches(":focus-visible").unwrap_or(false);
        has_ring.set(event.target_dyn_into().is_some_and(shows_focus));
    });
    let (onfocusin, onkeyup) = (track_focus.reform(Event::from), track_focus.reform(Event::from));
    let onfocusout = track_focus.reform(Event::from);
    let is_empty = table.rows.iter().all(|row| row.base == 0 && row.cells.is_empty());
    html! {
        <div role="group" class={classes!("logs", is_empty.then_some("empty"))} aria-label={translated("Logs")}>
            <div class="heading">
                <h2>{ translated("Logs") }</h2>
                if table.view.from.is_some() {
                    { button(logs::Command::End, None, on) }
                }
                { legend(table) }
            </div>
            <div class={classes!("scroller", ringed)} ref={node.clone()} {onscroll} {onfocusin} {onkeyup} {onfocusout}>
                { grid(table, node, scrolled, on) }
            </div>
            { table.copies.as_ref().map(Copies::draw) }
            { entry.clone() }
        </div>
    }
}

/// The symbols that the table has at the moment.
fn legend(table: &Table) -> Html {
    let cells = || table.rows.iter().flat_map(|row| &row.cells);
    html! {
        <ul class={classes!("legend", term_class(Term(cells().map(|cell| cell.term).max().unwrap_or(0))))}>
            if !is_wide(table) && table.rows.iter().all(|row| !row.is_plain) {
                <li>{ translated("bold number: term") }</li>
            }
            if table.has_commits {
                <li>{ words::entry_symbol(true) }</li>
                <li>{ words::entry_symbol(false) }</li>
            }
            // While time runs, it would flicker.
            if table.is_paused && cells().any(|cell| !cell.on_disk) {
                <li><i class="swatch unsynced" />{ translated("not on disk") }</li>
            }
            if table.rows.iter().any(|row| row.progress.is_some()) {
                <li><i class="tick next" />{ translated("next to send") }</li>
                <li><i class="tick match" />{ translated("matching") }</li>
            }
        </ul>
    }
}

fn columns(table: &Table) -> u64 {
    table.view.capacity + u64::from(1 < table.columns.first)
}

/// Whether the cells have room for words.
fn is_wide(table: &Table) -> bool {
    table.is_whole && columns(table) <= MAX_WIDE_COLUMNS
}

/// The table. The focus is on the table as a whole, because cells come and go with the logs.
fn grid(table: &Rc<Table>, scroller: NodeRef, scrolled: Callback<()>, on: &Callback<Command>) -> Html {
    let (key_table, on_key) = (Rc::clone(table), on.clone());
    let onkeydown = move |event: KeyboardEvent| {
        if event.alt_key() || event.ctrl_key() || event.meta_key() {
            return;
        }
        let (Some(cell), Some(scroller)) =
            (key_table.cell_after_key(&event.key()), scroller.cast::<Element>())
        else {
            return;
        };
        event.prevent_default();
        if let Some(index) = cell.index {
            scroll_into_view(&scroller, &key_table, index);
            scrolled.emit(());
        }
        on_key.emit(logs::Command::Choose(cell).into());
    };
    let choose = on.filter_reform(|event: MouseEvent| clicked(&event.target_dyn_into()?));
    let onclick = move |event| _ = choose.emit(event);
    let Columns { first, until, last, .. } = table.columns;
    let is_visible = |cell: LogCell| cell.index.is_none_or(|LogIndex(at)| first <= at && at <= until);
    let chosen = table.chosen.filter(|cell| is_visible(*cell)).map(|_| CHOSEN_ID);
    let columns = columns(table);
    // The style sheet leaves out what has no room.
    let has_state =
        table.rows.iter().any(|row| row.machine.as_ref().is_some_and(|values| !values.is_empty()));
    let crowding = [(!is_wide(table), "several"), (6 < columns, "many"), (!has_state, "stateless")];
    let class = match table.is_whole {
        true => classes!("whole", crowding.map(|(is, class)| is.then_some(class)).to_vec()),
        false => classes!(table.scrolls().then_some("scrolls")),
    };
    let size = format!("--columns:{columns};--rows:{}", table.rows.len());
    // A prerendered table has no style property. `xtask/site/places.mjs` writes a rule for each such attribute.
    let prerendered = (!cfg!(target_arch = "wasm32")).then(|| size.clone());
    html! {
        <table {class} ~style={style(size)} data-style={prerendered} role="grid" tabindex="0" aria-label={translated("Logs of all servers")} aria-activedescendant={chosen}
            aria-colcount={(last + 2).to_string()} {onkeydown} {onclick}>
            { indexes(table) }
            <tbody>
                for row in table.rows.iter() {
                    { keyed(u64::from(row.server.number()), log_row, (row.clone(), table.columns, is_wide(table))) }
                }
            </tbody>
        </table>
    }
}

/// The element id of the selected cell.
const CHOSEN_ID: &str = "chosen-cell";

/// A spacer for this many columns.
fn spacer(columns: u64) -> Html {
    if columns == 0 {
        return Html::default();
    }
    html! { <td class="spacer" aria-hidden="true" ~style={style(format!("min-width:{}px", columns * PITCH - 3))} /> }
}

/// A part of the frame around the entries in focus, if this index is one of them.
fn frame(row: &Row, index: u64) -> Option<Html> {
    let is = |index: u64| row.framed.contains(&index);
    let class = classes!((!is(index - 1)).then_some("first"), (!is(index + 1)).then_some("last"));
    is(index).then(|| html! { <u {class} /> })
}

fn indexes(table: &Table) -> Html {
    let Columns { start, first, until, last } = table.columns;
    let header = |index: u64| {
        let frame = table.rows.first().and_then(|row| frame(row, index));
        html! {
            <th scope="col" key={index} class={frame.is_some().then_some("framed")} aria-colindex={(index + 1).to_string()}>
                { if is_wide(table) { tr!("entry {index}") } else { index.to_string() } }{ frame }
            </th>
        }
    };
    html! {
        <thead>
            <tr aria-rowindex="1">
                <th scope="col"><span class="unseen">{ translated("Server") }</span></th>
                if 1 < start {
                    <th scope="col" class="base">{ tr!("up to {}", start - 1) }</th>
                }
                { spacer(first - start) }
                { for (first..=until).map(header) }
                { spacer(last - until) }
                <th scope="col" class="kv"><span>{ translated("state") }</span></th>
            </tr>
        </thead>
    }
}

/// The log of a server.
fn log_row((row, columns, is_wide): &(Rc<Row>, Columns, bool)) -> Html {
    let Columns { start, first, until, last } = *columns;
    let machine = row.machine.clone().unwrap_or("—".to_owned());
    let covered = row.base.min(until);
    let rest = first.max(covered + 1);
    let chosen = row.chosen.is_some_and(|cell| cell.index.is_none());
    let is_next = row.progress.is_some_and(|marks| marks.next == last + 1);
    html! {
        <tr class={classes!(row.status.name(), row.is_selected.then_some("selected"), row.is_named.then_some("named"), row.is_quiet.then_some("quiet"))} data-log={row.server.number().to_string()}>
            <th scope="row">{ row.server }{ " " }{ text::sign(row.status) }</th>
            if 1 < start {
                <td class="cell snapshot base">{ (row.base + 1 == start).then(|| snapshot_label(row, 1)) }</td>
            }
            { spacer(first - start) }
            if first <= covered {
                <td class={classes!("cell", "snapshot", row.named.iter().any(|index| *index <= covered).then_some("named"))} colspan={(covered + 1 - first).to_string()} data-index={covered.to_string()}
                    id={row.chosen.is_some_and(|cell| cell.index.is_some_and(|at| at.0 <= covered)).then_some(CHOSEN_ID)}>
                    { snapshot_label(row, covered + 1 - first) }
                </td>
            }
            for index in rest..=until {
                { cell(row, first, index, *is_wide) }
            }
            { spacer(last - until) }
            <td class={classes!("kv", chosen.then_some("chosen"), is_next.then_some("next"))} data-index="state" title={machine.clone()}
                id={chosen.then_some(CHOSEN_ID)}><span>{ machine }</span></td>
        </tr>
    }
}

/// The snapshot of a server: its last index and term, with a short text if there is little room.
fn snapshot_label(row: &Row, columns: u64) -> Html {
    let title = tr!("snapshot up to entry {}, term {}", row.base, row.base_term);
    if 5 <= columns {
        return html! { <span>{ title }</span> };
    }
    let word = if columns < 3 { "" } else { translated("snapshot ") };
    html! { <span {title}>{ word }<b>{ "≤ " }{ row.base }</b>{ " t" }{ row.base_term }</span> }
}

fn cell(row: &Row, first: u64, index: u64, is_wide: bool) -> Html {
    let is = |class: &'static str, condition: bool| condition.then_some(class);
    let chosen = row.chosen.is_some_and(|cell| cell.index == Some(LogIndex(index)));
    let marks = [
        is("next", row.progress.is_some_and(|marks| marks.next == index)),
        is("match", row.progress.is_some_and(|marks| marks.matched == index)),
        is("chosen", chosen),
        is("named", row.named.contains(&index)),
        is("framed", row.framed.contains(&index)),
        is("quiet", row.dims_entries && !row.framed.contains(&index)),
    ];
    let id = is(CHOSEN_ID, chosen);
    let Some(cell) = row.cell(first, index) else {
        return html! { <td key={index} class={classes!("none", marks.to_vec())} {id} data-index={index.to_string()}>{ frame(row, index) }</td> };
    };
    let state = [
        if MAX_CELL_CHARS < language::width(&cell.label) { "long" } else { "" },
        committed_class(cell.committed),
        if cell.on_disk { "" } else { "unsynced" },
        if cell.changed { "changed" } else { "" },
    ];
    let term =
        (!row.is_plain).then(|| if is_wide { tr!("term {}", cell.term) } else { cell.term.to_string() });
    // Beside a long command there is only room for the short form.
    let beside = |term: &String| {
        if language::width(&cell.label) < 4 { term.replace(' ', "\u{a0}") } else { format!("t{}", cell.term) }
    };
    html! {
        <td key={index} class={classes!("cell", term_class(Term(cell.term)), state.to_vec(), marks.to_vec())} {id}
            data-index={index.to_string()} aria-label={if row.is_plain { cell.command.clone() } else { label(cell, index) }}>
            <i data-term={term.as_ref().map(beside)}>{ &cell.label }</i><b>{ term }</b>{ frame(row, index) }
        </td>
    }
}

/// A description of a cell for screen readers.
fn label(Cell { term, command, committed, on_disk, .. }: &Cell, index: u64) -> String {
    let committed = match committed {
        Some(true) => translatable(", committed"),
        Some(false) => translatable(", not known to be committed"),
        None => "",
    };
    let on_disk = if *on_disk { "" } else { translated(", not on disk yet") };
    tr!("entry {index}, term {term}, {command}") + translated(committed) + on_disk
}

/// What a click selects: a cell, or a server by its name.
fn clicked(target: &Element) -> Option<Command> {
    let near = |selector, name| target.closest(selector).ok().flatten()?.get_attribute(name);
    let server = ServerId::new(near("[data-log]", "data-log")?.parse().ok()?);
    let Some(index) = near("[data-index]", "data-index") else {
        return Some(look::Command::Select(server).into());
    };
    Some(logs::Command::Choose(LogCell { server, index: index.parse().ok().map(LogIndex) }).into())
}

/// The width of everything before an index.
fn left_of(table: &Table, index: u64) -> u64 {
    let base = if 1 < table.columns.start { BASE_WIDTH } else { 0 };
    base + index.saturating_sub(table.columns.start) * PITCH
}

/// Reports the visible part if it has changed. The view stays at the end until the visitor scrolls back.
fn report_view(scroller: &NodeRef, table: &Table, end: i32, on: &Callback<Command>) {
    let Some(scroller) = scroller.cast::<Element>() else { return };
    let (left, width) = (scroller.scroll_left(), scroller.client_width());
    let is_at_end = scroller.scroll_width() - width - left <= END_TOLERANCE;
    let follows = table.view.from.is_none() && end - END_TOLERANCE <= left;
    let start = table.columns.start;
    let view = visible_range(left, width, is_at_end || follows, left_of(table, start), start);
    if view != table.view && 0 < width && !table.is_whole {
        on.emit(logs::Command::Scroll(view).into());
    }
}

/// The visible part in steps of a few columns, so that not every pixel causes a rendering.
fn visible_range(left: i32, width: i32, is_at_end: bool, before: u64, start: u64) -> LogView {
    const STEP: u64 = 4;
    let pixels = |length: i32| u64::try_from(length).unwrap_or(0);
    let capacity = (pixels(width).saturating_sub(FIXED_WIDTH) / PITCH).max(1);
    let hidden = pixels(left).saturating_sub(before) / PITCH;
    LogView { from: (!is_at_end).then_some(start + hidden / STEP * STEP), capacity }
}

/// Scrolls a column into view.
fn scroll_into_view(scroller: &Element, table: &Table, LogIndex(index): LogIndex) {
    let left = left_of(table, index);
    let right = (left + PITCH + FIXED_WIDTH) as i32 - scroller.client_width();
    let now = scroller.scroll_left();
    scroller.set_scroll_left(now.min(left as i32).max(right));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_visible_part_follows_from_the_position_and_the_width() {
        let width = (FIXED_WIDTH + 7 * PITCH) as i32 + 5;
        let check = |left, is_at_end, before, start, from| {
            assert_eq!(visible_range(left, width, is_at_end, before, start), LogView { from, capacity: 7 });
        };
        check(0, true, 0, 1, None);
        check(0, false, 0, 1, Some(1));
        check(4 * PITCH as i32, false, 0, 1, Some(5));
        check(7 * PITCH as i32, false, 0, 1, Some(5));
        check((BASE_WIDTH + 8 * PITCH) as i32, false, BASE_WIDTH, 251, Some(259));
        assert_eq!(visible_range(0, 10, false, 0, 1).capacity, 1, "there is always room for one");
    }
}
