//! Preferences and progress in the browser's storage, for all playgrounds of a site.

use std::collections::BTreeMap;

use js_sys::Reflect;
use wasm_bindgen::JsValue;

/// The storage, if the browser allows it.
fn storage() -> Option<JsValue> {
    let storage = Reflect::get(&crate::platform::window()?.into(), &"localStorage".into()).ok()?;
    storage.is_object().then_some(storage)
}

/// The text stored under a key. Empty if there is none, as on the first visit.
pub(crate) fn read(name: &str) -> String {
    let text = storage().and_then(|storage| Reflect::get(&storage, &name.into()).ok()?.as_string());
    text.unwrap_or_default()
}

/// All that the playground has stored, by key.
pub(crate) fn all() -> BTreeMap<String, String> {
    let keys = storage().and_then(|storage| Reflect::own_keys(&storage).ok());
    let keys = keys.into_iter().flatten().filter_map(|key| key.as_string());
    keys.filter(|key| key.starts_with("raft-playground ")).map(|key| (key.clone(), read(&key))).collect()
}

/// Stores a text under a key. False if the storage is full or blocked.
pub(crate) fn write(name: &str, text: &str) -> bool {
    storage().is_some_and(|storage| Reflect::set(&storage, &name.into(), &text.into()).is_ok())
}
