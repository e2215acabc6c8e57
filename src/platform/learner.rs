//! The servers that a learner has written in JavaScript (`www/write/judge/cluster.js`).

use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// The JavaScript object that runs the servers that the learner has written.
    pub type LearnersServers;
    #[wasm_bindgen(method)]
    pub(crate) fn begin(this: &LearnersServers);
    #[wasm_bindgen(method, catch)]
    pub(crate) fn start(this: &LearnersServers, server: u8, first: &str) -> Result<(), JsValue>;
    /// Delivers a client's request to a server as one line of text, and returns the server's output lines.
    #[wasm_bindgen(method, catch, js_name = deliverRequest)]
    pub(crate) fn deliver_request(this: &LearnersServers, server: u8, line: &str) -> Result<String, JsValue>;
    /// Like `deliver_request`, but gives the server the current time and, optionally, a stored message. `message` is that message's
    /// number, or 0 for none.
    #[wasm_bindgen(method, catch)]
    pub(crate) fn deliver(
        this: &LearnersServers,
        server: u8,
        now: f64,
        message: u32,
    ) -> Result<String, JsValue>;
    #[wasm_bindgen(method)]
    pub(crate) fn stop(this: &LearnersServers, server: u8);
    /// Whether the servers have client sessions, so that they execute each command only once.
    #[wasm_bindgen(method, getter, js_name = hasSessions)]
    pub(crate) fn has_sessions(this: &LearnersServers) -> bool;
    /// In a run that JavaScript controls, returns the next step: a time in microseconds, optionally followed by an action.
    #[wasm_bindgen(method, js_name = nextStep)]
    pub(crate) fn next_step(this: &LearnersServers) -> Option<String>;
    /// How often the learner's functions were called, in all runs.
    #[wasm_bindgen(method, getter, js_name = callCount)]
    pub(crate) fn call_count(this: &LearnersServers) -> f64;
}
