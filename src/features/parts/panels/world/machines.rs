//! Disks, clocks and automatic requests.

use player::servers::all_servers;
use sim::SettingKind::{self, *};

use super::State;
use super::slider::slider;
use crate::features::prelude::*;
use crate::features::shared::dial::WorldSetting;
use crate::features::shared::draw::menu;
use crate::features::world;

/// Settings that are rarely changed.
const MORE: [(SettingKind, [&str; 3]); 7] = [
    (ClientLatency, ["client-latency", "client latency", "to a server: half of a ping"]),
    (ClientPatience, ["patience", "client timeout", "before it asks another server"]),
    (ClientAttempts, ["attempts", "client attempts", "before it gives up"]),
    (CompactAfter, ["compact-after", "snapshot after", "applied entries"]),
    (LeaderLease, ["leader-lease", "leader's lease", "without a majority, before it steps down"]),
    (MaxBatch, ["max-batch", "entries per message", "at most"]),
    (MaxInFlight, ["max-in-flight", "messages in flight", "AppendEntries to one follower, at most"]),
];

/// The sections for disks, clocks and automatic requests.
pub(super) fn machines(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let servers = all_servers(cx.player.world());
    let whose = cx.state.disk.filter(|server| servers.contains(*server));
    let of_disk = whose.map_or("all disks".to_owned(), |server| format!("disk of {server}"));
    let is_loaded = cx.player.world().setup().load_interval.is_some();
    let turn_load = if is_loaded { world::Command::LoadOff } else { world::Command::LoadOn };
    html! {
        <>
            <section class="disks">
                <div class="heading">
                    <h3>{ "Disks" }</h3>
                    { disks(servers, whose, on) }
                </div>
                { slider(cx, WorldSetting::Disk(whose), ["disk", "write latency", &of_disk], on) }
                { slider(cx, WorldSetting::Of(DiskTail), ["disk-tail", "slow writes", "one in a hundred takes longer"], on) }
                { slider(cx, WorldSetting::Of(ApplyTime), ["apply-time", "slow state machine", "time to apply an entry"], on) }
            </section>
            <section class="clocks">
                <h3>{ "Clocks" }<small>{ "100 % is normal speed" }</small></h3>
                <div>
                    for server in servers.iter() {
                        { slider(cx, WorldSetting::Clock(server), [&format!("clock-{}", server.number()), &server.to_string(), "clock speed"], on) }
                    }
                </div>
            </section>
            <section class="load">
                <div class="heading">
                    <h3>{ "Automatic requests" }</h3>
                    { button(turn_load, None, on) }
                </div>
                <details>
                    <summary>{ "More: clients, snapshots, messages" }</summary>
                    for (kind, words) in MORE {
                        { slider(cx, WorldSetting::Of(kind), words, on) }
                    }
                </details>
            </section>
        </>
    }
}

/// A menu of the disks.
fn disks(servers: ServerSet, whose: Option<ServerId>, on: &Callback<Command>) -> Html {
    let all = [None].into_iter().chain(servers.iter().map(Some));
    let name = |whose: Option<ServerId>| whose.map_or("all".to_owned(), |server| server.to_string());
    let items = all.map(|whose| (name(whose), world::Command::ChooseDisk(whose).into()));
    menu("disk-of", "Disk to change", items.collect(), world::Command::ChooseDisk(whose), on)
}
