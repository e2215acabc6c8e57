//! Finds out where a run begins if no line says so: all servers start in term 0 again.

use raft::{LogIndex, ServerId, ServerSet, Term, Time};
use sim::{Report, SeenLog, Told};

use crate::order::joined_files::{NO_TIME, by_time};
use crate::order::merge::index;

/// The number of each report's run, or `None` if there is only one.
///
/// A server that starts in term 0 while another one goes on has lost its term. That is a mistake, and no new run.
pub(crate) fn runs(reports: &[Report]) -> Option<Vec<u32>> {
    let has_times = reports.iter().all(|report| report.at != NO_TIME);
    let ignores_time = |runs: &Option<Vec<u32>>| match runs {
        Some(runs) => !has_times || clocks_restart(reports, runs),
        None => !has_times,
    };
    if are_joined(reports) {
        let runs = runs_by_server(reports);
        if ignores_time(&runs) {
            return runs;
        }
    }
    let by_line = runs_in(reports, (0..reports.len() as u32).collect());
    if ignores_time(&by_line) { by_line } else { runs_in(reports, in_order(reports)) }
}

/// The number of each report's run if the reports happened in this order, or `None` if there is only one.
fn runs_in(reports: &[Report], order: Vec<u32>) -> Option<Vec<u32>> {
    let others = continuing_servers(reports, &order);
    let mut others = others.into_iter().rev().peekable();
    let mut runs = vec![0; reports.len()];
    let (mut run, mut seen, mut has_moved_on) = (0, ServerSet::EMPTY, ServerSet::EMPTY);
    let mut started = ServerSet::EMPTY;
    for position in order {
        let report @ Report { server, after, .. } = &reports[position as usize];
        // If the log lacks the beginning of the run, it may not have shown the other servers yet.
        let members = if started.is_empty() { ServerSet::first(ServerId::MAX) } else { seen };
        if let Some((_, others)) = others.next_if(|(start, _)| *start == position)
            && has_moved_on.contains(*server)
            && others.intersection(members).is_empty()
        {
            run += 1;
            (seen, has_moved_on) = (ServerSet::EMPTY, ServerSet::EMPTY);
        }
        seen.insert(*server);
        if is_fresh(report) {
            started.insert(*server);
        }
        if after.term > Some(Term::ZERO) {
            has_moved_on.insert(*server);
        }
        runs[position as usize] = run;
    }
    (run != 0).then_some(runs)
}

/// Whether times count from the start of each run. Then the times of a server in one run overlap those in the next.
fn clocks_restart(reports: &[Report], runs: &[u32]) -> bool {
    /// The first and last time.
    type ClockRange = Option<(Time, Time)>;
    let mut clocks: Vec<Vec<ClockRange>> = Vec::new();
    for (Report { server, at, .. }, run) in reports.iter().zip(runs) {
        clocks.resize_with(clocks.len().max(*run as usize + 1), || vec![None; usize::from(ServerId::MAX)]);
        let clock = &mut clocks[*run as usize][index(*server)];
        let (first, last) = clock.unwrap_or((*at, *at));
        *clock = Some((first.min(*at), last.max(*at)));
    }
    let overlaps = |(before, after): (&ClockRange, &ClockRange)| {
        let (Some((first, last)), Some((next, end))) = (before, after) else { return false };
        next < last && (first < end || first <= next)
    };
    clocks.windows(2).all(|runs| runs[0].iter().zip(&runs[1]).any(overlaps))
}

/// Whether the log has all events of one server after those of another.
fn are_joined(reports: &[Report]) -> bool {
    let servers: ServerSet = reports.iter().map(|report| report.server).collect();
    let blocks = reports.chunk_by(|one, other| one.server == other.server).count();
    1 < servers.len() && blocks == servers.len() as usize
}

/// The runs in a log that is grouped by server: how often each has started in term 0 again. All must do so equally often.
fn runs_by_server(reports: &[Report]) -> Option<Vec<u32>> {
    let mut runs = Vec::with_capacity(reports.len());
    let mut last = None;
    for block in reports.chunk_by(|one, other| one.server == other.server) {
        let (mut run, mut has_moved_on) = (0, false);
        for report in block {
            run += u32::from(has_moved_on && is_fresh(report));
            has_moved_on = !is_fresh(report) && (has_moved_on || report.after.term > Some(Term::ZERO));
            runs.push(run);
        }
        if *last.get_or_insert(run) != run {
            return None;
        }
    }
    (last != Some(0)).then_some(runs)
}

/// Puts the starts at the end of a run into the next one, because some tests announce themselves after that. `None` if
/// there are no such starts.
pub(crate) fn last_starts(reports: &[Report]) -> Option<Vec<u32>> {
    let mut runs = vec![0; reports.len()];
    let mut done = ServerSet::EMPTY;
    for (run, report) in runs.iter_mut().zip(reports).rev() {
        if is_fresh(report) && !done.contains(report.server) {
            *run = 1;
        } else {
            done.insert(report.server);
        }
    }
    runs.contains(&1).then_some(runs)
}

/// Whether a server has entries when it first shows its log, and isn't starting then. The reports of each server are in order.
pub(crate) fn lacks_earlier_entries(reports: &[Report]) -> bool {
    let mut seen = ServerSet::EMPTY;
    reports.iter().any(|Report { server, told, after, .. }| {
        let Some(log) = after.log.as_ref().filter(|_| !seen.contains(*server)) else { return false };
        seen.insert(*server);
        let has_entries = match log {
            SeenLog::Terms(terms) => !terms.is_empty(),
            _ => LogIndex::ZERO < log.unlisted(),
        };
        has_entries && *told != Told::Start
    })
}

/// Whether a server starts without anything.
fn is_fresh(report: &Report) -> bool {
    report.told == Told::Start && report.after.term == Some(Term::ZERO)
}

/// The positions of the reports, by time.
fn in_order(reports: &[Report]) -> Vec<u32> {
    let mut order = by_time(reports).unwrap_or_else(|| (0..reports.len() as u32).collect());
    // A clock that goes back doesn't change the order of its server's events.
    let mut now = vec![Time::ZERO; usize::from(ServerId::MAX)];
    let mut times = vec![Time::ZERO; reports.len()];
    for position in &order {
        let Report { server, at, .. } = &reports[*position as usize];
        let now = &mut now[index(*server)];
        *now = (*now).max(*at);
        times[*position as usize] = *now;
    }
    order.sort_by_key(|position| times[*position as usize]);
    order
}

/// For each start in term 0, last one first, the servers that do something else next.
fn continuing_servers(reports: &[Report], order: &[u32]) -> Vec<(u32, ServerSet)> {
    let mut continuing = ServerSet::EMPTY;
    let mut starts = Vec::new();
    for position in order.iter().rev() {
        let report = &reports[*position as usize];
        continuing = continuing.without(report.server);
        if is_fresh(report) {
            starts.push((*position, continuing));
        } else {
            continuing.insert(report.server);
        }
    }
    starts
}
