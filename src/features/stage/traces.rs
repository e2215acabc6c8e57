//! Traces of messages: where they were lost, how they flow at speeds that are too high to follow one, and
//! the highlighted chain of causes.

use std::cell::LazyCell;

use experiment::News;
use player::Dropped;
use sim::{Endpoint, EventKind, LossCause, MessageId, Packet};

use super::gaze::{Gaze, LOST_AFTER, progress};
use super::islands::Side;
use super::links::CROSS;
use super::message::badge;
use super::ring::{Ring, Trajectory, translate};
use super::traffic::Traffic;
use super::{islands, shape};
use crate::features::prelude::*;
use crate::ui::point::{Vector, draw_arrow, px};

/// An ✕ where a message was lost.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct LossView {
    pub(super) id: MessageId,
    pub(super) at: Vector,
    /// Its age, in tenths of the time that it is visible.
    pub(super) age: u64,
}

/// How long the ✕ of a lost message is visible, in virtual time.
const FADE_US: u64 = 20_000;

/// The messages that were lost recently, or by the latest step.
pub(super) fn losses(world: &World, gaze: Gaze<'_>, ring: Ring, groups: &[Side]) -> Vec<LossView> {
    let labels = LazyCell::new(|| islands::labels(ring, groups));
    let age = |at: raft::Time| world.now().since(at).as_micros();
    let is_fresh = |moment: sim::Moment| age(moment.at) < FADE_US || moment.events == world.events();
    let fresh = gaze.feed.latest(true).take_while(|item| is_fresh(item.moment()));
    let lost = fresh.filter_map(|item| match &item.news {
        News::Happened(event) => match &event.kind {
            EventKind::Lost { id, packet, cause } => Some(LossView {
                id: *id,
                at: islands::clear_of(&labels, shape::way(packet, ring), where_lost(*cause)),
                age: (age(event.at) * 10 / FADE_US).min(9),
            }),
            _ => None,
        },
        _ => None,
    });
    let dropped =
        gaze.dropped.filter(|dropped| age(dropped.at) < FADE_US).map(|Dropped { id, flight, at }| {
            let way = shape::way(&flight.packet, ring);
            LossView { id: *id, at: way.at(progress(*at, gaze, *id, flight)), age: age(*at) * 10 / FADE_US }
        });
    lost.chain(dropped).collect()
}

fn where_lost(cause: LossCause) -> u64 {
    match cause {
        LossCause::Intercepted => 100,
        LossCause::LinkCut | LossCause::Dropped => 420,
        LossCause::Chance => LOST_AFTER,
        LossCause::ReceiverCrashed => 1_000,
    }
}

pub(super) fn loss(LossView { at, age, .. }: &LossView) -> Html {
    let opacity = format!("0.{}", 10 - age.clamp(&1, &9));
    html! { <path class="cross lost" transform={translate(*at)} {opacity} d={CROSS} /> }
}

/// All recent traffic, in wedges that are wide at the sender and narrow at the receiver.
pub(super) fn flows(traffic: &Traffic, ring: Ring) -> String {
    let client = Endpoint::Client(World::VISITOR);
    let ends: Vec<Endpoint> = ring.servers.iter().map(Endpoint::Server).chain([client]).collect();
    let ways = ends.iter().flat_map(|from| ends.iter().map(move |to| (*from, *to)));
    let wedge = |(from, to)| match traffic.breadth(from, to) {
        0 => String::new(),
        breadth => wedge(shape::between(from, to, ring, 4.0), breadth),
    };
    ways.map(wedge).collect()
}

fn wedge(way: Trajectory, breadth: u8) -> String {
    let half = [0.0, 2.2, 4.0, 6.5, 9.0][usize::from(breadth).min(4)];
    let aside = way.heading.turned();
    let corners = [
        way.start.plus(aside, half),
        way.end.plus(aside, 0.6),
        way.end.plus(aside, -0.6),
        way.start.plus(aside, -half),
    ];
    let corners = corners.map(|corner| format!("{} {}", px(corner.x), px(corner.y)));
    format!("M{}z", corners.join("L"))
}

/// The chain of causes, as far as its messages have arrived.
pub(super) fn draw_chain(arrows: &[(Endpoint, Endpoint, u32)], ring: Ring) -> Html {
    html! {
        <g class="chain" aria-hidden="true">
            { for arrows.iter().map(|(from, to, number)| arrow(*from, *to, *number, ring)) }
        </g>
    }
}

fn arrow(from: Endpoint, to: Endpoint, number: u32, ring: Ring) -> Html {
    // Only if the server exists: the other branch may have fewer.
    let stands = |end| match end {
        Endpoint::Server(server) => ring.servers.contains(server),
        Endpoint::Client(_) => true,
    };
    if from == to || !stands(from) || !stands(to) {
        return html! {};
    }
    let way = shape::between(from, to, ring, 0.0);
    let mut path = String::new();
    draw_arrow(&mut path, [way.start, way.end], Some((12.0, 6.0)));
    html! {
        <>
            <path d={path} />
            { badge(way.at(500), number) }
        </>
    }
}

/// Whether a copy of this message is in flight, too.
pub(super) fn is_twice(world: &World, id: MessageId, packet: &Packet) -> bool {
    world.flights().any(|(other, flight)| {
        other != id
            && flight.packet.from() == packet.from()
            && flight.packet.to() == packet.to()
            && flight.packet == *packet
    })
}
