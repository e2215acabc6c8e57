//! Draws again what has changed.
//!
//! After a command, that is everything. During playback the panes take turns, because one frame can't draw them all, and
//! visitors can't read that fast.

use experiment::Landmark;

use super::{header, timeline, tray};
use crate::features::prelude::*;
use crate::features::shared::classes::Extent;
use crate::features::shared::pane::Drawing;
use crate::features::shared::screen::Redraw;
use crate::features::{Page, stage};

/// A place for a pane.
#[derive(Clone, Copy)]
pub(super) enum PanePlace {
    Stage,
    Logs,
    Timeline,
    Header,
    Card,
    Panel,
}

const PLACES: [PanePlace; 6] = [
    PanePlace::Stage,
    PanePlace::Logs,
    PanePlace::Timeline,
    PanePlace::Header,
    PanePlace::Card,
    PanePlace::Panel,
];

/// The panes that are drawn in the same frame.
const TURNS: [&[PanePlace]; 3] =
    [&[PanePlace::Logs], &[PanePlace::Timeline, PanePlace::Header, PanePlace::Card], &[PanePlace::Panel]];

/// The wall-clock time in which each has its turn.
const ROUND_US: u64 = 120_000;

impl PanePlace {
    /// What stands there at the moment, with its name.
    fn pane(self, cx: &ViewContext) -> Option<(&'static str, Pane)> {
        let of = |tab: Tab| (tab.name(), tab.entry().pane);
        let (name, pane) = match self {
            PanePlace::Stage => return Some(("stage", stage::PANE)),
            PanePlace::Logs => of(Tab::Logs),
            PanePlace::Timeline => ("tape", timeline::PANE),
            PanePlace::Header => ("header", header::PANE),
            PanePlace::Card => ("card", tray::PANE),
            PanePlace::Panel => of(Some(cx.screen.open_panel()).filter(|tab| *tab != Tab::Logs)?),
        };
        cx.screen.visible(cx.player).has(name).then_some((name, pane))
    }
}

/// The panes as they were drawn last.
pub(crate) struct Drawings {
    sketches: [Option<Sketch>; PLACES.len()],
    turn: usize,
    /// The wall-clock time since the latest turn.
    waited_us: u64,
    /// Whether lists are cut to the visible part.
    extent: Extent,
    on: Callback<Command>,
}

struct Sketch {
    name: &'static str,
    drawing: Drawing,
    follows: Follows,
    seen: Option<PaneStamp>,
}

/// What a pane that doesn't follow the time depends on.
#[derive(PartialEq)]
enum PaneStamp {
    Events(u64),
    /// The latest action, the latest line of the scenario, and whether there is an entry.
    Actions([Option<Moment>; 2], bool),
}

/// What a pane has seen once it is drawn. There is always more to see of the time.
fn seen(follows: Follows, player: &Player) -> Option<PaneStamp> {
    let last = || [Landmark::Action, Landmark::Line].map(|landmark| player.run.last(landmark));

    match follows {
        Follows::Time => None,
        Follows::Events => Some(PaneStamp::Events(player.world().events())),
        Follows::Actions => Some(PaneStamp::Actions(last(), player.has_entry())),
    }
}

impl Drawings {
    /// Draws everything.
    pub(crate) fn new(page: &Page, extent: Extent, on: &Callback<Command>) -> Drawings {
        let mut all =
            Drawings { sketches: Default::default(), turn: 0, waited_us: 0, extent, on: on.clone() };
        PLACES.into_iter().for_each(|place| all.draw(place, page));
        all
    }

    /// Whether a list was cut, and is still to be completed.
    pub(crate) fn is_cut(&self) -> bool {
        self.extent == Extent::InSight
    }

    /// Draws what may have changed. If that is everything, lists have this extent.
    pub(crate) fn follow(&mut self, page: &Page, redraw: Redraw, extent: Extent) {
        match redraw {
            Redraw::All => *self = Drawings::new(page, extent, &self.on),
            Redraw::Panel => self.draw(PanePlace::Panel, page),
            Redraw::Played(elapsed_us) => self.play(page, elapsed_us),
            Redraw::Nothing => {}
        }
    }

    fn play(&mut self, page: &Page, elapsed_us: u64) {
        let mut round_us = ROUND_US;
        for place in PLACES {
            if let Some(Sketch { drawing: Drawing::Moving(backdrop), .. }) = &self.sketches[place as usize]
                && !backdrop.fits(&page.view_context())
            {
                self.draw(place, page);
                // This frame has enough to do, so the others can wait for another one.
                round_us = 4 * ROUND_US;
            }
        }
        self.waited_us += elapsed_us;
        if self.is_cut() && round_us <= self.waited_us {
            self.follow(page, Redraw::All, Extent::Whole);
        } else if !self.is_cut() && round_us <= self.waited_us * TURNS.len() as u64 {
            self.waited_us = 0;
            self.take_turn(page);
        }
    }

    /// Draws the next panes that have something new to show.
    fn take_turn(&mut self, page: &Page) {
        for _ in TURNS {
            let places = TURNS[self.turn];
            self.turn = (self.turn + 1) % TURNS.len();
            let is_stale =
                |sketch: &Sketch| sketch.seen.is_none() || sketch.seen != seen(sketch.follows, page);
            if places.iter().flat_map(|place| &self.sketches[*place as usize]).any(is_stale) {
                return places.iter().for_each(|place| self.draw(*place, page));
            }
        }
    }

    fn draw(&mut self, place: PanePlace, page: &Page) {
        let mut cx = page.view_context();
        cx.extent = self.extent;
        self.sketches[place as usize] = place.pane(&cx).map(|(name, pane @ Pane { follows, .. })| Sketch {
            name,
            drawing: pane.draw(&cx, &self.on),
            follows,
            seen: seen(follows, page),
        });
    }

    pub(super) fn show(&self, place: PanePlace, cx: &ViewContext) -> Html {
        match &self.sketches[place as usize] {
            Some(Sketch { name, drawing: Drawing::Still(drawn), .. }) => drawn.show(name),
            Some(Sketch { drawing: Drawing::Moving(backdrop), .. }) => backdrop.show(cx, &self.on),
            None => Html::default(),
        }
    }
}
