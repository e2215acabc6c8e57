//! What logs without lines below a warning can't show: who wins an election, and mostly who has written them.

use std::collections::BTreeSet;

use super::{ClusterLogs, complaint};
use crate::clue::{ClueKind, Proof};
use crate::model::Member;

/// The gaps that the log level leaves.
#[derive(Default)]
pub(crate) struct BlindSpots {
    /// The servers whose logs have only warnings and errors.
    pub(crate) terse: Vec<usize>,
    /// The servers that only others mention, although one of the given logs may be theirs.
    pub(crate) unmatched: Vec<usize>,
}

impl BlindSpots {
    /// `written` has the server of each line, where that is known.
    pub(super) fn of(
        logs: &ClusterLogs,
        members: &[Member],
        written: &[(usize, Option<usize>)],
        proofs: &[Proof],
    ) -> BlindSpots {
        if logs.files_with_info.len() == logs.files.len() {
            return BlindSpots::default();
        }
        let file_of = |line: usize| logs.sources.values[logs.lines[line].source].0;
        let is_terse = |server: &usize| {
            let lines = || written.iter().filter(|(_, by)| *by == Some(*server)).map(|(line, _)| *line);
            lines().all(|line| !logs.files_with_info.contains(&file_of(line)))
                && lines().any(|line| complaint::level(logs.lines[line].text.as_bytes()).is_some())
                // rqlite announces its leaders without a level.
                && !proofs.iter().any(|proof| proof.by == *server && matches!(proof.kind, ClueKind::Wins | ClueKind::SeesLeader))
        };
        let terse: Vec<usize> = (0..members.len()).filter(is_terse).collect();

        // A server that has had nothing to warn of leaves a file that says nothing.
        let telling: BTreeSet<usize> =
            written.iter().filter(|(_, by)| by.is_some()).map(|(line, _)| file_of(*line)).collect();
        let has_mute_file =
            !terse.is_empty() && telling.union(&logs.files_with_info).count() < logs.files.len();
        let may_be = |writer: usize, server: usize| {
            let talks_to_it = |proof: &Proof| {
                proof.by == writer && proof.other == Some(server) && proof.kind != ClueKind::HadLeader
            };
            members[writer].id.is_none() && !proofs.iter().any(talks_to_it)
        };
        let is_unmatched = |server: &usize| {
            !members[*server].has_log
                && (has_mute_file || terse.iter().any(|writer| may_be(*writer, *server)))
        };
        let unmatched = (0..members.len()).filter(is_unmatched).collect();
        BlindSpots { terse, unmatched }
    }
}
