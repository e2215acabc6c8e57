//! Reads whole files as a trace and as the logs of a cluster, to find out what they are. For large files, that takes many frames.

use incident::ClusterLogs;
use player::FileChunk;
use trace::{Problem, Reader};

use super::kinds::{SHORT_BYTES, has_decisions};
use super::{State, cluster_logs};
use crate::features::prelude::*;
use crate::features::shared::job::{Job, Progress};

/// What is in the files.
pub(super) struct Survey {
    files: Vec<FileChunk>,
    /// A single file as a trace. Of a long file without decisions, this is only the beginning. `None` for a long trace.
    trace: Option<Result<trace::File, Problem>>,
    /// `None` if one of the files is a trace.
    logs: Option<ClusterLogs>,
}

impl Survey {
    async fn of(files: Vec<FileChunk>, is_single: bool, progress: &Progress) -> Survey {
        let mut trace = None;
        for FileChunk { bytes, .. } in &files {
            let mut reader = Reader::new();
            reader
                .push_with_pauses(&bytes[..bytes.len().min(SHORT_BYTES)], async |_| pauses::pause().await)
                .await;
            let head = reader.finish_with_pauses().await;
            let is_trace = has_decisions(&head);
            trace = (is_single && !(is_trace && SHORT_BYTES < bytes.len())).then_some(head);
            if is_trace {
                return Survey { files, trace, logs: None };
            }
        }
        let mut logs = ClusterLogs::default();
        for (index, file) in (0..).zip(&files) {
            let pause = async |percent| progress.pause_at((100 * index + percent) / files.len() as u64).await;
            logs.add_with_pauses(&file.name, &file.bytes, pause).await;
        }
        Survey { files, trace, logs: Some(logs) }
    }
}

impl State {
    /// Begins to open whole files. `is_single` is false for files that were dropped together. Small files open before this returns.
    pub(super) fn begin_survey(
        &mut self,
        files: Vec<FileChunk>,
        is_single: bool,
        player: &mut Player,
        screen: &mut Screen,
    ) {
        self.stop_reading();
        self.survey = Some(Job::new(async move |progress| Survey::of(files, is_single, progress).await));
        self.continue_survey(player, screen);
    }

    pub(super) fn continue_survey(&mut self, player: &mut Player, screen: &mut Screen) {
        let Some(Survey { files, trace, mut logs }) = Job::go_on(&mut self.survey) else { return };
        let name = if trace.is_some() { text::short(&files[0].name) } else { "these files".to_owned() };
        if logs.is_some() && cluster_logs::refuse_packing(&files, player) {
            return;
        }
        let meant = logs.take_if(|logs| cluster_logs::is_meant(logs, player));
        if meant.is_some_and(|logs| cluster_logs::show(logs, &name, player, screen)) {
            return;
        }
        match trace {
            Some(head) => self.open_other(&files[0], head, logs, player, screen),
            None => self.open_files(files, player, screen),
        }
    }
}
