//! The content of the table of logs: a row for each server, with a cell in each of the `columns`.

use player::account::NextIndex;
use player::argument::Argument;
use player::names::key_name;
use player::{LogCell, Pointer};
use raft::{Command, Entry, LogIndex};
use scenario::Symbol;
use sim::Status;

use super::columns::{Column, MarkedLog, Outline};
use super::counts::{self, Counts};
use super::fit::{Contents, Form, Layout, fit};
use super::lengths::{Length, Room, command_width_of, shortened, width_of};
use super::marks::GHOST_LINES;
use super::matches::Matches;
use super::reasons::Reason;
use super::row::{self, Cell, FollowerProgress, Row, hides_commits};
use super::sight::KnownLog;
use super::steps::{matches, pointers, reason};
use super::{State, subject};
use crate::features::prelude::*;
use crate::features::shared::classes::Extent;
use crate::features::shared::plan::LogsPlan;

/// The logs of all servers, aligned by index.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Table {
    pub(crate) layout: Rc<Layout>,
    /// The forms that a prerendered table may switch to when the browser knows the room, as `www/site/poster.js` reads them.
    pub(crate) other_forms: Option<String>,
    /// The last index at which the table shows anything. Empty columns may follow.
    pub(crate) last: u64,
    /// The indexes that the tally or the current step is about.
    pub(crate) emphasized: Vec<u64>,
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
    pub(crate) state: Length,
    /// Whether any step of the lesson shows the value of one key in each server's state machine.
    pub(crate) has_values: bool,
    /// Whether the column of state machines is hidden. In the layout with one row per server, the column still appears if a step shows the
    /// value of a key (`has_values`).
    pub(crate) hides_state: bool,
    pub(crate) has_ghost: bool,
}

/// The table has at least this many columns, so that empty logs still look like logs.
pub(super) const MIN_COLUMNS: u64 = 3;

/// The widths that free play reserves for a command and for a state machine, so that the first two-digit value changes no column.
const USUAL_COMMAND: &str = "x←10";
const USUAL_STATE: &str = "x=10";
/// See [`Contents::wide_columns`].
const WIDE_COLUMNS: Length = 5;
/// A state machine's text may always be this wide. Beyond that, it gets at most a quarter of the table.
const MIN_STATE: Length = 450;
/// The space before the text of a state machine.
const STATE_PADDING: Length = 50;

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
        let cells = subject::cells(&named, &argument, player);
        let counted = counts.copies.iter().map(|copies| copies.index.0);
        let emphasized: Vec<u64> = counted.chain(cells.iter().map(|(_, index)| *index)).collect();
        // Lessons show matchIndex and nextIndex as labeled markers below the log, instead of as small ticks in the cells.
        let has_indexes = cx.screen.draws(Symbol::Indexes, player)
            && (has_tools || player.current_lesson().is_none() || player.practice().is_some());
        let progress = |host: &Host| match sight {
            Some(sight) => sight.knowledge.follower(host.id()).map(|log| FollowerProgress {
                next: NextIndex::plain(sight.knowledge.server, log.next_index),
                matched: log.match_index.0,
            }),
            None => row::progress(world, host.id()).filter(|_| has_indexes),
        };
        let next = |host: &Host| {
            let behind = counts.behind.iter().find(|(follower, _)| *follower == host.id());
            behind.map(|(_, next)| *next).or(progress(host).map(|progress| progress.next))
        };
        let marked = |host| row::marked(host, progress(host), player, has_tools);
        let logs: Vec<MarkedLog<'_>> = world.hosts().iter().map(marked).collect();

        let nexts = || world.hosts().iter().filter_map(next);
        let probed = nexts().filter(|next| next.is_probing).flat_map(|next| [next.index.0, next.index.0 - 1]);
        let compared = sight.iter().flat_map(|sight| &sight.cells).map(|cell| cell.index.0);
        let rivalry = rivalry(player);
        let mut pinned = Vec::from_iter(player.inspection.cell.and_then(|cell| Some(cell.index?.0)));
        pinned.extend(probed.chain(compared).chain(emphasized.iter().copied()).chain(rivalry));
        pinned.extend(pointers.iter().filter_map(|pointer| pointer.index).chain(subject::reach(&argument)));
        pinned.extend(nexts().map(|next| next.index.0));
        let outline = Outline::of(&logs, pinned);
        let last = outline.last.max(MIN_COLUMNS);

        let planned = plan.filter(|_| sight.is_none()).map(|plan| &plan.logs);
        let values = planned.filter(|plan| plan.has_values).map(|plan| plan.state + STATE_PADDING);
        let room = cx.state.room.unwrap_or_else(|| Room::unmeasured(values));
        let machine = |host: &Host| {
            // For beginners, the state machine is shown next to each server in the cluster instead.
            let text =
                host.server().filter(|_| !is_plain).map(|_| row::shown_machine(host, &argument, player))?;
            let width = planned.map_or(room.width / 4, |plan| plan.state).max(MIN_STATE);
            Some(shortened(&text, width))
        };
        let (mut contents, room) = match planned.filter(|plan| outline.last <= plan.columns) {
            // All steps of a lesson have the same columns, however narrow those are.
            Some(plan) => (contents_of_plan(plan, outline, &logs, player), Room { target: 0, ..room }),
            None => (contents_now(outline, &logs, player), room),
        };
        contents.term = contents.term.filter(|_| !is_plain);
        // A form that barely fits the first entries would change back and forth with each pointer and each step.
        if player.is_free_play() && cx.state.room.is_some() {
            contents.wide_columns = WIDE_COLUMNS;
        }
        // In a lesson, the style sheet reserves this column.
        if plan.is_none() {
            let texts = world.hosts().iter().filter_map(machine).map(|text| width_of(&text));
            let usual = texts.fold(width_of(USUAL_STATE), Length::max) + STATE_PADDING;
            contents.state = usual.max(sight.map_or(0, super::sight::margin_width));
        }
        let is_fleeting = cx.view.extent == Extent::Visible;
        let layout =
            Rc::new(Layout { may_be_prerendered: planned.is_some(), is_fleeting, ..fit(&contents, room) });
        let columns = &layout.columns;

        let row = |&MarkedLog { host, base, .. }: &MarkedLog<'_>| {
            let cell =
                |column: &Column| Cell::new(host, *column, player, has_tools).filter(|_| base < column.to);
            let corrupt = host.disk().corrupt().map(|index| index.0);
            // Without the commands, rival entries would look the same.
            let rival = rivalry.filter(|_| layout.form == Form::Narrow && plan.is_none());
            let row = Row {
                cells: columns.iter().map(cell).collect(),
                machine: machine(host),
                snapshot: player.names().snapshot(host).or_else(|| row::snapshot(host, player)),
                harmed: corrupt.or_else(|| row::harmed(host, player)).or(rival),
                is_plain,
                next: next(host),
                matched: progress(host).map(|progress| progress.matched),
                is_named: argument.values.as_ref().is_some_and(|values| values.named.contains(host.id())),
                named: subject::in_log(&cells, host.id()),
                shown: if plan.is_some() { last } else { u64::MAX },
                is_selected: player.selected_server() == Some(host.id())
                    && player.inspection.opened != player::Opened::Menu,
                chosen: player.inspection.cell.filter(|cell| cell.server == host.id()),
                ..Row::empty(host, base)
            };
            Rc::new(match sight {
                Some(sight) => row.seen_through(sight, columns, player),
                None => row,
            })
        };

        let reason = reason(player).filter(|_| sight.is_none());
        let has_free_foot = reason.is_none() && sight.is_none() && argument.rows_below_logs() == 0;
        let key = argument.values.as_ref().map(|values| values.key.clone());
        Table {
            rows: logs.iter().map(row).collect(),
            matches: if has_free_foot { matches(player, columns) } else { None },
            other_forms: (!cfg!(target_arch = "wasm32") && planned.is_some())
                .then(|| contents.forms_for_prerendering()),
            layout: layout.clone(),
            last,
            emphasized,
            pointers,
            key: key.or_else(|| player.names().key().map(key_name)),
            chosen: player.inspection.cell,
            counts,
            reason,
            explains_commits: !hides_commits(player) && !is_plain && cx.screen.draws(Symbol::Commits, player),
            reserved: plan.map(|plan| Reserved {
                rows: plan.stage.servers.len().max(logs.len() as u32),
                pointed: plan.logs.pointed,
                state: plan.logs.state + STATE_PADDING,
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

    /// The cell to select after a key press, if the key moves the selection. The state machine counts as the column after the last index.
    pub(crate) fn cell_after_key(&self, key: &str) -> Option<LogCell> {
        const PAGE: u64 = 10;
        let (start, last) = (self.rows.iter().map(|row| row.base).min()? + 1, self.last);
        let index = |index: u64| Some(LogIndex(index.clamp(start, last)));
        let Some(at) = self.chosen else {
            let row = self.rows.iter().find(|row| row.status == Status::Leader).or(self.rows.first())?;
            let filled =
                row.cells.iter().rposition(Option::is_some).map_or(0, |place| self.layout.columns[place].to);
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

/// What a lesson's table has to show. That is more than its plan says only if the reader's own actions have added to it.
fn contents_of_plan(
    plan: &LogsPlan,
    mut outline: Outline,
    logs: &[MarkedLog<'_>],
    player: &Player,
) -> Contents {
    (outline.compacted, outline.last) = (0, plan.columns);
    let now = Contents::of(outline, logs, &|entry, host| row::cell_label(entry, host, player));
    Contents { term: now.term.max(Some(plan.term)), ..now }.with_command(plan.command)
}

/// What the table has to show at this moment, without a plan for later.
fn contents_now(mut outline: Outline, logs: &[MarkedLog<'_>], player: &Player) -> Contents {
    outline.last = outline.last.max(MIN_COLUMNS);
    if player.has_scenario() {
        let label = |entry: &Entry, host: &Host| row::cell_label(entry, host, player);
        return Contents { fills: true, ..Contents::of(outline, logs, &label) };
    }
    // One entry with a long name, such as *new session*, shouldn't take the commands from all others.
    let label = |entry: &Entry, host: &Host| {
        if row::is_special(entry) { String::new() } else { row::cell_label(entry, host, player) }
    };
    let contents = Contents::of(outline, logs, &label);
    let command = contents.command.max(command_width_of(USUAL_COMMAND));
    Contents { command, short_command: command, fills: true, ..contents }
}

/// The first index at which two logs have different commands of the same term, which violates Log Matching (§5.3).
fn rivalry(player: &Player) -> Option<u64> {
    player.run.judges().violations().first()?;
    let hosts = player.world().hosts();
    let is_rival = |one: &Entry, other: &Entry| {
        let are_known = one.command != Command::Unknown && other.command != Command::Unknown;
        one.term == other.term && one.command != other.command && are_known
    };
    let has_rival = |entry: &&Entry| {
        hosts.iter().filter_map(|host| host.log().entry(entry.index)).any(|other| is_rival(entry, other))
    };
    hosts.iter().filter_map(|host| host.log().iter().find(has_rival)).map(|entry| entry.index.0).min()
}

#[cfg(test)]
mod tests;
