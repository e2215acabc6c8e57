//! Long work is written once, as an `async` function that awaits [`pause`] now and then. A page continues it for a part of each frame,
//! and other programs do it [`at_once`]. Its result must not depend on where it pauses.

use std::future::poll_fn;
use std::pin::{Pin, pin};
use std::task::{Context, Poll, Waker};

/// Returns control to the caller of [`go_on`].
pub async fn pause() {
    let mut waits = true;
    poll_fn(|_| if std::mem::take(&mut waits) { Poll::Pending } else { Poll::Ready(()) }).await
}

/// Continues the work until its next pause. Returns its result if it has ended.
pub fn go_on<T>(work: Pin<&mut dyn Future<Output = T>>) -> Option<T> {
    match work.poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => Some(result),
        Poll::Pending => None,
    }
}

/// Does the whole work, which must wait for nothing but its pauses.
pub fn at_once<T>(work: impl Future<Output = T>) -> T {
    let mut work = pin!(work);
    loop {
        if let Some(result) = go_on(work.as_mut()) {
            return result;
        }
    }
}
