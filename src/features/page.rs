//! The methods of [`Page`]: the single entry point for commands, and the hooks that run after each of them.

mod homework;
mod keys;
pub(super) mod plan;
mod sequel;
mod waiting;

use experiment::SessionError;
use player::ANSWER_FIRST;
use scenario::Scenario;

use super::loading::{self, Sender};
use super::prelude::*;
use super::shared::allowed::locked;
use super::shared::options::Options;
use super::{Features, Page, exam, files, look, scenarios, time};
use crate::features::shared::availability::CheckedCommand;
use crate::features::shared::screen::{FIGURE_LINE, Redraw};
use sequel::Sequel;

impl Page {
    /// A new playground.
    pub fn new(options: &Options, seed: u64, notices: Vec<String>) -> Page {
        let (player, is_open) = options.player(seed, notices);
        let mut page = Page {
            player,
            screen: Screen::default(),
            features: Features::default(),
            ticks: Default::default(),
            unclaimed_draft: Vec::new(),
            planning: None,
        };
        let screen = &mut page.screen;
        (screen.panels, screen.tab, screen.allowed) =
            (options.panels, options.panels.first_tab(), options.controls.clone());
        screen.drafts = options.drafts.clone();
        screen.shows_tools = options.names_panels && !options.present;
        screen.motion.has_autoplay = options.autoplay.is_some();
        // If the host page's scenario can't be opened, show it in the editor, so that its author sees the errors.
        if let Some(text) =
            options.text.as_ref().filter(|text| !is_open && screen.can_edit() && Scenario::is_meant(text))
        {
            screen.then(scenarios::Command::Correct(text.clone()));
        }
        if let Some(route) = options.route.filter(|_| options.scenario.is_none()) {
            page.begin_at(route, options);
        }
        if let Some(form) = &options.plan {
            page.screen.then(super::plan::Command::Arrive(form.clone()));
        }
        if let Some(logs) = &options.logs {
            page.screen.then(exam::Command::Arrive(logs.clone()));
        }
        page.change(Player::forget_replaced_run);
        page
    }

    /// Opens the page for `route` at startup, without overriding the other settings in `options`.
    fn begin_at(&mut self, route: Route, options: &Options) {
        let is_free_play = matches!(route, Route::Playground | Route::Tool(_));
        // The cluster on the start page gets no automatic client requests, and starts at a preset moment. So that cluster can't be used if
        // `options` asks for automatic requests or for a starting moment.
        let has_own_run = options.load.is_some() || options.start.is_some() || options.pin.is_some();
        if !has_own_run {
            self.welcome();
            if is_free_play {
                self.player.play_freely();
            }
            self.player.set_playing(options.autoplay.unwrap_or(true));
        }
        match route {
            // Don't use `route.command()` for these two routes, because it would start playback.
            Route::Playground => {}
            Route::Tool(tab) => self.screen.then(look::Command::OpenByKey(tab)),
            _ => self.screen.then(route.command()),
        }
    }

    /// Runs a command from the visitor and adds its side effects to `out`. If the command is locked or unavailable, the visitor is
    /// told why.
    pub fn update(&mut self, command: impl Into<Command>, out: &mut Vec<SideEffect>) {
        let command = command.into();
        let (notice_count, is_idle) = (self.player.notices.count(), is_idle(&command));
        // Don't download the lazily loaded code for a command whose control is locked.
        let is_locked = self.screen.allowed.missing(command.control()).is_some();
        let Some(command) =
            (if is_locked { Some(command) } else { self.hold_if_needed(command, Sender::Visitor) })
        else {
            return self.update_missing();
        };
        if let Some(why) = self.lock(&command) {
            self.player.notify(why);
        } else if let Availability::Disabled(why) = self.availability_in_lesson(&command) {
            self.player.refuse(why);
            out.extend(
                (why == Unavailable::Message(ANSWER_FIRST)).then_some(SideEffect::Focus(Focus::Answers)),
            );
        } else {
            if matches!(command, Command::Lesson(_)) && !is_idle {
                self.uncover();
            }
            let runs = self.player.runs();
            let sequel = Sequel::of(&command);
            let events = self.player.world().events();
            self.execute(command, out);
            if runs != self.player.runs() && !self.player.keeps_card_of_session() {
                self.uncover();
            }
            if let Some(sequel) = sequel
                && events < self.player.world().events()
            {
                self.show_consequences(sequel, out);
            }
        }
        if !is_idle {
            self.player.drop_notices(notice_count);
        }
    }

    /// Runs a command of the host page and adds its side effects to `out`. Locks and availability aren't checked.
    pub fn update_for_host(&mut self, command: impl Into<Command>, out: &mut Vec<SideEffect>) {
        let command = command.into();
        // A download that ends, and a frame, may complete something that the visitor has begun.
        let is_own = !matches!(command, Command::Loading(_) | Command::Time(_));
        let runs = self.player.runs();
        self.execute(command, out);
        if is_own && runs != self.player.runs() {
            self.player.forget_replaced_run();
        }
    }

    fn execute(&mut self, command: Command, out: &mut Vec<SideEffect>) {
        let scene = self.player.scene;
        let has_ended = matches!(command, Command::Loading(loading::Command::Ended(..)));
        match command {
            Command::Time(time::Command::Pass(elapsed_us)) => self.tick(elapsed_us),
            command => {
                self.run(command);
                self.settle();
            }
        }
        // Some commands wait for a lazily loaded chunk of code. Retry them when a download ends. Also retry them if no chunk is missing any
        // more: a download may have failed here, but another playground on the page may have loaded the same chunk since.
        if has_ended || self.is_holding() && self.features.loading.missing.is_empty() {
            self.release(out);
        }
        if scene != Scene::Frame
            && self.player.scene == Scene::Frame
            && self.screen.effects.iter().all(|effect| !matches!(effect, SideEffect::Focus(_)))
        {
            // The whole page has been replaced, and a screen reader wouldn't read any of it unless the focus moves there.
            self.screen.focus(Focus::Lesson);
        }
        out.append(&mut self.screen.effects);
    }

    /// Applies `change` directly to the player, and then dispatches the resulting events as after a command. Use this method if no command
    /// does what you need.
    pub fn change<T>(&mut self, change: impl FnOnce(&mut Player) -> T) -> T {
        let result = change(&mut self.player);
        self.settle();
        result
    }

    fn run(&mut self, command: Command) {
        if let Some(command) = self.hold_if_needed(command.redirect(self).unwrap_or(command), Sender::Host) {
            command.run(self);
        }
    }

    fn tick(&mut self, elapsed_us: u64) {
        let (was_under_way, wanted_frames) = (self.player.is_under_way(), self.wants_frames());
        let Page { player, screen, features, planning, .. } = self;
        let plan = planning.as_mut().and_then(|go_on| go_on());
        let is_planned = plan.is_some();
        if is_planned {
            (screen.plan, *planning) = (plan, None);
        }
        player.frame(elapsed_us, &mut |run| features.on_step(run));
        features.each_mut().for_each(|feature| feature.tick(elapsed_us, player, screen));
        self.settle();
        self.screen.redraw = match () {
            () if is_planned => Redraw::All,
            // During a jump, the moments pass too fast to read, and drawing each one would slow the jump down.
            () if self.player.is_under_way() => Redraw::Played(0),
            // A jump in time or a feature's background work has just ended. There may be no later animation frame to show the result, so
            // redraw everything.
            () if was_under_way || wanted_frames && !self.wants_frames() => Redraw::All,
            () => Redraw::Played(elapsed_us),
        };
    }

    /// Dispatches the player's events to all features and runs follow-up commands, until none are left.
    fn settle(&mut self) {
        self.instantiate_parts();
        loop {
            let Page { player, screen, features, unclaimed_draft, .. } = self;
            player.settle();
            let events = player.take_events();
            for event in &events {
                screen.on_event(event, player);
                // Restore the session's unfinished edits to a figure (a recorded run with captions) only if no such edits are pending.
                // Otherwise the browser's *Back* button would replace newer edits with older ones.
                if let PlayerEvent::Reopened(source, view) = event
                    && source.is_restore()
                    && unclaimed_draft.is_empty()
                {
                    unclaimed_draft.extend(view.iter().filter(|line| line.starts_with(FIGURE_LINE)).cloned());
                }
                for feature in features.each_mut() {
                    if let PlayerEvent::RunBegan = event {
                        feature.begin_run();
                    }
                    feature.on_event(event, player, screen);
                }
            }
            match screen.next.pop_front() {
                Some(command) => self.run(command),
                None if events.is_empty() => break,
                None => {}
            }
        }
        let Page { player, screen, features, ticks, unclaimed_draft, planning } = self;
        features.each_mut().for_each(|feature| feature.claim_draft(unclaimed_draft));
        player.attach_account();
        plan::sync(player, screen, planning);
        features.each_mut().for_each(|feature| feature.sync(player, screen));
        ticks.update(player, screen);
        let is_decorative =
            player.scene == Scene::Welcome && screen.motion.is_reduced && !player.has_changed_run();
        let is_choosing = screen.has_any_dialog() || features.cluster.awaits_choice(player, screen);
        player.set_waiting(is_choosing || screen.location.is_unpacking || is_decorative);
        if screen.drafts.take_change() {
            screen.effects.push(SideEffect::SaveDrafts);
        }
        if std::mem::take(&mut screen.preferences.has_changed) {
            let mut lines = Vec::new();
            features.each().for_each(|feature| feature.preferences(player, screen, &mut lines));
            lines.extend_from_slice(&screen.preferences.unclaimed);
            screen.effects.push(SideEffect::SavePreferences(lines.join("\n")));
        }
        self.update_missing();
    }

    /// Restores the preferences from an earlier visit. Unknown lines are kept, because they may belong to a feature that hasn't loaded yet.
    pub fn restore_preferences(&mut self, preferences: &str) {
        let Page { player, screen, features, .. } = self;
        for line in preferences.lines() {
            if !features.each_mut().any(|feature| feature.restore_preference(line, player, screen)) {
                screen.preferences.unclaimed.push(line.to_owned());
            }
        }
    }

    /// Shows the start page, for a visit without settings.
    pub fn welcome(&mut self) {
        let setup = self.player.world().setup().clone();
        self.change(|player| player.welcome(&setup));
    }

    /// Whether the page needs animation frames, for the player or for a busy feature.
    pub fn wants_frames(&self) -> bool {
        self.player.wants_frames() || self.is_busy()
    }

    /// Whether a feature or the layout plan has work for the next animation frame.
    pub fn is_busy(&self) -> bool {
        self.planning.is_some() || self.features.each().any(Feature::is_busy)
    }

    /// The session as text, for links, files and reloads.
    ///
    /// # Errors
    ///
    /// If the beginning of the run is no longer in memory.
    pub fn session(&self) -> Result<String, SessionError> {
        self.screen.session(&self.player)
    }

    /// The session to restore after a reload. Unlike a shared link, it includes the visitor's answers, and the figure that they are editing.
    pub(crate) fn own_session(&self) -> Result<String, SessionError> {
        let draft = self.features.each().find_map(Feature::draft).unwrap_or(&self.unclaimed_draft);
        self.screen.session_with_draft(&[&self.player.lines_of_answers(), draft].concat(), &self.player)
    }

    /// The index of the current step, if that step has a question to answer or a task to solve.
    pub fn open_turn(&self) -> Option<usize> {
        let player = &self.player;
        let is_task = self.screen.mode(player) == Mode::Lesson(Phase::Task) && !player.shows.to_class;
        (player.waits_for_answer() || is_task).then(|| player.sentence().unwrap_or_default())
    }

    /// Where to move the focus when the focused element disappears. If the element was a message that has arrived, the focus moves to the
    /// receiving server. Otherwise, if the tools are open, the focus moves to the playground's root element. If the tools are closed, it
    /// moves to the open question or task, or else to the main button.
    pub fn focus_after_loss(&self) -> Focus {
        match self.features.message.focus_next {
            Some(server) => Focus::On(Selected::Server(server)),
            None if self.screen.detail(&self.player) == Detail::Tools => Focus::Root,
            None => Focus::Turn,
        }
    }

    /// If the visitor may not run `command`, returns the notice that says which control is locked.
    pub fn lock(&self, command: &Command) -> Option<String> {
        self.screen.allowed.missing(command.control()).or_else(|| command.missing(self)).map(locked)
    }

    /// Whether a command is available at the moment.
    pub fn availability(&self, command: &Command) -> Availability {
        let control = command.control();
        let is_hidden = control
            .panel
            .is_some_and(|panel| self.player.presents_lesson() || !self.screen.panels.has(panel));
        if is_hidden || self.screen.allowed.missing(control).is_some() {
            Availability::Hidden
        } else {
            self.availability_in_lesson(command)
        }
    }

    /// Pairs `command` with the reason why it is unavailable, if there is one.
    pub(crate) fn checked(&self, command: Command) -> CheckedCommand {
        let refusal = match self.availability(&command) {
            Availability::Disabled(why) => Some(why),
            Availability::Hidden => {
                self.screen.allowed.missing(command.control()).map(|_| Unavailable::Locked)
            }
            Availability::Enabled => None,
        };
        (command, refusal)
    }
}

/// Whether a command is sent automatically, rather than by an action of the visitor. Such a command doesn't dismiss notices.
fn is_idle(command: &Command) -> bool {
    command.control().is_idle
        || matches!(command, Command::Files(files::Command::OpenChunk(part)) if 0 < part.from)
}

#[cfg(test)]
impl Page {
    pub(crate) fn state<S: super::FeatureState>(&self) -> &S {
        S::of(self)
    }

    pub(crate) fn state_mut<S: 'static>(&mut self) -> &mut S {
        let mut states = self.features.lazy.iter_mut().flatten();
        states
            .find_map(|state| (&mut **state as &mut dyn std::any::Any).downcast_mut())
            .expect("its part is there")
    }
}

#[cfg(test)]
mod tests;
