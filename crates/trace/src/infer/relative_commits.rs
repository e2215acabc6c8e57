//! Finds out whether `commitIndex` counts from the snapshot, like a position in the list of the remaining entries.

use raft::{LogIndex, ServerId};
use sim::{Report, Says, Seen, SeenLog, SeenRole, Told};

use crate::events::rpc::last_new;
use crate::objects::json::BEFORE_0;
use crate::order::merge::{Handled, index};

/// The first line whose commit index seems to count from a snapshot. The reports of each server are in order.
pub(crate) fn first_relative_commit(reports: &[Report], handled: &[Handled]) -> Option<u32> {
    let mut last: Vec<Option<&Seen>> = vec![None; usize::from(ServerId::MAX)];
    // The lines in which a follower's commit index is the leader's: counted from its snapshot, and from the first entry.
    let (mut relative, mut has_absolute) = (None, false);
    for report @ Report { server, told, after, line, .. } in reports {
        let Some(commit) = after.commit else { continue };
        let (start, allowed) = (log_start(after), allowed_commit(report, handled));
        if let Some(before) = last[index(*server)].replace(after)
            && *told != Told::Start
            && Some(commit) < before.commit
        {
            // A restart that isn't logged lowers it, too. But it ends a leadership, and the next request makes up for it.
            let leads = |seen: &Seen| seen.role == Some(SeenRole::Leader) && seen.term.is_some();
            let keeps_leading = leads(before) && leads(after) && before.term == after.term;
            let may_have_snapshot = match (length(before), length(after)) {
                (Some(old), Some(new)) => keeps_leading && new < old,
                _ => keeps_leading || Some(commit) < allowed,
            };
            if log_start(before) < start && before.log.is_some() || start == 0 && may_have_snapshot {
                return Some(*line);
            }
        }
        if let Some(allowed) = allowed.filter(|_| 0 < start) {
            has_absolute |= commit == allowed;
            relative = relative.or((commit.0.saturating_add(start) == allowed.0).then_some(*line));
        }
    }
    relative.filter(|_| !has_absolute)
}

/// Leaves out the commit indexes that may count from a snapshot.
pub(crate) fn leave_out_commits(reports: &mut [Report]) {
    let has_log_starts = reports.iter().any(|report| 0 < log_start(&report.after));
    for Report { after, .. } in reports {
        after.commit =
            after.commit.filter(|_| has_log_starts && matches!(after.log, Some(SeenLog::Terms(_))));
    }
}

/// "Set commitIndex = min(leaderCommit, index of last new entry)" (Figure 2), if the server accepts entries here.
fn allowed_commit(report: &Report, handled: &[Handled]) -> Option<LogIndex> {
    let Told::Handle { message, grants: Some(true) } = report.told else { return None };
    let letter = &handled[message.0 as usize].letter;
    let Says::AppendEntries { prev_log_index, entries, leader_commit, .. } = &letter.says else {
        return None;
    };
    (!letter.partial).then(|| last_new(*prev_log_index, entries).min(*leader_commit))
}

fn log_start(seen: &Seen) -> u64 {
    match seen.log {
        Some(SeenLog::Rest { after, .. }) if after != BEFORE_0 => after.0,
        _ => 0,
    }
}

fn length(seen: &Seen) -> Option<usize> {
    let Some(SeenLog::Terms(terms) | SeenLog::Rest { terms, .. }) = &seen.log else { return None };
    Some(terms.len())
}
