//! Opening the text of a session: from a link, after a reload, or with the browser's *Back*.

use player::account::RECORDED;
use player::{SessionSource, moment_at_start_of};

use crate::features::prelude::*;
use crate::features::shared::session::{is_trusted, open_text};
use crate::features::{compare, event_list, evidence_card};

/// The feature that opens sessions. It has no state, because the player replays the session.
#[derive(Default)]
pub struct State;

impl Feature for State {
    fn on_event(&mut self, event: &PlayerEvent, player: &mut Player, screen: &mut Screen) {
        let PlayerEvent::Reopened(_, view) = event else { return };
        screen.filter.restore(view, player);
        screen.tool_view.restore(view);
        if screen.detail(player) == Detail::Tools {
            reopen_explanations(view, player, screen);
        }
    }
}

/// Opens the causes, the evidence and the comparison that were open in *Details*. The commands wait for the lazy chunks that they need.
fn reopen_explanations(view: &[String], player: &Player, screen: &mut Screen) {
    let after = |start: &str| view.iter().find_map(|line| line.strip_prefix(start));
    let end = player.run.end();
    let moment_after = |start| {
        moment_at_start_of(after(start)?)
            .filter(|(moment, _)| moment.events <= end.events && moment.at <= end.at)
    };
    if let Some((moment, number)) = moment_after("causes ") {
        screen.then(event_list::Command::Reopen(moment, number.parse().ok()));
    }
    if let Some((moment, property)) = moment_after("evidence ") {
        screen.then(evidence_card::Command::Reopen(moment, property.to_owned()));
    }
    let index = after("compare ").and_then(|number| number.parse::<usize>().ok()?.checked_sub(1));
    if let Some(other) = index.and_then(|index| player.run.history().branches().get(index))
        && after("tab ") == Some(Tab::Compare.name())
    {
        // If the command had to open the panel, it would take the focus away from a host page.
        screen.choose_tab(Tab::Compare);
        screen.then(compare::Command::Compare(other.id()));
    }
}

commands! {
    "share", "Sharing" {
        /// Open a session, or report why it could not be read.
        OpenText(SessionSource, Result<String, String>);
    }
}

impl CommandHandler<State> for Command {
    fn needs(&self, cx: &FeatureContext<State>) -> Vec<Need> {
        let Command::OpenText(source, Ok(text)) = self else { return Vec::new() };
        let mut needs = match is_trusted(*source) {
            true => Vec::from_iter(Need::of_text(text)),
            false => cx.screen.allowed.needs_for_text(text),
        };
        if let Some(lesson) = Player::lesson_in_session(text) {
            needs.extend([Need::Lesson(lesson), Need::Views(Views::Lesson)]);
        }
        // Only an account that watches the replay learns which actions were recorded, and its code comes with free play.
        if text.lines().any(|line| line.starts_with(RECORDED)) {
            needs.push(Need::Views(Views::Playing));
        }
        // Practice questions are generated at run time, so only the code that generates them can translate them. Download that code too.
        if language::tag() != "en" && text.lines().any(|line| line.starts_with("practice ")) {
            needs.push(Need::Part(Part::Practice));
        }
        needs
    }

    fn run(self, _: &mut State, player: &mut Player, screen: &mut Screen) {
        let Command::OpenText(source, text) = self;
        screen.location.is_unpacking = false;
        screen.close_dialog(player);
        if let Err(error) = text.and_then(|text| open_text(source, &text, player, screen)) {
            player.refuse_to_open(source, &error);
        }
    }
}
