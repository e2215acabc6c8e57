//! The commands that open files.

use player::FileChunk;

use super::kinds::open_file;
use super::reading::{self, ChosenFiles};
use super::{State, progress};
use crate::features::prelude::*;

commands! {
    "share", "Sharing" {
        /// Open the first chunk of a file, or continue with the next chunk.
        OpenChunk(FileChunk) = button("drop-file", "", "Drop a file onto the page to open it").or(FILES);
        /// Read files, and then open them.
        Read(ChosenFiles) = one_of(FILES);
        /// Open a file, or report why it could not be read.
        OpenFile(Result<String, String>) = one_of(FILES);
        /// Open files that were dropped together.
        OpenFiles(Vec<FileChunk>) = one_of(FILES);
        /// Run a command that opens files, but accept only progress files.
        OnlyProgress(Box<Command>) = one_of(FILES);
        /// Save all of the learner's work as a file.
        SaveProgress;
        /// Stop reading large files.
        StopReading;
        /// Say what a field of the imported log file means. The first value is the field's index. The second is the field name that the
        /// playground knows it by, or `None` if there is no such name.
        MapField(usize, Option<&'static str>) = one_of(FILES);
        /// Open the imported log file, using the visitor's mapping of its fields to the names that the playground knows.
        OpenWithNames = button("open-fields", "Open the log", "Open the log with these fields").always();
        /// Copy the header line that declares the visitor's field mapping, so that they can add the line to their log file.
        CopyNames = button("copy-fields", "Copy", "Copy this line").always();
        /// Close the dialog for mapping fields.
        CloseFields = button("close-fields", "", "Close").icon(icon::CLOSE).always();
    }
}

impl Command {
    /// Creates the command that reads these files. As the files are read, `on` receives further commands that open their contents.
    pub(crate) fn read(files: Vec<web_sys::File>, on: Callback<crate::features::Command>) -> Command {
        Command::Read(ChosenFiles { files, on })
    }
}

impl CommandHandler<State> for Command {
    fn needs(&self, _: &FeatureContext<State>) -> Vec<Need> {
        if matches!(self, Command::OnlyProgress(_) | Command::SaveProgress) {
            return Vec::new();
        }
        // Any file may turn out to be a session that contains a log or a lesson. So download the code that restores a session's view, the
        // code that reads logs, and the lesson texts.
        vec![Need::Part(Part::Sessions), Need::Part(Part::Traces), Need::Part(Part::Texts)]
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Read(chosen) => screen.effects.push(read(chosen)),
            Command::OpenChunk(part) => state.open_chunk(&part, player, screen),
            Command::OpenFile(text) => {
                state.stop_reading();
                open_file("this file", text, player, screen);
            }
            Command::OnlyProgress(open) => {
                let texts = match *open {
                    Command::Read(chosen) => return screen.effects.push(read(chosen)),
                    Command::OpenChunk(part) if 0 < part.from => Vec::new(),
                    Command::OpenChunk(file) => vec![progress::text_of(&file)],
                    Command::OpenFiles(files) => files.iter().map(progress::text_of).collect(),
                    _ => vec![String::new()],
                };
                screen
                    .effects
                    .extend(texts.into_iter().map(|text| SideEffect::UseStorage(progress::load, text)));
            }
            Command::SaveProgress => {
                screen.effects.push(SideEffect::UseStorage(progress::save, String::new()))
            }
            Command::StopReading => state.stop_reading(),
            Command::OpenFiles(files) => state.begin_survey(files, false, player, screen),
            Command::MapField(index, known) => state.map_field(index, known),
            Command::OpenWithNames => state.open_with_names(player, screen),
            Command::CopyNames => screen.effects.extend(state.names_line().map(SideEffect::Copy)),
            Command::CloseFields => screen.close_dialog(player),
        }
    }
}

fn read(chosen: ChosenFiles) -> SideEffect {
    SideEffect::of_part(move |_, _| reading::open_all(chosen.clone()))
}
