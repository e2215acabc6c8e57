//! Lets a `Server` mirror the state that a server of another Raft implementation reports. This is not part of Raft.

use alloc::vec::Vec;

use super::{Role, Server};
use crate::turn::Turn;
use crate::{
    Candidate, Effect, Entries, Follower, Leader, LogIndex, Reason, ServerId, ServerSet, Term, Time,
};

/// The state of a server as another Raft implementation reports it. The state may violate the rules of Raft.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Observed {
    /// Whether the observed server is a follower, a candidate or a leader.
    pub role: ObservedRole,
    /// The observed server's current term.
    pub term: Term,
    /// The candidate that the observed server voted for in `term`.
    pub voted_for: Option<ServerId>,
    /// The index of the last entry that the observed log shares with the log of the `Server` that imitates it.
    pub keeps: LogIndex,
    /// The entries of the observed log after the index `keeps`.
    pub entries: Entries,
    /// The observed server's commit index.
    pub commit_index: LogIndex,
}

/// A role that another implementation reports.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ObservedRole {
    /// The observed server reports that it is a follower.
    Follower,
    /// The observed server reports that it is a candidate.
    Candidate,
    /// A leader, with the servers that are known to have voted for it.
    Leader(ServerSet),
}

impl Server {
    /// Records a vote from `voter` if this server is a candidate. The candidate does not become leader, even if the
    /// vote completes a majority.
    pub fn imitate_vote(&mut self, voter: ServerId) {
        if let Role::Candidate(candidate) = &mut self.role {
            candidate.granted.insert(voter);
        }
    }

    /// Changes this server's state to match `observed`, and appends the resulting effects, such as disk writes, to `out`.
    pub fn imitate(&mut self, now: Time, observed: Observed, out: &mut Vec<Effect>) {
        let turn = &mut Turn::new(now, out);
        let Observed { role, term, voted_for, keeps, entries, commit_index } = observed;
        let state = &mut self.state;
        let is_new_term = state.current_term != term;
        if (state.current_term, state.voted_for) != (term, voted_for) {
            (state.current_term, state.voted_for) = (term, voted_for);
            state.write_vote(turn);
        }
        if keeps < state.log.last_index() {
            state.truncate(keeps.next(), turn);
        }
        if !entries.is_empty() {
            state.append(entries, turn);
        }
        match (role, &self.role) {
            (ObservedRole::Follower, Role::Follower(_)) | (ObservedRole::Leader(_), Role::Leader(_)) => {}
            // A candidate keeps the votes that it has received only if the term has not changed.
            (ObservedRole::Candidate, Role::Candidate(_)) if !is_new_term => {}
            (ObservedRole::Follower, _) => {
                self.role = Role::Follower(Follower::without_leader(&mut self.state, now));
            }
            (ObservedRole::Candidate, _) => {
                self.role = Role::Candidate(Candidate::observed(&mut self.state, now));
                self.count_own_vote(turn);
            }
            (ObservedRole::Leader(voters), _) => {
                let membership = self.state.membership();
                let of = membership.all_voters().len();
                turn.explain(Reason::BecameLeader { term, voters, of, membership });
                self.role = Role::Leader(Leader::start(&mut self.state, turn));
            }
        }
        let last = self.state.log.last_index();
        self.state.commit_index = commit_index.min(last);
        self.state.last_applied = self.state.last_applied.min(self.state.commit_index);
        self.finish(turn);
    }
}
