//! The links between the servers: intact, or cut in one or both directions, and their faults.

use raft::{Pace, ServerId};
use sim::{Host, Status, World};
use yew::prelude::*;

use super::gaze::{Gaze, pressed};
use super::islands::Side;
use super::ring::{Ring, Trajectory, translate, turn};
use crate::features::shared::dial;
use crate::features::{Command, stage};
use crate::ui::point::{Vector, px};

/// All links.
#[derive(Clone, PartialEq, Default, Debug)]
pub(super) struct LinksView {
    links: Vec<LinkView>,
    /// The faults that all links share.
    pub(super) everywhere: String,
    /// Whether the links can have the focus.
    reachable: bool,
    /// Whether beginners see them, who don't use them.
    is_plain: bool,
}

/// The link between two servers.
#[derive(Clone, PartialEq, Debug)]
struct LinkView {
    /// The lower number first.
    ends: (ServerId, ServerId),
    /// From the lower number to the higher, and back.
    ways: [WayView; 2],
    /// Whether it connects two sides of a partition, whose gap shows that it is cut.
    parts: bool,
    /// Whether both servers are running.
    runs: bool,
    chosen: bool,
}

/// One direction of a link.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
struct WayView {
    cut: bool,
    /// Its faults.
    faults: String,
    /// The progress of a snapshot on this link.
    snapshot: Option<String>,
}

/// The links of a world.
pub(super) fn view(world: &World, groups: &[Side], gaze: Gaze<'_>) -> LinksView {
    let hosts = world.hosts();
    let pairs = hosts.iter().enumerate().flat_map(|(i, a)| hosts[i + 1..].iter().map(move |b| (a, b)));
    let mut links: Vec<LinkView> = pairs.map(|(a, b)| link(world, groups, gaze, a, b)).collect();
    let mut everywhere = String::new();
    let all = || links.iter().flat_map(|link| &link.ways);
    if let Some(first) = all().next()
        && 2 < all().count()
        && all().all(|way| way.faults == first.faults)
    {
        everywhere.clone_from(&first.faults);
        links.iter_mut().flat_map(|link| &mut link.ways).for_each(|way| way.faults.clear());
    }
    LinksView { links, everywhere, reachable: gaze.cuts(), is_plain: gaze.is_plain }
}

fn link(world: &World, groups: &[Side], gaze: Gaze<'_>, a: &Host, b: &Host) -> LinkView {
    let ends = (a.id(), b.id());
    let runs = |host: &Host| host.status() != Status::Crashed;
    let together =
        groups.iter().any(|group| group.servers.contains(ends.0) && group.servers.contains(ends.1));
    LinkView {
        ends,
        ways: [way(world, a, b), way(world, b, a)],
        parts: !groups.is_empty() && !together,
        runs: runs(a) && runs(b),
        chosen: gaze.link == Some(ends),
    }
}

fn way(world: &World, from: &Host, to: &Host) -> WayView {
    let link = world.link(from.id(), to.id());
    WayView { cut: link.cut, faults: dial::faults(link, world.setup().latency), snapshot: snapshot(from, to) }
}

/// The progress of a snapshot from a leader to a follower.
fn snapshot(from: &Host, to: &Host) -> Option<String> {
    let (_, leader) = from.leading()?;
    let (_, progress) = leader.followers().find(|(follower, _)| *follower == to.id())?;
    let Pace::Snapshot { offset, .. } = progress.pace else {
        return None;
    };
    let all = from.snapshot().map_or(1, |snapshot| snapshot.data.len() as u64).max(1);
    Some(format!("snapshot {} %", (offset * 100 / all).min(100)))
}

#[cfg(test)]
impl LinksView {
    pub(super) fn labels(&self) -> Vec<String> {
        self.links.iter().map(LinkView::label).collect()
    }
}

impl LinkView {
    /// A description of the link for screen readers.
    fn label(&self) -> String {
        let (low, high) = self.ends;
        let [forth, back] = &self.ways;
        let cut = match (forth.cut, back.cut) {
            (false, false) => "intact".to_owned(),
            (true, true) => "cut in both directions".to_owned(),
            (true, false) => format!("cut from {low} to {high}"),
            (false, true) => format!("cut from {high} to {low}"),
        };
        let mut label = format!("Link {low}–{high}: {cut}");
        for (way, from, to) in [(forth, low, high), (back, high, low)] {
            if !way.faults.is_empty() {
                label.push_str(&format!("; {from} to {to}: {}", way.faults));
            }
            if let Some(snapshot) = &way.snapshot {
                label.push_str(&format!("; {snapshot} sent to {to}"));
            }
        }
        label
    }

    fn class(&self) -> Classes {
        classes!(
            "link",
            (!self.runs).then_some("idle"),
            self.parts.then_some("parts"),
            self.ways.iter().all(|way| way.cut).then_some("cut"),
            self.chosen.then_some("chosen"),
            self.ways.iter().any(|way| !way.faults.is_empty()).then_some("faulty"),
        )
    }
}

/// The line between two servers. A click cuts or heals the link.
pub(super) fn draw_links((view, ring, on): &(LinksView, Ring, Callback<Command>)) -> Html {
    html! {
        <g role={(!view.is_plain).then_some("group")} aria-label={(!view.is_plain).then_some("Links")}>
            for link in view.links.iter() {
                { draw(link, *ring, view, on) }
            }
        </g>
    }
}

fn draw(link: &LinkView, ring: Ring, view: &LinksView, on: &Callback<Command>) -> Html {
    let (low, high) = link.ends;
    let (from, to) = (ring.place(low), ring.place(high));
    let (onclick, onkeydown) = pressed(on, Command::Stage(stage::Command::TurnLink(low, high)), false);
    let label = link.label();
    let line = |class: Classes| {
        html! { <line {class} x1={px(from.x)} y1={px(from.y)} x2={px(to.x)} y2={px(to.y)} /> }
    };
    if view.is_plain {
        // Only a cut is worth mentioning.
        let is_cut = link.ways.iter().any(|way| way.cut);
        return html! {
            <g class={link.class()} role={is_cut.then_some("img")} aria-label={is_cut.then_some(label)} aria-hidden={(!is_cut).then_some("true")}>
                { line(classes!("line")) }
            </g>
        };
    }
    html! {
        <g class={link.class()} role="button" tabindex={if view.reachable { "0" } else { "-1" }} aria-label={label.clone()}
            data-link={format!("{}-{}", low.number(), high.number())} {onclick} {onkeydown}>
            <title>{ label }{ ". Click to cut or heal it" }</title>
            { line(classes!("wire")) }
            { line(classes!("line")) }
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

fn faults(link: &LinkView, ring: Ring) -> Html {
    let (low, high) = link.ends;
    let (from, to) = (ring.place(low), ring.place(high));
    let margin = ring.body + 14.0;
    let [forth, back] = &link.ways;
    let crosses = !link.parts && (forth.cut || back.cut);
    let directions = [
        (forth, Trajectory::new(from, to, margin, margin)),
        (back, Trajectory::new(to, from, margin, margin)),
    ];
    html! {
        <>
            if crosses && forth.cut && back.cut {
                <path class="cross" transform={translate(from.plus(to.minus(from), NEAR))} d={CROSS} />
            } else if crosses {
                for (way, at) in directions {
                    if way.cut {
                        { one_way(at) }
                    }
                }
            }
            if forth.faults == back.faults {
                { words("fault", from.plus(to.minus(from), FAR), &forth.faults) }
            } else {
                { words("fault", from.plus(to.minus(from), 0.3), &arrowed(&forth.faults, high)) }
                { words("fault", to.plus(from.minus(to), 0.3), &arrowed(&back.faults, low)) }
            }
            if let Some(snapshot) = &forth.snapshot {
                { words("fault snap", from.plus(to.minus(from), 0.62), snapshot) }
            }
            if let Some(snapshot) = &back.snapshot {
                { words("fault snap", to.plus(from.minus(to), 0.62), snapshot) }
            }
        </>
    }
}

/// Not in the middle, where links cross.
const NEAR: f64 = 0.4;
const FAR: f64 = 0.56;
/// An ✕ at the origin.
pub(super) const CROSS: &str = "M-7 -7L7 7M-7 7L7 -7";

fn arrowed(faults: &str, to: ServerId) -> String {
    if faults.is_empty() { String::new() } else { format!("→{to} {faults}") }
}

/// An arrow for the direction that is cut, with an ✕ on it.
fn one_way(way: Trajectory) -> Html {
    html! {
        <g class="one-way" transform={translate(way.at(400))}>
            <path transform={turn(way.heading)} d="M-30 0H26M18 -6L28 0L18 6" />
            <path class="cross" d={CROSS} />
        </g>
    }
}

fn words(class: &'static str, at: Vector, words: &str) -> Html {
    let half = words.chars().count() as f64 * 3.3 + 8.0;
    html! {
        if !words.is_empty() {
            <g {class} transform={translate(at)}>
                <rect x={px(-half)} y="-11" width={px(2.0 * half)} height="22" rx="11" />
                <text y="4">{ words }</text>
            </g>
        }
    }
}
