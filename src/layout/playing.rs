//! Free play: a request, a timeout, a crash and a split are one click each.

use player::servers::{all_servers, is_any_cut};
use sim::Status;

use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::draw;
use crate::features::{server, stage};

/// The four buttons, except those that the host page has locked.
pub(super) fn actions(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let send = (stage::Command::Send.into(), icon::REQUEST, tr!("Send a request"));
    let all = [Some(send), Some(time_out(cx.player)), crash(cx.player), network(cx.player.world())];
    let button = |(command, icon, label): Action| {
        let (command, refusal) = cx.checked(command);
        html! {
            if refusal != Some(Unavailable::Locked) {
                <button type="button" data-control={command.id()} aria-disabled={refusal.map(|_| "true")} onclick={click(command, on)}>
                    { draw::icon(icon) }{ label }
                </button>
            }
        }
    };
    html! { <div class="actions">{ for all.into_iter().flatten().map(button) }</div> }
}

/// A command with its icon and its label.
type Action = (Command, &'static str, String);

fn time_out(player: &Player) -> Action {
    let waits =
        |host: &&Host| matches!(host.status(), Status::Follower | Status::Candidate) && !host.is_paused();
    let chosen = player.selected_server().and_then(|server| player.world().host(server));
    let server =
        chosen.into_iter().chain(player.world().hosts()).find(waits).map_or(ServerId::new(1), Host::id);
    (server::Command::TimeOutOne(server).into(), icon::TIMEOUT, tr!("Time out {server}"))
}

/// Crashes the leader. After a crash, the same button brings that server back.
fn crash(player: &Player) -> Option<Action> {
    let world = player.world();
    Some(match (world.hosts().iter().find(|host| host.server().is_none()), world.leader()) {
        (Some(host), _) => {
            (server::Command::RestartOne(host.id()).into(), icon::RESTART, tr!("Restart {}", host.id()))
        }
        (None, Some(leader)) => {
            (server::Command::CrashOne(leader).into(), icon::CRASH, tr!("Crash the leader"))
        }
        (None, None) => {
            let server = world.hosts().first()?.id();
            (server::Command::CrashOne(server).into(), icon::CRASH, tr!("Crash {server}"))
        }
    })
}

/// Splits the network, with the leader on the smaller side, or heals it.
fn network(world: &World) -> Option<Action> {
    if is_any_cut(world) {
        return Some((stage::Command::HealAll.into(), icon::HEAL, tr!("Heal all")));
    }
    let smaller = (world.hosts().len().saturating_sub(1) / 2).max(1);
    // Its neighbors in the ring, so that one line divides the picture.
    let all = all_servers(world);
    let ring = all.iter().skip_while(|server| Some(*server) < world.leader()).chain(all.iter());
    let group: ServerSet = ring.take(smaller).collect();
    (1 < world.hosts().len())
        .then(|| (stage::Command::Split(group).into(), icon::PARTITION, tr!("Split the network")))
}
