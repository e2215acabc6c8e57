//! Measures the memory for a number of virtual seconds, and the time to seek in them.

use std::hint::black_box;
use std::time::Instant;

use raft_bench::{clone_world, keyframes, record, seek};

#[global_allocator]
static ALLOCATOR: harness::Counting = harness::Counting;

/// Prints the memory in bytes, the number of keyframes and events, and the seconds to record them. Then, in
/// milliseconds: the time for a clone, and the median and worst seek.
fn main() {
    let [seconds, seeks] = [1, 2].map(|index| {
        std::env::args()
            .nth(index)
            .and_then(|word| word.parse().ok())
            .expect("how many seconds, how many seeks")
    });
    let (events, recorded) = timed(|| record(seconds));
    let bytes = harness::live_bytes();
    let clone = timed(|| clone_world(100)).1 / 100.0;
    // The best of three rounds: what else the machine does in between is not the seek's fault.
    let round = || (0..seeks).map(|number| timed(|| seek(number)).1).collect::<Vec<f64>>();
    let rounds = [round(), round(), round()];
    let best = |number: usize| rounds.iter().map(|round| round[number]).fold(f64::INFINITY, f64::min);
    let mut took: Vec<f64> = (0..seeks as usize).map(best).collect();
    took.sort_by(f64::total_cmp);
    let (median, worst) = (took[took.len() / 2], took[took.len() - 1]);
    println!("{bytes} {} {events} {} {clone} {median} {worst}", keyframes(), recorded / 1_000.0);
}

/// The result, and how many milliseconds it took.
fn timed(what: impl FnOnce() -> u32) -> (u32, f64) {
    let start = Instant::now();
    let result = black_box(what());
    (result, 1_000.0 * start.elapsed().as_secs_f64())
}
