//! The lessons and the scenario text.

use player::lesson_given;

use super::{ScenarioTab, State};
use crate::control::{Control, button};
use crate::effect::Download;
use crate::features::look;
use crate::features::prelude::*;

commands! {
    "scenario", "Lessons" {
        /// Open the panel with this tab.
        Show(ScenarioTab) => PARTS;
        /// Close the lesson and return to the setup from before.
        Leave = button("free-play", "Close lesson", "Close the lesson")
            .help("Close the lesson and return to free play");
        /// Run the text from the beginning.
        Run = button("run-text", "Run", "Run the text").help("Run this text from the beginning");
        /// Copy the text to the clipboard.
        Copy = button("copy-text", "Copy", "Copy the text");
        /// Copy the completion code to the clipboard.
        CopyCode = button("copy-code", "Copy", "Copy the completion code");
        /// Undo all changes to the text.
        Revert = button("revert-text", "Revert", "Undo your changes")
            .help("Restore the original text. Your version is kept");
        /// Restore the text that was replaced by another one.
        BringBack = button("bring-back", "Restore", "Restore your earlier text");
        /// Open a lesson at its beginning.
        Open(&'static str) = button("play-lesson", "Open", "Open this lesson");
        /// Put the caret on a line of the text.
        ToLine(u32) = button("to-line", "", "Go to this line").leads_to("scenario");
        /// Put the caret on the error with this index.
        ToError(usize) = button("to-error", "", "Go to this error").leads_to("scenario");
        /// Open a scenario from the host page.
        OpenText(String) = one_of(&["run-text"]);
        /// Search the lessons.
        Search(String);
        /// Edit the text.
        Type(String);
        /// Put a text into the panel and show it.
        Write(String);
        /// The same for a text with errors, whatever is visible at the moment.
        Correct(String);
        /// Save what the visitor has learned as a file.
        SaveProgress = button("save-progress", "Save progress", "Save your progress as a file").always();
        /// Forget what the visitor has learned.
        ForgetProgress = button("forget-progress", "Reset", "Forget your progress").always();
    }
}

const PARTS: &[(ScenarioTab, Control)] = &[
    (ScenarioTab::Library, button("show-library", "Lessons", "Show all lessons").leads_to("scenario")),
    (ScenarioTab::Text, button("show-text", "Text", "Show the scenario text").leads_to("scenario")),
    (
        ScenarioTab::Catch,
        button("catch", "Catch the bug", "Write a test that a broken Raft fails").leads_to("scenario"),
    ),
];

impl Command {
    /// Opens a scenario from outside: the name of a lesson, or a text.
    ///
    /// # Errors
    ///
    /// What is wrong with it.
    pub fn read(scenario: &str) -> Result<Command, String> {
        let lesson = lesson_given(scenario)?;
        Ok(lesson.map_or_else(|| Command::OpenText(scenario.to_owned()), |lesson| Command::Open(lesson.name)))
    }
}

impl Does<State> for Command {
    fn offer(&self, room: &Room<State>) -> Offer {
        match self {
            Command::Leave => Offer::present(room.has_scenario()),
            Command::Revert => Offer::unless(room.own.edited.is_none(), "You have not changed the text"),
            Command::BringBack => Offer::present(room.own.kept.is_some()),
            Command::CopyCode => Offer::present(room.completion_code().is_some()),
            _ => Offer::Yes,
        }
    }

    fn missing(&self, room: &Room<State>) -> Option<&'static str> {
        let Command::OpenText(text) = self else { return None };
        room.screen.allowed.missing_for_text(text, room)
    }

    fn run(self, own: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Show(part) => {
                if player.scene != Scene::Full {
                    screen.then(look::Command::Show(Scene::Full));
                }
                own.part = part;
                screen.enter_tab(Tab::Scenario);
            }
            Command::Leave => player.leave_scenario(),
            Command::Run => own.run_text(player, screen),
            Command::Copy => screen.effects.push(SideEffect::Copy(own.text(player).to_string())),
            Command::CopyCode => {
                let code = player.completion_code().map(|(_, code)| code.to_owned());
                screen.effects.extend(code.map(SideEffect::Copy));
            }
            Command::Revert => own.revert_text(player),
            Command::BringBack => own.bring_back_text(player),
            Command::Open(name) => player.open_named(name),
            Command::OpenText(text) => player.open_text_of_page(&text),
            Command::ToLine(line) => own.go_to_line(line, player, screen),
            Command::ToError(place) => own.go_to_error(place, player, screen),
            Command::Search(words) => own.search = words,
            Command::Type(text) => own.type_text(text, player),
            Command::Write(text) => own.write(text, player, screen),
            Command::Correct(text) => {
                (player.scene, player.presents) = (Scene::Full, false);
                own.write(text, player, screen);
            }
            Command::SaveProgress => {
                let (name, text) = ("raft-progress.txt".to_owned(), player.progress.text());
                screen.effects.push(SideEffect::Save(Download { name, kind: "text/plain", text }));
            }
            Command::ForgetProgress => {
                player.progress = Default::default();
                screen.effects.push(SideEffect::RememberProgress(String::new()));
            }
        }
    }
}
