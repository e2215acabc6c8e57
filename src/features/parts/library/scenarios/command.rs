//! The commands of the lesson library and the Scenario panel.

use lessons::Path;

use super::State;
use super::draft::EDITOR;
use crate::control::{Control, button};
use crate::effect::Download;
use crate::features::prelude::*;
use crate::features::{files, look, share};

commands! {
    "scenario", "Lessons" {
        /// Open the panel with this tab.
        Show(ScenarioTab) => TABS;
        /// Run the text in the Scenario panel from the beginning.
        Run = button("run-text", "Run from the top", "Run the text").help("Run this text from the beginning");
        /// Copy the text in the Scenario panel to the clipboard.
        Copy = button("copy-text", "Copy", "Copy the text");
        /// Save the text in the Scenario panel as a file.
        SaveText = one_of(&["copy-text"]);
        /// Undo all changes to the text in the Scenario panel.
        Revert = button("revert-text", "Revert", "Undo your changes")
            .help("Restore the original text. Your version is kept");
        /// Restore the scenario text that the visitor had written before another text replaced it in the panel.
        BringBack = button("bring-back", "Restore", "Restore your earlier text");
        /// Put the caret on this line of the scenario text.
        ToLine(u32) = button("to-line", "", "Go to this line").leads_to("scenario");
        /// Put the caret on the error with this index.
        ToError(usize) = button("to-error", "", "Go to this error").leads_to("scenario");
        /// Show the map of the lessons.
        ShowMap = button("show-library", "Lessons", "Show all lessons").leads_to("scenario");
        /// Switch to another learning path through the course.
        ChoosePath(Path) = button("choose-path", "", "Choose how much time you have").always();
        /// Switch to a longer learning path and open its next page.
        Extend(Path) = button("choose-path", "", "Choose how much time you have").always();
        /// Share the reader's solution of the last task.
        ShareReplay = one_of(&["share"]);
        /// Search the lessons.
        Search(String);
        /// Replace the text in the Scenario panel with what the visitor has typed.
        Type(String);
        /// Put a scenario text into the Scenario panel, and open the panel.
        Write(String);
        /// Put a scenario text that has errors into the Scenario panel. To show the panel, leave the current view or presentation if
        /// necessary.
        Correct(String);
        /// Save the visitor's progress, the programs that they have written, and their homework as a file.
        SaveProgress = button("save-progress", "Save progress", "Save your progress, code and homework as a file").always();
        /// Load a progress file and merge it with the visitor's current progress.
        LoadProgress = button("load-progress", "Load progress", "Load progress, code and homework from a file, and keep what you already have").always();
        /// Ask the visitor to confirm resetting their progress.
        AskToReset = button("forget-progress", "Reset", "Reset your progress but keep your code and tests").always();
        /// Confirm the reset, and delete the visitor's progress.
        ConfirmReset = button("confirm-reset", "Delete progress", "Delete your finished lessons and review questions").always();
        /// Cancel the reset, and keep the visitor's progress.
        CancelReset = button("cancel-reset", "Cancel", "Keep your progress").always();
    }
}

const TABS: &[(ScenarioTab, Control)] = &[
    (ScenarioTab::Text, button("show-text", "Text", "Show the scenario text").leads_to("scenario")),
    (
        ScenarioTab::Catch,
        button("catch", "Catch the bug", "Write a test that a broken Raft fails").leads_to("scenario"),
    ),
];

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        match self {
            Command::Revert => Availability::disabled_if(
                cx.state.edited.is_none(),
                translatable("You have not changed the text"),
            ),
            Command::BringBack => Availability::visible_if(cx.screen.drafts.can_restore(EDITOR)),
            _ => Availability::Enabled,
        }
    }

    fn needs(&self, cx: &FeatureContext<State>) -> Vec<Need> {
        match self {
            Command::Show(ScenarioTab::Catch) => vec![Need::Part(Part::Catch)],
            Command::Run => cx.screen.allowed.needs_for_text(&cx.state.text(cx.player)),
            Command::Write(text) | Command::Correct(text) => Vec::from_iter(Need::of_text(text)),
            _ => Vec::new(),
        }
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Show(tab) => {
                (player.scene, screen.tool_view.scenario_tab) = (Scene::Frame, tab);
                screen.enter_tab(Tab::Scenario, player);
            }
            Command::Run => state.run_text(player, screen),
            Command::Copy => screen.effects.push(SideEffect::Copy(state.text(player).to_string())),
            Command::SaveText => {
                let text = state.text(player).to_string();
                let name = "scenario.raft".to_owned();
                screen.effects.push(SideEffect::Save(Download { name, kind: "text/plain", text }));
            }
            Command::Revert => state.revert_text(player, screen),
            Command::BringBack => state.bring_back_text(player, screen),
            Command::ToLine(line) => state.go_to_line(line, player, screen),
            Command::ToError(index) => state.go_to_error(index, player, screen),
            Command::ShowMap => screen.then(look::Command::Browse(LibraryPage::Map)),
            Command::ChoosePath(path) => {
                player.progress.path = path;
                player.progress.has_chosen_path = true;
                screen.save_progress();
            }
            Command::Extend(path) => {
                Command::ChoosePath(path).run(state, player, screen);
                screen.then(Route::from(player.progress.next_stop()).command());
            }
            Command::ShareReplay => {
                player.rewind_task();
                screen.then(share::Command::Open);
            }
            Command::Search(words) => state.set_search(words, screen),
            Command::Type(text) => state.type_text(&text, player, screen),
            Command::Write(text) => state.write(&text, player, screen),
            Command::Correct(text) => {
                (player.scene, player.shows.to_class) = (Scene::Frame, false);
                state.write(&text, player, screen);
            }
            Command::SaveProgress => screen.then(files::Command::SaveProgress),
            Command::LoadProgress => screen.effects.push(SideEffect::PickProgress),
            Command::AskToReset => {
                state.asks_to_reset = true;
                screen.focus(Focus::Control("cancel-reset"));
            }
            Command::CancelReset => {
                state.asks_to_reset = false;
                screen.focus(Focus::Control("forget-progress"));
            }
            Command::ConfirmReset => {
                state.asks_to_reset = false;
                screen.focus(Focus::Control("save-progress"));
                player.progress.forget();
                screen.preferences.has_changed = true;
                screen.save_progress();
                player.inform(translated(
                    "Your progress was reset. Your code, tests and homework are still there.",
                ));
            }
        }
    }
}
