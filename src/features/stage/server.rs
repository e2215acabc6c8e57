//! A server on the stage: its name, its role by shape, its term by number and color, and its votes.

use player::servers::{is_cut_off, membership_for};
use raft::{Membership, Progress, Role, Term};
use sim::{ClockRate, Status};

use super::arc::Remaining;
use super::inputs::{StageInputs, press_handlers};
use super::plain;
use super::ring::{BODY, PLATE, Ring, translate};
use crate::features::look;
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::ui::point::{Vector, px};

/// A server, except what moves.
#[derive(Clone, PartialEq)]
pub(super) struct ServerView {
    pub(super) id: ServerId,
    status: Status,
    term: Term,
    is_selected: bool,
    /// A description for screen readers.
    pub(super) label: AttrValue,
    class: Classes,
    position: Vector,
    drawing: Html,
}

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
        inputs.named.contains(id).then_some("named"),
        host.is_paused().then_some("paused"),
        is_pre_candidate(host).then_some("pre"),
        is_outside.then_some("outside"),
    );
    let (what, numbers) = (role_text(host, membership), inputs.highlight.numbers_of(id));
    let values = inputs.is_plain.then(|| plain::values(world, host, inputs.player.hides_commits()));
    let votes = if inputs.is_plain { Vec::new() } else { votes(host) };
    let raised = -7.0 * votes.len() as f64;
    let drawing = html! {
        <>
            <circle class="halo" r={px(PLATE)} />
            { body(host, !is_outside && !membership.is_voter(id)) }
            <text class="name" y={px(if inputs.is_plain { 8.0 } else { raised - 2.0 })}>{ symbol(host) }{ id }</text>
            if let Some(values) = &values {
                { plain::cells(id, values, ring) }
            } else {
                <text class="term" y={px(raised + 18.0)}>{ if term.0 < 100 { tr!("term {term}") } else { format!("t{term}") } }</text>
                { outer_label(id, &remarks(host, inputs), ring) }
            }
            <g>
                for (row, votes) in votes.iter().enumerate() {
                    for (index, &vote) in votes.iter().enumerate() {
                        { pip(vote, is_pre_candidate(host), (index, votes.len()), row) }
                    }
                }
            </g>
            if !numbers.is_empty() {
                { badge(&numbers, BODY * 1.15 * ring.side(id)) }
            }
        </>
    };
    let label = match values {
        Some(values) => plain::label(host, &values),
        None => label(world, host, inputs, what),
    };
    ServerView { id, status, term, is_selected, label: label.into(), class, position, drawing }
}

/// What its shape doesn't say: an unusual role, unusual settings, its lease and its region.
pub(super) fn remarks(host: &Host, inputs: StageInputs<'_>) -> String {
    let world = inputs.run.world();
    let role = role_text(host, membership_for(host, world));
    let mut remarks = Vec::from_iter(inputs.sites.get(usize::from(host.id().number()) - 1).cloned());
    remarks.extend((role != host.status().name()).then(|| translated(role).to_owned()));
    remarks.extend(notes(host, world));
    remarks.extend(lease(world, host).map(|_| tr!("lease")));
    remarks.join(translated(", "))
}

/// On the side away from the center of the ring, where no messages fly.
fn outer_label(id: ServerId, words: &str, ring: Ring) -> Html {
    let y = if ring.label_above(id) { -BODY - 22.0 } else { BODY + 33.0 };
    html! {
        if !words.is_empty() {
            <text class="notes" x={px(ring.shift_of(id, language::width(words)))} y={px(y)}>{ words }</text>
        }
    }
}

fn role(host: &Host) -> Option<&Role> {
    host.server().map(raft::Server::role)
}

/// Whether it is collecting pre-votes.
fn is_pre_candidate(host: &Host) -> bool {
    matches!(role(host), Some(Role::Candidate(candidate)) if candidate.is_pre_vote())
}

/// Its role, or why it has none, or what is wrong with its disk after a crash.
fn role_text(host: &Host, membership: Membership) -> &'static str {
    let held = host.disk().held();
    let is_blank = held.current_term == Term::ZERO && held.entries.is_empty() && held.snapshot.is_none();
    translatable(match host.status() {
        Status::Crashed if is_blank => "disk empty",
        Status::Crashed if host.disk().torn().is_some() => "torn write",
        _ if host.is_paused() => "paused",
        Status::Candidate if is_pre_candidate(host) => "pre-candidate",
        Status::Follower if !membership.all().contains(host.id()) => "not a member",
        Status::Follower if !membership.is_voter(host.id()) => "learner",
        Status::Follower if host.is_witness() => "witness",
        status => status.name(),
    })
}

/// Its unusual settings, in a few words.
fn notes(host: &Host, world: &World) -> Vec<String> {
    let (id, membership, mut notes) = (host.id(), membership_for(host, world), Vec::new());
    match (membership.outgoing.contains(id), membership.voters.contains(id)) {
        (true, true) => notes.push(tr!("old + new")),
        (true, false) => notes.push(tr!("old")),
        (false, true) if membership.is_joint() => notes.push(tr!("new")),
        (false, _) => {}
    }
    let is_apart = |other: &Host| other.server().is_some() && world.are_in_two_clusters(id, other.id());
    if Some(0) < host.cluster() && world.hosts().iter().any(is_apart) {
        notes.push(tr!("new cluster"));
    }
    if host.clock_rate() != ClockRate::TRUE {
        notes.push(tr!("clock ×{}", text::decimal(host.clock_rate().get().into())));
    }
    if let Some(latency) = host.disk_latency() {
        notes.push(tr!("disk {}", text::millis(latency.max)));
    }
    notes.extend(host.is_preferred().then(|| tr!("preferred")));
    notes.extend(host.disk().corrupt().map(|index| match host.disk().has_corrupt_snapshot() {
        true => tr!("snapshot corrupt"),
        false => tr!("entry {index} corrupt"),
    }));
    notes
}

/// What is left of a leader's lease, by the leader's own clock.
pub(super) fn lease(world: &World, host: &Host) -> Option<Remaining> {
    let (state, leader) = host.leading()?;
    let now = host.local_time(world.now());
    let (until, all) = (leader.lease(state, now)?, state.config().lease());
    // More than all of it is left after the clock was set back.
    Some(Remaining { left: until.since(now).min(all), all })
}

/// A description of the server for screen readers.
fn label(world: &World, host: &Host, inputs: StageInputs<'_>, what: &str) -> String {
    let (id, numbers) = (host.id(), inputs.highlight.numbers_of(host.id()));
    let (mut parts, status) = (vec![id.to_string()], host.status());
    let name = || translated(status.name()).to_owned();
    parts.extend((status == Status::Crashed && what != status.name()).then(name));
    parts.push(translated(what).to_owned());
    parts.extend(host.is_paused().then(name));
    parts.push(tr!("term {}", host.term()));
    if let Some(Role::Candidate(candidate)) = role(host) {
        parts.push(match (candidate.is_pre_vote(), candidate.granted().len()) {
            (true, 1) => tr!("1 pre-vote"),
            (true, votes) => tr!("{votes} pre-votes"),
            (false, 1) => tr!("1 vote"),
            (false, votes) => tr!("{votes} votes"),
        });
    }
    parts.extend(lease(world, host).map(|_| tr!("has a lease")));
    parts.extend(is_cut_off(world, id).then(|| tr!("cut off")));
    parts.extend((!numbers.is_empty()).then(|| tr!("evidence {numbers}")));
    parts.extend(notes(host, world));
    parts.push(tr!("log {}", text::entries(host.log().last_index().0)));
    let durable =
        host.server().map_or(host.log().last_index(), |server| server.state().log().durable_index());
    let unsynced = host.log().last_index().0.saturating_sub(durable.0);
    parts.extend((unsynced != 0).then(|| tr!("{unsynced} not on disk yet")));
    let server = host.server().filter(|_| !inputs.player.hides_commits());
    parts.extend(server.map(|server| tr!("committed {}", server.state().commit_index())));
    parts.join(translated(", "))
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
    let onclick = click(look::Command::Select(view.id), on);
    let (_, onkeydown) = press_handlers(on, look::Command::OpenMenu(view.id).into(), view.is_selected);
    html! {
        <g class={view.class.clone()} transform={translate(view.position)} tabindex="0"
            role="button" aria-label={&view.label} aria-pressed={view.is_selected.to_string()}
            data-server={view.id.number().to_string()} data-role={view.status.name()}
            data-term={view.term.to_string()} {onclick} {onkeydown}>
            { view.drawing.clone() }
        </g>
    }
}

/// The numbers of the server in the evidence, on the outside, away from the messages.
fn badge(numbers: &str, x: f64) -> Html {
    let width = 14.0 + 8.0 * numbers.len() as f64;
    html! {
        <g class="witness" transform={translate(Vector { x, y: -BODY * 0.75 })}>
            <rect x={px(-width / 2.0)} y="-11" width={px(width)} height="22" rx="11" />
            <text y="5">{ numbers }</text>
        </g>
    }
}

/// A voter is round and a learner is square. A paused server is hatched, and its timer does not move.
fn body(host: &Host, is_learner: bool) -> Html {
    let half = BODY * 0.86;
    let shape = |class: &'static str, fill: Option<&'static str>| match is_learner {
        true => html! {
            <rect {class} {fill} x={px(-half)} y={px(-half)} width={px(2.0 * half)} height={px(2.0 * half)} rx="7" />
        },
        false => html! { <circle {class} {fill} r={px(BODY)} /> },
    };
    html! {
        <>
            { shape("body", None) }
            if host.is_paused() {
                { shape("hatch", Some("url(#hatch)")) }
                <circle class="deadline stopped" r={px(BODY + 7.0)} />
            }
        </>
    }
}

fn symbol(host: &Host) -> &'static str {
    match host.status() {
        _ if host.is_paused() => "‖",
        Status::Candidate if is_pre_candidate(host) => "?",
        status => text::sign(status),
    }
}

/// A vote: filled if granted, crossed if refused, hollow if pending. A pre-vote is square, because it is
/// not a vote yet.
fn pip(class: &'static str, pre_vote: bool, (index, all): (usize, usize), row: usize) -> Html {
    let gap = (1.5 * BODY / all as f64).min(12.0);
    let x = (index as f64 - (all - 1) as f64 / 2.0) * gap;
    let y = BODY * 0.66 - x * x / 90.0 - row as f64 * 10.0;
    let r = (gap * 0.4).min(4.6);
    if pre_vote {
        let side = px(2.0 * r);
        return html! { <rect {class} x={px(x - r)} y={px(y - r)} width={side.clone()} height={side} /> };
    }
    html! { <circle {class} cx={px(x)} cy={px(y)} r={px(r)} /> }
}
