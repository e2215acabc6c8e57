//! The navigation row at the bottom of a lesson: *Back*, the step indicator, and the main button, which never moves between steps.

use super::{end, turn};
use crate::features::lesson::Command::{Back, Hint, Next, ShowMe, StartOver, UndoMove};
use crate::features::lesson::{class, question, step};
use crate::features::prelude::*;
use crate::features::shared::draw::labeled_button;
use crate::features::time;

/// Renders the navigation row for the given phase.
pub(super) fn way(cx: &ViewContext, phase: Phase, on: &Callback<Command>) -> Html {
    // While a lesson is presented to a class, the main button is always *Next*, so that it does the same as a presenter's remote control.
    let buttons = if cx.player.shows.to_class {
        [cx.button(Next, on)].into_iter().chain(class::hands(&cx.for_feature(), on)).collect()
    } else {
        buttons(cx, phase, on)
    };
    let middle = give_up(cx, phase, on).unwrap_or_else(|| step::position(cx, phase, on));
    row(cx, cx.button(Back, on), middle, buttons)
}

/// In homework, the button that reveals the answer or solution. Using it costs the student a point. The button is in the middle of the row,
/// so that a double click on the main button can't hit it.
fn give_up(cx: &ViewContext, phase: Phase, on: &Callback<Command>) -> Option<Html> {
    let button = match phase {
        _ if !cx.player.has_open_homework() || cx.player.shows.to_class => None,
        Phase::Asked => Some(cx.button(ShowMe, on)),
        Phase::Task if !cx.player.has_hint_left() || cx.player.has_own_move() => solve(cx, on),
        Phase::Failed => solve(cx, on),
        _ => None,
    };
    button.map(|button| html! { <div class="give-up">{ button }</div> })
}

/// The main button, and the others beside it.
fn buttons(cx: &ViewContext, phase: Phase, on: &Callback<Command>) -> Vec<Html> {
    let with_trial = |main| [main].into_iter().chain(question::try_it(cx, on)).collect();
    match phase {
        Phase::Reading | Phase::Detour | Phase::Replaying | Phase::OffCourse => vec![cx.button(Next, on)],
        Phase::Asked if cx.player.has_open_homework() => vec![cx.button(Next, on)],
        Phase::Asked => vec![cx.button(ShowMe, on)],
        Phase::Answered => with_trial(cx.button(Next, on)),
        Phase::Refuted => vec![labeled_button(Next, translatable("Answer again"), on)],
        Phase::Task => help(cx, on),
        Phase::Failed => {
            let undo = labeled_button(UndoMove, translatable("Undo last move"), on);
            ways_back(cx, undo, on).into_iter().chain([solve_for_free(cx, on)]).flatten().collect()
        }
        Phase::Solved if cx.player.has_own_move() => vec![cx.button(Next, on)],
        Phase::Solved => vec![labeled_button(Next, translatable("Replay with the rule"), on)],
        Phase::Finished if cx.player.origin().is_drawn_logs() => end::after_drawn_logs(cx, on),
        Phase::Finished => with_trial(end::onward(cx, on).unwrap_or_else(|| cx.button(Next, on))),
    }
}

/// The buttons that help with an unsolved task. Each button appears once it is useful, next to the buttons already shown.
fn help(cx: &ViewContext, on: &Callback<Command>) -> Vec<Html> {
    let (player, has_moved) = (cx.player, cx.player.has_changed_run());
    // Hide *Play* until the reader's first move if that move starts playback anyway. This applies to a task that defines its own buttons,
    // and to a task that guides a beginner through the solution. A run from a shared link still needs *Play*, because it has moves that
    // haven't been played yet.
    let awaits_move = player.current_lesson().is_some()
        && (player.has_own_buttons() || turn::is_guided(player))
        && player.run.is_at_end()
        && !has_moved;
    let advice = if player.has_hint_left() && !player.has_own_move() {
        Some(cx.button(Hint, on))
    } else {
        solve_for_free(cx, on)
    };
    let [undo, start_over] =
        if has_moved { ways_back(cx, cx.button(UndoMove, on), on) } else { [None, None] };
    [advice, (!awaits_move).then(|| play_or_pause(player, on)), undo, start_over]
        .into_iter()
        .flatten()
        .collect()
}

/// The *Undo* and *Start over* buttons. After exactly one move both would do the same, so *Start over* is left out.
fn ways_back(cx: &ViewContext, undo: Html, on: &Callback<Command>) -> [Option<Html>; 2] {
    let moves = cx.player.undoable_moves();
    [(0 < moves).then_some(undo), (moves != 1).then(|| cx.button(StartOver, on))]
}

fn solve(cx: &ViewContext, on: &Callback<Command>) -> Option<Html> {
    cx.player.has_solution().then(|| labeled_button(ShowMe, translatable("Show me how"), on))
}

/// The *Show me how* button, for tasks in which using it is free. Returns `None` in homework. There the button costs the student a point,
/// and the function `give_up` renders it instead.
fn solve_for_free(cx: &ViewContext, on: &Callback<Command>) -> Option<Html> {
    solve(cx, on).filter(|_| !cx.player.has_open_homework())
}

pub(super) fn play_or_pause(player: &Player, on: &Callback<Command>) -> Html {
    if player.is_playing() {
        labeled_button(time::Command::Pause, translatable("Pause"), on)
    } else {
        labeled_button(time::Command::Play, translatable("Play"), on)
    }
}

/// Renders the navigation row. The first of the `buttons` is always rendered where *Next* normally is, so the focus stays there when
/// another button replaces *Next*.
pub(super) fn row(cx: &ViewContext, back: Html, position: Html, buttons: Vec<Html>) -> Html {
    let class =
        classes!("way", (1 < buttons.len()).then_some("several"), (2 < buttons.len()).then_some("full"));
    let mut buttons = buttons.into_iter();
    let (first, rest) = (buttons.next().unwrap_or_default(), buttons.collect::<Html>());
    let shield = step::shield(&cx.for_feature()).unwrap_or(html! { <key="none"></> });
    html! {
        <div {class}>
            <div key="back" class="backward">{ back }</div>
            <key="position">{ position }</>
            <div key="forward" class="forward">{ first }{ rest }</div>
            { shield }
        </div>
    }
}
