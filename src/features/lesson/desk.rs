//! The reader as a server: their own state, and the message that waits for their decision, with its entries under theirs.

use player::names::{Names, label};
use raft::{AppendOutcome, Body, Entry, LogIndex, Message, Term};
use sim::{Ask, Endpoint, Packet};

use crate::features::prelude::*;
use crate::features::shared::classes::{committed_class, term_class};

/// A phone has room for this many entries. Those before them are left out.
const MAX_COLUMNS: u64 = 4;

/// What a message says.
#[derive(Default, PartialEq, Eq, Debug)]
struct Letter {
    words: String,
    /// What stands under the reader's entries.
    cells: Vec<Quote>,
    /// The reader's entry that has to be compared with the first of those.
    compared: Option<u64>,
}

/// What a message says about an index.
#[derive(PartialEq, Eq, Debug)]
struct Quote {
    index: u64,
    term: Option<Term>,
    words: String,
}

/// The server that the reader is, while a question waits for its decision.
pub(crate) fn deciding(player: &Player) -> Option<&Host> {
    player.world().host(player.you().filter(|_| player.waits_for_answer())?)
}

/// The held messages to a server, oldest first.
fn held<'a>(world: &'a World, you: &Host) -> impl Iterator<Item = &'a Packet> + use<'a> {
    let to = Endpoint::Server(you.id());
    let flights = world.flights().map(|(_, flight)| flight);
    flights
        .filter(move |flight| flight.held.is_some() && flight.packet.to() == to)
        .map(|flight| &flight.packet)
}

fn letter(player: &Player, you: &Host) -> Letter {
    let (world, names) = (player.world(), player.names());
    let words = match held(world, you).next() {
        Some(Packet::Raft(Message { from, term, body: Body::AppendEntries(request), .. }))
            if !player.has_taught_entries()
                && let Some(what) = request.entries.last().and_then(|entry| names.entry(&entry.command)) =>
        {
            tr!("{from}: “I lead term {term}. Save this: {what}.”")
        }
        Some(Packet::Raft(message)) => return from_server(message, world, you, names),
        Some(&Packet::Request { client, ask: Ask::Operation(operation), .. }) => {
            let who = names.client(client).unwrap_or_else(|| tr!("Client {}", client.0));
            tr!("{who} asks: “{}”", names.request(operation).unwrap_or_else(|| text::operation(operation)))
        }
        _ => String::new(),
    };
    Letter { words, ..Letter::default() }
}

fn from_server(message: &Message, world: &World, you: &Host, names: Names<'_>) -> Letter {
    let (from, term) = (message.from, message.term);
    let quote = |index: LogIndex, term, words| {
        (index != LogIndex::ZERO).then_some(Quote { index: index.0, term, words })
    };
    let says = |words: String| tr!("{from}: “{words}”");
    match &message.body {
        // No log is behind an empty one.
        Body::RequestVote(_) if you.log().last_index() == LogIndex::ZERO => {
            Letter { words: says(tr!("Vote for me in term {term}.")), ..Letter::default() }
        }
        Body::RequestVote(request) => Letter {
            words: says(match request.last_log_index.0 {
                0 => tr!("Vote for me in term {term}. My log is empty."),
                last => tr!(
                    "Vote for me in term {term}. My log ends with entry {last} from term {}.",
                    request.last_log_term
                ),
            }),
            cells: Vec::from_iter(quote(
                request.last_log_index,
                Some(request.last_log_term),
                tr!("{from}'s last"),
            )),
            compared: Some(you.log().last_index().0),
        },
        Body::AppendEntries(request) => {
            let is_news =
                you.server().is_some_and(|server| server.state().commit_index() < request.leader_commit);
            let before = quote(request.prev_log_index, Some(request.prev_log_term), tr!("have it?"));
            let new = |entry: &Entry| quote(entry.index, Some(entry.term), label(entry, None, names));
            let mut words = vec![if is_news {
                tr!("I lead term {term}, and have committed entry {}.", request.leader_commit)
            } else {
                tr!("I lead term {term}.")
            }];
            words.extend(
                before.as_ref().map(|entry| {
                    tr!("Do you have entry {} from term {}?", entry.index, request.prev_log_term)
                }),
            );
            Letter {
                words: says(words.join(language::gap())),
                cells: before.into_iter().chain(request.entries.iter().filter_map(new)).collect(),
                compared: Some(request.prev_log_index.0),
            }
        }
        Body::AppendEntriesReply(reply) => match reply.outcome {
            AppendOutcome::Mismatch { prev_log_index, .. } => {
                let can_go_back = you.log().base_index() < prev_log_index;
                let cells = [
                    quote(prev_log_index, None, "≠".to_owned()),
                    quote(prev_log_index.next(), None, tr!("↑ next")),
                ];
                Letter {
                    words: tr!("{from}: “No, I don't have your entry {prev_log_index}.”"),
                    cells: cells.into_iter().flatten().filter(|_| can_go_back).collect(),
                    compared: can_go_back.then_some(prev_log_index.0),
                }
            }
            _ => confirmations(world, you),
        },
        _ => Letter::default(),
    }
}

/// The copies of each entry that a leader knows of, once it has read the replies that wait.
fn confirmations(world: &World, you: &Host) -> Letter {
    let confirmed = |packet: &Packet| match packet {
        Packet::Raft(Message { from, body: Body::AppendEntriesReply(reply), .. }) => match reply.outcome {
            AppendOutcome::Matches { match_index } => Some((*from, match_index)),
            _ => None,
        },
        _ => None,
    };
    let news: Vec<(ServerId, LogIndex)> = held(world, you).filter_map(confirmed).collect();
    let known = you.leading().into_iter().flat_map(|(_, leader)| leader.followers());
    let all: Vec<_> =
        known.map(|(id, progress)| (id, progress.match_index)).chain(news.iter().copied()).collect();
    let having = |list: &[(ServerId, LogIndex)], index| -> ServerSet {
        list.iter().filter(|(_, matched)| index <= matched.0).map(|(id, _)| *id).collect()
    };
    let Some(last) = news.iter().map(|(_, index)| index.0).max() else { return Letter::default() };
    let copies = |index| {
        let count = having(&all, index).without(you.id()).len() + 1;
        Quote { index, term: None, words: tr!("{} of {}", count, world.hosts().len()) }
    };
    Letter {
        words: tr!("{}: “I have your entry {last}.”", text::servers(having(&news, last))),
        cells: (1..=you.log().last_index().0).map(copies).collect(),
        compared: None,
    }
}

/// The reader's term and vote.
fn own_state(you: &Host) -> String {
    let (id, term) = (you.id(), you.term());
    match you.vote() {
        _ if you.leading().is_some() => tr!("You, {id}: leader of term {term}"),
        Some(vote) => tr!("You, {id}: term {term}, voted for {vote}"),
        None => tr!("You, {id}: term {term}, haven't voted"),
    }
}

/// The reader's state and the message, for screen readers and for a lesson as text.
pub(crate) fn in_words(player: &Player) -> Option<String> {
    let you = deciding(player)?;
    let Letter { words, cells, .. } = letter(player, you);
    let quoted = |Quote { index, term, words }: &Quote| match term {
        Some(term) => tr!("entry {index}, term {term}, {}", words),
        None => tr!("{}: {}", tr!("entry {index}"), words),
    };
    let cells: Vec<String> = cells.iter().map(quoted).collect();
    let details =
        if cells.is_empty() { String::new() } else { format!(" ({})", cells.join(translated("; "))) };
    Some(tr!("{}.", own_state(you)) + language::gap() + &words + &details)
}

/// The reader's log above the message, if they decide as a server.
pub(crate) fn desk(player: &Player) -> Option<Html> {
    if !player.has_taught_entries() {
        return without_log(player);
    }
    let (you, names) = (deciding(player)?, player.names());
    let Letter { words, cells, compared } = letter(player, you);
    let last = cells.iter().map(|quote| quote.index).fold(you.log().last_index().0.max(2), u64::max);
    let indexes = || last.saturating_sub(MAX_COLUMNS) + 1..=last;
    let commit = you.server().map_or(LogIndex::ZERO, |server| server.state().commit_index());
    let compared = compared.zip(cells.first().map(|quote| quote.index));
    let own = |index| {
        let framed = compared.is_some_and(|(own, _)| own == index).then_some("compared");
        match you.log().entry(LogIndex(index)) {
            Some(entry) => {
                let class = classes!(committed_class(Some(entry.index <= commit)), framed);
                cell(Some(entry.term), label(entry, Some(you), names), class)
            }
            None => cell(None, String::new(), classes!("none", framed)),
        }
    };
    let quoted = |index| match cells.iter().find(|quote| quote.index == index) {
        Some(quote) => {
            let framed = compared.is_some_and(|(_, theirs)| theirs == index).then_some("compared");
            cell(quote.term, quote.words.clone(), classes!(quote.term.map(|_| "open"), framed))
        }
        None => html! { <td /> },
    };
    let covered = indexes().filter(|index| *index <= you.log().base_index().0).count();
    let snapshot = (0 < covered).then(|| {
        let words = names.snapshot(you).unwrap_or_else(|| tr!("snapshot"));
        html! { <td class="cell snapshot" colspan={covered.to_string()}><span>{ words }</span></td> }
    });
    let span = indexes().count().to_string();
    Some(html! {
        <div class="board"><div class="desk"><table>
            <caption>{ own_state(you) }</caption>
            <tbody>
                <tr><td class="side" />for index in indexes() { <th scope="col">{ tr!("entry {index}") }</th> }</tr>
                <tr>{ row_header(translated("Your log")) }{ snapshot }{ for indexes().skip(covered).map(own) }</tr>
            </tbody>
            if !words.is_empty() {
                <tbody class="letter">
                    if !cells.is_empty() {
                        <tr>{ row_header(translated("The message")) }{ for indexes().map(quoted) }</tr>
                    }
                    <tr>{ row_header(translated("The message")) }<td colspan={span}>{ words }</td></tr>
                </tbody>
            }
        </table></div></div>
    })
}

/// Only the term, the vote and the message. It stays between the decisions, because no logs take its place.
fn without_log(player: &Player) -> Option<Html> {
    let you = player.world().host(player.you()?)?;
    let words = deciding(player).map(|you| letter(player, you).words);
    Some(html! {
        <div class={classes!("board", words.is_none().then_some("idle"))}><div class="desk brief">
            <p>{ own_state(you) }</p>
            if let Some(words) = words {
                <p class="letter">{ words }</p>
            }
        </div></div>
    })
}

/// Tells a screen reader whose row this is. Others see that from the caption and the envelope.
fn row_header(words: &'static str) -> Html {
    html! { <th scope="row" class="side"><span class="unseen">{ words }</span></th> }
}

fn cell(term: Option<Term>, words: String, class: Classes) -> Html {
    html! {
        <td class={classes!(term.map(|term| classes!("cell", term_class(term))), class)}>
            <i>{ words }</i>{ " " }<b>{ term.map(|term| tr!("term {term}")) }</b>
        </td>
    }
}
