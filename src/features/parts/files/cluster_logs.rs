//! Recognizes and reads the ordinary logs of a real cluster.

use incident::ClusterLogs;
use player::FileChunk;

use super::State;
use crate::features::incidents;
use crate::features::prelude::*;
use crate::features::shared::part::SharedValue;

/// A file that is being read in chunks and may be the log of a cluster.
pub(super) struct PartlyRead {
    logs: ClusterLogs,
    name: String,
    read: u64,
    size: u64,
}

/// Whether the visitor means the input as the logs of a cluster. If not, it may be another kind of file, such as a trace.
pub(super) fn is_meant(logs: &ClusterLogs, player: &Player) -> bool {
    // The incident page asks the visitor for a real cluster's log files, so any text that is opened on that page is treated as such a log.
    player.scene == Scene::Incident || !logs.groups().is_empty() || logs.advice().is_some()
}

/// Shows the logs on the incident page, or reports why they can't be read. Returns false, and does nothing, if there is nothing to say.
pub(super) fn show(logs: ClusterLogs, name: &str, player: &mut Player, screen: &mut Screen) -> bool {
    let (has_text, advice) = (logs.group().is_some(), logs.advice());
    if has_text || advice.is_some() {
        screen.close_dialog(player);
        player.cancel_all();
    }
    match advice {
        _ if has_text => screen.then(incidents::Command::Take(SharedValue(Rc::new(logs)))),
        Some(advice) => player.notify(format!("Can't show an incident in {name}: {advice}")),
        None => return false,
    }
    true
}

/// Reports a file that is packed in a format that we can't unpack. Returns whether there is one.
pub(super) fn refuse_packing(files: &[FileChunk], player: &mut Player) -> bool {
    let packed =
        files.iter().find_map(|file| Some((file, incident::other_packing(&file.name, &file.bytes)?)));
    packed
        .map(|(file, why)| player.notify(format!("Can't open {}: {why}", text::short(&file.name))))
        .is_some()
}

impl State {
    /// Begins to read a large file, given its first chunk. Returns whether the file is known to be the log of a cluster.
    pub(super) fn begin_cluster(&mut self, first: &FileChunk) -> bool {
        let mut logs = ClusterLogs::default();
        logs.begin(&first.name);
        logs.push(&first.bytes, false);
        let is_known = !logs.groups().is_empty();
        let name = first.name.clone();
        let read = first.bytes.len() as u64;
        let size = first.size;
        self.cluster = Some(PartlyRead { logs, name, read, size });
        is_known
    }

    /// Reads the next chunk of the partly read log. Chunks of any other file are ignored.
    pub(super) fn read_cluster(&mut self, part: &FileChunk, player: &mut Player, screen: &mut Screen) {
        let Some(mut file) = self
            .cluster
            .take_if(|file| (&file.name, file.size, file.read) == (&part.name, part.size, part.from))
        else {
            return;
        };
        file.read += part.bytes.len() as u64;
        file.logs.push(&part.bytes, file.size <= file.read);
        if file.read < file.size {
            self.cluster = Some(file);
        } else if is_meant(&file.logs, player) {
            show(file.logs, &text::short(&file.name), player, screen);
        }
    }

    /// The percentage of the partly read log that has been read so far.
    pub(super) fn percent_of_cluster(&self) -> Option<u64> {
        self.cluster.as_ref().map(|file| 100 * file.read / file.size)
    }
}
