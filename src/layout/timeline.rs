//! The playback controls and the timeline. Other features draw two more things on the timeline: measured probabilities, and the time range
//! that the space–time diagram shows.

use super::requests;
use crate::features::prelude::*;
use crate::features::shared::pane::{Backdrop, Drawing};
use crate::features::time::timeline::{Here, TimelinePanel, TimelineView, branches, cursor, here};
use crate::features::time::transport;

/// Renders the row of playback controls, which is the same on every screen. `branches` is shown below the row.
pub(super) fn playback(cx: &ViewContext, timeline: Html, branches: Html, on: &Callback<Command>) -> Html {
    let shows = |panel| cx.screen.visible(cx.player).shows(panel);
    html! {
        if shows(Panel::Transport) || shows(Panel::Timeline) {
            <div class="bottom">
                <h2 class="unseen">{ translated("Playback") }</h2>
                if shows(Panel::Transport) {
                    { transport::buttons(&cx.for_feature(), on) }
                }
                { timeline }
                if shows(Panel::Transport) {
                    { transport::time_menu(&cx.for_feature(), on) }
                }
                <div class="below-playback">{ branches }</div>
            </div>
        }
    }
}

/// Whether the timeline would give away the answer to the open question.
fn gives_away(player: &Player) -> bool {
    player.waits_for_answer() && (!player.run.is_at_end() || player.hides_commits())
}

pub(super) const PANE: Pane = Pane::new(Follows::Time, |cx, _| {
    let timeline = TimelineView::new(cx.player, requests::chances(cx));
    Drawing::Moving(Box::new(TimelineBackdrop(Rc::new(timeline), here(cx.player))))
})
.unless(gives_away);

/// The list of branches, for a host page that shows the timeline but not the *Branches* tool.
pub(super) const BRANCHES: Pane = Pane::new(Follows::Time, |cx, on| {
    html! { if !gives_away(cx.player) { { branches(cx.player, on) } } }.into()
});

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
