//! The help dialog, which includes the keyboard shortcuts.

mod command;
pub(crate) mod dialog;

use crate::features::prelude::*;

pub use command::Command;

pub(in crate::features) const DIALOG: &str = "help";

/// The help dialog. `Screen` and `Player` store the visitor's choices.
#[derive(Default)]
pub struct State {
    /// Whether the shortcuts come first, because the visitor has opened the dialog with a key.
    begins_with_keys: bool,
}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        if cx.screen.has_dialog(DIALOG) {
            dialog::help(cx, self.begins_with_keys, on)
        } else {
            Html::default()
        }
    }
}
