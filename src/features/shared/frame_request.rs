//! How a lazily loaded feature asks the layout to draw something outside the feature's own view.

use experiment::Feat;
use raft::Time;
use trials::Chance;

use super::context::ViewContext;
use crate::features::LazyFeature;

/// Something that a feature asks the layout to draw. Only the layout reads these requests, so one feature can't use them to read
/// another feature's state.
#[derive(Clone, Copy)]
pub(crate) enum FrameRequest<'a> {
    /// A chart on the timeline that shows how likely an outcome was at earlier moments.
    Chances(&'a [Chance]),
    /// A bracket on the timeline around the time range that a panel shows.
    TimeWindow([Time; 2]),
    /// More space, to show a second run.
    Room,
    /// Space for the “things to try” checklist while it is open. If the visitor has `chosen` an item, the layout also
    /// suggests trying that item.
    Tries { is_list_open: bool, chosen: Option<Feat> },
    /// A link back to the feature's own page.
    LinkBack,
}

/// The current request of `feature`; `None` if it has no request or hasn't loaded.
pub(crate) fn frame_request<'a>(feature: LazyFeature, cx: &ViewContext<'a>) -> Option<FrameRequest<'a>> {
    cx.page.features.loaded(feature)?.frame_request(cx)
}
