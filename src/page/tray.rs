//! The area below the stage: the card of the selection, or a hint.

use sim::{MessageAction, ServerAction};

use crate::features::prelude::*;
use crate::features::server::server_card;
use crate::features::shared::pane::answer_first;
use crate::features::{look, message, server};

pub(super) const PANE: Pane = Pane::new(Follows::Time, |cx, on| {
    let hides = cx.player.hides_commits() && cx.player.selected_server().is_some();
    html! { <div class="tray">{ if hides { hidden_card(on) } else { tray(cx, on) } }</div> }.into()
});

fn hidden_card(on: &Callback<Command>) -> Html {
    html! { <div class="card"><div class="card-top">{ answer_first() }{ button(look::Command::Close, None, on) }</div></div> }
}

/// The current content of the area.
pub(super) fn tray(cx: &ViewContext, on: &Callback<Command>) -> Html {
    if let Some(host) = cx.player.selected_server().and_then(|server| cx.player.world().host(server)) {
        return server_card(&cx.for_feature(), host, on);
    }
    LazyFeature::of_card(cx.player).map_or_else(|| hint(cx), |card| cx.feature_view(card, on))
}

/// What the visitor can do, unless that is locked, and what the shapes mean.
fn hint(cx: &ViewContext) -> Html {
    use {message::Command::Do as OnMessage, server::Command::Do as OnServer};
    if cx.for_feature::<look::State>().state.has_acted {
        // Its room stays free for the next card.
        return html! { <div class="hint" /> };
    }
    let acts = [OnServer(ServerAction::Crash), OnServer(ServerAction::TimeOut), server::Command::Request]
        .map(Command::from);
    let acts_on_messages = [MessageAction::Hold, MessageAction::Drop, MessageAction::Deliver]
        .map(|action| OnMessage(action).into());
    let is_locked = |command: Command| cx.is_locked(command);
    let words = if is_locked(look::Command::ChooseServer(ServerId::new(1)).into()) {
        None
    } else if acts.into_iter().chain(acts_on_messages).any(is_locked) {
        Some((" to see its state. ", " to read it."))
    } else {
        Some((" to crash it, trigger an election or send a request. ", " to read, hold, drop or deliver it."))
    };
    html! {
        <div class="hint">
            if let Some((of_servers, of_messages)) = words {
                <p>
                    // On small screens, only what is outside the spans is visible.
                    <b>{ "Click or tap a server" }</b><span>{ ", or press its number," }</span>{ of_servers }
                    <span><b>{ "Click a message" }</b>{ of_messages }</span>
                </p>
            }
            <ul class="legend">
                <li><span aria-hidden="true">{ "◇" }</span>{ " vote request, ✓ granted, ✕ refused" }</li>
                <li><span aria-hidden="true">{ "■" }</span>{ " entries, " }<span aria-hidden="true">{ "▢" }</span>{ " heartbeat" }</li>
                <li><span aria-hidden="true">{ "○" }</span>{ " reply" }</li>
                <li><span aria-hidden="true">{ "★" }</span>{ " leader" }</li>
            </ul>
        </div>
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
