//! The code that embeds the playground.

use super::snippet::Form;
use super::start::LONGEST_ADDRESS;
use super::wish::{EmbedWish, StartChoice};
use super::{DIALOG, State};
use crate::control::{Control, button};
use crate::features::prelude::*;

commands! {
    "share", "Sharing" {
        /// Open the dialog.
        Open = button("embed", "Embed", "Embed this playground")
            .help("Create a tag, a frame or a link for your own page, with a preview").keys(&["<"]);
        /// Close the dialog.
        Close = button("close-embed", "", "Close").icon(icon::CLOSE).always();
        /// Copy the code to the clipboard.
        Copy(Form) => FORMS;
        /// Change the settings.
        Wish(Box<EmbedWish>);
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

impl Does<State> for Command {
    fn offer(&self, room: &Room<State>) -> Offer {
        let Command::Copy(form) = *self else { return Offer::Yes };
        let Some(snippet) = room.own.snippet(room.screen) else {
            return Offer::No("The code is not ready".into());
        };
        let is_long = form != Form::Tag && LONGEST_ADDRESS < snippet.write(Form::Link).len();
        Offer::unless(is_long, "The address is too long for web servers. Use the tag instead")
    }

    fn needs(&self, _: &Room<State>) -> Vec<Need> {
        // It looks for the current moment in the lesson.
        vec![Need::Part(Part::Texts)]
    }

    fn run(self, own: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Open => {
                (own.wish.start, own.wish.speed) = (StartChoice::Here, player.speed());
                own.find_start(player, screen);
                screen.open_dialog(DIALOG, player);
            }
            Command::Close if screen.has_dialog(DIALOG) => screen.close_dialog(player),
            Command::Close => {}
            Command::Packed(link) => own.take_link(&link),
            Command::Copy(form) => {
                let code = own.snippet(screen).map(|snippet| snippet.write(form));
                screen.effects.extend(code.map(SideEffect::Copy));
            }
            Command::Wish(wish) => {
                if std::mem::replace(&mut own.wish, *wish).start != own.wish.start {
                    own.find_start(player, screen);
                }
            }
        }
    }
}
