//! The layout of the page, as a function of the state.
//!
//! `Screen::mode` decides once where the visitor is, and the text, the buttons and the classes follow from that by exhaustive matches.
//! The frame is one grid, and only its room chooses the arrangement: *Column*, *Spread*, *Compact* or *Thumbnail*
//! (`www/styles/playground/frame.css`). A lesson has one layout for all its steps (`www/styles/panels/planned.css`).
//!
//! Each step of each lesson fits a phone, a laptop, a projector and a course page, and the main button keeps its place.
//! `tests/page/layout` checks this, because a fault in one of 500 steps isn't found by looking.

mod account;
mod bar;
mod drawer;
mod drawings;
mod frame;
mod inspector;
mod last_entries;
mod lesson;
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
mod tray;
mod verdict;
mod welcome;

use crate::features::opening::overlay;
use crate::features::prelude::*;
use crate::features::{Page, loading, look, notices};
pub(crate) use drawings::Drawings;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use {drawings::PaneSlot, frame::shows_logs, spoken::summary};

/// The frame, or a page without a cluster, and what lies over it.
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
            { notices::notices(cx.player.notices.list(), on) }
            { content }
            // It is empty unless the browser prints.
            if cx.player.scene == Scene::Frame {
                { cx.feature_view_if_loaded(LazyFeature::Figure, on) }
            }
            { overlay(&cx.for_feature(), on) }
            { loading::banner(&cx.for_feature(), on) }
            for dialog in [LazyFeature::Help, LazyFeature::Share, LazyFeature::Embed, LazyFeature::Files] {
                { cx.feature_view_if_loaded(dialog, on).unwrap_or_default() }
            }
        </>
    }
}

// It renders without a browser.
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
