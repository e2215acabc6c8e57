//! The commands for opening a shared link or a file.

use player::SessionSource;

use super::State;
use crate::features::prelude::*;
use crate::link::SessionLink;

commands! {
    "share", "Sharing" {
        /// Let the visitor choose a file to open.
        PickFile = button("pick-file", "Open file", "Open a session, a scenario, or logs from a cluster or your own Raft");
        /// A file has been dragged over the page (`true`), or has left it (`false`).
        Drag(bool) = IDLE;
        /// Open the URL fragment if it contains a shared session. The session is checked after it has been unpacked.
        OpenLink(SessionSource, String) = IDLE;
    }
}

impl CommandHandler<State> for Command {
    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::PickFile => screen.effects.push(SideEffect::PickFile),
            Command::Drag(is_dragged) => state.is_dragged = is_dragged,
            Command::OpenLink(source, fragment) => open_link(source, &fragment, player, screen),
        }
    }
}

/// Opens the URL fragment if it contains a shared session.
fn open_link(source: SessionSource, fragment: &str, player: &mut Player, screen: &mut Screen) {
    match SessionLink::read(fragment) {
        Some(Ok(link)) => {
            screen.location.is_unpacking = true;
            screen.effects.push(SideEffect::Unpack(source, link));
        }
        Some(Err(error)) => player.refuse_to_open(source, &error.to_string()),
        None => {}
    }
}
