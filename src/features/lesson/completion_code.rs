//! Shows the completion code at the end of a lesson. This is a string that a student submits to the lecturer as proof of their homework.

use homework::Task;

use crate::features::lesson::Command::CopyCode;
use crate::features::prelude::*;

pub(crate) fn code(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let shown =
        if cx.player.completed_task() == Some(Task::Shown) { translated(" (solution shown)") } else { "" };
    html! {
        // If the host page has locked the copy button, the host page collects the completion codes itself, so show nothing.
        if let Some((number, code)) = cx.player.completion_code().filter(|_| cx.availability(CopyCode) == Availability::Enabled) {
            <div class="completion">
                <span>{ tr!("Completion code for {number}") }{ shown }{ points(cx.player) }</span>
                <code>{ code }</code>
                { button(CopyCode, None, on) }
            </div>
        }
    }
}

/// The score that the lecturer will find in the completion code, if the lesson awards any points.
fn points(player: &Player) -> Option<String> {
    let ((right, questions), task) = (player.first_answers(), player.completed_task());
    let points = right + usize::from(task == Some(Task::Solved));
    let most = questions + usize::from(task.is_some());
    (most != 0).then(|| " · ".to_owned() + &tr!("Points: {points} of {most}"))
}
