//! A server on the stage: its name, its term by number and color, and its role in words.

use player::Commits;
use player::servers::{is_cut_off, membership_for};
use raft::{Membership, Role, Term};
use sim::{ClockRate, Status};

use super::arc::Remaining;
use super::focus::StepFocus;
use super::inputs::{StageInputs, press_handlers};
use super::plain;
use super::plate::{Plate, fitted_line};
use super::ring::{BODY, LARGE_BODY, PLATE, Ring, translate};
use super::space::Space;
use crate::features::look;
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::ui::point::{ORIGIN, Vector, px};

/// A server, except what moves.
#[derive(Clone, PartialEq)]
pub(super) struct ServerView {
    pub(super) id: ServerId,
    pub(super) status: Status,
    term: Term,
    is_selected: bool,
    /// A description for screen readers.
    pub(super) label: AttrValue,
    class: Classes,
    position: Vector,
    /// What its tag and its label take up: each center, with half the size.
    pub(super) areas: Vec<(Vector, Vector)>,
    drawing: Html,
}

/// Draws a server. Its tag has the `votes` of a candidate whose tally has found no room.
pub(super) fn view(
    host: &Host,
    space: &Space,
    focus: &StepFocus,
    votes: Option<String>,
    inputs: StageInputs<'_>,
) -> ServerView {
    let (world, ring) = (inputs.run.world(), space.ring);
    let (id, status, term, position) = (host.id(), host.status(), host.term(), ring.position(host.id()));
    let membership = membership_for(host, world);
    let is_selected = inputs.selection == Some(Selected::Server(id));
    let is_you = inputs.player.you() == Some(id);
    let is_outside = !membership.all().contains(id);
    let class = classes!(
        "server",
        status.name(),
        term_class(term),
        is_selected.then_some("selected"),
        inputs.has_chosen(id).then_some("chosen"),
        inputs.highlight.servers.contains(id).then_some("lit"),
        inputs.changed.is_some_and(|changed| inputs.has_tools && changed.server(host)).then_some("changed"),
        focus.named.contains(id).then_some("named"),
        is_you.then_some("you"),
        host.is_paused().then_some("paused"),
        is_outside.then_some("outside"),
    );
    let (what, numbers) = (role_text(host, membership), inputs.highlight.numbers_of(id));
    let values = inputs
        .is_plain
        .then(|| plain::stored(world, host, inputs.player.names(), inputs.player.hides_commits()));
    let radius = if status == Status::Follower { BODY } else { LARGE_BODY };
    // The start page has one value, which stands in the place of the term.
    let cells = values.as_ref().filter(|_| inputs.player.scene != Scene::Welcome);
    let last_line = match &values {
        None => Some(if term.0 < 100 { tr!("term {term}") } else { format!("t{term}") }),
        Some(_) if cells.is_some() => None,
        Some(values) => values.iter().rfind(|value| value.safe == Some(true)).map(|value| value.text.clone()),
    };
    // A single server has no others to lead.
    let has_role = !inputs.is_plain || 1 < world.hosts().len() || status == Status::Crashed;
    let (inside, tag) = if has_role { role_words(host, what, ring, inputs.is_plain) } else { (None, None) };
    // On the rim that faces the other servers, because a label has the other side. In a crowded picture there may be no room.
    let place = |tag: Plate| {
        let on = |side: f64| Vector {
            x: ring.shift_of(id, tag.half.x),
            y: side * ring.outward(id) * (radius + 0.3 * ring.letters),
        };
        let sides = if ring.label(id).1 == ORIGIN { &[-1.0, 1.0][..] } else { &[-1.0] };
        let at = sides
            .iter()
            .copied()
            .map(on)
            .find(|at| space.is_free_on(id, position.plus(*at, 1.0), tag.half))?;
        Some((at, tag))
    };
    let (own, vote) = (is_you.then(|| tr!("You")), vote(host, inputs));
    let tag =
        own.into_iter().chain(votes).chain(tag).chain(vote).find_map(|words| place(Plate::line(words, ring)));
    let remarks = if inputs.is_plain { String::new() } else { remarks(host, inputs) };
    let half_remarks = Plate::line(&remarks, ring).half.x;
    let (label_at, label_half) = ring.label(id);
    let label_at = label_at.plus(Vector { x: ring.shift_of(id, half_remarks), y: 0.0 }, 1.0);
    let has_label = !remarks.is_empty() || cells.is_some_and(|values| !values.is_empty());
    let label_area =
        has_label.then_some((label_at, Vector { x: label_half.x.max(half_remarks), ..label_half }));
    let areas = tag.iter().map(|(at, tag)| (position.plus(*at, 1.0), tag.half)).chain(label_area).collect();
    let known = (!inputs.player.hides_commits()).then(|| Commits::of(inputs.run).known_at(host));
    let drawing = html! {
        <>
            <circle class="halo" r={px(if status == Status::Follower { PLATE } else { LARGE_BODY + 7.0 })} />
            { body(host, radius, !is_outside && !membership.is_voter(id)) }
            { words(host, inside, last_line, has_role, radius, ring) }
            { cells.map(|values| plain::cells(id, values, known, ring)) }
            if !remarks.is_empty() {
                <text class="notes" x={px(label_at.x - position.x)} y={px(label_at.y - position.y)} dy=".35em">{ remarks }</text>
            }
            { tag.map(|(at, tag)| tag.label("role", at)) }
            if !numbers.is_empty() {
                { badge(&numbers, (radius + 12.0) * ring.side(id)) }
            }
        </>
    };
    let label = match values {
        Some(values) => plain::label(host, &values),
        None => label(world, host, inputs, what),
    };
    ServerView { id, status, term, is_selected, label: label.into(), class, position, areas, drawing }
}

/// Its vote, in a story whose election is open or has two winners.
fn vote(host: &Host, inputs: StageInputs<'_>) -> Option<String> {
    let vote = host.vote().filter(|vote| *vote != host.id() && host.server().is_some())?;
    let rivals = inputs.run.world().hosts().iter().filter(|other| other.term() == host.term());
    let weight = |other: &Host| match other.status() {
        Status::Candidate => 2,
        status => u32::from(status == Status::Leader),
    };
    let is_story = inputs.player.has_own_buttons() || inputs.player.you().is_some();
    (is_story && 1 < rivals.map(weight).sum::<u32>()).then(|| tr!("voted {vote}"))
}

/// Its role in words: inside it, or else on a tag. Most servers are followers, which need none, and in a small picture a sign
/// stands for a leader or a crash.
fn role_words(
    host: &Host,
    role: &'static str,
    ring: Ring,
    is_plain: bool,
) -> (Option<String>, Option<String>) {
    let has_line = 3 <= ring.lines() + usize::from(is_plain);
    let usual = || has_line.then(|| translated(host.status().name()).to_owned());
    match host.status() {
        Status::Leader => (usual(), host.is_paused().then(|| translated(role).to_owned())),
        Status::Crashed => (usual(), None),
        Status::Follower if role == Status::Follower.name() => (None, None),
        Status::Candidate if is_plain => (None, Some(tr!("wants votes"))),
        Status::Candidate if role == Status::Candidate.name() && has_line => (usual(), None),
        _ => (None, Some(translated(role).to_owned())),
    }
}

/// The lines inside a server: its name, its role, and last its term or its value.
fn words(
    host: &Host,
    role: Option<String>,
    last: Option<String>,
    has_sign: bool,
    radius: f64,
    ring: Ring,
) -> Html {
    let (id, status) = (host.id(), host.status());
    let name = match status {
        Status::Leader if has_sign => format!("{} {id}", text::sign(status)),
        Status::Crashed if role.is_none() => format!("{id} {}", text::sign(status)),
        _ => id.to_string(),
    };
    // As in the style sheet.
    let name_size = (1.25 * ring.letters).clamp(21.0, 27.0).max(ring.letters);
    let mut lines = vec![("name", name, name_size)];
    if let Some(role) = role {
        lines.insert(usize::from(status != Status::Leader), ("status", role, ring.letters));
    }
    lines.extend(last.filter(|_| 1 < ring.lines()).map(|last| ("term", last, ring.letters)));
    let mut top = -lines.iter().map(|(.., size)| size + 1.5).sum::<f64>() / 2.0;
    let line = |(class, words, size): (&'static str, String, f64)| {
        let middle = top + (size + 1.5) / 2.0;
        top += size + 1.5;
        let room = 2.0 * (radius * radius - (middle.abs() + 0.3 * size).powi(2)).max(100.0).sqrt() - 8.0;
        fitted_line(class, words, middle + 0.34 * size, size, room)
    };
    lines.into_iter().map(line).collect()
}

/// What its tag doesn't say: the state of a crashed disk, unusual settings, its lease and its region.
pub(super) fn remarks(host: &Host, inputs: StageInputs<'_>) -> String {
    let (world, status) = (inputs.run.world(), host.status());
    let role = role_text(host, membership_for(host, world));
    let mut remarks = Vec::from_iter(inputs.sites.get(usize::from(host.id().number()) - 1).cloned());
    remarks.extend((status == Status::Crashed && role != status.name()).then(|| translated(role).to_owned()));
    remarks.extend(notes(host, world));
    remarks.extend(lease(world, host).map(|_| tr!("lease")));
    remarks.join(translated(", "))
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
    if let Some(Role::Candidate(candidate)) = role(host).filter(|_| !inputs.player.waits_for_answer()) {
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
        <g class="witness" transform={translate(Vector { x, y: 0.0 })}>
            <rect x={px(-width / 2.0)} y="-11" width={px(width)} height="22" rx="11" />
            <text y="5">{ numbers }</text>
        </g>
    }
}

/// A voter is round and a learner is square. A paused server is hatched.
fn body(host: &Host, radius: f64, is_learner: bool) -> Html {
    let half = radius * 0.86;
    let shape = |class: &'static str, fill: Option<&'static str>| match is_learner {
        true => html! {
            <rect {class} {fill} x={px(-half)} y={px(-half)} width={px(2.0 * half)} height={px(2.0 * half)} rx="7" />
        },
        false => html! { <circle {class} {fill} r={px(radius)} /> },
    };
    html! {
        <>
            { shape("body", None) }
            if host.is_paused() {
                { shape("hatch", Some("url(#hatch)")) }
            }
        </>
    }
}
