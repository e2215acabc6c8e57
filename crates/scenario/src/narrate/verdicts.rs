//! Text about broken properties, with their evidence.

use check::{Clash, Misplaced, Property, Unreachable, Verdict};
use language::{tr, translated};
use raft::LogIndex;
use sim::Answer;

use super::words::{list, operation_phrase};
use super::{Sentence, Source, Weight, client_subject};

/// The sentence for a broken property.
#[must_use]
pub fn narrate_verdict(verdict: &Verdict) -> Sentence {
    let property = verdict.property;
    Sentence {
        headline: tr!("{} is broken", translated(property.name())),
        detail: detail(verdict),
        source: Some(Source { section: property.section(), rule: property.name() }),
        server: verdict.servers.last().copied(),
        term: Some(verdict.term),
        weight: Weight::Broken,
        predictions: Vec::new(),
    }
}

fn detail(verdict: &Verdict) -> String {
    let Verdict { property, servers, term, indexes, misplaced, .. } = verdict;
    let first = servers.first().map_or(String::new(), ToString::to_string);
    let last = servers.last().map_or(String::new(), ToString::to_string);
    let index = indexes.first().copied().unwrap_or_default();
    if first == last
        && let Some(detail) = own_contradiction(&first, verdict, index)
    {
        return detail;
    }
    match property {
        Property::ElectionSafety => tr!("{first} and {last} were both elected in term {term}."),
        Property::LeaderAppendOnly => {
            tr!("{last}, the leader of term {term}, deleted entries from its own log, from entry {index} on.")
        }
        Property::LogMatching => tr!(
            "{first} and {last} both have entry {index} of term {term}, but that entry or an earlier one differs."
        ),
        Property::LeaderCompleteness => {
            tr!("{first} committed entry {index}, but {last}, the leader of term {term}, does not have it.")
        }
        Property::StateMachineSafety if 1 < indexes.len() => tr!(
            "{first} and {last} both applied entry {index}, but only one of them executed its command, so their state machines differ."
        ),
        Property::StateMachineSafety => {
            tr!("{first} and {last} applied different entries at index {index}.")
        }
        Property::CommittedStays => match indexes[..] {
            [committed, end] => {
                tr!("{first} has committed up to entry {committed}, but its log ends at entry {end}.")
            }
            _ => tr!(
                "{last}, the leader of term {term}, told {first} to delete entry {index}, which {first} knows to be committed."
            ),
        },
        Property::Monotonicity => match indexes[..] {
            [from, to] if first == last => {
                tr!("{first}'s commit index went back from {from} to {to}.")
            }
            [from, to] => {
                tr!(
                    "{first} is the leader of term {term}, and its match index for {last} went back from {from} to {to}."
                )
            }
            _ => tr!("{first} went back from term {term} to an earlier one."),
        },
        Property::Durability if !indexes.is_empty() => {
            tr!("{first} acknowledged the log up to entry {index} before it was on disk.")
        }
        Property::Durability if 1 < servers.len() => {
            tr!("{first} voted for {last} in term {term}, and sent that vote before it was on disk.")
        }
        Property::Durability => {
            tr!("{first} sent a message of term {term} before that term was on disk.")
        }
        Property::CommitQuorum => tr!(
            "{first} committed entry {index} of term {term}, but too few disks in its configuration hold it."
        ),
        Property::Linearizability => {
            misplaced.as_ref().map_or(String::new(), |one| narrate_misplaced(one, false))
        }
        Property::ExactlyOnce => {
            let again = indexes.last().copied().unwrap_or_default();
            executed_twice(&first, &last, index, again)
        }
    }
}

/// The explanatory sentence for a violation in which a single server contradicts its own earlier behavior.
fn own_contradiction(server: &str, verdict: &Verdict, index: LogIndex) -> Option<String> {
    let Verdict { property, term, indexes, .. } = verdict;
    Some(match property {
        Property::LogMatching => tr!(
            "{server} had entry {index} of term {term} in two versions of its log, which differ there or earlier."
        ),
        Property::LeaderCompleteness => {
            tr!("{server} committed entry {index}, but as the leader of term {term}, it no longer has it.")
        }
        Property::StateMachineSafety if 1 < indexes.len() => {
            tr!("{server} applied entry {index} twice, but executed its command only once.")
        }
        Property::StateMachineSafety => tr!("{server} applied two different entries at index {index}."),
        Property::ExactlyOnce => {
            let again = indexes.last().copied().unwrap_or_default();
            tr!("{server} executed a command in entry {index}, and again in entry {again}.")
        }
        _ => return None,
    })
}

/// Explains why a cluster state that was set by hand is impossible.
pub(crate) fn narrate_clash(clash: &Clash) -> String {
    match clash {
        Clash::Logs { servers: [one, two], common, term, differs } => {
            let how = if differs == common {
                format!("entry {common} of term {term} differs")
            } else {
                format!("they share entry {common} of term {term}, but entry {differs} differs")
            };
            format!(
                "{one} and {two} can't both have these logs: {how} (Log Matching, §5.3). \
                 Entries up to {common} are not checked"
            )
        }
        Clash::Commit { server, index, holders } => format!(
            "{server} can't have committed entry {index}, because it is only on {}, which is not a majority of the voters (§5.3)",
            list(*holders)
        ),
    }
}

/// Explains why no run of Raft can produce the logs that were set by hand.
pub(crate) fn narrate_unreachable(unreachable: &Unreachable) -> String {
    match unreachable {
        Unreachable::Beginnings { term, entries: [(one, first), (two, other)] } => format!(
            "{one} and {two} can't both have these logs: term {term} begins with entry {first} on {one}, but with entry \
             {other} on {two} (§5.3)"
        ),
        Unreachable::Election { term, first, voters } => {
            let voters =
                if voters.is_empty() { "no server".to_owned() } else { format!("only {}", list(*voters)) };
            format!(
                "no run of Raft leads to these logs with these current terms: entry {first} is from term {term}, but {voters} \
                 could have voted for the leader of term {term}. The other servers' logs were newer, or they are still in an \
                 earlier term (§5.4.1). A server without a `state` line is in term 0. To leave terms or logs open, use \
                 `raft-lab logs`, or Draw your own logs"
            )
        }
    }
}

fn executed_twice(first: &str, last: &str, index: LogIndex, again: LogIndex) -> String {
    tr!(
        "{first} executed a command in entry {index}, and {last} executed the same command again in entry {again}."
    )
}

/// Explains why an answer to a client can't be right. Set `is_bare_success` if the client was only told that its operation
/// succeeded, without a value.
#[must_use]
pub fn narrate_misplaced(misplaced: &Misplaced, is_bare_success: bool) -> String {
    let Misplaced { client, serial, operation, answer, against, .. } = misplaced;
    let client = client_subject(*client);
    let answer_text = match answer {
        Answer::Done { value: Some(value) } => value.to_string(),
        Answer::Done { value: None } => tr!("no value"),
        _ => tr!("no effect"),
    };
    let wish = operation_phrase(*operation);
    let asked = match is_bare_success {
        true => tr!("{client} asked to {wish} (request {serial}) and was told that this succeeded"),
        false => tr!("{client} asked to {wish} (request {serial}) and got the answer “{answer_text}”"),
    };
    let key = operation.key();
    match against {
        Some(_) => {
            tr!("{asked}. No order of the operations on {key} allows that, given the earlier answers.")
        }
        None => tr!("{asked}. No order of the operations on {key} allows that."),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft::{ClientId, ServerId, Term, Time};
    use sim::Operation;

    fn verdict(property: Property, servers: &[u8], indexes: &[u64]) -> Verdict {
        let (servers, indexes) = (servers.iter().copied(), indexes.iter().copied());
        Verdict {
            property,
            at: Time::ZERO,
            events: vec![1, 2],
            servers: servers.map(ServerId::new).collect(),
            term: Term(3),
            indexes: indexes.map(LogIndex).collect(),
            misplaced: None,
        }
    }

    #[test]
    fn a_verdict_gives_its_evidence() {
        let check = |property, servers: &[u8], indexes: &[u64], expected: &str| {
            assert_eq!(narrate_verdict(&verdict(property, servers, indexes)).detail, expected);
        };
        check(Property::ElectionSafety, &[1, 2], &[], "S1 and S2 were both elected in term 3.");
        let log = "S1 has committed up to entry 5, but its log ends at entry 4.";
        check(Property::CommittedStays, &[1], &[5, 4], log);
        let deletion = "S2, the leader of term 3, told S1 to delete entry 5, which S1 knows to be committed.";
        check(Property::CommittedStays, &[1, 2], &[5], deletion);
        check(Property::Monotonicity, &[1, 1], &[], "S1 went back from term 3 to an earlier one.");
        check(Property::Monotonicity, &[1, 1], &[5, 4], "S1's commit index went back from 5 to 4.");
        check(
            Property::Monotonicity,
            &[1, 2],
            &[5, 4],
            "S1 is the leader of term 3, and its match index for S2 went back from 5 to 4.",
        );
        check(Property::Durability, &[1], &[], "S1 sent a message of term 3 before that term was on disk.");
        check(
            Property::Durability,
            &[1, 2],
            &[],
            "S1 voted for S2 in term 3, and sent that vote before it was on disk.",
        );
        check(
            Property::Durability,
            &[1],
            &[7],
            "S1 acknowledged the log up to entry 7 before it was on disk.",
        );
        check(
            Property::CommitQuorum,
            &[1],
            &[7],
            "S1 committed entry 7 of term 3, but too few disks in its configuration hold it.",
        );
        check(
            Property::StateMachineSafety,
            &[1, 2],
            &[7, 7],
            "S1 and S2 both applied entry 7, but only one of them executed its command, so their state machines differ.",
        );
        check(
            Property::ExactlyOnce,
            &[1, 2],
            &[7, 9],
            "S1 executed a command in entry 7, and S2 executed the same command again in entry 9.",
        );
    }

    /// A server can contradict its own earlier behavior, for example after it has lost part of its log.
    #[test]
    fn a_server_that_contradicts_itself_is_named_once() {
        let check = |property, indexes: &[u64], expected: &str| {
            assert_eq!(narrate_verdict(&verdict(property, &[1, 1], indexes)).detail, expected);
        };
        check(Property::StateMachineSafety, &[1], "S1 applied two different entries at index 1.");
        let once = "S1 applied entry 7 twice, but executed its command only once.";
        check(Property::StateMachineSafety, &[7, 7], once);
        let changed = "S1 had entry 7 of term 3 in two versions of its log, which differ there or earlier.";
        check(Property::LogMatching, &[7], changed);
        let lost = "S1 committed entry 7, but as the leader of term 3, it no longer has it.";
        check(Property::LeaderCompleteness, &[7], lost);
        check(Property::ExactlyOnce, &[7, 9], "S1 executed a command in entry 7, and again in entry 9.");
    }

    #[test]
    fn an_impossible_answer_is_shown_with_its_request() {
        let check = |text, answer, against, expected: &str| {
            let operation = Operation::parse(text).expect(text);
            let misplaced = Misplaced {
                client: ClientId(2),
                serial: 4,
                operation,
                answer,
                called: 1,
                answered: 2,
                against,
            };
            assert_eq!(narrate_misplaced(&misplaced, false), expected);
        };
        check(
            "get x",
            Answer::Done { value: Some(1) },
            Some(1),
            "Client 2 asked to read x (request 4) and got the answer “1”. No order of the operations on x allows that, given the earlier answers.",
        );
        check(
            "add x 1",
            Answer::NoSession,
            None,
            "Client 2 asked to add 1 to x (request 4) and got the answer “no effect”. No order of the operations on x allows that.",
        );
    }
}
