//! Finds the events that a crash may have cut short.

use std::collections::BTreeSet;

use raft::ServerId;

use super::slots::slot;
use super::{Letter, Report, Told, Trace};

/// Finds the events that a crash may have interrupted after they were logged. Returns the indexes in `Trace::reports` of those
/// events and of their replies. An event qualifies if it is the server's last event before a restart, and no other server has
/// received the reply.
pub(super) fn interrupted(trace: &Trace) -> BTreeSet<usize> {
    let reports = trace.reports();
    let mut positions = BTreeSet::new();
    // For each server, the indexes of the reports that make up its last event. One event can span several lines.
    let mut last: Vec<Vec<usize>> = vec![Vec::new(); usize::from(ServerId::MAX)];
    for (position, report) in reports.iter().enumerate() {
        let event = &mut last[slot(report.server)];
        let first = event.first().map(|first| &reports[*first]);
        match &report.told {
            Told::Start => {
                if !event.iter().any(|sending| has_arrived(&reports[*sending], &reports[position..])) {
                    positions.extend(event.iter());
                }
                event.clear();
            }
            // A reply is logged together with its request, before it is sent.
            Told::Send(_) if event.first().is_some_and(|first| trace.is_same_event(*first, position)) => {
                event.push(position)
            }
            Told::Send(_) => {}
            Told::Change if first.is_some_and(|first| first.clock == report.clock) => event.push(position),
            Told::Change | Told::Handle { .. } => *event = vec![position],
        }
    }
    positions
}

/// Whether the message in the report `sending` certainly reached its receiver. Returns false if a report in `later` shows the same
/// server sending an identical message before the arrival. The receiver may then have got only the second message.
fn has_arrived(sending: &Report, later: &[Report]) -> bool {
    let Some(Letter { to, term, says, arrives: Some(arrives), .. }) = sending.sent() else { return false };
    let until_then = later.iter().take_while(|report| report.at <= *arrives);
    !until_then
        .filter(|report| report.server == sending.server)
        .filter_map(Report::sent)
        .any(|other| (other.to, other.term, &other.says) == (*to, *term, says))
}
