//! The situation of an incident, as far as our cluster can be put into it.

use crate::time::Millis;

/// A fault to inject into the simulated cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Fault {
    Crash(usize),
    Pause(usize),
    /// Each write takes this long.
    Disk(usize, Millis),
    Cut(usize, usize),
}

/// The cluster and the faults that reproduce an incident.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ReplaySetup {
    /// Whether the logs are of hashicorp/raft. The Raft of the other systems is etcd's, or descends from it.
    pub(crate) is_hashicorp: bool,
    pub(crate) servers: usize,
    pub(crate) leader: usize,
    /// The minimum election timeout. The maximum is twice that, in all these systems.
    pub(crate) election_timeout: Millis,
    pub(crate) heartbeat: Millis,
    pub(crate) is_timeout_logged: bool,
    pub(crate) pre_vote: bool,
    /// The faults, each with its start and end.
    pub(crate) faults: Vec<(Fault, Millis, Millis)>,
}
