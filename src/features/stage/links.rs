//! The links between the servers: intact, or cut in one or both directions, and their faults.

use raft::Pace;
use sim::{Endpoint, Status};

use super::inputs::{StageInputs, press_handlers};
use super::islands::NetworkSide;
use super::ring::{Ring, translate, turn};
use super::shape;
use crate::features::prelude::*;
use crate::features::shared::dial;
use crate::features::stage;
use crate::ui::point::{Vector, px};

/// With more servers, or in a narrower picture, only the leader's links have room for their round trips.
const MAX_WITH_ALL_ROUND_TRIPS: usize = 5;
const NARROW_PX: u32 = 400;

/// All links.
#[derive(Clone, PartialEq, Default, Debug)]
pub(super) struct LinksView {
    pub(super) links: Vec<LinkView>,
    /// A note on the faults that most links share.
    pub(super) everywhere: String,
    /// Whether the links can have the focus.
    reachable: bool,
    /// Whether beginners see them, who don't use them.
    are_buttons: bool,
}

/// The link between two servers.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct LinkView {
    /// From the lower number to the higher, and back.
    directions: [DirectionView; 2],
    /// Whether it connects two sides of a partition, whose gap shows that it is cut.
    crosses_partition: bool,
    /// Whether both servers are running.
    runs: bool,
    chosen: bool,
    /// Its round trip in the run of a plan, or empty.
    round_trip: String,
}

/// One direction of a link.
#[derive(Clone, PartialEq, Eq, Debug)]
struct DirectionView {
    from: ServerId,
    to: ServerId,
    cut: bool,
    /// Its faults.
    faults: String,
    /// The progress of a snapshot on this link.
    snapshot: Option<String>,
}

/// The links of a world.
pub(super) fn view(groups: &[NetworkSide], inputs: StageInputs<'_>) -> LinksView {
    let world = inputs.run.world();
    let side = |host: &Host| groups.iter().position(|group| group.servers.contains(host.id()));
    let link = |(a, b): (&Host, &Host)| LinkView {
        directions: [way(inputs, a, b), way(inputs, b, a)],
        crosses_partition: side(a) != side(b),
        runs: a.status() != Status::Crashed && b.status() != Status::Crashed,
        chosen: inputs.link == Some((a.id(), b.id())),
        round_trip: round_trip(inputs, a.id(), b.id()).unwrap_or_default(),
    };
    let hosts = world.hosts();
    let pairs = hosts.iter().enumerate().flat_map(|(i, a)| hosts[i + 1..].iter().map(move |b| (a, b)));
    let mut links: Vec<LinkView> = pairs.map(link).collect();
    let everywhere = take_shared_faults(&mut links).unwrap_or_default();
    LinksView { links, everywhere, reachable: inputs.cuts(), are_buttons: inputs.has_links }
}

/// The label of a link in the run of a plan.
fn round_trip(inputs: StageInputs<'_>, a: ServerId, b: ServerId) -> Option<String> {
    let world = inputs.run.world();
    let max =
        if inputs.size.is_some_and(|(width, _)| width < NARROW_PX) { 3 } else { MAX_WITH_ALL_ROUND_TRIPS };
    if inputs.sites.is_empty() || max < world.hosts().len() && ![Some(a), Some(b)].contains(&world.leader()) {
        return None;
    }
    let one_way = |from, to| Some(world.link(from, to).latency?.min.as_micros());
    let micros = one_way(a, b)? + one_way(b, a)?;
    // Rounded, as in the plan.
    Some(text::millis(raft::Duration::from_micros(micros + if micros < 10_000 { 50 } else { 500 })))
}

/// If every link has faults, removes those that most of them share, and says them once.
fn take_shared_faults(links: &mut [LinkView]) -> Option<String> {
    let faults = || links.iter().flat_map(|link| &link.directions).map(|way| &way.faults);
    let (all, count) = (faults().count(), |one: &String| faults().filter(|other| *other == one).count());
    if all <= 2 || faults().any(String::is_empty) {
        return None;
    }
    let shared = faults().find(|one| all < 2 * count(one))?.clone();
    let note = if count(&shared) == all { tr!("All links: {shared}") } else { tr!("Other links: {shared}") };
    for way in links.iter_mut().flat_map(|link| &mut link.directions).filter(|way| way.faults == shared) {
        way.faults.clear();
    }
    Some(note)
}

fn way(inputs: StageInputs<'_>, from: &Host, to: &Host) -> DirectionView {
    let world = inputs.run.world();
    let link = world.link(from.id(), to.id());
    // The distance between two regions is no fault.
    let usual = link.latency.filter(|_| !inputs.sites.is_empty()).unwrap_or(world.setup().latency);
    let faults = dial::faults(link, usual);
    DirectionView { from: from.id(), to: to.id(), cut: link.cut, faults, snapshot: snapshot(from, to) }
}

/// The progress of a snapshot from a leader to a follower.
fn snapshot(from: &Host, to: &Host) -> Option<String> {
    let (_, leader) = from.leading()?;
    let (_, progress) = leader.followers().find(|(follower, _)| *follower == to.id())?;
    let Pace::Snapshot { offset, .. } = progress.pace else {
        return None;
    };
    let all = from.snapshot().map_or(1, |snapshot| snapshot.data.len() as u64).max(1);
    Some(tr!("snapshot {} %", (offset * 100 / all).min(100)))
}

impl LinkView {
    /// A description of the link for screen readers.
    pub(super) fn label(&self) -> String {
        let [DirectionView { from: low, to: high, cut, .. }, back] = &self.directions;
        let cut = match (cut, back.cut) {
            (false, false) => tr!("intact"),
            (true, true) => tr!("cut in both directions"),
            (true, false) => tr!("cut from {low} to {high}"),
            (false, true) => tr!("cut from {high} to {low}"),
        };
        let mut label = tr!("Link {low}–{high}: {cut}");
        label.extend((!self.round_trip.is_empty()).then(|| tr!("; round trip {}", self.round_trip)));
        for DirectionView { from, to, faults, snapshot, .. } in &self.directions {
            label.extend((!faults.is_empty()).then(|| tr!("; {from} to {to}: {faults}")));
            label.extend(snapshot.as_ref().map(|snapshot| tr!("; {snapshot} sent to {to}")));
        }
        label
    }

    fn class(&self) -> Classes {
        classes!(
            "link",
            (!self.runs).then_some("idle"),
            self.crosses_partition.then_some("parts"),
            self.directions.iter().all(|way| way.cut).then_some("cut"),
            self.chosen.then_some("chosen"),
            self.directions.iter().any(|way| !way.faults.is_empty()).then_some("faulty"),
        )
    }
}

/// The line between two servers. A click cuts or heals the link.
pub(super) fn draw_links((view, ring, on): &(LinksView, Ring, Callback<Command>)) -> Html {
    html! {
        <g role={view.are_buttons.then_some("group")} aria-label={view.are_buttons.then_some(translated("Links"))}>
            for link in view.links.iter() {
                { draw(link, *ring, view, on) }
            }
        </g>
    }
}

fn draw(link: &LinkView, ring: Ring, view: &LinksView, on: &Callback<Command>) -> Html {
    let DirectionView { from: low, to: high, .. } = link.directions[0];
    let (from, to) = (ring.position(low), ring.position(high));
    let (onclick, onkeydown) = press_handlers(on, stage::Command::ToggleLink(low, high).into(), false);
    let label = link.label();
    let line = |class: &'static str| {
        html! { <line {class} x1={px(from.x)} y1={px(from.y)} x2={px(to.x)} y2={px(to.y)} /> }
    };
    if !view.are_buttons {
        // Only a cut is worth mentioning.
        let is_cut = link.directions.iter().any(|way| way.cut);
        return html! {
            <g class={link.class()} role={is_cut.then_some("img")} aria-label={is_cut.then_some(label)} aria-hidden={(!is_cut).then_some("true")}>
                { line("line") }
            </g>
        };
    }
    html! {
        <g class={link.class()} role="button" tabindex={if view.reachable { "0" } else { "-1" }} aria-label={label.clone()}
            data-link={format!("{}-{}", low.number(), high.number())} {onclick} {onkeydown}>
            <title>{ label }{ translated(". Click to cut or heal it") }</title>
            { line("wire") }
            { line("line") }
        </g>
    }
}

/// The symbols and labels of cuts and faults. They are drawn above the lines, so that no other link crosses
/// the text.
pub(super) fn draw_faults((view, ring): &(LinksView, Ring)) -> Html {
    html! {
        <g class="faults" aria-hidden="true">
            for link in view.links.iter() {
                { faults(link, *ring) }
            }
        </g>
    }
}

fn faults(LinkView { directions, crosses_partition, round_trip, .. }: &LinkView, ring: Ring) -> Html {
    let [forward, back] = directions;
    let along = |way: &DirectionView, part| ring.position(way.from).towards(ring.position(way.to), part);
    let has_one_label = forward.faults.is_empty() || back.faults.is_empty();
    html! {
        <>
            if !crosses_partition && forward.cut && back.cut {
                <path class="cross" transform={translate(along(forward, NEAR))} d={CROSS} />
            } else if !crosses_partition {
                { for directions.iter().filter(|way| way.cut).map(|way| one_way(way, ring)) }
            }
            if forward.faults.is_empty() && back.faults.is_empty() {
                { words("distance", along(forward, 0.5), round_trip) }
            } else if forward.faults == back.faults {
                { words("fault", along(forward, FAR), &forward.faults) }
            } else {
                for way in directions.iter().filter(|way| !way.faults.is_empty()) {
                    { words("fault", along(way, if has_one_label { 0.5 } else { 0.3 }), &format!("→{} {}", way.to, way.faults)) }
                }
            }
            for way in directions.iter() {
                { way.snapshot.as_ref().map(|snapshot| words("fault snap", along(way, 0.62), snapshot)) }
            }
        </>
    }
}

/// The position of the ✕ along a link: not in the middle, where links cross.
const NEAR: f64 = 0.4;
const FAR: f64 = 0.56;
/// An ✕ at the origin.
pub(super) const CROSS: &str = "M-7 -7L7 7M-7 7L7 -7";

/// An arrow for the direction that is cut, with an ✕ on it.
fn one_way(way: &DirectionView, ring: Ring) -> Html {
    let way = shape::between(Endpoint::Server(way.from), Endpoint::Server(way.to), ring, 0.0);
    html! {
        <g class="one-way" transform={translate(way.at(400))}>
            <path transform={turn(way.heading)} d="M-30 0H26M18 -6L28 0L18 6" />
            <path class="cross" d={CROSS} />
        </g>
    }
}

fn words(class: &'static str, at: Vector, words: &str) -> Html {
    let half = language::width(words) as f64 * 3.3 + 8.0;
    html! {
        if !words.is_empty() {
            <g {class} transform={translate(at)}>
                <rect x={px(-half)} y="-11" width={px(2.0 * half)} height="22" rx="11" />
                <text y="4">{ words }</text>
            </g>
        }
    }
}
