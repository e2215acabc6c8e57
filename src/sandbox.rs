//! The interface for `www/write/judge`, in the sandbox of *Write Raft*.

use wasm_bindgen::prelude::*;

use crate::features::parts::sandbox::{Judged, SimulationCode, runs};
use crate::platform::learner::LearnersServers;

/// The simulated world and its judge.
#[wasm_bindgen]
pub struct Simulation(&'static SimulationCode);

/// A run that is over.
#[wasm_bindgen]
pub struct JudgedRun(Box<dyn Judged>);

/// The simulation, whose verdicts are in the language of the catalog; an empty one means English.
///
/// # Errors
///
/// If its part is missing.
#[wasm_bindgen]
pub async fn open_simulation(catalog: String) -> Result<Simulation, JsValue> {
    language::install(catalog);
    Ok(Simulation(runs().await?))
}

#[wasm_bindgen]
impl Simulation {
    /// Tries the servers for some seconds, under random faults with these names, or against the `adversary`.
    pub fn attempt(&self, servers: &LearnersServers, seed: u32, faults: &str, seconds: u32) -> JudgedRun {
        JudgedRun((self.0.attempt)(servers, seed, faults, seconds))
    }

    /// Runs the cluster of this seed for as long as `servers.nextStep()` returns a step, such as `2300000 crash S1`: the
    /// microseconds, and perhaps an action.
    ///
    /// # Errors
    ///
    /// If it returns something else.
    pub fn direct(&self, servers: &LearnersServers, seed: u32) -> Result<JudgedRun, String> {
        (self.0.direct)(servers, seed).map(JudgedRun)
    }
}

#[wasm_bindgen]
impl JudgedRun {
    /// What went wrong as JSON: `Verdict` in `www/write/judge/types.ts`.
    pub fn verdict(&self) -> String {
        self.0.verdict()
    }

    /// The run with as few actions as can be found with this many calls.
    pub fn shortened(self, servers: &LearnersServers, calls: f64) -> JudgedRun {
        JudgedRun(self.0.shortened(servers, calls))
    }

    /// If an answer isn't linearizable, the operations that contradict each other, as JSON.
    pub fn contradiction(&self) -> String {
        self.0.contradiction()
    }

    /// Its actions up to its end, as steps for [`Simulation::direct`].
    pub fn actions(&self) -> String {
        self.0.actions()
    }

    /// Its log, for the picture.
    pub fn log(&self) -> String {
        self.0.log()
    }
}
