//! The table of logs, with a column for each index. Only the visible columns and a few more are rendered,
//! so a long log costs no more than a short one.

use player::names::{Names, operation_in, was_refused};
use player::{Commits, LogCell};
use raft::{Command, Entry, LogIndex};
use scenario::Symbol;
use sim::Status;

use super::copies::{Copies, copies};
use super::{LogView, State};
use crate::features::prelude::*;
use crate::features::shared::classes::Extent;

/// The logs of all servers, aligned by index.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Table {
    pub(crate) columns: Columns,
    /// The visible part.
    pub(crate) view: LogView,
    /// Whether it has only the columns in use, which get as narrow as they must to be visible together.
    pub(crate) is_whole: bool,
    /// The selected cell.
    pub(crate) chosen: Option<LogCell>,
    /// The index that is scrolled into view, instead of the end.
    pub(crate) sought: Option<LogIndex>,
    /// The entry in focus.
    pub(crate) copies: Option<Copies>,
    /// Whether the entries show if they are committed.
    pub(crate) has_commits: bool,
    pub(crate) is_paused: bool,
    /// One row for each server.
    pub(crate) rows: Vec<Rc<Row>>,
}

/// The columns of the table.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Columns {
    /// The first index with a column of its own. Everything before it is in the snapshots of all servers.
    pub(crate) start: u64,
    /// The first index that is rendered.
    pub(crate) first: u64,
    /// The last index that is rendered.
    pub(crate) until: u64,
    /// The last index with a column, even if no log reaches it.
    pub(crate) last: u64,
}

/// The log and the state machine of a server.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Row {
    /// The server.
    pub(crate) server: ServerId,
    /// Its status.
    pub(crate) status: Status,
    /// The last index in its snapshot, which replaces all entries up to there.
    pub(crate) base: u64,
    /// The term of that index.
    pub(crate) base_term: u64,
    /// The entries after the snapshot, from [`Columns::first`] to [`Columns::until`].
    pub(crate) cells: Vec<Cell>,
    /// The state machine; `None` while the server is crashed.
    pub(crate) machine: Option<String>,
    /// What the leader knows about this log, unless this is the leader.
    pub(crate) progress: Option<FollowerProgress>,
    /// Whether the current step names its server, and which of its entries.
    pub(crate) is_named: bool,
    pub(crate) named: Vec<u64>,
    /// The indexes in focus, in any log. Each has a frame.
    pub(crate) framed: Vec<u64>,
    /// Whether the step is about other servers.
    pub(crate) is_quiet: bool,
    /// Whether the step is about the framed entries only.
    pub(crate) dims_entries: bool,
    /// Whether beginners see it, who don't know terms yet.
    pub(crate) is_plain: bool,
    /// Whether its server is selected.
    pub(crate) is_selected: bool,
    /// The selected cell, if it is in this row.
    pub(crate) chosen: Option<LogCell>,
}

/// What the leader knows about a follower's log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct FollowerProgress {
    /// The next index to send.
    pub(crate) next: u64,
    /// The last index that is known to match.
    pub(crate) matched: u64,
}

/// An entry.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Cell {
    /// Its term.
    pub(crate) term: u64,
    /// Its label.
    pub(crate) label: String,
    /// Its whole command.
    pub(crate) command: String,
    /// Whether the server knows that it is committed; `None` while a question asks about it, or before the lesson has
    /// explained it.
    pub(crate) committed: Option<bool>,
    /// Whether it is on the server's own disk.
    pub(crate) on_disk: bool,
    /// Whether the latest step has changed it.
    pub(crate) changed: bool,
}

/// The extra columns on either side, for smooth scrolling.
const OVERSCAN: u64 = 6;

/// The maximum number of columns that a phone can show together.
const MAX_WHOLE_COLUMNS: u64 = 14;

/// The maximum number of columns that have room for words. In free play, longer logs scroll.
pub(super) const MAX_WIDE_COLUMNS: u64 = 4;

/// So that empty logs look like logs.
const MIN_COLUMNS: u64 = 3;

impl Table {
    /// The current logs.
    pub(crate) fn new(cx: &FeatureContext<State>, extent: Extent) -> Table {
        let (world, view) = (cx.player.world(), *cx.state);
        let bases: Vec<LogIndex> = world.hosts().iter().map(|host| world.snapshot_index(host)).collect();
        let start = bases.iter().min().map_or(0, |base| base.0) + 1;
        let end = world.hosts().iter().map(|host| host.log().last_index().0).max().unwrap_or(0);
        let is_told = cx.player.has_scenario() || cx.player.has_guests();
        let is_whole = end < start + if is_told { MAX_WHOLE_COLUMNS } else { MAX_WIDE_COLUMNS };
        let view = if is_whole {
            LogView { from: None, capacity: end.max(start + MIN_COLUMNS - 1) + 1 - start }
        } else {
            view
        };
        let last = end.max(start + if is_whole { view.capacity } else { room(view, start) } - 1);
        let from = view.from.unwrap_or((last + 1).saturating_sub(view.capacity)).clamp(start, last);
        let overscan = if extent == Extent::Whole { OVERSCAN } else { 0 };
        let first = from.saturating_sub(overscan).max(start);
        let until = (from + view.capacity + overscan).min(last);
        // Beginners see on each server what it has, and whether that is safe.
        let is_plain = cx.screen.detail(cx.player) == Detail::Values;
        let hides_commits = cx.player.hides_commits() || is_plain;
        let (named, copies) = (cx.player.named(), copies(cx.player, cx.screen).filter(|_| !is_plain));
        let has_commits = !hides_commits && cx.screen.draws(Symbol::Commits, cx.player);
        let (has_indexes, dims) = (cx.screen.draws(Symbol::Indexes, cx.player), cx.player.dims_the_rest());
        let has_tools = cx.screen.detail(cx.player) == Detail::Tools;
        let framed = named.entries.iter().map(|(_, index)| *index);
        let framed: Vec<u64> = framed.chain(copies.as_ref().map(|copies| copies.index.0)).collect();
        let row = |(host, &base): (&Host, &LogIndex)| Row {
            server: host.id(),
            status: host.status(),
            base: base.0,
            base_term: host.log().term_at(base).map_or(0, |term| term.0),
            cells: cells(cx.player, host, [has_commits, has_tools], first.max(base.0 + 1)..=until),
            machine: host.server().filter(|_| !hides_commits).map(|_| machine(host, cx.player.names())),
            is_plain,
            progress: progress(world, host.id()).filter(|_| has_indexes),
            is_named: named.servers.contains(host.id()),
            named: named
                .entries
                .iter()
                .filter(|(holders, _)| holders.contains(host.id()))
                .map(|(_, index)| *index)
                .collect(),
            framed: framed.clone(),
            is_quiet: dims
                && !named.servers.is_empty()
                && !named.servers.contains(host.id())
                && named.entries.is_empty(),
            dims_entries: dims && !named.entries.is_empty(),
            is_selected: cx.player.selected_server() == Some(host.id()),
            chosen: cx.player.cell.filter(|cell| cell.server == host.id()),
        };
        let rows = world.hosts().iter().zip(&bases).map(row).map(Rc::new).collect();
        Table {
            columns: Columns { start, first, until, last },
            view,
            is_whole,
            chosen: cx.player.cell,
            sought: framed.first().filter(|_| cx.player.has_guests()).map(|index| LogIndex(*index)),
            copies,
            has_commits,
            is_paused: !cx.player.is_moving(),
            rows,
        }
    }

    /// Whether there are more columns than fit.
    pub(crate) fn scrolls(&self) -> bool {
        self.columns.start + room(self.view, self.columns.start) <= self.columns.last
    }

    /// The cell that a key moves to, if any. The state machine is to the right of the last index.
    pub(crate) fn cell_after_key(&self, key: &str) -> Option<LogCell> {
        let Columns { start, last, .. } = self.columns;
        let index = |index: u64| Some(LogIndex(index.clamp(start, last)));
        let Some(at) = self.chosen else {
            let row = self.rows.iter().find(|row| row.status == Status::Leader).or(self.rows.first())?;
            let filled = row.base + row.cells.len() as u64;
            let is_arrow = key.starts_with("Arrow");
            return is_arrow.then(|| LogCell { server: row.server, index: index(filled) });
        };
        let column = at.index.map_or(last + 1, |index| index.0);
        let row_index = self.rows.iter().position(|row| row.server == at.server)?;
        let beside = |row_index: usize| Some(LogCell { server: self.rows.get(row_index)?.server, ..at });
        let column = match key {
            "ArrowUp" => return beside(row_index.wrapping_sub(1)),
            "ArrowDown" => return beside(row_index + 1),
            "ArrowRight" if last <= column => None,
            "ArrowRight" => index(column + 1),
            "ArrowLeft" => index(column.saturating_sub(1)),
            "PageDown" => index(column + self.view.capacity),
            "PageUp" => index(column.saturating_sub(self.view.capacity)),
            "Home" => index(0),
            "End" => index(u64::MAX),
            _ => return None,
        };
        Some(LogCell { index: column, ..at })
    }
}

impl Row {
    /// The entry at an index, if it is rendered.
    pub(crate) fn cell(&self, first: u64, index: u64) -> Option<&Cell> {
        self.cells.get(index.checked_sub(first.max(self.base + 1))? as usize)
    }
}

/// The number of entries that fit without scrolling. The column for what is in all snapshots takes the room of two.
fn room(view: LogView, start: u64) -> u64 {
    view.capacity.saturating_sub(if 1 < start { 2 } else { 0 }).max(1)
}

/// Only the tools show what the latest step has changed.
fn cells(
    player: &Player,
    host: &Host,
    [has_commits, has_tools]: [bool; 2],
    drawn: std::ops::RangeInclusive<u64>,
) -> Vec<Cell> {
    let state = host.server().map(raft::Server::state);
    let is_committed = Commits::of(&player.run).in_log_of(host);
    // In most lessons a write is over before it matters.
    let shows_disk = has_tools
        || player.current_lesson().is_none_or(|lesson| lesson.flaw().is_some())
        || host.disk_latency().is_some();
    let on_disk =
        |entry: &Entry| !shows_disk || state.is_none_or(|state| entry.index <= state.log().durable_index());
    let cell = |entry: &Entry| Cell {
        term: entry.term.0,
        label: label(entry, host, player.names()),
        command: player.names().entry(&entry.command).unwrap_or_else(|| text::entry_label(&entry.command)),
        committed: has_commits.then(|| is_committed(entry)),
        on_disk: on_disk(entry),
        changed: has_tools && player.changed().entry(host, entry.index),
    };
    drawn.map_while(|index| host.log().entry(LogIndex(index))).map(cell).collect()
}

/// The label of a cell. There is no room for all members of a configuration.
fn label(entry: &Entry, host: &Host, names: Names<'_>) -> String {
    let command = &entry.command;
    match command {
        _ if let Some(value) = operation_in(command).and_then(|operation| names.written(operation)) => {
            format!("{}{value}", if was_refused(host, entry.index) { "✕ " } else { "→" })
        }
        Command::Configure(membership) if membership.is_joint() => tr!("⚙ joint"),
        Command::Configure(_) => tr!("⚙ new"),
        // The command of a given entry means nothing.
        command if *command == Command::Unknown || World::is_filler(command) => String::new(),
        command => text::entry_label(command),
    }
}

/// The values of a state machine, without those that only the entries of a given log have set: `i1`, `i2` and so on.
fn machine(host: &Host, names: Names<'_>) -> String {
    let mut values = host.key_value().iter();
    // The column is too narrow for a key and a name.
    if let (Some((key, value)), None) = (values.next(), values.next())
        && let Some(name) = names.value(key, value)
    {
        return name;
    }
    let is_filler = |pair: &str| {
        pair.strip_prefix('i').is_some_and(|rest| rest.starts_with(|digit: char| digit.is_ascii_digit()))
    };
    text::machine(host).split(' ').filter(|pair| !is_filler(pair)).collect::<Vec<_>>().join(" ")
}

fn progress(world: &World, server: ServerId) -> Option<FollowerProgress> {
    let (_, leader) = world.host(world.leader()?)?.leading()?;
    let (_, progress) = leader.followers().find(|(follower, _)| *follower == server)?;
    Some(FollowerProgress { next: progress.next_index.0, matched: progress.match_index.0 })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::{Page, lesson, logs, time};

    fn page(query: &str, frames: u32) -> Page {
        let (options, notices) = Options::parse(query);
        let mut page = Page::new(&options, 4, notices);
        for _ in 0..frames {
            page.update(time::Command::Pass(16_667), &mut Vec::new());
        }
        page
    }

    fn look(page: &mut Page, action: impl Into<crate::features::Command>) -> Table {
        page.update(action, &mut Vec::new());
        Table::new(&page.view_context().for_feature(), Extent::Whole)
    }

    fn row(table: &Table, server: ServerId) -> &Row {
        table.rows.iter().find(|row| row.server == server).unwrap()
    }

    #[test]
    fn an_empty_table_has_space_for_new_entries() {
        let table = Table::new(&page("servers=3", 0).view_context().for_feature(), Extent::Whole);
        assert_eq!((table.columns.start, table.columns.last, table.rows.len()), (1, MIN_COLUMNS, 3));
        assert!(table.rows.iter().all(|row| row.cells.is_empty() && row.progress.is_none()));
    }

    #[test]
    fn only_the_visible_part_of_a_long_log_is_rendered() {
        let mut page = page("servers=3&load=100&speed=1", 1_200);
        let table = Table::new(&page.view_context().for_feature(), Extent::Whole);
        assert!(120 < table.columns.last, "{} entries", table.columns.last);
        assert_eq!(
            (table.columns.until, table.columns.until - table.columns.first),
            (table.columns.last, 7 + OVERSCAN)
        );
        let cells = |table: &Table| table.rows.iter().map(|row| row.cells.len()).max();
        assert_eq!(cells(&table), Some(8 + OVERSCAN as usize), "the end is followed");
        let cut = Table::new(&page.view_context().for_feature(), Extent::Visible);
        assert_eq!(
            (cut.columns.last, cut.columns.until - cut.columns.first),
            (table.columns.last, 7),
            "and that alone while the tape is dragged"
        );
        let table = look(&mut page, logs::Command::Scroll(LogView { from: Some(60), capacity: 10 }));
        assert_eq!((table.columns.first, table.columns.until), (60 - OVERSCAN, 70 + OVERSCAN));
        assert_eq!(cells(&table), Some(11 + 2 * OVERSCAN as usize));
        let row = &table.rows[0];
        let entry = page.player.world().hosts()[0].log().entry(LogIndex(60)).unwrap();
        assert_eq!(row.cell(table.columns.first, 60).unwrap().command, text::entry_label(&entry.command));
        let table = look(&mut page, logs::Command::Scroll(LogView { from: Some(u64::MAX), capacity: 10 }));
        assert_eq!(table.columns.until, table.columns.last, "past the end is the end");
    }

    #[test]
    fn entries_that_all_servers_have_compacted_have_no_columns() {
        let mut page = page("servers=3&load=100&speed=1", 600);
        let leader = page.player.world().leader().unwrap();
        let before = Table::new(&page.view_context().for_feature(), Extent::Whole);
        page.act(sim::Action::Server(leader, sim::ServerAction::Compact));
        let table = Table::new(&page.view_context().for_feature(), Extent::Whole);
        assert_eq!(
            (table.columns.start, table.columns.last),
            (before.columns.start, before.columns.last),
            "the others still have entries"
        );
        let new = row(&table, leader);
        assert!(table.columns.first <= new.base && 0 < new.base_term);
        assert!(new.cells.len() < row(&before, leader).cells.len());
        for server in page.player.world().hosts().iter().map(Host::id).collect::<Vec<_>>() {
            let compact = sim::Action::Server(server, sim::ServerAction::Compact);
            page.act(compact);
        }
        let min_base = page.player.world().hosts().iter().map(|host| host.log().base_index().0).min();
        assert_eq!(
            Some(Table::new(&page.view_context().for_feature(), Extent::Whole).columns.start),
            min_base.map(|base| base + 1)
        );
    }

    #[test]
    fn the_progress_of_followers_and_committed_entries_of_crashed_servers_are_shown() {
        let mut page = page("servers=3&load=250&speed=1&panels=all", 200);
        let leader = page.player.world().leader().unwrap();
        let table = look(&mut page, crate::features::look::Command::Select(leader));
        for row in &table.rows {
            assert_eq!(row.progress.is_none(), row.server == leader);
        }
        page.act(sim::Action::Server(leader, sim::ServerAction::Crash));
        let table = Table::new(&page.view_context().for_feature(), Extent::Whole);
        let row = row(&table, leader);
        assert_eq!((row.status, &row.machine), (Status::Crashed, &None));
        assert!(row.cells.iter().any(|cell| cell.committed == Some(true)));
        assert!(row.cells.iter().all(|cell| cell.on_disk), "a crashed server has nothing but its disk");
        assert!(table.rows.iter().all(|row| row.progress.is_none()));
    }

    #[test]
    fn an_entry_is_in_memory_before_it_is_on_disk() {
        let mut page = page("servers=3&load=250&speed=1&paused", 0);
        let mut seen = (false, false);
        for _ in 0..400 {
            page.update(time::Command::NextEvent, &mut Vec::new());
            let table = Table::new(&page.view_context().for_feature(), Extent::Whole);
            for cell in table.rows.iter().flat_map(|row| &row.cells) {
                seen = (seen.0 | cell.on_disk, seen.1 | !cell.on_disk);
            }
        }
        assert_eq!(seen, (true, true));
    }

    #[test]
    fn keys_move_between_cells_and_stop_at_the_edges() {
        let mut page = page("servers=3&load=250&speed=1", 200);
        let [s1, s2] = [1, 2].map(ServerId::new);
        let at = |server, index: u64| Some(LogCell { server, index: Some(LogIndex(index)) });
        let state = |server| Some(LogCell { server, index: None });
        let last = Table::new(&page.view_context().for_feature(), Extent::Whole).columns.last;
        for (from, key, to) in [
            (at(s1, 1), "ArrowRight", at(s1, 2)),
            (at(s1, 2), "ArrowDown", at(s2, 2)),
            (at(s2, 2), "ArrowUp", at(s1, 2)),
            (at(s1, 2), "ArrowUp", None),
            (at(s1, 1), "ArrowLeft", at(s1, 1)),
            (at(s1, 3), "Home", at(s1, 1)),
            (at(s1, 3), "End", at(s1, last)),
            (at(s1, last), "ArrowRight", state(s1)),
            (state(s1), "ArrowDown", state(s2)),
            (state(s1), "ArrowLeft", at(s1, last)),
            (at(s1, 3), "PageUp", at(s1, 1)),
            (at(s1, 3), "a", None),
        ] {
            let table = look(&mut page, from.map_or(logs::Command::CloseEntry, logs::Command::Choose));
            assert_eq!(table.cell_after_key(key), to, "{key} from {from:?}");
        }
        let table = look(&mut page, logs::Command::CloseEntry);
        let leader = page.player.world().leader().unwrap();
        assert_eq!(
            table.cell_after_key("ArrowLeft").map(|cell| cell.server),
            Some(leader),
            "it begins at the leader"
        );
        assert_eq!(table.cell_after_key("Home"), None);
    }

    #[test]
    fn a_question_about_commits_hides_them_until_it_is_answered() {
        let committed = |decision: &str| {
            let text = format!("elect S1\nrequest set x 1\nuntil all commit 1\nask Q\n{decision}\n");
            let options = Options { text: Some(text), ..Options::default() };
            let mut page = Page::new(&options, 1, Vec::new());
            while !page.player.waits_for_answer() {
                page.update(lesson::Command::Next, &mut Vec::new());
            }
            let shown = |page: &Page| {
                Table::new(&page.view_context().for_feature(), Extent::Whole).rows[0].cells[0].committed
            };
            let before = shown(&page);
            page.update(lesson::Command::ShowMe, &mut Vec::new());
            [before, shown(&page)]
        };
        for decision in [
            "decide S1 commit",
            "decide S1 commit 1",
            "decide how many servers commit 1",
            "choice S1 applied 1: A\nchoice S1 applied 0: B\ndecide",
        ] {
            assert_eq!(committed(decision), [None, Some(true)], "{decision}");
        }
        assert_eq!(committed("decide S1 log"), [Some(true); 2]);
    }
}
