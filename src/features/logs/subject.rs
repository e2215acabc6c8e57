//! The entries and the values that a step is about.

use player::names::label;
use player::{Named, NamedVariable};

use crate::features::prelude::*;

/// The indexes of the entries that a step names by their commands, as in *x = 1*. Of several equal ones, it means the latest.
pub(super) fn by_command(named: &Named, player: &Player) -> Vec<u64> {
    let latest = |variable: &NamedVariable| {
        let NamedVariable::Command(words) = variable else { return None };
        let entries = player.world().hosts().iter().flat_map(|host| host.log().iter());
        let is_meant = |entry: &&raft::Entry| {
            label(entry, None, player.names()) == *words || text::entry_label(&entry.command) == *words
        };
        entries.filter(is_meant).map(|entry| entry.index.0).max()
    };
    named.variables.iter().filter_map(latest).collect()
}

/// The key whose value a step speaks of.
pub(super) fn key(named: &Named) -> Option<char> {
    named
        .variables
        .iter()
        .find_map(|variable| if let NamedVariable::Key(key) = variable { Some(*key) } else { None })
}

/// The entry whose copies a step speaks of, with the servers that it names. Unless it `has_to_count`, any named entry will do.
pub(super) fn counted(named: &Named, has_to_count: bool) -> Option<(ServerSet, u64)> {
    let copies =
        named.variables.iter().rev().find_map(|variable| {
            if let NamedVariable::Copies(index) = variable { Some(*index) } else { None }
        });
    let index = if has_to_count { copies? } else { copies.flatten() };
    named.entries.iter().rev().find(|(_, named)| index.is_none_or(|index| index == *named)).copied()
}
