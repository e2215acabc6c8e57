//! The timeline, with what other features mark on it.

use crate::features::prelude::*;
use crate::features::shared::pane::{Backdrop, Drawing};
use crate::features::time::tape::{Here, Tape, TapePanel, cursor, here};
use crate::features::{experiments, space_time};

pub(super) const PANE: Pane = Pane::new(Follows::Time, |hall, _| {
    let chances = hall.enter::<experiments::State>().own.chances(hall);
    Drawing::Moving(Box::new(TapeBackdrop(Rc::new(Tape::new(hall, chances)), here(hall))))
})
.unless(|player| player.waits_for_answer() && (!player.run.is_at_end() || player.hides_commits()));

/// The timeline without its cursor.
struct TapeBackdrop(Rc<Tape>, Here);

impl Backdrop for TapeBackdrop {
    fn fits(&self, _: &Hall) -> bool {
        true
    }

    fn show(&self, hall: &Hall, on: &Callback<Command>) -> Html {
        let TapeBackdrop(tape, here) = self;
        let diagram = hall.enter::<space_time::State>().own;
        let window = hall.screen.is_open(Tab::SpaceTime).then(|| [diagram.from, diagram.until()]);
        html! { <TapePanel {tape} cursor={cursor(hall, tape, window)} here={here.clone()} {on} /> }
    }
}
