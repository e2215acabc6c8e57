//! What a feature in a part wants to have drawn outside its own view.

use experiment::Feat;
use raft::Time;
use trials::Chance;

use super::context::ViewContext;
use crate::features::LazyFeature;

/// Something that the frame draws for a feature. Only the layout reads these, so a feature can't learn another's state from them.
#[derive(Clone, Copy)]
pub(crate) enum FrameRequest<'a> {
    /// Marks on the timeline for the chances at earlier moments.
    Chances(&'a [Chance]),
    /// A mark on the timeline for the time that a panel shows.
    TimeWindow([Time; 2]),
    /// More room, for a second run.
    Room,
    /// Room for the list of things to try while it is open, and a suggestion of the thing that the visitor has chosen.
    Tries { is_list_open: bool, chosen: Option<Feat> },
    /// A link back to the feature's own page.
    LinkBack,
}

/// The request of a feature, once its part has arrived.
pub(crate) fn frame_request<'a>(feature: LazyFeature, cx: &ViewContext<'a>) -> Option<FrameRequest<'a>> {
    cx.page.features.loaded(feature)?.frame_request(cx)
}
