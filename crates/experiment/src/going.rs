//! Moves the cursor to a moment, or to the next or previous landmark.

use raft::{Duration, Time};
use sim::{BranchError, BranchId, MessageId, Moment, Target};

use crate::experiment::Experiment;
use crate::journey::{Arrival, Destination, Journey, JourneySearch};
use crate::{Landmark, Ran};

impl Experiment {
    /// How far to search for a landmark past the end of the branch.
    pub const LOOK_AHEAD: Duration = Duration::from_millis(60_000);

    /// Goes to a destination, however long it takes.
    ///
    /// # Errors
    ///
    /// If there is no such branch.
    pub fn go(&mut self, destination: Destination) -> Result<Arrival, BranchError> {
        self.set_out(destination)?;
        Ok(self.arrive())
    }

    /// Goes to a moment on the cursor's branch, however long it takes.
    pub fn seek(&mut self, moment: Moment) {
        self.set_out_for(Target::Moment(moment));
        self.arrive();
    }

    /// Goes to the next landmark, however long it takes. If there is none on the branch, continues past its
    /// end, at most [`Experiment::LOOK_AHEAD`] from here.
    pub fn next(&mut self, landmark: Landmark) -> Arrival {
        self.set_out_for_next(landmark);
        self.arrive()
    }

    /// Goes to the previous landmark, however long it takes.
    pub fn previous(&mut self, landmark: Landmark) -> Arrival {
        self.set_out_for_previous(landmark);
        self.arrive()
    }

    /// Starts a journey, which [`Experiment::go_on`] continues. Meanwhile, the cursor is at moments before
    /// the destination. Any other move of the cursor cancels the journey.
    ///
    /// # Errors
    ///
    /// If there is no such branch.
    pub fn set_out(&mut self, destination: Destination) -> Result<(), BranchError> {
        match destination {
            Destination::Moment(moment) => self.set_out_for(Target::Moment(moment)),
            Destination::Time(time) => self.set_out_for(Target::Time(time)),
            Destination::Beginning => self.set_out_for(Target::Moment(self.history.begins_at())),
            Destination::End => self.set_out_for(Target::End),
            Destination::Back => self.set_out_back(),
            Destination::Branch(branch) => self.set_out_on(branch, Target::End)?,
            Destination::On(branch, target) => self.set_out_on(branch, target)?,
            Destination::Next(landmark) => self.set_out_for_next(landmark),
            Destination::Previous(landmark) => self.set_out_for_previous(landmark),
            Destination::Arrives(id) => self.set_out_for_arrival(id),
        }
        Ok(())
    }

    /// Continues the journey that [`Experiment::set_out`] started, by at most `most` steps.
    pub fn go_on(&mut self, most: u64) -> Arrival {
        let arrival = match self.journey {
            None => return Arrival::There,
            Some(Journey::Known(arrival)) if self.history.seek_on(most) => arrival,
            Some(Journey::Known(_)) => Arrival::Underway,
            Some(Journey::Next(landmark, search)) => self.look_for(landmark, search, most),
            Some(Journey::Arrives(id, search)) => self.look_for_arrival(id, search, most),
        };
        if arrival != Arrival::Underway {
            self.journey = None;
        }
        arrival
    }

    fn arrive(&mut self) -> Arrival {
        loop {
            match self.go_on(u64::MAX) {
                Arrival::Underway => {}
                arrival => return arrival,
            }
        }
    }

    fn set_out_on(&mut self, branch: BranchId, target: Target) -> Result<(), BranchError> {
        self.leave();
        self.history.switch_begin(branch, target)?;
        self.journey = Some(Journey::Known(Arrival::There));
        Ok(())
    }

    fn set_out_for(&mut self, target: Target) {
        self.leave();
        self.history.seek_begin(target);
        self.journey = Some(Journey::Known(Arrival::There));
    }

    fn set_out_back(&mut self) {
        let (begin, events) = (self.history.begins_at(), self.moment().events);
        let before = events.checked_sub(1).map(|events| Moment { events, at: Time::ZERO });
        self.set_out_if_there_is(before.filter(|before| begin.events <= before.events));
    }

    fn set_out_for_previous(&mut self, landmark: Landmark) {
        self.set_out_if_there_is(self.last_before_here(landmark));
    }

    fn set_out_if_there_is(&mut self, moment: Option<Moment>) {
        let here = self.moment();
        self.set_out_for(Target::Moment(moment.unwrap_or(here)));
        if moment.is_none() {
            self.journey = Some(Journey::Known(Arrival::Nowhere));
        }
    }

    fn set_out_for_next(&mut self, landmark: Landmark) {
        self.leave();
        let here = self.moment();
        let until = self.end().at.max(here.at + Experiment::LOOK_AHEAD);
        self.history.skip_while(|watchers| watchers.landmarks().last(landmark) <= Some(here));
        self.journey = Some(Journey::Next(landmark, JourneySearch { after: here, until, end: self.end() }));
    }

    fn look_for(&mut self, landmark: Landmark, search: JourneySearch, most: u64) -> Arrival {
        let has_come =
            |at: &Experiment| Some(search.after) < at.history.observer().landmarks().last(landmark);
        let is_over = |at: &Experiment| has_come(at) || !at.may_come(landmark);
        if !is_over(self) && self.run_on(search.until, most, is_over) == Ran::OutOfSteps {
            return Arrival::Underway;
        }
        if has_come(self) { Arrival::There } else { self.give_up(search) }
    }

    fn set_out_for_arrival(&mut self, id: MessageId) {
        let here = self.moment();
        if self.world().flight(id).is_none() {
            return self.set_out_if_there_is(None);
        }
        self.leave();
        let search = JourneySearch { after: here, until: here.at + Experiment::LOOK_AHEAD, end: self.end() };
        self.journey = Some(Journey::Arrives(id, search));
    }

    fn look_for_arrival(&mut self, id: MessageId, search: JourneySearch, most: u64) -> Arrival {
        match self.run_on(search.until, most, |at: &Experiment| at.world().flight(id).is_none()) {
            Ran::Stopped => Arrival::There,
            Ran::OutOfSteps => Arrival::Underway,
            Ran::Through => self.give_up(search),
        }
    }

    fn give_up(&mut self, search: JourneySearch) -> Arrival {
        self.history.seek_begin(Target::Moment(search.after));
        self.history.shorten(search.end);
        self.journey = Some(Journey::Known(Arrival::Nowhere));
        Arrival::Underway
    }

    /// Whether a landmark can still come, on the branch or past its end.
    fn may_come(&self, landmark: Landmark) -> bool {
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
