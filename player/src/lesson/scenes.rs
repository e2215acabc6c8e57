//! Going from one scene to another.

use sim::Setup;

use crate::Player;
use crate::run::with_value;
use crate::scene::Scene;

impl Player {
    /// Shows the start page, with a cluster of this setup that has a leader and keeps a value.
    pub fn welcome(&mut self, setup: &Setup) {
        self.begin(with_value(setup));
        // So that it differs from the value that all servers have.
        self.request.text = "set x 8".to_owned();
        (self.scene, self.inspection.selection) = (Scene::Welcome, None);
        self.set_playing(true);
    }

    /// Shows a scene. The run waits behind one that has no cluster.
    pub fn show_scene(&mut self, scene: Scene) {
        self.end_trial();
        if scene == Scene::Welcome {
            // The visitor's own setup may never elect a leader.
            let Setup { seed, compact_after, .. } = *self.free_setup.as_ref().unwrap_or(self.world().setup());
            self.free_setup = None;
            self.welcome(&Setup { seed, compact_after, ..Setup::default() });
        } else if scene.is_list() {
            self.set_playing(false);
        }
        self.scene = scene;
    }

    /// Shows a cluster without a lesson: the visitor's own if it is still there, or else that of the start page.
    pub fn play_freely(&mut self) {
        self.end_trial();
        if self.has_scenario() || self.world().setup().trace.is_some() {
            self.show_scene(Scene::Welcome);
        }
        // The timeline reaches the first election.
        (self.scene, self.start) = (Scene::Frame, self.run.history().begins_at());
        self.set_playing(true);
    }
}
