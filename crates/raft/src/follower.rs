//! Rules for followers (Figure 2).
//!
//! 1. "Respond to RPCs from candidates and leaders": see `request_vote`, `append_entries` and
//!    `install_snapshot`.
//! 2. "If election timeout elapses without receiving AppendEntries RPC from current leader or granting vote
//!    to candidate: convert to candidate". In [`Server::step`](crate::Server::step), only these two events
//!    reset the timer.

use crate::state::ElectionTimer;
use crate::turn::Turn;
use crate::{ElectionCause, Flaw, Reason, ServerId, State, Time};

/// A server that responds to leaders and candidates, and starts an election if it hears from neither.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Follower {
    pub(crate) leader: Option<ServerId>,
    pub(crate) timer: ElectionTimer,
}

impl Follower {
    /// A follower that knows no leader yet.
    pub(crate) fn without_leader(state: &mut State, now: Time) -> Follower {
        Follower { leader: None, timer: state.election_timer(now) }
    }

    /// Creates a follower that has just heard from the leader of its term. `timer` becomes the follower's election timer.
    pub(crate) fn of(
        state: &mut State,
        leader: ServerId,
        timer: ElectionTimer,
        turn: &mut Turn<'_>,
    ) -> Follower {
        state.leader_heard = Some(turn.now);
        // This flaw breaks the rule that a server keeps its vote until the term ends (§5.2).
        if state.has(Flaw::ClearVoteOnHeartbeat) && state.voted_for.take().is_some() {
            state.write_vote(turn);
        }
        Follower { leader: Some(leader), timer }
    }

    /// Followers 2: "If election timeout elapses … convert to candidate" (§5.2).
    pub(crate) fn on_timeout(&self) -> ElectionCause {
        ElectionCause::NoLeader { timeout: self.timer.timeout }
    }

    /// Resets the election timer on a message from the leader (Followers 2: "… without receiving AppendEntries RPC from
    /// current leader"). An InstallSnapshot request also resets the timer.
    pub(crate) fn on_leader_message(&mut self, state: &mut State, leader: ServerId, turn: &mut Turn<'_>) {
        if self.leader != Some(leader) {
            let term = state.current_term;
            turn.explain(Reason::FollowsLeader { leader, term, was_candidate: false });
        }
        let timer = state.postponed(self.timer, turn.now);
        *self = Follower::of(state, leader, timer, turn);
    }

    /// Resets the election timer after the follower has granted a vote (Followers 2: "… or granting vote to candidate").
    pub(crate) fn vote(&mut self, state: &mut State, now: Time) {
        self.timer = state.postponed(self.timer, now);
    }
}
