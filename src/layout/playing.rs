//! Free play: a request, a timeout, a crash and a split are one click each.

use player::servers::{all_servers, has_quorum, is_any_cut};
use sim::Status;

use super::narrator::narrator;
use super::spoken::announcements;
use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::draw;
use crate::features::{server, stage};

/// The guide of a run without a lesson.
pub(super) fn guide(cx: &ViewContext, actions: Html, on: &Callback<Command>) -> Html {
    let has_caption = cx.screen.panels.shows(Panel::Caption);
    html! {
        <>
            <div class={if has_caption { "caption" } else { "no-caption" }}>
                if cx.player.shows_trace() {
                    { cx.feature_view(LazyFeature::Traces, on) }
                }
                if has_caption {
                    <div class="narrator">{ narrator(cx) }</div>
                }
                if !cx.player.has_guests() {
                    { announcements(cx.player) }
                }
            </div>
            { actions }
        </>
    }
}

/// The four buttons, except those that the host page has locked.
pub(super) fn actions(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let send = (stage::Command::Send.into(), icon::REQUEST, tr!("Send a request"), tr!("Send"));
    let all = [Some(send), Some(time_out(cx.player)), crash(cx.player), network(cx.player.world())];
    let button = |(command, icon, label, short): Action| {
        let (command, refusal) = cx.checked(command);
        html! {
            if refusal != Some(Unavailable::Locked) {
                <button type="button" data-control={command.id()} aria-disabled={refusal.map(|_| "true")} onclick={click(command, on)}>
                    { draw::icon(icon) }<span data-short={short}><span>{ label }</span></span>
                </button>
            }
        }
    };
    html! { <div class="actions">{ for all.into_iter().flatten().map(button) }</div> }
}

/// A command with its icon, its label, and the label for a narrow button.
type Action = (Command, &'static str, String, String);

fn time_out(player: &Player) -> Action {
    let waits =
        |host: &&Host| matches!(host.status(), Status::Follower | Status::Candidate) && !host.is_paused();
    let chosen = player.selected_server().and_then(|server| player.world().host(server));
    let server =
        chosen.into_iter().chain(player.world().hosts()).find(waits).map_or(ServerId::new(1), Host::id);
    (
        server::Command::TimeOutOne(server).into(),
        icon::TIMEOUT,
        tr!("Time out {server}"),
        tr!("Time out {server}"),
    )
}

/// Crashes the leader, or another server while there is none. *Restart* stands at the crashed server, unless all have crashed.
fn crash(player: &Player) -> Option<Action> {
    let world = player.world();
    let running = world.hosts().iter().filter(|host| host.server().is_some()).map(Host::id);
    Some(match world.leader().into_iter().chain(running).next() {
        Some(server) => {
            let label =
                if world.leader().is_some() { tr!("Crash the leader") } else { tr!("Crash {server}") };
            (server::Command::CrashOne(server).into(), icon::CRASH, label, tr!("Crash {server}"))
        }
        None => {
            let first = world.hosts().first()?.id();
            (
                server::Command::RestartOne(first).into(),
                icon::RESTART,
                tr!("Restart {}", first),
                tr!("Restart {}", first),
            )
        }
    })
}

/// Splits the network, with the leader on the smaller side, or heals it.
fn network(world: &World) -> Option<Action> {
    if is_any_cut(world) {
        return Some((stage::Command::HealAll.into(), icon::HEAL, tr!("Heal all"), tr!("Heal")));
    }
    // Its neighbors in the ring, so that one line divides the picture. The other side keeps a majority, if it can.
    let all = all_servers(world);
    let ring = || all.iter().skip_while(|server| Some(*server) < world.leader()).chain(all.iter());
    let groups = (1..=(world.hosts().len().saturating_sub(1) / 2).max(1))
        .rev()
        .map(|size| ring().take(size).collect::<ServerSet>());
    let group = groups
        .clone()
        .find(|group| has_quorum(world, all.difference(*group)))
        .or(groups.min_by_key(|group| group.len()))?;
    (1 < world.hosts().len()).then(|| {
        (stage::Command::Split(group).into(), icon::PARTITION, tr!("Split the network"), tr!("Split"))
    })
}
