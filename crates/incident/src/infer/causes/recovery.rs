//! Whether the logs show that a named cause has ended.

use super::{Scope, row};
use crate::clue::Cause::{self, *};
use crate::clue::ClueKind::{Answers, Counts, Ends, Follows, Reaches, Removes, SeesLeader, Serves, Starts};
use crate::clue::{Proof, Remark, between};
use crate::infer::Analysis;
use crate::infer::activity::takes_part;
use crate::read::Library;
use crate::time::{MINUTE, Millis, SECOND};

/// What the logs say about the end of a cause. Of several links that have it, the greatest value counts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Ending {
    /// A line shows that the cause had ended by this time.
    Proven(Millis),
    /// The cause was a single event, or its lines would have come again.
    Likely,
    /// Nothing shows an end.
    Open,
}

/// The last line that names a cause, for one server or one link.
pub(super) struct LastMention<'a> {
    pub(super) analysis: &'a Analysis,
    pub(super) cause: Cause,
    pub(super) at: Millis,
    pub(super) remark: &'a Remark,
}

impl LastMention<'_> {
    pub(super) fn ending(&self) -> Ending {
        match self.proof_of_end() {
            Some(at) => Ending::Proven(at),
            None if self.is_likely_over() => Ending::Likely,
            None => Ending::Open,
        }
    }

    /// The time of the first line that shows the end.
    fn proof_of_end(&self) -> Option<Millis> {
        let ends = match self.cause {
            Forced | Overloaded | Lease => [None, None],
            Quota => [self.announced_end(None), None],
            Loopback => [self.announced_end(self.remark.by), None],
            OwnCluster => [self.own(|proof| proof.kind == SeesLeader), None],
            Sealed => [
                self.own(|proof| proof.kind == Starts || takes_part(proof)),
                self.announced_end(self.remark.by),
            ],
            NoPeers | NoVoter | OtherExpect => {
                let has_peers = |proof: &Proof| proof.is_campaign() || matches!(proof.kind, Answers(_));
                [self.own(|proof| proof.has_leader() || has_peers(proof)), self.replication()]
            }
            NoLeader | Unpublished => [self.own(Proof::has_leader), None],
            // These keep a server from starting its Raft.
            Corrupt | OtherVersion | WrongMembers | WrongToken => [self.work(), self.restart()],
            cause if cause.needs_exit() => [self.work(), self.restart()],
            DiskFull => {
                let writes = self.announced_end(self.remark.by).into_iter().chain(self.replication());
                [self.work(), writes.min()]
            }
            cause if row(cause).scope == Scope::Link => [self.contact(), None],
            _ => [self.work(), None],
        };
        ends.into_iter().flatten().min()
    }

    fn is_likely_over(&self) -> bool {
        let analysis = self.analysis;
        let has_any_leader = |proofs: &[Proof]| proofs.iter().any(Proof::has_leader);
        let later = between(&analysis.proofs, self.at + 1, analysis.end);
        match self.cause {
            Forced | Overloaded | Lease => true,
            // A follower of Nomad or Vault never logs its leader. Lines with whole seconds don't show which came first.
            NoPeers | NoVoter | OtherExpect => {
                let since = between(&analysis.proofs, self.at, analysis.end);
                since.iter().any(|proof| self.at < proof.latest && proof.has_leader())
            }
            Loopback => has_any_leader(later),
            NoLeader | Unpublished => self.is_quiet() || has_any_leader(later),
            // The others only complain while the removed member keeps calling them.
            Removed => self.remark.by.is_some_and(|by| !analysis.members[by].has_log) && self.is_quiet(),
            cause => row(cause).scope == Scope::Link && self.is_quiet(),
        }
    }

    /// Whether the lines, which come every few seconds, have ceased. A server that is stopped falls silent, too.
    fn is_quiet(&self) -> bool {
        let servers = self.remark.by.into_iter().chain(self.remark.other);
        let stops = servers.filter_map(|server| self.analysis.final_stop(server));
        let running_until = stops.filter(|stop| self.at <= stop + SECOND).min().unwrap_or(self.analysis.end);
        self.at + MINUTE < running_until
    }

    /// The lines of a server after this one. Within the same second, only their order in the file tells.
    fn later(&self, server: usize) -> impl Iterator<Item = &Proof> {
        let since = between(&self.analysis.own[server], self.at - SECOND, self.analysis.end);
        since.iter().filter(|proof| {
            let is_below = Some(proof.by) == self.remark.by && self.remark.line < proof.line;
            self.at < proof.at || is_below && self.at <= proof.latest
        })
    }

    /// When the server that has the cause next logs a line of some kind, under its old or a new ID.
    fn own(&self, is_it: impl Fn(&Proof) -> bool) -> Option<Millis> {
        let mut proofs = self.analysis.identities(self.remark.by?).flat_map(|server| self.later(server));
        proofs.find(|proof| is_it(proof)).map(|proof| proof.at)
    }

    /// When a line says that the cause is over, for one server or else for the whole cluster.
    fn announced_end(&self, server: Option<usize>) -> Option<Millis> {
        let is_end = |remark: &&Remark| {
            let is_later = (Some(self.at), self.remark.line) < (remark.at, remark.line);
            let is_about_server = server.is_none() || remark.other.or(remark.by) == server;
            remark.kind == Ends(self.cause) && is_later && is_about_server
        };
        self.analysis.remarks_between(self.at, self.analysis.end).iter().find(is_end)?.at
    }

    /// When the server works again. For a minute, its lines may still be those of a process that is failing.
    fn work(&self) -> Option<Millis> {
        self.own(|proof| proof.has_leader() || self.at + MINUTE < proof.at && takes_part(proof))
    }

    /// When the server has started its Raft again.
    fn restart(&self) -> Option<Millis> {
        let start = self.own(|proof| proof.kind == Starts)?;
        self.own(|proof| proof.kind == Follows && start <= proof.at)
    }

    /// When a leader of hashicorp/raft says that the server has stored its entries.
    fn replication(&self) -> Option<Millis> {
        let server = self.remark.by.filter(|_| self.analysis.library == Library::Hashicorp)?;
        let mut later = between(&self.analysis.proofs, self.at + 1, self.analysis.end).iter();
        later.find(|proof| (proof.kind, proof.other) == (Reaches, Some(server))).map(|proof| proof.at)
    }

    /// When the link works again, or is no longer needed.
    fn contact(&self) -> Option<Millis> {
        let is_contact = |proof: &Proof| matches!(proof.kind, Reaches | Counts | SeesLeader);
        let Some(peer) = self.remark.other else {
            // A candidate counts its own vote, and a leader sees itself.
            return self
                .own(|proof| is_contact(proof) && proof.other != Some(proof.by) || proof.kind == Serves);
        };
        let own = self.own(|proof| proof.other == Some(peer) && (is_contact(proof) || proof.kind == Removes));
        let mut of_peer = self.later(peer).filter(|proof| proof.other == self.remark.by);
        own.into_iter().chain(of_peer.find(|proof| is_contact(proof)).map(|proof| proof.at)).min()
    }
}
