//! The controls of all features, in the groups that a host page can lock.

use crate::control::{Control, Lock};
use crate::features::shared::panels::Panels;
use crate::features::{Command, all, locks};

/// The commands of a feature.
pub(crate) struct Group {
    /// Its name for host pages. Several features can be in one group.
    pub(crate) name: &'static str,
    /// Its title in the help.
    pub(crate) title: &'static str,
    /// All that visitors can reach. Those that exist once per server, client or line have only a control.
    pub(crate) commands: Vec<(Option<Command>, &'static Control)>,
}

/// All controls that a host page can lock, in its groups.
pub fn groups() -> Vec<(&'static str, Vec<&'static Control>)> {
    let all = all().into_iter().flat_map(|Group { name, commands, .. }| {
        commands
            .into_iter()
            .map(move |(_, control)| (name, control))
            .filter(|(_, control)| !control.is_always)
    });
    grouped(all, |control| control.id)
}

/// The same, only with their ids.
pub(crate) fn ids() -> Vec<(&'static str, Vec<&'static str>)> {
    let all = locks().into_iter().filter(|(_, lock)| !lock.is_always);
    grouped(all.map(|(group, lock)| (group, lock.id)), |id| id)
}

/// Sorts controls into their groups, each id once.
fn grouped<T>(
    all: impl Iterator<Item = (&'static str, T)>,
    id: fn(&T) -> &'static str,
) -> Vec<(&'static str, Vec<T>)> {
    let mut groups: Vec<(_, Vec<T>)> = Vec::new();
    for (name, one) in all.filter(|(_, one)| !id(one).is_empty()) {
        match groups.iter_mut().find(|(known, _)| *known == name) {
            Some((_, known)) if known.iter().any(|known| id(known) == id(&one)) => {}
            Some((_, known)) => known.push(one),
            None => groups.push((name, vec![one])),
        }
    }
    groups
}

/// The ids of the controls that only lead to hidden panels.
pub fn hidden(panels: Panels) -> impl Iterator<Item = &'static str> {
    let is_hidden = move |lock: &Lock| lock.panel.is_some_and(|panel| !panels.has(panel));
    locks().into_iter().map(|(_, lock)| lock).filter(is_hidden).map(|lock| lock.id)
}
