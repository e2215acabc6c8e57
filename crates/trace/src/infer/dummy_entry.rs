//! Finds out whether the lists in `log` begin with a dummy entry after a snapshot. There, it has the term of the snapshot's
//! last entry, so it looks like any other entry.

use std::cmp::Ordering;

use raft::{ServerId, Term};
use sim::{Letter, Report, Says, Seen, SeenLog, SeenRole, Sent, Told};

use crate::events::rpc::last_new;
use crate::order::merge::{Handled, index};

/// Whether the lists after a snapshot have a dummy entry, if the events show it. The reports of each server are in order.
///
/// A server that makes a mistake can contradict the right reading, so the reading that fewer events contradict wins.
pub(crate) fn has_dummy_entry(reports: &[Report], handled: &[Handled]) -> Option<bool> {
    let mut contradictions = [Contradictions::default(); 2];
    let requests = vote_requests(reports, handled);
    let mut states: Vec<Option<&Seen>> = vec![None; usize::from(ServerId::MAX)];
    for report in reports.iter().filter(|report| !matches!(report.told, Told::Send(_))) {
        let before = states[index(report.server)].replace(&report.after);
        for (count, has_dummy) in contradictions.iter_mut().zip([false, true]) {
            let Some(list) = List::of(&report.after, has_dummy) else { continue };
            let before = before.and_then(|before| List::of(before, has_dummy));
            let fits = list.has_valid_start()
                && list.fits_message(report, handled, before)
                && list.fits_own_request(report, &requests[index(report.server)]);
            count.of_entries += u32::from(!fits);
            count.of_commits += u32::from(report.after.commit.is_some_and(|commit| list.end() <= commit.0));
        }
    }
    let [against_plain, against_dummy] = contradictions;
    match against_dummy.cmp(&against_plain) {
        Ordering::Less => Some(true),
        Ordering::Equal => None,
        Ordering::Greater => Some(false),
    }
}

/// How many events contradict a reading. Commit indexes only break a tie, because a single mistake can leave one beyond the
/// end of the log for many events.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Contradictions {
    of_entries: u32,
    of_commits: u32,
}

/// The term and the last index in each server's requests for votes, in the order of their terms.
fn vote_requests(reports: &[Report], handled: &[Handled]) -> Vec<Vec<(u64, u64)>> {
    let sent = reports.iter().filter_map(|report| match &report.told {
        Told::Send(letter) => Some((report.server, letter)),
        _ => None,
    });
    let mut requests = vec![Vec::new(); usize::from(ServerId::MAX)];
    for (from, letter) in sent.chain(handled.iter().map(|message| (message.from, &message.letter))) {
        if let Says::RequestVote { last_log_index, pre_vote: false, .. } = letter.says
            && !letter.partial
        {
            let own: &mut Vec<(u64, u64)> = &mut requests[index(from)];
            if let Err(position) = own.binary_search_by_key(&letter.term.0, |(term, _)| *term) {
                own.insert(position, (letter.term.0, last_log_index.0));
            }
        }
    }
    requests
}

/// A list after a snapshot, in one of the two readings.
#[derive(Clone, Copy)]
struct List<'a> {
    /// The index of the first item.
    first: u64,
    terms: &'a [Term],
    has_dummy: bool,
}

impl List<'_> {
    fn of(seen: &Seen, has_dummy: bool) -> Option<List<'_>> {
        let Some(SeenLog::Rest { after, terms }) = &seen.log else { return None };
        Some(List { first: after.0 + u64::from(!has_dummy), terms, has_dummy })
    }

    /// The index after the last entry.
    fn end(self) -> u64 {
        self.first + self.terms.len() as u64
    }

    /// Whether it has an entry of this term at this index, or its snapshot may have.
    fn holds(self, index: u64, term: Term) -> bool {
        let Some(position) = index.checked_sub(self.first) else { return true };
        // Some programs leave the dummy entry's term at 0.
        index < self.end() && [term, Term::ZERO].contains(&self.terms[position as usize])
    }

    /// A list with a dummy entry is never empty, and only a dummy entry can have term 0.
    fn has_valid_start(self) -> bool {
        match self.terms.first() {
            None => !self.has_dummy,
            Some(first) => self.has_dummy || *first != Term::ZERO,
        }
    }

    /// Whether it has the entries that the server accepts in this report, or that a follower confirms to it.
    fn fits_message(self, report: &Report, handled: &[Handled], before: Option<List<'_>>) -> bool {
        let Told::Handle { message, grants } = report.told else { return true };
        let Letter { term, says, partial: false, .. } = &handled[message.0 as usize].letter else {
            return true;
        };
        match says {
            Says::AppendEntries { prev_log_index, prev_log_term, entries, .. } if grants == Some(true) => {
                let last = last_new(*prev_log_index, entries).0;
                let new = if let Sent::Terms(terms) = entries { &terms[..] } else { &[] };
                let mut sent = (prev_log_index.0..=last).zip([prev_log_term].into_iter().chain(new));
                // A log that grows ends with the request's entries.
                let has_grown = !new.is_empty() && before.is_some_and(|before| before.end() <= last);
                last < self.end()
                    && sent.all(|(index, term)| self.holds(index, *term))
                    && !(has_grown && last + 1 < self.end())
            }
            Says::Appended { success: true, last_new } => {
                let leads = report.after.role == Some(SeenRole::Leader) && report.after.term == Some(*term);
                !leads || last_new.0 < self.end()
            }
            _ => true,
        }
    }

    /// Whether a candidate's list ends with the entry that it names in its requests. A leader adds only entries of its term.
    fn fits_own_request(self, report: &Report, requests: &[(u64, u64)]) -> bool {
        let Seen { role: Some(role), term: Some(term), .. } = report.after else { return true };
        let Ok(position) = requests.binary_search_by_key(&term.0, |(term, _)| *term) else { return true };
        let (_, last) = requests[position];
        match role {
            SeenRole::Candidate => last == self.end() - 1,
            SeenRole::Leader => last < self.end() && (last == self.end() - 1 || self.holds(last + 1, term)),
            SeenRole::Follower => true,
        }
    }
}
