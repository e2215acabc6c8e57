//! The wasm interface for *Write Raft*, where a learner implements Raft. The scripts in `www/write/judge` call this interface in a sandbox,
//! to test the learner's servers.

use wasm_bindgen::prelude::*;

use crate::features::parts::sandbox::{Judged, SimulationCode, runs};
use crate::platform::learner::LearnersServers;

/// Runs a learner's servers in a simulated cluster, and checks their behavior.
#[wasm_bindgen]
pub struct Simulation(&'static SimulationCode);

/// A finished run, with the result of checking it.
#[wasm_bindgen]
pub struct JudgedRun(Box<dyn Judged>);

/// Loads the simulation. Its verdicts use the language of the translation `catalog`, or English if the catalog is empty.
///
/// # Errors
///
/// Fails if the simulation's lazy chunk can't be loaded.
#[wasm_bindgen]
pub async fn open_simulation(catalog: String) -> Result<Simulation, JsValue> {
    language::install(catalog);
    Ok(Simulation(runs().await?))
}

#[wasm_bindgen]
impl Simulation {
    /// Runs the learner's servers for this many `seconds`. `faults` names the random faults to inject. If `faults` is the string
    /// `adversary`, an adversary chooses the faults instead.
    pub fn attempt(&self, servers: &LearnersServers, seed: u32, faults: &str, seconds: u32) -> JudgedRun {
        JudgedRun((self.0.attempt)(servers, seed, faults, seconds))
    }

    /// Runs the cluster with this seed for as long as `servers.nextStep()` returns a step. A step is a time in microseconds, optionally
    /// followed by an action, such as `2300000 crash S1`.
    ///
    /// # Errors
    ///
    /// Fails if `servers.nextStep()` returns a string that isn't a valid step.
    pub fn direct(&self, servers: &LearnersServers, seed: u32) -> Result<JudgedRun, String> {
        (self.0.direct)(servers, seed).map(JudgedRun)
    }
}

#[wasm_bindgen]
impl JudgedRun {
    /// A JSON description of what went wrong: `Verdict` in `www/write/judge/types.ts`.
    pub fn verdict(&self) -> String {
        self.0.verdict()
    }

    /// Shrinks the run to as few actions as possible, within a budget of `calls` calls to the learner's functions.
    pub fn shortened(self, servers: &LearnersServers, calls: f64) -> JudgedRun {
        JudgedRun(self.0.shortened(servers, calls))
    }

    /// If a client got an answer that isn't linearizable, returns the operations that contradict each other, as JSON.
    pub fn contradiction(&self) -> String {
        self.0.contradiction()
    }

    /// The run's actions up to its end, as steps for [`Simulation::direct`].
    pub fn actions(&self) -> String {
        self.0.actions()
    }

    /// The run's recorded log, which the playground can display.
    pub fn log(&self) -> String {
        self.0.log()
    }
}
