//! A small table below the logs that shows the reason for a rule of Raft. A lesson requests the table with a `show` statement.

use raft::{Command as Request, Entry, LogIndex};
use scenario::{Subject, Symbol};

use crate::features::prelude::*;
use crate::ui::only_spoken;

/// A table of facts below the logs, such as each server's state in memory and on disk.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Reason {
    /// The first cell of each row is the row's heading.
    rows: Vec<Vec<Fact>>,
}

#[derive(PartialEq, Eq, Debug)]
struct Fact {
    words: String,
    /// Whether the cell is highlighted, because it holds the fact that the table is meant to demonstrate.
    is_marked: bool,
    columns: usize,
}

fn fact(words: impl ToString, is_marked: bool) -> Fact {
    Fact { words: words.to_string(), is_marked, columns: 1 }
}

fn row(heading: String, facts: impl Iterator<Item = Fact>) -> Vec<Fact> {
    [fact(heading, false)].into_iter().chain(facts).collect()
}

fn servers(world: &World, columns: usize) -> Vec<Fact> {
    row(String::new(), world.hosts().iter().map(|host| Fact { columns, ..fact(host.id(), false) }))
}

/// The table of facts for the current step, if the step has one.
pub(crate) fn reason(player: &Player) -> Option<Reason> {
    let rows = match () {
        () if player.shows(Symbol::Disks) => disks(player.world()),
        () if player.shows(Symbol::Serials) => serials(player)?,
        () => backup(player)?,
    };
    Some(Reason { rows })
}

/// Compares each server's persistent state (Figure 2) in memory and on disk. Values that are only in memory are highlighted, because a
/// crash erases them.
fn disks(world: &World) -> Vec<Vec<Fact>> {
    let words = |term: raft::Term, vote: Option<ServerId>, last: u64| {
        [term.to_string(), vote.map_or("–".to_owned(), |vote| vote.to_string()), last.to_string()]
    };
    let on_disk = |host: &Host| {
        let held = host.disk().held();
        let base = held.snapshot.as_ref().map_or(0, |snapshot| snapshot.meta.last_included_index.0);
        words(held.current_term, held.voted_for, base + held.entries.len() as u64)
    };
    let in_memory = |host: &Host| {
        let is_running = host.server().is_some();
        let both = words(host.term(), host.vote(), host.log().last_index().0).into_iter().zip(on_disk(host));
        both.map(move |(now, saved)| if is_running { fact(&now, now != saved) } else { fact("✕", false) })
    };
    let hosts = || world.hosts().iter();
    vec![
        servers(world, 3),
        row(
            String::new(),
            hosts().flat_map(|_| [tr!("term"), tr!("vote"), tr!("log")]).map(|name| fact(name, false)),
        ),
        row(tr!("memory"), hosts().flat_map(in_memory)),
        row(tr!("disk"), hosts().flat_map(on_disk).map(|saved| fact(saved, false))),
    ]
}

/// The latest serial number that each server has applied for the first client (§8).
fn serials(player: &Player) -> Option<Vec<Vec<Fact>>> {
    let latest = |host: &Host, client| {
        let applied = host.server().map_or(LogIndex::ZERO, |server| server.state().last_applied());
        let serial = |entry: &Entry| match &entry.command {
            Request::Client(command) if command.client == client && entry.index <= applied => {
                Some(command.serial)
            }
            _ => None,
        };
        let has_session = host.server().is_some_and(|server| server.state().sessions().has(client));
        match host.log().iter().filter_map(serial).max() {
            _ if player.world().setup().config.sessions && applied > LogIndex::ZERO && !has_session => {
                fact(tr!("No session"), true)
            }
            Some(serial) => fact(format!("#{serial}"), false),
            // The entry with the serial number has been compacted into the server's snapshot.
            None if has_session && host.snapshot().is_some() => fact("✓", false),
            None => fact("–", false),
        }
    };
    let (world, names) = (player.world(), player.names());
    let client = names
        .0
        .names()
        .find_map(|(subject, _)| if let Subject::Client(id) = subject { Some(id) } else { None })
        .unwrap_or(World::VISITOR);
    let name = names.client(client).unwrap_or_else(|| tr!("Client {}", client.0));
    let numbers = world.hosts().iter().map(|host| latest(host, client));
    Some(vec![servers(world, 1), row(tr!("latest from {}", name), numbers)])
}

/// A row for the scenario's backup, shown until the backup is restored. The backup is on no server, so it appears in no log.
fn backup(player: &Player) -> Option<Vec<Vec<Fact>>> {
    let world = player.world();
    if !player.has_scenario() || world.has_new_cluster() || player.asks_about_now() {
        return None;
    }
    let backup = world.backup()?;
    let entries = fact(tr!("up to entry {}", backup.meta.last_included_index), false);
    let state = sim::KeyValue::from_bytes(&backup.data)?;
    let value = state.iter().last().map(|(key, value)| fact(format!("{key}={value}"), false));
    Some(vec![row(tr!("backup"), [entries].into_iter().chain(value))])
}

impl Reason {
    pub(super) fn lines(&self) -> usize {
        self.rows.len()
    }

    pub(crate) fn draw(&self) -> Html {
        let row = |facts: &Vec<Fact>| {
            // A row with an empty first cell contains the column headings.
            let role = facts[0].words.is_empty().then_some("columnheader");
            let cell = |(place, Fact { words, is_marked, columns }): (usize, &Fact)| match place {
                0 if !words.is_empty() => html! { <th scope="row">{ words }</th> },
                _ => html! {
                    <td role={role.filter(|_| 0 < place)} class={is_marked.then_some("marked")} colspan={columns.to_string()}>{ with_meaning(words) }</td>
                },
            };
            html! { <tr>{ for facts.iter().enumerate().map(cell) }</tr> }
        };
        html! { <table class="reason"><tbody>{ for self.rows.iter().map(row) }</tbody></table> }
    }
}

/// Draws the text of a cell. If the text is only a symbol, screen readers get the symbol's meaning instead.
fn with_meaning(words: &str) -> Html {
    let meaning = match words {
        "✕" => tr!("lost"),
        "–" => tr!("none"),
        "✓" => tr!("snapshot"),
        _ => return words.into(),
    };
    html! { <><span aria-hidden="true">{ words }</span>{ only_spoken(meaning) }</> }
}
