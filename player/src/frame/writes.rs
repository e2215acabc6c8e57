//! On the start page, a client keeps sending writes, so that the visitor has something to watch and the cluster has data that it could
//! lose.
//!
//! The client is a one-shot client, which never retries. A retry could apply a write twice unless sessions are on (§8), and free play
//! inherits this cluster. So if a write gets no answer, the client abandons the write and sends the next value to the next leader.

use experiment::Fate;
use raft::{Duration, Time};
use scenario::Instruction;
use sim::{Action, ClusterAction, Operation, World};

use crate::run::is_own_write;
use crate::{Player, Scene};

/// The delay between an answer or an election and the next write. It is long enough for the visitor to see the result.
const REST: Duration = Duration::from_millis(30);

/// Recognizes the page's automatic writes among the actions of a session. These writes are allowed even if the host page has locked the
/// control for sending requests, because the visitor didn't send them.
#[derive(Default)]
pub struct OwnWrites {
    /// How many automatic writes the session has contained so far.
    count: i64,
}

impl OwnWrites {
    /// Whether `instruction` sends the page's next automatic write, or abandons such a write. Call this for each action of the session, in
    /// order.
    pub fn accepts(&mut self, instruction: &Instruction) -> bool {
        match *instruction {
            Instruction::GiveUp(client) => client == World::START_PAGE,
            Instruction::Request { client, operation, .. } => {
                let is_own = is_own_write(client, operation, self.count);
                self.count += i64::from(is_own);
                is_own
            }
            _ => false,
        }
    }
}

impl Player {
    /// The virtual time at which the current animation frame must stop simulating, so that it doesn't skip past the next automatic write.
    /// `None` except on the start page.
    pub(super) fn write_horizon(&self) -> Option<Time> {
        // If no write is scheduled yet, at least `REST` will pass before the next write is due.
        (self.scene == Scene::Welcome).then(|| self.next_write().unwrap_or(self.world().now() + REST))
    }

    /// When the next write is due. Returns `None` while the previous write can still be answered, or while there is no leader.
    fn next_write(&self) -> Option<Time> {
        let chronicle = self.run.chronicle();
        let previous = chronicle.receipts().next_back()?;
        let (won, ..) = chronicle.elections().win?;
        let is_ready = previous.fate != Fate::Waiting && self.world().leader().is_some();
        is_ready.then(|| self.world().now().max(previous.changed.max(won).at + REST))
    }

    /// Sends the next write if it is due. The write isn't the visitor's action, so it isn't recorded for undo.
    pub(super) fn write_if_due(&mut self) {
        if self.scene != Scene::Welcome || self.next_write() != Some(self.world().now()) {
            return;
        }
        // Derive the value from the previous write in the run, so that the values keep rising after a reload.
        let Some(previous) = self.run.chronicle().receipts().next_back() else { return };
        let Operation::Set { key, value } = previous.operation else { return };
        let client = World::START_PAGE;
        let operation = Operation::Set { key, value: value.saturating_add(1) };
        let give_up = previous.is_open(self.world()).then_some(ClusterAction::GiveUp(previous.client));
        let write = ClusterAction::Request { client, via: None, operation };
        let mut actions = give_up.into_iter().chain([write]).map(Action::Cluster);
        if actions.try_for_each(|action| self.act_without_undo(action)).is_ok() {
            self.request.text = operation.to_string();
            self.request.count_up();
        }
    }
}

#[cfg(test)]
mod tests {
    use sim::{Key, ServerAction, Setup};

    use super::*;

    /// Plays the start page for half a minute in frames of `frame_us` each, and crashes the leader during the second write.
    fn watched(frame_us: u64) -> Player {
        let mut player = Player::new(Setup::default());
        player.welcome(&Setup { seed: 198, ..Setup::default() });
        for _ in 0..30_000_000 / frame_us {
            let written = player.run.operations().count();
            player.frame(frame_us, &mut |_| {});
            if written == 2 && player.run.operations().count() == 3 {
                let leader = player.world().leader().unwrap();
                player.act(Action::Server(leader, ServerAction::Crash));
            }
            player.settle();
        }
        player
    }

    fn calls(player: &Player) -> Vec<Time> {
        player.run.operations().iter().map(|asked| asked.called.at).take(6).collect()
    }

    #[test]
    fn writes_flow_on_the_start_page_at_any_frame_rate_and_stop_in_free_play() {
        let mut player = watched(16_000);
        let leader = player.world().host(player.world().leader().unwrap()).unwrap();
        assert!(Some(11) < leader.key_value().get(Key::new("x").unwrap()));
        assert_eq!(calls(&player), calls(&watched(200_000)));
        let intervention = player.run.chronicle().intervention();
        assert!(
            matches!(intervention, Some((_, Action::Server(..)))),
            "the crash is the visitor's only action"
        );
        let written = player.run.operations().count();
        player.play_freely();
        (0..100).for_each(|_| player.frame(200_000, &mut |_| {}));
        assert_eq!(player.run.operations().count(), written);
    }
}
