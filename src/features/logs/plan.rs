//! Plans the layout of a lesson's logs in advance: the most space that any step needs, and columns that stay the same in all steps.

use raft::LogIndex;
use scenario::Symbol;

use super::columns::{Column, WIDE};
use super::table::{Cell, MAX_TIGHT, MAX_TIGHT_LETTERS, MAX_UNFOLDED, MIN_COLUMNS, has_long_words, machine};
use super::{marks, reasons, subject};
use crate::features::prelude::*;
use crate::features::shared::plan::LogsPlan;

/// The width that is reserved for state machine values at the end of the log rows, as a number of narrow columns.
const VALUE_COLUMNS: u64 = 2;

/// Extends the lesson's precomputed layout so that the logs of the player's current step fit.
pub(crate) fn include(plan: &mut LogsPlan, player: &Player) {
    let screen = Screen::default();
    if !screen.visible(player).shows(Panel::Tab(Tab::Logs)) {
        return;
    }
    let (named, pointers) = (player.named(), player.pointers());
    let argument = player.argument();
    let pointed = || pointers.iter().filter_map(|pointer| pointer.index);
    let ends = player.world().hosts().iter().map(|host| host.log().last_index().0);
    // In a task, reserve at least one column, because the reader may add an entry even if the task's solution adds none.
    let of_task = u64::from(player.is_hands_on_task() && player.expects_entries());
    plan.last = ends.chain(pointed()).chain(subject::reach(&argument)).fold(plan.last.max(of_task), u64::max);
    plan.named.extend(subject::cells(&named, &argument, player).into_iter().map(|(_, index)| index));
    plan.pointed = plan.pointed.union(pointers.iter().map(|pointer| pointer.server).collect());
    plan.foot_lines = plan.foot_lines.max(reasons::reason(player).map_or(0, |reason| reason.lines()));
    plan.mark_lines = plan.mark_lines.max(marks::lines(&argument)).max(player.shows(Symbol::Matches).into());
    plan.has_ghost |= !argument.ghosts.is_empty();
    if argument.values.is_some() && !plan.has_values {
        (plan.has_values, plan.state_letters) = (true, 0);
    }
    for host in player.world().hosts() {
        let state = match argument.value_of(host.id()) {
            Some(value) => value.short.clone(),
            None if plan.has_values => String::new(),
            None => machine(host, player.names()),
        };
        plan.state_letters = plan.state_letters.max(language::width(&state));
        for index in 1..=host.log().last_index().0.min(MAX_UNFOLDED) {
            include_command(plan, host, index, player);
        }
    }
}

fn include_command(plan: &mut LogsPlan, host: &Host, index: u64, player: &Player) {
    let Some(cell) = Cell::new(host, Column::single(index), player, false) else { return };
    let is_long = host.log().entry(LogIndex(index)).is_some_and(has_long_words);
    let letters = if is_long { usize::MAX } else { language::width(&cell.label) };
    if letters > 0 && !plan.commands.contains(&(index, letters)) {
        plan.commands.push((index, letters));
    }
}

/// Chooses the width of each column. All columns are wide if they fit on a phone. Otherwise, an entry's column is widened first if a step
/// mentions the entry. Any remaining width goes to the newest entries.
pub(crate) fn choose_widths(plan: &mut LogsPlan) {
    if !(1..=MAX_UNFOLDED).contains(&plan.last) {
        return;
    }
    // For short logs, add one more column than the lesson fills, so that the empty space doesn't reveal how many entries will be added.
    let count = (plan.last + u64::from(plan.last <= MIN_COLUMNS)).max(MIN_COLUMNS);
    let room = MAX_UNFOLDED - if plan.has_values { VALUE_COLUMNS } else { 0 };
    let are_short = plan.commands.iter().all(|(_, letters)| *letters <= MAX_TIGHT_LETTERS);
    let width = match room / count {
        WIDE.. => WIDE,
        tight @ 2 if are_short && tight * count <= MAX_TIGHT => tight,
        _ => 1,
    };
    plan.widths = vec![width; count as usize];
    let mut spare = room.saturating_sub(width * count);
    let has_command = |index: &u64| plan.commands.iter().any(|(other, _)| other == index);
    for index in plan.named.iter().rev().copied().chain((1..=count).rev()).filter(has_command) {
        let own = &mut plan.widths[index as usize - 1];
        if *own == 1 && WIDE - 1 <= spare {
            (*own, spare) = (WIDE, spare - (WIDE - 1));
        }
    }
}
