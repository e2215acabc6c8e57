//! One server's row in the table of logs: its cells, its snapshot and its state machine.

use experiment::{Fate, Harm};
use player::account::NextIndex;
use player::argument::Argument;
use player::names::{Names, label};
use player::sight::Sight;
use player::{Commits, LogCell, Named};
use raft::{Command, Entry, LogIndex, Term};
use scenario::Symbol;
use scenario::focus::Variable;
use sim::Status;

use super::columns::{Column, MarkedLog};
use super::deleted::Deletion;
use super::sight::KnownLog;
use crate::features::prelude::*;

/// The log and the state machine of a server.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Row {
    pub(crate) server: ServerId,
    pub(crate) status: Status,
    /// The letter for the server's side of a partition, if nothing else shows the partition.
    pub(crate) side: Option<char>,
    /// The last index in the server's snapshot, which replaces all entries up to that index.
    pub(crate) base: u64,
    /// The term of the entry at `base`.
    pub(crate) base_term: u64,
    /// In a lesson, a label for the snapshot that includes its contents, such as *snapshot (x=5)*.
    pub(crate) snapshot: Option<String>,
    /// The server's cell in each column; `None` if the log has no entry there, or if the snapshot covers the column.
    pub(crate) cells: Vec<Option<Cell>>,
    /// The state machine; `None` while the server is crashed.
    pub(crate) machine: Option<String>,
    /// In a figure, the entries that the server has deleted since the previous step.
    pub(crate) deleted: Option<Deletion>,
    /// The index of an entry to mark as a problem. There are three cases: the entry is corrupt; the entry is an acknowledged write that
    /// this server has but the cluster has lost; or this server answered a read with a stale value, because it was missing this write.
    pub(crate) harmed: Option<u64>,
    /// The leader's nextIndex and matchIndex for this log, if they are shown.
    pub(crate) next: Option<NextIndex>,
    pub(crate) matched: Option<u64>,
    /// What the selected server knows about this log, if the logs are shown from that server's point of view.
    pub(crate) known: Option<KnownLog>,
    /// Whether the current step highlights this server's value.
    pub(crate) is_named: bool,
    /// The indexes in this log that the current step mentions.
    pub(crate) named: Vec<u64>,
    /// The last index whose column is visible. A lesson reserves space for more columns, but empty cells would reveal that more entries are
    /// coming.
    pub(crate) shown: u64,
    /// Whether the row is drawn for beginners, who haven't learned about terms yet.
    pub(crate) is_plain: bool,
    /// Whether this row's server is selected.
    pub(crate) is_selected: bool,
    /// Whether the row is hidden because the logs are collapsed to one row.
    pub(crate) is_folded_away: bool,
    /// The selected cell, if it is in this row.
    pub(crate) chosen: Option<LogCell>,
}

/// What the leader knows about a follower's log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct FollowerProgress {
    pub(crate) next: NextIndex,
    /// The last index that is known to match.
    pub(crate) matched: u64,
}

/// A cell of the log table. It stands for one entry, or for all entries of a collapsed column (a fold).
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Cell {
    pub(crate) term: Term,
    /// A short label for the command of the cell's last entry. `command` has the full text.
    pub(crate) label: String,
    pub(crate) command: String,
    /// Whether Raft itself has created the entry, such as a no-op or a configuration.
    pub(crate) is_special: bool,
    /// Whether the server knows that the entry is committed; `None` while that would give away the answer to a question.
    pub(crate) committed: Option<bool>,
    /// Whether the entry has been written to this server's disk.
    pub(crate) on_disk: bool,
    /// Whether the latest step changed the entry.
    pub(crate) changed: bool,
}

impl Row {
    /// Replaces the row's content with what the selected server last learned about the log in this row. A solid cell keeps its usual
    /// meaning: the server in this row (not the selected server) knows that the entry is committed.
    pub(super) fn seen_through(mut self, sight: &Sight, columns: &[Column], player: &Player) -> Row {
        let known = KnownLog::of(self.server, sight);
        if let Some(peer) = sight.knowledge.peer(self.server) {
            self.status = peer.role.unwrap_or(Status::Follower);
        }
        let world = player.world();
        if let (Some(viewer), Some(host)) = (world.host(known.seen_by), world.host(self.server))
            && viewer.id() != host.id()
        {
            // Followers don't report their snapshots, so the selected server can't know about this snapshot.
            if viewer.log().base_index() == LogIndex::ZERO && self.base <= known.clear_to {
                self.base = 0;
            }
            for (column, cell) in columns.iter().zip(&mut self.cells) {
                // If a message only referred to an entry, the selected server knows just the entry's index and term. These two identify the
                // command only if the selected server has the same entry in its own log (§5.3).
                let quoted = |term| {
                    Cell::new(viewer, *column, player, false)
                        .filter(|own| own.term == term)
                        .unwrap_or_else(|| Cell::of_term(term))
                };
                let learned = if column.to <= known.clear_to {
                    Cell::new(viewer, *column, player, false)
                } else {
                    known.quoted_in(*column).map(quoted)
                };
                if let Some(learned) = learned {
                    let is_same = cell.as_ref().is_none_or(|real| real.term == learned.term);
                    let committed = Some(is_same && column.to <= Commits::of(&player.run).known_at(host).0);
                    *cell = Some(Cell { committed, on_disk: true, ..learned });
                }
            }
        }
        Row { known: Some(known), harmed: None, ..self }
    }

    /// A row with only the server and its snapshot, without any cells or highlights.
    pub(super) fn empty(host: &Host, base: u64) -> Row {
        Row {
            server: host.id(),
            status: host.status(),
            side: None,
            base,
            base_term: host.log().term_at(LogIndex(base)).map_or(0, |term| term.0),
            snapshot: None,
            cells: Vec::new(),
            machine: None,
            deleted: None,
            harmed: None,
            next: None,
            matched: None,
            known: None,
            is_named: false,
            named: Vec::new(),
            shown: u64::MAX,
            is_plain: false,
            is_selected: false,
            is_folded_away: false,
            chosen: None,
        }
    }
}

impl Cell {
    /// A cell for an entry whose term is known, but not its command.
    fn of_term(term: Term) -> Cell {
        Cell {
            term,
            is_special: false,
            label: String::new(),
            command: "?".to_owned(),
            committed: None,
            on_disk: true,
            changed: false,
        }
    }

    pub(super) fn new(host: &Host, column: Column, player: &Player, has_tools: bool) -> Option<Cell> {
        let entry = host.log().entry(LogIndex(column.to).min(host.log().last_index()))?;
        (column.from <= entry.index.0).then(|| Cell {
            term: entry.term,
            is_special: is_special(entry),
            label: cell_label(entry, host, player),
            command: player
                .names()
                .entry(&entry.command)
                .unwrap_or_else(|| text::entry_label(&entry.command)),
            committed: known(host, player).map(|known| column.to <= known),
            on_disk: column.to <= player.last_on_disk(host, has_tools),
            // Changed entries are only highlighted while the tools are open.
            changed: has_tools && !column.is_fold() && player.changed().entry(host, entry.index),
        })
    }
}

pub(super) fn is_special(entry: &Entry) -> bool {
    matches!(entry.command, Command::Noop | Command::Configure(_) | Command::OpenSession(_))
}

pub(super) fn marked<'a>(
    host: &'a Host,
    progress: Option<FollowerProgress>,
    player: &Player,
    has_tools: bool,
) -> MarkedLog<'a> {
    let matched = progress.map(|progress| progress.matched);
    let marks = matched
        .into_iter()
        .chain(known(host, player))
        .chain([player.last_on_disk(host, has_tools)])
        .collect();
    MarkedLog { host, base: player.world().snapshot_index(host).0, marks }
}

/// Whether to hide which entries are committed, because that would give away the answer to the open question.
pub(super) fn hides_commits(player: &Player) -> bool {
    player.hides_commits() && player.asks_about_now()
}

/// The last index that a server knows to be committed; `None` while that would give away the answer to a question.
fn known(host: &Host, player: &Player) -> Option<u64> {
    // A crashed server's entries are still drawn as committed, unless the step is about the commitIndex that the crash erased.
    let is_subject =
        |named: Named| named.has_variable(Variable::CommitIndex) && named.servers.contains(host.id());
    if host.server().is_none() && is_subject(player.named()) {
        return Some(0);
    }
    (!hides_commits(player)).then(|| Commits::of(&player.run).known_at(host).0)
}

pub(super) fn harmed(host: &Host, player: &Player) -> Option<u64> {
    let chronicle = player.run.chronicle();
    let (_, Harm::LostWrite(number) | Harm::StaleRead(number)) = chronicle.harm()? else { return None };
    let victim = chronicle.receipt(number)?;
    let entry = match victim.fate {
        Fate::Lost => victim.entries.iter().find(|entry| entry.is_in(host)),
        Fate::Stale if victim.server == host.id() => {
            let missed = chronicle.receipts().rfind(|write| Some(write.operation) == victim.missed)?;
            missed.entries.last().filter(|entry| !entry.is_in(host))
        }
        _ => None,
    };
    player.is_free_play().then_some(entry?.index.0)
}

pub(super) fn cell_label(entry: &Entry, host: &Host, player: &Player) -> String {
    match entry.command {
        // A phone has no room for the label *new session*.
        Command::OpenSession(_) if !player.names().are_given() => tr!("session"),
        _ => serial(entry, host, player).unwrap_or_else(|| label(entry, Some(host), player.names())),
    }
}

/// Labels an entry with its client and serial number, such as *Ana #1* or *add 1 #1*, if the lesson shows serial numbers. A repeated
/// command is labeled *duplicate* once the server has skipped it (§8).
fn serial(entry: &Entry, host: &Host, player: &Player) -> Option<String> {
    let Command::Client(command) = &entry.command else { return None };
    if !player.shows(Symbol::Serials) {
        return None;
    }

    let is_repeat =
        host.log().iter().any(|other| other.index < entry.index && other.command == entry.command);
    let is_applied = host.server().is_some_and(|server| entry.index <= server.state().last_applied());
    let setup = player.world().setup();
    let is_skipped =
        is_repeat && is_applied && setup.config.sessions && !setup.flaws().has(raft::Flaw::NoSessions);
    Some(match player.names().client(command.client) {
        _ if is_skipped => tr!("duplicate"),
        Some(name) => format!("{name} #{}", command.serial),
        None => format!("{} #{}", label(entry, Some(host), player.names()), command.serial),
    })
}

/// In a lesson, the label of a snapshot that contains exactly one key, such as *snapshot (x=5)*.
pub(super) fn snapshot(host: &Host, player: &Player) -> Option<String> {
    player.current_lesson()?;
    let state = sim::KeyValue::from_bytes(&host.snapshot()?.data)?;
    let mut pairs = state.iter();
    let (key, value) = pairs.next()?;
    pairs.next().is_none().then(|| tr!("snapshot ({})", format!("{key}={value}")))
}

/// The text next to a log: the value that the step is about, or otherwise the whole state machine. Shows `?` while the state machine would
/// give away the answer to a question.
pub(super) fn shown_machine(host: &Host, argument: &Argument, player: &Player) -> String {
    match argument.value_of(host.id()) {
        Some(value) => value.short.clone(),
        None if hides_commits(player) => "?".to_owned(),
        None => machine(host, player.names()),
    }
}

/// The contents of a state machine as text. Omits the filler keys `i1`, `i2` and so on, which come from logs that a scenario sets up
/// directly.
pub(super) fn machine(host: &Host, names: Names<'_>) -> String {
    // If the scenario has a name for the key's current value (as in `name seat 1 …`), show only that name. The column is too narrow to also
    // show the key, or any other keys.
    if let Some(name) = names.key().and_then(|key| names.value(key, host.key_value().get(key)?)) {
        return name;
    }
    let is_filler = |pair: &str| {
        pair.strip_prefix('i').is_some_and(|rest| rest.starts_with(|digit: char| digit.is_ascii_digit()))
    };
    text::machine(host).split(' ').filter(|pair| !is_filler(pair)).collect::<Vec<_>>().join(" ")
}

pub(super) fn progress(world: &World, server: ServerId) -> Option<FollowerProgress> {
    let leader = world.leader()?;
    let (_, progress) =
        world.host(leader)?.leading()?.1.followers().find(|(follower, _)| *follower == server)?;
    Some(FollowerProgress {
        next: NextIndex::plain(leader, progress.next_index),
        matched: progress.match_index.0,
    })
}
