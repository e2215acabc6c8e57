//! The World panel: settings for the network, disks, clocks and automatic requests, and Raft's options and flaws.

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

use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::dial::{LinkSelection, WorldSetting};
use crate::features::shared::draw;
use crate::features::shared::typed::Typed;
use crate::platform::scroll;

pub use command::Command;

/// The state of the World panel: which links and disk its settings apply to, and the value that the visitor is typing.
#[derive(Default)]
pub struct State {
    /// The links that the settings apply to.
    ways: LinkSelection,
    /// The disk that the setting applies to; `None` for all disks.
    disk: Option<ServerId>,
    typed: Typed,
    /// Whether any flaw has been enabled in this run. This keeps the Flaws section open after the last flaw is switched off.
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

/// Draws the panel. The presets and the five most commonly changed settings are always visible, and the rest is in collapsible sections.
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
    let setup = cx.player.world().setup();
    let fine_tuning =
        html! { <>{ axis::timing(cx, on) }{ network::network(cx, on) }{ machines::machines(cx, on) }</> };
    html! {
        <div role="group" class="world" aria-label={translated("World")} tabindex="0">
            { preset::presets(cx.player, on) }
            <section class="common">{ for common.map(|(setting, words)| slider::slider(cx, setting, words, on)) }</section>
            <details class="fold">
                { summary(translated("Raft's options"), Some(options::count(setup))) }
                { options::options(&cx.view, on) }
            </details>
            // While a flaw is on, the page shows a "modified Raft" badge. Clicking the badge goes to the flaw's switch, so this
            // section must be open.
            <details class="fold" open={cx.state.has_seen_flaws}>
                { summary(translated("Flaws (deliberate bugs)"), cx.player.shows.flaws.then(|| setup.flaws().iter().count())) }
                { flaws::flaws(&cx.view, on) }
            </details>
            <details class="fold">
                { summary(translated("Timing, individual links, disks, clocks and clients"), None) }
                { fine_tuning }
            </details>
        </div>
    }
}

/// The title of a section, with the number of its switches that are on.
fn summary(title: &'static str, switched_on: Option<usize>) -> Html {
    let status = switched_on.map(|count| if count == 0 { tr!("all off") } else { tr!("{count} on") });
    html! { <summary onclick={|event| scroll::raise_unfolded(&event)}><span>{ title }</span>{ " " }<small>{ status }</small>{ draw::icon(icon::FORWARD) }</summary> }
}
