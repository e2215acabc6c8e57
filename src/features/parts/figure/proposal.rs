//! The steps that a run suggests: the calm before its last fault, and then each settled outcome.

use player::Situation;
use player::narrator::Headline;
use sim::{Action, ClusterAction, LinkAction, ServerAction};

use super::recording::{Deed, Recording};
use crate::features::prelude::*;

pub(super) const MAX_PROPOSED: usize = 6;
/// Each one takes a replay.
const MAX_CONSIDERED: usize = 40;

/// The moments, in the order of time. There is at least one.
pub(super) fn propose(recording: &mut Recording) -> Vec<Moment> {
    let Recording { deeds, changes, .. } = &*recording;
    let fault = deeds.iter().rfind(|deed| deed.was_calm && is_fault(deed));
    let first = fault.map_or(changes[0].moment, |deed| deed.timed.moment);
    // An action has had its outcome at the last change before the next one.
    let ends = deeds
        .iter()
        .filter(|deed| deed.sentence.is_some())
        .map(|deed| recording.change_at(deed.timed.moment));
    let mut ends: Vec<Moment> = ends
        .chain([changes.len() - 1])
        .map(|index| changes[index].moment)
        .filter(|end| first < *end)
        .collect();
    let last = ends.pop();

    let mut outcomes: Vec<(Moment, Headline)> = Vec::new();
    for &moment in ends[ends.len().saturating_sub(MAX_CONSIDERED)..].iter().chain(&last) {
        let headline = recording.at(moment).narration().0.0;
        let is_only_action = recording.deeds.iter().any(|deed| deed.timed.moment.events + 1 == moment.events);
        let is_settled = !is_only_action
            && !matches!(headline, Headline::Sent(..) | Headline::Stands(Situation::Election(_)));
        if is_settled || Some(moment) == last {
            outcomes.pop_if(|(_, before)| *before == headline);
            outcomes.push((moment, headline));
        }
    }
    while MAX_PROPOSED <= outcomes.len() {
        let is_repeated = |pair: &[(Moment, Headline)]| {
            std::mem::discriminant(&pair[0].1) == std::mem::discriminant(&pair[1].1)
        };
        outcomes.remove(outcomes.windows(2).position(is_repeated).unwrap_or(0));
    }
    [first].into_iter().chain(outcomes.into_iter().map(|(moment, _)| moment)).collect()
}

fn is_fault(deed: &Deed) -> bool {
    deed.sentence.is_some()
        && !matches!(
            deed.timed.action,
            Action::Cluster(ClusterAction::Request { .. })
                | Action::Links(_, LinkAction::Heal)
                | Action::Server(_, ServerAction::Restart)
        )
}
