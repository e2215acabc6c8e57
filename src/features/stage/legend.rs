//! The legend in the help, which explains the symbols in the picture of the cluster. The symbols come from a short run of a real cluster,
//! and are drawn by the same functions as the picture, so the legend always matches the picture.

use sim::{ServerAction, Setup, Status};

use super::geometry::{Layout, Needs, Plate, Space};
use super::inputs::StageInputs;
use super::messages::message::{self, Look, draw_message};
use super::messages::wording::{self, Kind};
use super::servers::server::{self, draw_server};
use crate::features::prelude::*;
use crate::features::shared::timer_arc::{Left, arc, timeout};
use crate::ui::point::{ORIGIN, Vector, vector};

/// The meaning of a symbol, and a function that draws the symbol if the cluster currently has an example of it.
type Symbol = (&'static str, fn(&Player) -> Option<Html>);

const SYMBOLS: [Symbol; 7] = [
    (translatable("Leader. The color stands for its term."), |player| draw_host(player, Status::Leader)),
    (translatable("Follower. The ring shows how much longer it will wait for a leader."), |player| {
        player.world().leader().and_then(|_| draw_host(player, Status::Follower))
    }),
    (translatable("Candidate. It asks the others for their votes."), |player| {
        draw_host(player, Status::Candidate)
    }),
    (translatable("Crashed server."), |player| draw_host(player, Status::Crashed)),
    (translatable("A log entry on its way to a follower."), |player| draw_flight(player, Kind::Entry)),
    (translatable("A message gets a label if the text mentions it."), |player| {
        draw_flight(player, Kind::Request)
    }),
    (
        translatable("Other messages are dots. Click one to see its fields and its name in the Raft paper."),
        |player| draw_flight(player, Kind::Yes),
    ),
];

/// The symbols with their meanings.
pub(crate) fn symbols() -> Html {
    html! {
        for (drawing, meaning) in drawn() {
            <li>{ drawing }<span>{ translated(meaning) }</span></li>
        }
    }
}

fn drawn() -> Vec<(Html, &'static str)> {
    /// The most events to simulate while waiting for the example cluster to show every symbol of the legend.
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

/// The follower to crash so that the legend gets an example of a crashed server. `None` if the cluster has no leader yet, or if a server
/// has already crashed.
fn follower_to_crash(player: &Player) -> Option<ServerId> {
    let find = |status| player.world().hosts().iter().find(|host| host.status() == status).map(Host::id);
    if find(Status::Leader).is_some() && find(Status::Crashed).is_none() {
        find(Status::Follower)
    } else {
        None
    }
}

/// A layout with a single server at the origin.
fn alone(server: ServerId) -> Layout {
    /// The picture size that gives the right scale for a symbol in the legend.
    const PIXELS: Vector = vector(380.0, 380.0);
    Needs::of([server].into_iter().collect()).fit(PIXELS)
}

/// Draws the first server that has this status.
fn draw_host(player: &Player, status: Status) -> Option<Html> {
    let (world, inputs) = (player.world(), StageInputs::at(player));
    let host = world.hosts().iter().find(|host| host.status() == status)?;
    let layout = alone(host.id());
    let view = server::view(host, None, &mut Space::new(layout), ServerSet::EMPTY, inputs);
    let timer = timeout(world, host).map(|left| {
        arc(
            classes!("deadline", crate::features::shared::classes::term_class(host.term())),
            ORIGIN,
            layout.shape.radii().timer,
            Left::Thousandths(left.part()),
            0,
        )
    });
    Some(drawing(html! { <>{ timer }{ draw_server(&(view, Callback::noop())) }</> }))
}

/// Draws the first message in flight that is of this kind.
fn draw_flight(player: &Player, kind: Kind) -> Option<Html> {
    let world = player.world();
    let worded =
        world.flights().map(|(id, flight)| (id, flight, wording::of(&flight.packet, &player.run, false)));
    let (id, flight, wording) = worded.into_iter().find(|(.., wording)| wording.kind == kind)?;
    let words = wording.entry.as_ref().map_or(&wording.words, |(label, _)| label);
    let look = match kind {
        Kind::Yes => Look::Dot { heading: vector(1.0, 0.0) },
        _ => Look::Label(Plate::line(words, alone(ServerId::new(1)))),
    };
    let view = message::view(id, flight, look, StageInputs::at(player));
    Some(drawing(draw_message(&(view, Callback::noop()))))
}

/// Wraps a symbol that is centered on the origin in a small, non-interactive SVG.
fn drawing(content: Html) -> Html {
    html! { <span class="symbol" inert=true><svg viewBox="-58 -60 116 112" font-size="17">{ content }</svg></span> }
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
