//! The last row of a lesson: *Back*, the steps, and the main button, which has the same place in every step.

use super::end;
use crate::features::lesson::Command::{Back, Hint, Next, ShowMe, StartOver};
use crate::features::lesson::{class, question, step};
use crate::features::prelude::*;
use crate::features::shared::draw::labeled_button;
use crate::features::{server, time};

/// The row in one phase.
pub(super) fn way(cx: &ViewContext, phase: Phase, on: &Callback<Command>) -> Html {
    // In front of a class, Next does what the remote does.
    let buttons = if cx.player.is_presenting {
        [cx.button(Next, on)].into_iter().chain(class::hands(&cx.for_feature(), on)).collect()
    } else {
        buttons(cx, phase, on)
    };
    row(cx, cx.button(Back, on), step::position(cx, phase, on), buttons)
}

/// The main button, and the others beside it.
fn buttons(cx: &ViewContext, phase: Phase, on: &Callback<Command>) -> Vec<Html> {
    let with_trial = |main| [main].into_iter().chain(question::try_it(cx, on)).collect();
    match phase {
        Phase::Reading | Phase::Detour | Phase::Replaying | Phase::OffCourse => vec![cx.button(Next, on)],
        Phase::Asked => vec![cx.button(ShowMe, on)],
        Phase::Answered => with_trial(cx.button(Next, on)),
        Phase::Refuted => vec![labeled_button(Next, translatable("Answer again"), on)],
        Phase::Task if has_moves(cx) => server::offers::buttons(cx, None, on),
        Phase::Task => help(cx, on),
        Phase::Failed => [cx.button(StartOver, on)].into_iter().chain(solve(cx, on)).collect(),
        Phase::Solved => vec![labeled_button(Next, translatable("Replay with the rule"), on)],
        Phase::Finished => with_trial(end::onward(cx, on).unwrap_or_else(|| cx.button(Next, on))),
    }
}

/// Whether the moves of the task take the place of the main button. They lead a beginner through the solution, in its order.
pub(super) fn has_moves(cx: &ViewContext) -> bool {
    let player = cx.player;
    let has_labels = player.whole_scenario().is_some_and(|whole| whole.buttons().next().is_some());
    has_labels && player.is_for_beginners() && !player.has_own_buttons() && !player.is_presenting
}

/// The buttons that help with an open task.
pub(super) fn help(cx: &ViewContext, on: &Callback<Command>) -> Vec<Html> {
    let mut all = vec![play_or_pause(cx.player, on)];
    all.extend(solve(cx, on));
    all.extend([StartOver, Hint].map(|command| cx.visible_buttons([command], on)));
    all
}

fn solve(cx: &ViewContext, on: &Callback<Command>) -> Option<Html> {
    cx.player.has_solution().then(|| labeled_button(ShowMe, translatable("Show me how"), on))
}

pub(super) fn play_or_pause(player: &Player, on: &Callback<Command>) -> Html {
    if player.is_playing() {
        labeled_button(time::Command::Pause, translatable("Pause"), on)
    } else {
        labeled_button(time::Command::Play, translatable("Play"), on)
    }
}

/// The first of the `buttons` takes the place of *Next*, and so gets its focus.
pub(super) fn row(cx: &ViewContext, back: Html, position: Html, buttons: Vec<Html>) -> Html {
    // At a question it is a new element, so that the focus leaves it for the answers.
    let key = u8::from(cx.player.waits_for_answer());
    let class = classes!("way", (1 < buttons.len()).then_some("several"));
    let mut buttons = buttons.into_iter();
    let (first, rest) = (buttons.next().unwrap_or_default(), buttons.collect::<Html>());
    let shield = step::shield(&cx.for_feature()).unwrap_or(html! { <key="none"></> });
    html! {
        <div {class}>
            <div key="back" class="backward">{ back }</div>
            <key="position">{ position }</>
            <div {key} class="forward">{ first }{ rest }</div>
            { shield }
        </div>
    }
}
