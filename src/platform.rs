//! The few browser features that the page uses, each cleaned up when it is dropped.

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

/// Random seeds are short, so that they are easy to read out.
const MAX_FRESH_SEED: u32 = 999_999;

/// A new element.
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

/// Passes on the result of some work when it is done.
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

/// Lets an element fill the screen, or nothing any more. Some browsers and host pages don't allow this.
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
        // Nothing depends on it, but a refusal must not count as an error of the page.
        yew::platform::spawn_local(async move { drop(JsFuture::from(asked).await) });
    }
}

/// Replaces the address in the address bar with a link, without loading it; false if the browser does not
/// allow this.
pub(crate) fn replace_address(link: &str) -> bool {
    let put = |window: Window| {
        // The link may lead to the published page, which is not this one.
        let (here, (_, moment)) = (window.document()?.url().ok()?, link.split_once('#')?);
        let address = format!("{}#{moment}", here.split(['?', '#']).next()?);
        window.history().ok()?.replace_state_with_url(&JsValue::NULL, "", Some(&address)).ok()
    };
    window().and_then(put).is_some()
}

/// Asks the custom element around this one to keep the run and to reload its page (`www/element/playground-run.js`).
pub(crate) fn ask_to_reload(element: Option<Element>) {
    if let Some((element, event)) = element.zip(Event::new("raft-playground-reload").ok()) {
        // This only fails for an event that is already being dispatched.
        let _ = element.dispatch_event(&event);
    }
}

pub(crate) fn document() -> Option<Document> {
    window()?.document()
}

/// The first match of a selector, which must be of this type. An SVG element can have the focus like an HTML one, though
/// web-sys uses another type for it.
pub(crate) fn find<T: JsCast>(root: &Element, selector: &str) -> Option<T> {
    root.query_selector(selector).ok().flatten().map(JsCast::unchecked_into)
}

/// Whether an element is within a match of a selector.
pub(crate) fn is_in(element: &Element, selector: &str) -> bool {
    element.closest(selector).is_ok_and(|found| found.is_some())
}
