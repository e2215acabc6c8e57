//! The logs of a lesson: the room that they need in any step, and columns that stay the same in all steps.

use raft::LogIndex;
use scenario::Symbol;

use super::columns::{Column, WIDE};
use super::copies::copies;
use super::deleted::deleted_rows;
use super::foot::lines_below;
use super::roster::Roster;
use super::table::{Cell, MAX_TIGHT, MAX_TIGHT_LETTERS, MAX_UNFOLDED, MIN_COLUMNS, has_long_words, machine};
use super::{reasons, subject};
use crate::features::prelude::*;
use crate::features::shared::plan::LogsPlan;

/// A state machine with more letters needs the room of two more narrow columns.
const SHORT_STATE_LETTERS: usize = 8;

/// Makes room for the logs of one step.
pub(crate) fn include(plan: &mut LogsPlan, player: &Player) {
    let screen = Screen::default();
    if !screen.visible(player).shows(Panel::Tab(Tab::Logs)) {
        return;
    }
    let (named, pointers) = (player.named(), player.pointers());
    let pointed = || pointers.iter().filter_map(|pointer| pointer.index);
    let ends = player.world().hosts().iter().map(|host| host.log().last_index().0);
    // The reader may add an entry that the solution doesn't have.
    let of_task = u64::from(player.is_hands_on_task() && player.expects_entries());
    plan.last = ends.chain(pointed()).fold(plan.last.max(of_task), u64::max);
    plan.named
        .extend(named.entries.iter().map(|(_, index)| *index).chain(subject::by_command(&named, player)));
    plan.pointed = plan.pointed.union(pointers.iter().map(|pointer| pointer.server).collect());
    plan.is_about_values |= subject::key(&named).is_some();
    plan.foot_lines = plan.foot_lines.max(foot_lines(player, &screen));
    for host in player.world().hosts() {
        plan.state_letters = plan.state_letters.max(language::width(&machine(host, player.names())));
        for index in 1..=host.log().last_index().0.min(MAX_UNFOLDED) {
            include_command(plan, host, index, player);
        }
    }
}

/// The lines that this step uses below the logs. In a task, the reader's moves can bring the tally at any time.
fn foot_lines(player: &Player, screen: &Screen) -> usize {
    let copies = copies(player, screen);
    let is_used = copies.is_some()
        || reasons::reason(player).is_some()
        || Roster::of(copies.as_ref(), player).is_some()
        || player.shows(Symbol::Matches)
        || player.is_hands_on_task() && player.expects_entries();
    // A row of deleted entries is a third higher than a line.
    let deleted = (4 * deleted_rows(player).len()).div_ceil(3);
    deleted + if is_used { lines_below(player, screen) } else { 0 }
}

fn include_command(plan: &mut LogsPlan, host: &Host, index: u64, player: &Player) {
    let Some(cell) = Cell::new(host, Column::single(index), player, false) else { return };
    let is_long = host.log().entry(LogIndex(index)).is_some_and(has_long_words);
    let letters = if is_long { usize::MAX } else { language::width(&cell.label) };
    if letters > 0 && !plan.commands.contains(&(index, letters)) {
        plan.commands.push((index, letters));
    }
}

/// Gives each column its width. All are wide if they fit a phone. Otherwise those come first that a step names, and then the newest.
pub(crate) fn choose_widths(plan: &mut LogsPlan) {
    if !(1..=MAX_UNFOLDED).contains(&plan.last) {
        return;
    }
    // With one more column than the lesson fills, the room says nothing about entries to come.
    let count = (plan.last + u64::from(plan.last <= MIN_COLUMNS)).max(MIN_COLUMNS);
    let of_values = match (plan.is_about_values, plan.state_letters) {
        (false, _) => 0,
        (true, ..=SHORT_STATE_LETTERS) => 2,
        (true, _) => 4,
    };
    let room = MAX_UNFOLDED - of_values;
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
