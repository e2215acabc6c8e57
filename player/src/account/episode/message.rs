//! Messages that the visitor holds, drops, delays, duplicates or delivers. Each such message is tracked until it arrives or is lost, even
//! if it has no effect on its receiver.

use experiment::{ObservedStep, is_decision};
use raft::{LogIndex, Reason, ServerId};
use sim::{Action, Endpoint, EventKind, LossCause, MessageAction, MessageId, Packet};

use super::actions::{Author, Deed};
use super::{Cause, Episode, Kind};
use crate::account::{Account, MessageKind};

/// A message that was manually held, dropped, delayed, duplicated or delivered.
#[derive(Clone, PartialEq, Debug)]
pub struct HandledMessage {
    /// The id of the message. If the message was duplicated, this is the id of the duplicate.
    pub id: MessageId,
    /// The content of the message.
    pub packet: Packet,
    /// The kind of the message. It is recorded once, at the first manual action on the message (such as holding or delaying it).
    pub kind: MessageKind,
    /// The latest action on the message.
    pub action: MessageAction,
    /// What became of the message; `None` while it is in flight.
    pub delivery: Option<Delivery>,
}

/// What has become of a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "each variant explains its fields")]
pub enum Delivery {
    /// The message never arrived.
    Lost { cause: LossCause },
    /// The message caused its receiver to make a decision.
    Decided { server: ServerId, reason: Reason },
    /// The message was from an earlier term or election, so its receiver ignored it.
    Ignored { server: ServerId },
    /// The follower already had all entries in the message, which end at index `matched`. The follower's log is unchanged, and ends at
    /// index `last`.
    NothingNew { server: ServerId, matched: LogIndex, last: LogIndex },
    /// The message arrived, and no server had to make a decision.
    Arrived,
}

fn open_message(episode: &Episode) -> Option<&HandledMessage> {
    if let Kind::Message(message) = &episode.kind {
        Some(message).filter(|_| episode.is_open())
    } else {
        None
    }
}

impl Account {
    /// Updates the episodes (entries in the run's summary) of messages that were manually held, dropped, delayed, duplicated or delivered.
    ///
    /// If such a message has just arrived or been lost, returns the server that it was addressed to. For a message to a client, returns the
    /// server that sent it.
    pub(crate) fn note_messages(&mut self, deed: Option<&Deed>, step: &ObservedStep) -> Option<ServerId> {
        if let Some(deed) = deed {
            self.note_handling(deed, step);
        }
        let mut stop = None;
        let has_ended = |message: &HandledMessage| step.world.flight(message.id).is_none();
        self.update(&|episode| open_message(episode).is_some_and(has_ended), &mut |episode| {
            let Kind::Message(message) = &mut episode.kind else { return false };
            message.delivery = Some(delivery(message, step));
            stop = [message.packet.to(), message.packet.from()].into_iter().find_map(|end| match end {
                Endpoint::Server(server) => Some(server),
                Endpoint::Client(_) => None,
            });
            true
        });
        stop
    }

    fn note_handling(&mut self, deed: &Deed, step: &ObservedStep) {
        let Action::Message(id, action) = deed.action else { return };
        // Scenarios drop many messages only to control who wins an election, so leave these drops out of the run's summary.
        if deed.author == Author::Scenario && action == MessageAction::Drop {
            return;
        }
        let in_step = step.happened.iter().find_map(|event| match &event.kind {
            EventKind::Sent { id: copy, packet, copy_of } if *copy_of == Some(id) => Some((*copy, packet)),
            EventKind::Arrived { id: same, packet } | EventKind::Lost { id: same, packet, .. }
                if *same == id =>
            {
                Some((id, packet))
            }
            _ => None,
        });
        let Some((id, packet)) = in_step.or_else(|| Some((id, &step.world.flight(id)?.packet))) else {
            return;
        };
        let is_it = |episode: &Episode| open_message(episode).is_some_and(|message| message.id == id);
        if !self.episodes().any(|episode| is_it(episode)) {
            let message = HandledMessage {
                id,
                packet: packet.clone(),
                kind: MessageKind::of(packet, step.world),
                action,
                delivery: None,
            };
            self.begin(Kind::Message(message), Cause::Action(deed.clone()));
        }
        self.update(&is_it, &mut |episode| {
            if let Kind::Message(message) = &mut episode.kind {
                message.action = action;
            }
            episode.join(deed);
            false
        });
    }
}

fn delivery(message: &HandledMessage, step: &ObservedStep) -> Delivery {
    let loss = step.happened.iter().find_map(|event| match event.kind {
        EventKind::Lost { id, cause, .. } if id == message.id => Some(cause),
        _ => None,
    });
    if let Some(cause) = loss {
        return Delivery::Lost { cause };
    }
    let Endpoint::Server(server) = message.packet.to() else { return Delivery::Arrived };
    // A server that resumes after a pause handles several messages in one step. The reasons for one message are the events between its
    // arrival and the next arrival.
    let is_arrival = |event: &sim::Event| matches!(event.kind, EventKind::Arrived { .. });
    let is_own_arrival =
        |event: &sim::Event| matches!(event.kind, EventKind::Arrived { id, .. } if id == message.id);
    let after = step.happened.iter().skip_while(|event| !is_own_arrival(event)).skip(1);
    let own = after.take_while(|event| !is_arrival(event)).filter_map(|event| match event.kind {
        EventKind::Explained { reason, .. } => Some(reason),
        _ => None,
    });
    // Adopting a new term or a new leader is only a preliminary step, so prefer the decision about the message itself.
    let is_preparation =
        |reason: &Reason| matches!(reason, Reason::HigherTerm { .. } | Reason::FollowsLeader { .. });
    if let Some(reason) = own.clone().filter(is_decision).min_by_key(is_preparation) {
        return Delivery::Decided { server, reason };
    }
    let last = step.world.host(server).map_or(LogIndex::ZERO, |host| host.log().last_index());
    let without_decision = |reason| match reason {
        Reason::MatchedLeader { match_index, .. } => {
            Some(Delivery::NothingNew { server, matched: match_index, last })
        }
        Reason::IgnoredStaleReply { .. } => Some(Delivery::Ignored { server }),
        _ => None,
    };
    own.clone().find_map(without_decision).unwrap_or(Delivery::Arrived)
}
