//! Notices for the visitor.

mod command;

use player::Notice;

use crate::features::prelude::*;

pub use command::Command;

/// This feature has no state: the player keeps the notices.
#[derive(Default)]
pub struct State;

impl Feature for State {}

/// The notices, each with a button that dismisses it.
pub(crate) fn notices(notices: &[Notice], on: &Callback<super::Command>) -> Html {
    html! {
        // Without this attribute a screen reader would read all notices again, not just the new one.
        <div class="notices" role="status" aria-atomic="false">
            for Notice { id, text, .. } in notices.iter() {
                <div class="notice" key={*id} data-notice={id.to_string()}>
                    <p>{ text }</p>
                    { button(Command::Dismiss(*id), None, on) }
                </div>
            }
        </div>
    }
}
