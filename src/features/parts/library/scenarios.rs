//! The lessons and the scenario text.

mod command;
mod draft;
pub(crate) mod library;
mod library_page;
mod map;
pub(crate) mod panel;
mod text;

use lessons::Lesson;
use scenario::ScenarioError;

use crate::features::prelude::*;

pub use command::Command;
pub use library_page::LibraryPage;

/// The lessons and the text in the panel.
#[derive(Default)]
pub struct State {
    /// What the library shows.
    page: LibraryPage,
    /// The search text of the lessons.
    search: String,
    /// The text as the visitor has changed it; `None` while it is unchanged.
    pub(in crate::features) edited: Option<Rc<str>>,
    /// The errors in it.
    errors: Vec<ScenarioError>,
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
            self.search.clear();
            // The way back leads to the open lesson's chapter, also after *Next lesson* has left the one that was shown.
            if let (LibraryPage::Chapter(shown), Some(open)) =
                (&mut self.page, player.current_lesson().and_then(Lesson::chapter))
            {
                *shown = open;
            }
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
    shows: "lessons, scenario text and console",
    tab: "Scenario",
    control: crate::control::button("open-scenario", "Scenario", "Lessons and scenarios")
        .help("Open a lesson, edit its text, or use the console")
        .keys(&["O"]),
    is_wide: true,
    pane: Pane::lazy(Follows::Actions, LazyFeature::Scenarios),
};
