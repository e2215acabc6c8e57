//! Draws the links between the servers. If the servers are arranged in a row, or a large cluster's links can't be clicked, a link is only
//! drawn if it is cut, has a fault, or can be tapped.

use raft::Pace;
use scenario::Symbol;
use sim::{Endpoint, Interception};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use super::one_way;
use super::sides::NetworkSide;
use crate::features::prelude::*;
use crate::features::shared::{dial, quantity};
use crate::features::stage;
use crate::features::stage::geometry::{Layout, Plate, Space, Trajectory};
use crate::features::stage::inputs::{LinkUse, StageInputs, press_handlers};

use crate::ui::point::Rect;

/// The largest cluster in which all links are drawn even if they can't be clicked. In a larger cluster, idle links would fill the
/// picture. A larger cluster also has room for round-trip times only on the leader's links.
const MAX_WITH_ALL_LINKS: usize = 5;
const NARROW_PX: u32 = 400;

#[derive(Clone, PartialEq, Default, Debug)]
pub(crate) struct LinksView {
    pub(crate) links: Vec<LinkView>,
    /// A note on the faults that most links share.
    pub(crate) everywhere: String,
    /// Whether every link can be reached with the Tab key.
    reachable: bool,
    usage: LinkUse,
}

/// The link between two servers.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct LinkView {
    /// The direction from the lower server ID to the higher one, and then the reverse direction.
    directions: [DirectionView; 2],
    /// Whether the link connects two sides of a partition. The gap between the sides already shows that such a link is cut.
    crosses_partition: bool,
    chosen: bool,
    /// The link's round-trip time if the run comes from *Plan a cluster*, and otherwise empty.
    round_trip: String,
}

/// One direction of a link.
#[derive(Clone, PartialEq, Eq, Debug)]
struct DirectionView {
    from: ServerId,
    to: ServerId,
    cut: bool,
    /// A description of the faults in this direction, such as loss or delay. Empty if there are none.
    faults: String,
    /// How much of a snapshot has been sent in this direction, in percent.
    snapshot_percent: Option<u64>,
}

pub(crate) fn view(groups: &[NetworkSide], inputs: StageInputs<'_>) -> LinksView {
    let world = inputs.run.world();
    let side = |host: &Host| groups.iter().position(|group| group.servers.contains(host.id()));
    let link = |(a, b): (&Host, &Host)| LinkView {
        directions: [way(inputs, a, b), way(inputs, b, a)],
        crosses_partition: side(a) != side(b),
        chosen: inputs.marked.link == Some((a.id(), b.id())),
        round_trip: round_trip(inputs, a.id(), b.id()).unwrap_or_default(),
    };
    let hosts = world.hosts();
    let pairs = hosts.iter().enumerate().flat_map(|(i, a)| hosts[i + 1..].iter().map(move |b| (a, b)));
    let mut links: Vec<LinkView> = pairs.map(link).collect();
    let are_alike = links.iter().flat_map(|link| &link.directions).all(|way| way.faults.is_empty());
    let everywhere = if are_alike && inputs.player.shows(Symbol::Delays) {
        let shared = quantity::write(sim::SettingUnit::Span, world.setup().latency.into());
        tr!("All links: {shared}")
    } else {
        take_shared_faults(&mut links).unwrap_or_default()
    };
    LinksView { links, everywhere, reachable: inputs.cuts(), usage: inputs.controls.links }
}

/// The label with a link's round-trip time, if the run comes from *Plan a cluster*.
fn round_trip(inputs: StageInputs<'_>, a: ServerId, b: ServerId) -> Option<String> {
    let world = inputs.run.world();
    let max =
        if inputs.room.size.is_some_and(|(width, _)| width < NARROW_PX) { 3 } else { MAX_WITH_ALL_LINKS };
    if inputs.symbols.sites.is_empty()
        || max < world.hosts().len() && ![Some(a), Some(b)].contains(&world.leader())
    {
        return None;
    }
    let one_way = |from, to| Some(world.link(from, to).latency?.min.as_micros());
    let micros = one_way(a, b)? + one_way(b, a)?;
    // Round in the same way as *Plan a cluster* does.
    Some(text::millis(raft::Duration::from_micros(micros + if micros < 10_000 { 50 } else { 500 })))
}

/// If most links have the same fault description, removes that description from those links, and returns a single note to show instead.
/// Does nothing if any link is free of faults.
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
    // Latency that results from the distance between two regions isn't shown as a fault.
    let tells_delay = inputs.symbols.sites.is_empty() && inputs.symbols.has_delays;
    let usual =
        if tells_delay { world.setup().latency } else { link.latency.unwrap_or(world.setup().latency) };
    let mut faults = dial::faults(link, usual);
    if tells_delay
        && faults.is_empty()
        && let Some(delay) = delay(world, from.id(), to.id())
    {
        faults = format!("+{}", text::millis(delay));
    }
    DirectionView {
        from: from.id(),
        to: to.id(),
        cut: link.cut && inputs.viewpoint.alone.is_none(),
        faults,
        snapshot_percent: snapshot_percent(from, to),
    }
}

/// The delay that an `intercept` rule adds to all messages on a link, if there is such a rule.
fn delay(world: &World, from: ServerId, to: ServerId) -> Option<Duration> {
    let is = |end: Option<Endpoint>, server| end.is_none_or(|end| end == Endpoint::Server(server));
    world.rules().iter().find_map(|(pattern, how)| match *how {
        Interception::Delay(delay)
            if pattern.kind.is_none() && is(pattern.from, from) && is(pattern.to, to) =>
        {
            Some(delay)
        }
        _ => None,
    })
}

/// How much of its snapshot the leader `from` has sent to the follower `to`.
fn snapshot_percent(from: &Host, to: &Host) -> Option<u64> {
    let (_, leader) = from.leading()?;
    let (_, progress) = leader.followers().find(|(follower, _)| *follower == to.id())?;
    let Pace::Snapshot { offset, .. } = progress.pace else {
        return None;
    };
    // Show nothing if the follower already has the snapshot but the leader doesn't know yet, or if no chunk has arrived.
    if from.log().base_index() <= to.log().base_index() || offset == 0 {
        return None;
    }
    let all = from.snapshot().map_or(1, |snapshot| snapshot.data.len() as u64).max(1);
    Some((offset * 100 / all).min(100))
}

impl LinkView {
    /// A description of the link for screen readers.
    pub(crate) fn label(&self) -> String {
        let [DirectionView { from: low, to: high, cut, .. }, back] = &self.directions;
        let cut = match (cut, back.cut) {
            (false, false) => tr!("intact"),
            (true, true) => tr!("cut in both directions"),
            (true, false) => tr!("cut from {low} to {high}"),
            (false, true) => tr!("cut from {high} to {low}"),
        };
        let mut label = tr!("Link {low}–{high}: {cut}");
        label.extend((!self.round_trip.is_empty()).then(|| tr!("; round trip {}", self.round_trip)));
        for DirectionView { from, to, faults, snapshot_percent, .. } in &self.directions {
            label.extend((!faults.is_empty()).then(|| tr!("; {from} to {to}: {faults}")));
            label.extend(
                snapshot_percent.map(|percent| tr!("; {from} has sent {percent} % of its snapshot to {to}")),
            );
        }
        label
    }

    /// Whether the link is drawn even when idle links are hidden. A cut between two sides of a partition doesn't count, because the gap
    /// between the sides already shows it.
    fn is_drawn(&self) -> bool {
        let has_fault = self.directions.iter().any(|way| !way.faults.is_empty());
        let is_cut = self.directions.iter().all(|way| way.cut);
        !self.crosses_partition && (has_fault || is_cut) || self.chosen || !self.round_trip.is_empty()
    }

    fn class(&self, usage: LinkUse) -> Classes {
        classes!(
            "link",
            (self.is_drawn() || usage == LinkUse::Offered).then_some("seen"),
            self.crosses_partition.then_some("parts"),
            self.directions.iter().all(|way| way.cut).then_some("cut"),
            self.chosen.then_some("chosen"),
            self.directions.iter().any(|way| !way.faults.is_empty()).then_some("faulty"),
        )
    }
}

/// Draws the links. A click on a link cuts or heals it, if `view.usage` allows that.
pub(crate) fn draw_links((view, layout, on): &(LinksView, Layout, Callback<Command>)) -> Html {
    let are_buttons = view.usage != LinkUse::None;
    let draws_idle = layout.shape.is_ring()
        && (layout.servers.len() as usize <= MAX_WITH_ALL_LINKS
            || matches!(view.usage, LinkUse::Visible | LinkUse::Hidden));
    let (role, label) = are_buttons.then_some(("group", translated("Links"))).unzip();
    // In a large ring, first draw the long links that run through the middle. If they were drawn last, they would completely cover a
    // shorter link.
    let (long, short): (Vec<_>, Vec<_>) = view.links.iter().partition(|link| {
        let DirectionView { from, to, .. } = link.directions[0];
        let between = layout.servers.iter().filter(|server| from < *server && *server < to).count();
        2 <= between && between + 4 <= layout.servers.len() as usize
    });
    let is_button = |link: &LinkView| match view.usage {
        LinkUse::None => false,
        LinkUse::Visible => !link.crosses_partition && (draws_idle || link.is_drawn()),
        LinkUse::Hidden | LinkUse::Offered => true,
    };
    let first = view.links.iter().find(|link| view.usage == LinkUse::Visible && is_button(link));
    let tabindex =
        |link| is_button(link).then_some(if view.reachable || first == Some(link) { "0" } else { "-1" });
    html! {
        <g class={draws_idle.then_some("few-links")} {role} aria-label={label} onkeydown={move_focus}>
            for link in long.into_iter().chain(short) {
                { draw(link, tabindex(link), *layout, view, on) }
            }
        </g>
    }
}

/// Moves the keyboard focus between links with the up and down arrow keys, so that all links together need only one tab stop.
fn move_focus(event: KeyboardEvent) {
    let step = match &*event.key() {
        "ArrowDown" => Element::next_element_sibling,
        "ArrowUp" => Element::previous_element_sibling,
        _ => return,
    };
    event.prevent_default();
    let mut others = std::iter::successors(event.target_dyn_into::<Element>(), step).skip(1);
    if let Some(next) = others.find(|other| other.has_attribute("tabindex")) {
        // The cast works because SVG elements have a `focus` method, too.
        let _ = next.unchecked_into::<HtmlElement>().focus();
    }
}

/// Draws one link. The link is a button if `tabindex` is `Some`.
fn draw(
    link: &LinkView,
    tabindex: Option<&'static str>,
    layout: Layout,
    view: &LinksView,
    on: &Callback<Command>,
) -> Html {
    let DirectionView { from: low, to: high, .. } = link.directions[0];
    let (onclick, onkeydown) = press_handlers(on, stage::Command::ToggleLink(low, high).into(), false);
    let label = link.label();
    let line = |class: &'static str| html! { <path {class} d={layout.link(low, high).path()} /> };
    if tabindex.is_none() {
        // Hide the link from screen readers unless it is cut.
        let is_cut = link.directions.iter().any(|way| way.cut);
        return html! {
            <g class={link.class(view.usage)} role={is_cut.then_some("img")} aria-label={is_cut.then_some(label)} aria-hidden={(!is_cut).then_some("true")}>
                { line("line") }
            </g>
        };
    }
    html! {
        <g class={link.class(view.usage)} role="button" {tabindex} aria-label={label.clone()} aria-description={translated("Click to cut or heal it")}
            data-link={format!("{}-{}", low.number(), high.number())} {onclick} {onkeydown}>
            <title>{ label }{ translated(". ") }{ translated("Click to cut or heal it") }</title>
            { line("wire") }
            { line("line") }
        </g>
    }
}

/// Returns two layers. The first has the arrows of links that are cut in one direction. The second has the labels for cuts and faults, as
/// far as there is room. Screen readers get the same facts from each link's description.
pub(crate) fn labels(view: &LinksView, space: &mut Space, inputs: StageInputs<'_>) -> (Html, Html) {
    let (layout, mut drawn) = (space.layout, Vec::new());
    let mut arrows = Vec::new();
    let own = |way: &DirectionView| layout.link(way.from, way.to).lane();
    let links = || view.links.iter().filter(|link| !link.crosses_partition);
    for link in links() {
        let [forward, back] = &link.directions;
        if forward.cut && back.cut {
            drawn.extend(cut_cross(layout.link(forward.from, forward.to), link, view, space));
        } else if let Some(way) = link.directions.iter().find(|way| way.cut) {
            if [way.from, way.to].iter().any(|end| inputs.run.world().server(*end).is_none()) {
                // One of the servers has crashed, so an arrow would wrongly suggest that messages get through.
                drawn.extend(cross(own(way), space));
                continue;
            }
            arrows.push(one_way::draw(way.from, way.to, space));
        }
    }
    let mut put = |class: &'static str, way: Trajectory, words: &str, short: &str| {
        let plates = [words, short]
            .into_iter()
            .filter(|words| !words.is_empty())
            .map(|words| Plate::line(words, layout));
        drawn.extend(
            plates.into_iter().find_map(|plate| Some(plate.label(class, space.on(way, plate.size)?))),
        );
    };
    for link in links() {
        let [forward, back] = &link.directions;
        let both = layout.link(forward.from, forward.to);
        if inputs.symbols.labels_faults && forward.faults == back.faults {
            put("fault slow", both, &forward.faults, "");
        } else if inputs.symbols.labels_faults {
            for way in link.directions.iter().filter(|way| !way.faults.is_empty()) {
                put("fault slow", own(way), &tr!("to {}: {}", way.to, way.faults), &way.faults);
            }
        }
        put("distance", both, &link.round_trip, "");
        for way in &link.directions {
            if let Some(percent) = way.snapshot_percent {
                put("progress", own(way), &tr!("{} % of snapshot sent", percent), "");
            }
        }
    }
    if inputs.symbols.labels_faults && !view.everywhere.is_empty() {
        let plate = Plate::line(&view.everywhere, layout);
        drawn.extend(
            layout
                .servers
                .iter()
                .find_map(|server| Some(plate.label("fault slow", space.beside(server, plate.size)?))),
        );
    }
    (arrows.into_iter().collect(), drawn.into_iter().collect())
}

/// Draws the ✕ on a cut link. If possible, the ✕ avoids other links, which would otherwise look cut, too.
fn cut_cross(way: Trajectory, link: &LinkView, view: &LinksView, space: &mut Space) -> Option<Html> {
    /// The positions to try for the ✕, in order of preference. Each is in thousandths of the link's length.
    const PLACES: [u64; 7] = [500, 400, 600, 300, 700, 200, 800];
    const MARGIN: f64 = 2.0;
    let layout = space.layout;
    let others = view.links.iter().filter(|other| *other != link && !other.crosses_partition);
    let others: Vec<_> =
        others.map(|other| layout.link(other.directions[0].from, other.directions[0].to)).collect();
    let plate = Plate::cross(layout);
    let areas = PLACES.map(|part| Rect::new(way.at(part), plate.size));
    let clear: Vec<Rect> =
        areas.into_iter().filter(|area| others.iter().all(|other| other.avoids(*area, MARGIN))).collect();
    space.place(&clear).map(|at| plate.label("fault bare", at)).or_else(|| cross(way, space))
}

/// Draws a ✕ at any free position on a link.
fn cross(way: Trajectory, space: &mut Space) -> Option<Html> {
    let plate = Plate::cross(space.layout);
    Some(plate.label("fault bare", space.on(way, plate.size)?))
}
