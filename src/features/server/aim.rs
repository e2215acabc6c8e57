//! Chooses the server that each action button of free play acts on. A button keeps its server while the pointer is on it, so that a click
//! does what the visitor has just read.

use sim::Status;

use super::State;
use crate::features::prelude::*;

/// An action button that names a server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ActionButton {
    /// *Send*, which names a server only while there are several leaders.
    Send,
    /// *Time out*.
    TimeOut,
    /// *Crash*.
    Crash,
}

impl ActionButton {
    fn best_target(self, player: &Player) -> Option<ServerId> {
        let world = player.world();
        match self {
            ActionButton::Send => player.choice_of_leader(),
            ActionButton::TimeOut => Some(player.next_to_time_out()),
            ActionButton::Crash => {
                world.leader().or(world.servers_where(&|host| host.server().is_some()).iter().next())
            }
        }
    }

    fn can_target(self, host: &Host) -> bool {
        match self {
            ActionButton::Send => host.leading().is_some(),
            ActionButton::TimeOut => {
                matches!(host.status(), Status::Follower | Status::Candidate) && !host.is_paused()
            }
            ActionButton::Crash => host.server().is_some(),
        }
    }
}

/// The button under the pointer, and its server.
#[derive(Default)]
pub(super) struct Aim {
    button: Option<ActionButton>,
    target: Option<ServerId>,
    /// The visitor's latest action when the target was chosen.
    since: Option<Moment>,
}

impl Aim {
    pub(super) fn at(button: Option<ActionButton>) -> Aim {
        Aim { button, ..Aim::default() }
    }

    /// Chooses another target after an action, and if the target has become unavailable.
    pub(super) fn follow(&mut self, player: &Player) {
        let Some(button) = self.button else { return };
        let is_available = self
            .target
            .and_then(|target| player.world().host(target))
            .is_some_and(|host| button.can_target(host));
        if !is_available || self.since != player.last_action() {
            (self.target, self.since) = (button.best_target(player), player.last_action());
        }
    }
}

/// The server that a button acts on now.
pub(crate) fn target(cx: &FeatureContext<State>, button: ActionButton) -> Option<ServerId> {
    if cx.state.aim.button == Some(button) { cx.state.aim.target } else { button.best_target(cx.player) }
}
