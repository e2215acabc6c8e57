//! The UI state that features share, and their queues of side effects and follow-up commands.

use std::collections::VecDeque;

use experiment::SessionError;
use player::{Notice, Player, PlayerEvent, Scene};
use raft::Time;
use trials::Chance;

use super::allowed::Allowed;
use super::filter::Filter;
use super::need::Need;
use super::pace::SteadyPace;
use super::panels::{Panel, Panels, ScenarioTab};
use crate::effect::{Focus, SideEffect};
use crate::features::{Command, Part, Tab};

/// The UI state that several features share. The player doesn't have it, because it knows no panels and no browser.
#[derive(Default)]
pub struct Screen {
    /// The panels that the host page shows.
    pub panels: Panels,
    /// The open panel beside the stage.
    pub tab: Tab,
    /// The controls that are not locked.
    pub allowed: Allowed,
    /// The address of the page that links lead to.
    pub address: String,
    /// Whether the playground may change the address of its page.
    pub has_address: bool,
    /// Whether messages jump instead of moving smoothly.
    pub reduced_motion: bool,
    /// Whether full screen was requested, which needs a key or a click.
    pub(crate) has_tried_full_screen: bool,
    /// Whether the browser is unpacking a link.
    pub(crate) is_unpacking: bool,
    /// The state that lazy features publish.
    pub(crate) tools: ToolFacts,
    /// Which events are listed.
    pub(crate) filter: Filter,

    /// Steady playback, which the browser can continue by itself.
    pub(crate) pace: Option<SteadyPace>,
    /// The name of the open dialog, and the number of notices before it.
    dialog: Option<(&'static str, u64)>,
    /// The side effects that the app is to carry out.
    pub(crate) effects: Vec<SideEffect>,
    /// What the latest command may have changed.
    pub(crate) redraw: Redraw,
    /// The preferences that belong to no feature.
    pub(crate) preferences: Preferences,
    /// The follow-up commands, which run after the current one.
    pub(in crate::features) next: VecDeque<Command>,
}

/// The state that lazy features publish for the rest of the page, which can't call their code.
#[derive(Default)]
pub(crate) struct ToolFacts {
    /// Whether nothing may say what is wrong with the servers, because the visitor wants to find out.
    pub(crate) keeps_secret: bool,
    /// Whether the stage shows a test on broken and on correct servers.
    pub(crate) shows_both_runs: bool,
    /// The open tab of the Scenario panel.
    pub(crate) scenario_tab: ScenarioTab,
    /// Whether the run is one of a plan, which the visitor can go back to.
    pub(crate) plays_plan: bool,
    /// Whether there are logs of a cluster to go back to.
    pub(crate) has_incident: bool,
    /// The time that the space–time diagram shows, while it is open.
    pub(crate) window: Option<[Time; 2]>,
    /// The chances at earlier moments of this branch, if they were asked for.
    pub(crate) chances: Vec<Chance>,
    /// How much of a large log of a cluster is read, in percent.
    pub(crate) percent_read: Option<u64>,
}

/// The visitor's preferences, apart from those that a feature keeps.
#[derive(Default)]
pub(crate) struct Preferences {
    /// Whether the visitor has switched single-character shortcuts off.
    pub(crate) ignores_characters: bool,
    /// The stored lines that no feature has read yet. They are written back, because they may belong to a part that this
    /// visit doesn't load.
    pub(crate) unclaimed: Vec<String>,
    /// Whether any preference has changed.
    pub(crate) has_changed: bool,
}

/// What a command may have changed.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) enum Redraw {
    /// Anything. The result of an action must be visible at once.
    #[default]
    All,
    /// Only the open panel.
    Panel,
    /// Only what playback changes in this much wall-clock time.
    Played(u64),
    /// Nothing before the next frame.
    Nothing,
}

impl Screen {
    /// Queues a command, usually another feature's, to run after the current one. Locks don't apply to it.
    pub(crate) fn then(&mut self, command: impl Into<Command>) {
        self.next.push_back(command.into());
    }

    /// Moves the focus after the next rendering.
    pub(crate) fn focus(&mut self, focus: Focus) {
        self.effects.push(SideEffect::Focus(focus));
    }

    pub(in crate::features) fn on_event(&mut self, event: &PlayerEvent, player: &Player) {
        match event {
            PlayerEvent::RunBegan => (self.filter.rule, self.dialog, self.is_unpacking) = (None, None, false),
            PlayerEvent::LessonChosen if self.tab == Tab::Scenario => self.tab = self.panels.first_tab(),
            PlayerEvent::Reopened(source, view) => self.restore_view(view, source.is_restore()),
            PlayerEvent::Answered(request, answer) => {
                self.effects.push(SideEffect::Answer(*request, answer.clone()))
            }
            PlayerEvent::GuestActionsRequested(statements) => {
                self.effects.push(SideEffect::ActOnGuests(statements.clone()))
            }
            PlayerEvent::LessonFinished => self.save_progress(player),
            _ => {}
        }
    }

    pub(crate) fn save_progress(&mut self, player: &Player) {
        self.effects.push(SideEffect::SaveProgress(player.progress.text()));
    }

    // ── Panels ──

    /// The panels that are visible now.
    pub fn visible(&self, player: &Player) -> Panels {
        let logs = Panel::Tab(Tab::Logs);
        match player.scene {
            _ if player.is_presenting && !player.is_plain() => self.panels.only(&[Panel::Caption, logs]),
            Scene::Full => self.panels,
            Scene::Simple if !player.is_plain() => self.panels.only(&[Panel::Caption, Panel::Card, logs]),
            _ => self.panels.only(&[Panel::Caption]),
        }
    }

    /// The open panel below the logs. On narrow screens it may be the logs.
    pub fn open_panel(&self) -> Tab {
        if self.tab == Tab::Logs { self.panels.below_logs() } else { self.tab }
    }

    /// The parts that draw a panel.
    pub(crate) fn needs_for(&self, tab: Tab) -> Vec<Need> {
        let is_catching = tab == Tab::Scenario && self.tools.scenario_tab == ScenarioTab::Catch;
        tab.entry().pane.need().into_iter().chain(is_catching.then_some(Need::Part(Part::Catch))).collect()
    }

    /// Whether a panel is open.
    pub fn is_open(&self, tab: Tab) -> bool {
        self.open_panel() == tab
    }

    /// Whether the visitor reads the latest event in the list, so that the caption doesn't repeat it.
    pub(crate) fn lists_events(&self, player: &Player) -> bool {
        self.tab == Tab::Why && self.visible(player).shows(Panel::Tab(Tab::Why))
    }

    /// Opens a panel beside the stage, unless it is hidden.
    pub(crate) fn open_tab(&mut self, tab: Tab) {
        if self.panels.shows(Panel::Tab(tab)) {
            self.tab = tab;
        }
    }

    /// Opens a panel from elsewhere than its tab, and focuses it so that a screen reader announces it.
    pub(crate) fn enter_tab(&mut self, tab: Tab) {
        let before = self.open_panel();
        self.open_tab(tab);
        if self.open_panel() != before {
            self.focus(Focus::Panel);
        }
    }

    /// Whether the visitor can see a text and the errors in it.
    pub(crate) fn can_edit(&self) -> bool {
        self.panels.shows(Panel::Tab(Tab::Scenario)) && self.allowed.allows("show-text")
    }

    // ── Dialogs ──

    /// Whether a dialog is open. Nothing behind it can be used.
    pub fn has_any_dialog(&self) -> bool {
        self.dialog.is_some()
    }

    pub(crate) fn has_dialog(&self, name: &str) -> bool {
        self.dialog.is_some_and(|(open, _)| open == name)
    }

    /// Opens a dialog instead of any other.
    pub(crate) fn open_dialog(&mut self, name: &'static str, player: &Player) {
        self.dialog = Some((name, player.notices.count()));
        self.focus(Focus::Dialog);
    }

    /// Closes the open dialog with its notices, and returns the focus to where it was before.
    pub(crate) fn close_dialog(&mut self, player: &mut Player) {
        if let Some((_, notice_count)) = self.dialog.take() {
            player.notices.drop_since(notice_count);
            self.focus(Focus::Back);
        }
    }

    /// The latest notice since the dialog was opened.
    pub(crate) fn notice_in_dialog<'a>(&self, player: &'a Player) -> Option<&'a Notice> {
        player.notices.since(self.dialog?.1)
    }

    // ── Sessions ──

    /// The session as text, for links, files and reloads.
    ///
    /// # Errors
    ///
    /// If the beginning of the run is no longer in memory.
    pub fn session(&self, player: &Player) -> Result<String, SessionError> {
        self.session_with(self.view(player), player)
    }

    /// The lines of a session for the open panel and the speed.
    pub(crate) fn view(&self, player: &Player) -> Vec<String> {
        vec![format!("tab {}", self.tab.name()), format!("speed {}", player.speed())]
    }

    /// The session as text, with these lines for the state of the view.
    pub(crate) fn session_with(
        &self,
        mut view: Vec<String>,
        player: &Player,
    ) -> Result<String, SessionError> {
        view.extend(self.filter.routine.then(|| "routine".to_owned()));
        player.session_with(view)
    }

    fn restore_view(&mut self, view: &[String], is_restore: bool) {
        self.filter.routine = view.iter().any(|line| line.split(' ').next() == Some("routine"));
        for name in view.iter().filter_map(|line| line.strip_prefix("tab ")) {
            // A shared moment opens with its explanation, not with the list of lessons.
            let is_for_all = |tab: &Tab| *tab != Tab::Compare && (is_restore || *tab != Tab::Scenario);
            let tab = Tab::ALL.iter().copied().find(|tab| tab.name() == name).filter(is_for_all);
            self.open_tab(tab.unwrap_or(self.panels.first_tab()));
        }
    }
}
