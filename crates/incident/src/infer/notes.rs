//! What a report says about its own limits.

use super::{Analysis, count};
use crate::clue::Proof;
use crate::model::{Insight, InsightKind};
use crate::read::BlindSpots;

/// A sentence for each part of the cluster or of its logs that the analysis can't see. `unassigned` is the number of lines
/// without a known writer, and `outsiders` are the servers of another cluster.
pub(super) fn omissions(analysis: &Analysis, unassigned: usize, outsiders: &[usize]) -> Vec<String> {
    let cut = |[from, to]: &[_; 2]| {
        format!(
            "These logs are very long, so in one file only the errors were read for {}. Open that part separately to see more.",
            analysis.clock.span(*from, *to)
        )
    };
    let mut all: Vec<String> = analysis.cuts.iter().map(cut).collect();
    if 0 < unassigned {
        all.push(format!(
            "{} ignored, because a file mixes several servers and doesn't say which one wrote each line. Use one file per server to see more.",
            count(unassigned, "line is", "lines are")
        ));
    }
    if !outsiders.is_empty() {
        all.push(format!(
            "{} belonged to another cluster. If that cluster had leaders, open its logs separately to see them.",
            analysis.names(outsiders)
        ));
    }
    let BlindSpots { terse, unmatched } = &analysis.blind_spots;
    if !terse.is_empty() {
        all.push(format!("The logs have only warnings and errors from {}. Election wins, starts and shutdowns are logged at the INFO level.", analysis.names(terse)));
    }
    if !unmatched.is_empty() {
        all.push(format!(
            "At this log level, we can't tell whether any of these logs came from {}, so a server may appear twice.",
            analysis.names(unmatched)
        ));
    }
    let absent: Vec<usize> =
        (0..analysis.members.len()).filter(|server| analysis.lacks_log(*server)).collect();
    if !absent.is_empty() {
        all.push(format!("There is no log from {}.", analysis.names(&absent)));
    }
    if analysis.product().is_some_and(|(name, _)| name == "rqlite")
        && !analysis.proofs.iter().any(Proof::is_campaign)
    {
        all.push("rqlite prints its elections only with -raft-log-level INFO.".to_owned());
    }
    all
}

/// What the findings about a loss of the leader take for granted.
pub(super) fn premises(analysis: &Analysis, insights: &[Insight]) -> Vec<String> {
    let mut losses =
        insights.iter().filter(|one| matches!(one.kind, InsightKind::LeaderLost | InsightKind::Outage));
    let clocks = unchecked_clocks(analysis).filter(|_| losses.clone().next().is_some());
    let size = losses.find(|loss| !analysis.is_size_logged(loss.from)).map(|loss| {
        format!(
            "The logs don't list the voters, so the report assumes that there are {}.",
            analysis.size(loss.from)
        )
    });
    clocks.into_iter().chain(size).collect()
}

fn unchecked_clocks(analysis: &Analysis) -> Option<String> {
    (!analysis.unchecked_clocks.is_empty()).then(|| {
        format!(
            "Nothing in the logs lets us check the clock of {}, so the timestamps are used as they are.",
            analysis.names(&analysis.unchecked_clocks)
        )
    })
}

/// How far the times can be trusted, unless the `omissions` say so.
pub(super) fn about_times(analysis: &Analysis, omissions: &[String]) -> Vec<String> {
    let mut notes = Vec::from_iter(unchecked_clocks(analysis).filter(|note| !omissions.contains(note)));
    if analysis.proofs.iter().any(|proof| proof.at < proof.latest) {
        notes.push("Some timestamps are only accurate to the second.".to_owned());
    }
    notes
}
