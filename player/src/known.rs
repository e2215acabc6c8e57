//! Determines what the reader of a lesson can know at the current step. The picture of the cluster hides everything else.

use raft::ServerId;

use crate::Player;
use crate::servers::is_cut_off;

impl Player {
    /// Whether the open lesson or an earlier lesson of the course has explained Raft's election terms.
    pub fn has_taught_terms(&self) -> bool {
        !self.is_for_beginners() && self.lesson() != Some("election-silence")
    }

    /// Whether the course has explained that entries have terms, and how entries are committed.
    pub fn has_taught_entries(&self) -> bool {
        self.has_taught_terms() && !matches!(self.lesson(), Some("election-you-terms" | "election-tie"))
    }

    /// The server whose role the reader plays, while a question is waiting for the reader's decision.
    pub fn deciding_as(&self) -> Option<ServerId> {
        self.you().filter(|_| self.waits_for_answer())
    }

    /// Like `deciding_as`, but only if that server is cut off from all others. Such a server can't know that it is cut off, or what has
    /// happened to the other servers.
    pub fn deciding_alone(&self) -> Option<ServerId> {
        self.deciding_as().filter(|you| is_cut_off(self.world(), *you))
    }
}
