//! The kinds of screens whose views are in parts of their own, so that a visit downloads only those that it shows.
//!
//! Their commands and their state are in the main bundle, so a run never depends on what has arrived. `src/layout/screens.rs`
//! says what each part draws, and `www/element/views.js` requests those of the first screen beside the main bundle.

use std::cell::Cell;

/// The views of one kind of screen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Views {
    /// Steps, questions and tasks, and the start page that leads to them.
    Lesson,
    /// The narrator and the actions of free play, the playback, and the verdict.
    Playing,
    /// What *Details* adds to those of free play, except its drawer.
    Details,
    /// The tabs and the drawer around a tool. *Write Raft* and a host page without tools don't need them.
    Drawer,
}

thread_local! {
    /// For all playgrounds on the page.
    static ARRIVED: [Cell<bool>; 4] = const { [const { Cell::new(!cfg!(feature = "split")) }; 4] };
}

impl Views {
    /// What a screen with the tools needs.
    pub(crate) const OF_TOOLS: [Views; 2] = [Views::Playing, Views::Details];

    /// The views in the part with this name.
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
