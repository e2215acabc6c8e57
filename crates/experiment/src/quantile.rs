//! Quantiles of what many runs have measured.

/// The smallest of the sorted values that at least `permille` thousandths of them don't exceed (the nearest-rank method).
#[must_use]
pub fn quantile<T: Copy>(sorted: &[T], permille: u64) -> Option<T> {
    let rank = (sorted.len() as u64 * permille).div_ceil(1_000).max(1);
    sorted.get(rank as usize - 1).copied()
}
