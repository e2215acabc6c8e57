//! Compares two branches.

use std::fmt;

use language::tr;
use scenario::{Sentence, Weight, narrate, weigh};
use sim::{BranchError, BranchId, Difference, Event, Moment};

use crate::destination::Seek;
use crate::experiment::Experiment;
use crate::feed::{Item, moment_of};

/// The differences between two branches since they split. The `Display` text describes the first difference.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Comparison {
    /// The last moment that both branches have in common.
    pub parted: Moment,
    /// The names of the two branches, translated.
    pub names: [String; 2],
    /// The number of events on each branch since the split, including actions.
    pub events: [u64; 2],
    /// The last moment of each branch.
    pub ends: [Moment; 2],
    /// The first differing event on each branch, ignoring routine events such as heartbeats. The outer `None` means that no
    /// difference has been found. An inner `None` means that only the other branch has such an event at that point.
    pub difference: Option<[Option<Told>; 2]>,
    /// Whether the search for the first difference was stopped because it took too long.
    pub gave_up: bool,
    /// Whether the branches have different actions since the split. The actions may not have had an effect yet.
    pub actions_differ: bool,
}

/// An event, described in a sentence for the visitor.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Told {
    /// The moment just after the event.
    pub moment: Moment,
    /// The sentence that describes the event.
    pub sentence: Sentence,
}

impl Experiment {
    /// Compares two branches. Replays at most `max_steps` events to find the first difference.
    ///
    /// # Errors
    ///
    /// If there is no such branch.
    pub fn compare(&self, one: BranchId, other: BranchId, max_steps: u64) -> Result<Comparison, BranchError> {
        let counts = |event: &Event| weigh(event).is_some_and(|weight| weight != Weight::Routine);
        let found = self.history.compare(one, other, max_steps, &counts)?;
        let narrated = |event: &Event| Some(Told { moment: moment_of(event), sentence: narrate(event)? });
        let difference = match &found.difference {
            Difference::Found(events) => {
                Some(events.each_ref().map(|event| event.as_ref().and_then(narrated)))
            }
            Difference::None | Difference::GaveUp => None,
        };
        let end = found.sides[0].end.at.min(found.sides[1].end.at);
        let actions = |side: &sim::Side| -> Vec<_> {
            let until = side.actions.iter().take_while(|timed| timed.moment.at <= end);
            until.map(|timed| (timed.moment, timed.action.clone())).collect()
        };
        let branches = self.history.branches();
        let name = |id| branches.iter().find(|branch| branch.id() == id).map_or("", |branch| branch.name());
        Ok(Comparison {
            parted: found.parted,
            names: [one, other].map(|id| crate::translated_branch_name(name(id))),
            events: [found.sides[0].events, found.sides[1].events],
            ends: [found.sides[0].end, found.sides[1].end],
            difference,
            gave_up: found.difference == Difference::GaveUp,
            actions_differ: actions(&found.sides[0]) != actions(&found.sides[1]),
        })
    }

    /// Creates a copy of this experiment that is positioned on `branch`, to show both branches side by side. The copy starts
    /// seeking to this experiment's current time, or to the end of `branch` if that is earlier. The two experiments share the
    /// history so far, but not later changes.
    ///
    /// # Errors
    ///
    /// If there is no such branch.
    pub fn beside(&self, branch: BranchId) -> Result<Experiment, BranchError> {
        let mut second = self.clone();
        second.leave();
        second.history.switch_begin(branch, sim::Target::Time(self.world().now()))?;
        second.pending_seek = Some(Seek::Known(crate::Arrival::There));
        Ok(second)
    }

    /// The items of the event log (`Feed`) that come after `moment` and are still kept, newest first. Routine items such as
    /// heartbeats are excluded.
    pub fn told_since(&self, moment: Moment) -> impl Iterator<Item = &Item> {
        self.feed().latest(false).take_while(move |item| moment.events < item.moment().events)
    }
}

/// Describes the first difference. In this example, the branches are named “the first run” and “crash S1 instead”: *On the first
/// run, S2 becomes leader of term 2 (at 1.204 s); on crash S1 instead, S3 starts an election for term 2 (at 1.302 s)*.
impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [one, other] = &self.names;
        match &self.difference {
            Some([first, second]) => {
                let at = |narrated: &Option<Told>| match narrated {
                    Some(Told { moment, sentence }) => {
                        let millis = moment.at.as_micros() / 1_000;
                        let seconds = format!("{}.{:03}", millis / 1_000, millis % 1_000);
                        tr!("{} (at {seconds} s)", sentence.headline)
                    }
                    None => tr!("everything continues as before"),
                };
                f.write_str(&tr!("On {one}, {}; on {other}, {}", at(first), at(second)))
            }
            None if self.gave_up => {
                write!(f, "The first difference between {one} and {other} is too far away to be found")
            }
            None if self.actions_differ => {
                write!(f, "Only the actions differ between {one} and {other} so far")
            }
            None => write!(f, "There is no difference between {one} and {other} yet"),
        }
    }
}
