//! Sorting.

use std::collections::BinaryHeap;

/// A stable argsort: the indexes of the keys, smallest key first.
///
/// Lists of other types use it, too, because each type that is sorted adds 1 KB to the page. A heap adds least.
pub fn sorted_places(keys: impl Iterator<Item = u64>) -> impl Iterator<Item = usize> {
    let heap: BinaryHeap<(u64, u32)> = keys.zip(0..).collect();
    heap.into_sorted_vec().into_iter().map(|(_, index)| index as usize)
}
