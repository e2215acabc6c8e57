//! Switches between the page's top-level views (`Scene`).

use sim::Setup;

use crate::Player;
use crate::run::with_value;
use crate::scene::Scene;

impl Player {
    /// Shows the start page. Its cluster uses `setup`, and already has a leader and a stored value.
    pub fn welcome(&mut self, setup: &Setup) {
        self.begin(with_value(setup));
        self.forget_replaced_run();
        // Suggest a value that differs from the value that all servers already store.
        self.request.text = "set x 8".to_owned();
        (self.scene, self.inspection.selection) = (Scene::Welcome, None);
        self.set_playing(true);
    }

    /// Shows a scene. If the scene doesn't display the cluster, the run is paused.
    pub fn show_scene(&mut self, scene: Scene) {
        self.end_trial();
        if scene == Scene::Welcome {
            // Use mostly default settings for the start page's cluster, because a cluster with the visitor's settings may never elect a
            // leader.
            let Setup { seed, compact_after, .. } = *self.free_setup.as_ref().unwrap_or(self.world().setup());
            self.free_setup = None;
            self.welcome(&Setup { seed, compact_after, ..Setup::default() });
        } else if scene.is_list() {
            self.set_playing(false);
        }
        self.scene = scene;
    }

    /// Shows a cluster without a lesson. Keeps the visitor's own cluster if it is still open, and otherwise uses the start page's
    /// cluster.
    pub fn play_freely(&mut self) {
        self.end_trial();
        if self.has_scenario() || self.world().setup().trace.is_some() {
            self.show_scene(Scene::Welcome);
        }
        // Move `start` back to the beginning of the history, so that the timeline includes the first election.
        (self.scene, self.start) = (Scene::Frame, self.run.history().begins_at());
        self.set_playing(true);
    }
}
