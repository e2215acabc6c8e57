//! Asks lazily loaded features what the main layout should draw for them. The layout can't access a feature's state directly, because the
//! feature's code is downloaded later.

use trials::Chance;

use crate::features::prelude::*;
use crate::features::shared::frame_request::{FrameRequest, frame_request};

/// Whether the *Things to try* list is open.
pub(super) fn lists_things_to_try(cx: &ViewContext) -> bool {
    matches!(frame_request(LazyFeature::Tries, cx), Some(FrameRequest::Tries { is_list_open: true, .. }))
}

/// The item in the *Things to try* list whose hint is open.
pub(super) fn chosen_try(cx: &ViewContext) -> Option<experiment::Feat> {
    let FrameRequest::Tries { chosen, .. } = frame_request(LazyFeature::Tries, cx)? else { return None };
    chosen
}

/// Whether *Catch the bug* shows two runs of the learner's test scenario: one on buggy servers, and one on correct servers.
pub(super) fn shows_both_runs(cx: &ViewContext) -> bool {
    matches!(frame_request(LazyFeature::Catch, cx), Some(FrameRequest::Room))
}

/// Whether the visitor has opened logs from a cluster incident. If so, the top bar can link back to those logs.
pub(super) fn has_incident(cx: &ViewContext) -> bool {
    matches!(frame_request(LazyFeature::Incidents, cx), Some(FrameRequest::LinkBack))
}

/// The probabilities that an experiment has measured for earlier moments of this branch. Empty unless the visitor has asked for them.
pub(super) fn chances<'a>(cx: &ViewContext<'a>) -> &'a [Chance] {
    match frame_request(LazyFeature::Experiments, cx) {
        Some(FrameRequest::Chances(chances)) => chances,
        _ => &[],
    }
}

/// The time range that the space–time diagram shows, while the diagram is open.
pub(super) fn time_window(cx: &ViewContext) -> Option<[Time; 2]> {
    match frame_request(LazyFeature::SpaceTime, cx)? {
        FrameRequest::TimeWindow(window) => Some(window),
        _ => None,
    }
}
