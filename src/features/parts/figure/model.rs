//! A figure: what its author has chosen, and what follows from that in the run.

use sim::{Action, ClusterAction};

use super::captions;
use super::pictures::Still;
use super::questions::{self, Question};
use super::recording::{Deed, Recording};
use crate::features::prelude::*;

/// What the author has chosen.
#[derive(Clone, PartialEq, Default, Debug)]
pub(super) struct Figure {
    /// `None` leaves it to the run.
    pub(super) title: Option<String>,
    /// In the order of time.
    pub(super) steps: Vec<Step>,
}

/// A moment of the run that the figure shows.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Step {
    pub(super) moment: Moment,
    /// `None` leaves it to the narrator, who also tells what was done since the step before.
    pub(super) caption: Option<String>,
    /// The index of the recording's stop that it comes from.
    pub(super) stop: Option<usize>,
    /// The key of its question.
    pub(super) question: Option<String>,
}

/// What the run says about a step.
pub(super) struct Facts {
    pub(super) still: Still,
    pub(super) digest: u64,
    pub(super) caption: String,
    /// The title of a figure that ends here.
    pub(super) title: String,
    /// What is done before the next step. The reader needs that to answer.
    pub(super) premise: String,
    pub(super) questions: Vec<Question>,
}

impl Step {
    pub(super) fn at(moment: Moment) -> Step {
        Step { moment, caption: None, stop: None, question: None }
    }

    pub(super) fn caption<'a>(&'a self, facts: &'a Facts) -> &'a str {
        self.caption.as_ref().unwrap_or(&facts.caption)
    }

    /// Its question, if the next step answers it.
    pub(super) fn question<'a>(&self, facts: &'a Facts) -> Option<&'a Question> {
        facts.questions.iter().find(|question| Some(&question.key) == self.question.as_ref())
    }
}

impl Figure {
    pub(super) fn title<'a>(&'a self, facts: &'a [Facts]) -> &'a str {
        let own = self.title.as_deref().filter(|title| !title.trim().is_empty());
        own.or(facts.last().map(|last| &*last.title)).unwrap_or_default()
    }

    /// The facts of each step.
    pub(super) fn facts(&self, recording: &mut Recording) -> Vec<Facts> {
        let moment = |index: usize| self.steps.get(index).map(|step| step.moment);
        let of = |(index, step): (usize, &Step)| {
            let facts =
                Facts::of(index.checked_sub(1).and_then(moment), step.moment, moment(index + 1), recording);
            let own = step.stop.and_then(|stop| recording.stops.get(stop)?.still.clone());
            Facts { still: own.unwrap_or(facts.still), ..facts }
        };
        self.steps.iter().enumerate().map(of).collect()
    }
}

impl Facts {
    pub(super) fn of(
        previous: Option<Moment>,
        moment: Moment,
        next: Option<Moment>,
        recording: &mut Recording,
    ) -> Facts {
        /// A caption names only the latest faults, and the outcome names its request.
        const MAX_TOLD: usize = 3;
        /// With more actions before the next step, a question would be a guess.
        const MAX_PREMISES: usize = 6;
        let sentence = |deed: &Deed| deed.sentence.clone();
        let is_told =
            |deed: &&Deed| !matches!(deed.timed.action, Action::Cluster(ClusterAction::Request { .. }));
        let mut done: Vec<_> = recording
            .deeds_between(previous.unwrap_or(moment), moment)
            .iter()
            .filter(is_told)
            .filter_map(sentence)
            .collect();
        done.drain(..done.len().saturating_sub(MAX_TOLD));
        let coming: Vec<_> =
            recording.deeds_between(moment, next.unwrap_or(moment)).iter().filter_map(sentence).collect();
        let sets_scene = previous.is_none() && recording.deeds.iter().any(|deed| deed.timed.moment == moment);

        let player = recording.at(moment);
        let world = player.world().clone();
        Facts {
            still: Still::of(player),
            digest: world.digest(),
            caption: if sets_scene {
                captions::of_situation(&world)
            } else {
                captions::of_outcome(player, done, previous)
            },
            title: captions::title(player),
            premise: if coming.is_empty() {
                tr!("Time passes.")
            } else {
                tr!("Coming up: {}", coming.join(language::gap()))
            },
            questions: match next {
                Some(next) if coming.len() <= MAX_PREMISES => {
                    questions::between(&world, &recording.at(next).run)
                }
                _ => Vec::new(),
            },
        }
    }
}
