//! The commands of the Share dialog.

use super::{DIALOG, State};
use crate::effect::{Download, PictureFormat};
use crate::features::prelude::*;
use crate::features::{embed, figure};

const TOO_LONG: &str = "The link is too long. Save a file instead";

commands! {
    "share", "Sharing" {
        /// Open the dialog for the current moment.
        Open = button("share", translatable("Share"), translatable("Share this moment, save it, or open a file")).icon(icon::SHARE).keys(&["s"]);
        /// Open the dialog to share a figure from *Make a figure*. The string is the figure's session text. If the flag is true, also copy
        /// the link.
        OpenFigure(String, bool);
        /// Close the dialog.
        Close = button("close-share", "", "Close").icon(icon::CLOSE).always();
        /// Share a link to the current moment instead of the page's short URL.
        Moment = button("share-moment", "Link to this moment", "Link to this moment instead").always();
        /// Set the note for the reader.
        Note(String);
        /// Copy the link to the clipboard.
        CopyLink = button("copy-link", "Copy link", "Copy the link");
        /// Put the link into the address bar.
        ReplaceAddress = button("put-address", "Update address", "Update the address bar")
            .help("Put the link in the address bar so you can bookmark this moment");
        /// Save the session as a file.
        SaveFile = button("save-session", "Save file", "Save this session as a file");
        /// Save this moment as SVG.
        SaveSvg = button("save-svg", "Save SVG", "Save the picture of the cluster as SVG");
        /// Save this moment as PNG.
        SavePng = button("save-png", "Save PNG", "Save the picture of the cluster as PNG");
        /// The background task that encodes the session as a link has finished. The string is the link.
        Packed(String) = IDLE;
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        match self {
            Command::Moment => Availability::visible_if(
                (cx.state.place.is_some() || cx.state.is_lesson) && cx.player.scene == Scene::Frame,
            ),
            Command::ReplaceAddress if !cx.screen.location.has_address || cx.state.place.is_some() => {
                Availability::Hidden
            }
            Command::CopyLink | Command::ReplaceAddress => {
                Availability::disabled_if(cx.state.short_link().is_none(), TOO_LONG)
            }
            Command::SaveFile => {
                Availability::visible_if(cx.state.session.as_ref().is_none_or(Result::is_ok))
            }
            _ => Availability::Enabled,
        }
    }

    fn needs(&self, _: &FeatureContext<State>) -> Vec<Need> {
        // The Embed dialog needs the lesson texts. Load them here, so that *Embed* can replace this dialog without a delay.
        vec![Need::Part(Part::Texts)]
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        let link = state.short_link().map(str::to_owned);
        match self {
            Command::Open if player.scene == Scene::Figure => screen.then(figure::Command::Link(false)),
            Command::OpenFigure(session, copies) => {
                screen.effects.push(SideEffect::Pack(session.clone()));
                *state = State { session: Some(Ok(session)), is_figure: true, copies, ..State::default() };
                screen.open_dialog(DIALOG, player);
            }
            Command::Open => {
                let is_lesson = super::is_own_lesson(player, screen);
                *state = State { place: super::place(player, screen), is_lesson, ..State::default() };
                state.pack(player, screen);
                screen.open_dialog(DIALOG, player);
            }
            Command::Moment => {
                state.place = None;
                if std::mem::take(&mut state.is_lesson) {
                    state.link = None;
                    state.pack(player, screen);
                }
                screen.focus(Focus::Control("copy-link"));
            }
            Command::Note(note) => {
                state.note = note.replace(char::is_control, " ");
                screen.then(embed::Command::Note(state.note.clone()));
                state.pack(player, screen);
            }
            Command::Close if screen.has_dialog(DIALOG) => screen.close_dialog(player),
            Command::Close => {}
            Command::Packed(link) if state.session.is_some() => {
                if state.copies && !link.starts_with('#') {
                    screen.then(Command::CopyLink);
                }
                state.link = Some(link);
                if !state.is_figure && state.packing.take().map(Ok) != state.session {
                    state.pack(player, screen);
                }
            }
            Command::Packed(link) => screen.then(embed::Command::Packed(link)),
            Command::CopyLink => screen.effects.extend(link.map(SideEffect::Copy)),
            Command::ReplaceAddress => screen.effects.extend(link.map(SideEffect::ReplaceAddress)),
            Command::SaveFile => {
                if let Some(Ok(text)) = state.session.clone() {
                    let name = "raft-playground.raft-session".to_owned();
                    screen.effects.push(SideEffect::Save(Download { name, kind: "text/plain", text }));
                }
            }
            Command::SaveSvg => screen.then(figure::Command::SaveMoment(PictureFormat::Svg)),
            Command::SavePng => screen.then(figure::Command::SaveMoment(PictureFormat::Png)),
        }
    }
}
