//! Checks Monotonicity (Figure 2): terms, commit indexes and a leader's match indexes only increase.

use raft::{LogIndex, Role, Server, ServerId, Term};
use sim::World;

use super::witness::{Now, Sighting, Verdicts};
use crate::{Gap, Property};

/// Checks Monotonicity by remembering the highest term and indexes of each server.
#[derive(Clone, Default, Debug)]
pub(super) struct Monotonic {
    servers: Vec<HighestValues>,
}

/// The highest term and indexes that a server has had since it last started.
#[derive(Clone, Default, Debug)]
struct HighestValues {
    term: Stamped<Term>,
    commit_index: Stamped<LogIndex>,
    /// The match index of each follower, if this server is a leader.
    followers: Vec<(ServerId, Stamped<LogIndex>)>,
    leads: bool,
    /// The highest term in any message that this server has sent, including messages from before a restart.
    sent_term: Stamped<Term>,
}

/// A value with the event that set it.
#[derive(Clone, Copy, Default, Debug)]
struct Stamped<T> {
    value: T,
    event: u64,
}

impl<T: Copy + Ord> Stamped<T> {
    /// Stores the new value. If the value decreased, returns the previous value and its event.
    fn follow(&mut self, value: T, event: u64) -> Option<Stamped<T>> {
        let before = *self;
        if before.value != value {
            *self = Stamped { value, event };
        }
        (value < before.value).then_some(before)
    }
}

impl Monotonic {
    pub(super) fn on_send(&mut self, term: Term, now: Now) {
        let sent_term = &mut self.seen(now.witness.server).sent_term;
        if sent_term.value < term {
            *sent_term = Stamped { value: term, event: now.witness.event };
        }
    }

    /// Checks the term with which a server starts. A restart may lose a new term, but only if the server had not yet sent that term
    /// in a message.
    pub(super) fn on_start(&mut self, term: Term, now: Now, verdicts: &mut Verdicts) {
        let seen = self.seen(now.witness.server);
        let sent_term = seen.sent_term;
        *seen = HighestValues { sent_term, ..HighestValues::default() };
        if term < sent_term.value {
            let before = Sighting { event: sent_term.event, ..now.witness };
            verdicts.broken(Property::Monotonicity, now, &[before], sent_term.value, &[]);
        }
    }

    /// Checks that a server's term, commit index and match indexes did not decrease while the server handled an input.
    pub(super) fn on_step(&mut self, now: Now, world: &World, verdicts: &mut Verdicts) {
        let Sighting { server, event } = now.witness;
        let Some(running) = world.server(server) else {
            return;
        };
        let seen = self.seen(server);
        let term = running.state().current_term();
        let is_same_term = seen.term.value == term;
        if let Some(before) = seen.term.follow(term, event) {
            let witness = Sighting { event: before.event, server };
            verdicts.broken(Property::Monotonicity, now, &[witness], before.value, &[]);
        }
        let commit_index = running.state().commit_index();
        if let Some(before) = seen.commit_index.follow(commit_index, event) {
            let witness = Sighting { event: before.event, server };
            let indexes = [before.value, commit_index];
            verdicts.broken(Property::Monotonicity, now, &[witness], term, &indexes);
        }
        seen.follow_followers(running, is_same_term, now, verdicts);
    }

    /// Forgets a server's earlier values and messages after its disk was changed by hand. `term` is the server's term after the
    /// change.
    pub(super) fn forgive(&mut self, server: ServerId, term: Term, verdicts: &mut Verdicts) {
        let seen = std::mem::take(self.seen(server));
        if term < seen.sent_term.value {
            verdicts.skipped(Gap::LostData(server));
        }
    }

    fn seen(&mut self, server: ServerId) -> &mut HighestValues {
        let position = usize::from(server.number()) - 1;
        if self.servers.len() <= position {
            self.servers.resize_with(position + 1, HighestValues::default);
        }
        &mut self.servers[position]
    }
}

impl HighestValues {
    fn follow_followers(&mut self, running: &Server, is_same_term: bool, now: Now, verdicts: &mut Verdicts) {
        let Role::Leader(leader) = running.role() else {
            self.leads = false;
            return;
        };
        if !(self.leads && is_same_term) {
            self.followers.clear();
        }
        self.leads = true;
        let mut count = 0;
        for (position, (follower, progress)) in leader.followers().enumerate() {
            let match_index = progress.match_index;
            // Both lists of followers are sorted by server number. A mismatch means that the configuration has changed, or that
            // this leader's followers are not recorded yet.
            if self.followers.get(position).is_none_or(|(known, _)| *known != follower) {
                self.insert_follower(position, follower);
            }
            if let Some(before) = self.followers[position].1.follow(match_index, now.witness.event) {
                let term = running.state().current_term();
                let indexes = [before.value, match_index];
                verdicts.broken_between(Property::Monotonicity, now, follower, term, &indexes);
            }
            count = position + 1;
        }
        self.followers.truncate(count);
    }

    /// Ensures that `follower` is at index `position` of `followers`, which is sorted by server number. Any followers with lower numbers
    /// that are in the way have left the configuration, so they are removed.
    fn insert_follower(&mut self, position: usize, follower: ServerId) {
        while self.followers.get(position).is_some_and(|(known, _)| *known < follower) {
            self.followers.remove(position);
        }
        if self.followers.get(position).is_none_or(|(known, _)| *known != follower) {
            self.followers.insert(position, (follower, Stamped::default()));
        }
    }
}
