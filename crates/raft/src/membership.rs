//! Cluster configurations (§6, thesis chapter 4).

use crate::{Corner, ServerId, ServerSet, quorum};

/// A configuration of the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Membership {
    /// The servers that vote. In a joint configuration, these are the voters of C-new.
    pub voters: ServerSet,
    /// The voters of C-old in a joint configuration. The set is empty in any other configuration.
    pub outgoing: ServerSet,
    /// Servers that receive the log but do not vote, for example to catch up first (thesis 4.2.1). In a joint
    /// configuration, this includes voters of C-old that become learners.
    pub learners: ServerSet,
}

/// A requested configuration change.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Change {
    /// Add a server that receives the log but does not vote.
    AddLearner(ServerId),
    /// Add a voter, or promote a learner to a voter. This is a single-server change (thesis 4.1).
    AddVoter(ServerId),
    /// Remove a voter or a learner. This is a single-server change (thesis 4.1).
    Remove(ServerId),
    /// Replace all voters through a joint configuration (§6).
    Replace(ServerSet),
    /// Turn a voter into a learner. This is as safe as removing the voter (thesis 4.1), but the server still receives the log.
    Demote(ServerId),
    /// Replace all voters through a joint configuration (§6), and add learners.
    Reconfigure {
        /// The new voters.
        voters: ServerSet,
        /// Servers to add as learners. Existing learners remain.
        learners: ServerSet,
    },
}

/// Why a configuration change can't start.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ChangeRefusal {
    /// The previous change is not committed yet (thesis 4.1).
    ChangeUnderWay,
    /// The leader has not committed an entry of its own term yet. Without this rule, two leaders could start
    /// conflicting changes (the bug found in 2015).
    NoCommitInTerm,
    /// The change would have no effect.
    NothingToChange,
    /// No voter would be left, so the cluster could never commit anything again.
    NoVoterLeft,
    /// The learner lacks committed entries (thesis 4.2.1).
    NotCaughtUp,
    /// A leadership transfer is in progress.
    TransferUnderWay,
    /// All remaining voters would be witnesses, which store no client data and can't become leader.
    OnlyWitnessesLeft,
}

impl Membership {
    /// A configuration with these voters and no learners.
    #[must_use]
    pub const fn of(voters: ServerSet) -> Membership {
        Membership { voters, outgoing: ServerSet::EMPTY, learners: ServerSet::EMPTY }
    }

    /// Whether this is a joint configuration, in which decisions need a majority of C-old and of C-new (§6).
    #[must_use]
    pub const fn is_joint(&self) -> bool {
        !self.outgoing.is_empty()
    }

    /// Whether `server` is a voter.
    #[must_use]
    pub const fn is_voter(&self, server: ServerId) -> bool {
        self.voters.contains(server) || self.outgoing.contains(server)
    }

    /// All servers that receive the log.
    #[must_use]
    pub const fn all(&self) -> ServerSet {
        self.voters.union(self.outgoing).union(self.learners)
    }

    /// Whether `servers` form a quorum: "Agreement (for elections and entry commitment) requires separate
    /// majorities from both the old and new configurations" (§6).
    #[must_use]
    pub fn is_quorum(&self, servers: ServerSet) -> bool {
        let enough = |voters: ServerSet| quorum::is_quorum(voters, servers.intersection(voters));
        !self.voters.is_empty() && enough(self.voters) && (!self.is_joint() || enough(self.outgoing))
    }

    /// The set of voters that decides whether `servers` form a quorum. In a joint configuration, this is the half
    /// (C-old or C-new) in which more votes are missing for a majority. In any other configuration, it is all voters.
    pub(crate) fn deciding(&self, servers: ServerSet) -> ServerSet {
        let missing =
            |half: ServerSet| quorum::majority(half).saturating_sub(servers.intersection(half).len());
        if self.is_joint() && missing(self.voters) < missing(self.outgoing) {
            Corner::OldHalfDecides.reached();
            self.outgoing
        } else {
            self.voters
        }
    }

    /// All voters. In a joint configuration, these are the voters of both C-old and C-new.
    pub(crate) const fn all_voters(&self) -> ServerSet {
        self.voters.union(self.outgoing)
    }

    /// Returns the configuration that `change` leads to. If the change replaces the voters through joint consensus, the
    /// result is the intermediate joint configuration.
    ///
    /// # Errors
    ///
    /// If the change has no effect or would leave no voter.
    pub fn after(&self, change: Change) -> Result<Membership, ChangeRefusal> {
        let mut next = *self;
        match change {
            Change::AddLearner(server) => {
                if !self.is_voter(server) {
                    next.learners.insert(server);
                }
            }
            Change::AddVoter(server) => {
                next.learners = next.learners.without(server);
                next.voters.insert(server);
            }
            Change::Remove(server) => {
                next.learners = next.learners.without(server);
                next.voters = next.voters.without(server);
            }
            Change::Replace(voters) => next = self.replaced(voters, ServerSet::EMPTY),
            Change::Reconfigure { voters, learners } => next = self.replaced(voters, learners),
            Change::Demote(server) if self.voters.contains(server) => {
                next.voters = next.voters.without(server);
                next.learners.insert(server);
            }
            Change::Demote(_) => {}
        }
        if next == *self {
            return Err(ChangeRefusal::NothingToChange);
        }
        if next.voters.is_empty() {
            return Err(ChangeRefusal::NoVoterLeft);
        }
        Ok(next)
    }

    /// Returns the configuration with the voters replaced by `voters` and with `learners` added. The result is a joint
    /// configuration if the voters change (§6). Adding learners alone doesn't need one.
    fn replaced(self, voters: ServerSet, learners: ServerSet) -> Membership {
        let outgoing = if voters == self.voters { self.outgoing } else { self.voters };
        Membership { voters, outgoing, learners: self.learners.union(learners).difference(voters) }
    }

    /// Returns C-new without C-old. The cluster moves to this configuration once the joint configuration is committed (§6).
    #[must_use]
    pub const fn without_outgoing(self) -> Membership {
        Membership { outgoing: ServerSet::EMPTY, ..self }
    }
}
