//! The marks of a timeline, limited to a number that can be drawn.

use check::Property;
use raft::{Chunked, Duration, LogIndex, ServerId, Term, Time};
use sim::{Mistake, Moment};

/// The marks of a branch, in one list per kind. The newest marks are exact. Older ones that are close
/// together are merged, more so as their number grows.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Timeline {
    lists: [MarksOfKind; MarkKind::LISTS],
}

/// A mark, or several merged ones.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimelineMark {
    /// The kind, of the last one if merged.
    pub kind: MarkKind,
    /// The time, of the first one if merged.
    pub from: Moment,
    /// The end, of the last one if merged. None for a current leader.
    pub until: Option<Time>,
    /// The number of merged marks.
    pub count: u32,
}

/// The kind of a mark.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MarkKind {
    /// A new highest term.
    Term(Term),
    /// A leader with its term. If there are several, the one with the highest term.
    Leader(ServerId, Term),
    /// A leader committed up to an index.
    Commit(LogIndex),
    /// A client request.
    Request,
    /// An action that is not part of the scenario.
    Action,
    /// A property was broken.
    Violation(Property),
    /// A server of a replayed trace decided in a way that Raft doesn't allow, with the line of the trace that shows it.
    Mistake(ServerId, u32, Mistake),
    /// A line of the scenario, by its number.
    Line(u32),
}

/// The index of the list of leaders.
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

    /// The maximum number of mistakes. Later ones often follow from earlier ones, and none is merged.
    pub const MOST_MISTAKES: usize = 20;

    /// All marks, by kind and then by time.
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

    /// Sets the leader and its term, or none.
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
    /// The distance below which older marks are merged.
    resolution: Duration,
}

impl MarksOfKind {
    /// The number of newest marks that are never merged.
    const EXACT: usize = 24;
    /// The number of marks to keep after merging.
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
