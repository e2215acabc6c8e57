//! Schedules animation frames, or timers while no frame is needed.

use std::cell::Cell;
use std::rc::Rc;

use js_sys::Function;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;

use crate::platform::panic::has_panicked;
use crate::platform::{document, window};

/// What triggers the next call to the frame callback.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Wakeup {
    /// The next animation frame.
    Frame,
    /// A task just after the next animation frame. Long work and the layout of its result then don't add up to one long task.
    AfterFrame,
    /// The first animation frame after this many microseconds. Until then, the browser runs the animations without the wasm code.
    Rest(u64),
    /// A timer, for work that must finish while the page is hidden.
    Timer,
    /// The task of `AfterFrame`, once the frame has come.
    Task,
}

/// Calls the frame callback repeatedly, but only while updates are needed.
pub(crate) struct Frames {
    callback: Rc<Closure<dyn Fn(f64)>>,
    /// The timer callback that ends a `Wakeup::Rest` by requesting an animation frame.
    wake: Closure<dyn Fn()>,
    /// The animation frame's callback for `Wakeup::AfterFrame`.
    defer: Closure<dyn Fn(f64)>,
    /// The pending wakeup, with the browser's handle for canceling it.
    pending: Rc<Cell<Option<(Wakeup, i32)>>>,
    /// The time of the latest frame, in microseconds on the document timeline.
    last_us: Rc<Cell<Option<u64>>>,
}

impl Frames {
    /// `frame` receives the microseconds since the previous frame, or 0 if a timer triggered the call.
    pub(crate) fn new(frame: impl Fn(u64) + 'static) -> Frames {
        let (pending, last_us) = (Rc::new(Cell::new(None)), Rc::new(Cell::new(None::<u64>)));
        let (fired, last) = (Rc::clone(&pending), Rc::clone(&last_us));
        let callback = Rc::new(Closure::new(move |at_ms: f64| {
            let is_timer = matches!(fired.take(), Some((Wakeup::Timer, _)));
            if has_panicked() {
                return;
            }
            let now_us = (!is_timer).then_some((at_ms * 1_000.0) as u64);
            let elapsed =
                last.replace(now_us).zip(now_us).map_or(0, |(before, now)| now.saturating_sub(before));
            frame(elapsed);
        }));
        let (rested, next) = (Rc::clone(&pending), Rc::clone(&callback));
        let wake = Closure::new(move || rested.set(request(Wakeup::Frame, function(&next), 0.0)));
        let (deferred, next) = (Rc::clone(&pending), Rc::clone(&callback));
        let defer = Closure::new(move |at_ms| deferred.set(request(Wakeup::Task, function(&next), at_ms)));
        Frames { callback, wake, defer, pending, last_us }
    }

    /// The time of the latest frame, in milliseconds on the document timeline. `None` before the first frame and after a pause.
    pub(crate) fn last_ms(&self) -> Option<f64> {
        self.last_us.get().map(|us| us as f64 / 1_000.0)
    }

    /// Returns the microseconds since the latest frame. The next frame won't count this time again.
    pub(crate) fn take_elapsed(&self) -> u64 {
        let Some((last, now)) = self.last_us.get().zip(now_us()) else {
            return 0;
        };
        self.last_us.set(Some(now.max(last)));
        now.saturating_sub(last)
    }

    /// Schedules the next wakeup, or cancels the pending one if `wanted` is `None`.
    pub(crate) fn run(&self, wanted: Option<Wakeup>) {
        let Some(window) = window() else {
            return;
        };
        let counts_time = wanted.is_some_and(|wakeup| wakeup != Wakeup::Timer);
        match self.pending.get() {
            Some((Wakeup::Frame | Wakeup::AfterFrame | Wakeup::Task, _)) if counts_time => return,
            Some((Wakeup::Timer, _)) if wanted == Some(Wakeup::Timer) => return,
            // This only fails if there is no such frame, which is fine.
            Some((Wakeup::Frame | Wakeup::AfterFrame, number)) => _ = window.cancel_animation_frame(number),
            Some((_, number)) => window.clear_timeout_with_handle(number),
            None => {}
        }
        self.pending.set(wanted.and_then(|wakeup| {
            let call = match wakeup {
                Wakeup::Rest(_) => self.wake.as_ref().unchecked_ref(),
                Wakeup::AfterFrame => function(&self.defer),
                _ => function(&self.callback),
            };
            request(wakeup, call, 0.0)
        }));
        if !counts_time {
            // Forget the latest frame's time, so that the pause until the next frame doesn't count as elapsed time.
            self.last_us.set(None);
        }
    }
}

fn function(callback: &Closure<dyn Fn(f64)>) -> &Function {
    callback.as_ref().unchecked_ref()
}

/// A timer passes `at_ms` to `call`, in place of the timestamp of a frame.
fn request(wakeup: Wakeup, call: &Function, at_ms: f64) -> Option<(Wakeup, i32)> {
    let window = window()?;
    let after = |us: u64| {
        let ms = (us / 1_000) as i32;
        window.set_timeout_with_callback_and_timeout_and_arguments_1(call, ms, &at_ms.into())
    };
    let number = match wakeup {
        Wakeup::Frame | Wakeup::AfterFrame => window.request_animation_frame(call),
        Wakeup::Rest(us) => after(us),
        Wakeup::Timer | Wakeup::Task => after(0),
    };
    Some((wakeup, number.ok()?))
}

/// The current time on the document timeline, which is the clock for both animation frames and animations.
fn now_us() -> Option<u64> {
    Some((document()?.timeline().current_time()? * 1_000.0) as u64)
}

impl Drop for Frames {
    fn drop(&mut self) {
        self.run(None);
    }
}
