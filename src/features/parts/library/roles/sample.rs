//! The demo cluster in the recap of the elections chapter. It runs only until its servers agree on a leader, so that nothing moves while
//! the reader is reading.

use sim::{Action, LinkAction, Links, ServerAction, Setup, Span, Status};

use super::tracker::Tracker;
use crate::features::prelude::*;

/// The demo cluster runs this many times slower than wall-clock time.
const SLOWDOWN: u64 = 8;
/// The maximum duration that counts for one animation frame. A longer frame means that the browser stalled, and without this cap the demo
/// could skip an election.
const MAX_FRAME_US: u64 = 100_000;

/// The faults that the reader can cause in the demo cluster. Together they demonstrate every transition in the diagram. A majority of the
/// servers always remains available.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fault {
    /// Crash the leader, or restart the crashed server.
    Crash,
    /// Cut off the leader, or reconnect the cut-off server.
    Cut,
    /// Let all followers time out at once.
    Tie,
}

pub(super) struct Sample {
    pub(super) run: Experiment,
    pub(super) tracker: Tracker,
}

impl Sample {
    pub(super) fn new() -> Sample {
        // With fixed delays, servers that receive the same message change roles together. With this seed, the first election has only one
        // candidate.
        let setup = Setup {
            seed: 4,
            latency: Span::millis(10, 10),
            disk_latency: Span::millis(0, 0),
            ..Setup::default()
        };
        let (run, mut tracker) = (Experiment::bare(setup).expect("the setup is valid"), Tracker::default());
        tracker.follow(&run);
        Sample { run, tracker }
    }

    fn crashed(&self) -> Option<ServerId> {
        self.run.world().servers_where(&|host| host.server().is_none()).iter().next()
    }

    fn cut_off(&self) -> Option<ServerId> {
        cut_off(self.run.world()).iter().next()
    }

    /// The leader, unless it is cut off.
    fn leader(&self) -> Option<ServerId> {
        self.run.world().leader().filter(|leader| Some(*leader) != self.cut_off())
    }

    /// The faults, with the labels of their buttons.
    pub(super) fn faults(&self) -> [(Fault, String); 3] {
        [
            (
                Fault::Crash,
                self.crashed().map_or_else(|| tr!("Crash the leader"), |id| tr!("Restart {}", id)),
            ),
            (
                Fault::Cut,
                self.cut_off().map_or_else(|| tr!("Cut off the leader"), |id| tr!("Reconnect {}", id)),
            ),
            (Fault::Tie, tr!("Cause a tie")),
        ]
    }

    /// The actions that a fault's button performs, or `None` if the button needs a leader and there is none.
    pub(super) fn actions(&self, fault: Fault) -> Option<Vec<Action>> {
        let world = self.run.world();
        let links = |server| Links {
            from: ServerSet::from_iter([server]),
            to: player::servers::all_servers(world),
            both_ways: true,
        };
        Some(match (fault, self.crashed(), self.cut_off()) {
            (Fault::Crash, Some(server), _) => vec![Action::Server(server, ServerAction::Restart)],
            (Fault::Crash, None, _) => vec![Action::Server(self.leader()?, ServerAction::Crash)],
            (Fault::Cut, _, Some(server)) => vec![Action::Links(links(server), LinkAction::Heal)],
            (Fault::Cut, _, None) => vec![Action::Links(links(self.leader()?), LinkAction::Cut)],
            (Fault::Tie, ..) => {
                self.leader()?;
                let others = world
                    .servers_where(&|host| matches!(host.status(), Status::Follower | Status::Candidate));
                others.iter().map(|server| Action::Server(server, ServerAction::TimeOut)).collect()
            }
        })
    }

    pub(super) fn toggle(&mut self, fault: Fault) {
        for action in self.actions(fault).unwrap_or_default() {
            if self.run.act(action).is_ok() {
                self.tracker.follow(&self.run);
            }
        }
    }

    fn is_settled(&self) -> bool {
        let (leader, cut_off) = (self.leader(), self.cut_off());
        let connected = self.run.world().hosts().iter().filter(|host| Some(host.id()) != cut_off);
        leader.is_some() && connected.filter_map(Host::server).all(|server| server.leader() == leader)
    }

    pub(super) fn is_busy(&self) -> bool {
        self.tracker.is_busy() || !self.is_settled()
    }

    /// Advances the demo by `elapsed_us` of wall-clock time. The simulation is paused while a role change is being animated.
    pub(super) fn pass(&mut self, elapsed_us: u64) {
        self.tracker.pass(elapsed_us);
        if !self.tracker.is_busy() && !self.is_settled() {
            let until =
                self.run.world().now() + Duration::from_micros(elapsed_us.min(MAX_FRAME_US) / SLOWDOWN);
            self.run.run(until, u64::MAX, |run| {
                self.tracker.step(run);
                false
            });
        }
    }
}

/// The servers that have no working link to any other server.
pub(super) fn cut_off(world: &World) -> ServerSet {
    world.servers_where(&|host| player::servers::is_cut_off(world, host.id()))
}
