//! The controls of all features, in the groups that a host page can lock.

use crate::control::Control;
use crate::features::shared::panels::Panels;
use crate::features::{Command, all};

/// The commands of a feature.
#[derive(Default)]
pub(crate) struct Group {
    /// The name that host pages use to lock or allow the group. Several features can share one group name.
    pub(crate) name: &'static str,
    /// The group's title in the help.
    pub(crate) title: &'static str,
    /// The controls, each with the command that it sends. The command is `None` if it needs an argument, such as a server or a line.
    pub(crate) commands: Vec<(Option<Command>, &'static Control)>,
}

// These methods are `#[inline(never)]` because there is a call for every command. Inlining would duplicate their code a few hundred times.
impl Group {
    #[inline(never)]
    pub(in crate::features) fn add(&mut self, command: Command) {
        let control = command.control();
        self.commands.push((Some(command), control));
    }

    #[inline(never)]
    pub(in crate::features) fn add_control(&mut self, control: &'static Control) {
        self.commands.push((None, control));
    }
}

/// All controls that a host page can lock, by group. Each id appears only once in a group.
pub fn groups() -> Vec<(&'static str, Vec<&'static Control>)> {
    let mut groups: Vec<(_, Vec<&Control>)> = Vec::new();
    for (name, control) in
        controls().filter(|(_, control)| !control.is_never_locked && !control.id.is_empty())
    {
        match groups.iter_mut().find(|(known, _)| *known == name) {
            Some((_, known)) if known.iter().any(|known| known.id == control.id) => {}
            Some((_, known)) => known.push(control),
            None => groups.push((name, vec![control])),
        }
    }
    groups
}

/// The ids of all controls that a host page can lock, by group.
pub(crate) fn ids() -> Vec<(&'static str, Vec<&'static str>)> {
    let ids = |controls: Vec<&Control>| controls.iter().map(|control| control.id).collect();
    groups().into_iter().map(|(name, controls)| (name, ids(controls))).collect()
}

/// The ids of the controls that have no use, because the panel that they open is hidden.
pub fn hidden(panels: Panels) -> impl Iterator<Item = &'static str> {
    controls()
        .filter_map(move |(_, control)| control.panel.filter(|panel| !panels.has(panel)).map(|_| control.id))
}

fn controls() -> impl Iterator<Item = (&'static str, &'static Control)> {
    all().into_iter().flat_map(|Group { name, commands, .. }| {
        commands.into_iter().map(move |(_, control)| (name, control))
    })
}
