//! Labels the visitor's actions in a replay with the names of the buttons that triggered them.

use experiment::Experiment;
use language::lesson_line;
use raft::Time;
use scenario::{Scenario, Statement};
use sim::{Action, ClusterAction, Event, EventKind, Moment, ServerAction, World};

use crate::text;

/// An action, and the world just before it.
type Deed<'a> = (&'a Event, World);

/// Works out which button presses produced the reader's `actions` in a task, and returns the time and the label of each press. One button
/// can perform several actions. If several buttons match, the one that accounts for the most actions is chosen. An action that matches no
/// button is listed on its own.
pub(super) fn of_task(
    task: &Scenario,
    actions: &[(Moment, Event)],
    mut run: Experiment,
) -> Vec<(Time, String)> {
    let mut deeds = Vec::new();
    for (after, event) in actions {
        run.seek(Moment { events: after.events - 1, ..*after });
        deeds.push((event, run.world().clone()));
    }
    let (mut rest, mut moves) = (&deeds[..], Vec::new());
    while let Some((event, _)) = rest.first() {
        let buttons = task
            .all_buttons()
            .filter_map(|(label, statements)| Some((count_done(&statements, rest)?, label)));
        let (count, name) = match buttons.max_by_key(|(count, _)| *count) {
            Some((count, label)) => (count, Some(lesson_line(label.as_str()))),
            None => (1, name(event)),
        };
        moves.extend(name.map(|name| (event.at, name)));
        rest = &rest[count..];
    }
    moves
}

/// Lists the visitor's actions in free play, each with its time and name. Pressing *Send* or *Crash* can also deliver or drop messages,
/// or make a client give up (see `taps.rs`). Those side effects aren't listed.
pub(super) fn of_free_play(actions: &[(Moment, Event)]) -> Vec<(Time, String)> {
    let (mut moves, mut tapped_at) = (Vec::new(), None);
    for (_, event) in actions {
        match event.kind {
            EventKind::Acted(Action::Message(..)) if tapped_at == Some(event.at) => continue,
            EventKind::Acted(Action::Cluster(ClusterAction::GiveUp(client)))
                if sim::Client::is_one_shot(client) =>
            {
                continue;
            }
            EventKind::Acted(
                Action::Cluster(ClusterAction::Request { .. }) | Action::Server(_, ServerAction::CrashSynced),
            ) => tapped_at = Some(event.at),
            _ => {}
        }
        moves.extend(name(event).map(|name| (event.at, name)));
    }
    moves
}

fn name(event: &Event) -> Option<String> {
    let EventKind::Acted(action) = &event.kind else { return None };
    Some(text::action(action))
}

/// If the recorded actions in `deeds` begin with exactly the actions that `button` performs, returns the number of those actions.
fn count_done(button: &[Statement], deeds: &[Deed<'_>]) -> Option<usize> {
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
