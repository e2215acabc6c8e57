//! The stage: the servers in a ring, and the messages between them.

use sim::{Flight, MessageId};

use super::arc::{Left, Remaining, arc, timeout};
use super::bar::tools;
use super::clients::draw_clients;
use super::gaze::{Gaze, LOST_AFTER, progress};
use super::islands::{Labels, Side};
use super::links::LinksView;
use super::message::{MessageView, draw_message};
use super::pad::Pad;
use super::ring::{Ring, Trajectory, translate};
use super::server::ServerView;
use super::traces::LossView;
use super::{islands, links, plain, server, shape, traces};
use crate::features::prelude::*;
use crate::features::shared::pace::SteadyPace;
use crate::features::shared::pane::{Backdrop, Drawing};
use crate::ui::point::{Vector, px};
use crate::ui::{Movement, keyed, memo, moving};

pub(crate) use super::bar::{Bar, bar};

/// The parts of the stage that only change when something happens.
#[derive(Clone, PartialEq)]
pub(crate) struct Ground {
    ring: Ring,
    /// The sides of a partition, if there is one.
    groups: Vec<Side>,
    links: LinksView,
    servers: Vec<ServerView>,
    /// What can be seen of these.
    seen: Labels,
    /// Whether drawn lines cut links.
    cuts: bool,
    /// Whether beginners see it: only the servers react to clicks.
    is_plain: bool,
}

/// Most frames share the same background, and an [`Rc`] only compares addresses first if its content is `Eq`.
impl Eq for Ground {}

/// The content of the stage.
#[derive(Clone, PartialEq)]
pub(crate) struct PictureView {
    ground: Rc<Ground>,
    /// The remaining part of each server's election timeout.
    timers: Vec<(ServerId, Left)>,
    /// The remaining part of each leader's lease.
    leases: Vec<(ServerId, Left)>,
    /// The messages in flight, and where they are.
    messages: Vec<(MessageView, Course)>,
    losses: Vec<LossView>,
    flows: String,
    chain: Html,
    /// The clients, which beginners see in lessons.
    clients: Html,
}

/// The current content of the stage.
pub(crate) fn view(world: &World, gaze: Gaze<'_>) -> PictureView {
    view_on(Rc::new(ground(world, gaze)), world, gaze)
}

/// The current background.
pub(crate) fn ground(world: &World, gaze: Gaze<'_>) -> Ground {
    let hosts = world.hosts();
    let (ring, groups) = (Ring::new(hosts.iter().map(Host::id).collect()), islands::groups(world));
    Ground {
        ring,
        links: links::view(world, &groups, gaze),
        servers: hosts.iter().map(|host| server::view(world, host, ring, gaze)).collect(),
        seen: match gaze.is_plain {
            _ if gaze.player.waits_for_answer() => Labels::Servers,
            true => Labels::Share,
            false => Labels::Everything,
        },
        cuts: gaze.cuts(),
        is_plain: gaze.is_plain,
        groups,
    }
}

/// The moving parts, on a known background.
pub(crate) fn view_on(ground: Rc<Ground>, world: &World, gaze: Gaze<'_>) -> PictureView {
    let (hosts, ring, player) = (world.hosts(), ground.ring, gaze.player);
    // The other branch may have ended earlier.
    let pace = gaze.pace.filter(|_| world.now() == player.world().now());
    let left = |(host, left): (&Host, Remaining)| (host.id(), left.on(host, world.now(), pace));
    let losses = match gaze.traffic {
        None => traces::losses(world, gaze, ring, &ground.groups),
        Some(_) => Vec::new(),
    };
    PictureView {
        ground,
        timers: match gaze.is_plain {
            true if player.world().leader().is_some() && !player.reading.explains_timers() => Vec::new(),
            true => plain::timers(world).map(left).collect(),
            false => hosts.iter().filter_map(|host| Some(left((host, timeout(world, host)?)))).collect(),
        },
        leases: hosts.iter().filter_map(|host| Some(left((host, server::lease(world, host)?)))).collect(),
        messages: messages(world, ring, gaze, pace),
        losses,
        flows: match gaze.traffic {
            Some(traffic) if !gaze.is_plain => traces::flows(traffic, ring),
            _ => String::new(),
        },
        chain: traces::draw_chain(&gaze.lit.arrows, ring),
        clients: match gaze.is_plain && player.has_scenario() {
            true => draw_clients(player.run.operations(), ring),
            false => Html::default(),
        },
    }
}

/// Where a message is, or where it comes from if the browser moves it.
#[derive(Clone, PartialEq)]
pub(super) struct Course {
    place: Vector,
    movement: Option<Movement>,
}

impl Course {
    fn of(
        way: Trajectory,
        id: MessageId,
        flight: &Flight,
        now: Time,
        gaze: Gaze<'_>,
        pace: Option<SteadyPace>,
    ) -> Course {
        let stands = flight.waits || flight.held.is_some() || gaze.reduced_motion;
        let Some(pace) = pace.filter(|_| !stands) else {
            return Course { place: way.at(progress(now, gaze, id, flight)), movement: None };
        };
        let end = way.at(if flight.doomed { LOST_AFTER } else { 1_000 });
        let [sent, arrives] = [flight.sent, flight.arrives].map(|at| pace.moment_ms(at.as_micros()));
        let movement = Movement {
            // At its end it stays until the program notices.
            times: [sent, arrives, arrives + 1_000.0],
            transforms: [way.start, end, end]
                .map(|at| format!("translate({}px,{}px)", px(at.x), px(at.y)).into()),
        };
        Course { place: way.start, movement: Some(movement) }
    }
}

/// Messages that wait at a paused server form a row of this length. More of them would only be on top of the last one,
/// and thousands come while the page stays open.
const LONGEST_ROW: usize = 4;

/// The visible messages: all of them, or at high speeds only those that do not move.
fn messages(
    world: &World,
    ring: Ring,
    gaze: Gaze<'_>,
    pace: Option<SteadyPace>,
) -> Vec<(MessageView, Course)> {
    let stands = |id, flight: &Flight| {
        flight.held.is_some() || flight.waits || gaze.selection == Some(Selected::Message(id))
    };
    let shown = world.flights().filter(|(id, flight)| gaze.traffic.is_none() || stands(*id, flight));
    let mut views: Vec<(MessageView, Course)> = Vec::new();
    for (id, flight) in shown {
        let way = shape::way(&flight.packet, ring);
        let mut course = Course::of(way, id, flight, world.now(), gaze, pace);
        let (is_selected, number) = (gaze.selection == Some(Selected::Message(id)), gaze.lit.number(id));
        if flight.waits {
            let is_there = |(other, _): &&(MessageView, Course)| {
                other.flight.waits
                    && other.flight.packet.from() == flight.packet.from()
                    && other.flight.packet.to() == flight.packet.to()
            };
            let before = views.iter().filter(is_there).count();
            if LONGEST_ROW <= before && !is_selected && number.is_none() {
                continue;
            }
            course.place = course.place.plus(way.heading, -24.0 * before.min(LONGEST_ROW - 1) as f64);
        }
        let view = MessageView {
            id,
            flight: flight.clone(),
            heading: way.heading,
            is_selected,
            is_twice: traces::is_twice(world, id, &flight.packet),
            number,
            is_plain: gaze.is_plain,
        };
        views.push((view, course));
    }
    views
}

/// The leaders with a valid lease.
pub(crate) fn lease_holders(world: &World) -> ServerSet {
    let holds = |host: &&Host| server::lease(world, host).is_some();
    world.hosts().iter().filter(holds).map(Host::id).collect()
}

#[derive(PartialEq)]
pub(crate) struct PictureProps {
    pub(crate) view: PictureView,
    /// The toolbar, if it has any controls.
    pub(crate) bar: Option<Bar>,
    pub(crate) on: Callback<Command>,
}

/// The stage. This function renders what moves in every frame; the other parts are only rendered when
/// something happens to them.
pub(crate) fn picture(PictureProps { view, bar, on }: &PictureProps) -> Html {
    let ground = &view.ground;
    let ring = ground.ring;
    let is_main = bar.is_some();
    let view_box = ring.view_box().map(|number| px(number).to_string()).join(" ");
    html! {
        <div class={classes!("picture", ground.cuts.then_some("cutting"), ground.is_plain.then_some("plain-picture"))}>
            if !ground.links.everywhere.is_empty() {
                <p class="everywhere">{ format!("All links: {}", ground.links.everywhere) }</p>
            }
            <svg viewBox={view_box} role="group" aria-label="Cluster" aria-owns={is_main.then_some(LINKS)}>
                { memo(below, (ground.clone(), is_main, on.clone())) }
                <path class="flow" d={view.flows.clone()} />
                <g>
                    for (server, left) in view.timers.iter() {
                        { arc("deadline", ring.place(*server), ring.body + 7.0, *left, server.number()) }
                    }
                </g>
                <g>
                    for (server, left) in view.leases.iter() {
                        { arc("lease", ring.place(*server), ring.body - 6.0, *left, server.number()) }
                    }
                </g>
                { memo(above, (ground.clone(), on.clone())) }
                { view.chain.clone() }
                <g>
                    for lost in view.losses.iter() {
                        <g key={lost.id.0}>{ traces::loss(lost) }</g>
                    }
                </g>
                <g>
                    for (message, at) in view.messages.iter() {
                        { moving(message.id.0, translate(at.place), at.movement.clone(), memo(draw_message, (message.clone(), on.clone()))) }
                    }
                </g>
                { view.clients.clone() }
            </svg>
            if let Some(bar) = bar {
                { memo(tools, (bar.clone(), on.clone())) }
            }
        </div>
    }
}

/// The element with the links. They are drawn below the servers, but read after them.
const LINKS: &str = "links";

/// The parts below the messages: sides of a partition, links and servers. The picture of another branch is not the main
/// one.
fn below((ground, is_main, on): &(Rc<Ground>, bool, Callback<Command>)) -> Html {
    let ring = ground.ring;
    html! {
        <g>
            <defs>
                <pattern id="hatch" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                    <line class="hatch-line" y2="7" />
                </pattern>
            </defs>
            if !ground.groups.is_empty() {
                { memo(islands::draw_islands, (ground.groups.clone(), ground.seen, ring)) }
            }
            <g id={is_main.then_some(LINKS)}>
                { memo(links::draw_links, (ground.links.clone(), ring, on.clone())) }
            </g>
            if ground.cuts {
                <Pad {ring} {on} />
            }
            <g>
                for server in ground.servers.iter() {
                    { keyed(u64::from(server.id.number()), server::draw_server, (server.clone(), on.clone())) }
                }
            </g>
        </g>
    }
}

/// The parts between servers and messages: faults, and buttons to heal links.
fn above((ground, on): &(Rc<Ground>, Callback<Command>)) -> Html {
    let ring = ground.ring;
    html! {
        <g>
            { memo(links::draw_faults, (ground.links.clone(), ring)) }
            if !ground.groups.is_empty() {
                { memo(islands::draw_tears, (ground.groups.clone(), ring, ground.is_plain, on.clone())) }
            }
        </g>
    }
}

/// The picture of the cluster, on a background that only changes with an event or a lease.
pub(crate) const PANE: Pane = Pane::new(Follows::Actions, |hall, _| {
    let ground = Rc::new(ground(hall.world(), Gaze::of(&hall.enter())));
    Drawing::Moving(Box::new(Scenery { ground, of: depends_on(hall.world()) }))
});

struct Scenery {
    ground: Rc<Ground>,
    of: (u64, ServerSet),
}

fn depends_on(world: &World) -> (u64, ServerSet) {
    (world.events(), lease_holders(world))
}

impl Backdrop for Scenery {
    fn fits(&self, hall: &Hall) -> bool {
        self.of == depends_on(hall.world())
    }

    fn show(&self, hall: &Hall, on: &Callback<Command>) -> Html {
        let hall = hall.enter();
        let view = view_on(self.ground.clone(), hall.world(), Gaze::of(&hall));
        let bar = (hall.scene == Scene::Full && !hall.presents).then(|| bar(&hall));
        memo(picture, PictureProps { view, bar, on: on.clone() })
    }
}

#[cfg(test)]
mod tests;
