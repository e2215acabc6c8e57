//! The *Things to try* list in free play. The run itself detects which items are done (`experiment::Feat`). This module provides the hints
//! and the *Show me* demonstrations.

mod demonstration;
mod hints;
mod list;
mod recipes;

use experiment::Feat;

use crate::features::prelude::*;
use crate::features::shared::frame_request::FrameRequest;
use demonstration::Demonstration;

commands! {
    "tries", "Things to try" {
        /// Open or close the list.
        Toggle = button("things-to-try", "Things to try", "Show the things to try");
        /// Open the hint for this item of the list.
        Choose(Feat) = one_of(&["things-to-try"]);
        /// Demonstrate this item of the list in a separate run.
        Show(Feat) = button("show-try", "Show me", "Show how it is done");
        /// Return to the visitor's own run.
        Return = button("end-try", "Back to my run", "Back to my run").always();
    }
}

/// Whether the *Things to try* list or a demonstration is open.
#[derive(Default)]
pub struct State {
    is_list_open: bool,
    /// The list item whose hint the visitor has opened.
    chosen: Option<Feat>,
    /// The *Show me* demonstration that is running.
    demonstration: Option<Demonstration>,
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        Availability::visible_if(cx.player.is_free_play())
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Toggle => {
                player.end_demonstration();
                // The list takes the same space on the screen as the tool panels, so hide the tool panels.
                screen.shows_tools = false;
                state.is_list_open ^= true;
                screen.focus(Focus::Control(if state.is_list_open { "open-try" } else { "things-to-try" }));
            }
            Command::Choose(feat) => state.chosen = Some(feat),
            Command::Show(feat) => {
                player.begin_demonstration();
                state.demonstration = Some(Demonstration::new(recipes::recipe(feat), player));
                state.is_list_open = false;
                state.chosen = Some(feat);
                screen.focus(Focus::Control("end-try"));
            }
            Command::Return => {
                player.end_demonstration();
                screen.focus(Focus::Control("things-to-try"));
            }
        }
    }
}

impl Feature for State {
    fn tick(&mut self, elapsed_us: u64, player: &mut Player, screen: &mut Screen) {
        for command in self.demonstration.iter_mut().flat_map(|shown| shown.advance(elapsed_us, player)) {
            screen.then(command);
        }
    }

    fn sync(&mut self, player: &mut Player, screen: &mut Screen) {
        self.demonstration.take_if(|_| !player.is_demonstrating());
        self.is_list_open &= screen.plays_by_hand(player);
    }

    fn frame_request(&self, _: &ViewContext) -> Option<FrameRequest<'_>> {
        Some(FrameRequest::Tries { is_list_open: self.is_list_open, chosen: self.chosen })
    }

    fn is_busy(&self) -> bool {
        self.demonstration.as_ref().is_some_and(Demonstration::has_paused)
    }

    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        match &self.demonstration {
            Some(shown) => html! {
                <div class="actions shown-try">
                    <p data-say=""><small>{ shown.caption() }</small><b>{ &shown.pressed }</b></p>
                    { button(Command::Return, None, on) }
                </div>
            },
            None if self.is_list_open => list::list(self.chosen, cx, on),
            None => Html::default(),
        }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
