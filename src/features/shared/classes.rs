//! CSS classes that several views use, and how much of a list they render.

pub(crate) use crate::words::term_class;

/// How much of a list is rendered.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Extent {
    /// Everything.
    Whole,
    /// Only the visible part, because each frame shows another moment while the timeline is dragged.
    Visible,
}

/// The class for an entry that is committed, or not, or `None` if the page must not show it.
pub(crate) fn committed_class(committed: Option<bool>) -> &'static str {
    match committed {
        Some(true) => "done",
        Some(false) => "open",
        None => "masked",
    }
}
