//! The completion code at the end of a lesson.

use homework::Task;

use crate::features::lesson::Command::CopyCode;
use crate::features::prelude::*;

pub(crate) fn code(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let shown =
        if cx.player.completed_task() == Some(Task::Shown) { translated(" (solution shown)") } else { "" };
    html! {
        // Without its button, the host page collects the codes.
        if let Some((number, code)) = cx.player.completion_code().filter(|_| cx.availability(CopyCode) == Availability::Enabled) {
            <div class="completion">
                <span>{ tr!("Completion code for {number}") }{ shown }</span>
                <code>{ code }</code>
                { button(CopyCode, None, on) }
            </div>
        }
    }
}
