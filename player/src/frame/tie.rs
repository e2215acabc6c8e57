//! In free play, playback briefly pauses at a split vote, so that the visitor has time to read about it.

use experiment::Experiment;
use raft::{Body, Message};
use sim::Packet;

use crate::Player;
use crate::account::{Account, Election};

pub(super) const REST_US: u64 = 2_000_000;

/// Whether an election that the visitor has caused is tied, and all granted votes have arrived.
pub(super) fn is_tied(run: &Experiment) -> bool {
    let Some(episode) = Account::of(run).and_then(Account::open_election) else { return false };
    let Some(round) = episode.election().and_then(Election::standing_tie) else { return false };
    let may_count = |packet: &Packet| match packet {
        Packet::Raft(Message { body: Body::RequestVoteReply(reply), .. }) => reply.vote_granted,
        Packet::Raft(Message { body: Body::RequestVote(_), .. }) => true,
        _ => false,
    };
    let world = run.world();
    episode.last_action.is_some()
        && world.highest_term() == round.term
        && world.hosts().iter().all(|host| host.disk().writing() == 0)
        && !world.flights().any(|(_, flight)| may_count(&flight.packet))
}

impl Player {
    /// Counts down the pause at a split vote, and returns whether virtual time must stand still in this frame.
    pub(super) fn rests_at_tie(&mut self, elapsed_us: u64) -> bool {
        let left_us = self.playback.tie_us.saturating_sub(elapsed_us);
        self.playback.tie_us = if left_us > 0 && is_tied(&self.run) { left_us } else { 0 };
        self.playback.tie_us > 0
    }
}

#[cfg(test)]
mod tests {
    use raft::ServerId;
    use sim::{Action, ServerAction, Setup};

    use super::*;

    #[test]
    fn a_tie_stays_for_two_seconds_and_then_time_goes_on() {
        const FRAME_US: u64 = 50_000;
        let mut player = Player::new(Setup { servers: 2, ..Setup::default() });
        for number in [1, 2] {
            player.act(Action::Server(ServerId::new(number), ServerAction::TimeOut));
        }
        player.set_playing(true);
        let mut resting_frames = 0;
        while player.world().highest_term().0 < 2 {
            let before = player.world().now();
            player.frame(FRAME_US, &mut |_| {});
            resting_frames += u64::from(player.world().now() == before);
        }
        assert_eq!(resting_frames + 1, REST_US / FRAME_US);
    }
}
