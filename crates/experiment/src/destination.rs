//! Where the cursor can seek to, and the state of a seek.

use raft::Time;
use sim::{BranchId, MessageId, Moment, Target};

use crate::Landmark;
use crate::landmarks::Waypoint;

/// A destination for the cursor.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Destination {
    /// A moment on the cursor's branch. If the branch ends earlier, the cursor goes to its end.
    Moment(Moment),
    /// A time on the cursor's branch, after all events at that time. If the branch ends earlier, the cursor goes to its end.
    Time(Time),
    /// The earliest moment available.
    Beginning,
    /// The end of the cursor's branch.
    End,
    /// The end of a branch.
    Branch(BranchId),
    /// A moment on the given branch. If that branch ends earlier, the cursor goes to its end.
    On(BranchId, Target),
    /// One step back.
    Back,
    /// The next moment of this kind, such as the next election. It may be past the end of the branch.
    Next(Landmark),
    /// The previous moment of this kind, such as the previous election.
    Previous(Landmark),
    /// The step in which this message, currently in flight, arrives or is lost. The step may be past the end of the branch.
    Arrives(MessageId),
}

/// The status of a seek.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Arrival {
    /// The cursor has arrived.
    There,
    /// The seek is still in progress.
    Underway,
    /// The destination doesn't exist. The cursor is back where it started.
    Nowhere,
}

/// A seek in progress.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Seek {
    /// A seek to a known destination. The value is the status to report when the seek finishes.
    Known(Arrival),
    /// A search for the next moment of the given kind, such as the next election.
    Next(Waypoint, SeekSearch),
    /// A search for the step in which this message arrives or is lost.
    Arrives(MessageId, SeekSearch),
}

/// The limits of a forward search for an event that may never happen.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SeekSearch {
    /// The moment where the search started.
    pub(crate) after: Moment,
    /// The virtual time at which the search gives up.
    pub(crate) until: Time,
    /// Where the branch ended when the search started. If the search fails, the branch is truncated to this moment again.
    pub(crate) end: Moment,
}
