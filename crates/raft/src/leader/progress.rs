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
    /// How the leader sends to it.
    pub pace: Pace,
    /// When the leader last heard from it.
    pub heard: Time,
    /// The latest heartbeat round that it has replied to.
    pub round: Round,
    /// The heartbeat round in which it became a member. A reply to an earlier round dates from before it was
    /// removed and says nothing about its present log (§6).
    pub since: Round,
    /// The leader's last index when the follower finished installing a snapshot. The follower is catching up
    /// until it has the entries up to there.
    pub(super) goal: LogIndex,
    /// The entries last resent to fill a gap.
    resent: ResentEntries,
}

/// Entries that were resent during replication because the follower reported them missing.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
struct ResentEntries {
    first: LogIndex,
    last: LogIndex,
    /// The heartbeat round at that time.
    round: Round,
}

/// How to respond when a follower reports missing entries during replication.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum GapResponse {
    /// Do nothing: the missing entries are already in flight.
    Known,
    /// Resend the entries from this index on.
    At(LogIndex),
    /// Go back to probing: resending did not help, so everything in flight is lost.
    Lost,
}

/// The flow control state: how a leader sends entries to a follower.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Pace {
    /// One message at a time, because pipelining is off or the leader does not know yet where the logs match.
    Probe {
        /// If a reply is outstanding, the first heartbeat round whose reply shows that earlier messages are
        /// no longer in flight. Until that reply arrives, only heartbeats are sent.
        awaiting: Option<Round>,
    },
    /// Entries are sent without waiting for replies until the window is full.
    Replicate {
        /// The last index of each unacknowledged message.
        in_flight: VecDeque<LogIndex>,
    },
    /// The follower needs entries that have been compacted, so it receives the snapshot in chunks.
    Snapshot {
        /// The index of the last entry that the snapshot covers.
        index: LogIndex,
        /// How many bytes the follower is known to have.
        offset: u64,
        /// The snapshot being sent. Switching to each newer one could take forever under load.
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
    /// This makes room in the window, and ends a probe.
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

    /// Whether a reply is the one that a probe waits for. If an older reply ended the probe, entries in
    /// flight would be sent again, and each copy's reply would repeat that.
    fn settles(&self, match_index: LogIndex, round: Round) -> bool {
        let Pace::Probe { awaiting } = self.pace else {
            return false;
        };
        let in_time = awaiting.is_none_or(|first| first <= round);
        self.next_index <= match_index || self.next_index == match_index.next() && in_time
    }

    /// Decides how to respond when a reply to heartbeat round `answered` reports that the entry at `missing`
    /// is missing. Every message that overtook the entry causes such a reply. The leader resends the entry
    /// for the first one only, unless a later heartbeat finds the gap still there.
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

    /// Whether entries are pipelined. The logs are then known to match at the match index, so a mismatch
    /// beyond it is a gap and not a conflict.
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

    /// Probes from `next_index`, or from just after the match index if that is higher.
    pub(super) fn step_back(&mut self, next_index: LogIndex) {
        self.next_index = next_index.max(self.match_index.next());
        self.pace = Pace::Probe { awaiting: None };
    }
}
