//! Reads the commands of entries, and finds out to which entries they belong.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

use raft::{LogIndex, ServerId, Term};
use sim::{Report, Says, SeenCommand, SeenLog, Told};

use crate::Unclear;
use crate::events::fields::Fields;
use crate::events::rpc::last_new;
use crate::objects::json::{self, FoldedWord};
use crate::order::merge::{Handled, index};
use crate::output::remark::Remarks;

/// For each item of `log` the digest of its command, if that is known.
type Digests = Arc<[Option<u64>]>;

/// The term and the command of an entry.
type TermAndCommand = (Term, Option<u64>);

/// The commands in the events of a run.
#[derive(Clone, Default)]
pub(crate) struct Commands {
    /// By the ordinal of the event.
    events: Arc<BTreeMap<u32, Digests>>,
    /// An LRU cache of lists. Most events repeat one of them, and a long log takes much memory.
    recent: Vec<Digests>,
}

/// Adds the commands of the event that has this report.
///
/// # Errors
///
/// If they don't fit its log, or are only compared in part.
pub(crate) fn take(
    commands: &mut Commands,
    report: &Report,
    object: &str,
    fields: &Fields,
) -> Result<(), Unclear> {
    let listed = listed(object, fields);
    let Some(SeenLog::Terms(terms) | SeenLog::Rest { terms, .. }) = &report.after.log else {
        // Otherwise, the remark about `log` says what to do.
        let is_unclear = listed.is_some() && fields.log.is_none_or(|log| json::index(log).is_some());
        return if is_unclear { Err(Unclear::Commands) } else { Ok(()) };
    };
    let mut digests = Vec::new();
    let mut is_too_deep = false;
    let mut digest = |command| digest(command, 0, &mut is_too_deep);
    if let Some(list) = listed {
        if !json::items(list, |command| digests.push(digest(command))) || digests.len() != terms.len() {
            return Err(Unclear::Commands);
        }
    } else if let Some(log) = fields.log.filter(|log| log.contains('{')) {
        json::items(log, |entry| digests.push(json::field(entry, "command").and_then(&mut digest)));
    }
    if digests.iter().any(Option::is_some) {
        let digests = commands.intern(digests);
        Arc::make_mut(&mut commands.events).insert(report.line, digests);
    }
    if is_too_deep { Err(Unclear::DeepCommand) } else { Ok(()) }
}

/// The field `commands`. Go writes an empty list as null.
fn listed<'a>(object: &'a str, fields: &Fields) -> Option<&'a str> {
    let has_it = fields.unknown.iter().any(|name| &*FoldedWord::new(name) == "commands");
    has_it.then(|| json::field(object, "commands")).flatten().filter(|list| *list != "null")
}

/// The digest of a command, unless it is empty. A command that was sent or saved may be written in another way: with its
/// fields in another order, with 1.0 for 1, or with null for an empty list.
fn digest(value: &str, depth: u8, is_too_deep: &mut bool) -> Option<u64> {
    /// What is nested deeper isn't compared, so that no input overflows the stack.
    const MAX_DEPTH: u8 = 16;
    let mut hasher = DefaultHasher::new();
    let mut parts = Vec::new();
    *is_too_deep |= MAX_DEPTH < depth;
    if value == "null" || value == "\"\"" || MAX_DEPTH < depth {
        return None;
    } else if value.starts_with('{') {
        json::fields(value, |name, value| {
            parts.extend(digest(value, depth + 1, is_too_deep).map(|digest| (name.to_owned(), Some(digest))));
        });
        parts.sort_unstable();
    } else if value.starts_with('[') {
        json::items(value, |item| parts.push((String::new(), digest(item, depth + 1, is_too_deep))));
    } else {
        json::text(value).as_deref().unwrap_or(value).hash(&mut hasher);
        return Some(hasher.finish());
    }
    parts.hash(&mut hasher);
    (!parts.is_empty()).then(|| hasher.finish())
}

impl Commands {
    fn intern(&mut self, digests: Vec<Option<u64>>) -> Digests {
        match self.recent.iter().position(|list| **list == *digests) {
            Some(position) => self.recent[..=position].rotate_right(1),
            None => {
                self.recent.truncate(usize::from(ServerId::MAX));
                self.recent.insert(0, digests.into());
            }
        }
        self.recent[0].clone()
    }

    /// Each command, where a server first has it. The lists in the reports have only entries by now, and the reports of
    /// each server are in order.
    pub(crate) fn finish(
        &self,
        reports: &[Report],
        handled: &[Handled],
        remarks: &mut Remarks,
    ) -> Vec<SeenCommand> {
        let mut seen = Vec::new();
        if self.events.is_empty() {
            return seen;
        }
        let has_log_starts =
            reports.iter().any(|report| matches!(report.after.log, Some(SeenLog::Rest { .. })));
        let mut lasts: Vec<(u64, Vec<TermAndCommand>)> = vec![(0, Vec::new()); usize::from(ServerId::MAX)];
        let mut first_entries = FirstEntries::default();
        // For each server, the first list that was left out since the last one that counted.
        let mut left_out: Vec<Option<u32>> = vec![None; usize::from(ServerId::MAX)];
        for report in reports {
            let (start, terms) = match &report.after.log {
                Some(SeenLog::Terms(terms)) => (0, terms),
                Some(SeenLog::Rest { after, terms }) => (after.0, terms),
                _ => continue,
            };
            let Some(digests) = self.events.get(&report.line) else { continue };
            // Only a placeholder is left out, so the lists end together.
            let Some(placeholders) = digests.len().checked_sub(terms.len()) else { continue };
            let entries: Vec<TermAndCommand> =
                terms.iter().copied().zip(digests[placeholders..].iter().copied()).collect();
            let (last_start, last) = &lasts[index(report.server)];
            if !has_log_starts && !first_entries.is_whole(report, handled, last, &entries) {
                left_out[index(report.server)].get_or_insert(report.line);
                continue;
            }
            left_out[index(report.server)] = None;
            for (index, entry @ (term, digest)) in (start.saturating_add(1)..u64::MAX).zip(&entries) {
                let before =
                    (index - 1).checked_sub(*last_start).and_then(|position| last.get(position as usize));
                if let Some(digest) = digest.filter(|_| before != Some(entry)) {
                    let Report { line, server, .. } = *report;
                    seen.push(SeenCommand { line, server, index: LogIndex(index), term: *term, digest });
                }
            }
            lasts[index(report.server)] = (start, entries);
        }
        if let Some(line) = left_out.into_iter().flatten().min() {
            remarks.add(line, Unclear::CommandIndexes);
        }
        seen
    }
}

/// The entries that are known to have had index 1. In a log without `logStart`, a snapshot can move all entries of a list. Terms
/// hardly show that, but commands would seem to be in the wrong places.
#[derive(Default)]
struct FirstEntries(BTreeSet<TermAndCommand>);

impl FirstEntries {
    /// Whether a list begins with entry 1. `last` is the server's last one that did.
    fn is_whole(
        &mut self,
        report: &Report,
        handled: &[Handled],
        last: &[TermAndCommand],
        entries: &[TermAndCommand],
    ) -> bool {
        let Some(first) = entries.first() else { return true };
        // A snapshot has only committed entries.
        let committed = report.after.commit.filter(|_| report.told != Told::Start);
        let max_cut = committed.map_or(last.len(), |commit| commit.0.min(last.len() as u64) as usize);
        let continues =
            |cut: usize| cut < last.len() && last[cut..].iter().zip(entries).all(|(old, new)| old == new);
        let may_have_moved = !entries.starts_with(last) && (1..=max_cut).any(continues);
        let ends_as_requested = match report.told {
            Told::Handle { message, grants: Some(true) } => matches!(
                &handled[message.0 as usize].letter.says,
                Says::AppendEntries { prev_log_index, entries: new, .. }
                    if last_new(*prev_log_index, new).0 == entries.len() as u64
            ),
            _ => false,
        };
        let is_whole = !may_have_moved
            && (committed == Some(LogIndex::ZERO) || self.0.contains(first) || ends_as_requested);
        if is_whole {
            self.0.insert(*first);
        }
        is_whole
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transcript::check_remarks;

    /// The line, the index and the term of each command that counts.
    #[track_caller]
    fn check(log: &str, expected: &[(u32, u64, u64)]) {
        let run = &crate::read(log.as_bytes()).expect("the log has events").runs[0];
        let found = run.trace.commands().iter().map(|seen| (seen.line, seen.index.0, seen.term.0));
        assert_eq!(found.collect::<Vec<_>>(), expected, "{log}");
    }

    #[test]
    fn a_command_has_the_same_digest_however_it_is_written() {
        let of = |value| digest(value, 0, &mut false);
        assert_eq!(
            of(r#"{"op":"put","key":1,"more":[]}"#),
            of(r#"{ "Key": 1.0, "op": "p\u0075t", "more": null }"#)
        );
        let others = ["1", "2", "true", "[1,2]", "[2,1]", r#"{"a":1,"b":2}"#, r#"{"a":2,"b":1}"#, "null"];
        assert_eq!(others.map(of).iter().collect::<BTreeSet<_>>().len(), others.len());
        assert!(of(&format!("{}{}", "[".repeat(100_000), "]".repeat(100_000))).is_some());
    }

    #[test]
    fn a_command_counts_where_a_server_first_has_it() {
        check(
            r#"{"server":1,"log":[0,1],"commands":["none","a"],"logStart":0}
            {"server":1,"log":[0,1,1,2],"commands":["none","a",null,"c"],"logStart":0}
            {"server":1,"log":[1,2,2],"commands":["b","c","d"],"logStart":2}
            {"server":2,"log":[{"Term":0},{"Term":1,"Command":"a"}],"logStart":0}"#,
            &[(1, 1, 1), (2, 3, 2), (3, 4, 2), (4, 1, 1)],
        );
    }

    #[test]
    fn commands_that_a_snapshot_may_have_moved_do_not_count() {
        check(
            r#"{"server":1,"log":[1,1,1],"commands":["a","a","b"],"commitIndex":0}
            {"server":1,"log":[1,1,1],"commands":["a","b","c"],"commitIndex":1}
            {"server":2,"log":[1,1],"commands":["b","c"],"commitIndex":2}"#,
            &[(1, 1, 1), (1, 2, 1), (1, 3, 1)],
        );
    }

    #[test]
    fn events_in_one_line_keep_their_own_commands() {
        let line = r#"{"server":1,"time":1,"log":[1],"commands":["a"],"commitIndex":0}{"server":2,"time":2,"log":[2],"commands":["b"],"commitIndex":0}"#;
        check(line, &[(1, 1, 1), (1, 1, 2)]);
        check(&line.replace("\"time\":2", "\"time\":1"), &[(1, 1, 1), (1, 1, 2)]);
    }

    #[test]
    fn commands_that_do_not_fit_the_log_are_reported() {
        check_remarks(
            r#"{"server":1,"log":[],"commands":null}
            {"server":1,"log":[0,1],"commands":["a"]}
            {"server":1,"log":[0,1],"commands":"a"}
            {"server":1,"log":1,"commands":["a"]}"#,
            "2: “commands” doesn't fit “log”, so it isn't checked. Make both lists, with one command for each item of “log” (3 times)",
        );
    }
}
