//! Records what happened to each client request. A real client knows less: without an answer, it can't tell whether its write took effect.

use check::Judges;
use raft::{ClientId, LogIndex, ServerId, ServerSet, Term};
use sim::{Answer, Client, Host, Moment, Operation, Packet, World};

use super::feat::{Feat, Feats};

/// The current outcome of a client request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fate {
    /// The client may still get an answer.
    Waiting,
    /// The client got its answer.
    Done,
    /// The request was refused. It had no effect and never will.
    Refused,
    /// The client will get no answer. If the request is a write, it may still be committed.
    NoAnswer,
    /// The request is committed, but the client will get no answer, because a leader only answers for entries of its own term.
    Untold,
    /// The request's entries are no longer in any log, and can never be committed.
    Overwritten,
    /// The write was confirmed to the client, but a later leader doesn't have it.
    Lost,
    /// The read returned a stale value: it missed a write that was confirmed before the read was sent.
    Stale,
}

impl Fate {
    pub(super) fn is_final(self) -> bool {
        matches!(self, Fate::Done | Fate::Refused | Fate::Overwritten | Fate::Stale)
    }
}

/// The record of a client request and its outcome. [`Asked`](crate::Asked) is a similar record, but it doesn't track log
/// entries. An `Asked` is also discarded quickly if the background load sends many requests.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Receipt {
    /// The sequence number of this record in the run, starting at 1.
    pub number: u64,
    /// The client that sent the request.
    pub client: ClientId,
    /// The operation that the client requested.
    pub operation: Operation,
    /// Whether the scenario sent the request, rather than the visitor.
    pub is_scripted: bool,
    /// When the request was sent, or when it was last repeated manually.
    pub asked: Moment,
    /// The server that the request was most recently sent to.
    pub server: ServerId,
    /// The server that redirected the client to `server`, if any.
    pub redirected_by: Option<ServerId>,
    /// The log entries created for the request. A write that was sent more than once can have several.
    pub entries: Vec<RequestEntry>,
    /// When the answer arrived at the client, and the answer itself.
    pub answer: Option<(Moment, Answer)>,
    /// For a stale read: the confirmed write that the answering server hadn't applied yet.
    pub missed: Option<Operation>,
    /// The current outcome of the request.
    pub fate: Fate,
    /// The moment of the latest notable change: `fate` changed, one of the entries was deleted, or the request was executed again.
    pub changed: Moment,
    pub(super) serial: u64,
    pub(super) called: Moment,
    /// The servers that received the request and haven't answered yet, each with its term at that time.
    pub(super) takers: Vec<(ServerId, Term)>,
}

/// A log entry that was created for a client request.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct RequestEntry {
    /// The entry's log index.
    pub index: LogIndex,
    /// The term in which the entry was created.
    pub term: Term,
    /// The servers that deleted this entry because it conflicted with a leader's entry (§5.3).
    pub deleted_by: ServerSet,
    /// Whether a majority of the servers ever stored this entry at the same time.
    pub had_majority: bool,
    /// Whether any server's commit index has reached this entry.
    pub is_committed: bool,
    /// Whether any server's state machine has executed this entry.
    pub is_executed: bool,
    pub(super) holders: ServerSet,
    /// The client and the serial number of the entry's command. Index and term aren't always enough to identify an entry: with
    /// a deliberate bug or a wiped disk, a term can have two leaders.
    pub(super) origin: Option<(ClientId, u64)>,
}

impl RequestEntry {
    /// Whether the log of `host` contains this entry. Entries before the last entry of the server's snapshot aren't found, because the log
    /// no longer has their terms.
    #[must_use]
    pub fn is_in(self, host: &Host) -> bool {
        let is_other_request = |entry: &raft::Entry| matches!(&entry.command, raft::Command::Client(command) if self.origin.is_some_and(|origin| origin != (command.client, command.serial)));
        host.log().term_at(self.index) == Some(self.term)
            && !host.log().entry(self.index).is_some_and(is_other_request)
    }

    /// Whether this entry can no longer be committed, given the term and index of the latest [commit](super::Chronicle::committed). That is
    /// the case if a different entry is committed at this entry's index, or if an entry of a later term is committed at a lower index.
    /// Until one of these happens, the entry can still be replicated and committed, even if its only copy is on a crashed server.
    #[must_use]
    pub fn is_superseded(self, (term, index): (Term, LogIndex)) -> bool {
        !self.is_committed && (self.index <= index || self.term < term)
    }
}

impl Receipt {
    pub(super) fn new(
        number: u64,
        client: ClientId,
        serial: u64,
        operation: Operation,
        now: Moment,
    ) -> Receipt {
        Receipt {
            number,
            client,
            operation,
            is_scripted: false,
            asked: now,
            server: ServerId::new(1),
            redirected_by: None,
            entries: Vec::new(),
            answer: None,
            missed: None,
            fate: Fate::Waiting,
            changed: now,
            serial,
            called: now,
            takers: Vec::new(),
        }
    }

    /// How many times the request was executed.
    #[must_use]
    pub fn runs(&self) -> usize {
        self.entries.iter().filter(|entry| entry.is_executed).count()
    }

    /// The value that the answer returned, if any.
    #[must_use]
    pub fn value(&self) -> Option<i64> {
        if let Some((_, Answer::Done { value })) = self.answer { value } else { None }
    }

    /// Whether the client is still waiting for the answer to this request.
    #[must_use]
    pub fn is_open(&self, world: &World) -> bool {
        let client = world.clients().iter().find(|client| client.id() == self.client);
        client.and_then(Client::call).is_some_and(|call| call.serial == self.serial)
    }

    /// Whether an entry of this request was stored on a majority, but a server deleted the entry before it was committed (Figure 8).
    #[must_use]
    pub fn has_lost_majority(&self) -> bool {
        self.entries
            .iter()
            .any(|entry| entry.had_majority && !entry.is_committed && !entry.deleted_by.is_empty())
    }

    /// Adds an entry. Only the first few and the latest few entries are kept, because a client that retries automatically can
    /// create any number of them.
    pub(super) fn add_entry(&mut self, entry: RequestEntry) {
        const MAX_ENTRIES: usize = 8;
        if self.entries.len() == MAX_ENTRIES {
            self.entries.remove(MAX_ENTRIES / 2);
        }
        self.entries.push(entry);
    }

    pub(super) fn update(&mut self, committed: (Term, LogIndex), world: &World, judges: &Judges) {
        for entry in &mut self.entries {
            entry.holders = world.servers_where(&|host| entry.is_in(host));
            let has_committed = |host: &Host| {
                entry.index <= host.last_commit_index() && entry.is_in(host)
                    || entry.index <= host.log().base_index()
            };
            entry.is_committed |= entry.is_executed
                || judges.is_committed(entry.index, entry.term) && world.hosts().iter().any(has_committed);
            let is_majority = |host: &Host| entry.is_in(host) && host.membership().is_quorum(entry.holders);
            if !entry.had_majority && world.hosts().iter().any(is_majority) {
                // The entry has just reached a majority. Forget the servers that deleted it earlier, when it had no majority.
                (entry.had_majority, entry.deleted_by) = (true, ServerSet::EMPTY);
            }
        }
        let is_gone = |entry: &RequestEntry| entry.holders.is_empty() && entry.is_superseded(committed);
        let fate = match self.answer {
            Some((_, Answer::Refused | Answer::NoSession)) if self.runs() == 0 => Fate::Refused,
            Some((_, Answer::Refused | Answer::NoSession)) => Fate::Untold,
            Some(_) if self.missed.is_some() => Fate::Stale,
            Some(_) if self.is_lost(world) => Fate::Lost,
            Some(_) => Fate::Done,
            None if self.can_be_answered(world) => Fate::Waiting,
            None if self.entries.iter().any(|entry| entry.is_committed) => Fate::Untold,
            None if !self.entries.is_empty() && self.entries.iter().all(is_gone) => Fate::Overwritten,
            None => Fate::NoAnswer,
        };
        if fate != self.fate {
            (self.fate, self.changed) = (fate, Moment::of(world));
        }
    }

    fn can_be_answered(&self, world: &World) -> bool {
        let still_leads = |&(server, term): &(ServerId, Term)| {
            world.host(server).is_some_and(|host| host.leading().is_some() && host.term() == term)
        };
        self.is_open(world)
            && (!Client::is_one_shot(self.client)
                || self.takers.iter().any(still_leads)
                || world.flights().any(|(_, flight)| self.owns(&flight.packet)))
    }

    /// Whether a packet belongs to this request. Packets that open the client's session also count.
    pub(super) fn owns(&self, packet: &Packet) -> bool {
        let (Packet::Request { client, serial, .. } | Packet::Answer { client, serial, .. }) = *packet else {
            return false;
        };
        client == self.client && (serial == self.serial || serial == 0)
    }

    /// Whether the write was executed, but the leader of a later term doesn't have it in its log.
    fn is_lost(&self, world: &World) -> bool {
        let was_lost = self.fate == Fate::Lost;
        let Some(leader) = world.leader().and_then(|leader| world.host(leader)) else { return was_lost };
        let is_dropped = |entry: &RequestEntry| {
            let is_unknown = leader.term() <= entry.term || entry.index < leader.log().base_index();
            if is_unknown { was_lost } else { !entry.is_in(leader) }
        };
        0 < self.runs() && self.entries.iter().filter(|entry| entry.is_executed).all(is_dropped)
    }

    pub(super) fn feats(&self) -> Feats {
        let mut feats = Feats::default();
        if self.client == World::START_PAGE {
            return feats;
        }
        let was_deleted = self.entries.iter().any(|entry| !entry.deleted_by.is_empty());
        // Writes by the client `World::VISITOR` don't earn `Feat::Commit`, because the page automatically sends writes as that client
        // before the visitor does anything.
        feats.insert_if(
            Feat::Commit,
            self.fate == Fate::Done && 0 < self.runs() && self.client != World::VISITOR,
        );
        feats.insert_if(Feat::Overwritten, self.fate == Fate::Overwritten && was_deleted);
        feats.insert_if(Feat::RunsTwice, 1 < self.runs());
        feats.insert_if(Feat::FigureEight, self.has_lost_majority());
        feats.insert_if(Feat::LostWrite, self.fate == Fate::Lost);
        feats.insert_if(Feat::StaleRead, self.fate == Fate::Stale);
        feats
    }
}
