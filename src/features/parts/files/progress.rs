//! Saves and loads the progress file, which holds all of a learner's work from *Learn* and *Write Raft*.

use player::{FileChunk, LearningProgress};

use crate::effect::Download;
use crate::features::prelude::*;
use crate::features::shared::part::entry;
use crate::platform::{self, preferences};

type Transfer = fn(Option<String>, Option<String>) -> Result<String, String>;

entry! {
    /// Returns the function that implements the WebAssembly export `transfer_progress`. The export is documented in the `element` module.
    pub(crate) fn transfer() -> Transfer, in files { without_page }
}

fn without_page(file: Option<String>, student: Option<String>) -> Result<String, String> {
    let mut progress = LearningProgress::default();
    progress.reviews.today = platform::today();
    match file {
        Some(file) => progress.load(&file, &preferences::all(), &mut preferences::write),
        None => {
            let stored = preferences::all();
            Ok(progress
                .file(&stored, LearningProgress::student_of_file(student.as_deref(), &stored).as_deref()))
        }
    }
}

pub(super) fn save(player: &mut Player, _: &str) -> Option<SideEffect> {
    let stored = preferences::all();
    let student =
        LearningProgress::student_of_file(player.student().map(ToString::to_string).as_deref(), &stored);
    let text = player.progress.file(&stored, student.as_deref());
    if let Some(student) = student {
        player.inform(&tr!("The file includes the homework of student {student}."));
    }
    Some(SideEffect::Save(Download { name: "raft-progress.txt".to_owned(), kind: "text/plain", text }))
}

pub(super) fn load(player: &mut Player, file: &str) -> Option<SideEffect> {
    match player.progress.load(file, &preferences::all(), &mut preferences::write) {
        Ok(news) => player.inform(&news),
        Err(why) => player.notify(why),
    }
    None
}

/// How a progress file begins.
pub(super) const MAGIC: &[u8] = b"raft-progress";

/// Decodes a progress file. If the learner has written a lot of code, the file exceeds the size limit of `scenario::text_of`, so this falls
/// back to lossy UTF-8 decoding.
pub(super) fn text_of(file: &FileChunk) -> String {
    scenario::text_of(&file.bytes).unwrap_or_else(|_| String::from_utf8_lossy(&file.bytes).into_owned())
}
