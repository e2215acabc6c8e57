//! Finds the votes that a replay can't check against the voter's log (§5.4.1). The check needs the term of the voter's last entry.
//! If all of the voter's entries are in a snapshot, its logged state doesn't list that term.

use raft::{LogIndex, ServerId, Term};

use super::complete::handled;
use super::slots::slot;
use super::snapshots::TraceSnapshots;
use super::{Letter, Report, Says, SeenLog, Sent, Told, Trace};

impl Trace {
    /// The voter and the term of each vote that can't be checked against the voter's log. That happens if the voter's entries are
    /// all in a snapshot, and no line shows the term of the snapshot's last entry. This reads the whole trace.
    #[must_use]
    pub fn unchecked_votes(&self) -> Vec<(ServerId, Term)> {
        let reports = self.reports();
        let messages: Vec<&Letter> = reports.iter().filter_map(Report::sent).collect();
        // For each server, the index of its last entry, if the server's own events show the term of that entry.
        let mut known_ends = vec![None; usize::from(ServerId::MAX)];
        let mut snapshots = None;
        let mut votes = Vec::new();
        for report in reports {
            let Some(log) = &report.after.log else { continue };
            let message = handled(report, &messages);
            let known_end = &mut known_ends[slot(report.server)];
            let end = log.last_index();
            let is_listed = end == LogIndex::ZERO || log.unlisted() < end;
            let is_received =
                known_end.is_some() && message.is_some_and(|letter| brings(letter, report, end));
            *known_end = (is_listed || is_received || *known_end == Some(end)).then_some(end);

            let hides_last_entry = known_end.is_none() && matches!(log, SeenLog::Rest { .. });
            if hides_last_entry && let Some(request) = message.filter(|letter| depends_on_log(letter, report))
            {
                let snapshots = snapshots
                    .get_or_insert_with(|| TraceSnapshots::of(reports, |report| handled(report, &messages)));
                if snapshots.terms.get(&end).is_some_and(Option::is_none) {
                    votes.push((report.server, request.term));
                }
            }
        }
        votes
    }
}

/// Whether `letter` is an AppendEntries that the server in `report` accepts, that covers the log at least up to `index`, and that
/// lists the terms of its entries.
fn brings(letter: &Letter, report: &Report, index: LogIndex) -> bool {
    matches!(letter.says, Says::AppendEntries { entries: Sent::Terms(_), .. })
        && matches!(report.told, Told::Handle { grants: Some(true), .. })
        && letter.reaches(index)
}

/// Whether `letter` is a RequestVote, and the correctness of the answer in `report` depends on the voter's log.
fn depends_on_log(letter: &Letter, report: &Report) -> bool {
    let (Says::RequestVote { pre_vote, .. }, Told::Handle { grants: Some(grants), .. }) =
        (&letter.says, &report.told)
    else {
        return false;
    };
    // A server may refuse a pre-vote for reasons other than its log (thesis 9.6).
    let was_free_to_vote =
        !pre_vote && report.after.term == Some(letter.term) && report.after.voted_for.flatten().is_none();
    !letter.partial && (*grants || was_free_to_vote)
}
