//! The rules of Figure 2.

use experiment::Firing;
use raft::Rule;

use super::State;
use crate::features::prelude::*;
use crate::features::shared::filter::Filter;

commands! {
    "look", "View" {
        /// Go to the moment when a server last followed a rule, and list only such events.
        ChooseRule(ServerId, Rule) = NAVIGATION;
        /// Keep the section with this name open. If it already is, follow the rules that fire again.
        ChooseSection(&'static str);
    }
}

impl CommandHandler<State> for Command {
    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::ChooseRule(server, rule) => choose_rule(server, rule, player, screen),
            Command::ChooseSection(name) => state.section = (state.section != Some(name)).then_some(name),
        }
    }
}

fn choose_rule(server: ServerId, rule: Rule, player: &mut Player, screen: &mut Screen) {
    if let Some(&Firing { moment, number, .. }) = player.run.firings().last(server, rule) {
        screen.filter = Filter {
            lists_events: true,
            span: None,
            server: Some(server),
            rule: Some(rule),
            topic: None,
            ..screen.filter
        };
        player.explain(moment, Some(number));
        player.go_to_event(moment);
    }
}
