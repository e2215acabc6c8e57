//! Orders functions so that similar ones are neighbors. A compressor pays less for a repetition that is near.

use std::iter;

/// Functions are similar if they share runs of this many bytes.
const RUN_BYTES: usize = 6;
/// A run that more functions have is always near.
const MAX_SHARERS: usize = 2_000;
/// With each function that is placed, the similarity to the earlier ones loses one part in this many.
const FADING: u32 = 30;
/// Scores are integers, so that the order is the same on every machine. This stands for 1.
const ONE: u32 = 1 << 24;

/// A run of bytes in a function.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Run {
    bytes: u64,
    function: usize,
}

/// A run of bytes that several functions have.
struct SharedRun<'a> {
    copies: &'a [Run],
    /// The position in the new order of the latest function that has this run.
    last_position: Option<usize>,
}

/// The positions of these bodies in their new order. Next is always the one that shares most rare runs with the latest ones, for its
/// length.
pub fn by_similarity(bodies: &[Vec<u8>]) -> Vec<usize> {
    let runs = distinct_runs(bodies);
    let mut shared_runs = Vec::new();
    let mut runs_of_function: Vec<Vec<usize>> = vec![Vec::new(); bodies.len()];
    for copies in runs.chunk_by(|one, other| one.bytes == other.bytes) {
        if (2..=MAX_SHARERS).contains(&copies.len()) {
            copies.iter().for_each(|run| runs_of_function[run.function].push(shared_runs.len()));
            shared_runs.push(SharedRun { copies, last_position: None });
        }
    }
    let weight_at_distance: Vec<u32> =
        iter::successors(Some(ONE), |weight| Some(fade(*weight))).take(bodies.len()).collect();
    let mut scores = vec![0_u32; bodies.len()];
    let mut left: Vec<usize> = (0..bodies.len()).collect();
    let mut order = Vec::new();
    while let Some(best) = (0..left.len()).max_by_key(|at| scores[left[*at]]) {
        let next = left.remove(best);
        let position = order.len();
        order.push(next);
        scores.iter_mut().for_each(|score| *score = fade(*score));
        for index in &runs_of_function[next] {
            let SharedRun { copies, last_position } = &mut shared_runs[*index];
            // A compressor uses only the nearest copy of a run, so this copy replaces the previous one in the scores.
            let old_weight = last_position.map_or(0, |last| weight_at_distance[position - last]);
            *last_position = Some(position);
            // A rare run counts more.
            let gain = (u64::from(ONE - old_weight).pow(2) / copies.len() as u64).isqrt() as u32;
            for Run { function, .. } in *copies {
                scores[*function] += gain / bodies[*function].len() as u32;
            }
        }
    }
    order
}

fn fade(score: u32) -> u32 {
    score - score / FADING
}

/// Each run of each function once, sorted by their bytes.
fn distinct_runs(bodies: &[Vec<u8>]) -> Vec<Run> {
    let as_number = |bytes: &[u8]| bytes.iter().fold(0, |number, byte| number << 8 | u64::from(*byte));
    let mut runs = Vec::new();
    for (function, body) in bodies.iter().enumerate() {
        runs.extend(body.windows(RUN_BYTES).map(|bytes| Run { bytes: as_number(bytes), function }));
    }
    runs.sort_unstable();
    runs.dedup();
    runs
}
