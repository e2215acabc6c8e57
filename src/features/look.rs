//! What the page shows.

mod command;

use crate::features::prelude::*;

pub use command::Command;

/// `www/poster.js` reads this preference, too.
const SCENE: &str = "scene ";

/// What the visitor prefers.
#[derive(Default)]
pub struct State {
    /// The scene that the visitor chose last.
    pub(super) last_scene: Option<Scene>,
}

impl Feature for State {
    fn habits(&self, _: &Player, lines: &mut Vec<String>) {
        lines.extend(self.last_scene.map(|scene| format!("{SCENE}{}", scene.name())));
    }

    fn resume(&mut self, line: &str, _: &mut Player) {
        self.last_scene = line.strip_prefix(SCENE).and_then(Scene::named).or(self.last_scene);
    }
}
