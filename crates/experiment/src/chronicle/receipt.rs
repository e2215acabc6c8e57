//! A request and its fate. A real client knows less: without an answer, it can't tell what has become of a write.

use check::Judges;
use raft::{ClientId, LogIndex, ServerId, ServerSet, Term};
use sim::{Answer, Client, Host, Moment, Operation, Packet, World};

use super::feat::{Feat, Feats};

/// What has become of a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Fate {
    /// An answer can still come.
    Waiting,
    /// It has its answer.
    Done,
    /// It had no effect, and never will.
    Refused,
    /// No answer will come. A write may yet be committed.
    NoAnswer,
    /// It is committed, but no answer will come: a leader answers only the entries of its own term.
    Untold,
    /// No log has it any more, and it can never be committed.
    Overwritten,
    /// It was answered as done, and a later leader goes on without it.
    Lost,
    /// The read was answered without a write that was done before it.
    Stale,
}

impl Fate {
    pub(super) fn is_final(self) -> bool {
        matches!(self, Fate::Done | Fate::Refused | Fate::Overwritten | Fate::Stale)
    }
}

/// The record of a request. [`Asked`](crate::Asked) can't stand in for it: that has no entries, and a busy load soon pushes it out of
/// its list.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Receipt {
    /// Its number among the receipts of the run, from 1.
    pub number: u64,
    /// Its client.
    pub client: ClientId,
    /// What it asks for.
    pub operation: Operation,
    /// Whether the scenario has sent it.
    pub is_scripted: bool,
    /// When it was sent, or repeated by hand.
    pub asked: Moment,
    /// The server that it went to last.
    pub server: ServerId,
    /// The server that has sent the client there.
    pub redirected_by: Option<ServerId>,
    /// Its entries. A repeated write can have several.
    pub entries: Vec<RequestEntry>,
    /// Its answer, and when that arrived.
    pub answer: Option<(Moment, Answer)>,
    /// The confirmed write that the server of a read hadn't applied.
    pub missed: Option<Operation>,
    /// What has become of it.
    pub fate: Fate,
    /// When its fate last changed, or an entry was deleted or executed again.
    pub changed: Moment,
    pub(super) serial: u64,
    pub(super) called: Moment,
    /// The leaders that have taken it and are yet to answer, each with its term.
    pub(super) takers: Vec<(ServerId, Term)>,
}

/// An entry of a request.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
#[non_exhaustive]
pub struct RequestEntry {
    /// Its index.
    pub index: LogIndex,
    /// Its term.
    pub term: Term,
    /// The servers that have deleted it for a leader's entry (§5.3).
    pub deleted_by: ServerSet,
    /// Whether it was in a majority of the logs at once.
    pub had_majority: bool,
    /// Whether a commit index has reached it.
    pub is_committed: bool,
    /// Whether a state machine has executed it.
    pub is_executed: bool,
    pub(super) holders: ServerSet,
    /// The client and the serial number of its command. With a flaw or a wiped disk, a term can have two leaders, and then the index and
    /// the term no longer identify an entry.
    pub(super) origin: Option<(ClientId, u64)>,
}

impl RequestEntry {
    /// Whether a server's log has it. What a snapshot has replaced is unknown.
    #[must_use]
    pub fn is_in(self, host: &Host) -> bool {
        let is_other_request = |entry: &raft::Entry| matches!(&entry.command, raft::Command::Client(command) if self.origin.is_some_and(|origin| origin != (command.client, command.serial)));
        host.log().term_at(self.index) == Some(self.term)
            && !host.log().entry(self.index).is_some_and(is_other_request)
    }

    /// Whether it can't be committed after this [commit](super::Chronicle::committed): another entry is committed at its index, or
    /// one of a later term before it. Until then it can return, even from a single crashed server.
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

    /// How often it was executed.
    #[must_use]
    pub fn runs(&self) -> usize {
        self.entries.iter().filter(|entry| entry.is_executed).count()
    }

    /// The value in its answer.
    #[must_use]
    pub fn value(&self) -> Option<i64> {
        if let Some((_, Answer::Done { value })) = self.answer { value } else { None }
    }

    /// Whether its client still waits for it.
    #[must_use]
    pub fn is_open(&self, world: &World) -> bool {
        let client = world.clients().iter().find(|client| client.id() == self.client);
        client.and_then(Client::call).is_some_and(|call| call.serial == self.serial)
    }

    /// Whether a majority had it, and yet a server has deleted it before it was committed (Figure 8).
    #[must_use]
    pub fn has_lost_majority(&self) -> bool {
        self.entries
            .iter()
            .any(|entry| entry.had_majority && !entry.is_committed && !entry.deleted_by.is_empty())
    }

    /// A client that retries by itself can fill a log, so only its first and its latest entries are kept.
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
                // It has come back, so earlier deletions no longer count.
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

    /// Whether a message is about this request, or about the session that it needs.
    pub(super) fn owns(&self, packet: &Packet) -> bool {
        let (Packet::Request { client, serial, .. } | Packet::Answer { client, serial, .. }) = *packet else {
            return false;
        };
        client == self.client && (serial == self.serial || serial == 0)
    }

    /// Whether a later leader lacks it.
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
        // The page itself writes as the first client, before the visitor does anything.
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
