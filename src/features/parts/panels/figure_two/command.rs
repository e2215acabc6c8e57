//! The commands of the Figure 2 panel.

use experiment::Firing;
use raft::Rule;

use super::State;
use crate::features::prelude::*;
use crate::features::shared::filter::Filter;

commands! {
    "look", "View" {
        /// Go to the moment when this server last followed this rule, and filter the event list by that server and rule.
        ChooseRule(ServerId, Rule) = NAVIGATION;
        /// Pin the section with this name open. If it is already pinned, unpin it, so that the panel opens whichever section contains the
        /// most recently applied rule.
        ChooseSection(&'static str);
    }
}

impl CommandHandler<State> for Command {
    fn run(self, _: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::ChooseRule(server, rule) => choose_rule(server, rule, player, screen),
            Command::ChooseSection(name) => {
                let chosen = &mut screen.tool_view.section;
                *chosen = (chosen.as_deref() != Some(name)).then(|| name.to_owned());
            }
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
