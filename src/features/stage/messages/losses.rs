//! The crosses and labels that show where messages were lost.

use experiment::News;
use player::Dropped;
use player::traffic::is_routine;
use raft::ClientId;
use scenario::focus::Keyword;
use sim::{Endpoint, EventKind, Interception, LossCause, MessageId, Packet};

use crate::features::prelude::*;
use crate::features::stage::geometry::{Plate, Space};
use crate::features::stage::inputs::{LOST_AFTER, StageInputs, progress};
use crate::features::stage::label::{Anchor, Label, Tone};
use crate::ui::point::Vector;

/// An ✕ where a message was lost.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct LossView {
    pub(crate) id: MessageId,
    /// The sender and the receiver.
    pub(crate) ends: [Endpoint; 2],
    at: Vector,
    plate: Plate,
    /// The age of the cross, in tenths of `FADE_US`.
    age: u64,
}

/// How long the ✕ of a lost message is visible, in virtual time.
const FADE_US: u64 = 20_000;

/// A message that was lost recently, or by the latest step.
struct Loss<'a> {
    id: MessageId,
    packet: &'a Packet,
    /// How far the message traveled, in thousandths of its path.
    reached: u64,
    age: u64,
}

fn recent(inputs: StageInputs<'_>) -> Vec<Loss<'_>> {
    // If the visitor's own Raft implementation has made a mistake, hide the lost messages, so that only the mistake is shown in red.
    if inputs.player.mistaken_guest().is_some() {
        return Vec::new();
    }
    if inputs.motion.traffic.is_some()
        || inputs.viewpoint.alone.is_some()
        || inputs.viewpoint.sight.is_some()
        || inputs.decider().is_some()
    {
        return Vec::new();
    }
    let world = inputs.run.world();
    // The age of a loss, in tenths of `FADE_US`.
    let age = |at: Time| world.now().since(at).as_micros() * 10 / FADE_US;
    let is_fresh = |moment: Moment| age(moment.at) < 10 || moment.events == world.events();
    let fresh = inputs.run.feed().latest(true).take_while(|item| is_fresh(item.moment()));
    let lost = fresh.filter_map(|item| {
        let News::Happened(event) = &item.news else { return None };
        let EventKind::Lost { id, packet, cause } = &event.kind else { return None };
        // A cut link or a crashed server already shows that messages don't arrive, so these losses need no cross.
        let is_evident =
            *cause == LossCause::LinkCut || *cause == LossCause::ReceiverCrashed && packet.client().is_none();
        (!is_evident).then(|| Loss {
            id: *id,
            packet,
            reached: where_lost(*cause),
            age: age(event.at).min(9),
        })
    });
    let dropped = inputs.marked.dropped.filter(|dropped| age(dropped.at) < 10);
    let dropped = dropped.map(|Dropped { id, flight, at }| Loss {
        id: *id,
        packet: &flight.packet,
        reached: progress(*at, inputs, *id, flight),
        age: age(*at),
    });
    dropped.into_iter().chain(lost).collect()
}

/// The crosses for recently lost messages, as far as they fit into the picture.
pub(crate) fn losses(inputs: StageInputs<'_>, space: &mut Space) -> Vec<LossView> {
    // While the reader is at a lesson's step, draw no crosses, unless the step is about lost messages or a dropped message is marked. A
    // cross that lies on another message's arrow would suggest that the other message was lost.
    if inputs.is_read() && inputs.marked.dropped.is_none() && !inputs.player.named().has(Keyword::Lost) {
        return Vec::new();
    }
    let fades = inputs.player.is_moving() && !inputs.player.is_at_step();
    let layout = space.layout;
    let place = |Loss { id, packet, reached, age }: Loss<'_>| {
        let way =
            layout.has_way(packet.from(), packet.to()).then(|| layout.way(packet.from(), packet.to()))?;
        let plate = Plate::cross(layout);
        let at = way.at(space.take_along(way, plate.size, reached)?);
        Some(LossView { id, ends: [packet.from(), packet.to()], at, plate, age: if fades { age } else { 0 } })
    };
    recent(inputs).into_iter().filter_map(place).collect()
}

/// The labels about lost messages. Each `intercept` rule that drops a client's requests or answers gets a label. At a lesson's step, each
/// recent loss also gets a label.
pub(crate) fn labels(inputs: StageInputs<'_>) -> Vec<Label> {
    let world = inputs.run.world();
    let lost = |from, to, words| Label::new(Anchor::Arrow { from, to }, Tone::No, words).or(tr!("Lost"));
    let of_rule = |(pattern, how): &(sim::MessagePattern, Interception)| {
        let leader = world.leader().map(Endpoint::Server);
        match (how, pattern.from.or(leader)?, pattern.to.or(leader)?) {
            (Interception::Drop, from @ Endpoint::Client(_), to) => {
                Some(lost(from, to, tr!("Requests get lost")))
            }
            (Interception::Drop, from, to @ Endpoint::Client(_)) => {
                Some(lost(from, to, tr!("Answers get lost")))
            }
            _ => None,
        }
    };
    let mut labels: Vec<Label> = world.rules().iter().filter_map(of_rule).collect();
    if inputs.player.is_at_step() && !inputs.player.is_free() {
        // At a lesson's step, show why a client is still waiting, however long ago its answer was lost.
        labels.extend(world.clients().iter().filter_map(|client| {
            let sender = sender_of_lost_answer(client.id(), inputs.run)?;
            Some(lost(Endpoint::Server(sender), Endpoint::Client(client.id()), tr!("Answer lost")))
        }));
        let notable = recent(inputs).into_iter().filter(|loss| !is_routine(loss.packet, world));
        labels.extend(notable.map(|loss| lost(loss.packet.from(), loss.packet.to(), tr!("Lost"))));
    }
    labels
}

/// The leader whose answer to a client's open request was lost. If the leader has applied the request since the client's latest attempt, it
/// must have sent an answer. That answer counts as lost if it is no longer in flight.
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

pub(crate) fn draw_losses(losses: &[LossView]) -> Html {
    let loss = |LossView { id, at, plate, age, .. }: &LossView| html! { <g key={id.0} opacity={(0 < *age).then(|| format!("0.{}", 10 - age))}>{ plate.label("fault lost bare", *at) }</g> };
    html! { <g>{ for losses.iter().map(loss) }</g> }
}
