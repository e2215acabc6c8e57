//! Edited figures in the browser's storage, so that they outlast their run and their tab.
//!
//! Each has a key of its own, or two tabs would overwrite each other's. Its text is the time of the last edit in milliseconds since
//! 1970, a line with the title, and then the session.

use js_sys::Date;
use language::translatable;
use wasm_bindgen::JsValue;

use super::preferences;
use crate::effect::SideEffect;

const KEY: &str = "raft-playground figure ";
/// Progress and a learner's code need the rest of the storage. A usual figure has 2,000 bytes.
const MAX_BYTES: usize = 1_000_000;
const NOT_STORED: &str = translatable("This browser can't store your figure. To keep it, copy its link");

#[derive(PartialEq)]
pub(crate) struct StoredFigure {
    pub(crate) id: u32,
    edited_ms: u64,
    pub(crate) title: String,
    pub(crate) session: String,
}

impl StoredFigure {
    fn parse(key: &str, text: &str) -> Option<StoredFigure> {
        let mut lines = text.splitn(3, '\n');
        Some(StoredFigure {
            id: key.strip_prefix(KEY)?.parse().ok()?,
            edited_ms: lines.next()?.parse().ok()?,
            title: lines.next()?.to_owned(),
            session: lines.next()?.to_owned(),
        })
    }

    /// When it was last edited, in words.
    pub(crate) fn date(&self) -> String {
        Date::new(&(self.edited_ms as f64).into())
            .to_locale_string(language::tag(), &JsValue::UNDEFINED)
            .into()
    }
}

/// The latest first.
pub(crate) fn all() -> Vec<StoredFigure> {
    let mut figures: Vec<_> =
        preferences::all().iter().filter_map(|(key, text)| StoredFigure::parse(key, text)).collect();
    figures.sort_by_key(|figure| std::cmp::Reverse(figure.edited_ms));
    figures
}

/// The side effect that stores a figure. When the room is used up, it says so, and deletes no other one.
pub(crate) fn store(id: u32, title: &str, session: &str) -> SideEffect {
    let text = format!("{}\n{session}", title.replace('\n', " "));
    SideEffect::of_part(move |_, notify| {
        let used: usize = all().iter().filter(|other| other.id != id).map(|other| other.session.len()).sum();
        let is_stored = used + text.len() <= MAX_BYTES
            && preferences::write(&format!("{KEY}{id}"), &format!("{}\n{text}", Date::now() as u64));
        if !is_stored {
            notify.emit(NOT_STORED);
        }
    })
}
