//! What a server's card shows beyond Figure 2: the timers, the members, and the disk's pending writes.

use raft::{DiskWrite, Entries, Leader, Role, Snapshot, Timer};
use sim::ClockRate;

use super::followers;
use crate::features::prelude::*;
use crate::features::shared::card::section;
use crate::features::shared::dial::WorldSetting;
use crate::ui::CardFact;

pub(super) fn others(host: &Host, player: &Player) -> Html {
    let world = player.world();
    let section = |title, facts: Vec<CardFact>| (!facts.is_empty()).then(|| section(title, &facts));
    html! {
        <>
            { section(translatable("disk"), disk(host, world)) }
            if let Some(server) = host.server() {
                { section(translatable("memory"), memory(server)) }
                { section(translatable("timers"), timers(world, host, server)) }
            }
            if let Some((_, leader)) = host.leading() { { followers::replication(leader, host.local_time(world.now())) } }
        </>
    }
}

fn memory(server: &raft::Server) -> Vec<CardFact> {
    let state = server.state();
    let mut facts = vec![CardFact::new(translatable("members"), text::configuration(state.membership()))];
    if let Role::Leader(leader) = server.role() {
        facts.extend(
            leader.transferring_to().map(|to| CardFact::new(translatable("transfers to"), to.to_string())),
        );
    }
    facts.extend(
        state
            .config()
            .sessions
            .then(|| CardFact::new(translatable("sessions"), state.sessions().len().to_string())),
    );
    facts
}

fn disk(host: &Host, world: &World) -> Vec<CardFact> {
    let disk = host.disk();
    let mut facts = Vec::from_iter(disk.held().snapshot.as_ref().map(snapshot));
    let writes: Vec<String> = disk.under_way().map(write).collect();
    if !writes.is_empty() {
        let left = text::millis(disk.busy_until().since(world.now()));
        facts.push(CardFact::new(
            translatable("being written"),
            tr!("{}; done in {left}", writes.join(translated(", "))),
        ));
    }
    facts.extend(disk.torn().map(|torn| CardFact::new(translatable("torn"), write(torn))));
    facts
}

fn snapshot(snapshot: &Snapshot) -> CardFact {
    CardFact::new(translatable("snapshot"), tr!("up to {}", snapshot.index()))
}

/// Describes a write that has not reached the disk yet.
fn write(write: &DiskWrite) -> String {
    match write {
        DiskWrite::Vote { term, voted_for: None } => tr!("term {term}"),
        DiskWrite::Vote { voted_for: Some(server), .. } => tr!("vote {server}"),
        DiskWrite::Entries(entries) => describe_entries(entries),
        DiskWrite::Truncate(from) => tr!("delete entries from {from}"),
        DiskWrite::Snapshot(snapshot) => tr!("snapshot up to {}", snapshot.index()),
    }
}

fn describe_entries(entries: &Entries) -> String {
    match (entries.first(), entries.last()) {
        (Some(first), Some(last)) if first.index < last.index => {
            tr!("entries {}–{}", first.index, last.index)
        }
        (Some(first), _) => tr!("entry {}", first.index),
        _ => tr!("no entry"),
    }
}

/// The running timers, with the time that is left by the server's own clock.
fn timers(world: &World, host: &Host, server: &raft::Server) -> Vec<CardFact> {
    let local = host.local_time(world.now());
    if world.is_replaying() {
        return Vec::new();
    }
    let mut facts = Vec::from_iter(
        host.is_paused().then(|| CardFact::new(translatable("paused"), translated("timers stopped"))),
    );
    facts.push(match server.timer() {
        None => {
            CardFact::new(translatable("times out"), translated("never, because it isn't a voting member"))
        }
        Some((Timer::Election, at)) => {
            CardFact::new(translatable("times out in"), text::millis(at.since(local)))
        }
        Some((Timer::Heartbeat, at)) => {
            CardFact::new(translatable("next heartbeat in"), text::millis(at.since(local)))
        }
        Some((Timer::Transfer, at)) => {
            CardFact::new(translatable("transfer ends in"), text::millis(at.since(local)))
        }
    });
    match server.role() {
        Role::Leader(leader) => facts.extend(lease(leader, server.state(), local)),
        _ => facts.extend(server.state().leader_heard().map(|heard| {
            CardFact::new(translatable("heard from leader"), tr!("{} ago", text::millis(local.since(heard))))
        })),
    }
    if host.clock_rate() != ClockRate::TRUE {
        let dial = WorldSetting::Clock(host.id());
        facts.push(CardFact::new(translatable("clock"), dial.write(dial.read(world).value)));
    }
    facts
}

fn lease(leader: &Leader, state: &raft::State, local: Time) -> Option<CardFact> {
    let left = |until: Time| tr!("for {}", text::millis(until.since(local)));
    let text = leader.lease(state, local).map_or(tr!("none"), left);
    state.config().lease_reads.then(|| CardFact::new(translatable("lease"), text))
}
