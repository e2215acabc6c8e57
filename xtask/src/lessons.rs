//! The names of the lessons, for commands that take some of them.

use std::fs;

use crate::Result;
use nearest::nearest;

#[path = "../../crates/scenario/src/nearest.rs"]
mod nearest;

/// Each `.raft` file directly in this folder is a lesson. A test in `crates/lessons` checks that.
const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../scenarios");

/// Parses a list such as `election-first,log-replication`.
pub fn parse(list: &str) -> Result<Vec<String>> {
    let known = all()?;
    let mut chosen = Vec::new();
    for name in list.split(',').map(str::trim).filter(|name| !name.is_empty()) {
        if !known.contains(&name) {
            return Err(match nearest(name, &known) {
                Some(known) => format!("There is no lesson `{name}`. Did you mean `{known}`?"),
                None => format!("There is no lesson `{name}`. docs/embedding.md lists all of them."),
            });
        }
        if chosen.iter().any(|known| known == name) {
            return Err(format!("The lesson `{name}` is in the list twice."));
        }
        chosen.push(name.to_owned());
    }
    if chosen.is_empty() {
        return Err(
            "The list of lessons is empty. Write it like `election-first,log-replication`.".to_owned()
        );
    }
    Ok(chosen)
}

/// The names of all lessons, sorted, so that a suggestion doesn't depend on the file system.
fn all() -> Result<Vec<&'static str>> {
    let entries = fs::read_dir(FOLDER).map_err(|error| format!("can't read {FOLDER}: {error}."))?;
    let mut names: Vec<String> = entries
        .filter_map(|entry| Some(entry.ok()?.file_name().to_str()?.strip_suffix(".raft")?.to_owned()))
        .collect();
    names.sort();
    // `nearest` takes static names.
    Ok(names.into_iter().map(|name| &*name.leak()).collect())
}

#[cfg(test)]
mod tests {
    use super::{all, parse};

    #[test]
    fn lessons_keep_the_order_in_which_they_are_named() {
        assert_eq!(parse("log-replication, election-first").unwrap(), ["log-replication", "election-first"]);
        assert!(80 < all().unwrap().len());
    }

    #[test]
    fn an_invalid_list_is_reported_with_the_closest_name() {
        let check = |list, expected| assert_eq!(parse(list).unwrap_err(), expected);
        check("election-frist", "There is no lesson `election-frist`. Did you mean `election-first`?");
        check(
            "basics-1-crash,logreplication",
            "There is no lesson `logreplication`. Did you mean `log-replication`?",
        );
        check("", "The list of lessons is empty. Write it like `election-first,log-replication`.");
        check("read-index,read-index", "The lesson `read-index` is in the list twice.");
    }
}
