//! Finds the command for a key.

use crate::features::prelude::*;
use crate::features::shared::keys::{ActiveKeys, with_keys};
use crate::features::{Page, figure, lesson, look, time};

impl Page {
    /// The command that `key` triggers at the moment, if any. If several commands share the key, returns the first one that is
    /// enabled. If none is enabled, returns a disabled one, so that running it tells the visitor why. A capital letter counts as
    /// lowercase unless it has a shortcut of its own.
    pub fn key(&self, key: &str) -> Option<Command> {
        if !self.active_keys().admits(key) {
            return None;
        }
        // The figure editor covers the cluster, so shortcuts must not change the cluster while the editor is open.
        if self.player.scene == Scene::Figure && !["Escape", "?", "s"].contains(&key) {
            return (key == "Ctrl+z").then(|| figure::Command::Undo.into());
        }
        let (player, is_digit) = (&self.player, key.parse::<u8>().is_ok());
        if is_digit && player.shows.to_class && player.waits_for_answer() {
            return Some(lesson::Command::CountHands(key.to_owned()).into());
        }
        // The arrow keys move either by lesson steps or by simulation events. In presentations they move by steps, because some
        // presentation remotes send arrow keys. They also move by steps in lessons on our own site, while the tool panels are closed. In an
        // embedded playground they move by events, because the host page's instructions may rely on that.
        let has_remote = player.shows.to_class && player.has_scenario();
        let is_our_lesson = self.screen.location.site.is_some()
            && self.screen.detail(player) != Detail::Tools
            && matches!(self.screen.mode(player), Mode::Lesson(_));
        let has_card =
            player.shows_decision() || self.screen.has_covering_card(player) && !player.has_scenario();
        let goes_by_decision =
            |step: time::Command| has_card && self.availability(&step.into()) != Availability::Hidden;
        let key = match key {
            "ArrowRight" if goes_by_decision(time::Command::NextDecision) => ".",
            "ArrowLeft" if goes_by_decision(time::Command::PreviousDecision) => ",",
            "ArrowRight" if has_remote || is_our_lesson => "PageDown",
            "ArrowLeft" if has_remote || is_our_lesson => "PageUp",
            "ArrowDown" if has_remote => "PageDown",
            "ArrowUp" if has_remote => "PageUp",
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
                        // Replace `Open` with `OpenByKey`, which also moves the focus to the panel. `Open` is meant for a click on a tab,
                        // and leaves the focus on the tab.
                        Command::Look(look::Command::Open(tab)) => look::Command::OpenByKey(tab).into(),
                        command => command,
                    });
                }
                Availability::Disabled(_) => refused = refused.or(Some(command)),
                Availability::Hidden => {}
            }
        }
        // Returning a disabled command makes the page tell the visitor why the command is disabled. Don't return it if the host page has
        // locked another command with the same key. For example, the advice “Crash it first” doesn't help if crashing is locked.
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
