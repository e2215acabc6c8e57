//! The offer to answer earlier questions again.

use crate::features::prelude::*;
use crate::features::shared::draw::labeled_button;
use crate::features::{lesson, practice};

/// Draws a button for the review questions that are due, if there are any. It never reveals how many more questions are waiting, or which
/// ones the visitor got wrong.
pub(crate) fn due(player: &Player, on: &Callback<Command>) -> Html {
    let due = player.progress.reviews.due().len() as u64;
    html! {
        if due != 0 {
            <p class="review">
                <button type="button" data-control={practice::Command::Review.control().id} onclick={click(practice::Command::Review, on)}>
                    { tr!("{} from last time", text::questions(due)) }
                </button>
                { labeled_button(lesson::Command::RemindMe(false), translatable("Turn off"), on) }
            </p>
        }
    }
}
