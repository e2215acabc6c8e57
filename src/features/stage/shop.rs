//! Draws the scenery of the ticket shop lessons: the single seat that is for sale, a ticket for each buyer, and each server's disk with its
//! record of the sale. Everything is derived from the state of the run.

use player::Commits;
use raft::LogIndex;
use sim::Endpoint;

use super::clients::seller;
use super::geometry::{
    ClientStyle, Layout, Plate, SEAT, Shop, Space, TICKET, Trajectory, fitted_line, rectangle,
};
use super::inputs::StageInputs;
use super::label::Tone;
use super::messages::arrow::arrow;
use super::servers::plain;
use crate::features::prelude::*;
use crate::features::shared::classes::{committed_class, term_class};
use crate::ui::point::{Rect, Vector, scale, translate, vector};

/// The SVG paths in this file are drawn at their original size if `Shop::unit` has this value, and are scaled otherwise.
const DRAWN_UNIT: f64 = 18.0;
/// The value in the key-value store that means that the seat is unsold.
const FREE: i64 = 0;
const SMALL_SEAT: &str = "M-5.5 1.5V-6q0-4.5 4.5-4.5h2q4.5 0 4.5 4.5v7.5zM-9.5-.5a1.4 1.4 0 0 1 2.8 0V3h13.4V-.5a1.4 1.4 0 0 1 2.8 0V4q0 3-3 3v3.5h-2V7h-9v3.5h-2V7q-3 0-3-3z";

/// Draws the shop if the layout has one, and reserves its space so that labels don't cover it.
pub(super) fn draw(space: &mut Space, inputs: StageInputs<'_>) -> Html {
    let layout = space.layout;
    let ClientStyle::Shop(shop) = layout.client_style else { return Html::default() };
    let holders: Vec<bool> =
        layout.clients.iter().map(|client| seller(client, inputs.run).is_some()).collect();
    let sold = holders.iter().filter(|holds| **holds).count();
    let seat_area = Rect::new(shop.seat, SEAT * shop.seat_unit);
    let names = layout.clients.iter().map(|client| inputs.player.names().client(client).unwrap_or_default());
    let mut parts = Vec::new();
    for ((name, at), is_held) in names.zip(shop.tickets).zip(holders) {
        space.reserve(seat_area.joined(Rect::new(at, TICKET * shop.unit)));
        parts.push(ticket(name, at, seat_area, is_held, &shop));
    }
    // If two buyers compete and the logs are hidden, an arrow shows which server sold a ticket to which buyer.
    if inputs.is_plain() && layout.clients.len() == 2 && !inputs.player.shows_logs() {
        let sale = |client| {
            Some(layout.arrow(Endpoint::Server(seller(client, inputs.run)?), Endpoint::Client(client)))
        };
        parts.extend(
            layout
                .clients
                .iter()
                .map(|client| sale(client).map(|way| arrow(Some("yes"), way)).unwrap_or_default()),
        );
    }
    for host in inputs.run.world().hosts().iter().filter(|_| shop.disk_unit > 0.0) {
        space.reserve(shop.disk(host.id(), &layout));
        parts.push(disk(host, &shop, layout, inputs));
    }
    let (state, in_words) = match sold {
        0 if is_taken(inputs) => ("sold", tr!("The seat is taken.")),
        0 => ("unsold", tr!("Nobody has a ticket for the seat.")),
        1 => ("sold", tr!("There is one ticket for the seat.")),
        _ => ("sold-twice", tr!("There are two tickets for one seat.")),
    };
    html! {
        <g class={classes!("shop", state)} role="img" aria-label={in_words}>
            { seat(&shop) }
            <g>{ for parts }</g>
            <g>{ (sold > 1).then(|| warning(seat_area, space)).flatten() }</g>
        </g>
    }
}

/// Whether the leader's state machine says that the seat is sold. Until a leader has applied its whole log, all running servers must say
/// so. The seat can be sold although nobody holds a ticket, for example if the buyer got no answer.
fn is_taken(inputs: StageInputs<'_>) -> bool {
    let (player, world) = (inputs.player, inputs.run.world());
    let has_sold = |host: &sim::Host| {
        player.names().key().and_then(|seat| host.key_value().get(seat)).is_some_and(|owner| owner != FREE)
    };
    let leader = world.leader().and_then(|leader| world.host(leader)).filter(|leader| {
        leader.leading().is_some_and(|(state, _)| state.last_applied() == leader.log().last_index())
    });
    let mut running = world.hosts().iter().filter(|host| host.server().is_some()).peekable();
    let is_sold = leader.map_or_else(|| running.peek().is_some() && running.all(has_sold), has_sold);
    is_sold && !player.hides_commits() && !player.waits_for_answer()
}

fn placed(at: Vector, unit: f64) -> String {
    translate(at) + &scale(unit / DRAWN_UNIT)
}

fn seat(shop: &Shop) -> Html {
    html! {
        <g class="seat" transform={placed(shop.seat, shop.seat_unit)}>
            <ellipse cy="57" rx="54" ry="4.5" />
            <path class="legs" d="M-40 34v22M40 34v22M-47 56h14M33 56h14" />
            <path class="cloth" d="M-34 16v-50q0-24 24-24h20q24 0 24 24v50z" />
            <path class="seams" d="M-12-43v44M12-43v44" />
            <rect class="cloth" x="-36" y="13" width="72" height="22" rx="8" />
            for (side, top) in [("-47", "-51"), ("34", "30")] {
                <rect x={side} y="-2" width="13" height="39" rx="4" />
                <rect x={top} y="-9" width="21" height="10" rx="5" />
            }
        </g>
    }
}

/// Draws a buyer's ticket. It is in the SVG even while the buyer doesn't hold it, so that it can fade in.
fn ticket(name: String, at: Vector, seat: Rect, is_held: bool, shop: &Shop) -> Html {
    const OUTLINE: &str =
        "M-50-23H50q4 0 4 4v12a7 7 0 0 0 0 14v12q0 4-4 4H-50q-4 0-4-4V7a7 7 0 0 0 0-14v-12q0-4 4-4z";
    let tip = seat.nearest(at);
    let way = Trajectory::between(Rect::new(at, TICKET * shop.unit).nearest(tip), tip, 0.25 * shop.unit);
    html! {
        <g class={classes!("ticket", is_held.then_some("held"))}>
            { arrow(None, way) }
            <g transform={placed(at, shop.unit)}>
                <path class="stub-card" d={OUTLINE} />
                <path class="perforation" d="M-12-18v38" />
                <path transform="translate(-29)" d={SMALL_SEAT} />
                <g transform="translate(19)">{ fitted_line("", name, 0.0, 18.0, 54.0) }</g>
            </g>
        </g>
    }
}

/// Draws a server's disk, with the value that results from the server's log. The value is drawn in a dashed style until the server knows
/// that the value's log entry is committed.
fn disk(host: &Host, shop: &Shop, layout: Layout, inputs: StageInputs<'_>) -> Html {
    const LABEL: Rect = Rect::new(vector(0.0, 11.0), vector(92.0, 34.0));
    let area = shop.disk(host.id(), &layout);
    let value = plain::stored(host, inputs).pop().filter(|value| value.index != LogIndex::ZERO);
    let known = (!inputs.player.hides_commits()).then(|| Commits::of(inputs.run).known_at(host));
    let look = value.as_ref().map(|value| {
        classes!("entry", term_class(value.term), committed_class(known.map(|known| value.index <= known)))
    });
    let content = match value {
        Some(value) => html! {
            <>
                <path transform="translate(-26 11)" d={SMALL_SEAT} />
                <g transform="translate(13)">{ fitted_line("", value.short, LABEL.center.y, 18.0, 54.0) }</g>
            </>
        },
        None => fitted_line("", tr!("empty"), LABEL.center.y, 18.0, LABEL.size.x),
    };
    let cable = Trajectory::between(layout.position(host.id()), area.center, 0.0);
    html! {
        <g class="disk" data-disk={host.id().number().to_string()}>
            <path class="cable" d={cable.path()} />
            <g transform={placed(area.center, shop.disk_unit)}>
                <path class="case" d="M-54-31v62a54 9 0 0 0 108 0v-62M-54-23a54 9 0 0 0 108 0" />
                <ellipse cy="-31" rx="54" ry="9" />
                <g class={classes!("sale", look)}>{ rectangle("box", LABEL, 6.0) }{ content }</g>
            </g>
        </g>
    }
}

/// The label of a seat that is sold twice.
fn warning(seat: Rect, space: &mut Space) -> Option<Html> {
    [tr!("2 tickets, 1 seat"), tr!("2 tickets")].into_iter().find_map(|words| {
        let plate = Plate::line([Tone::No.sign(), &words].concat(), space.layout);
        let apart = (seat.size + plate.size) / 2.0 + vector(6.0, 2.0);
        let places =
            [vector(-apart.x, 0.0), vector(0.0, -apart.y)].map(|by| Rect::new(seat.center + by, plate.size));
        Some(plate.label("tag no", space.place(&places)?))
    })
}
