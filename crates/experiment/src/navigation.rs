//! Moves the cursor to a moment, or to the next or previous `Landmark`, such as an election or a commit.

use raft::{Duration, Time};
use sim::{BranchError, BranchId, MessageId, Moment, Target};

use crate::destination::{Arrival, Destination, Seek, SeekSearch};
use crate::experiment::Experiment;
use crate::landmarks::Waypoint;
use crate::{Landmark, Ran};

impl Experiment {
    /// How far a search for the next `Landmark` (such as an election or a commit) may simulate past the end of the recorded branch.
    pub const LOOK_AHEAD: Duration = Duration::from_millis(60_000);

    /// Moves the cursor to a destination. Blocks until the seek is finished.
    ///
    /// # Errors
    ///
    /// If there is no such branch.
    pub fn go(&mut self, destination: Destination) -> Result<Arrival, BranchError> {
        self.set_out(destination)?;
        Ok(self.finish_seek())
    }

    /// Moves the cursor to a moment on its branch. Blocks until the seek is finished.
    pub fn seek(&mut self, moment: Moment) {
        self.begin_seek_to(Target::Moment(moment));
        self.finish_seek();
    }

    /// Moves the cursor to the next landmark, and blocks until the seek is finished. If the branch has no such landmark, the
    /// simulation continues past the end of the branch, up to [`Experiment::LOOK_AHEAD`] after the cursor.
    pub fn next(&mut self, landmark: Landmark) -> Arrival {
        self.begin_seek_next(landmark.into());
        self.finish_seek()
    }

    /// Moves the cursor to the previous landmark. Blocks until the seek is finished.
    pub fn previous(&mut self, landmark: Landmark) -> Arrival {
        self.begin_seek_previous(landmark);
        self.finish_seek()
    }

    /// Starts an incremental seek. Call [`Experiment::go_on`] to continue it. Until the seek is finished, the cursor is somewhere
    /// before the destination. Any other move of the cursor cancels the seek.
    ///
    /// # Errors
    ///
    /// If there is no such branch.
    pub fn set_out(&mut self, destination: Destination) -> Result<(), BranchError> {
        match destination {
            Destination::Moment(moment) => self.begin_seek_to(Target::Moment(moment)),
            Destination::Time(time) => self.begin_seek_to(Target::Time(time)),
            Destination::Beginning => self.begin_seek_to(Target::Moment(self.history.begins_at())),
            Destination::End => self.begin_seek_to(Target::End),
            Destination::Back => self.begin_step_back(),
            Destination::Branch(branch) => self.begin_seek_on_branch(branch, Target::End)?,
            Destination::On(branch, target) => self.begin_seek_on_branch(branch, target)?,
            Destination::Next(landmark) => self.begin_seek_next(landmark.into()),
            Destination::Previous(landmark) => self.begin_seek_previous(landmark),
            Destination::Arrives(id) => self.begin_seek_arrival(id),
        }
        Ok(())
    }

    /// Like [`Experiment::set_out`], but seeks to the next step in which a server makes a decision (see
    /// [`decider`](crate::decider)). The seek may go past the end of the branch.
    pub fn set_out_to_next_decision(&mut self) {
        self.begin_seek_next(Waypoint::Decision);
    }

    /// Continues the seek that [`Experiment::set_out`] started, by at most `max_steps` steps.
    pub fn go_on(&mut self, max_steps: u64) -> Arrival {
        let arrival = match self.pending_seek {
            None => return Arrival::There,
            Some(Seek::Known(arrival)) if self.history.seek_on(max_steps) => arrival,
            Some(Seek::Known(_)) => Arrival::Underway,
            Some(Seek::Next(landmark, search)) => self.search_landmark(landmark, search, max_steps),
            Some(Seek::Arrives(id, search)) => self.search_arrival(id, search, max_steps),
        };
        if arrival != Arrival::Underway {
            self.pending_seek = None;
        }
        arrival
    }

    fn finish_seek(&mut self) -> Arrival {
        loop {
            match self.go_on(u64::MAX) {
                Arrival::Underway => {}
                arrival => return arrival,
            }
        }
    }

    fn begin_seek_on_branch(&mut self, branch: BranchId, target: Target) -> Result<(), BranchError> {
        self.leave();
        self.history.switch_begin(branch, target)?;
        self.pending_seek = Some(Seek::Known(Arrival::There));
        Ok(())
    }

    fn begin_seek_to(&mut self, target: Target) {
        self.leave();
        self.history.seek_begin(target);
        self.pending_seek = Some(Seek::Known(Arrival::There));
    }

    fn begin_step_back(&mut self) {
        let (begin, events) = (self.history.begins_at(), self.moment().events);
        let before = events.checked_sub(1).map(|events| Moment { events, at: Time::ZERO });
        self.begin_seek_if_some(before.filter(|before| begin.events <= before.events));
    }

    fn begin_seek_previous(&mut self, landmark: Landmark) {
        self.begin_seek_if_some(self.last_before_here(landmark));
    }

    fn begin_seek_if_some(&mut self, moment: Option<Moment>) {
        let here = self.moment();
        self.begin_seek_to(Target::Moment(moment.unwrap_or(here)));
        if moment.is_none() {
            self.pending_seek = Some(Seek::Known(Arrival::Nowhere));
        }
    }

    fn begin_seek_next(&mut self, landmark: Waypoint) {
        self.leave();
        let here = self.moment();
        let until = self.end().at.max(here.at + self.look_ahead(landmark));
        self.history.skip_while(|watchers| watchers.landmarks().last(landmark) <= Some(here));
        self.pending_seek = Some(Seek::Next(landmark, SeekSearch { after: here, until, end: self.end() }));
    }

    /// How far ahead to search for `waypoint`, in virtual time. The limit is usually `LOOK_AHEAD`. But if no scenario or background load is
    /// running, the search for a server's decision ends after `TIMEOUTS` election timeouts, because a cluster that has decided nothing for
    /// that long is idle. The search for a scenario's next step needs no limit, because every scenario ends.
    fn look_ahead(&self, waypoint: Waypoint) -> Duration {
        const TIMEOUTS: u64 = 30;
        let setup = self.world().setup();
        let is_left_alone = self.director().has_ended() && setup.load_interval.is_none();
        match waypoint {
            Waypoint::Decision if is_left_alone => {
                Duration::from_micros(TIMEOUTS * setup.config.election_timeout_max.as_micros())
            }
            Waypoint::Landmark(Landmark::Line | Landmark::Sentence) => Duration::from_micros(u64::MAX / 2),
            _ => Experiment::LOOK_AHEAD,
        }
    }

    fn search_landmark(&mut self, landmark: Waypoint, search: SeekSearch, max_steps: u64) -> Arrival {
        let has_come =
            |at: &Experiment| Some(search.after) < at.history.observer().landmarks().last(landmark);
        let is_over = |at: &Experiment| has_come(at) || !at.may_come(landmark);
        if !is_over(self) && self.run_steps(search.until, max_steps, is_over) == Ran::OutOfSteps {
            return Arrival::Underway;
        }
        if has_come(self) { Arrival::There } else { self.give_up(search) }
    }

    fn begin_seek_arrival(&mut self, id: MessageId) {
        let here = self.moment();
        if self.world().flight(id).is_none() {
            return self.begin_seek_if_some(None);
        }
        self.leave();
        let search = SeekSearch { after: here, until: here.at + Experiment::LOOK_AHEAD, end: self.end() };
        self.pending_seek = Some(Seek::Arrives(id, search));
    }

    fn search_arrival(&mut self, id: MessageId, search: SeekSearch, max_steps: u64) -> Arrival {
        match self.run_steps(search.until, max_steps, |at: &Experiment| at.world().flight(id).is_none()) {
            Ran::Stopped => Arrival::There,
            Ran::OutOfSteps => Arrival::Underway,
            Ran::Through => self.give_up(search),
        }
    }

    fn give_up(&mut self, search: SeekSearch) -> Arrival {
        self.history.seek_begin(Target::Moment(search.after));
        self.history.shorten(search.end);
        self.pending_seek = Some(Seek::Known(Arrival::Nowhere));
        Arrival::Underway
    }

    /// Whether a moment of the kind `waypoint` can still occur, either later on the recorded branch or when the simulation continues past
    /// the branch's end.
    fn may_come(&self, waypoint: Waypoint) -> bool {
        let Waypoint::Landmark(landmark) = waypoint else { return true };
        let comes_by_itself = match landmark {
            Landmark::Action => false,
            Landmark::Line | Landmark::Sentence => !self.director().has_ended(),
            Landmark::Election
            | Landmark::Commit
            | Landmark::Term
            | Landmark::Violation
            | Landmark::Change => true,
        };
        comes_by_itself || !self.is_at_end()
    }
}
