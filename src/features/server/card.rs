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

/// Draws the short menu of a server, with the few actions that a beginner or a task needs.
pub(crate) fn menu(cx: &ViewContext, host: &Host, on: &Callback<Command>) -> Html {
    draw(cx, host, Html::default(), None, on)
}

/// Draws the full card of a server, which is used while the tools are open. If the visitor is viewing one of the server's decisions, the
/// card shows that decision instead of the server's state.
pub(crate) fn panel(cx: &FeatureContext<State>, host: &Host, on: &Callback<Command>) -> Html {
    let state = (!cx.player.shows_decision()).then(|| server_state(cx.player, host));
    let inside = cx.screen.looks_inside(cx.player).then(|| cx.view.feature_view(LazyFeature::Inside, on));
    draw(&cx.view, host, actions::more(cx, host, on), Some(html! { <>{ state }{ inside }</> }), on)
}

fn draw(cx: &ViewContext, host: &Host, more: Html, state: Option<Html>, on: &Callback<Command>) -> Html {
    let (world, id) = (cx.player.world(), host.id());
    let conditions = [
        (host.is_paused(), translatable(" · paused")),
        (is_cut_off(world, id), translatable(" · cut off")),
        (host.is_disk_full(), translatable(" · disk full")),
        (
            host.disk().corrupt().is_some(),
            if host.disk().has_corrupt_snapshot() {
                translatable(" · corrupt snapshot")
            } else {
                translatable(" · corrupt entry")
            },
        ),
        (host.is_witness(), translatable(" · witness")),
        (host.is_preferred(), translatable(" · preferred")),
    ];
    let mut what = translated(host.status().name()).to_owned();
    what.extend((!cx.screen.is_plain(cx.player)).then(|| tr!(" · term {}", host.term())));
    what.extend(conditions.into_iter().filter_map(|(holds, words)| holds.then_some(translated(words))));
    let close = button(look::Command::Close, None, on);
    card(&id.to_string(), &what, host.term(), actions::common_actions(cx, on), more, state, close)
}

// ── State ──

/// What a server has in its memory and on its disk, and its timers.
fn server_state(player: &Player, host: &Host) -> Html {
    let world = player.world();
    // Highlight the values that the latest step has changed.
    let marked = |title, facts: fn(&Host, &World) -> Vec<CardFact>| {
        let (mut now, before) =
            (facts(host, world), player.changed().before(host.id()).map(|then| facts(then, world)));
        for fact in &mut now {
            fact.changed = before.as_ref().is_some_and(|before| !before.contains(fact));
        }
        section(title, &now)
    };
    match host.server() {
        // For a server that runs the visitor's own Raft code, the recorded log reveals only these two values.
        Some(server) if player.has_guests() => section(
            translatable("memory"),
            &[
                CardFact::new("votedFor", server_name(host.vote())),
                CardFact::new("commitIndex", Commits::of(&player.run).known_to(server).to_string()),
            ],
        ),
        None if player.has_guests() => marked(translatable("memory"), memory),
        Some(server) => html! {
            <>
                if let Role::Leader(leader) = server.role() {
                    { followers::table(leader, host.local_time(world.now())) }
                }
                { marked(translatable("memory"), memory) }{ marked(translatable("disk"), disk) }
                { section(translatable("timers"), &timers(world, host, server)) }
            </>
        },
        None => {
            html! { <>{ marked(translatable("disk"), disk) }{ marked(translatable("memory"), memory) }</> }
        }
    }
}

fn memory(host: &Host, _: &World) -> Vec<CardFact> {
    let Some(server) = host.server() else {
        return vec![CardFact::new(translatable("everything"), translated("lost"))];
    };
    let state = server.state();
    let mut facts = vec![
        CardFact::new(translatable("voted for"), server_name(host.vote())),
        CardFact::new(
            translatable("last entry"),
            last_entry(host.log().last_index(), host.log().last_term().0),
        ),
        CardFact::new(
            translatable("commit · applied"),
            format!("{} · {}", state.commit_index(), state.last_applied()),
        ),
    ];
    facts.extend(host.snapshot().map(snapshot));
    match server.role() {
        Role::Follower(_) => facts.push(CardFact::new(translatable("leader"), server_name(server.leader()))),
        Role::Candidate(candidate) => {
            let name =
                if candidate.is_pre_vote() { translatable("pre-votes") } else { translatable("votes") };
            facts.push(CardFact::new(name, votes(state, candidate)));
        }
        Role::Leader(leader) => {
            facts.extend(
                leader
                    .transferring_to()
                    .map(|to| CardFact::new(translatable("transfers to"), to.to_string())),
            );
        }
    }
    facts.push(CardFact::new(translatable("members"), text::configuration(state.membership())));
    if state.config().sessions {
        facts.push(CardFact::new(translatable("sessions"), state.sessions().len().to_string()));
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
        CardFact::new(
            translatable("term · vote"),
            format!("{} · {}", held.current_term, server_name(held.voted_for)),
        ),
        CardFact::new(translatable("last entry"), last_entry(index, term.0)),
    ];
    facts.extend(held.snapshot.as_ref().map(snapshot));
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

fn server_name(server: Option<ServerId>) -> String {
    translated(&text::server(server)).to_owned()
}

fn last_entry(index: LogIndex, term: u64) -> String {
    if index == LogIndex::ZERO { tr!("none") } else { tr!("{index}, term {term}") }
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

fn votes(state: &raft::State, candidate: &Candidate) -> String {
    let (granted, refused) = (candidate.granted(), candidate.refused());
    let membership = state.membership();
    let waiting = membership.voters.union(membership.outgoing).difference(granted).difference(refused).len();
    let mut parts: Vec<String> = granted.iter().map(|server| format!("{server} ✓")).collect();
    parts.extend(refused.iter().map(|server| format!("{server} ✕")));
    if 0 < waiting {
        parts.push(tr!("{waiting} waiting"));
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
    let mut facts = Vec::from_iter(
        host.is_paused().then(|| CardFact::new(translatable("paused"), translated("timers stopped"))),
    );
    facts.push(match server.timer() {
        None => CardFact::new(translatable("times out"), translated("never, because it has no vote")),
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

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
