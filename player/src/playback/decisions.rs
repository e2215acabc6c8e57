//! The *Step* button, which goes from one server decision to the next.

use experiment::Destination;
use language::tr;
use sim::Moment;

use super::motion::{Jump, Motion};
use crate::Player;

/// Limits the extra events that the search for the next decision may simulate before the page is drawn again. The limit is this number
/// multiplied by `MAX_EVENTS_PER_FRAME`. That is enough for a minute of heartbeats between nine servers. An unsuccessful search runs far
/// ahead, and then returns by replaying from a saved checkpoint. The limit is this high so that the visitor sees neither movement.
const MAX_SEARCH_FRAMES: usize = 8;

impl Player {
    /// Goes to the next decision of any server, and opens the card that explains it. If no decision is coming, a notice says so.
    pub fn go_to_next_decision(&mut self) {
        if self.seeks_decision() {
            return;
        }
        self.set_playing(false);
        self.run.set_out_to_next_decision();
        let not_found = Some(tr!("No decisions are pending. Send a request or change something"));
        self.continue_jump(Jump { not_found, opens_decision: true, ..Jump::default() });
        for _ in 0..MAX_SEARCH_FRAMES {
            match std::mem::take(&mut self.playback.motion) {
                Motion::Jumping(jump) => self.continue_jump(*jump),
                motion => return self.playback.motion = motion,
            }
        }
    }

    /// Goes to the previous decision of any server, and opens the card that explains it.
    pub fn go_to_previous_decision(&mut self) {
        if let Some(moment) = self.previous_decision()
            && !self.seeks_decision()
        {
            self.start_jump(Destination::Moment(moment), Jump { opens_decision: true, ..Jump::default() });
        }
    }

    /// Goes to a moment. If a server makes a decision at that moment, shows the decision's card.
    pub fn go_to_decision(&mut self, moment: Moment) {
        self.start_jump(Destination::Moment(moment), Jump { opens_decision: true, ..Jump::default() });
    }

    /// Whether a jump to a decision is in progress. The buttons are ignored in the meantime, because a second jump would start from
    /// wherever the search happens to be.
    fn seeks_decision(&self) -> bool {
        matches!(&self.playback.motion, Motion::Jumping(jump) if jump.opens_decision)
    }

    /// The moment to go to when the visitor steps back. This is the latest decision of any server. If the card for that decision is already
    /// open, it is the decision before that one.
    pub fn previous_decision(&self) -> Option<Moment> {
        let latest = self.run.last_decision().map(|(moment, _)| moment);
        let previous = if self.shows_decision() { self.run.decision_before_here() } else { latest };
        previous.filter(|moment| *moment > self.beginning())
    }

    /// Whether the card of the selected server shows its latest decision.
    pub fn shows_decision(&self) -> bool {
        self.playback.decision.is_some()
    }
}
