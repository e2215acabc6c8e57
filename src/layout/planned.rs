//! The numbers from which `www/styles/panels/planned.css` works out the one layout of a lesson.

use player::servers::all_servers;

use crate::features::logs;
use crate::features::prelude::*;
use crate::features::shared::plan::Plan;

/// The plan as custom properties for the frame's `style`.
pub(super) fn lengths_of(Plan { stage, logs, text, .. }: &Plan, cx: &ViewContext) -> String {
    let player = cx.player;
    // A server's view of the logs has its own words below them.
    let foot_lines =
        if player.sight.is_some() { logs::foot_lines(cx) } else { logs.foot_lines + logs.mark_lines };
    format!(
        "--rows:{};--foot-lines:{};--mark-lines:{};--pointer-rows:{};--below-rows:{}px;--needed-lines:{};--wanted-lines:{}",
        stage.servers.union(all_servers(player.world())).len(),
        foot_lines,
        logs.mark_lines,
        logs.pointed.len(),
        stage.below_rows_px(),
        text.needed,
        text.wanted
    )
}
