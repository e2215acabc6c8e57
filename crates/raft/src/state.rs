//! The state of a server that does not depend on its role: the *State* box of Figure 2, with snapshots,
//! sessions and disk writes added.

use alloc::vec::Vec;

use crate::session::Admission;
use crate::snapshot::Incoming;
use crate::ticks::Ticker;
use crate::turn::Turn;
use crate::{
    AppendEntries, Body, Chunked, ClientCommand, ClientId, ClientReply, Command, Config, Dice, DiskWrite,
    Duration, Effect, Entries, Flaw, Log, LogIndex, Mark, Membership, Message, Reason, ServerId, SessionId,
    Sessions, Snapshot, Term, Time,
};

/// The state of a server that does not depend on its role.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct State {
    pub(crate) id: ServerId,
    pub(crate) config: Config,
    // Persistent state on all servers.
    pub(crate) current_term: Term,
    pub(crate) voted_for: Option<ServerId>,
    pub(crate) log: Log,
    pub(crate) snapshot: Option<Snapshot>,
    // Volatile state on all servers.
    pub(crate) commit_index: LogIndex,
    pub(crate) last_applied: LogIndex,
    pub(crate) sessions: Sessions,
    /// A snapshot of which only some chunks have arrived.
    pub(crate) incoming: Option<Incoming>,
    /// AppendEntries requests from the current leader that arrived out of order. They wait here until the gap in the log is filled.
    pub(crate) early: Vec<(ServerId, AppendEntries)>,
    /// When this server last heard from a leader of its term.
    pub(crate) leader_heard: Option<Time>,
    /// The last disk write that the server requested.
    pub(crate) written: Mark,
    /// The last disk write that stores the current term and the vote.
    pub(crate) vote_written: Mark,
    /// The last write known to be durable.
    pub(crate) durable: Mark,
    pub(crate) dice: Dice,
    /// The tick clock for election timeouts. It is only used with [`Config::ticks`].
    pub(crate) ticker: Option<Ticker>,
}

/// What a server finds on its disk when it starts: the persistent state of Figure 2 and the latest snapshot.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Recovered {
    /// The initial configuration of the cluster. The configuration is empty for a server that will join later.
    pub membership: Membership,
    /// The latest term the server has seen.
    pub current_term: Term,
    /// The candidate that the server voted for in `current_term`.
    pub voted_for: Option<ServerId>,
    /// The server's latest snapshot, if it has one.
    pub snapshot: Option<Snapshot>,
    /// The entries after the snapshot, or all entries if there is no snapshot.
    pub entries: Chunked<crate::Entry>,
}

impl Recovered {
    /// The disk contents of a server that has never run.
    #[must_use]
    pub const fn empty(membership: Membership) -> Recovered {
        let (current_term, voted_for) = (Term::ZERO, None);
        Recovered { membership, current_term, voted_for, snapshot: None, entries: Chunked::new() }
    }

    /// Applies a write that has reached the disk. Writes must be applied in the order in which they were requested.
    pub fn write(&mut self, write: DiskWrite) {
        match write {
            DiskWrite::Vote { term, voted_for } => (self.current_term, self.voted_for) = (term, voted_for),
            DiskWrite::Entries(entries) => self.entries.extend_from_slice(&entries),
            DiskWrite::Truncate(from) => self.entries.truncate(self.entries_before(from)),
            DiskWrite::Snapshot(snapshot) => {
                if self.holds_last_of(&snapshot) {
                    self.entries.drop_front(self.entries_before(snapshot.index().next()));
                } else {
                    self.entries = Chunked::new();
                }
                self.snapshot = Some(snapshot);
            }
        }
    }

    /// Whether the log contains the snapshot's last entry (Figure 13, InstallSnapshot 6).
    fn holds_last_of(&self, snapshot: &Snapshot) -> bool {
        let last = (snapshot.index(), snapshot.meta.last_included_term);
        let entry = self.entries.get(self.entries_before(last.0)).map(|entry| (entry.index, entry.term));
        let covered = self.snapshot.as_ref().map(|known| (known.index(), known.meta.last_included_term));
        entry == Some(last) || covered == Some(last)
    }

    fn entries_before(&self, index: LogIndex) -> usize {
        self.entries.first().map_or(0, |first| index.0.saturating_sub(first.index.0) as usize)
    }
}

impl State {
    pub(crate) fn recovered(now: Time, id: ServerId, config: Config, disk: Recovered, seed: u64) -> State {
        let meta = disk.snapshot.as_ref().map(|snapshot| &snapshot.meta);
        let base =
            meta.map_or((LogIndex::ZERO, Term::ZERO), |m| (m.last_included_index, m.last_included_term));
        let membership = meta.map_or(disk.membership, |meta| meta.membership);
        State {
            id,
            config,
            current_term: disk.current_term,
            voted_for: disk.voted_for,
            log: Log::recovered(base, membership, disk.entries),
            commit_index: base.0,
            last_applied: base.0,
            sessions: meta.map_or_else(Sessions::default, |meta| meta.sessions.clone()),
            snapshot: disk.snapshot,
            incoming: None,
            early: Vec::new(),
            // The server may have replied to a leader just before crashing, and that leader may still hold a lease. So
            // with lease reads, the server acts as if it had just heard from a leader. Term 0 is exempt, because it has
            // no leader.
            leader_heard: (config.lease_reads && Term::ZERO < disk.current_term).then_some(now),
            written: Mark::NONE,
            vote_written: Mark::NONE,
            durable: Mark::NONE,
            dice: Dice::new(seed),
            ticker: None,
        }
    }

    /// The server's id.
    #[must_use]
    pub fn id(&self) -> ServerId {
        self.id
    }

    /// The server's settings.
    #[must_use]
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// The configuration that the server uses: the latest one in its log, whether committed or not (§6).
    #[must_use]
    pub fn membership(&self) -> Membership {
        self.log.membership()
    }

    /// The latest term that the server has seen.
    #[must_use]
    pub fn current_term(&self) -> Term {
        self.current_term
    }

    /// The candidate that the server voted for in the current term.
    #[must_use]
    pub fn voted_for(&self) -> Option<ServerId> {
        self.voted_for
    }

    /// The server's log.
    #[must_use]
    pub fn log(&self) -> &Log {
        &self.log
    }

    /// The latest snapshot.
    #[must_use]
    pub fn snapshot(&self) -> Option<&Snapshot> {
        self.snapshot.as_ref()
    }

    /// The client sessions as of the last applied entry.
    #[must_use]
    pub fn sessions(&self) -> &Sessions {
        &self.sessions
    }

    /// The highest index known to be committed.
    #[must_use]
    pub fn commit_index(&self) -> LogIndex {
        self.commit_index
    }

    /// The highest index applied to the state machine.
    #[must_use]
    pub fn last_applied(&self) -> LogIndex {
        self.last_applied
    }

    /// When the server last heard from a leader of its term, on the server's own clock. With lease reads, a restarted
    /// server assumes that it heard from a leader just before the restart.
    #[must_use]
    pub fn leader_heard(&self) -> Option<Time> {
        self.leader_heard
    }

    pub(crate) fn has(&self, flaw: Flaw) -> bool {
        self.config.flaws.has(flaw)
    }

    /// Whether the server may start an election. It must not be a witness, and it must be a voter in the latest
    /// committed configuration or in a later one. This includes a server whose removal is not committed yet, because
    /// that server may be needed to commit its own removal (thesis 4.2.2).
    pub(crate) fn may_campaign(&self) -> bool {
        !self.is_witness()
            && self.log.memberships_from(self.commit_index).any(|membership| membership.is_voter(self.id))
    }

    /// Whether some committed entries have not been applied to the state machine yet.
    #[must_use]
    pub fn is_applying(&self) -> bool {
        self.last_applied < self.commit_index
    }

    pub(crate) fn is_witness(&self) -> bool {
        self.config.witnesses.contains(self.id)
    }

    /// Whether an entry of the current term is committed. Until then, a leader may not know the latest commit
    /// index (§8) and must not change the configuration (thesis 4.1).
    pub(crate) fn has_committed_in_term(&self) -> bool {
        self.log.term_at(self.commit_index) == Some(self.current_term)
    }

    /// Starts an election timer. Timeouts are random to make split votes rare and short (§5.2).
    pub(crate) fn election_timer(&mut self, now: Time) -> ElectionTimer {
        let Config { election_timeout_min: min, election_timeout_max: max, .. } = self.config;
        self.ticker =
            self.config.ticks.then(|| Ticker::in_term(self.ticker, self.current_term, &mut self.dice));
        let timeout = self.ticker.map(|ticker| ticker.timeout(now, &self.config));
        ElectionTimer { since: now, timeout: timeout.unwrap_or_else(|| self.dice.between(min, max)) }
    }

    /// Returns a follower's election timer after the follower has heard from its leader or granted a vote.
    ///
    /// Normally the timer restarts. With `periodic_timer`, the timer keeps its deadline if that deadline is at least
    /// the shortest election timeout away. If the deadline is closer, another random timeout is added to it.
    pub(crate) fn postponed(&mut self, timer: ElectionTimer, now: Time) -> ElectionTimer {
        let Config { election_timeout_min: min, election_timeout_max: max, periodic_timer, .. } = self.config;
        if !periodic_timer {
            return self.election_timer(now);
        }
        let mut deadline = timer.deadline().max(now);
        if deadline < now + min {
            deadline = deadline + self.dice.between(min, max);
        }
        ElectionTimer { since: now, timeout: deadline.since(now) }
    }

    // ── Disk writes ──

    /// Advances the current term to `term` and clears the vote.
    pub(crate) fn enter_term(&mut self, term: Term, turn: &mut Turn<'_>) {
        debug_assert!(self.current_term < term);
        self.current_term = term;
        self.voted_for = None;
        // Discard any partial snapshot: the leader of the new term will send its own snapshot from the first chunk.
        self.incoming = None;
        self.early.clear();
        self.write_vote(turn);
    }

    pub(crate) fn vote_for(&mut self, candidate: ServerId, turn: &mut Turn<'_>) {
        self.voted_for = Some(candidate);
        self.write_vote(turn);
    }

    pub(crate) fn write_vote(&mut self, turn: &mut Turn<'_>) {
        if self.has(Flaw::ForgetTerm) {
            return;
        }
        self.vote_written = self.next_mark(turn);
        let voted_for = self.voted_for.filter(|_| !self.has(Flaw::VoteTwice));
        let write = DiskWrite::Vote { term: self.current_term, voted_for };
        turn.push(Effect::Write { mark: self.vote_written, write });
    }

    /// Appends entries to the log, in memory and on disk.
    pub(crate) fn append(&mut self, entries: Entries, turn: &mut Turn<'_>) {
        let entries =
            if self.is_witness() { entries.iter().map(crate::Entry::witnessed).collect() } else { entries };
        let mark = self.next_mark(turn);
        self.log.append(mark, &entries);
        turn.push(Effect::Write { mark, write: DiskWrite::Entries(entries) });
    }

    /// Deletes the entry at `from` and all that follow it, in memory and on disk.
    pub(crate) fn truncate(&mut self, from: LogIndex, turn: &mut Turn<'_>) {
        let mark = self.next_mark(turn);
        self.forget(from, None, turn);
        turn.push(Effect::Write { mark, write: DiskWrite::Truncate(from) });
    }

    /// Deletes the entry at `from` and all that follow it, in memory only. If a snapshot replaces the entries,
    /// `of_snapshot` is the snapshot's configuration, which is in force afterwards (§7).
    pub(crate) fn forget(&mut self, from: LogIndex, of_snapshot: Option<Membership>, turn: &mut Turn<'_>) {
        let index = self.log.membership_index();
        self.log.truncate(from);
        if from <= index {
            let membership = of_snapshot.unwrap_or(self.log.membership());
            turn.explain(Reason::RolledBackMembership { index, membership });
        }
    }

    /// Returns the mark (sequence number) for a disk write. All writes of one step share a mark, which is reported as
    /// durable only when all of those writes are durable. After a crash, the disk may hold only the first few writes of
    /// a step.
    pub(crate) fn next_mark(&mut self, turn: &mut Turn<'_>) -> Mark {
        if !core::mem::replace(&mut turn.has_written, true) {
            self.written = Mark(self.written.0 + 1);
        }
        self.written
    }

    // ── Messages ──

    /// Sends a message once the term and vote are durable. The message also waits for the writes of earlier steps if
    /// `leader_waits` is on, and for all writes if it goes to a witness that is needed for a majority.
    pub(crate) fn send(&self, to: ServerId, body: Body, turn: &mut Turn<'_>) {
        let earlier = Mark(self.written.0 - u64::from(turn.has_written));
        let after = if self.config.leader_waits { earlier.max(self.vote_written) } else { self.vote_written };
        // A witness that is needed for a majority must not receive an entry before the entry is on the leader's disk.
        // If the leader crashed, only the witness might have the entry, and it would then refuse every candidate for
        // having an outdated log.
        let after = if self.needs_witness(to) { self.written } else { after };
        self.send_after(after, to, body, turn);
    }

    /// Whether `guards_data` is on, `server` is a witness, and the voters that aren't witnesses can't form a majority
    /// by themselves.
    fn needs_witness(&self, server: ServerId) -> bool {
        let Config { witnesses, guards_data, .. } = self.config;
        guards_data
            && witnesses.contains(server)
            && !self.membership().is_quorum(self.membership().all().difference(witnesses))
    }

    /// Sends a reply, once everything written so far is durable (Figure 2: "Updated on stable storage before
    /// responding to RPCs").
    pub(crate) fn reply(&self, to: ServerId, body: Body, turn: &mut Turn<'_>) {
        let after = if self.has(Flaw::AcknowledgeBeforeDurable) { Mark::NONE } else { self.written };
        self.send_after(after, to, body, turn);
    }

    fn send_after(&self, after: Mark, to: ServerId, body: Body, turn: &mut Turn<'_>) {
        let message = Message { from: self.id, to, term: self.current_term, body };
        turn.push(Effect::Send { message, after });
    }

    /// Redirects a client to the leader (§8).
    pub(crate) fn refuse(
        &self,
        client: ClientId,
        serial: u64,
        leader: Option<ServerId>,
        turn: &mut Turn<'_>,
    ) {
        turn.explain(Reason::RefusedCommand { client, leader });
        turn.push(Effect::Answer { client, serial, answer: ClientReply::NotLeader { leader } });
    }

    // ── Committed entries ──

    /// All Servers 1: "If commitIndex > lastApplied: increment lastApplied, apply log\[lastApplied\] to state machine"
    /// (§5.3). Returns false if there is nothing to apply.
    pub(crate) fn apply_next(&mut self, leads: bool, turn: &mut Turn<'_>) -> bool {
        if !self.is_applying() {
            return false;
        }
        let Some(entry) = self.log.entry(self.last_applied.next()).cloned() else {
            debug_assert!(!self.config.flaws.is_empty(), "committed entries are in the log");
            return false;
        };
        self.last_applied = entry.index;
        // A witness has no state machine.
        if !self.is_witness() {
            turn.explain(Reason::Applied { index: entry.index, term: entry.term });
        }
        let answers = leads && entry.term == self.current_term;
        match entry.command {
            Command::Noop | Command::Unknown | Command::Configure(_) => {
                turn.push(Effect::Apply { entry, execute: false });
            }
            Command::OpenSession(client) => {
                let session = self.open_session(client, entry.index, turn);
                turn.push(Effect::Apply { entry, execute: false });
                if answers {
                    let answer = ClientReply::SessionOpened { session };
                    turn.push(Effect::Answer { client, serial: 0, answer });
                }
            }
            Command::Client(ClientCommand { client, session, serial, .. }) => {
                let answer = self.admit(client, session, serial, entry.index, turn);
                turn.push(Effect::Apply { entry, execute: answer == ClientReply::Done });
                if answers {
                    turn.push(Effect::Answer { client, serial, answer });
                }
            }
        }
        true
    }

    /// RegisterClient 3 and 4 (thesis figure 6.1): "allocating session for new client". The session's id is a
    /// "unique client identifier (the log index of this register command can be used)".
    fn open_session(&mut self, client: ClientId, at: LogIndex, turn: &mut Turn<'_>) -> SessionId {
        let reuses = self.has(Flaw::ReuseSessionId);
        let session = SessionId(if reuses { LogIndex(client.0.into()) } else { at });
        turn.explain(Reason::OpenedSession { client, index: at });
        if let Some(client) = self.sessions.open(session, client, at, self.config.max_sessions) {
            turn.explain(Reason::ExpiredSession { client });
        }
        session
    }

    /// Decides whether a command takes effect, and how to answer its client.
    fn admit(
        &mut self,
        client: ClientId,
        session: Option<SessionId>,
        serial: u64,
        at: LogIndex,
        turn: &mut Turn<'_>,
    ) -> ClientReply {
        if !self.config.sessions || self.has(Flaw::NoSessions) {
            return ClientReply::Done;
        }
        match self.sessions.admit(session, serial, at) {
            Admission::Fresh => ClientReply::Done,
            Admission::Duplicate => {
                turn.explain(Reason::SkippedDuplicate { client, serial, index: at });
                ClientReply::DoneBefore
            }
            Admission::NoSession => {
                turn.explain(Reason::RefusedWithoutSession { client, session, serial, index: at });
                ClientReply::NoSession
            }
        }
    }
}

/// The election timer of a follower or candidate.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct ElectionTimer {
    pub(crate) since: Time,
    pub(crate) timeout: Duration,
}

impl ElectionTimer {
    pub(crate) fn deadline(self) -> Time {
        self.since + self.timeout
    }
}
