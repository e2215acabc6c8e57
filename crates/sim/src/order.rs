//! Sorting.

use std::collections::BinaryHeap;

/// A stable argsort: the indexes of the keys, smallest key first.
///
/// Callers use this one function to sort lists of any type, because each instantiation of a generic sort adds 1 KB to the download.
/// The function uses a heap because that adds the least code.
pub fn sorted_places(keys: impl Iterator<Item = u64>) -> impl Iterator<Item = usize> {
    let heap: BinaryHeap<(u64, u32)> = keys.zip(0..).collect();
    heap.into_sorted_vec().into_iter().map(|(_, index)| index as usize)
}
