//! Continuous fault injection, for auto-play.

use raft::{Duration, Time};
use sim::{Action, World};

use crate::generator::ActionGenerator;
use crate::plan::{Kind, Plan};

/// A generator of random faults that are easy to follow: crashes, partitions and cut links, and their repair.
#[derive(Clone, Debug)]
pub struct Trouble {
    generator: ActionGenerator,
    next: Time,
}

impl Trouble {
    /// Repairs are more frequent than faults, so there is a leader most of the time.
    const SHARES: [(Kind, u64); 6] = [
        (Kind::Crash, 3),
        (Kind::Restart, 5),
        (Kind::Partition, 2),
        (Kind::Cut, 2),
        (Kind::Heal, 5),
        (Kind::TimeOut, 1),
    ];

    /// Starts generating faults for a world.
    #[must_use]
    pub fn new(world: &World) -> Trouble {
        let pause = Duration::from_micros(world.setup().config.election_timeout_max.as_micros() * 3 / 2);
        let plan = Plan { shares: Trouble::SHARES.into(), pause, ..Plan::new(world.digest()) };
        let mut generator = ActionGenerator::new(&plan);
        Trouble { next: generator.next_after(world.now()), generator }
    }

    /// The next fault, if it is due. The world may refuse it.
    pub fn next(&mut self, world: &World) -> Option<Action> {
        if world.now() < self.next {
            return None;
        }
        self.next = self.generator.next_after(world.now());
        self.generator.roll(world)
    }
}
