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
    /// Whether the visitor has selected or changed anything with all tools, and so needs no hint any more.
    pub(crate) has_acted: bool,
    could_undo: bool,
}

impl Feature for State {
    fn follow(&mut self, player: &Player, _: &mut Screen) {
        let has_changed = !std::mem::replace(&mut self.could_undo, player.can_undo()) && self.could_undo;
        self.has_acted |= player.scene == Scene::Full && (has_changed || player.selection.is_some());
    }

    fn habits(&self, _: &Player, lines: &mut Vec<String>) {
        lines.extend(self.last_scene.map(|scene| format!("{SCENE}{}", scene.name())));
    }

    fn resume(&mut self, line: &str, _: &mut Player) {
        self.last_scene = line.strip_prefix(SCENE).and_then(Scene::named).or(self.last_scene);
    }
}
