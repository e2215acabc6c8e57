//! Parses the lists that include or exclude things by name, such as `-crash -restart`, `all` or `none`.

use crate::text::unknown;

/// Parses a list of names, and calls `set(index, is_included)` for each one in order. `index` is the position in `names`, or `None`
/// to mean all names.
///
/// An extra first call to `set` gives the starting state: everything is excluded if the list begins with an inclusion, and
/// everything is included if it begins with an exclusion.
///
/// Unknown names are skipped, and the first one is reported in the error. A list with only unknown names has no effect.
pub(super) fn read(
    text: &str,
    names: &[&'static str],
    suggestion: &str,
    mut set: impl FnMut(Option<usize>, bool),
) -> Result<(), Option<String>> {
    let words = text.split([' ', ',', '\t', '\n']).filter(|word| !word.is_empty());
    let mut error = None;
    let mut is_first = true;
    for word in words {
        let (name, is_included) = match word.strip_prefix('-') {
            Some(name) => (name, false),
            None => (word, true),
        };
        let (named, is_included) = match (name, names.iter().position(|known| *known == name)) {
            ("all", _) => (None, is_included),
            ("none", _) => (None, !is_included),
            (_, Some(index)) => (Some(index), is_included),
            (name, None) => {
                error = error.or_else(|| Some(unknown(name, "unknown", names, suggestion)));
                continue;
            }
        };
        if std::mem::take(&mut is_first) {
            set(None, !is_included);
        }
        set(named, is_included);
    }
    error.map_or(Ok(()), |error| Err(Some(error)))
}
