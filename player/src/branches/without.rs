//! The visitor's actions once more, on a branch without the flaws.

use experiment::{MarkKind, Redo, TimelineMark, WithoutError};

use crate::playback::Motion;
use crate::refusal::Unavailable;
use crate::run::MAX_EVENTS_PER_FRAME;
use crate::{Player, text};

/// Why there is nothing to replay.
pub const NO_FLAW: &str = "No flaw was on. Switch one on in the World panel (W)";

impl Player {
    /// Starts the replay.
    pub fn begin_without_flaws(&mut self) {
        let here = self.here();
        self.set_playing(false);
        match self.run.set_out_without_flaws() {
            Ok(redo) => {
                self.undo.did(here);
                self.repeat_on(redo);
            }
            Err(error) => self.refuse_without(error),
        }
    }

    fn refuse_without(&mut self, error: WithoutError) {
        self.notify(match error {
            WithoutError::NoFlaw => NO_FLAW.to_owned(),
            WithoutError::NothingSince => {
                "Nothing has happened since the flaw was switched on. Press play first".to_owned()
            }
            WithoutError::Branch(error) => text::capital(&error.to_string()),
            WithoutError::Refused(refused) => Unavailable::World(refused).sentence(),
        });
    }

    /// Continues the replay for one frame.
    pub(crate) fn repeat_on(&mut self, mut redo: Redo) {
        match self.run.redo(&mut redo, MAX_EVENTS_PER_FRAME) {
            Ok(false) => {
                self.playback.motion = Motion::Repeating(redo);
            }
            Ok(true) => {
                self.arrive(None);
                self.inform(&self.told_of(&redo));
            }
            Err(error) => self.refuse_without(error),
        }
    }

    /// The result: *Without vote-twice, no guarantee is broken. 2 of 14 actions were skipped.*
    fn told_of(&self, redo: &Redo) -> String {
        let name = redo.name();
        let mut told = if redo.flaws().is_empty() { format!("On {name}") } else { text::capital(&name) };
        let breaks = |mark: &TimelineMark| matches!(mark.kind, MarkKind::Violation(_));
        told.push_str(match self.run.timeline().marks().any(breaks) {
            true => ", a guarantee is still broken.",
            false => ", no guarantee is broken.",
        });
        let (all, skipped) = redo.counts();
        if 0 < skipped {
            told.push_str(&format!(
                " {skipped} of {} were skipped, because they were not possible.",
                text::count(all as u64, "action", "actions")
            ));
        }
        told.push_str(" Press b to compare both branches.");
        told
    }
}
