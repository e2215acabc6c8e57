//! The lesson library, and the Scenario panel with its text editor.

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
use crate::features::shared::job::Job;

pub use command::Command;

/// The state of the lesson library and of the Scenario panel's text editor.
#[derive(Default)]
pub struct State {
    /// The library page on which the visitor typed the search text.
    searched: Option<LibraryPage>,
    /// The text in the library's search field.
    search: String,
    /// Builds the index for the first search. The results wait for it.
    indexing: Option<Job<()>>,
    /// Whether the visitor has chosen *Reset*, and not confirmed it yet.
    asks_to_reset: bool,
    /// The scenario text with the visitor's edits, or `None` if it is unchanged.
    pub(in crate::features) edited: Option<Rc<str>>,
    /// The parse errors in the edited text.
    errors: Vec<ScenarioError>,
    /// The text whose `# focus` comments were checked most recently. `warnings` holds the result of that check.
    checked: Option<Rc<str>>,
    warnings: Vec<Failure>,
    /// The number of the run for which `edited` was chosen.
    run: Option<u64>,
    /// The wall-clock time since the last edit. `None` once the errors have been announced to screen readers.
    typed_us: Option<u64>,
    /// The summary of the errors that screen readers announce.
    pub(in crate::features) announcement: String,
}

impl State {
    fn set_search(&mut self, words: String, screen: &Screen) {
        (self.search, self.searched) = (words, Some(screen.location.library_page));
        self.indexing = Some(Job::new(async |_| {
            while !lessons::prepare_search() {
                pauses::pause().await;
            }
        }));
        Job::go_on(&mut self.indexing);
    }
}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        match cx.player.scene {
            Scene::Lessons => library::library(&cx.for_feature(), on),
            _ => panel::scenario(&cx.for_feature(), on),
        }
    }

    fn sync(&mut self, player: &mut Player, screen: &mut Screen) {
        self.follow_run(player, screen);
        if screen.tab == Tab::Scenario {
            self.check_focus(player);
        }
        let here = (player.scene == Scene::Lessons).then_some(screen.location.library_page);
        self.asks_to_reset &= here.is_some();
        // Keep the search text when the visitor opens a result, so that *Back* returns to the search page with the other results.
        let has_left_for_result = here.is_none() && self.searched == Some(LibraryPage::Search);
        if self.searched != here && !has_left_for_result {
            self.search.clear();
        }
    }

    fn tick(&mut self, elapsed_us: u64, _: &mut Player, _: &mut Screen) {
        Job::go_on(&mut self.indexing);
        self.announce_errors(elapsed_us);
    }

    fn is_busy(&self) -> bool {
        self.typed_us.is_some() || self.indexing.is_some()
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
