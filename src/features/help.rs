//! The help and the shortcuts.

mod command;
pub(crate) mod dialog;

use player::Say;

use crate::features::prelude::*;

pub use command::Command;

pub(crate) const DIALOG: &str = "help";

const NO_SHORTCUTS: &str = "no shortcuts";
const SAY: &str = "say ";

/// What the visitor has chosen in the help.
pub struct State {
    /// Whether single-character shortcuts are on.
    pub shortcuts: bool,
}

impl Default for State {
    fn default() -> State {
        State { shortcuts: true }
    }
}

impl Feature for State {
    fn habits(&self, player: &Player, lines: &mut Vec<String>) {
        let say = player.caption.say;
        lines.extend((!self.shortcuts).then(|| NO_SHORTCUTS.to_owned()));
        lines.extend((say != Say::default()).then(|| format!("{SAY}{}", say.name())));
    }

    fn resume(&mut self, line: &str, player: &mut Player) {
        self.shortcuts &= line != NO_SHORTCUTS;
        if let Some(say) = Say::ALL.into_iter().find(|say| Some(say.name()) == line.strip_prefix(SAY)) {
            player.caption.choose(say);
        }
    }
}
