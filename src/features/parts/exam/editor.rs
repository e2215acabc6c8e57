//! The editor for the logs: a grid of cells to tap, and a text field to paste into.

use ::exam::{Cell, EXAMPLES, Logs, Verdict};

use super::{EDITOR, Pen, State, picture};
use crate::features::exam;
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::features::shared::draft_bar;
use crate::features::shared::draw::menu;
use crate::platform::find;
use crate::ui::input_value;

/// The grid has at least this many columns, even if all logs are shorter.
const MIN_COLUMNS: usize = 6;

pub(super) fn editor(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let state = cx.state;
    let heading =
        state.quiz.as_ref().map_or_else(|| tr!("Draw your own logs"), |quiz| quiz.puzzle.question());
    let sizes = (Logs::SERVERS[0]..=Logs::SERVERS[1])
        .map(|size| (tr!("{size} servers"), exam::Command::Resize(size).into()));
    let example = |(name, line): (&'static str, &str)| {
        html! { <button type="button" onclick={click(exam::Command::Open(line.to_owned()), on)}>{ translated(name) }</button> }
    };
    let oninput = on.reform(|event| exam::Command::Type(input_value(event)).into());
    html! {
        <div class="exam-editor">
            <h2>{ heading }</h2>
            if state.quiz.is_none() {
                <p>{ translated("Each cell is a log entry, and the number in the cell is the entry's term. Choose a term, then tap a cell. To delete an entry and all later ones, choose Erase instead.") }</p>
                { pens(state, on) }
            }
            { grid(state, on) }
            if state.quiz.is_none() {
                <p class="exam-verdict" aria-hidden="true">{ state.error.is_none().then(|| state.verdict.sentence()) }</p>
                <label>
                    <span>{ translated("Or paste the logs, one line per server") }</span>
                    <textarea rows={state.text.lines().count().clamp(3, 9).to_string()} value={state.text.clone()} spellcheck="false"
                        aria-invalid={state.error.is_some().to_string()} {oninput} />
                </label>
                <p class="error" role="alert">{ state.error.as_ref().map(ToString::to_string) }</p>
                if state.error.is_none() {
                    for remark in &state.named.remarks { <p data-say="">{ remark.clone() }</p> }
                }
                <small>{ translated("Write “S2: ?” for an unknown log and “S2: -” for an empty log. You can also give a server's current term. For example, “S2 term 4: 1 1” means that S2 is in term 4 and has two entries from term 1.") }</small>
                { draft_bar::earlier(&cx.view, EDITOR, exam::Command::Restore, on) }
                if cx.screen.drafts.text(EDITOR).is_some() {
                    { draft_bar::warning(&cx.view, exam::Command::CopyLink, translatable("Copy link"), on) }
                }
                <div class="exam-row">
                    { menu("exam-servers", translatable("Size of the cluster"), sizes.collect(), exam::Command::Resize(state.named.logs.servers().len()), on) }
                    { cx.view.visible_buttons([exam::Command::CopyLink], on) }
                </div>
                <div class="exam-row">
                    <b>{ translated("Save a picture") }</b>
                    { cx.view.visible_buttons([exam::Command::SaveSvg, exam::Command::SavePng, exam::Command::SavePdf], on) }
                </div>
                <div class="exam-row"><b>{ translated("Examples") }</b>{ for EXAMPLES.map(example) }</div>
            }
        </div>
    }
}

fn pens(state: &State, on: &Callback<Command>) -> Html {
    let button = |pen| {
        let (class, words, name) = match pen {
            Pen::Term(term) => (Some(term_class(raft::Term(term))), term.to_string(), tr!("term {term}")),
            Pen::Eraser => (None, tr!("Erase"), tr!("Erase")),
            Pen::Unknown => (None, tr!("Unknown"), tr!("Unknown")),
        };
        html! {
            <button type="button" class={classes!(class.is_some().then_some("term-cell"), class)} aria-label={name}
                aria-pressed={(state.pen == pen).to_string()} onclick={click(exam::Command::Pick(pen), on)}>{ words }</button>
        }
    };
    let all = (1..=Logs::MAX_TERMS as u64).map(Pen::Term).chain([Pen::Eraser, Pen::Unknown]);
    html! { <div class="exam-pens" role="group" aria-label={translated("What a tap does")}>{ for all.map(button) }</div> }
}

fn grid(state: &State, on: &Callback<Command>) -> Html {
    // Keep the focused column in the grid even after its entries are erased.
    let columns =
        (picture::longest(&state.named.logs).max(state.cursor.1) + 1).clamp(MIN_COLUMNS, Logs::MAX_ENTRIES);
    let proof = match &state.verdict {
        Verdict::Impossible(proof) if !state.is_asking() && state.error.is_none() => proof.cells(),
        _ => Vec::new(),
    };
    let asked = state.quiz.as_ref().and_then(|quiz| quiz.puzzle.entry);
    let is_marked = |cell: Cell, term: Option<u64>| {
        proof.contains(&cell) || term.is_some_and(|term| asked == Some((cell.index, term)))
    };
    let tap = |server, entry| state.quiz.is_none().then(|| click(exam::Command::Tap(server, entry), on));
    let on = on.clone();
    let onkeydown = Callback::from(move |event| {
        if let Some(command) = move_focus(&event, columns) {
            on.emit(command.into());
        }
    });
    picture::table(&state.named, columns, &is_marked, &tap, Some((state.cursor, onkeydown)))
}

/// Moves the focus to another cell when an arrow key, Home or End is pressed.
fn move_focus(event: &KeyboardEvent, columns: usize) -> Option<exam::Command> {
    if event.alt_key() || event.meta_key() {
        return None;
    }
    let cell: web_sys::Element = event.target_dyn_into()?;
    let place = cell.get_attribute("data-cell")?;
    let (server, entry) = place.split_once('-')?;
    let (server, entry): (usize, usize) = (server.parse().ok()?, entry.parse().ok()?);
    let (server, entry) = match &*event.key() {
        "ArrowLeft" => (server, entry.saturating_sub(1)),
        "ArrowRight" => (server, entry + 1),
        "ArrowUp" => (server.saturating_sub(1), entry),
        "ArrowDown" => (server + 1, entry),
        "Home" => (server, 0),
        "End" => (server, columns - 1),
        _ => return None,
    };
    event.prevent_default();
    let next: web_sys::HtmlElement =
        find(&cell.closest("table").ok()??, &format!("[data-cell='{server}-{entry}']"))?;
    next.focus().ok()?;
    Some(exam::Command::MoveTo(server, entry))
}
