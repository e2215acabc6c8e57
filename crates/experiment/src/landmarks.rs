//! Landmarks: kinds of moments that the cursor can jump to.

use raft::Reason;
use sim::{Event, EventKind, Moment};

/// A kind of moment to jump to.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Landmark {
    /// A server starts or wins an election.
    Election,
    /// A leader commits entries.
    Commit,
    /// A server enters a term that is higher than any term so far.
    Term,
    /// An action that is not part of the scenario.
    Action,
    /// A property is broken.
    Violation,
    /// A line of the scenario starts.
    Line,
    /// A `say`, `ask` or `decide` line, or the end of the scenario.
    Sentence,
    /// A visible change: everything except heartbeats and their answers.
    Change,
}

impl Landmark {
    /// All landmarks.
    pub const ALL: [Landmark; 8] = [
        Landmark::Election,
        Landmark::Commit,
        Landmark::Term,
        Landmark::Action,
        Landmark::Violation,
        Landmark::Line,
        Landmark::Sentence,
        Landmark::Change,
    ];
}

/// A [`Landmark`], or an additional kind of moment. `Landmark` is a public exhaustive enum, so it can't get new variants.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Waypoint {
    Landmark(Landmark),
    /// A step in which a server makes a decision (see [`decider`](crate::decider)).
    Decision,
    /// A `say` or an `ask` line.
    Prose,
}

impl From<Landmark> for Waypoint {
    fn from(landmark: Landmark) -> Waypoint {
        Waypoint::Landmark(landmark)
    }
}

impl Waypoint {
    const COUNT: usize = Landmark::ALL.len() + 2;

    fn place(self) -> usize {
        match self {
            Waypoint::Landmark(landmark) => landmark as usize,
            Waypoint::Decision => Landmark::ALL.len(),
            Waypoint::Prose => Landmark::ALL.len() + 1,
        }
    }
}

/// The two most recent moments of each kind. Two are needed because the cursor may be exactly on the most recent moment, and
/// going back must then find the one before it.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(crate) struct Landmarks([[Option<Moment>; 2]; Waypoint::COUNT]);

impl Landmarks {
    /// The latest moment of a kind.
    pub(crate) fn last(&self, kind: impl Into<Waypoint>) -> Option<Moment> {
        self.0[kind.into().place()][0]
    }

    /// The latest moment of this kind that is strictly before `moment`.
    pub(crate) fn before(&self, kind: impl Into<Waypoint>, moment: Moment) -> Option<Moment> {
        let last = self.0[kind.into().place()].iter().flatten();
        last.copied().find(|last| *last < moment)
    }

    pub(crate) fn note(&mut self, kind: impl Into<Waypoint>, moment: Moment) {
        let [last, before] = &mut self.0[kind.into().place()];
        if *last != Some(moment) {
            *before = last.replace(moment);
        }
    }
}

/// Whether an event changes something visible.
pub(crate) fn is_visible(event: &Event) -> bool {
    match &event.kind {
        EventKind::Explained { reason, .. } => !matches!(
            reason,
            Reason::SentHeartbeat { .. } | Reason::MatchedLeader { .. } | Reason::IgnoredStaleReply { .. }
        ),
        // Sending or receiving a message doesn't count by itself: the sender and the receiver have their own `Explained` events.
        EventKind::Sent { .. } | EventKind::Arrived { .. } => false,
        _ => true,
    }
}
