//! Typing and setting values in the World panel.

use player::fresh;
use raft::Config;
use scenario::Scenario;
use sim::{LinkAction, Setting, Setup};

use super::State;
use crate::features::prelude::*;

/// The default interval between automatic requests.
const USUAL_LOAD: Duration = Duration::from_millis(250);

impl State {
    /// Cutting or healing the chosen links.
    pub(super) fn turn(&self, action: LinkAction) -> sim::Action {
        sim::Action::Links(self.ways.links(), action)
    }
}

/// Starts again with this setting.
pub(super) fn start_with(setting: Setting, player: &mut Player) {
    let mut setup = player.world().setup().clone();
    setup.set(setting);
    let run = setup.validate().and_then(|()| match player.has_scenario() {
        true => Experiment::new(Scenario { setup, ..player.run.scenario().clone() }),
        false => Ok(fresh(setup)),
    });
    match run {
        Ok(run) => player.begin(run),
        Err(error) => player.notify(text::capital(&error.to_string())),
    }
}

/// The production options that are off and can be switched on now.
pub(super) fn missing_options(player: &Player) -> impl Iterator<Item = sim::Action> {
    let complete = Setup { config: Config::complete(), ..Setup::default() }.unlike(&Setup::default());
    complete.into_iter().map(sim::Action::Set).filter(|action| player.world().check(action).is_ok())
}

/// Starting or stopping the automatic requests.
pub(super) fn load(is_on: bool) -> sim::Action {
    sim::Action::Set(Setting::LoadInterval(is_on.then_some(USUAL_LOAD)))
}

#[cfg(test)]
mod tests;
