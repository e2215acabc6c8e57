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

/// Shows the logs on the incident page, or reports why they can't be read. Returns false, and does nothing, if the input may be another
/// kind of file, such as a trace from a Raft implementation.
fn show(logs: ClusterLogs, name: &str, player: &mut Player, screen: &mut Screen) -> bool {
    // The incident page asks the visitor for a real cluster's log files, so any text that is opened on that page is treated as such a log.
    let is_meant = player.scene == Scene::Incident || !logs.groups().is_empty() || logs.advice().is_some();
    is_meant && show_any(logs, name, player, screen)
}

fn show_any(logs: ClusterLogs, name: &str, player: &mut Player, screen: &mut Screen) -> bool {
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

/// Handles a file whose format wasn't recognized. If the file contains error messages, it is shown as a cluster log. Returns whether the
/// file was handled.
pub(super) fn show_errors(file: &FileChunk, name: &str, player: &mut Player, screen: &mut Screen) -> bool {
    let mut logs = ClusterLogs::default();
    logs.add(&file.name, &file.bytes);
    logs.has_errors() && show_any(logs, name, player, screen)
}

impl State {
    /// Opens the files if they are the logs of a cluster, and returns whether they were handled. If given only the first chunk of a single
    /// file, starts reading that file incrementally.
    pub(super) fn open_cluster(
        &mut self,
        files: &[FileChunk],
        name: &str,
        player: &mut Player,
        screen: &mut Screen,
    ) -> bool {
        if let Some((file, why)) =
            files.iter().find_map(|file| Some((file, incident::other_packing(&file.name, &file.bytes)?)))
        {
            player.notify(format!("Can't open {}: {why}", text::short(&file.name)));
            return true;
        }
        let mut logs = ClusterLogs::default();
        if let [first] = files
            && (first.bytes.len() as u64) < first.size
        {
            logs.begin(&first.name);
            logs.push(&first.bytes, false);
            let is_known = !logs.groups().is_empty();
            self.cluster = Some(PartlyRead {
                logs,
                name: first.name.clone(),
                read: first.bytes.len() as u64,
                size: first.size,
            });
            return is_known;
        }
        files.iter().for_each(|file| logs.add(&file.name, &file.bytes));
        show(logs, name, player, screen)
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
        } else {
            show(file.logs, &text::short(&file.name), player, screen);
        }
    }

    /// The percentage of the partly read log that has been read so far.
    pub(super) fn percent_of_cluster(&self) -> Option<u64> {
        self.cluster.as_ref().map(|file| 100 * file.read / file.size)
    }
}
