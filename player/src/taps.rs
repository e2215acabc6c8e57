//! What the buttons of free play do. One tap is one request, so each has a one-shot client of its own. Lessons and scenarios
//! have the realistic client instead, which queues and retries.

use experiment::{Fate, Receipt};
use raft::{Body, ClientId, Message, ServerId, ServerSet};
use scenario::Instruction;
use sim::{
    Action, Answer, Client, ClusterAction, Flight, Host, LinkAction, Links, MessageAction, Operation, Packet,
    ServerAction, Status, World,
};

use crate::Player;
use crate::receipts::is_visitors;
use crate::servers::{all_servers, available, has_quorum, sides};
use crate::traffic::will_arrive;

/// A button of free play that records more than its own action.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tap {
    /// [`Player::crash_as_seen`].
    Crash,
    /// [`Player::deliver_requests`], after a request.
    Send,
}

impl Tap {
    /// The button that can record this kind of instruction.
    pub fn recording(instruction: &Instruction) -> Option<Tap> {
        match instruction {
            Instruction::Servers(ServerAction::CrashSynced, _)
            | Instruction::Message(MessageAction::Drop, _) => Some(Tap::Crash),
            Instruction::Message(MessageAction::Deliver, _) => Some(Tap::Send),
            _ => None,
        }
    }

    /// Whether *Crash* or *Send* would take this action in this world.
    pub fn would_take(action: &Action, world: &World) -> bool {
        let flight = |id| world.flights().find(|(other, _)| *other == id).map(|(_, flight)| flight);
        match *action {
            Action::Server(server, ServerAction::CrashSynced) => is_saving_entries(server, world),
            Action::Message(id, MessageAction::Drop) => flight(id)
                .and_then(|flight| sender_if_unsent(flight, world))
                .is_some_and(|sender| world.server(sender).is_none()),
            Action::Message(id, MessageAction::Deliver) => {
                flight(id).is_some_and(|flight| is_hurried(flight, world))
            }
            _ => false,
        }
    }
}

/// Whether a server leads, and its log shows an entry that isn't on its disk yet.
fn is_saving_entries(server: ServerId, world: &World) -> bool {
    let leader = world.host(server).and_then(Host::leading);
    leader.is_some_and(|(state, _)| state.log().durable_index() < state.log().last_index())
}

/// The sender of an AppendEntries that was sent in this instant, so that the picture doesn't show it on its way yet.
fn sender_if_unsent(flight: &Flight, world: &World) -> Option<ServerId> {
    let Packet::Raft(Message { from, body: Body::AppendEntries(_), .. }) = flight.packet else { return None };
    (flight.sent == world.now()).then_some(from)
}

/// Whether a message arrives at once during a pause: a one-shot request or its redirect.
fn is_hurried(flight: &Flight, world: &World) -> bool {
    let is_on_way_to_leader = matches!(
        flight.packet,
        Packet::Request { .. } | Packet::Answer { answer: Answer::NotLeader { .. }, .. }
    );
    is_on_way_to_leader
        && flight.packet.client().is_some_and(Client::is_one_shot)
        && will_arrive(flight, world)
}

impl Player {
    fn has_one_shot_clients(&self) -> bool {
        self.is_free_play() && self.request.client == World::VISITOR && !self.request.is_watched.get()
    }

    /// Notes whether a text of the host page names `C1`, which was the visitor's only client once. Returns the text with the client
    /// of the visitor's latest request in its place.
    pub fn follow_visitor(&self, text: &str) -> String {
        let latest = self
            .receipts()
            .last()
            .map(|receipt| receipt.client)
            .filter(|client| Client::is_one_shot(*client));
        let word = |word: &str| {
            if word != "C1" {
                return word.to_owned();
            }
            self.request.is_watched.set(true);
            format!("C{}", latest.map_or(1, |client| client.0))
        };
        text.split(' ').map(word).collect::<Vec<_>>().join(" ")
    }

    /// Sends the request that the visitor has typed, to this server or else to the best guess.
    pub fn send(&mut self, via: Option<ServerId>) {
        match self.request.operation() {
            Ok(operation) if self.has_one_shot_clients() => {
                self.send_operation(via, operation);
                self.request.count_up();
            }
            _ => self.send_with_retries(via),
        }
    }

    /// Sends the typed request as the chosen realistic client.
    pub fn send_with_retries(&mut self, via: Option<ServerId>) {
        let via = via.or_else(|| self.leader_for_request());
        if self.act_if_possible(self.request.ask(via)) {
            self.request.count_up();
        }
    }

    /// Sends a new request.
    pub fn send_operation(&mut self, via: Option<ServerId>, operation: Operation) {
        if !self.has_one_shot_clients() {
            return self.act(self.request.ask_for(via, operation));
        }
        let (client, is_busy) = self.next_client();
        let give_up = is_busy.then_some(ClusterAction::GiveUp(client));
        let request = ClusterAction::Request { client, via: via.or_else(|| self.best_guess()), operation };
        self.act_all_or_report(give_up.into_iter().chain([request]).map(Action::Cluster).collect());
    }

    /// Whether a request has ended without an answer that says *done*, and no new request has taken its place.
    pub fn can_ask_again(&self, receipt: &Receipt) -> bool {
        let is_repeat =
            |other: &Receipt| receipt.number < other.number && other.operation == receipt.operation;
        matches!(receipt.fate, Fate::Refused | Fate::NoAnswer | Fate::Untold | Fate::Overwritten)
            && (self.may_still_run(receipt) || !self.run.chronicle().receipts().any(is_repeat))
    }

    /// Sends a request again, to the latest leader. One that may still run keeps its serial number, so that a session can skip it (§8).
    pub fn ask_again_for(&mut self, number: u64) {
        let Some(receipt) = self.run.chronicle().receipt(number) else { return };
        let Receipt { client, operation, .. } = *receipt;
        let via = self.world().leader().or_else(|| self.best_guess());
        if self.may_still_run(receipt) {
            self.act(Action::Cluster(ClusterAction::Request { client, via, operation }));
        } else {
            self.send_operation(via, operation);
        }
    }

    fn may_still_run(&self, receipt: &Receipt) -> bool {
        receipt.is_open(self.world()) && receipt.fate != Fate::Overwritten
    }

    /// The first idle one-shot client. If all are busy, the one with the oldest request has to give up.
    fn next_client(&self) -> (ClientId, bool) {
        let world = self.world();
        // In a replay with the rule, a client that has its answer here may still wait.
        let wants_unused = !world.setup().flaws().is_empty();
        let rank =
            |id: &ClientId| match self.run.chronicle().receipts().rfind(|receipt| receipt.client == *id) {
                Some(last) if last.is_open(world) => (true, last.fate != Fate::Overwritten, last.number),
                last => (false, wants_unused && last.is_some(), 0),
            };
        let client = Client::ONE_SHOT
            .map(ClientId)
            .filter(|id| is_visitors(*id))
            .min_by_key(rank)
            .expect("there are such clients");
        (client, rank(&client).0)
    }

    /// Where *Send* goes, if several servers think that they lead.
    pub fn choice_of_leader(&self) -> Option<ServerId> {
        let leaders = self.world().servers_where(&|host| host.leading().is_some());
        if leaders.len() > 1 && self.has_one_shot_clients() { self.best_guess() } else { None }
    }

    /// The server that has answered last, as long as it thinks that it leads and no request waits there. Otherwise the latest leader,
    /// or without one the first server that runs.
    fn best_guess(&self) -> Option<ServerId> {
        let (world, receipts) = (self.world(), self.receipts());
        let running = available(world, all_servers(world));
        let done = receipts.iter().filter(|receipt| receipt.fate == Fate::Done);
        let is_promising = |server: &ServerId| {
            running.contains(*server)
                && world.host(*server).is_some_and(|host| host.leading().is_some())
                && !receipts.iter().any(|receipt| receipt.fate == Fate::Waiting && receipt.server == *server)
        };
        let last = done.max_by_key(|receipt| receipt.changed).map(|receipt| receipt.server);
        // Before any answer, the visitor knows only the earliest leader, however long they wait after a split.
        let earliest =
            world.hosts().iter().filter(|host| host.leading().is_some()).min_by_key(|host| host.term());
        last.or(earliest.map(Host::id)).filter(is_promising).or(world.leader()).or(running.iter().next())
    }

    /// During a pause, takes the one-shot requests and their redirects to their servers, so that the visitor sees them in a log.
    pub fn deliver_requests(&mut self) {
        while !self.is_playing() && self.has_one_shot_clients() {
            let next = self.world().flights().find(|(_, flight)| is_hurried(flight, self.world()));
            let delivery = next.map(|(id, _)| Action::Message(id, MessageAction::Deliver));
            if delivery.is_none_or(|delivery| self.act_without_undo(delivery).is_err()) {
                return;
            }
        }
    }

    /// Crashes a server as the picture shows it: a leader keeps its newest entry, and copies that haven't left yet are never sent.
    pub fn crash_as_seen(&mut self, server: ServerId) {
        let world = self.world();
        if !is_saving_entries(server, world) {
            return self.act(Action::Server(server, ServerAction::Crash));
        }
        let drops = world
            .flights()
            .filter(|(_, flight)| sender_if_unsent(flight, world) == Some(server))
            .map(|(id, _)| Action::Message(id, MessageAction::Drop));
        self.act_all_or_report(
            [Action::Server(server, ServerAction::CrashSynced)].into_iter().chain(drops).collect(),
        );
    }

    /// The server that *Time out* means: a follower, so that repeated taps make several candidates.
    pub fn next_to_time_out(&self) -> ServerId {
        let with = |status| self.world().servers_where(&|host| host.status() == status && !host.is_paused());
        let (followers, candidates) = (with(Status::Follower), with(Status::Candidate));
        followers.iter().next().or(candidates.iter().next()).unwrap_or(ServerId::new(1))
    }

    /// The side that *Split* cuts off: the leader and its neighbors in the ring, so that one line divides the picture. The other side
    /// keeps a majority, if it can.
    pub fn smaller_side(&self) -> ServerSet {
        let (world, all) = (self.world(), all_servers(self.world()));
        let side = |size| {
            all.iter()
                .skip_while(|server| Some(*server) < world.leader())
                .chain(all.iter())
                .take(size)
                .collect()
        };
        let mut sides = (1..=(world.hosts().len() - 1) / 2).rev().map(side);
        sides.find(|side| has_quorum(world, all.difference(*side))).unwrap_or_else(|| side(1))
    }

    /// What undoes a server's *Cut off*, and nothing else.
    pub fn reconnection(&self, server: ServerId) -> Vec<Action> {
        let links = self.run.cut_offs().links_to_heal(server);
        links.into_iter().map(|links| Action::Links(links, LinkAction::Heal)).collect()
    }

    /// What moves a server to another side of the split.
    pub fn joining(&self, server: ServerId, side: ServerSet) -> Action {
        let moved = |other: ServerSet| {
            if other == side { side.union(ServerSet::from_iter([server])) } else { other.without(server) }
        };
        let mut sides: Vec<ServerSet> =
            sides(self.world()).into_iter().map(moved).filter(|side| !side.is_empty()).collect();
        // The largest side needs no name, and gets the servers that are added later.
        let largest = sides.iter().copied().max_by_key(|side| side.len());
        sides.retain(|side| Some(*side) != largest);
        if sides.is_empty() {
            Action::Links(Links::ALL, LinkAction::Heal)
        } else {
            Action::Cluster(ClusterAction::Partition(sides))
        }
    }
}
