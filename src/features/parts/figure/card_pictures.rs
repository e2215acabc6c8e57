//! The pictures on the editor's cards. They are kept, so that typing doesn't redraw them, and a large figure gets them over several frames.

use super::pictures::{self, Show, Still};
use crate::features::prelude::*;
use crate::ui::Drawn;

/// The total [`Still::weight`] that one frame draws. That is enough for eight steps with five servers and short logs.
const WEIGHT_PER_FRAME: usize = 640;

#[derive(Default)]
pub(super) struct CardPictures {
    stills: Vec<Still>,
    show: Option<Show>,
    /// The latest picture of each of the `stills`, if it has one yet.
    drawn: Vec<Option<Drawn>>,
    /// The steps whose pictures are missing or out of date, in the order in which they will be drawn.
    due: Vec<usize>,
}

impl CardPictures {
    /// Begins to redraw the pictures if the steps have changed. Any change affects all pictures, because their logs share the columns.
    pub(super) fn follow(&mut self, stills: Vec<Still>, show: Show) {
        if (&stills, Some(show)) == (&self.stills, self.show) {
            return;
        }
        let old = |still: &Still| self.drawn[self.stills.iter().position(|old| old == still)?].clone();
        let drawn: Vec<Option<Drawn>> = stills.iter().map(old).collect();
        let (mut due, stale): (Vec<usize>, Vec<usize>) =
            (0..stills.len()).partition(|step| drawn[*step].is_none());
        // The pictures that are only out of date can wait, because an edit has enough to do in its own task.
        let missing = due.len();
        due.extend(stale);
        *self = CardPictures { stills, show: Some(show), drawn, due };
        self.draw_at_most(missing.max(1));
    }

    /// Draws as many of the due pictures as fit into one frame.
    pub(super) fn draw_some(&mut self) {
        self.draw_at_most(self.due.len());
    }

    fn draw_at_most(&mut self, count: usize) {
        let Some(show) = self.show.filter(|_| self.is_busy()) else { return };
        let weight = self.stills.iter().map(Still::weight).max().unwrap_or(1);
        let count = count.min((WEIGHT_PER_FRAME / weight).max(1));
        let steps: Vec<usize> = self.due.drain(..count).collect();
        for (step, picture) in steps.iter().zip(pictures::draw_some(&self.stills, &steps, show)) {
            self.drawn[*step] = Some(Drawn::new(picture));
        }
    }

    pub(super) fn is_busy(&self) -> bool {
        !self.due.is_empty()
    }

    pub(super) fn of(&self, step: usize) -> Html {
        self.drawn.get(step).and_then(Option::as_ref).map(|drawn| drawn.show("picture")).unwrap_or_default()
    }
}
