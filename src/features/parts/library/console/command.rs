//! The console's commands.

use super::State;
use crate::control::{Control, button};
use crate::effect::Download;
use crate::features::prelude::*;
use crate::features::scenarios;

const FORGOTTEN: &str = translatable(
    "This run is so long that its beginning is no longer in memory. Start again to record your actions",
);

const fn panel_button(id: &'static str, label: &'static str, name: &'static str) -> Control {
    button(id, label, name).leads_to("scenario")
}

commands! {
    "console", "Lessons" {
        /// Focus the input.
        GoTo = panel_button("console", ":", translatable("Focus the console")).keys(&[":"]);
        /// Run the line, or accept the suggestion that the visitor selected.
        Enter = panel_button("carry-out", "", translatable("Run the statement")).icon(crate::control::icon::ENTER);
        /// Open the visitor's actions as a scenario text.
        WhatIDid = panel_button("what-i-did", translatable("My actions"), translatable("Show my actions"))
            .help("Turn your actions in this run into a scenario that replays them");
        /// Save the visitor's actions as a file.
        SaveWhatIDid = panel_button("save-what-i-did", translatable("Save"), translatable("Save my actions as a file"));
        /// Edit the line. The number is the position of the cursor, in bytes.
        Type(String, usize);
        /// Select the next suggestion, or go forward in the history.
        Down;
        /// Select the previous suggestion, or go back in the history.
        Up;
        /// Accept the selected suggestion.
        Accept;
        /// Accept the suggestion with this index.
        Write(usize);
        /// Close the suggestions.
        CloseWords;
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        match self {
            Command::Enter => {
                let is_empty = cx.state.line.text().trim().is_empty();
                Availability::disabled_if(is_empty, translatable("Type a statement first, such as crash S1"))
            }
            _ => Availability::Enabled,
        }
    }

    fn run(self, State { line }: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::GoTo => {
                screen.tool_view.scenario_tab = ScenarioTab::Text;
                screen.open_tab(Tab::Scenario, player);
                line.put_line_caret(screen);
            }
            Command::Enter => line.enter_line(player, screen),
            Command::WhatIDid | Command::SaveWhatIDid => match player.actions_as_scenario() {
                Some(text) if self == Command::WhatIDid => screen.then(scenarios::Command::Write(text)),
                Some(text) => {
                    let name = "what-i-did.raft".to_owned();
                    screen.effects.push(SideEffect::Save(Download { name, kind: "text/plain", text }));
                }
                None => player.notify(translated(FORGOTTEN).to_owned()),
            },
            Command::Type(text, cursor) => line.type_line(text, cursor, player),
            Command::Down => line.step_selection(true, screen),
            Command::Up => line.step_selection(false, screen),
            Command::Accept => {
                if let Some(index) = line.chosen() {
                    line.accept(index, player, screen);
                }
            }
            Command::Write(index) => line.accept(index, player, screen),
            Command::CloseWords => line.close_words(),
        }
    }
}
