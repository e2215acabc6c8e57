//! Where the reader is in a detour or a replay (`lesson/aside.rs`).

use language::lesson_line;
use scenario::Statement;
use sim::Moment;

use super::AsideKind;
use crate::Player;
use crate::replay::{Replay, TurningPoint};

impl Player {
    /// The sentence that invites the reader to replay their moves, once they have solved a task with `again`.
    pub fn replay_offer(&self) -> Option<String> {
        let first = self.solved_task()?.lines.last()?.statement.block()?.first()?;
        Some(lesson_line(first.statement.prose()?.as_str()))
    }

    /// Whether playback pauses when the goals are reached, so that the picture stays the one that the offer speaks of.
    pub(crate) fn awaits_success(&self) -> bool {
        self.is_hands_on_task()
            && !self.has_reached_goals()
            && !self.shows.host_panels
            && self.has_statement(|statement| matches!(statement, Statement::Again(..)))
    }

    /// Whether a wrong answer plays on, after which its question returns.
    pub fn is_on_detour(&self) -> bool {
        self.reading.aside.as_ref().is_some_and(|aside| matches!(aside.kind, AsideKind::Detour(_)))
    }

    /// Whether the reader's moves play again.
    pub fn is_replaying_moves(&self) -> bool {
        self.reading.aside.is_some() && !self.is_on_detour()
    }

    /// `None` once the reader has changed its run. A host page with panels of its own counts on the steps of the text.
    fn replay(&self) -> Option<&Replay> {
        let AsideKind::Replay(replay) = &self.reading.aside.as_ref()?.kind else { return None };
        (!self.can_undo() && !self.shows.host_panels).then_some(replay)
    }

    /// The reader's moves that have been played again, until the replay has a sentence of its own.
    pub fn replayed_moves(&self) -> Option<Vec<&str>> {
        let moves = self.replay()?.moves.iter().filter(|(at, _)| *at <= self.world().now());
        (self.sentence() == Some(0)).then(|| moves.map(|(_, name)| &**name).collect())
    }

    /// Where the replay stops between two steps.
    pub(crate) fn turning_moment(&self) -> Option<Moment> {
        Some(self.replay()?.turning_point.as_ref()?.moment)
    }

    /// The decision at which the replay has stopped.
    pub fn turning_point(&self) -> Option<&TurningPoint> {
        self.replay()?.turning_point.as_ref().filter(|point| point.moment == self.run.moment())
    }

    /// Whether the reader has seen all that follows from their wrong answer.
    pub fn is_at_end_of_detour(&self) -> bool {
        self.is_on_detour() && self.is_over() && !self.has_more_to_read()
    }

    /// Why the answer was wrong, translated, at the end of its detour.
    pub fn reply_of_detour(&self) -> Option<&str> {
        let AsideKind::Detour(reply) = &self.reading.aside.as_ref()?.kind else { return None };
        reply.as_deref().filter(|_| self.is_at_end_of_detour())
    }
}
