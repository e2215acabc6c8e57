//! Downloads the embedding kit and the single HTML file. Only the `<raft-playground>` element's JavaScript has the URLs of the playground's
//! files, so that code performs these downloads (`www/element/downloads.js`).

use js_sys::{Array, Promise};
use wasm_bindgen_futures::JsFuture;
use web_sys::{CustomEvent, CustomEventInit, HtmlElement};

use super::snippet::Snippet;
use crate::effect::Download;
use crate::features::prelude::*;

const STARTS: &str = translatable("Creating the file may take a moment");
const FAILED: &str =
    translatable("Can't create the file. Check your connection and try again, or reload the page");
const MISSING: &str = "This copy of Raft Playground doesn't include that download. To build it into dist/, run \
    “cargo xtask dist” in a clone of the project. You can still use “Save HTML file” in Embed";

/// Downloads a file from the site's root folder.
pub(super) fn save_from_site(name: &str, kind: &'static str, player: &mut Player, screen: &mut Screen) {
    start(Download { name: name.to_owned(), kind, text: String::new() }, player, screen);
}

/// Saves `snippet` as a self-contained HTML page. The page contains both the embedded playground and the playground's program code.
pub(super) fn save_page(snippet: &Snippet, player: &mut Player, screen: &mut Screen) {
    let name = text::file_stem(&snippet.title) + ".html";
    start(Download { name, kind: "text/html", text: snippet.document() }, player, screen);
}

fn start(file: Download, player: &mut Player, screen: &mut Screen) {
    // Show a notice, because the browser gives no feedback until the whole file is ready.
    player.inform(translated(STARTS));
    screen.effects.push(SideEffect::SaveWith(save, file));
}

fn save(root: &HtmlElement, file: &Download, on_error: Callback<&'static str>) {
    // The custom element handles the event by appending a promise to `detail`. The promise resolves to whether the file exists.
    let detail = Array::of2(&file.name.as_str().into(), &file.text.as_str().into());
    let init = CustomEventInit::new();
    init.set_detail(&detail);
    let event = CustomEvent::new_with_event_init_dict("raft-playground-download", &init);
    let _ = event.and_then(|event| root.dispatch_event(&event));
    yew::platform::spawn_local(async move {
        match JsFuture::from(Promise::resolve(&detail.get(2))).await.map(|exists| exists.as_bool()) {
            Ok(Some(true)) => {}
            Ok(Some(false)) => on_error.emit(MISSING),
            Ok(None) | Err(_) => on_error.emit(FAILED),
        }
    });
}
