//! Opening a lesson, its steps and its questions.

pub(crate) mod class;
mod command;
mod completion_code;
pub(crate) mod question;
pub(crate) mod review;
pub(crate) mod step;
pub(crate) mod task;

use crate::features::prelude::*;

pub use command::Command;
pub(crate) use completion_code::code;
pub(crate) use step::{has_pager, pager};

/// The state of a lesson that is presented to a class.
#[derive(Default)]
pub struct State {
    votes: Votes,
    /// Whether the class was asked for its answer.
    is_asked: bool,
    /// How often a presenter has gone on after the last step.
    pub(crate) presented: u64,
}

/// The votes of a class.
#[derive(Default)]
struct Votes {
    /// The line of their question.
    line: u32,
    typed: String,
    /// Each answer with its votes, if numbers were typed.
    counted: Vec<(String, u32)>,
}

impl Feature for State {
    fn on_event(&mut self, event: &PlayerEvent, _: &mut Player, _: &mut Screen) {
        if let PlayerEvent::Opened(_) | PlayerEvent::Reopened(..) = event {
            *self = State { presented: self.presented, ..State::default() };
        }
    }
}
