//! What there is to tell about the replay of a task. It is found by playing the same moves with and without the rule.

use experiment::{Experiment, Landmark};
use language::{lesson_line, tr};
use raft::{Duration, Reason, ServerId, Term, Time};
use scenario::{ReasonKind, Scenario, Sentence, Statement, Weight, narrate, weigh};
use sim::{Action, Event, EventKind, Moment, World};

/// Both runs are played at the tap of a button.
const MAX_EVENTS: u64 = 50_000;

/// The reader's moves, and the first decision that the rule changes.
pub(crate) struct Replay {
    /// Each with its time in the replay.
    pub(crate) moves: Vec<(Time, String)>,
    pub(crate) turning_point: Option<TurningPoint>,
}

/// The first decision that a server makes only with the rule.
pub struct TurningPoint {
    pub(crate) moment: Moment,
    /// What the server does, and why.
    pub sentence: Sentence,
}

/// A rule also shifts times and indexes, so a decision is known by its server, its kind and its term.
type Decision = (ServerId, ReasonKind, Term);

/// An action, and the world just before it.
type Deed = (Event, World);

impl Replay {
    /// Compares the two runs of a task, each from its first step.
    pub(crate) fn of(task: &Scenario, mut with: Experiment, without: Experiment) -> Replay {
        let (start, other_start) = (with.world().now(), without.world().now());
        let (mut decisions, first_step) = (Vec::new(), with.last(Landmark::Sentence));
        with.run(Time::from_micros(u64::MAX), MAX_EVENTS, |run| {
            // From its next sentence on, the author tells the story.
            let is_told = run.last(Landmark::Sentence) != first_step || run.director().has_ended();
            if !is_told {
                decisions.extend(
                    decisions_of(run).map(|(decision, event)| (decision, run.moment(), event.clone())),
                );
            }
            is_told
        });
        // A decision that only comes a little later is the same one.
        let (others, deeds) = observe(without, (with.world().now() + Scenario::MAX_PAUSE).since(start));
        let first = decisions.iter().find(|(decision, ..)| !others.contains(decision));
        Replay {
            moves: moves(task, &deeds).map(|(at, name)| (start + at.since(other_start), name)).collect(),
            turning_point: first.and_then(|(_, moment, event)| {
                Some(TurningPoint { moment: *moment, sentence: explain(event)? })
            }),
        }
    }
}

fn observe(mut run: Experiment, duration: Duration) -> (Vec<Decision>, Vec<Deed>) {
    let (mut decisions, mut actions) = (Vec::new(), Vec::new());
    run.run(run.world().now() + duration, MAX_EVENTS, |run| {
        decisions.extend(decisions_of(run).map(|(decision, _)| decision));
        let action = run.happened().iter().find(|event| matches!(event.kind, EventKind::Acted(_)));
        actions.extend(action.map(|event| (event.clone(), run.moment())));
        false
    });
    let deed = |(event, after): (Event, Moment)| {
        run.seek(Moment { events: after.events - 1, ..after });
        (event, run.world().clone())
    };
    (decisions, actions.into_iter().map(deed).collect())
}

/// Those of the latest event.
fn decisions_of(run: &Experiment) -> impl Iterator<Item = (Decision, &Event)> {
    use ReasonKind::{
        CountedVote, FollowsLeader, HigherTerm, LearnedCommit, OpenedSession, Started, WasRefusedVote,
    };
    run.happened().iter().filter_map(|event| {
        let EventKind::Explained { server, reason } = &event.kind else { return None };
        let kind = ReasonKind::of(reason);
        let only_takes_note = weigh(event)? == Weight::Routine
            || matches!(
                kind,
                Started
                    | HigherTerm
                    | FollowsLeader
                    | CountedVote
                    | WasRefusedVote
                    | LearnedCommit
                    | OpenedSession
            );
        (!only_takes_note).then_some(((*server, kind, run.world().host(*server)?.term()), event))
    })
}

fn explain(event: &Event) -> Option<Sentence> {
    let sentence = narrate(event)?;
    // The whole reasons name a rule that comes later in the course, or a client by its number.
    let detail = match event.kind {
        EventKind::Explained { reason: Reason::GrantedVote { pre_vote: false, .. }, .. } => {
            tr!("It hadn't used its vote in this term yet.")
        }
        EventKind::Explained { reason: Reason::SkippedDuplicate { serial, .. }, .. } => {
            tr!("It has already applied this client's request #{serial}, or a later one.")
        }
        _ => return Some(sentence),
    };
    Some(Sentence { detail, ..sentence })
}

/// A move has the label of the button that does most of the next actions. Without one, it is a single action.
fn moves(task: &Scenario, mut deeds: &[Deed]) -> impl Iterator<Item = (Time, String)> {
    std::iter::from_fn(move || {
        let (event, _) = deeds.first()?;
        let buttons = task
            .all_buttons()
            .filter_map(|(label, statements)| Some((count_done(&statements, deeds)?, label)));
        let (count, name) = match buttons.max_by_key(|(count, _)| *count) {
            Some((count, label)) => (count, lesson_line(label.as_str())),
            None => (1, narrate(event)?.headline),
        };
        deeds = &deeds[count..];
        Some((event.at, name))
    })
}

/// The number of a button's actions, if the deeds begin with them.
fn count_done(button: &[Statement], deeds: &[Deed]) -> Option<usize> {
    let is_at = |index: usize, action: Action| {
        deeds.get(index).is_some_and(|(event, _)| event.kind == EventKind::Acted(action))
    };
    let mut count = 0;
    for statement in button {
        let Statement::Do(instruction) = statement else { continue };
        for action in instruction.whole(&deeds.get(count)?.1).ok()? {
            count = is_at(count, action).then_some(count + 1)?;
        }
    }
    (0 < count).then_some(count)
}
