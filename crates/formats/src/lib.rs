//! Formats that several crates read or write. This crate knows nothing about Raft.

pub mod svg;
pub mod time;
pub mod utf16;
pub mod zip;

/// Joins items for a sentence: *a, b and c*.
#[must_use]
pub fn list(items: &[impl AsRef<str>]) -> String {
    let mut text = String::new();
    for (index, item) in items.iter().enumerate() {
        text += match index {
            0 => "",
            _ if index + 1 == items.len() => " and ",
            _ => ", ",
        };
        text += item.as_ref();
    }
    text
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_last_item_of_a_list_follows_and() {
        let lists = [0, 1, 2, 3].map(|length| super::list(&["a", "b", "c, d"][..length]));
        assert_eq!(lists, ["", "a", "a and b", "a, b and c, d"]);
    }
}
