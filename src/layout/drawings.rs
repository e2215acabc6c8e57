//! Caches the rendered panes, and redraws the ones that have changed.
//!
//! After a command, all panes are redrawn. During playback, the panes are redrawn in rotation, because drawing them all takes longer than
//! one animation frame, and visitors can't read that fast anyway.
//!
//! # Invariants
//!
//! - Views that change in every animation frame are redrawn when their values differ (`PartialEq`, `ui::memo`). Every other [`Pane`]
//!   declares its inputs (`Follows`), and is redrawn a few times a second if those inputs have changed. There are therefore no dirty flags
//!   or counters that someone could forget to update.
//! - Hidden panels are not rendered, which saves time in every frame.

use experiment::Landmark;
use player::Named;

use super::{bar, card, screens, title};
use crate::features::prelude::*;
use crate::features::shared::classes::Extent;
use crate::features::shared::pane::Drawing;
use crate::features::shared::screen::Redraw;
use crate::features::{Page, stage};

/// A slot of the layout that holds a pane.
#[derive(Clone, Copy)]
pub(crate) enum PaneSlot {
    Stage,
    Logs,
    Timeline,
    Header,
    Card,
    Panel,
    Account,
    More,
    Signs,
    LastEntries,
    Branches,
}

const SLOTS: [PaneSlot; 11] = [
    PaneSlot::Stage,
    PaneSlot::Logs,
    PaneSlot::Timeline,
    PaneSlot::Header,
    PaneSlot::Card,
    PaneSlot::Panel,
    PaneSlot::Account,
    PaneSlot::More,
    PaneSlot::Signs,
    PaneSlot::LastEntries,
    PaneSlot::Branches,
];

/// The groups of panes that take turns during playback. The panes of one group are drawn in the same animation frame.
const TURNS: [&[PaneSlot]; 3] = [
    &[PaneSlot::Logs, PaneSlot::LastEntries],
    &[PaneSlot::Timeline, PaneSlot::Header, PaneSlot::Card, PaneSlot::Signs, PaneSlot::Branches],
    &[PaneSlot::Panel, PaneSlot::Account, PaneSlot::More],
];

/// The wall-clock time in which every group in `TURNS` gets one turn.
const ROUND_US: u64 = 120_000;
/// A drag has to rest this long before everything is drawn in full. A hand that moves slowly makes shorter pauses.
const DRAG_REST_US: u64 = 400_000;

impl PaneSlot {
    /// The pane that currently occupies this slot, and the pane's name.
    fn pane(self, cx: &ViewContext) -> Option<(&'static str, Pane)> {
        let of = |tab: Tab| (tab.name(), tab.entry().pane);
        let (name, pane) = match self {
            PaneSlot::Stage => return Some(("stage", stage::PANE)),
            PaneSlot::Logs => of(Tab::Logs),
            PaneSlot::Timeline => ("tape", screens::of_playing()?.timeline),
            PaneSlot::Account => {
                return has_account(cx).then_some(("account", screens::of_playing()?.account));
            }
            PaneSlot::More => return cx.screen.has_more(cx.player).then_some(("more", MORE)),
            PaneSlot::Signs => ("header", screens::of_drawer(cx)?.signs),
            PaneSlot::LastEntries => {
                let drawer = screens::of_drawer(cx).filter(|_| cx.screen.has_sheet(cx.player));
                return Some(("last-entries", drawer?.last_entries));
            }
            // If the *Branches* tool is available, it lists the branches, so this slot stays empty.
            PaneSlot::Branches if cx.screen.panels.shows(Panel::Tab(Tab::Compare)) => return None,
            PaneSlot::Branches => ("tape", screens::of_details(cx)?.branches),
            PaneSlot::Header => ("header", bar::PANE),
            PaneSlot::Card => return card::shown(cx).map(|_| ("card", card::PANE)),
            PaneSlot::Panel => of(Some(cx.screen.open_panel()).filter(|tab| *tab != Tab::Logs)?),
        };
        cx.screen.visible(cx.player).has(name).then_some((name, pane))
    }
}

const MORE: Pane = Pane::new(Follows::Events, |cx, on| {
    // While the drawer's tabs replace the title in the top bar, the title moves to the *More* menu. That applies only in `Mode::Watching`,
    // because a lesson shows its title above its text.
    let has_title = title::lacks_title(cx) && cx.screen.mode(cx.player) == Mode::Watching;
    let heading = html! {
        if has_title {
            <div class="menu-heading">{ title::title(cx, on) }</div>
        }
    };
    screens::of_playing().map(|playing| (playing.more)(cx, heading, on)).unwrap_or_default().into()
});

/// Whether free play shows the *What happened* list beside the cluster, room permitting.
pub(super) fn has_account(cx: &ViewContext) -> bool {
    let panels = cx.screen.panels;
    cx.screen.plays_by_hand(cx.player) && panels.shows(Panel::Tab(Tab::Why)) && panels.shows(Panel::Header)
}

/// A cache of the panes as they were last drawn.
pub(crate) struct Drawings {
    cache: [Option<CachedPane>; SLOTS.len()],
    turn: usize,
    /// The wall-clock time since a group of panes was last redrawn.
    waited_us: u64,
    /// Whether lists are cut to the visible part.
    extent: Extent,
    on: Callback<Command>,
}

struct CachedPane {
    name: &'static str,
    drawing: Drawing,
    follows: Follows,
    stamp: Option<PaneStamp>,
}

/// The values that a pane was drawn from. The pane is stale when these values change. Panes that change continuously
/// with time have no stamp.
#[derive(PartialEq)]
enum PaneStamp {
    /// The number of events, and the things that the current step's text mentions by name.
    Events(u64, Named),
    /// The moment of the latest action, the moment of the latest scenario line, and whether any log entry exists.
    Actions([Option<Moment>; 2], bool),
}

/// The cache key of a pane. `None` means that the pane changes with time, so it is always stale.
fn stamp(follows: Follows, player: &Player) -> Option<PaneStamp> {
    let last = || [Landmark::Action, Landmark::Line].map(|landmark| player.run.last(landmark));

    match follows {
        Follows::Time => None,
        Follows::Events => Some(PaneStamp::Events(player.world().events(), player.named())),
        Follows::Actions => Some(PaneStamp::Actions(last(), player.has_entry())),
    }
}

impl Drawings {
    /// Draws everything.
    pub(crate) fn new(page: &Page, extent: Extent, on: &Callback<Command>) -> Drawings {
        Drawings::of_slots(&SLOTS, page, extent, on)
    }

    /// Draws only these slots, and leaves the others empty.
    pub(crate) fn of_slots(
        slots: &[PaneSlot],
        page: &Page,
        extent: Extent,
        on: &Callback<Command>,
    ) -> Drawings {
        let mut drawings =
            Drawings { cache: Default::default(), turn: 0, waited_us: 0, extent, on: on.clone() };
        slots.iter().for_each(|slot| drawings.draw(*slot, page));
        drawings
    }

    /// Whether lists were drawn only as far as they are visible, and still have to be drawn in full.
    pub(crate) fn is_truncated(&self) -> bool {
        self.extent == Extent::Visible
    }

    /// Redraws the panes that `redraw` asks for. `extent` applies only to a full redraw, and says how much of each list to draw.
    pub(crate) fn refresh(&mut self, page: &Page, redraw: Redraw, extent: Extent) {
        match redraw {
            Redraw::All => *self = Drawings::new(page, extent, &self.on),
            Redraw::Panel => self.draw(PaneSlot::Panel, page),
            Redraw::Played(elapsed_us) => self.play(page, elapsed_us),
            Redraw::Nothing => {}
        }
    }

    fn play(&mut self, page: &Page, elapsed_us: u64) {
        let mut round_us = ROUND_US;
        for slot in SLOTS {
            if let Some(CachedPane { drawing: Drawing::Moving(backdrop), .. }) = &self.cache[slot as usize]
                && !backdrop.fits(&page.view_context())
            {
                self.draw(slot, page);
                // Panes normally take turns to be redrawn, but redraw the logs at once in three cases: the headline describes a request, a
                // lesson is at a step, or the visitor's actions are being replayed at high speed. The logs must not lag behind in these
                // cases.
                let player = &page.player;
                if player.subject_receipt().is_some() || player.is_at_step() || player.is_replaying_moves() {
                    self.draw(PaneSlot::Logs, page);
                }
                // This animation frame has already done enough work, so postpone the other panes to a later frame.
                round_us = 4 * ROUND_US;
            }
        }
        self.waited_us += elapsed_us;
        if self.is_truncated() && DRAG_REST_US <= self.waited_us {
            self.refresh(page, Redraw::All, Extent::Whole);
        } else if !self.is_truncated() && round_us <= self.waited_us * TURNS.len() as u64 {
            self.waited_us = 0;
            self.take_turn(page);
        }
    }

    /// Redraws the next group in `TURNS` that has a stale pane.
    fn take_turn(&mut self, page: &Page) {
        for _ in TURNS {
            let slots = TURNS[self.turn];
            self.turn = (self.turn + 1) % TURNS.len();
            let is_stale = |cached: &CachedPane| {
                cached.stamp.is_none() || cached.stamp != stamp(cached.follows, &page.player)
            };
            if slots.iter().flat_map(|slot| &self.cache[*slot as usize]).any(is_stale) {
                return slots.iter().for_each(|slot| self.draw(*slot, page));
            }
        }
    }

    fn draw(&mut self, slot: PaneSlot, page: &Page) {
        let mut cx = page.view_context();
        cx.extent = self.extent;
        self.cache[slot as usize] = slot.pane(&cx).map(|(name, pane @ Pane { follows, .. })| CachedPane {
            name,
            drawing: pane.draw(&cx, &self.on),
            follows,
            stamp: stamp(follows, &page.player),
        });
    }

    pub(crate) fn show(&self, slot: PaneSlot, cx: &ViewContext) -> Html {
        match &self.cache[slot as usize] {
            Some(CachedPane { name, drawing: Drawing::Still(drawn), .. }) => drawn.show(name),
            Some(CachedPane { drawing: Drawing::Moving(backdrop), .. }) => backdrop.show(cx, &self.on),
            None => Html::default(),
        }
    }
}
