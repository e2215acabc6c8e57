//! Finds the order of events in files that were joined in another order, such as rotated logs with the newest first.

use raft::{ServerId, Time};
use sim::Report;

use crate::order::merge::index;

/// The time of an event that has none.
pub(crate) const NO_TIME: Time = Time::from_micros(u64::MAX);

/// The positions of the reports, so that time goes on for each server. `None` if it already does, or if a time is missing.
///
/// A clock can also go back within a file, or when its server restarts. Then the order of the lines is right.
pub(crate) fn by_time(reports: &[Report]) -> Option<Vec<u32>> {
    let mut last = vec![Time::ZERO; usize::from(ServerId::MAX)];
    let mut goes_back = false;
    for Report { at, server, .. } in reports {
        if *at == NO_TIME {
            return None;
        }
        goes_back |= *at < std::mem::replace(&mut last[index(*server)], *at);
    }
    if !goes_back {
        return None;
    }
    let positions = by_line(reports);
    let mut servers: Vec<Vec<u32>> = vec![Vec::new(); usize::from(ServerId::MAX)];
    let server = |position: u32| index(reports[position as usize].server);
    for position in &positions {
        servers[server(*position)].push(*position);
    }
    let mut sorted: Vec<_> =
        servers.iter().map(|positions| sort_files(reports, positions).into_iter()).collect();
    positions.into_iter().map(|position| sorted[server(position)].next()).collect()
}

/// The positions of the reports. If most lines are older than the one before, the last line is first.
fn by_line(reports: &[Report]) -> Vec<u32> {
    let mut next = 0;
    let mut lines: Vec<_> = reports
        .chunk_by(|one, other| one.line == other.line)
        .map(|line| {
            let start = next;
            next += line.len() as u32;
            start..next
        })
        .collect();
    let time = |line: &std::ops::Range<u32>| reports[line.start as usize].at;
    let count = |is_step: fn(&Time, &Time) -> bool| {
        lines.windows(2).filter(|pair| is_step(&time(&pair[0]), &time(&pair[1]))).count()
    };
    if count(Time::lt) < count(Time::gt) {
        lines.reverse();
    }
    lines.into_iter().flatten().collect()
}

/// A part of a server's events with its number.
type FileEvents<'a> = (usize, &'a [u32]);

/// The events of a server, in order. Where time goes back, another file may begin.
fn sort_files(reports: &[Report], positions: &[u32]) -> Vec<u32> {
    let time = |position: u32| reports[position as usize].at;
    let mut files: Vec<FileEvents<'_>> =
        positions.chunk_by(|one, other| time(*one) <= time(*other)).enumerate().collect();
    files.sort_by_key(|(_, file)| time(file[0]));
    // Files don't overlap.
    let mut end = Time::ZERO;
    let mut sorted = Vec::new();
    for (position, file) in files {
        let (first, last) = (time(file[0]), time(file[file.len() - 1]));
        if sorted.is_empty() || end <= first {
            sorted.push(Vec::new());
        }
        end = end.max(last);
        sorted.last_mut().expect("it has one").push((position, file));
    }
    for parts in &mut sorted {
        parts.sort_by_key(|(position, _)| *position);
    }
    let sorted: Vec<u32> = sorted.into_iter().flatten().flat_map(|(_, part)| part).copied().collect();
    // Only the clock went back if the term would otherwise do so.
    if terms_increase(reports, positions) && !terms_increase(reports, &sorted) {
        positions.to_vec()
    } else {
        sorted
    }
}

fn terms_increase(reports: &[Report], positions: &[u32]) -> bool {
    positions.iter().filter_map(|position| reports[*position as usize].after.term).is_sorted()
}

#[cfg(test)]
mod tests {
    use crate::transcript::check;

    /// Events of S1 at these times, in milliseconds. Their terms are in the expected order.
    #[track_caller]
    fn check_times(times: &[u64], terms: &[u64]) {
        let event = |(time, term)| format!("{{\"server\":1,\"time\":{time},\"currentTerm\":{term}}}");
        let log: Vec<String> = times.iter().zip(terms).map(event).collect();
        let file = crate::read(log.join("\n").as_bytes()).expect("the log has events");
        let found: Vec<u64> = file.runs[0]
            .trace
            .reports()
            .iter()
            .map(|report| report.after.term.expect("it has one").0)
            .collect();
        assert!(found.is_sorted(), "{times:?}: {found:?}");
    }

    #[test]
    fn rotated_logs_can_be_joined_newest_first() {
        check_times(&[30, 31, 20, 25, 10, 20], &[5, 6, 3, 4, 1, 2]);
    }

    #[test]
    fn the_newest_line_can_be_the_first() {
        check_times(&[30, 20, 20, 10, 10], &[5, 4, 3, 2, 1]);
    }

    #[test]
    fn a_clock_that_goes_back_within_a_file_changes_nothing() {
        check_times(&[10, 2, 11], &[1, 2, 3]);
        check_times(&[20, 21, 20, 22, 10, 9, 12], &[4, 5, 6, 7, 1, 2, 3]);
    }

    #[test]
    fn a_clock_that_restarts_with_its_server_changes_nothing() {
        check_times(&[100, 101, 0, 3], &[1, 2, 3, 4]);
    }

    #[test]
    fn time_decides_before_the_log_is_split_into_runs() {
        check(
            r#"{"server":2,"time":25,"currentTerm":1}
            {"server":1,"time":30,"currentTerm":1}
            {"server":1,"time":10,"event":"start","currentTerm":0}
            {"server":2,"time":11,"event":"start","currentTerm":0}"#,
            "0 S1 starts (t0)
            1 S2 starts (t0)
            15 S2 changes (t1)
            20 S1 changes (t1)",
        );
    }
}
