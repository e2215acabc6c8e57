//! The commands of the help dialog.

use player::Verbosity;

use super::{DIALOG, State};
use crate::features::prelude::*;

commands! {
    "look", "View" {
        /// Open the help dialog at its shortcuts, or close it.
        ToggleByKey = button("help", "", "Keyboard shortcuts").help("Show or hide the keyboard shortcuts").keys(&["?"]);
        /// Open or close the help dialog.
        Toggle = button("help", "", "Keyboard shortcuts").icon(icon::HELP).help("Show or hide the keyboard shortcuts");
        /// Switch single-character shortcuts on or off.
        Shortcuts = button("shortcuts", "", "Single-key shortcuts").always();
        /// Choose how much a screen reader announces.
        SetVerbosity(Verbosity);
    }
}

impl CommandHandler<State> for Command {
    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Toggle | Command::ToggleByKey if screen.has_dialog(DIALOG) => {
                return screen.close_dialog(player);
            }
            Command::Toggle | Command::ToggleByKey => {
                state.begins_with_keys = self == Command::ToggleByKey;
                return screen.open_dialog(DIALOG, player);
            }
            Command::SetVerbosity(verbosity) => player.caption.choose(verbosity),
            Command::Shortcuts => screen.preferences.ignores_characters ^= true,
        }
        screen.preferences.has_changed = true;
    }
}
