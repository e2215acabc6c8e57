//! Answers questions such as *could this server win an election?* by simulating ahead in copies of the world.

use raft::{Duration, Role, ServerId, ServerSet};
use sim::{
    Action, ClusterAction, Endpoint, Event, Host, Interception, MessageKind, MessagePattern, ServerAction,
    World,
};

/// Simulates the future in copies of a world. All copies share one budget of events.
#[derive(Clone, Debug)]
pub(crate) struct Lookahead {
    left: u32,
}

/// The error when a `Lookahead` has used up its budget of events.
#[derive(Debug)]
pub(crate) struct OutOfEvents;

/// Whether `server` could win an election from the current state, if no other server ran as a candidate. `None` if the
/// simulation needs too many events to find out.
#[must_use]
pub fn could_win(world: &World, server: ServerId) -> Option<bool> {
    Lookahead::new().could_win(world, server).ok()
}

impl Lookahead {
    /// The maximum number of events to simulate, summed over all copies of the world.
    pub(crate) const MAX_EVENTS: u32 = 200_000;
    /// The time that a server gets to win an election, as a multiple of its election timeout.
    const MAX_TIMEOUTS: u64 = 10;

    pub(crate) fn new() -> Lookahead {
        Lookahead { left: Lookahead::MAX_EVENTS }
    }

    /// The servers that could win an election. Each server is tried in a separate copy of the world.
    pub(crate) fn winners(&mut self, world: &World) -> Result<ServerSet, OutOfEvents> {
        let mut winners = ServerSet::EMPTY;
        for server in world.hosts().iter().map(Host::id) {
            if self.could_win(world, server)? {
                winners.insert(server);
            }
        }
        Ok(winners)
    }

    /// The number of voters that could crash while a remaining server could still win an election. The voters crash one at a
    /// time, starting with the leader.
    pub(crate) fn losses(&mut self, world: &World) -> Result<u8, OutOfEvents> {
        let (mut world, mut lost) = (world.clone(), 0);
        let mut winners = self.winners(&world)?;
        loop {
            // Only crash a server that could win. Crashing a server that can't reach a majority, such as a cut-off leader,
            // would change nothing.
            let leader = world.leader().filter(|leader| winners.contains(*leader));
            let next = leader.or_else(|| winners.iter().next());
            let crash = next.map(|next| Action::Server(next, ServerAction::Crash));
            let is_lost = crash.is_some_and(|crash| world.act(crash, &mut Vec::new()).is_ok());
            if is_lost {
                winners = self.winners(&world)?;
            }
            if !is_lost || winners.is_empty() {
                return Ok(lost);
            }
            lost += 1;
        }
    }

    /// Whether `server` could win an election. The vote requests of all other servers are dropped, and `server` starts a new
    /// election whenever it learns of a higher term.
    fn could_win(&mut self, world: &World, server: ServerId) -> Result<bool, OutOfEvents> {
        let (mut world, mut record) = (world.clone(), Vec::new());
        let Some(host) = world.host(server).filter(|host| !host.is_paused()) else {
            return Ok(false);
        };
        // If `server` is already a leader, the question is whether it could win again. Restart it, so that it becomes a follower.
        if host.leading().is_some() {
            for action in [ServerAction::CrashSynced, ServerAction::Restart] {
                let _ = world.act(Action::Server(server, action), &mut record);
            }
        }
        let rivals = world.hosts().iter().map(Host::id).filter(|id| *id != server);
        let rivals = rivals.flat_map(|rival| {
            [MessageKind::RequestVote, MessageKind::PreVote].map(|kind| (Some(Endpoint::Server(rival)), kind))
        });
        // Drop client requests too. Otherwise a client could retry, and an old leader would append new entries to its log.
        for (from, kind) in rivals.chain([(None, MessageKind::Request)]).collect::<Vec<_>>() {
            let pattern = MessagePattern { from, to: None, kind: Some(kind) };
            let drop = ClusterAction::Intercept(pattern, Interception::Drop);
            // This fails if there are too many intercept rules already. That is harmless: rival candidates only delay the result.
            let _ = world.act(Action::Cluster(drop), &mut record);
        }
        // Let the messages in flight arrive before the election starts. Once `server` is a candidate in a new term, it would reject the
        // entries that they carry.
        let arrived = world.flights().map(|(_, flight)| flight.arrives).max();
        while world.next_event_at().is_some_and(|due| Some(due) <= arrived) {
            self.step(&mut world, &mut record)?;
        }
        let timeout = world.setup().of(server).config.election_timeout_max;
        // A slow clock makes each election timeout longer.
        let rate = world.host(server).map_or(1_000, |host| host.clock_rate().get().min(1_000));
        let timeout = timeout.as_micros() * 1_000 / u64::from(rate);
        let deadline = world.now() + Duration::from_micros(timeout * Lookahead::MAX_TIMEOUTS);
        while let Some(running) = world.server(server) {
            if running.is_leader() {
                return Ok(true);
            }
            // If a rival has voted for itself in this term, start the next election at once, instead of waiting for the election timers of
            // `server` and the rival.
            let term = running.state().current_term();
            let is_split = || {
                let rivals =
                    world.hosts().iter().filter(|host| host.id() != server && host.server().is_some());
                rivals.into_iter().any(|host| host.term() == term && host.vote() == Some(host.id()))
            };
            if (matches!(running.role(), Role::Follower(_)) || is_split())
                && world.act(Action::Server(server, ServerAction::Campaign), &mut record).is_err()
                || world.next_event_at().is_none_or(|due| deadline < due)
            {
                break;
            }
            self.step(&mut world, &mut record)?;
        }
        Ok(false)
    }

    fn step(&mut self, world: &mut World, record: &mut Vec<Event>) -> Result<(), OutOfEvents> {
        self.left = self.left.checked_sub(1).ok_or(OutOfEvents)?;
        record.clear();
        world.step(record);
        Ok(())
    }
}
