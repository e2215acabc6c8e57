//! Detects the kind of a file, and opens it.

use experiment::Session;
use incident::ClusterLogs;
use player::{FileChunk, IncomingLog, LearningProgress, SessionSource};
use scenario::Scenario;
use trace::Problem;

use super::{State, cluster_logs, progress};
use crate::features::prelude::*;
use crate::features::scenarios;
use crate::features::shared::allowed::locked_content;
use crate::features::shared::session::open_text;
use crate::text::short;

impl State {
    pub(super) fn open_chunk(&mut self, part: &FileChunk, player: &mut Player, screen: &mut Screen) {
        if 0 < part.from {
            player.read_chunk(part);
            return self.read_cluster(part, player, screen);
        }
        self.stop_reading();
        // Check for a progress file (saved learning progress) first. Such a file can contain a program that the learner wrote, and that
        // program could be mistaken for a JSON log.
        if part.bytes.starts_with(progress::MAGIC) {
            screen.close_dialog(player);
            return screen.effects.push(SideEffect::UseStorage(progress::load, progress::text_of(part)));
        }
        let text = || scenario::text_of(&part.bytes);
        // Check for a session or a scenario before checking for a log, because a scenario can contain a log.
        if is_short(part.size)
            && text().is_ok_and(|text| Session::is_meant(&text) || Scenario::parse(&text).is_ok())
        {
            return open_file(&short(&part.name), text(), player, screen);
        }
        if part.bytes.len() as u64 == part.size {
            return self.begin_survey(vec![part.clone()], true, player, screen);
        }
        let head = trace::read(&part.bytes);
        let is_handled = !has_decisions(&head)
            && (cluster_logs::refuse_packing(std::slice::from_ref(part), player) || self.begin_cluster(part));
        if !is_handled {
            self.open_other(part, head, None, player, screen);
        }
    }

    /// Opens a file that is neither a session, nor a valid scenario, nor known to be the log of a cluster. `head` is the file or its
    /// beginning as a trace, and `logs` is the whole file as the log of a cluster.
    pub(super) fn open_other(
        &mut self,
        part: &FileChunk,
        head: Result<trace::File, Problem>,
        logs: Option<ClusterLogs>,
        player: &mut Player,
        screen: &mut Screen,
    ) {
        let name = short(&part.name);
        let is_short = is_short(part.size);
        let text = || scenario::text_of(&part.bytes);
        let is_whole = part.bytes.len() as u64 == part.size;
        let is_read = is_whole && (is_short || has_decisions(&head));
        let incoming = match head {
            Ok(file) if is_read => IncomingLog::read(vec![(part.name.clone(), file)]),
            Err(Problem::NoEvents { fields, .. }) if is_read && !fields.is_empty() => {
                return self.open_files(vec![part.clone()], player, screen);
            }
            Err(Problem::Empty | Problem::NoEvents { .. } | Problem::Damaged(_))
                if is_short || !scenario::is_text(&part.bytes) =>
            {
                let may_be_log = is_read && text().is_ok_and(|text| !Scenario::is_meant(&text));
                // A text in an unknown format is shown as the log of a cluster if it has error messages.
                let errors = logs.filter(|logs| may_be_log && logs.has_errors());
                if !errors.is_some_and(|logs| cluster_logs::show(logs, &name, player, screen)) {
                    open_file(&name, text(), player, screen);
                }
                return;
            }
            _ => IncomingLog::new(part),
        };
        screen.close_dialog(player);
        if IncomingLog::MAX_BYTES < part.size {
            let max_mb = IncomingLog::MAX_BYTES / 1_000_000;
            return player.notify(format!(
                "Can't open {name}: it is larger than {max_mb} MB. Keep the part around the failure"
            ));
        }
        player.open_log(incoming);
    }
}

/// The largest file that may be a session or a scenario, also in UTF-16. Such a file comes in one chunk.
pub(super) const SHORT_BYTES: usize = 2 * Session::MAX_BYTES;

pub(super) fn is_short(size: u64) -> bool {
    size <= SHORT_BYTES as u64
}

/// Whether the beginning of a file contains Raft decisions, as the trace of a Raft implementation does. Parsing successfully isn't enough,
/// because other JSON logs may have a `server` field too.
pub(super) fn has_decisions(head: &Result<trace::File, Problem>) -> bool {
    head.as_ref().is_ok_and(|head| head.runs.iter().any(|run| run.trace.has_decisions()))
}

/// Opens a file or pasted text as a progress file, a session or a scenario, depending on its content.
pub(super) fn open_file(name: &str, text: Result<String, String>, player: &mut Player, screen: &mut Screen) {
    screen.close_dialog(player);
    let readable = text.map_err(|why| format!("{why}. {OPENABLE}"));
    let opened = readable.and_then(|text| match &*text {
        text if LearningProgress::is_progress_file(text) => {
            screen.effects.push(SideEffect::UseStorage(progress::load, text.to_owned()));
            Ok(())
        }
        text if Session::is_meant(text) => open_text(SessionSource::File, text, player, screen),
        // Reject an empty text. It is a valid scenario, but it would start a default cluster and surprise the visitor.
        text if text::says_nothing(text) => Err(format!("it is empty. {OPENABLE}")),
        text => open_scenario(name, text, player, screen),
    });
    if let Err(why) = opened {
        player.notify(format!("Can't open {name}: {why}"));
    }
}

/// Plays a scenario. A scenario with errors opens in the editor instead.
fn open_scenario(name: &str, text: &str, player: &mut Player, screen: &mut Screen) -> Result<(), String> {
    if let Some(right) = screen.allowed.missing_for_text(text, player) {
        return Err(locked_content(right));
    }
    match player.begin_text(text) {
        Ok(()) => {
            player.skip_to_figure();
            Ok(())
        }
        Err(_) if !Scenario::is_meant(text) => Err(match trace::read(text.as_bytes()) {
            Err(problem) if text.trim_start().starts_with(['{', '[']) => problem.to_string(),
            _ => format!("the playground doesn't recognize its format. {OPENABLE}"),
        }),
        Err(errors) if screen.can_edit() && text.len() <= Scenario::MAX_BYTES => {
            screen.then(scenarios::Command::Correct(text.to_owned()));
            screen.then(scenarios::Command::ToError(0));
            player.notify(format!("Can't run {name} yet: {}", text::first_error(&errors)));
            Ok(())
        }
        Err(errors) => Err(text::first_error(&errors)),
    }
}

/// The sentence in error messages that lists what visitors can open.
pub(in crate::features) const OPENABLE: &str =
    "You can open a scenario, a saved session, saved progress, or logs from a cluster or your own Raft";
