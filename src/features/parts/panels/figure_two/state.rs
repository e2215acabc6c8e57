//! The *State* box of Figure 2, with the values of a server.

use raft::{LogIndex, Progress};

use crate::features::prelude::*;
use crate::ui::CardFact;

/// The parts of the state, with their names.
pub(super) type Groups = [(&'static str, Vec<CardFact>); 3];

/// The value of a variable that the server does not have now.
const NONE: &str = "–";

/// The state of a server. What the latest step has changed is shown as *3 → 4*.
pub(super) fn groups(host: &Host, before: Option<&Host>) -> Groups {
    let mut groups = state(host);
    let facts = groups.iter_mut().flat_map(|(_, facts)| facts);
    for (fact, old) in facts.zip(before.into_iter().flat_map(state).flat_map(|(_, facts)| facts)) {
        fact.changed = fact.value != old.value;
        if fact.changed && !fact.name.ends_with(']') {
            fact.value = format!("{} → {}", old.value, fact.value);
        }
    }
    groups
}

/// The names of a server's variables, with empty values.
pub(super) fn without_values(host: &Host) -> Groups {
    state(host).map(|(name, facts)| (name, facts.iter().map(|fact| CardFact::new(fact.name, "")).collect()))
}

fn state(host: &Host) -> Groups {
    let memory = |value: fn(&raft::State) -> LogIndex| {
        host.server().map_or(NONE.to_owned(), |server| value(server.state()).to_string())
    };
    let followers = |value: fn(&Progress) -> LogIndex| {
        let Some((_, leader)) = host.leading() else { return NONE.to_owned() };
        let each = leader.followers().map(|(server, progress)| format!("{server}\u{a0}{}", value(progress)));
        each.collect::<Vec<_>>().join("  ")
    };
    let on_disk = vec![
        CardFact::new("currentTerm", host.term().to_string()),
        CardFact::new("votedFor", translated(&text::server(host.vote()))),
        CardFact::new("log[ ]", log(host)),
    ];
    let in_memory = vec![
        CardFact::new("commitIndex", memory(raft::State::commit_index)),
        CardFact::new("lastApplied", memory(raft::State::last_applied)),
    ];
    let of_leaders = vec![
        CardFact::new("nextIndex[ ]", followers(|progress| progress.next_index)),
        CardFact::new("matchIndex[ ]", followers(|progress| progress.match_index)),
    ];
    [
        (translatable("On disk"), on_disk),
        (translatable("In memory"), in_memory),
        (translatable("Leaders only"), of_leaders),
    ]
}

/// The terms of the last entries: *1 1 2 3 3*. If there are more entries, also their number: *… 3 3 3 (24)*.
fn log(host: &Host) -> String {
    /// The maximum number of terms that fit.
    const MAX_TERMS: usize = 6;
    let log = host.log();
    if log.last_index() == LogIndex::ZERO {
        return tr!("empty");
    }
    let mut terms: Vec<String> =
        log.iter().rev().take(MAX_TERMS).map(|entry| entry.term.to_string()).collect();
    terms.reverse();
    let (all, terms) = (log.last_index().0, terms.join(" "));
    if all <= MAX_TERMS as u64 && !terms.is_empty() { terms } else { format!("… {terms} ({all})") }
}
