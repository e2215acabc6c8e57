//! The commands that save the roles diagram and control the recap's demo cluster.

use super::State;
use super::picture::Picture;
use super::sample::Fault;
use crate::effect::PictureFormat;
use crate::features::prelude::*;
use crate::features::share;
use crate::platform::picture::save_as_image;

commands! {
    "look", "View" {
        /// Save the picture of this moment.
        Save(PictureFormat);
        /// Cause or end a fault in the demo cluster on the chapter's recap page.
        Try(Fault);
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        match (self, &cx.state.sample) {
            (Command::Try(fault), Some(sample)) => Availability::disabled_if(
                sample.actions(*fault).is_none(),
                translatable("Wait until a new leader is elected"),
            ),
            _ => Availability::Enabled,
        }
    }

    fn missing(&self, cx: &FeatureContext<State>) -> Option<&'static str> {
        let like = match self {
            Command::Save(PictureFormat::Png) => share::Command::SavePng,
            Command::Save(_) => share::Command::SaveSvg,
            Command::Try(_) => return None,
        };
        cx.screen.allowed.missing(like.control())
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Save(format) => {
                let tracker = state.tracker.get_or_insert_default();
                tracker.rest();
                let picture = Picture::of(player.world(), tracker, player, screen).offprint();
                screen.effects.push(save_as_image(picture, "raft-roles".to_owned(), format));
            }
            Command::Try(fault) => {
                if let Some(sample) = &mut state.sample {
                    sample.toggle(fault);
                }
            }
        }
    }
}
