//! A bounded search for a way to solve a task.

use std::collections::{BTreeMap, BTreeSet};

use raft::Duration;

use super::play::{Move, Play};
use super::task::Task;

/// The search gives up after this many states.
const MAX_STATES: usize = 150;
/// Long enough for an election or a request to finish.
const PAUSE: Move = Move::Wait(Duration::from_millis(250));

/// Moves that solve the task, if the search finds any.
///
/// The search tries the offered moves, and prefers short paths to states that resemble the start of the task. In each state, it
/// also tries the lesson's solution, starting at each of its actions. So it finds a long solution as soon as a few moves have
/// repaired the reader's mistake.
pub(super) fn solve(task: &Task, start: Play) -> Option<Vec<Move>> {
    let starts = (0..task.solution.len()).filter(|at| task.solution[*at].is_action());
    let endings: Vec<Vec<Move>> = starts.map(|at| [&task.solution[at..], &[PAUSE]].concat()).collect();
    let slow = task.offered.iter().map(|next| vec![next.clone(), PAUSE]);
    let quick = task.offered.iter().map(|next| vec![next.clone()]);
    let steps: Vec<Vec<Move>> = slow.chain([vec![PAUSE]]).chain(quick).collect();

    if start.is_over() {
        return start.is_solved().then(Vec::new);
    }
    let mut seen = BTreeSet::from([start.summary()]);
    let mut queue = BTreeMap::from([((0, 0), (start, Vec::new()))]);
    for _ in 0..MAX_STATES {
        let (_, (play, path)) = queue.pop_first()?;
        let is_enabled = |moves: &&Vec<Move>| play.allows(&moves[0]);
        if let Some(ending) = endings.iter().filter(is_enabled).find(|moves| play.after(moves).is_solved()) {
            return Some([&path[..], ending].concat());
        }
        for step in steps.iter().filter(is_enabled) {
            let later = play.after(step);
            let path = [&path[..], step].concat();
            if later.is_solved() {
                return Some(path);
            }
            if !later.is_over() && seen.insert(later.summary()) {
                let actions = path.iter().filter(|next| next.is_action()).count();
                let rank = (actions + later.differences_from(&task.start), seen.len());
                queue.insert(rank, (later, path));
            }
        }
    }
    None
}
