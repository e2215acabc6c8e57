//! Finds servers that go on under another address after a restart.

use raft::{ServerId, ServerSet, Term};
use sim::{Report, Seen, SeenLog, Told, sorted_places};

use crate::Unclear;
use crate::infer::second_names::{mentions, only};
use crate::order::joined_files::NO_TIME;
use crate::order::merge::{Handled, index};
use crate::output::remark::Remarks;

/// Replaces the later names by the first one, if the log shows that they belong to the same server. Otherwise, the number
/// of members is unknown. Returns whether any is replaced.
pub(crate) fn replace(
    names: &mut [String],
    reports: &mut [Report],
    handled: &[Handled],
    remarks: &mut Remarks,
) -> bool {
    let Some(order) = order(reports) else { return false };
    let logs: ServerSet = reports.iter().map(|report| report.server).collect();
    let ends = |server: ServerId| {
        let mut own = order.iter().enumerate().filter(|(_, position)| reports[**position].server == server);
        let first = own.next();
        first.map(|(first, position)| (first, *position, own.next_back().map_or(first, |(last, _)| last)))
    };
    let ends: Vec<_> = logs.iter().filter_map(|server| Some((server, ends(server)?))).collect();
    let (mut found, mut unclear, mut gone) = (Vec::new(), Vec::new(), ServerSet::EMPTY);
    for (server, (first, position, _)) in &ends {
        let start = &reports[*position];
        // Otherwise, it has only lost the beginning of its log.
        let is_known =
            || order[..*first].iter().any(|position| mentions(&reports[*position], handled, *server));
        if is_known() {
            continue;
        }
        let before = || ends.iter().filter(|(_, (.., last))| last < first).map(|(server, _)| *server);
        let continues = |old: &ServerId| {
            let states = order[..*first].iter().rev().map(|position| &reports[*position]);
            let mut states = states.filter(|report| report.server == *old && report.after.term.is_some());
            // A new server starts in term 0.
            start.told == Told::Start
                && start.after.term > Some(Term::ZERO)
                && states.next().is_some_and(|last| is_same(&last.after, *old, &start.after, *server))
        };
        let host = |server: ServerId| names[index(server)].rsplit_once(':').map(|(host, _)| host);
        let same_host =
            before().filter(|old| host(*old).is_some() && host(*old) == host(*server) && continues(old));
        match only(same_host).or_else(|| only(before().filter(continues))) {
            Some(old) if !gone.contains(old) => {
                gone.insert(old);
                found.push((*server, old, start.line));
            }
            _ if before().next().is_some() => unclear.push((*server, start.line)),
            _ => {}
        }
    }
    let has_numbers = reports.iter().any(|report| report.number.is_some());
    if !unclear.is_empty() {
        // A server with two names would count twice where numbers prove that nothing is missing.
        reports.iter_mut().for_each(|report| report.number = None);
    }
    for (server, line) in unclear.into_iter().filter(|_| has_numbers) {
        remarks.add(line, Unclear::NewName { name: names[index(server)].clone() });
    }
    // The first name of a server that moves twice.
    let first_name = |mut server: ServerId| {
        while let Some((_, old, _)) = found.iter().find(|(new, ..)| *new == server) {
            server = *old;
        }
        names[index(server)].clone()
    };
    let renamed: Vec<String> = found.iter().map(|(server, ..)| first_name(*server)).collect();
    for ((server, _, line), first) in found.iter().zip(renamed) {
        let name = std::mem::replace(&mut names[index(*server)], first.clone());
        remarks.add(*line, Unclear::Moved { name, server: first });
    }
    !found.is_empty()
}

/// The positions of the reports in time. `None` if nothing tells the order of different servers.
fn order(reports: &[Report]) -> Option<Vec<usize>> {
    if reports.iter().all(|report| report.at != NO_TIME) {
        return Some(sorted_places(reports.iter().map(|report| report.at.as_micros())).collect());
    }
    let servers: ServerSet = reports.iter().map(|report| report.server).collect();
    let blocks = reports.chunk_by(|one, other| one.server == other.server).count();
    (servers.len() as usize + 1 < blocks).then(|| (0..reports.len()).collect())
}

/// Whether a server can have started with what another one had: the same term, vote and log.
fn is_same(last: &Seen, old: ServerId, start: &Seen, new: ServerId) -> bool {
    let has_log = matches!(start.log, Some(SeenLog::Terms(_) | SeenLog::Rest { .. }));
    let vote =
        |seen: &Seen, own| seen.voted_for.map(|vote| vote.map(|vote| if vote == own { new } else { vote }));
    let votes = [vote(last, old), vote(start, old)];
    has_log && last.log == start.log && last.term == start.term && votes[0].is_some() && votes[0] == votes[1]
}
