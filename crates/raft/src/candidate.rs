//! Rules for candidates (Figure 2, §5.2; Pre-Vote: thesis 9.6).

use crate::state::ElectionTimer;
use crate::turn::Turn;
use crate::{
    Asked, Body, Corner, ElectionCause, Follower, Mark, Reason, RequestVote, RequestVoteReply, ServerId,
    ServerSet, Staleness, State, Term, Time, VotePurpose, quorum,
};

/// A server that asks the others for their votes.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Candidate {
    pub(crate) timer: ElectionTimer,
    pub(crate) granted: ServerSet,
    refused: ServerSet,
    /// Whether this is a Pre-Vote, which does not start a new term.
    pre_vote: bool,
    asked: Asked,
    /// The disk write that stores the candidate's vote for itself. The vote counts only once this write is durable.
    own_vote: Mark,
}

/// The outcome when a candidate reaches a majority, in a Pre-Vote or in a real election.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum MajorityOutcome {
    /// A majority granted the Pre-Vote, so the candidate can start the real election.
    WouldBeElected { by: ServerSet },
    /// The candidate won the election.
    Elected,
}

impl Candidate {
    /// Starts an election. If Pre-Vote is on and the cause is an election timeout, the server first asks whether it would win.
    pub(crate) fn start(state: &mut State, cause: ElectionCause, turn: &mut Turn<'_>) -> Candidate {
        let by_timer = match cause {
            ElectionCause::NoLeader { .. }
            | ElectionCause::NoWinner { .. }
            | ElectionCause::MadeToTimeOut => true,
            ElectionCause::Asked | ElectionCause::WouldBeElected { .. } | ElectionCause::Transfer { .. } => {
                false
            }
        };
        Corner::LeavingCampaigns.reached_if(!state.membership().is_voter(state.id));
        if state.config.pre_vote && by_timer {
            Candidate::start_pre_vote(state, cause, turn)
        } else {
            Candidate::start_election(state, cause, turn)
        }
    }

    /// Candidates 1: "On conversion to candidate, start election: increment currentTerm, vote for
    /// self, reset election timer, send RequestVote RPCs to all other servers".
    fn start_election(state: &mut State, cause: ElectionCause, turn: &mut Turn<'_>) -> Candidate {
        let term = state.current_term.next();
        turn.explain(Reason::StartedElection { term, cause });
        state.enter_term(term, turn);
        state.vote_for(state.id, turn);
        let transfer = matches!(cause, ElectionCause::Transfer { .. });
        let purpose = if transfer { VotePurpose::Transfer } else { VotePurpose::Elect };
        Candidate::ask(state, purpose, turn)
    }

    /// "A candidate only increments its term if it first learns from a majority of the cluster
    /// that they would be willing to grant the candidate their votes" (thesis 9.6).
    fn start_pre_vote(state: &mut State, cause: ElectionCause, turn: &mut Turn<'_>) -> Candidate {
        turn.explain(Reason::StartedPreVote { term: state.current_term.next(), cause });
        Candidate::ask(state, VotePurpose::PreVote, turn)
    }

    fn ask(state: &mut State, purpose: VotePurpose, turn: &mut Turn<'_>) -> Candidate {
        let timer = state.election_timer(turn.now);
        let (last_log_index, last_log_term) = (state.log.last_index(), state.log.last_term());
        let pre_vote = purpose == VotePurpose::PreVote;
        let asked = if pre_vote { Asked(turn.now) } else { Asked::default() };
        let request = RequestVote { last_log_index, last_log_term, purpose, asked };
        let membership = state.membership();
        for server in membership.voters.union(membership.outgoing).without(state.id).iter() {
            state.send(server, Body::RequestVote(request), turn);
        }
        let own_vote = state.vote_written;
        Candidate { timer, granted: ServerSet::EMPTY, refused: ServerSet::EMPTY, pre_vote, asked, own_vote }
    }

    /// Creates a candidate that mirrors a server of another Raft implementation. That server has already started its
    /// election, so no vote requests are sent.
    pub(crate) fn observed(state: &mut State, now: Time) -> Candidate {
        let (granted, refused, own_vote) = (ServerSet::EMPTY, ServerSet::EMPTY, state.vote_written);
        let timer = state.election_timer(now);
        Candidate { timer, granted, refused, pre_vote: false, asked: Asked::default(), own_vote }
    }

    /// The servers that granted their vote.
    #[must_use]
    pub fn granted(&self) -> ServerSet {
        self.granted
    }

    /// The servers that refused their vote.
    #[must_use]
    pub fn refused(&self) -> ServerSet {
        self.refused
    }

    /// Whether this is a Pre-Vote (thesis 9.6).
    #[must_use]
    pub fn is_pre_vote(&self) -> bool {
        self.pre_vote
    }

    /// Counts the candidate's vote for itself, if the vote has been written to disk.
    pub(crate) fn count_own_vote(&mut self, state: &State, turn: &mut Turn<'_>) -> Option<MajorityOutcome> {
        if self.own_vote <= state.durable { self.count(state, state.id, turn) } else { None }
    }

    pub(crate) fn on_vote(
        &mut self,
        state: &State,
        from: ServerId,
        reply: RequestVoteReply,
        turn: &mut Turn<'_>,
    ) -> Option<MajorityOutcome> {
        let RequestVoteReply { vote_granted, pre_vote, asked } = reply;
        // A reply to an earlier Pre-Vote may be out of date, because the voter may have heard from a leader since then
        // (thesis 9.6).
        let is_late = asked != self.asked && !(pre_vote && state.config.late_pre_votes);
        if pre_vote != self.pre_vote || is_late {
            turn.explain(Reason::IgnoredStaleReply {
                from,
                term: state.current_term,
                because: Staleness::LateVote,
            });
            return None;
        }
        if vote_granted {
            return self.count(state, from, turn);
        }
        if self.refused.insert(from) {
            turn.explain(Reason::WasRefusedVote { from, term: self.election_term(state), pre_vote });
        }
        None
    }

    /// Candidates 2: "If votes received from majority of servers: become leader" (§5.2). A majority in a Pre-Vote
    /// starts the real election instead (thesis 9.6).
    ///
    /// Votes count only if they come from voters of the latest configuration. This also applies to the candidate's own
    /// vote: a server "does not count its own vote in elections unless it is part of its latest configuration"
    /// (thesis 4.2.2).
    fn count(&mut self, state: &State, from: ServerId, turn: &mut Turn<'_>) -> Option<MajorityOutcome> {
        let (term, membership) = (self.election_term(state), state.membership());
        if !membership.is_voter(from) || !self.granted.insert(from) {
            return None;
        }
        let voters = self.granted;
        let deciding = membership.deciding(voters);
        let (votes, needed) = (voters.intersection(deciding).len(), quorum::majority(deciding));
        let (joint, pre_vote) = (membership.is_joint(), self.pre_vote);
        turn.explain(Reason::CountedVote { from, term, votes, needed, joint, pre_vote });
        if !membership.is_quorum(voters) {
            return None;
        }
        if pre_vote {
            return Some(MajorityOutcome::WouldBeElected { by: voters });
        }
        let of = membership.all_voters().len();
        turn.explain(Reason::BecameLeader { term, voters, of, membership });
        Some(MajorityOutcome::Elected)
    }

    /// Candidates 3: "If AppendEntries RPC received from new leader: convert to follower" (§5.2).
    pub(crate) fn follow_leader(&self, state: &mut State, leader: ServerId, turn: &mut Turn<'_>) -> Follower {
        // A Pre-Vote asks about the next term, so a server in a Pre-Vote doesn't count as a candidate in the current term.
        let was_candidate = !self.pre_vote;
        turn.explain(Reason::FollowsLeader { leader, term: state.current_term, was_candidate });
        let timer = state.election_timer(turn.now);
        Follower::of(state, leader, timer, turn)
    }

    /// Candidates 4: "If election timeout elapses: start new election" (§5.2).
    pub(crate) fn on_timeout(&self) -> ElectionCause {
        ElectionCause::NoWinner { timeout: self.timer.timeout }
    }

    /// The term that the candidate wants to lead: the current term in a real election, or the next term in a Pre-Vote.
    fn election_term(&self, state: &State) -> Term {
        if self.pre_vote { state.current_term.next() } else { state.current_term }
    }
}
