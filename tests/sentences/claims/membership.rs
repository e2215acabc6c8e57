//! Membership changes and leadership transfers.

use super::{Claims, all_voters};
use raft::{Body, Change, ChangeRefusal, Command, LogIndex, Reason, Role, ServerId, TransferRefusal};

impl Claims<'_> {
    pub(super) fn of_membership(&mut self, s: ServerId, reason: &Reason) {
        let state = self.after(s).state();
        let (membership, log) = (state.membership(), state.log().clone());
        match *reason {
            Reason::ChangedMembership { index, membership: told, .. }
            | Reason::AdoptedMembership { index, membership: told, .. } => {
                let there = log.membership_at(index) == told || index < log.base_index();
                self.is("the configuration in that entry", there || self.flawed());
                self.says("The joint configuration is committed", self.was_joint(s, reason));
            }
            Reason::RolledBackMembership { membership: told, .. } => {
                // The entries that replace the deleted ones can bring a later configuration.
                let is_before_new_entries = match self.watch.arrived.as_ref().map(|message| &message.body) {
                    Some(Body::AppendEntries(append)) => append.entries.iter().any(|entry| {
                        matches!(entry.command, Command::Configure(_))
                            && (entry.index <= log.base_index()
                                || log.membership_at(entry.index.previous()) == told)
                    }),
                    // A flawed leader that drops the end of a joint configuration appends it anew.
                    _ => self.after(s).is_leader() && log.membership_at(log.last_index().previous()) == told,
                };
                self.is("the configuration in force now", membership == told || is_before_new_entries);
            }
            Reason::RefusedChange { change, because } => self.of_refused_change(s, change, because),
            Reason::StartedTransfer { to, match_index, last_index } => {
                let matched = self.progress(s, to).map(|(_, matched)| matched);
                self.is("how far the next leader is", matched.is_none_or(|m| m == match_index));
                self.says("has the whole log", match_index == last_index);
                let last = self.watch.world.server(to).map(|server| server.state().log().last_index());
                let holds = self.watch.past.wiped || last.is_none_or(|last| match_index <= last);
                self.says("has confirmed it up to", holds && match_index != LogIndex::ZERO || self.flawed());
            }
            Reason::RefusedInTransfer { to, .. } => {
                let Role::Leader(leader) = self.after(s).role() else { return };
                self.is("the server that it transfers leadership to", leader.transferring_to() == Some(to));
            }
            Reason::AbortedTransfer { to, .. } => {
                let (begun, timeout) = self.watch.past.transfers.get(&s).copied().unwrap_or_default();
                let host = self.watch.world.host(s).expect("it runs");
                let waited = host.local_time(self.watch.world.now()).since(begun);
                self.says("did not take over within", timeout <= waited);
                let membership = self.membership(s);
                self.says("is no longer a voter", !all_voters(membership).contains(to));
            }
            Reason::ToldToTakeOver { to } => {
                // It may have left a joint configuration since.
                let last = self.before(s).map_or(LogIndex::ZERO, |was| was.state().log().last_index());
                let all = self.progress(s, to).is_none_or(|(_, matched)| last <= matched);
                self.says("has the whole log", all);
            }
            Reason::RefusedTransfer { to, because: TransferRefusal::NotVoter } => {
                self.says("is not a voter", !membership.is_voter(to));
            }
            _ => {}
        }
    }

    fn of_refused_change(&mut self, s: ServerId, change: Change, because: ChangeRefusal) {
        let state = self.after(s).state();
        let at = state.log().membership_index();
        let (commit, membership) = (state.commit_index(), state.membership());
        let committed = at <= commit && !membership.is_joint();
        match because {
            ChangeRefusal::ChangeUnderWay => {
                self.says("the previous change is not committed yet", !committed)
            }
            ChangeRefusal::NothingToChange => {
                let is_so = match change {
                    Change::AddLearner(server) => membership.all().contains(server),
                    Change::AddVoter(server) => membership.voters.contains(server),
                    Change::Remove(server) => !membership.all().contains(server),
                    Change::Demote(server) => !membership.voters.contains(server),
                    Change::Replace(voters) | Change::Reconfigure { voters, .. } => {
                        membership.voters == voters
                    }
                };
                self.says("nothing to change", is_so);
            }
            ChangeRefusal::NotCaughtUp => {
                let (Change::AddVoter(server) | Change::AddLearner(server)) = change else { return };
                let lacks = self.progress(s, server).is_none_or(|(_, matched)| matched < commit);
                self.says("server still lacks", lacks);
            }
            _ => {}
        }
    }
}
