//! The events that a player emits for its views.

use raft::Time;
use sim::{Flight, MessageAction, MessageId, World};

/// Tells the views about something that they can't detect by looking at the player's state afterwards.
#[derive(Clone, Debug)]
pub enum PlayerEvent {
    /// Another run has begun, so nothing that a view knows about the previous run applies.
    RunBegan,
    /// A scenario was opened.
    Opened,
    /// A session (a saved run) was opened. The values are where the session came from, and the lines of the session that store the state of
    /// the views.
    Reopened(SessionSource, Vec<String>),
    /// The run has jumped to another moment, as opposed to reaching it by playback.
    Arrived,
    /// The visitor has clicked on the timeline or dragged it.
    Dragged,
    /// The visitor has changed the selection.
    Selected,
    /// The visitor has dropped a message.
    Dropped(Dropped),
    /// A statement that the visitor typed has finished.
    StatementFinished(StatementResult),
    /// The host page's request with this ID has finished, with either its results or an error.
    Answered(u64, Result<Vec<String>, String>),
    /// The visitor wants to run these scenario statements on the servers that run a learner's own Raft code; see
    /// [`Player::show_guests`](crate::Player::show_guests).
    GuestActionsRequested(Vec<String>),
    /// The learning progress has changed, and should be stored.
    ProgressChanged,
}

/// A message that the visitor has dropped. This struct is needed because the run itself doesn't record how far the message had traveled.
#[derive(Clone, Debug)]
pub struct Dropped {
    /// The ID of the dropped message.
    pub id: MessageId,
    /// The in-flight message, just before it was dropped.
    pub flight: Flight,
    /// The virtual time at which the message was dropped.
    pub at: Time,
}

impl Dropped {
    /// The message that `action` would drop, if any. Call this before carrying out the action.
    pub(crate) fn by(action: &sim::Action, world: &World) -> Option<Dropped> {
        match *action {
            sim::Action::Message(id, MessageAction::Drop) => {
                Some(Dropped { id, flight: world.flight(id)?.clone(), at: world.now() })
            }
            _ => None,
        }
    }
}

/// The result of running a typed line as a scenario statement.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StatementResult {
    /// The statement is still running.
    UnderWay,
    /// The statement has run and produced these messages.
    Done(Vec<String>),
    /// The statement was refused or did not finish, for this reason.
    Refused(String),
    /// The line is not a valid statement. The values are the start and end of the error as byte offsets, and the error message.
    Wrong(usize, usize, String),
}

/// Where a session or scenario comes from.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SessionSource {
    /// The page's URL.
    Link,
    /// A file that the visitor has opened.
    File,
    /// The state that this tab saved before the page was reloaded.
    Reload,
    /// The state that an embedded playground saved when the host page removed its element. The element has since been inserted again, and
    /// nobody can have changed the state in between.
    Return,
    /// A figure that the visitor has edited earlier, and has chosen from a menu.
    Figure,
    /// The host page (the page that embeds the playground). Its sessions and scenarios aren't subject to any restrictions.
    HostPage,
}

impl SessionSource {
    /// Whether this source restores the visitor's own session, and not a session that someone has shared.
    pub fn is_restore(self) -> bool {
        matches!(self, SessionSource::Reload | SessionSource::Return | SessionSource::Figure)
    }
}
