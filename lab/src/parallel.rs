//! Runs work on all cores.

use std::cell::Cell;
use std::io::{self, IsTerminal, Write};
use std::panic;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::thread::{self, ScopedJoinHandle};
use std::time::Duration;

thread_local! {
    /// The item that this thread is working on.
    static CURRENT_ITEM: Cell<Option<u64>> = const { Cell::new(None) };
}

/// Runs `work` on all cores for `count` numbers from `from` on, and returns the results in order.
pub(crate) fn map<T: Send>(from: u64, count: u64, work: impl Fn(u64) -> T + Sync) -> Vec<T> {
    map_until(from, count, count, work, |_| false)
}

/// Like [`map`], but starts no further work after a result that `is_last`. All earlier numbers are done then.
pub(crate) fn map_until<T: Send>(
    from: u64,
    count: u64,
    max_workers: u64,
    work: impl Fn(u64) -> T + Sync,
    is_last: fn(&T) -> bool,
) -> Vec<T> {
    let (started, is_over) = (AtomicU64::new(0), AtomicBool::new(false));
    let worker = || {
        let mut done = Vec::new();
        while !is_over.load(Ordering::Relaxed) {
            let item = started.fetch_add(1, Ordering::Relaxed);
            if count <= item {
                break;
            }
            CURRENT_ITEM.set(Some(from + item));
            let result = work(from + item);
            is_over.fetch_or(is_last(&result), Ordering::Relaxed);
            done.push((item, result));
        }
        done
    };
    let cores = thread::available_parallelism().map_or(1, |cores| cores.get() as u64);
    let mut done: Vec<(u64, T)> = thread::scope(|scope| {
        let workers: Vec<_> = (0..cores.min(count).min(max_workers)).map(|_| scope.spawn(worker)).collect();
        show_progress(&workers, &started, count);
        workers
            .into_iter()
            .flat_map(|worker| worker.join().expect("a panic aborts, or fails the test"))
            .collect()
    });
    done.sort_by_key(|(item, _)| *item);
    done.into_iter().map(|(_, result)| result).collect()
}

/// Makes a panic name the item that it happened in.
pub(crate) fn name_items_in_panics(name: &'static str) {
    let previous_hook = panic::take_hook();
    panic::set_hook(Box::new(move |panic| {
        previous_hook(panic);
        if let Some(item) = CURRENT_ITEM.get() {
            let _ = writeln!(io::stderr(), "This happened in {name} {item}.");
        }
    }));
}

/// Shows the progress on a terminal until the workers are done.
fn show_progress<T>(workers: &[ScopedJoinHandle<'_, T>], started: &AtomicU64, count: u64) {
    let mut stderr = io::stderr();
    if !stderr.is_terminal() {
        return;
    }
    while workers.iter().any(|worker| !worker.is_finished()) {
        let _ = write!(stderr, "\r{} of {count} …", started.load(Ordering::Relaxed).min(count));
        thread::sleep(Duration::from_millis(50));
    }
    let _ = write!(stderr, "\r\x1b[K");
}

#[cfg(test)]
mod tests {
    use super::map;
    use std::thread;
    use std::time::Duration;

    #[test]
    fn results_are_in_order() {
        let work = |item: u64| {
            // The first items take longest.
            thread::sleep(Duration::from_millis(20 - item));
            item * item
        };
        assert_eq!(map(10, 6, work), [100, 121, 144, 169, 196, 225]);
        assert_eq!(map(u64::MAX, 1, |item| item), [u64::MAX]);
    }
}
