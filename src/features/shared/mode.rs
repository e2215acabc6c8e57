//! The current mode of the UI. It is computed only here, and determines the text, buttons and style of the whole layout.

use player::{Player, Scene};

use super::panels::Panel;
use super::plan::Plan;
use super::screen::{Detail, Screen};
use crate::features::Tab;

/// What the visitor is currently doing in the playground.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mode {
    /// On the start page.
    Welcome,
    /// In free play, where the visitor acts on the cluster with four buttons.
    Playing,
    /// Watching a run that has no lesson steps and no action buttons. This applies to a run of the visitor's own Raft code, to an opened
    /// log file, and to a host page that shows only a few panels.
    Watching,
    /// Experimenting with a separate cluster to explore a lesson's question (*Try it*). The lesson is paused meanwhile.
    Trying,
    /// In a lesson, or in any other scenario with something to read.
    Lesson(Phase),
}

/// The state that the reader has reached in a lesson.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Phase {
    /// The reader is at a step, or the run is playing on to the next step.
    Reading,
    /// Playback is paused until the reader answers a question.
    Asked,
    /// The reader has answered a question. The run is showing, or has shown, whether the answer is right.
    Answered,
    /// The run is playing out the consequences of a wrong answer.
    Detour,
    /// The run has finished playing out the consequences of a wrong answer.
    Refuted,
    /// The reader has changed the cluster so that the lesson can't go on.
    OffCourse,
    /// The reader works on a task.
    Task,
    /// The reader has broken a rule of the task.
    Failed,
    /// The task is solved. The reader can turn on the missing Raft rule and replay the same actions.
    Solved,
    /// The actions with which the reader solved the task are being replayed.
    Replaying,
    /// There is nothing left to do.
    Finished,
}

impl Mode {
    /// The value of the layout's `data-mode` attribute in this mode.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Mode::Welcome => "welcome",
            Mode::Playing => "playing",
            Mode::Watching => "watching",
            Mode::Trying => "trying",
            Mode::Lesson(Phase::Reading) => "reading",
            Mode::Lesson(Phase::Asked) => "asked",
            Mode::Lesson(Phase::Answered) => "answered",
            Mode::Lesson(Phase::Detour) => "detour",
            Mode::Lesson(Phase::Refuted) => "refuted",
            Mode::Lesson(Phase::OffCourse) => "off-course",
            Mode::Lesson(Phase::Task) => "task",
            Mode::Lesson(Phase::Failed) => "failed",
            Mode::Lesson(Phase::Solved) => "solved",
            Mode::Lesson(Phase::Replaying) => "replaying",
            Mode::Lesson(Phase::Finished) => "finished",
        }
    }
}

impl Phase {
    fn of(player: &Player) -> Phase {
        if player.waits_for_answer() {
            Phase::Asked
        } else if player.is_at_end_of_detour() {
            Phase::Refuted
        } else if player.replay_offer().is_some() {
            Phase::Solved
        } else if player.has_diverged() {
            if player.is_at_task() { Phase::Failed } else { Phase::OffCourse }
        } else if !player.has_next_step() {
            if player.has_reached_goals() { Phase::Finished } else { Phase::Task }
        } else if player.quiz().is_some() {
            Phase::Answered
        } else if player.is_on_detour() {
            Phase::Detour
        } else if player.is_replaying_moves() {
            Phase::Replaying
        } else {
            Phase::Reading
        }
    }
}

impl Screen {
    /// The layout plan of the open lesson. Returns `None` outside a lesson, and while the tools are open, because the tools have
    /// their own layout.
    pub(crate) fn plan_of_frame(&self, player: &Player) -> Option<&Plan> {
        let is_led = matches!(self.mode(player), Mode::Lesson(_) | Mode::Trying);
        self.plan.as_deref().filter(|_| is_led && self.detail(player) != Detail::Tools)
    }

    /// Determines the current mode from the player's state and the visible panels.
    pub fn mode(&self, player: &Player) -> Mode {
        if player.scene == Scene::Welcome {
            Mode::Welcome
        } else if !self.panels.shows(Panel::Caption) {
            Mode::Watching
        } else if player.is_trying() {
            Mode::Trying
        } else if player.has_words() {
            Mode::Lesson(Phase::of(player))
        } else if self.offers_actions(player) && !player.only_watches() {
            Mode::Playing
        } else {
            Mode::Watching
        }
    }

    /// Whether the layout shows the *More* menu.
    pub(crate) fn has_more(&self, player: &Player) -> bool {
        let has_items = || {
            self.panels.shows(Panel::Header)
                || self.panels.shows(Panel::Transport)
                || !self.has_toolbar(player)
        };
        self.plays_by_hand(player) || self.detail(player) == Detail::Tools && has_items()
    }

    /// Whether the buttons for requests and for the network get a separate toolbar. They do when the layout has no other action buttons.
    pub(crate) fn has_toolbar(&self, player: &Player) -> bool {
        self.mode(player) == Mode::Watching && !player.has_guests()
    }

    fn offers_actions(&self, player: &Player) -> bool {
        // If the host page hides the server's card, assume that it doesn't want any other buttons that act on a server either.
        let has_panels = self.panels.shows(Panel::Card)
            && self.panels.shows(Panel::Tab(Tab::Logs))
            && self.open_panel() != Tab::Logs;
        !player.has_guests() && (self.detail(player) != Detail::Tools || has_panels && !player.shows_trace())
    }
}
