//! Which controls the host page has locked, so that visitors can't use them.

use super::lists;
use language::{tr, translated};
use player::LOCKED;

use crate::control::Control;
use crate::features::shared::controls::ids;

/// The controls that visitors may use.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Allowed {
    /// The ids of the locked controls. Usually empty.
    locked: Vec<&'static str>,
    /// The ids that the host page has allowed individually, rather than through a group or `all`.
    named: Vec<&'static str>,
}

/// The group name that a host page uses to lock or allow all controls for stepping through time.
pub const STEP: &str = "step";

impl Allowed {
    /// Parses the `controls` setting: `all`, `none`, or a list of control ids and group names. Listing a name allows that control or group,
    /// and listing it with a `-` prefix locks it.
    ///
    /// # Errors
    ///
    /// Reports the first unknown name. The known names in the list still take effect.
    pub(crate) fn read(text: &str) -> (Allowed, Result<(), Option<String>>) {
        let mut groups = ids();
        let all: Vec<&str> = groups.iter().flat_map(|(_, ids)| ids).copied().collect();
        let is_step = |id: &&str| ["next-", "previous-", "step-"].iter().any(|start| id.starts_with(start));
        let steps = groups.iter().take(1).flat_map(|(_, ids)| ids).copied().filter(is_step).collect();
        groups.insert(1, (STEP, steps));
        let names: Vec<&str> = groups.iter().map(|(group, _)| *group).chain(all.iter().copied()).collect();
        let ids_of = |named: Option<usize>| match named {
            None => &all[..],
            Some(index) if index < groups.len() => &groups[index].1[..],
            Some(index) => std::slice::from_ref(&all[index - groups.len()]),
        };
        let mut locked: Vec<&str> = Vec::new();
        let mut listed = Vec::new();
        let suggestion = format!(": choose ids or groups of controls: {}", names[..groups.len()].join(", "));
        let result = lists::read(text, &names, &suggestion, |named, is_allowed| {
            locked.retain(|id| !ids_of(named).contains(id));
            if !is_allowed {
                locked.extend(ids_of(named));
            } else if named.is_some_and(|index| index >= groups.len()) {
                listed.extend(ids_of(named));
            }
        });
        (Allowed { locked, named: listed }, result)
    }

    /// Whether visitors may use the control with this id.
    pub fn allows(&self, id: &str) -> bool {
        !self.locked.contains(&id)
    }

    /// Whether the host page has listed `id` itself among the allowed controls, rather than a group that contains it. Such a host page may
    /// mention the control's button in its own text.
    pub fn names(&self, id: &str) -> bool {
        self.named.contains(&id)
    }

    /// Whether the host page has allowed any control by its own id, rather than through a group.
    pub fn names_any(&self) -> bool {
        !self.named.is_empty()
    }

    /// If `control` is locked, returns an id that the host page would have to allow to unlock it. Otherwise returns `None`.
    pub fn missing(&self, control: &Control) -> Option<&'static str> {
        let alternatives = if control.allowed_by.is_empty() {
            std::slice::from_ref(&control.id)
        } else {
            control.allowed_by
        };
        let is_locked = !control.is_never_locked && alternatives.iter().all(|id| !self.allows(id));
        alternatives.first().copied().filter(|_| is_locked)
    }

    /// The ids of the locked controls.
    pub fn locked(&self) -> &[&'static str] {
        &self.locked
    }

    /// Whether nothing is locked.
    pub fn is_all(&self) -> bool {
        self.locked.is_empty()
    }
}

/// The notice for a locked action, with the id of the locked control.
pub(crate) fn locked(id: &'static str) -> String {
    tr!("{}: “{id}” is locked", translated(LOCKED))
}

/// The error message for a scenario text or a session that needs the locked control `id`.
pub(crate) fn locked_content(id: &'static str) -> String {
    tr!("it uses “{id}”, which this page has locked")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_groups_select_the_allowed_controls() {
        let all = ["crash", "restart", "play", "next-commit", "carry-out", "share"];
        let check = |text, expected: &[&str]| {
            let (allowed, result) = Allowed::read(text);
            assert_eq!(result, Ok(()), "{text}");
            let found: Vec<&str> = all.into_iter().filter(|id| allowed.allows(id)).collect();
            assert_eq!(found, expected, "{text}");
            assert!(allowed.allows("close"), "{text}: closing stays possible");
        };
        check("", &all);
        check("all", &all);
        check("none", &[]);
        check("-all", &[]);
        check("-crash", &["restart", "play", "next-commit", "carry-out", "share"]);
        check("-crash -restart,-console", &["play", "next-commit", "share"]);
        check("play step", &["play", "next-commit"]);
        check("time -step", &["play"]);
        check("-server restart", &["restart", "play", "next-commit", "carry-out", "share"]);
        check("all -console -share", &["crash", "restart", "play", "next-commit"]);
        check("carry-out", &["carry-out"]);
    }

    #[test]
    fn an_unknown_name_is_reported_with_the_closest_one() {
        let check = |text, expected: &str| {
            let (allowed, result) = Allowed::read(text);
            assert_eq!(result, Err(Some(expected.to_owned())), "{text}");
            allowed
        };
        let allowed = check("-crassh -restart", "“crassh” is unknown. Did you mean “crash”?");
        assert!(allowed.allows("crash") && !allowed.allows("restart"));
        check(
            "<b>",
            "“<b>” is unknown: choose ids or groups of controls: time, step, server, message, stage, look, cluster, promises, scenario, branches, share, space-time, clients, world, console, tries, experiments",
        );
    }

    #[test]
    fn settings_that_are_not_controls_can_be_locked_too() {
        let (allowed, result) = Allowed::read("-dial -speed");
        assert_eq!(result, Ok(()));
        assert!(!allowed.allows("dial") && !allowed.allows("speed") && allowed.allows("scrub"));
    }
}
