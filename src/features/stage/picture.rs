//! The stage: the servers in a ring, and the messages between them.

use player::servers::all_servers;
use sim::{Flight, MessageId};

use super::arc::{Left, Remaining, arc, timeout};
use super::clients::draw_clients;
use super::inputs::{LOST_AFTER, StageInputs, progress};
use super::islands::{Labels, NetworkSide};
use super::links::LinksView;
use super::message::{MessageView, draw_message};
use super::pad::Pad;
use super::ring::{BODY, Ring, Trajectory, translate};
use super::server::ServerView;
use super::traces::LossView;
use super::{islands, links, message, plain, server, shape, traces};
use crate::features::prelude::*;
use crate::features::shared::pane::{Backdrop, Drawing};
use crate::ui::point::{Vector, px};
use crate::ui::{Movement, keyed, memo, moving, use_size};

/// The parts of the stage that only change when something happens.
#[derive(Clone, PartialEq)]
pub(crate) struct Background {
    ring: Ring,
    /// The sides of a partition, if there is one.
    groups: Vec<NetworkSide>,
    links: LinksView,
    servers: Vec<ServerView>,
    /// What the labels of the sides show.
    seen: Labels,
    /// Whether drawn lines cut links.
    cuts: bool,
    /// Whether beginners see it: only the servers react to clicks.
    is_plain: bool,
}

/// Most frames share the same background, and an [`Rc`] only compares addresses first if its content is `Eq`.
impl Eq for Background {}

/// The content of the stage.
#[derive(Clone, PartialEq)]
pub(crate) struct PictureView {
    background: Rc<Background>,
    /// The remaining part of each server's election timeout.
    timers: Vec<(ServerId, Left)>,
    /// The remaining part of each leader's lease.
    leases: Vec<(ServerId, Left)>,
    /// The messages in flight, and where they are.
    messages: Vec<(MessageView, Placement)>,
    losses: Vec<LossView>,
    flows: String,
    chain: Html,
    /// The clients, which beginners see.
    clients: Html,
}

/// The layout for the size of the picture.
pub(super) fn ring(inputs: StageInputs<'_>) -> Ring {
    let world = inputs.run.world();
    let ring = Ring::new(all_servers(world));
    // A lease comes and goes, and the servers must not move each time.
    let has_labels = inputs.is_plain
        || world.setup().config.lease_reads
        || world.hosts().iter().any(|host| !server::remarks(host, inputs).is_empty());
    let ring = if has_labels { ring.with_labels() } else { ring };
    // Beginners see clients between the servers, which need the room.
    let readable = if inputs.is_plain { 0.55 } else { 0.8 };
    inputs.size.map_or(ring, |(width, height)| ring.fitted(width.into(), height.into(), readable))
}

/// The current background.
pub(super) fn background(inputs: StageInputs<'_>) -> Rc<Background> {
    let world = inputs.run.world();
    let (ring, groups) = (ring(inputs), islands::groups(world));
    Rc::new(Background {
        ring,
        links: links::view(&groups, inputs),
        servers: world.hosts().iter().map(|host| server::view(host, ring, inputs)).collect(),
        seen: match inputs.is_plain {
            _ if inputs.player.waits_for_answer() => Labels::Servers,
            true => Labels::Share,
            false => Labels::Everything,
        },
        cuts: inputs.cuts(),
        is_plain: inputs.is_plain,
        groups,
    })
}

/// The moving parts, on a known background.
pub(super) fn view(background: Rc<Background>, inputs: StageInputs<'_>) -> PictureView {
    let (world, ring, player) = (inputs.run.world(), background.ring, inputs.player);
    let left = |(host, left): (&Host, Remaining)| (host.id(), left.on(host, world.now(), inputs.pace));
    let each = |of: fn(&World, &Host) -> Option<Remaining>| {
        world.hosts().iter().filter_map(|host| Some(left((host, of(world, host)?)))).collect()
    };
    PictureView {
        timers: match inputs.is_plain {
            true if player.world().leader().is_some() && !player.shows(scenario::Symbol::Timers) => {
                Vec::new()
            }
            true => plain::timers(world).map(left).collect(),
            false => each(timeout),
        },
        leases: each(server::lease),
        messages: messages(ring, inputs),
        losses: if inputs.traffic.is_none() {
            traces::losses(inputs, ring, &background.groups)
        } else {
            Vec::new()
        },
        flows: match inputs.traffic {
            Some(traffic) if !inputs.is_plain => traces::flows(traffic, ring),
            _ => String::new(),
        },
        chain: traces::draw_chain(&inputs.highlight.arrows, ring),
        clients: match inputs.is_plain && player.scene != Scene::Welcome {
            true => draw_clients(player.run.operations(), ring),
            false => Html::default(),
        },
        background,
    }
}

/// Where a message is, or where it comes from if the browser moves it.
#[derive(Clone, PartialEq)]
pub(super) struct Placement {
    position: Vector,
    movement: Option<Movement>,
}

fn placement(way: Trajectory, id: MessageId, flight: &Flight, inputs: StageInputs<'_>) -> Placement {
    let is_still = flight.waits || flight.held.is_some() || inputs.reduced_motion;
    let Some(pace) = inputs.pace.filter(|_| !is_still) else {
        return Placement {
            position: way.at(progress(inputs.run.world().now(), inputs, id, flight)),
            movement: None,
        };
    };
    let end = way.at(if flight.doomed { LOST_AFTER } else { 1_000 });
    let [sent, arrives] = [flight.sent, flight.arrives].map(|at| pace.moment_ms(at.as_micros()));
    // At its end it stays until the program notices.
    let times = [sent, arrives, arrives + 1_000.0];
    let moved = |at: Vector| format!("translate({}px,{}px)", px(at.x), px(at.y)).into();
    let transforms = [way.start, end, end].map(moved);
    Placement { position: way.start, movement: Some(Movement { times, transforms }) }
}

/// Messages that wait at a paused server form a row of this length. More of them would only be on top of the last one,
/// and thousands come while the page stays open.
const MAX_ROW_LENGTH: usize = 4;

/// The visible messages: all of them, or at high speeds only those that do not move.
fn messages(ring: Ring, inputs: StageInputs<'_>) -> Vec<(MessageView, Placement)> {
    let is_selected = |id| inputs.selection == Some(Selected::Message(id));
    let is_still = |id, flight: &Flight| flight.held.is_some() || flight.waits || is_selected(id);
    let is_shown = |(id, flight): &(MessageId, &Flight)| inputs.traffic.is_none() || is_still(*id, flight);
    // A beginner's first picture has no messages: they are left from setting the lesson up, and nothing has explained them.
    if inputs.is_plain && inputs.player.sentence() == Some(0) && inputs.player.is_at_step() {
        return Vec::new();
    }
    let row = |flight: &Flight| (flight.waits, flight.packet.from(), flight.packet.to());
    let mut views: Vec<(MessageView, Placement)> = Vec::new();
    for (id, flight) in inputs.run.world().flights().filter(is_shown) {
        let way = shape::way(&flight.packet, ring);
        let mut placement = placement(way, id, flight, inputs);
        if flight.waits {
            let before = views.iter().filter(|(other, _)| row(&other.flight) == row(flight)).count();
            if MAX_ROW_LENGTH <= before && !is_selected(id) && inputs.highlight.number(id).is_none() {
                continue;
            }
            placement.position =
                placement.position.plus(way.heading, -24.0 * before.min(MAX_ROW_LENGTH - 1) as f64);
        }
        views.push((message::view(id, flight, way.heading, inputs), placement));
    }
    views
}

/// The stage. The picture of another branch is not the main one. This function renders what moves in every frame; the other parts are only
/// rendered when something happens to them.
pub(super) fn picture((view, is_main, on): &(PictureView, bool, Callback<Command>)) -> Html {
    let background = &view.background;
    let ring = background.ring;
    let is_main = *is_main;
    let view_box = ring.view_box().map(|number| px(number).to_string()).join(" ");
    let arcs = |class, all: &[(ServerId, Left)], r| {
        let arcs = all.iter().map(|&(id, left)| arc(class, ring.position(id), r, left, id.number()));
        html! { <g>{ for arcs }</g> }
    };
    html! {
        <div class={classes!("picture", background.cuts.then_some("cutting"), background.is_plain.then_some("plain-picture"))}>
            if !background.links.everywhere.is_empty() {
                <p class="everywhere">{ background.links.everywhere.clone() }</p>
            }
            <svg viewBox={view_box} role="group" aria-label={translated("Cluster")} aria-owns={is_main.then_some(LINKS)}>
                { memo(below, (background.clone(), is_main, on.clone())) }
                <path class="flow" d={view.flows.clone()} />
                { arcs("deadline", &view.timers, BODY + 7.0) }
                { arcs("lease", &view.leases, BODY - 3.0) }
                { memo(above, (background.clone(), on.clone())) }
                { view.chain.clone() }
                <g>{ for view.losses.iter().map(traces::loss) }</g>
                <g>
                    for (message, at) in view.messages.iter() {
                        { moving(message.id.0, translate(at.position), at.movement.clone(), memo(draw_message, (message.clone(), on.clone()))) }
                    }
                </g>
                { view.clients.clone() }
            </svg>
            if is_main {
                <Ruler on={on.clone()} />
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct RulerProps {
    on: Callback<Command>,
}

/// Reports the size of the picture.
#[component]
fn Ruler(RulerProps { on }: &RulerProps) -> Html {
    let (node, on) = (use_node_ref(), on.clone());
    use_size(&node, move |width, height| on.emit(super::Command::Resize(width, height).into()));
    html! { <div class="ruler" ref={node} /> }
}

/// The element with the links. They are drawn below the servers, but read after them.
const LINKS: &str = "links";

/// The parts below the messages: sides of a partition, links and servers. The picture of another branch is not the main
/// one.
fn below((background, is_main, on): &(Rc<Background>, bool, Callback<Command>)) -> Html {
    let ring = background.ring;
    html! {
        <g>
            <defs>
                <pattern id="hatch" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                    <line class="hatch-line" y2="7" />
                </pattern>
            </defs>
            if !background.groups.is_empty() {
                { memo(islands::draw_islands, (background.groups.clone(), background.seen, ring)) }
            }
            <g id={is_main.then_some(LINKS)}>
                { memo(links::draw_links, (background.links.clone(), ring, on.clone())) }
            </g>
            if background.cuts {
                <Pad {ring} {on} />
            }
            <g>
                for server in background.servers.iter() {
                    { keyed(u64::from(server.id.number()), server::draw_server, (server.clone(), on.clone())) }
                }
            </g>
        </g>
    }
}

/// The parts between servers and messages: faults, and buttons to heal links.
fn above((background, on): &(Rc<Background>, Callback<Command>)) -> Html {
    let ring = background.ring;
    html! {
        <g>
            { memo(links::draw_faults, (background.links.clone(), ring)) }
            if !background.groups.is_empty() {
                { memo(islands::draw_gaps, (background.groups.clone(), ring, background.is_plain, on.clone())) }
            }
        </g>
    }
}

/// The picture of the cluster, on a background that only changes with an event or a lease.
pub(crate) const PANE: Pane = Pane::new(Follows::Events, |cx, _| {
    let background = background(StageInputs::of(&cx.for_feature()));
    Drawing::Moving(Box::new(StageBackdrop { background, of: depends_on(cx.player) }))
});

struct StageBackdrop {
    background: Rc<Background>,
    of: (u64, ServerSet, ServerSet),
}

/// The number of events, the leaders with a valid lease, and the servers that the step names.
fn depends_on(player: &Player) -> (u64, ServerSet, ServerSet) {
    let world = player.world();
    let holders = world.hosts().iter().filter(|host| server::lease(world, host).is_some());
    (world.events(), holders.map(Host::id).collect(), super::state::named(player))
}

impl Backdrop for StageBackdrop {
    fn fits(&self, cx: &ViewContext) -> bool {
        self.of == depends_on(cx.player)
    }

    fn show(&self, cx: &ViewContext, on: &Callback<Command>) -> Html {
        memo(picture, (view(self.background.clone(), StageInputs::of(&cx.for_feature())), true, on.clone()))
    }
}

#[cfg(test)]
mod tests;
