//! The menu that a click on a message opens.

use raft::{Body, Message};
use sim::MessageAction::{Deliver, Drop, Duplicate, Hold, Release};
use sim::{Flight, Packet};

use super::Command::Do;
use crate::features::prelude::*;
use crate::features::shared::action_menu::{ActionMenu, item};
use crate::features::shared::card::route;

/// The menu of a message.
pub(crate) fn menu(cx: &ViewContext, flight: &Flight, on: &Callback<Command>) -> ActionMenu {
    let item = |action| item(cx, Do(action), "", translated(Do(action).control().name).to_owned(), on);
    let note = match &flight.packet {
        _ if !cx.player.has_taught_entries() => String::new(),
        Packet::Raft(Message { body: Body::AppendEntries(request), .. }) if request.prev_log_index.0 > 0 => {
            tr!("previous entry: index {}, term {}", request.prev_log_index, request.prev_log_term)
        }
        Packet::Raft(message) => tr!("term {}", message.term),
        Packet::Request { .. } | Packet::Answer { .. } => String::new(),
    };
    ActionMenu {
        title: translated(text::kind(&flight.packet)).to_owned(),
        subtitle: route(&flight.packet),
        note,
        items: [Drop, if flight.held.is_some() { Release } else { Hold }, Deliver, Duplicate]
            .into_iter()
            .map(item)
            .collect(),
        to_card: Some(tr!("Its fields, and more")),
    }
}
