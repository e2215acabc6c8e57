//! A client, which performs one operation at a time, finds the leader, and retries if it gets no answer.
//!
//! A *one-shot* client has no queue and no retry timer, and follows at most one redirect. The visitor decides whether to try again.

use std::ops::RangeInclusive;

use raft::{ClientId, Duration, ServerId, ServerSet, SessionId, Time};

use crate::{Ask, Operation, Packet};

/// A client of the cluster.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Client {
    id: ClientId,
    /// The server that the client sends requests to, which it believes to be the leader (§8).
    asks: ServerId,
    trail: ClientTrail,
    serial: u64,
    /// The session that the client believes it has. The servers may have dropped the session since.
    session: Option<SessionId>,
    call: Option<Call>,
    /// Whether a guest (a server of another implementation) refused the last request. A refused request had no effect, so it is safe
    /// to send again.
    pub(crate) was_refused: bool,
    /// Whether the request was sent more than once. This matters for a one-shot client (one that never retries by itself): a
    /// refusal then doesn't end the operation, because another copy of the request may still take effect.
    pub(crate) was_repeated: bool,
    waiting: Vec<(Option<ServerId>, Operation)>,
}

/// An operation in progress.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Call {
    /// The serial number that the client gave the operation.
    pub serial: u64,
    /// The requested operation.
    pub operation: Operation,
    /// How many requests the client has sent for the operation.
    pub attempts: u32,
}

/// The servers that a client has tried since its last answer, to detect redirect loops.
///
/// A leader behind a partition doesn't answer, but its followers keep redirecting the client to it. A client that chose servers at
/// random (§8) would leave this loop sooner or later, but this client tries them in order. The client ignores a redirect only after
/// it has detected a loop, so that stored runs without a loop replay unchanged.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct ClientTrail {
    /// When the client sent its first request since its last answer.
    begun: Option<Time>,
    /// The redirects that the client followed. Each pair holds the redirecting server and the leader that this server named.
    redirects: Vec<(ServerId, ServerId)>,
    /// The servers that the client has asked since it detected a loop, or `None` if it has detected no loop. The client asks every
    /// server once before it asks any server again.
    asked: Option<ServerSet>,
}

impl Client {
    /// The maximum number of waiting operations.
    pub const MAX_WAITING: usize = 100;
    /// The ids of the one-shot clients, which never retry a request by themselves.
    pub const ONE_SHOT: RangeInclusive<u32> = 11..=40;

    /// Whether a client sends its request only once, unless it is told to ask again.
    #[must_use]
    pub fn is_one_shot(id: ClientId) -> bool {
        Client::ONE_SHOT.contains(&id.0)
    }

    pub(crate) fn new(id: ClientId) -> Client {
        let asks = ServerId::new(1);
        Client {
            id,
            asks,
            trail: ClientTrail::default(),
            serial: 0,
            session: None,
            call: None,
            was_refused: false,
            was_repeated: false,
            waiting: Vec::new(),
        }
    }

    /// The client's id.
    #[must_use]
    pub fn id(&self) -> ClientId {
        self.id
    }

    /// The operation in progress.
    #[must_use]
    pub fn call(&self) -> Option<Call> {
        self.call
    }

    /// The server that the client sends requests to.
    #[must_use]
    pub fn asks(&self) -> ServerId {
        self.asks
    }

    /// The session that the client believes it has. The servers may have dropped the session since.
    #[must_use]
    pub fn session(&self) -> Option<SessionId> {
        self.session
    }

    /// The number of operations waiting behind the one in progress.
    #[must_use]
    pub fn waiting(&self) -> usize {
        self.waiting.len()
    }

    pub(crate) fn enqueue(&mut self, via: Option<ServerId>, operation: Operation) {
        self.waiting.push((via, operation));
    }

    /// Starts the next operation if none is in progress.
    pub(crate) fn begin(&mut self) -> Option<Call> {
        if self.call.is_some() || self.waiting.is_empty() {
            return None;
        }
        let (via, operation) = self.waiting.remove(0);
        if let Some(via) = via {
            self.find_leader(via);
        }
        self.serial += 1;
        self.was_repeated = false;
        self.call = Some(Call { serial: self.serial, operation, attempts: 0 });
        self.call
    }

    /// The next request for the operation in progress. If the operation needs a session and the client has
    /// none, this requests a session.
    pub(crate) fn request(&mut self, now: Time, sessions: bool) -> Option<Packet> {
        let call = self.call.as_mut()?;
        call.attempts += 1;
        self.was_refused = false;
        self.trail.begun.get_or_insert(now);
        if let Some(asked) = &mut self.trail.asked {
            asked.insert(self.asks);
        }
        let needs_session = sessions && self.session.is_none() && !call.operation.is_read();
        let (serial, ask) =
            if needs_session { (0, Ask::Session) } else { (call.serial, Ask::Operation(call.operation)) };
        Some(Packet::Request { client: self.id, to: self.asks, session: self.session, serial, ask })
    }

    /// Whether the client is still waiting for an answer to the operation `serial`, and has sent exactly `attempts` requests for
    /// it.
    pub(crate) fn awaits(&self, serial: u64, attempts: u32) -> bool {
        self.call.is_some_and(|call| call.serial == serial && call.attempts == attempts)
    }

    /// Whether the client is waiting for an answer with this serial number. The answer can be for the operation in progress, or for
    /// the client's request to open a session (serial number 0).
    pub(crate) fn asked(&self, serial: u64) -> bool {
        self.call.is_some_and(|call| serial == call.serial || serial == 0 && self.session.is_none())
    }

    /// Makes the client send its requests to `leader` from now on. Called when that server has answered, or was chosen explicitly.
    pub(crate) fn find_leader(&mut self, leader: ServerId) {
        self.asks = leader;
        self.trail = ClientTrail::default();
    }

    /// "If the client's first choice is not the leader, that server will reject the client's request and supply
    /// information about the most recent leader it has heard from" (§8).
    ///
    /// Returns false if the client should ignore the redirect and try another server. That happens once the client has been in a
    /// redirect loop for the duration `election`. That duration is long enough for the servers to elect another leader if they can.
    pub(crate) fn follow(&mut self, from: ServerId, leader: ServerId, now: Time, election: Duration) -> bool {
        let ClientTrail { begun, redirects, asked } = &mut self.trail;
        // Only a redirect from the server being asked counts as a loop. A redirect from another server is a late answer.
        let is_circle = from == self.asks && redirects.contains(&(from, leader));
        if is_circle && begun.is_some_and(|begun| begun + election <= now) {
            asked.get_or_insert([from, leader].into_iter().collect());
        }
        if asked.is_some_and(|asked| asked.contains(leader)) {
            return false;
        }
        if !redirects.contains(&(from, leader)) {
            redirects.push((from, leader));
        }
        self.asks = leader;
        true
    }

    /// "If the leader crashes, client requests will time out; clients then try again with randomly-chosen
    /// servers" (§8). This client tries them in order, which is easier to follow.
    pub(crate) fn try_another(&mut self, servers: usize) {
        let next = |server: ServerId| ServerId::new(server.number() % servers as u8 + 1);
        self.asks = next(self.asks);
        if let Some(asked) = &mut self.trail.asked {
            if ServerSet::first(servers as u8).difference(*asked).is_empty() {
                *asked = ServerSet::EMPTY;
            }
            while asked.contains(self.asks) {
                self.asks = next(self.asks);
            }
        }
    }

    pub(crate) fn was_redirected(&self) -> bool {
        !self.trail.redirects.is_empty()
    }

    /// Whether the client can take another operation. A one-shot client has no queue, so while it waits for an answer, it only
    /// accepts a repetition of the operation in progress.
    pub(crate) fn accepts(&self, operation: Operation) -> bool {
        if Client::is_one_shot(self.id) {
            self.call.is_none_or(|call| call.operation == operation)
        } else {
            self.waiting.len() < Client::MAX_WAITING
        }
    }

    pub(crate) fn set_session(&mut self, session: Option<SessionId>) {
        self.session = session;
    }

    /// Abandons the operation in progress. Later answers to it are ignored.
    pub(crate) fn give_up(&mut self) -> Option<Call> {
        self.call.take()
    }

    pub(crate) fn finish(&mut self, serial: u64) -> Option<Call> {
        self.call.take_if(|call| call.serial == serial)
    }
}
