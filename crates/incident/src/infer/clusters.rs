//! Keeps apart the clusters whose logs are given together. Their terms, leaders and majorities have nothing in common, so
//! the analysis follows one cluster. Of the others, it keeps the starts, the stops, the errors and the failed elections.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::distinct;
use crate::clue::Cause::{OtherCluster, OwnCluster, TwoBootstraps};
use crate::clue::{ClueKind, Proof, Remark};
use crate::time::{MINUTE, Millis, SECOND};

/// A server writes all lines of a start within this time.
const START_LINES: Millis = 10 * SECOND;

/// What tells one cluster from another.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum ClusterId {
    Logged(u64),
    /// hashicorp/raft has no cluster ID, but a server in bootstrap mode is a cluster of its own.
    BootstrappedBy(usize),
}

/// The time in which a server belongs to a cluster.
struct Membership {
    server: usize,
    cluster: ClusterId,
    from: Millis,
    to: Millis,
}

impl Membership {
    fn has(&self, proof: &Proof) -> bool {
        proof.by == self.server && self.from <= proof.latest && proof.at < self.to
    }

    fn overlaps(&self, other: &Membership) -> bool {
        self.server != other.server && self.from < other.to && other.from < self.to
    }
}

/// The servers that ran in another cluster than the one that the analysis follows.
#[derive(Default)]
pub(super) struct Outsiders {
    pub(super) servers: Vec<usize>,
    /// The servers that only the other clusters have as members.
    pub(super) non_members: Vec<usize>,
}

/// Takes out the proofs that would mix up two clusters. `successors` has each server that returns with a new ID, and that ID.
pub(super) fn separate(
    proofs: &mut Vec<Proof>,
    remarks: &mut Vec<Remark>,
    successors: &BTreeMap<usize, usize>,
) -> Outsiders {
    separate_own_cluster(proofs, remarks);
    let memberships = memberships(proofs, remarks, successors);
    proofs.retain(|proof| !matches!(proof.kind, ClueKind::InCluster(_)));
    let foreign = foreign(&memberships);
    let Some(until) = foreign.iter().map(|membership| membership.to).max() else {
        return Outsiders::default();
    };
    let membership = |proof: &Proof| foreign.iter().find(|membership| membership.has(proof));

    let mut non_members = BTreeSet::new();
    let mut members = BTreeSet::new();
    let mut with_leader = BTreeSet::new();
    for proof in proofs.iter().filter(|proof| proof.at < until) {
        let servers = [proof.by].into_iter().chain(proof.other);
        if let Some(membership) = membership(proof) {
            non_members.extend(servers);
            with_leader.extend(proof.has_leader().then_some(membership.cluster));
        } else {
            members.extend(servers);
        }
    }
    proofs.retain(|proof| {
        let Some(membership) = membership(proof) else { return true };
        let is_configuration = matches!(proof.kind, ClueKind::Voters(_) | ClueKind::Votes(_));
        let is_life_cycle = proof.kind == ClueKind::Starts || proof.is_end();
        is_life_cycle || !is_configuration && !with_leader.contains(&membership.cluster)
    });
    Outsiders {
        servers: distinct(foreign.iter().map(|membership| membership.server)),
        non_members: non_members.difference(&members).copied().collect(),
    }
}

fn memberships(proofs: &[Proof], remarks: &[Remark], successors: &BTreeMap<usize, usize>) -> Vec<Membership> {
    let logged = proofs.iter().filter_map(|proof| match proof.kind {
        ClueKind::InCluster(id) => Some((proof.by, proof.at, ClusterId::Logged(id))),
        _ => None,
    });
    let bootstraps = remarks.iter().filter(|remark| remark.kind == ClueKind::Names(TwoBootstraps));
    let bootstraps =
        bootstraps.filter_map(|remark| Some((remark.by?, remark.at?, ClusterId::BootstrappedBy(remark.by?))));
    let mut claims: Vec<(usize, Millis, ClusterId)> = logged.chain(bootstraps).collect();
    if claims.iter().all(|(.., cluster)| *cluster == claims[0].2) {
        return Vec::new();
    }
    claims.sort_unstable();
    let mut all: Vec<Membership> = Vec::new();
    for run in claims.chunk_by(|(one, _, old), (two, _, new)| (one, old) == (two, new)) {
        let (server, first, cluster) = run[0];
        let (_, last, _) = run[run.len() - 1];
        let starts = |server: usize| {
            let own = proofs.iter().filter(move |proof| (proof.by, proof.kind) == (server, ClueKind::Starts));
            own.map(|proof| proof.at)
        };
        // A server can only change its cluster when it starts.
        let from = starts(server).filter(|at| *at <= first).max().unwrap_or(Millis::MIN);
        let restarts =
            starts(server).chain(successors.get(&server).into_iter().flat_map(|next| starts(*next)));
        let restart = restarts.filter(|at| last + START_LINES < *at).min();
        let own = proofs.iter().filter(|proof| proof.by == server);
        let stop =
            own.max_by_key(|proof| proof.at).filter(|proof| proof.is_end()).map(|stop| stop.latest + 1);
        if let Some(previous) = all.last_mut().filter(|previous| previous.server == server) {
            previous.to = previous.to.min(from.max(previous.from));
        }
        all.push(Membership { server, cluster, from, to: restart.or(stop).unwrap_or(Millis::MAX) });
    }
    all
}

/// The memberships in clusters that ran beside the main one, which has the most servers, or else is the oldest.
fn foreign(memberships: &[Membership]) -> Vec<&Membership> {
    let of = |cluster: ClusterId| memberships.iter().filter(move |membership| membership.cluster == cluster);
    let servers = |cluster: ClusterId| distinct(of(cluster).map(|membership| membership.server));
    let weight = |membership: &&Membership| (servers(membership.cluster).len(), Reverse(membership.from));
    let Some(main) = memberships.iter().max_by_key(weight).map(|main| main.cluster) else {
        return Vec::new();
    };
    // After a restore from a snapshot, the same servers go on under a new cluster ID.
    let is_foreign = |membership: &&Membership| {
        servers(membership.cluster) != servers(main) && of(main).any(|other| other.overlaps(membership))
    };
    memberships.iter().filter(is_foreign).collect()
}

/// A member without data can't win an election in the old cluster (§5.4.1). If it wins one and the cluster IDs differ, it has
/// made a cluster of its own, whose leaders don't belong here.
fn separate_own_cluster(proofs: &mut Vec<Proof>, remarks: &mut Vec<Remark>) {
    let mismatches: Vec<Millis> = remarks
        .iter()
        .filter(|remark| remark.kind == ClueKind::Names(OtherCluster))
        .filter_map(|remark| remark.at)
        .collect();
    let has_leader = |proof: &&Proof| matches!(proof.kind, ClueKind::Wins | ClueKind::SeesLeader);
    let (Some(mismatch), Some(first)) =
        (mismatches.iter().min(), proofs.iter().filter(has_leader).map(|proof| proof.at).min())
    else {
        return;
    };
    let is_fresh = |proof: &&Proof| {
        (proof.kind, proof.term) == (ClueKind::Starts, Some(0))
            && first < proof.at
            && (proof.at - mismatch).abs() < MINUTE
    };
    // Without the line of its start, it shows as a second leader of a term (§5.2).
    let leader = |proof: &Proof| Some(proof.other.unwrap_or(proof.by)).filter(|_| has_leader(&proof));
    let is_rival = |proof: &&Proof| {
        let is_first = |other: &Proof| {
            other.at < proof.at
                && proof.term <= other.term
                && leader(other).is_some_and(|other| other != proof.by)
        };
        leader(proof) == Some(proof.by) && (proof.at - mismatch).abs() < MINUTE && proofs.iter().any(is_first)
    };
    let Some(start) = proofs.iter().find(is_fresh).or_else(|| proofs.iter().find(is_rival)).copied() else {
        return;
    };
    let is_own = |proof: &Proof| proof.by == start.by && start.at <= proof.latest;
    let Some(win) = proofs
        .iter()
        .find(|proof| is_own(proof) && leader(proof) == Some(start.by) && proof.at < start.at + 10 * SECOND)
    else {
        return;
    };
    let remark = |at, line| Remark {
        at: Some(at),
        by: Some(start.by),
        kind: ClueKind::Names(OwnCluster),
        other: None,
        line,
        count: 1,
        is_foreign: false,
        has_passed: false,
        message: Rc::default(),
    };
    remarks.extend([remark(start.at, start.line), remark(win.at, win.line)]);
    // It may be wiped again, and join as it should.
    let next = proofs.iter().find(|proof| {
        is_own(proof) && (proof.kind, proof.term) == (ClueKind::Starts, Some(0)) && win.at + SECOND < proof.at
    });
    let until = next.map_or(Millis::MAX, |next| next.at);
    proofs.retain(|proof| {
        !is_own(proof) || until <= proof.at || proof.kind == ClueKind::Starts || proof.is_end()
    });
}
