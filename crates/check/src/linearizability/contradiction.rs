//! Finds a minimal set of client answers that contradict each other.
//!
//! The search *leaves out* one operation at a time. It ignores the answer to that operation, and assumes that the operation may
//! have taken effect any number of times between its call and its answer. Leaving out an operation can only add possible states.
//! So if the remaining answers still contradict each other, the operation is not needed. When no more operations can be left out,
//! the remaining operations are a minimal contradiction.

use raft::ClientId;
use sim::{Answer, Operation};

use super::accepted;
use super::possibility::take_effect;
use crate::sorted::distinct;

/// A client's operation and its answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Exchange {
    /// The client that called the operation.
    pub client: ClientId,
    /// The serial number that the client gave to the operation.
    pub serial: u64,
    /// The operation that the client requested.
    pub operation: Operation,
    /// The number of the event in which the client called the operation.
    pub called: u64,
    /// The number of the event in which the client received the answer, and the answer itself. `None` if there is no answer.
    pub answered: Option<(u64, Answer)>,
}

/// Finds a minimal set of operations on one key whose answers contradict each other. Returns their indexes in `exchanges`, in the
/// order of the calls. Returns `None` if the answers are consistent, or if the search would take too long.
///
/// If older operations on the key were dropped from `exchanges`, `forgotten_until` is the event of the last answer among them.
/// Their effects are unknown, so the key may take any value before that event.
#[must_use]
pub fn contradiction(exchanges: &[Exchange], forgotten_until: Option<u64>) -> Option<Vec<usize>> {
    let history = ExchangeHistory { exchanges, turns: turns(exchanges), forgotten_until };
    let recent = by_end(exchanges);
    let mut kept = history.shortest_stretch(&recent)?;
    // Try to remove reads from the set before writes, because a write explains a contradiction better than a read does.
    for reads in [true, false] {
        for &index in recent.iter().filter(|index| exchanges[**index].operation.is_read() == reads) {
            let was = std::mem::replace(&mut kept[index], false);
            kept[index] = was && !history.contradicts(&kept);
        }
    }
    let mut indexes: Vec<(u64, usize)> = (0..exchanges.len())
        .filter(|index| kept[*index])
        .map(|index| (exchanges[index].called, index))
        .collect();
    distinct(&mut indexes);
    Some(indexes.into_iter().map(|(_, index)| index).collect())
}

struct ExchangeHistory<'a> {
    exchanges: &'a [Exchange],
    turns: Vec<CallOrAnswer>,
    forgotten_until: Option<u64>,
}

/// A call or an answer: the event number, whether it is a call, and the operation's index in `exchanges`. Within one event, answers
/// sort before calls, because a client can make its next call in the event in which it gets an answer.
type CallOrAnswer = (u64, bool, usize);

fn turns(exchanges: &[Exchange]) -> Vec<CallOrAnswer> {
    let mut turns = Vec::new();
    for (index, exchange) in exchanges.iter().enumerate() {
        turns.push((exchange.called, true, index));
        turns.extend(exchange.answered.map(|(event, _)| (event, false, index)));
    }
    distinct(&mut turns);
    turns
}

/// The indexes into `exchanges`, sorted by when each operation was answered. Unanswered operations come last.
fn by_end(exchanges: &[Exchange]) -> Vec<usize> {
    let end = |exchange: &Exchange| exchange.answered.map_or(u64::MAX, |(event, _)| event);
    let mut ends: Vec<(u64, usize)> =
        exchanges.iter().enumerate().map(|(index, exchange)| (end(exchange), index)).collect();
    distinct(&mut ends);
    ends.into_iter().map(|(_, index)| index).collect()
}

/// A state that the key may be in at some point in the history.
#[derive(Clone, PartialEq, Eq)]
struct PossibleState {
    value: KeyContent,
    /// The unanswered operations that have already taken effect, as sorted indexes into `exchanges`. The list omits operations whose
    /// answers the search ignores.
    done: Vec<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum KeyContent {
    /// The key may have any value, because the search ignores some answers, or because older operations were dropped.
    Any,
    Known(Option<i64>),
}

/// The maximum number of possible states to track. Beyond this limit, the search assumes that the answers don't contradict each
/// other.
const MAX_STATES: usize = 1_024;

impl ExchangeHistory<'_> {
    /// Finds the shortest suffix of `by_end` whose operations contradict each other. Returns a flag for each operation that says
    /// whether it is in that suffix, or `None` if no contradiction is found.
    fn shortest_stretch(&self, by_end: &[usize]) -> Option<Vec<bool>> {
        let last = |count: usize| {
            let mut kept = vec![false; by_end.len()];
            by_end.iter().rev().take(count).for_each(|index| kept[*index] = true);
            kept
        };
        let (mut too_few, mut enough) = (0, by_end.len());
        if !self.contradicts(&last(enough)) {
            return None;
        }
        while too_few + 1 < enough {
            let middle = usize::midpoint(too_few, enough);
            if self.contradicts(&last(middle)) { enough = middle } else { too_few = middle }
        }
        Some(last(enough))
    }

    /// Whether the answers to the operations marked in `kept` contradict each other, no matter what effect the other operations
    /// had.
    fn contradicts(&self, kept: &[bool]) -> bool {
        let value = if self.forgotten_until.is_some() { KeyContent::Any } else { KeyContent::Known(None) };
        let mut states = vec![PossibleState { value, done: Vec::new() }];
        let mut open = Vec::new();
        for &(event, is_call, index) in &self.turns {
            if is_call {
                open.push(index);
            } else {
                open.retain(|open| *open != index);
                if kept[index] && !self.has_no_effect(index) {
                    states.retain(|state| state.done.contains(&index));
                    states.iter_mut().for_each(|state| state.done.retain(|done| *done != index));
                }
            }
            let forgotten = self.forgotten_until.is_some_and(|until| event < until);
            self.expand(&mut states, &open, kept, forgotten);
            if MAX_STATES < states.len() {
                return false;
            }
        }
        states.is_empty()
    }

    /// Adds to `states` every state that can result when the unanswered operations in `open` take effect.
    fn expand(&self, states: &mut Vec<PossibleState>, open: &[usize], kept: &[bool], forgotten: bool) {
        let mut next = 0;
        while next < states.len() && states.len() <= MAX_STATES {
            let state = states[next].clone();
            let add = |states: &mut Vec<PossibleState>, state: PossibleState| {
                if !states.contains(&state) {
                    states.push(state);
                }
            };
            if forgotten {
                add(states, PossibleState { value: KeyContent::Any, ..state.clone() });
            }
            for &index in open {
                if !kept[index] {
                    let value = left_out(self.exchanges[index].operation).unwrap_or(state.value);
                    add(states, PossibleState { value, ..state.clone() });
                } else if let Some(value) = self.effect(index, &state) {
                    let mut done = state.done.clone();
                    done.insert(done.partition_point(|other| *other < index), index);
                    add(states, PossibleState { value, done });
                }
            }
            next += 1;
        }
    }

    /// The key's value after the operation at `index` takes effect in the given state. Returns `None` if the operation can't take
    /// effect in that state, or if its result would differ from the answer that the client received.
    fn effect(&self, index: usize, PossibleState { value, done }: &PossibleState) -> Option<KeyContent> {
        let Exchange { operation, answered, .. } = self.exchanges[index];
        if done.contains(&index) || self.has_no_effect(index) {
            return None;
        }
        let reported = match answered {
            Some((_, Answer::Done { value })) => Some(value),
            Some((_, Answer::Accepted)) => accepted(operation),
            _ => None,
        };
        match (*value, reported) {
            (KeyContent::Known(value), reported) => {
                let (value, result) = take_effect(operation, value);
                reported.is_none_or(|reported| reported == result).then_some(KeyContent::Known(value))
            }
            (KeyContent::Any, None) => Some(left_out(operation).unwrap_or(KeyContent::Any)),
            (KeyContent::Any, Some(reported)) => Some(match operation {
                Operation::Set { value, .. } => KeyContent::Known(Some(value)),
                Operation::Swap { expected, value, .. } if reported == Some(expected) => {
                    KeyContent::Known(Some(value))
                }
                Operation::Add { .. } | Operation::Swap { .. } | Operation::Get { .. } => {
                    KeyContent::Known(reported)
                }
            }),
        }
    }

    /// Whether the client was told that the operation had no effect.
    fn has_no_effect(&self, index: usize) -> bool {
        matches!(self.exchanges[index].answered, Some((_, Answer::NoSession | Answer::Refused)))
    }
}

/// The value that `operation` may give the key when the search leaves the operation out (ignores its answer). Returns `None` for
/// a read, which changes nothing.
fn left_out(operation: Operation) -> Option<KeyContent> {
    match operation {
        Operation::Set { value, .. } | Operation::Swap { value, .. } => Some(KeyContent::Known(Some(value))),
        Operation::Add { .. } => Some(KeyContent::Any),
        Operation::Get { .. } => None,
    }
}

#[cfg(test)]
mod tests {
    use raft::Dice;
    use sim::Key;

    use super::super::Linearizability;
    use super::*;

    /// Parses a line such as `C1 set x 1 @ 1-2 = none`, which describes an operation that is called in event 1 and answered with
    /// `none` in event 2. The line `C1 set x 1 @ 1` is an operation without an answer.
    fn exchange(line: &str) -> Exchange {
        let (client, rest) = line.split_once(' ').expect(line);
        let (operation, rest) = rest.split_once(" @ ").expect(line);
        let (called, answered) = match rest.split_once('-') {
            None => (rest, None),
            Some((called, rest)) => (called, Some(rest.split_once(" = ").expect(line))),
        };
        let answer = |reported: &str| match reported {
            "no session" => Answer::NoSession,
            reported => Answer::Done { value: reported.parse().ok() },
        };
        Exchange {
            client: ClientId(client[1..].parse().expect(line)),
            serial: 1,
            operation: Operation::parse(operation).expect(line),
            called: called.parse().expect(line),
            answered: answered.map(|(event, reported)| (event.parse().expect(line), answer(reported))),
        }
    }

    fn check(lines: &[&str], expected: Option<&[usize]>) {
        let exchanges: Vec<Exchange> = lines.iter().map(|line| exchange(line)).collect();
        assert_eq!(contradiction(&exchanges, None).as_deref(), expected, "{lines:?}");
    }

    #[test]
    fn a_stale_read_contradicts_the_last_write_before_it() {
        let writes = ["C1 set x 1 @ 1-2 = none", "C1 get x @ 3-4 = 1", "C2 set x 2 @ 5-6 = 1"];
        check(&[&writes[..], &["C3 get x @ 7-8 = 1"]].concat(), Some(&[2, 3]));
        check(&[&writes[..], &["C3 get x @ 7-8 = 2"]].concat(), None);
        check(&[&writes[..], &["C3 set x 1 @ 7", "C4 get x @ 8-9 = 1"]].concat(), None);
    }

    #[test]
    fn an_answer_can_be_a_contradiction_on_its_own() {
        check(&["C1 add x 1 @ 1-2 = 1", "C1 add x 1 @ 3-4 = 3"], Some(&[0, 1]));
        check(&["C1 add x 1 @ 1-2 = 2"], Some(&[0]));
        check(&["C1 get x @ 1-2 = 1", "C2 set x 1 @ 3-4 = none"], Some(&[0]));
    }

    #[test]
    fn a_read_contradicts_a_newer_read_before_it() {
        let open = ["C1 set x 1 @ 1", "C2 get x @ 2-3 = 1", "C3 get x @ 4-5 = none"];
        check(&open, Some(&[1, 2]));
    }

    #[test]
    fn a_command_reported_to_have_no_effect_contradicts_a_read_that_saw_it() {
        check(&["C1 set x 1 @ 1-9 = no session", "C2 get x @ 2-3 = none"], None);
        check(&["C1 set x 1 @ 1-9 = no session", "C2 get x @ 2-3 = 1"], Some(&[0, 1]));
    }

    /// The read's answer is impossible only if the answers to both `add` operations are known, so the contradiction needs all three
    /// operations.
    #[test]
    fn every_answer_in_a_contradiction_is_needed() {
        let lines = ["C1 add x 1 @ 1-6 = 1", "C2 add x 2 @ 2-7 = 3", "C3 get x @ 8-9 = 1"];
        check(&lines, Some(&[0, 1, 2]));
    }

    #[test]
    fn dropped_operations_cause_no_contradiction() {
        let read = [exchange("C1 get x @ 7-8 = 1")];
        assert_eq!(contradiction(&read, Some(5)), None);
        assert_eq!(contradiction(&read, None), Some(vec![0]));
        let write = exchange("C1 set x 2 @ 3-6 = 4");
        assert_eq!(contradiction(&[write, read[0]], Some(2)), Some(vec![0, 1]));
        assert_eq!(contradiction(&[write, read[0]], Some(5)), None);
    }

    /// A slow but simple oracle for the contradiction search. It tries all orders of the operations in `kept`. Each of those
    /// operations takes effect as early as possible, optionally just after an operation that is not in `kept`.
    struct Naive<'a> {
        exchanges: &'a [Exchange],
        kept: &'a [usize],
    }

    impl Naive<'_> {
        fn can_be(&self) -> bool {
            self.try_all(&mut self.kept.to_vec(), 0, Some(None))
        }

        /// Whether the remaining operations (`left`) can take effect in an order that explains their answers. None of them may take
        /// effect before the event `now`. `value` is the key's value at that event, or `None` if that value is unknown.
        fn try_all(&self, left: &mut Vec<usize>, now: u64, value: Option<Option<i64>>) -> bool {
            let is_needed = |index: &usize| match self.exchanges[*index].answered {
                Some((_, answer)) => answer != Answer::NoSession,
                None => false,
            };
            if !left.iter().any(is_needed) {
                return true;
            }
            for turn in 0..left.len() {
                let index = left.swap_remove(turn);
                let is_so = self.sources(index, now, value).into_iter().any(|(at, value)| {
                    let at = at.max(self.exchanges[index].called);
                    let next = self.next(index, value).filter(|_| self.is_open(index, at));
                    next.is_some_and(|next| self.try_all(left, at, next))
                });
                left.push(index);
                let end = left.len() - 1;
                left.swap(turn, end);
                if is_so {
                    return true;
                }
            }
            false
        }

        fn is_open(&self, index: usize, at: u64) -> bool {
            let Exchange { called, answered, .. } = self.exchanges[index];
            called <= at && answered.is_none_or(|(event, _)| at < event)
        }

        /// The values that the key may have when the operation at index `kept` takes effect. Each value is paired with the first
        /// event at which it is possible.
        fn sources(
            &self,
            kept: usize,
            now: u64,
            value: Option<Option<i64>>,
        ) -> Vec<(u64, Option<Option<i64>>)> {
            let mut sources = vec![(now, value)];
            for (index, exchange) in self.exchanges.iter().enumerate() {
                let at = now.max(exchange.called);
                if index == kept || self.kept.contains(&index) || !self.is_open(index, at) {
                    continue;
                }
                match exchange.operation {
                    Operation::Set { value, .. } | Operation::Swap { value, .. } => {
                        sources.push((at, Some(Some(value))));
                    }
                    Operation::Add { .. } => sources.push((at, None)),
                    Operation::Get { .. } => {}
                }
            }
            sources
        }

        fn next(&self, index: usize, value: Option<Option<i64>>) -> Option<Option<Option<i64>>> {
            let Exchange { operation, answered, .. } = self.exchanges[index];
            let reported = match answered {
                Some((_, Answer::NoSession)) => return None,
                Some((_, Answer::Done { value })) => Some(value),
                _ => None,
            };
            let Some(value) = value else {
                return Some(match operation {
                    Operation::Set { value, .. } => Some(Some(value)),
                    Operation::Swap { expected, value, .. } if reported == Some(Some(expected)) => {
                        Some(Some(value))
                    }
                    _ => reported,
                });
            };
            let (after, result) = match operation {
                Operation::Set { value: new, .. } => (Some(new), value),
                Operation::Add { by, .. } => (Some(value.unwrap_or(0) + by), Some(value.unwrap_or(0) + by)),
                Operation::Swap { expected, value: new, .. } if value == Some(expected) => (Some(new), value),
                Operation::Swap { .. } | Operation::Get { .. } => (value, value),
            };
            reported.is_none_or(|reported| reported == result).then_some(Some(after))
        }
    }

    /// Generates a random history. Returns it if `Linearizability` finds a violation, and `None` if the history is linearizable.
    fn random(seed: u64) -> Option<Vec<Exchange>> {
        let mut dice = Dice::new(seed);
        let (mut judge, mut value) = (Linearizability::default(), None::<i64>);
        let (mut exchanges, mut open) = (Vec::<Exchange>::new(), Vec::<(usize, Option<Option<i64>>)>::new());
        let key = Key::new("x").expect("a key");
        for event in 1..=26 {
            if dice.below(2) == 0 && open.len() < 3 {
                let value = dice.below(3) as i64;
                let operation = match dice.below(4) {
                    0 => Operation::Set { key, value },
                    1 => Operation::Add { key, by: value - 1 },
                    2 => Operation::Swap { key, expected: dice.below(3) as i64, value },
                    _ => Operation::Get { key },
                };
                let client = ClientId(exchanges.len() as u32);
                judge.call(client, 1, operation, event);
                open.push((exchanges.len(), None));
                exchanges.push(Exchange { client, serial: 1, operation, called: event, answered: None });
            } else if !open.is_empty() {
                let turn = dice.below(open.len() as u64) as usize;
                let Exchange { client, operation, .. } = exchanges[open[turn].0];
                let Some(result) = open[turn].1 else {
                    let (after, result) = take_effect(operation, value);
                    value = after;
                    open[turn].1 = Some(result);
                    continue;
                };
                let (index, _) = open.swap_remove(turn);
                if dice.below(8) == 0 {
                    // The client never receives the answer to this operation.
                    if operation.is_read() {
                        judge.abandon(client, 1, operation);
                    }
                    continue;
                }
                let reported = if dice.below(4) == 0 { Some(dice.below(3) as i64) } else { result };
                exchanges[index].answered = Some((event, Answer::Done { value: reported }));
                if judge.returned(client, 1, operation, reported, event).is_some() {
                    return Some(exchanges);
                }
            }
        }
        assert_eq!(contradiction(&exchanges, None), None, "what is linearizable has no contradiction");
        None
    }

    #[test]
    fn a_smallest_contradiction_matches_a_naive_search() {
        let mut sizes = [0; 5];
        for seed in 0..3_000 {
            let Some(exchanges) = random(seed) else { continue };
            let found = contradiction(&exchanges, None).expect("the judge says that it is not linearizable");
            let can_be = |kept: &[usize]| Naive { exchanges: &exchanges, kept }.can_be();
            assert!(!can_be(&found), "seed {seed}: {found:?} of {exchanges:?}");
            for left_out in &found {
                let rest: Vec<usize> = found.iter().copied().filter(|index| index != left_out).collect();
                assert!(can_be(&rest), "seed {seed}: {rest:?} of {exchanges:?}");
            }
            let last = exchanges
                .iter()
                .enumerate()
                .max_by_key(|(_, exchange)| exchange.answered.map(|(event, _)| event));
            assert!(
                found.contains(&last.expect("it was answered").0),
                "seed {seed}: the last answer broke it"
            );
            sizes[found.len().min(sizes.len()) - 1] += 1;
        }
        assert!(sizes[..4].iter().all(|count| 10 < *count), "{sizes:?}");
    }
}
