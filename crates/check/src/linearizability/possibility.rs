//! The possible states of a key: all ways in which its operations can have taken effect.

use sim::Operation;

use super::Linearizability;
use crate::sorted::distinct;

/// An unanswered operation and its slot, which is its index in the key's list of open operations.
pub(super) type OpenOperation = (u8, Operation);

/// One state that a key may be in, given the answers so far.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
struct Possibility {
    /// The key's value.
    value: Option<i64>,
    /// The results that open operations may return, sorted by the operation's slot. A command is listed once it has taken effect
    /// in this state. A read is listed with each earlier value that the key had while the read was waiting.
    answers: Vec<(u8, Option<i64>)>,
}

/// All possible states, sorted. If there are none, the history is not linearizable.
#[derive(Clone, Default, Debug)]
pub(super) struct Possibilities(Vec<Possibility>);

impl Possibilities {
    /// The possible states of a new key: a single state in which the key has no value.
    pub(super) fn initial() -> Possibilities {
        Possibilities(vec![Possibility { value: None, answers: Vec::new() }])
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    #[cfg(test)]
    pub(super) fn len(&self) -> usize {
        self.0.len()
    }

    /// The largest number of answers in any state.
    pub(super) fn max_answers(&self) -> usize {
        self.0.iter().map(|possibility| possibility.answers.len()).max().unwrap_or_default()
    }

    /// The states that are still possible after the open operation in `slot` receives `answer`. If `answer` is `None`, the result
    /// is unknown and any result fits. Returns `None` if there are too many possible states.
    pub(super) fn after_answer(
        &self,
        open: &[OpenOperation],
        (slot, operation): OpenOperation,
        answer: Option<Option<i64>>,
    ) -> Option<Possibilities> {
        let fits = |result: Option<i64>| answer.is_none_or(|answer| answer == result);
        let mut answered = Vec::new();
        // Search breadth-first: each level lets one more open command take effect than the previous level.
        let mut level = Vec::new();
        for possibility in &self.0 {
            if possibility.answers.iter().any(|(other, result)| *other == slot && fits(*result)) {
                answered.push(Possibility { answers: possibility.without(slot), ..*possibility });
            } else if operation.is_read() || !possibility.answered(slot) {
                level.push(possibility.clone());
            }
        }
        while !level.is_empty() {
            let mut next = Vec::new();
            for possibility in level {
                let (value, result) = take_effect(operation, possibility.value);
                if fits(result) {
                    let mut after = possibility.after_effect(open, slot, operation);
                    after.forget(slot);
                    debug_assert_eq!(after.value, value);
                    answered.push(after);
                    // A read doesn't change the value, so there is no need to search further from this state: the other open
                    // commands can still take effect after the read.
                    if operation.is_read() {
                        continue;
                    }
                }
                possibility.advance(open, (slot, operation), answer, &mut next);
            }
            distinct(&mut next);
            level = next;
            if Linearizability::MAX_POSSIBILITIES < answered.len() + level.len() {
                return None;
            }
        }
        distinct(&mut answered);
        Some(Possibilities(answered))
    }

    /// The states that are still possible if the command in `slot` has not taken effect and never will.
    pub(super) fn without_command(&self, slot: u8) -> Possibilities {
        Possibilities(self.0.iter().filter(|possibility| !possibility.answered(slot)).cloned().collect())
    }

    /// The states that are still possible if the read in `slot` never gets its answer. No state is ruled out, because a read
    /// doesn't change the key.
    pub(super) fn without_read(&self, slot: u8) -> Possibilities {
        let mut rest = self.clone();
        rest.forget(slot);
        rest
    }

    pub(super) fn forget(&mut self, slot: u8) {
        self.0.iter_mut().for_each(|possibility| possibility.forget(slot));
        distinct(&mut self.0);
    }
}

impl Possibility {
    /// Tries each open command other than `operation` as the next to take effect, and adds the resulting state to `next`. Skips a
    /// command if `operation` could no longer return `answer` afterwards.
    fn advance(
        &self,
        open: &[OpenOperation],
        (slot, operation): OpenOperation,
        answer: Option<Option<i64>>,
        next: &mut Vec<Possibility>,
    ) {
        let can =
            |&(other, command): &OpenOperation| !command.is_read() && other != slot && !self.answered(other);
        let commands: Vec<OpenOperation> = open.iter().copied().filter(can).collect();
        for &(other, command) in &commands {
            let (value, _) = take_effect(command, self.value);
            let rest = commands.iter().filter(|(rest, _)| *rest != other).map(|(_, command)| *command);
            let rest: Vec<Operation> = rest.collect();
            if is_reachable(value, &rest, |value| {
                answer.is_none_or(|answer| take_effect(operation, value).1 == answer)
            }) {
                next.push(self.after_effect(open, other, command));
            }
        }
    }

    /// The state after `operation` takes effect. If the operation is a command, the previous value becomes a possible answer for
    /// every open read.
    fn after_effect(&self, open: &[OpenOperation], slot: u8, operation: Operation) -> Possibility {
        let (value, answer) = take_effect(operation, self.value);
        let mut after = Possibility { value, answers: self.answers.clone() };
        if operation.is_read() {
            return after;
        }
        after.note(slot, answer);
        for (reader, _) in open.iter().filter(|(_, operation)| operation.is_read()) {
            after.note(*reader, self.value);
        }
        after
    }

    fn note(&mut self, slot: u8, answer: Option<i64>) {
        if let Err(at) = self.answers.binary_search(&(slot, answer)) {
            self.answers.insert(at, (slot, answer));
        }
    }

    fn answered(&self, slot: u8) -> bool {
        self.answers.iter().any(|(answered, _)| *answered == slot)
    }

    fn forget(&mut self, slot: u8) {
        self.answers.retain(|(answered, _)| *answered != slot);
    }

    fn without(&self, slot: u8) -> Vec<(u8, Option<i64>)> {
        self.answers.iter().copied().filter(|(answered, _)| *answered != slot).collect()
    }
}

/// Returns the key's value after `operation`, and the operation's result. This is deliberately independent of the real state
/// machine, whose answers are being checked.
pub(super) fn take_effect(operation: Operation, value: Option<i64>) -> (Option<i64>, Option<i64>) {
    match operation {
        Operation::Set { value: new, .. } => (Some(new), value),
        Operation::Add { by, .. } => {
            let sum = Some(value.unwrap_or_default().wrapping_add(by));
            (sum, sum)
        }
        Operation::Swap { expected, value: new, .. } if value == Some(expected) => (Some(new), value),
        Operation::Swap { .. } | Operation::Get { .. } => (value, value),
    }
}

/// Whether some of `commands`, in some order, can turn `value` into a value that satisfies `wanted`. The search starts from `value`
/// and from each value that a command writes. To each of these, it applies every subset of the `Add` commands.
fn is_reachable(
    value: Option<i64>,
    commands: &[Operation],
    wanted: impl Fn(Option<i64>) -> bool + Copy,
) -> bool {
    let set = commands.iter().filter_map(|command| match command {
        Operation::Set { value, .. } | Operation::Swap { value, .. } => Some(Some(*value)),
        _ => None,
    });
    let values = set.chain([value]);
    values.into_iter().any(|value| is_sum(value, commands, wanted))
}

fn is_sum(value: Option<i64>, commands: &[Operation], wanted: impl Fn(Option<i64>) -> bool + Copy) -> bool {
    let adds = || commands.iter().enumerate().filter(|(_, command)| matches!(command, Operation::Add { .. }));
    wanted(value)
        || adds().any(|(slot, add)| is_sum(take_effect(*add, value).0, &commands[slot + 1..], wanted))
}
