//! Stores the figures (captioned sequences of pictures) that the visitor has edited. They are kept in the browser's storage, so that they
//! survive after the run ends or the tab is closed.
//!
//! Each figure has its own key, so that two tabs don't overwrite each other's figures. The stored value has three parts: a line with the
//! time of the last edit in milliseconds since 1970, a line with the title, and the saved run (session).

use js_sys::Date;
use language::translatable;
use wasm_bindgen::JsValue;

use super::preferences;
use crate::effect::SideEffect;

const KEY: &str = "raft-playground figure ";
/// The size limit for all stored figures together. It leaves room in the browser's storage for the learning progress and for the programs
/// that the visitor writes in *Write Raft*. A typical figure takes 2,000 bytes.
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

    /// The time of the last edit, formatted for the current language.
    pub(crate) fn date(&self) -> String {
        Date::new(&(self.edited_ms as f64).into())
            .to_locale_string(language::tag(), &JsValue::UNDEFINED)
            .into()
    }
}

/// All stored figures, the most recently edited first.
pub(crate) fn all() -> Vec<StoredFigure> {
    let mut figures: Vec<_> =
        preferences::all().iter().filter_map(|(key, text)| StoredFigure::parse(key, text)).collect();
    figures.sort_by_key(|figure| std::cmp::Reverse(figure.edited_ms));
    figures
}

/// The side effect that stores a figure. If the storage is full, it notifies the visitor instead of deleting other figures.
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
