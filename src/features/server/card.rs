//! The card of a server: its state, its timers, and the actions on it.

use player::Commits;
use player::servers::is_cut_off;
use raft::{Candidate, DiskWrite, Entries, Leader, LogIndex, Role, Snapshot, Timer};
use sim::ClockRate;

use super::{State, actions, followers};
use crate::features::look;
use crate::features::prelude::*;
use crate::features::shared::card::{card, section};
use crate::features::shared::dial::WorldSetting;
use crate::ui::CardFact;

/// The card of a server. Without the tools it is a menu, which has only the actions.
pub(crate) fn server_card(cx: &FeatureContext<State>, host: &Host, on: &Callback<Command>) -> Html {
    let (world, id) = (cx.player.world(), host.id());
    // What the latest step has changed is highlighted.
    let marked = |title, facts: fn(&Host, &World) -> Vec<CardFact>| {
        let (mut now, before) =
            (facts(host, world), cx.player.changed.before(id).map(|then| facts(then, world)));
        for fact in &mut now {
            fact.changed = before.as_ref().is_some_and(|before| !before.contains(fact));
        }
        section(title, &now)
    };
    let detail = cx.screen.detail(cx.player);
    let details = match host.server() {
        _ if detail != Detail::Tools => None,
        // The log of a learner's server has nothing else.
        Some(server) if cx.player.has_guests() => Some(section(
            "memory",
            &[
                CardFact::new("votedFor", text::server(host.vote())),
                CardFact::new("commitIndex", Commits::of(&cx.player.run).known_to(server).to_string()),
            ],
        )),
        None if cx.player.has_guests() => Some(marked("memory", memory)),
        Some(server) => Some(html! {
            <>
                if let Role::Leader(leader) = server.role() {
                    { followers::table(leader, host.local_time(world.now())) }
                }
                { marked("memory", memory) }{ marked("disk", disk) }
                { section("timers", &timers(world, host, server)) }
            </>
        }),
        None => Some(html! { <>{ marked("disk", disk) }{ marked("memory", memory) }</> }),
    };
    let conditions = [
        (host.is_paused(), " · paused"),
        (is_cut_off(world, id), " · cut off"),
        (host.is_disk_full(), " · disk full"),
        (
            host.disk().corrupt().is_some(),
            if host.disk().has_corrupt_snapshot() { " · corrupt snapshot" } else { " · corrupt entry" },
        ),
        (host.is_witness(), " · witness"),
        (host.is_preferred(), " · preferred"),
    ];
    let mut what = host.status().name().to_owned();
    what.extend((detail != Detail::Values).then(|| format!(" · term {}", host.term())));
    what.extend(conditions.into_iter().filter_map(|(holds, words)| holds.then_some(words)));
    let close = button(look::Command::Close, None, on);
    card(
        &id.to_string(),
        &what,
        host.term(),
        actions::common(&cx.view, host, on),
        actions::more(cx, host, on),
        details,
        close,
    )
}

// ── State ──

fn memory(host: &Host, _: &World) -> Vec<CardFact> {
    let Some(server) = host.server() else {
        return vec![CardFact::new("everything", "lost")];
    };
    let state = server.state();
    let mut facts = vec![
        CardFact::new("voted for", text::server(host.vote())),
        CardFact::new("last entry", last_entry(host.log().last_index(), host.log().last_term().0)),
        CardFact::new("commit · applied", format!("{} · {}", state.commit_index(), state.last_applied())),
    ];
    facts.extend(host.snapshot().map(snapshot));
    match server.role() {
        Role::Follower(_) => facts.push(CardFact::new("leader", text::server(server.leader()))),
        Role::Candidate(candidate) => {
            let name = if candidate.is_pre_vote() { "pre-votes" } else { "votes" };
            facts.push(CardFact::new(name, votes(state, candidate)));
        }
        Role::Leader(leader) => {
            facts.extend(leader.transferring_to().map(|to| CardFact::new("transfers to", to.to_string())));
        }
    }
    facts.push(CardFact::new("members", text::configuration(state.membership())));
    if state.config().sessions {
        facts.push(CardFact::new("sessions", state.sessions().len().to_string()));
    }
    facts
}

fn disk(host: &Host, world: &World) -> Vec<CardFact> {
    let (disk, held) = (host.disk(), host.disk().held());
    let base = held.snapshot.as_ref().map(|snapshot| &snapshot.meta);
    let last = held.entries.last().map(|entry| (entry.index, entry.term));
    let covered = base.map(|meta| (meta.last_included_index, meta.last_included_term));
    let (index, term) = last.or(covered).unwrap_or_default();
    let mut facts = vec![
        CardFact::new("term · vote", format!("{} · {}", held.current_term, text::server(held.voted_for))),
        CardFact::new("last entry", last_entry(index, term.0)),
    ];
    facts.extend(held.snapshot.as_ref().map(snapshot));
    let writes: Vec<String> = disk.under_way().map(write).collect();
    if !writes.is_empty() {
        let left = text::millis(disk.busy_until().since(world.now()));
        facts.push(CardFact::new("being written", format!("{}; done in {left}", writes.join(", "))));
    }
    facts.extend(disk.torn().map(|torn| CardFact::new("torn", write(torn))));
    facts
}

fn last_entry(index: LogIndex, term: u64) -> String {
    if index == LogIndex::ZERO { "none".to_owned() } else { format!("{index}, term {term}") }
}

fn snapshot(snapshot: &Snapshot) -> CardFact {
    CardFact::new("snapshot", format!("up to {}", snapshot.index()))
}

/// A write that has not reached the disk yet.
fn write(write: &DiskWrite) -> String {
    match write {
        DiskWrite::Vote { term, voted_for: None } => format!("term {term}"),
        DiskWrite::Vote { voted_for: Some(server), .. } => format!("vote {server}"),
        DiskWrite::Entries(entries) => describe_entries(entries),
        DiskWrite::Truncate(from) => format!("delete entries from {from}"),
        DiskWrite::Snapshot(snapshot) => format!("snapshot up to {}", snapshot.index()),
    }
}

fn describe_entries(entries: &Entries) -> String {
    match (entries.first(), entries.last()) {
        (Some(first), Some(last)) if first.index < last.index => {
            format!("entries {}–{}", first.index, last.index)
        }
        (Some(first), _) => format!("entry {}", first.index),
        _ => "no entry".to_owned(),
    }
}

fn votes(state: &raft::State, candidate: &Candidate) -> String {
    let (granted, refused) = (candidate.granted(), candidate.refused());
    let membership = state.membership();
    let waiting = membership.voters.union(membership.outgoing).difference(granted).difference(refused).len();
    let mut parts: Vec<String> = granted.iter().map(|server| format!("{server} ✓")).collect();
    parts.extend(refused.iter().map(|server| format!("{server} ✕")));
    if 0 < waiting {
        parts.push(format!("{waiting} waiting"));
    }
    parts.join("  ")
}

// ── Timers ──

/// The running timers, with the time that is left by the server's own clock.
fn timers(world: &World, host: &Host, server: &raft::Server) -> Vec<CardFact> {
    let local = host.local_time(world.now());
    if world.is_replaying() {
        return Vec::new();
    }
    let mut facts = Vec::from_iter(host.is_paused().then(|| CardFact::new("paused", "timers stopped")));
    facts.push(match server.timer() {
        None => CardFact::new("times out", "never, because it has no vote"),
        Some((Timer::Election, at)) => CardFact::new("times out in", text::millis(at.since(local))),
        Some((Timer::Heartbeat, at)) => CardFact::new("next heartbeat in", text::millis(at.since(local))),
        Some((Timer::Transfer, at)) => CardFact::new("transfer ends in", text::millis(at.since(local))),
    });
    match server.role() {
        Role::Leader(leader) => facts.extend(lease(leader, server.state(), local)),
        _ => facts.extend(server.state().leader_heard().map(|heard| {
            CardFact::new("heard from leader", format!("{} ago", text::millis(local.since(heard))))
        })),
    }
    if host.clock_rate() != ClockRate::TRUE {
        let dial = WorldSetting::Clock(host.id());
        facts.push(CardFact::new("clock", dial.write(dial.read(world).value)));
    }
    facts
}

fn lease(leader: &Leader, state: &raft::State, local: Time) -> Option<CardFact> {
    let left = |until: Time| format!("for {}", text::millis(until.since(local)));
    let text = leader.lease(state, local).map_or("none".to_owned(), left);
    state.config().lease_reads.then(|| CardFact::new("lease", text))
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
