//! The goals, hints and messages of a lesson's task. This module also draws a lesson's links to the exercises on writing and testing Raft.

use player::{TaskLine, TaskState};
use raft::Flaw;

use crate::features::catch;
use crate::features::prelude::*;
use crate::features::shared::draw::labeled_button;
use crate::ui::announcement::{Due, announcement};
use crate::words::{direction, unmarked};

/// Why a student gets no point for a task.
pub(crate) const GIVEN_UP: &str = translatable("You have seen the solution, so this task earns no point. ");

/// The message for a reader who has done what a `never` line forbids.
pub(crate) fn broken_rule(player: &Player) -> String {
    if let Some(happened) = player.dead_end() {
        return happened;
    }
    match player.task_lines().into_iter().find(|line| line.state == TaskState::Broken) {
        Some(line) if player.is_for_beginners() => {
            tr!("Try again, and keep to this rule: {}.", line.words)
        }
        Some(line) => tr!("That breaks the rule “{}”. Try another way.", line.words),
        None => tr!("That breaks a rule of the task. Try another way."),
    }
}

/// Draws a line of progress for each goal and each rule of the task. Beginners see only the goals, and learn about a rule when they break
/// it.
pub(crate) fn progress(player: &Player) -> Html {
    let line = |TaskLine { words, state }| {
        let is_count = matches!(state, TaskState::Open(Some(_)));
        let (class, state) = match state {
            TaskState::Open(Some((some, all))) => ("is-open", tr!("{} of {}", some, all)),
            TaskState::Open(None) => ("is-open", tr!("to do")),
            TaskState::Reached => ("is-met", tr!("done")),
            TaskState::Kept => ("is-met", tr!("so far")),
            TaskState::Broken => ("broken", tr!("broken")),
        };
        // The item's symbol already shows sighted readers whether a goal or rule is met. So the text for that state, such as *done*, is
        // only for screen readers. If the text is a count, it is visible to everyone.
        html! { <li {class}><span dir={direction(&words)}>{ words }</span>{ " " }<b class={(!is_count).then_some("unseen")}>{ state }</b></li> }
    };
    let is_shown = |line: &TaskLine| {
        !player.is_for_beginners() || matches!(line.state, TaskState::Open(_) | TaskState::Reached)
    };
    html! { <ul class="goals">{ for player.task_lines().into_iter().filter(is_shown).map(line) }</ul> }
}

/// The screen reader announcements of a task. Each goal is announced when the task begins, and again when the goal is reached. After a goal
/// is reached, the next goal is announced too.
pub(crate) fn announcements(player: &Player) -> Html {
    let mut lines = if player.is_hands_on_task() { player.task_lines() } else { Vec::new() };
    lines.retain(|line| {
        line.state != TaskState::Broken && (line.state != TaskState::Kept || !player.is_for_beginners())
    });
    let line = |(index, TaskLine { words, state }): (usize, &TaskLine)| {
        let words = match state {
            TaskState::Reached => tr!("Goal reached: {words}."),
            TaskState::Open(Some((some, all))) => tr!("Goal: {words}, so far {some} of {all}."),
            TaskState::Open(None) => tr!("Goal: {words}."),
            TaskState::Kept | TaskState::Broken => tr!("Rule: {words}."),
        };
        let due = if *state == TaskState::Reached { Due::WhenChanged } else { Due::AsNews };
        announcement(player, &format!("goal {index}"), due, &words)
    };
    let done = lines.iter().filter(|line| line.state == TaskState::Reached).count();
    let all = lines.iter().filter(|line| line.state != TaskState::Kept).count();
    let next = lines.iter().find(|line| 0 < done && matches!(line.state, TaskState::Open(_)));
    let progress = next.map_or_else(String::new, |next| {
        tr!("You have reached {} of {} goals. Next goal: {}.", done, all, next.words)
    });
    html! { <>{ for lines.iter().enumerate().map(line) }{ announcement(player, "progress", Due::WhenChanged, &progress) }</> }
}

/// The warning for a reader who has made a move that the task has no button for. The task's own dead ends don't cover such moves.
fn after_own_move(player: &Player) -> Option<&'static str> {
    let world = player.world();
    let running = world.servers_where(&|host| host.server().is_some());
    let warning = if player::servers::membership(world).is_quorum(running) {
        translatable(
            "You made a move that this task doesn't expect, so you may be at a dead end. If you get stuck, choose Undo.",
        )
    } else {
        translatable(
            "Too few servers are running to form a majority. Restart one from its menu, or choose Undo.",
        )
    };
    player.has_own_move().then(|| translated(warning))
}

/// Draws the latest hint that the reader asked for. In homework, looking at the solution (*Show me how*) gives up the task's point.
/// Without a hint, this then draws a reminder of that. After a move without a button, a warning takes the place of the hints.
pub(crate) fn hint(player: &Player) -> Html {
    html! {
        if let Some(warning) = after_own_move(player) {
            <p class="task-hint">{ warning }</p>
        } else if let Some(hint) = player.hint() {
            <p class="task-hint"><b>{ translated("Hint: ") }</b>{ unmarked(&lesson_line(hint.as_str())) }</p>
        } else if player.has_given_up_task() && !player.shows_solution() {
            <p class="task-hint">{ translated(GIVEN_UP) }</p>
        }
    }
}

/// A follow-up activity that builds on a lesson.
#[derive(Clone, Copy)]
pub(crate) enum Related {
    /// Writing a test that catches the lesson's deliberate bug.
    Test(Flaw),
    /// The exercise with this number, in which the reader implements the lesson's rule.
    Exercise(usize),
}

/// The follow-up activity for the open lesson. It is only offered on our own site, and not in homework or in a presentation.
pub(crate) fn related(cx: &ViewContext) -> Option<Related> {
    let (player, lesson) = (cx.player, cx.player.current_lesson()?);
    if cx.screen.location.site.is_none() || player.student().is_some() || player.shows.to_class {
        return None;
    }
    match lesson.flaw() {
        Some(flaw) if !player.is_for_beginners() => {
            (!cx.is_locked(catch::Command::Open(flaw))).then_some(Related::Test(flaw))
        }
        Some(_) | None => lesson.exercise().map(Related::Exercise),
    }
}

impl Related {
    pub(crate) fn label(self) -> &'static str {
        match self {
            Related::Test(_) => translatable("Catch this bug with a test"),
            Related::Exercise(_) => translatable("Write this rule yourself"),
        }
    }

    pub(crate) fn draw(self, cx: &ViewContext, on: &Callback<Command>) -> Html {
        match self {
            Related::Test(flaw) => labeled_button(catch::Command::Open(flaw), self.label(), on),
            Related::Exercise(number) => {
                let address = format!("{}?write={number}", cx.screen.location.address);
                html! { <a href={address}>{ translated(self.label()) }</a> }
            }
        }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use sim::{Action, ServerAction};

    use super::*;
    use crate::features::lesson;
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
