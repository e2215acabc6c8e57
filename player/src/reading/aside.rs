//! Where the reader is in a detour or a replay (`lesson/aside.rs`).

use language::lesson_line;

use super::AsideKind;
use crate::Player;

impl Player {
    /// The sentence that invites the reader to replay their moves, once they have solved a task with `again`.
    pub fn replay_offer(&self) -> Option<String> {
        let first = self.solved_task()?.lines.last()?.statement.block()?.first()?;
        Some(lesson_line(first.statement.prose()?.as_str()))
    }

    /// Whether a wrong answer plays on, after which its question returns.
    pub fn is_on_detour(&self) -> bool {
        self.reading.aside.as_ref().is_some_and(|aside| matches!(aside.kind, AsideKind::Detour(_)))
    }

    /// Whether the reader's moves play again.
    pub fn is_replaying_moves(&self) -> bool {
        self.reading.aside.is_some() && !self.is_on_detour()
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
