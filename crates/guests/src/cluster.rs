//! The servers in our world: passes on what happens to them, and does what they say.

use std::collections::{BTreeMap, VecDeque};

use raft::{ClientId, Duration, ServerId, ServerSet, Time};
use sim::{
    Action, Answer, Ask, ClusterAction, Event, EventKind, MessageId, Operation, Packet, Refused,
    ServerAction, Setup, World,
};
use swarm::{Cluster, Watched};

use crate::line::{self, GuestLine};
use crate::log::GuestLog;
use crate::verdict::{Findings, Wrong, reviewed_findings};

/// A program that writes a new note in each turn must not flood the screen.
const MAX_NOTES: usize = 10;
/// With a turn in each microsecond, a run would take hours.
const MAX_BUSY_TURNS: u32 = 10_000;
/// How long a client with a session waits before it asks another server.
const SESSION_PATIENCE: Duration = Duration::from_millis(500);

/// Runs the programs of the servers.
pub trait Programs {
    /// A run begins, so nothing of the one before may be left: no process, no file, and no time.
    fn begin_run(&mut self) {}

    /// Whether each event is a JSON object that begins with `{"server":`, calls the servers by their numbers from 1, has its
    /// `state` in lower case, and no `time` and no `number`. Such lines need not be parsed twice.
    fn logs_plainly(&self) -> bool {
        false
    }

    /// Whether they execute a command only once, however often it arrives (§8). Then each request has its client's `serial`, a
    /// client asks until it has an answer, and it also asks to `add`.
    fn has_sessions(&self) -> bool {
        false
    }

    /// Starts the program of a server, and passes it its first line. Returns whether it knows simulated time: then its first
    /// line has `wait`.
    ///
    /// # Errors
    ///
    /// Why it can't be used, with its last lines.
    fn start(&mut self, server: ServerId, first: &str) -> Result<bool, String>;

    /// Sends a line to a program's input. Returns what it writes up to a line with `wait`, or nothing in real time.
    ///
    /// # Errors
    ///
    /// What is wrong with the program, with its last lines.
    fn tell(&mut self, server: ServerId, line: &str) -> Result<Vec<String>, String>;

    /// Ends the program of a server, as a crash would.
    fn stop(&mut self, server: ServerId);

    /// Receives the next line that any program writes before this time, or that program's error. Only used in real time.
    fn hear(&mut self, until: Time) -> Option<(Time, ServerId, Result<String, String>)>;

    /// After this many events of the world, and each time their number has doubled, the log is judged, and a mistake ends the run.
    /// By default, a run is judged only at its end.
    fn events_before_first_check(&self) -> u64 {
        u64::MAX
    }

    /// Sees the log each time it is judged, and may replace what went wrong with an earlier mistake.
    fn review(&mut self, _run: &trace::Run, _wrong: &mut Option<Wrong>) {}
}

/// The state of one guest server.
#[derive(Default)]
struct Guest {
    /// What is on its disk.
    disk: String,
    /// The disk write in progress, and the output lines that wait for it.
    writing: Option<(String, VecDeque<GuestLine>)>,
    /// Whether the write has finished while the server is paused.
    has_written: bool,
    /// The messages that wait for the write. `None` passes only the time.
    waiting: VecDeque<Option<String>>,
    /// Requests of other servers that it has not answered, by sender and number.
    open_requests: BTreeMap<(ServerId, u64), String>,
    /// How many of its last turns wanted the next one at once.
    busy_turns: u32,
}

/// Servers of another implementation in our world.
pub(crate) struct GuestCluster<'a> {
    world: World,
    programs: &'a mut dyn Programs,
    /// The number of events after which the log is judged next.
    next_check: u64,
    guests: Vec<Guest>,
    /// The texts of the messages in flight to servers.
    payloads: BTreeMap<MessageId, String>,
    /// The requests that each client has sent, by `msg_id` from 1: the number of its operation, until one is answered.
    requests: BTreeMap<ClientId, Vec<Option<u64>>>,
    pub(crate) log: GuestLog,
    /// Whether the programs know simulated time.
    pub(crate) is_simulated: bool,
    /// What the programs want the user to read, each once.
    pub(crate) notes: Vec<String>,
    /// Whether a client has got an answer since the repair.
    pub(crate) has_answered: bool,
    /// The server whose program has failed, and the error message.
    pub(crate) error: Option<(ServerId, String)>,
    out: Vec<Event>,
}

impl<'a> GuestCluster<'a> {
    pub(crate) fn new(mut setup: Setup, programs: &'a mut dyn Programs) -> GuestCluster<'a> {
        programs.begin_run();
        if programs.has_sessions() {
            (setup.client_attempts, setup.client_patience) = (None, SESSION_PATIENCE);
        }
        let servers = setup.servers;
        let world = World::for_guests(setup).expect("a plan's setup is valid");
        let mut guests = GuestCluster {
            world,
            next_check: programs.events_before_first_check(),
            programs,
            guests: Vec::new(),
            payloads: BTreeMap::new(),
            requests: BTreeMap::new(),
            log: GuestLog::default(),
            is_simulated: true,
            notes: Vec::new(),
            has_answered: false,
            error: None,
            out: Vec::new(),
        };
        guests.guests.resize_with(servers.into(), Guest::default);
        for server in (1..=servers).map(ServerId::new) {
            if guests.error.is_none() {
                guests.start(server);
            }
        }
        guests.handle_events();
        guests
    }

    /// Waits until a client gets an answer. If a request has no effect, the client tries another one.
    pub(crate) fn wait_for_answer(&mut self, client: ClientId, until: Time) {
        self.has_answered = false;
        while !self.has_answered && self.error.is_none() && self.world.now() < until {
            let is_idle =
                self.world.clients().iter().all(|known| known.id() != client || known.call().is_none());
            if is_idle {
                let operation = Operation::parse("get x").expect("it is one");
                let request = ClusterAction::Request { client, via: None, operation };
                // It is only refused if the client has too many requests.
                let _ = self.act(Action::Cluster(request));
            }
            let next = (self.world.now() + Duration::from_millis(100)).min(until);
            self.run(next);
        }
    }

    pub(crate) fn log_so_far(&self) -> String {
        let Setup { seed, servers, .. } = *self.world.setup();
        self.log.finish(&format!("seed {seed}"), servers)
    }

    /// Judges a log of this run, and lets the programs [review](Programs::review) it.
    pub(crate) fn judge(&mut self, log: &str) -> Result<Findings, String> {
        reviewed_findings(log, &mut |run, wrong| self.programs.review(run, wrong))
    }

    /// Ends the run if its log has a mistake. The mistake may cause a storm of messages, and then the end of the run is minutes away.
    fn check_log(&mut self) {
        self.next_check = 2 * self.world.events();
        if let Ok(found) = self.judge(&self.log_so_far())
            && let Some(wrong) = found.wrong
        {
            // The verdict finds the mistake again, and prefers it to this error.
            self.error = Some((ServerId::new(1), wrong.headline));
        }
    }

    // ── What happens to the servers ──

    /// Handles what has just happened in the world.
    fn handle_events(&mut self) {
        if let Some(server) = self.world.woken_guest() {
            self.deliver(server, None);
        }
        // A server that acts makes new events.
        let mut next = 0;
        while next < self.out.len() {
            let kind = self.out[next].kind.clone();
            next += 1;
            self.on_event(kind);
        }
        self.out.clear();
    }

    fn on_event(&mut self, kind: EventKind) {
        self.log.add_world_event(self.world.now(), &kind);
        match kind {
            EventKind::Acted(Action::Server(server, action)) => self.on_action(server, &action),
            EventKind::Sent { id, copy_of: Some(original), .. } => {
                if let Some(text) = self.payloads.get(&original).cloned() {
                    self.payloads.insert(id, text);
                }
            }
            EventKind::Sent {
                id,
                packet: Packet::Request { client, to, serial, ask: Ask::Operation(operation), .. },
                copy_of: None,
            } => {
                // Programs may ignore a request whose number they know, so each attempt has a new one.
                let requests = self.requests.entry(client).or_default();
                requests.push(Some(serial));
                let session = self.programs.has_sessions().then_some(serial);
                self.payloads
                    .insert(id, line::request(client, to, requests.len() as u64, session, operation));
                if session.is_some() {
                    self.log.add_attempt(self.world.now(), client, serial, to);
                }
            }
            EventKind::Lost { id, .. } => drop(self.payloads.remove(&id)),
            EventKind::Arrived { id, packet: Packet::Raft(message) } => {
                if let Some(text) = self.payloads.remove(&id) {
                    self.note_request(message.from, message.to, &text);
                    self.deliver(message.to, Some(text));
                }
            }
            EventKind::Arrived { id, packet: Packet::Request { to, .. } } => {
                if let Some(text) = self.payloads.remove(&id) {
                    self.deliver(to, Some(text));
                }
            }
            EventKind::Synced { server, .. } => {
                if self.world.host(server).is_some_and(sim::Host::is_paused) {
                    self.guest(server).has_written = true;
                } else {
                    self.finish_write(server);
                }
            }
            EventKind::Returned {
                answer: Answer::Done { .. } | Answer::Accepted | Answer::Refused, ..
            } => self.has_answered = true,
            _ => {}
        }
    }

    fn on_action(&mut self, server: ServerId, action: &ServerAction) {
        match action {
            ServerAction::Crash | ServerAction::CrashSynced => {
                self.programs.stop(server);
                self.log.roles.set(server, false);
                let Guest { disk, writing, .. } = std::mem::take(self.guest(server));
                let written = writing.filter(|_| *action == ServerAction::CrashSynced).map(|(text, _)| text);
                self.guest(server).disk = written.unwrap_or(disk);
            }
            ServerAction::Restart => self.start(server),
            ServerAction::Resume if std::mem::take(&mut self.guest(server).has_written) => {
                self.finish_write(server)
            }
            _ => {}
        }
    }

    fn start(&mut self, server: ServerId) {
        self.log.add_start(self.world.now(), server);
        let (servers, seed) = (self.guests.len() as u8, self.world.setup().seed);
        // Each start has its own random numbers.
        let seed = raft::Dice::keyed(seed, &[server.number().into(), self.world.events()]).roll();
        let first = line::init(
            server,
            servers,
            self.local_time(server),
            seed,
            &self.guests[server_index(server)].disk,
        );
        match self.programs.start(server, &first) {
            Ok(is_simulated) => {
                self.is_simulated = is_simulated;
                if is_simulated {
                    self.deliver(server, None);
                }
            }
            Err(error) => self.error = Some((server, error)),
        }
    }

    /// Delivers a message to a server, or only the time. During a disk write, it is queued.
    fn deliver(&mut self, server: ServerId, message: Option<String>) {
        if self.error.is_some() {
            return;
        }
        if self.guests[server_index(server)].writing.is_some() {
            return self.guest(server).waiting.push_back(message);
        }
        let line = match message {
            Some(message) if !self.is_simulated => message,
            message => line::event(self.local_time(server), message.as_deref()),
        };
        match self.programs.tell(server, &line) {
            Ok(lines) => {
                let read = if self.programs.logs_plainly() { GuestLine::read_plain } else { GuestLine::read };
                self.dispatch(server, lines.into_iter().map(read).collect());
            }
            Err(error) => self.error = Some((server, error)),
        }
    }

    // ── What the servers do ──

    fn dispatch(&mut self, server: ServerId, mut lines: VecDeque<GuestLine>) {
        let now = self.world.now();
        while let Some(line) = lines.pop_front() {
            match line {
                GuestLine::Message { to, text, caller } if to.number() as usize <= self.guests.len() => {
                    self.note_reply(server, to, &text);
                    self.log.roles.note_message(server, &text);
                    if let Some(caller) = caller {
                        self.log.names.note_sent(server, to, caller);
                    }
                    let before = self.out.len();
                    self.world.send_as_guest(line::placeholder_packet(server, to), &mut self.out);
                    // A cut link loses it at once.
                    let sent = self.out[before..].iter().find_map(|event| match event.kind {
                        EventKind::Sent { id, copy_of: None, .. } => Some(id),
                        _ => None,
                    });
                    self.payloads.extend(sent.map(|id| (id, text)));
                }
                GuestLine::Answer { client, request, answer } => {
                    let index = (request as usize).wrapping_sub(1);
                    let known = self.requests.get_mut(&client).and_then(|requests| requests.get_mut(index));
                    let Some(known) = known else {
                        let what = format!(
                            "the program answers request {request} of client c{}, which hasn't sent it",
                            client.0
                        );
                        return self.error = Some((server, what));
                    };
                    // Only the first answer counts. A refusal that is repeated would make the client ask again.
                    if let Some(serial) = known.take() {
                        let packet = Packet::Answer { from: server, client, serial, answer };
                        self.world.send_as_guest(packet, &mut self.out);
                    }
                }
                GuestLine::Disk(text) if text != self.guests[server_index(server)].disk => {
                    self.guest(server).writing = Some((text, lines));
                    return self.world.write_as_guest(server);
                }
                GuestLine::Note(note) if self.notes.len() < MAX_NOTES && !self.notes.contains(&note) => {
                    self.notes.push(note);
                }
                GuestLine::Disk(_) | GuestLine::Message { .. } | GuestLine::Note(_) => {}
                GuestLine::Wait(until) => {
                    let wait = until.since(self.local_time(server));
                    let busy_turns = &mut self.guest(server).busy_turns;
                    *busy_turns = if wait == Duration::ZERO { *busy_turns + 1 } else { 0 };
                    if *busy_turns == MAX_BUSY_TURNS {
                        let what = format!(
                            "the program never rests: {MAX_BUSY_TURNS} times in a row, its “wait” wasn't after “now”"
                        );
                        return self.error = Some((server, what));
                    }
                    self.world.wake_guest_in(server, wait.max(Duration::from_micros(1)));
                }
                GuestLine::Event(text) => {
                    self.log.roles.note_plain_event(server, &text);
                    self.log.add_plain(now, &text);
                }
                GuestLine::Log(text) => self.log.add_line(now, server, &text),
            }
        }
    }

    /// A server's disk has finished a write, so the server continues.
    fn finish_write(&mut self, server: ServerId) {
        let Some((disk, lines)) = self.guest(server).writing.take() else { return };
        self.guest(server).disk = disk;
        self.dispatch(server, lines);
        while self.guests[server_index(server)].writing.is_none()
            && let Some(message) = self.guest(server).waiting.pop_front()
        {
            self.deliver(server, message);
        }
    }

    // ── Servers without a log ──

    /// Remembers a request, because its reply tells what the server has decided.
    fn note_request(&mut self, from: ServerId, to: ServerId, text: &str) {
        if !self.log.has_events()
            && let Some(number) = line::number(text, "msg_id")
        {
            self.guest(to).open_requests.insert((from, number), text.to_owned());
        }
    }

    fn note_reply(&mut self, from: ServerId, to: ServerId, text: &str) {
        if !self.log.has_events()
            && let Some(number) = line::number(text, "in_reply_to")
            && let Some(request) = self.guest(from).open_requests.remove(&(to, number))
        {
            self.log.add_reply(self.world.now(), from, to, &request, text);
        }
    }

    // ── Helpers ──

    fn guest(&mut self, server: ServerId) -> &mut Guest {
        &mut self.guests[server_index(server)]
    }

    fn local_time(&self, server: ServerId) -> Time {
        let now = self.world.now();
        self.world.host(server).map_or(now, |host| host.local_time(now))
    }
}

impl Cluster for GuestCluster<'_> {
    fn world(&self) -> &World {
        &self.world
    }

    fn act(&mut self, action: Action) -> Result<(), Refused> {
        self.world.act(action, &mut self.out)?;
        self.handle_events();
        Ok(())
    }

    fn run(&mut self, until: Time) {
        while self.error.is_none() {
            if self.next_check <= self.world.events() {
                self.check_log();
                continue;
            }
            let due = self.world.next_event_at().filter(|at| *at <= until);
            if !self.is_simulated
                && let Some((at, server, received)) = self.programs.hear(due.unwrap_or(until))
            {
                self.world.rest_until(at);
                match received {
                    Ok(text) => self.dispatch(server, [GuestLine::read(text)].into()),
                    Err(error) => self.error = Some((server, error)),
                }
                self.handle_events();
                continue;
            }
            if due.is_none() {
                break;
            }
            self.world.step(&mut self.out);
            self.handle_events();
        }
        self.world.rest_until(until);
    }

    fn is_broken(&self) -> bool {
        self.error.is_some()
    }
}

impl Watched for GuestCluster<'_> {
    fn leaders(&self) -> ServerSet {
        self.log.roles.leaders
    }
}

fn server_index(server: ServerId) -> usize {
    usize::from(server.number()) - 1
}
