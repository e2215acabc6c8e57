//! Interns host states and messages, and caches the effects of moves. A cluster then consists of a few small numbers, and
//! each step of a server runs only once.

use std::collections::BTreeMap;
use std::rc::Rc;

use raft::{Entry, Flaws, Message, Reason};

use crate::committed_prefix::CommittedPrefix;
use crate::fingerprints::fingerprint;
use crate::host::{HostInput, HostOutcome, HostState};

/// Identifies a state of a host.
pub(crate) type HostNumber = u32;
/// Identifies a message.
pub(crate) type MessageNumber = u16;

/// A compact form of [`HostInput`].
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Move {
    Campaign,
    Heartbeat,
    Propose(u8),
    Receive(MessageNumber),
    Sync,
    Restart,
    /// A server that is down starts again.
    Start,
}

impl Move {
    /// The move's index in a host's cache of effects. Only the first four commands have one: most searches have no more.
    fn slot(self) -> Option<usize> {
        Some(match self {
            Move::Campaign => 0,
            Move::Sync => 1,
            Move::Restart | Move::Start => 2,
            Move::Heartbeat => 3,
            Move::Propose(number @ ..4) => 4 + usize::from(number),
            Move::Propose(_) => return None,
            Move::Receive(number) => 8 + usize::from(number),
        })
    }
}

/// How a state was first reached: the previous state, and the move of a server that led from it.
#[derive(Clone, Copy)]
pub(crate) struct FirstReached {
    pub(crate) from: u32,
    pub(crate) server: u8,
    pub(crate) action: Move,
}

/// The effect of a move.
pub(crate) struct MoveEffect {
    pub(crate) host: HostNumber,
    pub(crate) sent: Vec<MessageNumber>,
    pub(crate) applied: Vec<Entry>,
    pub(crate) reasons: Vec<Reason>,
}

/// The host states and messages seen so far, by number, and a cache of the effects of moves.
pub(crate) struct StateInterner {
    /// Whether the search begins with servers that have never run.
    pub(crate) is_fresh: bool,
    /// The flaws of the servers.
    pub(crate) flaws: Flaws,
    /// The entries that were committed before the search.
    pub(crate) committed_prefix: CommittedPrefix,
    hosts: Vec<HostState>,
    messages: Vec<Message>,
    host_numbers: BTreeMap<u64, HostNumber>,
    message_numbers: BTreeMap<u64, MessageNumber>,
    /// The cached effects of each host's moves. This is a table, not a map, because it is read constantly.
    effects: Vec<Vec<Option<Rc<MoveEffect>>>>,
}

impl StateInterner {
    pub(crate) fn new(is_fresh: bool, flaws: Flaws, committed_prefix: CommittedPrefix) -> StateInterner {
        StateInterner {
            is_fresh,
            flaws,
            committed_prefix,
            hosts: Vec::new(),
            messages: Vec::new(),
            host_numbers: BTreeMap::new(),
            message_numbers: BTreeMap::new(),
            effects: Vec::new(),
        }
    }

    pub(crate) fn host(&self, number: HostNumber) -> &HostState {
        &self.hosts[number as usize]
    }

    pub(crate) fn message(&self, number: MessageNumber) -> &Message {
        &self.messages[usize::from(number)]
    }

    /// A fingerprint of a server's move that is the same in every search, unlike the number of a message.
    pub(crate) fn move_print(&self, server: usize, action: Move) -> u64 {
        match action {
            Move::Receive(number) => fingerprint(self.message(number)),
            _ => fingerprint(&(server, action)),
        }
    }

    /// The fingerprints of all hosts in ascending order.
    pub(crate) fn host_prints(&self) -> Vec<u64> {
        self.host_numbers.keys().copied().collect()
    }

    /// The reasons for all decisions of all servers.
    pub(crate) fn reasons(&self) -> impl Iterator<Item = &Reason> {
        self.effects.iter().flatten().flatten().flat_map(|effect| &effect.reasons)
    }

    /// The effect of `action` at `host`. The real server runs only the first time.
    pub(crate) fn effect(&mut self, host: HostNumber, action: Move) -> Rc<MoveEffect> {
        let slot = action.slot();
        if let Some(Some(known)) = slot.and_then(|slot| self.effects[host as usize].get(slot)) {
            return known.clone();
        }
        let event = match action {
            Move::Campaign => HostInput::Campaign,
            Move::Heartbeat => HostInput::Heartbeat,
            Move::Propose(number) => HostInput::Propose(number),
            Move::Receive(number) => HostInput::Receive(self.message(number).clone()),
            Move::Sync => HostInput::Sync,
            Move::Restart | Move::Start => HostInput::Restart,
        };
        let mut moved = self.host(host).clone();
        let HostOutcome { sent, applied, reasons } = moved.step(event);
        let sent = sent.into_iter().map(|message| self.message_number(message)).collect();
        let effect = Rc::new(MoveEffect { host: self.host_number(moved), sent, applied, reasons });
        if let Some(slot) = slot {
            let known = &mut self.effects[host as usize];
            known.resize(known.len().max(slot + 1), None);
            known[slot] = Some(effect.clone());
        }
        effect
    }

    pub(crate) fn host_number(&mut self, mut host: HostState) -> HostNumber {
        let StateInterner { hosts, effects, host_numbers, .. } = self;
        *host_numbers.entry(host.fingerprint()).or_insert_with(|| {
            host.note_prefixes();
            hosts.push(host);
            effects.push(Vec::new());
            HostNumber::try_from(hosts.len() - 1).expect("host numbers must fit")
        })
    }

    pub(crate) fn message_number(&mut self, message: Message) -> MessageNumber {
        let StateInterner { messages, message_numbers, .. } = self;
        *message_numbers.entry(fingerprint(&message)).or_insert_with(|| {
            messages.push(message);
            MessageNumber::try_from(messages.len() - 1).expect("message numbers must fit")
        })
    }
}

#[cfg(test)]
mod tests {
    use super::Move;

    #[test]
    fn no_two_moves_with_different_effects_share_a_slot_of_the_cache() {
        let moves = [Move::Campaign, Move::Sync, Move::Restart, Move::Heartbeat].into_iter();
        let moves = moves.chain((0..=u8::MAX).map(Move::Propose)).chain((0..300).map(Move::Receive));
        let slots: Vec<usize> = moves.filter_map(Move::slot).collect();
        assert!(slots.is_sorted_by(|one, next| one < next));
    }
}
