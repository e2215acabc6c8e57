//! The card of a server: its state, its timers, and the actions on it.

use player::Commits;
use player::servers::{is_cut_off, membership_for};
use raft::{Candidate, DiskWrite, Entries, Leader, LogIndex, Role, Snapshot, Timer};
use sim::ServerAction::{Crash, Pause, Restart, Resume, TimeOut};
use sim::{ClockRate, ServerAction};
use web_sys::Element;

use super::command::SERVER_ACTIONS;
use super::{ServerSetting, State, followers};
use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::card::{card, section};
use crate::features::shared::dial::WorldSetting;
use crate::features::shared::draw::{field, icon};
use crate::features::shared::request;
use crate::features::{cluster, look, server};
use crate::ui::CardFact;

/// The card of a server.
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
    let details = match host.server() {
        // The log of a learner's server has nothing else.
        Some(server) if cx.player.has_guests() => section(
            "memory",
            &[
                CardFact::new("votedFor", text::server(host.vote())),
                CardFact::new("commitIndex", Commits::of(&cx.player.run).known_to(server).to_string()),
            ],
        ),
        None if cx.player.has_guests() => marked("memory", memory),
        Some(server) => html! {
            <>
                if let Role::Leader(leader) = server.role() {
                    { followers::table(leader, host.local_time(world.now())) }
                }
                { marked("memory", memory) }{ marked("disk", disk) }
                { section("timers", &timers(world, host, server)) }
            </>
        },
        None => html! { <>{ marked("disk", disk) }{ marked("memory", memory) }</> },
    };
    let conditions = [
        (host.is_paused(), " · paused"),
        (is_cut_off(world, id), " · cut off"),
        (host.is_disk_full(), " · disk full"),
        (host.disk().corrupt().is_some(), " · corrupt entry"),
        (host.is_witness(), " · witness"),
        (host.is_preferred(), " · preferred"),
    ];
    let mut what = format!("{} · term {}", host.status().name(), host.term());
    what.extend(conditions.into_iter().filter_map(|(holds, words)| holds.then_some(words)));
    let close = button(look::Command::Close, None, on);
    card(
        &id.to_string(),
        &what,
        host.term(),
        common_actions(&cx.view, host, on),
        more(cx, host, on),
        details,
        close,
    )
}

/// Of two opposite actions, only the available one is shown.
fn either(cx: &ViewContext, one: Command, other: Command) -> Command {
    let is_available = |command: &Command| cx.checked(command).1.is_none();
    if !is_available(&one) && is_available(&other) { other } else { one }
}

/// The actions at the top of the card. The others are behind *More*.
const COMMON: [ServerAction; 5] = [TimeOut, Crash, Restart, Pause, Resume];

/// The common actions.
fn common_actions(cx: &ViewContext, host: &Host, on: &Callback<Command>) -> Html {
    let [time_out, crash, restart, pause, resume] = COMMON.map(|action| server::Command::Do(action).into());
    let runs = if host.server().is_some() { either(cx, pause, resume) } else { restart };
    html! {
        <>
            { cx.buttons([time_out, crash, runs], on) }
            { request::form(cx, server::Command::Request, on.reform(|text| server::Command::TypeRequest(text).into()), on) }
        </>
    }
}

/// Whether to show an action: a repair only while its fault is there, and a fault only while it isn't.
fn is_relevant(action: &ServerAction, host: &Host, world: &World) -> bool {
    use ServerAction::*;
    match action {
        FillDisk | FreeDisk => host.is_disk_full() == (*action == FreeDisk),
        Prefer | StopPreferring => host.is_preferred() == (*action == StopPreferring),
        Corrupt(_) | Repair | Truncate => host.disk().corrupt().is_some() == action.cure().is_none(),
        Restore => world.backup().is_some(),
        Resign => host.leading().is_some(),
        MakeWitness => !host.is_witness(),
        _ => true,
    }
}

/// The less common actions, behind *More*.
fn more(cx: &FeatureContext<State>, host: &Host, on: &Callback<Command>) -> Html {
    use server::Command::{CutOff, Do, HandOver, Read, Reconnect, Set};
    let first = [look::Command::Open(Tab::WhyNot).into(), either(&cx.view, CutOff.into(), Reconnect.into())];
    let actions = SERVER_ACTIONS.iter().map(|(action, _)| action.clone());
    let rare = actions
        .filter(|action| !COMMON.contains(action) && is_relevant(action, host, cx.player.world()))
        .map(Do);
    let others = [Read, HandOver].into_iter().chain(rare);
    let mut all: Vec<Command> = first.into_iter().chain(others.map(Command::from)).collect();
    // A task has no panel for the members.
    if cx.player.is_hands_on_task() {
        use cluster::Command::{AddLearner, AddVoter, Promote, Remove};
        let (id, members) = (host.id(), membership_for(host, cx.player.world()));
        let changes = match members.is_voter(id) {
            true => vec![Remove(id)],
            false if members.learners.contains(id) => vec![Promote(id), Remove(id)],
            false => vec![AddVoter(id), AddLearner(id)],
        };
        all.extend(changes.into_iter().map(Command::from));
    }
    let values = [ServerSetting::Clock, ServerSetting::Disk];
    let mut locked = all.iter().cloned().chain(values.map(|setting| Set(setting).into()));
    if locked.all(|command| cx.view.is_locked(command)) {
        return Html::default();
    }
    html! {
        <More>
            { cx.view.buttons(all, on) }
            for setting in values {
                { value(cx, host.id(), setting, on) }
            }
        </More>
    }
}

/// A setting of this server, which *World* has for all of them.
fn value(
    cx: &FeatureContext<State>,
    server: ServerId,
    setting: ServerSetting,
    on: &Callback<Command>,
) -> Html {
    let dial = setting.of(server);
    let label = if setting == ServerSetting::Clock { "Clock speed" } else { "Disk latency" };
    let (set, refusal) = cx.view.checked(server::Command::Set(setting));
    let typed = on.reform(move |text| server::Command::Type(setting, text).into());
    field(label, &cx.state.0.value_of(dial, cx.player), cx.state.0.wrong(dial), set, refusal, typed, on)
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
        Some((Timer::Election, at)) => {
            let all = text::millis(at.since(server.timer_set()));
            CardFact::new("times out in", format!("{} of {all}", text::millis(at.since(local))))
        }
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

#[derive(PartialEq, Properties)]
struct MoreProps {
    children: Html,
}

/// Actions that are hidden at first.
#[component]
fn More(MoreProps { children }: &MoreProps) -> Html {
    let is_open = use_state_eq(|| false);
    let opened = is_open.then_some("opened");
    let ontoggle = move |event: Event| {
        is_open.set(event.target_dyn_into::<Element>().is_some_and(|details| details.has_attribute("open")));
    };
    html! {
        <details class={classes!("more", opened)} {ontoggle}>
            <summary>{ "More" }{ icon(icon::DOWN) }</summary>
            <div class="acts">{ children.clone() }</div>
        </details>
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
