//! The content of the table of logs: a row for each server, with a cell in each of the `columns`.

use experiment::{Fate, Harm};
use player::argument::Argument;
use player::names::{Names, key_name, label};
use player::sight::Sight;
use player::{Commits, LogCell, Pointer};
use raft::{Command, Entry, LogIndex, Term};
use scenario::Symbol;
use scenario::focus::Variable;
use sim::Status;

use super::columns::{Column, MarkedLog, WIDE, Wanted, columns};
use super::counts::{self, Counts};
use super::deleted::Deletion;
use super::marks::GHOST_LINES;
use super::matches::Matches;
use super::reasons::Reason;
use super::sight::KnownLog;
use super::steps::{self, matches, pointers, reason};
use super::{LogView, State, subject};
use crate::features::prelude::*;

/// The logs of all servers, aligned by index.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Table {
    pub(crate) columns: Rc<[Column]>,
    pub(crate) view: LogView,
    /// If the scenario or the step is about a single key, the name of that key. The state machines then show only its value.
    pub(crate) key: Option<String>,
    /// The selected cell.
    pub(crate) chosen: Option<LogCell>,
    pub(crate) counts: Counts,
    /// The table of facts that a `show` statement requests. It is shown instead of `counts`.
    pub(crate) reason: Option<Reason>,
    pub(crate) matches: Option<Matches>,
    /// Whether to show the legend for committed entries, which only helps once the reader knows what a commit is.
    pub(crate) explains_commits: bool,
    /// In a lesson, the space that is reserved so that the layout is the same in all steps.
    pub(crate) reserved: Option<Reserved>,
    pub(crate) is_paused: bool,
    /// Whether a wide column has room for a header such as *entry 3*, instead of only the number.
    pub(crate) has_long_headers: bool,
    /// One row for each server.
    pub(crate) rows: Vec<Rc<Row>>,
    /// Labels for the Raft variables that the current step mentions, such as commitIndex.
    pub(crate) pointers: Vec<Pointer>,
    /// The annotations of the current step, such as an extra row of deleted entries, or a comparison of two cells.
    pub(crate) argument: Argument,
}

/// The space that the table reserves throughout a lesson, so that its layout doesn't change between steps.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Reserved {
    pub(crate) rows: u32,
    /// The servers that need a line below their log for pointers (labels such as commitIndex) in at least one step.
    pub(crate) pointed: ServerSet,
    pub(crate) state_letters: usize,
    /// Whether any step of the lesson shows the value of one key in each server's state machine.
    pub(crate) has_values: bool,
    /// Whether the column of state machines is hidden. In the layout with one row per server, the column still appears if a step shows the
    /// value of a key (`has_values`).
    pub(crate) hides_state: bool,
    pub(crate) has_ghost: bool,
}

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
    /// What the leader knows about this log, unless this is the leader.
    pub(crate) progress: Option<FollowerProgress>,
    /// What the selected server knows about this log, if the logs are shown from that server's point of view.
    pub(crate) known: Option<KnownLog>,
    /// Whether the current step highlights this server's value.
    pub(crate) is_named: bool,
    /// The indexes in this log that the current step mentions.
    pub(crate) named: Vec<u64>,
    /// The indexes that are highlighted in any server's log. Their columns are outlined.
    pub(crate) framed: Vec<u64>,
    /// The last index whose column is visible. A lesson reserves space for more columns, but empty cells would reveal that more entries are
    /// coming.
    pub(crate) shown: u64,
    /// Whether the row is drawn for beginners, who haven't learned about terms yet.
    pub(crate) is_plain: bool,
    /// Whether a cell that is too narrow for *term 1* shows the short form *t1*. If false, such a cell omits the term. It is false in a
    /// lesson whose entries are all from term 1.
    pub(crate) needs_terms: bool,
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
    /// The next index to send.
    pub(crate) next: u64,
    /// The last index that is known to match.
    pub(crate) matched: u64,
}

/// A cell of the log table. It stands for one entry, or for all entries of a collapsed column (a fold).
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Cell {
    /// The terms of the cell's entries, oldest first. Only a collapsed column can have more than one term.
    pub(crate) terms: Vec<Term>,
    /// A short label for the command of the cell's last entry. `command` has the full text.
    pub(crate) label: String,
    pub(crate) command: String,
    /// Whether the server knows that the entry is committed; `None` while that would give away the answer to a question.
    pub(crate) committed: Option<bool>,
    /// Whether the entry has been written to this server's disk.
    pub(crate) on_disk: bool,
    /// Whether the latest step changed the entry.
    pub(crate) changed: bool,
}

/// In a lesson, a log of up to this many entries gets one column per entry, because that many columns still fit on a phone. In longer logs,
/// several entries are collapsed into one column.
pub(super) const MAX_UNFOLDED: u64 = 14;

/// Limits for the use of tight columns on a phone. A tight column is just wide enough to show a command (`Column::is_tight`). The whole
/// table may be at most as wide as `MAX_TIGHT` narrow columns, and each label may have at most `MAX_TIGHT_LETTERS` characters.
pub(super) const MAX_TIGHT: u64 = 12;
pub(super) const MAX_TIGHT_LETTERS: usize = 5;

/// The number of narrow columns that fit next to the cluster on a phone while the drawer with the tools is open.
pub(super) const HALF_A_PHONE: u64 = 6;

/// The width of the table on a laptop, as a number of narrow columns. From this width on, free play shows the commands of up to
/// `UNFOLDED_ON_A_LAPTOP` entries.
const A_LAPTOP: u64 = 18;
const UNFOLDED_ON_A_LAPTOP: u64 = 10;
/// The table has at least this many columns, so that empty logs still look like logs.
pub(super) const MIN_COLUMNS: u64 = 3;

/// A collapsed column stands for several entries. When one of those entries is selected, this many of them get their own columns.
const OPENED: u64 = 3;

impl Table {
    /// The current logs.
    pub(crate) fn new(cx: &FeatureContext<State>) -> Table {
        let (player, world, detail) = (cx.player, cx.player.world(), cx.screen.detail(cx.player));
        let (is_plain, has_tools) = (detail == Detail::Values, detail == Detail::Tools);
        let sight = cx.player.inspection.sight.as_deref();
        let named = if sight.is_some() { player::Named::default() } else { player.named() };
        let plan = cx.screen.plan_of_frame(player);
        // In a lesson, the area below the logs shows the annotations of the current step. They replace the counts and the deleted entries
        // that are otherwise shown there. This doesn't apply while the drawer with the tools is open.
        let has_marks = plan.is_some() && sight.is_none();
        let mut argument = if has_marks { player.argument() } else { Argument::default() };
        // Deleted entries are shown in extra rows below the logs. The reader's own actions can delete entries even if the lesson has
        // reserved no space for such rows, so drop the rows that don't fit.
        argument.ghosts.truncate(plan.map_or(0, |plan| plan.logs.mark_lines / GHOST_LINES));
        let code = counts::code().filter(|_| !has_marks);
        let counts = code.map(|code| (code.of)(&cx.view)).unwrap_or_default();
        let pointers = pointers(&cx.view);
        let pointed = || pointers.iter().filter_map(|pointer| pointer.index);
        let cells = subject::cells(&named, &argument, player);
        let framed = cells.iter().map(|(_, index)| *index);
        let framed: Vec<u64> =
            counts.copies.as_ref().map(|copies| copies.index.0).into_iter().chain(framed).collect();
        let in_focus: Vec<u64> = match sight {
            Some(sight) => sight.cells.iter().map(|cell| cell.index.0).collect(),
            None => framed.iter().copied().chain(pointed()).collect(),
        };
        // Lessons show matchIndex and nextIndex as labeled markers below the log, instead of as small ticks in the cells.
        let has_indexes = cx.screen.draws(Symbol::Indexes, player)
            && (has_tools || player.current_lesson().is_none() || player.practice().is_some());
        let progress = |host: &Host| match sight {
            Some(sight) => sight
                .knowledge
                .follower(host.id())
                .map(|log| FollowerProgress { next: log.next_index.0, matched: log.match_index.0 }),
            None => progress(world, host.id()).filter(|_| has_indexes),
        };
        let marked = |host| marked(host, progress(host), player, has_tools);
        let logs: Vec<MarkedLog<'_>> = world.hosts().iter().map(marked).collect();
        // In a lesson, the entry that the leader would send next has a column, too.
        let reach = world
            .hosts()
            .iter()
            .filter_map(progress)
            .map(|progress| progress.next)
            .max()
            .filter(|_| !has_tools || sight.is_some())
            .max(pointed().max())
            .max(subject::reach(&argument));
        let wanted = wanted(&logs, &in_focus, reach, cx);
        let used = logs.iter().map(|log| log.host.log().last_index().0).fold(reach.unwrap_or(0), u64::max);
        let planned = plan.filter(|_| sight.is_none()).and_then(|plan| steps::columns(&plan.logs, used));
        let columns: Rc<[Column]> = planned.unwrap_or_else(|| columns(&logs, &wanted)).into();
        let shown = if plan.is_some() { used.max(MIN_COLUMNS) } else { u64::MAX };
        let framed: Vec<u64> =
            framed.into_iter().filter(|index| columns.iter().any(|column| column.has(*index))).collect();

        let needs_terms = player.current_lesson().is_none()
            || world.hosts().iter().any(|host| host.log().last_term() > Term(1));
        let row = |&MarkedLog { host, base, .. }: &MarkedLog<'_>| {
            let cell =
                |column: &Column| Cell::new(host, *column, player, has_tools).filter(|_| base < column.to);
            let row = Row {
                cells: columns.iter().map(cell).collect(),
                // For beginners, the state machine is shown next to each server in the cluster instead.
                machine: host.server().filter(|_| !is_plain).map(|_| shown_machine(host, &argument, player)),
                snapshot: player.names().snapshot(host).or_else(|| snapshot(host, player)),
                harmed: host.disk().corrupt().map(|index| index.0).or_else(|| harmed(host, player)),
                is_plain,
                needs_terms,
                progress: progress(host),
                is_named: argument.values.as_ref().is_some_and(|values| values.named.contains(host.id())),
                named: subject::in_log(&cells, host.id()),
                shown,
                framed: framed.clone(),
                is_selected: player.selected_server() == Some(host.id()),
                chosen: player.inspection.cell.filter(|cell| cell.server == host.id()),
                ..Row::empty(host, base)
            };
            Rc::new(match sight {
                Some(sight) => row.seen_through(sight, &columns, player),
                None => row,
            })
        };

        let reason = reason(player).filter(|_| sight.is_none());
        let has_free_foot = reason.is_none() && sight.is_none() && argument.rows_below_logs() == 0;
        let key = argument.values.as_ref().map(|values| values.key.clone());
        Table {
            rows: logs.iter().map(row).collect(),
            has_long_headers: cx.state.room >= HALF_A_PHONE,
            matches: if has_free_foot { matches(player, &columns) } else { None },
            columns,
            pointers,
            view: *cx.state,
            key: key.or_else(|| player.names().key().map(key_name)),
            chosen: player.inspection.cell,
            counts,
            reason,
            explains_commits: !hides_commits(player) && !is_plain && cx.screen.draws(Symbol::Commits, player),
            reserved: plan.map(|plan| Reserved {
                rows: plan.stage.servers.len().max(logs.len() as u32),
                pointed: plan.logs.pointed,
                state_letters: plan.logs.state_letters,
                has_values: plan.logs.has_values,
                hides_state: plan.logs.has_values || player.lesson().is_some(),
                has_ghost: plan.logs.has_ghost,
            }),
            argument,
            is_paused: !player.is_moving(),
        }
    }

    /// What the selected server knows about the first row's log, if the logs are shown from that server's point of view.
    pub(super) fn known(&self) -> Option<&KnownLog> {
        self.rows.first()?.known.as_ref()
    }

    /// The last index with a column.
    pub(crate) fn last(&self) -> u64 {
        self.columns.last().map_or(0, |column| column.to)
    }

    /// The cell to select after a key press, if the key moves the selection. The state machine counts as the column after the last index.
    pub(crate) fn cell_after_key(&self, key: &str) -> Option<LogCell> {
        const PAGE: u64 = 10;
        let (start, last) = (self.rows.iter().map(|row| row.base).min()? + 1, self.last());
        let index = |index: u64| Some(LogIndex(index.clamp(start, last)));
        let Some(at) = self.chosen else {
            let row = self.rows.iter().find(|row| row.status == Status::Leader).or(self.rows.first())?;
            let filled =
                row.cells.iter().rposition(Option::is_some).map_or(0, |place| self.columns[place].to);
            return key.starts_with("Arrow").then(|| LogCell { server: row.server, index: index(filled) });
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
            "PageDown" => index(column + PAGE),
            "PageUp" => index(column.saturating_sub(PAGE)),
            "Home" => index(0),
            "End" => index(u64::MAX),
            _ => return None,
        };
        Some(LogCell { index: column, ..at })
    }
}

impl Row {
    /// Replaces the row's content with what the selected server last learned about the log in this row. A solid cell keeps its usual
    /// meaning: the server in this row (not the selected server) knows that the entry is committed.
    fn seen_through(mut self, sight: &Sight, columns: &[Column], player: &Player) -> Row {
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
                        .filter(|own| own.terms == [term])
                        .unwrap_or_else(|| Cell::of_term(term))
                };
                let learned = if column.to <= known.clear_to {
                    Cell::new(viewer, *column, player, false)
                } else {
                    known.quoted_in(*column).map(quoted)
                };
                if let Some(learned) = learned {
                    let is_same = cell.as_ref().is_none_or(|real| real.terms == learned.terms);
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
            progress: None,
            known: None,
            is_named: false,
            named: Vec::new(),
            framed: Vec::new(),
            shown: u64::MAX,
            is_plain: false,
            needs_terms: true,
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
            terms: vec![term],
            label: String::new(),
            command: "?".to_owned(),
            committed: None,
            on_disk: true,
            changed: false,
        }
    }

    pub(super) fn new(host: &Host, column: Column, player: &Player, has_tools: bool) -> Option<Cell> {
        let entry = host.log().entry(LogIndex(column.to))?;
        Some(Cell {
            terms: column.terms(host),
            label: cell_label(entry, host, player),
            command: player
                .names()
                .entry(&entry.command)
                .unwrap_or_else(|| text::entry_label(&entry.command)),
            committed: known(host, player).map(|known| column.to <= known),
            on_disk: column.to <= on_disk(host, player, has_tools),
            // Changed entries are only highlighted while the tools are open.
            changed: has_tools && !column.is_fold() && player.changed().entry(host, entry.index),
        })
    }
}

pub(super) fn marked<'a>(
    host: &'a Host,
    progress: Option<FollowerProgress>,
    player: &Player,
    has_tools: bool,
) -> MarkedLog<'a> {
    let leaders_view =
        progress.into_iter().flat_map(|progress| [progress.matched, progress.next.saturating_sub(1)]);
    let marks = leaders_view.chain(known(host, player)).chain([on_disk(host, player, has_tools)]).collect();
    MarkedLog { host, base: player.world().snapshot_index(host).0, marks }
}

/// Whether to hide which entries are committed, because that would give away the answer to the open question.
pub(super) fn hides_commits(player: &Player) -> bool {
    player.hides_commits() && player.asks_about_now()
}

/// The last index that a server knows to be committed; `None` while that would give away the answer to a question.
fn known(host: &Host, player: &Player) -> Option<u64> {
    // A crashed server's entries are still drawn as committed, unless the step is about the commitIndex that the crash erased.
    if host.server().is_none() && player.named().has_variable(Variable::CommitIndex) {
        return Some(0);
    }
    (!hides_commits(player)).then(|| Commits::of(&player.run).known_at(host).0)
}

/// Decides which entries need their own columns, and which of those should be wide. An entry has the highest priority if it is selected, or
/// if the current step mentions it. The newest entries come next.
fn wanted(logs: &[MarkedLog<'_>], framed: &[u64], reach: Option<u64>, cx: &FeatureContext<State>) -> Wanted {
    let start = logs.iter().map(|log| log.base).min().unwrap_or(0) + 1;
    let ends = logs.iter().map(|log| log.host.log().last_index().0);
    // Normally at least `MIN_COLUMNS` columns follow the entries that all servers have compacted. A scenario that defines its own names
    // (such as Ana for a client) is an exception, so that no empty columns appear when the last server takes a snapshot.
    let least = if cx.player.names().are_given() { start.max(MIN_COLUMNS) } else { start + MIN_COLUMNS - 1 };
    let longest = ends.fold(start, u64::max);
    let filled = longest.max(least);
    let last = filled.max(reach.unwrap_or(0));
    // Empty columns are the last to be widened. While the table shows what the selected server knows, a column that exists only to show the
    // nextIndex marker is never widened.
    let empty = longest + 1..=if cx.player.inspection.sight.is_some() { filled } else { last };
    let chosen = cx.player.inspection.cell.and_then(|cell| cell.index).map(|index| index.0);
    let newest = |count: u64| (start..=longest).rev().take(count as usize);
    let is_told = cx.player.has_scenario() || cx.player.has_guests();
    if is_told && last < start + MAX_UNFOLDED {
        // Commands aren't worth a wide column if the scenario has set up the log directly, or if the visitor's own Raft implementation is
        // being checked.
        let letters = |index: u64| {
            let cells =
                logs.iter().filter_map(|log| Cell::new(log.host, Column::single(index), cx.player, false));
            cells.map(|cell| language::width(&cell.label)).max().unwrap_or(0)
        };
        let has_label = |index: &u64| last < start + 5 || letters(*index) > 0 && !cx.player.has_guests();
        let all = chosen.into_iter().chain(framed.iter().copied()).chain(newest(MAX_UNFOLDED)).chain(empty);
        let (single, narrow) = all.partition(has_label);
        // Use a fixed width, because a prerendered picture can't know the real width, and must not change when the app starts. State
        // machine values take up part of that width.
        let has_values = logs.iter().any(|log| !machine(log.host, cx.player.names()).is_empty());
        let usual = MAX_UNFOLDED - if has_values { 2 } else { 0 };
        let room = if cx.state.room < HALF_A_PHONE { HALF_A_PHONE } else { usual };
        // If there are only a few commands and all are short, make each column just wide enough for its command. Then no cell has to show
        // only its term number.
        let count = last + 1 - start;
        let is_tight = start == 1
            && room == usual
            && WIDE * count > room
            && (WIDE - 1) * count <= MAX_TIGHT
            && !cx.player.has_guests()
            && !logs.iter().any(|log| log.host.log().iter().any(has_long_words))
            && (start..=last).all(|index| letters(index) <= MAX_TIGHT_LETTERS);
        let focus = if is_tight { (start..=last).collect() } else { Vec::new() };
        return Wanted { last, focus, single, narrow, room, is_tight };
    }
    let room = cx.state.room;
    let opened =
        chosen.into_iter().flat_map(|index| (0..OPENED).filter_map(move |before| index.checked_sub(before)));
    let count = longest + 1 - start;
    let all_fit_tightly = room >= HALF_A_PHONE && (WIDE - 1) * count <= room;
    let wide = match room {
        ..HALF_A_PHONE => 1,
        ..A_LAPTOP if all_fit_tightly => count,
        HALF_A_PHONE..13 => 2,
        13..A_LAPTOP => 3,
        A_LAPTOP.. if last < start + UNFOLDED_ON_A_LAPTOP => UNFOLDED_ON_A_LAPTOP,
        // The column of collapsed entries takes the space of two entries.
        A_LAPTOP.. => UNFOLDED_ON_A_LAPTOP - 2,
    };
    let older = framed.first().copied().filter(|index| index + wide.max(3) <= last);
    let is_tight = (A_LAPTOP <= room || all_fit_tightly) && room < WIDE * count.min(UNFOLDED_ON_A_LAPTOP);
    let latest = newest(wide - u64::from(older.is_some()));
    let focus = chosen.into_iter().chain(framed.first().copied()).chain(latest).collect();
    let single = framed.iter().copied().chain(opened).chain(newest(3)).chain(empty).collect();
    Wanted { last, focus, single, narrow: Vec::new(), room, is_tight }
}

/// Whether this entry's label consists of words, such as *new session*, and so counts as long. The label's actual length isn't used,
/// because it depends on the language, and the columns must be the same in all languages.
pub(super) fn has_long_words(entry: &raft::Entry) -> bool {
    matches!(entry.command, raft::Command::Configure(_) | raft::Command::OpenSession(_))
}

fn harmed(host: &Host, player: &Player) -> Option<u64> {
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

/// The last index to draw as written to disk. In most lessons, a disk write finishes before it matters, so the whole log is drawn as on
/// disk.
fn on_disk(host: &Host, player: &Player, has_tools: bool) -> u64 {
    let is_shown = has_tools
        || host.disk_latency().is_some()
        || player.current_lesson().is_some_and(|lesson| lesson.flaw().is_some()) && !player.has_own_buttons();
    host.server().filter(|_| is_shown).map_or(u64::MAX, |server| server.state().log().durable_index().0)
}

fn cell_label(entry: &Entry, host: &Host, player: &Player) -> String {
    let is_long = |host: &Host| host.log().last_index().0 > MIN_COLUMNS;
    match entry.command {
        // With four or more columns, a phone has no room for the label *new session*.
        Command::OpenSession(_)
            if !player.names().are_given() && player.world().hosts().iter().any(is_long) =>
        {
            tr!("session")
        }
        _ => serial(entry, host, player).unwrap_or_else(|| label(entry, Some(host), player.names())),
    }
}

/// Labels an entry with its client and serial number, such as *Ana #1* or *add 1 (#1)*, if the lesson shows serial numbers. A repeated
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
        None => format!("{} (#{})", label(entry, Some(host), player.names()), command.serial),
    })
}

/// In a lesson, the label of a snapshot that contains exactly one key, such as *snapshot (x=5)*.
fn snapshot(host: &Host, player: &Player) -> Option<String> {
    player.current_lesson()?;
    let state = sim::KeyValue::from_bytes(&host.snapshot()?.data)?;
    let mut pairs = state.iter();
    let (key, value) = pairs.next()?;
    pairs.next().is_none().then(|| tr!("snapshot ({})", format!("{key}={value}")))
}

/// The text next to a log: the value that the step is about, or otherwise the whole state machine. Shows `?` while the state machine would
/// give away the answer to a question.
fn shown_machine(host: &Host, argument: &Argument, player: &Player) -> String {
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
    let (_, leader) = world.host(world.leader()?)?.leading()?;
    let (_, progress) = leader.followers().find(|(follower, _)| *follower == server)?;
    Some(FollowerProgress { next: progress.next_index.0, matched: progress.match_index.0 })
}

#[cfg(test)]
mod tests;
