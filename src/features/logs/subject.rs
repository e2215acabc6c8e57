//! Finds the log entries that a lesson step is about.

use player::Named;
use player::argument::Argument;
use player::names::label;

use crate::features::prelude::*;

/// The indexes of the log entries whose commands (such as *x = 1*) are mentioned in a lesson step. If several entries have the same
/// command, the latest entry is used.
pub(super) fn by_command(named: &Named, player: &Player) -> Vec<u64> {
    let latest = |words: &String| {
        let entries = player.world().hosts().iter().flat_map(|host| host.log().iter());
        let is_meant = |entry: &&raft::Entry| {
            label(entry, None, player.names()) == *words || text::assignment(&entry.command) == *words
        };
        entries.filter(is_meant).map(|entry| entry.index.0).max()
    };
    named.commands.iter().filter_map(latest).collect()
}

/// The cells to highlight, each as a set of servers and an index in their logs.
pub(super) fn cells(named: &Named, argument: &Argument, player: &Player) -> Vec<(ServerSet, u64)> {
    let all = player::servers::all_servers(player.world());
    let of_commands = by_command(named, player).into_iter().map(|index| (all, index));
    named.entries.iter().copied().chain(of_commands).chain(argument.cells()).collect()
}

/// The indexes of the highlighted `cells` in one server's log.
pub(super) fn in_log(cells: &[(ServerSet, u64)], server: ServerId) -> Vec<u64> {
    let mut indexes = Vec::new();
    for (_, index) in cells.iter().filter(|(servers, _)| servers.contains(server)) {
        if !indexes.contains(index) {
            indexes.push(*index);
        }
    }
    indexes
}

/// The highest log index in the ghost rows of a lesson step. A ghost row is an extra row below the logs that shows, for example, deleted
/// entries. The log table needs columns up to this index.
pub(super) fn reach(argument: &Argument) -> Option<u64> {
    argument.ghosts.iter().filter_map(|ghost| Some(ghost.cells.last()?.index)).max()
}
