//! The console.

mod command;
mod line;
pub(crate) mod panel;

use crate::features::prelude::*;

use line::Prompt;

pub use command::Command;

/// The line.
#[derive(Default)]
pub struct State {
    /// The line and its results.
    pub(in crate::features) line: Prompt,
}

impl Feature for State {
    fn view(&self, hall: &Hall, on: &Callback<crate::features::Command>) -> Html {
        panel::console(&hall.enter(), on)
    }

    fn hear(&mut self, cue: &Cue, _: &mut Player, _: &mut Screen) {
        if let Cue::Concluded(outcome) = cue {
            self.line.amend(outcome.clone());
        }
    }
}
