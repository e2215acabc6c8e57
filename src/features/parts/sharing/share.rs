//! Sharing and saving the current moment.

mod command;
pub(crate) mod dialog;

use experiment::{Session, SessionError};
use player::{AS_LESSON, Spotlight, comments_for_view};
use scenario::Scenario;
use sim::Setup;

use crate::drafts::Editor;
use crate::features::prelude::*;
use crate::features::shared::route::page_href;

pub use command::Command;

/// The maximum length of a share link. Many programs truncate longer URLs.
pub const MAX_LINK_LENGTH: usize = 8_000;

const DIALOG: &str = "share";

/// The state of the Share dialog.
#[derive(Default)]
pub struct State {
    /// The session that is being shared, or `None` while the dialog is closed.
    pub(in crate::features) session: Option<Result<String, SessionError>>,
    /// The link to the session, or `None` until the link is ready.
    link: Option<String>,
    /// The short URL of the current page. `None` if that URL wouldn't open what the visitor sees, for example because the visitor has
    /// changed the run.
    place: Option<String>,
    /// The sender's note for the reader.
    note: String,
    /// The session that the browser is encoding as a link. Only one session is encoded at a time, so that the links come back in order.
    packing: Option<String>,
    /// Whether the session that is being shared was exported from *Make a figure*.
    is_figure: bool,
    /// Whether the link opens an author's lesson at its first step, instead of the current moment.
    is_lesson: bool,
    /// Whether to copy the share link to the clipboard as soon as the link is ready.
    copies: bool,
}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        dialog::share(&cx.for_feature(), on)
    }

    fn sync(&mut self, _: &mut Player, screen: &mut Screen) {
        if !screen.has_dialog(DIALOG) {
            *self = State::default();
        }
    }
}

/// The short URL of the page that the visitor is viewing, or `None` if they have changed the run, or are looking at something in it.
fn place(player: &Player, screen: &Screen) -> Option<String> {
    let route = screen.route(player);
    let (setup, branches) = (player.world().setup(), player.run.history().branches());
    let actions =
        branches.iter().flat_map(|branch| branch.actions()).filter(|timed| !timed.was_wanted).count();
    let is_same = match route {
        Route::Scene(_) | Route::Library(_) => true,
        _ if is_inspecting(player) => false,
        Route::Lesson(_) => actions == 0 && player.has_lessons_seed() && player.student().is_none(),
        // A practice question is random, so the short URL would open a different question.
        Route::Practice(_) => false,
        // The start page sends one request to its cluster automatically, and that request counts as an action. So a run with exactly one
        // action hasn't been changed by the visitor.
        _ => {
            actions == 1
                && !player.has_scenario()
                && !player.can_undo()
                && player.run.is_at_end()
                && setup.servers == Setup::default().servers
        }
    };
    // A shared link must not depend on the sender's language. So build it from the site's root, not from the folder for that language.
    let link = || {
        let page = screen.root().map_or_else(
            || screen.href(route),
            |root| page_href(&route.path(), root, &screen.location.address),
        );
        // Without its seed, free play would open with another leader.
        let has_seed = matches!(route, Route::Playground | Route::Tool(_) | Route::Catch);
        let separator = if page.contains('?') { '&' } else { '?' };
        if has_seed { format!("{page}{separator}seed={}", setup.seed) } else { page }
    };
    (is_same && screen.location.site.is_some()).then(link)
}

fn is_inspecting(player: &Player) -> bool {
    let inspection = &player.inspection;
    player.selection().is_some()
        || inspection.cell.is_some()
        || inspection.asked.is_some()
        || !matches!(inspection.spotlight, Spotlight::Off)
}

/// Whether the run is a lesson that the visitor has written, and they have neither changed the run nor are looking at something in it.
fn is_own_lesson(player: &Player, screen: &Screen) -> bool {
    let is_in_editor = |text| {
        screen.route(player) == Route::Tool(Tab::Scenario)
            || screen.drafts.text(Editor::Scenario) == Some(text)
    };
    player.reading().own_text().is_some_and(is_in_editor)
        && player.sentences().next().is_some()
        && !player.has_changed_run()
        && !is_inspecting(player)
}

/// The session of an author's whole lesson. It has the solution, from which a task gets its buttons, and nothing of the author's view.
fn lesson_session(note: Option<String>, player: &Player) -> Option<Result<String, SessionError>> {
    let whole = player.whole_scenario()?;
    let mut view = vec![AS_LESSON.to_owned(), format!("scene {}", Scene::Frame.name())];
    view.extend(comments_for_view(player.reading().text()?, whole).into_iter().chain(note));
    let run = Experiment::new(Scenario::clone(whole)).ok()?;
    Some(Session::of(&run, view).map(|session| session.to_string()))
}

impl State {
    /// Captures the session, including the note, and asks the browser to encode it as a link.
    fn pack(&mut self, player: &Player, screen: &mut Screen) {
        let note = Some(self.note.trim()).filter(|note| !note.is_empty()).map(|note| format!("note {note}"));
        let lesson = self.is_lesson.then(|| lesson_session(note.clone(), player)).flatten();
        let session = lesson.unwrap_or_else(|| {
            screen.session_with(screen.view(player).into_iter().chain(note).collect(), player)
        });
        if self.packing.is_none() {
            self.packing = session.clone().ok();
            screen.effects.extend(self.packing.clone().map(SideEffect::Pack));
        }
        self.session = Some(session);
    }

    /// The link, if it is short enough to be sent.
    fn short_link(&self) -> Option<&str> {
        self.place.as_deref().or(self.link.as_deref()).filter(|link| link.len() <= MAX_LINK_LENGTH)
    }
}
