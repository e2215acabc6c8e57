//! Updates the receipts (the records of client requests) from the events of a run.

use std::sync::Arc;

use raft::{ClientId, Command, LogIndex, Reason, ServerId};
use sim::{Action, Answer, Client, ClusterAction, EventKind, Moment, Operation, Packet, World};

use super::receipt::{Fate, Receipt, RequestEntry};

/// The number of request records to keep. It exceeds the number of requests that all clients together can have pending.
const MAX_RECEIPTS: usize = 64;

#[derive(Clone, Default, Debug)]
pub(super) struct Requests {
    pub(super) receipts: Vec<Arc<Receipt>>,
    /// Whether the latest request came from the scenario. This must be remembered, because a request that waits in a client's
    /// queue only gets its `Called` event in a later step.
    is_scripted: bool,
}

impl Requests {
    /// Updates the request records for one event. Returns whether the event may change the `Fate` of a request.
    pub(super) fn note(&mut self, event: &EventKind, is_scripted: bool, world: &World) -> bool {
        let now = Moment::of(world);
        match *event {
            EventKind::Acted(Action::Cluster(ClusterAction::Request { client, .. })) => {
                self.is_scripted = is_scripted;
                let is_repeated = |receipt: &Receipt| {
                    receipt.client == client && Client::is_one_shot(client) && receipt.is_open(world)
                };
                if let Some(receipt) = self.find(&is_repeated) {
                    (receipt.asked, receipt.changed, receipt.redirected_by, receipt.fate) =
                        (now, now, None, Fate::Waiting);
                }
            }
            EventKind::Called { client, serial, operation } if client != World::LOAD => {
                let number = self.receipts.last().map_or(1, |last| last.number + 1);
                if self.receipts.len() == MAX_RECEIPTS {
                    self.receipts
                        .remove(self.receipts.iter().position(|old| !old.is_open(world)).unwrap_or(0));
                }
                let receipt = Receipt {
                    is_scripted: self.is_scripted,
                    ..Receipt::new(number, client, serial, operation, now)
                };
                self.receipts.push(Arc::new(receipt));
            }
            EventKind::Sent { ref packet, .. }
            | EventKind::Arrived { ref packet, .. }
            | EventKind::Lost { ref packet, .. } => {
                return packet.client().is_some() && self.on_packet(event, packet, world).is_some();
            }
            EventKind::Returned { client, serial, answer, .. } => {
                if let Some(receipt) = self.of(client, serial) {
                    receipt.answer = Some((now, answer));
                }
            }
            EventKind::Applied { ref entry, executed: true, .. } => {
                if let Command::Client(command) = &entry.command
                    && let Some(receipt) = self.of(command.client, command.serial)
                    && let Some(own) = receipt
                        .entries
                        .iter_mut()
                        .find(|own| (own.index, own.term) == (entry.index, entry.term))
                    && !std::mem::replace(&mut own.is_executed, true)
                    && 1 < receipt.runs()
                {
                    receipt.changed = now;
                }
            }
            EventKind::Explained { server, reason } => match reason {
                Reason::AppendedCommand { client, serial, index, term } => {
                    if let Some(receipt) = self.of(client, serial) {
                        receipt.add_entry(RequestEntry {
                            index,
                            term,
                            origin: Some((client, serial)),
                            ..RequestEntry::default()
                        });
                    }
                }
                Reason::DeletedConflict { from, .. } => self.on_deletion(server, from, now),
                Reason::SentHeartbeat { .. } | Reason::MatchedLeader { .. } => return false,
                _ => {}
            },
            _ => {}
        }
        true
    }

    fn on_packet(&mut self, event: &EventKind, packet: &Packet, world: &World) -> Option<()> {
        let missed = if let EventKind::Sent { copy_of: None, .. } = event {
            self.missed_write(packet, world)
        } else {
            None
        };
        let receipt =
            self.find(&|receipt| receipt.owns(packet)).filter(|receipt| receipt.answer.is_none())?;
        match (event, packet) {
            (EventKind::Sent { copy_of: None, .. }, Packet::Request { to, .. }) => receipt.server = *to,
            (EventKind::Arrived { .. }, Packet::Request { to, .. }) => {
                receipt.takers.retain(|(server, _)| server != to);
                receipt.takers.push((*to, world.host(*to)?.term()));
            }
            (EventKind::Sent { copy_of: None, .. }, Packet::Answer { from, .. }) => {
                receipt.takers.retain(|(server, _)| server != from);
                receipt.missed = missed;
            }
            (
                EventKind::Arrived { .. },
                Packet::Answer { from, answer: Answer::NotLeader { leader: Some(_) }, .. },
            ) => {
                receipt.redirected_by = Some(*from);
            }
            _ => {}
        }
        Some(())
    }

    /// Detects a stale read. Finds the latest write to the same key that was confirmed before the read was sent. The read is stale if the
    /// answering server hasn't applied that write, and `answer` contains a different value. In that case, returns the write.
    fn missed_write(&self, answer: &Packet, world: &World) -> Option<Operation> {
        let Packet::Answer { from, answer: Answer::Done { value }, .. } = *answer else { return None };
        let read = self.receipts.iter().rfind(|read| read.owns(answer) && read.operation.is_read())?;
        let was_done = |write: &&Arc<Receipt>| {
            write.fate == Fate::Done
                && 0 < write.runs()
                && write.operation.key() == read.operation.key()
                && write.answer.is_some_and(|(done, _)| done < read.called)
        };
        let first_run =
            |write: &Receipt| write.entries.iter().find(|entry| entry.is_executed).map(|entry| entry.index);
        let write = self.receipts.iter().filter(was_done).max_by_key(|write| first_run(write))?;
        let written = match write.operation {
            Operation::Set { value, .. } => Some(value),
            Operation::Swap { expected, value, .. } if write.value() == Some(expected) => Some(value),
            _ => write.value(),
        };
        (world.server(from)?.state().last_applied() < first_run(write)? && value != written)
            .then_some(write.operation)
    }

    fn on_deletion(&mut self, server: ServerId, from: LogIndex, now: Moment) {
        let is_deleted = |entry: &RequestEntry| from <= entry.index && entry.holders.contains(server);
        for receipt in self
            .receipts
            .iter_mut()
            .filter(|receipt| receipt.answer.is_none() && receipt.entries.iter().any(is_deleted))
        {
            let receipt = Arc::make_mut(receipt);
            receipt
                .entries
                .iter_mut()
                .filter(|entry| is_deleted(entry))
                .for_each(|entry| _ = entry.deleted_by.insert(server));
            receipt.changed = now;
        }
    }

    fn of(&mut self, client: ClientId, serial: u64) -> Option<&mut Receipt> {
        self.find(&|receipt| (receipt.client, receipt.serial) == (client, serial))
    }

    fn find(&mut self, is_it: &dyn Fn(&Receipt) -> bool) -> Option<&mut Receipt> {
        self.receipts.iter_mut().rfind(|receipt| is_it(receipt)).map(Arc::make_mut)
    }
}
