//! The network, the disks, the clocks and the load, and Raft's options.

mod axis;
mod command;
mod flaws;
mod machines;
mod network;
mod options;
mod preset;
mod slider;
mod timing;

use crate::features::prelude::*;
use crate::features::shared::dial::LinkSelection;
use crate::features::shared::typed::Typed;

pub use command::Command;

/// What the settings apply to, and what is being typed.
#[derive(Default)]
pub struct State {
    /// The links that the settings apply to.
    ways: LinkSelection,
    /// The disk that the setting applies to; `None` for all disks.
    disk: Option<ServerId>,
    typed: Typed,
}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        panel(&cx.for_feature(), on)
    }

    fn begin_run(&mut self) {
        *self = State::default();
    }

    fn on_event(&mut self, event: &PlayerEvent, _: &mut Player, _: &mut Screen) {
        if let PlayerEvent::Selected = event {
            self.typed = Typed::default();
        }
    }
}

pub(in crate::features) const PANEL: PanelEntry = PanelEntry {
    name: "world",
    shows: "network, disks, clocks, and the options and flaws of Raft",
    tab: "Setup",
    control: crate::control::button("open-world", "World", "Network, options and flaws")
        .help("Change the network, Raft's options and its flaws")
        .keys(&["W"]),
    is_wide: true,
    pane: Pane::lazy(Follows::Actions, LazyFeature::World),
};

/// The panel, with two columns on wide screens. The most useful sections come first.
fn panel(cx: &FeatureContext<State>, on: &Callback<crate::features::Command>) -> Html {
    html! {
        <div role="group" class="world" aria-label="World" tabindex="0">
            <h2 class="unseen">{ "World" }</h2>
            { preset::presets(cx.player, on) }
            { axis::timing(cx, on) }
            <div class="world-columns">
                <div class="world-left">
                    { network::network(cx, on) }
                    { machines::machines(cx, on) }
                </div>
                <div class="world-right">
                    { options::options(&cx.view, on) }
                    { flaws::flaws(&cx.view, on) }
                </div>
            </div>
        </div>
    }
}
