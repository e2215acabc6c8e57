//! The leader's view of each follower, and flow control (§5.3, §7, thesis 10.2.2).

use alloc::collections::VecDeque;

use crate::{Corner, LogIndex, Round, Snapshot, Time};

/// A leader's view of one follower (Figure 2, *Volatile state on leaders*).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Progress {
    /// The index of the next entry to send.
    pub next_index: LogIndex,
    /// The highest index known to be replicated on the follower. It never decreases.
    pub match_index: LogIndex,
    /// How the leader sends to this follower: one message at a time, pipelined, or as a snapshot.
    pub pace: Pace,
    /// When the leader last heard from this follower.
    pub heard: Time,
    /// The latest heartbeat round that this follower has replied to.
    pub round: Round,
    /// The heartbeat round in which the follower became a member. A reply to an earlier round dates from before the
    /// server was removed and added again, so that reply says nothing about the follower's current log (§6).
    pub since: Round,
    /// The leader's last log index at the time when the follower finished installing a snapshot. The follower counts as
    /// catching up until it has the entries up to this index.
    pub(super) goal: LogIndex,
    /// The entries that were most recently resent to fill a gap in the follower's log.
    resent: ResentEntries,
}

/// A range of entries that the leader resent during pipelining because the follower reported them missing.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
struct ResentEntries {
    first: LogIndex,
    last: LogIndex,
    /// The heartbeat round in which the entries were resent.
    round: Round,
}

/// How the leader responds when a follower reports missing entries during pipelining.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum GapResponse {
    /// Do nothing: the missing entries are already in flight.
    Known,
    /// Resend the entries starting at this index.
    At(LogIndex),
    /// Go back to probing (one message at a time). Resending did not help, so all messages in flight are considered lost.
    Lost,
}

/// The flow control state: how a leader sends entries to a follower.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Pace {
    /// The leader sends one message at a time, because pipelining is off or it does not know yet where the logs match.
    Probe {
        /// `None` if the leader is not waiting for a reply. Otherwise, a reply to this heartbeat round or a later one
        /// shows that the earlier messages are no longer in flight. The leader sends only heartbeats while it waits.
        awaiting: Option<Round>,
    },
    /// Pipelining: the leader sends entries without waiting for replies, until `max_in_flight` messages are unacknowledged.
    Replicate {
        /// The index of the last entry in each unacknowledged message.
        in_flight: VecDeque<LogIndex>,
    },
    /// The follower needs entries that have been compacted, so it receives the snapshot in chunks.
    Snapshot {
        /// The index of the last entry that the snapshot covers.
        index: LogIndex,
        /// How many bytes the follower is known to have.
        offset: u64,
        /// The snapshot being sent. The leader keeps sending this snapshot even after it has taken a newer one, because
        /// under load a transfer that restarted with every new snapshot might never finish.
        snapshot: Snapshot,
    },
}

impl Progress {
    pub(super) fn new(last_index: LogIndex, now: Time, since: Round) -> Progress {
        Progress {
            next_index: last_index.next(),
            match_index: LogIndex::ZERO,
            pace: Pace::Probe { awaiting: None },
            heard: now,
            round: Round::default(),
            since,
            goal: LogIndex::ZERO,
            resent: ResentEntries::default(),
        }
    }

    /// Records that the follower's log matches up to `match_index`, according to a reply to heartbeat round
    /// `round`. Returns true if the match index advanced.
    ///
    /// Acknowledged messages no longer count against `window`, the limit on messages in flight. If the leader was
    /// probing and was waiting for this reply, the probe ends.
    pub(super) fn matched(&mut self, match_index: LogIndex, round: Round, window: u32) -> bool {
        let advanced = self.match_index < match_index;
        let settles = self.settles(match_index, round);
        self.match_index = self.match_index.max(match_index);
        self.next_index = self.next_index.max(self.match_index.next());
        match &mut self.pace {
            Pace::Replicate { in_flight } => {
                while in_flight.front().is_some_and(|last| *last <= match_index) {
                    in_flight.pop_front();
                }
            }
            Pace::Snapshot { index, .. } if self.match_index < *index => {}
            Pace::Probe { .. } if !settles => Corner::AnswerBeforeProbe.reached(),
            Pace::Probe { .. } | Pace::Snapshot { .. } => {
                self.pace = if 1 < window {
                    Pace::Replicate { in_flight: VecDeque::new() }
                } else {
                    Pace::Probe { awaiting: None }
                };
            }
        }
        advanced
    }

    /// Whether a reply is the one that the current probe is waiting for. If the reply to an older message could end the
    /// probe, the leader would resend entries that are still in flight. The reply to each duplicate would then trigger
    /// another duplicate.
    fn settles(&self, match_index: LogIndex, round: Round) -> bool {
        let Pace::Probe { awaiting } = self.pace else {
            return false;
        };
        let in_time = awaiting.is_none_or(|first| first <= round);
        self.next_index <= match_index || self.next_index == match_index.next() && in_time
    }

    /// Decides how to respond when a reply to heartbeat round `answered` reports that the follower lacks the entry at `missing`.
    ///
    /// Every message that overtook the missing entry causes such a reply, but the leader resends the entry only for the
    /// first reply. If the reply to a later heartbeat round shows that the gap is still there, the leader goes back to
    /// probing.
    pub(super) fn gap(&self, missing: LogIndex, answered: Round) -> GapResponse {
        let ResentEntries { first, last, round } = self.resent;
        let is_later = round < answered;
        let follows = LogIndex::ZERO < first && first <= missing;
        if missing <= self.match_index || follows && missing <= last && !is_later {
            GapResponse::Known
        } else if follows && missing <= last.next() && is_later {
            GapResponse::Lost
        } else {
            GapResponse::At(missing)
        }
    }

    pub(super) fn record_resend(&mut self, first: LogIndex, last: LogIndex, round: Round) {
        self.resent = ResentEntries { first, last, round };
    }

    /// Whether the leader is pipelining entries to this follower. If so, the logs are known to match up to the match
    /// index, so a mismatch at a higher index means that entries are missing, not that they conflict.
    pub(super) fn is_replicating(&self) -> bool {
        matches!(self.pace, Pace::Replicate { .. })
    }

    /// Whether a mismatch at `prev_log_index` contradicts what the follower acknowledged before.
    pub(super) fn contradicts(&self, prev_log_index: LogIndex) -> bool {
        prev_log_index == self.match_index && !matches!(self.pace, Pace::Snapshot { .. })
    }

    /// Whether the follower is still catching up from a snapshot.
    pub(super) fn is_catching_up(&self) -> bool {
        matches!(self.pace, Pace::Snapshot { .. }) || self.match_index < self.goal
    }

    /// Goes back to probing (one message at a time), starting at `next_index` or just after the match index, whichever is higher.
    pub(super) fn step_back(&mut self, next_index: LogIndex) {
        self.next_index = next_index.max(self.match_index.next());
        self.pace = Pace::Probe { awaiting: None };
    }
}
