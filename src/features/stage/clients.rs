//! The clients as beginners see them: what each one asks for, and whether it was told that it's done.

use experiment::{Asked, End, Operations};
use sim::{Answer, Operation};

use super::ring::{BODY, Ring, translate};
use crate::features::prelude::*;
use crate::ui::point::{Vector, px};

/// The latest request of each client, but only one for each server: there is no room for more.
pub(super) fn draw_clients(operations: &Operations, ring: Ring) -> Html {
    let mut latest: Vec<(&Asked, ServerId)> = Vec::new();
    let by_hand = operations.iter().filter(|asked| asked.client != World::LOAD);
    let all = by_hand.filter_map(|asked| Some((&**asked, asked.attempts.last()?.server)));
    let is_new = |latest: &[(&Asked, ServerId)], &(asked, server): &(&Asked, ServerId)| {
        latest.iter().all(|(known, at)| *at != server && known.client != asked.client)
    };
    while let Some(one) = all.clone().filter(|one| is_new(&latest, one)).max_by_key(|one| one.0.number) {
        latest.push(one);
    }
    html! {
        if !latest.is_empty() {
            <g>{ for latest.into_iter().map(|(asked, server)| client(asked, server, ring)) }</g>
        }
    }
}

/// A client beside the server that it talks to.
fn client(asked: &Asked, server: ServerId, ring: Ring) -> Html {
    let asks = match asked.operation {
        Operation::Set { key, value } => tr!("set {key} to {value}"),
        Operation::Get { key } => tr!("what is {key}?"),
        operation => text::operation(operation),
    };
    let reads = matches!(asked.operation, Operation::Get { .. });
    let (answer, is_done) = match asked.end {
        None => (tr!("waiting"), false),
        Some((_, End::GaveUp)) => (tr!("no answer"), false),
        Some((_, End::Answered(Answer::Done { value: Some(value) }))) if reads => (value.to_string(), true),
        Some((_, End::Answered(Answer::Refused))) => (tr!("no effect"), false),
        Some(_) => (tr!("done ✓"), true),
    };
    // Han characters are wider than letters.
    let half = HALF.x + 2.5 * (language::width(&asks) - asks.chars().count()) as f64;
    html! {
        <g key={server.number()} class={classes!("asker", is_done.then_some("told"))} transform={translate(position(ring, server, half))}
            role="img" aria-label={tr!("A client asks {server}: {asks}. {answer}")}>
            <rect x={px(-half)} y={px(-HALF.y)} width={px(2.0 * half)} height={px(2.0 * HALF.y)} rx="8" />
            <text y="-4">{ asks }</text>
            <text class="answer-given" y="16">{ answer }</text>
        </g>
    }
}

/// Half the size of a client with a Latin label.
const HALF: Vector = Vector { x: 58.0, y: 24.0 };

/// Where there is room for a client: beside its server, or else on the side away from the server's name.
fn position(ring: Ring, server: ServerId, half_width: f64) -> Vector {
    let at = ring.position(server);
    let [left, _, width, _] = ring.view_box();
    let edge = left + width - half_width;
    let beside = at.x + ring.side(server) * (BODY + 14.0 + half_width);
    if beside.abs() <= edge {
        return Vector { x: beside, y: at.y };
    }
    let away = if ring.label_above(server) { 1.0 } else { -1.0 };
    // The panic message of `clamp` would add the code that prints floats to the first file.
    Vector { x: at.x.max(-edge).min(edge), y: at.y + away * (BODY + 14.0 + HALF.y) }
}
