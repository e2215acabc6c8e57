//! Which outcomes and causes become the steps of a figure.

use std::cmp::Reverse;

use sim::Moment;

use super::topic::{Topic, Weight};
use super::{Outcome, Outline};

/// A lighter step only fills up a short figure, to this many steps after the first.
const NEEDED: Weight = 4;
const SHORT: usize = 5;
/// The weight of the end, if it looks different from the last outcome, and if it doesn't.
const OPEN_END: Weight = 8;
const SETTLED_END: Weight = NEEDED;

impl Outline {
    /// At most `room` moments after the first step of a figure, in the order of time. A `wanted` one comes before all others.
    pub fn steps_after(&self, first: Moment, wanted: Option<Moment>, room: usize) -> Vec<Moment> {
        let outcomes = self.outcomes_after(first);
        let mut candidates = Vec::from_iter(wanted.map(|moment| (Weight::MAX, moment)));
        for (index, outcome) in outcomes.iter().enumerate() {
            let repeats = repeats(outcomes, index);
            let [own, of_cause] = outcome.topic.weights().map(|weight| weight.saturating_sub(repeats));
            candidates.push((own.max(NEEDED), outcome.moment));
            candidates.extend(outcome.cause.map(|cause| (of_cause, cause)));
        }
        // A figure must not break off, however it ends.
        match (self.beats.last(), outcomes.last()) {
            (Some(end), Some(last)) if !self.changes_after(last.moment) => {
                candidates.push((OPEN_END, last.moment));
                // The followers and the client learn of a commit later.
                candidates
                    .extend(matches!(last.topic, Topic::Commit { .. }).then_some((SETTLED_END, end.moment)));
            }
            (end, _) => candidates.extend(end.map(|end| (OPEN_END, end.moment))),
        }
        candidates.retain(|(weight, moment)| *weight > 0 && *moment > first);
        candidates.sort_by_key(|(weight, moment)| (Reverse(*weight), *moment));

        let mut steps = Vec::new();
        for (weight, moment) in candidates {
            let limit = if weight >= NEEDED { room } else { room.min(SHORT) };
            if steps.len() < limit
                && let Err(place) = steps.binary_search(&moment)
            {
                steps.insert(place, moment);
            }
        }
        steps
    }
}

/// How much weight an outcome loses, because the figure has such outcomes already.
fn repeats(outcomes: &[Outcome], index: usize) -> Weight {
    let is_like = |other: &&Outcome| other.topic.is_like(outcomes[index].topic);
    let earlier = outcomes[..index].iter().filter(is_like).take(2).count();
    let is_last = !outcomes[index + 1..].iter().any(|other| is_like(&other));
    match earlier {
        0 => 0,
        _ if is_last => 1,
        1 => 2,
        _ => 5,
    }
}
