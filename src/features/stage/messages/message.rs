//! A message on the stage, drawn around the origin: its words, the cell that it brings, or a dot.

use raft::Term;
use sim::{Endpoint, Flight, MessageId};

use super::causes::badge;
use super::wording::{Kind, Wording};
use crate::features::look;
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::features::stage::geometry::Plate;
use crate::features::stage::inputs::{StageInputs, press_handlers};
use crate::ui::point::vector;

/// How far the center of its number is from a message's plate.
const BADGE_OFFSET: f64 = 9.0;

/// A message in flight, except where it is.
#[derive(Clone, PartialEq)]
pub(crate) struct MessageView {
    pub(crate) id: MessageId,
    pub(crate) flight: Flight,
    words: String,
    kind: Kind,
    /// Its words, if there is room for them.
    pub(crate) plate: Option<Plate>,
    /// Whether it is a gray dot without a trail.
    pub(crate) is_quiet: bool,
    /// The term of the entry that it brings.
    term: Option<Term>,
    is_selected: bool,
    /// Whether a copy of the message is in flight, too.
    is_twice: bool,
    /// Its number in the highlighted chain of causes.
    number: Option<u32>,
    /// Whether beginners see it.
    is_plain: bool,
    /// Who sends it, and who gets it.
    ends: [String; 2],
}

pub(crate) fn view(
    id: MessageId,
    flight: &Flight,
    Wording { words, kind, entry, .. }: Wording,
    plate: Option<Plate>,
    is_quiet: bool,
    inputs: StageInputs<'_>,
) -> MessageView {
    let mut flights = inputs.run.world().flights();
    let name = |end| match end {
        Endpoint::Client(client) if let Some(name) = inputs.player.names().client(client) => name,
        end => text::endpoint(end),
    };
    MessageView {
        ends: [flight.packet.from(), flight.packet.to()].map(name),
        id,
        flight: flight.clone(),
        words,
        kind,
        plate,
        is_quiet,
        term: entry.map(|(_, term)| term),
        is_selected: inputs.selection == Some(Selected::Message(id)),
        is_twice: flights.any(|(other, copy)| other != id && copy.packet == flight.packet),
        number: inputs.highlight.number(id),
        is_plain: inputs.is_plain || inputs.player.names().are_given(),
    }
}

impl MessageView {
    /// The class of its trail. A client's message has none, because it moves on the wire.
    pub(crate) fn trail(&self) -> Option<Classes> {
        let has_trail = !self.is_quiet && matches!(self.flight.packet, sim::Packet::Raft(_));
        has_trail.then(|| self.term.map_or_else(Classes::new, |term| classes!("entry", term_class(term))))
    }
}

/// A message. A click opens its card, which has its name in the paper.
pub(crate) fn draw_message((view, on): &(MessageView, Callback<Command>)) -> Html {
    let MessageView { id, flight, plate, is_selected, .. } = view;
    let class = classes!(
        "msg",
        "plate",
        view.kind.class(),
        is_selected.then_some("selected"),
        view.term.map(term_class),
        view.is_quiet.then_some("quiet"),
        flight.held.is_some().then_some("held"),
        flight.waits.then_some("waits"),
    );
    let (onclick, onkeydown) = press_handlers(on, look::Command::SelectMessage(*id).into(), *is_selected);
    let shape = match (plate, view.term) {
        (Some(plate), Some(_)) => plate.draw_as_cell(),
        (Some(plate), None) => plate.draw(),
        (None, _) => {
            let r = if view.is_quiet { "4.5" } else { "7" };
            html! { <circle class="box" {r} /> }
        }
    };
    // On the left edge of its words, or in the place of its dot.
    let left = plate.as_ref().map_or(0.0, |plate| plate.size.x / 2.0 + BADGE_OFFSET);
    let number = view.number.map(|number| badge(vector(-left, 0.0), number));
    html! {
        // A message is no tab stop, because the focus would be lost when it arrives. The key `m` selects one.
        <g {class} tabindex="-1" role="button" aria-label={label(view)}
            aria-pressed={is_selected.to_string()} data-message={id.0.to_string()}
            data-kind={text::kind(&flight.packet)} {onclick} {onkeydown}>
            <circle class="hit" r="1.6em" />
            { shape }
            { number }
        </g>
    }
}

fn label(MessageView { flight, words, is_twice, is_plain, ends: [from, to], .. }: &MessageView) -> String {
    let state = if flight.held.is_some() {
        translatable(", held")
    } else if flight.waits {
        translatable(", waiting for the paused server")
    } else if *is_twice {
        translatable(", with a copy in flight")
    } else {
        ""
    };
    let what = if *is_plain {
        tr!("“{words}” from {from} to {to}")
    } else {
        tr!("“{words}”: {}", text::packet(&flight.packet))
    };
    what + translated(state)
}
