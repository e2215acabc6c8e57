//! Orders functions so that similar ones are neighbors. A compressor pays less for a repetition that is near.

/// Functions are similar if they share runs of this many bytes.
const RUN_BYTES: usize = 6;
/// A run that more functions have is always near.
const MAX_SHARERS: usize = 300;
/// With each function that is placed, the similarity to the earlier ones loses one part in this many.
const FADING: u32 = 14;
/// Scores are integers, so that the order is the same on every machine. This stands for 1.
const ONE: u32 = 1 << 24;

/// A run of bytes in a function.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Run {
    bytes: u64,
    function: usize,
}

/// The positions of these bodies in their new order. Next is always the one that shares most rare runs with the latest ones, for its
/// length.
pub fn by_similarity(bodies: &[Vec<u8>]) -> Vec<usize> {
    let runs = distinct_runs(bodies);
    let mut shared_by: Vec<Vec<&[Run]>> = vec![Vec::new(); bodies.len()];
    for copies in runs.chunk_by(|one, other| one.bytes == other.bytes) {
        if (2..=MAX_SHARERS).contains(&copies.len()) {
            copies.iter().for_each(|run| shared_by[run.function].push(copies));
        }
    }
    let mut scores = vec![0_u32; bodies.len()];
    let mut left: Vec<usize> = (0..bodies.len()).collect();
    let mut order = Vec::new();
    while let Some(best) = (0..left.len()).max_by_key(|at| scores[left[*at]]) {
        let next = left.remove(best);
        order.push(next);
        scores.iter_mut().for_each(|score| *score -= *score / FADING);
        for copies in &shared_by[next] {
            let rarity = (u64::from(ONE).pow(2) / copies.len() as u64).isqrt() as u32;
            for Run { function, .. } in *copies {
                scores[*function] += rarity / bodies[*function].len() as u32;
            }
        }
    }
    order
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
