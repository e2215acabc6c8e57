//! Opening links and files.

use player::{FilePart, SessionSource};

use super::State;
use super::session::{open_file, open_link, open_saved};
use crate::features::prelude::*;

const FILES: &[&str] = &["pick-file", "drop-file"];

commands! {
    "share", "Sharing" {
        /// Open the first part of a file, or continue with the next one.
        OpenPart(FilePart) = button("drop-file", "", "Drop a file onto the page to open it").or(FILES);
        /// Open a file, or report why it could not be read.
        OpenFile(Result<String, String>) = one_of(FILES);
        /// Open files that were dropped together.
        OpenFiles(Vec<FilePart>) = one_of(FILES);
        /// Say what a field of a log means.
        SayField(usize, Option<&'static str>) = one_of(FILES);
        /// Open the log with these names.
        OpenWithNames = button("open-fields", "Open the log", "Open the log with these fields").always();
        /// Copy the line that tells the names.
        CopyNames = button("copy-fields", "Copy", "Copy this line").always();
        /// Close the dialog about the fields.
        CloseFields = button("close-fields", "", "Close").icon(icon::CLOSE).always();
        /// Show another run of the open log.
        ShowRun(usize) = one_of(FILES);
        /// A file is dragged over the page, or has left it.
        Drag(bool) = IDLE;
        /// Open the fragment of an address, if it is a link. Its content is checked after it is unpacked.
        OpenLink(SessionSource, String) = IDLE;
        /// Open a session, or report why it could not be read.
        OpenText(SessionSource, Result<String, String>);
    }
}

impl Does<State> for Command {
    fn run(self, own: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::OpenPart(part) => own.open_part(&part, player, screen),
            Command::OpenFile(text) => open_file("this file", text, player, screen),
            Command::OpenFiles(files) => {
                if !own.open_cluster(&files, "these files", player, screen) {
                    own.open_files(files, player, screen);
                }
            }
            Command::SayField(place, known) => own.say_field(place, known),
            Command::OpenWithNames => own.open_with_names(player, screen),
            Command::CopyNames => screen.effects.extend(own.names_line().map(SideEffect::Copy)),
            Command::CloseFields => screen.close_dialog(player),
            Command::ShowRun(place) => player.choose_run(place),
            Command::Drag(is_dragged) => own.is_dragged = is_dragged,
            Command::OpenLink(source, fragment) => open_link(source, &fragment, player, screen),
            Command::OpenText(source, text) => open_saved(source, text, player, screen),
        }
    }
}
