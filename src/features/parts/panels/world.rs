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

use sim::SettingKind;

use crate::features::prelude::*;
use crate::features::shared::dial::{LinkSelection, WorldSetting};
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
    /// Whether a flaw was on in this run, so that its section stays open when it is switched off.
    has_seen_flaws: bool,
}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        panel(&cx.for_feature(), on)
    }

    fn begin_run(&mut self) {
        *self = State::default();
    }

    fn sync(&mut self, player: &mut Player, _: &mut Screen) {
        self.has_seen_flaws |= !player.world().setup().flaws().is_empty();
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
    control: crate::control::button(
        "open-world",
        translatable("World"),
        translatable("Network, options and flaws"),
    )
    .help(translatable("Change the network, Raft's options and its flaws"))
    .keys(&["W"]),
    pane: Pane::lazy(Follows::Actions, LazyFeature::World),
};

/// The panel: the presets and the five settings that people change most. All else is folded.
fn panel(cx: &FeatureContext<State>, on: &Callback<crate::features::Command>) -> Html {
    let all = LinkSelection::All;
    let common = [
        (
            WorldSetting::Of(SettingKind::ElectionTimeout),
            ["election-timeout", translated("election timeout"), ""],
        ),
        (WorldSetting::Of(SettingKind::HeartbeatInterval), ["heartbeat", translated("heartbeat"), ""]),
        (WorldSetting::Latency(all), ["each-way", translated("message latency"), translated("all links")]),
        (WorldSetting::Loss(all), ["all-loss", translated("lost messages"), translated("all links")]),
        (
            WorldSetting::Of(SettingKind::LoadInterval),
            ["load", translated("a request every"), translated("automatic requests")],
        ),
    ];
    let sections = [
        (translated("Timing"), axis::timing(cx, on)),
        (translated("Single links"), network::network(cx, on)),
        (translated("Disks, clocks and clients"), machines::machines(cx, on)),
    ];
    html! {
        <div role="group" class="world" aria-label={translated("World")} tabindex="0">
            { preset::presets(cx.player, on) }
            <section class="common">{ for common.map(|(setting, words)| slider::slider(cx, setting, words, on)) }</section>
            for (title, section) in sections {
                <details class="fold"><summary>{ title }</summary>{ section }</details>
            }
            // The stamp of a modified Raft leads to its switch.
            { variants_of_raft(&cx.view, cx.state.has_seen_flaws, on) }
        </div>
    }
}

/// Raft's options and its flaws, each in a fold.
pub(crate) fn variants_of_raft(
    cx: &ViewContext,
    shows_flaws: bool,
    on: &Callback<crate::features::Command>,
) -> Html {
    html! {
        <>
            <details class="fold"><summary>{ translated("Raft's options") }</summary>{ options::options(cx, on) }</details>
            <details class="fold" open={shows_flaws}><summary>{ translated("Deliberate bugs") }</summary>{ flaws::flaws(cx, on) }</details>
        </>
    }
}
