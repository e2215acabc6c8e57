//! Work that is too long for one animation frame. It is written as an `async` function that offers to pause, and runs in slices.

use std::cell::Cell;
use std::future::poll_fn;
use std::pin::{Pin, pin};
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

/// How long a slice works. It may last longer, because the work can only pause where it offers to.
pub(crate) const SLICE_MS: f64 = 30.0;

/// Work that runs for a slice at a time. Dropping the job cancels it.
pub(crate) struct Job<T> {
    work: Pin<Box<dyn Future<Output = T>>>,
    slice: Rc<Slice>,
}

/// What the work knows about its job. Its result must not depend on where it pauses.
#[derive(Default)]
pub(crate) struct Slice {
    ends_at_ms: Cell<Option<f64>>,
    percent: Cell<u64>,
}

impl<T> Job<T> {
    /// A job that hasn't begun.
    pub(crate) fn new(work: impl AsyncFnOnce(&Slice) -> T + 'static) -> Job<T> {
        let slice = Rc::<Slice>::default();
        let own = slice.clone();
        Job { work: Box::pin(async move { work(&own).await }), slice }
    }

    /// Continues the job, if there is one. When the work has ended, removes the job and returns its result.
    pub(crate) fn go_on(pending: &mut Option<Job<T>>) -> Option<T> {
        let job = pending.as_mut()?;
        job.slice.ends_at_ms.set(Some(clock::now_ms() + SLICE_MS));
        poll(job.work.as_mut()).inspect(|_| *pending = None)
    }

    pub(crate) fn percent(&self) -> u64 {
        self.slice.percent.get()
    }
}

impl Slice {
    /// Waits for the next slice if this one has ended.
    pub(crate) async fn pause(&self) {
        let mut waits = self.ends_at_ms.get().is_some_and(|end| end <= clock::now_ms());
        poll_fn(|_| if std::mem::take(&mut waits) { Poll::Pending } else { Poll::Ready(()) }).await
    }

    /// Like [`Slice::pause`], and reports how much of the work is done.
    pub(crate) async fn pause_at(&self, percent: u64) {
        self.percent.set(percent.max(self.percent.get()));
        self.pause().await
    }
}

/// Does the work without pauses.
pub(crate) fn at_once<T>(work: impl AsyncFnOnce(&Slice) -> T) -> T {
    poll(pin!(work(&Slice::default()))).expect("this slice never ends")
}

fn poll<T>(work: Pin<&mut dyn Future<Output = T>>) -> Option<T> {
    match work.poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => Some(result),
        Poll::Pending => None,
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
