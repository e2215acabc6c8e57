//! Determines whether an unfinished election, request or other episode can finish with the present links and logs, and what would unblock
//! it. The result is called the episode's outlook.
//!
//! The outlook is computed on demand, because it depends on the current state of the cluster. It never guarantees success: a blocked
//! episode can't finish without an intervention, but an episode that isn't blocked may still take a long time.

use experiment::{Fate, Receipt};
use raft::{Body, Flaw, LogIndex, Message, Role, ServerId, ServerSet, Term};
use sim::{Host, Packet, World};

use super::leadership::{heard_leader, is_challenger};
use crate::explain::situation::has_forgotten;
use crate::servers::{all_servers, available, has_quorum, is_any_cut, is_unresponsive, listeners};
use crate::traffic::will_arrive;

/// What, if anything, keeps an unfinished election, request or other episode from finishing.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Outlook {
    /// In an election without a leader, the servers whose links and logs allow them to win.
    pub able: ServerSet,
    /// The servers that face an obstacle, each with its obstacle.
    pub hindrances: Vec<Hindrance>,
    /// What has to happen before the episode can finish; `None` if the episode isn't blocked.
    pub remedy: Option<Remedy>,
}

/// A server and the obstacle that it faces.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Hindrance {
    /// The server that can't make progress.
    pub server: ServerId,
    /// Why the server can't make progress.
    pub obstacle: Obstacle,
}

/// What keeps a server from winning an election, answering a request, or repairing a log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "each variant explains its fields")]
pub enum Obstacle {
    /// The server can exchange messages with only `reached` of the `voters`, counting itself.
    TooFew { reached: u32, voters: u32 },
    /// Too many voters have a newer log (§5.4.1).
    LogBehind { log: StaleLog },
    /// The voters still hear their leader, so they ignore this server's vote requests (thesis 9.6).
    Ignored,
    /// The leader's messages reach a majority, but too few replies can come back.
    NoReplies,
    /// The server is paused.
    Paused,
    /// The leader has the write's entry, but may not commit it by counting replicas, because the entry is from an earlier term (§5.4.2).
    EarlierTerm,
    /// The write's entry is only in the logs of other servers, not in the leader's log. The leader has no entry from its own term yet, so
    /// nothing overwrites the write's entry on those servers.
    LacksEntry,
    /// The leader can't answer a read until it has committed an entry of its own term (§8).
    NoCommitInTerm,
    /// The server still has an entry that can never be committed, and can't hear the leader that would overwrite the entry.
    KeepsDoomedEntry,
    /// The follower has lost entries that it had already acknowledged. The current leader's matchIndex never decreases (Figure 2), so that
    /// leader only resends them as part of a snapshot.
    LostEntries,
}

/// Why a voter would reject a candidate's log as less up-to-date than its own (§5.4.1).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "each variant explains its fields")]
pub enum StaleLog {
    /// The candidate's log is empty, and the voter's log isn't.
    Empty { voter: ServerId },
    /// The candidate's last term (`own`) is older than the voter's (`theirs`), so the lengths of the logs don't matter.
    OlderTerm { voter: ServerId, own: Term, theirs: Term },
    /// Both logs end in `term`, and the candidate's log is shorter.
    Shorter { voter: ServerId, term: Term },
    /// The candidate's log is shorter, and a flaw (a deliberate bug) makes the voter compare only the lengths.
    ShorterWithFlaw { voter: ServerId },
}

impl StaleLog {
    fn of(candidate: &Host, voter: &Host) -> StaleLog {
        let own = candidate.log().last_term();
        let theirs = voter.log().last_term();
        let compares_length = has_flaw(voter, Flaw::CompareLogByIndexOnly);
        let voter = voter.id();
        if candidate.log().last_index() == LogIndex::ZERO {
            StaleLog::Empty { voter }
        } else if own == theirs {
            StaleLog::Shorter { voter, term: own }
        } else if compares_length {
            StaleLog::ShorterWithFlaw { voter }
        } else {
            StaleLog::OlderTerm { voter, own, theirs }
        }
    }
}

fn has_flaw(host: &Host, flaw: Flaw) -> bool {
    host.server().is_some_and(|server| server.state().config().flaws.has(flaw))
}

/// What would unblock an episode.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Remedy {
    /// Healing a link.
    Heal,
    /// Restarting or resuming a server.
    Restart,
    /// Either healing a link or restarting a server might be enough.
    HealOrRestart,
    /// Sending a new write.
    Write,
    /// Electing a new leader.
    NewLeader,
    /// Releasing a message that is being held.
    Release,
}

impl Outlook {
    /// Whether the episode can't finish without an intervention, which `remedy` names.
    pub fn is_blocked(&self) -> bool {
        self.remedy.is_some()
    }

    fn blocked(server: ServerId, obstacle: Obstacle, remedy: Remedy) -> Outlook {
        Outlook {
            able: ServerSet::EMPTY,
            hindrances: vec![Hindrance { server, obstacle }],
            remedy: Some(remedy),
        }
    }

    fn waiting_for(remedy: Remedy) -> Outlook {
        Outlook { remedy: Some(remedy), ..Outlook::default() }
    }
}

/// Why `leader` can't bring the log of `follower` up to date. `None` if nothing blocks the repair.
pub(super) fn of_repair(follower: ServerId, leader: ServerId, world: &World) -> Option<Outlook> {
    has_forgotten(world.host(follower)?, world.host(leader)?)
        .then(|| Outlook::blocked(follower, Obstacle::LostEntries, Remedy::NewLeader))
}

/// Why `leader` can't commit the membership change that it has appended at `index`. `None` if nothing blocks the change.
pub(super) fn of_membership_change(leader: ServerId, index: LogIndex, world: &World) -> Option<Outlook> {
    let leader = world.host(leader).filter(|host| host.leading().is_some())?;
    without_majority(leader, Some(index), world)
}

/// Why a message in flight can't arrive: it is held, or it is waiting at a paused server. `None` if neither is the case.
pub(super) fn of_message(id: sim::MessageId, world: &World) -> Option<Outlook> {
    let flight = world.flight(id)?;
    match flight.packet.to() {
        _ if flight.held.is_some() => Some(Outlook::waiting_for(Remedy::Release)),
        sim::Endpoint::Server(to) if flight.waits => {
            Some(Outlook::blocked(to, Obstacle::Paused, Remedy::Restart))
        }
        _ => None,
    }
}

/// What would let more servers talk to each other.
fn reconnection(world: &World) -> Remedy {
    let all = all_servers(world);
    match (is_any_cut(world) && has_quorum(world, all), available(world, all) != all) {
        (true, true) => Remedy::HealOrRestart,
        (true, false) => Remedy::Heal,
        (false, _) => Remedy::Restart,
    }
}

/// The servers that can exchange messages with `server`, including itself. Servers of another cluster are excluded, because they reject its
/// messages.
fn partners(server: ServerId, world: &World) -> ServerSet {
    world.peers(server).difference(world.servers_where(&|host| world.are_in_two_clusters(server, host.id())))
}

/// The messages that a server is going to receive. This includes messages in flight, and messages that their sender will send as soon as
/// its disk write finishes.
fn coming_to(server: ServerId, world: &World) -> impl Iterator<Item = &Message> {
    let flying =
        world.flights().filter(|(_, flight)| will_arrive(flight, world)).filter_map(|(_, flight)| {
            match &flight.packet {
                Packet::Raft(message) => Some(message),
                _ => None,
            }
        });
    let unsent = world
        .hosts()
        .iter()
        .flat_map(Host::unsent)
        .filter(move |message| !world.link(message.from, server).cut);
    flying.chain(unsent).filter(move |message| message.to == server)
}

fn too_few(host: &Host, world: &World) -> Obstacle {
    let members = host.membership();
    let voters = members.voters.union(members.outgoing);
    Obstacle::TooFew { reached: partners(host.id(), world).intersection(voters).len(), voters: voters.len() }
}

// ── Elections ──

/// The servers that can exchange messages with a candidate and wouldn't reject its log as out of date (§5.4.1).
pub(super) fn willing_voters(candidate: &Host, world: &World) -> ServerSet {
    let accepts_log = |voter: &Host| {
        if has_flaw(voter, Flaw::SkipElectionRestriction) {
            true
        } else if has_flaw(voter, Flaw::CompareLogByIndexOnly) {
            voter.log().last_index() <= candidate.log().last_index()
        } else {
            voter.log().end() <= candidate.log().end()
        }
    };
    partners(candidate.id(), world).intersection(world.servers_where(&accepts_log))
}

/// Whether `voter` is still free to vote for `candidate` in `term`: it hasn't moved to a later term or voted for another server (§5.2).
pub(super) fn may_vote_for(voter: &Host, candidate: ServerId, term: Term) -> bool {
    voter.term() < term || voter.term() == term && voter.vote().is_none_or(|vote| vote == candidate)
}

/// What would keep a server from winning an election in a new term, regardless of when the election timers fire.
pub(super) fn of_candidate(candidate: &Host, world: &World) -> Option<Obstacle> {
    if !candidate.membership().is_quorum(partners(candidate.id(), world)) {
        return Some(too_few(candidate, world));
    }
    let willing = willing_voters(candidate, world);
    if candidate.membership().is_quorum(willing) {
        return None;
    }
    let unwilling = partners(candidate.id(), world).difference(willing);
    let voter = unwilling.iter().filter_map(|id| world.host(id)).min_by_key(|voter| voter.log().end())?;
    Some(Obstacle::LogBehind { log: StaleLog::of(candidate, voter) })
}

/// Whether a candidate can still win its current term, counting the votes that it has, the votes in flight, and the votes that it can still
/// get.
fn has_votes_coming(host: &Host, world: &World) -> bool {
    let Some(Role::Candidate(candidate)) = host.server().map(raft::Server::role) else { return false };
    let may_vote = world.servers_where(&|voter| may_vote_for(voter, host.id(), host.term()));
    let mut votes = candidate.granted().union(willing_voters(host, world).intersection(may_vote));
    for message in coming_to(host.id(), world).filter(|message| message.term == host.term()) {
        if matches!(message.body, Body::RequestVoteReply(reply) if reply.vote_granted) {
            votes.insert(message.from);
        }
    }
    !candidate.is_pre_vote() && host.membership().is_quorum(votes)
}

/// Whether a server can start an election. A removed server still can, until its removal is committed (thesis 4.2.2).
fn may_stand(host: &Host) -> bool {
    let has_timer = host.server().is_some_and(|server| server.deadline().is_some());
    has_timer && !host.is_paused() && !host.is_witness()
}

pub(super) fn of_election(world: &World) -> Outlook {
    if let Some(leader) = heard_leader(world) {
        return beside_leader(leader, world);
    }
    let mut outlook = Outlook::default();
    for host in world.hosts().iter().filter(|host| may_stand(host)) {
        match of_candidate(host, world).filter(|_| !has_votes_coming(host, world)) {
            Some(obstacle) => outlook.hindrances.push(Hindrance { server: host.id(), obstacle }),
            None => _ = outlook.able.insert(host.id()),
        }
    }
    outlook.remedy = outlook.able.is_empty().then(|| reconnection(world));
    outlook
}

/// The `Outlook` of an election that takes place while a majority can still hear `leader`. Such an election is blocked if its candidates
/// can't hear the leader, and also can't make the leader step down.
fn beside_leader(leader: &Host, world: &World) -> Outlook {
    let followers = listeners(world, leader.id());
    let config = world.setup().config;
    let are_loyal = config.pre_vote || config.leader_stickiness || config.sticky_until_timeout;
    let reaches_followers = |host: &Host| !listeners(world, host.id()).intersection(followers).is_empty();
    // A follower that can't hear the leader will time out, so it counts as a future challenger.
    let mut outsiders = world.hosts().iter().filter(|host| may_stand(host) && !followers.contains(host.id()));
    let challengers = world.hosts().iter().filter(|host| is_challenger(host, leader));
    let needs_no_follower =
        |host: &Host| host.membership().is_quorum(willing_voters(host, world).difference(followers));
    let may_end = challengers.clone().any(|host| followers.contains(host.id()) || needs_no_follower(host))
        || !are_loyal && outsiders.any(reaches_followers)
        || may_give_up(leader, world);
    let hindrance = |host: &Host| {
        let obstacle = of_candidate(host, world).or((are_loyal && !may_end).then_some(Obstacle::Ignored))?;
        Some(Hindrance { server: host.id(), obstacle })
    };
    Outlook {
        able: ServerSet::EMPTY,
        hindrances: challengers.filter_map(hindrance).collect(),
        remedy: (!may_end).then(|| reconnection(world)),
    }
}

/// Whether check-quorum may make this leader step down. That happens if, by its own clock, the leader hasn't heard from a majority for an
/// election timeout (thesis 6.2).
fn may_give_up(host: &Host, world: &World) -> bool {
    let Some((state, leader)) = host.leading() else { return false };
    let now = host.local_time(world.now());
    let silent = leader
        .followers()
        .filter(|(_, progress)| now.since(progress.heard) >= state.config().election_timeout_min);
    let heard = partners(host.id(), world).difference(silent.map(|(follower, _)| follower).collect());
    state.config().check_quorum && !host.membership().is_quorum(heard)
}

// ── Requests ──

/// Returns a blocked `Outlook` if the leader is paused or can't get a majority to acknowledge the entry at `index`, and otherwise `None`.
/// For a read, which has no entry, `index` is `None`.
fn without_majority(leader: &Host, index: Option<LogIndex>, world: &World) -> Option<Outlook> {
    let id = leader.id();
    let mut confirmers = partners(id, world);
    for (follower, progress) in leader.leading().into_iter().flat_map(|(_, leader)| leader.followers()) {
        if index.is_some_and(|index| index <= progress.match_index) {
            confirmers.insert(follower);
        }
    }
    for reply in coming_to(id, world).filter(|message| matches!(message.body, Body::AppendEntriesReply(_))) {
        confirmers.insert(reply.from);
    }
    if leader.is_paused() {
        Some(Outlook::blocked(id, Obstacle::Paused, Remedy::Restart))
    } else if leader.membership().is_quorum(confirmers) {
        None
    } else if leader.membership().is_quorum(listeners(world, id)) {
        Some(Outlook::blocked(id, Obstacle::NoReplies, Remedy::Heal))
    } else {
        Some(Outlook::blocked(id, too_few(leader, world), reconnection(world)))
    }
}

/// Why a request can't finish, or `None` if nothing blocks it. `committed` is the term and the index of the latest committed entry.
pub(super) fn of_request(receipt: &Receipt, committed: (Term, LogIndex), world: &World) -> Option<Outlook> {
    let outlook = match receipt.fate {
        Fate::Waiting => of_waiting(receipt, world),
        _ => of_unanswered(receipt, committed, world),
    };
    // Don't suggest sending a new write while any client message is in flight. The message may be such a write, or an answer that redirects
    // such a write to the leader.
    let is_client_busy =
        || world.flights().any(|(_, flight)| flight.packet.client().is_some() && will_arrive(flight, world));
    outlook.filter(|outlook| outlook.remedy != Some(Remedy::Write) || !is_client_busy())
}

fn of_waiting(receipt: &Receipt, world: &World) -> Option<Outlook> {
    let host = world.host(receipt.server)?;
    let is_coming =
        |flight: &sim::Flight| flight.packet.client() == Some(receipt.client) && will_arrive(flight, world);
    let flaws = world.setup().flaws();
    let is_read = receipt.operation.is_read();
    let skips_majority = flaws.has(if is_read { Flaw::ReadWithoutQuorum } else { Flaw::CommitWithoutQuorum });
    let is_retried = !sim::Client::is_one_shot(receipt.client)
        && heard_leader(world).is_some_and(|leader| leader.id() != host.id());
    if world.flights().any(|(_, flight)| is_coming(flight))
        || skips_majority && !host.is_paused()
        || is_retried
    {
        return None;
    }
    if world
        .flights()
        .any(|(_, flight)| flight.packet.client() == Some(receipt.client) && flight.held.is_some())
    {
        return Some(Outlook::waiting_for(Remedy::Release));
    }
    if host.is_paused() {
        return Some(Outlook::blocked(host.id(), Obstacle::Paused, Remedy::Restart));
    }
    host.leading()?;
    let needs_commit =
        is_read && host.log().last_term() < host.term() && !flaws.has(Flaw::ReadBeforeOwnCommit);
    without_majority(host, receipt.entries.last().map(|entry| entry.index), world)
        .or(needs_commit.then(|| Outlook::blocked(host.id(), Obstacle::NoCommitInTerm, Remedy::Write)))
}

/// For a write whose client will never get an answer, returns what keeps the write from finishing, if anything. Such a write only counts as
/// finished once its entry is committed, or once no log has the entry any more.
fn of_unanswered(receipt: &Receipt, committed: (Term, LogIndex), world: &World) -> Option<Outlook> {
    let Some(leader) = heard_leader(world) else { return Some(Outlook::waiting_for(Remedy::NewLeader)) };
    let holders = world.servers_where(&|host| receipt.entries.iter().any(|entry| entry.is_in(host)));
    if receipt.entries.iter().all(|entry| entry.is_superseded(committed)) {
        let is_out_of_reach = |id: &ServerId| is_unresponsive(world, *id) || world.link(leader.id(), *id).cut;
        let holder = holders.iter().find(is_out_of_reach)?;
        let remedy = if is_unresponsive(world, holder) { Remedy::Restart } else { Remedy::Heal };
        Some(Outlook::blocked(holder, Obstacle::KeepsDoomedEntry, remedy))
    } else if leader.log().last_term() == leader.term() {
        // The leader already has an entry from its own term. Committing that entry will decide what becomes of the write.
        without_majority(leader, Some(leader.log().last_index()), world)
    } else if holders.contains(leader.id()) {
        Some(Outlook::blocked(leader.id(), Obstacle::EarlierTerm, Remedy::Write))
    } else {
        Some(Outlook::blocked(leader.id(), Obstacle::LacksEntry, Remedy::Write))
    }
}
