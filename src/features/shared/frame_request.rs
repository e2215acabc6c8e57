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
    /// Extra space, so that *Catch the bug* can show two runs: one on correct servers and one on broken servers.
    Room,
    /// Space for the “things to try” checklist while the list is open. `chosen` is the item that the visitor has chosen, if any. The layout
    /// then also suggests trying that item.
    Tries { is_list_open: bool, chosen: Option<Feat> },
    /// A link back to the feature's own page.
    LinkBack,
}

/// What `feature` currently asks the layout to draw; `None` if the feature asks for nothing or hasn't loaded.
pub(crate) fn frame_request<'a>(feature: LazyFeature, cx: &ViewContext<'a>) -> Option<FrameRequest<'a>> {
    cx.page.features.loaded(feature)?.frame_request(cx)
}
