//! The events that a player emits for its views.

use std::rc::Rc;

use raft::Time;
use sim::{Flight, MessageAction, MessageId, World};

/// Something has happened that can't be seen from the state afterwards.
#[derive(Clone, Debug)]
pub enum PlayerEvent {
    /// Another run has begun, about which nothing is known yet.
    RunBegan,
    /// A scenario was opened. Before, the open one had this text.
    Opened(Option<Rc<str>>),
    /// A session is open. These are the lines of its view.
    Reopened(SessionSource, Vec<String>),
    /// The cursor has arrived at another moment, without playing there.
    Arrived,
    /// The visitor has clicked on the timeline or dragged it.
    Dragged,
    /// The visitor has selected something else.
    Selected,
    /// The visitor has dropped a message.
    Dropped(Dropped),
    /// A typed statement has ended.
    StatementFinished(StatementResult),
    /// The host request with this number has ended, with its results or an error.
    Answered(u64, Result<Vec<String>, String>),
    /// The visitor wants these statements to happen to a learner's servers; see
    /// [`Player::show_guests`](crate::Player::show_guests).
    GuestActionsRequested(Vec<String>),
    /// The visitor has finished a lesson.
    LessonFinished,
}

/// A message that the visitor has dropped. The record does not say how far it had travelled.
#[derive(Clone, Debug)]
pub struct Dropped {
    /// The message.
    pub id: MessageId,
    /// The message as it was.
    pub flight: Flight,
    /// The time.
    pub at: Time,
}

impl Dropped {
    /// The message that an action drops, before it does.
    pub(crate) fn by(action: &sim::Action, world: &World) -> Option<Dropped> {
        match *action {
            sim::Action::Message(id, MessageAction::Drop) => {
                Some(Dropped { id, flight: world.flight(id)?.clone(), at: world.now() })
            }
            _ => None,
        }
    }
}

/// The result of a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StatementResult {
    /// It is still running.
    UnderWay,
    /// It has run, with these messages.
    Done(Vec<String>),
    /// It was refused or did not finish.
    Refused(String),
    /// It is not a statement. The numbers are the start and the end of the error, in bytes.
    Wrong(usize, usize, String),
}

/// Where a session or scenario comes from.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SessionSource {
    /// The address.
    Link,
    /// A file.
    File,
    /// This tab, before the page was reloaded.
    Reload,
    /// This element, before it was removed from the host page and put back. It can't have been changed.
    Return,
    /// The host page, which may do everything.
    HostPage,
}

impl SessionSource {
    /// Whether this restores the visitor's own session.
    pub fn is_restore(self) -> bool {
        matches!(self, SessionSource::Reload | SessionSource::Return)
    }
}
