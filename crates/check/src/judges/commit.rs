//! Checks Leader Completeness (§5.4) and State Machine Safety (§5.4.3).

use raft::{Entry, LogIndex, ServerId, Term};

use super::known_servers::KnownServers;
use super::witness::{Now, Sighting, Verdicts};
use crate::from_index::FromIndex;
use crate::{Gap, Property};

/// Remembers the committed and the applied entries, to check Leader Completeness and State Machine Safety.
#[derive(Clone, Debug)]
pub(super) struct CommitJudge {
    committed: FromIndex<WitnessedCommit>,
    /// The first entry applied at each index, and whether the state machine executed it.
    applied: FromIndex<(Entry, bool, Sighting)>,
}

#[derive(Clone, Copy, Debug)]
struct WitnessedCommit {
    term: Term,
    /// The term of the leader that committed the entry. It can be later than the entry's own term.
    in_term: Term,
    witness: Sighting,
}

impl Default for CommitJudge {
    fn default() -> CommitJudge {
        let first = LogIndex(1);
        CommitJudge { committed: FromIndex::new(first), applied: FromIndex::new(first) }
    }
}

impl CommitJudge {
    pub(super) fn last_committed(&self) -> LogIndex {
        self.committed.next_index().previous()
    }

    pub(super) fn is_committed(&self, index: LogIndex, term: Term) -> bool {
        self.committed.get(index).is_some_and(|committed| committed.term == term)
    }

    pub(super) fn forget_before(&mut self, index: LogIndex) {
        self.committed.forget_before(index);
        self.applied.forget_before(index);
    }

    /// Checks Leader Completeness for a new leader, which must have every entry that was committed in an earlier term.
    pub(super) fn on_election(
        &mut self,
        term: Term,
        now: Now,
        known_servers: &KnownServers,
        verdicts: &mut Verdicts,
    ) {
        let end = self.committed.partition_point(|committed| committed.in_term < term);
        self.check(end, now.witness.server, term, now, known_servers, verdicts);
    }

    /// Records newly committed entries and checks Leader Completeness: if a server currently leads a term later than `in_term`, it
    /// must have these entries.
    pub(super) fn on_commit(
        &mut self,
        index: LogIndex,
        in_term: Term,
        now: Now,
        known_servers: &KnownServers,
        verdicts: &mut Verdicts,
    ) {
        let log = &known_servers.server(now.witness.server).log;
        let mut next = self.committed.next_index().max(log.first_index());
        if index < next {
            return;
        }
        while next <= index
            && let Some(term) = log.get(next)
        {
            self.committed.push_at(next, WitnessedCommit { term: *term, in_term, witness: now.witness });
            next = next.next();
        }
        for (leader, term) in known_servers.leaders().filter(|(_, term)| in_term < *term) {
            self.check(next, leader, term, now, known_servers, verdicts);
        }
    }

    /// The leader of `term` must have every committed entry before index `end`.
    ///
    /// Two logs that agree on an entry also agree on all earlier entries (Log Matching), so comparing the last committed entry is
    /// enough. The other entries are compared only after a mismatch, to find the first missing entry.
    fn check(
        &self,
        end: LogIndex,
        leader: ServerId,
        term: Term,
        now: Now,
        known_servers: &KnownServers,
        verdicts: &mut Verdicts,
    ) {
        let log = known_servers.server(leader);
        let misses = |index: &LogIndex| {
            self.committed.get(*index).filter(|committed| !log.holds(*index, committed.term)).is_some()
        };
        if !misses(&end.previous()) {
            return;
        }
        let mut indexes = (self.committed.first_index().0..end.0).map(LogIndex);
        if let Some(index) = indexes.find(misses)
            && let Some(missing) = self.committed.get(index)
        {
            let now = Now { witness: Sighting { server: leader, ..now.witness }, ..now };
            verdicts.broken(Property::LeaderCompleteness, now, &[missing.witness], term, &[index]);
        }
    }

    /// Checks State Machine Safety when a server applies an entry. Returns whether this index is applied for the first time.
    ///
    /// A server can apply an entry without executing its command, depending on the server's client sessions (thesis 6.3). Two
    /// state machines are equal if they applied the same entries and executed the same commands. So comparing the `executed` flag
    /// of each entry replaces a comparison of the states. If only that flag differs, the verdict lists the index twice.
    pub(super) fn on_apply(
        &mut self,
        entry: &Entry,
        executed: bool,
        now: Now,
        verdicts: &mut Verdicts,
    ) -> bool {
        let is_new = self.applied.next_index() <= entry.index;
        match self.applied.get(entry.index) {
            None if is_new => self.applied.push_at(entry.index, (entry.clone(), executed, now.witness)),
            None => verdicts.skipped(Gap::UnknownEntries),
            Some((first, was_executed, witness)) if (first, *was_executed) != (entry, executed) => {
                let property = Property::StateMachineSafety;
                let indexes = [entry.index; 2];
                let named = if first == entry { &indexes[..] } else { &indexes[..1] };
                verdicts.broken(property, now, &[*witness], entry.term, named);
            }
            Some(_) => {}
        }
        is_new
    }
}
