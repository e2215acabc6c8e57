//! Text about client answers that are not linearizable.

use check::Exchange;
use language::{tr, translated};
use sim::{Answer, Operation};

use super::words::operation_phrase;
use super::{Sentence, Source, Weight, client_name, client_subject, plain};

/// Explains why some answers to clients contradict each other. `exchanges` is a minimal set of contradicting requests and
/// answers, in the order of the calls. Returns `None` if `exchanges` is empty.
#[must_use]
pub fn narrate_contradiction(exchanges: &[Exchange]) -> Option<Sentence> {
    let last = exchanges.iter().max_by_key(|exchange| exchange.answered.map(|(event, _)| event))?;
    let others: Vec<&Exchange> = exchanges.iter().filter(|exchange| *exchange != last).collect();
    let answer = narrate_exchange(last);
    let headline = match (needed(last), &others[..]) {
        (Some(Some(value)), []) => tr!("{answer}, but no operation could have made it {value} by then"),
        (Some(None), []) => tr!("{answer}, but no operation could have made it lose its value by then"),
        (Some(needed), [other]) if other.answered.is_some_and(|(event, _)| event <= last.called) => {
            let late = tr!("{answer}, but asked only after {}", over(other));
            match needed {
                Some(value) => tr!("{late}, and no operation since then could have made it {value}"),
                None => tr!("{late}, and no operation since then could have made it lose its value"),
            }
        }
        _ => tr!("{answer}, but no order of the operations explains that"),
    };
    let rest = match exchanges.len() {
        1 => translated(
            "No order of the operations explains this answer, even if unanswered requests took effect.",
        ),
        2 => translated("Each of these two answers is possible, but not both together."),
        _ => translated(
            "These answers are not possible together, but they would be if any one of them were missing.",
        ),
    };
    let source = Some(Source { section: "§8", rule: "Linearizability" });
    Some(Sentence { source, weight: Weight::Broken, ..plain(headline, rest) })
}

/// A client's request and its answer: *Client 2 set x to 2 and learned that it was 1 before*.
#[must_use]
pub fn narrate_exchange(exchange: &Exchange) -> String {
    let Exchange { client, operation, .. } = *exchange;
    let (name, key) = (client_subject(client), operation.key());
    let value = match exchange.answered {
        None => return tr!("{name} asked to {} and got no answer", operation_phrase(operation)),
        Some((_, Answer::Done { value })) => value,
        Some((_, Answer::Accepted)) => {
            return tr!("{name} asked to {} and was told that it succeeded", operation_phrase(operation));
        }
        Some(_) => {
            return tr!("{name} asked to {} and was told that it had no effect", operation_phrase(operation));
        }
    };
    match operation {
        Operation::Get { .. } => match value {
            Some(value) => tr!("{name} read {key} = {value}"),
            None => tr!("{name} read {key} and found no value"),
        },
        Operation::Set { value: new, .. } => {
            tr!("{name} set {key} to {new} and learned that {}", before(value))
        }
        Operation::Swap { .. } => {
            tr!("{name} asked to {} and learned that {}", operation_phrase(operation), before(value))
        }
        Operation::Add { by, .. } => {
            tr!("{name} added {by} to {key} and learned that this made it {}", or_none(value))
        }
    }
}

/// A finished operation, as a clause: *client 2 had set x to 2*.
fn over(Exchange { client, operation, answered, .. }: &Exchange) -> String {
    let name = client_name(*client);
    match (answered, operation) {
        (Some((_, Answer::Done { value })), Operation::Get { key }) => match value {
            Some(value) => tr!("{name} had read {key} = {value}"),
            None => tr!("{name} had found no value in {key}"),
        },
        (Some((_, Answer::Done { .. } | Answer::Accepted)), Operation::Set { key, value }) => {
            tr!("{name} had set {key} to {value}")
        }
        (Some((_, Answer::Done { .. } | Answer::Accepted)), Operation::Add { key, by }) => {
            tr!("{name} had added {by} to {key}")
        }
        (Some((_, Answer::Done { .. } | Answer::Accepted)), Operation::Swap { .. }) => {
            tr!("{name} had asked to {}", operation_phrase(*operation))
        }
        _ => tr!("{name} was told that its request had no effect"),
    }
}

/// The value that the key must have had just before this operation, according to the answer. The outer `None` means unknown,
/// and `Some(None)` means that the key had no value.
fn needed(exchange: &Exchange) -> Option<Option<i64>> {
    let Some((_, Answer::Done { value })) = exchange.answered else {
        return None;
    };
    Some(match exchange.operation {
        Operation::Add { by, .. } => value.map(|sum| sum.wrapping_sub(by)),
        Operation::Get { .. } | Operation::Set { .. } | Operation::Swap { .. } => value,
    })
}

/// A key's previous value, as a clause: *it was 5 before*.
fn before(value: Option<i64>) -> String {
    value.map_or(tr!("it had no value before"), |value| tr!("it was {value} before"))
}

fn or_none(value: Option<i64>) -> String {
    value.map_or(tr!("no value"), |value| value.to_string())
}

#[cfg(test)]
mod tests {
    use raft::ClientId;

    use super::*;

    fn exchange(client: u32, operation: &str, called: u64, answered: u64, value: Option<i64>) -> Exchange {
        let operation = Operation::parse(operation).expect(operation);
        let answered = Some((answered, Answer::Done { value }));
        Exchange { client: ClientId(client), serial: 1, operation, called, answered }
    }

    #[test]
    fn a_contradiction_names_the_impossible_answer() {
        let check = |exchanges: &[Exchange], expected: &str| {
            assert_eq!(narrate_contradiction(exchanges).expect(expected).headline, expected);
        };
        let write = exchange(2, "set x 2", 1, 2, Some(1));
        check(
            &[write, exchange(3, "get x", 3, 4, Some(1))],
            "Client 3 read x = 1, but asked only after client 2 had set x to 2, and no operation since then could have made it 1",
        );
        check(
            &[exchange(2, "get x", 1, 2, Some(2)), exchange(3, "set x 3", 3, 4, None)],
            "Client 3 set x to 3 and learned that it had no value before, but asked only after client 2 had read x = 2, and no operation since then could have made it lose its value",
        );
        check(
            &[exchange(1, "add x 1", 1, 2, Some(2))],
            "Client 1 added 1 to x and learned that this made it 2, but no operation could have made it 1 by then",
        );
        check(
            &[exchange(1, "add x 1", 1, 4, Some(1)), exchange(2, "add x 1", 2, 3, Some(1))],
            "Client 1 added 1 to x and learned that this made it 1, but no order of the operations explains that",
        );
        check(
            &[write, exchange(3, "cas x 1 3", 3, 4, Some(1))],
            "Client 3 asked to change x from 1 to 3 and learned that it was 1 before, but asked only after client 2 had set x to 2, and no operation since then could have made it 1",
        );
        check(
            &[exchange(1, "cas x 1 3", 1, 2, Some(2)), exchange(3, "get x", 3, 4, Some(3))],
            "Client 3 read x = 3, but asked only after client 1 had asked to change x from 1 to 3, and no operation since then could have made it 3",
        );
        let refused = Exchange { answered: Some((4, Answer::NoSession)), ..write };
        check(
            &[refused, exchange(3, "get x", 2, 3, Some(2))],
            "Client 2 asked to set x to 2 and was told that it had no effect, but no order of the operations explains that",
        );
        let accepted = Exchange { answered: Some((2, Answer::Accepted)), ..write };
        assert_eq!(
            narrate_exchange(&accepted),
            "Client 2 asked to set x to 2 and was told that it succeeded"
        );
        check(
            &[accepted, exchange(3, "get x", 3, 4, Some(1))],
            "Client 3 read x = 1, but asked only after client 2 had set x to 2, and no operation since then could have made it 1",
        );
        let open = Exchange { answered: None, ..write };
        assert_eq!(narrate_exchange(&open), "Client 2 asked to set x to 2 and got no answer");
        assert_eq!(narrate_contradiction(&[]), None);
    }
}
