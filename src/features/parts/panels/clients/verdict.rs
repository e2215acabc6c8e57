//! Tells the visitor whether the answers that the clients received are linearizable, and if not, why.

use std::sync::Arc;

use check::{Exchange, Property};
use experiment::{Asked, Contradiction};

use super::State;
use crate::features::clients;
use crate::features::prelude::*;

/// Draws the result of the linearizability check, including every violation that was found.
pub(super) fn verdict(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let (judges, found) = (cx.player.run.judges(), cx.state.contradictions(cx.player));
    let is_ahead = |contradiction: &Contradiction| cx.player.run.moment() < contradiction.moment;
    let judged = judges.keys().filter(|(_, why)| why.is_none()).count();
    let mut gaps = judges.gaps();
    gaps.retain(|gap| gap.hides(Property::Linearizability));
    html! {
        <div class="linearizable">
            if found.iter().all(|contradiction| is_ahead(contradiction)) {
                <p>{ so_far(cx.player.run.operations().count(), judged, !gaps.is_empty()) }</p>
            }
            for contradiction in found {
                { broken(contradiction, is_ahead(contradiction), on) }
            }
            for gap in &gaps {
                <p class="unjudged">{ scenario::narrate_gap(gap) }</p>
            }
        </div>
    }
}

/// The message to show while there is no violation. `judged` is the number of keys that are still being checked. The message gives the
/// number of operations only if all operations were checked.
fn so_far(operations: u64, judged: usize, has_gaps: bool) -> String {
    let keys = match judged {
        1 => tr!("1 key"),
        _ => tr!("{} keys", text::thousands(judged as u64)),
    };
    match (operations, judged) {
        (0, _) => tr!("No client has sent a request yet."),
        (_, 0) => tr!("Client answers are no longer checked."),
        _ if has_gaps => tr!("So far, the answers about {keys} that could be checked are linearizable."),
        _ => {
            let operations = match operations {
                1 => tr!("1 operation"),
                _ => tr!("{} operations", text::thousands(operations)),
            };
            tr!("Linearizable so far: {operations} on {keys}.")
        }
    }
}

/// A violation of linearizability, with the contradicting operations.
fn broken(contradiction: &Arc<Contradiction>, is_ahead: bool, on: &Callback<Command>) -> Html {
    let exchanges: Vec<Exchange> = contradiction.operations.iter().map(|asked| asked.exchange()).collect();
    let sentence = scenario::narrate_contradiction(&exchanges);
    let key = contradiction.misplaced.operation.key();
    let unknown =
        || (tr!("No order of the operations on {key} can explain one of the answers"), String::new());
    let (headline, detail) = sentence.map_or_else(unknown, |sentence| (sentence.headline, sentence.detail));
    let follow = |moment| click(clients::Command::Follow(contradiction.clone(), moment), on);
    let at = text::seconds(contradiction.moment.at);
    let stamp =
        if is_ahead { tr!("Not linearizable later, {at} s") } else { tr!("Not linearizable, {at} s") };
    html! {
        <div class="contradiction">
            <p>
                <button type="button" class="small" title={translated("Go to the impossible answer")} onclick={follow(contradiction.moment)}>
                    { stamp }
                </button>
                <strong>{ tr!("{}.", headline) }</strong>
            </p>
            if !contradiction.operations.is_empty() {
                <ol aria-label={translated("Contradicting operations")}>
                    for (number, asked) in (1..).zip(&contradiction.operations) {
                        <li>
                            <b class="witness" aria-hidden="true">{ number }</b>
                            <span>{ witness(asked) }</span>
                            <button type="button" class="small" data-witness={number.to_string()}
                                title={translated("Go to this moment")} onclick={follow(asked.moment())}>
                                { when(asked) }
                            </button>
                        </li>
                    }
                </ol>
                <p class="detail">{ detail }</p>
            }
        </div>
    }
}

fn witness(asked: &Asked) -> String {
    let (exchange, times) = (scenario::narrate_exchange(&asked.exchange()), asked.effects.len());
    if 1 < times { tr!("{exchange}. It took effect {times} times.") } else { tr!("{}.", exchange) }
}

/// The time span of an operation: *1.204 s to 1.236 s*.
pub(super) fn when(asked: &Asked) -> String {
    let called = text::seconds(asked.called.at);
    match asked.end {
        Some((end, _)) => tr!("{called} s to {} s", text::seconds(end.at)),
        None => tr!("since {called} s"),
    }
}
