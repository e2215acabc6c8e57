//! The reader's turn: the area below the caption, with the possible answers, the feedback on an answer, a task, or the lesson's summary.

use player::{Quiz, QuizStage};
use scenario::{Instruction, Statement};
use sim::ServerAction;

use super::{caption, end};
use crate::features::lesson::step::{self, OFF_COURSE};
use crate::features::lesson::{class, code, question, task};
use crate::features::prelude::*;
use crate::features::stage::timers;
use crate::features::{server, stage};
use crate::ui::announcement::subject;
use crate::words::unmarked;

const CLICK: &str = translatable("Click or tap a server to see its actions.");
const CUT: &str = translatable("Click or tap a server to see its actions, or to cut its links.");

/// Renders the area for the reader's answers or task in the given phase.
pub(super) fn turn(cx: &ViewContext, phase: Phase, on: &Callback<Command>) -> Html {
    let (player, nothing) = (cx.player, Html::default);
    let setback =
        |words: String| html! { <><p class="known">{ unmarked(&words) }</p>{ step::results(cx, on) }</> };
    let flaws = || if step::names_flaws(cx) { step::flaws(cx) } else { nothing() };
    let (told, rest) = match phase {
        Phase::Reading | Phase::Detour => (nothing(), flaws()),
        Phase::Replaying => (why_it_differs(player), flaws()),
        Phase::Asked => (nothing(), html! { <>{ flaws() }{ class::answers(&cx.for_feature(), on) }</> }),
        Phase::Answered => (answer(cx, on), nothing()),
        Phase::Refuted => (refutation(player), nothing()),
        Phase::OffCourse => (setback(translated(OFF_COURSE).to_owned()), nothing()),
        Phase::Task => {
            // In a scenario that isn't a built-in lesson, show the results, so that its author sees when one of its lines has failed.
            let results = player.current_lesson().is_none().then(|| step::results(cx, on));
            (
                html! { <>{ task::hint(player) }{ results }</> },
                html! { <>{ open_task(cx, on) }{ flaws() }</> },
            )
        }
        Phase::Failed => (setback(task::broken_rule(player)), task::progress(player)),
        Phase::Solved => (html! { <p class="credit">{ end::credit(player) }</p> }, code(cx, on)),
        Phase::Finished => {
            (html! { <>{ answer(cx, on) }{ step::results(cx, on) }{ end::known(cx, on) }</> }, code(cx, on))
        }
    };
    let has_turn = !matches!(phase, Phase::Reading | Phase::Detour | Phase::Replaying);
    group(player, has_turn, told, rest)
}

/// Wraps the area in which the reader answers a question or works on a task. Screen readers announce `told`, but not `rest`. The area gets
/// an accessible name only if the reader is expected to act (`has_turn`), because a screen reader reads the name even if the area is empty.
pub(super) fn group(player: &Player, has_turn: bool, told: Html, rest: Html) -> Html {
    let on_turn = |value: &'static str| has_turn.then_some(value);
    html! {
        <div class="turn" role={on_turn("group")} aria-label={on_turn(translated("Your turn"))} tabindex={on_turn("-1")}>
            <div class="told" data-say={subject(player, "told")}>{ told }</div>
            { rest }
        </div>
    }
}

/// Renders the feedback on the reader's answer and the explanation of the right answer. Anything that the caption already says is left out.
fn answer(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let Some(quiz) = cx.player.quiz() else { return Html::default() };
    let explanation = match quiz.stage {
        QuizStage::Open | QuizStage::Answered => question::pending(cx.player, &quiz),
        QuizStage::Decided if cx.player.is_at_question() => reason(cx, &quiz, on),
        // In lessons for beginners, the next step may already be showing when the reader learns whether their answer was right. The caption
        // is then taken by that step's text, so show the verdict here.
        QuizStage::Decided => html! { <>{ question::verdict(cx.player, &quiz) }{ reason(cx, &quiz, on) }</> },
    };
    html! { <>{ class::votes(&cx.for_feature()) }{ explanation }</> }
}

/// Explains why the right answer is right, unless the verdict already does. Uses the lesson's own explanation, or else the Raft rule that
/// decided the outcome. After a wrong answer the explanation is collapsed, because the feedback on that answer says much the same.
fn reason(cx: &ViewContext, quiz: &Quiz, on: &Callback<Command>) -> Html {
    let has_reply = cx.player.reply().is_some();
    let reason = if let Some(words) = cx.player.reason_of_lesson() {
        has_reply.then(|| html! { <p>{ unmarked(&words) }</p> })
    } else if cx.screen.detail(cx.player) == Detail::Values {
        None
    } else if Need::REASONS.is_missing() {
        Some(cx.placeholder(on))
    } else {
        question::rule(cx.player, quiz)
    };
    if has_reply && reason.is_some() {
        html! { <details class="further"><summary>{ translated("More about the right answer") }</summary>{ reason }</details> }
    } else {
        reason.unwrap_or_default()
    }
}

fn why_it_differs(player: &Player) -> Html {
    let why = player.turning_point().map(|point| &point.sentence.detail).filter(|why| !why.is_empty());
    why.map(|why| html! { <p class="known">{ unmarked(why) }</p> }).unwrap_or_default()
}

fn refutation(player: &Player) -> Html {
    let reply = unmarked(player.reply_of_detour().unwrap_or_default());
    html! { <p class="known verdict-of-detour"><b>{ translated("Not quite. ") }</b>{ reply }</p> }
}

/// Renders an unsolved task: the buttons for solving it, its goals, and a status line.
fn open_task(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let class = classes!("moves", is_guided(cx.player).then_some("guided"));
    html! {
        <>
            if has_toolbar(cx) {
                { stage::toolbar(&cx.for_feature(), true, None, on) }
            }
            <div {class}>{ for server::offers::buttons(cx, None, on) }</div>
            { task::progress(cx.player) }
            <p class="state">{ state(cx) }</p>
        </>
    }
}

/// Whether the task's buttons guide a beginner through the steps of the solution, in order.
pub(super) fn is_guided(player: &Player) -> bool {
    let has_labels = player.whole_scenario().is_some_and(|whole| whole.buttons().next().is_some());
    has_labels && player.is_for_beginners() && !player.has_own_buttons()
}

/// Whether a task shows the toolbar, which offers the network tools that the task's solution uses.
fn has_toolbar(cx: &ViewContext) -> bool {
    cx.screen.detail(cx.player) == Detail::Logs && !cx.player.has_own_buttons()
}

/// A task's status line. It first says how to begin, and later describes what is happening. It is empty while a hint is shown.
fn state(cx: &ViewContext) -> String {
    let (player, world) = (cx.player, cx.player.world());
    let timers_wait = world.hosts().iter().any(|host| timers::is_long(world, host));
    if player.hint().is_some() || player.has_own_move() {
        String::new()
    } else if player.has_own_buttons() {
        if timers_wait && !player.is_for_beginners() { about_timers(player) } else { String::new() }
    } else if player.caption.shown().is_some() && player.has_changed_run() && !player.is_at_step() {
        caption::event(cx)
    } else if is_guided(player) {
        String::new()
    } else {
        let advice = if cx.is_task_with(stage::Command::Cut) { CUT } else { CLICK };
        if timers_wait { with_timers(advice) } else { translated(advice).to_owned() }
    }
}

/// Explains why no election starts automatically. This text is for tasks that define their own buttons with `button` lines.
fn about_timers(player: &Player) -> String {
    let times_out =
        |action: &Statement| matches!(action, Statement::Do(Instruction::Servers(ServerAction::TimeOut, _)));
    let is_button =
        |line: &&Statement| matches!(line, Statement::Button(_, actions) if actions.iter().any(times_out));
    if player.run.scenario().statements().filter(is_button).count() > 1 {
        tr!("In this task, you choose which server asks for votes.")
    } else if player.world().hosts().iter().all(|host| timers::is_long(player.world(), host)) {
        tr!("Here, no server asks for votes by itself.")
    } else {
        tr!("Some election timers are very long here.")
    }
}

/// Appends a note that some election timers are very long. `advice` is the sentence that tells the reader how to begin a task.
fn with_timers(advice: &'static str) -> String {
    [translated(advice), language::gap(), translated("Some election timers are very long here.")].concat()
}
