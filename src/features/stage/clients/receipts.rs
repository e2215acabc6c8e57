//! The receipts below *You*: the latest requests, each with its fate.

use experiment::{Fate, Receipt};
use player::harm::Harm;
use sim::{Endpoint, Operation};

use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::features::stage;
use crate::features::stage::geometry::{
    ClientStyle, Layout, Plate, fitted_line, rectangle, translate, usual_width,
};
use crate::features::stage::inputs::{StageInputs, press_handlers};
use crate::features::stage::servers::offers::{self, Offer};
use crate::ui::point::{ORIGIN, Rect, vector};

const MAX_SHOWN: usize = 3;
/// In em: the height of the name, the distance between two rows, and the height and the padding of one.
const NAME: f64 = 1.6;
const PITCH: f64 = 2.3;
const HEIGHT: f64 = 2.0;
const PADDING: f64 = 0.45;

#[derive(Clone, PartialEq)]
pub(crate) struct ReceiptsView {
    shown: Vec<(Receipt, Option<Harm>)>,
    /// The latest stale read, with what it should have seen.
    stale: Option<(u64, Vec<String>)>,
    /// How many more wait.
    more: usize,
    /// The numbers of the receipt in focus, and of the one with *Ask again*.
    focus: Option<u64>,
    again: Option<u64>,
    /// Whether they are the visitor's. The reader of a figure only looks at its author's.
    are_own: bool,
}

impl ReceiptsView {
    /// The newest receipt stays, then the one in focus, those that wait, the second newest, and those without an answer.
    pub(crate) fn of(layout: Layout, inputs: StageInputs<'_>) -> Option<ReceiptsView> {
        if !inputs.has_receipts || !layout.has(Endpoint::Client(World::VISITOR)) {
            return None;
        }
        let player = inputs.player;
        let (mut shown, focus, mut more) =
            (player.receipts(), player.subject_receipt().map(|receipt| receipt.number), 0);
        while MAX_SHOWN < shown.len() {
            let rank = |index: &usize| {
                let receipt = shown[*index];
                (
                    Some(receipt.number) == focus,
                    receipt.fate == Fate::Waiting,
                    shown.len() == index + 2,
                    matches!(receipt.fate, Fate::NoAnswer | Fate::Untold),
                    receipt.asked,
                )
            };
            let gone = shown.remove((0..shown.len() - 1).min_by_key(rank)?);
            more += usize::from(gone.fate == Fate::Waiting);
        }
        let are_own = player.is_free_play() && inputs.visitor.is_some();
        let again = shown.iter().filter(|receipt| are_own && player.can_ask_again(receipt));
        // The narrator invites the visitor to repeat a write that is committed.
        let again = again
            .max_by_key(|receipt| (Some(receipt.number) == focus, receipt.fate == Fate::Untold))
            .map(|receipt| receipt.number);
        let shown: Vec<_> =
            shown.into_iter().map(|receipt| (receipt.clone(), Harm::of(receipt, inputs.run))).collect();
        let stale = shown.iter().rev().find_map(|(receipt, harm)| {
            let harm = harm.filter(|harm| matches!(harm, Harm::Stale(_)))?;
            Some((receipt.number, [harm.name()].into_iter().chain(harm.truth(player.names())).collect()))
        });
        // There is room for one more row.
        let again = again.filter(|_| stale.is_none());
        Some(ReceiptsView { shown, stale, more, focus, again, are_own })
    }
}

/// What a receipt is for.
pub(super) fn request(receipt: &Receipt) -> String {
    if receipt.operation.is_read() { tr!("read") } else { text::operation(receipt.operation) }
}

/// Its fate, in more words if there is room.
pub(super) fn fate(receipt: &Receipt, harm: Option<Harm>, has_room: bool) -> String {
    let server = receipt.server;
    match (receipt.fate, receipt.operation) {
        _ if 1 < receipt.runs() => tr!("ran {}×", receipt.runs()),
        (Fate::Waiting, _) if has_room => tr!("waiting at {server}"),
        (Fate::Waiting, _) => tr!("at {server}"),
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

/// Its fate where there is room for all of it.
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

/// The receipts, and the button that lies on *You*. Its card has the same actions for keys and fingers.
pub(crate) fn draw_receipts(view: &ReceiptsView, layout: Layout, on: &Callback<Command>) -> Html {
    let (area, em) = (layout.client_area(World::VISITOR), layout.font_size);
    let size = vector(area.size.x - PADDING * em, HEIGHT * em);
    let top = layout.client_words(World::VISITOR).min().y + NAME * em;
    let place = |row: usize| vector(area.center.x, top + (row as f64 + 0.5) * PITCH * em);
    let (mut rows, mut target, mut again) = (Vec::new(), area, None);
    if layout.client_style == ClientStyle::Receipts {
        target =
            Rect::new(vector(area.center.x, area.min().y.midpoint(top)), vector(size.x, top - area.min().y));
        for (receipt, harm) in &view.shown {
            let is_in_focus = view.focus == Some(receipt.number);
            rows.push(row(receipt, *harm, Rect::new(place(rows.len()), size), is_in_focus, layout, on));
            if let Some((_, lines)) = view.stale.as_ref().filter(|(number, _)| *number == receipt.number) {
                let line = |(words, y): (&String, f64)| fitted_line("", words.clone(), y * em, em, size.x);
                rows.push(html! { <g class="harm-note" transform={translate(place(rows.len()))} aria-hidden="true">{ for lines.iter().zip([-0.62, 0.62]).map(line) }</g> });
            }
            if view.again == Some(receipt.number) {
                let (command, mut plate) =
                    (stage::Command::AskAgain(receipt.number).into(), Plate::line(tr!("Ask again"), layout));
                plate.size = size;
                again = Some(Offer {
                    command,
                    class: "ask-again",
                    label: tr!("Ask again: {}", request(receipt)),
                    plate,
                    at: place(rows.len()),
                });
                rows.push(Html::default());
            }
        }
        if 0 < view.more && rows.len() <= MAX_SHOWN {
            rows.push(Plate::line(tr!("+{} waiting", view.more), layout).label("notes", place(rows.len())));
        }
    }
    let (onclick, onkeydown) = press_handlers(on, stage::Command::Compose.into(), false);
    let fates: Vec<String> = view
        .shown
        .iter()
        .map(|(receipt, harm)| tr!("; {} {}", request(receipt), whole_fate(receipt, *harm)))
        .collect();
    if !view.are_own {
        return html! { <g role="img" aria-label={tr!("A client") + &fates.concat()}>{ for rows }</g> };
    }
    html! {
        <>
            <g class="you-button" role="button" tabindex="0" data-control="you" aria-label={tr!("You: type a request") + &fates.concat()} {onclick} {onkeydown}>
                { rectangle("hit", offers::target(target, layout), em) }
            </g>
            <g>{ for rows }</g>
            { again.map(|again| offers::draw(&again, layout, on)) }
        </>
    }
}

fn row(
    receipt: &Receipt,
    harm: Option<Harm>,
    Rect { center, size }: Rect,
    is_in_focus: bool,
    layout: Layout,
    on: &Callback<Command>,
) -> Html {
    let em = layout.font_size;
    let (what, edge) = (request(receipt), size.x / 2.0 - PADDING * em);
    let left = usual_width(&what, em).min(edge);
    let term = receipt.entries.last().map(|entry| term_class(entry.term));
    let class = classes!("receipt", fate_class(receipt, harm), term, is_in_focus.then_some("in-focus"));
    // The stroke slants, or it would hide in the arrow.
    let stroke = format!("M{}L{}", vector(0.0, -PADDING * em), vector(left, PADDING * em));
    html! {
        <g {class} transform={translate(center)} aria-hidden="true" onclick={click(stage::Command::TapReceipt(receipt.number), on)}>
            { rectangle("box", Rect::new(ORIGIN, size), PADDING * em) }
            <g transform={translate(vector(-edge, 0.0))}>{ fitted_line("what", what, 0.0, em, left) }<path d={stroke} /></g>
            <g transform={translate(vector(edge, 0.0))}>
                { fitted_line("fate", fate(receipt, harm, layout.is_large()), 0.0, em, 2.0 * edge - left - PADDING * em / 2.0) }
            </g>
        </g>
    }
}
