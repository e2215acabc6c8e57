//! The commands for the event list, and for the view that shows an event's causes and effects.

use player::Spotlight;

use super::State;
use crate::features::prelude::*;
use crate::features::shared::filter::Filter;

commands! {
    "look", "View" {
        /// Show or hide heartbeats and other routine events in the list.
        Routine = button("routine", "heartbeats", "Heartbeats").help("Show heartbeats and other routine events");
        /// Go to this moment, and show the episode (such as an election or a request) with this number.
        Visit(u64, Moment) = NAVIGATION;
        /// Go to an important step of an episode (such as an election or a request), and show the decision that a server made there. The
        /// fields are the episode's number and the moment of the step.
        VisitKeyMoment(u64, Moment) = NAVIGATION;
        /// Go back to the end of the run, and resume playback if it was playing before.
        Return = NAVIGATION;
        /// Filter the list.
        Filter(Filter);
        /// Close the view that shows an event's causes and effects.
        CloseCauses = button("end-story", "", "Close the causes").icon(icon::CLOSE).always();
    }
}

impl CommandHandler<State> for Command {
    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Routine => {
                screen.filter.routine = !screen.filter.routine;
                screen.filter.lists_events = true;
            }
            Command::Visit(number, moment) | Command::VisitKeyMoment(number, moment) => {
                if player.run.is_at_end() {
                    state.was_playing = player.is_playing();
                }
                player.visit_episode(number, moment, matches!(self, Command::VisitKeyMoment(..)));
            }
            Command::Return => {
                player.end_visit();
                player.deselect();
                player.set_playing(std::mem::take(&mut state.was_playing) || player.is_playing());
                player.go_to_end();
            }
            Command::Filter(filter) => screen.filter = filter,
            Command::CloseCauses => player.inspection.spotlight = Spotlight::Off,
        }
    }
}
