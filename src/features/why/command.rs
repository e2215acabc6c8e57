//! The list of events, and the causes and effects of one of them.

use player::Spotlight;

use super::State;
use crate::features::prelude::*;
use crate::features::shared::filter::Filter;

commands! {
    "look", "View" {
        /// Show or hide heartbeats and other routine events in the list.
        Routine = button("routine", "heartbeats", "Heartbeats").help("Show heartbeats and other routine events");
        /// Filter the list.
        Filter(Filter);
        /// Close the causes and effects.
        CloseCauses = button("end-story", "", "Close the causes").icon(icon::CLOSE).always();
    }
}

impl CommandHandler<State> for Command {
    fn run(self, _: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Routine => {
                screen.filter.routine = !screen.filter.routine;
                screen.filter.lists_events = true;
            }
            Command::Filter(filter) => screen.filter = filter,
            Command::CloseCauses => player.spotlight = Spotlight::Off,
        }
    }
}
