//! What the latest step has changed, so that the page can highlight it.

use raft::{LogIndex, Role, ServerId};
use sim::{Host, World};

/// The changes of the latest step, found by comparing the world before and after it. Empty during playback.
#[derive(Default)]
pub struct Changed(Option<World>);

impl Changed {
    pub(crate) fn since(before: World) -> Changed {
        Changed(Some(before))
    }

    /// The state of a server before the latest step. Returns `None` if there are no changes to highlight.
    pub fn before(&self, server: ServerId) -> Option<&Host> {
        self.0.as_ref()?.host(server)
    }

    /// Whether the latest step has changed anything visible about a server, apart from its timers.
    pub fn server(&self, now: &Host) -> bool {
        self.differs(now, visible_state)
    }

    /// Whether an entry is new in a server's log, or newly committed there.
    pub fn entry(&self, now: &Host, index: LogIndex) -> bool {
        self.differs(now, |host| (host.log().term_at(index), index <= committed(host)))
    }

    fn differs<T: PartialEq>(&self, now: &Host, of: impl Fn(&Host) -> T) -> bool {
        self.before(now.id()).is_some_and(|before| of(before) != of(now))
    }
}

fn visible_state(host: &Host) -> impl PartialEq + use<> {
    let running = host.server().map(|server| {
        let votes = match server.role() {
            Role::Candidate(candidate) => Some((candidate.granted(), candidate.refused())),
            Role::Follower(_) | Role::Leader(_) => None,
        };
        (server.state().commit_index(), server.state().last_applied(), votes)
    });
    let log = (host.log().last_index(), host.log().last_term(), host.membership());
    (host.status(), host.term(), host.vote(), log, host.disk().writing(), host.is_paused(), running)
}

fn committed(host: &Host) -> LogIndex {
    host.server().map_or(LogIndex(0), |server| server.state().commit_index())
}
