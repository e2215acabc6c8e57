//! The commands for playback and for moving through time.

use experiment::{Destination, Landmark};
use player::{ANSWER_FIRST, Place, Speed};

use super::State;
use crate::control::{Control, button, icon};
use crate::features::prelude::*;
use crate::features::shared::screen::Redraw;

/// A jump to the next or the previous event of a given kind.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Step {
    /// The next event of this kind, however far away.
    Next(Landmark),
    /// The previous event of this kind.
    Previous(Landmark),
}

commands! {
    "time", "Time" {
        /// Play.
        Play = button("play", "", "Play").icon(icon::PLAY).keys(&[" "]);
        /// Pause.
        Pause = button("pause", "", "Pause").icon(icon::PAUSE).keys(&[" "]);
        /// Step one event forward and pause.
        NextEvent = button("next-event", "", "Step forward").icon(icon::FORWARD).keys(&["ArrowRight"]);
        /// Step one event back and pause.
        PreviousEvent = button("previous-event", "", "Step back").icon(icon::BACK).keys(&["ArrowLeft"]);
        /// Go to the next moment at which a server makes a decision, and show that decision.
        NextDecision = button("next-decision", "Step", "Step to the next decision").icon(icon::FORWARD).keys(&["."]);
        /// Go to the previous decision, and show it.
        PreviousDecision = button("previous-decision", "", "Step back to the previous decision").icon(icon::BACK).keys(&[","]);
        /// Go to the next or previous event of a kind, and pause.
        To(Step) => STEPS;
        /// Go back to the beginning and pause.
        Beginning = button("beginning", "", "Go to the beginning").icon(icon::BEGINNING).keys(&["Home"]);
        /// Go to the end of the run, and keep playing from there unless playback was paused.
        End = button("end", "", "Go to the end").icon(icon::END).keys(&["End"]);
        /// Undo the visitor's latest action.
        Undo = button("undo", "", "Undo").icon(icon::UNDO).help("Undo your latest action").keys(&["Ctrl+z"]);
        /// Redo the action that was undone last.
        Redo = button("redo", "", "Redo").icon(icon::REDO).help("Redo the action you undid").keys(&["Ctrl+y", "Ctrl+Shift+z"]);
        /// Play faster.
        Faster = button("faster", "Faster", "Faster").keys(&["+", "="]);
        /// Play slower.
        Slower = button("slower", "Slower", "Slower").keys(&["−", "-", "_"]);
        /// Choose the step size of the step buttons; `None` is one event.
        StepBy(Option<Landmark>) => STEP_SIZES;
        /// Reset the step buttons to their default, which is to move from one server decision to the next.
        StepByDecision = button("step-by-decision", "decision", "Step by decision");
        /// Set the playback speed.
        SetSpeed(Speed) = button("speed", "", "Set the playback speed");
        /// The visitor is dragging the timeline: go to this time on the next frame, and pause.
        Scrub(Time) = button("scrub", "", "Drag the timeline");
        /// Go to a point that the host page requested, such as a time or a scenario line, and pause.
        Seek(Place) = one_of(&["scrub"]);
        /// Go to a moment in the past and pause.
        GoTo(Moment) = NAVIGATION;
        /// This much wall-clock time has passed since the last frame, in microseconds.
        Pass(u64) = IDLE;
    }
}

const STEPS: &[(Step, Control)] = {
    use Landmark::*;
    use Step::*;
    const fn step(
        to: Step,
        id: &'static str,
        name: &'static str,
        keys: &'static [&'static str],
    ) -> (Step, Control) {
        let icon = if let Next(_) = to { icon::FORWARD } else { icon::BACK };
        (to, button(id, "", name).icon(icon).keys(keys))
    }
    // Lessons have their own buttons for moving to the next and the previous step.
    let next_step =
        button("to-next-sentence", "", "Go to the next step of the lesson").icon(icon::FORWARD).always();
    let previous_step =
        button("to-previous-sentence", "", "Go to the previous step of the lesson").icon(icon::BACK).always();
    &[
        step(
            Next(Change),
            "next-change",
            translatable("Go to the next visible change"),
            &["Shift+ArrowRight"],
        ),
        step(
            Previous(Change),
            "previous-change",
            translatable("Go to the previous visible change"),
            &["Shift+ArrowLeft"],
        ),
        step(Next(Election), "next-election", translatable("Go to the next election"), &["e"]),
        step(Previous(Election), "previous-election", translatable("Go to the previous election"), &["E"]),
        step(Next(Commit), "next-commit", translatable("Go to the next commit"), &["k"]),
        step(Previous(Commit), "previous-commit", translatable("Go to the previous commit"), &["K"]),
        step(Next(Term), "next-term", translatable("Go to the next term"), &["n"]),
        step(Previous(Term), "previous-term", translatable("Go to the previous term"), &["N"]),
        step(Next(Action), "next-action", translatable("Go to your next action"), &["a"]),
        step(Previous(Action), "previous-action", translatable("Go to your previous action"), &["A"]),
        step(Next(Violation), "next-violation", translatable("Go to the next violation"), &["v"]),
        step(Previous(Violation), "previous-violation", translatable("Go to the previous violation"), &["V"]),
        step(Next(Line), "next-line", translatable("Go to the next line of the scenario"), &["l"]),
        step(
            Previous(Line),
            "previous-line",
            translatable("Go to the previous line of the scenario"),
            &["L"],
        ),
        (Next(Sentence), next_step),
        (Previous(Sentence), previous_step),
    ]
};

/// The step sizes to choose from.
pub(crate) const STEP_SIZES: &[(Option<Landmark>, Control)] = {
    use Landmark::*;
    &[
        (None, button("step-by-event", "event", "Step by event")),
        (Some(Change), button("step-by-change", "change", "Step by visible change")),
        (Some(Election), button("step-by-election", "election", "Step by election")),
        (Some(Commit), button("step-by-commit", "commit", "Step by commit")),
        (Some(Term), button("step-by-term", "term", "Step by term")),
        (Some(Action), button("step-by-action", "my action", "Step by your actions")),
        (Some(Violation), button("step-by-violation", "violation", "Step by violation")),
        (Some(Line), button("step-by-line", "line", "Step by line of the scenario")),
        (Some(Sentence), button("step-by-sentence", "step", "Step by step of the lesson").always()),
    ]
};

impl Command {
    /// The command that steps forward to the next moment of the kind `size`, or by one event if `size` is `None`.
    pub fn forward(size: Option<Landmark>) -> Command {
        size.map_or(Command::NextEvent, |landmark| Command::To(Step::Next(landmark)))
    }

    /// The command that steps back to the previous moment of the kind `size`, or by one event if `size` is `None`.
    pub fn back(size: Option<Landmark>) -> Command {
        size.map_or(Command::PreviousEvent, |landmark| Command::To(Step::Previous(landmark)))
    }

    /// Whether the command advances time. Such a command has to wait while a lesson's question is unanswered.
    fn advances(&self, player: &Player) -> bool {
        match self {
            Command::Play
            | Command::NextEvent
            | Command::NextDecision
            | Command::To(Step::Next(_))
            | Command::End => true,
            Command::Scrub(time) => player.world().now() < *time,
            Command::GoTo(moment) => player.run.moment() < *moment,
            _ => false,
        }
    }
}

/// Whether the page can explain a server's decisions. This requires a server card that shows what the server knows, and a visitor who has
/// already learned about log entries.
fn shows_decisions(cx: &FeatureContext<State>) -> bool {
    cx.screen.looks_inside(cx.player) && cx.player.has_taught_entries()
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        match self {
            Command::Play if cx.player.can_pause() => Availability::Hidden,
            Command::Pause => Availability::visible_if(cx.player.can_pause()),
            Command::NextDecision | Command::PreviousDecision
                if self.missing(cx).is_some() || !shows_decisions(cx) =>
            {
                Availability::Hidden
            }
            Command::StepByDecision => {
                Availability::visible_if(cx.view.availability(Command::NextDecision) != Availability::Hidden)
            }
            Command::PreviousDecision => Availability::disabled_if(
                cx.player.previous_decision().is_none(),
                translatable("There is no earlier decision"),
            ),
            Command::To(Step::Next(Landmark::Line) | Step::Previous(Landmark::Line))
            | Command::StepBy(Some(Landmark::Line))
                if !cx.player.has_scenario() =>
            {
                Availability::Hidden
            }
            Command::PreviousEvent | Command::To(Step::Previous(_)) | Command::Beginning => {
                Availability::disabled_if(!cx.player.has_past(), translatable("This is the beginning"))
            }
            Command::Undo => Availability::disabled_if(
                !cx.player.can_undo() && !cx.player.can_undo_start(),
                translatable("There is nothing to undo"),
            ),
            Command::Redo => Availability::disabled_if(
                !cx.player.can_redo() && !cx.player.can_redo_start(),
                translatable("There is nothing to redo"),
            ),
            Command::Faster => Availability::disabled_if(
                cx.player.speed().faster().is_none(),
                translatable("This is the highest speed"),
            ),
            Command::Slower => Availability::disabled_if(
                cx.player.speed().slower().is_none(),
                translatable("This is the lowest speed"),
            ),
            _ => Availability::disabled_if(
                self.advances(cx.player) && cx.player.waits_for_answer(),
                ANSWER_FIRST,
            ),
        }
    }

    /// If the host page has locked stepping by event, stepping by decision is locked too.
    fn missing(&self, cx: &FeatureContext<State>) -> Option<&'static str> {
        match self {
            Command::NextDecision => cx.screen.allowed.missing(Command::NextEvent.control()),
            Command::PreviousDecision => cx.screen.allowed.missing(Command::PreviousEvent.control()),
            _ => None,
        }
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            // There is nothing to do here, because `Page` handles this command itself and advances time for all features at once.
            Command::Pass(_) => {}
            Command::Play => player.set_playing(true),
            Command::Pause => player.set_playing(false),
            Command::NextEvent => player.next_event(),
            Command::PreviousEvent => player.previous_event(),
            Command::NextDecision => player.go_to_next_decision(),
            Command::PreviousDecision => player.go_to_previous_decision(),
            Command::To(Step::Next(landmark)) => player.go_to_next(landmark),
            Command::To(Step::Previous(landmark)) => player.go_to_previous(landmark),
            Command::StepBy(size) => *state = State { step_by: size, has_chosen_size: true },
            Command::StepByDecision => *state = State::default(),
            Command::Seek(place) => player.seek(place),
            Command::Beginning => player.go(Destination::Beginning),
            Command::GoTo(moment) => player.go_to_moment(moment),
            Command::End => player.go_to_end(),
            Command::Scrub(time) => player.drag_to(time),
            Command::Undo if player.can_undo_start() => player.return_to_replaced_run(),
            Command::Redo if player.can_redo_start() => player.return_to_replaced_run(),
            Command::Undo => player.undo(),
            Command::Redo => player.redo(),
            Command::SetSpeed(speed) => player.set_speed(speed),
            Command::Faster => player.set_speed(player.speed().faster().unwrap_or(player.speed())),
            Command::Slower => player.set_speed(player.speed().slower().unwrap_or(player.speed())),
        }
        screen.redraw = match self {
            // Skip the redraw while dragging, because only the last position before the next frame matters.
            Command::Scrub(_) => Redraw::Nothing,
            _ if player.is_under_way() => Redraw::Played(0),
            _ => Redraw::All,
        };
    }
}
