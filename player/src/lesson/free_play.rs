//! Keeps the suspended runs that the visitor can return to in free play. There are two: the run from before *Start again*, and the
//! visitor's own run during a *Show me* demonstration.

use experiment::Experiment;
use raft::Flaw;
use sim::{Setting, Setup};

use crate::reading::SuspendedLesson;
use crate::run::{at_zero, with_value};
use crate::{NextRequest, Player, Speed};

/// The suspended runs that the visitor can return to. Each is stored with the number (`Player::runs`) of the run that replaced it. When a
/// further run begins, the number no longer matches, and the suspended run can't be resumed.
#[derive(Default)]
pub(crate) struct FreePlay {
    previous: Option<(u64, Box<(SuspendedLesson, String)>)>,
    own: Option<(u64, Box<OwnRun>)>,
}

struct OwnRun {
    suspended: SuspendedLesson,
    request: NextRequest,
    speed: Speed,
    was_playing: bool,
}

impl Player {
    /// Restarts the run. In free play, the restart switches all flaws off, and can be undone.
    pub fn start_again(&mut self) {
        self.end_demonstration();
        if !self.is_free_play() {
            self.start(self.seed());
            return self.skip_to_figure();
        }
        let mut setup = self.world().setup().clone();
        Flaw::ALL.into_iter().for_each(|flaw| setup.set(Setting::Flaw(flaw, false)));
        // Other new runs skip the wait for the first timeout, but this one is for showing why an election begins.
        let previous = self.suspend_for(at_zero(setup));
        self.start = self.run.moment();
        let request = std::mem::replace(&mut self.request.text, NextRequest::default().text);
        self.lesson.free_play.previous = Some((self.runs, Box::new((previous, request))));
        self.deselect();
        self.set_playing(false);
    }

    /// Whether the next undo returns to the run before *Start again*.
    pub fn can_undo_start(&self) -> bool {
        !self.can_undo() && self.lesson.free_play.previous.as_ref().is_some_and(|(run, _)| *run == self.runs)
    }

    /// Returns to the run before *Start again*.
    pub fn undo_start(&mut self) {
        if let Some((_, previous)) = self.lesson.free_play.previous.take() {
            let (run, request) = *previous;
            self.resume(run);
            self.request.text = request;
        }
    }

    /// Suspends the visitor's run and starts a healthy cluster of five servers, in which every *Show me* demonstration works.
    pub fn begin_demonstration(&mut self) {
        self.end_demonstration();
        self.deselect();
        let (request, speed, was_playing) =
            (std::mem::take(&mut self.request), self.speed(), self.is_playing());
        self.request.text = "set x 8".to_owned();
        self.set_speed(Speed::AUTO);
        let suspended = self.suspend_for(with_value(&Setup { seed: self.seed(), ..Setup::default() }));
        self.lesson.free_play.own =
            Some((self.runs, Box::new(OwnRun { suspended, request, speed, was_playing })));
        self.set_playing(true);
    }

    /// Ends the demonstration, if there is one, and resumes the visitor's own run.
    pub fn end_demonstration(&mut self) {
        if let Some((run, own)) = self.lesson.free_play.own.take()
            && run == self.runs
        {
            self.deselect();
            self.resume(own.suspended);
            // The run from before *Start again* can only be restored while its stored number equals `runs`. Starting and ending the
            // demonstration each incremented `runs`, so add 2 to the stored number.
            self.lesson.free_play.previous.iter_mut().for_each(|(run, _)| *run += 2);
            self.request = own.request;
            self.set_speed(own.speed);
            self.set_playing(own.was_playing);
        }
    }

    /// Whether the current run is a *Show me* demonstration.
    pub fn is_demonstrating(&self) -> bool {
        self.run_aside().is_some()
    }

    /// The visitor's own run, while it is suspended for a *Show me* demonstration.
    pub fn run_aside(&self) -> Option<&Experiment> {
        self.lesson
            .free_play
            .own
            .as_ref()
            .filter(|(run, _)| *run == self.runs)
            .map(|(_, own)| &own.suspended.run)
    }

    /// Whether free play is paused at the event in which a flaw (a deliberate bug) has caused damage.
    pub fn is_at_harm(&self) -> bool {
        !self.is_playing() && self.is_free_play() && has_just_done_harm(&self.run)
    }
}

pub(crate) fn has_just_done_harm(run: &Experiment) -> bool {
    run.chronicle().harm().is_some_and(|(moment, _)| moment.events == run.moment().events) && run.has_flaws()
}
