//! Sorted lists. (Each kind of tree would add 3 KB to the download.)

use std::collections::BinaryHeap;

/// The value of a key, created on first use.
pub(crate) fn entry<K: Ord + Copy, V>(sorted: &mut Vec<(K, V)>, key: K, new: impl FnOnce() -> V) -> &mut V {
    let position = match sorted.binary_search_by_key(&key, |(key, _)| *key) {
        Ok(position) => position,
        Err(position) => {
            sorted.insert(position, (key, new()));
            position
        }
    };
    &mut sorted[position].1
}

/// Sorts a list and removes duplicates. (A heap adds an eighth of the 3 KB that `sort_unstable` adds to the
/// download.)
pub(crate) fn distinct<T: Ord>(list: &mut Vec<T>) {
    *list = BinaryHeap::from(std::mem::take(list)).into_sorted_vec();
    list.dedup();
}
