//! The lines beside an editor that offer an earlier text, and that say when the browser won't keep the work.

use crate::drafts::{Editor, Risk};
use crate::features::prelude::*;
use crate::features::shared::draw::labeled_button;

/// Offers the editor's earlier text, if there is one.
pub(crate) fn earlier(
    cx: &ViewContext,
    editor: Editor,
    restore: impl Into<Command>,
    on: &Callback<Command>,
) -> Html {
    html! {
        if cx.screen.drafts.can_restore(editor) {
            <p class="kept">{ translated("Your earlier version is kept.") }{ button(restore, None, on) }</p>
        }
    }
}

/// If the browser won't keep the visitor's work, says so. `rescue` makes a link or a file of the work.
pub(crate) fn warning(
    cx: &ViewContext,
    rescue: impl Into<Command>,
    label: &'static str,
    on: &Callback<Command>,
) -> Html {
    let rescue = rescue.into();
    let is_offered = cx.availability(rescue.clone()) != Availability::Hidden;
    html! {
        if let Some(risk) = cx.screen.drafts.risk() {
            <p class="kept unsaved" data-say="unsaved">
                { risk_in_words(risk) }
                if is_offered { { labeled_button(rescue, label, on) } }
            </p>
        }
    }
}

pub(crate) fn risk_in_words(risk: Risk) -> &'static str {
    match risk {
        Risk::NotSaved => {
            translated("Your work isn't saved, because this browser's storage is full or blocked.")
        }
        Risk::Forgotten => {
            translated("This browser deletes your work on this page when you quit the browser.")
        }
    }
}
