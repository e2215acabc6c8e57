//! Stores the figures (captioned sequences of pictures) that the visitor has edited. They are kept in the browser's storage, so that they
//! survive after the run ends or the tab is closed.
//!
//! Each figure has its own key, so that two tabs don't overwrite each other's figures. The stored value has three parts: a line with the
//! time of the last edit in milliseconds since 1970, a line with the title, and the saved run (session).

use js_sys::Date;
use wasm_bindgen::JsValue;

use super::preferences;
use crate::drafts::Drafts;
use crate::effect::SideEffect;

const KEY: &str = "raft-playground figure ";
/// The size limit for all stored figures together. It leaves room in the browser's storage for the learning progress and for the programs
/// that the visitor writes in *Write Raft*. A typical figure takes 2,000 bytes.
const MAX_BYTES: usize = 1_000_000;

#[derive(PartialEq)]
pub(crate) struct StoredFigure {
    pub(crate) id: u32,
    edited_ms: u64,
    pub(crate) title: String,
    pub(crate) session: String,
}

impl StoredFigure {
    fn parse(key: &str, suffix: &str, text: &str) -> Option<StoredFigure> {
        let mut lines = text.splitn(3, '\n');
        Some(StoredFigure {
            id: key.strip_prefix(KEY)?.strip_suffix(suffix)?.parse().ok()?,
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

/// The figures of the playground whose keys end with `suffix`, the most recently edited first.
pub(crate) fn all(suffix: &str) -> Vec<StoredFigure> {
    let stored = preferences::starting_with(KEY);
    let mut figures: Vec<_> =
        stored.iter().filter_map(|(key, text)| StoredFigure::parse(key, suffix, text)).collect();
    figures.sort_by_key(|figure| std::cmp::Reverse(figure.edited_ms));
    figures
}

/// The side effect that stores a figure.
pub(crate) fn store(id: u32, title: &str, session: &str) -> SideEffect {
    SideEffect::SaveFigure(write, id, format!("{}\n{session}", title.replace('\n', " ")))
}

/// If there is no room, this fails instead of deleting other figures.
fn write(drafts: &Drafts, id: u32, text: &str) -> bool {
    let key = format!("{KEY}{id}{}", drafts.suffix());
    let others = preferences::starting_with(KEY).into_iter().filter(|(other, _)| *other != key);
    let used: usize = others.map(|(_, figure)| figure.len()).sum();
    used + text.len() <= MAX_BYTES && preferences::write(&key, &format!("{}\n{text}", Date::now() as u64))
}
