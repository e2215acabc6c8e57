//! Checks that committed entries stay in the log (§5.3, §5.4).

use raft::{LogIndex, ServerId, Term};
use sim::{Host, World};

use super::witness::{Now, Verdicts};
use crate::Property;

/// Records a violation: a leader asked a server to delete committed entries, and the server refused. The server has already
/// adopted the leader's term, so the verdict uses the server's term.
pub(super) fn on_refusal(leader: ServerId, from: LogIndex, now: Now, world: &World, verdicts: &mut Verdicts) {
    let term = world.host(now.witness.server).map_or(Term(0), Host::term);
    verdicts.broken_between(Property::CommittedStays, now, leader, term, &[from]);
}

/// Checks that a server's log still reaches its commit index after the server has handled an input.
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
