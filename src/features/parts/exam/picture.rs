//! Draws the logs as a grid of cells, both for the editor and for saved pictures.

use ::exam::{Cell, GivenServer, Logs, NamedLogs};

use crate::effect::PictureFormat;
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::platform::picture::save_offprint;

/// The side effect that saves the logs as a picture. The picture may be used in an exam, so no cell is marked in a way
/// that reveals the answer.
pub(super) fn save(named: &NamedLogs, form: PictureFormat) -> SideEffect {
    let logs = &named.logs;
    let picture = html! {
        <div class="exam-editor" title={translated("Logs of all servers")}>
            <div role="img" aria-label={named.lines()}>{ table(named, longest(logs).max(1), &|_, _| false, &|_, _| None, None) }</div>
        </div>
    };
    let terms = logs
        .known()
        .map(|(_, log)| log.iter().map(u64::to_string).collect::<String>())
        .filter(|terms| !terms.is_empty());
    save_offprint(picture, terms.fold("raft-logs".to_owned(), |name, terms| name + "-" + &terms), form)
}

pub(super) fn longest(logs: &Logs) -> usize {
    logs.known().map(|(_, log)| log.len()).max().unwrap_or(0)
}

/// Draws the logs as a table with a row for each server.
///
/// `is_marked` takes a cell and its term, and says whether to highlight the cell. `tap` takes the zero-based indexes of a server and an
/// entry, and returns that cell's click handler. `keyboard` holds the cell that is the tab stop, and the table's key handler.
pub(super) fn table(
    NamedLogs { logs, names, .. }: &NamedLogs,
    columns: usize,
    is_marked: &dyn Fn(Cell, Option<u64>) -> bool,
    tap: &dyn Fn(usize, usize) -> Option<Callback<MouseEvent>>,
    keyboard: Option<((usize, usize), Callback<KeyboardEvent>)>,
) -> Html {
    let (cursor, onkeydown) = keyboard.unzip();
    let has_long_names = names.iter().any(|name| 4 < language::width(name));
    let class = classes!("exam-logs", has_long_names.then_some("long-names"));
    let row = |(place, GivenServer { log, term }): (usize, &GivenServer)| {
        let (id, server) = (ServerId::new(place as u8 + 1), &names[place]);
        let cell = |index: usize| {
            let term = log.as_ref().and_then(|log| log.get(index - 1).copied());
            let (words, name) = match term {
                Some(term) => (term.to_string(), tr!("{server}, entry {index}: term {term}")),
                None if log.is_none() => ("?".to_owned(), tr!("{server}, entry {index}: unknown")),
                None => (String::new(), tr!("{server}, entry {index}: none")),
            };
            let class = classes!(
                term.map(|term| classes!("term-cell", term_class(raft::Term(term)))),
                is_marked(Cell { server: id, index }, term).then_some("marked")
            );
            let onclick = tap(place, index - 1);
            let tabindex = if cursor == Some((place, index - 1)) { "0" } else { "-1" };
            html! {
                <td>
                    <button type="button" {class} aria-label={name} aria-disabled={onclick.is_none().then_some("true")}
                        data-cell={format!("{place}-{}", index - 1)} {tabindex} {onclick}>{ words }</button>
                </td>
            }
        };
        html! {
            <tr>
                <th scope="row">{ server.clone() }{ term.map(|term| html! { <small>{ tr!("term {term}") }</small> }) }</th>
                { for (1..=columns).map(cell) }
            </tr>
        }
    };
    html! {
        <table {class} role={cursor.map(|_| "grid")} aria-label={translated("Logs of all servers")} {onkeydown}>
            <thead><tr><th scope="col">{ translated("entry") }</th>for index in 1..=columns { <th scope="col">{ index }</th> }</tr></thead>
            <tbody>{ for logs.servers().iter().enumerate().map(row) }</tbody>
        </table>
    }
}
