//! Sharing and saving the current moment.

mod command;
pub(crate) mod dialog;

use experiment::SessionError;
use sim::Setup;

use crate::features::prelude::*;
use crate::features::shared::route::page_href;

pub use command::Command;

/// Many programs cut longer addresses.
pub const MAX_LINK_LENGTH: usize = 8_000;

const DIALOG: &str = "share";

/// The state of the Share dialog.
#[derive(Default)]
pub struct State {
    /// What it shares; `None` while it is closed.
    pub(in crate::features) session: Option<Result<String, SessionError>>,
    /// `None` until the link is ready.
    link: Option<String>,
    /// The address of the place, if that opens the same: the visitor hasn't changed the run.
    place: Option<String>,
    /// The sender's line to the reader.
    note: String,
    /// The session that the browser is packing. It gets one at a time, so that the links come back in order.
    packing: Option<String>,
    /// Whether the session is a figure.
    is_figure: bool,
    /// Whether the link is copied as soon as it is ready.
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

/// The short address for what the visitor sees, unless they have changed the run.
fn place(player: &Player, screen: &Screen) -> Option<String> {
    let route = screen.route(player);
    let (setup, branches) = (player.world().setup(), player.run.history().branches());
    let actions =
        branches.iter().flat_map(|branch| branch.actions()).filter(|timed| !timed.was_wanted).count();
    let is_same = match route {
        Route::Scene(_) | Route::Library(_) => true,
        Route::Lesson(_) => actions == 0 && player.has_lessons_seed() && player.student().is_none(),
        // The question is a random one.
        Route::Practice(_) => false,
        // The cluster of the start page has got one request.
        _ => {
            actions == 1
                && !player.has_scenario()
                && !player.can_undo()
                && setup.servers == Setup::default().servers
        }
    };
    // Links are the same in all languages, so this one doesn't lead into the folder of the visitor's.
    let link = || {
        screen.root().map_or_else(
            || screen.href(route),
            |root| page_href(&route.path(), root, &screen.location.address),
        )
    };
    (is_same && screen.location.site.is_some()).then(link)
}

impl State {
    /// Takes the session with the note, and asks for its link.
    fn pack(&mut self, player: &Player, screen: &mut Screen) {
        let (mut view, note) = (screen.view(player), self.note.trim());
        view.extend((!note.is_empty()).then(|| format!("note {note}")));
        let session = screen.session_with(view, player);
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
