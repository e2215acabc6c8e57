//! Sentences about the parts of a run that the property checkers could not check.

use check::{Gap, Judges, Linearizability, Unjudged};
use language::{tr, translated};
use sim::Key;

/// The maximum number of keys that a sentence lists.
const MAX_LISTED_KEYS: usize = 5;

/// What was not checked, and why, as whole sentences.
#[must_use]
pub fn narrate_gap(gap: &Gap) -> String {
    match gap {
        Gap::Answers { keys, why } => {
            tr!("Client answers about {} are no longer checked: {}.", key_list(keys), because(*why))
        }
        Gap::SlowReads { keys } => tr!(
            "A read of {} was not checked, because the value changed too often while it waited. The limit is {} values.",
            key_list(keys),
            Linearizability::MAX_SEEN
        ),
        Gap::OldEntries => tr!("Only the latest {} entries are still checked.", Judges::MAX_INDEXES),
        Gap::OldTerms => tr!("Only the latest {} elected leaders are still compared.", Judges::MAX_TERMS),
        Gap::OldCommands => {
            tr!(
                "The check for commands that ran twice now covers only each client's latest {} commands.",
                Judges::MAX_COMMANDS
            )
        }
        Gap::LateCommand => {
            tr!("A command that took effect after a later one of the same client is not checked for repeats.")
        }
        Gap::UnknownEntries => {
            tr!(
                "The checks skip entries that were set by hand, and entries that all servers had replaced with a snapshot."
            )
        }
        Gap::LostData(server) => {
            tr!("Data was removed from {server}'s disk by hand, so its loss doesn't count as a violation.")
        }
        Gap::History => {
            tr!(
                "A state was set by hand or a replay ended, so later events are not compared with earlier ones."
            )
        }
        Gap::Replay => tr!(
            "In a replayed log, only the servers' decisions and their answers to clients are checked. A log doesn't show enough to check the other guarantees."
        ),
    }
}

/// Lists keys, and shortens a long list: *x and y*, or *a, b, c, d and 3 other keys*.
fn key_list(keys: &[Key]) -> String {
    let listed = if keys.len() <= MAX_LISTED_KEYS { keys.len() } else { MAX_LISTED_KEYS - 1 };
    let mut names: Vec<String> = keys[..listed].iter().map(Key::to_string).collect();
    if listed < keys.len() {
        names.push(tr!("{} other keys", keys.len() - listed));
    }
    language::list(&names)
}

fn because(why: Unjudged) -> &'static str {
    translated(match why {
        Unjudged::Broken => "they are not linearizable",
        Unjudged::SentTwice => {
            "a command was sent twice without a session and may take effect twice, which Raft does not \
             prevent (§8)"
        }
        Unjudged::SessionEnded => {
            "a session has ended, so a command that was sent twice may take effect twice (thesis 6.3)"
        }
        Unjudged::StateSet => "the state of a server was changed by hand",
        Unjudged::TooManyOpen => "too many operations are unanswered, and any of them may still take effect",
        Unjudged::TooMuchPossible => "there are too many possible orders of the operations",
    })
}
