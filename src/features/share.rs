//! Sharing and saving the current moment.

mod command;
pub(crate) mod dialog;

use experiment::SessionError;

pub use command::Command;

/// Many programs cut longer addresses.
pub const LONGEST_LINK: usize = 8_000;

const DIALOG: &str = "share";

/// The dialog, while it is open.
#[derive(Default)]
pub struct State {
    dialog: Option<Dialog>,
}

/// The state of the dialog.
pub struct Dialog {
    session: Result<String, SessionError>,
    /// `None` until the link is ready.
    link: Option<String>,
}

impl Feature for State {
    fn hear(&mut self, cue: &Cue, _: &mut Player, screen: &mut Screen) {
        if let Cue::RunBegan = cue {
            screen.forget_dialog(DIALOG);
        }
    }

    fn follow(&mut self, _: &Player, screen: &mut Screen) {
        self.dialog.take_if(|_| !screen.has_dialog(DIALOG));
    }
}

impl State {
    /// The state of the dialog, while it is open.
    pub fn dialog(&self) -> Option<&Dialog> {
        self.dialog.as_ref()
    }
}

impl Dialog {
    /// The link, if it is short enough to be sent.
    pub fn short_link(&self) -> Option<&str> {
        self.link.as_deref().filter(|link| link.len() <= LONGEST_LINK)
    }
}

use crate::features::prelude::*;
