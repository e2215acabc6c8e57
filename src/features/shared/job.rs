//! Work that is too long for one animation frame. It is written as an `async` function that offers to pause, and runs in slices.

use std::cell::Cell;
use std::pin::Pin;
use std::rc::Rc;

/// How long a slice works. It may last longer, because the work can only pause where it offers to.
pub(crate) const SLICE_MS: f64 = 30.0;

/// Work that runs for a slice at a time. Dropping the job cancels it.
pub(crate) struct Job<T> {
    work: Pin<Box<dyn Future<Output = T>>>,
    progress: Rc<Progress>,
}

/// How many percent of a job are done.
#[derive(Default)]
pub(crate) struct Progress(Cell<u64>);

impl<T> Job<T> {
    /// A job that hasn't begun.
    pub(crate) fn new(work: impl AsyncFnOnce(&Progress) -> T + 'static) -> Job<T> {
        let progress = Rc::<Progress>::default();
        let own = progress.clone();
        Job { work: Box::pin(async move { work(&own).await }), progress }
    }

    /// Continues the job, if there is one. When the work has ended, removes the job and returns its result.
    pub(crate) fn go_on(pending: &mut Option<Job<T>>) -> Option<T> {
        let job = pending.as_mut()?;
        let end_ms = clock::now_ms() + SLICE_MS;
        loop {
            match pauses::go_on(job.work.as_mut()) {
                None if clock::now_ms() < end_ms => {}
                result => return result.inspect(|_| *pending = None),
            }
        }
    }

    pub(crate) fn percent(&self) -> u64 {
        self.progress.0.get()
    }
}

impl Progress {
    /// Reports how much of the work is done, and offers to pause.
    pub(crate) async fn pause_at(&self, percent: u64) {
        self.0.set(percent.max(self.0.get()));
        pauses::pause().await
    }
}

#[cfg(all(target_arch = "wasm32", not(test)))]
mod clock {
    pub(super) fn now_ms() -> f64 {
        js_sys::Date::now()
    }
}

/// Tests don't depend on the computer's speed: this clock stands still, unless a test asks for pauses.
#[cfg(not(all(target_arch = "wasm32", not(test))))]
pub(crate) mod clock {
    use std::cell::Cell;

    thread_local! {
        static NOW_MS: Cell<f64> = const { Cell::new(0.0) };
        /// How far the clock advances whenever it is read.
        pub(crate) static STEP_MS: Cell<f64> = const { Cell::new(0.0) };
    }

    pub(super) fn now_ms() -> f64 {
        NOW_MS.replace(NOW_MS.get() + STEP_MS.get())
    }
}
