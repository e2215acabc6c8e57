//! What could happen from here, tried in copies of the world.

use raft::{Duration, Role, ServerId, ServerSet};
use sim::{
    Action, ClusterAction, Endpoint, Event, Host, Interception, MessageKind, MessagePattern, ServerAction,
    World,
};

/// Simulates ahead in copies of a world, within a total budget of events.
#[derive(Clone, Debug)]
pub(crate) struct Lookahead {
    left: u32,
}

/// The lookahead of a scenario has used up its budget of events.
#[derive(Debug)]
pub(crate) struct OutOfEvents;

/// Whether a server could win an election from here, if its rivals didn't stand. `None` if that takes too long to find
/// out.
#[must_use]
pub fn could_win(world: &World, server: ServerId) -> Option<bool> {
    Lookahead::new().could_win(world, server).ok()
}

impl Lookahead {
    /// The maximum number of events in all copies.
    pub(crate) const MAX_EVENTS: u32 = 200_000;
    /// How many of its election timeouts a server has to win.
    const MAX_TIMEOUTS: u64 = 10;

    pub(crate) fn new() -> Lookahead {
        Lookahead { left: Lookahead::MAX_EVENTS }
    }

    /// The servers that could win an election, each tried in its own copy.
    pub(crate) fn winners(&mut self, world: &World) -> Result<ServerSet, OutOfEvents> {
        let mut winners = ServerSet::EMPTY;
        for server in world.hosts().iter().map(Host::id) {
            if self.could_win(world, server)? {
                winners.insert(server);
            }
        }
        Ok(winners)
    }

    /// How many voters could crash, one after another and the leader first, so that one of the others could
    /// still win.
    pub(crate) fn losses(&mut self, world: &World) -> Result<u8, OutOfEvents> {
        let (mut world, mut lost) = (world.clone(), 0);
        let mut winners = self.winners(&world)?;
        loop {
            // Losing a server that can't reach a majority, such as a cut-off leader, would change nothing.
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

    /// Whether a server could win an election. Its rivals' vote requests are dropped, and it stands again
    /// whenever it learns of a higher term.
    fn could_win(&mut self, world: &World, server: ServerId) -> Result<bool, OutOfEvents> {
        let (mut world, mut record) = (world.clone(), Vec::new());
        let Some(host) = world.host(server).filter(|host| !host.is_paused()) else {
            return Ok(false);
        };
        // A leader has won before. What counts is whether it could win again, without what it only knows as the leader.
        if host.leading().is_some() {
            for action in [ServerAction::CrashSynced, ServerAction::Restart] {
                let _ = world.act(Action::Server(server, action), &mut record);
            }
        }
        let rivals = world.hosts().iter().map(Host::id).filter(|id| *id != server);
        let rivals = rivals.flat_map(|rival| {
            [MessageKind::RequestVote, MessageKind::PreVote].map(|kind| (Some(Endpoint::Server(rival)), kind))
        });
        // A client that asks again would give an earlier leader entries that it doesn't have now.
        for (from, kind) in rivals.chain([(None, MessageKind::Request)]).collect::<Vec<_>>() {
            let pattern = MessagePattern { from, to: None, kind: Some(kind) };
            let drop = ClusterAction::Intercept(pattern, Interception::Drop);
            // If there are too many rules already, rivals only make it take longer.
            let _ = world.act(Action::Cluster(drop), &mut record);
        }
        // A candidate ignores entries of earlier terms, so those on their way arrive first.
        let arrived = world.flights().map(|(_, flight)| flight.arrives).max();
        while world.next_event_at().is_some_and(|due| Some(due) <= arrived) {
            self.step(&mut world, &mut record)?;
        }
        let timeout = world.setup().of(server).config.election_timeout_max;
        // A slow clock makes each of them longer.
        let rate = world.host(server).map_or(1_000, |host| host.clock_rate().get().min(1_000));
        let timeout = timeout.as_micros() * 1_000 / u64::from(rate);
        let deadline = world.now() + Duration::from_micros(timeout * Lookahead::MAX_TIMEOUTS);
        while let Some(running) = world.server(server) {
            if running.is_leader() {
                return Ok(true);
            }
            // A rival that has voted for itself in this term would make it wait until both try again.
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
