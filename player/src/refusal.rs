//! The reasons why an action can be unavailable, and their messages.

use language::{tr, translatable, translated};
use raft::{ChangeRefusal, ServerId, TransferRefusal};
use scenario::{narrate_change_refusal, narrate_refusal, narrate_transfer_refusal};
use sim::Refused;

use crate::text;

/// The message for an action that the host page has locked.
pub const LOCKED: &str = translatable("This page does not allow that");

/// Why an action is unavailable. The message is only built when it is needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unavailable {
    /// A reason that comes from the page rather than the simulation. The value is the message, in English.
    Message(&'static str),
    /// The request that the visitor has typed is invalid.
    Request,
    /// The host page has locked the action, so the action has no button.
    Locked,
    /// The simulation refuses the action.
    World(Refused),
    /// The leader would reject the membership change.
    Change {
        /// The leader that would receive the membership change.
        leader: ServerId,
        /// Why the leader would reject the change.
        because: ChangeRefusal,
    },
    /// The leader would reject the leadership transfer.
    Transfer {
        /// The leader that would hand over leadership.
        leader: ServerId,
        /// The server that would become the new leader.
        to: ServerId,
        /// Why the leader would reject the transfer.
        because: TransferRefusal,
    },
}

impl Unavailable {
    /// The translated message, which says what is wrong and what to do.
    pub fn sentence(self) -> String {
        match self {
            Unavailable::Message(why) => translated(why).to_owned(),
            Unavailable::Request => tr!("Fix the request first. Write set x 1, add x 5 or get x"),
            Unavailable::Locked => translated(LOCKED).to_owned(),
            Unavailable::World(refused) => text::capitalize(&narrate_refusal(refused)),
            Unavailable::Change { leader, because } => {
                tr!("{leader} would reject this. {}", narrate_change_refusal(because))
            }
            Unavailable::Transfer { leader, to, because } => {
                tr!("{leader} would reject this. {}", narrate_transfer_refusal(to, because))
            }
        }
    }
}

impl From<&'static str> for Unavailable {
    fn from(why: &'static str) -> Unavailable {
        Unavailable::Message(why)
    }
}

impl From<Refused> for Unavailable {
    fn from(refused: Refused) -> Unavailable {
        Unavailable::World(refused)
    }
}
