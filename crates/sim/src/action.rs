//! Actions that can be applied to a world from outside.

use raft::{Change, ClientId, Duration, ServerId, ServerSet};

use crate::setting::MAX_SERVERS;
use crate::{Interception, MessageId, MessagePattern, Operation, Permille, ServerAction, Setting, Span};

/// An action applied to the simulation from outside. The variants are grouped like the statements of the scenario language.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Action {
    /// An action on a server.
    Server(ServerId, ServerAction),
    /// An action on links between servers.
    Links(Links, LinkAction),
    /// An action on a message in flight.
    Message(MessageId, MessageAction),
    /// An action on the cluster as a whole, or a request to it.
    Cluster(ClusterAction),
    /// Change a setting on all servers, including servers that override the setting.
    Set(Setting),
}

/// An action on links.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum LinkAction {
    /// Drop all messages.
    Cut,
    /// Restore a cut link.
    Heal,
    /// Set the message latency.
    SetLatency(Span),
    /// Set the probability that a message is lost.
    SetLoss(Permille),
    /// Set the probability that a message is delivered twice.
    SetDuplication(Permille),
    /// Set the probability that a message is delayed so much that later ones overtake it.
    SetReordering(Permille),
}

/// An action on a message in flight.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum MessageAction {
    /// Drop the message.
    Drop,
    /// Hold the message until it is released, delivered or dropped.
    Hold,
    /// Release a held message.
    Release,
    /// Delay the message by this duration.
    Delay(Duration),
    /// Send a copy of the message.
    Duplicate,
    /// Deliver the message now.
    Deliver,
}

/// An action on the cluster as a whole, or a request to it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ClusterAction {
    /// Let the election timers of all servers expire one after another, which prevents a split vote.
    SpreadTimers,
    /// Let the election timers of all servers expire at the same time, which probably causes a split vote.
    LineUpTimers,
    /// Partition the network into these groups. The servers not named form one more group.
    Partition(Vec<ServerSet>),
    /// Send a client's request.
    Request {
        /// The client, [`World::VISITOR`](crate::World::VISITOR) or another.
        client: ClientId,
        /// The server to ask first. If `None`, the client asks the server that it believes is the leader.
        via: Option<ServerId>,
        /// The requested operation.
        operation: Operation,
    },
    /// Request a configuration change. New servers are started first.
    ChangeMembership {
        /// The server to ask. If none, the leader.
        via: Option<ServerId>,
        /// The requested change.
        change: Change,
    },
    /// Request a leadership transfer.
    TransferLeadership {
        /// The server to ask. If none, the leader.
        via: Option<ServerId>,
        /// The next leader.
        to: ServerId,
    },
    /// Apply this rule to all matching messages sent from now on. It replaces an earlier rule with the same
    /// pattern.
    Intercept(MessagePattern, Interception),
    /// Remove the rule with this pattern, or all rules. Messages already held stay held.
    StopIntercepting(Option<MessagePattern>),
    /// Make a client stop waiting for its current request and continue with its next request. The abandoned request may still take
    /// effect.
    GiveUp(ClientId),
    /// End the replay of a trace (another implementation's logged run), and change nothing else. The servers keep their state and
    /// the messages in flight, and run the built-in Raft from then on.
    FollowRaft,
    /// Restart these servers as the voters of one new cluster. Each server gets a copy of the most up-to-date log among them. A
    /// witness has no data, so its log is never chosen, and the witness becomes an ordinary voter.
    ForceNewCluster(ServerSet),
    /// Restart these servers as the voters of one new cluster. The latest backup replaces each server's own data.
    Restore(ServerSet),
}

/// The links from each server of one set to each server of another.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Links {
    /// The sending servers.
    pub from: ServerSet,
    /// The receiving servers.
    pub to: ServerSet,
    /// Whether to include the links in the opposite direction.
    pub both_ways: bool,
}

impl Links {
    /// All links of a cluster of any size.
    pub const ALL: Links =
        Links { from: ServerSet::first(MAX_SERVERS), to: ServerSet::first(MAX_SERVERS), both_ways: false };

    /// The sender and receiver of each link. No link is listed twice, and no server is linked to itself.
    pub fn iter(self) -> impl Iterator<Item = (ServerId, ServerId)> {
        let has = move |from, to| self.from.contains(from) && self.to.contains(to);
        let ends = self.from.union(self.to);
        ends.iter()
            .flat_map(move |from| ends.iter().map(move |to| (from, to)))
            .filter(move |&(from, to)| from != to && (has(from, to) || self.both_ways && has(to, from)))
    }
}
