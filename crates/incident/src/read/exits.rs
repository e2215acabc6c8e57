//! Finds the last words of a process whose exit only its supervisor logs. They count as fatal, whatever their level.

use std::cmp::Ordering;

use super::line::Origin;
use super::pattern::Step;
use super::{UsefulLine, alarm, complaint, prefix, products};
use crate::clue::{Alarm, Clue, ClueKind, Weight};
use crate::model::Severity;
use crate::time::{MINUTE, Millis, SECOND, Timestamp};

/// A process ends within this time after the error that it ends for.
pub(crate) const LAST_MOMENTS: Millis = 5 * SECOND;
/// And within this many lines that are kept.
const MAX_LINES: usize = 50;

/// Whether a line may be of the process that an exit is about. The system log has the lines of all programs.
pub(super) fn is_of_process(line: &str, exit: &str) -> bool {
    prefix::program(line).is_none_or(|program| {
        ["sh", "bash", "docker", "podman"].contains(&program)
            || program != "systemd" && complaint::body(exit).contains(program)
    })
}

impl UsefulLine {
    /// Whether a supervisor reports a failure.
    pub(super) fn is_exit(&self) -> bool {
        self.clues.iter().any(|clue| matches!(clue.kind, ClueKind::Exits(_) | ClueKind::IsKilled))
    }

    pub(super) fn ends_process(&self) -> bool {
        self.is_exit() || self.step == Some(Step::CleanExit)
    }

    /// Whether a process may exit because of this line: it is an error, or has no level.
    pub(super) fn may_be_last_words(&self) -> bool {
        self.alarm().is_some_and(|alarm| {
            let has_level = complaint::level(self.text.as_bytes()).is_some();
            alarm.weight != Weight::Routine && (!has_level || Severity::Error <= alarm.severity)
        })
    }

    pub(super) fn may_be_reason(&self) -> bool {
        !alarm::is_symptom(&complaint::said(&self.text))
    }

    pub(super) fn alarm(&self) -> Option<Alarm> {
        self.clues
            .iter()
            .find_map(|clue| if let ClueKind::Complains(alarm) = clue.kind { Some(alarm) } else { None })
    }

    fn make_fatal(&mut self) {
        let weight = self.alarm().map_or(Weight::Unknown, |alarm| alarm.weight.max(Weight::Unknown));
        let alarm = Alarm { severity: Severity::Fatal, is_explained: false, weight, is_of_raft: false };
        self.clues.retain(|clue| !matches!(clue.kind, ClueKind::Complains(_)));
        let dies = Timestamp::all_in(&self.text).next().map(|_| ClueKind::Dies);
        let kinds = dies.into_iter().chain([ClueKind::Complains(alarm)]);
        self.clues.extend(kinds.map(|kind| Clue { kind, other: None, term: None }));
        // Any unit may have a product in its name, such as a job that makes its backups.
        let is_other_unit = self.is_exit() && !products::is_unit(&self.text);
        if self.origin == Origin::Cluster && !is_other_unit {
            self.origin = Origin::Server;
        }
    }
}

/// A program and the journal may differ in their zones and in having a year, so only the prefixes are compared.
pub(super) fn time(line: &UsefulLine) -> Option<Timestamp> {
    Timestamp::all_in(&line.text).next().map(|(.., time)| time)
}

/// One step back among lines of the same moment is that from a `systemctl status` to the log below it.
pub(super) fn is_newest_first(lines: &[UsefulLine]) -> bool {
    let times: Vec<Timestamp> = lines.iter().take(200).filter_map(time).collect();
    let steps = |order| {
        times.array_windows().filter(|[one, two]| two.near(one.at).cmp(&one.near(two.at)) == order).count()
    };
    let has_later_exit = || lines.iter().skip(2).any(UsefulLine::is_exit);
    steps(Ordering::Greater) + usize::from(has_later_exit()) < steps(Ordering::Less)
}

/// Makes the last words before each exit in a file fatal, or else the line of the exit itself. The lines must be oldest first.
pub(super) fn mark_last_words(lines: &mut [UsefulLine]) {
    for index in 0..lines.len() {
        let exit = &lines[index];
        if !exit.is_exit() {
            continue;
        }
        let earlier = lines[..index].iter().enumerate().rev();
        let is_recent = |line: &UsefulLine| {
            time(line)
                .zip(time(exit))
                .is_none_or(|(own, end)| (end.near(own.at) - own.near(end.at)).abs() <= LAST_MOMENTS)
        };
        let is_earlier_process = |line: &UsefulLine| {
            line.step == Some(Step::CleanExit) && products::unit(&line.text) == products::unit(&exit.text)
        };
        let recent: Vec<_> = earlier
            .clone()
            .take(MAX_LINES)
            .filter(|(_, line)| line.source == exit.source)
            .take_while(|(_, line)| is_recent(line) && !is_earlier_process(line))
            .collect();
        let life = recent.iter().take_while(|(_, line)| !line.is_exit());
        let is_repeat = life.clone().count() < recent.len();
        // The process has long outlived an error that it had a minute ago.
        let whole_life =
            earlier.take(10 * MAX_LINES).map(|(_, line)| line).take_while(|line| !line.ends_process());
        let is_old = |line: &UsefulLine| {
            whole_life.clone().any(|old| old.shape == line.shape && old.time.at + MINUTE <= line.time.at)
        };
        let words = life
            .filter(|(_, line)| is_of_process(&line.text, &exit.text) && !is_old(line))
            .filter(|(_, line)| line.may_be_last_words())
            .filter_map(|(at, line)| Some(((line.alarm()?.severity, line.may_be_reason()), *at)));
        // What a killed process said last isn't why it ended.
        let is_killed = exit.clues.iter().any(|clue| clue.kind == ClueKind::IsKilled);
        match words.min_by_key(|(worth, _)| std::cmp::Reverse(*worth)) {
            Some(((Severity::Fatal, _), _)) => {}
            Some((_, at)) if !is_killed => lines[at].make_fatal(),
            _ if is_repeat => {}
            _ => lines[index].make_fatal(),
        }
    }
}
