//! The requests of the clients.

use std::sync::Arc;

use experiment::Contradiction;
use raft::ClientId;

use super::State;
use crate::features::prelude::*;

commands! {
    "clients", "Clients" {
        /// Send the client's request.
        Ask = button("ask", "Send", "Send the request").help("Send it now, or queue it if the client is still waiting");
        /// Show older operations.
        Earlier = button("earlier", "Older", "Show older operations").icon(icon::BACK);
        /// Show the newest operations again.
        Newest = button("newest", "Newest", "Show the newest operations");
        /// Choose the receiver of the next request.
        Via(Option<ServerId>);
        /// Choose the client that sends requests.
        As(ClientId);
        /// Go to a moment of a contradiction.
        Follow(Arc<Contradiction>, Moment) = GOING;
    }
}

impl Does<State> for Command {
    fn offer(&self, room: &Room<State>) -> Offer {
        match self {
            Command::Ask => Offer::of(room.check(room.request.ask(room.own.via))),
            Command::Earlier => {
                let none = room.own.earlier_operation(room).is_none();
                Offer::unless(none, "There are no older operations in memory")
            }
            Command::Newest => Offer::present(room.own.until.is_some()),
            _ => Offer::Yes,
        }
    }

    fn missing(&self, room: &Room<State>) -> Option<&'static str> {
        (*self == Command::Ask).then(|| room.screen.allowed.missing_for_request(room))?
    }

    fn run(self, own: &mut State, player: &mut Player, _: &mut Screen) {
        match self {
            Command::Ask => player.send(own.via),
            Command::Earlier => own.until = own.earlier_operation(player),
            Command::Newest => own.until = None,
            Command::Via(server) => own.via = server,
            Command::As(client) => player.request.client = client,
            Command::Follow(contradiction, moment) => {
                (own.until, own.followed) = (None, Some((player.run.branch().id(), contradiction)));
                player.go_to_moment(moment);
            }
        }
    }
}
