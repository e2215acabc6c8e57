//! Tells what kind of file the visitor has brought, and opens it.

use experiment::Session;
use player::{Arriving, FilePart, LearningProgress, SessionSource};
use scenario::Scenario;

use super::State;
use crate::features::prelude::*;
use crate::features::scenarios;
use crate::features::shared::locks::locked_content;
use crate::features::shared::session::open_text;
use crate::text::short;

impl State {
    pub(super) fn open_part(&mut self, part: &FilePart, player: &mut Player, screen: &mut Screen) {
        if 0 < part.from {
            player.read_on(part);
            return self.read_cluster(part, player, screen);
        }
        let (arriving, name) = (Arriving::new(part), short(&part.name));
        let is_short = part.size <= 2 * Session::MAX_BYTES as u64;
        let text = || scenario::text_of(&part.bytes);
        let is_known = |text: String| Session::is_meant(&text) || Scenario::parse(&text).is_ok();
        let is_ours = is_short && text().is_ok_and(is_known);
        if !is_ours && self.open_cluster(std::slice::from_ref(part), &name, player, screen) {
            return;
        }
        // The last line may have no end, and a scenario can contain a log.
        let read = is_short.then(|| trace::read(&part.bytes));
        let is_log = arriving.has_events() || matches!(read, Some(Ok(_)));
        if let Some(Err(trace::Problem::NoEvents { fields, .. })) = &read
            && !fields.is_empty()
            && part.bytes.len() as u64 == part.size
            && !is_ours
        {
            return self.open_files(vec![part.clone()], player, screen);
        }
        if is_ours || is_short && !is_log || !is_log && !scenario::is_text(&part.bytes) {
            return open_file(&name, text(), player, screen);
        }
        screen.close_dialog(player);
        if Arriving::MAX_BYTES < part.size {
            let most = Arriving::MAX_BYTES / 1_000_000;
            return player.notify(format!(
                "Can't open {name}: it is larger than {most} MB. Keep the part around the failure"
            ));
        }
        player.open_log(arriving);
    }
}

/// Opens a file or a pasted text, whatever it is.
pub(super) fn open_file(name: &str, text: Result<String, String>, player: &mut Player, screen: &mut Screen) {
    screen.close_dialog(player);
    let readable = text.map_err(|why| format!("{why}. {OPENABLE}"));
    let opened = readable.and_then(|text| match &*text {
        text if LearningProgress::is_meant(text) => {
            player.progress.add(text);
            screen.remember_progress(player);
            player.inform("Your progress was added");
            Ok(())
        }
        text if Session::is_meant(text) => open_text(SessionSource::File, text, player, screen),
        // It would start a default cluster, which would surprise the visitor.
        text if text::says_nothing(text) => Err(format!("it is empty. {OPENABLE}")),
        text => open_scenario(name, text, player, screen),
    });
    if let Err(why) = opened {
        player.notify(format!("Can't open {name}: {why}"));
    }
}

/// Plays a scenario. One with errors opens in the editor.
fn open_scenario(name: &str, text: &str, player: &mut Player, screen: &mut Screen) -> Result<(), String> {
    if let Some(right) = screen.allowed.missing_for_text(text, player) {
        return Err(locked_content(right));
    }
    match player.begin_text(text) {
        Ok(()) => Ok(()),
        Err(_) if !Scenario::is_meant(text) => Err(match trace::read(text.as_bytes()) {
            Err(problem) if text.trim_start().starts_with(['{', '[']) => problem.to_string(),
            _ => format!("the playground doesn't know what it is. {OPENABLE}"),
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

/// What visitors can open.
pub(in crate::features) const OPENABLE: &str =
    "You can open a scenario, a saved session, saved progress, or the logs of a cluster or of your own Raft";
