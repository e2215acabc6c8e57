//! Scenarios of lecturers, which aren't in the list of lessons.

/// Begins the names of own scenarios in codes. No lesson has such a name.
pub(crate) const OWN: &str = "own";

/// The name of an own scenario in completion codes: `own-` and a digest of its text.
///
/// Editors and mail programs change line ends and trailing blanks, so these don't count.
#[must_use]
pub fn own_name(text: &str) -> String {
    format!("{OWN}-{:08x}", crate::hash::short_hash(&normalized(text)))
}

pub(crate) fn is_own(name: &str) -> bool {
    name.strip_prefix(OWN).is_some_and(|digest| digest.starts_with('-'))
}

/// The text that variants are made of. Without a seed, they would all be the same.
pub(crate) fn normalized(text: &str) -> String {
    let text = text.trim_start_matches('\u{feff}').trim_end();
    let lines: String = text.lines().map(|line| format!("{}\n", line.trim_end())).collect();
    let is_seed = |line: &str| line.split_whitespace().next() == Some("seed");
    if text.lines().any(is_seed) { lines } else { format!("seed 1\n{lines}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_name_of_an_own_scenario_does_not_depend_on_line_ends_and_trailing_blanks() {
        let text = "title A\n\nservers 3\nelect S1\n";
        // Codes contain this name, so it must never change.
        assert_eq!(own_name(text), "own-7a6717ad");
        for same in [
            text.trim_end().to_owned(),
            text.replace('\n', "\r\n"),
            text.replace('\n', " \t\n"),
            format!("\u{feff}{text}\n\n"),
            normalized(text),
        ] {
            assert_eq!(own_name(&same), own_name(text), "{same:?}");
        }
        for other in [text.replace('A', "B"), text.replace("\n\n", "\n"), format!(" {text}")] {
            assert_ne!(own_name(&other), own_name(text), "{other:?}");
        }
    }
}
