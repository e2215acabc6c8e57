//! Downloads lazy chunks of the wasm ("parts") and lesson texts, using `www/element/program/parts.js`.

use std::cell::OnceCell;

use js_sys::Promise;
use lessons::Lesson;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::JsFuture;

use crate::features::Part;
use crate::features::loading::DownloadFailure;
use crate::features::shared::need::Need;
use crate::features::shared::part::DownloadError;
use crate::layout::screens;

/// The error message that the host page gets when a download fails.
pub(crate) const FAILED: &str = "A part of Raft Playground could not be downloaded.";

#[wasm_bindgen]
extern "C" {
    /// The JavaScript object that downloads the files of a build that is split into lazy chunks.
    pub type Downloads;

    /// Returns a promise for a lesson's text, or `undefined` if this build has no separate file for each lesson.
    #[wasm_bindgen(method)]
    fn lesson(this: &Downloads, name: &str) -> Option<Promise>;

    /// Whether the most recent download failed because its file no longer exists on the web server.
    #[wasm_bindgen(method, getter, js_name = isOutdated)]
    fn is_outdated(this: &Downloads) -> bool;
}

thread_local! {
    static DOWNLOADS: OnceCell<Downloads> = const { OnceCell::new() };
}

/// Sets the object that downloads this build's files. A single-file build doesn't need one.
#[wasm_bindgen]
pub fn set_downloads(downloads: Downloads) {
    DOWNLOADS.with(|known| _ = known.set(downloads));
}

/// Downloads each of the `needs` that isn't loaded yet.
pub(crate) async fn load_all(needs: impl IntoIterator<Item = Need>) -> Result<(), DownloadError> {
    for need in needs.into_iter().filter(Need::is_missing) {
        match need {
            Need::Part(part) => part.load().await?,
            Need::Views(views) => screens::load(views).await?,
            Need::Lesson(lesson) => load_lesson(lesson).await?,
        }
    }
    Ok(())
}

/// Downloads a lazy chunk or a lesson. The error gives the reason to show to the visitor.
pub(crate) async fn load(need: Need) -> Result<(), DownloadFailure> {
    let is_outdated = || DOWNLOADS.with(|downloads| downloads.get().is_some_and(Downloads::is_outdated));
    load_all([need])
        .await
        .map_err(|_| if is_outdated() { DownloadFailure::Outdated } else { DownloadFailure::Network })
}

async fn load_lesson(lesson: &Lesson) -> Result<(), DownloadError> {
    let Some(text) = DOWNLOADS.with(|downloads| downloads.get()?.lesson(lesson.name)) else {
        return Part::Texts.load().await;
    };
    let text = JsFuture::from(text).await.ok().and_then(|text| text.as_string()).ok_or(DownloadError)?;
    // A web server may alter the text in transit, for example its line endings. If so, load the chunk with all lesson texts instead.
    if lesson.provide(text) { Ok(()) } else { Part::Texts.load().await }
}

impl From<DownloadError> for JsValue {
    fn from(_: DownloadError) -> JsValue {
        js_sys::Error::new(FAILED).into()
    }
}
