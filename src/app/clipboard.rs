//! The clipboard.

use js_sys::Promise;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use yew::Callback;

use crate::features::Command;
use crate::features::notices::Command::{Inform, Notify};
use crate::platform;

const COPIED: &str = "Copied to the clipboard";
const REFUSED: &str = "This browser does not allow copying. Select the text and copy it by hand";

/// Copies a text, and tells the visitor whether it worked.
pub(crate) fn copy(text: &str, on: &Callback<Command>) {
    let Some(done) = write(text) else {
        return on.emit(Notify(REFUSED).into());
    };
    platform::when_done(on, async { JsFuture::from(done).await.map_or(Notify(REFUSED), |_| Inform(COPIED)) });
}

/// Starts writing the text to the clipboard. Returns `None` if there is no clipboard API, as on pages without HTTPS.
fn write(text: &str) -> Option<Promise> {
    #[wasm_bindgen]
    extern "C" {
        type Navigator;
        type Clipboard;
        #[wasm_bindgen(method, getter)]
        fn clipboard(this: &Navigator) -> Option<Clipboard>;
        #[wasm_bindgen(method, catch, js_name = writeText)]
        fn write_text(this: &Clipboard, text: &str) -> Result<Promise, JsValue>;
    }
    let navigator: Navigator = JsValue::from(platform::window()?.navigator()).unchecked_into();
    navigator.clipboard()?.write_text(text).ok()
}
