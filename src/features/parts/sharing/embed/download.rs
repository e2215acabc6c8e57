//! The kit and the HTML file. Only the element knows where the files of the program are, so it makes these downloads
//! (`www/element/downloads.js`).

use js_sys::{Array, Promise};
use wasm_bindgen_futures::JsFuture;
use web_sys::{CustomEvent, CustomEventInit, HtmlElement};

use super::snippet::Snippet;
use crate::effect::Download;
use crate::features::prelude::*;

const STARTS: &str = translatable("Your browser saves the file in a moment");
const FAILED: &str =
    translatable("Can't make the file. Check your connection and try again, or reload the page");
const NO_KIT: &str = "This copy of Raft Playground has no kit. In a clone of the project, “cargo xtask dist” writes it to \
    dist/raft-playground-kit.zip. One HTML file works without it";

/// File systems allow 255 bytes, and a character has up to four.
const MAX_NAME_LENGTH: usize = 60;

/// Downloads the kit.
pub(super) fn save_kit(screen: &mut Screen) {
    let name = "raft-playground-kit.zip".to_owned();
    screen
        .effects
        .push(SideEffect::SaveWith(save, Download { name, kind: "application/zip", text: String::new() }));
}

/// Saves a page that has this playground and the program.
pub(super) fn save_page(snippet: &Snippet, player: &mut Player, screen: &mut Screen) {
    let title: String = snippet.title.to_lowercase().chars().take(MAX_NAME_LENGTH).collect();
    let words = title.split(|character: char| !character.is_alphanumeric());
    let words = words.filter(|word| !word.is_empty()).skip_while(|word| *word == "raft");
    let name = words.fold("raft".to_owned(), |name, word| name + "-" + word) + ".html";
    player.inform(translated(STARTS));
    screen
        .effects
        .push(SideEffect::SaveWith(save, Download { name, kind: "text/html", text: snippet.document() }));
}

fn save(root: &HtmlElement, file: &Download, on_error: Callback<&'static str>) {
    // The element appends a promise of whether there is such a file.
    let detail = Array::of2(&file.name.as_str().into(), &file.text.as_str().into());
    let init = CustomEventInit::new();
    init.set_detail(&detail);
    let event = CustomEvent::new_with_event_init_dict("raft-playground-download", &init);
    let _ = event.and_then(|event| root.dispatch_event(&event));
    yew::platform::spawn_local(async move {
        match JsFuture::from(Promise::resolve(&detail.get(2))).await.map(|exists| exists.as_bool()) {
            Ok(Some(true)) => {}
            Ok(Some(false)) => on_error.emit(NO_KIT),
            Ok(None) | Err(_) => on_error.emit(FAILED),
        }
    });
}
