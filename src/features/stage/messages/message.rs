//! Draws a message, centered on the origin: as a label, as the log entry that it carries, or as a dot.

use raft::Term;
use sim::{Endpoint, Flight, MessageId};

use super::causes::badge;
use super::wording::{self, Kind, Wording};
use crate::features::look;
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::features::stage::geometry::Plate;
use crate::features::stage::inputs::{StageInputs, press_handlers};
use crate::ui::point::{Vector, vector};
use crate::ui::spoken;

/// While the causes of an event are highlighted, each message involved gets a numbered badge. This is the distance from the edge of the
/// message's label to the badge's center.
const BADGE_OFFSET: f64 = 9.0;

/// How a message is drawn.
#[derive(Clone, PartialEq)]
pub(crate) enum Look {
    Label(Plate),
    /// A dot in the color of its term, with a tail that shows where it comes from.
    Dot {
        heading: Vector,
    },
    /// A small gray dot, for a message that is irrelevant to the text that is currently shown above the picture.
    Quiet,
}

/// Everything that is needed to draw a message in flight, except its position.
#[derive(Clone, PartialEq)]
pub(crate) struct MessageView {
    pub(crate) id: MessageId,
    pub(crate) flight: Flight,
    words: String,
    pub(crate) kind: Kind,
    pub(crate) look: Look,
    /// The term of the entry that the message carries, or else the message's own term.
    term: Option<Term>,
    is_selected: bool,
    /// Whether a copy of the message is in flight, too.
    is_twice: bool,
    /// The number on the message's badge, if the message is among the highlighted causes and effects of an event.
    number: Option<u32>,
    /// Whether the description for screen readers uses a beginner's vocabulary.
    is_plain: bool,
    /// The names of the sender and the receiver.
    ends: [String; 2],
}

pub(crate) fn view(id: MessageId, flight: &Flight, look: Look, inputs: StageInputs<'_>) -> MessageView {
    let Wording { words, kind, entry, .. } =
        wording::of(&flight.packet, inputs.run, !inputs.player.has_taught_entries());
    let own_term = if let sim::Packet::Raft(message) = &flight.packet { Some(message.term) } else { None };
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
        look,
        term: entry.map(|(_, term)| term).or(own_term),
        is_selected: inputs.marked.selection == Some(Selected::Message(id)),
        is_twice: flights.any(|(other, copy)| other != id && copy.packet == flight.packet),
        number: inputs.marked.highlight.number(id),
        is_plain: inputs.is_plain() || inputs.player.names().are_given(),
    }
}

impl MessageView {
    pub(crate) fn plate(&self) -> Option<&Plate> {
        if let Look::Label(plate) = &self.look { Some(plate) } else { None }
    }
}

/// Draws a message. A click opens the message's menu, which shows its name in the Raft paper.
pub(crate) fn draw_message((view, on): &(MessageView, Callback<Command>)) -> Html {
    let MessageView { id, flight, is_selected, .. } = view;
    let plate = view.plate();
    let class = classes!(
        "msg",
        "plate",
        plate.map(|_| "tag"),
        view.kind.tone().class(),
        (view.kind == Kind::Entry).then_some("entry"),
        is_selected.then_some("selected"),
        view.term.map(term_class),
        (view.look == Look::Quiet).then_some("quiet"),
        flight.held.is_some().then_some("held"),
        flight.waits.then_some("waits"),
    );
    let (onclick, onkeydown) = press_handlers(on, look::Command::TapMessage(*id).into(), *is_selected);
    let shape = match &view.look {
        Look::Label(plate) => plate.draw(),
        Look::Dot { heading } => dot(*heading, view.kind),
        Look::Quiet => html! { <circle class="box" r="4" /> },
    };
    // The badge goes at the left edge of the label, or on top of the dot.
    let left = plate.map_or(0.0, |plate| plate.size.x / 2.0 + BADGE_OFFSET);
    let number = view.number.map(|number| badge(vector(-left, 0.0), number));
    html! {
        // A message isn't a tab stop, because keyboard focus would be lost when the message arrives. The `m` key selects a message instead.
        <g {class} tabindex="-1" role="button" aria-label={spoken(&label(view))}
            aria-pressed={is_selected.to_string()} data-message={id.0.to_string()}
            data-kind={text::kind(&flight.packet)} {onclick} {onkeydown}>
            <circle class="hit" r="1.6em" />
            { shape }
            { number }
        </g>
    }
}

/// Draws a message as a dot with a tail. The dot of a reply contains a check mark or a cross.
fn dot(heading: Vector, kind: Kind) -> Html {
    const TAIL: f64 = 26.0;
    let side = heading.turned() * 4.5;
    let sign = match kind {
        Kind::Yes => Some("M-4 0l3 3l5-6"),
        Kind::No => Some("M-3-3l6 6m0-6l-6 6"),
        _ => None,
    };
    html! {
        <>
            <path class="tail" d={format!("M{side}L{}L{}z", heading * -TAIL, side * -1.0)} />
            <circle class="box" r={if sign.is_some() { "8.5" } else { "6" }} />
            if let Some(d) = sign { <path class="sign" {d} /> }
        </>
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
