//! The completion code at the end of a lesson.

use homework::Task;

use crate::features::lesson::Command::CopyCode;
use crate::features::prelude::*;

pub(crate) fn code(hall: &Hall, on: &Callback<Command>) -> Html {
    let shown = if hall.completed_task() == Some(Task::Shown) { " (solution shown)" } else { "" };
    html! {
        // Without its button, the host page collects the codes.
        if let Some((number, code)) = hall.completion_code().filter(|_| hall.offer(CopyCode) == Offer::Yes) {
            <div class="completion">
                <span>{ format!("Completion code for {number}{shown}") }</span>
                <code>{ code }</code>
                { button(CopyCode, None, on) }
            </div>
        }
    }
}
