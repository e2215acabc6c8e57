//! Quantiles of measurements from many runs.

/// Returns a quantile by the nearest-rank method: the smallest value such that at least `permille` thousandths of all values are
/// less than or equal to it.
#[must_use]
pub fn quantile<T: Copy>(sorted: &[T], permille: u64) -> Option<T> {
    let rank = (sorted.len() as u64 * permille).div_ceil(1_000).max(1);
    sorted.get(rank as usize - 1).copied()
}
