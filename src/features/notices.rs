//! Notices for the visitor.

mod command;

use player::Notice;

use crate::features::compare;
use crate::features::prelude::*;
use crate::ui::with_spoken_forms;

pub use command::Command;

/// This feature has no state: `Player` keeps the notices.
#[derive(Default)]
pub struct State;

impl Feature for State {}

/// The notices, each with a button that dismisses it.
pub(crate) fn notices(cx: &ViewContext, on: &Callback<super::Command>) -> Html {
    html! {
        <div class="notices">
            for Notice { id, text, other_branch, .. } in cx.player.notices.list().iter() {
                <div class="notice" key={*id} data-notice={id.to_string()}>
                    <p data-say="">{ with_spoken_forms(text) }</p>
                    { cx.visible_buttons(other_branch.map(compare::Command::Compare), on) }
                    { button(Command::Dismiss(*id), None, on) }
                </div>
            }
        </div>
    }
}
