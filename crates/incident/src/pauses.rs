//! Large logs take seconds to read and analyze. That work is `async`, so that a page can pause it and stay responsive.

use std::pin::pin;
use std::task::{Context, Poll, Waker};

/// A pause that ends at once.
pub(crate) async fn no_pause(_percent: u64) {}

/// Does work whose only pauses are [`no_pause`].
pub(crate) fn at_once<T>(work: impl Future<Output = T>) -> T {
    match pin!(work).poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => result,
        Poll::Pending => unreachable!("the work only waits in its pauses"),
    }
}
