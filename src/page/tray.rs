//! The area below the stage: the card of the selection, or a hint.

use sim::{MessageAction, ServerAction};

use crate::features::prelude::*;
use crate::features::server::server_card;
use crate::features::shared::pane::answer_first;
use crate::features::{look, message, server};

pub(super) const PANE: Pane = Pane::new(Follows::Time, |hall, on| {
    let hides = hall.hides_commits() && hall.selected_server().is_some();
    html! { <div class="tray">{ if hides { hidden_card(on) } else { tray(hall, on) } }</div> }.into()
});

fn hidden_card(on: &Callback<Command>) -> Html {
    html! { <div class="card"><div class="card-top">{ answer_first() }{ button(look::Command::Close, None, on) }</div></div> }
}

/// The current content of the area.
pub(super) fn tray(hall: &Hall, on: &Callback<Command>) -> Html {
    if let Some(host) = hall.selected_server().and_then(|server| hall.world().host(server)) {
        return server_card(&hall.enter(), host, on);
    }
    LazyFeature::of_card(hall).map_or_else(|| hint(hall), |card| hall.view(card, on))
}

/// What the visitor can do, unless that is locked, and what the shapes mean.
fn hint(hall: &Hall) -> Html {
    use {message::Command::Do as OnMessage, server::Command::Do as OnServer};
    if hall.enter::<look::State>().own.has_acted {
        // Its room stays free for the next card.
        return html! { <div class="hint" /> };
    }
    let acts = [OnServer(ServerAction::Crash), OnServer(ServerAction::TimeOut), server::Command::Request]
        .map(Command::from);
    let acts_on_messages =
        [MessageAction::Hold, MessageAction::Drop, MessageAction::Deliver].map(|deed| OnMessage(deed).into());
    let is_locked = |command: Command| hall.is_locked(command);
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
