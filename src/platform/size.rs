//! The size of an element.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver};

use crate::platform::panic::has_panicked;

/// Reports an element's size initially and after every change, until the observer is dropped.
pub(crate) struct SizeObserver {
    observer: ResizeObserver,
    _closure: Closure<dyn Fn()>,
}

impl SizeObserver {
    pub(crate) fn new(element: &Element, handler: impl Fn(u32, u32) + 'static) -> Option<SizeObserver> {
        let watched = element.clone();
        let closure: Closure<dyn Fn()> = Closure::new(move || {
            let size = [watched.client_width(), watched.client_height()].map(u32::try_from);
            // A hidden element has no size.
            if let [Ok(width @ 1..), Ok(height)] = size
                && !has_panicked()
            {
                handler(width, height);
            }
        });
        let observer = ResizeObserver::new(closure.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(SizeObserver { observer, _closure: closure })
    }
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
