//! The symbols of the stage, for the help. The functions of the stage draw them from a short run of a real
//! cluster, so they always look the same.

use player::servers::all_servers;
use raft::Role;
use sim::{ServerAction, Setup, Status};

use super::arc::{Left, arc, timeout};
use super::inputs::StageInputs;
use super::message::draw_message;
use super::ring::{BODY, Ring};
use super::server::draw_server;
use super::{message, server, shape};
use crate::features::prelude::*;
use crate::ui::point::{ORIGIN, px};

/// The meaning of a symbol, and how to find it in a cluster.
type Symbol = (&'static str, fn(&Player) -> Option<Html>);

const SYMBOLS: [Symbol; 8] = [
    ("Leader. The color stands for its term.", |player| draw_host(player, Status::Leader)),
    ("Follower. The arc shows how long it will still wait for a leader.", |player| {
        player.world().leader().and_then(|_| draw_host(player, Status::Follower))
    }),
    ("Candidate. Each dot is a server, and is filled once that server has voted for it.", |player| {
        draw_host(player, Status::Candidate)
    }),
    ("Crashed server.", |player| draw_host(player, Status::Crashed)),
    ("A candidate asks for a vote. The answer is ✓ or ✕.", |player| draw_flight(player, "vote ask")),
    ("The leader sends entries.", |player| draw_flight(player, "append")),
    ("Heartbeat: a message without entries.", |player| draw_flight(player, "append heartbeat")),
    ("A follower answers the leader: ✓ or ✕.", |player| draw_flight(player, "ack yes")),
];

/// The symbols with their meanings.
pub(crate) fn symbols() -> Html {
    html! {
        for (drawing, meaning) in drawn() {
            <li>{ drawing }<span>{ meaning }</span></li>
        }
    }
}

fn drawn() -> Vec<(Html, &'static str)> {
    /// More events than it takes until all symbols have appeared.
    const MAX_EVENTS: usize = 400;
    let mut player =
        Player::new(Setup { seed: 1, load_interval: Some(Duration::from_millis(50)), ..Setup::default() });
    let mut found = SYMBOLS.map(|_| None);
    for _ in 0..MAX_EVENTS {
        for (drawing, (_, draw)) in found.iter_mut().zip(&SYMBOLS) {
            *drawing = drawing.take().or_else(|| draw(&player));
        }
        if found.iter().all(Option::is_some) {
            break;
        }
        match follower_to_crash(&player) {
            Some(follower) => player.act(sim::Action::Server(follower, ServerAction::Crash)),
            None => player.next_event(),
        }
    }
    let found = found.into_iter().zip(SYMBOLS);
    found.filter_map(|(drawing, (meaning, _))| Some((drawing?, meaning))).collect()
}

/// A follower, if the cluster has a leader and no server has crashed yet.
fn follower_to_crash(player: &Player) -> Option<ServerId> {
    let find = |status| player.world().hosts().iter().find(|host| host.status() == status).map(Host::id);
    find(Status::Follower).filter(|_| find(Status::Leader).is_some() && find(Status::Crashed).is_none())
}

/// The first server with this status. A candidate needs a vote besides its own.
fn draw_host(player: &Player, status: Status) -> Option<Html> {
    let has_votes = |host: &Host| match host.server().map(raft::Server::role) {
        Some(Role::Candidate(candidate)) => 1 < candidate.granted().len(),
        _ => true,
    };
    let world = player.world();
    let host = world.hosts().iter().find(|host| host.status() == status && has_votes(host))?;
    let ring = Ring::new([host.id()].into_iter().collect());
    let view = server::view(host, ring, StageInputs::at(player));
    let part = timeout(world, host).map(|left| Left::Part(left.part()));
    let timer = part.map(|left| arc("deadline", ORIGIN, BODY + 7.0, left, 0));
    Some(drawing(BODY + 10.0, html! { <>{ draw_server(&(view, Callback::noop())) }{ timer }</> }))
}

/// The first message in flight with a shape of this class.
fn draw_flight(player: &Player, class: &str) -> Option<Html> {
    let world = player.world();
    let (id, flight) = world.flights().find(|(_, flight)| shape::of(&flight.packet).class == class)?;
    let way = shape::way(&flight.packet, Ring::new(all_servers(world)));
    let view = message::view(id, flight, way.heading, StageInputs::at(player));
    Some(drawing(30.0, draw_message(&(view, Callback::noop()))))
}

/// An inert SVG that shows the content around the origin, up to this distance.
fn drawing(reach: f64, content: Html) -> Html {
    let view_box = [-reach, -reach, 2.0 * reach, 2.0 * reach].map(|number| px(number).to_string()).join(" ");
    html! { <span class="symbol" inert=true><svg viewBox={view_box}>{ content }</svg></span> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_help_shows_every_symbol() {
        let meanings: Vec<&str> = drawn().into_iter().map(|(_, meaning)| meaning).collect();
        assert_eq!(meanings, SYMBOLS.map(|(meaning, _)| meaning));
    }
}
