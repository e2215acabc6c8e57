//! A server in words: its role, what is unusual about it, and its description for screen readers.

use player::servers::{is_cut_off, membership_for};
use raft::{Role, Term};
use sim::{ClockRate, Status};

use super::plain;
use crate::features::prelude::*;
use crate::features::shared::timer_arc::lease;
use crate::features::stage::inputs::StageInputs;

/// The status that is shown for a server. This is usually its Raft role, but can be a special condition, such as being paused or having an
/// empty disk after a crash.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Standing {
    Usual(Status),
    DiskEmpty,
    TornWrite,
    Paused,
    PreCandidate,
    Leaving,
    NoMember,
    Learner,
    Witness,
}

impl Standing {
    pub(super) fn of(host: &Host, world: &World) -> Standing {
        if host.is_paused() {
            return Standing::Paused;
        }
        let (held, membership) = (host.disk().held(), membership_for(host, world));
        let is_blank = held.current_term == Term::ZERO && held.entries.is_empty() && held.snapshot.is_none();
        match host.status() {
            Status::Crashed if is_blank => Standing::DiskEmpty,
            Status::Crashed if host.disk().torn().is_some() => Standing::TornWrite,
            Status::Candidate if is_pre_candidate(host) => Standing::PreCandidate,
            Status::Follower if is_leaving(host.id(), world) || has_own_open_removal(host, world) => {
                Standing::Leaving
            }
            Status::Follower if !membership.all().contains(host.id()) => Standing::NoMember,
            Status::Follower if !membership.is_voter(host.id()) => Standing::Learner,
            Status::Follower if host.is_witness() => Standing::Witness,
            status => Standing::Usual(status),
        }
    }

    pub(super) fn words(self) -> String {
        let english = translatable(match self {
            Standing::Usual(status) => status.name(),
            Standing::DiskEmpty => "disk empty",
            Standing::TornWrite => "torn write",
            Standing::Paused => "paused",
            Standing::PreCandidate => "pre-candidate",
            Standing::Leaving => "leaving",
            Standing::NoMember => "not a member",
            Standing::Learner => "learner",
            Standing::Witness => "witness",
        });
        translated(english).to_owned()
    }

    fn is_about_disk(self) -> bool {
        matches!(self, Standing::DiskEmpty | Standing::TornWrite)
    }
}

/// Whether the leader has appended the entry that removes a server, but hasn't committed it yet.
fn is_leaving(id: ServerId, world: &World) -> bool {
    world.leader().and_then(|leader| world.host(leader)?.leading()).is_some_and(|(leader, _)| {
        leader.log().term_at(leader.log().membership_index()) == Some(leader.current_term())
            && leader.log().membership_at(leader.commit_index()).all().contains(id)
            && !leader.membership().all().contains(id)
    })
}

/// Whether there is no leader, and a server's own log has an uncommitted entry that removes this server.
fn has_own_open_removal(host: &Host, world: &World) -> bool {
    host.server().map(|server| server.state().log()).is_some_and(|log| {
        world.leader().is_none()
            && log.membership_at(world.highest_commit()).all().contains(host.id())
            && !log.membership().all().contains(host.id())
    })
}

/// The remarks about a server besides its role: its region, the state of its disk after a crash, its unusual settings, and its lease.
pub(super) fn remarks(host: &Host, inputs: StageInputs<'_>) -> Vec<String> {
    let world = inputs.run.world();
    let standing = Standing::of(host, world);
    let mut remarks = Vec::from_iter(inputs.symbols.sites.get(usize::from(host.id().number()) - 1).cloned());
    if standing.is_about_disk() {
        remarks.push(standing.words());
    }
    remarks.extend(notes(host, inputs));
    remarks.extend(lease(world, host).map(|_| tr!("lease")));
    remarks
}

fn role(host: &Host) -> Option<&Role> {
    host.server().map(raft::Server::role)
}

fn is_pre_candidate(host: &Host) -> bool {
    matches!(role(host), Some(Role::Candidate(candidate)) if candidate.is_pre_vote())
}

/// A few words for each unusual setting or condition of a server.
fn notes(host: &Host, inputs: StageInputs<'_>) -> Vec<String> {
    let world = inputs.run.world();
    let (id, membership, mut notes) = (host.id(), membership_for(host, world), Vec::new());
    match (membership.outgoing.contains(id), membership.voters.contains(id)) {
        // In a scenario that defines its own names (such as Ana for a client), the configuration entry in the log is also labeled
        // with the words *old* and *new*. Omit the server's note in such a scenario, because the same words would suggest that this server
        // has that entry.
        _ if inputs.player.names().are_given() => {}
        // A lesson outlines both lists, and the rows of a phone have no room to repeat that.
        _ if inputs.room.rows.is_some() => {}
        (true, true) => notes.push(tr!("old + new")),
        (true, false) => notes.push(tr!("old")),
        (false, true) if membership.is_joint() => notes.push(tr!("new")),
        (false, _) => {}
    }
    // Only a candidate needs the note *not a member*. A follower already shows these words in place of its role.
    if host.status() == Status::Candidate && !membership.all().contains(id) {
        notes.push(Standing::NoMember.words());
    }
    let is_apart = |other: &Host| other.server().is_some() && world.are_in_two_clusters(id, other.id());
    if Some(0) < host.cluster() && world.hosts().iter().any(is_apart) {
        notes.push(tr!("new cluster"));
    }
    if host.clock_rate() != ClockRate::TRUE {
        notes.push(tr!("clock ×{}", text::decimal(host.clock_rate().get().into())));
    }
    let lag = world.now().since(host.local_time(world.now()));
    if host.clock_rate() == ClockRate::TRUE && lag.as_millis() > 0 && inputs.player.has_scenario() {
        notes.push(tr!("clock −{}", text::millis(lag)));
    }
    if let Some(latency) =
        host.disk_latency().filter(|own| inputs.player.is_free() || own.max > world.setup().disk_latency.max)
    {
        notes.push(tr!("disk {}", text::millis(latency.max)));
    }
    notes.extend(world.setup().of(id).apply_time.map(|time| tr!("applies in {}", text::millis(time))));
    notes.extend(host.is_preferred().then(|| tr!("preferred")));
    notes.extend(host.disk().corrupt().map(|index| match host.disk().has_corrupt_snapshot() {
        true => tr!("snapshot corrupt"),
        false => tr!("entry {index} corrupt"),
    }));
    notes
}

/// A description of the server for screen readers.
pub(super) fn label(host: &Host, standing: Standing, inputs: StageInputs<'_>) -> String {
    if inputs.is_plain() {
        return plain::label(host, inputs);
    }
    let world = inputs.run.world();
    let id = host.id();
    let numbers = inputs.marked.highlight.numbers_of(id);
    let (mut parts, status) = (vec![id.to_string()], host.status());
    let name = || translated(status.name()).to_owned();
    parts.extend(standing.is_about_disk().then(name));
    parts.push(standing.words());
    parts.extend(host.is_paused().then(name));
    parts.push(tr!("term {}", host.term()));
    if let Some(Role::Candidate(candidate)) = role(host)
        && inputs.symbols.has_counts
    {
        parts.push(votes(supporters(id, candidate).len(), candidate.is_pre_vote()));
    }
    parts.extend(lease(world, host).map(|_| tr!("has a lease")));
    parts.extend((is_cut_off(world, id) && inputs.viewpoint.alone.is_none()).then(|| tr!("cut off")));
    parts.extend((!numbers.is_empty()).then(|| tr!("evidence {numbers}")));
    parts.extend(notes(host, inputs));
    parts.push(tr!("log {}", text::entries(host.log().last_index().0)));
    let unsynced =
        host.log().last_index().0.saturating_sub(inputs.player.last_on_disk(host, inputs.has_tools()));
    parts.extend((unsynced != 0).then(|| tr!("{unsynced} not on disk yet")));
    if let Some(server) = host.server()
        && !inputs.player.hides_commits()
        && inputs.player.has_taught_entries()
    {
        parts.push(tr!("committed {}", server.state().commit_index()));
    }
    parts.join(translated(", "))
}

/// The servers that have voted for a candidate. The candidate's own vote is included from the start, even before it is written to disk.
pub(crate) fn supporters(id: ServerId, candidate: &raft::Candidate) -> ServerSet {
    candidate.granted().union(ServerSet::from_iter([id]))
}

/// A number of votes, in words.
pub(crate) fn votes(count: u32, is_pre_vote: bool) -> String {
    match (is_pre_vote, count) {
        (true, 1) => tr!("1 pre-vote"),
        (true, votes) => tr!("{votes} pre-votes"),
        (false, 1) => tr!("1 vote"),
        (false, votes) => tr!("{votes} votes"),
    }
}
