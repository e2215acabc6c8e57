//! *Make a figure*: a run as steps with captions and questions, for a link, a page or a picture.
//!
//! # Invariants
//!
//! - The editor works on a `recording`, so the visitor's run stays as it is.
//! - A figure leaves as an ordinary scenario (`script`), so its readers need nothing of this part.
//! - Each edit goes into the `draft` at once. The editor itself lasts only while it is shown.

mod captions;
mod command;
mod draft;
mod editor;
mod model;
mod pictures;
mod proposal;
mod questions;
mod recording;
mod script;
mod view;

use crate::features::prelude::*;
use editor::Editor;

pub use command::Command;

/// The editor and its settings.
#[derive(Default)]
pub struct State {
    /// While it is shown: the editor, or why there is none.
    editor: Option<Result<Editor, &'static str>>,
    show: pictures::Show,
    /// The step to save as a picture; `None` for all.
    chosen: Option<usize>,
    /// Whether the run plays on afterwards.
    was_playing: bool,
}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        view::view(&cx.for_feature(), on)
    }

    fn begin_run(&mut self) {
        (self.editor, self.chosen) = (None, None);
    }

    fn sync(&mut self, player: &Player, screen: &mut Screen) {
        if player.scene != Scene::Figure {
            self.begin_run();
        } else if !screen.offers_figure(player) {
            self.editor = Some(Err(translatable("This run can't become a figure.")));
        } else if self.editor.is_none() {
            self.editor = Some(Editor::open(player, &screen.tools.figure_draft));
        }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
