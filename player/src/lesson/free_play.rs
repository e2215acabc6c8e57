//! *Start again* in free play, and the *Show me* demonstrations, during which the visitor's own run is suspended.

use experiment::Experiment;
use raft::Flaw;
use sim::{Setting, Setup};

use crate::reading::SuspendedLesson;
use crate::run::{at_zero, with_value};
use crate::{NextRequest, Player, Speed};

#[derive(Default)]
pub(crate) struct FreePlay {
    /// The visitor's own run, with the number (`Player::runs`) of the demonstration. When a further run begins, the number no longer
    /// matches, and the visitor's run can't be resumed.
    own: Option<(u64, Box<OwnRun>)>,
}

struct OwnRun {
    suspended: SuspendedLesson,
    request: NextRequest,
    speed: Speed,
    was_playing: bool,
}

impl Player {
    /// Restarts the run. In free play, the restart switches all flaws off.
    pub fn start_again(&mut self) {
        self.end_demonstration();
        if !self.is_free_play() {
            self.start(self.seed());
            return self.skip_to_figure();
        }
        let mut setup = self.world().setup().clone();
        Flaw::ALL.into_iter().for_each(|flaw| setup.set(Setting::Flaw(flaw, false)));
        // Other new runs skip the wait for the first timeout, but this one is for showing why an election begins.
        self.begin(at_zero(setup));
        self.request.text = NextRequest::default().text;
        self.deselect();
        self.set_playing(false);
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
