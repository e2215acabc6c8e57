//! The timeline, with what other features mark on it.

use crate::features::prelude::*;
use crate::features::shared::pane::{Backdrop, Drawing};
use crate::features::time::timeline::{Here, TimelinePanel, TimelineView, cursor, here};

pub(super) const PANE: Pane = Pane::new(Follows::Time, |cx, _| {
    Drawing::Moving(Box::new(TimelineBackdrop(
        Rc::new(TimelineView::new(cx.player, &cx.screen.tools.chances)),
        here(cx.player),
    )))
})
.unless(|player| player.waits_for_answer() && (!player.run.is_at_end() || player.hides_commits()));

/// The timeline without its cursor.
struct TimelineBackdrop(Rc<TimelineView>, Here);

impl Backdrop for TimelineBackdrop {
    fn fits(&self, _: &ViewContext) -> bool {
        true
    }

    fn show(&self, cx: &ViewContext, on: &Callback<Command>) -> Html {
        let TimelineBackdrop(timeline, here) = self;
        html! { <TimelinePanel {timeline} cursor={cursor(cx.player, timeline, cx.screen.tools.window)} here={here.clone()} {on} /> }
    }
}
