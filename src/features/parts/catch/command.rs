//! Catch the bug: the levels, and the visitor's test.

use raft::Flaw;

use super::{Open, State};
use crate::features::prelude::*;
use crate::features::scenarios;

commands! {
    "scenario", "Lessons" {
        /// Open a level, with a cluster that has its flaw.
        Open(Flaw) = button("catch-level", "", "Open this level");
        /// Go back to the list of levels.
        Leave = button("catch-levels", "All levels", "Show all levels");
        /// Write one text with tests for all flaws.
        OpenAll = button("catch-all", "One text for all", "Write tests for all flaws in one text");
        /// Play the test on correct and on broken servers.
        Play = button("catch-play", "Play on both", "Play it on correct and on broken servers");
        /// Check which flaws the text catches.
        Check = button("catch-check", "Check all", "Check which flaws your tests catch");
        /// Write down what was done in this run.
        TakeActions = button("catch-actions", "Use my actions", "Write down what you have done in this run");
        /// Show the next hint.
        Hint = button("catch-hint", "Hint", "Show the next hint");
        /// Say only that the servers are broken, or also how.
        KeepSecret(bool) = button("catch-secret", "", "Hide what the broken servers do wrong");
        /// Copy the completion code to the clipboard.
        CopyCode = button("copy-code", "Copy", "Copy the completion code");
        /// Edit the test.
        Type(String);
        /// Type the student's number.
        TypeNumber(String);
    }
}

impl Does<State> for Command {
    fn offer(&self, room: &Room<State>) -> Offer {
        match self {
            Command::Hint => {
                Offer::present(room.own.level().is_some_and(|level| room.own.hints < level.hints.len()))
            }
            Command::CopyCode => Offer::present(room.own.code_of_tests(room).is_some()),
            _ => Offer::Yes,
        }
    }

    fn run(self, own: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Open(flaw) => {
                own.open_level(flaw, player, screen);
                if player.scene != Scene::Full {
                    screen.then(scenarios::Command::Show(ScenarioTab::Catch));
                }
            }
            Command::Leave => own.show(Open::Levels, player, screen),
            Command::OpenAll => own.show(Open::All, player, screen),
            Command::Play => own.play_on_both(player, screen),
            Command::Check => own.check_tests(player, screen),
            Command::TakeActions => own.take_actions(player),
            Command::Hint => own.hints += 1,
            Command::KeepSecret(is_secret) => own.is_secret = is_secret,
            Command::CopyCode => screen.effects.extend(own.code_of_tests(player).map(SideEffect::Copy)),
            Command::Type(text) => own.type_test(&text, player),
            Command::TypeNumber(number) => own.number = number,
        }
    }
}
