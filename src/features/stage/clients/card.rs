//! The request card of the client *You*: a field for typing a request, and a list of all requests with their results, newest first.

use experiment::Receipt;
use player::account::words::joined;
use player::harm::Harm;
use sim::OperationError;

use super::receipts::{fate_class, request, whole_fate};
use crate::features::prelude::*;
use crate::features::shared::draw::{field, labeled_button};
use crate::features::shared::request::error_text;
use crate::features::stage::{self, State};
use crate::features::{look, server};

/// Draws the request card, if it is open.
pub(crate) fn requests_card(cx: &FeatureContext<State>, on: &Callback<Command>) -> Option<Html> {
    cx.state.composing.as_ref()?;
    let offer = |command: stage::Command, label| {
        (!cx.view.is_locked(command.clone())).then(|| labeled_button(command, label, on))
    };
    let row = |receipt: &Receipt| {
        let harm = Harm::of(receipt, &cx.player.run);
        let again = cx
            .player
            .can_ask_again(receipt)
            .then(|| offer(stage::Command::AskAgain(receipt.number), translatable("Ask again")));
        html! {
            <li key={receipt.number} class={fate_class(receipt, harm)}>
                <button type="button" onclick={click(stage::Command::TapReceipt(receipt.number), on)}>
                    <b>{ request(receipt) }</b>{ " " }<span>{ whole_fate(receipt, harm) }</span>
                </button>
                { again.flatten() }
            </li>
        }
    };
    let typed = on.reform(|text| server::Command::TypeRequest(text).into());
    let (send, refusal) = cx.view.checked(stage::Command::Send);
    Some(html! {
        <div class="popup requests">
            <div class="tray card" role="group" aria-label={translated("Your requests")}>
                <div class="acts">
                    { field("Request", &cx.player.request.text, error(cx.player).as_deref(), send, refusal, typed, on) }
                    { offer(stage::Command::Read, translatable("Read")) }
                    { button(look::Command::Close, None, on) }
                </div>
                <p class="hint">{ hint(cx.player) }</p>
                <ul>{ for cx.player.receipts().into_iter().rev().map(row) }</ul>
            </div>
        </div>
    })
}

/// The hint that explains the request field. If several servers believe that they are the leader, the hint first says which of them will
/// get the request.
fn hint(player: &Player) -> String {
    let target = player.choice_of_leader().map(|server| tr!("Your next request goes to {server}."));
    joined([
        target.unwrap_or_default(),
        tr!("Type a value such as 42, y=5 or x+1. To choose a server, tap it, and then Send here."),
    ])
}

/// Why the typed request can't be sent. The message uses the same notation for requests as the hint.
fn error(player: &Player) -> Option<String> {
    Some(match (player.request.complaint()?, player.request.read().map(|read| read.key())) {
        (_, Ok(key)) => tr!("To read {key}, press Read. To write it, type {key}=42"),
        (OperationError::NotAnOperation(text), _) => tr!("“{text}” is not a request: type 42, y=5 or x+1"),
        (error, _) => error_text(error),
    })
}
