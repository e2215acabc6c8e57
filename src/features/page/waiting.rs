//! Commands and views that wait for a download.
//!
//! Commands that change the view, or that need a chunk of code or a lesson, are queued in order, so that the visitor's last choice wins.
//! All other commands run at once, so that the cluster can be used during a download.

use lessons::Stop;

use crate::features::loading::Sender;
use crate::features::prelude::*;
use crate::features::{Page, look};

impl Page {
    /// Whether the visitor or the host page is waiting for a download that is still in progress.
    pub fn is_loading(&self) -> bool {
        !self.features.loading.missing.is_empty() && !self.has_failed_to_load()
    }

    /// Whether a download has failed, and the visitor is asked what to do.
    pub fn has_failed_to_load(&self) -> bool {
        self.features.loading.failure.is_some()
    }

    /// Whether a command waits for a download.
    pub fn is_holding(&self) -> bool {
        !self.features.loading.held.is_empty()
    }

    /// Whether the lazily loaded code that draws the current screen is still being downloaded.
    pub(crate) fn awaits_views(&self) -> bool {
        self.is_loading() && !self.shown_views().into_iter().all(Views::have_arrived)
    }

    /// Returns the downloads to start now. The caller must report the end of each one with
    /// [`loading::Command::Ended`](crate::features::loading::Command::Ended).
    pub fn start_downloads(&mut self) -> Vec<Need> {
        // Prefetch the lazy chunk that computes explanations, although no command is waiting for it yet. A reader who is at a question will
        // soon need the explanation of the answer. A reader who is working on a task will need the explanation in the replay that follows
        // the task.
        let soon = match self.player.waits_for_answer() {
            true => self.reason_need(),
            false => (self.player.can_undo() && self.player.tells_replay()).then_some(Need::REASONS),
        };
        // An embedded playground doesn't prefetch when idle. But a visitor who has begun to play may soon open a server's card, so fetch its code.
        let is_playing = self.player.can_undo() && self.screen.plays_by_hand(&self.player);
        let card = is_playing.then_some(Need::Part(Part::Inside));
        // The browser doesn't wait for downloads when it prints. So if a figure is open, prefetch the lazy chunk that draws figures. If a
        // lesson is open, the custom element prefetches that chunk when the page is idle.
        let print = self.player.is_figure().then_some(Need::Part(Part::Figure));
        let loading = &mut self.features.loading;
        let mut early: Vec<Need> = [soon, card, print].into_iter().flatten().collect();
        early.retain(|need| need.is_missing() && !loading.fetched_early.contains(need));
        loading.fetched_early.extend(&early);
        let wanted = loading
            .missing
            .iter()
            .copied()
            .chain(early.into_iter().filter(|need| !loading.missing.contains(need)));
        let is_new = |need: &Need| loading.failure.is_none() && !loading.requested.contains(need);
        let new: Vec<Need> = wanted.filter(is_new).collect();
        loading.requested.extend(&new);
        new
    }

    /// The lazy chunks and lesson texts that the visitor is likely to need next, most likely first. The playground's own site prefetches
    /// them when the browser is idle.
    pub fn likely_needs(&self) -> impl Iterator<Item = Need> {
        let progress = &self.player.progress;
        let lesson =
            match self.player.current_lesson().and_then(|lesson| progress.path.after(Stop::Lesson(lesson))) {
                Some(Stop::Lesson(next)) => Some(next),
                _ => progress.next(),
            };
        // Prefetch the code that parses log files, because the visitor may go offline before dropping confidential logs onto the page.
        let readers: &[Part] = if self.player.scene == Scene::Incident {
            &[Part::Files, Part::Traces, Part::Texts]
        } else {
            &[]
        };
        let parts = [
            Part::Inside,
            Part::Cards,
            Part::Library,
            Part::Sessions,
            Part::Panels,
            Part::Sharing,
            Part::Info,
            Part::Tries,
        ];
        let card = self.screen.looks_inside(&self.player).then_some(Need::Part(Part::Inside));
        card.into_iter()
            .chain(lesson.map(Need::Lesson))
            .chain([Views::Lesson, Views::Playing, Views::Details, Views::Drawer].map(Need::Views))
            .chain(readers.iter().copied().chain(parts).map(Need::Part))
            .filter(Need::is_missing)
    }

    /// Returns the command if it can run now. Otherwise queues it until its downloads have finished. Commands that change the view
    /// or need a download keep their order. All other commands run at once, so the cluster can be used during a download.
    pub(super) fn hold_if_needed(&mut self, command: Command, sender: Sender) -> Option<Command> {
        use look::Command::{Browse, Open, OpenByKey, Play, PlayWith, Show};
        self.instantiate_parts();
        let needs = command.needs(self);
        let opens = matches!(
            command,
            Command::Look(Open(_) | OpenByKey(_) | Show(_) | Browse(_) | Play | PlayWith(_))
        );
        let (loading, is_ordered) = (&mut self.features.loading, opens || !needs.is_empty());
        let is_answer = matches!(command, Command::Loading(_) | Command::Look(look::Command::Close));
        if loading.failure.is_some() && !is_answer && !super::is_idle(&command) {
            match sender {
                // The visitor has moved on to something else, so give up on the failed download.
                Sender::Visitor if is_ordered || !loading.holds_data() => loading.cancel(&mut self.screen),
                Sender::Host if is_ordered => loading.failure = None,
                _ => {}
            }
        }
        let must_queue = is_ordered && !loading.held.is_empty() && loading.failure.is_none();
        if !must_queue && !needs.iter().any(Need::is_missing) {
            return Some(command);
        }
        if sender == Sender::Visitor {
            // Close any open dialog, because it would hide the loading status. The queued command would close the dialog anyway when it
            // runs.
            self.screen.close_dialog(&mut self.player);
        }
        // Don't queue the same command twice in a row, or an impatient second click would close what the first click opens.
        if loading.held.last().is_none_or(|(last, _)| *last != command) {
            loading.held.push((command, sender));
        }
        None
    }

    /// Runs the queued commands whose downloads have finished. The others are queued again.
    pub(super) fn release(&mut self, out: &mut Vec<SideEffect>) {
        let failure = self.features.loading.failure.take();
        for (command, sender) in std::mem::take(&mut self.features.loading.held) {
            match sender {
                Sender::Visitor => self.update(command, out),
                Sender::Host => self.update_for_host(command, out),
            }
        }
        self.features.loading.failure = failure.filter(|_| self.is_loading());
    }

    /// Creates the state of each lazily loaded feature whose wasm chunk is available. This includes chunks that another playground on the
    /// same page has downloaded.
    pub(super) fn instantiate_parts(&mut self) {
        let Page { player, screen, features, .. } = self;
        for (feature, slot) in
            LazyFeature::ALL.iter().zip(&mut features.lazy).filter(|(_, slot)| slot.is_none())
        {
            if let Some(mut state) = feature.part().constructor().and_then(|create| create(*feature)) {
                let mut preferences = std::mem::take(&mut screen.preferences.unclaimed);
                preferences.retain(|line| !state.restore_preference(line, player, screen));
                (screen.preferences.unclaimed, *slot) = (preferences, Some(state));
            }
        }
    }

    /// The lazy chunk that computes why the answer to a lesson's question is right. `None` if the lesson has its own explanation, or if the
    /// explanation wouldn't be used.
    ///
    /// Beginners never see the explanation. They still need the chunk during auto-play, which uses the explanation to decide how long to
    /// pause.
    fn reason_need(&self) -> Option<Need> {
        let is_read = self.screen.detail(&self.player) != Detail::Values;
        let matters = self.player.shows.steps && (is_read || self.player.reading().is_auto_playing());
        let is_given = self.player.quiz().is_some_and(|quiz| quiz.question.reason.is_some());
        (matters && !is_given).then_some(Need::REASONS)
    }

    /// The lazily loaded groups of drawing code (`Views`) that the current screen needs.
    fn shown_views(&self) -> Vec<Views> {
        if LazyFeature::of_scene(self.player.scene).is_some() {
            return Vec::new();
        }
        let mut views = match self.screen.mode(&self.player) {
            Mode::Welcome | Mode::Lesson(_) => vec![Views::Lesson],
            Mode::Playing | Mode::Watching => vec![Views::Playing],
            Mode::Trying => vec![Views::Lesson, Views::Playing],
        };
        if self.screen.detail(&self.player) == Detail::Tools {
            views.extend(Views::OF_TOOLS);
        }
        if self.screen.has_drawer(&self.player) {
            views.push(Views::Drawer);
        }
        views
    }

    /// Recomputes the downloads that the waiting commands and the visible views need.
    pub(super) fn update_missing(&mut self) {
        let (screen, mut missing) = (&self.screen, Vec::new());
        let panel = Some(screen.open_panel())
            .filter(|tab| *tab != Tab::Logs && screen.visible(&self.player).shows(Panel::Tab(*tab)));
        let views = [
            LazyFeature::of_scene(self.player.scene),
            screen.card(&self.player),
            LazyFeature::of_evidence(&self.player)
                .filter(|_| screen.visible(&self.player).shows(Panel::Card)),
            self.player.viewpoint().map(|_| LazyFeature::Inside),
            self.player.shows_trace().then_some(LazyFeature::Traces),
        ];
        let mut needs: Vec<Need> =
            self.features.loading.held.iter().flat_map(|(command, _)| command.needs(self)).collect();
        needs.extend(self.shown_views().into_iter().map(Need::Views));
        // Once the reader has acted on the cluster, the page describes the events in generated text. The code that generates this text is
        // downloaded with `Views::Playing`.
        needs.extend(
            (self.player.has_changed_run() && !self.player.names().are_given())
                .then_some(Need::Views(Views::Playing)),
        );
        needs.extend(views.into_iter().flatten().map(LazyFeature::need));
        needs.extend(panel.map_or_else(Vec::new, |tab| screen.needs_for(tab)));
        needs.extend(self.reason_need().filter(|_| self.player.is_at_decision()));
        for need in needs {
            if need.is_missing() && !missing.contains(&need) {
                missing.push(need);
            }
        }
        let loading = &mut self.features.loading;
        loading.failure.take_if(|_| missing.is_empty());
        loading.has_retried &= !missing.is_empty();
        loading.missing = missing;
    }
}
