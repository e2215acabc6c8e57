//! A state of the model: the hosts and the network between them.

use raft::{Body, Flaw, Message, Role, ServerId, Term};

use crate::bounds::Bounds;
use crate::host::HostState;
use crate::interner::{HostNumber, MessageNumber, Move, MoveEffect, StateInterner};
use crate::laws::{Law, LawHistory, monotonicity};

/// A state of the cluster.
///
/// The network is the set of all messages sent so far. Any of them may arrive at any time and in any order:
/// never (it is lost), once, or repeatedly (it is duplicated).
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct ClusterState {
    pub(crate) hosts: Vec<HostNumber>,
    sent: Vec<MessageNumber>,
    spent: Spent,
    pub(crate) history: LawHistory,
}

/// How much of each bound is used up.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default)]
struct Spent {
    campaigns: u8,
    commands: u8,
    beats: u8,
    crashes: u8,
}

const MAX_SERVERS: usize = sim::Setup::MAX_SERVERS as usize;

impl ClusterState {
    pub(crate) fn new(
        hosts: Vec<HostNumber>,
        mut sent: Vec<MessageNumber>,
        history: LawHistory,
    ) -> ClusterState {
        sent.sort_unstable();
        sent.dedup();
        ClusterState { hosts, sent, spent: Spent::default(), history }
    }

    /// All moves that are possible now, with the server concerned.
    pub(crate) fn moves(&self, interner: &StateInterner, bounds: &Bounds) -> Vec<(usize, Move)> {
        let mut moves = Vec::new();
        for (server, host) in self.hosts.iter().map(|number| interner.host(*number)).enumerate() {
            let mut may = |action, allowed| {
                if allowed {
                    moves.push((server, action));
                }
            };
            if host.is_down {
                may(Move::Start, true);
                continue;
            }
            let leads = host.server.is_leader();
            let next = bounds.campaigners.get(usize::from(self.spent.campaigns));
            let its_turn = next.is_none_or(|number| usize::from(*number) == server + 1);
            let term_left = self.spent.campaigns < bounds.campaigns && host.term() < Term(bounds.terms);
            may(Move::Campaign, !leads && its_turn && term_left);
            may(Move::Propose(self.spent.commands + 1), leads && self.spent.commands < bounds.commands);
            may(Move::Heartbeat, leads && self.spent.beats < bounds.beats);
            may(Move::Sync, host.is_writing());
            may(Move::Restart, self.spent.crashes < bounds.crashes);
        }
        let arrivals = self.sent.iter().map(|message| (position(interner.message(*message).to), *message));
        let is_up = |server: &usize| !interner.host(self.hosts[*server]).is_down;
        moves.extend(
            arrivals
                .filter(|(server, _)| is_up(server))
                .map(|(server, message)| (server, Move::Receive(message))),
        );
        moves
    }

    /// Whether a move changes nothing.
    pub(crate) fn is_idle(&self, server: usize, action: Move, effect: &MoveEffect) -> bool {
        let may_be = matches!(action, Move::Receive(_) | Move::Restart);
        let is_old = |message| self.sent.binary_search(message).is_ok();
        may_be && effect.host == self.hosts[server] && effect.sent.iter().all(is_old)
    }

    /// Writes the state after a move into `next`. Its allocations are reused, because most moves lead to known states.
    pub(crate) fn after(
        &self,
        interner: &StateInterner,
        bounds: &Bounds,
        (server, action): (usize, Move),
        effect: &MoveEffect,
        next: &mut ClusterState,
    ) {
        let ClusterState { hosts, sent, spent, history } = self;
        next.hosts.clone_from(hosts);
        next.sent.clone_from(sent);
        next.history.copy(history);
        next.spent = *spent;
        next.hosts[server] = effect.host;
        match action {
            Move::Campaign => next.spent.campaigns += 1,
            Move::Propose(_) => next.spent.commands += 1,
            Move::Heartbeat => next.spent.beats += 1,
            Move::Restart => next.spent.crashes += 1,
            Move::Receive(_) | Move::Sync | Move::Start => {}
        }
        for message in &effect.sent {
            if let Err(position) = next.sent.binary_search(message) {
                next.sent.insert(position, *message);
            }
        }
        if !bounds.keep_dead {
            let ClusterState { hosts, sent, .. } = next;
            let host = |server| interner.host(hosts[position(server)]);
            sent.retain(|message| {
                let message = interner.message(*message);
                // Nothing has changed for the others.
                let is_concerned = [message.from, message.to].map(position).contains(&server);
                !is_concerned || !is_dead(message, [host(message.from), host(message.to)], interner, bounds)
            });
        }
    }

    /// Checks all properties after `action` at `server`.
    pub(crate) fn judge(
        &mut self,
        interner: &StateInterner,
        before: &ClusterState,
        (server, action): (usize, Move),
        effect: &MoveEffect,
    ) -> Result<(), Law> {
        let mut hosts = [interner.host(self.hosts[0]); MAX_SERVERS];
        for (host, number) in hosts.iter_mut().zip(&self.hosts) {
            *host = interner.host(*number);
        }
        let hosts = &hosts[..self.hosts.len()];
        self.history.judge(&interner.committed_prefix, hosts, server, &effect.applied)?;
        // Flaws may undo durable state. The question is whether that violates one of the paper's properties.
        if interner.flaws.is_empty() {
            monotonicity(interner.host(before.hosts[server]), hosts[server], action)?;
        }
        Ok(())
    }
}

/// Whether a message can no longer have an effect. Dropping such messages merges states that are otherwise
/// equal. Only durable state counts, because a crash may undo the rest.
fn is_dead(
    message: &Message,
    [from, to]: [&HostState; 2],
    interner: &StateInterner,
    bounds: &Bounds,
) -> bool {
    if bounds.cut && ServerId::new(3) != message.from && ServerId::new(3) != message.to {
        return true;
    }
    if interner.flaws.has(Flaw::TrustStaleAcknowledgement) {
        return false;
    }
    let (term, durable) = (message.term, to.held.current_term);
    if term < durable {
        // A stale reply is ignored. The reply to a stale request teaches its sender the current term, unless
        // both servers have already reached the last term of the search.
        let last = Term(bounds.terms);
        let is_request = matches!(message.body, Body::RequestVote(_) | Body::AppendEntries(_));
        return !is_request || durable == last && from.held.current_term == last;
    }
    if durable < term || to.term() != term {
        return false;
    }
    match &message.body {
        // The server has voted in this term and sent its reply. If the search began later, the reply may be lost.
        Body::RequestVote(_) => {
            to.held.voted_for.is_some_and(|voted_for| interner.is_fresh || voted_for != message.from)
        }
        // Refusals have no effect, and no server starts two elections in one term.
        Body::RequestVoteReply(reply) => {
            !(reply.vote_granted && matches!(to.server.role(), Role::Candidate(_)))
        }
        Body::AppendEntriesReply(_) => !to.server.is_leader(),
        _ => false,
    }
}

fn position(server: ServerId) -> usize {
    usize::from(server.number()) - 1
}
