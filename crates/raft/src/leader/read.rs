//! Linearizable reads that need no log entry (§8, thesis 6.4).

use alloc::vec::Vec;

use super::Leader;
use crate::turn::Turn;
use crate::{ClientId, ClientReply, Corner, Effect, Flaw, LogIndex, ReadProof, Reason, Round, State, Time};

/// The reads that the leader has not answered yet, and the heartbeat rounds that its read lease is based on.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Reads {
    /// Reads that wait for the first commit in the leader's term.
    early: Vec<(ClientId, u64)>,
    waiting: Vec<Read>,
    /// The heartbeat rounds that can still renew the lease, and when each began.
    rounds: Vec<(Round, Time)>,
    /// The start time of the latest heartbeat round that a majority has replied to. The lease runs from this time.
    led_at: Option<Time>,
}

/// A read that waits until a majority confirms the leader and the state machine has caught up.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Read {
    client: ClientId,
    serial: u64,
    read_index: LogIndex,
    proof: ReadProof,
}

impl Reads {
    /// Ends the lease when the options change. The lease assumes that followers ignore candidates for as long as the
    /// old options specified. With the new options, the followers could elect another leader before the lease expires.
    pub(super) fn forget_lease(&mut self) {
        Corner::LeaseForgotten.reached_if(self.led_at.is_some());
        self.rounds.clear();
        self.led_at = None;
    }
}

impl Leader {
    pub(super) fn start_round(&mut self, state: &State, now: Time) {
        self.round = Round(self.round.0 + 1);
        // Drop the rounds that began at least one lease duration ago. They can't renew the lease, and they would pile
        // up while the leader is partitioned.
        let lease = state.config.lease();
        while self.reads.rounds.first().is_some_and(|(_, began)| lease <= now.since(*began)) {
            Corner::RoundTooOld.reached();
            self.reads.rounds.remove(0);
        }
        if state.config.lease_reads {
            self.reads.rounds.push((self.round, now));
        }
    }

    /// ClientQuery 2 (thesis figure 6.1): "Wait until last committed entry is from this leader's term". Until then, the
    /// leader may not know the latest commit index.
    pub(crate) fn read(&mut self, state: &State, client: ClientId, serial: u64, turn: &mut Turn<'_>) {
        if state.has_committed_in_term() || state.has(Flaw::ReadBeforeOwnCommit) {
            self.begin_read(state, client, serial, turn);
        } else {
            turn.explain(Reason::DelayedRead { client, serial, term: state.current_term });
            self.reads.early.push((client, serial));
        }
    }

    /// Starts the reads that waited for the first commit in this term.
    pub(super) fn on_own_commit(&mut self, state: &State, turn: &mut Turn<'_>) {
        if !state.has_committed_in_term() {
            return;
        }
        for (client, serial) in core::mem::take(&mut self.reads.early) {
            self.begin_read(state, client, serial, turn);
        }
    }

    /// ClientQuery 3 and 4: "Save commitIndex as local variable readIndex. Send new round of
    /// heartbeats, and wait for reply from majority of servers".
    fn begin_read(&mut self, state: &State, client: ClientId, serial: u64, turn: &mut Turn<'_>) {
        let proof = if state.has(Flaw::ReadWithoutQuorum) {
            ReadProof::Nothing
        } else if let Some(until) = self.lease(state, turn.now) {
            ReadProof::Lease { until }
        } else {
            self.broadcast(state, turn);
            ReadProof::Round(self.round)
        };
        let read_index = state.commit_index;
        turn.explain(Reason::BeganRead { client, serial, read_index, proof });
        self.reads.waiting.push(Read { client, serial, read_index, proof });
    }

    /// The read index of a pending read: the index of the entry that must be applied before the read is answered.
    /// Returns `None` if the read has not begun or has already been answered.
    #[must_use]
    pub fn read_index(&self, client: ClientId, serial: u64) -> Option<LogIndex> {
        let read = self.reads.waiting.iter().find(|read| (read.client, read.serial) == (client, serial));
        read.map(|read| read.read_index)
    }

    /// When the leader's lease expires, if it has a lease. Until then, the leader may answer reads without contacting
    /// the other servers (thesis 6.4.1).
    ///
    /// There is no lease during a leadership transfer, or once the leader has sent TimeoutNow to any server in this
    /// term. In both cases, the leader may be deposed at any time.
    #[must_use]
    pub fn lease(&self, state: &State, now: Time) -> Option<Time> {
        let until = self.reads.led_at? + state.config.lease();
        if !state.config.lease_reads || until <= now {
            return None;
        }
        let may_be_deposed = self.transfer.may_be_deposed();
        Corner::LeaseInTransfer.reached_if(may_be_deposed);
        (!may_be_deposed).then_some(until)
    }

    /// Renews the lease if a majority has replied to a newer round.
    pub(super) fn renew_lease(&mut self, state: &State) {
        while let Some(&(round, began)) = self.reads.rounds.first()
            && self.led_in(state, round)
        {
            self.reads.led_at = Some(began);
            self.reads.rounds.remove(0);
        }
    }

    /// Whether a majority, including the leader, has replied to this heartbeat round or a later one.
    fn led_in(&self, state: &State, round: Round) -> bool {
        let mut answered = self.followers_where(|progress| round <= progress.round);
        answered.insert(state.id);
        state.membership().is_quorum(answered)
    }

    /// ClientQuery 5 and 6: "Wait for state machine to advance at least to the readIndex log entry.
    /// Process query".
    pub(super) fn serve_reads(&mut self, state: &State, turn: &mut Turn<'_>) {
        while let Some(read) = self.reads.waiting.first() {
            let proven = match read.proof {
                ReadProof::Round(round) => self.led_in(state, round),
                ReadProof::Lease { .. } | ReadProof::Nothing => true,
            };
            if !proven || state.last_applied < read.read_index {
                return;
            }
            let &Read { client, serial, read_index, proof } = read;
            turn.explain(Reason::ServedRead { client, serial, read_index, proof });
            turn.push(Effect::Answer { client, serial, answer: ClientReply::Readable });
            self.reads.waiting.remove(0);
        }
    }

    /// Refuses all pending reads when the leader steps down, so that the clients ask another server.
    pub(crate) fn resign(&mut self, state: &State, turn: &mut Turn<'_>) {
        let begun = self.reads.waiting.drain(..).map(|read| (read.client, read.serial));
        for (client, serial) in begun.chain(self.reads.early.drain(..)) {
            state.refuse(client, serial, None, turn);
        }
    }
}
