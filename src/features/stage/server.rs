//! A server on the stage: its role by shape, its term by number and color, its votes, and the end of its
//! log.

use player::Commits;
use player::servers::{is_cut_off, membership_for};
use raft::{Entry, Membership, Progress, Role, Term};
use sim::{ClockRate, Status};

use super::arc::Remaining;
use super::inputs::{StageInputs, press_handlers};
use super::plain;
use super::ring::{Ring, translate};
use crate::features::look;
use crate::features::prelude::*;
use crate::features::shared::classes::{committed_class, term_class};
use crate::ui::point::{Vector, px};

/// A server, except what moves.
#[derive(Clone, PartialEq)]
pub(super) struct ServerView {
    pub(super) id: ServerId,
    status: Status,
    term: Term,
    is_selected: bool,
    /// Whether a click does anything.
    pub(super) is_button: bool,
    /// A description for screen readers.
    pub(super) label: AttrValue,
    class: Classes,
    position: Vector,
    drawing: Html,
}

/// The number of entries that are shown.
const MAX_ENTRIES_SHOWN: usize = 6;

/// Draws a server.
pub(super) fn view(host: &Host, ring: Ring, inputs: StageInputs<'_>) -> ServerView {
    let world = inputs.run.world();
    let (id, status, term, position) = (host.id(), host.status(), host.term(), ring.position(host.id()));
    let membership = membership_for(host, world);
    let is_selected = inputs.selection == Some(Selected::Server(id));
    let is_outside = !membership.all().contains(id);
    let class = classes!(
        "server",
        status.name(),
        term_class(term),
        is_selected.then_some("selected"),
        inputs.has_chosen(id).then_some("chosen"),
        inputs.highlight.servers.contains(id).then_some("lit"),
        inputs.changed.is_some_and(|changed| changed.server(host)).then_some("changed"),
        host.is_paused().then_some("paused"),
        is_pre_candidate(host).then_some("pre"),
        is_outside.then_some("outside"),
    );
    let (what, notes, numbers) =
        (role_text(host, membership), notes(host, world), inputs.highlight.numbers_of(id));
    // Two large labels that long would run into each other, and the sign says that it has crashed.
    let short = if ring.is_large { what.trim_start_matches("crashed, ") } else { what };
    let symbol = symbol(host);
    let has_lease = lease(world, host).is_some();
    // A large label has no last entries, because the logs stand beside it, and the word doesn't fit into the disc.
    let shown = [&*notes, if has_lease && ring.is_large { "lease" } else { "" }];
    let shown = shown.into_iter().filter(|note| !note.is_empty()).collect::<Vec<_>>().join(", ");
    // On the side away from the center of the ring, where no messages fly.
    let (name_at, notes_at) = match (ring.label_above(id), ring.is_large) {
        (true, true) => (-ring.body - 25.0, -ring.body - 44.0),
        (false, true) => (ring.body + 36.0, ring.body + 55.0),
        (true, false) => (-ring.body - 35.0, -ring.body - 53.0),
        (false, false) => (ring.body + 33.0, ring.body + 64.0),
    };
    let values = inputs.is_plain.then(|| plain::values(world, host, inputs.player.hides_commits()));
    let votes = if inputs.is_plain { Vec::new() } else { votes(host) };
    let drawing = html! {
        <>
            <circle class="halo" r={px(ring.body + 14.0)} />
            { body(host, !is_outside && !membership.is_voter(id), ring) }
            if inputs.is_plain {
                <text class="big role" y="3">{ symbol }</text>
            } else {
                <text class="term" y="9">{ term.0 }</text>
                <text class="role" y={px(-ring.body * 0.45)}>{ symbol }</text>
            }
            if has_lease && !ring.is_large {
                <text class="lease-word" y={px(ring.body * 0.6)}>{ "lease" }</text>
            }
            <g>
                for (row, votes) in votes.iter().enumerate() {
                    for (index, &vote) in votes.iter().enumerate() {
                        { pip(vote, is_pre_candidate(host), (index, votes.len()), row, ring) }
                    }
                }
            </g>
            if let Some(values) = &values {
                { plain::name(id, !symbol.is_empty(), values, ring) }
            } else {
                <text class="name" x={px(ring.shift_of(id, short.len() + 3))} y={px(name_at)}>{ id }<tspan class="what">{ " " }{ short }</tspan></text>
                if !ring.is_large {
                    { log_end(host, inputs, Vector { x: ring.shift(id), y: name_at + 7.0 }) }
                }
                if !shown.is_empty() {
                    <text class="notes" x={px(ring.shift_of(id, shown.len()))} y={px(notes_at)}>{ &shown }</text>
                }
            }
            if !numbers.is_empty() {
                { badge(&numbers, ring.body * 1.15 * ring.side(id), ring) }
            }
        </>
    };
    let click_action = if inputs.is_plain { inputs.player.click_action(id) } else { None };
    let label = match values {
        Some(values) => plain::label(host, &values, click_action.as_ref()),
        None => label(world, host, inputs, what, notes),
    };
    let is_button = !inputs.is_plain || click_action.is_some();
    ServerView { id, status, term, is_selected, is_button, label: label.into(), class, position, drawing }
}

fn role(host: &Host) -> Option<&Role> {
    host.server().map(raft::Server::role)
}

/// Whether it is collecting pre-votes.
fn is_pre_candidate(host: &Host) -> bool {
    matches!(role(host), Some(Role::Candidate(candidate)) if candidate.is_pre_vote())
}

/// The text after its name: its role, or why it has none.
fn role_text(host: &Host, membership: Membership) -> &'static str {
    let held = host.disk().held();
    let is_blank = held.current_term == Term::ZERO && held.entries.is_empty() && held.snapshot.is_none();
    match host.status() {
        Status::Crashed if is_blank => "crashed, disk empty",
        Status::Crashed if host.disk().torn().is_some() => "crashed, torn write",
        _ if host.is_paused() => "paused",
        Status::Candidate if is_pre_candidate(host) => "pre-candidate",
        Status::Follower if !membership.all().contains(host.id()) => "not a member",
        Status::Follower if !membership.is_voter(host.id()) => "learner",
        Status::Follower if host.is_witness() => "witness",
        status => status.name(),
    }
}

/// Its unusual settings, in a few words.
pub(super) fn notes(host: &Host, world: &World) -> String {
    let (id, membership, mut notes) = (host.id(), membership_for(host, world), Vec::new());
    match (membership.outgoing.contains(id), membership.voters.contains(id)) {
        (true, true) => notes.push("old + new".to_owned()),
        (true, false) => notes.push("old".to_owned()),
        (false, true) if membership.is_joint() => notes.push("new".to_owned()),
        (false, _) => {}
    }
    if host.clock_rate() != ClockRate::TRUE {
        notes.push(format!("clock ×{}", text::decimal(host.clock_rate().get().into())));
    }
    if let Some(latency) = host.disk_latency() {
        notes.push(format!("disk {}", text::millis(latency.max)));
    }
    notes.extend(host.is_preferred().then(|| "preferred".to_owned()));
    notes.extend(host.disk().corrupt().map(|index| format!("entry {index} corrupt")));
    notes.join(", ")
}

/// What is left of a leader's lease, by the leader's own clock.
pub(super) fn lease(world: &World, host: &Host) -> Option<Remaining> {
    let (state, leader) = host.leading()?;
    let now = host.local_time(world.now());
    let until = leader.lease(state, now)?;
    Some(Remaining { left: until.since(now), all: state.config().lease() })
}

/// The last entries of its log, and whether each is on disk.
fn last_entries(host: &Host) -> Vec<(&Entry, bool)> {
    let durable = host.server().map(|server| server.state().log().durable_index());
    let is_durable = |entry: &Entry| durable.is_none_or(|durable| entry.index <= durable);
    host.log().iter().rev().take(MAX_ENTRIES_SHOWN).rev().map(|entry| (entry, is_durable(entry))).collect()
}

/// A description of the server for screen readers.
fn label(world: &World, host: &Host, inputs: StageInputs<'_>, what: &str, notes: String) -> String {
    let (id, numbers) = (host.id(), inputs.highlight.numbers_of(host.id()));
    let mut parts = vec![format!("{id}, {what}")];
    parts.extend(host.is_paused().then(|| host.status().name().to_owned()));
    parts.push(format!("term {}", host.term()));
    if let Some(Role::Candidate(candidate)) = role(host) {
        let (one, many) = if candidate.is_pre_vote() { ("pre-vote", "pre-votes") } else { ("vote", "votes") };
        parts.push(text::count(candidate.granted().len().into(), one, many));
    }
    parts.extend(lease(world, host).map(|_| "has a lease".to_owned()));
    parts.extend(is_cut_off(world, id).then(|| "cut off".to_owned()));
    parts.extend((!numbers.is_empty()).then(|| format!("evidence {numbers}")));
    parts.extend(Some(notes).filter(|notes| !notes.is_empty()));
    parts.push(format!("log {}", text::count(host.log().last_index().0, "entry", "entries")));
    let unsynced = last_entries(host).iter().filter(|(_, is_durable)| !is_durable).count();
    parts.extend((unsynced != 0).then(|| format!("{unsynced} not on disk yet")));
    let server = host.server().filter(|_| !inputs.player.hides_commits());
    parts.extend(server.map(|server| format!("committed {}", server.state().commit_index())));
    parts.join(", ")
}

/// The class of each candidate's vote, for each half of the configuration that it uses; in a joint configuration the old
/// half comes first. For a leader: which servers have a joint configuration.
pub(super) fn votes(host: &Host) -> Vec<Vec<&'static str>> {
    let Some(server) = host.server() else {
        return Vec::new();
    };
    let membership = server.state().membership();
    let halves = membership.is_joint().then_some(membership.outgoing).into_iter().chain([membership.voters]);
    let (granted, refused) = match server.role() {
        Role::Candidate(candidate) => (candidate.granted(), candidate.refused()),
        Role::Leader(leader) if membership.is_joint() => {
            let index = server.state().log().membership_index();
            let holds = |(_, progress): &(ServerId, &Progress)| index <= progress.match_index;
            let own = (index <= server.state().log().durable_index()).then_some(host.id());
            (leader.followers().filter(holds).map(|(id, _)| id).chain(own).collect(), ServerSet::EMPTY)
        }
        Role::Follower(_) | Role::Leader(_) => return Vec::new(),
    };
    let vote = |voter| match voter {
        voter if granted.contains(voter) => "pip yes",
        voter if refused.contains(voter) => "pip no",
        _ => "pip wait",
    };
    halves.map(|half| half.iter().map(vote).collect()).collect()
}

/// A server that reacts to clicks.
pub(super) fn draw_server((view, on): &(ServerView, Callback<Command>)) -> Html {
    let press_handlers = || press_handlers(on, look::Command::Select(view.id).into(), view.is_selected);
    let (onclick, onkeydown) = view.is_button.then(press_handlers).unzip();
    html! {
        <g class={view.class.clone()} transform={translate(view.position)} tabindex={view.is_button.then_some("0")}
            role={if view.is_button { "button" } else { "img" }} aria-label={&view.label}
            aria-pressed={view.is_button.then(|| view.is_selected.to_string())}
            data-server={view.id.number().to_string()} data-role={view.status.name()}
            data-term={view.term.to_string()} {onclick} {onkeydown}>
            { view.drawing.clone() }
        </g>
    }
}

/// The numbers of the server in the evidence, on the outside, away from the messages.
fn badge(numbers: &str, x: f64, ring: Ring) -> Html {
    let width = 14.0 + 8.0 * numbers.len() as f64;
    html! {
        <g class="witness" transform={translate(Vector { x, y: -ring.body * 0.75 })}>
            <rect x={px(-width / 2.0)} y="-11" width={px(width)} height="22" rx="11" />
            <text y="5">{ numbers }</text>
        </g>
    }
}

/// A voter is round and a learner is square. A paused server is hatched, and its timer does not move.
fn body(host: &Host, is_learner: bool, ring: Ring) -> Html {
    let half = ring.body * 0.86;
    let shape = |class: &'static str, fill: Option<&'static str>| match is_learner {
        true => html! {
            <rect {class} {fill} x={px(-half)} y={px(-half)} width={px(2.0 * half)} height={px(2.0 * half)} rx="7" />
        },
        false => html! { <circle {class} {fill} r={px(ring.body)} /> },
    };
    html! {
        <>
            { shape("body", None) }
            if host.is_paused() {
                { shape("hatch", Some("url(#hatch)")) }
                <circle class="deadline stopped" r={px(ring.body + 7.0)} />
            }
        </>
    }
}

fn symbol(host: &Host) -> &'static str {
    match host.status() {
        _ if host.is_paused() => "❚❚",
        Status::Candidate if is_pre_candidate(host) => "?",
        status => text::sign(status),
    }
}

/// A vote: filled if granted, crossed if refused, hollow if pending. A pre-vote is square, because it is
/// not a vote yet.
fn pip(class: &'static str, pre_vote: bool, (index, all): (usize, usize), row: usize, ring: Ring) -> Html {
    let gap = (1.5 * ring.body / all as f64).min(12.0);
    let x = (index as f64 - (all - 1) as f64 / 2.0) * gap;
    let y = ring.body * 0.64 - x * x / 60.0 - row as f64 * 11.0;
    let r = (gap * 0.4).min(4.6);
    if pre_vote {
        let side = px(2.0 * r);
        return html! { <rect {class} x={px(x - r)} y={px(y - r)} width={side.clone()} height={side} /> };
    }
    html! { <circle {class} cx={px(x)} cy={px(y)} r={px(r)} /> }
}

/// The last entries of the server's log, below its name. Entries that are not on disk yet are half as high.
fn log_end(host: &Host, inputs: StageInputs<'_>, Vector { x, y }: Vector) -> Html {
    const STEP: f64 = 15.0;
    let (end, hides_commits) = (last_entries(host), inputs.player.hides_commits());
    let left = x - end.len() as f64 * STEP / 2.0 + 1.0;
    let is_committed = Commits::of(inputs.run).in_log_of(host);
    let committed = |entry| committed_class((!hides_commits).then(|| is_committed(entry)));
    html! {
        <g>
            if MAX_ENTRIES_SHOWN < host.log().len() {
                <text class="earlier" x={px(left - 4.0)} y={px(y + 8.0)}>{ "…" }</text>
            }
            for (index, (entry, is_durable)) in end.into_iter().enumerate() {
                <rect class={classes!("cell", term_class(entry.term), committed(entry))}
                    x={px(left + index as f64 * STEP)} y={px(y)} width="13"
                    height={if is_durable { "9" } else { "4" }} rx="3" />
            }
        </g>
    }
}
