//! What the timeline shows for each branch: a band for each leader, and marks for events.

use experiment::{MarkKind, Timeline, TimelineMark};
use raft::Term;
use sim::{Branch, BranchId, TimedAction, sorted_places};
use trials::Chance;

use crate::features::prelude::*;
use crate::features::time::timeline::scale::Scale;
use crate::features::time::timeline::spans::{self, Span};

/// The content of the timeline, except the cursor.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct TimelineView {
    pub(crate) scale: Scale,
    /// The probability of the outcome that the visitor is investigating, at each of several earlier times. Probabilities are in
    /// thousandths.
    pub(crate) chances: Vec<(Time, u64)>,
    /// The current branch, then the others, oldest first.
    pub(crate) rows: Vec<RowView>,
    /// The episodes of the current branch, such as elections and requests.
    pub(crate) spans: Vec<Span>,
    /// A summary for screen readers.
    pub(crate) summary: String,
    /// Descriptions of the visitor's latest actions and of the latest safety violations, for screen readers.
    pub(crate) named: Vec<String>,
}

/// The maximum length of [`TimelineView::named`].
const MAX_NAMED: usize = 12;

/// One branch of the history, as a row of the timeline.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct RowView {
    pub(crate) branch: BranchId,
    pub(crate) name: String,
    /// The time at which this branch splits off from another row; for the current branch, the beginning of the timeline.
    pub(crate) from: Time,
    /// The end of the branch. For the current branch it is rounded down, because the exact end changes all the time.
    pub(crate) end: Time,
    /// How many rows above this one the parent branch is drawn.
    pub(crate) rise: usize,
    pub(crate) bands: Vec<Band>,
    pub(crate) marks: Vec<MarkView>,
}

/// A period with a leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Band {
    pub(crate) from: Time,
    /// The end of the period; `None` if the server is still the leader.
    pub(crate) until: Option<Time>,
    pub(crate) leader: ServerId,
    pub(crate) term: Term,
    /// The number of leaders that this band stands for. It is more than 1 if there are too many leaders to draw separately.
    pub(crate) count: u32,
}

/// A mark for one event on the timeline, or for several events whose marks would overlap.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct MarkView {
    pub(crate) category: MarkCategory,
    pub(crate) at: Time,
    pub(crate) until: Time,
    pub(crate) count: u32,
    /// A description of the event, if the mark stands for a single event.
    pub(crate) what: String,
}

/// The kind of a mark. More important kinds come later and are drawn on top.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum MarkCategory {
    Request,
    Commit,
    Line,
    Action,
    Violation,
}

impl MarkCategory {
    /// The category's CSS class, the width of its mark in pixels, and the text for a single mark.
    fn about(self) -> (&'static str, u64, &'static str) {
        match self {
            MarkCategory::Request => ("request-mark", 5, translatable("1 request")),
            MarkCategory::Commit => ("commit-mark", 5, translatable("1 commit")),
            MarkCategory::Line => ("line-mark", 6, translatable("1 line of the scenario")),
            MarkCategory::Action => ("action-mark", 8, translatable("1 manual action")),
            MarkCategory::Violation => ("violation-mark", 14, translatable("1 violation")),
        }
    }

    pub(super) fn class(self) -> &'static str {
        self.about().0
    }

    /// Whether marks of this kind are listed individually for screen readers.
    fn is_named(self) -> bool {
        matches!(self, MarkCategory::Action | MarkCategory::Violation)
    }

    fn count(self, count: u32) -> String {
        let number = text::thousands(count.into());
        match self {
            _ if count == 1 => translated(self.about().2).to_owned(),
            MarkCategory::Request => tr!("{number} requests"),
            MarkCategory::Commit => tr!("{number} commits"),
            MarkCategory::Line => tr!("{number} lines of the scenario"),
            MarkCategory::Action => tr!("{number} manual actions"),
            MarkCategory::Violation => tr!("{number} violations"),
        }
    }
}

impl TimelineView {
    /// The timeline of the current branch. Long periods without events are compressed.
    pub(crate) fn new(player: &Player, chances: &[Chance]) -> TimelineView {
        let (run, from) = (&player.run, player.beginning().at);
        let mut events: Vec<Time> = Vec::new();
        for at in run.timeline().marks().map(|mark| mark.from.at).filter(|at| from <= *at) {
            events.insert(events.partition_point(|other| *other <= at), at);
        }
        let spans =
            if player.hides_forecasts() || player.has_guests() { Vec::new() } else { spans::of(run, from) };
        let chances = chances.iter().map(|chance| (chance.moment.at, chance.permille)).collect();
        TimelineView { spans, chances, ..TimelineView::of(player, &[run.branch()], &events) }
    }

    /// The timelines of all branches, on one shared linear scale.
    pub(crate) fn of_all_branches(player: &Player) -> TimelineView {
        let shown = player.run.branch();
        let others = player.run.history().branches().iter().filter(|branch| branch.id() != shown.id());
        TimelineView::of(player, &std::iter::once(shown).chain(others).collect::<Vec<_>>(), &[])
    }

    /// Builds the rows for the branches in `order`. The scale compresses long gaps between the `events`.
    fn of(player: &Player, order: &[&Branch], events: &[Time]) -> TimelineView {
        let from = player.beginning().at;
        let until = order.iter().map(|branch| branch.end().at).max().unwrap_or(from);
        let scale = Scale::new(from, until, events);
        let rows: Vec<RowView> = (0..order.len()).map(|index| row(player, order, index, scale)).collect();
        let named = rows[0].named();
        let summary = summary(player.run.timeline());
        TimelineView { scale, chances: Vec::new(), rows, spans: Vec::new(), summary, named }
    }

    /// Describes a time on the current branch, including the marks that are at most `near` away from it.
    pub(crate) fn describe(&self, at: Time, near: Duration) -> String {
        let row = &self.rows[0];
        let mut parts = vec![text::seconds(at) + " s", row.leader(at)];
        let mut there: Vec<MarkView> = Vec::new();
        for mark in row.marks.iter().filter(|mark| mark.at - near <= at && at <= mark.until + near) {
            MarkView::join(&mut there, mark, |_| true);
        }
        parts.extend(there.iter().map(MarkView::describe));
        parts.join(" · ")
    }
}

impl RowView {
    fn add_mark(&mut self, mark: &TimelineMark, actions: &[&[TimedAction]]) {
        let (at, count) = (mark.from.at.max(self.from), mark.count);
        let action = (mark.kind == MarkKind::Action && count == 1)
            .then(|| action_at(actions, mark.from.events))
            .flatten();
        let (category, what) = match mark.kind {
            MarkKind::Leader(leader, term) => {
                return self.bands.push(Band { from: at, until: mark.until, leader, term, count });
            }
            // A new term needs no mark, because the bars for the leaders already show the terms.
            MarkKind::Term(_) => return,
            MarkKind::Commit(index) => (MarkCategory::Commit, tr!("entry {index} committed")),
            MarkKind::Request => (MarkCategory::Request, String::new()),
            MarkKind::Action if action.is_some_and(|action| player::is_by_page(action, true)) => {
                (MarkCategory::Request, String::new())
            }
            MarkKind::Action => (MarkCategory::Action, action.map(text::action).unwrap_or_default()),
            MarkKind::Violation(property) => {
                (MarkCategory::Violation, tr!("{} broken", translated(property.name())))
            }
            MarkKind::Mistake(server, ..) => (MarkCategory::Violation, tr!("{server}'s wrong decision")),
            MarkKind::Line(number) => (MarkCategory::Line, tr!("line {number}")),
        };
        let what = if count == 1 { what } else { String::new() };
        // Keep the marks sorted by category, because later marks are drawn on top.
        let index = self.marks.partition_point(|known| known.category <= category);
        self.marks
            .insert(index, MarkView { category, at, until: mark.until.unwrap_or(at).max(at), count, what });
    }

    /// Describes who was the leader at this time.
    fn leader(&self, at: Time) -> String {
        let holds = |band: &&Band| band.from <= at && band.until.is_none_or(|until| at < until);
        match self.bands.iter().find(holds) {
            None => tr!("no leader"),
            Some(band) if band.count == 1 => tr!("term {} · {} leads", band.term, band.leader),
            Some(band) => tr!("terms up to {} · {} leaders", band.term, band.count),
        }
    }

    /// The marks for a timeline of this width. Marks that would overlap are merged, and the most important
    /// ones come last.
    pub(crate) fn merged(&self, scale: Scale, width: u64) -> Vec<MarkView> {
        let mut merged: Vec<MarkView> = Vec::new();
        for mark in &self.marks {
            let (_, pixels, ..) = mark.category.about();
            let apart = scale.pixels(pixels, width);
            MarkView::join(&mut merged, mark, |last| mark.at < last.at + apart);
        }
        merged
    }

    /// The visitor's actions and the violations, each with its time.
    fn named(&self) -> Vec<String> {
        let marks: Vec<&MarkView> = self.marks.iter().filter(|mark| mark.category.is_named()).collect();
        let order = sorted_places(marks.iter().map(|mark| mark.at.as_micros()));
        let last = order.skip(marks.len().saturating_sub(MAX_NAMED)).map(|index| marks[index]);
        last.map(|mark| tr!("{} s: {}", text::seconds(mark.at), mark.describe())).collect()
    }
}

impl MarkView {
    /// Appends a mark, or merges it into the previous mark if both are of the same kind and close together.
    fn join(marks: &mut Vec<MarkView>, mark: &MarkView, is_near: impl Fn(&MarkView) -> bool) {
        match marks.last_mut().filter(|last| last.category == mark.category && is_near(last)) {
            Some(last) => {
                last.count += mark.count;
                last.until = mark.until;
                last.what.clear();
            }
            None => marks.push(mark.clone()),
        }
    }

    pub(crate) fn describe(&self) -> String {
        match (&*self.what, self.category) {
            ("", category) => category.count(self.count),
            (what, MarkCategory::Action) => tr!("you: {what}"),
            (what, _) => what.to_owned(),
        }
    }
}

/// A branch and all its ancestors. Each ancestor comes with the time at which its child in this list splits off; the
/// branch itself has `None`.
fn path(branches: &[Branch], branch: BranchId) -> Vec<(&Branch, Option<Time>)> {
    let (mut path, mut next, mut left) = (Vec::new(), Some(branch), None);
    while let Some(branch) = next.and_then(|id| branches.iter().find(|branch| branch.id() == id)) {
        path.push((branch, left));
        (next, left) = (branch.parent(), Some(branch.fork().at));
    }
    path
}

fn row(player: &Player, order: &[&Branch], index: usize, scale: Scale) -> RowView {
    let (branch, is_shown) = (order[index], index == 0);
    let [shown_path, own_path] =
        [order[0], branch].map(|last| path(player.run.history().branches(), last.id()));
    let leaves = shown_path.iter().find(|(along, _)| along.id() == branch.id()).and_then(|(_, left)| *left);
    let from = match leaves {
        _ if is_shown => player.beginning().at,
        // `branch` is an ancestor of the current branch, so its row starts where the two diverge.
        Some(left) => left,
        None => branch.fork().at,
    };
    let parent = branch.parent().filter(|_| leaves.is_none());
    let above = |id: BranchId| order[..index].iter().rposition(|above| above.id() == id);
    // History that a branch shares with the current branch is drawn only in the current branch's row.
    let is_on_path = |id: &BranchId| {
        shown_path.iter().any(|(along, left)| along.id() == *id && left.is_none_or(|left| from <= left))
    };
    let parent_row = parent.filter(|id| !is_on_path(id)).and_then(above).unwrap_or(0);
    let marks = player.run.timeline_of(branch.id()).into_iter().flat_map(Timeline::marks);
    // All actions up to the end of the branch: its own actions first, then those of its ancestors.
    let actions: Vec<&[TimedAction]> = own_path.iter().map(|(along, _)| along.actions()).collect();
    let mut row = RowView {
        branch: branch.id(),
        name: player.branch_name(branch.id()),
        from,
        end: if is_shown { scale.round_down(branch.end().at) } else { branch.end().at },
        rise: index - parent_row,
        bands: Vec::new(),
        marks: Vec::new(),
    };
    for mark in marks.filter(|mark| mark.until.is_none_or(|until| from <= until.max(mark.from.at))) {
        row.add_mark(mark, &actions);
    }
    row
}

/// The action that was executed as event number `events`, if that event was an action.
fn action_at<'a>(actions: &[&'a [TimedAction]], events: u64) -> Option<&'a sim::Action> {
    actions.iter().find_map(|actions| {
        let index = actions.binary_search_by_key(&(events - 1), |timed| timed.moment.events).ok()?;
        Some(&actions[index].action)
    })
}

fn summary(timeline: &Timeline) -> String {
    let count = |is: fn(&MarkKind) -> bool| {
        timeline.marks().filter(|mark| is(&mark.kind)).map(|mark| mark.count).sum::<u32>()
    };
    let terms = count(|kind| matches!(kind, MarkKind::Term(_)));
    let counts = [
        (MarkCategory::Commit, count(|kind| matches!(kind, MarkKind::Commit(_)))),
        (MarkCategory::Request, count(|kind| matches!(kind, MarkKind::Request))),
        (MarkCategory::Action, count(|kind| matches!(kind, MarkKind::Action))),
        (MarkCategory::Violation, count(|kind| matches!(kind, MarkKind::Violation(_)))),
        (MarkCategory::Line, count(|kind| matches!(kind, MarkKind::Line(_)))),
    ];
    let counts =
        counts.into_iter().filter(|(_, count)| *count != 0).map(|(category, count)| category.count(count));
    let terms = if terms == 1 { tr!("1 term") } else { tr!("{} terms", text::thousands(terms.into())) };
    let all: Vec<String> = std::iter::once(terms).chain(counts).collect();
    all.join(translated(", "))
}
