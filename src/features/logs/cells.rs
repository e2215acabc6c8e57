//! Draws the rows of the log table. A cell's color shows its term. A cell is pale and dashed while the entry is only stored, and solid once
//! the server knows that the entry is committed.

use raft::{LogIndex, Term};

use super::columns::{Column, width_of};
use super::sight::KnownLog;

use super::table::{Cell, MAX_UNFOLDED, Row};
use crate::features::prelude::*;
use crate::features::shared::classes::{committed_class, term_class};
use crate::ui::{only_spoken, spoken, with_spoken_forms};

/// The element id of the selected cell.
pub(super) const CHOSEN_ID: &str = "chosen-cell";

/// The maximum number of stripes in a cell that collapses several entries. Each stripe has the color of one of the latest terms.
const MAX_STRIPES: usize = 8;

/// The widest table, measured in narrow columns, in which a tight column (`Column::is_tight`) has the header *entry 5* rather than *5*. If
/// the table is wider, a small embedded playground has no room for the word *entry*.
const MAX_WIDTH_WITH_WORD: u64 = 10;

/// A cell shows its entry's term next to its command. The term may be abbreviated, as in *t2*, only if the command's label has at most this
/// many letters. Next to a longer label, *t2* would make the text look like source code.
const MAX_LETTERS_BESIDE_SHORT_TERM: usize = 6;

/// Highlighted entries have an outline around them. Draws the section of that outline that lies in this column. Returns `None` if the
/// column is not highlighted.
fn frame(row: &Row, column: Column) -> Option<Html> {
    let is = |index: u64| row.framed.contains(&index);
    let class = classes!((!is(column.from - 1)).then_some("first"), (!is(column.to + 1)).then_some("last"));
    (is(column.to) && !column.is_fold()).then(|| html! { <u {class} /> })
}

/// Draws the header row with the log indexes. `first` is the top row of logs. If entries in that row are highlighted, the outline around
/// them starts in this header.
pub(super) fn indexes(
    columns: &[Column],
    first: Option<&Rc<Row>>,
    has_room: bool,
    key: Option<&str>,
) -> Html {
    // If the table also has the *match* and *next* headers, omit the word *entry* above tight columns (the narrowest columns that show a
    // command). The word would wrap, and the taller header would leave no room for the table's last row.
    let has_indexes = first.and_then(|row| row.known.as_ref()).is_some_and(|known| known.has_indexes);
    let tight_has_room = width_of(columns) <= MAX_WIDTH_WITH_WORD && !has_indexes;
    // The header includes the word *entry* only for indexes below `word_below`. With ten or more columns, the word only fits next to a
    // single digit.
    let word_below = if columns.len() < 10 { 1_000 } else { 10 };
    let header = |&column: &Column| {
        let Column { from, to: index, is_wide, is_tight } = column;
        let frame = first.and_then(|row| frame(row, column));
        let is_spare = first.is_some_and(|row| row.shown < from);
        let words = if is_spare {
            String::new()
        } else if column.is_fold() {
            format!("{from}–{index}")
        } else if is_wide && has_room && (tight_has_room || !is_tight) && index < word_below {
            tr!("entry {index}")
        } else {
            index.to_string()
        };
        html! {
            <th scope="col" key={from} class={classes!(column.class(), frame.is_some().then_some("framed"), is_spare.then_some("spare"))} aria-colindex={(from + 1).to_string()}>
                <span>{ words }</span>{ frame }
            </th>
        }
    };
    let margin = if has_indexes {
        html! { <div class="indexes"><b>{ translated("match") }</b><b>{ translated("next") }</b></div> }
    } else {
        html! { <span>{ key.unwrap_or(translated("state")) }</span> }
    };
    html! {
        <thead>
            <tr aria-rowindex="1">
                <th scope="col"><span class="unseen">{ translated("Server") }</span></th>
                { for columns.iter().map(header) }
                <th scope="col" class="kv">{ margin }</th>
            </tr>
        </thead>
    }
}

/// Draws one server's row: its name, its snapshot, its entries and its state machine.
pub(super) fn log_row((row, columns): &(Rc<Row>, Rc<[Column]>)) -> Html {
    let machine = row.machine.clone().unwrap_or("—".to_owned());
    let covered = columns.partition_point(|column| column.to <= row.base);
    let chosen = row.chosen.is_some_and(|cell| cell.index.is_none());
    let is_next = row.progress.zip(columns.last()).is_some_and(|(marks, last)| marks.next == last.to + 1);
    let known = row.known.as_ref();
    let unheard = known.filter(|known| !known.is_heard).map(|_| "unheard");
    let unknown_snapshot = known.filter(|known| known.clear_to < row.base).map(|_| "unknown");
    let has_no_match = known.is_none() && row.progress.is_some_and(|marks| marks.matched == 0);
    let margin = known.and_then(KnownLog::margin);
    html! {
        <tr class={classes!(row.status.name(), unheard, row.is_selected.then_some("selected"), row.is_named.then_some("named"), row.is_folded_away.then_some("folded-away"))} data-log={row.server.number().to_string()}>
            <th scope="row" class={has_no_match.then_some("match")}>{ row.side.map(|side| html! { <small>{ side }</small> }) }{ with_spoken_forms(&format!("{} {}", row.server, text::sign(row.status))) }</th>
            if 0 < covered {
                <td class={classes!("cell", "snapshot", unknown_snapshot, row.named.iter().any(|index| *index <= row.base).then_some("named"))} colspan={covered.to_string()} data-index={row.base.to_string()}
                    id={row.chosen.is_some_and(|cell| cell.index.is_some_and(|at| at.0 <= row.base)).then_some(CHOSEN_ID)}>
                    { snapshot_label(row, width_of(&columns[..covered]), width_of(columns)) }
                </td>
            }
            { for (covered..columns.len()).map(|place| cell(row, columns, place)) }
            <td class={classes!("kv", chosen.then_some("chosen"), is_next.then_some("next"))} data-index="state" title={margin.is_none().then(|| machine.clone())}
                id={chosen.then_some(CHOSEN_ID)}>
                if let Some(margin) = margin.clone() { { margin } } else {
                    <span>{ machine }</span>
                }
            </td>
        </tr>
    }
}

/// Draws the label of a server's snapshot, with the term of the last included entry. A narrow snapshot gets a shorter label.
fn snapshot_label(row: &Row, width: u64, total_width: u64) -> Html {
    let term = Term(row.base_term);
    let title = tr!("snapshot up to entry {}, term {}", row.base, term);
    let words = match (&row.snapshot, width) {
        (Some(words), 9..) => words.clone(),
        (Some(words), 6..) if total_width <= 9 && language::width(words) <= "snapshot (x=10)".len() => {
            words.clone()
        }
        (_, 3..) => tr!("snapshot"),
        _ => String::new(),
    };
    // Split a label such as *snapshot (x=10)* before the parenthesis. If the row has room for only one line of text, the value is then
    // hidden completely instead of being cut off in the middle.
    let (name, value) = words.split_at(words.find(['(', '（']).unwrap_or(words.len()));
    let last = if width >= 6 { tr!("term {term}") } else { format!("t{term}") };
    html! { <div role="img" aria-label={tr!("{}: {}", row.server, title)} {title}><span>{ name }{ value }</span><b class={term_class(term)}>{ last }</b></div> }
}

/// Neighboring narrow cells are joined by a band if they have the same term and commit state, so a gap in the band shows where the term
/// changes. Draws one cell's section of that band.
fn band(row: &Row, columns: &[Column], place: usize) -> Option<Html> {
    let look = |place: usize| {
        let cell = row
            .cells
            .get(place)?
            .as_ref()
            .filter(|cell| columns[place].width() == 1 && cell.on_disk && row.known.is_none())?;
        Some((&cell.terms, cell.committed))
    };
    let own = Some(look(place)?);
    let is_first = look(place.wrapping_sub(1)) != own;
    let is_last = look(place + 1) != own;
    (!is_first || !is_last).then(
        || html! { <s class={classes!("band", is_first.then_some("starts"), is_last.then_some("ends"))} /> },
    )
}

fn cell(row: &Row, columns: &[Column], place: usize) -> Html {
    let column = columns[place];
    let cell = row.cells[place].as_ref();
    let band = band(row, columns, place);
    let is = |class: &'static str, condition: bool| condition.then_some(class);
    let (index, frame) = (column.to, frame(row, column));
    let chosen = row.chosen.is_some_and(|cell| cell.index == Some(LogIndex(index)));
    let known = row.known.as_ref();
    let unknown_to = known.filter(|known| !known.is_clear(column)).map(|known| known.seen_by);
    let marks = [
        Some(column.class()),
        is("next", row.progress.is_some_and(|marks| marks.next == column.from)),
        is("match", row.progress.is_some_and(|marks| marks.matched == index)),
        is("chosen", chosen),
        is("harmed", row.harmed.is_some_and(|index| column.has(index))),
        is("named", row.named.iter().any(|named| column.has(*named))),
        is("framed", frame.is_some()),
        is("spare", row.shown < column.from),
        is("unknown", unknown_to.is_some()),
        is("weighed", known.is_some_and(|known| known.compared_at(index).is_some())),
        is("was-next", known.is_some_and(|known| known.earlier_next == Some(column.from))),
    ];
    let id = is(CHOSEN_ID, chosen);
    let Some((cell, (&term, earlier))) = cell.and_then(|cell| Some((cell, cell.terms.split_last()?))) else {
        let is_log_empty = column.from == 1 && known.is_none();
        let words = is_log_empty.then(|| only_spoken(tr!("{}: {}", row.server, tr!("no entries"))));
        return html! { <td key={column.from} class={classes!("none", marks.to_vec())} {id} data-index={index.to_string()}>{ frame }{ words }</td> };
    };
    let state = [
        Some(committed_class(cell.committed)),
        is("unsynced", !cell.on_disk),
        is("changed", cell.changed),
        is("joined", band.is_some()),
        is("striped", !earlier.is_empty()),
    ];
    let words = match column.width() {
        _ if column.is_fold() => text::entries(column.to - column.from + 1),
        1 => term.to_string(),
        _ => tr!("term {term}"),
    };
    // If there are many columns, a phone only has room for the short form of the term (*t2*) next to a command. The full form (*term 2*)
    // doesn't fit on such a screen, so it wraps onto a second line, which is hidden.
    let full = (!row.is_plain).then(|| words.replace(' ', "\u{a0}"));
    let has_room = width_of(columns) < 11 && known.is_none();
    let is_full =
        has_room || !row.needs_terms || language::width(&cell.label) > MAX_LETTERS_BESIDE_SHORT_TERM;
    let beside = full.clone().map(|full| if is_full { full } else { format!("t{term}") });
    let full = full.filter(|_| width_of(columns) <= MAX_UNFOLDED && known.is_none());
    let contents = match cell.committed {
        _ if !row.is_plain => label(cell, column, term),
        Some(false) => tr!("has saved the change “{}” but hasn't carried it out yet", cell.command),
        _ => cell.command.clone(),
    };
    let mut description = tr!("{}: {}", row.server, contents);
    description.extend(unknown_to.map(|server| tr!(", unknown to {}", server)));
    let stripes = cell.terms.iter().skip(cell.terms.len().saturating_sub(MAX_STRIPES));
    html! {
        <td key={column.from} class={classes!("cell", term_class(term), state.to_vec(), marks.to_vec())} {id}
            data-index={index.to_string()}>
            { band }
            if column.is_wide {
                <i aria-hidden="true" data-term={beside} data-full={full}>{ &cell.label }</i>
            }
            <b aria-hidden="true">{ (!row.is_plain).then_some(words) }</b>
            if !earlier.is_empty() {
                <span class="stripes">{ for stripes.map(|term| html! { <s class={term_class(*term)} /> }) }</span>
            }
            { frame }
            { only_spoken(spoken(&description)) }
        </td>
    }
}

/// A description of a cell for screen readers.
pub(super) fn label(
    Cell { terms, command, committed, on_disk, .. }: &Cell,
    column: Column,
    term: Term,
) -> String {
    let Column { from, to: index, .. } = column;
    let entries = match terms[..] {
        [first, _, ..] => tr!("entries {from} to {index}, terms {first} to {term}"),
        _ if column.is_fold() => tr!("entries {from} to {index}, term {term}"),
        _ => tr!("entry {index}, term {term}, {command}"),
    };
    let committed = match committed {
        Some(true) => translatable(", committed"),
        Some(false) => translatable(", not known to be committed"),
        None => "",
    };
    entries + translated(committed) + if *on_disk { "" } else { translated(", not on disk yet") }
}
