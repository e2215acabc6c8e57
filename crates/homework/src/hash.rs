//! The hash of digests and checksums.

pub(crate) fn short_hash(text: &str) -> u32 {
    let hash = lessons::hash(text);
    (hash ^ hash >> 32) as u32
}
