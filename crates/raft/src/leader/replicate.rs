//! Sending entries, heartbeats and snapshots to a follower (§5.3, §7, thesis 10.2.2).

use crate::turn::Turn;
use crate::{
    AppendEntries, Body, Entries, InstallSnapshot, LogIndex, Pace, Progress, Reason, Round, ServerId, State,
};

/// Caches the batch of entries that was last read from the log, so that followers that need the same batch can share it.
#[derive(Default)]
pub(super) struct Batches {
    last: Option<(LogIndex, Entries)>,
}

impl Batches {
    /// Starts the cache with entries that were just appended to the log, because most followers need exactly these entries.
    pub(super) fn of(first: LogIndex, entries: Entries) -> Batches {
        Batches { last: Some((first, entries)) }
    }

    fn from(&mut self, state: &State, next_index: LogIndex) -> Entries {
        if let Some((from, entries)) = &self.last
            && *from == next_index
        {
            return entries.clone();
        }
        let entries = state.log.slice(next_index, state.config.max_batch);
        self.last = Some((next_index, entries.clone()));
        entries
    }
}

impl Progress {
    /// Sends the entries that the follower lacks, in as many messages as flow control (`Pace`) allows.
    pub(super) fn replicate(
        &mut self,
        state: &State,
        to: ServerId,
        round: Round,
        batches: &mut Batches,
        turn: &mut Turn<'_>,
    ) {
        while self.may_send(state) {
            self.append(state, to, round, batches, turn);
        }
    }

    fn may_send(&self, state: &State) -> bool {
        let paced = match &self.pace {
            Pace::Probe { awaiting } => awaiting.is_none(),
            Pace::Replicate { in_flight } => in_flight.len() < state.config.max_in_flight as usize,
            // The next chunk is sent when the previous one is acknowledged.
            Pace::Snapshot { .. } => false,
        };
        paced && self.next_index <= state.log.last_index()
    }

    /// Sends a heartbeat, which also checks that the logs still match: the reply reveals lost messages.
    pub(super) fn heartbeat(
        &mut self,
        state: &State,
        to: ServerId,
        round: Round,
        batches: &mut Batches,
        turn: &mut Turn<'_>,
    ) {
        if let Pace::Snapshot { .. } = self.pace {
            self.send_snapshot(state, to, round, turn);
            return;
        }
        // Sends entries right away if there are any, so that a new leader's no-op needs no extra round trip.
        if self.may_send(state) || self.next_index <= state.log.base_index() {
            self.append(state, to, round, batches, turn);
            return;
        }
        self.send_entries(state, to, self.next_index, Entries::empty(), round, turn);
        if let Pace::Probe { awaiting } = &mut self.pace {
            awaiting.get_or_insert(round);
        }
    }

    /// Whether a reply about the entry at `prev_log_index` may still be outstanding.
    pub(super) fn asked_about(&self, prev_log_index: LogIndex) -> bool {
        match &self.pace {
            Pace::Probe { .. } => prev_log_index == self.next_index.previous(),
            Pace::Replicate { .. } => self.match_index < prev_log_index,
            Pace::Snapshot { .. } => false,
        }
    }

    /// Sends the entries starting at `next_index`, or the snapshot if those entries have been compacted.
    fn append(
        &mut self,
        state: &State,
        to: ServerId,
        round: Round,
        batches: &mut Batches,
        turn: &mut Turn<'_>,
    ) {
        if self.next_index <= state.log.base_index() {
            self.start_snapshot(state, to, round, turn);
            return;
        }
        let entries = batches.from(state, self.next_index);
        let last = entries.last().map(|entry| entry.index);
        self.send_entries(state, to, self.next_index, entries, round, turn);
        match (&mut self.pace, last) {
            (Pace::Probe { awaiting }, _) => *awaiting = Some(round.next()),
            (Pace::Replicate { in_flight }, Some(last)) => {
                in_flight.push_back(last);
                self.next_index = last.next();
            }
            _ => {}
        }
    }

    /// Resends the missing entries starting at `first`. Messages with later entries still count as in flight.
    pub(super) fn fill_gap(
        &mut self,
        state: &State,
        to: ServerId,
        first: LogIndex,
        round: Round,
        turn: &mut Turn<'_>,
    ) {
        let entries = state.log.slice(first, state.config.max_batch);
        if let Some(last) = entries.last().map(|entry| entry.index) {
            self.record_resend(first, last, round);
            self.send_entries(state, to, first, entries, round, turn);
        }
    }

    fn send_entries(
        &self,
        state: &State,
        to: ServerId,
        from: LogIndex,
        entries: Entries,
        round: Round,
        turn: &mut Turn<'_>,
    ) {
        let prev_log_index = from.previous();
        let prev_log_term = state.log.term_at(prev_log_index).unwrap_or_default();
        turn.explain(match (entries.first(), entries.last()) {
            (Some(first), Some(last)) => Reason::SentEntries { to, first: first.index, last: last.index },
            _ => Reason::SentHeartbeat { to },
        });
        let leader_commit = state.commit_index;
        let body = AppendEntries { prev_log_index, prev_log_term, entries, leader_commit, round };
        state.send(to, Body::AppendEntries(body), turn);
    }

    /// "The leader must occasionally send snapshots to followers that lag behind" (§7).
    pub(super) fn start_snapshot(&mut self, state: &State, to: ServerId, round: Round, turn: &mut Turn<'_>) {
        if let Some(snapshot) = state.snapshot.clone() {
            self.pace = Pace::Snapshot { index: snapshot.index(), offset: 0, snapshot };
        }
        self.send_snapshot(state, to, round, turn);
    }

    /// Sends the next chunk of the snapshot.
    pub(super) fn send_snapshot(&self, state: &State, to: ServerId, round: Round, turn: &mut Turn<'_>) {
        let Pace::Snapshot { index, offset, snapshot } = &self.pace else {
            return;
        };
        let start = (*offset).min(snapshot.data.len() as u64) as usize;
        let end = snapshot.data.len().min(start + state.config.snapshot_chunk as usize);
        let done = end == snapshot.data.len();
        turn.explain(Reason::SentSnapshot { to, index: *index, offset: start as u64, done });
        let data = snapshot.data[start..end].into();
        let body = InstallSnapshot { meta: snapshot.meta.clone(), offset: start as u64, data, done, round };
        state.send(to, Body::InstallSnapshot(body), turn);
    }
}
