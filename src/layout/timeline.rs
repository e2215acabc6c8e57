//! The timeline, with what other features mark on it, and the playback.

use super::requests;
use crate::features::prelude::*;
use crate::features::shared::pane::{Backdrop, Drawing};
use crate::features::time::timeline::{Here, TimelinePanel, TimelineView, cursor, here};
use crate::features::time::transport;

use crate::ui::drawn;

/// The timeline and the playback.
pub(super) fn playback(cx: &ViewContext, timeline: Html, on: &Callback<Command>) -> Html {
    let shows = |panel| cx.screen.visible(cx.player).shows(panel);

    html! {
        if shows(Panel::Transport) || shows(Panel::Timeline) {
            <div class="bottom">
                <h2 class="unseen">{ translated("Playback") }</h2>
                { timeline }
                if shows(Panel::Transport) {
                    { drawn("transport", transport::state(&cx.for_feature()), transport::transport(&cx.for_feature(), on)) }
                    if cx.screen.detail(cx.player) == Detail::Tools {
                        { transport::now(cx.player) }
                    }
                }
            </div>
        }
    }
}

pub(super) const PANE: Pane = Pane::new(Follows::Time, |cx, _| {
    Drawing::Moving(Box::new(TimelineBackdrop(
        Rc::new(TimelineView::new(
            cx.player,
            requests::chances(cx),
            cx.screen.detail(cx.player) == Detail::Tools,
        )),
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
        html! { <TimelinePanel {timeline} cursor={cursor(cx.player, timeline, requests::time_window(cx))} here={here.clone()} {on} /> }
    }
}
