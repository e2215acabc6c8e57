//! Finds the command for a key.

use crate::features::prelude::*;
use crate::features::shared::keys::{ActiveKeys, with_keys};
use crate::features::{Page, look};

impl Page {
    /// What a key does at the moment, if anything. If several commands share the key, it is the one that is available; if
    /// none is, the visitor is told why. Capital letters count as small ones unless they have a meaning of their own.
    pub fn key(&self, key: &str) -> Option<Command> {
        if !self.active_keys().admits(key) {
            return None;
        }
        let key = match key {
            // Some presentation remotes press these.
            "ArrowRight" | "ArrowDown" if self.player.is_presenting && self.player.has_scenario() => {
                "PageDown"
            }
            "ArrowLeft" | "ArrowUp" if self.player.is_presenting && self.player.has_scenario() => "PageUp",
            key => key,
        };
        let commands = with_keys();
        let has_meaning = commands.iter().any(|(_, control)| control.keys.contains(&key));
        let is_key = |known: &&str| if has_meaning { *known == key } else { known.eq_ignore_ascii_case(key) };
        let (mut refused, mut is_locked) = (None, false);
        for (command, control) in commands.into_iter().filter(|(_, control)| control.keys.iter().any(&is_key))
        {
            is_locked |= self.screen.allowed.missing(control).is_some();
            match self.availability(&command) {
                Availability::Enabled => {
                    return Some(match command {
                        // Clicking a tab leaves the focus on the tab.
                        Command::Look(look::Command::Open(tab)) => look::Command::OpenByKey(tab).into(),
                        command => command,
                    });
                }
                Availability::Disabled(_) => refused = refused.or(Some(command)),
                Availability::Hidden => {}
            }
        }
        // “Crash it first” doesn't help if the same key crashes the server, and is locked.
        refused.filter(|_| !is_locked)
    }

    /// The keys that are active in this state.
    pub fn active_keys(&self) -> ActiveKeys {
        ActiveKeys {
            behind_dialog: self.screen.has_any_dialog(),
            characters: !self.screen.preferences.ignores_characters && !self.features.loading.awaits_typing(),
            pages: self.player.has_scenario(),
        }
    }
}
