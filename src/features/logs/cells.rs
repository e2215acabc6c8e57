//! Draws the rows of the log table. A cell's color shows its term. A cell is pale and dashed while the entry is only stored, and solid once
//! the server knows that the entry is committed.

use raft::{LogIndex, Term};

use super::columns::Column;
use super::fit::{Form, Layout};
use super::lengths::{Length, bold_width_of, command_width_of, is_condensed, shortened, width_of};
use super::row::{Cell, Row};
use super::sight::KnownLog;
use crate::features::prelude::*;
use crate::features::shared::classes::{committed_class, term_class};
use crate::ui::{only_spoken, spoken, style, with_spoken_forms};

/// The element id of the selected cell.
pub(super) const CHOSEN_ID: &str = "chosen-cell";

/// Draws `words`, such as *term 2*, in the wide forms, and `short` in the others. A table that may be prerendered gets both, and the style
/// sheet hides one, because only the browser can tell which form fits.
pub(super) fn by_form(words: &str, short: &str, layout: &Layout) -> Html {
    match layout.form {
        _ if layout.may_be_prerendered => {
            html! { <><span class="if-wide">{ words }</span><span class="unless-wide">{ short }</span></> }
        }
        Form::Wide | Form::WideLine => words.into(),
        _ => short.into(),
    }
}

/// Draws the contents of an entry's cell. `term` is `None` for beginners, who haven't learned about terms yet.
pub(super) fn entry(term: Option<Term>, label: &str, layout: &Layout) -> Html {
    let label = if command_width_of(label) <= layout.command {
        label.to_owned()
    } else {
        shortened(label, layout.command)
    };
    html! {
        <>
            if let Some(term) = term { <b aria-hidden="true">{ by_form(&tr!("term {term}"), &term.to_string(), layout) }</b> }
            if !label.is_empty() { <i data-condensed={is_condensed(&label).then_some("")} aria-hidden="true">{ &label }</i> }
        </>
    }
}

/// Draws an element that is as wide as a column. In a prerendered page, it gets its style from `xtask/site/places.mjs`.
pub(super) fn as_wide_as(column: Column, contents: Html) -> Html {
    let (width, prerendered) = percent(column);
    html! { <span ~style={style(width)} data-style={prerendered}>{ contents }</span> }
}

fn percent(column: Column) -> (String, Option<String>) {
    let width = if column.is_fold() { format!("--percent:{}", column.percent) } else { String::new() };
    let prerendered = (!cfg!(target_arch = "wasm32") && column.is_fold()).then(|| width.clone());
    (width, prerendered)
}

/// What the header row shows besides the indexes.
#[derive(Default)]
pub(super) struct Header<'a> {
    /// The indexes that the tally or the current step is about.
    pub(super) emphasized: &'a [u64],
    /// The heading of the state machines, if they show only one key.
    pub(super) key: Option<&'a str>,
    /// The contents of the corner above the servers' names.
    pub(super) corner: Html,
}

/// Draws the header row with the log indexes. `first` is the top row of logs.
pub(super) fn indexes(layout: &Layout, first: Option<&Rc<Row>>, header: Header<'_>) -> Html {
    let heading = |(place, &column): (usize, &Column)| {
        let is_spare = first.is_some_and(|row| row.shown < column.from);
        let is_emphasized = !column.is_fold() && header.emphasized.contains(&column.to);
        let class = classes!(
            column.is_fold().then_some("folded"),
            is_emphasized.then_some("emphasized"),
            is_spare.then_some("spare")
        );
        let Column { from, to: index, .. } = column;
        let words = match column {
            _ if is_spare => Html::default(),
            Column { is_gap: true, .. } => html! {
                <><span aria-hidden="true">{ column.heading() }</span>{ only_spoken(scenario::entry_range(LogIndex(from), LogIndex(index))) }</>
            },
            _ if column.is_fold() => column.heading().into(),
            _ => by_form(&tr!("entry {index}"), &index.to_string(), layout),
        };
        let (width, prerendered) = percent(column);
        html! {
            <th scope="col" key={layout.key(place)} {class} ~style={style(width)} data-style={prerendered} aria-colindex={(from + 1).to_string()}>{ words }</th>
        }
    };
    let has_indexes = first.and_then(|row| row.known.as_ref()).is_some_and(|known| known.has_indexes);
    let margin = if has_indexes {
        html! { <div class="indexes"><b>{ translated("match") }</b><b>{ translated("next") }</b></div> }
    } else {
        html! { <span>{ header.key.unwrap_or(translated("state")) }</span> }
    };
    html! {
        <thead>
            <tr aria-rowindex="1">
                <th scope="col"><span class="unseen">{ translated("Server") }</span>{ header.corner.clone() }</th>
                // Yew matches children from the last one, so without this fragment, a new column would rebuild the corner.
                <>{ for layout.columns.iter().enumerate().map(heading) }</>
                <th scope="col" class="kv">{ margin }</th>
            </tr>
        </thead>
    }
}

/// Draws one server's row: its name, its snapshot, its entries and its state machine.
pub(super) fn log_row((row, layout): &(Rc<Row>, Rc<Layout>)) -> Html {
    let machine = row.machine.clone().unwrap_or("—".to_owned());
    let covered = covered_by_snapshot(row, &layout.columns);
    let chosen = row.chosen.is_some_and(|cell| cell.index.is_none());
    let known = row.known.as_ref();
    let unheard = known.filter(|known| !known.is_heard).map(|_| "unheard");
    let unknown_snapshot = known.filter(|known| known.clear_to < row.base).map(|_| "unknown");
    let has_no_match = known.is_none() && row.matched == Some(0);
    let margin = known.and_then(KnownLog::margin);
    html! {
        <tr class={classes!(row.status.name(), unheard, row.is_selected.then_some("selected"), row.is_named.then_some("named"), row.is_folded_away.then_some("folded-away"))} data-log={row.server.number().to_string()}>
            <th scope="row" class={has_no_match.then_some("match")}>{ row.side.map(|side| html! { <small>{ side }</small> }) }{ with_spoken_forms(&format!("{} {}", row.server, text::sign(row.status))) }</th>
            if 0 < covered {
                <td class={classes!("cell", "snapshot", unknown_snapshot, row.named.iter().any(|index| *index <= row.base).then_some("named"))} colspan={covered.to_string()} data-index={row.base.to_string()}
                    id={row.chosen.is_some_and(|cell| cell.index.is_some_and(|at| at.0 <= row.base)).then_some(CHOSEN_ID)}>
                    { snapshot(row, layout, covered) }
                </td>
            }
            <>{ for (covered..layout.columns.len()).map(|place| cell(row, layout, place)) }</>
            <td class={classes!("kv", chosen.then_some("chosen"))} data-index="state" id={chosen.then_some(CHOSEN_ID)}>
                if let Some(margin) = margin.clone() { { margin } } else {
                    <span>{ machine }</span>
                }
            </td>
        </tr>
    }
}

/// How many columns a server's snapshot spans. If it ends within a gap, it takes that gap, too. The exception is a gap that has the whole
/// snapshot and later entries, because the snapshot's term would seem to be the term of them all.
fn covered_by_snapshot(row: &Row, columns: &[Column]) -> usize {
    let is_in_first = columns[0].to > row.base && row.cells[0].is_some();
    if is_in_first { 0 } else { columns.partition_point(|column| column.from <= row.base) }
}

/// Draws a server's snapshot, with the term of its last entry. Its name is left out if its `columns` have no room for it.
fn snapshot(row: &Row, layout: &Layout, columns: usize) -> Html {
    const AROUND_TERM: Length = 90;
    let term = Term(row.base_term);
    let title = tr!("snapshot up to entry {}, term {}", row.base, term);
    let last = tr!("term {term}");
    let free = layout.width_of(&layout.columns[..columns]).saturating_sub(bold_width_of(&last) + AROUND_TERM);
    let name = row.snapshot.iter().cloned().chain([tr!("snapshot")]).find(|name| width_of(name) <= free);
    html! {
        <div role="img" aria-label={tr!("{}: {}", row.server, title)} {title}>
            <i>{ name }</i><b class={term_class(term)}>{ by_form(&last, &term.to_string(), layout) }</b>
        </div>
    }
}

fn cell(row: &Row, layout: &Layout, place: usize) -> Html {
    let (column, cell) = (layout.columns[place], row.cells[place].as_ref());
    let is = |class: &'static str, condition: bool| condition.then_some(class);
    let index = column.to;
    let chosen = row.chosen.is_some_and(|cell| cell.index == Some(LogIndex(index)));
    let known = row.known.as_ref();
    let next = row.next.filter(|next| column.has(next.index.0));
    let is_asked =
        row.next.is_some_and(|next| next.is_probing && next.index.0 == column.from + 1) && !column.is_fold();
    let marks = [
        is("folded", column.is_fold()),
        is("match", row.matched == Some(index)),
        is("asked-about", is_asked),
        is("chosen", chosen),
        is("harmed", row.harmed.is_some_and(|index| column.has(index))),
        is("named", row.named.iter().any(|named| column.has(*named))),
        is("spare", row.shown < column.from),
        is("unknown", known.is_some_and(|known| !known.is_clear(column))),
        is("weighed", known.is_some_and(|known| known.compared_at(index).is_some())),
    ];
    let was_next = known.is_some_and(|known| known.earlier_next == Some(column.from));
    let pointer = match next {
        Some(next) => {
            html! { <u class={classes!("next", is("idle", !next.is_reached), is("old", next.is_of_old_leader))} /> }
        }
        None if was_next => html! { <u class="next old" /> },
        None => Html::default(),
    };
    let (class, contents) = match cell {
        None => (classes!("none"), html! { if is_asked { <b aria-hidden="true">{ "?" }</b> } }),
        Some(_) if column.is_gap => (classes!("elided"), html! { <b aria-hidden="true">{ "…" }</b> }),
        Some(cell) => {
            let state = [
                Some(committed_class(cell.committed)),
                is("unsynced", !cell.on_disk),
                is("changed", cell.changed),
                is("special", cell.is_special && !column.is_fold()),
            ];
            let label = if column.is_fold() { "" } else { &cell.label };
            let contents = entry((!row.is_plain).then_some(cell.term), label, layout);
            (classes!("cell", term_class(cell.term), state.to_vec()), contents)
        }
    };
    let words = (!layout.is_fleeting).then(|| only_spoken(spoken(&in_words(row, cell, column))));
    html! {
        <td key={layout.key(place)} class={classes!(class, marks.to_vec())} id={is(CHOSEN_ID, chosen)} data-index={index.to_string()}>
            { contents }{ pointer }{ words }
        </td>
    }
}

/// What a screen reader says for a cell of this row.
fn in_words(row: &Row, cell: Option<&Cell>, column: Column) -> String {
    let mut words = match cell {
        None if column.from == 1 && row.known.is_none() => tr!("no entries"),
        None => tr!("no entry {}", column.from),
        Some(cell) if column.is_gap || !row.is_plain => describe(cell, column),
        Some(cell) if cell.committed == Some(false) => {
            tr!("has saved the change “{}” but hasn't carried it out yet", cell.command)
        }
        Some(cell) => cell.command.clone(),
    };
    let unknown = row.known.as_ref().filter(|known| cell.is_some() && !known.is_clear(column));
    words.extend(unknown.map(|known| tr!(", unknown to {}", known.seen_by)));
    let next = row.next.filter(|next| column.has(next.index.0));
    words.extend(next.map(|next| translated(", ").to_owned() + &tr!("{}'s nextIndex", next.leader)));
    tr!("{}: {}", row.server, words)
}

/// A description of a cell for screen readers.
pub(super) fn describe(Cell { term, command, committed, on_disk, .. }: &Cell, column: Column) -> String {
    let Column { from, to: index, .. } = column;
    if column.is_gap {
        return scenario::entry_range(LogIndex(from), LogIndex(index));
    }
    let entries = match column.is_fold() {
        true => tr!("entries {from} to {index}, term {term}"),
        false => tr!("entry {index}, term {term}, {command}"),
    };
    let committed = match committed {
        Some(true) => translatable(", committed"),
        Some(false) => translatable(", not known to be committed"),
        None => "",
    };
    entries + translated(committed) + if *on_disk { "" } else { translated(", not on disk yet") }
}
