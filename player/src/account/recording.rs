//! The actions that the author of a host page recorded. The reader didn't perform them, so the text mustn't call them "yours".

use std::sync::Arc;

use experiment::Session;
use raft::Time;
use scenario::Instruction;

/// The line of a session's view that marks all its actions as recorded. If numbers follow, it marks only the actions at those positions,
/// counted from 1.
pub const RECORDED: &str = "recorded";

/// The recorded actions of a run, sorted by time. They are recognized by their time and content, because event counts can change
/// between versions.
#[derive(Clone, PartialEq, Default)]
pub(crate) struct Recording(Arc<[(Time, Instruction)]>);

impl Recording {
    pub(crate) fn of(session: &Session) -> Recording {
        let Some(numbers) = session.view.iter().find_map(|line| line.strip_prefix(RECORDED)) else {
            return Recording::default();
        };
        let mut positions = numbers.split(' ').filter_map(|number| number.parse::<usize>().ok()).peekable();
        let mut actions: Vec<(Time, Instruction)> = Vec::new();
        for ((moment, instruction), position) in session.timed_instructions().zip(1_usize..) {
            if numbers.is_empty() || positions.next_if_eq(&position).is_some() {
                let index = actions.partition_point(|(at, _)| *at <= moment.at);
                actions.insert(index, (moment.at, instruction.clone()));
            }
        }
        Recording(actions.into())
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn contains(&self, time: Time, instruction: &Instruction) -> bool {
        let from_then = &self.0[self.0.partition_point(|(at, _)| *at < time)..];
        from_then.iter().take_while(|(at, _)| *at == time).any(|(_, recorded)| recorded == instruction)
    }

    /// The line that marks these actions in `session`, which may also have actions of the reader.
    pub(crate) fn line(&self, session: &Session) -> Option<String> {
        let mut numbers = String::new();
        for ((moment, instruction), position) in session.timed_instructions().zip(1_usize..) {
            if self.contains(moment.at, instruction) {
                numbers += &format!(" {position}");
            }
        }
        (!numbers.is_empty()).then(|| format!("{RECORDED}{numbers}"))
    }
}
