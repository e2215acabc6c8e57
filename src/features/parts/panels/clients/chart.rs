//! Draws the history of client operations as bars, with a lane for each client and time running from left to right.
//!
//! The chart shows the order of events but not their durations, because an answer takes milliseconds while a retry takes seconds. Each
//! event has a column, and all columns have the same width.

use std::collections::BTreeMap;
use std::sync::Arc;

use experiment::{Asked, Contradiction, End};
use raft::ClientId;
use sim::{Answer, Operation};
use web_sys::HtmlElement;

use super::{State, verdict};
use crate::features::prelude::*;
use crate::features::{clients, time};
use crate::platform::find;
use crate::ui::spoken;
use crate::ui::style;

/// The part of the history of client operations that is visible in the chart.
pub(super) struct Chart<'a> {
    /// The moments at which an operation was requested, was retried, took effect or ended, in order. Each moment has a column.
    moments: Vec<Moment>,
    /// The operations of each client, in the order of its requests.
    lanes: BTreeMap<ClientId, Vec<&'a Asked>>,
    contradictions: Vec<&'a Arc<Contradiction>>,
}

/// The minimum distance between two labels of the axis, in columns.
const LABEL_SPACING: usize = 5;

/// Arranges the visible operations in lanes and columns.
pub(super) fn view<'a>(cx: &'a FeatureContext<State>) -> Chart<'a> {
    let mut shown = cx.state.shown_operations(cx.player);
    shown.sort_by_key(|asked| asked.number);
    let mut moments: Vec<Moment> = shown.iter().flat_map(|asked| moments(asked)).collect();
    moments.sort_unstable();
    moments.dedup();
    let mut lanes = BTreeMap::<_, Vec<&Asked>>::new();
    for asked in shown {
        lanes.entry(asked.client).or_default().push(asked);
    }
    Chart { moments, lanes, contradictions: cx.state.contradictions(cx.player) }
}

impl<'a> Chart<'a> {
    fn column(&self, moment: Moment) -> usize {
        self.moments.partition_point(|known| *known < moment)
    }

    /// The columns at which an operation's bar begins and ends. If the operation is still waiting, its bar extends to the "now" column.
    fn span(&self, asked: &Asked) -> (usize, usize) {
        let until = asked.end.map_or(self.moments.len(), |(moment, _)| self.column(moment));
        (self.column(asked.called), until)
    }

    /// The width of a column in pixels, such that every bar has room for its label. A cut label could read as another number.
    fn step_px(&self) -> usize {
        const LEAST_PX: usize = 30;
        const LETTER_PX: usize = 9;
        const WITNESS_LETTERS: usize = 2;
        let needed = |asked: &&Asked| {
            let (from, until) = self.span(asked);
            let letters = language::width(&label(asked)) + self.witness(asked).map_or(0, |_| WITNESS_LETTERS);
            ((letters + 1) * LETTER_PX).div_ceil((until - from).max(1))
        };
        self.lanes.values().flatten().map(needed).fold(LEAST_PX, usize::max)
    }

    /// Finds the linearizability violation that involves the operation, if any. Returns the operation's number among the contradicting
    /// operations (counting from 1), and the violation.
    fn witness(&self, asked: &Asked) -> Option<(usize, &'a Arc<Contradiction>)> {
        self.contradictions.iter().find_map(|contradiction| {
            let mut witnesses = contradiction.operations.iter();
            Some((witnesses.position(|witness| witness.number == asked.number)? + 1, *contradiction))
        })
    }
}

/// The moments that need a column for this operation: when it was requested, was retried, took effect and ended.
fn moments(asked: &Asked) -> impl Iterator<Item = Moment> {
    let end = asked.end.map(|(moment, _)| moment);
    let effects = asked.effects.iter().map(|effect| effect.moment);
    [asked.called].into_iter().chain(retries(asked)).chain(effects).chain(end)
}

fn retries(asked: &Asked) -> impl Iterator<Item = Moment> {
    asked.attempts.iter().skip(1).map(|attempt| attempt.moment)
}

/// The text on an operation's bar. It includes the result if the operation returned a value: *x←3*, *x=2*, *x+5=7*.
fn label(asked: &Asked) -> String {
    let asks = text::operation(asked.operation);
    match asked.end {
        None => format!("{asks} …"),
        Some((_, End::GaveUp)) => format!("{asks} ✕"),
        Some((_, End::Answered(Answer::Done { value }))) => match (asked.operation, value) {
            (Operation::Get { key }, Some(value)) => format!("{key}={value}"),
            (Operation::Get { key }, None) => format!("{key}=∅"),
            (Operation::Add { .. }, Some(value)) => format!("{asks}={value}"),
            (Operation::Swap { expected, .. }, Some(value)) if value != expected => format!("{asks} ✕"),
            _ => asks,
        },
        Some((_, End::Answered(_))) => tr!("{asks}: no session"),
    }
}

fn description(asked: &Asked, witness: Option<usize>) -> String {
    let client = scenario::client_name(asked.client);
    let mut description = match asked.end {
        None => tr!("{client} is waiting: {}", asked.operation),
        Some((_, End::GaveUp)) => tr!("{client} gave up: {}", asked.operation),
        Some((_, End::Answered(_))) => scenario::narrate_exchange(&asked.exchange()),
    };
    description = tr!("{description}, {}", verdict::when(asked));
    if 1 < asked.times {
        description = tr!("{description}, {} attempts", asked.times);
    }
    for effect in asked.effects.iter() {
        let at = text::seconds(effect.moment.at);
        description = match effect.index {
            Some(index) => tr!("{description}, took effect at {at} s on {} as entry {index}", effect.server),
            None => tr!("{description}, read at {at} s on {}", effect.server),
        };
    }
    if let Some(number) = witness {
        description = tr!("{description}. Contradicting operation {number}");
    }
    text::capitalize(&description)
}

pub(super) fn chart(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let chart = view(cx);
    let columns = chart.moments.len();
    let is_clear_of_now = |(column, _): &(usize, &Moment)| cx.state.until.is_some() || column + 2 < columns;
    html! {
        <>
            <div class="history" role="group" tabindex="0"
                aria-label={translated("Requests of each client, newest last")}>
                <ul ~style={style(format!("--columns: {}; --step: {}px", columns + 1, chart.step_px()))}>
                    for (client, lane) in &chart.lanes {
                        <li key={client.0} class="lane">
                            <b>{ short_name(*client) }</b>
                            <ol onkeydown={focus_neighbor}>
                                for (number, asked) in (1..).zip(lane) {
                                    { bar(&chart, asked, number == lane.len(), on) }
                                }
                            </ol>
                        </li>
                    }
                    <li class="times" aria-hidden="true">
                        for (column, moment) in chart.moments.iter().enumerate().step_by(LABEL_SPACING).filter(is_clear_of_now) {
                            <i ~style={style(format!("grid-column: {}", column + 2))}>{ text::seconds(moment.at) }{ " s" }</i>
                        }
                        if cx.state.until.is_none() {
                            <b ~style={style(format!("grid-column: {}", columns + 2))}>{ translated("now") }</b>
                        }
                    </li>
                </ul>
            </div>
            <p class="legend">
                <i class="effect" /><span>{ translated("took effect") }</span>
                <i class="retry" /><span>{ translated("retried") }</span>
                <i class="open" /><span>{ translated("waits") }</span>
                <i class="left" /><span>{ translated("gave up") }</span>
                <span>{ translated("Each column is one event. Durations are not to scale.") }</span>
            </p>
        </>
    }
}

/// Draws one operation as a bar that extends from the request to the answer.
fn bar(chart: &Chart, asked: &Asked, is_last: bool, on: &Callback<Command>) -> Html {
    let class = match asked.end {
        None => "open",
        Some((_, End::GaveUp)) => "left",
        Some((_, End::Answered(_))) => "",
    };
    let (witness, moment) = (chart.witness(asked), asked.moment());
    let action = match witness {
        Some((_, contradiction)) => Command::Clients(clients::Command::Follow(contradiction.clone(), moment)),
        None => Command::Time(time::Command::GoTo(moment)),
    };
    let witness = witness.map(|(number, _)| number);
    let description = description(asked, witness);
    let (from, until) = chart.span(asked);
    let width = (until - from).max(1);
    let at = |moment: Moment| {
        let column = chart.column(moment).saturating_sub(from).min(width);
        style(format!("grid-column: {}", column + 1))
    };
    let tabindex = if is_last { "0" } else { "-1" };
    html! {
        <li key={asked.number} class={classes!(class, witness.map(|_| "against"))}
            ~style={style(format!("grid-column: {} / span {width}; --width: {width}", from + 1))}>
            <button type="button" data-operation={asked.number.to_string()} title={description.clone()}
                aria-label={spoken(&description)} {tabindex} onclick={click(action, on)}>
                if let Some(number) = witness {
                    <b class="witness">{ number }</b>
                }
                { label(asked) }
            </button>
            for retry in retries(asked) {
                <i class="retry" ~style={at(retry)} />
            }
            for effect in asked.effects.iter() {
                <i class="effect" ~style={at(effect.moment)} />
            }
        </li>
    }
}

/// Moves the focus to the previous or next operation in a lane when the left or right arrow key is pressed.
fn focus_neighbor(event: KeyboardEvent) {
    let item = event.target_dyn_into::<HtmlElement>().and_then(|button| button.parent_element());
    let neighbor = item.and_then(|item| match &*event.key() {
        "ArrowRight" => item.next_element_sibling(),
        "ArrowLeft" => item.previous_element_sibling(),
        _ => None,
    });
    if let Some(button) = neighbor.and_then(|item| find::<HtmlElement>(&item, "button")) {
        event.prevent_default();
        // This only fails for elements that cannot have the focus.
        let _ = button.focus();
    }
}

/// The short name of a client, such as *C3*. The client that sends the automatic requests is called *load*.
pub(super) fn short_name(client: ClientId) -> String {
    if client == World::LOAD { tr!("load") } else { format!("C{}", client.0) }
}

#[cfg(test)]
mod testing;
