//! The code that runs in the sandbox of *Write Raft*. It runs the learner's JavaScript servers in the simulator and checks their behavior.
//! `www/write/judge` provides those servers and decides what to run.

use check::{Property, Verdict};
use guests::{Attempt, Programs, Wrong};
use language::translated;
use raft::{LogIndex, Refusal, ServerId, ServerSet, Time};
use scenario::{Instruction, Statement};
use serde_json::{Value, json};
use sim::Mistake;
use swarm::{Plan, TrialFailure};
use wasm_bindgen::JsValue;

use crate::features::prelude::Player;
use crate::features::shared::part::entry;
use crate::platform::learner::LearnersServers;

const SERVERS: u8 = 5;

/// Pointers to the functions that `src/sandbox.rs` exports to JavaScript. The functions are documented there.
pub(crate) struct SimulationCode {
    pub(crate) attempt: fn(&LearnersServers, u32, &str, u32) -> Box<dyn Judged>,
    pub(crate) direct: Direct,
}

type Direct = fn(&LearnersServers, u32) -> Result<Box<dyn Judged>, String>;

/// A finished run of the learner's servers.
pub(crate) trait Judged {
    fn verdict(&self) -> String;
    fn shortened(self: Box<Self>, servers: &LearnersServers, calls: f64) -> Box<dyn Judged>;
    fn contradiction(&self) -> String;
    fn actions(&self) -> String;
    fn log(&self) -> String;
}

entry! {
    pub(crate) fn runs() -> &'static SimulationCode, in sandbox { &SimulationCode { attempt, direct } }
}

/// The type of [`Player::show_guests`].
pub(crate) type ShowGuests = fn(&mut Player, &str, Option<Time>, bool) -> Result<(), String>;

entry! {
    /// Returns the function that shows a run of the learner's servers. That function lives in the sandbox's lazy chunk, which has to be
    /// downloaded anyway to run those servers.
    pub(crate) fn show_guests() -> ShowGuests, in sandbox { Player::show_guests }
}

struct JsServers<'a>(&'a LearnersServers);

/// The error message for an exception in the learner's code. The exception itself is ignored here, because the JavaScript side stores it.
fn failed(_: JsValue) -> String {
    "the code has failed".to_owned()
}

/// Parses a line of JSON input for one of the learner's servers, and returns the time and the message number in that line. The message
/// number is 0 if the line has no message from another server. Returns `None` if the line is a client's request.
///
/// Nearly all lines contain only these two numbers, and passing numbers to JavaScript is much faster than passing the line as a string.
fn numbers_in(line: &str) -> Option<(u64, u32)> {
    let rest = line.strip_prefix("{\"now\":")?.trim_end_matches('}');
    let Some((now, message)) = rest.split_once(',') else { return Some((rest.parse().ok()?, 0)) };
    let (before, number) = message.rsplit_once(':')?;
    before.ends_with("{\"is\"").then_some((now.parse().ok()?, number.parse().ok()?))
}

impl Programs for JsServers<'_> {
    fn begin_run(&mut self) {
        self.0.begin();
    }

    fn logs_plainly(&self) -> bool {
        true
    }

    fn has_sessions(&self) -> bool {
        self.0.has_sessions()
    }

    fn start(&mut self, server: ServerId, first: &str) -> Result<bool, String> {
        self.0.start(server.number(), first).map(|()| true).map_err(failed)
    }

    fn tell(&mut self, server: ServerId, line: &str) -> Result<Vec<String>, String> {
        let lines = match numbers_in(line) {
            Some((now, message)) => self.0.deliver(server.number(), now as f64, message),
            None => self.0.deliver_request(server.number(), line),
        };
        Ok(lines.map_err(failed)?.lines().map(str::to_owned).collect())
    }

    fn stop(&mut self, server: ServerId) {
        self.0.stop(server.number());
    }

    fn hear(&mut self, _: Time) -> Option<(Time, ServerId, Result<String, String>)> {
        None
    }
}

fn attempt(servers: &LearnersServers, seed: u32, faults: &str, seconds: u32) -> Box<dyn Judged> {
    if faults == "adversary" {
        return Box::new(guests::attack(seed.into(), SERVERS, &mut JsServers(servers)));
    }
    let plan =
        guests::plan(seed.into(), SERVERS, seconds.into(), |name| faults.split(' ').any(|one| one == name));
    Box::new(guests::attempt(&plan, &mut JsServers(servers)))
}

fn direct(servers: &LearnersServers, seed: u32) -> Result<Box<dyn Judged>, String> {
    let mut unread = None;
    let mut steps = std::iter::from_fn(|| {
        let line = servers.next_step()?;
        read_step(&line).or_else(|| {
            unread = Some(format!("“{line}” is not an action"));
            None
        })
    });
    let setup = Plan::for_guests(seed.into(), SERVERS, &[]).setup;
    let attempt = guests::direct(&setup, &mut steps, &mut JsServers(servers));
    unread.map_or(Ok(Box::new(attempt)), Err)
}

fn read_step(line: &str) -> Option<(Time, Option<Instruction>)> {
    let (at, statement) = line.split_once(' ').unwrap_or((line, ""));
    let instruction = match Statement::parse(statement).ok()? {
        Some(Statement::Do(instruction)) => Some(instruction),
        Some(_) => return None,
        None => None,
    };
    Some((Time::from_micros(at.parse().ok()?), instruction))
}

impl Judged for Attempt {
    fn verdict(&self) -> String {
        let Attempt { wrong, harmless, log, outcome, .. } = self;
        let to_json = |wrong: &Wrong| finding(wrong, log);
        let verdict = json!({
            "failure": wrong.as_ref().map(to_json),
            "harmless": harmless.iter().map(to_json).collect::<Vec<_>>(),
            "isStuck": matches!(outcome.failure, Some(TrialFailure::Stuck { .. })),
            "healed": outcome.healed.map(Time::as_micros),
            "end": outcome.end.as_micros(),
        });
        verdict.to_string()
    }

    fn shortened(self: Box<Self>, servers: &LearnersServers, calls: f64) -> Box<dyn Judged> {
        let end = servers.call_count() + calls;
        Box::new(guests::with_fewer_actions(*self, &|| end < servers.call_count(), &mut JsServers(servers)))
    }

    fn contradiction(&self) -> String {
        let found =
            self.wrong.as_ref().map(|wrong| guests::contradiction(&self.log, wrong.at)).unwrap_or_default();
        let operations: Vec<_> =
            found.iter().map(|found| format!("{} {}", found.client.0, found.serial)).collect();
        let headline = scenario::narrate_contradiction(&found).map(|sentence| sentence.headline);
        json!({ "operations": operations, "headline": headline }).to_string()
    }

    fn actions(&self) -> String {
        let actions = self.outcome.deeds.iter().filter(|timed| timed.at <= self.outcome.end);
        actions
            .map(|timed| format!("{} {}\n", timed.at.as_micros(), Instruction::from(&timed.action)))
            .collect()
    }

    fn log(&self) -> String {
        self.log.clone()
    }
}

/// Converts a finding to JSON that matches the `Finding` type in `www/write/judge/types.ts`.
fn finding(wrong: &Wrong, log: &str) -> Value {
    let Wrong { at, line, headline, detail, rule, section, decision, guarantee } = wrong;
    let code = decision.map_or(*rule, |(_, mistake)| mistake.code());
    let (kind, reason) = code.split_once(' ').map_or((code, None), |(kind, reason)| (kind, Some(reason)));
    let (servers, entries): (Vec<ServerId>, Vec<LogIndex>) = match (decision, guarantee) {
        (Some((server, mistake)), _) => {
            (other_servers(*mistake).iter().chain([*server]).collect(), entries(*mistake))
        }
        // A Monotonicity verdict uses `indexes` for the old and the new value of a variable, not for log indexes. So there are no entries
        // to report.
        (_, Some(Verdict { property: Property::Monotonicity, servers, .. })) => (servers.clone(), Vec::new()),
        (_, Some(Verdict { servers, indexes, .. })) => (servers.clone(), indexes.clone()),
        (None, None) => (Vec::new(), Vec::new()),
    };
    json!({
        "kind": kind,
        "reason": reason,
        "server": decision.map(|(server, _)| server.number()),
        "servers": servers.into_iter().map(ServerId::number).map(Value::from).collect::<Value>(),
        "entries": entries.into_iter().map(|index| Value::from(index.0)).collect::<Value>(),
        "variable": decision.and_then(|(_, mistake)| variable(mistake)),
        "event": line.and_then(|line| log.lines().nth(line as usize - 1)),
        "at": at.as_micros(),
        "headline": headline,
        "detail": detail,
        "section": translated(section),
    })
}

/// The other servers whose logs are involved in a mistake. The caller adds the server that made the mistake.
fn other_servers(mistake: Mistake) -> ServerSet {
    match mistake {
        Mistake::GrantedVote { candidate: other, .. }
        | Mistake::RecordedRefusedVote { candidate: other, .. }
        | Mistake::ChangedLogOnRefusal { leader: other, .. }
        | Mistake::SkippedCheck { leader: other, .. }
        | Mistake::RefusedEntries { leader: other, .. }
        | Mistake::OtherCommand { other, .. } => [other].into_iter().collect(),
        Mistake::CommittedWithoutMajority { holders, .. } => holders,
        _ => ServerSet::EMPTY,
    }
}

/// The indexes of the log entries that a mistake involves. For a range, returns only the first and the last index.
fn entries(mistake: Mistake) -> Vec<LogIndex> {
    match mistake {
        Mistake::GrantedVote { because: Refusal::LogBehind { own_index, their_index, .. }, .. }
        | Mistake::RecordedRefusedVote {
            because: Refusal::LogBehind { own_index, their_index, .. }, ..
        } => {
            vec![own_index, their_index]
        }
        Mistake::DeletedEntries { from, last }
        | Mistake::LostNewEntries { from, last }
        | Mistake::RewroteOwnLog { from, last }
        | Mistake::ForgotEntries { from, last } => vec![from, last],
        Mistake::ChangedLogOnRefusal { from: index, .. }
        | Mistake::SkippedCheck { prev_log_index: index, .. }
        | Mistake::RefusedEntries { last: index, .. }
        | Mistake::OtherCommand { index, .. }
        | Mistake::KeptConflict { index, .. }
        | Mistake::KeptAfterSnapshot { index, .. }
        | Mistake::CommittedWithoutMajority { index, .. }
        | Mistake::CommittedOldTerm { index, .. }
        | Mistake::CommittedTooMuch { index, .. } => vec![index],
        _ => Vec::new(),
    }
}

/// The variable in the learner's code that a mistake is about.
const fn variable(mistake: Mistake) -> Option<&'static str> {
    Some(match mistake {
        Mistake::ForgotTerm { .. } | Mistake::ForgotVote { .. } | Mistake::ForgotEntries { .. } => "onDisk",
        Mistake::GrantedVote { .. }
        | Mistake::RefusedVote { .. }
        | Mistake::RefusedVoteAgain { .. }
        | Mistake::RecordedRefusedVote { .. }
        | Mistake::ChangedVote { .. }
        | Mistake::KeptVote { .. } => "votedFor",
        Mistake::CommittedWithoutMajority { .. }
        | Mistake::CommittedOldTerm { .. }
        | Mistake::CommittedTooMuch { .. } => "commitIndex",
        Mistake::IgnoredTerm { .. }
        | Mistake::IgnoredReply { .. }
        | Mistake::TermWentBack { .. }
        | Mistake::KeptTerm { .. } => "currentTerm",
        Mistake::LedWithoutMajority { .. } | Mistake::StayedCandidate { .. } => "state",
        Mistake::SkippedCheck { .. }
        | Mistake::RefusedEntries { .. }
        | Mistake::DeletedEntries { .. }
        | Mistake::KeptConflict { .. }
        | Mistake::LostNewEntries { .. }
        | Mistake::RewroteOwnLog { .. }
        | Mistake::OtherCommand { .. }
        | Mistake::ChangedLogOnRefusal { .. } => "log",
        Mistake::ObeyedStaleLeader { .. } | Mistake::KeptAfterSnapshot { .. } => return None,
    })
}
