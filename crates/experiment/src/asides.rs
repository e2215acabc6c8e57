//! Executes a scenario's side runs ("asides"). A side run either shows what follows from a wrong quiz answer, or replays the
//! reader's task with other settings.

use raft::Time;
use scenario::{Failure, Instruction, Scenario};

use crate::{Experiment, Landmark};

impl Experiment {
    /// Builds the scenario that a task's `again` block asks for. That scenario replays the actions done in this experiment since the task
    /// began. `whole` is the complete scenario, including the task's solution. The running scenario may lack the solution.
    #[must_use]
    pub fn replay_of(&self, whole: &Scenario) -> Option<Scenario> {
        whole.replay(&[])?;
        let task = Scenario { lines: whole.lines[..whole.solution()].to_vec(), ..whole.clone() };
        let start = Experiment::run_to(task, |run| run.director().has_ended())?.moment().events;
        let (mut moves, mut latest) = (Vec::new(), None);
        for timed in self.history().actions(self.branch().id()).ok()? {
            if (start..self.moment().events).contains(&timed.moment.events) {
                let before = latest.replace(timed.moment.at).unwrap_or(timed.moment.at);
                moves.push((timed.moment.at.since(before), Instruction::from(&timed.action)));
            }
        }
        whole.replay(&moves)
    }

    /// Runs a scenario up to its first lesson step, or to its end if it has no step. `None` if the setup is invalid.
    #[must_use]
    pub fn at_first_step(scenario: Scenario) -> Option<Experiment> {
        Experiment::run_to(scenario, |run| {
            run.last(Landmark::Sentence).is_some() || run.director().has_ended()
        })
    }

    fn run_to(scenario: Scenario, is_there: impl Fn(&Experiment) -> bool) -> Option<Experiment> {
        let mut run = Experiment::new(scenario).ok()?;
        if !is_there(&run) {
            run.run(Time::from_micros(u64::MAX), u64::MAX, is_there);
        }
        Some(run)
    }

    /// The scenario's side runs, each as a scenario of its own. The questions asked so far have one side run for each `if` block, which
    /// shows what follows from a wrong answer. If all goals are reached, there is also a side run for the `again` block, which replays the
    /// task.
    #[must_use]
    pub fn asides(&self) -> Vec<Scenario> {
        let (scenario, director) = (self.scenario(), self.director());
        let mut asides = Vec::new();
        for question in director.questions() {
            asides.extend(
                question.detours.iter().filter_map(|(_, answer)| scenario.detour(question.line, *answer)),
            );
        }
        let is_solved = director.goals().iter().all(|goal| goal.reached);
        asides.extend(is_solved.then(|| self.replay_of(scenario)).flatten());
        asides
    }

    /// Runs the [asides](Experiment::asides) and returns their failures. Returns nothing if the main run has already failed.
    pub(crate) fn failures_of_asides(&self) -> Vec<Failure> {
        let asides = if self.director().failure().is_none() { self.asides() } else { Vec::new() };
        let runs = asides
            .into_iter()
            .filter_map(|aside| Experiment::run_to(aside, |run| run.director().has_ended()));
        runs.flat_map(|run| run.failures()).collect()
    }
}
