//! The clients: a figure for each, with a wire to the server that it asks, and with its answer.

use experiment::{Asked, End};
use player::names::{Names, is_refused};
use raft::ClientId;
use scenario::{Instruction, Statement, Subject};
use sim::{Answer, Operation};

use super::inputs::StageInputs;
use super::plate::{Plate, fitted_line};
use super::ring::{Ring, translate};
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::ui::point::{Vector, px};

/// The longest request that fits below a figure, in letters.
const MAX_REQUEST: usize = 12;

/// The clients that have asked or will ask. They have their places from the beginning, so that no server moves for them. Where
/// some have names, the others only set the scene up.
pub(super) fn present(inputs: StageInputs<'_>) -> impl Iterator<Item = ClientId> {
    let (player, world) = (inputs.player, inputs.run.world());
    let scripted = inputs.run.scenario().lines.iter().filter_map(|line| match line.statement {
        Statement::Do(Instruction::Request { client, .. }) => Some(client),
        _ => None,
    });
    let visitor =
        (player.is_free() && !player.has_guests() && !world.is_replaying()).then_some(player.request.client);
    let load = world.setup().load_interval.map(|_| World::LOAD);
    let all = world.clients().iter().map(sim::Client::id).chain(scripted).chain(visitor).chain(load);
    let has_names = named(player.names()).next().is_some();
    all.filter(move |_| !has_names).chain(named(player.names()))
}

fn named(names: Names<'_>) -> impl Iterator<Item = ClientId> {
    names
        .0
        .names()
        .filter_map(|(subject, _)| if let Subject::Client(client) = subject { Some(client) } else { None })
}

/// The clients with names, for screen readers. `live` says whether their results are announced.
pub(crate) fn people(player: &Player, live: &'static str) -> Html {
    let names = player.names();
    let person = |client| {
        let (class, words) = status(player.run.operations().latest(client), names, true);
        html! { <li {class} aria-atomic="true"><b>{ names.client(client) }</b>{ " " }<span>{ words }</span></li> }
    };
    html! {
        if named(names).next().is_some() {
            <ul class="people unseen" aria-live={live}>{ for named(names).map(person) }</ul>
        }
    }
}

/// How a request stands: its class, and its words, which are longer if there is room.
fn status(asked: Option<&Asked>, names: Names<'_>, has_room: bool) -> (&'static str, String) {
    let Some((asked, server)) = asked.and_then(|asked| Some((asked, asked.attempts.last()?.server))) else {
        return ("idle", if names.are_given() && has_room { tr!("hasn't asked") } else { String::new() });
    };
    let Some((_, end)) = asked.end else {
        return ("waiting-for", if has_room { tr!("waiting for {server}") } else { tr!("waiting") });
    };
    match (end, asked.operation) {
        (End::GaveUp, _) => ("unanswered", tr!("no answer")),
        (End::Answered(answer), operation) if is_refused(operation, answer) => ("refused", tr!("✕ refused")),
        (End::Answered(answer), _) if let Some(what) = names.answer(answer) => ("ticket", what),
        (End::Answered(Answer::Done { value: Some(value) }), Operation::Get { key }) => {
            ("served", names.state(key, Some(value)))
        }
        (_, operation) if names.are_given() => (
            "served",
            names
                .request(operation)
                .filter(|what| has_room && language::width(what) <= MAX_REQUEST)
                .map_or_else(|| tr!("done ✓"), |what| what + " ✓"),
        ),
        (_, operation) => ("served", text::operation(operation) + " ✓"),
    }
}

/// What a client asks for right after the current step, whose sentence then speaks of it.
fn upcoming(client: ClientId, player: &Player) -> Option<Operation> {
    let step = player
        .current_line()
        .filter(|_| player.is_at_step() && !player.names().are_given() && !player.is_hands_on_task())?;
    match player.run.scenario().lines.iter().find(|line| step.number < line.number)?.statement {
        Statement::Do(Instruction::Request { client: sender, operation, .. }) if sender == client => {
            Some(operation)
        }
        _ => None,
    }
}

fn name(client: ClientId, ring: Ring, player: &Player) -> String {
    let plays = player.scene == Scene::Frame
        && (player.is_free() || player.is_hands_on_task())
        && !player.has_guests();
    match player.names().client(client) {
        Some(name) => name,
        None if client == player.request.client && plays => tr!("You"),
        None if ring.clients().count() == 1 => tr!("A client"),
        None if client == World::LOAD => tr!("Others"),
        None => tr!("Client {}", client.0),
    }
}

/// The wires of the open requests. One takes the color of a term when its server has stored the request.
pub(super) fn wires(ring: Ring, inputs: StageInputs<'_>) -> Html {
    let wire = |client| {
        let asked = inputs.run.operations().latest(client).filter(|asked| asked.end.is_none())?;
        let host = inputs.run.world().host(asked.attempts.last()?.server)?;
        let stored = host.log().iter().rev().find(|entry| asked.is_in(entry));
        let term = stored
            .filter(|_| host.leading().is_some())
            .map(|entry| classes!("stored", term_class(entry.term)));
        Some(html! { <path class={classes!("client-wire", term)} d={ring.wire(client, host.id()).path()} /> })
    };
    ring.clients().filter_map(wire).collect()
}

/// The figures.
pub(super) fn figures(ring: Ring, inputs: StageInputs<'_>) -> Html {
    let (names, (face, words)) = (inputs.player.names(), ring.client_size());
    let figure = |client: ClientId| {
        let (asked, name) = (inputs.run.operations().latest(client), name(client, ring, inputs.player));
        let queued = inputs
            .run
            .world()
            .clients()
            .iter()
            .find(|other| other.id() == client)
            .map_or(0, sim::Client::waiting);
        let (class, result) = match (queued, upcoming(client, inputs.player).filter(|_| asked.is_none())) {
            (1.., _) => ("waiting-for", tr!("{} requests", queued + 1)),
            (_, Some(operation)) => ("idle", tr!("asks: {}", text::operation(operation))),
            _ => status(asked, names, ring.is_large()),
        };
        let is_void = class == "ticket" && has_lost_seat(client, inputs.player);
        // Those with names are in the list of `people`.
        let label = names.client(client).is_none().then(|| tr!("{name}: {}", status(asked, names, true).1));
        let below = |line: f64| face + line * ring.letters;
        html! {
            <g class={classes!("client", class, is_void.then_some("void"))} transform={translate(ring.client(client))} data-client={client.0.to_string()}
                role={label.is_some().then_some("img")} aria-hidden={label.is_none().then_some("true")} aria-label={label}>
                <circle class="face" r={px(face)} />
                if words == 0.0 {
                    { fitted_line("name", names.client(client).unwrap_or_else(|| client.0.to_string()) + if class == "ticket" && !is_void { "✓" } else { "" }, 0.35 * ring.letters, ring.letters, 1.7 * face) }
                } else {
                    { portrait(named(names).position(|other| other == client)) }
                    { fitted_line("name", name, below(1.15), ring.letters, ring.column() - 4.0) }
                    if class == "ticket" {
                        { ticket(result, below(2.15), ring) }
                    } else {
                        { fitted_line("outcome", result, below(2.4), ring.letters, ring.column() - 4.0) }
                    }
                }
            </g>
        }
    };
    ring.clients().map(figure).collect()
}

/// Whether the leader has given away what a client's ticket is for: its value is the name of another client.
fn has_lost_seat(client: ClientId, player: &Player) -> bool {
    let (world, names) = (player.world(), player.names());
    let owner = || {
        let key = names.key()?;
        names.0.name_of(Subject::Value(key, world.host(world.leader()?)?.key_value().get(key)?))
    };
    let is_owner = |other| other != client && names.0.name_of(Subject::Client(other)) == owner();
    !player.is_for_beginners() && named(names).any(is_owner)
}

/// A head and shoulders. The first two clients with names can be told apart by their heads.
fn portrait(place: Option<usize>) -> Html {
    const SHOULDERS: &str = "M-14.5 17a14.5 12 0 0 1 29 0z";
    let (behind, front) = match place {
        Some(0) => (
            "M-10 6q-3-23 10-23t10 23q-3 1-5-2h-10q-2 3-5 2z",
            "M-8-6.5q7-1 9.5-5.5q2.5 5 6.5 5.5q0-9-8-9t-8 9z",
        ),
        Some(1) => ("", "M-8-8q0-9 8-9t8 7.5l6.5 .8q1 2.4-1.5 2.4z"),
        _ => ("", "M0-14.5a8 8 0 1 0 .1 0z"),
    };
    html! { <><path d={format!("{SHOULDERS}{behind}")} /><circle class="head" cy="-6" r="7" /><path d={front} /></> }
}

/// A ticket with a notch on either side.
fn ticket(words: String, y: f64, ring: Ring) -> Html {
    let (half_width, half_height) = (Plate::line(&words, ring).half.x + 4.0, 0.7 * ring.letters);
    let [x, top, notch] = [half_width, half_height, 0.3 * half_height].map(px);
    let outline = format!(
        "M-{x} -{top}H{x}V-{notch}A1 1 0 0 0 {x} {notch}V{top}H-{x}V{notch}A1 1 0 0 0 -{x} -{notch}z"
    );
    html! { <g transform={translate(Vector { x: 0.0, y })}><g class="stub"><path d={outline} /><text y=".35em">{ words }</text></g></g> }
}
