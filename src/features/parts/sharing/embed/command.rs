//! The code that embeds the playground.

use super::settings::{EmbedSettings, StartChoice};
use super::snippet::Form;
use super::start::{MAX_URL_LENGTH, is_unchanged_lesson};
use super::{DIALOG, State};
use crate::control::{Control, button};
use crate::features::prelude::*;

commands! {
    "share", "Sharing" {
        /// Open the dialog.
        Open = button("embed", "Embed", translatable("Embed this playground"))
            .help("Create a tag, a frame or a link for your own page, with a preview").keys(&["<"]);
        /// Close the dialog.
        Close = button("close-embed", "", "Close").icon(icon::CLOSE).always();
        /// Copy the code to the clipboard.
        Copy(Form) => FORMS;
        /// Change the settings.
        SetSettings(Box<EmbedSettings>);
        /// The link to the starting moment is ready.
        Packed(String) = IDLE;
    }
}

const FORMS: &[(Form, Control)] = &[
    (Form::Tag, button("copy-tag", "Copy tag", "Copy the tag")),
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
        let is_long = form != Form::Tag && MAX_URL_LENGTH < snippet.write(Form::Link).len();
        Availability::disabled_if(is_long, "The address is too long for web servers. Use the tag instead")
    }

    fn needs(&self, _: &FeatureContext<State>) -> Vec<Need> {
        // It looks for the current moment in the lesson.
        vec![Need::Part(Part::Texts)]
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Open => {
                state.settings.speed = player.speed();
                state.settings.has_tools =
                    screen.shows_tools || state.settings.panels.len() < super::settings::PANELS.len();
                let is_whole_lesson = !state.settings.has_tools && is_unchanged_lesson(player);
                state.settings.start =
                    if is_whole_lesson { StartChoice::Beginning } else { StartChoice::Here };
                state.find_start(player, screen);
                screen.open_dialog(DIALOG, player);
            }
            Command::Close if screen.has_dialog(DIALOG) => screen.close_dialog(player),
            Command::Close => {}
            Command::Packed(link) => state.take_link(&link),
            Command::Copy(form) => {
                let code = state.snippet(screen).map(|snippet| snippet.write(form));
                screen.effects.extend(code.map(SideEffect::Copy));
            }
            Command::SetSettings(settings) => {
                if std::mem::replace(&mut state.settings, *settings).start != state.settings.start {
                    state.find_start(player, screen);
                }
            }
        }
    }
}
