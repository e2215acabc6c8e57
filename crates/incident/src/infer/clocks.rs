//! Puts all servers on one clock. A message arrives after it was sent, so the lines of an election limit how much two clocks
//! differ.

use std::collections::BTreeMap;

use crate::clue::{ClueKind, Proof, Remark, VoteAnswer};
use crate::model::Member;
use crate::time::{MINUTE, Millis, SECOND, duration};

/// Lines of one election that are further apart don't show that two clocks agree.
const MAX_ELECTION_SPREAD: Millis = 2 * SECOND;
/// Smaller differences change nothing that is said.
const NEGLIGIBLE: Millis = 50;
/// All time zones are multiples of this.
const ZONE: Millis = 15 * MINUTE;

/// A message: its kind, its term, its sender, and its receiver unless it goes to all.
type MessageKey = (u8, u64, usize, Option<usize>);

fn sent(proof: &Proof) -> Option<MessageKey> {
    Some(match proof.kind {
        ClueKind::Campaigns => (0, proof.term?, proof.by, None),
        ClueKind::Answers(VoteAnswer::Yes) => (1, proof.term?, proof.by, proof.other),
        ClueKind::Wins => (2, proof.term?, proof.by, None),
        ClueKind::HandsOver => (3, proof.term?, proof.by, proof.other),
        _ => return None,
    })
}

fn received(proof: &Proof) -> Option<MessageKey> {
    let (term, sender) = (proof.term?, proof.other?);
    Some(match proof.kind {
        ClueKind::Answers(_) | ClueKind::SeesHigherTerm(_) => (0, term, sender, None),
        ClueKind::Counts => (1, term, sender, Some(proof.by)),
        ClueKind::SeesLeader => (2, term, sender, None),
        ClueKind::TakesOver => (3, term, sender, Some(proof.by)),
        _ => return None,
    })
}

/// How long the messages from one server to another seem to take: at least and at most, for the fastest one.
type Delays = BTreeMap<(usize, usize), (Millis, Millis)>;

fn delays(proofs: &[Proof]) -> Delays {
    let mut sends: BTreeMap<MessageKey, &Proof> = BTreeMap::new();
    for (key, proof) in proofs.iter().filter_map(|proof| Some((sent(proof)?, proof))) {
        sends.entry(key).or_insert(proof);
    }
    let mut delays = Delays::new();
    for (sending, arrival) in proofs.iter().filter_map(|proof| Some((sends.get(&received(proof)?)?, proof))) {
        let delay = (arrival.at - sending.at, arrival.latest - sending.at);
        delays.entry((sending.by, arrival.by)).and_modify(|min| *min = delay.min(*min)).or_insert(delay);
    }
    delays
}

/// How far the clock of `two` is ahead of that of `one`, if the lines tell.
fn lead(delays: &Delays, one: usize, two: usize) -> Option<Millis> {
    let (forth, back) = (delays.get(&(one, two)), delays.get(&(two, one)));
    let seen = || forth.map(|(delay, _)| *delay).into_iter().chain(back.map(|(delay, _)| -delay));
    let zone = |ahead: Millis| (ahead + ZONE / 2).div_euclid(ZONE) * ZONE;
    let is_early = |(_, max): &&(Millis, Millis)| *max < -NEGLIGIBLE;
    // A late message proves nothing, unless it is late by exactly a time zone.
    let zone = seen().find(|ahead| (ahead - zone(*ahead)).abs() <= MAX_ELECTION_SPREAD).map(zone);
    let early =
        forth.filter(is_early).map(|(delay, _)| *delay).or(back.filter(is_early).map(|(delay, _)| -delay));
    zone.filter(|zone| *zone != 0).or(early).or(zone)
}

/// Corrects the times. Returns a sentence for each correction, and the servers whose clocks can't be checked.
pub(super) fn align(
    proofs: &mut [Proof],
    remarks: &mut [Remark],
    members: &[Member],
) -> (Vec<String>, Vec<usize>) {
    let delays = delays(proofs);
    let mut ahead: Vec<Option<Millis>> = vec![None; members.len()];
    let mut largest: Vec<usize> = Vec::new();
    for first in (0..members.len()).filter(|server| members[*server].has_log) {
        if ahead[first].is_some() {
            continue;
        }
        ahead[first] = Some(0);
        let (mut compared, mut next) = (vec![first], 0);
        while let Some(&one) = compared.get(next) {
            for two in 0..members.len() {
                if let (None, Some(base), Some(lead)) = (ahead[two], ahead[one], lead(&delays, one, two)) {
                    ahead[two] = Some(base + lead);
                    compared.push(two);
                }
            }
            next += 1;
        }
        // Most clocks are right.
        let mut offsets: Vec<Millis> = compared.iter().filter_map(|server| ahead[*server]).collect();
        offsets.sort_unstable();
        compared
            .iter()
            .for_each(|server| ahead[*server] = ahead[*server].map(|own| own - offsets[offsets.len() / 2]));
        if largest.len() < compared.len() {
            largest = compared;
        }
    }
    for proof in proofs {
        let ahead = ahead[proof.by].unwrap_or(0);
        (proof.at, proof.latest) = (proof.at - ahead, proof.latest - ahead);
    }
    for remark in remarks {
        remark.at = remark.at.map(|at| at - remark.by.and_then(|by| ahead[by]).unwrap_or(0));
    }
    let note = |(member, ahead): (&Member, &Option<Millis>)| {
        let ahead = ahead.filter(|ahead| *ahead != 0)?;
        let (what, how) = (
            if ahead % ZONE == 0 { "time zone" } else { "clock" },
            if 0 < ahead { "ahead" } else { "behind" },
        );
        let by = duration(ahead.abs());
        Some(format!(
            "The {what} of {} is {by} {how}, judging by the order of the votes. Its timestamps have been corrected.",
            member.name
        ))
    };
    let mut unchecked: Vec<usize> = (0..members.len()).filter(|server| members[*server].has_log).collect();
    if 1 < largest.len() || unchecked.len() == 1 {
        unchecked.retain(|server| !largest.contains(server));
    }
    (members.iter().zip(&ahead).filter_map(note).collect(), unchecked)
}
