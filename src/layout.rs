//! The layout of the page, as a function of the state.
//!
//! `Screen::mode` is the one place that decides which kind of screen the visitor is on. The text, the buttons and the CSS classes are
//! derived from that mode with exhaustive matches.
//!
//! The *frame*, which holds the cluster and everything around it, is one CSS grid. The grid's arrangement depends only on the available
//! space, and is *Column*, *Spread*, *Compact* or *Thumbnail* (`www/styles/playground/frame.css`). A lesson uses the same layout for all
//! its steps (`www/styles/panels/planned.css`).
//!
//! Every step of every lesson must fit a phone, a laptop, a projector and a course page, and the main button must not move.
//! `tests/page/layout` checks this, because nobody would spot a fault in one of 500 steps by eye.

mod account;
mod bar;
mod board;
mod card;
mod drawer;
mod drawings;
mod frame;
mod last_entries;
mod lesson;
mod moment;
mod more;
mod narrator;
mod planned;
mod playing;
mod requests;
pub(crate) mod screens;
mod signs;
mod spoken;
mod tabs;
mod timeline;
mod title;
mod verdict;
mod welcome;

use crate::features::opening::overlay;
use crate::features::prelude::*;
use crate::features::{Page, loading, look, notices};
use crate::ui::announcement::{Due, announcement};
pub(crate) use drawings::Drawings;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use {board::shows_logs, drawings::PaneSlot, spoken::summary};

/// Renders the whole playground. The main content is either the grid around the cluster (`frame`) or a page without a cluster. Notices,
/// overlays and dialogs are added to both.
pub(crate) fn layout(page: &Page, drawings: &Drawings, on: &Callback<Command>) -> Html {
    let cx = &page.view_context();
    let content = match LazyFeature::of_scene(cx.player.scene) {
        Some(list @ LazyFeature::Scenarios) => {
            html! { <div class="all-lessons">{ cx.feature_view(list, on) }</div> }
        }
        Some(feature) => cx.feature_view(feature, on),
        None => frame::frame(cx, drawings, on),
    };
    html! {
        <>
            if cx.player.scene.is_list() && cx.player.scene != Scene::Figure && cx.screen.location.site.is_none() {
                <div class="top">{ button(look::Command::Show(Scene::Frame), None, on) }</div>
            }
            { notices::notices(cx, on) }
            { content }
            // This view is empty unless the browser is printing.
            if cx.player.scene == Scene::Frame {
                { cx.feature_view_if_loaded(LazyFeature::Figure, on) }
            }
            { overlay(&cx.for_feature(), on) }
            { loading::banner(&cx.for_feature(), on) }
            for dialog in [LazyFeature::Help, LazyFeature::Share, LazyFeature::Embed, LazyFeature::Files] {
                { cx.feature_view_if_loaded(dialog, on).unwrap_or_default() }
            }
            { closing_of_dialog(cx) }
        </>
    }
}

/// Announces that a dialog has closed, because Orca says nothing when the focus returns to the button that it came from.
fn closing_of_dialog(cx: &ViewContext) -> Html {
    let words = if cx.screen.has_any_dialog() { "" } else { translated("Dialog closed.") };
    announcement(cx.player, "dialog", Due::WhenUsualAgain, words)
}

// These tests render the page natively, without a browser.
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
