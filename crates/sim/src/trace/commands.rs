//! Checks Log Matching (§5.3): "If two entries in different logs have the same index and term, then they store the same
//! command."

use std::collections::BTreeMap;

use raft::{LogIndex, ServerId, Term};

use super::{Report, Trace};
use crate::Mistake;

/// The command that a server has in one entry of its Raft log. The command is taken from the first line of the log file that shows
/// it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct SeenCommand {
    /// The line of the log file that shows the command, starting from 1.
    pub line: u32,
    /// The server that has the entry.
    pub server: ServerId,
    /// The index of the entry.
    pub index: LogIndex,
    /// The term of the entry.
    pub term: Term,
    /// A hash of the command.
    pub digest: u64,
}

/// For each command, finds the report that shows the command, and returns that report's index in `reports`.
pub(super) fn positions(reports: &[Report], commands: &[SeenCommand]) -> Vec<Option<usize>> {
    if commands.is_empty() {
        return Vec::new();
    }
    let mut positions = BTreeMap::new();
    for (position, report) in reports.iter().enumerate().filter(|(_, report)| report.after.log.is_some()) {
        positions.entry((report.line, report.server)).or_insert(position);
    }
    commands.iter().map(|command| positions.get(&(command.line, command.server)).copied()).collect()
}

/// Finds the entries that have the same index and term as an entry seen earlier, but a different command. Returns a map from an
/// index in `Trace::reports` to the mistake that this report shows.
pub(super) fn other_commands(trace: &Trace, servers: u8) -> BTreeMap<usize, Mistake> {
    let mut mistakes = BTreeMap::new();
    // A single-server cluster isn't checked. If that server crashes before it has saved its term, it can lead the same term again
    // and create different entries in it.
    if trace.commands().is_empty() || servers == 1 {
        return mistakes;
    }
    let mut shown = vec![Vec::new(); trace.reports().len()];
    for (command, position) in trace.commands().iter().zip(trace.command_positions.iter()) {
        if let Some(position) = position {
            shown[*position].push(command);
        }
    }
    let mut firsts: BTreeMap<(LogIndex, Term), &SeenCommand> = BTreeMap::new();
    for (position, commands) in shown.into_iter().enumerate() {
        for command in commands {
            let SeenCommand { index, term, digest, .. } = *command;
            let first = firsts.entry((index, term)).or_insert(command);
            if first.digest != digest {
                mistakes.entry(position).or_insert(Mistake::OtherCommand {
                    index,
                    term,
                    other: first.server,
                });
            }
        }
    }
    mistakes
}
