//! The situation of an incident, as far as our cluster can be put into it.

use crate::wall::Millis;

/// A fault to inject into the simulated cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Mishap {
    Crash(usize),
    Pause(usize),
    /// Each write takes this long.
    Disk(usize, Millis),
    Cut(usize, usize),
}

/// The cluster and the faults that reproduce an incident.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Staging {
    pub(crate) servers: usize,
    pub(crate) leader: usize,
    /// The minimum election timeout. The maximum is twice that, in all these systems.
    pub(crate) election_timeout: Millis,
    pub(crate) heartbeat: Millis,
    pub(crate) is_timeout_logged: bool,
    pub(crate) pre_vote: bool,
    /// The faults, each with its start and end.
    pub(crate) mishaps: Vec<(Mishap, Millis, Millis)>,
}
