//! Plans the layout of a lesson's logs in advance: the most space that any step needs, and columns that stay the same in all steps.

use scenario::Symbol;

use super::columns::Outline;
use super::fit::{Contents, fit};
use super::lengths::{Length, Room, command_width_of, width_of};
use super::row::{cell_label, machine};
use super::table::MIN_COLUMNS;
use super::{marks, reasons, subject};
use crate::features::prelude::*;
use crate::features::shared::plan::LogsPlan;

/// A lesson reserves columns for at most this many entries, because that many fit a phone. Longer logs fold.
const MAX_COLUMNS: u64 = 14;
/// The most that a lesson reserves for the text of a state machine.
const MAX_STATE: Length = 700;

/// Extends the lesson's precomputed layout so that the logs of the player's current step fit.
pub(crate) fn include(plan: &mut LogsPlan, player: &Player) {
    let screen = Screen::default();
    if !screen.visible(player).shows(Panel::Tab(Tab::Logs)) {
        return;
    }
    let pointers = player.pointers();
    let argument = player.argument();
    let pointed = || pointers.iter().filter_map(|pointer| pointer.index);
    let ends = player.world().hosts().iter().map(|host| host.log().last_index().0);
    // In a task, reserve at least one column, because the reader may add an entry even if the task's solution adds none.
    let of_task = u64::from(player.is_hands_on_task() && player.expects_entries());
    plan.last = ends.chain(pointed()).chain(subject::reach(&argument)).fold(plan.last.max(of_task), u64::max);
    plan.pointed = plan.pointed.union(pointers.iter().map(|pointer| pointer.server).collect());
    plan.foot_lines = plan.foot_lines.max(reasons::reason(player).map_or(0, |reason| reason.lines()));
    plan.mark_lines = plan.mark_lines.max(marks::lines(&argument)).max(player.shows(Symbol::Matches).into());
    plan.has_ghost |= !argument.ghosts.is_empty();
    if argument.values.is_some() && !plan.has_values {
        (plan.has_values, plan.state) = (true, 0);
    }
    for host in player.world().hosts() {
        let state = match argument.value_of(host.id()) {
            Some(value) => value.short.clone(),
            None if plan.has_values => String::new(),
            None => machine(host, player.names()),
        };
        plan.state = plan.state.max(width_of(&state).min(MAX_STATE));
        plan.term = plan.term.max(host.log().last_term());
        let labels =
            host.log().iter().take(MAX_COLUMNS as usize).map(|entry| cell_label(entry, host, player));
        plan.command = labels.map(|label| command_width_of(&label)).fold(plan.command, Length::max);
    }
    plan.columns = match plan.last {
        // Short logs get one more column than the lesson fills, so that the empty space doesn't reveal how many entries will be added.
        last @ ..=MIN_COLUMNS => MIN_COLUMNS.max(last + 1),
        last @ ..=MAX_COLUMNS => last,
        _ => 0,
    };
}

/// Whether a phone has room for more of the commands if the rows are high enough for two lines.
pub(crate) fn needs_two_lines(plan: &LogsPlan) -> bool {
    let outline = Outline::empty(plan.columns);
    let contents =
        Contents { outline, term: Some(plan.term), ..Contents::default() }.with_command(plan.command);
    let shown =
        |row| fit(&contents, Room { row, ..Room::of_phone(plan.has_values) }).command.min(plan.command);
    plan.columns > 0 && shown(0) < shown(Length::MAX)
}
