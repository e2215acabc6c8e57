//! A value that a component keeps between renderings.

use std::cell::Cell;
use std::rc::Rc;

use yew::prelude::*;

/// A value that a component keeps without rendering it. Callers get clones instead of borrows, because the page can re-render inside a
/// callback, and a borrow that was still held at that point would cause a panic.
pub(crate) struct Stored<T>(Rc<Cell<Option<T>>>);

impl<T: Clone> Stored<T> {
    pub(crate) fn get(&self) -> T {
        let value = self.0.take().expect("it is only empty here");
        self.0.set(Some(value.clone()));
        value
    }

    pub(crate) fn set(&self, value: T) {
        self.0.set(Some(value));
    }

    /// Sets a value and returns the previous one.
    pub(crate) fn replace(&self, value: T) -> T {
        self.0.replace(Some(value)).expect("it is only empty in `get`")
    }
}

impl<T> Clone for Stored<T> {
    fn clone(&self) -> Stored<T> {
        Stored(Rc::clone(&self.0))
    }
}

/// Keeps a value between renderings. Changing the value doesn't trigger a rendering.
#[hook]
pub(crate) fn use_stored<T: 'static>(first: impl FnOnce() -> T) -> Stored<T> {
    Stored(use_memo((), |()| Cell::new(Some(first()))))
}
