//! The World panel's sections for disks, clocks and automatic requests.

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
    (
        ClientLatency,
        ["client-latency", translatable("client latency"), translatable("to a server: half of a ping")],
    ),
    (
        ClientPatience,
        ["patience", translatable("client timeout"), translatable("before it asks another server")],
    ),
    (ClientAttempts, ["attempts", translatable("client attempts"), translatable("before it gives up")]),
    (CompactAfter, ["compact-after", translatable("snapshot after"), translatable("applied entries")]),
    (
        LeaderLease,
        [
            "leader-lease",
            translatable("leader's lease"),
            translatable("without a majority, before it steps down"),
        ],
    ),
    (MaxBatch, ["max-batch", translatable("entries per message"), translatable("at most")]),
    (
        MaxInFlight,
        [
            "max-in-flight",
            translatable("messages in flight"),
            translatable("AppendEntries to one follower, at most"),
        ],
    ),
];

pub(super) fn machines(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let servers = all_servers(cx.player.world());
    let whose = cx.state.disk.filter(|server| servers.contains(*server));
    let of_disk = whose.map_or(tr!("all disks"), |server| tr!("disk of {server}"));
    let is_loaded = cx.player.world().setup().load_interval.is_some();
    let turn_load = if is_loaded { world::Command::LoadOff } else { world::Command::LoadOn };
    html! {
        <>
            <section class="disks">
                <div class="heading">
                    <h3>{ translated("Disks") }</h3>
                    { disks(servers, whose, on) }
                </div>
                { slider(cx, WorldSetting::Disk(whose), ["disk", translated("write latency"), &of_disk], on) }
                { slider(cx, WorldSetting::Of(DiskTail), ["disk-tail", translated("slow writes"), translated("one in a hundred takes longer")], on) }
                { slider(cx, WorldSetting::Of(ApplyTime), ["apply-time", translated("slow state machine"), translated("time to apply an entry")], on) }
            </section>
            <section class="clocks">
                <h3>{ translated("Clocks") }<small>{ translated("100 % is normal speed") }</small></h3>
                <div>
                    for server in servers.iter() {
                        { slider(cx, WorldSetting::Clock(server), [&format!("clock-{}", server.number()), &server.to_string(), translated("clock speed")], on) }
                    }
                </div>
            </section>
            <section class="load">
                <div class="heading">
                    <h3>{ translated("Automatic requests") }</h3>
                    { button(turn_load, None, on) }
                </div>
                <details>
                    <summary>{ translated("More: clients, snapshots, messages") }</summary>
                    for (kind, [id, name, of]) in MORE {
                        { slider(cx, WorldSetting::Of(kind), [id, translated(name), translated(of)], on) }
                    }
                </details>
            </section>
        </>
    }
}

/// Draws the menu that chooses which server's disk to change.
fn disks(servers: ServerSet, whose: Option<ServerId>, on: &Callback<Command>) -> Html {
    let all = [None].into_iter().chain(servers.iter().map(Some));
    let name = |whose: Option<ServerId>| whose.map_or(tr!("all"), |server| server.to_string());
    let items = all.map(|whose| (name(whose), world::Command::ChooseDisk(whose).into()));
    menu("disk-of", translatable("Disk to change"), items.collect(), world::Command::ChooseDisk(whose), on)
}
