//! Helpers that use sorted vectors as maps and sets. Each kind of tree collection, such as a `BTreeMap`, would add 3 KB to the wasm
//! binary that visitors download.

use std::collections::BinaryHeap;

/// Returns the value for `key` in a vector that is sorted by key. If the key is missing, inserts the result of `new` first.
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

/// Sorts a list and removes duplicates. It uses heapsort to keep the wasm binary small: `sort_unstable` would add 3 KB, and
/// `BinaryHeap` adds an eighth of that.
pub(crate) fn distinct<T: Ord>(list: &mut Vec<T>) {
    *list = BinaryHeap::from(std::mem::take(list)).into_sorted_vec();
    list.dedup();
}
