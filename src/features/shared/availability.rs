//! Whether a command is available.

use player::Unavailable;

use crate::features::Command;

/// Whether a command is available.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Availability {
    /// The command can run.
    Enabled,
    /// The command is shown but can't run, for this reason.
    Disabled(Unavailable),
    /// The command is not shown. The playground ignores its key, so the host page can handle that key.
    Hidden,
}

impl Availability {
    pub(in crate::features) fn visible_if(is_visible: bool) -> Availability {
        if is_visible { Availability::Enabled } else { Availability::Hidden }
    }

    pub(in crate::features) fn disabled_if(refused: bool, why: &'static str) -> Availability {
        if refused { Availability::Disabled(why.into()) } else { Availability::Enabled }
    }

    pub(in crate::features) fn of(check: Result<(), Unavailable>) -> Availability {
        check.map_or_else(Availability::Disabled, |()| Availability::Enabled)
    }
}

/// A command, with the reason if it is not available.
pub(crate) type CheckedCommand = (Command, Option<Unavailable>);
