//! The steps and the questions of the open lesson.

pub(crate) mod class;
mod command;
mod completion_code;
pub(crate) mod question;
pub(crate) mod step;

use crate::features::prelude::*;

pub use command::Command;
pub(crate) use completion_code::code;
pub(crate) use step::{has_pager, pager};

/// What a lecturer does with a class.
#[derive(Default)]
pub struct State {
    /// The votes for the question in this line.
    votes: (u32, String),
    /// Whether the class was asked for its answer.
    is_asked: bool,
    /// How often a presenter has gone on after the last step.
    pub(crate) presented: u64,
}

impl Feature for State {
    fn hear(&mut self, cue: &Cue, _: &mut Player, _: &mut Screen) {
        if let Cue::Opened(_) | Cue::Reopened(..) = cue {
            *self = State { presented: self.presented, ..State::default() };
        }
    }
}
