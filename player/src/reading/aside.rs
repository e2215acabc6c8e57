//! Where the reader is in a detour or a replay (`lesson/aside.rs`, `branches/without.rs`).

use language::lesson_line;
use scenario::{Line, Statement};
use sim::Moment;

use super::AsideKind;
use crate::Player;
use crate::replay::{Replay, Rerun, TurningPoint};

impl Player {
    /// The sentence that invites the reader to replay their moves, once they have solved a task with `again`.
    pub fn replay_offer(&self) -> Option<String> {
        Some(lesson_line(self.line_of_replay_offer()?.statement.prose()?.as_str()))
    }

    pub(crate) fn line_of_replay_offer(&self) -> Option<&Line> {
        self.solved_task()?.lines.last()?.statement.block()?.first()
    }

    /// Whether playback pauses when the goals are reached, so that the picture stays the one that the text speaks of.
    pub fn pauses_on_success(&self) -> bool {
        self.is_hands_on_task() && !self.shows.host_panels
    }

    /// Whether the open task ends with a replay that needs [`link_reasons`](crate::link_reasons). A host page with panels of its own
    /// counts on the steps of the text, so it gets no other stop.
    pub fn tells_replay(&self) -> bool {
        self.pauses_on_success() && self.has_statement(|statement| matches!(statement, Statement::Again(..)))
    }

    /// Whether a wrong answer plays on, after which its question returns.
    pub fn is_on_detour(&self) -> bool {
        self.reading.aside.as_ref().is_some_and(|aside| matches!(aside.kind, AsideKind::Detour(_)))
    }

    /// Whether the reader's moves play again.
    pub fn is_replaying_moves(&self) -> bool {
        self.reading.aside.is_some() && !self.is_on_detour()
    }

    /// The replay of free play, while the cursor is in it. An action there opens another branch.
    pub(crate) fn rerun(&self) -> Option<&Rerun> {
        let rerun = self.reading.rerun.as_deref()?;
        let is_within = (rerun.start.events..rerun.end.events).contains(&self.run.moment().events);
        (is_within && rerun.branch == self.run.branch().id()).then_some(rerun)
    }

    /// Whether the replay of free play has just ended.
    pub fn is_at_end_of_rerun(&self) -> bool {
        let here = self.here();
        self.reading
            .rerun
            .as_ref()
            .is_some_and(|rerun| (rerun.branch, rerun.end) == (here.branch, here.moment))
    }

    /// `None` once the reader has changed its run.
    fn replay(&self) -> Option<&Replay> {
        match self.reading.aside.as_ref().map(|aside| &aside.kind) {
            Some(AsideKind::Replay(replay)) if !self.can_undo() => replay.as_deref(),
            _ => Some(&self.rerun()?.replay),
        }
    }

    /// The moves that have been played again, until the replay has a sentence of its own.
    pub fn replayed_moves(&self) -> Option<Vec<&str>> {
        let moves = self.replay()?.moves.iter().filter(|(at, _)| *at <= self.world().now());
        (self.sentence() <= Some(0)).then(|| moves.map(|(_, name)| &**name).collect())
    }

    /// The latest of those moves, in one line.
    pub fn latest_moves(&self) -> Option<String> {
        const MAX_MOVES: usize = 5;
        let mut moves = self.replayed_moves()?;
        let first = moves.len().saturating_sub(MAX_MOVES);
        if 0 < first {
            moves[first] = "…";
        }
        Some(moves[first..].join(" → "))
    }

    /// Where the replay stops without a step: at its turning point, and after that, in free play, at its end.
    pub fn turning_moment(&self) -> Option<Moment> {
        let turn = self.replay()?.turning_point.as_ref().map(|point| point.moment);
        match self.rerun() {
            Some(rerun) if turn <= Some(self.run.moment()) => Some(rerun.end),
            _ => turn,
        }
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
