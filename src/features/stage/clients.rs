//! Draws the clients: each client's portrait, the answer that the client received, and a line (a wire) to the server that the client is
//! waiting for.

mod card;
mod harm;
mod present;
mod receipts;

use experiment::{Asked, End, Fate, Receipt};
use player::harm::Harm;
use player::names::{Names, is_refused, key_name};
use raft::ClientId;
use scenario::Subject;
use sim::{Answer, Endpoint, Operation};

use super::geometry::{ClientStyle, Layout, Plate, TICKET, Trajectory, figure_of, fitted_line, usual_width};
use super::inputs::StageInputs;
use super::label::{Anchor, Label};

use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::ui::announcement::{Due, announcement};
use crate::ui::point::{Vector, px, scale, translate, vector};
use crate::ui::{self, with_spoken_forms};

pub(crate) use card::requests_card;
pub(super) use harm::harm_labels;
pub(super) use present::{announces_request, of_step, upcoming, with_clients};
pub(super) use receipts::{YouButton, ask_again};

/// The maximum length of a request that fits below a client's portrait, in characters.
const MAX_REQUEST: usize = 12;

/// The status of a client's latest request.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Idle,
    Waiting,
    Unanswered,
    Refused,
    Served,
    /// The request succeeded, and the scenario has a name for the answer, such as “ticket”.
    Ticket,
    /// The request was answered, but the run has shown the answer to be wrong, as with a lost write or a stale read.
    Harmed,
}

impl Outcome {
    fn class(self) -> &'static str {
        match self {
            Outcome::Idle => "idle",
            Outcome::Waiting => "waiting-for",
            Outcome::Unanswered => "unanswered",
            Outcome::Refused => "refused",
            Outcome::Served => "served",
            Outcome::Ticket => "ticket",
            Outcome::Harmed => "harmed",
        }
    }

    /// The symbol that follows the client's name if there is no room for the status in words.
    fn sign(self) -> &'static str {
        match self {
            Outcome::Idle => "",
            Outcome::Waiting => " …",
            Outcome::Served | Outcome::Ticket => " ✓",
            Outcome::Unanswered | Outcome::Refused | Outcome::Harmed => " ✕",
        }
    }
}

fn named(names: Names<'_>) -> impl Iterator<Item = ClientId> {
    names
        .0
        .names()
        .filter_map(|(subject, _)| if let Subject::Client(client) = subject { Some(client) } else { None })
}

/// In the ticket shop lessons, the server that sold a client its ticket, if the client holds one. A scenario can give a name, such as
/// “ticket”, to an answer. A client that receives such an answer holds a ticket until the client's next successful write.
pub(super) fn seller(client: ClientId, run: &Experiment) -> Option<ServerId> {
    let own = || run.chronicle().receipts().filter(|receipt| receipt.client == client);
    // A client whose write got no answer can learn from a later read that the write succeeded.
    let confirms_own_write = |answer: sim::Answer| {
        own().any(|write| match write.operation {
            sim::Operation::Set { value, .. } | sim::Operation::Swap { value, .. } => {
                write.answer.is_none() && answer == sim::Answer::Done { value: Some(value) }
            }
            _ => false,
        })
    };
    let success = |receipt: &Receipt| {
        let (_, answer) = receipt.answer?;
        if receipt.operation.is_read() && !confirms_own_write(answer) {
            return None;
        }
        (!is_refused(receipt.operation, answer)).then_some((receipt.server, answer))
    };
    let (server, answer) = own().rev().find_map(success)?;
    Names(run.scenario()).answer(answer).map(|_| server)
}

/// A list of the named clients and their statuses, for screen readers.
pub(crate) fn people(player: &Player) -> Html {
    let person = |client| {
        let (outcome, status) = status(player.run.operations().latest(client), player.names(), true);
        let words = status + &harm::in_words(client, &player.run);
        html! { <li class={outcome.class()}><b>{ player.names().client(client) }</b>{ " " }<span>{ with_spoken_forms(&words) }</span></li> }
    };
    html! {
        if named(player.names()).next().is_some() {
            <ul class="people unseen">{ for named(player.names()).map(person) }</ul>
        }
    }
}

/// Announces the status of each named client's request to screen readers.
pub(crate) fn announce_people(player: &Player) -> Html {
    let person = |client: ClientId| {
        let asked = player.run.operations().latest(client);
        let names = player.names();
        let (outcome, status) = status(asked, names, true);
        let name = names.client(client).unwrap_or_default();
        let operation = asked.map(|asked| asked.operation);
        let words = match (outcome, harm::of(client, &player.run)) {
            (Outcome::Idle, _) => String::new(),
            (_, Some(Harm::Lost)) => match player.world().leader() {
                Some(server) => {
                    tr!("{name} got the answer “{status}”, but {server} has no record of the request.")
                }
                None => tr!("{name}'s request was confirmed, but the cluster has since lost it."),
            },
            (Outcome::Served, None)
                if let Some(write) = operation
                    && let Some(value) = names.written(write) =>
            {
                tr!(
                    "{}'s request succeeded. The {} is now marked as “{}”.",
                    name,
                    key_name(write.key()),
                    value
                )
            }
            (Outcome::Ticket, None) => tr!("{name} got the answer “{status}”."),
            _ => tr!("{}: {}", name, ui::spoken(&(status + &harm::in_words(client, &player.run)))),
        };
        announcement(player, &format!("client {}", client.0), Due::WhenChanged, &words)
    };
    named(player.names()).map(person).collect()
}

/// The status of a request, as an `Outcome` and as text. `has_room` allows a longer text.
fn status(asked: Option<&Asked>, names: Names<'_>, has_room: bool) -> (Outcome, String) {
    let Some((asked, server)) = asked.and_then(|asked| Some((asked, asked.attempts.last()?.server))) else {
        return (
            Outcome::Idle,
            if names.are_given() && has_room { tr!("hasn't asked") } else { String::new() },
        );
    };
    let Some((_, end)) = asked.end else {
        return (Outcome::Waiting, if has_room { tr!("waiting for {server}") } else { tr!("waiting") });
    };
    match (end, asked.operation) {
        (End::GaveUp, _) => (Outcome::Unanswered, tr!("no answer")),
        (End::Answered(answer), operation) if is_refused(operation, answer) => {
            (Outcome::Refused, tr!("✕ refused"))
        }
        (End::Answered(answer), _) if let Some(what) = names.answer(answer) => (Outcome::Ticket, what),
        (End::Answered(Answer::Done { value: Some(value) }), Operation::Get { key }) => {
            (Outcome::Served, names.state(key, value))
        }
        (_, Operation::Set { key, value }) if names.key() == Some(key) => {
            (Outcome::Served, names.state(key, value))
        }
        (_, operation) if names.are_given() => (
            Outcome::Served,
            names
                .request(operation)
                .filter(|what| has_room && language::width(what) <= MAX_REQUEST)
                .map_or_else(|| tr!("done ✓"), |what| what + " ✓"),
        ),
        (_, operation) => (Outcome::Served, text::operation(operation) + " ✓"),
    }
}

fn name(client: ClientId, inputs: StageInputs<'_>) -> String {
    if let Some(name) = inputs.player.names().client(client) {
        name
    } else if client == World::VISITOR && inputs.player.shows_recorded_client() {
        tr!("A client")
    } else if inputs.controls.visitor == Some(client)
        && inputs.player.scene == Scene::Frame
        && !inputs.player.shows_solution()
        && !inputs.player.is_request_of_scenario(client)
    {
        tr!("You")
    } else if present::all(inputs).len() == 1 {
        tr!("A client")
    } else if client == World::LOAD {
        tr!("Others")
    } else {
        tr!("Client {}", client.0)
    }
}

/// The lines (wires) from clients to the servers that they are waiting for. A wire takes the color of the entry's term once the leader has
/// appended the request to its log.
pub(super) fn wires(
    labels: &[Label],
    layout: Layout,
    inputs: StageInputs<'_>,
) -> (Vec<Trajectory>, Vec<Html>) {
    let mut ends = Vec::new();
    let wire = |client: ClientId| {
        let chronicle = inputs.run.chronicle();
        let asked = inputs.run.operations().latest(client).filter(|asked| asked.end.is_none())?;
        let host = inputs.run.world().host(asked.attempts.last()?.server)?;
        let waits = chronicle
            .receipts()
            .rfind(|receipt| receipt.client == client)
            .is_none_or(|receipt| receipt.fate == Fate::Waiting);
        // In a figure (a static picture of a run) that shows a server's decision, omit the line from the waiting client to the server,
        // because it would look like a message. The client's status already names the server.
        let is_aside = inputs.controls.sends_taps && inputs.decider().is_some();
        // Several clients can share one portrait. If the arrow of another client's answer already leads to that portrait, omit this
        // client's line to the server, because it would cross the arrow.
        let has_answer = labels.iter().any(|label| matches!(label.anchor, Anchor::Arrow { to: Endpoint::Client(to), .. } if to != client && figure_of(to) == figure_of(client)));
        if !waits
            || has_answer
            || is_aside
            || !layout.has_way(Endpoint::Client(client), Endpoint::Server(host.id()))
            || ends.contains(&(figure_of(client), host.id()))
        {
            return None;
        }
        ends.push((figure_of(client), host.id()));
        let stored = host.leading().and_then(|_| host.log().iter().rev().find(|entry| asked.is_in(entry)));
        let term = stored.map(|entry| classes!("stored", term_class(entry.term)));
        let way = layout.wire(client, host.id());
        Some((way, html! { <path class={classes!("client-wire", term)} d={way.path()} /> }))
    };
    let one_shot =
        inputs.run.world().clients().iter().filter(|client| client.call().is_some()).map(sim::Client::id);
    layout
        .clients
        .iter()
        .chain(one_shot.filter(|client| sim::Client::is_one_shot(*client)))
        .filter_map(wire)
        .unzip()
}

/// The status that the picture shows for a client. If the client has queued requests, the text is the number of its open requests.
fn shown_status(client: ClientId, has_room: bool, inputs: StageInputs<'_>) -> (Outcome, String) {
    if let Some(write) = write_of_start_page(inputs) {
        return match status(Some(write), inputs.player.names(), has_room) {
            // The server refused the write because it had just lost its leadership. Show *waiting* instead of the refusal, because the
            // start page sends its next write to the new leader.
            (Outcome::Refused, _) => (Outcome::Waiting, tr!("waiting")),
            status => status,
        };
    }
    let is_own =
        |receipt: &&Receipt| figure_of(receipt.client) == client && receipt.client != World::START_PAGE;
    // In a figure (a static picture of a run), the client has a line to the server that it is waiting for. The status must match that line,
    // so prefer a pending request.
    let prefers_waiting = inputs.player.replays_taps() || inputs.is_figure_step;
    let latest = inputs.run.chronicle().receipts().filter(is_own).max_by_key(|receipt| {
        (prefers_waiting.then_some((receipt.fate == Fate::Waiting, receipt.changed)), receipt.asked)
    });
    if let Some(receipt) = latest.filter(|receipt| receipt.client != client) {
        let harm = Harm::of(receipt, inputs.run);
        let outcome = match receipt.fate {
            _ if harm.is_some() => Outcome::Harmed,
            Fate::Waiting => Outcome::Waiting,
            Fate::Done => Outcome::Served,
            _ => Outcome::Unanswered,
        };
        let is_saved = outcome == Outcome::Served && !receipt.operation.is_read();
        return (
            outcome,
            if is_saved {
                text::operation(receipt.operation) + " ✓"
            } else {
                receipts::fate(receipt, harm, has_room)
            },
        );
    }
    // Free play begins with a write that the page sends automatically. Don't show it as the visitor's own request.
    let is_by_page = |receipt: &Receipt| {
        inputs
            .player
            .account()
            .and_then(|account| account.request(receipt.number))
            .is_some_and(|episode| episode.is_by_page())
    };
    if inputs.controls.sends_taps && latest.is_some_and(is_by_page) {
        return (Outcome::Idle, String::new());
    }
    let asked = inputs.run.operations().latest(client);
    let queued = inputs
        .run
        .world()
        .clients()
        .iter()
        .find(|other| other.id() == client)
        .map_or(0, sim::Client::waiting);
    // The automatic requests can come faster than they are answered. Those that find the queue full are never sent.
    if 0 < queued && client == World::LOAD {
        let is_full = sim::Client::MAX_WAITING <= queued + 1;
        return (
            Outcome::Waiting,
            if is_full { tr!("queue is full") } else { tr!("{} waiting", queued + 1) },
        );
    }
    if 0 < queued {
        return (Outcome::Waiting, tr!("{} requests", queued + 1));
    }
    // If this step says that the client is about to send a request, hide the previous answer. It would look like the answer to the new
    // request.
    let is_about_to_ask = upcoming(inputs.player).is_some_and(|(sender, ..)| sender == client);
    if is_about_to_ask && inputs.player.is_at_question() && asked.is_none_or(|asked| asked.end.is_some()) {
        return (Outcome::Idle, String::new());
    }
    let (outcome, words) = status(asked, inputs.player.names(), has_room);
    if inputs.viewpoint.alone.is_some() && outcome != Outcome::Waiting {
        return (Outcome::Idle, String::new());
    }
    let is_harmed = harm::of(client, inputs.run).is_some();
    match outcome {
        Outcome::Idle if was_stood_in_for(client, inputs) => (outcome, String::new()),
        Outcome::Served if is_harmed => (Outcome::Harmed, words.trim_end_matches(" ✓").to_owned() + " ✕"),
        Outcome::Served if asked.is_some_and(|asked| is_old_read(asked, inputs)) => {
            (Outcome::Idle, String::new())
        }
        Outcome::Served
            if inputs.player.shows(scenario::Symbol::Delays)
                && let Some(asked) = asked =>
        {
            (outcome, format!("✓ {}", text::millis(asked.moment().at.since(asked.called.at))))
        }
        _ => (outcome, words),
    }
}

/// The latest write of the start page's own client, or `None` outside the start page.
fn write_of_start_page(inputs: StageInputs<'_>) -> Option<&Asked> {
    inputs.run.operations().latest(World::START_PAGE).filter(|_| inputs.player.scene == Scene::Welcome)
}

/// Whether any request has written a value with the same name as this client, such as *Ana*. That happens when a scenario's setup acts on
/// the client's behalf.
fn was_stood_in_for(client: ClientId, inputs: StageInputs<'_>) -> bool {
    let names = inputs.player.names();
    inputs.run.chronicle().receipts().any(|receipt| names.written(receipt.operation) == names.client(client))
}

/// Whether this request is a read that was already answered at the lesson's previous step. Lessons whose clients have names, such as
/// Ana, hide such an answer, because it would seem to belong to the current step.
fn is_old_read(asked: &Asked, inputs: StageInputs<'_>) -> bool {
    let is_old = match inputs.player.step_before(inputs.run) {
        Some(step) => asked.end.is_some_and(|(answered, _)| answered <= step),
        None => inputs.player.replayed_moves().is_some(),
    };
    asked.operation.is_read() && inputs.player.names().are_given() && is_old
}

/// Draws a client's portrait, name and status, as far as the layout has room for them.
pub(super) fn figure(client: ClientId, layout: Layout, inputs: StageInputs<'_>) -> Html {
    /// The radius, in em, of the small portrait that is drawn next to the name if there is no room for a large one.
    const SMALL_FACE: f64 = 0.72;
    const MARGIN: f64 = 6.0;
    let names = inputs.player.names();
    let (style, place) = (layout.client_style, layout.client(client));
    let name = name(client, inputs);
    let (outcome, words) = shown_status(client, layout.is_large() || style == ClientStyle::Strip, inputs);
    // Named clients need no `aria-label` here, because `people` lists them for screen readers.
    let (_, spoken) = match write_of_start_page(inputs) {
        Some(_) => shown_status(client, true, inputs),
        None => status(inputs.run.operations().latest(client), names, true),
    };
    let is_button = inputs.controls.sends_taps && client == World::VISITOR;
    let label = (names.client(client).is_none() && !is_button)
        .then(|| tr!("{name}: {}", spoken) + &harm::in_words(client, inputs.run));
    let (role, hidden) = if label.is_some() { (Some("img"), None) } else { (None, Some("true")) };

    let room = place.words.size.x - MARGIN;
    let at = |point: Vector, part: Html| html! { <g transform={translate(point - place.face)}>{ part }</g> };
    let line = |class, words, room| fitted_line(class, words, 0.0, layout.font_size, room);
    let (name, result) = match (style, outcome) {
        (ClientStyle::Name, _) => (name + outcome.sign(), Html::default()),
        // In the ticket shop lessons, the `shop` module draws the ticket that a client has bought. In a compact layout, the ticket takes
        // the position of the client's status text, so the status is omitted.
        (ClientStyle::Shop(shop), _) if shop.is_tight && seller(client, inputs.run).is_some() => {
            (if outcome == Outcome::Refused { name + outcome.sign() } else { name }, Html::default())
        }
        (ClientStyle::Shop(_), Outcome::Ticket | Outcome::Idle) => (name, Html::default()),
        (ClientStyle::Shop(shop), _) => (name, line("outcome", words, room.max(TICKET.x * shop.unit))),
        (_, Outcome::Ticket) => (name, ticket(words, room, layout)),
        _ => (name, line("outcome", words, room)),
    };
    let (index, small) = (named(names).position(|other| other == client), SMALL_FACE * layout.font_size);
    let width = usual_width(&name, layout.font_size) + small;
    let name = at(place.name, line("name", name, room));
    let person = if place.radius > 0.0 {
        html! { <>{ portrait(index, place.radius) }{ name }</> }
    } else if index.is_some() && width + 2.0 * small <= room {
        html! {
            <>
                <g transform={translate(vector(small, 0.0))}>{ name }</g>
                <g transform={translate(vector(-width / 2.0, small))}>{ portrait(index, small) }</g>
            </>
        }
    } else {
        name
    };
    html! {
        <g class={classes!("client", outcome.class())} transform={translate(place.face)}
            data-client={client.0.to_string()} {role} aria-hidden={hidden} aria-label={label.as_deref().map(ui::spoken)}>
            { person }
            { at(place.status, result) }
        </g>
    }
}

/// Draws a head and shoulders. The first two named clients have distinctive heads, so that they can be told apart.
fn portrait(index: Option<usize>, radius: f64) -> Html {
    /// The portrait radius that the coordinates in the SVG paths below assume.
    const RADIUS: f64 = 29.0;
    const SHOULDERS: &str = "M-14.5 17a14.5 12 0 0 1 29 0z";
    let (behind, front) = match index {
        Some(0) => (
            "M-10 6q-3-23 10-23t10 23q-3 1-5-2h-10q-2 3-5 2z",
            "M-8-6.5q7-1 9.5-5.5q2.5 5 6.5 5.5q0-9-8-9t-8 9z",
        ),
        Some(1) => ("", "M-8-8q0-9 8-9t8 7.5l6.5 .8q1 2.4-1.5 2.4z"),
        _ => ("", "M0-14.5a8 8 0 1 0 .1 0z"),
    };
    html! {
        <>
            <circle class="face" r={px(radius)} />
            <g transform={scale(radius / RADIUS)}>
                <path d={format!("{SHOULDERS}{behind}")} />
                <circle class="head" cy="-6" r="7" />
                <path d={front} />
            </g>
        </>
    }
}

/// A ticket with a notch on either side.
fn ticket(words: String, room: f64, layout: Layout) -> Html {
    /// The height of the ticket, in em.
    const HEIGHT: f64 = 1.4;
    const NOTCH: f64 = 0.2;
    let em = layout.font_size;
    let width = (Plate::line(&words, layout).size.x + 2.0 * NOTCH * em).min(room);
    let words = fitted_line("", words, 0.0, em, width - em);
    let [x, top, notch] = [width / 2.0, HEIGHT * em / 2.0, NOTCH * em].map(px);
    let outline = format!(
        "M-{x} -{top}H{x}V-{notch}A1 1 0 0 0 {x} {notch}V{top}H-{x}V{notch}A1 1 0 0 0 -{x} -{notch}z"
    );
    html! { <g class="stub"><path d={outline} />{ words }</g> }
}
