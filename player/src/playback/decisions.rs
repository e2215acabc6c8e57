//! *Step*: from one decision of a server to the next.

use experiment::Destination;
use language::tr;
use sim::Moment;

use super::motion::{Jump, Motion};
use crate::Player;

/// A search that finds no decision runs far ahead and returns through a keyframe, and neither must be seen. So it may use the event
/// budget of this many frames at once, which is enough for a minute of heartbeats between nine servers.
const MAX_SEARCH_FRAMES: usize = 8;

impl Player {
    /// Goes to the next decision and opens it, or says that none comes.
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

    /// Goes to the previous decision and opens it.
    pub fn go_to_previous_decision(&mut self) {
        if let Some(moment) = self.previous_decision()
            && !self.seeks_decision()
        {
            self.start_jump(Destination::Moment(moment), Jump { opens_decision: true, ..Jump::default() });
        }
    }

    /// Goes to a moment, and opens the decision that is made in it, if there is one.
    pub fn go_to_decision(&mut self, moment: Moment) {
        self.start_jump(Destination::Moment(moment), Jump { opens_decision: true, ..Jump::default() });
    }

    /// Another press would then start from wherever the search is.
    fn seeks_decision(&self) -> bool {
        matches!(&self.playback.motion, Motion::Jumping(jump) if jump.opens_decision)
    }

    /// The latest decision that isn't open.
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
