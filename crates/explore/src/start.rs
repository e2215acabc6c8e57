//! Where a search begins.

use std::fmt;

use language::tr;
use raft::{Config, Flaws, Message, Server, ServerId, ServerSet};
use sim::{Packet, World};

use crate::host::{DiskSpeed, HostState};

/// The state in which a search begins.
#[derive(Clone)]
pub struct Start {
    pub(crate) hosts: Vec<HostState>,
    pub(crate) messages: Vec<Message>,
    pub(crate) flaws: Flaws,
    pub(crate) is_fresh: bool,
}

/// Why a search can't begin in a world.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StartError {
    /// A server has taken a snapshot.
    Snapshot(ServerId),
}

impl fmt::Display for StartError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let StartError::Snapshot(server) = self;
        f.write_str(&tr!("{server} has a snapshot. Start from a moment before the first one"))
    }
}

impl std::error::Error for StartError {}

impl Start {
    /// Servers that have never run.
    #[must_use]
    pub fn fresh(servers: u8, config: Config) -> Start {
        Start::with_slow_disks(servers, config, ServerSet::EMPTY)
    }

    /// Like [`Start::fresh`], but the servers in `slow` have slow disks, so that a crash may come before a write is
    /// complete.
    #[must_use]
    pub fn with_slow_disks(servers: u8, config: Config, slow: ServerSet) -> Start {
        let host = |id| {
            let disk = if slow.contains(id) { DiskSpeed::Slow } else { DiskSpeed::Instant };
            HostState::new(id, servers, config, disk)
        };
        let hosts = ServerSet::first(servers).iter().map(host).collect();
        Start { hosts, messages: Vec::new(), flaws: config.flaws, is_fresh: true }
    }

    /// The current state of a world. Pending disk writes complete first, and paused servers are resumed. Options that
    /// depend on time are switched off, because a search has no clock: leader stickiness, check-quorum and leases.
    ///
    /// # Errors
    ///
    /// If a server has a snapshot.
    pub fn of(world: &World) -> Result<Start, StartError> {
        let mut world = world.clone();
        world.settle();
        let mut hosts = Vec::new();
        for host in world.hosts() {
            let (id, held, now) = (host.id(), host.disk().held().clone(), host.local_time(world.now()));
            if held.snapshot.is_some() {
                return Err(StartError::Snapshot(id));
            }
            let config = Config {
                leader_stickiness: false,
                sticky_until_timeout: false,
                periodic_timer: false,
                leader_lease: None,
                check_quorum: false,
                lease_reads: false,
                ..world.setup().of(id).config
            };
            let mut server = match host.server() {
                Some(server) => server.clone(),
                None => Server::new(now, id, config, held.clone(), 1),
            };
            server.reconfigure(now, config);
            let mut found = HostState::with(server, held, DiskSpeed::Instant, now, host.durable());
            found.is_down = host.server().is_none();
            hosts.push(found);
        }
        let message = |packet: &Packet| match packet {
            Packet::Raft(message) => Some(message.clone()),
            _ => None,
        };
        let messages = world.flights().filter_map(|(_, flight)| message(&flight.packet)).collect();
        Ok(Start { hosts, messages, flaws: world.setup().flaws(), is_fresh: false })
    }
}
