//! Checks that committed entries stay in the log (§5.3, §5.4).

use raft::{LogIndex, ServerId, Term};
use sim::World;

use super::witness::{Now, Verdicts};
use crate::Property;

/// A leader asked a server to delete committed entries, and the server refused.
pub(super) fn on_refusal(leader: ServerId, term: Term, from: LogIndex, now: Now, verdicts: &mut Verdicts) {
    verdicts.broken_between(Property::CommittedStays, now, leader, term, &[from]);
}

/// A server has handled an input. Its log must reach its commit index.
pub(super) fn on_step(now: Now, world: &World, verdicts: &mut Verdicts) {
    let Some(running) = world.server(now.witness.server) else {
        return;
    };
    let state = running.state();
    let (last, commit_index) = (state.log().last_index(), state.commit_index());
    if last < commit_index {
        let indexes = [commit_index, last];
        verdicts.broken(Property::CommittedStays, now, &[], state.current_term(), &indexes);
    }
}
