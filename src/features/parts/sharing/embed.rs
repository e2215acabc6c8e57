//! The Embed dialog, which generates the code for embedding the playground in another page.

mod command;
pub(crate) mod dialog;
mod download;
pub mod settings;
pub mod snippet;
mod start;

use crate::features::prelude::*;

use settings::EmbedSettings;
use start::StartSearch;

pub use command::Command;

const DIALOG: &str = "embed";

/// The state of the Embed dialog.
#[derive(Default)]
pub struct State {
    settings: EmbedSettings,
    /// The progress of the search for the moment at which the embedded playground starts. `Some` only while the dialog is open.
    start_search: Option<StartSearch>,
    /// The scenario to embed instead of the visitor's run.
    figure: Option<String>,
    /// The note that the visitor typed in the Share dialog. It is addressed to the readers of the embedded playground.
    note: String,
}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        dialog::embed(&cx.for_feature(), on)
    }

    fn sync(&mut self, _: &mut Player, screen: &mut Screen) {
        self.start_search.take_if(|_| !screen.has_dialog(DIALOG));
        if !screen.has_any_dialog() {
            self.note.clear();
        }
    }

    fn tick(&mut self, _: u64, _: &mut Player, screen: &mut Screen) {
        self.continue_seeking(screen);
    }

    fn is_busy(&self) -> bool {
        matches!(self.start_search, Some(StartSearch::Seeking(..)))
    }
}
