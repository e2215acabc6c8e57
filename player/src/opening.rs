//! Opens sessions and log files, which can take several frames.
//!
//! A link or file replaces the current run only after its replay is complete, so that a broken link doesn't cost visitors
//! their work.

mod guests;
mod log;

use std::rc::Rc;

use experiment::{Experiment, Opening, Session};
use language::{tr, translatable, translated};
use raft::Time;
use scenario::Instruction;

use crate::account::{Account, Recording};
use crate::event::SessionSource;
use crate::run::MAX_EVENTS_PER_FRAME;
use crate::seek::StartPosition;
use crate::session::{AS_LESSON, lesson_of};
use crate::text::seconds;
use crate::{Player, editions};

pub use log::{FileChunk, IncomingLog, OpenLog, WrongDecision, broken_guarantee, mistakes, taken_over};

/// The session or log file that is being opened, and the log file that is already open.
#[derive(Default)]
pub(crate) struct LoadState {
    /// Whether the visitor has been told that this run couldn't be opened again.
    is_outgrown: bool,
    /// The number of the run that this state belongs to.
    run_number: u64,
    /// The number of the run, if it was opened from a session whose card is to stay open.
    run_with_card: Option<u64>,
    /// The session that is being opened.
    session: Option<Box<dyn InProgress>>,
    incoming: Option<Box<dyn InProgress>>,
    /// While a large log file from a real cluster is being read, this is how much of the file has been read, in percent.
    percent_of_cluster_log: Option<u64>,
    /// The open log file from another Raft implementation, and the index of the run in it that is shown.
    log: Option<(Rc<OpenLog>, usize)>,
    /// The time or scenario line to go to after the next session has opened.
    start: Option<StartPosition>,
}

/// Something that takes several frames to open. Using a trait object keeps the implementations out of the page's main bundle.
trait InProgress {
    /// The progress in percent.
    fn percent(&self) -> u64;

    /// Reads the next chunk of a file. Chunks of any other file are ignored.
    fn read_chunk(&mut self, _: &FileChunk) {}

    /// Continues opening for one frame. The current run stays visible until opening has succeeded.
    fn advance(self: Box<Self>, player: &mut Player);
}

/// A session that is being replayed.
struct SessionReplay {
    source: SessionSource,
    opening: Opening,
    /// The lines of the session's text that store the state of the view, such as the open panel.
    view: Vec<String>,
    check: RunCheck,
}

/// Checks a replayed run before it is shown. Returns a reason if the run must not be opened.
type RunCheck = Box<dyn FnOnce(&Experiment) -> Option<String>>;

impl InProgress for SessionReplay {
    fn percent(&self) -> u64 {
        self.opening.percent()
    }

    fn advance(mut self: Box<Self>, player: &mut Player) {
        match self.opening.go_on(MAX_EVENTS_PER_FRAME) {
            Ok(false) => player.opening.session = Some(self),
            Ok(true) => player.show_session(*self),
            Err(error) => player.refuse_to_open(self.source, &error.to_string()),
        }
    }
}

impl LoadState {
    /// Resets the state if another run has begun.
    pub(crate) fn sync(&mut self, run: u64) {
        if self.run_number != run {
            *self = LoadState { run_number: run, start: self.start.take(), ..LoadState::default() };
        }
    }
}

impl Player {
    /// Sets the time or scenario line to go to after the next session has opened.
    pub fn start_session_at(&mut self, start: StartPosition) {
        self.opening.start = Some(start);
    }

    /// Whether a session or a log file is being opened.
    pub fn is_opening(&self) -> bool {
        self.opening.session.is_some() || self.is_opening_log()
    }

    /// Whether the current run was opened from a session whose card is to stay open. Any other new run closes the card.
    pub fn keeps_card_of_session(&self) -> bool {
        self.opening.run_with_card == Some(self.runs)
    }

    /// Says once that the run has become too long for a session. Otherwise the visitor would only learn that from *Share* or from a reload.
    pub(crate) fn warn_if_outgrown(&mut self) {
        if !self.opening.is_outgrown && Session::is_outgrown_by(&self.run) {
            self.opening.is_outgrown = true;
            self.warn(tr!(
                "This run has become too long to share, and a reload won't restore it. You can go on playing, or start a new run."
            ));
        }
    }

    /// Whether a log file is being opened.
    pub fn is_opening_log(&self) -> bool {
        self.opening.incoming.is_some()
    }

    /// The progress of opening, in percent.
    pub fn percent_opened(&self) -> Option<u64> {
        self.opening.session.as_ref().or(self.opening.incoming.as_ref()).map(|opening| opening.percent())
    }

    /// While a large log file from a real cluster is being read, returns how much of the file has been read, in percent. Such a file isn't
    /// turned into a simulated run.
    pub fn percent_of_cluster_log(&self) -> Option<u64> {
        self.opening.percent_of_cluster_log
    }

    /// Sets the value that `percent_of_cluster_log` returns. Pass `None` when no such log file is being read.
    pub fn report_cluster_log(&mut self, percent: Option<u64>) {
        self.opening.percent_of_cluster_log = percent;
    }

    /// Cancels any jump in progress, and stops opening a session or log file.
    pub fn cancel_all(&mut self) {
        self.stop();
        (self.opening.session, self.opening.incoming) = (None, None);
    }

    /// Opens a session, or reports why that is not possible. A short session opens before this method returns.
    pub fn open_session(&mut self, source: SessionSource, session: Session) {
        self.open_checked_session(source, session, Box::new(|_| None));
    }

    /// Opens a session, unless `check` rejects its run.
    pub fn open_checked_session(&mut self, source: SessionSource, mut session: Session, check: RunCheck) {
        let view = session.view.clone();
        if let Some(lesson) = lesson_of(&view, source) {
            editions::update(&mut session.scenario, lesson);
        }
        self.stop();
        self.opening.sync(self.runs);
        let account = Account::for_setup(&session.scenario.setup, Recording::of(&session));
        let mut opening = match Opening::new(session) {
            Ok(opening) => opening,
            Err(error) => return self.refuse_to_open(source, &error.to_string()),
        };
        if let Some(account) = account {
            opening.attach(account);
        }
        self.opening.session = Some(Box::new(SessionReplay { source, opening, view, check }));
        self.continue_opening();
    }

    /// Continues opening the session or log file for one frame.
    pub(crate) fn continue_opening(&mut self) {
        if let Some(opening) = self.opening.session.take().or_else(|| self.opening.incoming.take()) {
            opening.advance(self);
        }
    }

    fn show_session(&mut self, SessionReplay { source, opening, view, check }: SessionReplay) {
        let warning = opening.has_changed().then(|| version_warning(source, opening.skipped()));
        let has_skipped = !opening.skipped().is_empty();
        let run = opening.finish();
        if let Some(reason) = check(&run) {
            return self.refuse_to_open(source, &reason);
        }
        // `reopen` cancels all requests from the host page. Save the queued requests and put them back afterwards, because they are meant
        // to run in the new session.
        let host_requests = std::mem::take(&mut self.host_requests);
        self.reopen(run);
        self.host_requests = host_requests;
        if !matches!(source, SessionSource::File | SessionSource::Figure) {
            self.forget_replaced_run();
        }
        let notices = self.notices.count();
        let is_lesson = view.iter().any(|line| line == AS_LESSON);
        self.restore_view(view, source);
        self.opening.sync(self.runs);
        // Older snippets store whatever their author had selected, but have never opened its card.
        let keeps_card = source != SessionSource::HostPage || self.shows_decision();
        self.opening.run_with_card = keeps_card.then_some(self.runs);
        self.arrive(None);
        match warning {
            Some(warning) if has_skipped => self.inform(&warning),
            Some(warning) => self.warn_of_version(warning),
            // Show no notice if the visitor's own session is being restored, or if `restore_view` has just shown a note from the person who
            // shared the session.
            None if source.is_restore() || notices < self.notices.count() => {}
            // The `OPENED` notice assumes that the reader has arrived in the middle of a run. That would be misleading for a session from
            // the host page, or at the first step of a lesson or a figure.
            None if source == SessionSource::HostPage || is_lesson || self.is_at_opening_step() => {}
            None => self.inform(translated(OPENED)),
        }
        if source == SessionSource::HostPage && !self.has_scenario() {
            self.playback.recording_end = Some(self.run.end().at);
        }
        // Go to the requested start position, unless the playground's element was only removed from the page and inserted again. In that
        // case, the playground already went to the start position when it first opened.
        if let Some(start) = self.opening.start.take().filter(|_| source != SessionSource::Return) {
            self.start_at(start);
        }
    }

    /// Reports why a session can't be opened.
    pub fn refuse_to_open(&mut self, source: SessionSource, error: &str) {
        self.notify(match source {
            SessionSource::Link | SessionSource::HostPage => tr!("Can't open this link: {error}"),
            SessionSource::File => tr!("Can't open this file: {error}"),
            SessionSource::Reload => tr!("Can't open your session from before the reload: {error}"),
            SessionSource::Figure => tr!("Can't open this figure: {error}"),
            SessionSource::Return => tr!("Can't open your earlier session: {error}"),
        });
    }
}

/// A warning that the run may differ from the original, and which actions were skipped.
fn version_warning(source: SessionSource, skipped: &[(Time, Instruction)]) -> String {
    let mut text = match source {
        SessionSource::Link | SessionSource::HostPage => {
            tr!("Raft Playground has changed since this link was made, so this run may differ")
        }
        SessionSource::File => {
            tr!("Raft Playground has changed since this file was saved, so this run may differ")
        }
        SessionSource::Figure => {
            tr!("Raft Playground has changed since this figure was edited, so this run may differ")
        }
        SessionSource::Reload | SessionSource::Return => {
            tr!("Raft Playground has changed since this page was last loaded, so this run may differ")
        }
    };
    if let Some(more) = skipped.len().checked_sub(1) {
        let listed =
            skipped.iter().take(MAX_LISTED).map(|(at, what)| format!("{what} at {} s", seconds(*at)));
        text =
            tr!("{text}. Skipped, because it no longer applies: {}", listed.collect::<Vec<_>>().join("; "));
        if MAX_LISTED <= more {
            text = tr!("{text}; and {} more", more + 1 - MAX_LISTED);
        }
    }
    text
}

/// The most skipped actions that the warning lists. A longer list would fill the screen.
const MAX_LISTED: usize = 3;

const OPENED: &str = translatable("You opened a shared moment");
