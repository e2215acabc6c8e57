//! Preferences and progress in the browser's storage, for all playgrounds of a site.

use js_sys::Reflect;
use wasm_bindgen::JsValue;

/// The storage key of the preferences.
pub(crate) const PREFERENCES: &str = "raft-playground habits";
/// The storage key of what the visitor has learned.
pub(crate) const PROGRESS: &str = "raft-playground progress";

/// The storage, if the browser allows it.
fn storage() -> Option<JsValue> {
    let storage = Reflect::get(&crate::platform::window()?.into(), &"localStorage".into()).ok()?;
    storage.is_object().then_some(storage)
}

/// What is stored under a name; empty on the first visit.
pub(crate) fn read(name: &str) -> String {
    let text = storage().and_then(|storage| Reflect::get(&storage, &name.into()).ok()?.as_string());
    text.unwrap_or_default()
}

/// Stores a text under a key.
pub(crate) fn write(name: &str, text: &str) {
    if let Some(storage) = storage() {
        // If there is no space left, the next visit starts with defaults.
        let _ = Reflect::set(&storage, &name.into(), &text.into());
    }
}
