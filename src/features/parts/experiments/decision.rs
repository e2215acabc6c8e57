//! Finds the event that decided an outcome, such as who leads, by estimating how likely that outcome was at earlier moments.

use raft::Server;
use sim::BranchId;
use trials::{Chance, Chances};

use super::{Job, State};
use crate::features::prelude::*;

/// How likely an outcome was at earlier moments.
pub struct PastChances {
    /// A description of the outcome for the visitor, such as "S1 leads".
    pub outcome: String,
    /// The probability of the outcome at each sampled moment.
    pub chances: Chances,
    pub(super) condition: String,
    /// The text of a scenario that replays the run up to the outcome.
    pub(super) scenario: String,
    /// Identifies the run (by its number) and the branch that these probabilities belong to.
    run_and_branch: (u64, BranchId),
}

/// The facts about the current moment that the visitor can choose to analyze, such as "S1 leads". Each fact is given twice: as a
/// description for the visitor, and as a condition in the scenario language.
pub(crate) fn outcomes(player: &Player) -> Vec<(String, String)> {
    let world = player.world();
    let mut found = vec![match world.leader() {
        Some(leader) => (tr!("{leader} leads"), format!("{leader} leads")),
        None => (tr!("there is no leader"), "not a leader".to_owned()),
    }];
    // The latest entry that any server knows to be committed.
    let servers = world.hosts().iter().filter_map(Host::server).map(Server::state);
    let latest = servers.max_by_key(|state| state.commit_index());
    if let Some(entry) = latest.and_then(|state| state.log().entry(state.commit_index())) {
        let (index, term) = (entry.index, entry.term);
        found.push((
            tr!("entry {index} is safe on a majority"),
            format!("majority entry {index} term {term}"),
        ));
    }
    found
}

impl State {
    /// Starts looking for the event that decided the chosen outcome. This only works if the beginning of the run is still in memory.
    pub(super) fn decide(&mut self, player: &mut Player, screen: &mut Screen) {
        let Some(scenario) = run_up_to_here(player) else {
            return;
        };
        let mut all = outcomes(player);
        let (outcome, condition) = all.swap_remove(self.outcome.min(all.len() - 1));
        self.decision = Some(PastChances {
            outcome,
            chances: Chances::new(player.run.moment().events),
            condition,
            scenario,
            run_and_branch: (player.runs(), player.run.branch().id()),
        });
        self.begin_task(Job::Decide, screen);
    }

    /// The analysis of an outcome, if it was made for the current run and branch.
    pub(super) fn decision_here(&self, player: &Player) -> Option<&PastChances> {
        let here = (player.runs(), player.run.branch().id());
        self.decision.as_ref().filter(|decision| decision.run_and_branch == here)
    }

    /// The probability of the chosen outcome at earlier moments of this branch. Empty if no outcome on this branch has been analyzed.
    pub fn chances(&self, player: &Player) -> &[Chance] {
        self.decision_here(player).map_or(&[], |decision| decision.chances.known())
    }

    /// The moment after the event that decided the outcome.
    pub(super) fn decisive_moment(&self, player: &Player) -> Option<Moment> {
        self.decision_here(player)?.chances.step().map(|[_, after]| after.moment)
    }

    pub(super) fn go_to_decision(&mut self, player: &mut Player, screen: &mut Screen) {
        if let Some(moment) = self.decisive_moment(player) {
            screen.enter_tab(Tab::Why, player);
            // The deciding event is often a heartbeat that restarts an election timer, so include routine events in the list.
            screen.filter.routine = true;
            screen.filter.lists_events = true;
            player.go_to_moment(moment);
        }
    }
}

/// The text of a scenario that replays this run. If the beginning of the run is no longer in memory, notifies the
/// visitor and returns `None`.
pub(super) fn run_up_to_here(player: &mut Player) -> Option<String> {
    let scenario = player.actions_as_scenario();
    if scenario.is_none() {
        player.notify(tr!("The beginning of this run is no longer in memory. Start a new run"));
    }
    scenario
}
