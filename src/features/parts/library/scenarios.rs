//! The lessons and the scenario text.

mod chapter;
mod command;
mod draft;
mod end;
pub(crate) mod library;
mod map;
pub(crate) mod panel;
mod results;
mod text;
mod way;

use scenario::{Failure, ScenarioError};

use crate::features::prelude::*;

pub use command::Command;

/// The lessons and the text in the panel.
#[derive(Default)]
pub struct State {
    /// The page on which the visitor has searched.
    searched: Option<LibraryPage>,
    /// The search text of the lessons.
    search: String,
    /// Whether the visitor has chosen *Reset*, and not confirmed it yet.
    asks_to_reset: bool,
    /// The text as the visitor has changed it; `None` while it is unchanged.
    pub(in crate::features) edited: Option<Rc<str>>,
    /// The errors in it.
    errors: Vec<ScenarioError>,
    /// The text whose `# focus` comments were checked last, and the warnings about them.
    checked: Option<Rc<str>>,
    warnings: Vec<Failure>,
    /// The text that was replaced by another one.
    pub(in crate::features) kept: Option<Rc<str>>,
    /// The wall-clock time since the last edit; `None` once its errors were announced.
    typed_us: Option<u64>,
    /// The errors for screen readers.
    pub(in crate::features) announcement: String,
}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        match cx.player.scene {
            Scene::Lessons => library::library(&cx.for_feature(), on),
            _ => panel::scenario(&cx.for_feature(), on),
        }
    }

    fn on_event(&mut self, event: &PlayerEvent, player: &mut Player, _: &mut Screen) {
        if let PlayerEvent::Opened(before) = event {
            self.keep_draft(before.as_deref(), player);
        }
    }

    fn sync(&mut self, player: &mut Player, screen: &mut Screen) {
        if screen.tab == Tab::Scenario {
            self.check_focus(player);
        }
        let here = (player.scene == Scene::Lessons).then_some(player.library_page);
        self.asks_to_reset &= here.is_some();
        // *Back* from a result returns to the page of the search, with the other results.
        let has_left_for_result = here.is_none() && self.searched == Some(LibraryPage::Search);
        if self.searched != here && !has_left_for_result {
            self.search.clear();
        }
    }

    fn tick(&mut self, elapsed_us: u64, _: &mut Player, _: &mut Screen) {
        self.announce_errors(elapsed_us);
    }

    fn is_busy(&self) -> bool {
        self.typed_us.is_some()
    }
}

pub(in crate::features) const PANEL: PanelEntry = PanelEntry {
    name: "scenario",
    shows: "scenario text, console, and Catch the bug",
    control: crate::control::button("open-scenario", "Scenario", "Scenario text and console")
        .help("Edit the text of the scenario, or type statements")
        .keys(&["O"]),
    pane: Pane::lazy(Follows::Actions, LazyFeature::Scenarios),
};
