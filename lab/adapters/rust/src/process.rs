//! The timers, the disk, the key-value store and the log of one server. You don't need to change this file.
//!
//! `raft-lab try` starts this program once for each server, and talks to it in lines of JSON.

#[path = "rules.rs"]
mod rules;

use std::collections::BTreeMap;
use std::io::{self, IsTerminal};

use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::raft::{Command, Effects, Entry, Raft, Request, Server, ServerId, State, Variables};
use rules::{Call, Exchange, Rules};

/// Times are in microseconds.
const HEARTBEAT: u64 = 100_000;
const MIN_TIMEOUT: u64 = 300_000;
/// Maelstrom's error codes.
const NOT_LEADER: u8 = 11;
const NO_SUCH_KEY: u8 = 20;
const OTHER_VALUE: u8 = 22;

const LATE_HEARTBEAT: &str = "A new leader waits 100 ms for its first heartbeat. If it sends one at once, fewer others start an election (§5.2).";

/// Runs one server until `raft-lab` ends it.
pub fn run<R: Raft>() {
    // raft-lab shows only the last lines, which a backtrace would fill.
    std::panic::set_hook(Box::new(|panic| eprintln!("{panic}")));
    let is_piped = !io::stdin().is_terminal();
    let mut events = io::stdin().lines().map_while(|line| serde_json::from_str::<Value>(&line.ok()?).ok());
    let Some(init) = is_piped.then(|| events.next()).flatten() else {
        return eprintln!("This is one server of a cluster. Run `cargo test`.");
    };
    let mut process = Process::<R>::start(&init);
    println!(r#"{{"wait":0}}"#);
    for event in events {
        process.turn(&event);
        println!("{}", std::mem::take(&mut process.lines).join("\n"));
    }
}

struct Process<R> {
    raft: R,
    server: Server,
    now: u64,
    random: u64,
    /// When the heartbeat of a leader or the election timer of another server is due.
    deadline: u64,
    is_leader: bool,
    rules: Rules,
    disk: String,
    applied: usize,
    values: BTreeMap<String, Value>,
    /// What this turn has written.
    lines: Vec<String>,
}

impl<R: Raft> Process<R> {
    fn start(init: &Value) -> Process<R> {
        let raft = match init["disk"].as_str().unwrap_or_default() {
            "" => R::default(),
            disk => serde_json::from_str(disk).expect("the saved fields can be read"),
        };
        let size = init["body"]["node_ids"].as_array().map_or(0, Vec::len);
        let mut process = Process {
            disk: serialized(&raft),
            raft,
            server: Server::new(number(&init["dest"]), size),
            now: read(&init["now"]),
            random: read(&init["seed"]),
            deadline: 0,
            is_leader: false,
            rules: Rules::default(),
            applied: 0,
            values: BTreeMap::new(),
            lines: Vec::new(),
        };
        process.restart_timer();
        process.finish(Call::Start, json!({ "event": "start" }));
        process
    }

    fn restart_timer(&mut self) {
        self.random = self.random.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.random ^ (self.random >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        self.deadline = self.now + MIN_TIMEOUT + (mixed >> 16) % MIN_TIMEOUT;
    }

    fn turn(&mut self, event: &Value) {
        self.now = read(&event["now"]);
        let (sender, body) = (&event["message"]["src"], &event["message"]["body"]);
        match sender.as_str() {
            Some(client) if client.starts_with('c') => {
                self.serve(Command { client: client.to_owned(), body: body.clone() })
            }
            Some(_) => self.receive(number(sender), body),
            None => {}
        }
        if self.deadline <= self.now {
            if self.is_leader {
                self.deadline = self.now + HEARTBEAT;
                self.raft.on_heartbeat(&mut self.server);
                self.finish(Call::Heartbeat, json!({}));
            } else {
                self.restart_timer();
                self.raft.on_election_timeout(&mut self.server);
                self.finish(Call::ElectionTimeout, json!({}));
            }
        }
        self.write(json!({ "wait": self.deadline }));
    }

    fn serve(&mut self, command: Command) {
        if !self.is_leader {
            return self.answer(&command, json!({ "type": "error", "code": NOT_LEADER }));
        }
        self.raft.on_command(&mut self.server, command);
        self.finish(Call::Command, json!({}));
    }

    /// A reply travels with its request, so the sender has nothing to remember.
    fn receive(&mut self, peer: ServerId, body: &Value) {
        let (raft, server, mut body) = (&mut self.raft, &mut self.server, body.clone());
        let is_reply = !body["reply"].is_null();
        let request: Request = read(&body);
        match (request.clone(), is_reply) {
            (Request::RequestVote(args), false) => body["reply"] = json!(raft.on_request_vote(server, args)),
            (Request::AppendEntries(args), false) => {
                body["reply"] = json!(raft.on_append_entries(server, args))
            }
            (Request::RequestVote(args), true) => {
                raft.on_request_vote_reply(server, peer, args, read(&body["reply"]))
            }
            (Request::AppendEntries(args), true) => {
                raft.on_append_entries_reply(server, peer, args, read(&body["reply"]))
            }
        }
        let is_yes = body["reply"]["vote_granted"] == true || body["reply"]["success"] == true;
        let exchange = Exchange { peer, request, reply_term: read(&body["reply"]["term"]), is_yes };
        let mut event = json!({ "event": body["type"], "args": body["args"], "reply": body["reply"] });
        for (name, value) in event["args"].as_object_mut().into_iter().flatten() {
            match name.as_str() {
                "candidate_id" | "leader_id" => *value = json!(address(read(value))),
                "entries" => *value = read::<Vec<Entry>>(value).iter().map(|entry| entry.term).collect(),
                _ => {}
            }
        }
        if is_reply {
            event["from"] = json!(address(peer));
            self.finish(Call::Reply(exchange), event);
        } else {
            self.finish(Call::Request(exchange), event);
            self.send(&address(peer), body);
        }
    }

    /// Saves what a call has changed, and only then logs and checks it, sends its messages and applies what is committed.
    fn finish(&mut self, call: Call, mut event: Value) {
        let disk = serialized(&self.raft);
        if disk != self.disk {
            self.write(json!({ "disk": disk }));
            self.disk = disk;
        }
        let Variables { current_term, voted_for, log, state, commit_index } = self.raft.variables();
        let [Entry { term: 0, .. }, entries @ ..] = log else {
            panic!("`log` must begin with a placeholder of term 0")
        };
        let name = |command: &Command| format!("{}.{}", command.client, command.body["msg_id"]);
        event["server"] = json!(address(self.server.me()));
        event["state"] = json!(state);
        event["currentTerm"] = json!(current_term);
        event["votedFor"] = json!(voted_for.map(address));
        event["log"] = entries.iter().map(|entry| entry.term).collect();
        event["logStart"] = json!(0);
        event["commands"] = entries.iter().map(|entry| entry.command.as_ref().map(name)).collect();
        event["commitIndex"] = json!(commit_index);
        let committed: Vec<Entry> = entries.iter().take(commit_index).skip(self.applied).cloned().collect();
        self.write(event);
        let checked = self.rules.check(self.now, &call, &self.raft.variables(), &self.server);
        let Effects { sent, printed, restarts_timer } = std::mem::take(&mut self.server.effects);
        // With this prefix, no line is taken for a message.
        self.lines.extend(printed.iter().flat_map(|text| text.lines()).map(|line| format!("stderr: {line}")));
        if let Err(mistake) = checked {
            self.write(json!({ "mistake": format!("S{} {mistake}", self.server.me()) }));
        }
        let was_leader = std::mem::replace(&mut self.is_leader, state == State::Leader);
        if !was_leader && self.is_leader && sent.len() < self.server.peers().len() {
            self.write(json!({ "note": LATE_HEARTBEAT }));
        }
        match (was_leader, self.is_leader) {
            (false, true) => self.deadline = self.now + HEARTBEAT,
            (_, false) if was_leader || restarts_timer => self.restart_timer(),
            _ => {}
        }
        for (peer, request) in sent {
            self.send(&address(peer), json!(request));
        }
        self.applied += committed.len();
        committed.into_iter().filter_map(|entry| entry.command).for_each(|command| self.apply(&command));
    }

    fn apply(&mut self, command: &Command) {
        let (body, key) = (&command.body, command.body["key"].to_string());
        let answer = match (body["type"].as_str(), self.values.get(&key)) {
            (Some("write"), _) => {
                self.values.insert(key, body["value"].clone());
                json!({ "type": "write_ok" })
            }
            (_, None) => json!({ "type": "error", "code": NO_SUCH_KEY }),
            (Some("read"), Some(value)) => json!({ "type": "read_ok", "value": value }),
            (_, Some(value)) if *value != body["from"] => json!({ "type": "error", "code": OTHER_VALUE }),
            _ => {
                self.values.insert(key, body["to"].clone());
                json!({ "type": "cas_ok" })
            }
        };
        if self.is_leader {
            self.answer(command, answer);
        }
    }

    fn answer(&mut self, command: &Command, mut body: Value) {
        body["in_reply_to"] = command.body["msg_id"].clone();
        self.send(&command.client, body);
    }

    fn send(&mut self, receiver: &str, body: Value) {
        self.write(json!({ "src": address(self.server.me()), "dest": receiver, "body": body }));
    }

    fn write(&mut self, line: Value) {
        self.lines.push(line.to_string());
    }
}

fn serialized(raft: &impl Raft) -> String {
    serde_json::to_string(raft).expect("the fields that survive a crash can be written as JSON")
}

fn read<T: DeserializeOwned>(value: &Value) -> T {
    T::deserialize(value).expect("raft-lab and the other servers follow the protocol")
}

fn address(server: ServerId) -> String {
    format!("n{server}")
}

fn number(address: &Value) -> ServerId {
    read::<String>(address)[1..].parse().expect("an address is n and a number")
}
