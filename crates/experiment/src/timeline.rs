//! The marks on the timeline, which show events such as commits and new terms. Their number is limited, so that all of them can
//! be drawn.

use check::Property;
use raft::{Chunked, Duration, LogIndex, ServerId, Term, Time};
use sim::{Mistake, Moment};

/// The timeline marks of a branch, in one list per kind. The newest marks are exact. Older marks that are close together are
/// merged. As the number of marks grows, marks that are further apart are merged too.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Timeline {
    lists: [MarksOfKind; MarkKind::LISTS],
}

/// A single mark on the timeline, or several marks merged into one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimelineMark {
    /// The kind of mark. For merged marks, this is the kind of the last mark.
    pub kind: MarkKind,
    /// When the mark starts. For merged marks, this is the start of the first mark.
    pub from: Moment,
    /// When the mark ends. For merged marks, this is the end of the last mark. `None` for a leader that is still in office.
    pub until: Option<Time>,
    /// The number of merged marks.
    pub count: u32,
}

/// The kind of a mark.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MarkKind {
    /// A server entered a term that is higher than any term so far.
    Term(Term),
    /// A leader and its term. If several servers are leaders at once, this is the leader with the highest term.
    Leader(ServerId, Term),
    /// A leader committed up to an index.
    Commit(LogIndex),
    /// A client request.
    Request,
    /// An action that is not part of the scenario.
    Action,
    /// A property was broken.
    Violation(Property),
    /// A server in a replayed trace made a decision that Raft doesn't allow. The number is the line of the trace that shows the mistake.
    Mistake(ServerId, u32, Mistake),
    /// A line of the scenario, by its number.
    Line(u32),
}

/// The index of the leaders' list in `Timeline::lists`.
const LEADERS: usize = 1;

impl MarkKind {
    const LISTS: usize = 8;

    fn list(self) -> usize {
        match self {
            MarkKind::Term(_) => 0,
            MarkKind::Leader(..) => LEADERS,
            MarkKind::Commit(_) => 2,
            MarkKind::Request => 3,
            MarkKind::Action => 4,
            MarkKind::Violation(_) => 5,
            MarkKind::Line(_) => 6,
            MarkKind::Mistake(..) => 7,
        }
    }
}

impl Timeline {
    /// The maximum number of marks of a kind.
    pub const MOST: usize = 96;

    /// The maximum number of `Mistake` marks. They are never merged. Further mistakes are dropped, because later mistakes often
    /// follow from earlier mistakes.
    pub const MOST_MISTAKES: usize = 20;

    /// All marks, sorted by kind and then by time.
    pub fn marks(&self) -> impl Iterator<Item = &TimelineMark> + Clone {
        self.lists.iter().flat_map(|list| list.marks.iter())
    }

    pub(crate) fn mark(&mut self, kind: MarkKind, moment: Moment) {
        if matches!(kind, MarkKind::Mistake(..))
            && self.lists[kind.list()].marks.len() == Timeline::MOST_MISTAKES
        {
            return;
        }
        self.add(kind, moment, Some(moment.at));
    }

    /// Records the current leader and its term, or that there is no leader.
    pub(crate) fn set_leader(&mut self, leader: Option<(ServerId, Term)>, moment: Moment) {
        let leader = leader.map(|(server, term)| MarkKind::Leader(server, term));
        let list = &mut self.lists[LEADERS];
        let open = list.marks.last().filter(|mark| mark.until.is_none()).copied();
        if open.map(|open| open.kind) == leader {
            return;
        }
        if let Some(open) = open {
            list.marks.truncate(list.marks.len() - 1);
            list.marks.push(TimelineMark { until: Some(moment.at), ..open });
        }
        if let Some(kind) = leader {
            self.add(kind, moment, None);
        }
    }

    fn add(&mut self, kind: MarkKind, from: Moment, until: Option<Time>) {
        self.lists[kind.list()].add(TimelineMark { kind, from, until, count: 1 });
    }
}

/// The marks of one kind.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
struct MarksOfKind {
    marks: Chunked<TimelineMark>,
    /// Older marks are merged if they start within this duration of each other.
    resolution: Duration,
}

impl MarksOfKind {
    /// The number of newest marks that are never merged.
    const EXACT: usize = 24;
    /// When there are too many marks of one kind, they are merged until at most this many remain.
    const LEFT: usize = Timeline::MOST * 3 / 4;

    fn add(&mut self, mark: TimelineMark) {
        self.marks.push(mark);
        if Timeline::MOST < self.marks.len() {
            self.thin();
        }
    }

    fn thin(&mut self) {
        let (mut older, newest) = {
            let newest = self.marks.len() - MarksOfKind::EXACT;
            let copy = |range| self.marks.range(range).copied().collect::<Vec<TimelineMark>>();
            (copy(0..newest), copy(newest..self.marks.len()))
        };
        older = merged(&older, self.resolution);
        while MarksOfKind::LEFT < older.len() + newest.len() {
            self.resolution = Duration::from_micros((2 * self.resolution.as_micros()).max(1_000));
            older = merged(&older, self.resolution);
        }
        self.marks = older.into_iter().chain(newest).collect();
    }
}

/// Merges marks that start close together.
fn merged(marks: &[TimelineMark], resolution: Duration) -> Vec<TimelineMark> {
    let mut merged: Vec<TimelineMark> = Vec::new();
    for &mark in marks {
        match merged.last_mut() {
            Some(last) if mark.from.at <= last.from.at + resolution => {
                *last =
                    TimelineMark { from: last.from, count: last.count.saturating_add(mark.count), ..mark };
            }
            _ => merged.push(mark),
        }
    }
    merged
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_hour_is_drawn_evenly_and_its_end_exactly() {
        let mut timeline = Timeline::default();
        let moment = |events: u64| Moment { events, at: Time::from_micros(events * 100_000) };
        for events in 1..=36_000 {
            timeline.mark(MarkKind::Commit(LogIndex(events)), moment(events));
        }
        let marks: Vec<TimelineMark> = timeline.marks().copied().collect();
        assert!(Timeline::MOST / 4 < marks.len() && marks.len() <= Timeline::MOST, "{}", marks.len());
        assert_eq!(marks.iter().map(|mark| mark.count).sum::<u32>(), 36_000);
        let lengths = marks.iter().map(|mark| mark.until.map(|until| until.since(mark.from.at).as_micros()));
        assert!(lengths.max() < Some(Some(3_600_000_000 / 20)), "no mark is a twentieth of the hour");
        let newest = &marks[marks.len() - MarksOfKind::EXACT..];
        let exact = (36_000 - MarksOfKind::EXACT as u64 + 1..=36_000).map(moment);
        assert!(newest.iter().map(|mark| mark.from).eq(exact));
    }

    #[test]
    fn who_leads_does_so_until_another_one_does_or_nobody() {
        let mut timeline = Timeline::default();
        let moment = |at: u64| Moment { events: at, at: Time::from_micros(at) };
        let [one, other] = [1, 2].map(|number| Some((ServerId::new(number), Term(number.into()))));
        for (at, leader) in [None, None, one, one, None, other, one].into_iter().enumerate() {
            timeline.set_leader(leader, moment(at as u64));
        }
        let spans: Vec<_> = timeline.marks().map(|mark| (mark.kind, mark.from.events, mark.until)).collect();
        let [one, other] = [1, 2].map(|number| MarkKind::Leader(ServerId::new(number), Term(number.into())));
        let at = |at| Some(Time::from_micros(at));
        assert_eq!(spans, [(one, 2, at(4)), (other, 5, at(6)), (one, 6, None)]);
    }
}
