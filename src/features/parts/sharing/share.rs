//! Sharing and saving the current moment.

mod command;
pub(crate) mod dialog;

use experiment::SessionError;

use crate::features::prelude::*;

pub use command::Command;

/// Many programs cut longer addresses.
pub const MAX_LINK_LENGTH: usize = 8_000;

const DIALOG: &str = "share";

/// The state of the Share dialog.
#[derive(Default)]
pub struct State {
    /// What it shares; `None` while it is closed.
    pub(in crate::features) session: Option<Result<String, SessionError>>,
    /// `None` until the link is ready.
    link: Option<String>,
    /// The sender's line to the reader.
    note: String,
    /// The session that the browser is packing. It gets one at a time, so that the links come back in order.
    packing: Option<String>,
}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        dialog::share(&cx.for_feature(), on)
    }

    fn sync(&mut self, _: &Player, screen: &mut Screen) {
        if !screen.has_dialog(DIALOG) {
            *self = State::default();
        }
    }
}

impl State {
    /// Takes the session with the note, and asks for its link.
    fn pack(&mut self, player: &Player, screen: &mut Screen) {
        let view = [screen.view(player), player.link_view_lines(&self.note)].concat();
        let session = screen.session_with(view, player);
        if self.packing.is_none() {
            self.packing = session.clone().ok();
            screen.effects.extend(self.packing.clone().map(SideEffect::Pack));
        }
        self.session = Some(session);
    }

    /// The link, if it is short enough to be sent.
    fn short_link(&self) -> Option<&str> {
        self.link.as_deref().filter(|link| link.len() <= MAX_LINK_LENGTH)
    }
}
