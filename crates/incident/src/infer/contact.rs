//! Which server didn't hear which other one.

use std::collections::BTreeMap;

use super::{Dossier, lines};
use crate::clue::ClueKind::*;
use crate::clue::{Proof, Silence, between};
use crate::model::{Episode, EpisodeKind};
use crate::wall::SECOND;

/// The losses of contact that no stop, freeze or removal explains.
pub(super) fn silences(known: &Dossier) -> Vec<Episode> {
    let mut pairs: BTreeMap<(usize, usize), Vec<&Proof>> = BTreeMap::new();
    for proof in known.proofs.iter().filter(|proof| proof.silence().is_some()) {
        let near = known.troubles.between(proof.at - 15 * SECOND, proof.at + 10 * SECOND).into_iter();
        if let Some(other) = proof.other.filter(|other| *other != proof.by)
            && !near.chain(&known.troubles.changes).any(|away| explains(away, proof))
        {
            pairs.entry((proof.by, other)).or_default().push(proof);
        }
    }
    let mut episodes = Vec::new();
    for ((server, other), signs) in pairs {
        for signs in signs.chunk_by(|one, two| two.at - one.at <= 15 * SECOND) {
            let (first, last) = (signs[0], signs[signs.len() - 1]);
            let hears = |proof: &&Proof| {
                proof.other == Some(other) && matches!(proof.kind, Reaches | Counts | SeesLeader | Answers(_))
            };
            let again = between(&known.own[server], last.at + 1, known.end).iter().find(hears);
            // Gossip doesn't say when a server is back.
            let is_rumor = signs.iter().all(|sign| sign.silence() == Some(Silence::Other));
            let perhaps_to = if is_rumor { last.at } else { again.map_or(known.end, |again| again.at) };
            let refused = signs
                .iter()
                .any(|sign| sign.silence() == Some(Silence::Refused))
                .then_some(", whose port refused connections");
            let back = again.map(|again| format!(" It heard from it again at {}.", known.time(again.at)));
            let text = format!(
                "At {}, {} had no contact with {}{}.{}",
                known.time(first.at),
                known.name(server),
                known.name(other),
                refused.unwrap_or_default(),
                back.unwrap_or_default()
            );
            let lines = lines(signs.iter().copied().chain(again));
            episodes.push(Episode {
                perhaps_to,
                ..Episode::new(EpisodeKind::NoContact(other), server, (first.at, last.at), text, lines)
            });
        }
    }
    episodes
}

/// Whether a line is about a server that is away, or by one that leaves or comes back.
fn explains(away: &Episode, sign: &Proof) -> bool {
    let (is_about, is_by) = (away.server == sign.other, away.server == Some(sign.by));
    // A request that times out was sent long before.
    let late = if matches!(sign.silence(), Some(Silence::Timeout | Silence::Other)) {
        15 * SECOND
    } else {
        2 * SECOND
    };
    let from = away.from - if is_by { 10 * SECOND } else { SECOND };
    match away.kind {
        EpisodeKind::Removed => (is_about || is_by) && away.from - SECOND <= sign.at,
        EpisodeKind::StandsStill => (is_about || is_by) && (away.from..=away.to + late).contains(&sign.at),
        EpisodeKind::Stopped if is_by => {
            (from..=away.from).contains(&sign.at) && sign.silence() == Some(Silence::Closed)
        }
        EpisodeKind::Stopped | EpisodeKind::Restarts => {
            is_about && (from..=away.to + late).contains(&sign.at)
        }
        _ => false,
    }
}
