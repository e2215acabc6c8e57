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
/// A file that takes so many times its budget hangs, and is stopped. A native test has no limit of its own.
const HANGS_AFTER: u32 = 10;

/// A file of tests.
pub struct Job {
    /// Its path.
    pub name: String,
    /// Runs it, and prints how many tests passed and failed.
    pub command: Command,
}

struct Running {
    name: String,
    child: Child,
    start: Instant,
    /// Has what it prints, so that the outputs of two files don't mix.
    log: PathBuf,
}

/// Runs the files, prints the output of each that fails, and records their times. `is_whole` tells a whole sweep from a sample.
pub fn run_all(mut jobs: Vec<Job>, is_whole: bool, times: &mut Times) -> Result<Tally> {
    if jobs.is_empty() {
        return Err(
            "This part has no files of tests; correct its paths in xtask/src/test/suites.rs.".to_owned()
        );
    }
    let budget = BUDGETS[usize::from(is_whole)];
    jobs.iter_mut().for_each(|job| job.name += if is_whole { " (whole)" } else { "" });
    // A new file may be slow.
    jobs.sort_by_key(|job| Reverse(times.of(&job.name).unwrap_or(budget)));
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let (activity, count) = (Activity::begin("running the tests"), jobs.len());
    let (mut waiting, mut running, mut tally) = (jobs.into_iter(), Vec::new(), Tally::default());
    loop {
        // One more than there are cores, because a browser often waits for its next frame.
        for job in waiting.by_ref().take(cores + 1 - running.len()) {
            running.push(start(job).map_err(|error| format!("can't start a file of tests: {error}."))?);
        }
        if running.is_empty() {
            return Ok(tally);
        }
        let names = Vec::from_iter(running.iter().map(|job| job.name.trim_start_matches("tests/")));
        activity.update(&format!(
            "{} of {count} files, now {}",
            count - waiting.len() - running.len(),
            names.join(", ")
        ));
        thread::sleep(Duration::from_millis(20));
        running.retain_mut(|job| {
            let Some((output, result)) = job.result(HANGS_AFTER * budget) else { return true };
            let time = job.start.elapsed();
            if result.failed > 0 {
                print(&format!("\n-- {}: {:.1} s\n{}", job.name, time.as_secs_f64(), output.trim()));
            }
            times.record_file(&job.name, time, budget);
            tally = tally + result;
            false
        });
    }
}

fn start(Job { name, mut command }: Job) -> io::Result<Running> {
    let folder = run::target_directory().join("test-output");
    fs::create_dir_all(&folder)?;
    let log = folder.join(name.replace('/', "-") + ".txt");
    let file = File::create(&log)?;
    let child = command.stdin(Stdio::null()).stdout(file.try_clone()?).stderr(file).spawn()?;
    Ok(Running { name, child, start: Instant::now(), log })
}

impl Running {
    /// Its output and its tally, once it has ended. After `limit`, it is stopped.
    fn result(&mut self, limit: Duration) -> Option<(String, Tally)> {
        let status = self.child.try_wait().ok().flatten();
        if status.is_none() && self.start.elapsed() < limit {
            return None;
        }
        let mut output = String::from_utf8_lossy(&fs::read(&self.log).unwrap_or_default()).into_owned();
        if status.is_none() {
            let _ = self.child.kill().and_then(|()| self.child.wait());
            output += "\nerror: This file didn't end, and was stopped.";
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
        let mut job = start(Job { name: name.to_owned(), command }).unwrap();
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
    fn a_file_that_hangs_is_stopped_and_fails() {
        assert_eq!(
            tally_of("hang", "setTimeout(() => {}, 600_000)", Duration::ZERO),
            Tally { passed: 0, failed: 1 }
        );
    }
}
