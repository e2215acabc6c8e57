//! Whether a command is available.

use player::Unavailable;

use crate::features::Command;

/// Whether a command is available.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Offer {
    /// It is.
    Yes,
    /// It is not, for this reason.
    No(Unavailable),
    /// It is not on the page, and its key is left to the host page.
    Absent,
}

impl Offer {
    pub(in crate::features) fn present(present: bool) -> Offer {
        if present { Offer::Yes } else { Offer::Absent }
    }

    pub(in crate::features) fn unless(refused: bool, why: &'static str) -> Offer {
        if refused { Offer::No(why.into()) } else { Offer::Yes }
    }

    pub(in crate::features) fn of(check: Result<(), Unavailable>) -> Offer {
        check.map_or_else(Offer::No, |()| Offer::Yes)
    }
}

/// A command, with the reason if it is not available.
pub(crate) type Offered = (Command, Option<Unavailable>);
