//! The kinds of screens, and the views that each kind adds to the layout.
//!
//! Each kind of [`Views`] is a lazy chunk. The layout calls these views only through the structs of function pointers in this file,
//! so the views' code stays out of the main bundle. Until a chunk has loaded, the areas that it draws are empty, and
//! `loading::banner` explains why.

use std::cell::Cell;

use super::{
    account, drawer, last_entries, lesson, moment, more, narrator, playing, signs, timeline, verdict, welcome,
};
use crate::features::prelude::*;
use crate::features::shared::context::Narrator;
use crate::features::shared::pane::DrawerContents;
use crate::features::shared::part::{DownloadError, entry};
use crate::features::{link_playing, link_steps, stage};

type On = Callback<Command>;
type View = fn(&ViewContext, &On) -> Html;
type OptionalView = fn(&ViewContext, &On) -> Option<Html>;

/// What [`Views::Lesson`] draws.
struct LessonViews {
    welcome: View,
    guide: fn(&ViewContext, Phase, &On) -> Html,
    trial: fn(&ViewContext, Html, &On) -> Html,
}

const LESSON: LessonViews =
    LessonViews { welcome: welcome::guide, guide: lesson::guide, trial: lesson::trial };

/// What [`Views::Playing`] draws.
pub(super) struct PlayingViews {
    guide: fn(&ViewContext, Html, &On) -> Html,
    actions: View,
    try_it: View,
    narrator: Narrator,

    pub(super) signs: View,
    pub(super) named_controls: OptionalView,
    pub(super) more: fn(&ViewContext, Html, &On) -> Html,
    pub(super) account: Pane,
    pub(super) sizes: OptionalView,
    pub(super) verdict: View,
    pub(super) toolbar: fn(&FeatureContext<stage::State>, bool, Option<Html>, &On) -> Html,
    pub(super) timeline: Pane,
    pub(super) playback: fn(&ViewContext, Html, Html, &On) -> Html,
}

const PLAYING: PlayingViews = PlayingViews {
    guide: playing::guide,
    actions: playing::actions,
    try_it: moment::try_it,
    narrator: Narrator { words: narrator::words, announcements: narrator::announcements },

    signs: signs::in_bar,
    named_controls: more::named_by_host,
    more: more::more,
    account: account::PANE,
    sizes: more::sizes,
    verdict: verdict::verdict,
    toolbar: stage::toolbar,
    timeline: timeline::PANE,
    playback: timeline::playback,
};

/// What [`Views::Details`] draws.
pub(super) struct DetailViews {
    pub(super) signs_in_bar: View,
    pub(super) branches: Pane,
    pub(super) beside: View,
}

const DETAILS: DetailViews =
    DetailViews { signs_in_bar: signs::with_tools, branches: timeline::BRANCHES, beside: stage::beside };

/// What [`Views::Drawer`] draws.
pub(super) struct DrawerViews {
    pub(super) signs: Pane,
    pub(super) last_entries: Pane,
    pub(super) fold_logs: View,
    pub(super) drawer: fn(&ViewContext, DrawerContents, &On) -> Html,
}

const DRAWER: DrawerViews = DrawerViews {
    signs: signs::PANE,
    last_entries: last_entries::PANE,
    fold_logs: drawer::fold_logs,
    drawer: drawer::drawer,
};

entry! { fn load_lesson() -> &'static LessonViews, in lesson { link_steps(); &LESSON } }
entry! { fn load_playing() -> &'static PlayingViews, in playing { link_playing(); &PLAYING } }
entry! { fn load_details() -> &'static DetailViews, in details { &DETAILS } }
entry! { fn load_drawer() -> &'static DrawerViews, in drawer { &DRAWER } }

thread_local! {
    static LOADED_LESSON: Cell<Option<&'static LessonViews>> = const { unless_split(&LESSON) };
    static LOADED_PLAYING: Cell<Option<&'static PlayingViews>> = const { unless_split(&PLAYING) };
    static LOADED_DETAILS: Cell<Option<&'static DetailViews>> = const { unless_split(&DETAILS) };
    static LOADED_DRAWER: Cell<Option<&'static DrawerViews>> = const { unless_split(&DRAWER) };
}

/// The initial value of a `LOADED_*` cell. If the build is split into lazy chunks, the cell is empty until its views are downloaded. In a
/// single-file build, the cell holds the views from the start.
const fn unless_split<T>(table: &T) -> Cell<Option<&T>> {
    Cell::new(if cfg!(feature = "split") { None } else { Some(table) })
}

/// Downloads the lazy chunk with these views. All playgrounds on the page can then use them.
pub(crate) async fn load(views: Views) -> Result<(), DownloadError> {
    match views {
        Views::Lesson => LOADED_LESSON.set(Some(load_lesson().await?)),
        Views::Playing => LOADED_PLAYING.set(Some(load_playing().await?)),
        Views::Details => LOADED_DETAILS.set(Some(load_details().await?)),
        Views::Drawer => LOADED_DRAWER.set(Some(load_drawer().await?)),
    }
    views.set_arrived(true);
    Ok(())
}

/// The views of free play, once they have loaded.
pub(super) fn of_playing() -> Option<&'static PlayingViews> {
    LOADED_PLAYING.get()
}

/// The views of *Details*, if *Details* is open and its views have loaded.
pub(super) fn of_details(cx: &ViewContext) -> Option<&'static DetailViews> {
    if cx.screen.detail(cx.player) == Detail::Tools { LOADED_DETAILS.get() } else { None }
}

/// The views of the drawer, if the drawer is open and its views have loaded.
pub(super) fn of_drawer(cx: &ViewContext) -> Option<&'static DrawerViews> {
    if cx.screen.has_drawer(cx.player) { LOADED_DRAWER.get() } else { None }
}

/// Renders the text and the buttons around the cluster for this mode. Returns `None` until the mode's views have loaded.
pub(super) fn guide(cx: &ViewContext, mode: Mode, on: &On) -> Option<Html> {
    let (lesson, playing) = (LOADED_LESSON.get(), of_playing());
    let cx = &mut { *cx };
    cx.narrator = playing.map(|playing| playing.narrator);
    Some(match mode {
        Mode::Welcome => (lesson?.welcome)(cx, on),
        Mode::Playing => (playing?.guide)(cx, (playing?.actions)(cx, on), on),
        Mode::Watching => (playing?.guide)(cx, (playing?.try_it)(cx, on), on),
        Mode::Trying => (lesson?.trial)(cx, (playing?.actions)(cx, on), on),
        Mode::Lesson(phase) => (lesson?.guide)(cx, phase, on),
    })
}
