//! Opening a lesson, its steps and its questions.

pub(crate) mod class;
mod command;
mod completion_code;
pub(crate) mod desk;
pub(crate) mod question;
pub(crate) mod review;
mod room;
pub(crate) mod step;
pub(crate) mod task;

use crate::features::prelude::*;

pub use command::Command;
pub(crate) use completion_code::code;
pub(crate) use room::text_plan;

/// One line of the saved preferences names the lesson that the visitor left unfinished. That line starts with this prefix.
const LEFT: &str = player::LearningProgress::LEFT;

/// The state of a lesson that is presented to a class.
#[derive(Default)]
pub struct State {
    votes: Votes,
    /// Whether the presenter has asked the class for its answer, so that the next press reveals the answer.
    is_asked: bool,
    /// How many times a presenter or a student has pressed *Next* after the last step.
    pub(crate) gone_on: u64,
    /// Identifies the run that was open when the visitor arrived on the page, by the value of `Player::runs` at that time.
    first_run: Option<u64>,
}

/// The votes of a class.
#[derive(Default)]
struct Votes {
    /// The scenario line of the question that the votes are for.
    line: u32,
    typed: String,
}

impl Feature for State {
    fn on_event(&mut self, event: &PlayerEvent, player: &mut Player, screen: &mut Screen) {
        if let PlayerEvent::Opened | PlayerEvent::Reopened(..) = event {
            *self = State { gone_on: self.gone_on, first_run: self.first_run, ..State::default() };
            record_lesson(player, screen);
        }
    }

    fn preferences(&self, player: &Player, _: &Screen, lines: &mut Vec<String>) {
        lines.extend(player.progress.left().map(|lesson| format!("{LEFT}{}", lesson.name)));
    }

    fn restore_preference(&mut self, line: &str, player: &mut Player, _: &mut Screen) -> bool {
        if let Some(lesson) = line.strip_prefix(LEFT).and_then(lessons::Lesson::named) {
            player.progress.record_opened(lesson);
        }
        line.starts_with(LEFT)
    }
}

/// Remembers the open lesson, so that the *Continue* button can return to it.
fn record_lesson(player: &mut Player, screen: &mut Screen) {
    // Don't remember a lesson that is embedded in another site or done as homework, because the visitor isn't following our course there.
    let follows_course = screen.location.site.is_some() && player.student().is_none() && !player.is_review();
    if let Some(lesson) = player.current_lesson().filter(|_| follows_course) {
        screen.preferences.has_changed |= player.progress.record_opened(lesson);
    }
}
