//! The program in the sandbox of *Write Raft*: it runs servers that are functions in JavaScript in the simulated world, and
//! judges them. `www/write/server.js` has those servers, and `www/write/runner.js` decides what to run.

use guests::{Attempt, Programs, Wrong};
use raft::{Duration, ServerId, Time};
use scenario::{Instruction, Statement};
use serde_json::json;
use swarm::{Plan, TrialFailure};
use wasm_bindgen::prelude::*;

const SERVERS: u8 = 5;

fn main() {}

#[wasm_bindgen]
extern "C" {
    /// The learner's servers.
    pub type LearnersServers;
    #[wasm_bindgen(method)]
    fn begin(this: &LearnersServers);
    #[wasm_bindgen(method, catch)]
    fn start(this: &LearnersServers, server: u8, first: &str) -> Result<(), JsValue>;
    /// Returns the lines that the server writes.
    #[wasm_bindgen(method, catch)]
    fn tell(this: &LearnersServers, server: u8, line: &str) -> Result<String, JsValue>;
    #[wasm_bindgen(method)]
    fn stop(this: &LearnersServers, server: u8);
    /// How often the learner's functions were called, in all runs.
    #[wasm_bindgen(method, getter)]
    fn work(this: &LearnersServers) -> f64;
}

struct Functions<'a>(&'a LearnersServers);

/// JavaScript keeps the error itself.
fn failed(_: JsValue) -> String {
    "the code has failed".to_owned()
}

impl Programs for Functions<'_> {
    fn begin_run(&mut self) {
        self.0.begin();
    }

    fn logs_plainly(&self) -> bool {
        true
    }

    fn start(&mut self, server: ServerId, first: &str) -> Result<bool, String> {
        self.0.start(server.number(), first).map(|()| true).map_err(failed)
    }

    fn tell(&mut self, server: ServerId, line: &str) -> Result<Vec<String>, String> {
        Ok(self.0.tell(server.number(), line).map_err(failed)?.lines().map(str::to_owned).collect())
    }

    fn stop(&mut self, server: ServerId) {
        self.0.stop(server.number());
    }

    fn hear(&mut self, _: Time) -> Option<(Time, ServerId, Result<String, String>)> {
        None
    }
}

/// A run that is over.
#[wasm_bindgen]
pub struct JudgedRun(Attempt);

/// Tries the servers for some seconds, under random faults with these names.
#[wasm_bindgen]
pub fn attempt(servers: &LearnersServers, seed: u32, faults: &str, seconds: u32) -> JudgedRun {
    let named = guests::FAULTS.iter().filter(|(name, _)| faults.split(' ').any(|wanted| wanted == *name));
    let kinds: Vec<_> = named.flat_map(|(_, kinds)| *kinds).copied().collect();
    let length = Duration::from_millis(1_000 * u64::from(seconds));
    let plan = Plan { length, ..Plan::for_guests(seed.into(), SERVERS, &kinds) };
    JudgedRun(guests::attempt(&plan, &mut Functions(servers)))
}

/// Runs the cluster of this seed with these actions: lines such as `2300000 crash S1`, with the microseconds.
///
/// # Errors
///
/// If a line is no such action.
#[wasm_bindgen]
pub fn play(servers: &LearnersServers, seed: u32, acts: &str, end_us: f64) -> Result<JudgedRun, String> {
    let read = |line: &str| {
        let (at, statement) = line.split_once(' ')?;
        let Ok(Some(Statement::Do(instruction))) = Statement::parse(statement) else { return None };
        Some((Time::from_micros(at.parse().ok()?), instruction))
    };
    let acts = acts.lines().map(|line| read(line).ok_or_else(|| format!("“{line}” is not an action")));
    let acts = acts.collect::<Result<Vec<_>, _>>()?;
    let setup = Plan::for_guests(seed.into(), SERVERS, &[]).setup;
    Ok(JudgedRun(guests::play(&setup, &acts, Time::from_micros(end_us as u64), &mut Functions(servers))))
}

#[wasm_bindgen]
impl JudgedRun {
    /// The first wrong decision or broken guarantee as JSON, or `null`. Mistakes that do no harm count if it is strict.
    pub fn verdict(&self, is_strict: bool) -> String {
        let Attempt { wrong, harmless, log, .. } = &self.0;
        let first = wrong.as_ref().or(harmless.first().filter(|_| is_strict));
        let told = |Wrong { at, line, headline, detail, rule, section, decision }: &Wrong| {
            json!({
                "sign": decision.map_or_else(|| (*rule).to_owned(), |(_, mistake)| sign(&format!("{mistake:?}"))),
                "server": decision.map(|(server, _)| server.number()),
                "event": line.and_then(|line| log.lines().nth(line as usize - 1)),
                "isHarmless": wrong.is_none(),
                "at": at.as_micros(),
                "headline": headline,
                "detail": detail,
                "section": section,
            })
        };
        json!(first.map(told)).to_string()
    }

    /// Whether no client got an answer after everything was repaired.
    pub fn is_stuck(&self) -> bool {
        matches!(self.0.outcome.failure, Some(TrialFailure::Stuck { .. }))
    }

    /// The run with as few actions as can be found with this many calls.
    pub fn shortened(self, servers: &LearnersServers, calls: f64) -> JudgedRun {
        let end = servers.work() + calls;
        JudgedRun(guests::with_fewer_actions(self.0, &|| end < servers.work(), &mut Functions(servers)))
    }

    /// Its actions up to its end, for [`play`].
    pub fn acts(&self) -> String {
        let deeds = self.0.outcome.deeds.iter().filter(|deed| deed.at <= self.0.outcome.end);
        deeds.map(|deed| format!("{} {}\n", deed.at.as_micros(), Instruction::from(&deed.action))).collect()
    }

    /// When it went wrong, or else ended, in microseconds.
    pub fn end(&self) -> f64 {
        self.0.outcome.end.as_micros() as f64
    }

    /// Its log, for the picture.
    pub fn log(&self) -> String {
        self.0.log.clone()
    }
}

/// The name of a mistake, and of its reason if it has one: *GrantedVote AlreadyVoted*.
fn sign(mistake: &str) -> String {
    let first = |text: &str| text.split([' ', '(']).next().unwrap_or_default().to_owned();
    let because = mistake.split_once("because: ").map(|(_, because)| format!(" {}", first(because)));
    first(mistake) + &because.unwrap_or_default()
}
