//! CSS classes that several views use, and how much of a list they render.

use raft::Term;

/// How much of a list is rendered.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Extent {
    /// Everything.
    Whole,
    /// Only the visible part, because each frame shows another moment while the timeline is dragged.
    Visible,
}

/// The class for the colors of a term. The number is always shown, too.
pub(crate) fn term_class(term: Term) -> &'static str {
    const CLASSES: [&str; 9] = ["t8", "t1", "t2", "t3", "t4", "t5", "t6", "t7", "t0"];
    if term == Term::ZERO { CLASSES[8] } else { CLASSES[(term.0 % 8) as usize] }
}

/// The class for an entry that is committed, or not, or `None` if the page must not show it.
pub(crate) fn committed_class(committed: Option<bool>) -> &'static str {
    match committed {
        Some(true) => "done",
        Some(false) => "open",
        None => "veiled",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn eight_terms_in_a_row_have_different_colors() {
        let classes: Vec<_> = [0, 1, 2, 7, 8, 9, 16].map(Term).map(term_class).into();
        assert_eq!(classes, ["t0", "t1", "t2", "t7", "t8", "t1", "t8"]);
    }
}
