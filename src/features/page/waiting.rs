//! Commands and views that wait for a download.
//!
//! Commands that change the view or depend on a part or a lesson keep their order, so that the last choice wins. All
//! others never wait, so that the cluster can be used meanwhile.

use lessons::Stop;

use crate::features::loading::Sender;
use crate::features::prelude::*;
use crate::features::{Page, look};

impl Page {
    /// Whether something that the visitor or the host page has asked for is on its way.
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

    /// Whether the views of the current screen are on their way.
    pub(crate) fn awaits_views(&self) -> bool {
        self.is_loading() && !self.shown_views().into_iter().all(Views::have_arrived)
    }

    /// The downloads to start now. Each one must end with [`loading::Command::Ended`](crate::features::loading::Command::Ended).
    pub fn start_downloads(&mut self) -> Vec<Need> {
        // The reader of a question soon needs the reason for its answer, and one who works on a task that of its replay. Nothing waits
        // for them yet.
        let soon = match self.player.waits_for_answer() {
            true => self.reason_need(),
            false => (self.player.can_undo() && self.player.tells_replay()).then_some(Need::REASONS),
        };
        // A host page prefetches nothing, but a visitor who has begun to play will soon tap a server.
        let is_playing = self.player.can_undo() && self.screen.plays_by_hand(&self.player);
        let card = is_playing.then_some(Need::Part(Part::Inside));
        // Print can't wait for a download. For a lesson, the element starts this one when the page is idle.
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

    /// What the visitor is likely to use next, most likely first. The playground's own page prefetches it when idle.
    pub fn likely_needs(&self) -> impl Iterator<Item = Need> {
        let progress = &self.player.progress;
        let lesson =
            match self.player.current_lesson().and_then(|lesson| progress.path.after(Stop::Lesson(lesson))) {
                Some(Stop::Lesson(next)) => Some(next),
                _ => progress.next(),
            };
        // The visitor may go offline before dropping confidential logs.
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

    /// Returns the command if it can run now, and otherwise keeps it for later. Commands that change the view keep their order.
    /// All others never wait, so the cluster can be used meanwhile.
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
                // The visitor has gone on to something else.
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
            // A dialog would hide the wait. Whatever needs a download leaves the dialog anyway.
            self.screen.close_dialog(&mut self.player);
        }
        // An impatient second click must not close what the first one opens.
        if loading.held.last().is_none_or(|(last, _)| *last != command) {
            loading.held.push((command, sender));
        }
        None
    }

    /// Runs the commands that have got what they waited for.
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

    /// Creates the features whose parts have arrived, also through another playground on the page.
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

    /// What the reason for an answer needs, if it matters. Beginners don't read it, but auto-play gives them its time.
    fn reason_need(&self) -> Option<Need> {
        let is_read = self.screen.detail(&self.player) != Detail::Values;
        let matters = self.player.shows.steps && (is_read || self.player.reading().is_auto_playing());
        let is_given = self.player.quiz().is_some_and(|quiz| quiz.question.reason.is_some());
        (matters && !is_given).then_some(Need::REASONS)
    }

    /// The views that the frame draws now.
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
        let card =
            LazyFeature::of_card(&self.player).filter(|_| screen.visible(&self.player).shows(Panel::Card));
        let has_logs = screen.visible(&self.player).shows(Panel::Tab(Tab::Logs));
        let views = [
            LazyFeature::of_scene(self.player.scene),
            card,
            (self.player.selected_server().is_some() && screen.looks_inside(&self.player))
                .then_some(LazyFeature::Inside),
            self.player.viewpoint().map(|_| LazyFeature::Inside),
            LazyFeature::of_cell(&self.player).filter(|_| has_logs),
            self.player.shows_trace().then_some(LazyFeature::Traces),
        ];
        let mut needs: Vec<Need> =
            self.features.loading.held.iter().flat_map(|(command, _)| command.needs(self)).collect();
        needs.extend(self.shown_views().into_iter().map(Need::Views));
        // A reader who has changed the run gets the narrator.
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
