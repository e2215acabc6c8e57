//! The size of an element.

use web_sys::Element;
use yew::prelude::*;

use crate::platform::size::SizeObserver;

/// Reports an element's width and height in pixels, initially and after every change.
#[hook]
pub(crate) fn use_size(node: &NodeRef, handler: impl Fn(u32, u32) + 'static) {
    let node = node.clone();
    use_effect_with((), move |()| {
        let observer = node.cast::<Element>().and_then(|element| SizeObserver::new(&element, handler));
        move || drop(observer)
    });
}

/// The width of an element, in pixels. Until the browser has measured the element, this returns the argument `before`.
#[hook]
pub(crate) fn use_width(node: &NodeRef, before: u64) -> u64 {
    let width = use_state_eq(|| before);
    let measured = width.setter();
    use_size(node, move |now, _| measured.set(now.into()));
    *width
}
