//! Replays the visitor's actions on a new branch, with all flaws (deliberate bugs) switched off.

use experiment::{Destination, MarkKind, Redo, TimelineMark, WithoutError};

use language::{tr, translatable, translated};

use crate::playback::{Jump, Motion, Repetition};
use crate::refusal::Unavailable;
use crate::replay::compare;
use crate::run::MAX_EVENTS_PER_FRAME;
use crate::{Player, text};

/// The message for a visitor who asks for a replay without flaws, although no flaw was on.
pub const NO_FLAW: &str = translatable("No flaw was on. Switch one on in the World panel (W)");

impl Player {
    /// Starts to replay the visitor's actions on a new branch, with the flaws (deliberate bugs) switched off. If `reports` is true, a
    /// notice summarizes the result. If `plays` is true, the visitor then watches the replay, up to the first decision that differs from
    /// the original run.
    pub fn begin_without_flaws(&mut self, reports: bool, plays: bool) {
        let here = self.here();
        self.set_playing(false);
        match self.run.set_out_without_flaws() {
            Ok(redo) => {
                self.undo.record(here);
                self.repeat(Repetition { redo, reports, plays });
            }
            Err(error) => self.report_replay_error(error),
        }
    }

    fn report_replay_error(&mut self, error: WithoutError) {
        self.notify(match error {
            WithoutError::NoFlaw => translated(NO_FLAW).to_owned(),
            WithoutError::NothingSince => {
                tr!("Nothing has happened since the flaw was switched on. Press play first")
            }
            WithoutError::Branch(error) => text::capitalize(&error.to_string()),
            WithoutError::Refused(refused) => Unavailable::World(refused).sentence(),
        });
    }

    /// Continues replaying the actions for one frame.
    fn repeat(&mut self, mut repetition: Repetition) {
        // `Experiment::redo` returns after each of its three stages. Call it up to three times, so that a short replay finishes within one
        // animation frame. Otherwise, other buttons would appear briefly between the stages.
        let mut stages = (0..3).map(|_| self.run.redo(&mut repetition.redo, MAX_EVENTS_PER_FRAME));
        match stages.find(|is_done| *is_done != Ok(false)).unwrap_or(Ok(false)) {
            Ok(false) => self.playback.motion = Motion::Repeating(repetition, Player::repeat),
            Ok(true) => {
                let Repetition { redo, reports, plays } = repetition;
                self.arrive(None);
                if reports {
                    self.inform_of_branch(&self.replay_summary(&redo), redo.of());
                }
                if plays {
                    self.play_rerun(&redo);
                }
                self.caption.is_about_step &= reports;
            }
            Err(error) => self.report_replay_error(error),
        }
    }

    fn play_rerun(&mut self, redo: &Redo) {
        let Some(rerun) = compare::branches(&self.run, redo) else { return };
        // Simulate the branch up to the end of the replay, so that the visitor can skip to that moment.
        self.run.run(rerun.end.at, u64::MAX, |run| run.moment() == rerun.end);
        self.start_jump(Destination::Moment(rerun.start), Jump { keeps_playing: true, ..Jump::default() });
        self.reading.rerun = Some(Box::new(rerun));
    }

    /// Summarizes a replay, for example: *Without vote-twice, no guarantee is broken. 2 of 14 actions were skipped.*
    fn replay_summary(&self, redo: &Redo) -> String {
        let flaws: Vec<&str> = redo.flaws().iter().map(raft::Flaw::name).collect();
        let run = if flaws.is_empty() {
            tr!("On correct Raft")
        } else {
            tr!("Without {}", flaws.join(translated(", ")))
        };
        let breaks = |mark: &TimelineMark| matches!(mark.kind, MarkKind::Violation(_));
        let mut summary = match self.run.timeline().marks().any(breaks) {
            true => tr!("{run}, a guarantee is still broken."),
            false => tr!("{run}, no guarantee is broken."),
        };
        let partly_checked = check::Gap::properties(&self.run.judges().gaps());
        if !partly_checked.is_empty() {
            let names: Vec<String> =
                partly_checked.iter().map(|property| translated(property.name()).to_owned()).collect();
            summary += language::gap();
            summary += &tr!("Not fully checked: {}.", language::list(&names));
        }
        let (total, skipped) = redo.counts();
        if 0 < skipped {
            summary += language::gap();
            summary += &match total {
                1 => tr!("The only action was skipped, because it was not possible."),
                _ if skipped == 1 => tr!(
                    "1 of {} actions was skipped, because it was not possible.",
                    text::thousands(total as u64)
                ),
                _ => tr!(
                    "{skipped} of {} actions were skipped, because they were not possible.",
                    text::thousands(total as u64)
                ),
            };
        }
        summary
    }
}
