//! The whole cluster, its members and its timers.

mod command;

use crate::features::prelude::*;

pub use command::Command;

/// The state of the controls for the whole cluster.
#[derive(Default)]
pub struct State {
    is_more_open: bool,
}

impl State {
    /// Whether the run waits for the visitor's choice in the *More* menu. It does after they have removed the leader, because the next
    /// election would be over before they had found *Align the election timers*.
    pub(super) fn awaits_choice(&self, player: &Player, screen: &Screen) -> bool {
        self.is_more_open
            && player.is_free_play()
            && player.can_undo()
            && player.world().leader().is_none()
            && screen.allowed.allows("pause")
    }
}

impl Feature for State {
    fn sync(&mut self, player: &mut Player, screen: &mut Screen) {
        // A menu that is removed from the page doesn't report that it has closed.
        self.is_more_open &= screen.has_more(player);
    }
}
