//! Preferences, progress and drafts in the browser's storage, for all playgrounds of a site.

use std::collections::BTreeMap;

use js_sys::{Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};

/// The storage, if the browser allows it.
fn storage() -> Option<JsValue> {
    let storage = Reflect::get(&crate::platform::window()?.into(), &"localStorage".into()).ok()?;
    storage.is_object().then_some(storage)
}

/// Whether the browser lets this page use the storage.
pub(crate) fn is_allowed() -> bool {
    storage().is_some()
}

/// The text stored under a key, if any.
pub(crate) fn get(name: &str) -> Option<String> {
    Reflect::get(&storage()?, &name.into()).ok()?.as_string()
}

/// The text stored under a key. Empty if there is none, as on the first visit.
pub(crate) fn read(name: &str) -> String {
    get(name).unwrap_or_default()
}

/// All that the playground has stored, by key.
pub(crate) fn all() -> BTreeMap<String, String> {
    starting_with("raft-playground ")
}

/// The stored texts whose keys begin with `start`.
pub(crate) fn starting_with(start: &str) -> BTreeMap<String, String> {
    let mut texts = BTreeMap::new();
    let keys = storage().and_then(|storage| Reflect::own_keys(&storage).ok());
    for key in
        keys.into_iter().flatten().filter_map(|key| key.as_string()).filter(|key| key.starts_with(start))
    {
        texts.insert(key.clone(), read(&key));
    }
    texts
}

/// Stores a text under a key. False if the storage is full or blocked.
pub(crate) fn write(name: &str, text: &str) -> bool {
    set(name, Some(text))
}

/// Stores a text under a key, or deletes the key. False if the storage is full or blocked.
pub(crate) fn set(name: &str, text: Option<&str>) -> bool {
    storage().is_some_and(|storage| match text {
        Some(text) => Reflect::set(&storage, &name.into(), &text.into()).is_ok(),
        None => Reflect::delete_property(storage.unchecked_ref::<Object>(), &name.into()).is_ok(),
    })
}
