//! The commands of the Embed dialog.

use super::settings::{EmbedSettings, Opening, StartChoice};
use super::snippet::{Form, MAX_URL_LENGTH};
use super::start::{figure_snippet, is_unchanged_scenario};
use super::{DIALOG, State, download};
use crate::control::{Control, button};
use crate::features::prelude::*;

commands! {
    "share", "Sharing" {
        /// Open the dialog.
        Open = button("embed", "Embed", translatable("Embed this playground"))
            .help("Create an HTML tag, an iframe or a link for your own page, with a preview").keys(&["<"]);
        /// Open the dialog to embed a figure (a recorded run with captions) instead of the visitor's run. The string is the figure's
        /// scenario text.
        OpenFigure(String);
        /// Save a figure (a recorded run with captions) as one HTML file. The string is the figure's scenario text.
        SaveFigure(String);
        /// Save what the dialog shows as one HTML file.
        SavePage = button("save-page", "Save HTML file", "Save this playground as one HTML file");
        /// Download the kit: a ZIP file with everything that is needed to embed the playground on another site.
        SaveKit = button("save-kit", "Download kit", "Download the files for your own site");
        /// Download the whole playground as one file.
        SaveSingleFile = button("save-single-file", "Download", "Download the single file");
        /// The visitor has typed a note for the reader in the Share dialog.
        Note(String);
        /// Close the dialog.
        Close = button("close-embed", "", "Close").icon(icon::CLOSE).always();
        /// Copy the embed code to the clipboard in the given form, such as an HTML tag or a link.
        Copy(Form) => FORMS;
        /// Change the settings.
        SetSettings(Box<EmbedSettings>);
        /// The link to the starting moment is ready.
        Packed(String) = IDLE;
    }
}

const FORMS: &[(Form, Control)] = &[
    (Form::Tag, button("copy-tag", "Copy tag", "Copy the tag")),
    (Form::MkDocsSetting, button("copy-mkdocs-setting", "Copy setting", "Copy the setting for MkDocs")),
    (Form::Element, button("copy-element", "Copy block", "Copy the tag without its script")),
    (Form::Frame, button("copy-frame", "Copy frame", "Copy the frame")),
    (Form::Link, button("copy-embed-link", "Copy link", "Copy the link")),
    (Form::Markdown, button("copy-markdown", "Copy Markdown", "Copy the Markdown")),
];

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        let Command::Copy(form) = *self else { return Availability::Enabled };
        let Some(snippet) = cx.state.snippet(cx.screen) else {
            return Availability::Disabled("The code is not ready".into());
        };
        let is_long = form.is_address() && MAX_URL_LENGTH < snippet.write(Form::Link).len();
        Availability::disabled_if(is_long, "The URL is too long for web servers. Use the tag instead")
    }

    fn needs(&self, _: &FeatureContext<State>) -> Vec<Need> {
        // The dialog needs the lesson texts to find the current moment in a lesson.
        vec![Need::Part(Part::Texts)]
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Open => state.open(None, player, screen),
            Command::OpenFigure(text) => state.open(Some(text), player, screen),
            Command::SaveFigure(text) => download::save_page(&figure_snippet(text, screen), player, screen),
            Command::SavePage => {
                if let Some(snippet) = state.snippet(screen) {
                    download::save_page(&snippet, player, screen);
                }
            }
            Command::SaveKit => {
                download::save_from_site("raft-playground-kit.zip", "application/zip", player, screen)
            }
            Command::SaveSingleFile => {
                download::save_from_site("raft-playground.html", "text/html", player, screen)
            }
            Command::Note(note) => note.trim().clone_into(&mut state.note),
            Command::Close if screen.has_dialog(DIALOG) => screen.close_dialog(player),
            Command::Close => {}
            Command::Packed(link) => state.take_link(&link),
            Command::Copy(form) => {
                let code = state.snippet(screen).map(|snippet| snippet.write(form));
                screen.effects.extend(code.map(SideEffect::Copy));
            }
            Command::SetSettings(settings) => {
                let before = std::mem::replace(&mut state.settings, *settings);
                // Search for the starting moment again if `has_tools` changed while the start is `Beginning`. With the tool panels shown, a
                // scenario begins before its first step. With the panels hidden, the scenario begins at its first step.
                let is_other_beginning = before.start == StartChoice::Beginning
                    && before.has_tools() != state.settings.has_tools();
                if before.start != state.settings.start || is_other_beginning {
                    state.find_start(player, screen);
                }
            }
        }
    }
}

impl State {
    fn open(&mut self, figure: Option<String>, player: &mut Player, screen: &mut Screen) {
        let has_steps = figure.is_some() || is_unchanged_scenario(player);
        self.settings.start = if has_steps { StartChoice::Beginning } else { StartChoice::Here };
        self.settings.speed = if figure.is_some() { player::Speed::default() } else { player.speed() };
        // Keep the panels if the author has chosen them in an earlier visit to the dialog.
        let EmbedSettings { opening, panels, .. } = &mut self.settings;
        if *opening != Opening::Tools && *panels == opening.panels() {
            let is_moment = figure.is_none() && player.is_free_play();
            *opening = if is_moment { Opening::Moment } else { Opening::Usual };
            *panels = opening.panels();
        }
        self.figure = figure;
        self.find_start(player, screen);
        screen.open_dialog(DIALOG, player);
    }
}
