//! The properties that must hold in every state: those of Figure 3, and that durable state is never undone.

use std::fmt;

use language::translatable;
use raft::{Entry, LogIndex, ServerId, Term};

use crate::committed_prefix::CommittedPrefix;
use crate::fingerprints::entry_key;
use crate::host::{DiskSpeed, HostState};
use crate::interner::Move;

/// A safety property that the search checks in every state.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Law {
    /// At most one leader can be elected in a given term (§5.2).
    ElectionSafety,
    /// Logs with the same entry are identical up to there (§5.3).
    LogMatching,
    /// Later leaders have all committed entries (§5.4).
    LeaderCompleteness,
    /// No two servers apply different entries at the same index (§5.4.3).
    StateMachineSafety,
    /// A commit index decreases only when the server restarts.
    CommitNeverGoesBack,
    /// The term on disk never decreases, and the vote does not change within a term.
    PersistentState,
}

/// The history that the properties depend on.
#[derive(Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct LawHistory {
    /// The elected leaders and their terms.
    leaders: Vec<(Term, ServerId)>,
    /// The entries that any server has known to be committed since the beginning of the search, in log order.
    committed: Vec<CommittedEntry>,
}

/// A committed entry, and the term in which a server first knew that it was committed.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct CommittedEntry {
    term: Term,
    command: u64,
    in_term: Term,
}

impl LawHistory {
    /// The leaders when a search begins.
    pub(crate) fn of(hosts: &[HostState]) -> LawHistory {
        let leads = |host: &&HostState| host.server.is_leader() && !host.is_down;
        let mut leaders: Vec<(Term, ServerId)> =
            hosts.iter().filter(leads).map(|host| (host.term(), host.server.state().id())).collect();
        leaders.sort_unstable();
        LawHistory { leaders, committed: Vec::new() }
    }

    /// Like `clone_from`: copies another history and reuses the allocations.
    pub(crate) fn copy(&mut self, LawHistory { leaders, committed }: &LawHistory) {
        self.leaders.clone_from(leaders);
        self.committed.clone_from(committed);
    }

    /// Checks the cluster after a step of server number `moved`. The others have not changed.
    pub(crate) fn judge(
        &mut self,
        committed_prefix: &CommittedPrefix,
        hosts: &[&HostState],
        moved: usize,
        applied: &[Entry],
    ) -> Result<(), Law> {
        let others = (0..hosts.len()).filter(|other| *other != moved);
        self.election_safety(hosts[moved])?;
        others.map(|other| hosts[other]).try_for_each(|other| log_matching(hosts[moved], other))?;
        self.state_machine_safety(committed_prefix, hosts[moved].term(), applied)?;
        self.leader_completeness(committed_prefix, hosts)
    }

    /// The highest term that had a leader.
    pub(crate) fn led(&self) -> Term {
        self.leaders.last().map_or(Term::ZERO, |(term, _)| *term)
    }

    /// The servers that were elected in a term after this one.
    pub(crate) fn elected_after(&self, term: Term) -> impl Iterator<Item = ServerId> {
        self.leaders.iter().filter(move |(led, _)| term < *led).map(|(_, leader)| *leader)
    }

    /// The number of committed entries.
    pub(crate) fn committed(&self, committed_prefix: &CommittedPrefix) -> usize {
        committed_prefix.entries.len() + self.committed.len()
    }

    /// "At most one leader can be elected in a given term."
    fn election_safety(&mut self, host: &HostState) -> Result<(), Law> {
        if !host.server.is_leader() {
            return Ok(());
        }
        let (term, id) = (host.term(), host.server.state().id());
        match self.leaders.iter().find(|(led, _)| *led == term) {
            Some((_, leader)) if *leader != id => Err(Law::ElectionSafety),
            Some(_) => Ok(()),
            None => {
                self.leaders.push((term, id));
                self.leaders.sort_unstable();
                Ok(())
            }
        }
    }

    /// "If a server has applied a log entry at a given index to its state machine, no other server
    /// will ever apply a different log entry for the same index."
    fn state_machine_safety(
        &mut self,
        committed_prefix: &CommittedPrefix,
        in_term: Term,
        applied: &[Entry],
    ) -> Result<(), Law> {
        for entry in applied {
            let (term, command) = entry_key(entry);
            let position = entry.index.0 as usize - 1;
            let later = || {
                self.committed
                    .get(position - committed_prefix.entries.len())
                    .map(|known| (known.term, known.command))
            };
            match committed_prefix.entries.get(position).copied().or_else(later) {
                Some(known) if known != (term, command) => return Err(Law::StateMachineSafety),
                Some(_) => {}
                None => self.committed.push(CommittedEntry { term, command, in_term }),
            }
        }
        Ok(())
    }

    /// "If a log entry is committed in a given term, then that entry will be present in the logs of
    /// the leaders for all higher-numbered terms."
    fn leader_completeness(
        &self,
        committed_prefix: &CommittedPrefix,
        hosts: &[&HostState],
    ) -> Result<(), Law> {
        for leader in hosts.iter().filter(|host| host.server.is_leader()) {
            if committed_prefix.in_term < leader.term() && !committed_prefix.are_in(&leader.prefixes) {
                return Err(Law::LeaderCompleteness);
            }
            let log = leader.server.state().log();
            for (index, committed) in (committed_prefix.entries.len() as u64 + 1..).zip(&self.committed) {
                let held = log.entry(LogIndex(index)).map(entry_key);
                if committed.in_term < leader.term() && held != Some((committed.term, committed.command)) {
                    return Err(Law::LeaderCompleteness);
                }
            }
        }
        Ok(())
    }
}

/// "If two logs contain an entry with the same index and term, then the logs are identical in all
/// entries up through the given index."
fn log_matching(one: &HostState, other: &HostState) -> Result<(), Law> {
    let logs = one.server.state().log().iter().zip(other.server.state().log().iter());
    let last = logs.into_iter().rposition(|(a, b)| a.term == b.term);
    let differ = last.is_some_and(|last| one.prefixes[last] != other.prefixes[last]);
    if differ { Err(Law::LogMatching) } else { Ok(()) }
}

/// Durable state is never undone, and a commit index decreases only when the server restarts.
pub(crate) fn monotonicity(before: &HostState, after: &HostState, step: Move) -> Result<(), Law> {
    let restarts = step == Move::Restart;
    if after.server.state().commit_index() < before.server.state().commit_index() && !restarts {
        return Err(Law::CommitNeverGoesBack);
    }
    let (old, new) = (&before.held, &after.held);
    let keeps_vote = old.voted_for.is_none() || old.voted_for == new.voted_for;
    let disk_keeps =
        old.current_term < new.current_term || old.current_term == new.current_term && keeps_vote;
    let may_lose_term = restarts && after.disk == DiskSpeed::Slow;
    if !disk_keeps || after.term() < before.term() && !may_lose_term {
        return Err(Law::PersistentState);
    }
    Ok(())
}

impl fmt::Display for Law {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(translatable(match self {
            Law::ElectionSafety => "Election Safety",
            Law::LogMatching => "Log Matching",
            Law::LeaderCompleteness => "Leader Completeness",
            Law::StateMachineSafety => "State Machine Safety",
            Law::CommitNeverGoesBack => "A commit index never decreases",
            Law::PersistentState => "Persistent state is never undone",
        }))
    }
}
