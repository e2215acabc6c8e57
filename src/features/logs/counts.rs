//! The information below the table of logs: how many servers have an entry, the lists of members, and the deleted entries.
//!
//! This information appears in free play, while the tools are open, and while the table shows only what one server knows. Lessons use the
//! `marks` module instead. So this module is loaded lazily, together with free play or with a server's details card.

use player::account::NextIndex;
use player::sight::Count;

use super::copies::{Copies, copies, draw_count, rival};
use super::deleted::{Deletion, deleted_row};
use super::foot;
use super::roster::Roster;
use crate::features::prelude::*;

/// The data shown below the logs at one moment.
#[derive(PartialEq, Eq, Default, Debug)]
pub(crate) struct Counts {
    /// The servers that have a copy of the highlighted entry. `rival` is the same for a different entry at the same index.
    pub(crate) copies: Option<Copies>,
    pub(crate) rival: Option<Copies>,
    /// The lists of voters, if the membership changes in this run.
    pub(crate) roster: Option<Roster>,
    /// How many servers have an entry, as far as the selected leader knows. If this is set, it is shown instead of the other counts.
    pub(crate) of_leader: Option<Count>,
    pub(crate) deleted: Option<Deletion>,
    /// In free play, the followers that are behind, each with its leader's nextIndex.
    pub(crate) behind: Vec<(ServerId, NextIndex)>,
}

/// The rendered HTML below the logs: `deleted` has the row of deleted entries, and `count` says how many servers have an entry.
pub(super) struct DrawnCounts {
    pub(super) deleted: Html,
    pub(super) count: Html,
}

pub(super) struct Code {
    pub(super) of: fn(&ViewContext) -> Counts,
    pub(super) draw: fn(&Counts, bool) -> DrawnCounts,
    pub(super) foot_lines: fn(&ViewContext) -> usize,
}

player::linked! {
    static CODE: &'static Code = &Code { of: Counts::of, draw: Counts::draw, foot_lines: foot::lines };
    pub(super) fn code();
    /// Registers this module's functions once they have been downloaded, so that the table of logs can show how many servers have an entry.
    pub(crate) fn link_counts();
}

/// The height that the table of logs needs in addition to its rows (one per server), measured in lines of text. A lesson normally takes
/// this number from its precomputed layout instead.
pub(crate) fn foot_lines(cx: &ViewContext) -> usize {
    code().map_or(0, |code| (code.foot_lines)(cx))
}

impl Counts {
    fn of(cx: &ViewContext) -> Counts {
        let player = cx.player;
        let sight = player.inspection.sight.as_deref();
        let has_counts = sight.is_none() && cx.screen.detail(player) != Detail::Values;
        let copies = copies(player, cx.screen).filter(|_| has_counts);
        let account = player.account().filter(|_| has_counts && player.is_free_play());
        // A lesson reserves no room for the count of a server's card.
        let has_room = cx.screen.plan_of_frame(player).is_none() || player.viewpoint().is_some();
        let behind = |host: &Host| Some((host.id(), account?.next_index_of(host.id(), player.world())?));
        Counts {
            roster: Roster::of(copies.as_ref(), player).filter(|_| has_counts),
            rival: copies.as_ref().and_then(|own| rival(own, player, cx.screen)),
            copies,
            of_leader: sight.and_then(|sight| sight.count.clone()).filter(|_| has_room),
            deleted: deleted_row(player),
            behind: player.world().hosts().iter().filter_map(behind).collect(),
        }
    }

    /// Draws the counts. `has_terms` is false for beginners, who haven't learned about terms yet.
    fn draw(&self, has_terms: bool) -> DrawnCounts {
        let count = match (&self.of_leader, &self.roster) {
            (Some(count), _) => draw_count(count),
            (None, Some(roster)) => roster.draw(),
            (None, None) => html! { <>{ for self.copies.iter().chain(&self.rival).map(Copies::draw) }</> },
        };
        DrawnCounts { deleted: self.deleted.iter().map(|deletion| deletion.draw(has_terms)).collect(), count }
    }
}
