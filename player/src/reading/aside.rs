//! Queries about two kinds of side run: a detour that plays out a wrong answer, and a replay of the reader's actions (see `lesson/aside.rs`
//! and `branches/without.rs`).

use language::{lesson_line, tr};
use scenario::{Line, Statement};
use sim::Moment;

use super::AsideKind;
use crate::Player;
use crate::replay::{Replay, Rerun, TurningPoint};

impl Player {
    /// The sentence that invites the reader to replay their actions, once they have solved a task that has an `again` block.
    pub fn replay_offer(&self) -> Option<String> {
        let offer = self.line_of_replay_offer()?.statement.prose()?;
        Some(if self.has_own_move() {
            tr!(
                "You found a way of your own. Now watch how the lesson causes the failure, and which rule prevents it."
            )
        } else {
            lesson_line(offer.as_str())
        })
    }

    pub(crate) fn line_of_replay_offer(&self) -> Option<&Line> {
        self.solved_task()?.lines.last()?.statement.block()?.first()
    }

    /// Whether playback pauses when the goals are reached, so that the picture keeps showing the state that the text describes.
    pub fn pauses_on_success(&self) -> bool {
        self.is_hands_on_task() && !self.shows.host_panels
    }

    /// Whether the open task ends with a replay that pauses to explain the first decision that differs from the original run. That
    /// explanation needs [`link_reasons`](crate::link_reasons). False if the host page chooses its own panels, because such a page expects
    /// playback to stop only at the steps that are written in the scenario.
    pub fn tells_replay(&self) -> bool {
        self.pauses_on_success() && self.has_statement(|statement| matches!(statement, Statement::Again(..)))
    }

    /// Whether a detour is playing out the consequences of a wrong answer. The question is asked again afterwards.
    pub fn is_on_detour(&self) -> bool {
        self.reading.aside.as_ref().is_some_and(|aside| matches!(aside.kind, AsideKind::Detour(_)))
    }

    /// Whether the reader's actions in a task are being replayed.
    pub fn is_replaying_moves(&self) -> bool {
        self.reading.aside.is_some() && !self.is_on_detour()
    }

    /// In free play, the replay of the visitor's actions without the flaws, if the run's current moment is inside that replay. Acting
    /// during the replay creates another branch, and so leaves the replay.
    pub(crate) fn rerun(&self) -> Option<&Rerun> {
        let rerun = self.reading.rerun.as_deref()?;
        let is_within = (rerun.start.events..rerun.end.events).contains(&self.run.moment().events);
        (is_within && rerun.branch == self.run.branch().id()).then_some(rerun)
    }

    /// In free play, whether the run is at the end of the replay that repeats the visitor's actions without the flaws.
    pub fn is_at_end_of_rerun(&self) -> bool {
        let here = self.here();
        self.reading
            .rerun
            .as_ref()
            .is_some_and(|rerun| (rerun.branch, rerun.end) == (here.branch, here.moment))
    }

    /// The current replay, either of a task or in free play. Returns `None` once the reader has acted during the replay.
    fn replay(&self) -> Option<&Replay> {
        match self.reading.aside.as_ref().map(|aside| &aside.kind) {
            Some(AsideKind::Replay(replay)) if !self.can_undo() => replay.as_deref(),
            _ => Some(&self.rerun()?.replay),
        }
    }

    /// The names of the reader's actions that *Replay with the rule* has repeated so far. Returns `None` after the replay's first
    /// lesson step, because the later steps have texts of their own.
    pub fn replayed_moves(&self) -> Option<Vec<&str>> {
        let moves = self.replay()?.moves.iter().filter(|(at, _)| *at <= self.world().now());
        (self.sentence() <= Some(0)).then(|| moves.map(|(_, name)| &**name).collect())
    }

    /// The last few of the `replayed_moves`, joined into one line.
    pub fn latest_moves(&self) -> Option<String> {
        const MAX_MOVES: usize = 5;
        let mut moves = self.replayed_moves()?;
        let first = moves.len().saturating_sub(MAX_MOVES);
        if 0 < first {
            moves[first] = "…";
        }
        Some(moves[first..].join(" → "))
    }

    /// The next moment at which a replay should pause although the scenario has no step there. This is the moment of the first decision
    /// that differs from the original run. A replay in free play pauses a second time, at its end.
    pub fn turning_moment(&self) -> Option<Moment> {
        let turn = self.replay()?.turning_point.as_ref().map(|point| point.moment);
        match self.rerun() {
            Some(rerun) if turn <= Some(self.run.moment()) => Some(rerun.end),
            _ => turn,
        }
    }

    /// The first decision that differs from the original run, if the replay is at that moment.
    pub fn turning_point(&self) -> Option<&TurningPoint> {
        self.replay()?.turning_point.as_ref().filter(|point| point.moment == self.run.moment())
    }

    /// Whether the reader has seen all that follows from their wrong answer.
    pub fn is_at_end_of_detour(&self) -> bool {
        self.is_on_detour() && self.is_over() && !self.has_more_to_read()
    }

    /// The translated explanation of why the answer was wrong. Only available at the end of the answer's detour.
    pub fn reply_of_detour(&self) -> Option<&str> {
        let AsideKind::Detour(reply) = &self.reading.aside.as_ref()?.kind else { return None };
        reply.as_deref().filter(|_| self.is_at_end_of_detour())
    }
}
