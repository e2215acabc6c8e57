//! What a reader gets for the task of a lesson, and the ways from a lesson to writing Raft and its tests.

use player::{TaskLine, TaskState};

use crate::features::prelude::*;
use crate::features::shared::draw::labeled_button;
use crate::features::{catch, lesson};

/// The message for a reader who has done what a `never` line forbids.
pub(crate) fn broken_rule(player: &Player) -> String {
    if let Some(happened) = player.dead_end() {
        return happened;
    }
    match player.task_lines().into_iter().find(|line| line.state == TaskState::Broken) {
        Some(line) if player.is_for_beginners() => {
            tr!("Start over, and this time make sure of one thing: {}.", line.words)
        }
        Some(line) => tr!("That breaks the rule “{}”. Start over, and try another way.", line.words),
        None => tr!("That breaks a rule of the task. Start over, and try another way."),
    }
}

/// A line of progress for each goal and each rule. Beginners learn of a rule only at the dead end that it marks.
pub(crate) fn progress(player: &Player) -> Html {
    let line = |TaskLine { words, state }| {
        let (class, state) = match state {
            TaskState::Open(Some((some, all))) => ("is-open", tr!("{} of {}", some, all)),
            TaskState::Open(None) => ("is-open", tr!("to do")),
            TaskState::Reached => ("is-met", tr!("done")),
            TaskState::Kept => ("is-met", tr!("so far")),
            TaskState::Broken => ("broken", tr!("broken")),
        };
        html! { <li {class}><span>{ words }</span>{ " " }<b>{ state }</b></li> }
    };
    let is_shown = |line: &TaskLine| {
        !player.is_for_beginners() || matches!(line.state, TaskState::Open(_) | TaskState::Reached)
    };
    html! { <ul class="goals">{ for player.task_lines().into_iter().filter(is_shown).map(line) }</ul> }
}

/// The latest hint that the reader has asked for.
pub(crate) fn hint(player: &Player) -> Html {
    html! {
        if let Some(hint) = player.hint() {
            <p class="task-hint"><b>{ translated("Hint: ") }</b>{ lesson_line(hint.as_str()) }</p>
        }
    }
}

/// The buttons that help with an open task, and `more` after them.
pub(crate) fn help(cx: &ViewContext, more: Option<Html>, on: &Callback<Command>) -> Html {
    html! {
        <div class="task">
            { cx.visible_buttons([lesson::Command::Hint, lesson::Command::StartOver], on) }
            if cx.player.has_open_task() {
                { labeled_button(lesson::Command::ShowMe, translatable("Show me how"), on) }
            }
            { more }
        </div>
    }
}

/// The buttons of [`help`], for the row of the main button.
pub(crate) fn help_in_a_row(cx: &ViewContext, on: &Callback<Command>) -> impl Iterator<Item = Html> {
    let solve = labeled_button(lesson::Command::ShowMe, translatable("Show me how"), on);
    let others =
        [lesson::Command::StartOver, lesson::Command::Hint].map(|command| cx.visible_buttons([command], on));
    cx.player.has_open_task().then_some(solve).into_iter().chain(others)
}

/// Where the reader can go on with what a lesson has shown: a test for its bug, or the exercise for its rule.
pub(crate) fn related(cx: &ViewContext, on: &Callback<Command>) -> Option<Html> {
    let lesson = cx.player.current_lesson().filter(|_| {
        cx.screen.location.site.is_some() && cx.player.student().is_none() && !cx.player.is_presenting
    })?;
    if let Some(flaw) = lesson.flaw().filter(|_| !cx.player.is_for_beginners()) {
        let catch = catch::Command::Open(flaw);
        return (!cx.is_locked(catch.clone()))
            .then(|| labeled_button(catch, translatable("Catch this bug with a test"), on));
    }
    let address = format!("{}?write={}", cx.screen.location.address, lesson.exercise()?);
    Some(html! { <a href={address}>{ translated("Write this rule yourself") }</a> })
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use sim::{Action, ServerAction};

    use super::*;
    use crate::features::tests::{page, texts, update};

    #[test]
    fn a_task_has_a_line_for_each_goal_and_names_the_rule_that_is_broken() {
        let mut page = page("scenario=task-new-leader");
        for _ in 0..10 {
            if !page.player.is_hands_on_task() {
                update(&mut page, lesson::Command::Next);
            }
        }
        assert_eq!(
            texts(progress(&page.player)),
            ["S3 leads all five servers", "to do", "No server crashes", "so far"]
        );
        page.act(Action::Server(ServerId::new(1), ServerAction::Crash));
        assert_eq!(texts(progress(&page.player))[3], "broken");
        assert!(broken_rule(&page.player).starts_with("That breaks the rule “No server crashes”."));
    }
}
