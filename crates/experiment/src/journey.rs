//! Where the cursor can go, and how far it is.

use raft::Time;
use sim::{BranchId, MessageId, Moment, Target};

use crate::Landmark;

/// A destination for the cursor.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Destination {
    /// A moment on the cursor's branch, or its end if that is earlier.
    Moment(Moment),
    /// After all events up to and including a time on the cursor's branch, or its end.
    Time(Time),
    /// The earliest moment available.
    Beginning,
    /// The end of the cursor's branch.
    End,
    /// The end of a branch.
    Branch(BranchId),
    /// A moment on a branch, or its end if that is earlier.
    On(BranchId, Target),
    /// One step back.
    Back,
    /// The next landmark, even past the end of the branch.
    Next(Landmark),
    /// The previous landmark.
    Previous(Landmark),
    /// Where a message in flight arrives or is lost, even past the end of the branch.
    Arrives(MessageId),
}

/// The state of a journey.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Arrival {
    /// The cursor has arrived.
    There,
    /// The cursor is on its way.
    Underway,
    /// There is no such landmark or moment. The cursor is back where it started.
    Nowhere,
}

/// A journey in progress.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Journey {
    /// The destination is known. With the arrival to report.
    Known(Arrival),
    /// To the first landmark.
    Next(Landmark, JourneySearch),
    /// To where a message arrives or is lost.
    Arrives(MessageId, JourneySearch),
}

/// A search for something that may never happen.
#[derive(Clone, Copy, Debug)]
pub(crate) struct JourneySearch {
    /// Where it started.
    pub(crate) after: Moment,
    /// When to give up.
    pub(crate) until: Time,
    /// The end of the branch at the start. If the search fails, everything after it is dropped.
    pub(crate) end: Moment,
}
