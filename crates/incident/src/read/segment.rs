//! Cuts the lines into the logs of single servers, and finds what each is called.

use super::calendar::Calendar;
use super::pattern::short;
use super::{ClusterLogs, UsefulLine, prefix};
use crate::time::SECOND;

/// `systemctl status` shows so many lines of the journal.
const STATUS_LINES: usize = 10;

/// Lines that follow each other in time, oldest first: the log of one server, unless several are mixed.
pub(super) struct Segment {
    pub(super) source: usize,
    /// Each line with its time.
    pub(super) lines: Vec<(usize, i64)>,
    /// Whether it is all that its source has.
    pub(super) is_alone: bool,
}

pub(super) fn segments(
    logs: &ClusterLogs,
    lines: &[(usize, &UsefulLine)],
    calendar: &Calendar,
) -> Vec<Segment> {
    let mut sources = vec![Vec::new(); logs.sources.values.len()];
    lines.iter().for_each(|(index, line)| sources[line.source].push((*index, calendar.time(line))));
    let mut segments = Vec::new();
    for (source, mut lines) in sources.into_iter().enumerate() {
        let is_before = |one: (usize, i64), two: (usize, i64)| one.1 + logs.lines[one.0].time.slack < two.1;
        let steps = |is_back: bool| {
            lines
                .array_windows()
                .filter(|[one, two]| if is_back { is_before(*two, *one) } else { is_before(*one, *two) })
                .count()
        };
        if steps(false) < steps(true) {
            lines.reverse();
        }
        // `systemctl status` ends with the last lines of the journal, which may be in the log below it, too.
        let status =
            lines.array_windows().take(STATUS_LINES).position(|[one, two]| two.1 + 2 * SECOND <= one.1);
        if let Some(last) = status.filter(|_| prefix::program(&logs.lines[lines[0].0].text).is_some()) {
            let status: Vec<_> = lines.drain(..=last).collect();
            let end = lines[lines.len() - 1].1;
            lines.extend(status.into_iter().filter(|(_, at)| end < *at));
        }
        // Where files are glued together, the time jumps back.
        let parts: Vec<_> = lines.chunk_by(|one, two| one.1 - 2 * SECOND < two.1).collect();
        segments.extend(parts.iter().map(|lines| Segment {
            source,
            lines: lines.to_vec(),
            is_alone: parts.len() == 1,
        }));
    }
    segments
}

/// The host in the prefix of a source, or else its file: `logs/node-1.log.2.gz` is *node-1*.
pub(super) fn label(logs: &ClusterLogs, source: usize) -> (&str, bool) {
    let (file, host) = &logs.sources.values[source];
    let path = if host.is_empty() { &logs.files[*file] } else { host };
    let mut parts = path.rsplit(['/', '\\']);
    let stem = parts.next().map(short).unwrap_or_default();
    let is_product =
        ["etcd", "consul", "nomad", "vault", "tikv", "rqlite", "messages", "syslog", "0"].contains(&stem);
    let name = parts.next().filter(|_| is_product).unwrap_or(stem);
    // One file is often called after its topic, or after a date or an issue.
    let digits = name.bytes().rev().take_while(u8::is_ascii_digit).count();
    let is_name = !["", "-", "pasted", "pasted text", "stdin"].contains(&name);
    let is_numbered = matches!(digits, 1 | 2) || name.rsplit_once('-').is_some_and(|(_, end)| end.len() == 1);
    let is_address = name.matches('.').count() == 3;
    let is_meaningful = is_name && (!host.is_empty() || 1 < logs.files.len() || is_numbered || is_address);
    (name, is_meaningful)
}

pub(super) fn own_id(logs: &ClusterLogs, line: usize) -> Option<usize> {
    logs.lines[line].own.iter().copied().find(|word| !logs.words.values[*word].1)
}
