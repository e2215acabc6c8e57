//! Tracks which simulation step caused which later step, through a message or a disk write.

use raft::{Chunked, Mark, ServerId, Time};
use sim::{Endpoint, Event, EventKind, MessageId, Moment, World};

/// A connection between two steps: a message, or a completed disk write.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Connection {
    /// The step at the other end of the connection. If the connection is a cause, this is the step that sent the message or started the
    /// write. If it is a consequence, this is the step in which the message arrived or the write completed. `None` if the message is still
    /// in flight.
    pub moment: Option<Moment>,
    /// The message that connects the two steps; `None` if a disk write connects them.
    pub message: Option<MessageId>,
    /// The sender, or the server that writes.
    pub from: Endpoint,
    /// The receiver of the message. For a disk write, the same server as `from`.
    pub to: Endpoint,
}

/// Records what triggered each recent step, and which messages each step sent. Keeps up to a few thousand steps.
#[derive(Clone, Default, Debug)]
pub(crate) struct Causes {
    steps: Chunked<CausalStep>,
    /// The number of earlier steps that were dropped.
    dropped: u64,
    /// The number of messages sent so far.
    sent: u64,
    /// Messages that are still in flight, although the step that sent them was dropped from `steps`. Each message is stored
    /// with the moment it was sent and its sender.
    origins: Vec<(MessageId, Moment, Endpoint)>,
    /// The pending disk writes. Each has the server, the write's sequence number, and the number of the step that started the write.
    writes: Vec<(ServerId, Mark, u64)>,
}

#[derive(Clone, Copy, Debug)]
struct CausalStep {
    at: Time,
    /// The number of messages sent before this step.
    sent: u64,
    trigger: Trigger,
    /// The server or client that acted in this step.
    endpoint: Option<Endpoint>,
}

#[derive(Clone, Copy, Debug)]
enum Trigger {
    /// No earlier step triggered this step. It is a timer, an action, or the start of the run.
    Nothing,
    Message(MessageId),
    /// A disk completed a write. The value is the number of the step that started the write.
    Write(u64),
}

impl Causes {
    /// Old steps are dropped each time this many steps have been added. The history saves a keyframe (a copy of the whole state) at the
    /// same interval, so each keyframe contains only the few steps that remain after pruning.
    const PRUNE_INTERVAL: u64 = 4_096;
    /// The number of steps that remain after pruning.
    const KEPT_STEPS: usize = 256;
    /// The maximum length of a chain of causes.
    pub(crate) const MAX_CHAIN_LENGTH: usize = 8;

    /// Records the trigger of the latest step and the messages that the step sent.
    pub(crate) fn note(&mut self, happened: &[Event], world: &World) {
        let number = world.events();
        if number == self.end() {
            return;
        }
        let mut step =
            CausalStep { at: world.now(), sent: self.sent, trigger: Trigger::Nothing, endpoint: None };
        for event in happened {
            let endpoint = match &event.kind {
                EventKind::Sent { id, packet, .. } => {
                    self.sent = id.0;
                    Some(packet.from())
                }
                EventKind::Arrived { id, packet } => {
                    step.trigger = Trigger::Message(*id);
                    Some(packet.to())
                }
                EventKind::Synced { server, mark } => {
                    step.trigger = self.synced(*server, *mark);
                    Some(Endpoint::Server(*server))
                }
                EventKind::Wrote { server, .. } => {
                    self.wrote(*server, number, world);
                    Some(Endpoint::Server(*server))
                }
                EventKind::Explained { server, .. } => Some(Endpoint::Server(*server)),
                _ => None,
            };
            step.endpoint = step.endpoint.or(endpoint);
        }
        self.steps.push(step);
        if number.is_multiple_of(Causes::PRUNE_INTERVAL) {
            self.prune(world);
        }
    }

    fn wrote(&mut self, server: ServerId, step: u64, world: &World) {
        let Some(mark) = world.host(server).and_then(|host| host.disk().last_writing()) else {
            return;
        };
        // A `Mark` is the sequence number of a write, and the numbering starts again after a restart. So drop this server's
        // records whose number is at least `mark`: they are from before the restart.
        self.writes.retain(|(writer, known, of)| *writer != server || *known < mark && *of < step);
        self.writes.push((server, mark, step));
    }

    fn synced(&mut self, server: ServerId, mark: Mark) -> Trigger {
        let is_held = |(writer, known, _): &(ServerId, Mark, u64)| *writer == server && mark <= *known;
        let step = self.writes.iter().find(|write| is_held(write)).map(|(.., step)| *step);
        self.writes.retain(|(writer, known, _)| *writer != server || mark < *known);
        step.map_or(Trigger::Nothing, Trigger::Write)
    }

    fn prune(&mut self, world: &World) {
        let kept = self.steps.len().saturating_sub(Causes::KEPT_STEPS);
        let first_kept = self.steps.get(kept).map_or(self.sent, |step| step.sent);
        let old = world.flights().map(|(id, _)| id).take_while(|id| id.0 <= first_kept);
        let origin = |id| self.sent_at(id).map(|(moment, from)| (id, moment, from));
        self.origins = old.filter_map(origin).collect();
        self.steps.drop_front(kept);
        self.dropped += kept as u64;
    }

    pub(crate) fn cause(&self, moment: Moment) -> Option<Connection> {
        let step = self.step(moment.events)?;
        let to = step.endpoint?;
        let ((moment, from), message) = match step.trigger {
            Trigger::Nothing => return None,
            Trigger::Message(id) => (self.sent_at(id)?, Some(id)),
            Trigger::Write(number) => ((self.moment(number)?, to), None),
        };
        Some(Connection { moment: Some(moment), message, from, to })
    }

    /// The consequences of a step: the arrivals of its messages and the completions of its writes, followed by its messages that
    /// are still in flight.
    pub(crate) fn consequences(&self, moment: Moment, world: &World) -> Vec<Connection> {
        let Some(CausalStep { sent: before, endpoint: Some(from), .. }) = self.step(moment.events).copied()
        else {
            return Vec::new();
        };
        let after = self.step(moment.events + 1).map_or(self.sent, |next| next.sent);
        let mut links = Vec::new();
        for number in moment.events + 1..=self.end() {
            let Some(step) = self.step(number) else { continue };
            let (message, to) = match step.trigger {
                Trigger::Message(id) if before < id.0 && id.0 <= after => (Some(id), step.endpoint),
                Trigger::Write(of) if of == moment.events => (None, Some(from)),
                _ => continue,
            };
            if let Some(to) = to {
                links.push(Connection { moment: self.moment(number), message, from, to });
            }
        }
        let in_flight = |id: u64| Some((MessageId(id), world.flight(MessageId(id))?.packet.to()));
        let flying = (before + 1..=after).filter_map(in_flight);
        links.extend(flying.map(|(id, to)| Connection { moment: None, message: Some(id), from, to }));
        links
    }

    /// The known chain of causes that led to a step, earliest first.
    pub(crate) fn chain(&self, moment: Moment) -> Vec<Connection> {
        let mut chain = Vec::new();
        let mut next = self.cause(moment);
        while let Some(link) = next
            && chain.len() < Causes::MAX_CHAIN_LENGTH
        {
            chain.push(link);
            next = link.moment.and_then(|moment| self.cause(moment));
        }
        chain.reverse();
        chain
    }

    /// The step that sent a message, and the sender.
    fn sent_at(&self, id: MessageId) -> Option<(Moment, Endpoint)> {
        // Messages are numbered in the order in which they are sent, and each step stores in `sent` how many were sent before
        // it. So the sending step is the last step with `sent < id`. Find it by binary search.
        let (mut index, mut end) = (0, self.steps.len());
        while index < end {
            let middle = index.midpoint(end);
            if self.steps.get(middle)?.sent < id.0 { index = middle + 1 } else { end = middle }
        }
        if index == 0 {
            let origin = self.origins.iter().find(|(known, ..)| *known == id);
            return origin.map(|(_, moment, from)| (*moment, *from));
        }
        let number = self.dropped + index as u64;
        self.moment(number).zip(self.step(number)?.endpoint)
    }

    fn moment(&self, number: u64) -> Option<Moment> {
        self.step(number).map(|step| Moment { events: number, at: step.at })
    }

    /// Looks up a step by its number. The first step has number 1.
    fn step(&self, number: u64) -> Option<&CausalStep> {
        let index = number.checked_sub(self.dropped + 1)?;
        self.steps.get(index as usize)
    }

    /// The number of the last step.
    fn end(&self) -> u64 {
        self.dropped + self.steps.len() as u64
    }
}
