//! The board, which is the area of the layout that shows the servers' logs.

use crate::features::prelude::*;

/// Whether the logs are shown. A lesson hides them if they stay empty throughout.
pub(crate) fn shows_logs(cx: &ViewContext) -> bool {
    let player = cx.player;
    let has_use = match cx.screen.plan_of_frame(player) {
        Some(plan) => plan.has_logs() || plan.logs.foot_lines > 0 || player.has_entry(),
        None => {
            !player.has_scenario() || cx.screen.detail(player) == Detail::Tools || player.expects_entries()
        }
    };
    has_use && cx.screen.visible(player).shows(Panel::Tab(Tab::Logs))
}
