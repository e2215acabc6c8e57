//! How clients send requests and handle answers.

use raft::{ClientId, Duration, ServerId};

use super::World;
use crate::{Answer, Call, Client, Event, EventKind, Key, Operation, Packet};

impl World {
    pub(super) fn request(
        &mut self,
        client: ClientId,
        via: Option<ServerId>,
        operation: Operation,
        out: &mut Vec<Event>,
    ) {
        if Client::is_one_shot(client) {
            let server = via.or(self.leader());
            let asker = self.client_mut(client);
            asker.find_leader(server.unwrap_or(asker.asks()));
            if asker.call().is_some() {
                asker.was_repeated = true;
                return self.ask(client, out);
            }
        }
        self.client_mut(client).enqueue(via, operation);
        self.begin_call(client, out);
    }

    fn begin_call(&mut self, client: ClientId, out: &mut Vec<Event>) {
        if let Some(call) = self.client_mut(client).begin() {
            self.record(EventKind::Called { client, serial: call.serial, operation: call.operation }, out);
            self.ask(client, out);
        }
    }

    /// Sends a request for the client's current operation, and schedules a retry.
    fn ask(&mut self, client: ClientId, out: &mut Vec<Event>) {
        let (now, sessions) = (self.now, self.setup.config.sessions);
        if let Some(packet) = self.client_mut(client).request(now, sessions) {
            self.send(packet, out);
            if !Client::is_one_shot(client) {
                self.schedule_retry(client, self.setup.client_patience);
            }
        }
    }

    /// Abandons the client's current operation and starts the next one.
    pub(super) fn give_up(&mut self, client: ClientId, out: &mut Vec<Event>) {
        if let Some(Call { serial, operation, .. }) = self.client_mut(client).give_up() {
            self.record(EventKind::GaveUp { client, serial, operation }, out);
            self.begin_call(client, out);
        }
    }

    /// Tries another server because no answer arrived in time.
    pub(super) fn retry(&mut self, client: ClientId, out: &mut Vec<Event>) {
        let asks = self.client(client).asks();
        let attempts = self.client(client).call().map_or(0, |call| call.attempts);
        let was_refused = std::mem::take(&mut self.client_mut(client).was_refused);
        let gives_up =
            !was_refused && self.setup.client_attempts.is_some_and(|max_attempts| max_attempts <= attempts);
        // A client that gives up sends its next operation to the same server. If it has only one attempt per operation, it would
        // stay with an unresponsive server forever. To prevent that, treat the timeout as if the server had redirected the client
        // to itself. The client then detects a redirect loop, and tries another server.
        if !gives_up || attempts == 1 && !self.follow(client, asks, asks) {
            let servers = self.hosts.len();
            self.client_mut(client).try_another(servers);
        }
        if gives_up { self.give_up(client, out) } else { self.ask(client, out) }
    }

    /// Tells the client that the server `from` has redirected it to `leader`. Returns whether the client follows the redirect.
    fn follow(&mut self, client: ClientId, from: ServerId, leader: ServerId) -> bool {
        let longest = self.setup.config.election_timeout_max.as_micros();
        let (now, election) = (self.now, Duration::from_micros(3 * longest));
        self.client_mut(client).follow(from, leader, now, election)
    }

    /// Sends a server's answer to a client, with the result from the state machine.
    pub(super) fn answer(
        &mut self,
        from: ServerId,
        client: ClientId,
        serial: u64,
        answer: raft::ClientReply,
        out: &mut Vec<Event>,
    ) {
        let host = self.host_mut(from);
        let read = host.end_read(client, serial);
        let answer = match (answer, read) {
            (raft::ClientReply::Readable, Some(key)) => Answer::Done { value: host.key_value().get(key) },
            // The client sent the read twice, and the first one was answered already.
            (raft::ClientReply::Readable, None) => return,
            (raft::ClientReply::Done | raft::ClientReply::DoneBefore, _) => {
                Answer::Done { value: host.key_value().last_answer(client) }
            }
            (raft::ClientReply::NotLeader { leader }, _) => Answer::NotLeader { leader },
            (raft::ClientReply::NoSession, _) => Answer::NoSession,
            (raft::ClientReply::SessionOpened { session }, _) => Answer::SessionOpened { session },
        };
        self.send(Packet::Answer { from, client, serial, answer }, out);
    }

    pub(super) fn on_answer(
        &mut self,
        from: ServerId,
        client: ClientId,
        serial: u64,
        answer: Answer,
        out: &mut Vec<Event>,
    ) {
        // A guest (a server of another implementation) can answer a client that hasn't asked.
        if !self.find_client(client).is_some_and(|client| client.asked(serial)) {
            return;
        }
        match answer {
            Answer::Done { .. } | Answer::Accepted | Answer::Refused | Answer::NoSession => {
                if answer == Answer::NoSession {
                    self.client_mut(client).set_session(None);
                }
                self.client_mut(client).find_leader(from);
                if let Some(guests) = &mut self.guests {
                    guests.leader = Some(from);
                }
                if let Some(call) = self.client_mut(client).finish(serial) {
                    let operation = call.operation;
                    self.record(EventKind::Returned { client, serial, operation, answer }, out);
                    self.begin_call(client, out);
                }
            }
            Answer::SessionOpened { session } => {
                self.client_mut(client).set_session(Some(session));
                self.client_mut(client).find_leader(from);
                self.ask(client, out);
            }
            Answer::NotLeader { leader } if Client::is_one_shot(client) => {
                self.on_one_shot_refusal(from, client, leader, out);
            }
            Answer::NotLeader { leader } => {
                // A guest (a server of another implementation) has no sessions, so it may execute a repeated command twice. A
                // refused command had no effect, so repeating that command is safe.
                self.client_mut(client).was_refused = self.guests.is_some();
                let leader = leader.filter(|leader| *leader != from);
                if leader.is_some_and(|leader| self.follow(client, from, leader)) {
                    self.ask(client, out);
                } else {
                    // The server doesn't know the leader yet. Wait one heartbeat interval for the election to finish.
                    self.schedule_retry(client, self.setup.config.heartbeat_interval);
                }
            }
        }
    }

    /// Handles a `NotLeader` answer to a one-shot client (a client that never retries by itself). The client follows the first
    /// redirect. The operation ends at a second redirect, or at an answer that names no other server as the leader. But if the
    /// request was sent more than once, the client keeps waiting, because another copy may still take effect.
    fn on_one_shot_refusal(
        &mut self,
        from: ServerId,
        client: ClientId,
        leader: Option<ServerId>,
        out: &mut Vec<Event>,
    ) {
        let asker = self.client(client);
        // Ignore a late refusal from a server that the client asked earlier, because the request has since gone to another server.
        let (Some(call), true) = (asker.call(), from == asker.asks()) else { return };
        if let Some(leader) = leader
            && leader != from
            && !asker.was_redirected()
        {
            self.follow(client, from, leader);
            self.ask(client, out);
        } else if !asker.was_repeated {
            self.on_answer(from, client, call.serial, Answer::Refused, out);
        }
    }

    /// Sends the next of the automatic client requests, unless their client's queue is full.
    pub(super) fn load(&mut self, out: &mut Vec<Event>) {
        let keys = ["x", "y", "z"];
        let key = keys[self.load_dice.below(keys.len() as u64) as usize];
        let value = self.load_dice.below(100) as i64;
        self.schedule_load();
        if self.client_mut(World::LOAD).waiting() < Client::MAX_WAITING {
            let key = Key::new(key).expect("a letter is a key");
            self.request(World::LOAD, None, Operation::Set { key, value }, out);
        }
    }

    fn schedule_retry(&mut self, client: ClientId, after: Duration) {
        if let Some(call) = self.client(client).call() {
            let event = super::Scheduled::Retry { client, serial: call.serial, attempts: call.attempts };
            self.schedule(self.now + after, event);
        }
    }

    pub(super) fn find_client(&self, client: ClientId) -> Option<&Client> {
        self.clients.iter().find(|known| known.id() == client)
    }

    fn client(&self, client: ClientId) -> &Client {
        self.find_client(client).expect("only clients that have made a request get answers")
    }

    /// The client, created on its first request.
    pub(super) fn client_mut(&mut self, client: ClientId) -> &mut Client {
        let index = match self.clients.binary_search_by_key(&client, Client::id) {
            Ok(index) => index,
            Err(index) => {
                self.clients.insert(index, Client::new(client));
                index
            }
        };
        &mut self.clients[index]
    }
}
