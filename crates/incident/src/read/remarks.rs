//! Works out in whose log each line is that names a cause or complains.

use super::segment::{label, own_id};
use super::{ClusterLogs, RaftGroup, complaint};
use crate::clue::{ClueKind, Remark};
use crate::model::{Member, Severity};
use crate::time::{Millis, Timestamp, WallClock};

/// The remarks of a group. `written` has, in order, the lines whose servers were looked for, and `server` finds that of a word.
pub(super) fn of(
    logs: &ClusterLogs,
    group: RaftGroup,
    (clock, anchor): (WallClock, Millis),
    written: &[(usize, Option<usize>)],
    names: &[&str],
    server: impl Fn(usize) -> Option<usize>,
) -> Vec<Remark> {
    let mut sources = vec![Vec::new(); logs.sources.values.len()];
    written.iter().for_each(|(line, by)| sources[logs.lines[*line].source].push((*line, *by)));
    let mut remarks = Vec::new();
    for (index, line) in logs.lines.iter().enumerate().filter(|(_, line)| line.is_in(group)) {
        for clue in line.clues.iter().filter(|clue| clue.kind.is_remark()) {
            let known = &sources[line.source];
            let after = known.get(known.partition_point(|(other, _)| *other < index)).map(|(_, by)| *by);
            let before =
                known[..known.partition_point(|(other, _)| *other <= index)].last().map(|(_, by)| *by);
            let between = before.xor(after).or(before.filter(|_| before == after));
            let by_label = || names.iter().position(|name| *name == label(logs, line.source).0);
            let by = own_id(logs, index).and_then(&server).or(between.unwrap_or_else(by_label));
            let at = (line.time != Timestamp::NONE || !clock.has_times()).then(|| line.time.near(anchor));
            // Without a time, it can't be related to the other lines.
            let kind = match clue.kind {
                ClueKind::Names(_) if at.is_none() => ClueKind::Complains(Severity::Error),
                kind => kind,
            };
            let message = if let ClueKind::Complains(_) = kind {
                complaint::message(&line.text)
            } else {
                String::new()
            };
            remarks.push(Remark { at, by, kind, other: clue.other.and_then(&server), line: index, message });
        }
    }
    remarks
}

/// Masks the names without digits, too.
pub(super) fn hide_names(remarks: &mut [Remark], logs: &ClusterLogs, members: &[Member]) {
    let is_in_name = |c: char| c.is_alphanumeric() || "-_".contains(c);
    let is_name = |word: &str| {
        members.iter().any(|member| member.name == word)
            || [false, true]
                .iter()
                .any(|is_name| logs.words.numbers.contains_key(&(word.to_owned(), *is_name)))
    };
    for remark in remarks {
        let masked = remark.message.split_inclusive(|c| !is_in_name(c)).map(|part| {
            let word = part.trim_end_matches(|c| !is_in_name(c));
            if !word.is_empty() && is_name(word) { part.replacen(word, "…", 1) } else { part.to_owned() }
        });
        remark.message = masked.collect();
    }
}
