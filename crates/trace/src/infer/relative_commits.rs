//! Finds out whether `commitIndex` counts from the snapshot, like a position in the list of the remaining entries.

use raft::{LogIndex, ServerId, ServerSet, Term};
use sim::{Report, Says, Seen, SeenLog, SeenRole, Told};

use crate::events::rpc::last_new;
use crate::objects::json::BEFORE_0;
use crate::order::merge::{Handled, index};

/// The first line whose commit index seems to count from a snapshot. The reports of each server are in order.
pub(crate) fn first_relative_commit(reports: &[Report], handled: &[Handled]) -> Option<u32> {
    let mut last: Vec<Option<&Seen>> = vec![None; usize::from(ServerId::MAX)];
    // Whether and where a follower's commit index is the leader's: counted from the first entry, and from its snapshot.
    let (mut has_absolute, mut relative) = (false, None);
    // The servers that were seen without a snapshot. If nothing shows one, a short list is their mistake.
    let mut whole = ServerSet::EMPTY;
    let mut has_snapshots =
        handled.iter().any(|message| matches!(message.letter.says, Says::InstallSnapshot { .. }));
    for report @ Report { server, told, after, line, .. } in reports {
        let Some(commit) = after.commit else { continue };
        let (start, accepted) = (log_start(after), accepted(report, handled));
        if let Some(before) = last[index(*server)].replace(after).filter(|_| *told != Told::Start) {
            // A restart that isn't logged lowers it, too. But it ends a leadership, and the next request makes up for it.
            let leads = |seen: &Seen| seen.role == Some(SeenRole::Leader) && seen.term.is_some();
            let keeps_leading = leads(before) && leads(after) && before.term == after.term;
            let may_have_compacted = match (length(before), length(after)) {
                (Some(old), Some(new)) => keeps_leading && new < old,
                _ => keeps_leading || accepted.is_some_and(|(_, allowed)| commit < allowed),
            };
            has_snapshots |= may_have_compacted && after.log.is_some();
            if Some(commit) < before.commit
                && (log_start(before) < start && before.log.is_some() || start == 0 && may_have_compacted)
            {
                return Some(*line);
            }
        }
        if after.term == Some(Term::ZERO) {
            whole.insert(*server);
        }
        let Some((last_new, allowed)) = accepted else { continue };
        let lag = allowed.0.checked_sub(commit.0);
        let is_relative = match length(after).and_then(|length| last_new.0.checked_sub(length)) {
            _ if 0 < start => {
                has_absolute |= lag == Some(0);
                lag == Some(start)
            }
            // The list lacks as many entries as the commit index, or one less because of a placeholder.
            Some(lacking @ 1..) => {
                (has_snapshots || !whole.contains(*server))
                    && lag.and_then(|lag| lag.checked_sub(lacking)).is_some_and(|rest| rest <= 1)
            }
            _ => false,
        };
        relative = relative.or(is_relative.then_some(*line));
    }
    relative.filter(|_| !has_absolute)
}

/// Leaves out the commit indexes that may count from a snapshot. Without `logStart`, only they could show where a list begins,
/// so the lists go, too. Returns whether any has.
pub(crate) fn leave_out_commits(reports: &mut [Report]) -> bool {
    let has_log_starts = reports.iter().any(|report| 0 < log_start(&report.after));
    let mut loses_lists = false;
    for Report { after, .. } in reports {
        loses_lists |= after.log.take_if(|log| !has_log_starts && !matches!(log, SeenLog::Last(_))).is_some();
        after.commit = after.commit.filter(|_| {
            matches!(
                after.log,
                Some(SeenLog::Terms(_) | SeenLog::Rest { after: LogIndex::ZERO | BEFORE_0, .. })
            )
        });
    }
    loses_lists
}

/// If the server accepts entries here: the last one, and "min(leaderCommit, index of last new entry)" (Figure 2).
pub(crate) fn accepted(report: &Report, handled: &[Handled]) -> Option<(LogIndex, LogIndex)> {
    let Told::Handle { message, grants: Some(true) } = report.told else { return None };
    let letter = &handled[message.0 as usize].letter;
    let Says::AppendEntries { prev_log_index, entries, leader_commit, .. } = &letter.says else {
        return None;
    };
    let last = last_new(*prev_log_index, entries);
    (!letter.partial).then_some((last, last.min(*leader_commit)))
}

fn log_start(seen: &Seen) -> u64 {
    match seen.log {
        Some(SeenLog::Rest { after, .. }) if after != BEFORE_0 => after.0,
        _ => 0,
    }
}

fn length(seen: &Seen) -> Option<u64> {
    let Some(SeenLog::Terms(terms) | SeenLog::Rest { terms, .. }) = &seen.log else { return None };
    Some(terms.len() as u64)
}
