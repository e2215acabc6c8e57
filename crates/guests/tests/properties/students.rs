//! A correct Raft like `lab/examples/raft.py`, with the habits of other programs. Its servers run in memory, so that
//! thousands of runs take seconds. It can also have a [`Bug`].

use std::collections::{BTreeMap, BTreeSet};

use guests::Programs;
use raft::{Dice, ServerId, Time};
use serde_json::{Map, Value, json};

/// What Raft leaves open. Each program decides for itself.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Habits {
    /// It takes a snapshot after every fifth entry (§7).
    pub(crate) snapshots: bool,
    /// A leader sends new entries while it writes them to its own disk (thesis 10.2.1).
    pub(crate) sends_first: bool,
    /// A leader begins its term with an entry (thesis 6.4).
    pub(crate) no_op: bool,
    /// A server ignores candidates while it hears from a leader (thesis 4.2.3).
    pub(crate) is_loyal: bool,
    /// A leader tells followers at once that an entry is committed.
    pub(crate) commits_loudly: bool,
    /// It doesn't log how it handles replies.
    pub(crate) is_terse: bool,
    /// It repeats its answers, sends messages of unknown types, and writes lines that aren't JSON.
    pub(crate) babbles: bool,
    /// What it logs as its vote before it has voted.
    pub(crate) no_vote: Option<i64>,
    /// Its log has a placeholder with this term: from the start, or only after a snapshot.
    pub(crate) placeholder: Placeholder,
    /// It refuses entries that begin before its snapshot, and says what it needs instead.
    pub(crate) refuses_covered: bool,
    /// It fills in the term of a reply only if it refuses.
    pub(crate) omits_term: bool,
    /// It counts servers from 0: nowhere, in its messages and in what it logs about others, or everywhere.
    pub(crate) counts_from_0: [bool; 2],
    /// It logs nothing, so only its messages are judged.
    pub(crate) is_silent: bool,
    /// It sometimes says that a request may or may not have had an effect, with one of Maelstrom's indefinite errors.
    pub(crate) is_unsure: bool,
    /// It ignores a request whose `msg_id` it knows.
    pub(crate) knows_requests: bool,
    /// It ignores a reply to a request of an earlier term or role before it looks at the reply's term. That does no harm.
    pub(crate) ignores_late_replies: bool,
    /// How it logs the commands of its entries.
    pub(crate) commands: Commands,
    /// An adapter writes its log: one line at the end of each turn in which something has happened.
    pub(crate) is_watched: bool,
    /// If a timeout and a message are due in the same turn, the timeout comes first.
    pub(crate) times_out_first: bool,
    /// It asks for pre-votes, and calls itself a candidate meanwhile (thesis 9.6).
    pub(crate) pre_votes: bool,
    /// It logs in the middle of a change: before it raises its term, records its vote, or follows a leader.
    pub(crate) logs_early: bool,
    /// It takes the leader of a term for its vote, if it has none.
    pub(crate) votes_for_leader: bool,
    /// When it saves a change.
    pub(crate) saves: Saves,
    /// It refuses a repeated request of the candidate that has its vote. That does no harm.
    pub(crate) refuses_again: bool,
    /// It looks at its clock every 20 ms, so its `wait` doesn't show its timer.
    pub(crate) polls: bool,
    /// A leader steps down if it hasn't heard from a majority for an election timeout (thesis 6.2).
    pub(crate) checks_quorum: bool,
    /// What is wrong with it.
    pub(crate) bug: Option<Bug>,
}

/// When a server saves a change. Figure 2 only asks for that before it responds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Saves {
    AtOnce,
    /// Only before it sends something, or logs its reply.
    BeforeItReplies,
    /// Only before it sends something, so after it has logged its reply.
    BeforeItSends,
    /// Only before it sends or logs something.
    BeforeItLogs,
}

/// Where a log has the commands of entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Commands {
    Nowhere,
    /// In `commands`, as texts. Many are the same.
    Listed,
    /// In the items of `log`.
    InEntries,
}

/// A mistake that beginners make.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Bug {
    /// A leader that steps down keeps its vote in the new term.
    KeepsVote,
    /// A candidate takes the entries of a leader, but stays a candidate.
    StaysCandidate,
    /// It grants votes without writing them down.
    RecordsNoVote,
    /// A candidate doesn't raise its term.
    KeepsTerm,
    /// A follower with an empty log confirms whatever it gets, and commits what the leader has.
    ConfirmsWhenEmpty,
    /// A leader that has several entries for a follower leaves out the first one.
    SkipsEntry,
    /// It restarts without its vote.
    LosesVote,
    /// It restarts without its log.
    LosesLog,
    /// A candidate needs only half of the votes.
    HalfIsEnough,
    /// A leader counts a reply to a request of an earlier term.
    CountsLateReply,
    /// A leader commits an entry of an earlier term by counting.
    CommitsOldTerm,
    /// A follower deletes all that follows the entries of a request.
    CutsAfterNewEntries,
    /// It restarts without the last three entries.
    LosesLastEntries,
    /// It restarts without its snapshot and its log.
    LosesSnapshot,
    /// It keeps the entries after a leader's snapshot, even if they conflict with it.
    KeepsTailAfterSnapshot,
    /// It installs a snapshot that is older than what it has committed, and discards its log.
    InstallsOldSnapshot,
    /// A leader answers reads without asking a majority.
    ReadsAlone,
    /// It becomes a follower for an AppendEntries of an older term.
    YieldsToOlderTerm,
    /// It restarts its timer for an AppendEntries of an older term.
    WaitsForDeposedLeader,
    /// It restarts its timer for each RequestVote.
    WaitsForRefusedCandidate,
    /// It restarts its timer only for an AppendEntries that fits its log.
    WaitsOnlyIfEntriesFit,
    /// A leader answers each reply with a new request.
    NeverPauses,
    /// As with `CutsAfterNewEntries` and `NeverPauses` together.
    CutsAndNeverPauses,
}

/// Whether the log has an entry in front of the first one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Placeholder {
    None,
    Always(i64),
    AfterSnapshot,
}

impl Habits {
    pub(crate) fn new(seed: u64) -> Habits {
        let mut dice = Dice::keyed(seed, &[1]);
        let no_vote = [None, Some(-1), Some(-12_345), Some(4_294_967_295)][dice.below(4) as usize];
        let placeholder =
            [Placeholder::None, Placeholder::Always(0), Placeholder::Always(-1), Placeholder::AfterSnapshot];
        let placeholder = placeholder[dice.below(4) as usize];
        let mut flip = || dice.below(3) == 0;
        Habits {
            no_vote,
            placeholder,
            snapshots: flip(),
            sends_first: flip(),
            no_op: flip(),
            is_loyal: flip(),
            commits_loudly: flip(),
            is_terse: flip(),
            babbles: flip(),
            refuses_covered: flip(),
            omits_term: flip(),
            is_silent: flip(),
            is_unsure: flip(),
            knows_requests: flip(),
            counts_from_0: [[false; 2], [true, false], [true; 2]][dice.below(3) as usize],
            commands: [Commands::Nowhere, Commands::Listed, Commands::InEntries][dice.below(3) as usize],
            ignores_late_replies: dice.below(3) == 0,
            is_watched: dice.below(3) == 0,
            times_out_first: dice.below(2) == 0,
            pre_votes: dice.below(4) == 0,
            logs_early: dice.below(4) == 0,
            votes_for_leader: dice.below(4) == 0,
            saves: [Saves::AtOnce, Saves::BeforeItReplies, Saves::BeforeItSends][dice.below(3) as usize],
            refuses_again: dice.below(4) == 0,
            polls: false,
            checks_quorum: false,
            bug: None,
        }
    }
}

/// The servers of a cluster.
pub(crate) struct Students {
    habits: Habits,
    running: BTreeMap<ServerId, Raft>,
}

impl Students {
    pub(crate) fn new(habits: Habits) -> Students {
        Students { habits, running: BTreeMap::new() }
    }
}

impl Programs for Students {
    fn start(&mut self, server: ServerId, first: &str) -> Result<bool, String> {
        self.running.insert(server, Raft::new(self.habits, &parsed(first)));
        Ok(true)
    }

    fn tell(&mut self, server: ServerId, line: &str) -> Result<Vec<String>, String> {
        let raft = self.running.get_mut(&server).expect("it runs");
        let event = parsed(line);
        raft.now = number(&event["now"]);
        if raft.habits.times_out_first {
            raft.on_time();
        }
        if !event["message"].is_null() {
            raft.receive(&event["message"]);
        }
        raft.on_time();
        if let Some(event) = raft.unlogged.take() {
            raft.write_event(event);
        }
        let wait = if raft.habits.polls { raft.now + 20_000 } else { raft.due_at };
        raft.print(&json!({ "wait": wait }));
        Ok(std::mem::take(&mut raft.said))
    }

    fn stop(&mut self, server: ServerId) {
        self.running.remove(&server);
    }

    fn hear(&mut self, _: Time) -> Option<(Time, ServerId, Result<String, String>)> {
        None
    }
}

#[derive(PartialEq, Eq, Clone, Copy)]
enum Role {
    Follower,
    PreCandidate,
    Candidate,
    Leader,
}

/// An entry with its term and the client's message, or null.
type Entry = (u64, Value);

struct Raft {
    habits: Habits,
    id: String,
    peers: Vec<String>,
    now: u64,
    dice: Dice,
    said: Vec<String>,
    /// The event that an adapter logs at the end of this turn.
    unlogged: Option<Value>,
    /// The requests of clients, by client and `msg_id`.
    requests: BTreeSet<(String, u64)>,
    /// The number of its messages to other servers.
    sent: u64,
    /// When a leader sends a heartbeat, and another server starts an election.
    due_at: u64,
    /// Until then, it ignores candidates.
    loyal_until: u64,
    /// Whether it has a change that it will save before it sends something.
    is_unsaved: bool,
    // On disk.
    term: u64,
    vote: Option<String>,
    log: Vec<Entry>,
    /// The last entry in the snapshot.
    start: u64,
    start_term: u64,
    kept: BTreeMap<u64, i64>,
    // In memory.
    role: Role,
    commit: u64,
    applied: u64,
    values: BTreeMap<u64, i64>,
    votes: BTreeSet<String>,
    next: BTreeMap<String, u64>,
    matched: BTreeMap<String, u64>,
    /// When a leader has last heard from each follower.
    heard: BTreeMap<String, u64>,
}

impl Raft {
    fn new(habits: Habits, first: &Value) -> Raft {
        let body = &first["body"];
        let (id, disk) = (text(&first["dest"]), text(&first["disk"]));
        let disk = if disk.is_empty() { json!([0, null, [], 0, 0, []]) } else { parsed(&disk) };
        let start = number(&disk[3]);
        let kept: BTreeMap<u64, i64> =
            list(&disk[5]).iter().map(|pair| (number(&pair[0]), value(&pair[1]))).collect();
        let mut raft = Raft {
            habits,
            peers: list(&body["node_ids"]).iter().map(text).filter(|peer| *peer != id).collect(),
            id,
            now: number(&first["now"]),
            dice: Dice::keyed(number(&first["seed"]), &[2]),
            said: Vec::new(),
            unlogged: None,
            requests: BTreeSet::new(),
            sent: number(&first["now"]),
            due_at: 0,
            loyal_until: 0,
            is_unsaved: false,
            term: number(&disk[0]),
            vote: disk[1].as_str().map(str::to_owned),
            log: entries(&disk[2]),
            start,
            start_term: number(&disk[4]),
            values: kept.clone(),
            kept,
            role: Role::Follower,
            commit: start,
            applied: start,
            votes: BTreeSet::new(),
            next: BTreeMap::new(),
            matched: BTreeMap::new(),
            heard: BTreeMap::new(),
        };
        raft.vote = raft.vote.take().filter(|_| habits.bug != Some(Bug::LosesVote));
        if raft.has(Bug::LosesLog) {
            raft.log.clear();
        }
        if raft.has(Bug::LosesLastEntries) {
            raft.log.truncate(raft.log.len().saturating_sub(3));
        }
        if raft.has(Bug::LosesSnapshot) && 0 < start {
            (raft.start, raft.start_term, raft.commit, raft.applied, raft.log) = (0, 0, 0, 0, Vec::new());
        }
        if 0 < raft.term {
            // It may have replied to a leader just before it crashed (thesis 6.4.1).
            raft.loyal_until = raft.now + 300_000;
        }
        raft.restart_timer();
        raft.write_event(json!({ "event": "start" }));
        raft
    }

    // ── Figure 2: rules for servers ──

    fn has(&self, bug: Bug) -> bool {
        self.habits.bug == Some(bug)
    }

    fn restart_timer(&mut self) {
        self.due_at = self.now + 300_000 + self.dice.below(300_000);
    }

    fn persist(&mut self) {
        self.is_unsaved = true;
        if self.habits.saves == Saves::AtOnce {
            self.save();
        }
    }

    fn save(&mut self) {
        if !std::mem::take(&mut self.is_unsaved) {
            return;
        }
        let kept: Vec<(&u64, &i64)> = self.kept.iter().collect();
        let disk = json!([self.term, self.vote, self.log, self.start, self.start_term, kept]).to_string();
        self.print(&json!({ "disk": disk }));
    }

    fn observe(&mut self, term: u64) {
        if self.term < term {
            let vote = self.vote.take().filter(|_| self.has(Bug::KeepsVote) && self.role == Role::Leader);
            (self.term, self.vote, self.role) = (term, vote, Role::Follower);
            self.restart_timer();
            self.persist();
        }
    }

    fn last(&self) -> (u64, u64) {
        let last = self.start + self.log.len() as u64;
        (self.term_at(last).unwrap_or_default(), last)
    }

    fn term_at(&self, index: u64) -> Option<u64> {
        if index == self.start {
            return Some(self.start_term);
        }
        self.log.get(index.checked_sub(self.start + 1)? as usize).map(|(term, _)| *term)
    }

    fn on_time(&mut self) {
        let heard = self.heard.values().filter(|at| self.now < **at + 300_000).count();
        if self.habits.checks_quorum && self.role == Role::Leader && 2 * heard < self.peers.len() {
            self.role = Role::Follower;
            self.restart_timer();
            self.trace(json!({}));
        }
        if self.now < self.due_at {
            return;
        }
        if self.role == Role::Leader {
            return self.replicate();
        }
        if self.habits.pre_votes {
            self.role = Role::PreCandidate;
            return self.ask_for_votes(self.term + 1);
        }
        self.start_election();
    }

    fn start_election(&mut self) {
        self.role = Role::Candidate;
        if self.habits.logs_early {
            self.trace(json!({}));
        }
        self.term += u64::from(!self.has(Bug::KeepsTerm));
        self.vote = Some(self.id.clone());
        self.persist();
        self.ask_for_votes(self.term);
    }

    fn ask_for_votes(&mut self, term: u64) {
        self.votes = [self.id.clone()].into();
        self.restart_timer();
        self.trace(json!({}));
        let (last_term, last) = self.last();
        let mut args = json!({ "term": term, "candidateId": self.called(&self.id), "lastLogIndex": last, "lastLogTerm": last_term });
        if self.role == Role::PreCandidate {
            args["preVote"] = true.into();
        }
        for peer in self.peers.clone() {
            self.send(&peer, &json!({ "type": "RequestVote", "args": args }));
        }
        self.count_votes();
    }

    fn count_votes(&mut self) {
        if 2 * self.votes.len() + usize::from(self.has(Bug::HalfIsEnough)) <= self.peers.len() + 1 {
            return;
        }
        if self.role == Role::PreCandidate {
            return self.start_election();
        }
        self.role = Role::Leader;
        let (_, last) = self.last();
        self.next = self.peers.iter().map(|peer| (peer.clone(), last + 1)).collect();
        self.matched = self.peers.iter().map(|peer| (peer.clone(), 0)).collect();
        self.heard = self.peers.iter().map(|peer| (peer.clone(), self.now)).collect();
        if self.habits.no_op {
            self.log.push((self.term, Value::Null));
            self.persist();
        }
        self.trace(json!({}));
        self.replicate();
    }

    fn replicate(&mut self) {
        self.due_at = self.now + 100_000;
        self.send_entries(self.peers.clone());
    }

    fn send_entries(&mut self, peers: Vec<String>) {
        for peer in peers {
            let previous = self.next[&peer] - 1;
            let Some(previous_term) = self.term_at(previous) else {
                let (term, start_term) = (self.term, self.start_term);
                let args = json!({ "term": term, "leaderId": self.called(&self.id), "lastIncludedIndex": self.start, "lastIncludedTerm": start_term });
                let kept: Vec<(&u64, &i64)> = self.kept.iter().collect();
                let message = json!({ "type": "InstallSnapshot", "args": args, "data": kept });
                self.send(&peer, &message);
                continue;
            };
            let entries = &self.log[(previous - self.start) as usize..];
            let entries = &entries[usize::from(self.has(Bug::SkipsEntry) && 1 < entries.len())..];
            let args = json!({
                "term": self.term,
                "leaderId": self.called(&self.id),
                "prevLogIndex": previous,
                "prevLogTerm": previous_term,
                "entries": entries.iter().map(|(term, request)| json!({ "term": term, "request": request })).collect::<Vec<_>>(),
                "leaderCommit": self.commit,
            });
            self.send(&peer, &json!({ "type": "AppendEntries", "args": args }));
        }
        self.advance();
    }

    fn advance(&mut self) {
        let (_, last) = self.last();
        for index in (self.commit + 1..=last).rev() {
            let count = 1 + self.matched.values().filter(|matched| index <= **matched).count();
            if (self.term_at(index) == Some(self.term) || self.has(Bug::CommitsOldTerm))
                && self.peers.len() + 1 < 2 * count
            {
                self.commit = index;
                self.apply();
                self.trace(json!({}));
                if self.habits.commits_loudly {
                    self.replicate();
                }
                return;
            }
        }
    }

    fn apply(&mut self) {
        while self.applied < self.commit.min(self.last().1) {
            self.applied += 1;
            let (_, request) = self.log[(self.applied - self.start - 1) as usize].clone();
            let body = &request["body"];
            let key = number(&body["key"]);
            let before = self.values.get(&key).copied();
            let answer = match body["type"].as_str() {
                None => continue,
                Some("write") => {
                    self.values.insert(key, value(&body["value"]));
                    json!({ "type": "write_ok" })
                }
                Some("cas") if before == Some(value(&body["from"])) => {
                    self.values.insert(key, value(&body["to"]));
                    json!({ "type": "cas_ok" })
                }
                Some("cas") if before.is_some() => json!({ "type": "error", "code": 22 }),
                _ => match before {
                    Some(value) => json!({ "type": "read_ok", "value": value }),
                    None => json!({ "type": "error", "code": 20 }),
                },
            };
            if self.role == Role::Leader {
                let is_unsure = self.habits.is_unsure && self.dice.below(4) == 0;
                let code = [0, 13, 99, 1_000][self.dice.below(4) as usize];
                let answer = if is_unsure { json!({ "type": "error", "code": code }) } else { answer };
                self.reply(&request, answer);
            }
        }
        if self.habits.snapshots && self.start + 5 <= self.applied {
            self.start_term = self.term_at(self.applied).expect("it is in the log");
            self.log.drain(..(self.applied - self.start) as usize);
            (self.start, self.kept) = (self.applied, self.values.clone());
            self.persist();
        }
    }

    // ── Figure 2: RPCs ──

    fn request_vote(&mut self, args: &Value) -> bool {
        let (term, candidate) = (number(&args["term"]), known(&args["candidateId"]));
        if self.habits.is_loyal && self.term < term && self.now < self.loyal_until {
            return false;
        }
        let is_current = self.last() <= (number(&args["lastLogTerm"]), number(&args["lastLogIndex"]));
        if args["preVote"] == true {
            return self.term < term
                && is_current
                && self.role != Role::Leader
                && self.loyal_until <= self.now;
        }
        self.observe(term);
        if self.has(Bug::WaitsForRefusedCandidate) && self.role != Role::Leader {
            self.restart_timer();
        }
        let is_free = self.vote.as_ref().is_none_or(|vote| *vote == candidate && !self.habits.refuses_again);
        let granted = term == self.term && is_free && is_current;
        if granted {
            if !self.has(Bug::RecordsNoVote) {
                self.vote = Some(candidate);
            }
            self.persist();
            self.restart_timer();
        }
        granted
    }

    /// Whether a request comes from the leader of this term.
    fn follows(&mut self, args: &Value) -> bool {
        let term = number(&args["term"]);
        self.observe(term);
        if term < self.term {
            if self.has(Bug::YieldsToOlderTerm) {
                self.role = Role::Follower;
            }
            if self.has(Bug::WaitsForDeposedLeader) && self.role != Role::Leader {
                self.restart_timer();
            }
            return false;
        }
        if !self.has(Bug::StaysCandidate) {
            self.role = Role::Follower;
        }
        if self.habits.votes_for_leader && self.vote.is_none() {
            self.vote = Some(known(&args["leaderId"]));
            self.persist();
        }
        self.loyal_until = self.now + 300_000;
        if !self.has(Bug::WaitsOnlyIfEntriesFit) || self.term_at(number(&args["prevLogIndex"])).is_some() {
            self.restart_timer();
        }
        true
    }

    fn append_entries(&mut self, args: &Value) -> bool {
        if !self.follows(args) {
            return false;
        }
        let previous = number(&args["prevLogIndex"]);
        if self.habits.refuses_covered && previous < self.start {
            return false;
        }
        let new = entries(&args["entries"]);
        let last_new = previous + new.len() as u64;
        if self.has(Bug::ConfirmsWhenEmpty) && self.last().1 == 0 && 0 < previous {
            self.commit = number(&args["leaderCommit"]);
            return true;
        }
        // What the snapshot has is committed, so it is the same.
        if self.start <= previous && self.term_at(previous) != Some(number(&args["prevLogTerm"])) {
            return false;
        }
        for (index, entry) in (previous + 1..).zip(new) {
            if self.start < index && self.term_at(index) != Some(entry.0) {
                self.log.truncate((index - self.start - 1) as usize);
                self.log.push(entry);
            }
        }
        if self.has(Bug::CutsAfterNewEntries) || self.has(Bug::CutsAndNeverPauses) {
            self.log.truncate(last_new.max(self.commit).saturating_sub(self.start) as usize);
        }
        self.persist();
        self.commit = self.commit.max(number(&args["leaderCommit"]).min(last_new));
        self.apply();
        true
    }

    fn install_snapshot(&mut self, args: &Value, data: &Value) {
        let (last, last_term) = (number(&args["lastIncludedIndex"]), number(&args["lastIncludedTerm"]));
        if !self.follows(args) || last <= self.commit && !self.has(Bug::InstallsOldSnapshot) {
            return;
        }
        let has_it = self.commit < last
            && self
                .term_at(last)
                .is_some_and(|term| term == last_term || self.has(Bug::KeepsTailAfterSnapshot));
        self.log = if has_it { self.log.split_off((last - self.start) as usize) } else { Vec::new() };
        (self.start, self.start_term, self.commit, self.applied) = (last, last_term, last, last);
        self.kept = list(data).iter().map(|pair| (number(&pair[0]), value(&pair[1]))).collect();
        self.values = self.kept.clone();
        self.persist();
    }

    fn on_result(&mut self, peer: &str, kind: &str, args: &Value, result: &Value) {
        let is_current = number(&args["term"]) == self.term;
        let is_good = result["voteGranted"] == true || result["success"] == true || kind == "InstallSnapshot";
        let is_asking = match args["preVote"] == true {
            true => self.role == Role::PreCandidate && number(&args["term"]) == self.term + 1,
            false => self.role == Role::Candidate && is_current,
        };
        if kind == "RequestVote" && is_asking && is_good {
            self.votes.insert(peer.to_owned());
            self.count_votes();
        } else if kind != "RequestVote"
            && self.role == Role::Leader
            && (is_current || is_good && self.has(Bug::CountsLateReply))
        {
            self.heard.insert(peer.to_owned(), self.now);
            let next = self.next.get_mut(peer).expect("it is a peer");
            let previous = number(&args["prevLogIndex"]);
            if !is_good {
                *next = result["needs"].as_u64().unwrap_or((*next - 1).min(previous).max(1));
                return;
            }
            let matched = self.matched.get_mut(peer).expect("it is a peer");
            let last = number(&args["lastIncludedIndex"]).max(previous + list(&args["entries"]).len() as u64);
            *matched = last.max(*matched);
            *next = (*matched).min(self.start + self.log.len() as u64) + 1;
            self.advance();
            if self.has(Bug::NeverPauses) || self.has(Bug::CutsAndNeverPauses) {
                self.send_entries(vec![peer.to_owned()]);
            }
        }
    }

    // ── Messages ──

    fn receive(&mut self, message: &Value) {
        let body = &message["body"];
        let (from, kind, args) = (text(&message["src"]), text(&body["type"]), &body["args"]);
        if ["read", "write", "cas"].contains(&&*kind) {
            if self.habits.knows_requests && !self.requests.insert((from, number(&body["msg_id"]))) {
                return;
            }
            if self.role != Role::Leader {
                return self.reply(message, json!({ "type": "error", "code": 11 }));
            }
            if kind == "read" && self.has(Bug::ReadsAlone) && self.term_at(self.commit) == Some(self.term) {
                let value = self.values.get(&number(&body["key"]));
                let answer = value.map_or(
                    json!({ "type": "error", "code": 20 }),
                    |value| json!({ "type": "read_ok", "value": value }),
                );
                return self.reply(message, answer);
            }
            self.log.push((self.term, message.clone()));
            if self.habits.sends_first {
                self.replicate();
                self.persist();
                return self.trace(json!({}));
            }
            self.persist();
            self.trace(json!({}));
            return self.replicate();
        }
        if let Some(result) = body.get("result") {
            let is_late = number(&args["term"]) < self.term || self.role == Role::Follower;
            let is_pre_vote = args["preVote"] == true && result["voteGranted"] == true;
            if !(is_pre_vote || is_late && self.habits.ignores_late_replies) {
                self.observe(number(&result["term"]));
            }
            self.on_result(&from, &kind, args, result);
            if !self.habits.is_terse {
                self.trace(
                    json!({ "event": kind, "args": args, "reply": result, "from": self.called(&from) }),
                );
            }
            return;
        }
        let (term, role, vote) = (self.term, self.role, self.vote.clone());
        let mut result = match &*kind {
            "RequestVote" => json!({ "voteGranted": self.request_vote(args) }),
            "AppendEntries" => json!({ "success": self.append_entries(args) }),
            _ => {
                self.install_snapshot(args, &body["data"]);
                json!({})
            }
        };
        let is_good = result["voteGranted"] == true || result["success"] == true;
        // A pre-vote is granted for the term that was asked for.
        let own = if is_good { number(&args["term"]) } else { self.term };
        result["term"] = if self.habits.omits_term && is_good { 0 } else { own }.into();
        if result["success"] == false && number(&args["prevLogIndex"]) < self.start {
            result["needs"] = (self.start + 1).into();
        }
        if self.habits.saves != Saves::BeforeItSends {
            self.save();
        }
        let event = json!({ "event": kind, "args": args, "reply": result });
        if self.habits.logs_early && term == self.term && (role, &vote) != (self.role, &self.vote) {
            let now = (std::mem::replace(&mut self.role, role), std::mem::replace(&mut self.vote, vote));
            self.trace(event);
            (self.role, self.vote) = now;
            self.trace(json!({}));
        } else {
            self.trace(event);
        }
        self.send(
            &from,
            &json!({ "type": kind, "args": args, "result": result, "in_reply_to": body["msg_id"] }),
        );
    }

    /// What it calls a server in messages, and in what it logs about others.
    fn called(&self, id: &str) -> Value {
        if self.habits.counts_from_0[0] {
            json!(id[1..].parse::<u64>().map_or(0, |id| id - 1))
        } else {
            json!(id)
        }
    }

    fn trace(&mut self, event: Value) {
        if !self.habits.is_watched {
            self.write_event(event);
        } else if self.unlogged.is_none() || event.get("event").is_some() {
            self.unlogged = Some(event);
        }
    }

    fn write_event(&mut self, event: Value) {
        if self.habits.is_silent {
            return;
        }
        if self.habits.saves == Saves::BeforeItLogs {
            self.save();
        }
        let role = match self.role {
            Role::Follower => "follower",
            Role::PreCandidate | Role::Candidate => "candidate",
            Role::Leader => "leader",
        };
        let mut log: Vec<i64> = self.log.iter().map(|(term, _)| *term as i64).collect();
        match self.habits.placeholder {
            Placeholder::Always(term) if self.start == 0 => log.insert(0, term),
            Placeholder::Always(_) => log.insert(0, self.start_term as i64),
            Placeholder::AfterSnapshot if 0 < self.start => log.insert(0, self.start_term as i64),
            _ => {}
        }
        let vote = self.vote.as_ref().map_or(json!(self.habits.no_vote), |vote| self.called(vote));
        let mut line = json!({
            "server": if self.habits.counts_from_0[1] { self.called(&self.id) } else { json!(self.id) },
            "state": role,
            "currentTerm": self.term,
            "votedFor": vote,
            "log": log,
            "commitIndex": self.commit,
        });
        let placeholder = (self.log.len() < log.len()).then_some(&Value::Null);
        let requests = placeholder.into_iter().chain(self.log.iter().map(|(_, request)| &request["body"]));
        match self.habits.commands {
            Commands::Nowhere => {}
            Commands::Listed => {
                let short = |body: &Value| format!("{} {}", text(&body["type"]), value(&body["value"]));
                line["commands"] = requests.map(short).collect();
            }
            Commands::InEntries => {
                let entry = |(term, body): (&i64, &Value)| json!({ "term": term, "command": body["value"] });
                line["log"] = log.iter().zip(requests).map(entry).collect();
            }
        }
        if self.habits.snapshots {
            line["logStart"] = self.start.into();
        }
        let (Value::Object(line), Value::Object(event)) = (&mut line, event) else { return };
        line.extend(event);
        let line = Value::Object(std::mem::take::<Map<String, Value>>(line));
        self.print(&line);
    }

    fn send(&mut self, to: &str, body: &Value) {
        self.save();
        let mut body = body.clone();
        // Without a log, the fields of Raft are found in the messages themselves.
        if let Some(Value::Object(content)) = body.get("result").or(body.get("args")).cloned() {
            self.sent += 1;
            let Value::Object(fields) = &mut body else { return };
            fields.extend(content);
            if !fields.contains_key("result") {
                fields.insert("msg_id".to_owned(), self.sent.into());
            }
        }
        self.print(&json!({ "src": self.id, "dest": to, "body": body }));
    }

    fn reply(&mut self, request: &Value, mut body: Value) {
        body["in_reply_to"] = request["body"]["msg_id"].clone();
        self.send(&text(&request["src"]), &body);
        if self.habits.babbles {
            self.send(&text(&request["src"]), &body);
            self.send(&text(&request["src"]), &json!({ "type": "gossip", "in_reply_to": 99 }));
            self.send("c99", &json!({ "type": "error", "code": 1_000, "in_reply_to": 7 }));
            self.send("lin-kv", &json!({ "type": "read", "key": 1 }));
            self.said.extend(["}{", "", "[1", "{\"server\":", "{\"dest\":7}"].map(str::to_owned));
        }
    }

    fn print(&mut self, line: &Value) {
        self.said.push(line.to_string());
    }
}

fn parsed(text: &str) -> Value {
    serde_json::from_str(text).expect("it is JSON")
}

fn number(value: &Value) -> u64 {
    value.as_u64().unwrap_or_default()
}

fn value(value: &Value) -> i64 {
    value.as_i64().unwrap_or_default()
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

/// The server that a message means.
fn known(value: &Value) -> String {
    value.as_u64().map_or_else(|| text(value), |number| format!("n{}", number + 1))
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// Entries from a message, or from the disk.
fn entries(value: &Value) -> Vec<Entry> {
    let entry = |entry: &Value| match entry {
        Value::Array(pair) => (number(&pair[0]), pair[1].clone()),
        _ => (number(&entry["term"]), entry["request"].clone()),
    };
    list(value).iter().map(entry).collect()
}
