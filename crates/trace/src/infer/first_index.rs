//! Finds out how a log counts its entries. In Raft, the first one has index 1.

use raft::{LogIndex, Term};
use sim::{Letter, Report, Says, Seen, SeenLog, Sent, Told};

use crate::Unclear;
use crate::objects::json::BEFORE_0;
use crate::order::merge::Handled;
use crate::output::remark::Remarks;

/// What the log shows about the index of its first entry.
#[derive(Default)]
struct Evidence {
    /// The line of the first index -1.
    from_0: Option<u32>,
    /// Whether a log without entries ends there. Otherwise, it may only mean that nothing is committed.
    ends_before_0: bool,
    /// The line of the first message that only fits if entries count from 0.
    fits_0: Option<u32>,
    /// The line of the first message with an index, and whether any log lists its entries.
    sends_index: Option<u32>,
    has_list: bool,
    /// Whether a message only fits if they count from 1.
    fits_1: bool,
    /// The index before the first entry is 0. It has no term.
    from_1: bool,
    /// The index before the first entry is 1, because a placeholder counts, too.
    from_2: bool,
    has_placeholder: bool,
    /// The index of a committed entry is as high as the number of entries, so the first one can't have index 0.
    commits_number: bool,
}

/// Changes all indexes so that the first entry has index 1. Where this isn't clear, it leaves them out.
///
/// Returns what it took them for, unless the first entry had index 1 before.
pub(crate) fn count_from_1(
    reports: &mut [Report],
    handled: &mut [Handled],
    remarks: &mut Remarks,
) -> Option<&'static str> {
    let mut evidence = Evidence::default();
    for report in reports.iter() {
        let letter = match &report.told {
            Told::Send(letter) => Some(letter),
            Told::Handle { message, .. } => Some(&handled[message.0 as usize].letter),
            Told::Change | Told::Start => None,
        };
        evidence.note(report, letter);
    }
    // This shows how messages count, but not what a commit index of 0 means.
    let has_other_evidence =
        evidence.from_0.is_some() || evidence.from_1 || evidence.fits_1 || evidence.commits_number;
    let first = evidence.fits_0.or(evidence.sends_index.filter(|_| evidence.has_list));
    let fits_0 = first.filter(|_| !has_other_evidence && !evidence.from_2);
    evidence.from_0 = evidence.from_0.or(fits_0);
    let is_unclear = fits_0.is_some()
        || evidence.from_0.is_some()
            && (evidence.from_1 || evidence.commits_number && !evidence.ends_before_0);
    let mut taken = None;
    let change: fn(&mut LogIndex) = match evidence {
        Evidence { from_0: Some(line), .. } if is_unclear => {
            remarks.add(line, Unclear::FirstIndex);
            |index| *index = LogIndex::ZERO
        }
        Evidence { from_0: Some(_), .. } => {
            taken = Some("indexes count from 0");
            |index| index.0 = index.0.wrapping_add(1)
        }
        Evidence { from_1: false, from_2: true, has_placeholder: true, .. } => {
            taken = Some("the first entry of each log is a placeholder with index 1");
            |index| index.0 = index.0.saturating_sub(1)
        }
        _ => return None,
    };
    let change_letter = |letter: &mut Letter| {
        indexes_sent(&mut letter.says).into_iter().flatten().for_each(change);
        letter.partial |= is_unclear;
    };
    handled.iter_mut().for_each(|message| change_letter(&mut message.letter));
    for Report { told, after: Seen { log, commit, .. }, .. } in reports {
        if let Told::Send(letter) = told {
            change_letter(letter);
        }
        if is_unclear {
            *commit = None;
            *log = log.take().filter(|log| matches!(log, SeenLog::Terms(_)));
        }
        commit.iter_mut().for_each(change);
        if let Some(SeenLog::Last(index) | SeenLog::Rest { after: index, .. }) = log {
            change(index);
        }
    }
    taken
}

impl Evidence {
    fn note(&mut self, report: &Report, letter: Option<&Letter>) {
        let Seen { log, commit, .. } = &report.after;
        let last = match log {
            Some(SeenLog::Last(last)) => Some(*last),
            _ => None,
        };
        // Some programs only write -1 here to say that there is no snapshot.
        match log {
            Some(SeenLog::Rest { after: BEFORE_0, .. }) => drop(self.fits_0.get_or_insert(report.line)),
            Some(SeenLog::Rest { after: LogIndex::ZERO, .. }) => self.fits_1 = true,
            _ => {}
        }
        if let Some(SeenLog::Terms(terms)) = log {
            self.has_placeholder |= terms.first() == Some(&Term::ZERO);
            let entries = entries(terms).len() as u64;
            self.has_list |= 0 < entries;
            self.commits_number |= 0 < entries && *commit == Some(LogIndex(entries));
        }
        let mut commits = *commit;
        let mut ends = last;
        if let Some(Letter { says, partial: false, .. }) = letter {
            if let Says::RequestVote { last_log_index: index, last_log_term: term, .. }
            | Says::AppendEntries { prev_log_index: index, prev_log_term: term, .. } = says
            {
                if *term == Term::ZERO {
                    self.from_1 |= index.0 == 0;
                    self.from_2 |= index.0 == 1;
                    ends = ends.max(Some(*index));
                } else if index.0 == 0 {
                    self.fits_0.get_or_insert(report.line);
                } else {
                    self.sends_index.get_or_insert(report.line);
                }
            }
            self.compare(report, says);
            if let Says::AppendEntries { leader_commit, .. } = says {
                commits = commits.max(Some(*leader_commit));
            }
        }
        self.ends_before_0 |= ends == Some(BEFORE_0);
        if [commits, ends].contains(&Some(BEFORE_0)) {
            self.from_0.get_or_insert(report.line);
        }
    }

    /// Looks for the entries of a message that a server accepts.
    fn compare(&mut self, report: &Report, says: &Says) {
        let (Told::Handle { grants: Some(true), .. }, Some(SeenLog::Terms(terms))) =
            (&report.told, &report.after.log)
        else {
            return;
        };
        let Says::AppendEntries { prev_log_index, prev_log_term, entries: new, .. } = says else { return };
        let new = if let Sent::Terms(terms) = new { &terms[..] } else { &[] };
        let has = |position: Option<u64>| {
            let rest = position.and_then(|position| entries(terms).get(position as usize..)?.split_first());
            rest.is_some_and(|(previous, rest)| previous == prev_log_term && rest.starts_with(new))
        };
        let index = prev_log_index.0;
        match (has(Some(index)), has(index.checked_sub(1))) {
            (true, false) => drop(self.fits_0.get_or_insert(report.line)),
            (false, true) => self.fits_1 = true,
            _ => {}
        }
    }
}

/// The entries in a list, without a placeholder.
fn entries(terms: &[Term]) -> &[Term] {
    terms.strip_prefix(&[Term::ZERO]).unwrap_or(terms)
}

/// The indexes in a message.
fn indexes_sent(says: &mut Says) -> [Option<&mut LogIndex>; 2] {
    match says {
        Says::RequestVote { last_log_index: index, .. }
        | Says::Appended { last_new: index, .. }
        | Says::InstallSnapshot { last_included_index: index, .. }
        | Says::Installed { last_included_index: index } => [Some(index), None],
        Says::AppendEntries { prev_log_index, leader_commit, .. } => {
            [Some(prev_log_index), Some(leader_commit)]
        }
        Says::Vote { .. } | Says::TimeoutNow => [None, None],
    }
}

#[cfg(test)]
mod tests {
    use crate::transcript::{check, check_remarks};

    #[test]
    fn an_index_of_minus_1_shows_that_the_first_entry_has_index_0() {
        check(
            r#"{"server":2,"event":"AppendEntries","args":{"term":1,"leaderId":1,"prevLogIndex":-1,"prevLogTerm":-1,"entries":[1],"leaderCommit":-1},"log":[1],"commitIndex":-1}
            {"server":2,"event":"AppendEntries","args":{"term":1,"leaderId":1,"prevLogIndex":0,"prevLogTerm":1,"entries":[1],"leaderCommit":0},"log":1,"commitIndex":0}"#,
            "0 S1 sends 1 to S2, arrives 0: t1 AppendEntries i0 t0 [1] i0
            0 S1 sends 2 to S2, arrives 1: t1 AppendEntries i1 t1 [1] i1
            0 S2 handles 1 ([1], commit i0)
            1 S2 handles 2 (i2, commit i1)",
        );
    }

    #[test]
    fn a_placeholder_may_have_index_1() {
        check(
            r#"{"server":1,"event":"RequestVote","to":2,"args":{"term":1,"candidateId":1,"lastLogIndex":1,"lastLogTerm":0},"log":[0],"commitIndex":0}
            {"server":1,"log":[0,1,1],"commitIndex":2}"#,
            "0 S1 sends 1 to S2, lost: t1 RequestVote i0 t0 ([], commit i0)
            1 S1 changes ([1, 1], commit i1)",
        );
    }

    #[test]
    fn indexes_are_left_out_where_their_beginning_is_unclear() {
        let log = r#"{"server":1,"log":[],"commitIndex":-1}
            {"server":1,"event":"RequestVote","to":2,"args":{"term":1,"candidateId":1,"lastLogIndex":0,"lastLogTerm":0}}
            {"server":1,"log":[1],"commitIndex":1}"#;
        check(
            log,
            "0 S1 changes ([])
            1 S1 sends 1 to S2, lost: t1 RequestVote i0 t0
            2 S1 changes ([1])",
        );
        check_remarks(
            log,
            "1: it isn't clear whether indexes count from 0 or 1, so they aren't checked. Give the first entry index 1",
        );
    }
}
