//! Opening a saved session from its text.

use experiment::{Experiment, Session};
use player::{Player, SessionSource};

use super::allowed::{Allowed, locked_content};
use super::screen::Screen;

/// Whether a session from this source may use locked controls. For example, the host page's own sessions may.
pub(crate) fn is_trusted(source: SessionSource) -> bool {
    matches!(source, SessionSource::HostPage | SessionSource::Return)
}

/// Opens a session, unless it is damaged or uses a locked control.
pub(crate) fn open_text(
    source: SessionSource,
    text: &str,
    player: &mut Player,
    screen: &Screen,
) -> Result<(), String> {
    let session = Session::parse(text).map_err(|error| error.to_string())?;
    let allowed = if is_trusted(source) { Allowed::default() } else { screen.allowed.clone() };
    if let Some(id) = allowed.missing_for_session(&session, player) {
        return Err(locked_content(id));
    }
    let check = move |run: &Experiment| allowed.missing_beside_taps(run).map(locked_content);
    player.open_checked_session(source, session, Box::new(check));
    Ok(())
}
