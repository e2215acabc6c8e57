//! Event listeners outside of Yew.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Event, EventTarget};

use crate::platform::panic::has_panicked;

/// An event listener that is removed when it is dropped.
pub(crate) struct Listener {
    target: EventTarget,
    event: &'static str,
    closure: Closure<dyn Fn(Event)>,
}

impl Listener {
    pub(crate) fn new(
        target: impl Into<EventTarget>,
        event: &'static str,
        handler: impl Fn() + 'static,
    ) -> Listener {
        let target = target.into();
        let closure: Closure<dyn Fn(Event)> = Closure::new(move |_| {
            if !has_panicked() {
                handler();
            }
        });
        // Adding a listener for a valid event cannot fail.
        let _ = target.add_event_listener_with_callback(event, closure.as_ref().unchecked_ref());
        Listener { target, event, closure }
    }
}

impl Drop for Listener {
    fn drop(&mut self) {
        let closure = self.closure.as_ref().unchecked_ref();
        let _ = self.target.remove_event_listener_with_callback(self.event, closure);
    }
}
