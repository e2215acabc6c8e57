//! Starts free play with the logs of another cluster.

use experiment::Experiment;
use sim::{Action, Host, PlacedState, ServerAction, Setup, World};

use crate::act::PATIENCE_US;
use crate::{Player, Scene};

impl Player {
    /// Starts free play with the terms, votes, logs and commit indexes of the servers in `world`. All servers start as followers, with
    /// the default timers and working links.
    pub fn play_on_from(&mut self, world: &World) {
        let Setup { seed, compact_after, .. } =
            self.free_setup.take().unwrap_or(self.world().setup().clone());
        let setup = Setup { seed, compact_after, servers: world.hosts().len() as u8, ..Setup::default() };
        let mut run = Experiment::bare(setup).expect("the default setup works with any number of servers");
        for host in world.hosts() {
            let state = ServerAction::SetState(state_of(host));
            run.act(Action::Server(host.id(), state)).expect("a server has had this state");
        }
        self.begin(run);
        self.deselect();
        self.scene = Scene::Frame;
        self.set_playing(true);
        // Don't accelerate playback yet, because the visitor may want to choose the first candidate.
        self.playback.patience_us = PATIENCE_US;
    }
}

fn state_of(host: &Host) -> PlacedState {
    PlacedState {
        term: host.term(),
        voted_for: host.disk().held().voted_for,
        log: host.log().iter().map(|entry| entry.term).collect(),
        commit: host.last_commit_index(),
        ..PlacedState::default()
    }
}
