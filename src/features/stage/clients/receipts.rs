//! The requests of the client *You*: their results as text, and the buttons for typing a new request or retrying the latest one.

use experiment::{Fate, Receipt};
use player::harm::Harm;
use sim::{Endpoint, Operation};

use crate::features::prelude::*;
use crate::features::stage;
use crate::features::stage::geometry::{Layout, Space, rectangle};
use crate::features::stage::inputs::{StageInputs, press_handlers};
use crate::features::stage::servers::offers::{self, Offer};
use crate::ui::spoken;

/// A short text for a client's request. A `Receipt` is the record of a request and its outcome.
pub(super) fn request(receipt: &Receipt) -> String {
    if receipt.operation.is_read() { tr!("read") } else { text::operation(receipt.operation) }
}

/// The result of a request, as text. `has_room` allows a longer text.
pub(super) fn fate(receipt: &Receipt, harm: Option<Harm>, has_room: bool) -> String {
    let server = receipt.server;
    match (receipt.fate, receipt.operation) {
        _ if 1 < receipt.runs() => tr!("ran {}×", receipt.runs()),
        (Fate::Waiting, _) if has_room => tr!("waiting at {server}"),
        (Fate::Waiting, _) => tr!("waiting"),
        (Fate::Done | Fate::Stale, Operation::Get { key }) => {
            let value = receipt.value().map_or_else(|| tr!("no value"), |value| format!("{key} = {value}"));
            if harm.is_some() { format!("✕ {value}") } else { value }
        }
        _ if let Some(harm) = harm => harm.name(),
        (Fate::Done, _) => tr!("✓ done"),
        (Fate::Refused, _) => tr!("refused"),
        (Fate::Untold, _) => tr!("committed"),
        (Fate::Overwritten, _) => tr!("overwritten"),

        _ => tr!("no answer"),
    }
}

/// The result of a request in full, for places that have room for the longest text.
pub(super) fn whole_fate(receipt: &Receipt, harm: Option<Harm>) -> String {
    match harm {
        Some(stale @ Harm::Stale(_)) => fate(receipt, None, true) + translated(", ") + &stale.name(),
        None if receipt.fate == Fate::Untold => tr!("committed, no answer"),
        _ => fate(receipt, harm, true),
    }
}

pub(super) fn fate_class(receipt: &Receipt, harm: Option<Harm>) -> &'static str {
    match (harm, receipt.fate) {
        (Some(Harm::Lost), _) => "struck harmed",
        (Some(_), _) => "harmed",
        (None, Fate::Waiting) => "pending",
        (None, Fate::Done) => "answered",
        (None, Fate::Overwritten) => "struck",
        (None, _) => "failed",
    }
}

/// A button that lies on top of the visitor's own client (labeled *You*) in the picture. It opens the card that lists all requests.
#[derive(Clone, PartialEq)]
pub(crate) struct YouButton {
    /// The latest request and its result, for screen readers.
    latest: String,
    /// Whether the visitor sent these requests. This is false in a figure (a static picture of a run), which shows the author's requests.
    is_own: bool,
}

impl YouButton {
    pub(crate) fn of(layout: Layout, inputs: StageInputs<'_>) -> Option<YouButton> {
        let in_words = |receipt: &&Receipt| {
            tr!("; {} {}", request(receipt), whole_fate(receipt, Harm::of(receipt, inputs.run)))
        };
        (inputs.controls.sends_taps && layout.has(Endpoint::Client(World::VISITOR))).then(|| YouButton {
            latest: inputs.player.receipts().last().map(in_words).unwrap_or_default(),
            is_own: inputs.player.is_free_play() && inputs.controls.visitor.is_some(),
        })
    }

    pub(crate) fn draw(&self, layout: Layout, on: &Callback<Command>) -> Html {
        if !self.is_own {
            return html! { <g role="img" aria-label={spoken(&(tr!("A client") + &self.latest))} /> };
        }
        let (onclick, onkeydown) = press_handlers(on, stage::Command::Compose.into(), false);
        html! {
            <g class="you-button" role="button" tabindex="0" data-control="you" aria-label={spoken(&(tr!("You: type a request") + &self.latest))} {onclick} {onkeydown}>
                { rectangle("hit", offers::target(layout.client(World::VISITOR).area, layout), layout.font_size) }
            </g>
        }
    }
}

/// The *Ask again* button. The button retries the latest write that was committed but never answered, because the headline above the
/// picture suggests retrying such a write. If there is no such write, the button retries the latest request.
pub(crate) fn ask_again(you: &YouButton, space: &mut Space, player: &Player) -> Option<Offer> {
    let receipts = player.receipts();
    let untold = receipts.iter().rfind(|receipt| receipt.fate == Fate::Untold);
    let receipt = untold
        .into_iter()
        .chain(receipts.last())
        .find(|receipt| you.is_own && player.can_ask_again(receipt))?;
    let plate = offers::plate(translated("Ask again"), space.layout);
    Some(Offer {
        command: stage::Command::AskAgain(receipt.number).into(),
        class: "ask-again",
        label: tr!("Ask again: {}", request(receipt)),
        at: space.beside_client(World::VISITOR, space.layout.with_clearance(plate.size))?,
        plate,
    })
}
