//! Finds out which entries the list in `log` has. It may begin with a placeholder, or after a snapshot.

use std::sync::Arc;

use raft::{LogIndex, ServerId, Term};
use sim::{Report, SeenLog, Told};

use crate::Unclear;
use crate::events::term_lists::TermListCache;
use crate::infer::dummy_entry::has_dummy_entry;
use crate::infer::first_snapshot::may_be_first_snapshot;
use crate::infer::hidden_snapshots::{
    commits_missing_entry, cuts_after_request, handles_beyond_list, list, restarts_whole, shows_snapshot,
};
use crate::objects::json::BEFORE_0;
use crate::order::merge::{Handled, index};
use crate::output::remark::Remarks;

/// What is known about the lists of one server.
#[derive(Default)]
struct ListKnowledge {
    /// Whether they begin with a placeholder. It has term 0, or that of the last entry in the snapshot.
    has_placeholder: Option<bool>,
    /// The highest commit index, if any event tells it.
    commit: Option<LogIndex>,
    /// Whether the list no longer has all entries, and nothing tells where it begins.
    is_cut: bool,
    /// Whether it has committed an entry that it has never had, or has deleted one. Then a short list is no sign of a snapshot.
    commits_wrongly: bool,
    /// The last complete list: as it is written, and its entries.
    last: Option<[Arc<[Term]>; 2]>,
}

/// Replaces each list by its entries. The reports of each server are in order.
///
/// Returns the restart for [`sim::Trace::with_short_restart`], if there is one.
pub(crate) fn name_entries(
    reports: &mut [Report],
    handled: &[Handled],
    lists: &mut TermListCache,
    remarks: &mut Remarks,
) -> Option<(u32, LogIndex)> {
    let mut servers: Vec<ListKnowledge> = Vec::new();
    servers.resize_with(usize::from(ServerId::MAX), ListKnowledge::default);
    // Until then, the field may have been forgotten when the logging function was copied.
    let has_log_starts = reports.iter().any(|report| {
        matches!(&report.after.log, Some(SeenLog::Rest { after, .. }) if ![LogIndex::ZERO, BEFORE_0].contains(after))
    });
    let has_start: Vec<bool> =
        reports.iter().map(|report| matches!(report.after.log, Some(SeenLog::Rest { .. }))).collect();
    for Report { server, line, after, .. } in reports.iter_mut() {
        let (has_log_start, terms) = match &after.log {
            Some(SeenLog::Rest { after: LogIndex::ZERO | BEFORE_0, terms }) => (true, terms.clone()),
            Some(SeenLog::Terms(terms)) => (false, terms.clone()),
            _ => continue,
        };
        let known = &mut servers[index(*server)].has_placeholder;
        *known = Some(*known == Some(true) || terms.first() == Some(&Term::ZERO));
        after.log = (has_log_start || !has_log_starts).then_some(SeenLog::Terms(terms));
        if after.log.is_none() {
            remarks.add(*line, Unclear::LogStart);
        }
    }
    // The others probably run the same program.
    let usual = servers.iter().find_map(|known| known.has_placeholder);
    let has_plain_rest = has_plain_rest(reports);
    let has_dummy = has_log_starts.then(|| has_dummy_entry(reports, handled)).flatten();
    let (mut is_cut, mut short_restart, mut has_snapshots) = (false, None, None);
    // With a real snapshot, some server would sooner or later accept entries that its list is too short for.
    let are_starts_true = !reports.iter().any(|report| handles_beyond_list(report, handled));
    for position in 0..reports.len() {
        let known = &mut servers[index(reports[position].server)];
        if !has_log_starts
            && !is_cut
            && reports[position].told == Told::Start
            && let Some([_, last]) = &known.last
            && let Some(restored) = list(&reports[position])
            && (restored.len() < last.len() || known.commit > Some(LogIndex(restored.len() as u64)))
        {
            let kept = LogIndex(restored.len() as u64);
            let is_unexplained = Some(kept) < known.commit
                && last.starts_with(restored)
                && !matches!(&reports[position].after.log, Some(SeenLog::Terms(written)) if known.has_other_placeholder(written))
                && !*has_snapshots.get_or_insert_with(|| shows_snapshot(reports, handled));
            if is_unexplained && has_start[position]
                || Some(kept) < known.commit && !known.may_follow_snapshot(restored)
                || restarts_whole(reports, handled, position, has_start[position])
            {
                // What it has had before says nothing about its lists from now on.
                (known.commit, known.last) = (None, None);
            } else if is_unexplained {
                short_restart = Some((reports[position].line, kept));
            }
        }
        known.commit = known.commit.max(reports[position].after.commit);
        if !has_log_starts
            && !is_cut
            && !known.commits_wrongly
            && let Some([_, last]) = &known.last
        {
            known.commits_wrongly = commits_missing_entry(reports, handled, position, last.len() as u64)
                || has_start[position]
                    && are_starts_true
                    && cuts_after_request(reports, handled, position, last);
            known.is_cut |= !has_start[position]
                && !known.commits_wrongly
                && may_be_first_snapshot(reports, handled, position, last);
        }
        let Report { line, told, after, .. } = &mut reports[position];
        let log = match &after.log {
            Some(SeenLog::Terms(terms)) if has_log_starts => {
                Some(SeenLog::Terms(known.entries(terms, lists)))
            }
            Some(SeenLog::Terms(terms)) => {
                let entries = known.whole(terms, told, lists);
                // Servers take snapshots at about the same time.
                is_cut |= entries.is_none();
                entries.filter(|_| !is_cut).map(SeenLog::Terms)
            }
            Some(SeenLog::Rest { after: start, terms }) => {
                let has_placeholder = match known.has_placeholder.or(usual) {
                    Some(true) => Some(true),
                    Some(false) if has_plain_rest => Some(false),
                    _ => has_dummy,
                };
                let Some(has_placeholder) = has_placeholder else {
                    remarks.add(*line, Unclear::DummyEntry);
                    after.log = None;
                    continue;
                };
                let terms = if has_placeholder { lists.without_first(terms) } else { terms.clone() };
                Some(SeenLog::Rest { after: *start, terms })
            }
            None | Some(SeenLog::Last(_)) => continue,
        };
        if log.is_none() {
            remarks.add(*line, Unclear::LogStart);
        }
        after.log = log;
    }
    short_restart
}

/// Whether lists have no placeholder after a snapshot either. Some programs add it with the first one.
fn has_plain_rest(reports: &[Report]) -> bool {
    let mut whole: Vec<&[Term]> = vec![&[]; usize::from(ServerId::MAX)];
    reports.iter().any(|report| {
        let last = &mut whole[index(report.server)];
        match &report.after.log {
            Some(SeenLog::Terms(terms)) => {
                *last = terms;
                false
            }
            // With a placeholder, the list is never empty, its last entry has a lower index, and it has one item more than
            // is left of the log before.
            Some(SeenLog::Rest { after, terms }) => {
                let end = LogIndex(after.0.saturating_add(terms.len() as u64));
                let commits_last = report.after.commit.is_some_and(|commit| end <= commit);
                terms.is_empty()
                    || commits_last
                    || last.get(after.0 as usize..).is_some_and(|rest| *rest == **terms)
            }
            _ => false,
        }
    })
}

impl ListKnowledge {
    /// All entries of the log, unless a snapshot has replaced some.
    fn whole(
        &mut self,
        written: &Arc<[Term]>,
        told: &Told,
        lists: &mut TermListCache,
    ) -> Option<Arc<[Term]>> {
        let entries = self.entries(written, lists);
        let is_short = self.commit.is_some_and(|commit| (entries.len() as u64) < commit.0);
        let is_short = is_short && !self.commits_wrongly && self.may_follow_snapshot(&entries);
        self.is_cut |= is_short
            || self.has_other_placeholder(written)
            || (self.commit.is_none() || *told == Told::Change) && self.lost_start(&entries);
        self.last = Some([written.clone(), entries.clone()]);
        (!self.is_cut).then_some(entries)
    }

    /// Whether the placeholder has taken the term of a snapshot.
    fn has_other_placeholder(&self, written: &[Term]) -> bool {
        self.has_placeholder == Some(true) && written.first().is_some_and(|first| *first != Term::ZERO)
    }

    /// A list without its placeholder.
    fn entries(&self, written: &Arc<[Term]>, lists: &mut TermListCache) -> Arc<[Term]> {
        match &self.last {
            Some([last, entries]) if Arc::ptr_eq(last, written) => entries.clone(),
            _ if written.first() == Some(&Term::ZERO) => lists.without_first(written),
            _ => written.clone(),
        }
    }

    /// Whether a snapshot can have replaced the start of the log since the last list. It changes no committed entry, so
    /// the list must go on with those that were there.
    fn may_follow_snapshot(&self, entries: &[Term]) -> bool {
        let Some([_, last]) = &self.last else { return true };
        let committed = self.commit.map_or(u64::MAX, |commit| commit.0).min(last.len() as u64) as usize;
        let continues =
            |start: usize| last[start..committed].iter().zip(entries).all(|(old, new)| old == new);
        (1..committed).any(continues)
            || entries.first().is_none_or(|first| last[..committed].last() <= Some(first))
    }

    /// Whether only committed entries are missing since the last list, at its beginning.
    fn lost_start(&self, entries: &[Term]) -> bool {
        self.last.as_ref().is_some_and(|[_, last]| {
            let missing = last.len().saturating_sub(entries.len()) as u64;
            (1..=self.commit.map_or(u64::MAX, |commit| commit.0)).contains(&missing)
                && last.ends_with(entries)
        })
    }
}

#[cfg(test)]
mod tests {
    use crate::transcript::{check, check_remarks};

    const HINT: &str = "“log” may lack its first entries, so it isn't checked. Set “logStart” to the index of the last entry in the snapshot";

    #[test]
    fn a_first_entry_of_term_0_is_a_placeholder() {
        check(
            r#"{"server":1,"log":[0]}
            {"server":1,"log":[0,1]}
            {"server":2,"log":[1]}"#,
            "0 S1 changes ([])
            1 S1 changes ([1])
            2 S2 changes ([1])",
        );
    }

    #[test]
    fn the_list_may_begin_after_a_snapshot() {
        check(
            r#"{"server":1,"log":[],"logStart":0}
            {"server":1,"log":[1,2],"logStart":3}
            {"server":1,"log":[1,2],"lastIncludedIndex":3}
            {"server":1,"log":[2],"snapshotIndex":4}
            {"server":1,"log":[1],"logStart":-1}
            {"server":1,"log":[],"logStart":1}"#,
            "0 S1 changes ([])
            1 S1 changes (i3+[1, 2])
            2 S1 changes (i3+[1, 2])
            3 S1 changes (i4+[2])
            4 S1 changes ([1])
            5 S1 changes (i1+[])",
        );
    }

    #[test]
    fn a_placeholder_may_appear_with_the_first_snapshot() {
        let log = r#"{"server":1,"log":[1,1,1],"logStart":0}
            {"server":1,"log":[1,1],"logStart":2}"#;
        check(log, "0 S1 changes ([1, 1, 1])\n1 S1 changes");
        check(&log.replace("[1,1]", "[1]"), "0 S1 changes ([1, 1, 1])\n1 S1 changes (i2+[1])");
    }

    #[test]
    fn a_placeholder_takes_the_term_of_the_snapshot() {
        check(
            r#"{"server":1,"log":[0],"logStart":0}
            {"server":1,"log":[1,2],"logStart":3}
            {"server":2,"log":[1],"logStart":3}"#,
            "0 S1 changes ([])
            1 S1 changes (i3+[2])
            2 S2 changes (i3+[])",
        );
        // Here, nothing tells whether there is one.
        check(r#"{"server":1,"log":[1,2],"logStart":3}"#, "0 S1 changes");
    }

    #[test]
    fn a_list_that_ends_with_the_entries_of_a_request_has_lost_the_others_if_it_says_where_it_begins() {
        let log = r#"{"server":2,"log":[1,1],"commitIndex":2,"logStart":0}
            {"server":2,"event":"AppendEntries","args":{"term":1,"leaderId":1,"prevLogIndex":0,"prevLogTerm":0,"entries":[1],"leaderCommit":0},"reply":{"term":1,"success":true},"log":[1],"commitIndex":2,"logStart":0}"#;
        check_remarks(log, "");
        check_remarks(&log.replace(r#","logStart":0"#, ""), &format!("2: {HINT}"));
    }

    #[test]
    fn a_list_that_lost_its_start_is_left_out_until_the_log_says_where_it_begins() {
        for cut in [
            // It is shorter than what is committed.
            r#"{"server":1,"log":[1,1,1],"commitIndex":3}
            {"server":1,"log":[1,1],"commitIndex":3}"#,
            // Its placeholder has another term.
            r#"{"server":1,"log":[0,1,1,1],"commitIndex":1}
            {"server":1,"log":[1,1,1]}"#,
            // Without a message, Raft deletes nothing else.
            r#"{"server":1,"log":[1,1,2],"commitIndex":1}
            {"server":1,"log":[1,2]}"#,
        ] {
            let log = format!("{cut}\n{}", r#"{"server":1,"log":[1,2,2,2]}"#);
            let file = crate::read(log.as_bytes()).expect("the log has events");
            let known: Vec<bool> =
                file.runs[0].trace.reports().iter().map(|report| report.after.log.is_some()).collect();
            assert_eq!(known, [true, false, false], "{log}");
            check_remarks(&log, &format!("2: {HINT} (2 times)"));
        }
        check(
            r#"{"server":1,"log":[],"commitIndex":0}
            {"server":1,"log":[1],"commitIndex":3}
            {"server":1,"log":[1],"commitIndex":3,"logStart":2}"#,
            "0 S1 changes (commit i0)
            1 S1 changes (commit i3)
            2 S1 changes (i2+[1], commit i3)",
        );
    }
}
