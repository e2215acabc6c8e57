//! The desk is the view for lessons in which the reader plays a server. It shows that server's state, and the message that the reader must
//! decide on. The message's entries are drawn below the server's log. The desk presents a [`Decision`] without revealing the outcome.

use player::decision::{Comparison, Decision, Held};
use player::names::{Names, label};
use raft::{Body, Entry, LogIndex, Message, Reason, Term};
use sim::{Endpoint, Packet};

use crate::features::prelude::*;
use crate::features::shared::classes::{committed_class, term_class};
use crate::features::shared::plan::Desk;
use crate::ui::with_spoken_forms;

/// The number of entries that fit on a phone. Earlier entries are omitted.
const MAX_COLUMNS: u64 = 4;

/// The message that the reader must decide on, prepared for display.
#[derive(Default, PartialEq, Eq, Debug)]
struct ShownMessage {
    words: String,
    /// The cells to draw below the reader's own entries.
    cells: Vec<Quote>,
    /// The index of the reader's entry that must be compared with the first of `cells`.
    compared: Option<u64>,
}

/// What a message says about one log index.
#[derive(PartialEq, Eq, Debug)]
struct Quote {
    index: u64,
    term: Option<Term>,
    words: String,
}

/// The server that the reader is playing, while a question is waiting for that server's decision.
pub(crate) fn deciding(player: &Player) -> Option<&Host> {
    player.world().host(player.you().filter(|_| player.waits_for_answer())?)
}

/// Which kind of `Desk` (the view for deciding as a server) the open scenario needs. Returns `None` if the reader never plays a
/// server in the scenario.
pub(crate) fn kind(player: &Player) -> Option<Desk> {
    player.has_decisions().then(|| if player.has_taught_entries() { Desk::WithLog } else { Desk::Brief })
}

/// Whether the log table is replaced by the desk, which is the view in which the reader makes a server's decisions.
pub(crate) fn is_shown(player: &Player) -> bool {
    let is_brief = !player.has_taught_entries() && player.you().is_some();
    player.has_decisions() && (is_brief || deciding(player).is_some())
}

/// Copies the world, and in the copy delivers all held messages that are addressed to the server `you`. Returns that server's decisions,
/// oldest first, and the copy.
fn foresee(world: &World, you: &Host) -> (Vec<Decision>, World) {
    let mut later = world.clone();
    let held = world
        .flights()
        .filter(|(_, flight)| flight.held.is_some() && flight.packet.to() == Endpoint::Server(you.id()));
    let decisions = held.filter_map(|(id, _)| Decision::by_delivering(id, &mut later)).collect();
    (decisions, later)
}

fn shown_message(player: &Player, you: &Host) -> ShownMessage {
    let names = player.names();
    let (decisions, later) = foresee(player.world(), you);
    let Some((decision, message)) =
        decisions.first().and_then(|first| Some((first, first.received.as_ref()?)))
    else {
        return ShownMessage::default();
    };
    let only = |words| ShownMessage { words, ..ShownMessage::default() };
    let words = message.words(names);
    match &message.packet {
        Packet::Raft(Message { from, term, body: Body::AppendEntries(request), .. })
            if !player.has_taught_entries()
                && let Some(what) = request.entries.last().and_then(|entry| names.entry(&entry.command)) =>
        {
            only(tr!("{from}: “I lead term {term}. Save this: {what}.”"))
        }
        _ if confirmed(decision).is_some() => {
            confirmations(&decisions, later.host(you.id()).unwrap_or(you), names)
        }
        Packet::Raft(Message { from, body, .. }) => {
            let (compared, cells) =
                decision.comparisons().find_map(|comparison| quoted(comparison, body, you)).unzip();
            let mut cells = cells.unwrap_or_default();
            if let Body::AppendEntries(request) = body {
                let new = |entry: &Entry| Quote {
                    index: entry.index.0,
                    term: Some(entry.term),
                    words: label(entry, None, names),
                };
                cells.extend(request.entries.iter().map(new));
            }
            ShownMessage { words: tr!("{from}: “{words}”"), cells, compared }
        }
        &Packet::Request { client, .. } => {
            let who = names.client(client).unwrap_or_else(|| tr!("Client {}", client.0));
            only(tr!("{who} asks: “{}”", words))
        }
        Packet::Answer { .. } => ShownMessage::default(),
    }
}

/// If `comparison` compares log entries, returns what is needed to draw it: the index of the compared entry in the log of `you` (the server
/// that the reader plays), and the table cells that show what the message says about the sender's log.
fn quoted(comparison: &Comparison, body: &Body, you: &Host) -> Option<(u64, Vec<Quote>)> {
    let quote = |index: LogIndex, term, words| Quote { index: index.0, term, words };
    let cells = match (comparison, body) {
        (Comparison::LastEntries { sender: from, theirs, own }, _)
            if theirs.index.min(own.index) != LogIndex::ZERO =>
        {
            vec![quote(theirs.index, Some(theirs.term), tr!("{from}'s last"))]
        }
        // Only show the check at prevLogIndex. The reader has to find any later conflict without help.
        (&Comparison::Entries { index, theirs: Held::Entry(term), .. }, Body::AppendEntries(request))
            if index == request.prev_log_index =>
        {
            vec![quote(index, Some(term), tr!("have it?"))]
        }
        (&Comparison::Entries { index, .. }, Body::AppendEntriesReply(_))
            if index > you.log().base_index() =>
        {
            vec![quote(index, None, "≠".to_owned()), quote(index.next(), None, tr!("↑ next"))]
        }
        _ => return None,
    };
    Some((comparison.own_index()?.0, cells))
}

/// If the decision handles a follower's successful reply, returns the last index that the follower confirmed.
fn confirmed(decision: &Decision) -> Option<LogIndex> {
    if let Reason::FollowerMatched { match_index, .. } = decision.rulings[0].reason {
        Some(match_index)
    } else {
        None
    }
}

/// Shows how many copies of each entry the leader will know of after it has processed the waiting replies.
fn confirmations(decisions: &[Decision], leader: &Host, names: Names<'_>) -> ShownMessage {
    let last = decisions.iter().filter_map(confirmed).max();
    let mut furthest = decisions.iter().filter(|decision| confirmed(decision) == last);
    let from = text::servers(furthest.clone().filter_map(Decision::sender).collect());
    let words =
        furthest.find_map(|decision| Some(decision.received.as_ref()?.words(names))).unwrap_or_default();
    let copies = |index| {
        let count = Comparison::copies(leader, LogIndex(index)).counted().len();
        Quote { index, term: None, words: tr!("{} of {}", count, leader.membership().all().len()) }
    };
    ShownMessage {
        words: tr!("{from}: “{words}”"),
        cells: (1..=leader.log().last_index().0).map(copies).collect(),
        compared: None,
    }
}

/// Describes the term and the vote of `you`, the server that the reader plays.
fn own_state(player: &Player, you: &Host) -> String {
    let (id, term) = (you.id(), you.term());
    match you.vote() {
        _ if you.leading().is_some() => tr!("You ({id}) are the leader of term {term}"),
        Some(vote) => tr!("You ({id}) voted for {vote} in term {term}"),
        // A detour may make the server forget its vote.
        None if player.is_on_detour() => tr!("You ({id}) have no record of voting in term {term}"),
        None => tr!("You ({id}) haven't voted in term {term}"),
    }
}

/// Describes the state of the reader's server and the message, for screen readers and for the text version of a lesson.
pub(crate) fn in_words(player: &Player) -> Option<String> {
    let you = deciding(player)?;
    let ShownMessage { words, cells, .. } = shown_message(player, you);
    let quoted = |Quote { index, term, words }: &Quote| match term {
        Some(term) => tr!("entry {index}, term {term}, {}", words),
        None => tr!("{}: {}", tr!("entry {index}"), words),
    };
    let cells: Vec<String> = cells.iter().map(quoted).collect();
    let details =
        if cells.is_empty() { String::new() } else { format!(" ({})", cells.join(translated("; "))) };
    Some(tr!("{}.", own_state(player, you)) + language::gap() + &words + &details)
}

/// Draws the desk, which is the view in which the reader makes a server's decision. It shows that server's log above the incoming message.
pub(crate) fn desk(player: &Player) -> Option<Html> {
    if !player.has_taught_entries() {
        return without_log(player);
    }
    let (you, names) = (deciding(player)?, player.names());
    let ShownMessage { words, cells, compared } = shown_message(player, you);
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
            <caption>{ own_state(player, you) }</caption>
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

/// Draws the short form of the desk (the view in which the reader makes a server's decisions), with only the term, the vote and the
/// message. It is used before log entries have been taught. There is no log table to show then, so the desk stays visible between
/// decisions.
fn without_log(player: &Player) -> Option<Html> {
    let you = player.world().host(player.you()?)?;
    let words = deciding(player).map(|you| shown_message(player, you).words);
    Some(html! {
        <div class={classes!("board", words.is_none().then_some("idle"))}><div class="desk brief">
            <p>{ own_state(player, you) }</p>
            if let Some(words) = words {
                <p class="letter">{ words }</p>
            }
        </div></div>
    })
}

/// A row header that only screen readers see. Sighted readers recognize the row of the log by the table's caption, and the rows of the
/// message by the envelope symbol.
fn row_header(words: &'static str) -> Html {
    html! { <th scope="row" class="side"><span class="unseen">{ words }</span></th> }
}

fn cell(term: Option<Term>, words: String, class: Classes) -> Html {
    html! {
        <td class={classes!(term.map(|term| classes!("cell", term_class(term))), class)}>
            if let Some(term) = term { <b>{ tr!("term {term}") }</b>{ " " } }<i>{ with_spoken_forms(&words) }</i>
        </td>
    }
}
