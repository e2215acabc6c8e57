//! Lists of terms, which are logs or the entries of a message.

use std::sync::Arc;

use raft::Term;

use crate::objects::json;

/// An LRU cache of lists of terms. Most events repeat one of them, and a long log takes much memory.
#[derive(Default)]
pub(crate) struct TermListCache {
    recent: Vec<Arc<[Term]>>,
    new: Vec<Term>,
}

impl TermListCache {
    /// Reads a list of terms, or of entries with a term. Go writes an empty list as `null`.
    pub(crate) fn terms(&mut self, value: &str) -> Option<Arc<[Term]>> {
        // Most lists have only numbers, and need no parser.
        let plain = value.strip_prefix('[').and_then(|items| items.strip_suffix(']'));
        self.new.clear();
        let mut push = |item| json::number(item).map(|term| self.new.push(Term(term)));
        if plain.is_some_and(|items| {
            items.is_empty() || !items.contains('"') && items.split(',').all(|item| push(item).is_some())
        }) {
            return Some(self.intern());
        }
        self.new.clear();
        let mut are_terms = true;
        let is_list = value == "null"
            || json::items(value, |item| {
                let mut term = json::log_term(item);
                if item.starts_with('{') {
                    json::fields(item, |name, value| {
                        if name == "term" {
                            term = json::log_term(value);
                        }
                    });
                }
                are_terms &= term.is_some();
                self.new.push(term.unwrap_or_default());
            });
        (is_list && are_terms).then(|| self.intern())
    }

    /// A shared copy of a list without its first item.
    pub(crate) fn without_first(&mut self, list: &[Term]) -> Arc<[Term]> {
        self.new.clear();
        self.new.extend(list.iter().skip(1));
        self.intern()
    }

    fn intern(&mut self) -> Arc<[Term]> {
        /// Enough for the logs of a cluster and the messages between its servers.
        const MAX: usize = 16;
        match self.recent.iter().position(|list| **list == *self.new) {
            Some(position) => self.recent[..=position].rotate_right(1),
            None => {
                self.recent.truncate(MAX - 1);
                self.recent.insert(0, self.new.as_slice().into());
            }
        }
        self.recent[0].clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(value: &str, expected: Option<&[u64]>) {
        let terms = TermListCache::default()
            .terms(value)
            .map(|terms| terms.iter().map(|term| term.0).collect::<Vec<_>>());
        assert_eq!(terms.as_deref(), expected, "{value}");
    }

    #[test]
    fn entries_are_terms_or_objects_with_a_term() {
        check("[1, 1, 2]", Some(&[1, 1, 2]));
        check(r#"[{"Term":1,"Command":"x"},{"command":{"term":7},"term":2}]"#, Some(&[1, 2]));
        check("[]", Some(&[]));
        check("null", Some(&[]));
        // A placeholder has no term.
        check(r#"[{"term":-1},{"term":1}]"#, Some(&[0, 1]));
        for value in ["7", "true", r#"["x"]"#, r#"[{"command":1}]"#, "[1,"] {
            check(value, None);
        }
    }

    #[test]
    fn equal_lists_share_their_memory() {
        let mut lists = TermListCache::default();
        let [first, _, third] =
            ["[1, 1]", "[1]", "[1, 1]"].map(|value| lists.terms(value).expect("it is a list"));
        assert!(Arc::ptr_eq(&first, &third));
    }
}
