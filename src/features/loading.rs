//! Shows and tracks the download of lazy chunks and lesson texts.
//!
//! If a command needs a chunk or a lesson that hasn't been downloaded yet, the command waits in [`State`]. A view that needs such a
//! download shows a placeholder. `page/waiting.rs` decides which commands wait, and runs them later.

use crate::features::prelude::*;
use crate::features::{Command as AnyCommand, console};

/// The pending downloads, and the commands that wait for them.
#[derive(Default)]
pub struct State {
    /// The commands that are waiting for a download, oldest first.
    pub(super) held: Vec<(AnyCommand, Sender)>,
    /// The downloads that the waiting commands and the visible views still need.
    pub(super) missing: Vec<Need>,
    /// The downloads that are under way.
    pub(super) requested: Vec<Need>,
    /// Why a needed download failed. While this is set, nothing is downloaded until the visitor tries again.
    pub(super) failure: Option<DownloadFailure>,
    /// Whether the visitor has already retried, so that the error message should say that the download failed again.
    pub(super) has_retried: bool,
    /// The downloads that were prefetched. If a prefetch fails, the download is retried when it is first needed.
    pub(super) fetched_early: Vec<Need>,
}

/// Who sent a command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Sender {
    Visitor,
    /// The host page sent the command, or another command triggered it. Either way, the command runs even if the host page has locked its
    /// control.
    Host,
}

/// Why a download has failed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DownloadFailure {
    /// The web server could not be reached, or it sent something other than the requested file.
    Network,
    /// The web server no longer has the files of this version of the app.
    Outdated,
}

commands! {
    "look", "View" {
        /// Try the download again.
        Retry = button("retry-download", "Try again", "Try the download again").always();
        /// Reload the page to get the latest version of the app, and continue the current run after the reload.
        Reload = button("reload", "Reload", "Reload the page and keep this run").always();
        /// Discard the commands that are waiting for a download.
        Cancel = button("cancel-download", "Cancel", "Stop waiting").always();
        /// A download has ended.
        Ended(Need, Result<(), DownloadFailure>) = IDLE;
    }
}

impl Feature for State {}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        Availability::visible_if(match self {
            Command::Retry => cx.state.failure.is_some(),
            Command::Reload => cx.state.failure == Some(DownloadFailure::Outdated),
            Command::Cancel => !cx.state.held.is_empty(),
            Command::Ended(..) => true,
        })
    }

    fn run(self, state: &mut State, _: &mut Player, screen: &mut Screen) {
        match self {
            Command::Retry => (state.failure, state.has_retried) = (None, true),
            Command::Reload => screen.effects.push(SideEffect::Reload),
            Command::Cancel => state.cancel(screen),
            Command::Ended(need, result) => {
                state.requested.retain(|requested| *requested != need);
                // Ignore the failure of a prefetch. The download is retried when it is first needed.
                let failure = result.err().filter(|_| state.missing.contains(&need));
                if failure.is_some() && state.held.iter().any(|(_, sender)| *sender == Sender::Visitor) {
                    let recovery = if failure == Some(DownloadFailure::Outdated) {
                        Command::Reload
                    } else {
                        Command::Retry
                    };
                    screen.focus(Focus::Control(recovery.control().id));
                }
                state.failure = state.failure.or(failure);
            }
        }
    }
}

impl State {
    pub(super) fn cancel(&mut self, screen: &mut Screen) {
        self.held.clear();
        (self.failure, self.has_retried, screen.location.is_unpacking) = (None, false, false);
    }

    fn has_banner(&self) -> bool {
        !self.held.is_empty() || self.missing.iter().any(|need| matches!(need, Need::Views(_)))
    }

    /// Whether a command that is waiting for a download carries a saved run (session) or a file. If that command were discarded, the
    /// visitor would have to open the session or file again.
    pub(super) fn holds_data(&self) -> bool {
        self.held.iter().any(|(command, _)| matches!(command, AnyCommand::Sessions(_) | AnyCommand::Files(_)))
    }

    /// Whether the console is still being downloaded. Keys that the visitor types for the console in the meantime must not trigger
    /// shortcuts.
    pub(super) fn awaits_typing(&self) -> bool {
        self.failure.is_none()
            && self.held.iter().any(|(command, _)| *command == console::Command::GoTo.into())
    }
}

/// Draws the loading status above the page, while a command is waiting for a download or the main views are missing.
pub(crate) fn banner(cx: &FeatureContext<State>, on: &Callback<AnyCommand>) -> Html {
    if cx.state.has_banner() { status(cx, "opening", on) } else { Html::default() }
}

/// Draws the loading status in place of a view whose lazy chunk hasn't been downloaded yet.
pub(crate) fn placeholder(cx: &FeatureContext<State>, on: &Callback<AnyCommand>) -> Html {
    if cx.state.has_banner() { Html::default() } else { status(cx, "placeholder", on) }
}

/// Draws the progress or the error of a download. The style sheet hides it for the first 200 ms, because most downloads finish in that
/// time.
fn status(cx: &FeatureContext<State>, class: &'static str, on: &Callback<AnyCommand>) -> Html {
    let what = match cx.state.missing.first() {
        Some(Need::Part(part)) => translated(part.words()),
        Some(Need::Views(Views::Playing)) => translated("the playground"),
        Some(Need::Views(Views::Details | Views::Drawer)) => translated("the details"),
        Some(Need::Views(Views::Lesson) | Need::Lesson(_)) | None => translated("the lesson"),
    };
    let cannot = if cx.state.has_retried { tr!("Still can't load {what}") } else { tr!("Can't load {what}") };
    let (state, role, sentence) = match cx.state.failure {
        None => ("coming", "status", tr!("Loading {what} …")),
        Some(DownloadFailure::Network) => {
            ("failed", "alert", tr!("{cannot}. Check your connection and try again. Nothing is lost."))
        }
        Some(DownloadFailure::Outdated) => (
            "failed",
            "alert",
            tr!(
                "{cannot}, probably because this site has been updated. Reload the page, or try again later. Nothing is lost."
            ),
        ),
    };
    html! {
        <div class={classes!(class, state)} {role}>
            <span>{ sentence }</span>
            { cx.view.visible_buttons([Command::Reload, Command::Retry, Command::Cancel], on) }
        </div>
    }
}
