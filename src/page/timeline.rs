//! The timeline, with what other features mark on it.

use crate::features::prelude::*;
use crate::features::shared::pane::{Backdrop, Drawing};
use crate::features::time::tape::{Here, Tape, TapePanel, cursor, here};

pub(super) const PANE: Pane = Pane::new(Follows::Time, |hall, _| {
    Drawing::Moving(Box::new(TapeBackdrop(Rc::new(Tape::new(hall, &hall.screen.tools.chances)), here(hall))))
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
        html! { <TapePanel {tape} cursor={cursor(hall, tape, hall.screen.tools.window)} here={here.clone()} {on} /> }
    }
}
