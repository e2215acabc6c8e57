//! Wrappers for the few browser APIs that the page uses. Each wrapper cleans up when it is dropped.

pub(crate) mod compression;
pub(crate) mod figures;
pub(crate) mod file;
pub(crate) mod focus;
pub(crate) mod frames;
pub mod keyboard;
pub mod learner;
pub(crate) mod listener;
pub mod panic;
pub(crate) mod picture;
pub(crate) mod preferences;
pub(crate) mod reply;
pub(crate) mod scroll;
pub(crate) mod size;
pub(crate) mod zoom;

use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
pub(crate) use web_sys::window;
use web_sys::{Document, Element, Event, MediaQueryList, Window};
use yew::Callback;

/// The largest random seed. Seeds are kept short so that they are easy to read aloud.
const MAX_FRESH_SEED: u32 = 999_999;

/// Creates a DOM element with this tag name.
pub(crate) fn create<T: JsCast>(tag: &str) -> Option<T> {
    document()?.create_element(tag).ok()?.dyn_into().ok()
}

/// A random seed.
pub(crate) fn fresh_seed() -> u64 {
    // Without a source of randomness, any seed will do.
    let random = getrandom::u32().unwrap_or_default();
    u64::from(random % MAX_FRESH_SEED + 1)
}

/// The visitor's date, in days since 1970.
pub(crate) fn today() -> u32 {
    let now = js_sys::Date::new_0();
    ((now.get_time() / 60_000.0 - now.get_timezone_offset()) / 1_440.0) as u32
}

/// Runs `work` in the background, and passes its result to the callback.
pub(crate) fn when_done<T: 'static>(on: &Callback<T>, work: impl Future<Output = impl Into<T>> + 'static) {
    let on = on.clone();
    yew::platform::spawn_local(async move { on.emit(work.await.into()) });
}

/// Whether the page is visible.
pub(crate) fn is_visible() -> bool {
    document().is_some_and(|document| !document.hidden())
}

/// The media query for reduced motion.
pub(crate) fn reduced_motion() -> Option<MediaQueryList> {
    window()?.match_media("(prefers-reduced-motion: reduce)").ok()?
}

/// Shows `element` in full-screen mode, or leaves that mode if `is_on` is false. Some browsers and host pages don't allow this.
pub(crate) fn set_full_screen(element: Option<Element>, is_on: bool) {
    let (target, name) = if is_on {
        (element.map(JsValue::from), "requestFullscreen")
    } else {
        (document().map(JsValue::from), "exitFullscreen")
    };
    let ask = || {
        let target = target?;
        let function: Function = Reflect::get(&target, &name.into()).ok()?.dyn_into().ok()?;
        function.call0(&target).ok()?.dyn_into::<Promise>().ok()
    };
    if let Some(asked) = ask() {
        // The result doesn't matter, but the promise must be awaited so that a refusal isn't reported as an unhandled rejection.
        yew::platform::spawn_local(async move { drop(JsFuture::from(asked).await) });
    }
}

/// Puts a link's fragment into the address bar, without navigating. Returns false if the browser doesn't allow this.
pub(crate) fn replace_address(link: &str) -> bool {
    let put = |window: Window| {
        // Use only the link's fragment, because the link may point to the published site instead of the current page.
        let (here, (_, moment)) = (window.document()?.url().ok()?, link.split_once('#')?);
        let address = format!("{}#{moment}", here.split(['?', '#']).next()?);
        window.history().ok()?.replace_state_with_url(&JsValue::NULL, "", Some(&address)).ok()
    };
    window().and_then(put).is_some()
}

/// Asks the enclosing custom element to save the run and reload the page (`www/element/playground-run.js`).
pub(crate) fn ask_to_reload(element: Option<Element>) {
    if let Some((element, event)) = element.zip(Event::new("raft-playground-reload").ok()) {
        // This only fails for an event that is already being dispatched.
        let _ = element.dispatch_event(&event);
    }
}

pub(crate) fn document() -> Option<Document> {
    window()?.document()
}

/// The first element that matches a selector. The cast to `T` is unchecked, so that callers can treat an SVG element as an `HtmlElement` in
/// order to focus it. A checked cast would fail, because web-sys gives SVG elements another type.
pub(crate) fn find<T: JsCast>(root: &Element, selector: &str) -> Option<T> {
    root.query_selector(selector).ok().flatten().map(JsCast::unchecked_into)
}

/// Whether an element or one of its ancestors matches a selector.
pub(crate) fn is_in(element: &Element, selector: &str) -> bool {
    element.closest(selector).is_ok_and(|found| found.is_some())
}
