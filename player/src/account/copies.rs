//! Tracks the messages that replicate one write to the followers. The `own_messages` module updates this data from the run's events.

use raft::{AppendOutcome, LogIndex, ServerId, ServerSet};

/// The messages that replicated a write (§5.3). Two messages count for each follower: the first AppendEntries that carried the write's
/// entry, and the follower's reply.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Copies {
    pub(super) sent_to: ServerSet,
    /// The followers that have received the entry, and are yet to reply.
    pub(super) owe_reply: ServerSet,
    pub(super) replied: ServerSet,
    /// The log index that the write's entry has in the AppendEntries messages that replicated it.
    index: LogIndex,
    /// Whether any AppendEntries message that is counted for this write also carried another entry.
    pub is_shared: bool,
    /// The followers for which an AppendEntries with the write's entry was lost before they had received that entry.
    pub(super) lost_to: ServerSet,
    /// Whether a leader sent the write again after an AppendEntries with its entry was lost. On a healthy network, a heartbeat can also
    /// repeat an entry whose reply is still in flight, but that doesn't count as a resend.
    pub has_resends: bool,
    /// The servers that the leader couldn't reach at some time since the commit. If they get the entry later, those messages count as a log
    /// repair and not toward this write.
    pub(super) left_out: ServerSet,
}

impl Copies {
    /// The number of messages between servers, without resends.
    pub fn count(&self) -> u32 {
        self.sent_to.len() + self.replied.len()
    }

    pub(super) fn note_sent(&mut self, follower: ServerId, index: LogIndex, entries: usize) {
        if self.left_out.contains(follower) {
            return;
        }
        if self.sent_to.insert(follower) {
            self.index = index;
            self.is_shared |= entries > 1;
        } else if self.lost_to.contains(follower) {
            self.has_resends = true;
        }
    }

    /// Whether the reply `outcome` from `follower` answers the AppendEntries that carried the write's entry. The timing alone doesn't tell,
    /// because the follower may still reply to an earlier heartbeat after the entry has arrived.
    pub(super) fn is_answered_by(&self, follower: ServerId, outcome: AppendOutcome) -> bool {
        self.owe_reply.contains(follower)
            && match outcome {
                AppendOutcome::Matches { match_index } => match_index >= self.index,
                AppendOutcome::Mismatch { .. } | AppendOutcome::StaleTerm => true,
            }
    }
}
