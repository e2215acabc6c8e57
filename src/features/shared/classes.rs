//! CSS classes that several views use, and `Extent`, which says how much of a list to render.

pub(crate) use crate::words::term_class;

/// How much of a list is rendered.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Extent {
    /// Everything.
    Whole,
    /// Only the visible rows. This is used while the visitor drags the timeline, because the list then changes in every frame.
    Visible,
}

/// The CSS class for a committed or uncommitted entry. Pass `None` if the page must not reveal whether the entry is committed.
pub(crate) fn committed_class(committed: Option<bool>) -> &'static str {
    match committed {
        Some(true) => "done",
        Some(false) => "open",
        None => "masked",
    }
}
