//! The commands of the help dialog.

use player::Verbosity;

use super::{DIALOG, State};
use crate::features::prelude::*;

commands! {
    "look", "View" {
        /// Open or close the help dialog, which lists the shortcuts.
        Toggle = button("help", "", "Keyboard shortcuts").icon(icon::HELP).help("Show or hide the keyboard shortcuts").keys(&["?"]);
        /// Switch single-character shortcuts on or off.
        Shortcuts = button("shortcuts", "", "Single-key shortcuts").always();
        /// Choose how much a screen reader announces.
        SetVerbosity(Verbosity);
    }
}

impl CommandHandler<State> for Command {
    fn run(self, _: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Toggle if screen.has_dialog(DIALOG) => return screen.close_dialog(player),
            Command::Toggle => return screen.open_dialog(DIALOG, player),
            Command::SetVerbosity(verbosity) => player.caption.choose(verbosity),
            Command::Shortcuts => screen.preferences.ignores_characters ^= true,
        }
        screen.preferences.has_changed = true;
    }
}
