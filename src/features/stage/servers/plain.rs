//! A server as beginners see it: who leads, and which values it has stored. Terms, votes and roles appear in the lessons
//! that explain them.

use player::Commits;
use player::names::operation_in;
use raft::{Entry, LogIndex, Term};
use scenario::Symbol;
use sim::{Key, KeyValue, Operation, Status};

use super::timers::to_scale;
use crate::features::prelude::*;
use crate::features::stage::inputs::StageInputs;

/// A value in the log of a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct StoredValue {
    /// The value with its key, as in *x=7*.
    pub(crate) text: String,
    /// A shorter form of `text`. It omits the key if the scenario defines names for the key's values.
    pub(crate) short: String,
    pub(crate) index: LogIndex,
    pub(crate) term: Term,
    /// The number of servers that have this entry in their logs.
    pub(crate) copies: u32,
    /// Whether a majority has stored the value. This is `None` if showing it would give away the answer to a question. It is also `None` if
    /// a majority has the entry but the entry is uncommitted and from an earlier term, because such an entry can still be replaced
    /// (§5.4.2).
    pub(crate) safe: Option<bool>,
}

impl StoredValue {
    fn of(entry: &Entry, text: String, run: &Experiment, hides_commits: bool) -> StoredValue {
        let world = run.world();
        let has = |host: &&Host| host.log().term_at(entry.index) == Some(entry.term);
        let copies = world.hosts().iter().filter(has).count() as u32;
        let has_majority = world.hosts().len() < 2 * copies as usize;
        // An entry from an earlier term isn't committed merely because a majority stores it (§5.4.2).
        let is_proof = !has_majority
            || entry.term == world.highest_term()
            || Commits::of(run).has(entry.index, entry.term);
        let safe = (is_proof && !hides_commits).then_some(has_majority);
        StoredValue { short: text.clone(), text, index: entry.index, term: entry.term, copies, safe }
    }
}

/// The values in a server's log, oldest first. A value is omitted if a later write has overwritten it and that write is safe. A write is
/// safe when more than half of the servers have stored it, including servers that have crashed since. A retried write appears only once.
pub(crate) fn values(run: &Experiment, host: &Host, hides_commits: bool) -> Vec<StoredValue> {
    let mut values: Vec<(Key, StoredValue)> = Vec::new();
    for (entry, operation) in operations(host) {
        let text = match operation {
            Operation::Set { key, value } => format!("{key}={value}"),
            operation => text::operation(operation),
        };
        let value = StoredValue::of(entry, text, run, hides_commits);
        if value.safe == Some(true) && matches!(operation, Operation::Set { .. }) {
            values.retain(|(key, _)| *key != operation.key());
        } else if matches!(operation, Operation::Set { .. })
            && values.last().is_some_and(|(_, last)| last.text == value.text)
        {
            continue;
        }
        values.push((operation.key(), value));
    }
    values.into_iter().map(|(_, value)| value).collect()
}

/// The latest committed write on a server's disk, for the start page. A commit is final, so this value never reverts to an earlier one. An
/// entry that is merely on a majority could still be replaced (Figure 8). A crashed server keeps the value that it had.
pub(crate) fn saved_value(run: &Experiment, host: &Host) -> Option<(Key, i64)> {
    let disk = host.disk().held();
    let last = run.chronicle().committed_while_running(host.id());
    let is_committed =
        |entry: &&Entry| entry.index <= last && run.judges().is_committed(entry.index, entry.term);
    let written = |entry: &Entry| match operation_in(&entry.command)? {
        Operation::Set { key, value } => Some((key, value)),
        _ => None,
    };
    let in_snapshot = || KeyValue::from_bytes(&disk.snapshot.as_ref()?.data)?.iter().next();
    disk.entries.iter().rev().filter(is_committed).find_map(written).or_else(in_snapshot)
}

fn operations(host: &Host) -> impl Iterator<Item = (&Entry, Operation)> {
    host.log().iter().filter_map(|entry| Some((entry, operation_in(&entry.command)?)))
}

/// The values that the picture shows for a server. If the scenario defines names for a key's values, only one value is shown: the value
/// that the key would have after applying the server's whole log.
pub(crate) fn stored(host: &Host, inputs: StageInputs<'_>) -> Vec<StoredValue> {
    stored_up_to(host.log().last_index(), host, inputs)
}

/// The value to write inside a server. Beside its log, that is the result of the entries that it has carried out.
pub(crate) fn inside(host: &Host, inputs: StageInputs<'_>) -> Option<String> {
    let last = if inputs.player.shows_logs() { host.last_commit_index() } else { host.log().last_index() };
    stored_up_to(last, host, inputs).pop().map(|value| value.short)
}

fn stored_up_to(last: LogIndex, host: &Host, inputs: StageInputs<'_>) -> Vec<StoredValue> {
    let (run, names, hides_commits) = (inputs.run, inputs.player.names(), inputs.player.hides_commits());
    let Some(key) = names.key() else { return values(run, host, hides_commits) };
    let mut latest = None;
    for (entry, operation) in
        operations(host).filter(|(entry, operation)| operation.key() == key && entry.index <= last)
    {
        match operation {
            Operation::Swap { expected, .. } if latest.is_none_or(|(_, value)| value != expected) => {}
            Operation::Set { value, .. } | Operation::Swap { value, .. } => latest = Some((entry, value)),
            _ => {}
        }
    }
    let text = latest.map_or_else(|| tr!("no data"), |(_, value)| names.state(key, value));
    let short = latest
        .map_or("?".to_owned(), |(_, value)| names.value(key, value).unwrap_or_else(|| value.to_string()));
    vec![match latest {
        Some((entry, _)) => StoredValue { short, ..StoredValue::of(entry, text, run, hides_commits) },
        None => StoredValue { text, short, index: LogIndex::ZERO, term: Term::ZERO, copies: 0, safe: None },
    }]
}

/// A description of the server for screen readers.
pub(super) fn label(host: &Host, inputs: StageInputs<'_>) -> String {
    let world = inputs.run.world();
    // If the logs are shown, sighted readers can tell a stored entry from an applied one, so the description must distinguish them, too.
    let has_logs = inputs.player.shows(Symbol::Logs) && !inputs.player.hides_commits();
    let describe = |value: &StoredValue| match value.safe {
        _ if has_logs && host.last_commit_index() < value.index => {
            tr!("has saved the change “{}” but hasn't carried it out yet", value.text)
        }
        Some(false) => tr!("{} (not safe yet)", value.text),
        _ => value.text.clone(),
    };
    let stored: Vec<String> = stored(host, inputs).iter().map(describe).collect();
    let stored = if stored.is_empty() { tr!("nothing stored") } else { stored.join(translated(", ")) };
    let server = host.id();
    match host.status() {
        Status::Leader if 1 < world.hosts().len() => tr!("{server}, leader, {stored}"),
        Status::Candidate => tr!("{server}, asks for votes, {stored}"),
        Status::Crashed => tr!("{server}, crashed, {stored}"),
        Status::Leader | Status::Follower => tr!("{server}, {stored}"),
    }
}

/// Describes the timers, and the values that aren't on a majority yet. A question may depend on these facts, which are otherwise only
/// visible in the picture.
pub(crate) fn drawn(player: &Player) -> String {
    let mut sentences = Vec::new();
    if player.shows(Symbol::Timers) {
        let left =
            |host: &Host| Some(format!("{} {} %", host.id(), to_scale(player.world(), host)?.part() / 10));
        let left = player.world().hosts().iter().filter_map(left);
        sentences.push(tr!("Time left to wait: {}.", left.collect::<Vec<_>>().join(translated(", "))));
    }
    for host in player.world().hosts() {
        let values = values(&player.run, host, player.hides_commits()).into_iter();
        let unsafe_values = values.filter(|value| value.safe == Some(false));
        sentences.extend(unsafe_values.map(|value| tr!("{} on {} isn't safe yet.", value.text, host.id())));
    }
    sentences.join(language::gap())
}

/// Chooses which values to draw on a server, because there is only room for two. The first is the latest value. The second is the latest
/// earlier value that a majority has stored or, if there is none, the value just before the latest.
pub(super) fn shown(values: &[StoredValue]) -> Option<(&StoredValue, Option<&StoredValue>)> {
    let (latest, earlier) = values.split_last()?;
    Some((latest, earlier.iter().rfind(|value| value.safe == Some(true)).or(earlier.last())))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::{Page, look, stage, time};

    #[test]
    fn a_write_that_is_tried_again_stands_once_beside_the_safe_value() {
        let mut page = Page::new(&Options::default(), 198, Vec::new());
        page.welcome();
        page.update(look::Command::Play, &mut Vec::new());
        page.update(stage::Command::Split([1, 2].map(ServerId::new).into_iter().collect()), &mut Vec::new());
        page.change(|player| player.send_with_retries(None));
        let leader = |page: &Page| page.player.world().hosts()[0].clone();
        while leader(&page).log().len() < 3 {
            page.update(time::Command::NextEvent, &mut Vec::new());
        }
        let values = values(&page.player.run, &leader(&page), false);
        let (latest, earlier) = shown(&values).unwrap();
        let seen = [earlier.unwrap(), latest].map(|value| (&*value.text, value.safe));
        assert_eq!(seen, [("x=7", Some(true)), ("x=8", Some(false))]);
    }
}
