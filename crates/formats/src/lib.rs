//! Formats that several crates read or write. This crate knows nothing about Raft.

pub mod csv;
pub mod svg;
pub mod time;
pub mod utf16;
pub mod zip;

/// Joins items for a sentence: *a, b and c*.
#[must_use]
pub fn list(items: &[impl AsRef<str>]) -> String {
    join(items, ", ", |list, last| format!("{list} and {last}"))
}

/// Joins items with a separator, and the last one with `and`.
#[must_use]
pub fn join(items: &[impl AsRef<str>], separator: &str, and: fn(&str, &str) -> String) -> String {
    match &items.iter().map(AsRef::as_ref).collect::<Vec<_>>()[..] {
        [] => String::new(),
        [only] => (*only).to_owned(),
        [others @ .., last] => and(&others.join(separator), last),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_last_item_of_a_list_follows_and() {
        let lists = [0, 1, 2, 3].map(|length| super::list(&["a", "b", "c, d"][..length]));
        assert_eq!(lists, ["", "a", "a and b", "a, b and c, d"]);
    }
}
