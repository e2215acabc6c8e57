//! The stage: the clients, the servers in a ring, and the messages between them.

use player::Named;
use player::servers::all_servers;

use super::arc::{Left, Remaining, arc};
use super::flights::Placement;
use super::focus::StepFocus;
use super::inputs::StageInputs;
use super::islands::{Labels, NetworkSide};
use super::links::LinksView;
use super::message::{MessageView, draw_message};
use super::offers::Offer;
use super::pad::Pad;
use super::ring::{BODY, LARGE_BODY, Ring, translate};
use super::server::ServerView;
use super::space::Space;
use super::traces::LossView;
use super::trails::trail;
use super::{clients, flights, islands, links, offers, replies, server, tally, timers, traces};
use crate::features::prelude::*;
use crate::features::shared::pane::{Backdrop, Drawing};
use crate::ui::point::{Vector, px};
use crate::ui::{keyed, memo, moving, use_size};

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
    /// Whether beginners see it.
    is_plain: bool,
    focus: StepFocus,
    /// The labels of links, the tallies, the clients and the explanation of a timer.
    labels: Html,
    /// The server whose timer is explained.
    taught: Option<ServerId>,
    /// The wires of the clients, and the arrows of one-way cuts.
    wires: Html,
    offers: Vec<Offer>,
    /// Whether each gap of a partition has a button that heals it.
    offers_healing: bool,
    /// The room that all this leaves for the messages.
    space: Space,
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
    /// The replies that have arrived.
    replies: Html,
}

/// The size of a picture that isn't measured. Its words can be read on a phone.
const UNMEASURED: (u32, u32) = (374, 300);

/// The layout for the size of the picture.
pub(super) fn ring(inputs: StageInputs<'_>) -> Ring {
    let world = inputs.run.world();
    let ring = Ring::new(all_servers(world)).with_clients(clients::present(inputs));
    // A lease comes and goes, and the servers must not move each time.
    let has_labels = inputs.is_plain && inputs.player.scene != Scene::Welcome
        || world.setup().config.lease_reads
        || world.hosts().iter().any(|host| !server::remarks(host, inputs).is_empty());
    let (width, height) = inputs.size.unwrap_or(UNMEASURED);
    let (width, height) = (f64::from(width), f64::from(height));
    // For a projector or a very large screen, a smaller picture is enlarged with its words.
    let zoom = match inputs.player.is_presenting {
        true => (width / 374.0).min(height / 250.0).clamp(1.0, 1.7),
        false => (width / 850.0).min(height / 560.0).max(1.0),
    };
    if has_labels { ring.with_labels() } else { ring }.fitted(width / zoom, height / zoom)
}

/// In a small picture, more tallies would leave no room for the messages.
const MAX_TALLIES: usize = 2;

/// The current background.
pub(super) fn background(inputs: StageInputs<'_>) -> Rc<Background> {
    let world = inputs.run.world();
    let (ring, groups, focus) = (ring(inputs), islands::groups(world), StepFocus::of(inputs));
    let links = links::view(&groups, inputs);
    let server = |host, votes, space: &mut Space| {
        let view = server::view(host, space, &focus, votes, inputs);
        view.areas.iter().for_each(|(at, half)| space.take(*at, *half));
        view
    };
    let mut space = Space::new(ring);
    // Otherwise *Heal* is one of the four actions, or a lesson does it.
    let offers_healing = inputs.has_tools || inputs.player.is_hands_on_task() && !inputs.is_plain;
    if !groups.is_empty() {
        let buttons = if offers_healing { islands::buttons(ring, &groups) } else { Vec::new() };
        islands::areas(ring, &groups).chain(buttons).for_each(|(at, half)| space.take(at, half));
    }
    // What stays longest is placed first, so that it doesn't jump.
    let mut servers: Vec<_> = world.hosts().iter().map(|host| server(host, None, &mut space)).collect();
    let (cuts, faults) = links::labels(&links, &mut space);
    let offers = offers::place(&mut space, inputs);
    let (counted, mut tallies) = (tally::tallies(inputs), Vec::new());
    for one in &counted {
        let drawn =
            (counted.len() <= MAX_TALLIES || ring.is_large()).then(|| tally::draw(one, &mut space)).flatten();
        let is_its =
            |(host, _): &(&Host, _)| host.id() == one.server && host.status() == sim::Status::Candidate;
        if let Some((host, view)) =
            world.hosts().iter().zip(&mut servers).find(is_its).filter(|_| drawn.is_none())
        {
            *view = server(host, Some(one.lines[0].clone()), &mut space);
        }
        tallies.extend(drawn);
    }
    let (taught, explanation) =
        inputs.explains_timers.then(|| timers::explanation(&mut space, inputs)).flatten().unzip();
    Rc::new(Background {
        ring,
        links,
        servers,
        focus,
        labels: html! { <>{ faults }<g>{ clients::figures(ring, inputs) }</g><g>{ for tallies }</g><g>{ explanation }</g></> },
        taught,
        wires: html! { <>{ cuts }{ clients::wires(ring, inputs) }</> },
        offers,
        offers_healing,
        space,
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
    let (world, ring, mut space) = (inputs.run.world(), background.ring, background.space.clone());
    let left = |(host, left): (&Host, Remaining)| (host.id(), left.on(host, world.now(), inputs.pace));
    let leases = world.hosts().iter().filter_map(|host| Some((host, server::lease(world, host)?)));
    PictureView {
        timers: timers::running(inputs).map(left).collect(),
        leases: leases.map(left).collect(),
        messages: flights::place(&mut space, &background.focus, inputs),
        replies: replies::draw(&replies::arrived(&background.focus, inputs), &mut space),
        losses: if inputs.traffic.is_none() {
            traces::losses(&background.focus, inputs, &mut space)
        } else {
            Vec::new()
        },
        flows: match inputs.traffic {
            Some(traffic) if !inputs.is_plain => traces::flows(traffic, ring),
            _ => String::new(),
        },
        chain: traces::draw_chain(&inputs.highlight.arrows, ring),
        background,
    }
}

/// The stage. The picture of another branch is not the main one. This function renders what moves in every frame; the other parts are only
/// rendered when something happens to them.
pub(super) fn picture((view, is_main, on): &(PictureView, bool, Callback<Command>)) -> Html {
    let background = &view.background;
    let ring = background.ring;
    let is_main = *is_main;
    let view_box = ring.view_box().map(|number| px(number).to_string()).join(" ");
    let timer = |&(id, left): &(ServerId, Left)| {
        let class = if background.taught == Some(id) { "deadline taught" } else { "deadline" };
        let is_follower =
            background.servers.iter().any(|server| server.id == id && server.status == sim::Status::Follower);
        arc(
            class,
            ring.position(id),
            if is_follower { BODY + 6.0 } else { LARGE_BODY + 4.0 },
            left,
            id.number(),
        )
    };
    let moved = |to: Vector| format!("translate({}px,{}px)", px(to.x), px(to.y));
    let lease =
        |&(id, left): &(ServerId, Left)| arc("lease", ring.position(id), LARGE_BODY - 3.0, left, id.number());
    html! {
        <div class={classes!("picture", background.cuts.then_some("cutting"))}>
            if !background.links.everywhere.is_empty() {
                <p class="everywhere unseen">{ background.links.everywhere.clone() }</p>
            }
            <svg viewBox={view_box} font-size={px(ring.letters)} role="group" aria-label={translated("Cluster")} aria-owns={is_main.then_some(LINKS)}>
                { memo(below, (background.clone(), is_main, on.clone())) }
                <path class="flow" d={view.flows.clone()} />
                <g>{ for view.messages.iter().filter_map(|(message, at)| Some(keyed(message.id.0, trail, (at.clone(), message.trail()?)))) }</g>
                { traces::draw_losses(&view.losses, true) }
                <g>{ view.replies.clone() }</g>
                <g>{ for view.timers.iter().map(timer) }</g>
                { memo(servers, (background.clone(), on.clone())) }
                <g>{ for view.leases.iter().map(lease) }</g>
                { view.chain.clone() }
                { traces::draw_losses(&view.losses, false) }
                <g>
                    for (message, at) in view.messages.iter() {
                        { moving(message.id.0, translate(at.position), at.movement(|part| moved(at.way.at(part))), memo(draw_message, (message.clone(), on.clone()))) }
                    }
                </g>
                { memo(above, (background.clone(), on.clone())) }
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

/// The parts below the messages: sides of a partition, and links. The picture of another branch is not the main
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
            <g>{ background.wires.clone() }</g>
            if background.cuts {
                <Pad {ring} {on} />
            }
        </g>
    }
}

fn servers((background, on): &(Rc<Background>, Callback<Command>)) -> Html {
    html! {
        <g>
            for server in background.servers.iter() {
                { keyed(u64::from(server.id.number()), server::draw_server, (server.clone(), on.clone())) }
            }
        </g>
    }
}

/// The parts above the messages: labels, clients and buttons.
fn above((background, on): &(Rc<Background>, Callback<Command>)) -> Html {
    let ring = background.ring;
    html! {
        <g>
            if !background.groups.is_empty() {
                { memo(islands::draw_labels, (background.groups.clone(), ring, background.is_plain, background.offers_healing.then(|| on.clone()))) }
            }
            { background.labels.clone() }
            <g>{ for background.offers.iter().map(|offer| offers::draw(offer, ring.letters, on)) }</g>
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
    of: (u64, ServerSet, Named),
}

/// The number of events, the leaders with a valid lease, and what the step names.
fn depends_on(player: &Player) -> (u64, ServerSet, Named) {
    let world = player.world();
    let holders = world.hosts().iter().filter(|host| server::lease(world, host).is_some());
    (world.events(), holders.map(Host::id).collect(), player.named())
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
