//! Why something is not available.

use language::{tr, translatable, translated};
use raft::{ChangeRefusal, ServerId, TransferRefusal};
use scenario::{narrate_change_refusal, narrate_refusal, narrate_transfer_refusal};
use sim::Refused;

use crate::text;

/// Why a locked action does nothing.
pub const LOCKED: &str = translatable("This page does not allow that");

/// Why something is not available. The sentence is only made when it is needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unavailable {
    /// A reason of the page itself, with its message in English.
    Message(&'static str),
    /// The request is invalid.
    Request,
    /// The host page has locked it, so it has no button.
    Locked,
    /// The world refuses it.
    World(Refused),
    /// The leader would reject the membership change.
    Change {
        /// The leader.
        leader: ServerId,
        /// Why.
        because: ChangeRefusal,
    },
    /// The leader would reject the transfer.
    Transfer {
        /// The leader.
        leader: ServerId,
        /// The new leader.
        to: ServerId,
        /// Why.
        because: TransferRefusal,
    },
}

impl Unavailable {
    /// What is wrong, and what to do.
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
