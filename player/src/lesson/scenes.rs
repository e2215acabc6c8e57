//! Beginners see a sentence, the cluster, and what they can do next. Everything else appears when there is a use for it.

use raft::{ServerId, ServerSet};
use scenario::{AnswerKind, QuizAnswer};
use sim::{ServerAction, Setting};

use crate::Player;
use crate::reading::{Quiz, QuizStage};
use crate::run::with_value;
use crate::scene::Scene;

/// What a click on a server does where no card opens.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClickAction {
    /// It answers a question.
    Answer(QuizAnswer),
    /// It includes the server in the answer, or excludes it.
    Choose,
    /// It crashes or restarts the server.
    Act(ServerAction),
}

impl Player {
    /// Begins with a cluster that has a leader and keeps a value, for a visitor who doesn't have all tools.
    pub fn welcome(&mut self, scene: Scene) {
        if scene != Scene::Full {
            self.begin_with_value();
            self.set_playing(!scene.is_list());
            self.scene = scene;
        }
    }

    fn begin_with_value(&mut self) {
        self.begin.load_interval = self.world().setup().load_interval.or(self.begin.load_interval);
        self.begin(with_value(self.world().setup()));
        // So that it differs from the value that all servers have.
        self.request.text = "set x 8".to_owned();
    }

    /// Shows more or less.
    pub fn show_scene(&mut self, scene: Scene) {
        self.end_trial();
        if scene == Scene::Welcome {
            self.leave_scenario();
            self.begin_with_value();
        }
        self.set_free_play(scene == Scene::Simple);
        self.set_playing(match scene {
            Scene::Lessons | Scene::For(_) | Scene::Incident | Scene::Plan => false,
            Scene::Welcome => true,
            Scene::Simple => self.is_free(),
            Scene::Full => self.is_playing(),
        });
        self.scene = scene;
        self.begin_load();
    }

    /// Beginners send each request themselves. With all tools, clients also send them automatically, whether the visitor
    /// began with all tools or comes from the first view.
    pub(crate) fn begin_load(&mut self) {
        if self.scene == Scene::Full
            && !self.has_scenario()
            && let Some(load) = self.begin.load_interval.take()
        {
            // The visitor didn't do this, so there is nothing to undo.
            let begun = self.run.act(sim::Action::Set(Setting::LoadInterval(Some(load))));
            debug_assert_eq!(begun, Ok(()), "a load can always begin");
        }
    }

    /// Crashes or restarts a server that was clicked. At the end of a lesson there is no Play button, so time passes by
    /// itself.
    pub fn click_server(&mut self, server: ServerId) {
        if let Some(ClickAction::Act(act)) = self.click_action(server) {
            self.act(sim::Action::Server(server, act));
            if !self.is_free() {
                self.set_playing(true);
            }
        }
    }

    /// What a click on a server does where no card opens.
    pub fn click_action(&self, server: ServerId) -> Option<ClickAction> {
        if let Some(Quiz { question, stage: QuizStage::Open, .. }) = self.quiz() {
            return match question.kind {
                AnswerKind::Server => {
                    Some(ClickAction::Answer(QuizAnswer::Servers(ServerSet::from_iter([server]))))
                }
                AnswerKind::Servers => Some(ClickAction::Choose),
                _ => None,
            };
        }
        let is_hands_on = !self.has_scenario() || !self.has_next_step() || self.is_trying();
        let is_running = self.world().server(server).is_some();
        let act = if is_running { ServerAction::Crash } else { ServerAction::Restart };
        (self.scene == Scene::Simple && is_hands_on).then_some(ClickAction::Act(act))
    }
}
