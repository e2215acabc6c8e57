//! The World panel: network, disks and clocks, Raft's options and its flaws. Each section has a module.

use super::{State, axis, flaws, machines, network, options, preset};
use crate::features::prelude::*;

/// The panel, with two columns on wide screens. The most useful sections come first.
pub(crate) fn world(room: &Room<State>, on: &Callback<Command>) -> Html {
    html! {
        <div role="group" class="world" aria-label="World" tabindex="0">
            <h2 class="unseen">{ "World" }</h2>
            { preset::presets(room, on) }
            { axis::timing(room, on) }
            <div class="world-columns">
                <div class="world-left">
                    { network::network(room, on) }
                    { machines::machines(room, on) }
                </div>
                <div class="world-right">
                    { options::options(room, on) }
                    { flaws::flaws(room, on) }
                </div>
            </div>
        </div>
    }
}
