//! The digests in completion codes.

pub(crate) fn short_hash(text: &str) -> u32 {
    let hash = lessons::hash(text);
    (hash ^ hash >> 32) as u32
}

/// The digest of a variant. Its annotations don't count, so that a lesson can gain them and keep its codes.
pub(crate) fn of_variant(text: &str) -> u32 {
    short_hash(&without_annotations(text))
}

pub(crate) fn without_annotations(text: &str) -> String {
    text.split_inclusive('\n').filter(|line| !scenario::is_annotation(line.trim_end())).collect()
}
