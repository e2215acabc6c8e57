//! Finds out whether an entry survives in a cluster without a leader. This uses the same analysis as the *Draw your own logs*
//! feature (the `exam` crate), so that both give the same answer.

use exam::{Fate, GivenServer, Logs};
use raft::{Body, Command, LogIndex, Role, ServerSet, Term};
use sim::{Flight, Host, Packet, World};

use super::elections::could_lead;

/// What can happen in future runs to the entry with this `index` and `term`. Returns `Fate::Unknown` if the cluster is outside
/// the limits of the analysis, or doesn't meet its assumptions.
pub(super) fn fate(world: &World, index: LogIndex, term: Term) -> Fate {
    let servers = world.hosts().iter().map(|host| given(world, host)).collect::<Option<_>>();
    servers
        .filter(|_| {
            world.setup().flaws().is_empty() && !world.flights().any(|(_, flight)| can_matter(flight))
        })
        .and_then(|servers| Logs::new(servers).ok())
        .filter(|logs| logs.contradiction().is_none())
        .map_or(Fate::Unknown, |logs| logs.fate((index.0 as usize, term.0)))
}

fn given(world: &World, host: &Host) -> Option<GivenServer> {
    let (log, members, all) = (host.log(), host.membership(), ServerSet::first(world.hosts().len() as u8));
    // A candidate may have received its votes before the voters' logs grew, and so could win although its log is now behind.
    let has_votes = host.server().is_some_and(
        |server| matches!(server.role(), Role::Candidate(candidate) if !candidate.granted().without(host.id()).is_empty()),
    );
    let is_plain = log.base_index() == LogIndex::ZERO
        && (members.voters, members.all()) == (all, all)
        && log.iter().all(|entry| !matches!(entry.command, Command::Configure(_)))
        && !host.is_witness()
        && host.disk().writing() == 0
        && (!has_votes || could_lead(world, host));
    is_plain.then(|| GivenServer { log: Some(log.iter().map(|entry| entry.term.0).collect()), term: None })
}

/// Whether a message in flight could change the outcome: it can change a log, or it carries a vote that has already been granted.
fn can_matter(flight: &Flight) -> bool {
    let Packet::Raft(message) = &flight.packet else { return false };
    match &message.body {
        Body::RequestVote(_) => false,
        Body::RequestVoteReply(reply) => reply.vote_granted,
        _ => true,
    }
}
