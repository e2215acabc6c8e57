//! Remarks, which are additions to the sentence about an event. A remark describes an effect on a server that no recorded event mentions.
//! The simulation can't record extra events for such effects, because shared links and lesson completion codes depend on the number of
//! events.

use language::{gap, tr};
use raft::{DiskWrite, Membership, Reason, ServerId, Term};
use sim::{Event, EventKind, Host, World};

use super::Sentence;
use super::words::configuration;

/// An addition to the sentence about an event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Remark {
    /// A server installs a snapshot whose configuration differs from the server's previous configuration (§7).
    ConfigurationOfSnapshot(ServerId, Membership),
    /// A server starts with a different configuration than before, because the previous configuration is not on its disk or the
    /// disk was replaced.
    ConfigurationOnDisk(ServerId, Membership),
    /// Writing this term to disk failed, but an earlier write had already saved the term. Only a server with a flaw (a
    /// deliberate bug) repeats such a write.
    TermWasSaved(Term),
}

impl Remark {
    /// Appends the remark to the sentence about its event.
    #[must_use]
    pub fn add_to(self, sentence: Sentence) -> Sentence {
        let remark = match self {
            Remark::ConfigurationOfSnapshot(s, membership) => {
                tr!(
                    "{s} switches to the configuration {}, which is in the snapshot.",
                    configuration(membership)
                )
            }
            Remark::ConfigurationOnDisk(s, membership) if membership.all().is_empty() => {
                tr!("{s} has no configuration on its disk, so it waits for one from a leader.")
            }
            Remark::ConfigurationOnDisk(s, membership) => {
                tr!(
                    "{s} switches to the configuration {}, which is the latest one on its disk.",
                    configuration(membership)
                )
            }
            Remark::TermWasSaved(term) => tr!("An earlier write had already saved term {term}."),
        };
        Sentence { detail: [sentence.detail, remark].join(gap()), ..sentence }
    }
}

/// Finds the [`Remark`]s in a run. It remembers the configuration that each server last ran with.
#[derive(Clone, Debug)]
pub struct Remarks {
    configurations: Vec<Membership>,
}

impl Remarks {
    /// Starts tracking a world, from the current configuration of each server.
    #[must_use]
    pub fn new(world: &World) -> Remarks {
        Remarks { configurations: world.hosts().iter().map(Host::membership).collect() }
    }

    /// The remark about the event `step[index]`, if there is one. `world` is the state after the step.
    #[must_use]
    pub fn about(&self, step: &[Event], index: usize, world: &World) -> Option<Remark> {
        let changed = |server| self.changed_configuration(server, &step[index + 1..], world);
        match step.get(index)?.kind {
            EventKind::Explained { server, reason: Reason::InstalledSnapshot { .. } } => {
                Some(Remark::ConfigurationOfSnapshot(server, changed(server)?))
            }
            EventKind::Explained { server, reason: Reason::Started { .. } } => {
                Some(Remark::ConfigurationOnDisk(server, changed(server)?))
            }
            EventKind::CutOff { server, torn: DiskWrite::Vote { term, voted_for: None } }
            | EventKind::Stopped { server, write: DiskWrite::Vote { term, voted_for: None } } => {
                let is_saved = world.host(server)?.disk().held().current_term == term;
                is_saved.then_some(Remark::TermWasSaved(term))
            }
            _ => None,
        }
    }

    /// Updates the remembered configurations after a step. Call this after all calls to `about` for that step.
    pub fn observe(&mut self, step: &[Event], world: &World) {
        let may_reconfigure = |event: &Event| {
            matches!(
                event.kind,
                EventKind::Wrote { .. }
                    | EventKind::Acted(_)
                    | EventKind::Explained { reason: Reason::Started { .. }, .. }
            )
        };
        if !step.iter().any(may_reconfigure) {
            return;
        }
        for (index, host) in world.hosts().iter().enumerate() {
            match self.configurations.get_mut(index) {
                None => self.configurations.push(host.membership()),
                Some(known) if host.server().is_some() => *known = host.membership(),
                Some(_) => {}
            }
        }
    }

    /// The server's new configuration, if it changed in this step and none of the `later` events reports the change.
    fn changed_configuration(&self, server: ServerId, later: &[Event], world: &World) -> Option<Membership> {
        let names_configuration = |event: &Event| match event.kind {
            EventKind::Explained {
                server: whose,
                reason: Reason::AdoptedMembership { .. } | Reason::RolledBackMembership { .. },
            } => whose == server,
            _ => false,
        };
        // When a trace is replayed, the configuration is only a guess, so it isn't reported.
        if world.is_replaying() || later.iter().any(names_configuration) {
            return None;
        }
        let before = *self.configurations.get(usize::from(server.number()) - 1)?;
        let after = world.host(server)?.membership();
        (before != after).then_some(after)
    }
}
