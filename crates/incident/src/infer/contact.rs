//! Which server didn't hear which other one.

use std::collections::BTreeMap;

use super::{Analysis, lines};
use crate::clue::ClueKind::*;
use crate::clue::{LinkError, Proof, between};
use crate::model::{Episode, EpisodeKind};
use crate::time::{MINUTE, Millis, SECOND};

/// A server logs within this time that it can't reach another. The slowest is hashicorp/raft, whose requests time out after 10 s.
pub(super) const MAX_DETECTION_TIME: Millis = 15 * SECOND;
/// While a server can't be reached, the errors about it are at most this far apart, even in an excerpt.
pub(super) const MAX_RETRY_PAUSE: Millis = 5 * MINUTE;

/// Drops the lines without an error that stand beside one with it.
pub(super) fn drop_repeats(proofs: &mut Vec<Proof>) {
    let is_repeat = |proof: &Proof| {
        let says_more = |other: &Proof| {
            (other.by, other.other) == (proof.by, proof.other)
                && other.link_error().is_some_and(|error| error != LinkError::Unsaid)
        };
        proof.kind == Misses(LinkError::Unsaid)
            && between(proofs, proof.at - SECOND, proof.at + SECOND).iter().take(200).any(says_more)
    };
    *proofs = proofs.iter().filter(|proof| !is_repeat(proof)).copied().collect();
}

/// The losses of contact that no stop, freeze or removal explains.
pub(super) fn lost_contacts(analysis: &Analysis) -> Vec<Episode> {
    let mut pairs: BTreeMap<(usize, usize), Vec<&Proof>> = BTreeMap::new();
    // The members of a new cluster are started one after the other.
    let first_starts: Vec<Option<Millis>> = analysis.own.iter().map(|own| first_start(own)).collect();
    let is_early = |proof: &Proof| {
        proof.other.and_then(|other| first_starts[other]).is_some_and(|start| proof.at < start + 10 * SECOND)
    };
    for proof in analysis.proofs.iter().filter(|proof| proof.link_error().is_some() && !is_early(proof)) {
        let near = analysis.troubles.between(proof.at - 15 * SECOND, proof.at + 10 * SECOND).into_iter();
        if let Some(other) = proof.other.filter(|other| *other != proof.by)
            && !near.chain(&analysis.troubles.changes).any(|away| explains(away, proof))
        {
            pairs.entry((proof.by, other)).or_default().push(proof);
        }
    }
    let mut episodes = Vec::new();
    for ((server, other), failures) in pairs {
        let is_contact = |proof: &&Proof| {
            proof.other == Some(other) && matches!(proof.kind, Reaches | Counts | SeesLeader | Answers(_))
        };
        let goes_on = |one: &&Proof, two: &&Proof| {
            // A failed attempt to connect again is no new loss of contact.
            let is_retry = || {
                two.link_error() == Some(LinkError::Other)
                    && two.at - one.at <= MAX_RETRY_PAUSE
                    && !between(&analysis.own[server], one.at, two.at).iter().any(|proof| is_contact(&proof))
            };
            two.at - one.at <= 15 * SECOND || is_retry()
        };
        for failures in failures.chunk_by(goes_on) {
            let (first, last) = (failures[0], failures[failures.len() - 1]);
            let again = between(&analysis.own[server], last.at + 1, analysis.end).iter().find(is_contact);
            // Gossip doesn't say when a server is back.
            let is_gossip = failures
                .iter()
                .all(|failure| matches!(failure.link_error(), Some(LinkError::Gossip | LinkError::Other)));
            let perhaps_to = if is_gossip { last.at } else { again.map_or(analysis.end, |again| again.at) };
            let refused = failures
                .iter()
                .any(|failure| failure.link_error() == Some(LinkError::Refused))
                .then_some(", whose port refused connections");
            let back = again.map(|again| format!(" Contact resumed at {}.", analysis.time(again.at)));
            let text = format!(
                "At {}, {} had no contact with {}{}.{}",
                analysis.time(first.at),
                analysis.name(server),
                analysis.name(other),
                refused.unwrap_or_default(),
                back.unwrap_or_default()
            );
            let lines = lines(failures.iter().copied().chain(again));
            episodes.push(Episode {
                perhaps_to,
                ..Episode::new(EpisodeKind::NoContact(other), server, (first.at, last.at), text, lines)
            });
        }
    }
    episodes
}

/// When a log begins with a start without data.
fn first_start(own: &[Proof]) -> Option<Millis> {
    let mut first = own.iter().take_while(|proof| proof.at <= own[0].at + SECOND);
    first.find(|proof| (proof.kind, proof.term) == (Starts, Some(0))).map(|start| start.at)
}

/// Whether a line is about a server that is away, or by one that leaves or comes back.
fn explains(away: &Episode, failure: &Proof) -> bool {
    let (is_about, is_by) = (away.server == failure.other, away.server == Some(failure.by));
    // A request that times out was sent long before.
    let late =
        if matches!(failure.link_error(), Some(LinkError::Timeout | LinkError::Gossip | LinkError::Other)) {
            15 * SECOND
        } else {
            2 * SECOND
        };
    let from = away.from - if is_by { 10 * SECOND } else { SECOND };
    match away.kind {
        EpisodeKind::Removed => (is_about || is_by) && away.from - SECOND <= failure.at,
        EpisodeKind::StandsStill => (is_about || is_by) && (away.from..=away.to + late).contains(&failure.at),
        EpisodeKind::Stopped if is_by => {
            (from..=away.from).contains(&failure.at)
                && matches!(failure.link_error(), Some(LinkError::Closed | LinkError::Unsaid))
        }
        EpisodeKind::Stopped | EpisodeKind::Restarts => {
            is_about && (from..=away.to + late).contains(&failure.at)
        }
        _ => false,
    }
}
