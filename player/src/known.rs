//! What the reader of a lesson can know. The picture leaves out the rest.

use raft::ServerId;

use crate::Player;
use crate::servers::is_cut_off;

impl Player {
    /// Whether the course has explained terms, at the latest in the open lesson.
    pub fn has_taught_terms(&self) -> bool {
        !self.is_for_beginners() && self.lesson() != Some("election-silence")
    }

    /// Whether the course has explained the terms of entries, and commits.
    pub fn has_taught_entries(&self) -> bool {
        self.has_taught_terms() && !matches!(self.lesson(), Some("election-you-terms" | "election-tie"))
    }

    /// The server as which the reader has to decide now.
    pub fn deciding_as(&self) -> Option<ServerId> {
        self.you().filter(|_| self.waits_for_answer())
    }

    /// The server as which the reader decides, if it is cut off. It can't know that, or what has become of the others.
    pub fn deciding_alone(&self) -> Option<ServerId> {
        self.deciding_as().filter(|you| is_cut_off(self.world(), *you))
    }
}
