//! The Clients panel: requests and answers, and whether they are consistent.

use player::NextRequest;
use raft::ClientId;
use sim::Client;

use super::chart::short_name;
use super::{State, chart, verdict};
use crate::features::prelude::*;
use crate::features::shared::draw::menu;
use crate::features::shared::request;
use crate::features::{clients, cluster, server};

pub(super) fn clients(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    html! {
        <div role="group" class="clients" aria-label={translated("Clients")} tabindex="0">
            { ask(cx, on) }
            { verdict::verdict(cx, on) }
            { table(cx.player.world().clients(), on) }
            if !cx.state.shown_operations(cx.player).is_empty() {
                <div class="acts">
                    <h2>{ translated("Requests over time") }</h2>
                    { cx.view.button(clients::Command::Earlier, on) }
                    { cx.view.visible_buttons([clients::Command::Newest], on) }
                </div>
                { chart::chart(cx, on) }
            }
        </div>
    }
}

/// Draws the form for the next request, where the visitor chooses the client, the receiving server and the operation.
fn ask(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    use clients::Command::{As, Ask, Via};
    use server::Command::TypeRequest;
    let (NextRequest { text: request, client, .. }, via) = (&cx.player.request, &cx.state.via);
    let clients = (1..=World::MAX_CLIENTS).map(|id| (format!("C{id}"), As(ClientId(id)).into()));
    let servers =
        cx.player.world().hosts().iter().map(|host| (host.id().to_string(), Via(Some(host.id())).into()));
    let receivers = [(tr!("the leader"), Via(None).into())].into_iter().chain(servers);
    let words: Vec<&str> = request.split_whitespace().collect();
    let (key, value) = (words.get(1).unwrap_or(&"x"), words.get(2).unwrap_or(&"1"));
    // Builds the command that changes the verb of the typed request and keeps its key.
    let with = |verb: &str| match verb {
        "get" => TypeRequest(format!("get {key}")),
        "cas" => {
            let next = value.parse().map_or(1, |value: i64| value.saturating_add(1));
            TypeRequest(format!("cas {key} {value} {next}"))
        }
        verb => TypeRequest(format!("{verb} {key} {value}")),
    };
    let verbs = ["set", "add", "cas", "get"].map(|verb| (verb.to_owned(), with(verb).into()));
    let verb = with(words.first().unwrap_or(&""));
    let labeled = |id, label, items, chosen: Command| {
        html! { <label><span>{ translated(label) }</span>{ menu(id, label, items, chosen, on) }</label> }
    };
    html! {
        <div class="acts ask">
            { labeled("client", translatable("Client"), clients.collect(), As(*client).into()) }
            { labeled("via", translatable("Send to"), receivers.collect(), Via(*via).into()) }
            { labeled("verb", translatable("Operation"), verbs.into(), verb.into()) }
            { request::form(&cx.view, Ask, on.reform(|text| server::Command::TypeRequest(text).into()), on) }
        </div>
    }
}

fn table(all: &[Client], on: &Callback<Command>) -> Html {
    if all.is_empty() {
        return Html::default();
    }
    html! {
        <table>
            <thead>
                <tr>
                    <th scope="col">{ translated("Client") }</th>
                    <th scope="col">{ translated("Waiting for") }</th>
                    <th scope="col" title={translated("The server the client is asking, and the number of attempts")}>{ translated("Sends to") }</th>
                    <th scope="col" title={translated("The session that the client uses (thesis 6.3)")}>{ translated("Session") }</th>
                    <th scope="col" title={translated("The number of queued operations")}>{ translated("Queued") }</th>
                    <th scope="col"><span class="unseen">{ translated("Give up") }</span></th>
                </tr>
            </thead>
            <tbody>{ for all.iter().map(|client| row(client, on)) }</tbody>
        </table>
    }
}

/// Draws a client's table row: its pending operation, the server that it is asking, its session and the length of its queue.
fn row(client: &Client, on: &Callback<Command>) -> Html {
    let (server, call) = (client.asks(), client.call());
    let asks = match call.map(|call| call.attempts) {
        None => server.to_string(),
        Some(1) => tr!("{server}, 1 time"),
        Some(times) => tr!("{server}, {} times", text::thousands(times.into())),
    };
    let id = language::in_english(|| short_name(client.id()));
    let is_visitors = player::is_visitors(client.id());
    html! {
        <tr key={client.id().0} data-client={id}>
            <th scope="row">{ if is_visitors { tr!("{} (you)", short_name(client.id())) } else { short_name(client.id()) } }</th>
            <td>{ call.map_or("—".to_owned(), |call| text::operation(call.operation)) }</td>
            <td>{ asks }</td>
            <td>{ client.session().map_or(tr!("none"), |session| tr!("entry {}", session.0)) }</td>
            <td>{ client.waiting() }</td>
            <td>{ call.map(|_| button(cluster::Command::GiveUp(client.id()), None, on)) }</td>
        </tr>
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
