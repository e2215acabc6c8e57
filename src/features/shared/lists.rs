//! Lists of names that include or exclude: `-crash -restart`, or `all`, or `none`.

use crate::text::unknown;

/// Parses such a list. Calls `set` first for all names, depending on how the list begins, and then for each
/// name in order: with its index, or `None` for all of them. Unknown names are ignored, and the first one is returned
/// as the error. A list with only unknown names has no effect.
pub(super) fn read(
    text: &str,
    names: &[&'static str],
    otherwise: &str,
    mut set: impl FnMut(Option<usize>, bool),
) -> Result<(), Option<String>> {
    let words = text.split([' ', ',', '\t', '\n']).filter(|word| !word.is_empty());
    let mut wrong = None;
    let mut is_first = true;
    for word in words {
        let (name, is_meant) = match word.strip_prefix('-') {
            Some(name) => (name, false),
            None => (word, true),
        };
        let (meant, is_meant) = match (name, names.iter().position(|known| *known == name)) {
            ("all", _) => (None, is_meant),
            ("none", _) => (None, !is_meant),
            (_, Some(place)) => (Some(place), is_meant),
            (name, None) => {
                wrong = wrong.or_else(|| Some(unknown(name, "unknown", names, otherwise)));
                continue;
            }
        };
        if std::mem::take(&mut is_first) {
            set(None, !is_meant);
        }
        set(meant, is_meant);
    }
    wrong.map_or(Ok(()), |wrong| Err(Some(wrong)))
}
