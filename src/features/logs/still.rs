//! Draws the logs for a figure, which is a captioned sequence of static pictures. All steps of a figure use the same columns, so that
//! changes between steps are easy to spot.

use player::Pointer;
use player::argument::Argument;
use player::servers::{is_any_cut, sides};
use player::sight::Sight;
use raft::Term;
use scenario::Symbol;
use sim::Status;

use super::cells::{Header, describe, indexes, log_row};
use super::columns::{Column, MarkedLog, Outline, percent_of};
use super::copies::copies;
use super::deleted::{Deletion, merged};
use super::fit::{Contents, Form, Layout, fit};
use super::lengths::{Length, Room, command_width_of, width_of};
use super::marks::{self, Grid};
use super::roster::Roster;
use super::row::{self, Cell, FollowerProgress, Row};
use super::sight::KnownLog;
use super::{pointers, subject};
use crate::features::prelude::*;
use crate::ui::style;
use crate::words;

/// The room for a figure's cells, which fits a column of a paper and a phone.
const ROOM: Room = Room { width: 3_000, row: 275, target: 210 };

/// The logs at one moment.
pub(crate) struct StillLogs {
    logs: Vec<Log>,
    sides: Vec<ServerSet>,
    /// Whether the picture of the cluster has a line between the sides of a partition.
    is_torn: bool,
    /// Whether some network link is cut, although the cluster isn't partitioned.
    has_cut_link: bool,
    /// The log indexes that the current lesson step mentions.
    named: Vec<u64>,
    /// The highlighted cells, each as a set of servers and an index in their logs.
    cells: Vec<(ServerSet, u64)>,
    pointers: Vec<Pointer>,
    /// The annotations that a scenario's author wrote for this step. `None` for a recorded run, whose figure shows the lists of voters and
    /// the deleted entries instead.
    argument: Option<Argument>,
    roster: Option<Roster>,
    /// What one server knows, if the step shows the logs from that server's point of view.
    sight: Option<Rc<Sight>>,
    is_plain: bool,
}

struct Log {
    host: Host,
    base: u64,
    marks: Vec<u64>,
    /// One cell for each entry after the snapshot.
    cells: Vec<Cell>,
    progress: Option<FollowerProgress>,
    /// The entries that the interactive page marks as deleted at this moment. Only a figure with a single step uses this field. Other
    /// figures find the deleted entries by comparing consecutive steps.
    marked: Option<Deletion>,
}

/// The rendered log tables for steps of a figure.
pub(crate) struct StillTables {
    /// For each step, the table and its text description.
    pub(crate) steps: Vec<(Html, String)>,
    /// The CSS custom properties from which `figure-pictures.css` computes the width of the tables.
    pub(crate) sizes: String,
}

impl Log {
    fn of(host: &Host, sight: Option<&Sight>, player: &Player) -> Log {
        let world = player.world();
        // `progress` makes the cells show matchIndex and nextIndex as small tick marks. Omit those marks in lessons, which show both
        // variables with labels that point into the log.
        let has_indexes = player.shows(Symbol::Indexes) && player.current_lesson().is_none();
        let progress = row::progress(world, host.id()).filter(|_| has_indexes);
        let MarkedLog { base, mut marks, .. } = row::marked(host, progress, player, false);
        marks.extend(sight.and_then(|sight| Some(sight.knowledge.follower(host.id())?.match_index.0)));
        let cell = |index| Cell::new(host, Column::single(index), player, false);
        let cells = (base + 1..=host.log().last_index().0).map_while(cell).collect();
        Log { host: host.clone(), base, marks, cells, progress, marked: Deletion::marked(host, player) }
    }

    fn cell(&self, index: u64) -> Option<&Cell> {
        self.cells.get(index.checked_sub(self.base + 1)? as usize)
    }

    fn term(&self, index: u64) -> Option<Term> {
        self.cell(index).map(|cell| cell.term)
    }

    /// The entries that were in the log `before` and have since been deleted or overwritten.
    fn deleted(&self, before: &Log) -> Option<Deletion> {
        let last = before.host.log().last_index().0;
        let from =
            (self.base.max(before.base) + 1..=last).find(|index| self.term(*index) != before.term(*index))?;
        let entries =
            (from..=last).filter_map(|index| before.cell(index)).map(|cell| (cell.term, cell.label.clone()));
        Some(Deletion {
            servers: ServerSet::from_iter([self.host.id()]),
            indexes: from..=last,
            entries: entries.collect(),
        })
    }
}

impl StillLogs {
    pub(crate) fn of(player: &Player, is_torn: bool, sight: Option<Rc<Sight>>) -> StillLogs {
        let compared = sight.iter().flat_map(|sight| &sight.cells).map(|cell| cell.index.0);
        let named = player.named();
        let pointers = if sight.is_some() { Vec::new() } else { player.pointers() };
        let pointed = pointers.iter().filter_map(|pointer| pointer.index);
        let argument = (sight.is_none() && player.current_line().is_some()).then(|| player.argument());
        let cells =
            argument.as_ref().map(|argument| subject::cells(&named, argument, player)).unwrap_or_default();
        let entries = cells.iter().map(|(_, index)| *index).chain(argument.as_ref().and_then(subject::reach));
        StillLogs {
            is_torn,
            has_cut_link: is_any_cut(player.world()) && sides(player.world()).is_empty(),
            logs: player.world().hosts().iter().map(|host| Log::of(host, sight.as_deref(), player)).collect(),
            sides: sides(player.world()),
            named: entries.chain(compared).chain(pointed).collect(),
            cells,
            pointers,
            roster: if sight.is_some() || argument.is_some() {
                None
            } else {
                Roster::of(copies(player, &Screen::default()).as_ref(), player)
            },
            argument,
            is_plain: player.is_for_beginners(),
            sight,
        }
    }

    /// Describes the step's annotations in words.
    pub(crate) fn marks_in_words(&self) -> String {
        self.argument.as_ref().map(Argument::in_words).unwrap_or_default()
    }

    /// The term and the index at which each log ends.
    pub(crate) fn ends(&self) -> impl Iterator<Item = (Term, raft::LogIndex)> {
        self.logs.iter().map(|log| log.host.log().end())
    }

    /// The number of entries in each log that its snapshot doesn't cover.
    pub(crate) fn cells(&self) -> impl Iterator<Item = usize> {
        self.logs.iter().map(|log| log.cells.len())
    }

    /// Draws the logs of the `chosen` steps. `is_alone` means that the figure has no picture of the cluster, so the tables must show the sides of a
    /// partition themselves.
    pub(crate) fn draw(steps: &[&StillLogs], chosen: &[usize], is_alone: bool) -> StillTables {
        let layout = Rc::new(shared_layout(steps));
        let columns = &layout.columns;
        let tables: Vec<_> = (0..steps.len()).map(|step| rows(steps, step, columns, is_alone)).collect();
        let all = || tables.iter().flatten();
        let least_state =
            if steps.iter().any(|step| step.sight.is_some()) { super::sight::SIGHT_WIDTH } else { 0 };
        let state =
            all().filter_map(|row| Some(width_of(row.machine.as_ref()?))).fold(least_state, Length::max);
        let width = percent_of(columns) * layout.unit / 100;
        let sizes = format!(
            "{};--cells-width:{width};--tall:{};--state-width:{state};--sides:{};--ghosts:{}",
            layout.style(),
            u8::from(layout.command > 0 && layout.form != Form::Narrow),
            u8::from(all().any(|row| row.side.is_some())),
            u8::from(steps.iter().any(|step| step.argument.as_ref().and_then(subject::reach).is_some())),
        );
        let draw = |index: &usize| {
            let step = steps[*index];
            let rows = &tables[*index];
            let cuts = if is_alone { step.cuts() } else { Vec::new() };
            let lines = |row: &Rc<Row>| {
                [
                    Some(log_row(&(row.clone(), layout.clone()))),
                    pointers::line(&step.pointers, row.server, columns),
                ]
            };
            let grid = Grid {
                layout: &layout,
                servers: rows.iter().map(|row| row.server).collect(),
                pointed: step.pointers.iter().map(|pointer| pointer.server).collect(),
                has_terms: !step.is_plain,
            };
            let marks = step.argument.as_ref().and_then(|argument| marks::foot(argument, grid));
            let mark_rows = step.argument.as_ref().map_or(0, Argument::rows_below_logs);
            let table = html! {
                <div class={classes!("logs", step.sight.is_some().then_some("as-known"))}>
                    <table data-form={layout.form.name()}>
                        { indexes(&layout, rows.first(), Header::default()) }
                        <tbody>{ for rows.iter().flat_map(lines).flatten() }</tbody>
                        { marks }
                    </table>
                    for below in cuts {
                        <div class="still-cut" ~style={style(format!("--below:{below};--mark-rows:{mark_rows};--pointer-lines:{}", step.pointer_lines(below)))}>{ zigzag(width as usize / 70 + 4) }</div>
                    }
                </div>
            };
            let members = step.roster.as_ref().map(Roster::in_words);
            let words: Vec<String> = [in_words(rows, columns)]
                .into_iter()
                .chain(step.pointers.iter().map(pointers::in_words))
                .chain(members)
                .collect();
            let deleted = merged(rows.iter().filter_map(|row| row.deleted.clone()).collect());
            let deleted = deleted.iter().map(|deletion| deletion.draw(rows.iter().all(|row| !row.is_plain)));
            (
                html! { <>{ table }{ for deleted }{ step.roster.as_ref().map(Roster::draw) }</> },
                words.join(language::gap()),
            )
        };
        StillTables { steps: chosen.iter().map(draw).collect(), sizes }
    }

    /// Draws the legend for the symbols that appear in the `shown` steps.
    pub(crate) fn key(
        steps: &[&StillLogs],
        shown: std::ops::Range<usize>,
        is_alone: bool,
        has_logs: bool,
    ) -> Html {
        let Layout { columns, form, .. } = shared_layout(steps);
        let mut rows: Vec<_> = shown.clone().flat_map(|step| rows(steps, step, &columns, is_alone)).collect();
        // If a figure shows only the cluster and no logs, the legend omits the symbols that might not appear. The cluster may show a crash
        // as a word instead of a symbol, and may draw no leader's star if there is only one server.
        let is_signed = |status: &Status| {
            rows.iter().any(|row| row.status == *status)
                && (has_logs || *status == Status::Leader && shown.len() < rows.len())
        };
        let signed: Vec<Status> = [Status::Leader, Status::Crashed].into_iter().filter(is_signed).collect();
        if !has_logs {
            rows.clear();
        }
        let has = |is_such: &dyn Fn(&Cell) -> bool| {
            rows.iter().flat_map(|row| row.cells.iter().flatten()).any(is_such)
        };
        let entries =
            [false, true].into_iter().filter(|is_done| has(&|cell| cell.committed == Some(*is_done)));
        let has_bare_terms = form != Form::Wide && rows.iter().all(|row| !row.is_plain) && has(&|_| true);
        let letters = rows
            .iter()
            .filter_map(|row| row.side)
            .max()
            .map(|last| ('A'..=last).flat_map(|side| [side, ' ']));
        html! {
            <ul class="legend">
                for is_done in entries {
                    <li>{ words::entry_symbol(is_done) }</li>
                }
                if has_logs && steps[shown.clone()].windows(2).any(|pair| pair[1].has_forgotten(pair[0])) {
                    <li>{ translated("A restarted server must relearn what is committed.") }</li>
                }
                if has_bare_terms {
                    <li>{ translated("A number in a cell is the entry's term.") }</li>
                }
                if has(&|cell| !cell.on_disk) {
                    <li><i class="swatch unsynced" />{ translated("not on disk") }</li>
                }
                if rows.iter().any(|row| row.base > 0) { <li><i class="swatch snapshot" />{ translated("snapshot") }</li> }
                if rows.iter().any(|row| row.next.is_some()) {
                    <li><u class="next" />{ translated("next to send") }</li>
                    <li><i class="tick match" />{ translated("matching") }</li>
                }
                if steps[shown.clone()].iter().any(|step| step.sight.is_some()) {
                    <li><i class="swatch unknown" />{ translated("unknown to the deciding server") }</li>
                }
                for status in signed {
                    <li><b>{ text::sign(status) }</b>{ translated(status.name()) }</li>
                }
                if !is_alone && steps[shown.clone()].iter().any(|step| step.has_cut_link) {
                    <li><b class="cut-link">{ "×" }</b>{ translated("cut link") }</li>
                }
                if steps[shown].iter().any(|step| step.has_line(is_alone)) {
                    <li>{ zigzag(3) }{ translated("network split") }</li>
                }
                if let Some(letters) = letters {
                    <li><b>{ letters.collect::<String>() }</b>{ translated("sides of the split") }</li>
                }
            </ul>
        }
    }

    /// Whether a server knows of fewer committed entries than in the previous step. A restart causes this, because commitIndex is kept only
    /// in memory (Figure 2).
    fn has_forgotten(&self, before: &StillLogs) -> bool {
        let known = |log: &Log| {
            log.cells.iter().filter(|cell| cell.committed == Some(true)).count() as u64 + log.base
        };
        self.logs.iter().zip(&before.logs).any(|(now, before)| known(now) < known(before))
    }

    /// Whether a partition is drawn as a line. If not, each server's name gets a letter for its side of the partition.
    fn has_line(&self, is_alone: bool) -> bool {
        if is_alone { !self.cuts().is_empty() } else { self.is_torn }
    }

    /// Counts the logs that need an extra line for pointers (labels such as *nextIndex 4* that point at an entry). Only the bottom `rows`
    /// logs of the table are counted.
    fn pointer_lines(&self, rows: usize) -> usize {
        let has_line = |log: &&Log| self.pointers.iter().any(|pointer| pointer.server == log.host.id());
        self.logs.iter().rev().take(rows).filter(has_line).count()
    }

    fn side(&self, log: &Log) -> Option<usize> {
        self.sides.iter().position(|side| side.contains(log.host.id()))
    }

    /// Finds where to draw the lines that separate the sides of a partition. Each line is given as the number of table rows below it.
    /// Returns an empty list if the servers of some side aren't in adjacent rows.
    fn cuts(&self) -> Vec<usize> {
        let is_cut = |row: &usize| self.side(&self.logs[row - 1]) != self.side(&self.logs[*row]);
        let cuts: Vec<usize> = (1..self.logs.len()).filter(is_cut).map(|row| self.logs.len() - row).collect();
        if cuts.len() + 1 == self.sides.len() { cuts } else { Vec::new() }
    }
}

/// Lays out the table that all steps share.
fn shared_layout(steps: &[&StillLogs]) -> Layout {
    let logs = || steps.iter().flat_map(|step| &step.logs);
    let marked: Vec<_> =
        logs().map(|log| MarkedLog { host: &log.host, base: log.base, marks: log.marks.clone() }).collect();
    let mut pinned: Vec<u64> = steps.iter().flat_map(|step| step.named.clone()).collect();
    pinned.extend(logs().filter_map(|log| Some(log.progress?.next.index.0)));
    let mut contents = Contents::of(Outline::of(&marked, pinned), &marked, &|_, _| String::new());
    let labels = logs().flat_map(|log| &log.cells).map(|cell| command_width_of(&cell.label));
    contents = contents.with_command(labels.max().unwrap_or(0));
    contents.term = contents.term.filter(|_| steps.iter().any(|step| !step.is_plain));
    fit(&contents, ROOM).compact(&contents)
}

fn rows(steps: &[&StillLogs], step: usize, columns: &[Column], is_alone: bool) -> Vec<Rc<Row>> {
    let (now, before) = (steps[step], steps[step.saturating_sub(1)]);
    let has_letters = !now.has_line(is_alone);
    let sight = now.sight.as_deref();
    let viewer = sight.and_then(|sight| now.logs.iter().find(|log| log.host.id() == sight.knowledge.server));
    let deleted_in = |log: &Log| {
        if now.argument.is_some() {
            return None;
        }
        if steps.len() == 1 {
            return log.marked.clone();
        }
        let old = before.logs.iter().find(|old| old.host.id() == log.host.id())?;
        let is_known = viewer.is_none_or(|viewer| viewer.host.id() == log.host.id());
        if is_known { log.deleted(old) } else { None }
    };
    let row = |log: &Log| {
        let Log { host, base, .. } = log;
        let known = sight.map(|sight| KnownLog::of(host.id(), sight));
        let value = now.argument.as_ref().and_then(|argument| argument.value_of(host.id()));
        let cell = |column: &Column| {
            // A leader assumes that a follower's log equals its own up to matchIndex.
            let source = match (viewer, &known) {
                (Some(viewer), Some(known))
                    if column.to <= known.clear_to && viewer.term(column.to) != log.term(column.to) =>
                {
                    viewer
                }
                _ => log,
            };
            source.cell(column.to.min(source.host.log().last_index().0).max(column.from)).cloned()
        };
        Rc::new(Row {
            cells: columns.iter().map(cell).collect(),
            known,
            status: match sight.and_then(|sight| sight.knowledge.peer(host.id())) {
                Some(peer) => peer.role.unwrap_or(Status::Follower),
                None => host.status(),
            },
            // Show a state machine's value in the table only if the figure has no picture of the cluster. That picture shows the values
            // next to the servers.
            machine: Some(value.filter(|_| is_alone).map(|value| value.words.clone()).unwrap_or_default()),
            named: subject::in_log(&now.cells, host.id()),
            deleted: deleted_in(log),
            next: log.progress.map(|progress| progress.next),
            matched: log.progress.map(|progress| progress.matched),
            is_plain: now.is_plain,
            side: if has_letters { now.side(log).map(|side| char::from(b'A' + side as u8)) } else { None },
            ..Row::empty(host, *base)
        })
    };
    now.logs.iter().map(row).collect()
}

/// Describes the logs for screen readers. Identical logs are described only once.
fn in_words(rows: &[Rc<Row>], columns: &[Column]) -> String {
    let in_words = |row: &Rc<Row>| {
        let snapshot =
            (0 < row.base).then(|| tr!("snapshot up to entry {}, term {}", row.base, row.base_term));
        let cells = row
            .cells
            .iter()
            .zip(columns)
            .filter_map(|(cell, column)| Some(describe(cell.as_ref()?, *column)));
        let all: Vec<String> =
            snapshot.into_iter().chain(cells).chain(row.deleted.as_ref().map(Deletion::in_words)).collect();
        (row.server, if all.is_empty() { tr!("no entries") } else { all.join(translated("; ")) })
    };
    let groups = text::group_servers(rows.iter().map(in_words).collect());
    let sentence = |(servers, words): (ServerSet, String)| {
        tr!("{}.", text::servers(servers) + translated(": ") + &words)
    };
    groups.into_iter().map(sentence).collect::<Vec<_>>().join(language::gap())
}

/// The zigzag line that marks a partition. It stretches to the width of its container.
fn zigzag(teeth: usize) -> Html {
    html! { <svg viewBox={format!("0 0 {} 6", 10 * teeth + 2)} preserveAspectRatio="none"><path class="tear" d={format!("M1 5{}", "l5-4 5 4".repeat(teeth))} /></svg> }
}
