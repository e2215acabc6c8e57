//! The commands of the Clients panel.

use std::sync::Arc;

use experiment::Contradiction;
use raft::ClientId;

use super::State;
use crate::features::prelude::*;

commands! {
    "clients", "Clients" {
        /// Send the client's request.
        Ask = button("ask", "Send", "Send the request").help("Send the request now, or queue it if the client is still waiting for an answer");
        /// Show older operations.
        Earlier = button("earlier", "Older", "Show older operations").icon(icon::BACK);
        /// Show the newest operations again.
        Newest = button("newest", "Newest", "Show the newest operations");
        /// Choose the receiver of the next request.
        Via(Option<ServerId>);
        /// Choose the client that sends requests.
        As(ClientId);
        /// Go to a moment that is involved in a linearizability violation, and keep showing that violation.
        Follow(Arc<Contradiction>, Moment) = NAVIGATION;
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        match self {
            Command::Ask => Availability::of(cx.player.check(cx.player.request.ask(cx.state.via))),
            Command::Earlier => {
                let none = cx.state.earlier_operation(cx.player).is_none();
                Availability::disabled_if(none, translatable("There are no older operations in memory"))
            }
            Command::Newest => Availability::visible_if(cx.state.until.is_some()),
            _ => Availability::Enabled,
        }
    }

    fn missing(&self, cx: &FeatureContext<State>) -> Option<&'static str> {
        (*self == Command::Ask).then(|| cx.screen.allowed.missing_for_request(cx.player))?
    }

    fn run(self, state: &mut State, player: &mut Player, _: &mut Screen) {
        match self {
            Command::Ask => player.send_with_retries(state.via),
            Command::Earlier => state.until = state.earlier_operation(player),
            Command::Newest => state.until = None,
            Command::Via(server) => state.via = server,
            Command::As(client) => player.request.client = client,
            Command::Follow(contradiction, moment) => {
                (state.until, state.followed) = (None, Some((player.run.branch().id(), contradiction)));
                player.go_to_moment(moment);
            }
        }
    }
}
