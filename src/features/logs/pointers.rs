//! A pointer is a label for a Raft variable, such as commitIndex, that a lesson step mentions. Pointers are drawn in a line below the log
//! that they point into.

use player::Pointer;

use super::cells::as_wide_as;
use super::columns::{Column, percent_of};
use crate::features::prelude::*;
use crate::ui::style;

/// How many servers need a line of pointers (labels for Raft variables, such as commitIndex) below their log.
pub(super) fn lines(pointers: &[Pointer]) -> usize {
    pointers.iter().map(|pointer| pointer.server).collect::<ServerSet>().len() as usize
}

/// The total height needed for the pointers (labels for Raft variables) below all logs. The unit is the height of one text line in the
/// table's footer. Each line of pointers takes 1.5 units, because the labels have a border and an arrow tip.
pub(super) fn height(pointers: &[Pointer]) -> usize {
    (3 * lines(pointers)).div_ceil(2)
}

/// Draws the pointers (labels for Raft variables, such as commitIndex) in a line below the log of `server`. Returns `None` if the server
/// has no pointers. Pointers to the same entry share a label.
pub(super) fn line(pointers: &[Pointer], server: ServerId, columns: &[Column]) -> Option<Html> {
    let own = || pointers.iter().filter(|pointer| pointer.server == server);
    own().next()?;
    let total = percent_of(columns).max(1);
    let mut labels = Vec::new();
    let (mut last_percent, mut last_letters) = (0, 0);
    // The style sheet centers each label below its log entry, unless a neighboring label or the table's edge is in the way.
    let mut label = |percent: u32, is_here: &dyn Fn(u64) -> bool| {
        let here = own().filter(|pointer| is_here(pointer.index.unwrap_or(0)));
        let words = here.map(|pointer| pointer.words.as_str()).collect::<Vec<_>>().join(translated(", "));
        let letters = language::width(&words);
        if letters > 0 {
            let gap =
                format!("--from:{last_percent}%;--before:{last_letters};--to:{percent}%;--after:{letters}");
            // In a prerendered page, this element gets its style from `xtask/site/places.mjs`.
            let prerendered = (!cfg!(target_arch = "wasm32")).then(|| gap.clone());
            labels.push(html! { <><span ~style={style(gap)} data-style={prerendered} /><b>{ words }</b></> });
            (last_percent, last_letters) = (percent, letters);
        }
    };
    label(0, &|index| index == 0);
    for (place, column) in columns.iter().enumerate() {
        label((100 * percent_of(&columns[..place]) + 50 * column.percent) / total, &|index| {
            column.has(index)
        });
    }
    let tip = |is_here: &dyn Fn(u64) -> bool| {
        own().filter_map(|pointer| pointer.index).any(is_here).then(|| html! { <i /> })
    };
    Some(html! {
        <tr key={format!("pointers-{server}")} class="pointers">
            <td />
            <td colspan={columns.len().to_string()}>
                <div class="tips">
                    { tip(&|index| index == 0) }
                    for column in columns {
                        { as_wide_as(*column, tip(&|index| column.has(index)).unwrap_or_default()) }
                    }
                </div>
                <p>{ for labels }</p>
            </td>
            <td />
        </tr>
    })
}

/// Describes a pointer (a label for a Raft variable below a log) in a sentence, for screen readers.
pub(super) fn in_words(pointer: &Pointer) -> String {
    tr!("{}.", tr!("{}: {}", pointer.server, pointer.words))
}

#[cfg(test)]
mod tests;
