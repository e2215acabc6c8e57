//! Why a server heard nothing from a leader that was there. A failed link is only one reason: a leader also sends nothing to a
//! server that it has removed, and an overloaded server misses what it is sent.

use super::Analysis;
use super::losses::Diagnosis;
use crate::clue::{ClueKind, LinkError, Proof, between};
use crate::time::{Millis, SECOND};

/// A server notices within this time that it gets no heartbeats.
const NOTICE: Millis = 10 * SECOND;

/// A time in which a server wasn't a member.
pub(super) struct Removal {
    server: usize,
    removed: Proof,
    pub(super) added: Option<Proof>,
}

/// All removals, in the order of time. `proofs` must still have the lines about the configuration.
pub(super) fn removals(proofs: &[Proof], servers: usize) -> Vec<Removal> {
    let mut all: Vec<Removal> = Vec::new();
    // For each server that is no member, the index of its removal.
    let mut open: Vec<Option<usize>> = vec![None; servers];
    for proof in proofs {
        let server = proof.other.unwrap_or(proof.by);
        match proof.kind {
            ClueKind::Removes if open[server].is_none() => {
                open[server] = Some(all.len());
                all.push(Removal { server, removed: *proof, added: None });
            }
            // A server that was removed while it was down still lists itself when it starts.
            ClueKind::Adds | ClueKind::Votes(_) if proof.by != server => {
                open[server].take().into_iter().for_each(|index| all[index].added = Some(*proof));
            }
            _ => {}
        }
    }
    all
}

impl Removal {
    /// The removal as a cause. Its summary is *a had been removed from the cluster*.
    pub(super) fn diagnosis<'a>(&self, analysis: &Analysis) -> Diagnosis<'a> {
        let name = analysis.name(self.server);
        let added = self.added.map(|added| format!(", and added again at {}", analysis.time(added.at)));
        Diagnosis {
            summary: format!("{name} had been removed from the cluster"),
            detail: Some(format!(
                "{name} was removed by {}{}. A leader sends no heartbeats to a removed server.",
                analysis.time(self.removed.at),
                added.unwrap_or_default()
            )),
            advice: format!(
                "Find out what removed {name}: an operator, or the automatic cleanup of dead servers. With pre-vote, a removed server can't raise its term and depose the leader."
            ),
            causes: vec![self.server],
            key_line: Some(self.removed.line),
            lines: [self.removed.line].into_iter().chain(self.added.map(|added| added.line)).collect(),
            ..Diagnosis::default()
        }
    }
}

impl Analysis {
    /// The removal because of which a server was no member at a time, or had only just been added again.
    pub(super) fn removal(&self, server: usize, at: Millis) -> Option<&Removal> {
        let earlier = &self.removals[..self.removals.partition_point(|removal| removal.removed.at <= at)];
        let last = earlier.iter().rfind(|removal| removal.server == server)?;
        last.added.is_none_or(|added| at <= added.latest + 2 * SECOND).then_some(last)
    }

    /// Whether a line reports a failed connection between a candidate and its leader, while the candidate asked for votes or just
    /// before that.
    pub(super) fn has_link_failed(&self, ends: [usize; 2], from: Millis, to: Millis) -> bool {
        let is_failure = |proof: &Proof| match proof.link_error() {
            // Before its first campaign, a closed port may only mean that the candidate wasn't running yet.
            Some(LinkError::Refused | LinkError::Closed) => from <= proof.latest,
            error => error.is_some(),
        };
        let [one, two] = ends;
        [(one, two), (two, one)].into_iter().any(|(by, other)| {
            let lines = between(&self.own[by], from - NOTICE, to);
            lines.iter().any(|proof| proof.other == Some(other) && is_failure(proof))
        })
    }

    /// The next step for a server that heard no leader, if the logs don't show why.
    pub(super) fn silence_advice(&self, server: usize) -> String {
        let name = self.name(server);
        format!(
            "The logs don't show why {name} got no heartbeats. Check whether it was a member then, whether it was overloaded, and whether the leader was running and could reach it."
        )
    }
}
