//! Traces of messages: where they were lost, how they flow at speeds that are too high to follow one, and
//! the highlighted chain of causes.

use experiment::News;
use player::Dropped;
use player::traffic::is_heartbeat;
use raft::ClientId;
use sim::{Endpoint, EventKind, LossCause, MessageId, Packet};

use super::focus::StepFocus;
use super::inputs::{LOST_AFTER, StageInputs, progress};
use super::message::badge;
use super::plate::Plate;
use super::ring::Ring;
use super::space::Space;
use super::traffic::Traffic;
use super::trails::arrow;
use super::trajectory::Trajectory;
use super::wording;
use crate::features::prelude::*;
use crate::ui::point::{Vector, draw_arrow};

/// An ✕ where a message was lost.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct LossView {
    pub(super) id: MessageId,
    /// Its link, unless it was only a heartbeat, or has a wire.
    way: Option<Trajectory>,
    at: Vector,
    plate: Plate,
    /// Its age, in tenths of the time that it is visible.
    age: u64,
}

/// How long the ✕ of a lost message is visible, in virtual time.
const FADE_US: u64 = 20_000;

/// The messages that were lost recently, or by the latest step.
pub(super) fn losses(focus: &StepFocus, inputs: StageInputs<'_>, space: &mut Space) -> Vec<LossView> {
    let world = inputs.run.world();
    // In tenths of the time that it is visible.
    let age = |at: Time| world.now().since(at).as_micros() * 10 / FADE_US;
    let is_fresh = |moment: Moment| age(moment.at) < 10 || moment.events == world.events();
    let fresh = inputs.run.feed().latest(true).take_while(|item| is_fresh(item.moment()));
    let lost = fresh.filter_map(|item| {
        let News::Happened(event) = &item.news else { return None };
        let EventKind::Lost { id, packet, cause } = &event.kind else { return None };
        Some((*id, packet, where_lost(*cause), age(event.at).min(9)))
    });
    let dropped = inputs.dropped.filter(|dropped| age(dropped.at) < 10);
    let dropped = dropped.map(|Dropped { id, flight, at }| {
        (*id, &flight.packet, progress(*at, inputs, *id, flight), age(*at))
    });
    let place = |(id, packet, wanted, age): (MessageId, &Packet, u64, u64)| {
        let ends = [packet.from(), packet.to()];
        let way = ends.iter().all(|end| space.ring.has(*end)).then(|| space.ring.way(ends[0], ends[1]))?;
        let (lost, words) = (tr!("✕ lost"), wording::of(packet, inputs.run, inputs.is_plain).words);
        let is_quiet = is_heartbeat(packet)
            && !focus.has_heartbeats
            && inputs.dropped.is_none_or(|dropped| dropped.id != id);
        // While time runs, more than a word can't be read.
        let whole = (!inputs.player.is_moving()).then(|| vec![lost.clone(), words]);
        whole.into_iter().chain([vec![lost]]).filter(|_| !is_quiet).chain([vec!["✕".to_owned()]]).find_map(
            |lines| {
                let plate = Plate::new(lines, space.ring);
                let at = way.at(space.take_along(way, plate.half, wanted)?);
                let way = (!is_quiet && matches!(packet, Packet::Raft(_))).then_some(way);
                Some(LossView { id, way, at, plate, age: if inputs.player.is_at_step() { 0 } else { age } })
            },
        )
    };
    let mut losses: Vec<LossView> = dropped.into_iter().chain(lost).filter_map(place).collect();
    // A step shows why a client still waits, however long ago its answer was lost.
    if losses.is_empty() && inputs.player.is_at_step() && !inputs.player.is_free() {
        losses.extend(space.ring.clients().filter_map(|client| {
            let way = space.ring.wire(client, sender_of_lost_answer(client, inputs.run)?);
            let plate = Plate::line(tr!("✕ answer lost"), space.ring);
            Some(LossView {
                id: MessageId(client.0.into()),
                way: None,
                at: space.on(way, plate.half)?,
                plate,
                age: 0,
            })
        }));
    }
    losses
}

/// The leader that has applied a client's open request since it was last asked, and so has answered, if that answer isn't in flight.
fn sender_of_lost_answer(client: ClientId, run: &Experiment) -> Option<ServerId> {
    let asked = run.operations().latest(client).filter(|asked| asked.end.is_none())?;
    let (attempt, world) = (asked.attempts.last()?, run.world());
    let index = asked.effects.last().filter(|effect| attempt.moment < effect.moment)?.index?;
    let host = world.host(attempt.server)?;
    let has_answered =
        index <= host.leading()?.0.last_applied() && host.log().term_at(index) == Some(host.term());
    let is_in_flight = world.flights().any(|(_, flight)| flight.packet.to() == Endpoint::Client(client));
    (has_answered && !is_in_flight).then_some(attempt.server)
}

fn where_lost(cause: LossCause) -> u64 {
    match cause {
        LossCause::Intercepted | LossCause::LinkCut | LossCause::Dropped => 420,
        LossCause::Chance => LOST_AFTER,
        LossCause::ReceiverCrashed | LossCause::OtherCluster => 850,
    }
}

/// The links of lost messages, or their labels, which lie above all links.
pub(super) fn draw_losses(losses: &[LossView], are_links: bool) -> Html {
    let loss = |LossView { id, way, at, plate, age }: &LossView| {
        let drawn = match are_links {
            true => way.map(|way| arrow("one-way", way)).unwrap_or_default(),
            false => plate.label(classes!("fault", "lost", (plate.lines[0] == "✕").then_some("bare")), *at),
        };
        html! { <g key={id.0} opacity={(0 < *age).then(|| format!("0.{}", 10 - age))}>{ drawn }</g> }
    };
    html! { <g>{ for losses.iter().map(loss) }</g> }
}

/// The recent traffic between servers, in wedges that are wide at the sender and narrow at the receiver.
pub(super) fn flows(traffic: &Traffic, ring: Ring) -> String {
    let ends: Vec<Endpoint> = ring.servers.iter().map(Endpoint::Server).collect();
    let ways = ends.iter().flat_map(|from| ends.iter().map(move |to| (*from, *to)));
    let wedge = |(from, to)| match traffic.flow_width(from, to) {
        0 => String::new(),
        flow_width => wedge(ring.way(from, to).lane(), flow_width),
    };
    ways.map(wedge).collect()
}

fn wedge(way: Trajectory, flow_width: u8) -> String {
    let half = [0.0, 2.2, 4.0, 6.5, 9.0][usize::from(flow_width).min(4)];
    let edges = |at: Vector, half: f64| [half, -half].map(|half| at.plus(way.heading().turned(), half));
    let ([a, d], [b, c]) = (edges(way.start, half), edges(way.end, 0.6));
    format!("M{a}L{b}L{c}L{d}z")
}

/// The chain of causes, as far as its messages have arrived.
pub(super) fn draw_chain(arrows: &[(Endpoint, Endpoint, u32)], ring: Ring) -> Html {
    html! {
        <g class="chain" aria-hidden="true">
            { for arrows.iter().map(|(from, to, number)| cause(*from, *to, *number, ring)) }
        </g>
    }
}

fn cause(from: Endpoint, to: Endpoint, number: u32, ring: Ring) -> Html {
    // The other branch may have fewer servers.
    if from == to || !ring.has(from) || !ring.has(to) {
        return html! {};
    }
    let way = ring.way(from, to).lane();
    let mut path = way.path();
    // The end of a wire is hidden, and so is its head.
    draw_arrow(&mut path, [way.at(990), way.end], Some((12.0, 6.0)));
    html! {
        <>
            <path d={path} />
            { badge(way.at(500), number) }
        </>
    }
}
