//! Two overlays: the progress bar for opening a session or a log, and the drop area for files.

use super::State;
use crate::features::look;
use crate::features::prelude::*;

/// The progress bar while something opens, and the drop area while a file is dragged.
pub(crate) fn overlay(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let cluster = cx.player.percent_of_cluster_log();
    let what = if cx.player.is_opening_log() || cluster.is_some() {
        translated("Opening the log … ")
    } else {
        translated("Replaying to this moment … ")
    };
    html! {
        <>
            if let Some(percent) = cx.player.percent_opened().or_else(|| cx.player.seek_percent()).or(cluster) {
                <div class="opening" role="alert">
                    { what }
                    <progress max="100" value={percent.to_string()} aria-hidden="true" />
                    { button(look::Command::Close, None, on) }
                </div>
            }
            if cx.state.is_dragged {
                <p class="drop">{ translated("Drop logs, a session or a scenario. They stay on this computer") }</p>
            }
        </>
    }
}
