//! The observer of a run: the judges, and some checks of its own.

use check::{Judges, Verdict};
use experiment::Watch;
use raft::{ElectionCause, Reason, Role, ServerId};
use sim::{Event, EventKind, Host, Observer, World};

use crate::plan::PROBE_CLIENT;

/// The judges, and checks for servers that wait forever or count late replies.
#[derive(Clone)]
pub(crate) struct TrialObserver {
    judges: Judges,
    until_harm: bool,
    has_expired: bool,
    waits_in_vain: Option<(ServerId, ServerId)>,
    /// Which voter granted which candidate's latest Pre-Vote.
    granted: Vec<(ServerId, ServerId)>,
    late_pre_vote: Option<(ServerId, ServerId)>,
}

impl TrialObserver {
    pub(crate) fn new(world: &World, until_harm: bool) -> TrialObserver {
        TrialObserver {
            judges: Judges::new(world),
            until_harm,
            has_expired: false,
            waits_in_vain: None,
            granted: Vec::new(),
            late_pre_vote: None,
        }
    }

    pub(crate) fn is_broken(&self) -> bool {
        self.violation().is_some() || self.waits_in_vain.is_some() || self.late_pre_vote.is_some()
    }

    pub(crate) fn until_harm(&self) -> bool {
        self.until_harm
    }

    /// The first violation that ends the run.
    pub(crate) fn violation(&self) -> Option<&Verdict> {
        self.judges.violations().iter().find(|verdict| !self.until_harm || verdict.property.is_harm())
    }

    /// Whether the test client's session expired. If so, it may be told that it has no session.
    pub(crate) fn has_expired(&self) -> bool {
        self.has_expired
    }

    /// A leader that waits for a transfer that can't succeed, and the target.
    pub(crate) fn waits_in_vain(&self) -> Option<(ServerId, ServerId)> {
        self.waits_in_vain
    }

    /// A candidate that counted a reply to an earlier Pre-Vote, and the voter that sent it.
    pub(crate) fn late_pre_vote(&self) -> Option<(ServerId, ServerId)> {
        self.late_pre_vote
    }

    /// Checks that all voters replied to the latest Pre-Vote: "A candidate only increments its term if it
    /// first learns from a majority of the cluster that they would be willing to grant the candidate their
    /// votes" (thesis 9.6).
    fn note_pre_vote(&mut self, server: ServerId, reason: Reason) {
        match reason {
            Reason::StartedPreVote { .. } => self.granted.retain(|(_, candidate)| *candidate != server),
            Reason::GrantedVote { candidate, pre_vote: true, .. } => self.granted.push((server, candidate)),
            Reason::StartedElection { cause: ElectionCause::WouldBeElected { by }, .. } => {
                let late = by.without(server).iter().find(|voter| !self.granted.contains(&(*voter, server)));
                self.late_pre_vote = late.map(|voter| (server, voter));
            }
            _ => {}
        }
    }
}

impl Observer for TrialObserver {
    fn observe(&mut self, world: &World, happened: &[Event]) {
        self.judges.observe(world, happened);
        self.waits_in_vain = waits_in_vain(world);
        let expired = Reason::ExpiredSession { client: PROBE_CLIENT };
        let expires =
            |what: &EventKind| matches!(what, EventKind::Explained { reason, .. } if *reason == expired);
        for event in happened {
            if let EventKind::Explained { server, reason } = event.kind {
                self.note_pre_vote(server, reason);
            }
        }
        self.has_expired |= happened.iter().any(|event| expires(&event.kind));
    }
}

impl Watch for TrialObserver {
    fn judges(&self) -> &Judges {
        &self.judges
    }
}

/// A leader that transfers leadership to a server that can't lead. Its clients would wait in vain.
fn waits_in_vain(world: &World) -> Option<(ServerId, ServerId)> {
    world.hosts().iter().filter_map(Host::server).find_map(|server| {
        let Role::Leader(leader) = server.role() else { return None };
        let to = leader.transferring_to()?;
        (!server.state().membership().is_voter(to)).then_some((server.state().id(), to))
    })
}
