//! What the page shows: the scene, the open panel and the selection.

mod command;

use player::Verbosity;

use crate::features::prelude::*;

pub use command::Command;

/// `www/poster.js` reads this preference, too.
const SCENE: &str = "scene ";
const NO_SHORTCUTS: &str = "no shortcuts";
const SAY: &str = "say ";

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
    fn sync(&mut self, player: &Player, _: &mut Screen) {
        let has_changed = !std::mem::replace(&mut self.could_undo, player.can_undo()) && self.could_undo;
        self.has_acted |= player.scene == Scene::Full && (has_changed || player.selection.is_some());
    }

    fn preferences(&self, player: &Player, screen: &Screen, lines: &mut Vec<String>) {
        let say = player.caption.verbosity;
        lines.extend(self.last_scene.map(|scene| format!("{SCENE}{}", scene.name())));
        lines.extend(screen.preferences.ignores_characters.then(|| NO_SHORTCUTS.to_owned()));
        lines.extend((say != Verbosity::default()).then(|| format!("{SAY}{}", say.name())));
    }

    fn restore_preference(&mut self, line: &str, player: &mut Player, screen: &mut Screen) -> bool {
        self.last_scene = line.strip_prefix(SCENE).and_then(Scene::named).or(self.last_scene);
        screen.preferences.ignores_characters |= line == NO_SHORTCUTS;
        if let Some(say) = Verbosity::ALL.into_iter().find(|say| Some(say.name()) == line.strip_prefix(SAY)) {
            player.caption.choose(say);
        }
        [SCENE, NO_SHORTCUTS, SAY].iter().any(|start| line.starts_with(start))
    }
}
