//! Tests that a run's summary (`Account`) agrees with the run's raw events.
//!
//! `record` collects all events of a run, and `reader` and `elections` compare an account with those events. `random` runs that comparison
//! on random runs. `scenes` checks runs with known results, and `sentences` checks that every headline sentence appears in some run.

mod elections;
mod random;
mod reader;
mod record;
mod repairs;
mod rows;
mod scenes;
mod sentences;

use experiment::Experiment;
use scenario::Scenario;
use sim::Moment;

use crate::Player;

/// A player in which the actions of a scenario were replayed as if the visitor had performed them. `look` is called after each step.
fn played_by_hand(source: &str, look: &mut dyn FnMut(&Player)) -> Player {
    let scenario = Scenario::parse(source).unwrap_or_else(|error| panic!("{source}: {error:?}"));
    let mut scripted = Experiment::new(scenario.clone()).unwrap();
    while !scripted.director().has_ended() && scripted.step() {}
    assert!(scripted.failures().is_empty(), "{source}: {:?}", scripted.failures());

    let mut player = Player::new(scenario.setup.clone());
    player.begin(Experiment::bare(scenario.setup).unwrap());
    look(&player);
    let actions = scripted.history().actions(scripted.branch().id()).unwrap();
    for timed in actions {
        run_to(&mut player, timed.moment, look);
        player.run.act(timed.action).unwrap();
        look(&player);
    }
    run_to(&mut player, scripted.moment(), look);
    player
}

fn run_to(player: &mut Player, moment: Moment, look: &mut dyn FnMut(&Player)) {
    while player.run.moment().events < moment.events && player.run.step() {
        look(player);
    }
    player.run.rest_until(moment.at);
}
