//! The numbers from which `www/styles/panels/planned.css` computes a single layout for all steps of a lesson.

use player::servers::all_servers;

use crate::features::logs;
use crate::features::prelude::*;
use crate::features::shared::plan::Plan;

/// The lesson's precomputed layout (`Plan`), as CSS custom properties for the `style` of the `.frame` element.
pub(super) fn lengths_of(Plan { stage, logs, text, .. }: &Plan, cx: &ViewContext) -> String {
    let player = cx.player;
    // `Plan` has the precomputed height of the usual footer below the logs. If a figure shows only what one server knows, the footer is
    // different, so compute its height here.
    let foot_lines = if player.inspection.sight.is_some() && player.viewpoint().is_some() {
        logs::foot_lines(cx)
    } else {
        logs.foot_lines + logs.mark_lines
    };
    format!(
        "--rows:{};--foot-lines:{};--mark-lines:{};--pointer-rows:{};--two-lines:{};--below-rows:{}px;--needed-lines:{};--wanted-lines:{}",
        stage.servers.union(all_servers(player.world())).len(),
        foot_lines,
        logs.mark_lines,
        logs.pointed.len(),
        u8::from(logs::needs_two_lines(logs) && stage.servers.len() <= 5),
        stage.below_rows_px(),
        text.needed,
        text.wanted
    )
}
