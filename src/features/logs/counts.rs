//! What stands below the logs in free play, beside the tools, and in a server's view of them: the copies of an entry, the lists of
//! members and the deleted entries. A lesson has `marks` instead, so this code arrives with free play and with a server's card.

use player::sight::Count;

use super::copies::{Copies, copies, draw_count, rival};
use super::deleted::{Deletion, deleted_rows};
use super::foot;
use super::roster::Roster;
use crate::features::prelude::*;

/// The counts of one moment.
#[derive(PartialEq, Eq, Default, Debug)]
pub(crate) struct Counts {
    /// The entry in focus, and another one at its index.
    pub(crate) copies: Option<Copies>,
    pub(crate) rival: Option<Copies>,
    /// Who counts, where the members change.
    pub(crate) roster: Option<Roster>,
    /// What the selected leader counts instead.
    pub(crate) of_leader: Option<Count>,
    pub(crate) deleted: Vec<Deletion>,
}

/// The entries that are gone, and the line with the count.
pub(super) struct DrawnCounts {
    pub(super) deleted: Html,
    pub(super) count: Html,
}

pub(super) struct Code {
    pub(super) of: fn(&ViewContext) -> Counts,
    pub(super) draw: fn(&Counts, bool) -> DrawnCounts,
    pub(super) foot_lines: fn(&ViewContext) -> usize,
    pub(super) deleted_rows: fn(&Player) -> Vec<Deletion>,
}

player::linked! {
    static CODE: &'static Code = &Code { of: Counts::of, draw: Counts::draw, foot_lines: foot::lines, deleted_rows };
    pub(super) fn code();
    /// Lets the logs count copies.
    pub(crate) fn link_counts();
}

/// How many lines the logs need besides their rows, unless a lesson's plan says that.
pub(crate) fn foot_lines(cx: &ViewContext) -> usize {
    code().map_or(0, |code| (code.foot_lines)(cx))
}

/// How many rows of deleted entries there are.
pub(crate) fn deleted_lines(player: &Player) -> usize {
    code().map_or(0, |code| (code.deleted_rows)(player).len())
}

impl Counts {
    fn of(cx: &ViewContext) -> Counts {
        let player = cx.player;
        let sight = player.inspection.sight.as_deref();
        let has_counts = sight.is_none() && cx.screen.detail(player) != Detail::Values;
        let copies = copies(player, cx.screen).filter(|_| has_counts);
        Counts {
            roster: Roster::of(copies.as_ref(), player).filter(|_| has_counts),
            rival: copies.as_ref().and_then(|own| rival(own, player, cx.screen)),
            copies,
            of_leader: sight.and_then(|sight| sight.count.clone()),
            deleted: deleted_rows(player),
        }
    }

    /// Beginners don't know terms yet.
    fn draw(&self, has_terms: bool) -> DrawnCounts {
        let count = match (&self.of_leader, &self.roster) {
            (Some(count), _) => draw_count(count),
            (None, Some(roster)) => roster.draw(),
            (None, None) => html! { <>{ for self.copies.iter().chain(&self.rival).map(Copies::draw) }</> },
        };
        DrawnCounts { deleted: self.deleted.iter().map(|deletion| deletion.draw(has_terms)).collect(), count }
    }
}
