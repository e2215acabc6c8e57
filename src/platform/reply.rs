//! Replies to the host page.

use js_sys::{Array, Error, Function, Promise};
use wasm_bindgen::JsValue;

use crate::platform::panic::has_panicked;

/// A reply to the host page: a promise that is always settled.
pub(crate) struct PendingReply(Option<(Function, Function)>);

const GONE: &str = "the playground was removed before it could reply";

impl PendingReply {
    /// A promise, and the reply that settles it.
    pub(crate) fn new() -> (Promise, PendingReply) {
        let mut reply = PendingReply(None);
        let promise = Promise::new(&mut |resolve, reject| reply.0 = Some((resolve, reject)));
        (promise, reply)
    }

    /// Fulfills the promise with a text, or rejects it.
    pub(crate) fn text(self, text: Result<String, String>) {
        self.settle(text.map(JsValue::from));
    }

    /// Fulfills the promise with an array of strings, or rejects it.
    pub(crate) fn sentences(self, sentences: Result<Vec<String>, String>) {
        self.settle(sentences.map(|all| all.into_iter().map(JsValue::from).collect::<Array>().into()));
    }

    fn settle(mut self, value: Result<JsValue, String>) {
        if let Some((resolve, reject)) = self.0.take() {
            // Calling a promise's `resolve` or `reject` function cannot fail.
            let _ = match value {
                Ok(value) => resolve.call1(&JsValue::NULL, &value),
                Err(why) => reject.call1(&JsValue::NULL, &Error::new(&why)),
            };
        }
    }
}

impl Drop for PendingReply {
    fn drop(&mut self) {
        if self.0.is_some() && !has_panicked() {
            PendingReply(self.0.take()).settle(Err(GONE.to_owned()));
        }
    }
}
