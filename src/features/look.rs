//! What the page shows: the scene, the open panel and the selection.

mod command;

use player::Verbosity;

use crate::features::prelude::*;

pub use command::Command;

const NO_SHORTCUTS: &str = "no shortcuts";
const SAY: &str = "say ";

/// This feature has no state of its own. It stores the visitor's preferences in the player and the screen.
#[derive(Default)]
pub struct State;

impl Feature for State {
    fn preferences(&self, player: &Player, screen: &Screen, lines: &mut Vec<String>) {
        let say = player.caption.verbosity;
        lines.extend(screen.preferences.ignores_characters.then(|| NO_SHORTCUTS.to_owned()));
        lines.extend((say != Verbosity::default()).then(|| format!("{SAY}{}", say.name())));
    }

    fn restore_preference(&mut self, line: &str, player: &mut Player, screen: &mut Screen) -> bool {
        screen.preferences.ignores_characters |= line == NO_SHORTCUTS;
        if let Some(say) = Verbosity::ALL.into_iter().find(|say| Some(say.name()) == line.strip_prefix(SAY)) {
            player.caption.choose(say);
        }
        [NO_SHORTCUTS, SAY].iter().any(|start| line.starts_with(start))
    }
}
