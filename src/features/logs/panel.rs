//! The panel that shows all logs, aligned by index, with each server's state machine next to its log.

use player::LogCell;
use raft::LogIndex;
use web_sys::Element;

use super::cells::{CHOSEN_ID, Header, indexes, log_row};
use super::counts;
use super::marks::Grid;
use super::pointers;
use super::probes::Probes;
use super::reasons::Reason;
use super::row::Row;
use super::steps;
use super::table::{Reserved, Table};
use crate::features::prelude::*;
use crate::features::{logs, look};
use crate::ui::{keyed, style};
use crate::words;

#[derive(PartialEq, Properties)]
pub(crate) struct LogsProps {
    pub(crate) table: Rc<Table>,
    pub(crate) on: Callback<Command>,
}

/// The logs panel.
#[component]
pub(crate) fn Logs(LogsProps { table, on }: &LogsProps) -> Html {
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
    let key = pointer_key(table);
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
                { key.clone() }{ legend(table) }
            </div>
            <div class={classes!("log-grid", ringed)} {onfocusin} {onkeyup} {onfocusout}>
                { grid(table, on) }
            </div>
            if table.matches.is_none() {
                <div class="logs-foot">{ deleted }{ foot }{ key.filter(|_| table.pointers.is_empty()) }</div>
            }
        </div>
    }
}

/// Says whose nextIndex the triangles under the logs are.
fn pointer_key(table: &Table) -> Option<Html> {
    let of_leader = |is_old: bool| {
        let next =
            table.rows.iter().filter_map(|row| row.next).find(|next| next.is_of_old_leader == is_old)?;
        let class = classes!("next", is_old.then_some("old"));
        Some(html! { <span><u {class} />{ tr!("{}'s nextIndex", next.leader) }</span> })
    };
    let keys = [false, true].map(of_leader);
    keys.iter().any(Option::is_some).then(
        || html! { <p class="index-key" aria-hidden="true">{ for keys.clone().into_iter().flatten() }</p> },
    )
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
            if table.rows.iter().any(|row| row.matched.is_some()) {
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
    let is_there = |cell: &LogCell| cell.index.is_none_or(|index| index.0 <= table.last);
    let chosen = table.chosen.filter(is_there).map(|_| CHOSEN_ID);
    let layout = &table.layout;
    let rows = table.reserved.map_or(table.rows.len(), |reserved| reserved.rows as usize);
    let reserved = table.reserved.filter(|_| table.known().is_none());
    let grid = Grid {
        layout,
        servers: table.rows.iter().map(|row| row.server).collect(),
        pointed: reserved.map_or(ServerSet::EMPTY, |reserved| reserved.pointed),
        has_terms: table.rows.iter().all(|row| !row.is_plain),
    };
    let foot = steps::marks(&table.argument, grid)
        .or_else(|| table.matches.as_ref().map(|matches| matches.draw(layout)));
    // The widths also hold for the logs as one server sees them, so that opening its card moves no cell.
    let state =
        table.reserved.map_or(layout.state, |reserved| if reserved.hides_state { 0 } else { reserved.state });
    let class = classes!(
        foot.is_some().then_some("with-foot"),
        reserved.is_some_and(|reserved| reserved.has_values).then_some("with-values"),
        table.reserved.is_some_and(|reserved| reserved.has_ghost).then_some("with-ghost"),
        table.argument.values.is_some().then_some("about-values"),
        (state == 0).then_some("stateless")
    );
    let lines = |row: &Rc<Row>| {
        let log = keyed(u64::from(row.server.number()), log_row, (row.clone(), layout.clone()));
        let gap = |reserved: Reserved| {
            let class = classes!("gap", reserved.pointed.contains(row.server).then_some("for-pointers"));
            html! { <tr key={format!("gap-{}", row.server)} {class} aria-hidden="true"><td /></tr> }
        };
        let pointers = steps::line_of_pointers(&table.pointers, row.server, &layout.columns);
        [Some(log), pointers.or_else(|| table.reserved.map(gap))]
    };
    let size = format!(
        "{};--rows:{rows};--state-width:{}",
        layout.style(),
        table.reserved.map_or(state, |reserved| reserved.state)
    );
    let header = Header {
        emphasized: &table.emphasized,
        key: table.key.as_deref(),
        corner: html! { <Probes {on} /> },
    };
    // A prerendered table has no inline style. Instead, `xtask/site/places.mjs` generates a CSS rule for each `data-style` attribute.
    let prerendered = (!cfg!(target_arch = "wasm32")).then(|| size.clone());
    html! {
        <table {class} ~style={style(size)} data-style={prerendered} data-form={layout.form.name()} data-forms={table.other_forms.clone()} role="grid" tabindex="0" aria-label={translated("Logs of all servers")} aria-activedescendant={chosen}
            aria-colcount={(layout.columns.last().map_or(0, |column| column.to) + 2).to_string()} {onkeydown} {onclick}>
            { indexes(layout, table.rows.first(), header) }
            <tbody>{ for table.rows.iter().flat_map(lines).flatten() }</tbody>
            { foot.clone().unwrap_or_default() }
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
