//! The clients as beginners see them: what each one asks for, and whether it was told that it's done.

use experiment::{Asked, End, Operations};
use sim::{Answer, Operation};

use super::plate::Plate;
use super::ring::{PLATE, translate};
use super::space::Space;
use super::wording;
use crate::features::prelude::*;

/// The latest request of each client, but only one for each server: there is no room for more.
pub(super) fn draw_clients(operations: &Operations, space: &mut Space) -> Vec<Html> {
    let mut latest: Vec<(&Asked, ServerId)> = Vec::new();
    let by_hand = operations.iter().filter(|asked| asked.client != World::LOAD);
    let all = by_hand.filter_map(|asked| Some((&**asked, asked.attempts.last()?.server)));
    let is_new = |latest: &[(&Asked, ServerId)], &(asked, server): &(&Asked, ServerId)| {
        latest.iter().all(|(known, at)| *at != server && known.client != asked.client)
    };
    while let Some(one) = all.clone().filter(|one| is_new(&latest, one)).max_by_key(|one| one.0.number) {
        latest.push(one);
    }
    latest.into_iter().map(|(asked, server)| client(asked, server, space)).collect()
}

/// A client beside the server that it talks to.
fn client(asked: &Asked, server: ServerId, space: &mut Space) -> Html {
    let asks = wording::asked(asked.operation);
    let reads = matches!(asked.operation, Operation::Get { .. });
    let (answer, is_done) = match asked.end {
        None => (tr!("waiting"), false),
        Some((_, End::GaveUp)) => (tr!("no answer"), false),
        Some((_, End::Answered(Answer::Done { value: Some(value) }))) if reads => (value.to_string(), true),
        Some((_, End::Answered(Answer::Refused))) => (tr!("no effect"), false),
        Some(_) => (tr!("done ✓"), true),
    };
    let label = tr!("A client asks {server}: {asks}. {answer}");
    let (ring, center) = (space.ring, space.ring.position(server));
    // It keeps its place when the answer comes.
    let plate = |answer: String| Plate::new(vec![asks.clone(), tr!("client: {answer}")], ring);
    let (half, mut whole) = (plate(tr!("no answer")).half, plate(answer.clone()));
    whole.half = half;
    let mut plates = [whole, Plate::line(tr!("client: {answer}"), ring)].into_iter();
    let placed = plates.find_map(|plate| Some((space.beside(server, plate.half, 8.0)?, plate)));
    html! {
        <g class={classes!("plate", "asker", is_done.then_some("told"))} role="img" aria-label={label}>
            if let Some((at, plate)) = placed {
                <path class="pointer" d={format!("M{}L{at}", center.plus(at.minus(center).unit(), PLATE - 8.0))} />
                <g transform={translate(at)}>{ plate.draw() }</g>
            }
        </g>
    }
}
