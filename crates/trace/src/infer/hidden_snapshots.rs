//! Tells a mistake from a snapshot, if a list in `log` is shorter than what is committed and nothing says where it begins.
//!
//! | the log shows | verdict |
//! | --- | --- |
//! | a list cut off after a request's entries, with `logStart` 0 and no sign of a snapshot | a mistake |
//! | a restart with a shorter list, and proof that no snapshot has the rest | a mistake, if other servers rely on it |
//! | a restart with a shorter list, and no line shows where it begins or that there is a snapshot | suspicious |

use raft::{LogIndex, Term};
use sim::{Report, Says, SeenLog, Told};

use crate::events::rpc::last_new;
use crate::order::merge::Handled;

/// Whether the server in `reports[position]` has committed an entry that it has never had. Its last list had all entries,
/// and so many.
///
/// It can only have got such an entry in a line that is missing, or with its leader's snapshot, which programs may not log.
pub(crate) fn commits_missing_entry(
    reports: &[Report],
    handled: &[Handled],
    position: usize,
    had: u64,
) -> bool {
    let report = &reports[position];
    let Told::Handle { message, grants: Some(true) } = report.told else { return false };
    let Handled { from: leader, letter } = &handled[message.0 as usize];
    let Says::AppendEntries { prev_log_index, entries, .. } = &letter.says else { return false };
    let last_new = last_new(*prev_log_index, entries);
    let missing = had < prev_log_index.0 || Some(LogIndex(had).max(last_new)) < report.after.commit;
    // The leader still lists all its entries, so it has had no snapshot to send.
    let is_whole = |later: &Report| {
        list(later).is_some_and(|terms| {
            later.after.commit.is_some_and(|commit| commit.max(last_new).0 <= terms.len() as u64)
        })
    };
    let is_later =
        |later: &&Report| later.server == *leader && report.at <= later.at && later.after.log.is_some();
    !letter.partial
        && is_short(report)
        && missing
        && is_gapless(reports, position)
        && reports[position..].iter().find(is_later).is_some_and(is_whole)
}

/// Whether the server in `reports[position]` restarts with a list that is its whole log. `has_start` is whether the line
/// says that the list begins at the start of the log.
pub(crate) fn restarts_whole(
    reports: &[Report],
    handled: &[Handled],
    position: usize,
    has_start: bool,
) -> bool {
    let report = &reports[position];
    let own = reports[position + 1..].iter().filter(|later| later.server == report.server);
    let mut life = own.take_while(|later| later.told != Told::Start);
    // “logStart” may be a constant that was copied with the logging function, so nothing else may look like a snapshot.
    let has_true_start = has_start
        && report.after.commit == Some(LogIndex::ZERO)
        && !life.any(|later| is_short(later) || handles_beyond_list(later, handled));
    has_true_start || turns_out_whole(reports, handled, position)
}

/// Whether later events show that the list in `reports[position]` is the server's whole log.
pub(crate) fn turns_out_whole(reports: &[Report], handled: &[Handled], position: usize) -> bool {
    let report = &reports[position];
    let Some(listed) = list(report) else { return false };
    let own = reports[position + 1..].iter().filter(|later| later.server == report.server);
    // After a snapshot, the list would never again be as long as the log.
    let mut before = listed;
    for later in own.take_while(|later| !handles_beyond_list(later, handled)) {
        let Some(terms) = list(later) else { continue };
        if let Some((previous, last)) = accepted(later, handled)
            && previous.0 <= before.len() as u64
            && previous < last
            && terms.len() as u64 == last.0
            && terms != before
        {
            return true;
        }
        before = terms;
    }
    // As a candidate, it says how long its log is.
    handled.iter().any(|Handled { from, letter }| {
        *from == report.server
            && !letter.partial
            && report.after.term.is_some_and(|term| term < letter.term)
            && matches!(letter.says, Says::RequestVote { last_log_index, pre_vote: false, .. } if last_log_index.0 == listed.len() as u64)
    })
}

/// Whether the server in `reports[position]` has cut its log off after the entries of a request. `last` is its list before.
///
/// After a snapshot, a list could only by chance be as long as that, and have the same beginning.
pub(crate) fn cuts_after_request(
    reports: &[Report],
    handled: &[Handled],
    position: usize,
    last: &[Term],
) -> bool {
    let report = &reports[position];
    accepted(report, handled).zip(list(report)).is_some_and(|((previous, end), terms)| {
        terms.len() as u64 == end.0
            && terms.len() < last.len()
            && last.starts_with(&terms[..previous.0 as usize])
    })
}

/// Whether any event looks as if its server had a snapshot.
pub(crate) fn shows_snapshot(reports: &[Report], handled: &[Handled]) -> bool {
    reports.iter().any(|report| is_short(report) || handles_beyond_list(report, handled))
}

/// Whether a server gets a snapshot, or accepts entries that its list is too short for.
pub(crate) fn handles_beyond_list(report: &Report, handled: &[Handled]) -> bool {
    let Told::Handle { message, .. } = report.told else { return false };
    matches!(handled[message.0 as usize].letter.says, Says::InstallSnapshot { .. })
        || accepted(report, handled)
            .zip(list(report))
            .is_some_and(|((_, last), terms)| (terms.len() as u64) < last.0)
}

/// The index before the entries that a server accepts, and that of the last one.
fn accepted(report: &Report, handled: &[Handled]) -> Option<(LogIndex, LogIndex)> {
    let Told::Handle { message, grants: Some(true) } = report.told else { return None };
    let letter = &handled[message.0 as usize].letter;
    let Says::AppendEntries { prev_log_index, entries, .. } = &letter.says else { return None };
    (!letter.partial).then(|| (*prev_log_index, last_new(*prev_log_index, entries)))
}

/// Whether a list is shorter than what is committed.
fn is_short(report: &Report) -> bool {
    list(report).is_some_and(|terms| Some(LogIndex(terms.len() as u64)) < report.after.commit)
}

/// The entries of a list without its placeholder.
pub(crate) fn list(report: &Report) -> Option<&[Term]> {
    let Some(SeenLog::Terms(terms)) = &report.after.log else { return None };
    Some(terms.strip_prefix(&[Term::ZERO]).unwrap_or(terms))
}

/// Whether the numbers show that no event is missing since the server's last list.
pub(crate) fn is_gapless(reports: &[Report], position: usize) -> bool {
    let Report { server, number: Some(to), .. } = reports[position] else { return false };
    let is_event = |report: &Report| report.number.is_some() || !matches!(report.told, Told::Send(_));
    let Some(last) = reports[..position].iter().rposition(|other| other.server == server && is_event(other))
    else {
        return false;
    };
    let Some(from) = reports[last].number.filter(|_| list(&reports[last]).is_some()) else { return false };
    let are_shared = || {
        let numbers: Vec<u64> = reports[..=position].iter().filter_map(|report| report.number).collect();
        numbers.is_sorted_by(|one, next| one < next)
            && numbers.iter().filter(|number| (from..to).contains(number)).count() as u64 == to - from
    };
    from + 1 == to || from < to && are_shared()
}
