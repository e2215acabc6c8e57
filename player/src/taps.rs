//! Implements the buttons of free play (using the cluster outside a lesson). Each press of *Send* must be exactly one request, so each
//! request gets its own "one-shot" client, which never retries. Lessons and scenarios use the realistic client instead, which queues
//! requests and retries them.

use experiment::{Fate, Receipt};
use raft::{Body, ClientId, Message, ServerId, ServerSet};
use scenario::Instruction;
use sim::{
    Action, Answer, Client, ClusterAction, Endpoint, Flight, Host, LinkAction, Links, MessageAction,
    Operation, Packet, ServerAction, Status, World,
};

use crate::Player;
use crate::receipts::is_visitors;
use crate::run::MAX_EVENTS_PER_FRAME;
use crate::servers::{all_servers, available, has_quorum, sides};
use crate::traffic::will_arrive;

/// A button that records extra simulator actions in addition to its main action. These buttons are used in free play (outside lessons).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tap {
    /// The *Crash* button, which can also drop messages; see [`Player::crash_as_seen`].
    Crash,
    /// The *Send* button, which can also deliver the request; see [`Player::deliver_requests`].
    Send,
}

impl Tap {
    /// The button, *Crash* or *Send*, that may have recorded `instruction` as one of its extra actions. `None` if neither button records
    /// this kind of instruction.
    pub fn recording(instruction: &Instruction) -> Option<Tap> {
        match instruction {
            Instruction::Servers(ServerAction::CrashSynced, _)
            | Instruction::Message(MessageAction::Drop, _) => Some(Tap::Crash),
            Instruction::Message(MessageAction::Deliver, _) => Some(Tap::Send),
            _ => None,
        }
    }

    /// Whether `action` is one of the extra actions that the *Crash* or *Send* button would record in the current state of `world`.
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

/// Whether `server` is a leader whose log has an entry that isn't on its disk yet.
fn is_saving_entries(server: ServerId, world: &World) -> bool {
    let leader = world.host(server).and_then(Host::leading);
    leader.is_some_and(|(state, _)| state.log().durable_index() < state.log().last_index())
}

/// The sender of `flight`, if it is an AppendEntries that was sent at this very instant. The picture doesn't show such a message in
/// transit yet.
fn sender_if_unsent(flight: &Flight, world: &World) -> Option<ServerId> {
    let Packet::Raft(Message { from, body: Body::AppendEntries(_), .. }) = flight.packet else { return None };
    (flight.sent == world.now()).then_some(from)
}

/// Whether `flight` should be delivered immediately if playback is paused. This is true for a request from a client that the *Send* button
/// uses (a one-shot client, which never retries), and for the `NotLeader` answer that redirects such a request.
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

    /// Rewrites a text from the host page, such as a condition, so that `C1` refers to the client of the visitor's latest request.
    /// The *Send* button uses several clients, but host pages may assume that `C1` is the visitor's only client. If the text mentions `C1`,
    /// the visitor's later requests are also sent from `C1`.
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

    /// Sends the request that the visitor has typed to `via`, or else to the server that is most likely the leader.
    pub fn send(&mut self, via: Option<ServerId>) {
        match self.request.operation() {
            Ok(operation) if self.has_one_shot_clients() => {
                self.send_operation(via, operation);
                self.request.count_up();
            }
            _ => self.send_with_retries(via),
        }
    }

    /// Sends the typed request from the selected client, which queues and retries requests like a real client.
    pub fn send_with_retries(&mut self, via: Option<ServerId>) {
        let via = via.or_else(|| self.leader_for_request());
        if self.act_if_possible(self.request.ask(via)) {
            self.request.count_up();
        }
    }

    /// Sends `operation` as a new request to `via`, or else to the server that is most likely the leader.
    pub fn send_operation(&mut self, via: Option<ServerId>, operation: Operation) {
        if !self.has_one_shot_clients() {
            return self.act(self.request.ask_for(via, operation));
        }
        let (client, is_busy) = self.next_client();
        let give_up = is_busy.then_some(ClusterAction::GiveUp(client));
        let request = ClusterAction::Request { client, via: via.or_else(|| self.best_guess()), operation };
        self.act_all_or_report(give_up.into_iter().chain([request]).map(Action::Cluster).collect());
    }

    /// Whether the visitor can resend the request that `receipt` records. The request must have ended without a successful answer. If the
    /// visitor has since sent the same operation as a new request, there is a second condition: the cluster must still be able to apply the
    /// old request.
    pub fn can_ask_again(&self, receipt: &Receipt) -> bool {
        let is_repeat =
            |other: &Receipt| receipt.number < other.number && other.operation == receipt.operation;
        matches!(receipt.fate, Fate::Refused | Fate::NoAnswer | Fate::Untold | Fate::Overwritten)
            && (self.may_still_run(receipt) || !self.run.chronicle().receipts().any(is_repeat))
    }

    /// Resends a request to the latest leader. If the original request may still be applied, the retry keeps its serial number, so that
    /// a client session can skip the duplicate (§8).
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

    /// Chooses a one-shot client (a client that never retries) for the next request, and also returns whether that client is busy. Prefers
    /// the first idle client. If all are busy, chooses the client with the oldest request. That client then has to give up its request.
    fn next_client(&self) -> (ClientId, bool) {
        let world = self.world();
        // While a flaw (a deliberate bug) is on, prefer an unused client, because the run may later be replayed without the flaw. A client
        // that got its answer in this run may still be waiting in that replay.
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

    /// The server that the *Send* button would send to, if several servers think that they are the leader.
    pub fn choice_of_leader(&self) -> Option<ServerId> {
        let leaders = self.world().servers_where(&|host| host.leading().is_some());
        if leaders.len() > 1 && self.has_one_shot_clients() { self.best_guess() } else { None }
    }

    /// Guesses where to send a request. Prefers the server that answered most recently, as long as it still thinks that it is the
    /// leader and no request is waiting there. Otherwise chooses the latest leader, or the first running server if there is no leader.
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
        // Until a request has been answered, prefer the leader with the lowest term. If a partition has produced a second leader, the
        // visitor's client only knows of the old leader, no matter how much time has passed.
        let earliest =
            world.hosts().iter().filter(|host| host.leading().is_some()).min_by_key(|host| host.term());
        last.or(earliest.map(Host::id)).filter(is_promising).or(world.leader()).or(running.iter().next())
    }

    /// While playback is paused, immediately delivers the requests from the *Send* button and any `NotLeader` redirects, so that the
    /// visitor sees each request appear in a log. This only applies to one-shot clients, which never retry.
    pub fn deliver_requests(&mut self) {
        while !self.is_playing() && self.has_one_shot_clients() {
            let next = self.world().flights().find(|(_, flight)| is_hurried(flight, self.world()));
            let delivery = next.map(|(id, _)| Action::Message(id, MessageAction::Deliver));
            if delivery.is_none_or(|delivery| self.act_without_undo(delivery).is_err()) {
                return;
            }
        }
    }

    /// Crashes a server so that the result matches what the picture shows. A leader keeps its newest entry even if the entry wasn't on
    /// its disk yet, and AppendEntries messages that haven't visibly left the leader are dropped.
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

    /// Makes all election timers expire at once. In free play, the last messages of a crashed leader arrive first, because they would
    /// restart the timers with random lengths again.
    pub fn align_timers(&mut self) {
        let world = self.world();
        let is_from_crashed = |flight: &Flight| matches!(flight.packet.from(), Endpoint::Server(sender) if world.server(sender).is_none());
        // On a slow network, the election could begin before those messages have arrived.
        let limit = world.now() + world.setup().config.heartbeat_interval;
        let flights = world.flights().map(|(_, flight)| flight);
        let last_arrival = flights
            .filter(|flight| is_from_crashed(flight) && flight.held.is_none() && flight.arrives <= limit)
            .map(|flight| flight.arrives)
            .max();
        if let Some(time) = last_arrival.filter(|_| self.is_free_play()) {
            self.stop();
            self.run.run_until(time, MAX_EVENTS_PER_FRAME);
        }
        self.act(Action::Cluster(ClusterAction::LineUpTimers));
    }

    /// The server that the *Time out* button acts on. Followers are preferred, so that repeated presses create several candidates.
    pub fn next_to_time_out(&self) -> ServerId {
        let with = |status| self.world().servers_where(&|host| host.status() == status && !host.is_paused());
        let (followers, candidates) = (with(Status::Follower), with(Status::Candidate));
        followers.iter().next().or(candidates.iter().next()).unwrap_or(ServerId::new(1))
    }

    /// The servers that the *Split* button cuts off: the leader and its neighbors in the ring of servers, so that a single line divides
    /// the picture. If possible, the other side keeps a majority.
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

    /// The actions that heal the links that the *Cut off* button has cut for `server`. Other cut links stay cut.
    pub fn reconnection(&self, server: ServerId) -> Vec<Action> {
        let links = self.run.cut_offs().links_to_heal(server);
        links.into_iter().map(|links| Action::Links(links, LinkAction::Heal)).collect()
    }

    /// The action that moves `server` to another `side` of the network partition.
    pub fn joining(&self, server: ServerId, side: ServerSet) -> Action {
        let moved = |other: ServerSet| {
            if other == side { side.union(ServerSet::from_iter([server])) } else { other.without(server) }
        };
        let mut sides: Vec<ServerSet> =
            sides(self.world()).into_iter().map(moved).filter(|side| !side.is_empty()).collect();
        // The partition doesn't have to list the largest side. Leaving it out means that servers that are added later join that side.
        let largest = sides.iter().copied().max_by_key(|side| side.len());
        sides.retain(|side| Some(*side) != largest);
        if sides.is_empty() {
            Action::Links(Links::ALL, LinkAction::Heal)
        } else {
            Action::Cluster(ClusterAction::Partition(sides))
        }
    }
}
