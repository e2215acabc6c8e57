//! Runs files of tests side by side. The slowest start first, so that no core is idle at the end.

use std::cmp::Reverse;
use std::fs::{self, File};
use std::io;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use super::times::Times;
use crate::Result;
use crate::progress::Activity;
use crate::run::{self, print};
use crate::running::strip_colors;
use crate::tally::Tally;

/// A file that takes longer is named after the run: for a sample, and for a whole sweep.
const BUDGETS: [Duration; 2] = [Duration::from_secs(60), Duration::from_secs(600)];
/// A file that prints nothing for so many times its budget hangs, and is stopped. Each test prints something when it ends, so a slow
/// computer can take any time for a whole file. A native test has no limit of its own.
const HANGS_AFTER: u32 = 10;

/// Files of tests that run in one process.
pub struct Job {
    /// Their paths.
    pub files: Vec<String>,
    /// Runs them, and prints how many tests passed and failed.
    pub command: Command,
}

struct Running {
    files: Vec<String>,
    child: Child,
    start: Instant,
    /// Has what it prints, so that the outputs of two files don't mix.
    log: PathBuf,
    /// The length of that file, and when it has last grown.
    printed: u64,
    last_progress: Instant,
}

/// How many jobs run side by side: one more than there are cores, because a browser often waits for its next frame.
pub fn side_by_side() -> usize {
    thread::available_parallelism().map_or(1, usize::from) + 1
}

/// Runs the files, prints the output of each that fails, and records their times. `is_whole` tells a whole sweep from a sample.
pub fn run_all(mut jobs: Vec<Job>, is_whole: bool, times: &mut Times) -> Result<Tally> {
    if jobs.is_empty() {
        return Err(
            "This part has no files of tests; correct its paths in xtask/src/test/suites.rs.".to_owned()
        );
    }
    let budget = BUDGETS[usize::from(is_whole)];
    jobs.iter_mut()
        .flat_map(|job| &mut job.files)
        .for_each(|file| *file += if is_whole { " (whole)" } else { "" });
    // A new file may be slow.
    jobs.sort_by_key(|job| {
        Reverse(job.files.iter().map(|file| times.of(file).unwrap_or(budget)).sum::<Duration>())
    });
    let activity = Activity::begin("running the tests");
    let count: usize = jobs.iter().map(|job| job.files.len()).sum();
    let places = side_by_side();
    let mut finished = 0;
    let (mut waiting, mut running, mut tally) = (jobs.into_iter(), Vec::new(), Tally::default());
    loop {
        for job in waiting.by_ref().take(places - running.len()) {
            running.push(start(job).map_err(|error| format!("can't start a file of tests: {error}."))?);
        }
        if running.is_empty() {
            return Ok(tally);
        }
        let names = Vec::from_iter(
            running.iter().map(|job| name_of(&job.files).trim_start_matches("tests/").to_owned()),
        );
        activity.update(&format!("{finished} of {count} files, now {}", names.join(", ")));
        thread::sleep(Duration::from_millis(20));
        running.retain_mut(|job| {
            let Some((output, result)) = job.result(HANGS_AFTER * budget) else {
                return true;
            };
            let time = job.start.elapsed();
            if result.failed > 0 {
                print(&format!(
                    "\n-- {}: {:.1} s\n{}",
                    job.files.join(" "),
                    time.as_secs_f64(),
                    output.trim()
                ));
            }
            for file in &job.files {
                times.record_file(file, printed_time(&output, file).unwrap_or(time), budget);
            }
            finished += job.files.len();
            tally = tally + result;
            false
        });
    }
}

fn name_of(files: &[String]) -> String {
    match files.len() - 1 {
        0 => files[0].clone(),
        more => format!("{} and {more} more", files[0]),
    }
}

/// The time of one of several files, which `tests/page/together.mjs` prints as `took 1200 ms: FILE`.
fn printed_time(output: &str, file: &str) -> Option<Duration> {
    let millis = output
        .lines()
        .find_map(|line| line.strip_prefix("took ")?.strip_suffix(file)?.strip_suffix(" ms: "))?;
    millis.parse().ok().map(Duration::from_millis)
}

fn start(Job { files, mut command }: Job) -> io::Result<Running> {
    let folder = run::target_directory().join("test-output");
    fs::create_dir_all(&folder)?;
    let log = folder.join(name_of(&files).replace('/', "-") + ".txt");
    let file = File::create(&log)?;
    let child = command.stdin(Stdio::null()).stdout(file.try_clone()?).stderr(file).spawn()?;
    let start = Instant::now();
    Ok(Running { files, child, start, log, printed: 0, last_progress: start })
}

impl Running {
    /// Its output and its tally, once it has ended. If it has printed nothing for `limit`, it is stopped.
    fn result(&mut self, limit: Duration) -> Option<(String, Tally)> {
        let status = self.child.try_wait().ok().flatten();
        let printed = fs::metadata(&self.log).map_or(0, |file| file.len());
        if printed > self.printed {
            self.printed = printed;
            self.last_progress = Instant::now();
        }
        if status.is_none() && self.last_progress.elapsed() < limit {
            return None;
        }
        let mut output = String::from_utf8_lossy(&fs::read(&self.log).unwrap_or_default()).into_owned();
        if status.is_none() {
            let _ = self.child.kill().and_then(|()| self.child.wait());
            output += &format!(
                "\nerror: No test of this file has ended for {} s, so it was stopped.",
                limit.as_secs()
            );
        }
        let tally = Tally::of(&strip_colors(&output), status.is_some_and(|status| status.success()));
        Some((output, tally))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tally_of(name: &str, script: &str, limit: Duration) -> Tally {
        let mut command = Command::new("node");
        command.args(["-e", script]);
        let mut job = start(Job { files: vec![name.to_owned()], command }).unwrap();
        std::iter::repeat_with(|| job.result(limit)).flatten().next().unwrap().1
    }

    #[test]
    fn results_on_stdout_and_stderr_are_counted() {
        let script =
            "console.log('test result: \x1b[32mok\x1b[m. 2 passed; 0 failed;'); console.error('ℹ pass 3')";
        assert_eq!(tally_of("both", script, Duration::MAX), Tally { passed: 5, failed: 0 });
    }

    #[test]
    fn a_file_that_fails_without_a_count_is_one_failure() {
        assert_eq!(
            tally_of("crash", "process.exitCode = 101", Duration::MAX),
            Tally { passed: 0, failed: 1 }
        );
        let script = "console.log('test result: FAILED. 2 passed; 3 failed;'); process.exitCode = 101";
        assert_eq!(tally_of("failure", script, Duration::MAX), Tally { passed: 2, failed: 3 });
    }

    #[test]
    fn a_file_that_has_printed_something_goes_on_however_long_it_has_run() {
        let limit = Duration::from_secs(5);
        let mut command = Command::new("node");
        command.args(["-e", "console.log('a test has passed'); setTimeout(() => {}, 600_000)"]);
        let mut job = start(Job { files: vec!["slow".to_owned()], command }).unwrap();
        while fs::metadata(&job.log).unwrap().len() == 0 {
            thread::yield_now();
        }
        job.last_progress -= limit;
        assert!(job.result(limit).is_none(), "it has made progress");
        job.last_progress -= limit;
        assert_eq!(job.result(limit).unwrap().1, Tally { passed: 0, failed: 1 });
    }

    #[test]
    fn a_file_that_hangs_is_stopped_and_fails() {
        assert_eq!(
            tally_of("hang", "setTimeout(() => {}, 600_000)", Duration::ZERO),
            Tally { passed: 0, failed: 1 }
        );
    }
}
