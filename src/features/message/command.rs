//! The commands that act on the selected message.

use sim::MessageAction;

use super::{EXTRA_DELAY, NO_MESSAGE, State};
use crate::control::{Control, button};
use crate::features::prelude::*;

commands! {
    "message", "Selected message" {
        /// Apply an action to the selected message.
        Do(MessageAction) => MESSAGE_ACTIONS;
    }
}

const MESSAGE_ACTIONS: &[(MessageAction, Control)] = &[
    (MessageAction::Deliver, button("deliver", "Deliver", "Deliver now").help("Deliver it now").keys(&["i"])),
    (MessageAction::Hold, button("hold", "Hold", "Hold").help("Hold it until you release it").keys(&["f"])),
    (
        MessageAction::Release,
        button("release", "Release", "Release").help("Let the held message continue").keys(&["f"]),
    ),
    (
        MessageAction::Drop,
        button("drop", "Drop", "Drop").help("Drop it, so that it never arrives").keys(&["d"]),
    ),
    (
        MessageAction::Duplicate,
        button("twice", "Duplicate", "Duplicate").help("Send a copy of it now").keys(&["y"]),
    ),
    (
        MessageAction::Delay(EXTRA_DELAY),
        button("later", "Delay", "Delay by 20 ms").help("Deliver it 20 ms later").keys(&["u"]),
    ),
];

impl Command {
    /// Delays the selected message.
    pub const DELAY: Command = Command::Do(MessageAction::Delay(EXTRA_DELAY));

    /// The simulator action that this command performs, or the reason why there is none.
    fn action(&self, player: &Player) -> Result<sim::Action, Unavailable> {
        let Some(Selected::Message(id)) = player.selection() else {
            return Err(NO_MESSAGE.into());
        };
        let Command::Do(action) = *self;
        Ok(sim::Action::Message(id, action))
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        Availability::of(cx.player.check(self.action(cx.player)))
    }

    fn run(self, _: &mut State, player: &mut Player, _: &mut Screen) {
        player.act_if_possible(self.action(player));
    }
}
