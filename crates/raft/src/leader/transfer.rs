//! Leadership transfer (thesis 3.10).

use super::Leader;
use crate::turn::Turn;
use crate::{Body, Corner, Duration, Progress, Reason, ServerId, State, Time, TransferEnd, TransferRefusal};

/// The state of a leadership transfer.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Transfer {
    under_way: Option<(ServerId, Time)>,
    /// Whether the leader has sent TimeoutNow to any server in this term. The message may still arrive after the
    /// transfer is aborted.
    sent_timeout_now: bool,
    /// Until this time, the leader doesn't start a transfer to a preferred server (`Config::preferred`).
    settles_until: Time,
}

impl Transfer {
    /// Delays the next transfer to a preferred server by three times the longest election timeout. Clients have to wait
    /// during every transfer, so without this delay a preferred server that fails to take over would block them all the
    /// time.
    pub(super) fn settle(&mut self, state: &State, now: Time) {
        if !state.config.preferred.is_empty() {
            self.settles_until =
                now + Duration::from_micros(3 * state.config.election_timeout_max.as_micros());
        }
    }

    pub(super) fn target(&self) -> Option<ServerId> {
        self.under_way.map(|(to, _)| to)
    }

    pub(super) fn deadline(&self) -> Option<Time> {
        self.under_way.map(|(_, deadline)| deadline)
    }

    /// Moves the deadline of a transfer in progress to `latest`, if that is earlier.
    pub(super) fn end_by(&mut self, latest: Time) {
        if let Some((_, deadline)) = &mut self.under_way {
            Corner::TransferCutShort.reached_if(latest < *deadline);
            *deadline = latest.min(*deadline);
        }
    }

    pub(super) fn may_be_deposed(&self) -> bool {
        self.sent_timeout_now || self.under_way.is_some()
    }
}

impl Leader {
    /// "The prior leader stops accepting new client requests" and "fully updates the target
    /// server's log to match its own" (thesis 3.10).
    pub(crate) fn transfer_to(&mut self, state: &mut State, to: ServerId, turn: &mut Turn<'_>) {
        if let Err(because) = self.check_transfer(state, to) {
            turn.explain(Reason::RefusedTransfer { to, because });
            return;
        }
        let match_index = self.known(to).map(|progress| progress.match_index).unwrap_or_default();
        let last_index = state.log.last_index();
        turn.explain(Reason::StartedTransfer { to, match_index, last_index });
        self.transfer.under_way = Some((to, turn.now + state.config.election_timeout_max));
        self.hand_over_if_ready(state, to, turn);
    }

    /// "A leader in Raft can periodically check to see whether one of its available followers would be more suitable,
    /// and if so, transfer its leadership to that server" (thesis 3.10). The leader checks whenever a follower reports
    /// that its log matches.
    pub(super) fn yield_if_preferred(&mut self, state: &mut State, follower: ServerId, turn: &mut Turn<'_>) {
        let preferred = state.config.preferred;
        if preferred.contains(follower)
            && !preferred.contains(state.id)
            && self.transfer.settles_until <= turn.now
            && self.known(follower).is_some_and(|progress| state.commit_index <= progress.match_index)
            && self.check_transfer(state, follower).is_ok()
        {
            turn.explain(Reason::PrefersLeader { to: follower });
            self.transfer.settle(state, turn.now);
            self.transfer_to(state, follower, turn);
        }
    }

    /// Checks whether leadership can be transferred to `to` now.
    ///
    /// # Errors
    ///
    /// If the target is the leader itself, is not a voter or is a witness, or if another transfer is in progress.
    pub fn check_transfer(&self, state: &State, to: ServerId) -> Result<(), TransferRefusal> {
        match self.transfer.target() {
            _ if to == state.id => Err(TransferRefusal::LeadsAlready),
            _ if !state.membership().is_voter(to) => Err(TransferRefusal::NotVoter),
            _ if state.config.witnesses.contains(to) => Err(TransferRefusal::Witness),
            Some(other) => Err(TransferRefusal::UnderWay { to: other }),
            None => Ok(()),
        }
    }

    /// Sends TimeoutNow, which starts an election at once, if `follower` is the target of the transfer and has the whole log.
    pub(super) fn hand_over_if_ready(&mut self, state: &State, follower: ServerId, turn: &mut Turn<'_>) {
        let has_all = |progress: &mut Progress| progress.match_index == state.log.last_index();
        if self.transfer.target() == Some(follower) && self.progress(follower).is_some_and(has_all) {
            self.transfer.sent_timeout_now = true;
            turn.explain(Reason::ToldToTakeOver { to: follower });
            state.send(follower, Body::TimeoutNow, turn);
        }
    }

    /// "If leadership transfer does not complete after about an election timeout, the prior leader
    /// aborts the transfer and resumes accepting client requests" (thesis 3.10).
    pub(super) fn abort_transfer_if_late(&mut self, turn: &mut Turn<'_>) {
        if let Some((to, deadline)) = self.transfer.under_way
            && deadline <= turn.now
        {
            self.abort_transfer(to, TransferEnd::TooLate, turn);
        }
    }

    /// Aborts the transfer if the target is no longer a voter. Such a target can't take over, so clients would wait for nothing.
    pub(super) fn abort_transfer_if_not_voter(&mut self, state: &State, turn: &mut Turn<'_>) {
        if let Some(to) = self.transfer.target()
            && !state.membership().is_voter(to)
        {
            self.abort_transfer(to, TransferEnd::NotVoter, turn);
        }
    }

    fn abort_transfer(&mut self, to: ServerId, because: TransferEnd, turn: &mut Turn<'_>) {
        self.transfer.under_way = None;
        turn.explain(Reason::AbortedTransfer { to, because });
    }
}
