//! Who votes, and how many servers a leader needs.

use super::Analysis;
use crate::clue::{ClueKind, Proof};
use crate::model::EpisodeKind;
use crate::time::{Millis, SECOND};

/// The first entry in the votes of a server that belongs to another cluster.
const OUTSIDER: (Millis, bool) = (Millis::MIN, false);

/// What the lines say about the configuration, in the order of time.
pub(super) struct Suffrage {
    sizes: Vec<(Millis, usize)>,
    /// For each server, whether it votes.
    votes: Vec<Vec<(Millis, bool)>>,
    has_lost_quorum: bool,
}

impl Suffrage {
    /// Takes the lines about the configuration out of the proofs. `non_members` belong to another cluster, until a
    /// configuration lists them.
    pub(super) fn take(proofs: &mut Vec<Proof>, servers: usize, non_members: &[usize]) -> Suffrage {
        let (mut sizes, mut votes) = (Vec::<(Millis, usize)>::new(), vec![Vec::new(); servers]);
        non_members.iter().for_each(|server| votes[*server].push(OUTSIDER));
        for proof in proofs.iter().filter(|proof| !non_members.contains(&proof.by)) {
            match (proof.kind, proof.other) {
                // A server that starts or joins goes through all earlier configurations, and lines may be missing.
                (ClueKind::Voters(size), _) => match sizes.last_mut() {
                    Some((at, last)) if proof.at - *at < 2 * SECOND => *last = size.max(*last),
                    _ => sizes.push((proof.at, size)),
                },
                (ClueKind::Votes(does), Some(other)) => votes[other].push((proof.at, does)),
                (ClueKind::VoteRequestFails(_) | ClueKind::Counts, Some(other)) => {
                    votes[other].push((proof.at, true))
                }
                _ if proof.is_campaign() => votes[proof.by].push((proof.at, true)),
                _ => {}
            }
        }
        proofs.retain(|proof| !matches!(proof.kind, ClueKind::Voters(_) | ClueKind::Votes(_)));
        Suffrage {
            sizes,
            votes,
            has_lost_quorum: proofs.iter().any(|proof| proof.kind == ClueKind::LosesQuorum),
        }
    }
}

fn latest<T: Copy>(values: &[(Millis, T)], at: Millis) -> Option<T> {
    values[..values.partition_point(|(since, _)| *since <= at)].last().map(|(_, value)| *value)
}

impl Analysis {
    /// The servers that may vote at a time, as far as the logs name them.
    pub(super) fn voters(&self, at: Millis) -> Vec<usize> {
        let is_out = |server: usize| {
            let mut changes = self.troubles.changes.iter().filter(|change| change.server == Some(server));
            latest(&self.suffrage.votes[server], at) == Some(false)
                || changes.any(|change| {
                    if change.kind == EpisodeKind::Joins { at < change.from } else { change.from < at }
                })
        };
        (0..self.members.len())
            .filter(|server| self.members[*server].id.is_some() && !is_out(*server))
            .collect()
    }

    /// Whether a server belongs to another cluster at a time.
    pub(super) fn is_outsider(&self, server: usize, at: Millis) -> bool {
        let votes = &self.suffrage.votes[server];
        votes.first() == Some(&OUTSIDER) && votes.get(1).is_none_or(|(joined, _)| at < *joined)
    }

    /// How many servers vote. Without a line that says so, the logs may not name one of an odd number.
    pub(super) fn size(&self, at: Millis) -> usize {
        let voters = self.voters(at);
        let are_all = voters.len().is_multiple_of(2)
            && self.suffrage.has_lost_quorum
            && voters.iter().all(|voter| self.members[*voter].has_log);
        let logged = latest(&self.suffrage.sizes, at).filter(|size| voters.len() <= *size);
        logged.unwrap_or(if are_all { voters.len().max(2) } else { voters.len().max(3) | 1 })
    }

    /// Whether a line says how many servers vote at a time.
    pub(super) fn is_size_logged(&self, at: Millis) -> bool {
        latest(&self.suffrage.sizes, at) == Some(self.size(at))
    }

    /// Without this many servers, the others are no majority.
    pub(super) fn blocking(&self, at: Millis) -> usize {
        self.size(at).div_ceil(2)
    }
}
