//! The console, in which the visitor types scenario statements and runs them one at a time.

mod command;
mod line;
pub(crate) mod panel;

use crate::features::prelude::*;

use line::Prompt;

pub use command::Command;

/// The state of the console.
#[derive(Default)]
pub struct State {
    /// The input line and the results of earlier lines.
    pub(in crate::features) line: Prompt,
}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        panel::console(&cx.for_feature(), on)
    }

    fn on_event(&mut self, event: &PlayerEvent, _: &mut Player, _: &mut Screen) {
        if let PlayerEvent::StatementFinished(outcome) = event {
            self.line.complete_pending(outcome.clone());
        }
    }
}
