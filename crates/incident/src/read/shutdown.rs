//! Tells an orderly shutdown from a failure. The exit status alone doesn't: Consul, Nomad and k3s exit with status 1 after
//! an ordinary `systemctl stop`.

use super::exits::{LAST_MOMENTS, is_of_process, time};
use super::line::Origin;
use super::pattern::Step;
use super::steps::is_of_systemd;
use super::{UsefulLine, complaint, prefix, products};
use crate::clue::{Alarm, Cause, Clue, ClueKind, Weight};
use crate::model::Severity;
use crate::time::{Millis, SECOND};

/// By default, systemd waits this long for a process that it has told to stop.
const STOP_TIMEOUT: Millis = 90 * SECOND;
/// A process exits within this time after the last step of its shutdown.
const EXIT_TIME: Millis = 15 * SECOND;
/// k3s logs hundreds of errors while it shuts down.
const MAX_LINES: usize = 2_000;

/// k3s logs one of these as a fatal error when it is told to stop.
const CANCELLATIONS: [&str; 4] =
    ["context canceled", "controllers exited", "leaderelection lost", "leader election lost"];

/// Whether a line is written by the process that `end` is about, or by systemd about that process.
fn is_of_same_process(line: &str, end: &str) -> bool {
    let Some(program) = prefix::program(line) else { return true };
    let Some(name) = products::unit(end).or(prefix::program(end)) else { return false };
    if program != "systemd" {
        // The unit `tikv-20160` runs `tikv-server`, and `rqlite` runs `rqlited`.
        let product = name.split('-').next().unwrap_or(name);
        return is_of_process(line, end) || program.contains(product);
    }
    match products::unit(line) {
        Some(unit) => unit == name,
        // Older versions of systemd only print the description: `Stopping Nomad...`.
        None => complaint::body(line).to_lowercase().contains(name),
    }
}

impl UsefulLine {
    fn has(&self, kind: ClueKind) -> bool {
        self.clues.iter().any(|clue| clue.kind == kind)
    }

    fn is_fatal(&self) -> bool {
        self.alarm().is_some_and(|alarm| alarm.severity == Severity::Fatal)
    }

    fn is_cancellation(&self) -> bool {
        self.is_fatal() && CANCELLATIONS.iter().any(|words| self.text.contains(words))
    }

    /// systemd follows each exit with a status other than 0 by this line.
    fn repeats_exit(&self) -> bool {
        self.text.contains("Failed with result 'exit-code'")
    }

    /// Whether an orderly shutdown can end with this exit. klog's status is 255, and that of a panic in Go is 2.
    fn may_be_orderly_exit(&self) -> bool {
        self.has(ClueKind::Exits(Some(1))) || self.has(ClueKind::Exits(Some(255))) || self.repeats_exit()
    }

    fn is_part_of_shutdown(&self) -> bool {
        matches!(self.step, Some(Step::Request | Step::Completion))
            || self.has(ClueKind::Leaves)
            || self.has(ClueKind::Stops)
    }

    fn add(&mut self, kind: ClueKind) {
        self.clues.push(Clue { kind, other: None, term: None });
    }

    /// Keeps the line for quoting, but takes away all that it says about a failure.
    fn make_harmless(&mut self) {
        use ClueKind::{Complains, Dies, Exits, Names};
        let has_complained = self.alarm().is_some();
        self.clues.retain(|clue| !matches!(clue.kind, Complains(_) | Dies | Exits(_) | Names(Cause::Lease)));
        if has_complained {
            let alarm = Alarm {
                severity: Severity::Info,
                weight: Weight::Routine,
                is_explained: true,
                is_of_raft: false,
            };
            self.add(Complains(alarm));
        }
    }
}

/// A line that a process wrote shortly before its end.
struct RecentLine<'a> {
    index: usize,
    line: &'a UsefulLine,
    /// The time from this line to the end.
    age: Millis,
}

/// The last lines of the process that ends at `index`, the newest first.
fn recent_lines(lines: &[UsefulLine], index: usize) -> Vec<RecentLine<'_>> {
    let end = &lines[index];
    let end_time = time(end).unwrap_or(end.time);
    let mut recent = Vec::new();
    for (index, line) in lines[..index].iter().enumerate().rev().take(MAX_LINES) {
        if line.source != end.source {
            continue;
        }
        let own_time = time(line).unwrap_or(line.time);
        let age = end_time.near(own_time.at) - own_time.near(end_time.at);
        if STOP_TIMEOUT < age {
            break;
        }
        if is_of_same_process(&line.text, &end.text) {
            if line.ends_process() || line.has(ClueKind::Starts) || line.step == Some(Step::Start) {
                break;
            }
            recent.push(RecentLine { index, line, age });
        }
    }
    recent
}

/// Whether the process that `end` is about has shut down in an orderly way.
fn is_orderly(end: &UsefulLine, recent: &[RecentLine<'_>]) -> bool {
    let find = |step| recent.iter().find(|one| one.line.step == Some(step));
    let request = find(Step::Request);
    if end.step == Some(Step::CleanExit) {
        return request.is_some();
    }
    let Some(last_step) = recent.iter().find(|one| one.line.is_part_of_shutdown()) else { return false };
    if EXIT_TIME < last_step.age || recent.iter().any(|one| one.line.is_fatal()) {
        return false;
    }
    let mut errors = recent.iter().filter(|one| one.line.may_be_last_words());
    match (request, find(Step::Completion)) {
        (Some(_), _) if end.is_cancellation() => true,
        (Some(_), Some(_)) => true,
        // The shutdown may have failed halfway.
        (Some(request), None) => {
            !errors.any(|error| request.index < error.index && error.line.may_be_reason())
        }
        // An agent also shuts down by itself after an error, for example when it gives up joining its cluster.
        (None, Some(completion)) => {
            let first_step = recent.iter().rfind(|one| one.line.is_part_of_shutdown()).unwrap_or(completion);
            let is_outside =
                |error: &RecentLine<'_>| !(first_step.index..completion.index).contains(&error.index);
            !end.is_cancellation()
                && !errors.any(|error| is_outside(error) && error.age <= first_step.age + LAST_MOMENTS)
        }
        (None, None) => false,
    }
}

/// Records the orderly shutdown that ends at `index`, if there is one.
fn mark_shutdown(lines: &mut [UsefulLine], index: usize) {
    let recent = recent_lines(lines, index);
    if !is_orderly(&lines[index], &recent) {
        return;
    }
    let has_logged_stop = recent.iter().any(|one| one.line.has(ClueKind::Stops));
    let request = recent.iter().rfind(|one| one.line.step == Some(Step::Request)).map(|one| one.index);
    // This tells the errors of the shutdown from those before it.
    if let Some(request) = request {
        lines[request].add(ClueKind::Leaves);
    }
    let end = &mut lines[index];
    let is_cancellation = end.is_cancellation();
    end.step = Some(if is_cancellation { Step::Completion } else { Step::CleanExit });
    end.make_harmless();
    // k3s, and any product at the level warn, may not log its own shutdown.
    if !has_logged_stop && (products::is_unit(&end.text) || end.origin == Origin::Server) {
        end.origin = Origin::Server;
        end.add(ClueKind::Stops);
    }
}

/// systemd calls a unit failed after any status but 0. This clears those lines after the clean exit at `index`.
fn clear_aftermath(lines: &mut [UsefulLine], index: usize) {
    let (before, after) = lines.split_at_mut(index + 1);
    let end = &before[index];
    let is_soon =
        |line: &&mut UsefulLine| line.time.near(end.time.at) <= end.time.near(line.time.at) + LAST_MOMENTS;
    let of_systemd =
        after.iter_mut().take(20).filter(|line| line.source == end.source && is_of_systemd(&line.text));
    of_systemd
        .take_while(is_soon)
        .filter(|line| is_of_same_process(&line.text, &end.text))
        .take_while(|line| !line.is_exit() || line.repeats_exit())
        .for_each(UsefulLine::make_harmless);
}

/// Notes the start at `index` on the stop before it. An excerpt may end before the server's own lines about that start.
fn mark_restart(lines: &mut [UsefulLine], index: usize) {
    let (before, after) = lines.split_at_mut(index);
    let start = &after[0];
    let is_stop = |line: &&mut UsefulLine| {
        line.has(ClueKind::Stops)
            && line.source == start.source
            && is_of_same_process(&start.text, &line.text)
    };
    if let Some(stop) = before.iter_mut().rev().take(MAX_LINES).find(is_stop)
        && !stop.has(ClueKind::IsRestarted)
    {
        stop.add(ClueKind::IsRestarted);
    }
}

/// Finds the orderly shutdowns in the lines of a file, which must be oldest first.
pub(super) fn mark_orderly(lines: &mut [UsefulLine]) {
    let mut is_last_exit_clean = false;
    for index in 0..lines.len() {
        let line = &lines[index];
        if line.step == Some(Step::CleanExit) || line.may_be_orderly_exit() || line.is_cancellation() {
            mark_shutdown(lines, index);
        } else if line.step == Some(Step::Start) {
            mark_restart(lines, index);
        }
        if lines[index].is_exit() {
            is_last_exit_clean = false;
        } else if lines[index].step == Some(Step::CleanExit) && lines[index].alarm().is_some() {
            is_last_exit_clean = true;
            clear_aftermath(lines, index);
        }
    }
    // The head of `systemctl status` repeats the last exit.
    if is_last_exit_clean {
        let is_status = |line: &&mut UsefulLine| {
            line.text.contains("Active: failed (Result: exit-code)") || line.text.contains("(code=exited, ")
        };
        lines.iter_mut().filter(is_status).for_each(UsefulLine::make_harmless);
    }
}
