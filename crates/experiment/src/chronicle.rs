//! The chronicle records the results of a visitor's actions: the outcome of each request and each election, and the feats (classic Raft
//! situations) achieved so far. It is computed only from events, so it is the same whether a moment was reached by playing or by seeking.
//! The linearizability check has limits beyond which it stops checking, but those limits don't apply to the chronicle.

mod elections;
mod feat;
mod receipt;
mod requests;

use std::sync::Arc;

use check::Judges;
use raft::{LogIndex, Reason, ServerId, Term};
use sim::{Action, ClusterAction, Event, EventKind, Moment, Setup, World};

pub use elections::{Disruption, Elections};
pub use feat::{Feat, Feats};
pub use receipt::{Fate, Receipt, RequestEntry};
use requests::Requests;

/// What a run has led to up to a given moment: the outcomes of its requests and elections, and the classic Raft situations
/// (`Feats`) that the visitor has brought about.
#[derive(Clone, Default, Debug)]
pub struct Chronicle {
    requests: Requests,
    elections: Elections,
    feats: Feats,
    /// The term and the index of the latest committed entry.
    committed: (Term, LogIndex),
    /// For each server, the index of the latest committed entry at the time when that server was last running.
    committed_while_running: [LogIndex; Setup::MAX_SERVERS as usize],
    intervention: Option<(Moment, Action)>,
    last_action: Option<Moment>,
    harm: Option<(Moment, Harm)>,
}

/// A failure that a client or an operator would notice if Raft is broken.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Harm {
    /// The write with this [number](Receipt::number) was confirmed to its client, and then lost.
    LostWrite(u64),
    /// The read with this number (`Receipt::number`) returned a stale value: it missed a confirmed write.
    StaleRead(u64),
    /// These two servers both won the election for this term.
    TwoWinners(ServerId, ServerId, Term),
}

impl Chronicle {
    /// The most recent client requests, in the order in which they were first sent. Requests from the automatic background load
    /// are excluded.
    pub fn receipts(&self) -> impl DoubleEndedIterator<Item = &Receipt> + Clone {
        self.requests.receipts.iter().map(Arc::as_ref)
    }

    /// The request with this [number](Receipt::number). `None` if it isn't among the recent requests that are kept.
    #[must_use]
    pub fn receipt(&self, number: u64) -> Option<&Receipt> {
        self.receipts().rfind(|receipt| receipt.number == number)
    }

    /// The latest outcomes of elections.
    #[must_use]
    pub fn elections(&self) -> &Elections {
        &self.elections
    }

    /// The classic Raft situations, such as a split vote, that the visitor has brought about so far.
    #[must_use]
    pub fn feats(&self) -> Feats {
        self.feats
    }

    /// The term and the index of the latest entry that a leader has committed.
    #[must_use]
    pub fn committed(&self) -> (Term, LogIndex) {
        self.committed
    }

    /// The index of the latest entry that any leader committed while `server` was running. It doesn't change while `server` is down.
    #[must_use]
    pub fn committed_while_running(&self, server: ServerId) -> LogIndex {
        self.committed_while_running.get(usize::from(server.number()) - 1).copied().unwrap_or_default()
    }

    /// The visitor's latest action that isn't a request.
    #[must_use]
    pub fn intervention(&self) -> Option<&(Moment, Action)> {
        self.intervention.as_ref()
    }

    /// When the visitor last acted. An action on a message (such as delivering or dropping it) at the same virtual time as the
    /// previous action counts as part of that action.
    #[must_use]
    pub fn last_action(&self) -> Option<Moment> {
        self.last_action
    }

    /// The latest failure that a client or an operator would notice. If several failures of the same kind occur in a row, this
    /// is the first of them.
    #[must_use]
    pub fn harm(&self) -> Option<(Moment, Harm)> {
        self.harm
    }

    /// Updates the chronicle with one step. The property checkers (`judges`) must already have seen the step.
    pub(crate) fn note(&mut self, happened: &[Event], is_scripted: bool, world: &World, judges: &Judges) {
        let (now, mut may_change_fates) = (Moment::of(world), false);
        for Event { kind, .. } in happened {
            may_change_fates |= self.requests.note(kind, is_scripted, world);
            match kind {
                EventKind::Acted(action) => {
                    self.elections.on_action(world);
                    if !is_scripted {
                        self.on_action(action, now);
                    }
                }
                EventKind::Explained { reason: Reason::Committed { index, entry_term, .. }, .. } => {
                    self.committed = self.committed.max((*entry_term, *index));
                }
                EventKind::Explained { server, reason } => {
                    if let Reason::BecameLeader { term, .. } = *reason
                        && let Some((_, rival, won)) = self.elections.win
                        && won == term
                        && rival != *server
                    {
                        self.on_harm(Harm::TwoWinners(rival, *server, term), now);
                    }
                    self.elections.on_reason(*server, reason, self.committed, world, &mut self.feats);
                    // Don't credit the visitor with a `Feat` before their first action, because the very first election can end
                    // in a split vote by chance.
                    if self.last_action.is_none() {
                        self.feats = Feats::default();
                    }
                }
                _ => {}
            }
        }
        if may_change_fates {
            self.update_fates(world, judges);
            for (host, committed) in world.hosts().iter().zip(&mut self.committed_while_running) {
                if host.server().is_some() {
                    *committed = self.committed.1;
                }
            }
        }
    }

    fn on_action(&mut self, action: &Action, now: Moment) {
        match action {
            Action::Message(..) if self.last_action.is_some_and(|last| last.at == now.at) => return,
            Action::Cluster(
                ClusterAction::Request { client: World::START_PAGE, .. }
                | ClusterAction::GiveUp(World::START_PAGE),
            ) => return,
            Action::Cluster(ClusterAction::Request { .. }) => {}
            _ => self.intervention = Some((now, action.clone())),
        }
        self.last_action = Some(now);
    }

    fn on_harm(&mut self, harm: Harm, now: Moment) {
        let kind = std::mem::discriminant;
        if self.harm.as_ref().is_none_or(|(_, known)| kind(known) != kind(&harm)) {
            self.harm = Some((now, harm));
        }
    }

    fn update_fates(&mut self, world: &World, judges: &Judges) {
        let (now, mut harm) = (Moment::of(world), None);
        let is_broken = !judges.violations().is_empty();
        for receipt in &mut self.requests.receipts {
            // Skip a request whose outcome is final. There are two exceptions, in which such an outcome can still change: a safety property
            // has been violated, or the request is in several log entries and so can be executed again.
            if receipt.fate.is_final() && !is_broken && receipt.entries.len() < 2 {
                continue;
            }
            let receipt = Arc::make_mut(receipt);
            receipt.update(self.committed, world, judges);
            self.feats = self.feats.union(receipt.feats());
            match receipt.fate {
                Fate::Lost if receipt.changed == now => harm = Some(Harm::LostWrite(receipt.number)),
                Fate::Stale if receipt.changed == now => harm = Some(Harm::StaleRead(receipt.number)),
                _ => {}
            }
        }
        if let Some(harm) = harm {
            self.on_harm(harm, now);
        }
    }
}
