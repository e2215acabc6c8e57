//! On the start page a client writes again and again, so that there is something to watch, and something to lose.

use raft::{Duration, Time};

use crate::{Player, Scene};

/// From an answer to the next write: long enough to see that the cell has turned full.
const REST: Duration = Duration::from_millis(30);

impl Player {
    /// When the next write is due; `None` while one is open.
    pub(super) fn next_write(&self) -> Option<Time> {
        let latest =
            self.run.operations().latest(self.request.client).filter(|_| self.scene == Scene::Welcome);
        let (end, _) = latest?.end?;
        Some(self.world().now().max(end.at + REST))
    }

    /// Sends the next write if it is due. It isn't the visitor's action, so there is nothing to undo.
    pub(super) fn write_if_due(&mut self) {
        if self.next_write() == Some(self.world().now())
            && let Ok(write) = self.request.ask(self.leader_for_request())
            && self.act_without_undo(write).is_ok()
        {
            self.request.count_up();
        }
    }
}

#[cfg(test)]
mod tests {
    use sim::{Key, Setup};

    use super::*;

    /// The start page after half a minute in frames of this length.
    fn watched(frame_us: u64) -> Player {
        let mut player = Player::new(Setup::default());
        player.welcome(&Setup { seed: 198, ..Setup::default() });
        for _ in 0..30_000_000 / frame_us {
            player.frame(frame_us, &mut |_| {});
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
        assert!(Some(11) < player.world().hosts()[0].key_value().get(Key::new("x").unwrap()));
        assert_eq!(calls(&player), calls(&watched(200_000)));
        assert!(!player.can_undo());
        let written = player.run.operations().count();
        player.play_freely();
        (0..100).for_each(|_| player.frame(200_000, &mut |_| {}));
        assert_eq!(player.run.operations().count(), written);
    }
}
