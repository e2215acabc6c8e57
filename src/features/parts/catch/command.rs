//! The commands of *Catch the bug*.

use raft::Flaw;

use super::{Open, State};
use crate::drafts::Drafts;
use crate::effect::Download;
use crate::features::prelude::*;
use crate::features::scenarios;

commands! {
    "scenario", "Lessons" {
        /// Open the game level for this flaw (a deliberate bug), and start a cluster that has the flaw.
        Open(Flaw) = button("catch-level", "", "Open this level");
        /// Go back to the list of levels.
        Leave = button("catch-levels", "All levels", "Show all levels");
        /// Open the editor for a single test suite that covers all flaws.
        OpenAll = button("catch-all", "One text for all", "Write one test suite that covers all the bugs");
        /// Play the visitor's test scenario on correct and on broken servers.
        Play = button("catch-play", "Play on both", "Play your test on both correct and broken servers");
        /// Check which flaws the test suite catches.
        Check = button("catch-check", "Check all", "Check which flaws your tests catch");
        /// Turn the visitor's actions in this run into a test.
        TakeActions = button("catch-actions", "Use my actions", "Turn your actions in this run into a test");
        /// Show the version of the test scenario that the visitor wrote in another browser or tab.
        TakeOther = button("catch-other", "Other version", "Show another version of this test");
        /// Bring back the test that *Use my actions* or another tab has replaced.
        Restore = button("catch-restore", "Restore", "Restore your earlier test");
        /// Save the test as a file.
        Save = button("catch-save", "", "Save your test as a file").always();
        /// Show the next hint.
        Hint = button("catch-hint", "Hint", "Show the next hint");
        /// Hide (`true`) or reveal (`false`) what is wrong with the broken servers.
        KeepSecret(bool) = button("catch-secret", "", "Hide what the broken servers do wrong");
        /// Copy the completion code (the text that a student hands in as proof of their result) to the clipboard.
        CopyCode = button("copy-code", "Copy", "Copy the completion code");
        /// Replace the text in the editor for the visitor's test scenario.
        Type(String);
        /// Update the student number as the visitor types it. The number goes into the completion code, which the student hands in.
        TypeNumber(String);
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        match self {
            Command::Hint => Availability::visible_if(
                cx.state.level().is_some_and(|level| cx.state.hints < level.hints.len()),
            ),
            Command::TakeOther => {
                Availability::visible_if(cx.player.progress.tests.has_others(cx.state.test_name()))
            }
            Command::TakeActions => Availability::disabled_if(
                cx.player.run.chronicle().last_action().is_none(),
                translatable("Act on the servers first, for example by crashing one"),
            ),
            Command::Restore => Availability::visible_if(cx.screen.drafts.can_restore(cx.state.editor())),
            Command::CopyCode => Availability::visible_if(cx.state.completion_code(cx.player).is_some()),
            _ => Availability::Enabled,
        }
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Open(flaw) => {
                state.open_level(flaw, player, screen);
                if screen.route(player) != Route::Catch {
                    screen.then(scenarios::Command::Show(ScenarioTab::Catch));
                }
            }
            Command::Leave => state.show(Open::Levels, screen),
            Command::OpenAll => state.show(Open::All, screen),
            Command::Play => state.play_on_both(player, screen),
            Command::Check => state.check_tests(player, screen),
            Command::TakeActions => state.take_actions(player, screen),
            Command::Restore => state.edit(player, screen, Drafts::restore),
            Command::Save => {
                let name = format!("{}.raft", state.test_name());
                let text = state.test_text(player, screen).to_string();
                screen.effects.push(SideEffect::Save(Download { name, kind: "text/plain", text }));
            }
            Command::TakeOther => state.take_other_test(player, screen),
            Command::Hint => state.hints += 1,
            Command::KeepSecret(is_secret) => state.is_secret = is_secret,
            Command::CopyCode => screen.effects.extend(state.completion_code(player).map(SideEffect::Copy)),
            Command::Type(text) => state.edit(player, screen, |drafts, editor| drafts.write(editor, &text)),
            Command::TypeNumber(number) => state.number = number,
        }
    }
}
