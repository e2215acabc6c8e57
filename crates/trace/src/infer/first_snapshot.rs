//! Recognizes an event that may commit entries and take the server's first snapshot of them at once.
//!
//! If `commitIndex` counts from the snapshot and there is no `logStart`, the list loses its first entries while the commit
//! index doesn't go down. That looks like a server that deletes entries, and the trace may end before it shows which it is.

use std::iter::once;

use raft::{LogIndex, Term};
use sim::{Report, Says, SeenRole, Sent, Told};

use crate::infer::hidden_snapshots::{is_gapless, list, turns_out_whole};
use crate::infer::relative_commits::accepted;
use crate::order::merge::Handled;

/// Whether the list in `reports[position]` is wrong as a whole log, but right after a snapshot of entries that the server
/// can have committed by then. `last` is its list before.
pub(crate) fn may_be_first_snapshot(
    reports: &[Report],
    handled: &[Handled],
    position: usize,
    last: &[Term],
) -> bool {
    let report = &reports[position];
    let (Some(terms), Some(commit)) = (list(report), report.after.commit) else { return false };
    let event = ListChange { reports, handled, position, last, terms, commit };
    let fits = event.fits_leader() || event.fits_follower() || event.fits_install();
    fits && !turns_out_whole(reports, handled, position)
}

/// The event in `reports[position]`, with the server's list before and after it.
struct ListChange<'a> {
    reports: &'a [Report],
    handled: &'a [Handled],
    position: usize,
    last: &'a [Term],
    terms: &'a [Term],
    commit: LogIndex,
}

impl ListChange<'_> {
    /// A leader commits an entry of its own term, once followers have stored it (§5.4.2).
    fn fits_leader(&self) -> bool {
        let ListChange { last, terms, commit, .. } = *self;
        let after = &self.reports[self.position].after;
        if after.role != Some(SeenRole::Leader) || terms.starts_with(last) {
            return false;
        }
        let is_own_term = |term: Term| after.term.is_none_or(|own| own == term);
        let confirmed = self.reports[..=self.position].iter().filter_map(|report| {
            let letter = match &report.told {
                Told::Send(letter) => letter,
                Told::Handle { message, .. } => &self.handled[message.0 as usize].letter,
                Told::Change | Told::Start => return None,
            };
            let Says::Appended { success: true, last_new } = letter.says else { return None };
            is_own_term(letter.term).then_some(last_new.0)
        });
        // All snapshots that reach beyond the last list look the same.
        let max_start = confirmed.max().unwrap_or(0).saturating_sub(commit.0).min(last.len() as u64 + 1);
        (1..=max_start).any(|start| {
            term_at(last, start + commit.0).is_none_or(is_own_term)
                && terms.starts_with(last.get(start as usize..).unwrap_or_default())
        })
    }

    /// A follower commits what the request allows, so the rest of that must be in its snapshot.
    fn fits_follower(&self) -> bool {
        let ListChange { reports, handled, position, last, terms, commit } = *self;
        let report = &reports[position];
        let Some((last_new, allowed)) = accepted(report, handled) else { return false };
        let Some(start @ 1..) = allowed.0.checked_sub(commit.0) else { return false };
        let Told::Handle { message, .. } = report.told else { return false };
        let Says::AppendEntries { prev_log_index, prev_log_term, entries, .. } =
            &handled[message.0 as usize].letter.says
        else {
            return false;
        };
        let sent = if let Sent::Terms(sent) = entries { &sent[..] } else { &[] };
        let has_request_after = |start: u64| {
            let named = (prev_log_index.0..).zip(once(prev_log_term).chain(sent));
            let mut listed = named.filter(|(index, _)| start < *index);
            last_new.0 <= start + terms.len() as u64
                && listed.all(|(index, term)| term_at(terms, index - start) == Some(*term))
        };
        let has_lost_start = start <= last.len() as u64 && *terms == last[start as usize..];
        let looks_wrong = has_lost_start || !has_request_after(0);
        // No snapshot excuses a server that accepts entries without having the one before them.
        let may_have_matched = || {
            *prev_log_index == LogIndex::ZERO
                || term_at(last, prev_log_index.0) == Some(*prev_log_term)
                || report.number.is_some() && !is_gapless(reports, position)
        };
        looks_wrong && has_request_after(start) && may_have_matched()
    }

    /// The leader's snapshot replaces entries, too (Figure 13).
    fn fits_install(&self) -> bool {
        let Told::Handle { message, .. } = self.reports[self.position].told else { return false };
        let says = &self.handled[message.0 as usize].letter.says;
        matches!(says, Says::InstallSnapshot { last_included_index, .. } if self.commit < *last_included_index)
            && !self.terms.starts_with(self.last)
    }
}

/// The term at this position of a list, counted from 1.
fn term_at(list: &[Term], index: u64) -> Option<Term> {
    list.get(usize::try_from(index.checked_sub(1)?).ok()?).copied()
}
