//! The marks where messages were lost.

use experiment::News;
use player::Dropped;
use player::traffic::is_routine;
use raft::ClientId;
use sim::{Endpoint, EventKind, LossCause, MessageId, Packet};

use super::trails::arrow;
use super::wording;
use crate::features::prelude::*;
use crate::features::stage::focus::StepFocus;
use crate::features::stage::geometry::{Plate, Shape, Space, Trajectory};
use crate::features::stage::inputs::{LOST_AFTER, StageInputs, progress};
use crate::ui::point::Vector;

/// An ✕ where a message was lost.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct LossView {
    pub(crate) id: MessageId,
    /// Its link, unless that is cut, or it was only a heartbeat, or has a wire.
    way: Option<Trajectory>,
    at: Vector,
    plate: Plate,
    has_words: bool,
    /// Its age, in tenths of the time that it is visible.
    age: u64,
}

/// How long the ✕ of a lost message is visible, in virtual time.
const FADE_US: u64 = 20_000;

/// The messages that were lost recently, or by the latest step.
pub(crate) fn losses(focus: &StepFocus, inputs: StageInputs<'_>, space: &mut Space) -> Vec<LossView> {
    let world = inputs.run.world();
    // In tenths of the time that it is visible.
    let age = |at: Time| world.now().since(at).as_micros() * 10 / FADE_US;
    let is_fresh = |moment: Moment| age(moment.at) < 10 || moment.events == world.events();
    let fresh = inputs.run.feed().latest(true).take_while(|item| is_fresh(item.moment()));
    let lost = fresh.filter_map(|item| {
        let News::Happened(event) = &item.news else { return None };
        let EventKind::Lost { id, packet, cause } = &event.kind else { return None };
        // On a link that works in any direction, a cross would say that it doesn't.
        let works = |from, to| !world.link(from, to).cut || !world.link(to, from).cut;
        let misleads = *cause == LossCause::LinkCut
            && matches!(packet, Packet::Raft(message) if works(message.from, message.to));
        (!misleads).then(|| (*id, packet, where_lost(*cause), age(event.at).min(9)))
    });
    let dropped = inputs.dropped.filter(|dropped| age(dropped.at) < 10);
    let dropped = dropped.map(|Dropped { id, flight, at }| {
        (*id, &flight.packet, progress(*at, inputs, *id, flight), age(*at))
    });
    let fades = inputs.player.is_moving() && !inputs.player.is_at_step();
    // On the start page, a newcomer would read “lost” as lost data.
    let mut has_room = inputs.player.scene != Scene::Welcome;
    let place = |(id, packet, wanted, age): (MessageId, &Packet, u64, u64)| {
        let ends = [packet.from(), packet.to()];
        let way =
            ends.iter().all(|end| space.layout.has(*end)).then(|| space.layout.way(ends[0], ends[1]))?;
        let lost = tr!("✕ lost");
        let wording::Wording { words, entry, .. } = wording::of(packet, inputs.run, inputs.is_plain);
        let is_quiet = is_routine(packet, world)
            && !focus.has_heartbeats
            && inputs.dropped.is_none_or(|dropped| dropped.id != id);
        let mut forms = Vec::new();
        if !is_quiet && has_room {
            // In a small picture, one explains the others.
            has_room = space.layout.shape == Shape::Ring;
            // While time runs, more than a word can't be read.
            if !inputs.player.is_moving() {
                forms.push((vec![lost.clone(), format!("“{words}”")], true));
            }
            // Otherwise it could be taken for an entry that has arrived.
            let short =
                entry.filter(|_| inputs.player.is_at_step()).map_or(lost, |(label, _)| format!("✕ {label}"));
            forms.push((vec![short], true));
        }
        forms.push((vec!["✕".to_owned()], false));
        forms.into_iter().find_map(|(lines, has_words)| {
            let plate = Plate::new(lines, space.layout);
            let at = way.at(space.take_along(way, plate.size, wanted)?);
            let way = (!is_quiet
                && matches!(packet, Packet::Raft(message) if !world.link(message.from, message.to).cut))
            .then_some(way);
            Some(LossView { id, way, at, plate, has_words, age: if fades { age } else { 0 } })
        })
    };
    let mut losses: Vec<LossView> = dropped.into_iter().chain(lost).filter_map(place).collect();
    // A step shows why a client still waits, however long ago its answer was lost.
    if losses.is_empty() && inputs.player.is_at_step() && !inputs.player.is_free() {
        losses.extend(space.layout.clients.iter().filter_map(|client| {
            let way = space.layout.wire(client, sender_of_lost_answer(client, inputs.run)?);
            let plate = Plate::line(tr!("✕ answer lost"), space.layout);
            Some(LossView {
                id: MessageId(client.0.into()),
                way: None,
                at: space.on(way, plate.size)?,
                plate,
                has_words: true,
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
pub(crate) fn draw_losses(losses: &[LossView], are_links: bool) -> Html {
    let loss = |LossView { id, way, at, plate, has_words, age }: &LossView| {
        let drawn = match are_links {
            true => way.map(|way| arrow("one-way", way)).unwrap_or_default(),
            false => plate.label(if *has_words { "fault lost" } else { "fault lost bare" }, *at),
        };
        html! { <g key={id.0} opacity={(0 < *age).then(|| format!("0.{}", 10 - age))}>{ drawn }</g> }
    };
    html! { <g>{ for losses.iter().map(loss) }</g> }
}
