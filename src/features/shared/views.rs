//! The views for each kind of screen are in a separate lazily loaded chunk, so that a visit downloads only the views that it shows.
//!
//! The commands and the state behind these views are in the main bundle, so a run never depends on which views have loaded.
//! `src/layout/screens.rs` defines what each chunk draws. `www/element/views.js` requests the views for the first screen in parallel
//! with the main bundle.

use std::cell::Cell;

/// The views of one kind of screen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Views {
    /// The views of a lesson: its steps, questions and tasks. This group also includes the start page.
    Lesson,
    /// The views of free play: the text that describes what happens, the action buttons, the playback controls, and the verdict on the run.
    Playing,
    /// The extra views that appear when the visitor opens *Details*. They are used together with `Playing`, and don't include the drawer.
    Details,
    /// The drawer that holds the tool panels, and its tabs. These views aren't needed on the *Write Raft* page, or if the host page shows
    /// no tools.
    Drawer,
}

thread_local! {
    /// Whether each variant of `Views` has loaded. All playgrounds on the page share these flags.
    static ARRIVED: [Cell<bool>; 4] = const { [const { Cell::new(!cfg!(feature = "split")) }; 4] };
}

impl Views {
    /// The views that a screen needs when the tools are open.
    pub(crate) const OF_TOOLS: [Views; 2] = [Views::Playing, Views::Details];

    /// The views in the lazily loaded chunk with this name.
    pub(crate) fn named(name: &str) -> Option<Views> {
        match name {
            "lesson" => Some(Views::Lesson),
            "playing" => Some(Views::Playing),
            "details" => Some(Views::Details),
            _ => None,
        }
    }

    pub(crate) fn have_arrived(self) -> bool {
        ARRIVED.with(|arrived| arrived[self as usize].get())
    }

    pub(crate) fn set_arrived(self, have_arrived: bool) {
        ARRIVED.with(|arrived| arrived[self as usize].set(have_arrived));
    }
}
