//! The card of *You*: a field for a request of one's own, and all receipts, the newest first.

use experiment::Receipt;

use super::receipts::{fate_class, request, whole_fate};
use crate::features::prelude::*;
use crate::features::shared::draw::labeled_button;
use crate::features::shared::request::form;
use crate::features::stage::{self, State};
use crate::features::{look, server};

/// The card, if it is open.
pub(crate) fn requests_card(cx: &FeatureContext<State>, on: &Callback<Command>) -> Option<Html> {
    cx.state.composing.as_ref()?;
    let offer = |command: stage::Command, label| {
        (!cx.view.is_locked(command.clone())).then(|| labeled_button(command, label, on))
    };
    let row = |receipt: &Receipt| {
        let again = cx
            .player
            .can_ask_again(receipt)
            .then(|| offer(stage::Command::AskAgain(receipt.number), translatable("Ask again")));
        html! {
            <li key={receipt.number} class={fate_class(receipt)}>
                <button type="button" onclick={click(stage::Command::TapReceipt(receipt.number), on)}>
                    <b>{ request(receipt) }</b>{ " " }<span>{ whole_fate(receipt) }</span>
                </button>
                { again.flatten() }
            </li>
        }
    };
    let typed = on.reform(|text| server::Command::TypeRequest(text).into());
    Some(html! {
        <div class="popup requests">
            <div class="tray card" role="group" aria-label={translated("Your requests")}>
                <div class="acts">
                    { form(&cx.view, stage::Command::Send, typed, on) }
                    { offer(stage::Command::Read, translatable("Read")) }
                    { button(look::Command::Close, None, on) }
                </div>
                <p class="hint">{ translated("Type a value such as 42, y=5 or x+1. To choose a server, tap it.") }</p>
                <ul>{ for cx.player.receipts().into_iter().rev().map(row) }</ul>
            </div>
        </div>
    })
}
