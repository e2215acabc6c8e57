//! Opening the text of a session: from a link, after a reload, or with the browser's *Back*.

use player::SessionSource;

use crate::features::prelude::*;
use crate::features::shared::session::{is_trusted, open_text};

/// The feature that opens sessions. It has no state, because the player replays the session.
#[derive(Default)]
pub struct State;

impl Feature for State {}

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
        // Practice questions are generated at run time, so only the code that generates them can translate them. Download that code too.
        if language::tag() != "en" && text.lines().any(|line| line.starts_with("practice ")) {
            needs.push(Need::Part(Part::Practice));
        }
        needs
    }

    fn run(self, _: &mut State, player: &mut Player, screen: &mut Screen) {
        let Command::OpenText(source, text) = self;
        screen.is_unpacking = false;
        screen.close_dialog(player);
        if let Err(error) = text.and_then(|text| open_text(source, &text, player, screen)) {
            player.refuse_to_open(source, &error);
        }
    }
}
