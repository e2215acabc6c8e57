//! Tracks the actions on the cluster, such as crashes and partitions: who performed each action, which actions get their own episode (an
//! item in the summary of the run), and which action caused a later event.

use experiment::{ObservedStep, is_decision};
use raft::{DiskWrite, Reason, ServerId, ServerSet, Term};
use sim::{
    Action, Client, ClusterAction, EventKind, Host, LinkAction, MessageAction, Moment, ServerAction, Setup,
    World,
};

use super::{Cause, Kind};
use crate::account::leadership::heard_leader;
use crate::account::{Account, reasons};
use crate::run::is_by_page;
use crate::servers::{all_servers, available, cut, index_of, listeners};

/// An action, together with when it was performed and by whom.
#[derive(Clone, PartialEq, Debug)]
pub struct Deed {
    /// The moment of the run immediately after the action was performed.
    pub moment: Moment,
    /// What was done.
    pub action: Action,
    /// Who performed the action.
    pub author: Author,
}

/// Who performed an action.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Author {
    /// The visitor, or the host page on the visitor's behalf.
    Visitor,
    /// The author of the host page, who played the run before embedding it.
    Recording,
    /// A line of the scenario.
    Scenario,
    /// The page itself, which sends a few example writes so that the visitor has something to watch.
    Page,
}

/// The immediate effect of an action.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "each variant explains its fields")]
pub enum Effect {
    /// The action had no further effect that is worth describing.
    None,
    /// The action caused a server to make a decision.
    Decided { server: ServerId, reason: Reason },
    /// These followers can't hear the leader, although a majority can.
    CannotHear { followers: ServerSet, leader: ServerId },
    /// These followers hear the leader, but their replies don't reach it.
    CannotReply { followers: ServerSet, leader: ServerId },
    /// The only cut links are between followers.
    BetweenFollowers,
    /// No link is cut any more.
    AllHealed,
    /// The last server that was running has crashed.
    AllCrashed,
    /// A server has crashed before its vote for this candidate was on its disk (§5.2).
    LostVote { server: ServerId, candidate: ServerId },
}

/// What the `Account` (the summary of a run) has to remember about earlier actions, so that it can name the action that caused a later
/// event.
#[derive(Clone, PartialEq, Default, Debug)]
pub(crate) struct Actions {
    /// The latest action.
    latest: Option<Deed>,
    /// The moment of the visitor's latest action.
    by_visitor: Option<Moment>,
    /// The latest action that submitted a client request. If the client is busy, it sends the request later. This field lets the `Episode`
    /// for that request still name the action as its cause.
    pub(crate) latest_request: Option<Deed>,
    connections: [Connections; Setup::MAX_SERVERS as usize],
    /// For each server, the term and the candidate of the latest vote that it started writing to its disk.
    votes: [Option<(Term, ServerId)>; Setup::MAX_SERVERS as usize],
}

/// A server's connectivity: whether it is running, and which servers it can reach. `changed_by` is the latest action that changed any of
/// these facts.
#[derive(Clone, PartialEq, Default, Debug)]
struct Connections {
    is_down: bool,
    lacks_majority: bool,
    cut_from: ServerSet,
    cut_to: ServerSet,
    changed_by: Option<Deed>,
}

impl Deed {
    /// Recorded actions count too, so that an embedded moment gets the headline that its author saw.
    pub(crate) fn by_visitor(&self) -> Option<Moment> {
        matches!(self.author, Author::Visitor | Author::Recording).then_some(self.moment)
    }
}

impl Actions {
    /// Whether the latest action applied to a single message, for example by holding or dropping it.
    pub(crate) fn is_about_message(&self) -> bool {
        self.latest.as_ref().is_some_and(|deed| matches!(deed.action, Action::Message(..)))
    }

    /// The cause of the events in the simulation step at `now`. If that step performed an action, the action is the cause. Otherwise the
    /// cause is `Cause::Timer`.
    pub(crate) fn cause_of_step(&self, now: Moment) -> Cause {
        self.latest.clone().filter(|deed| deed.moment == now).map_or(Cause::Timer, Cause::Action)
    }

    /// The latest action that stopped or started the server, changed its links, or changed whether it can reach a majority.
    pub(crate) fn last_to_change(&self, server: ServerId) -> Cause {
        self.connections[index_of(server)].changed_by.clone().map_or(Cause::Timer, Cause::Action)
    }

    pub(crate) fn note_writes(&mut self, step: &ObservedStep) {
        for event in step.happened {
            match event.kind {
                EventKind::Wrote { server, write: DiskWrite::Vote { term, voted_for } } => {
                    self.votes[index_of(server)] = voted_for.map(|candidate| (term, candidate))
                }
                EventKind::Acted(Action::Server(server, _)) if step.world.server(server).is_none() => {
                    self.votes[index_of(server)] = None
                }
                _ => {}
            }
        }
    }

    fn lost_vote(&self, action: &Action, world: &World) -> Option<Effect> {
        let &Action::Server(server, ServerAction::Crash) = action else { return None };
        let (term, candidate) = self.votes[index_of(server)]?;
        let host = world.host(server)?;
        let is_on_disk = host.term() > term || host.term() == term && host.vote() == Some(candidate);
        (!is_on_disk).then_some(Effect::LostVote { server, candidate })
    }

    fn note_connections(&mut self, deed: &Deed, world: &World) {
        for (host, known) in world.hosts().iter().zip(&mut self.connections) {
            let id = host.id();
            let others = |is_cut: &dyn Fn(ServerId) -> bool| {
                world.servers_where(&|other| other.id() != id && is_cut(other.id()))
            };
            let now = Connections {
                is_down: host.server().is_none() || host.is_paused(),
                lacks_majority: !world.reaches_majority(id),
                cut_from: others(&|other| world.link(other, id).cut),
                cut_to: others(&|other| world.link(id, other).cut),
                changed_by: known.changed_by.clone(),
            };
            if now != *known {
                *known = Connections { changed_by: Some(deed.clone()), ..now };
            }
        }
    }

    /// Whether `action` is only a side effect of a button press, such as a message that the *Crash* button drops (see `taps.rs`).
    fn is_part_of_tap(&self, action: &Action, step: &ObservedStep) -> bool {
        let now = step.world.now();
        let same_instant = self.latest.as_ref().filter(|latest| latest.moment.at == now);
        match (action, same_instant.map(|latest| &latest.action)) {
            (Action::Cluster(ClusterAction::GiveUp(client)), _) => Client::is_one_shot(*client),
            (Action::Message(_, MessageAction::Drop), Some(Action::Server(_, ServerAction::CrashSynced))) => {
                true
            }
            (
                Action::Message(_, MessageAction::Deliver),
                Some(Action::Cluster(ClusterAction::Request { .. })),
            ) => step.happened.iter().any(
                |event| matches!(&event.kind, EventKind::Arrived { packet, .. } if packet.client().is_some()),
            ),
            _ => false,
        }
    }
}

impl Account {
    /// The moment of the visitor's latest action.
    pub fn last_action(&self) -> Option<Moment> {
        self.actions.by_visitor
    }

    /// The latest action, if it is the visitor's.
    pub fn visitors_deed(&self) -> Option<&Deed> {
        self.actions.latest.as_ref().filter(|deed| deed.author == Author::Visitor)
    }

    /// Records an action, and returns it with its time and author. Returns `None` if the action only sets up a server's state, or is only a
    /// side effect of a button, such as a message that *Crash* drops.
    pub(crate) fn note_action(&mut self, action: &Action, step: &ObservedStep) -> Option<Deed> {
        let sets_scene = matches!(action, Action::Server(_, ServerAction::SetState(_)));
        if sets_scene || self.actions.is_part_of_tap(action, step) {
            return None;
        }
        let deed = Deed { moment: self.now, action: action.clone(), author: self.author_of(action, step) };
        self.actions.latest = Some(deed.clone());
        self.actions.by_visitor = deed.by_visitor().or(self.actions.by_visitor);
        let has_changed_members =
            || reasons(step).any(|(_, reason)| matches!(reason, Reason::ChangedMembership { .. }));
        match action {
            // Requests, accepted membership changes and actions on messages have their own kinds of episode, so they get no `Kind::Action`.
            Action::Cluster(ClusterAction::Request { .. }) => {
                self.actions.latest_request = Some(deed.clone())
            }
            Action::Cluster(ClusterAction::ChangeMembership { .. }) if has_changed_members() => {}
            Action::Message(..) => {}
            _ => {
                self.actions.note_connections(&deed, step.world);
                let effect =
                    self.actions.lost_vote(action, step.world).unwrap_or_else(|| effect_of(action, step));
                let kind = Kind::Action { action: action.clone(), effect };
                self.record(kind, Cause::Action(deed.clone()));
            }
        }
        Some(deed)
    }

    fn author_of(&self, action: &Action, step: &ObservedStep) -> Author {
        if step.is_scripted {
            Author::Scenario
        } else if is_by_page(action, self.actions.latest.is_none()) {
            Author::Page
        } else if !self.recording.is_empty() && self.recording.contains(self.now.at, &action.into()) {
            Author::Recording
        } else {
            Author::Visitor
        }
    }

    pub(crate) fn note_failures(&mut self, step: &ObservedStep) {
        for event in step.happened {
            if let EventKind::Stopped { server, .. } | EventKind::CouldNotRead { server, .. } = event.kind {
                self.record(
                    Kind::Failure { server, event: event.kind.clone() },
                    self.actions.cause_of_step(self.now),
                );
            }
        }
    }
}

fn effect_of(action: &Action, step: &ObservedStep) -> Effect {
    match action {
        Action::Links(_, LinkAction::Cut | LinkAction::Heal)
        | Action::Cluster(ClusterAction::Partition(_)) => effect_of_links(step.world),
        Action::Server(_, ServerAction::Crash | ServerAction::CrashSynced)
            if step.world.hosts().iter().all(|host| host.server().is_none()) =>
        {
            Effect::AllCrashed
        }
        _ => {
            let decisions = reasons(step).filter(|(_, reason)| is_decision(reason));
            decisions.last().map_or(Effect::None, |(server, reason)| Effect::Decided { server, reason })
        }
    }
}

fn effect_of_links(world: &World) -> Effect {
    if cut(world).next().is_none() {
        return Effect::AllHealed;
    }
    let Some(leader) = heard_leader(world).map(Host::id) else { return Effect::None };
    let deaf = available(world, all_servers(world)).difference(listeners(world, leader));
    let mute = listeners(world, leader).difference(world.peers(leader));
    if !deaf.is_empty() {
        Effect::CannotHear { followers: deaf, leader }
    } else if !mute.is_empty() {
        Effect::CannotReply { followers: mute, leader }
    } else if cut(world).all(|(from, to)| from != leader && to != leader) {
        Effect::BetweenFollowers
    } else {
        Effect::None
    }
}
