//! The checks that `raft-lab try` adds to the replay of a log: the counterpart of `lab/adapters/rust/src/rules.rs` for programs in
//! any language.
//!
//! The Rust adapter calls each handler itself, so it knows what every call has changed. Here, a timer or an unlogged event may
//! explain a decision. So most findings are a [`Doubt`], and only those that the log proves fail the run.
//!
//! Only [`Examined`] reaches this code, so the page doesn't download it.

mod decisions;
mod history;
mod progress;
mod timer;
mod turns;

use raft::{Duration, Rule, ServerId, Time};

use crate::{Attempt, Programs, Wrong};

pub use timer::TimerTest;
use turns::{Turn, Turns};

/// No usable election timeout is shorter: the paper's shortest is 150 ms, and a round trip here can take 40 ms.
const SHORTEST_TIMEOUT: Duration = Duration::from_millis(100);
/// A run with the default options has about half as many events, so its log is judged only once.
const EVENTS_BEFORE_FIRST_CHECK: u64 = 10_000;

/// A decision that looks wrong, although the program's output doesn't prove it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Doubt {
    /// The name of this kind of doubt, such as `IgnoredCommit`.
    pub kind: &'static str,
    /// The line of the log that shows it, if one does.
    pub line: Option<u32>,
    /// What happened, in a few words.
    pub headline: String,
    /// What Raft does instead.
    pub detail: &'static str,
    /// The rule of Figure 2.
    pub rule: Rule,
    /// What would make the decision correct, to follow “This is wrong, unless”.
    pub unless: &'static str,
}

/// Programs whose runs get the additional checks, and end soon after a mistake or in a flood of messages.
#[derive(Debug)]
pub struct Examined<P> {
    /// The programs.
    pub programs: P,
    turns: Turns,
    /// The doubts about the log of the latest run.
    doubts: Vec<Doubt>,
}

impl<P: Programs> Examined<P> {
    /// Examines each run of these programs.
    pub fn new(programs: P) -> Examined<P> {
        Examined { programs, turns: Turns::default(), doubts: Vec::new() }
    }

    /// The first doubt of each kind in the latest run.
    pub fn doubts(&self) -> impl Iterator<Item = &Doubt> {
        self.doubts.iter().chain(&self.turns.doubts)
    }

    /// Whether the latest run has ended because a server sent too many messages.
    pub fn is_flooded(&self) -> bool {
        self.turns.is_flooded
    }

    /// Tests the election timer of single servers with requests from the latest run. `is_wanted` is asked once about each test for
    /// which that run has the requests.
    pub fn test_timer(&mut self, is_wanted: &mut dyn FnMut(TimerTest) -> bool) -> Vec<Doubt> {
        timer::test(&mut self.programs, &self.turns.samples(), is_wanted)
    }
}

impl<P: Programs> Programs for Examined<P> {
    fn begin_run(&mut self) {
        (self.turns, self.doubts) = Default::default();
        self.programs.begin_run();
    }

    fn logs_plainly(&self) -> bool {
        self.programs.logs_plainly()
    }

    fn has_sessions(&self) -> bool {
        self.programs.has_sessions()
    }

    fn start(&mut self, server: ServerId, first: &str) -> Result<bool, String> {
        self.turns.start(server, first);
        self.programs.start(server, first)
    }

    fn tell(&mut self, server: ServerId, line: &str) -> Result<Vec<String>, String> {
        let lines = self.programs.tell(server, line)?;
        // In real time, there are no turns.
        if !lines.is_empty() {
            self.turns.add(server, line, &Turn::read(&lines))?;
        }
        Ok(lines)
    }

    fn stop(&mut self, server: ServerId) {
        self.programs.stop(server);
    }

    fn hear(&mut self, until: Time) -> Option<(Time, ServerId, Result<String, String>)> {
        self.programs.hear(until)
    }

    fn events_before_first_check(&self) -> u64 {
        EVENTS_BEFORE_FIRST_CHECK
    }

    fn review(&mut self, run: &trace::Run, wrong: &mut Option<Wrong>) {
        // What comes after a mistake may follow from it.
        let end = wrong.as_ref().map(|wrong| wrong.at);
        let (proven, doubts) = decisions::check(run, end);
        self.doubts = doubts;
        if proven.is_some() {
            *wrong = proven;
        }
    }
}

/// A sentence about a reply from an older term that may have caused the failure of a run.
#[must_use]
pub fn late_reply(failed: &Attempt) -> Option<String> {
    let file = trace::read(failed.log.as_bytes()).ok()?;
    let run = file.runs.first()?;
    history::late_reply(run, failed).map(|sentence| run.with_own_names(&sentence))
}
