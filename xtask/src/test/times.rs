//! How long the parts and the files of the tests take.
//!
//! Each run writes its times into the target directory, for the order of the next one. A clean clone has those in
//! `xtask/times.tsv`, which `RENEW=1` replaces.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::env;
use std::fs;
use std::path::PathBuf;
use std::time::Duration;

use crate::Result;
use crate::run;

const COMMITTED: &str = "xtask/times.tsv";
const SLOWEST: usize = 10;

/// The latest time of each part and file, by its name.
#[derive(Default)]
pub struct Times {
    latest: BTreeMap<String, Duration>,
    /// The files of this run, with their times and budgets.
    files: Vec<(String, Duration, Duration)>,
}

impl Times {
    /// The committed times, and over them those that were measured here.
    pub fn load() -> Times {
        let texts = [COMMITTED.into(), measured()].map(|file| fs::read_to_string(file).unwrap_or_default());
        Times::parse(&texts.concat())
    }

    fn parse(text: &str) -> Times {
        let entry = |line: &str| {
            let (name, seconds) = line.split_once('\t')?;
            Some((name.to_owned(), Duration::from_secs(seconds.parse().ok()?)))
        };
        Times { latest: text.lines().filter_map(entry).collect(), files: Vec::new() }
    }

    /// Keeps the times for the next run.
    pub fn save(&self) -> Result<()> {
        let text: String =
            self.latest.iter().map(|(name, time)| format!("{name}\t{}\n", time.as_secs())).collect();
        let write = |file: PathBuf| {
            fs::write(&file, &text).map_err(|error| format!("can't write {}: {error}.", file.display()))
        };
        let _ = fs::create_dir_all(run::target_directory());
        write(measured())?;
        env::var_os("RENEW").map_or(Ok(()), |_| write(COMMITTED.into()))
    }

    /// The latest time of a part or a file.
    pub fn of(&self, name: &str) -> Option<Duration> {
        self.latest.get(name).copied()
    }

    /// Records the time of a part.
    pub fn record_part(&mut self, name: &str, time: Duration) {
        self.latest.insert(name.to_owned(), time);
    }

    /// Records the time of a file, also for the report.
    pub fn record_file(&mut self, name: &str, time: Duration, budget: Duration) {
        self.latest.insert(name.to_owned(), time);
        self.files.push((name.to_owned(), time, budget));
        self.files.sort_by_key(|(_, time, _)| Reverse(*time));
    }

    /// The slowest files of this run, and all that took longer than their budget.
    pub fn report(&self) -> String {
        let shown = self
            .files
            .iter()
            .enumerate()
            .filter(|(rank, (_, time, budget))| *rank < SLOWEST || budget < time);
        let line = |(_, (name, time, budget)): (usize, &(String, Duration, Duration))| {
            let warning = if budget < time {
                format!(", over its budget of {} s", budget.as_secs())
            } else {
                String::new()
            };
            format!("{:>6} s  {name}{warning}\n", time.as_secs())
        };
        let lines: String = shown.map(line).collect();
        if lines.is_empty() { lines } else { format!("\nThe slowest files:\n{lines}") }
    }
}

fn measured() -> PathBuf {
    run::target_directory().join("test-times.tsv")
}

#[cfg(test)]
mod tests {
    use super::{COMMITTED, Duration, Times, fs};

    #[test]
    fn every_file_of_tests_in_javascript_has_a_committed_time() {
        let times = Times::parse(include_str!("../../times.tsv"));
        let mut missing = Vec::new();
        for (folder, suffix) in [("node", ""), ("page", ""), ("judge", ""), ("tools", " (whole)")] {
            let files = fs::read_dir(format!("{}/../tests/{folder}", env!("CARGO_MANIFEST_DIR"))).unwrap();
            let names = files.map(|file| file.unwrap().file_name().into_string().unwrap());
            let tests = names.filter(|name| name.ends_with(".test.mjs"));
            let rows = tests.map(|name| format!("tests/{folder}/{name}{suffix}"));
            missing.extend(rows.filter(|row| times.of(row).is_none()));
        }
        assert!(missing.is_empty(), "Add {missing:?} to {COMMITTED}, each with a tab and its seconds.");
    }

    #[test]
    fn a_later_time_replaces_an_earlier_one() {
        let times = Times::parse("a.rs\t3\nb.rs\t4\ndamaged\na.rs\t5\n");
        assert_eq!(
            ["a.rs", "b.rs", "c.rs"].map(|name| times.of(name).map(|time| time.as_secs())),
            [Some(5), Some(4), None]
        );
    }

    #[test]
    fn the_report_has_the_ten_slowest_files_and_all_over_their_budget() {
        let mut times = Times::default();
        for seconds in 1..=20 {
            let budget = Duration::from_secs(if seconds == 2 { 1 } else { 60 });
            times.record_file(&format!("{seconds}.rs"), Duration::from_secs(seconds), budget);
        }
        let report = times.report();
        let lines: Vec<&str> = report.trim().lines().skip(1).map(str::trim).collect();
        assert_eq!([lines[0], lines[9]], ["20 s  20.rs", "11 s  11.rs"]);
        assert_eq!(lines[10..], ["2 s  2.rs, over its budget of 1 s"]);
    }
}
