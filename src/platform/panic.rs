//! Reports panics to the custom element, which tells the visitor.

use std::panic::PanicHookInfo;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};

use js_sys::{Object, Reflect};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::{CustomEvent, CustomEventInit};

/// The type of the event that is dispatched on `window`. Its `detail` has the fields `message` and `instance`.
const EVENT: &str = "raft-playground-panic";

static PANICKED: AtomicBool = AtomicBool::new(false);
static INSTANCE: AtomicU32 = AtomicU32::new(0);

/// Writes panics to the console and reports them to the page.
pub fn report_panics() {
    // Set the hook through Yew, which would otherwise replace it with its own.
    yew::set_custom_panic_hook(Box::new(report));
}

/// Gives this wasm instance a number, which the panic event includes. After a panic, the page loads a new instance, so it needs to know
/// which instance an event came from.
#[wasm_bindgen]
pub fn number_instance(number: u32) {
    INSTANCE.store(number, Ordering::Relaxed);
}

/// Panics, to test how the page handles it.
///
/// # Panics
///
/// Always.
#[wasm_bindgen]
pub fn panic_for_a_test(message: &str) {
    panic!("{message}");
}

/// Whether there was a panic. Memory may then be in any state, so nothing else may run.
pub(crate) fn has_panicked() -> bool {
    PANICKED.load(Ordering::Relaxed)
}

fn report(info: &PanicHookInfo<'_>) {
    let message = info.to_string();
    web_sys::console::error_1(&JsValue::from_str(&message));
    // One event is enough, because later panics are only consequences.
    if PANICKED.swap(true, Ordering::Relaxed) {
        return;
    }
    let detail = Object::new();
    let set = |name: &str, value: JsValue| Reflect::set(&detail, &name.into(), &value);
    // Setting a property of a plain object and dispatching a new event cannot fail.
    let _ = set("message", message.into());
    let _ = set("instance", INSTANCE.load(Ordering::Relaxed).into());
    let init = CustomEventInit::new();
    init.set_detail(&detail);
    if let (Some(window), Ok(event)) =
        (web_sys::window(), CustomEvent::new_with_event_init_dict(EVENT, &init))
    {
        let _ = window.dispatch_event(&event);
    }
}
