//! The entries and the values that a step is about.

use player::names::label;
use player::{Named, NamedVariable};

use crate::features::prelude::*;

/// The indexes of the entries that a step names by their commands, as in *x = 1*. In each log, that is the latest such entry.
pub(super) fn by_command(named: &Named, player: &Player) -> Vec<u64> {
    let mut indexes = Vec::new();
    for variable in &named.variables {
        let NamedVariable::Command(words) = variable else { continue };
        for host in player.world().hosts() {
            let entry = host.log().iter().rev().find(|entry| label(entry, None, player.names()) == *words);
            indexes.extend(entry.map(|entry| entry.index.0).filter(|index| !indexes.contains(index)));
        }
    }
    indexes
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
