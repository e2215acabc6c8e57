//! Whether the answers of the clients are linearizable, and if not, why.

use std::sync::Arc;

use check::{Exchange, Unjudged};
use experiment::{Asked, Contradiction};

use super::State;
use crate::features::clients;
use crate::features::prelude::*;

/// The verdict on linearizability, with all contradictions.
pub(super) fn verdict(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let (judges, found) = (cx.player.run.judges(), cx.state.contradictions(cx.player));
    let is_ahead = |contradiction: &Contradiction| cx.player.run.moment() < contradiction.moment;
    let judged = judges.keys().filter(|(_, why)| why.is_none()).count();
    let unjudged = judges.keys().filter_map(|(key, why)| Some((key, why?)));
    html! {
        <div class="linearizable">
            if found.iter().all(|contradiction| is_ahead(contradiction)) {
                <p>{ so_far(cx.player.run.operations().count(), judged) }</p>
            }
            for contradiction in found {
                { broken(contradiction, is_ahead(contradiction), on) }
            }
            for (key, why) in unjudged.filter(|(_, why)| *why != Unjudged::Broken) {
                <p class="unjudged">{ format!("{key} is no longer checked: {}.", because(why)) }</p>
            }
        </div>
    }
}

fn so_far(operations: u64, judged: usize) -> String {
    match (operations, judged) {
        (0, _) => "No client has sent a request yet.".to_owned(),
        (_, 0) => "Client answers are no longer checked.".to_owned(),
        _ => format!(
            "Linearizable so far: {} on {}.",
            text::count(operations, "operation", "operations"),
            text::count(judged as u64, "key", "keys")
        ),
    }
}

fn because(why: Unjudged) -> &'static str {
    match why {
        Unjudged::Broken => "its answers are not linearizable",
        Unjudged::SentTwice => {
            "a command was sent twice without a session and may take effect twice, which Raft does not \
             prevent (§8)"
        }
        Unjudged::SessionEnded => {
            "a session has ended, so a command that was sent twice may take effect twice (thesis 6.3)"
        }
        Unjudged::StateSet => "the state of a server was changed by hand",
        Unjudged::TooManyOpen => "too many operations have no answer and may still take effect",
        Unjudged::TooMuchPossible => "there are too many possible orders of its operations",
    }
}

/// A violation of linearizability, with the contradicting operations.
fn broken(contradiction: &Arc<Contradiction>, is_ahead: bool, on: &Callback<Command>) -> Html {
    let exchanges: Vec<Exchange> = contradiction.operations.iter().map(|asked| asked.exchange()).collect();
    let sentence = scenario::narrate_contradiction(&exchanges);
    let key = contradiction.misplaced.operation.key();
    let unknown = || (format!("No order of the operations on {key} explains an answer"), String::new());
    let (headline, detail) = sentence.map_or_else(unknown, |sentence| (sentence.headline, sentence.detail));
    let follow = |moment| click(clients::Command::Follow(contradiction.clone(), moment), on);
    let stamp = if is_ahead { "Not linearizable later" } else { "Not linearizable" };
    html! {
        <div class="contradiction">
            <p>
                <button type="button" class="small" title="Go to the impossible answer" onclick={follow(contradiction.moment)}>
                    { format!("{stamp}, {} s", text::seconds(contradiction.moment.at)) }
                </button>
                <strong>{ headline }{ "." }</strong>
            </p>
            if !contradiction.operations.is_empty() {
                <ol aria-label="Contradicting operations">
                    for (number, asked) in (1..).zip(&contradiction.operations) {
                        <li>
                            <b class="witness" aria-hidden="true">{ number }</b>
                            <span>{ witness(asked) }</span>
                            <button type="button" class="small" data-witness={number.to_string()}
                                title="Go to this moment" onclick={follow(asked.moment())}>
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
    let times = asked.effects.len();
    let twice = if 1 < times { format!(" It took effect {times} times.") } else { String::new() };
    format!("{}.{twice}", scenario::narrate_exchange(&asked.exchange()))
}

/// The time span of an operation: *1.204 s to 1.236 s*.
pub(super) fn when(asked: &Asked) -> String {
    let called = text::seconds(asked.called.at);
    match asked.end {
        Some((end, _)) => format!("{called} s to {} s", text::seconds(end.at)),
        None => format!("since {called} s"),
    }
}
