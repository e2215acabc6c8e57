//! A server as beginners see it: who leads, and which values it has stored. Terms, votes and roles appear in the lessons
//! that explain them.

use player::names::{Names, operation_in};
use raft::{Entry, LogIndex, Term};
use scenario::Symbol;
use sim::{Key, Operation, Status};

use super::arc::timeout;
use super::plate::Plate;
use super::ring::{Ring, translate};
use crate::features::prelude::*;
use crate::features::shared::classes::{committed_class, term_class};
use crate::ui::point::Vector;

/// A value in the log of a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct StoredValue {
    /// As in *x=7*.
    pub(crate) text: String,
    index: LogIndex,
    pub(super) term: Term,
    /// How many servers have it.
    pub(super) copies: u32,
    /// Whether enough servers have stored it; `None` while a question asks about that.
    pub(super) safe: Option<bool>,
}

impl StoredValue {
    fn of(entry: &Entry, text: String, world: &World, hides_commits: bool) -> StoredValue {
        let has = |host: &&Host| host.log().term_at(entry.index) == Some(entry.term);
        let copies = world.hosts().iter().filter(has).count() as u32;
        let safe = (!hides_commits).then_some(world.hosts().len() < 2 * copies as usize);
        StoredValue { text, index: entry.index, term: entry.term, copies, safe }
    }
}

/// The values in the log of a server, oldest first, without those that were replaced for good. A write that was tried
/// again is there once. A value is safe when more than half of the servers have stored it; crashed ones keep it.
pub(crate) fn values(world: &World, host: &Host, hides_commits: bool) -> Vec<StoredValue> {
    let mut values: Vec<(Key, StoredValue)> = Vec::new();
    for (entry, operation) in operations(host) {
        let text = match operation {
            Operation::Set { key, value } => format!("{key}={value}"),
            operation => text::operation(operation),
        };
        let value = StoredValue::of(entry, text, world, hides_commits);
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

fn operations(host: &Host) -> impl Iterator<Item = (&Entry, Operation)> {
    host.log().iter().filter_map(|entry| Some((entry, operation_in(&entry.command)?)))
}

/// What the picture shows on a server. If the scenario names the values of a key, that is the one value that its log leads to.
pub(super) fn stored(world: &World, host: &Host, names: Names<'_>, hides_commits: bool) -> Vec<StoredValue> {
    let Some(key) = names.key() else { return values(world, host, hides_commits) };
    let mut latest = None;
    for (entry, operation) in operations(host).filter(|(_, operation)| operation.key() == key) {
        match operation {
            Operation::Swap { expected, .. } if latest.is_none_or(|(_, value)| value != expected) => {}
            Operation::Set { value, .. } | Operation::Swap { value, .. } => latest = Some((entry, value)),
            _ => {}
        }
    }
    let text = names.state(key, latest.map(|(_, value)| value));
    vec![match latest {
        Some((entry, _)) => StoredValue::of(entry, text, world, hides_commits),
        None => StoredValue { text, index: LogIndex::ZERO, term: Term::ZERO, copies: 0, safe: None },
    }]
}

/// A description of the server for screen readers.
pub(super) fn label(host: &Host, values: &[StoredValue]) -> String {
    let describe = |value: &StoredValue| match value.safe {
        Some(false) => tr!("{} (not safe yet)", value.text),
        _ => value.text.clone(),
    };
    let stored: Vec<String> = values.iter().map(describe).collect();
    let stored = if stored.is_empty() { tr!("nothing stored") } else { stored.join(translated(", ")) };
    let server = host.id();
    match host.status() {
        Status::Leader => tr!("{server}, leader, {stored}"),
        Status::Candidate => tr!("{server}, asks for votes, {stored}"),
        Status::Crashed => tr!("{server}, crashed, {stored}"),
        Status::Follower => tr!("{server}, {stored}"),
    }
}

/// What a question can depend on and only the picture shows, in words: the timers, and the values that aren't safe yet.
pub(crate) fn drawn(player: &Player) -> String {
    let mut sentences = Vec::new();
    if player.shows(Symbol::Timers) {
        let left =
            |host: &Host| Some(format!("{} {} %", host.id(), timeout(player.world(), host)?.part() / 10));
        let left = player.world().hosts().iter().filter_map(left);
        sentences.push(tr!("Time left to wait: {}.", left.collect::<Vec<_>>().join(translated(", "))));
    }
    for host in player.world().hosts() {
        let values = values(player.world(), host, player.hides_commits()).into_iter();
        let unsafe_values = values.filter(|value| value.safe == Some(false));
        sentences.extend(unsafe_values.map(|value| tr!("{} on {} isn't safe yet.", value.text, host.id())));
    }
    sentences.join(language::gap())
}

/// There is room for two values: the latest one, and the latest safe one before it.
fn shown(values: &[StoredValue]) -> Vec<&StoredValue> {
    let Some((latest, earlier)) = values.split_last() else { return Vec::new() };
    let safe = earlier.iter().rfind(|value| value.safe == Some(true));
    safe.or(earlier.last()).into_iter().chain([latest]).collect()
}

/// The latest values of a server as cells, above or below it. `known` is its commit index, unless a question asks about that.
pub(super) fn cells(server: ServerId, values: &[StoredValue], known: Option<LogIndex>, ring: Ring) -> Html {
    const GAP: f64 = 4.0;
    let plates: Vec<_> =
        shown(values).into_iter().map(|value| (value, Plate::line(&value.text, ring))).collect();
    let all = plates.iter().map(|(_, plate)| 2.0 * plate.half.x + GAP).sum::<f64>() - GAP;
    let (mut left, y) =
        (ring.shift_of(server, all / 2.0) - all / 2.0, ring.label(server).0.y - ring.position(server).y);
    let cell = |(value, plate): &(&StoredValue, Plate)| {
        let at = Vector { x: left + plate.half.x, y };
        left += 2.0 * plate.half.x + GAP;
        let is_known = known.filter(|_| value.index != LogIndex::ZERO).map(|known| value.index <= known);
        html! {
            <g class={classes!("plate", "value", term_class(value.term), committed_class(is_known))} transform={translate(at)}>
                { plate.draw_as_cell() }
            </g>
        }
    };
    html! { <g class="values">{ for plates.iter().map(cell) }</g> }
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
        page.update(stage::Command::Send, &mut Vec::new());
        let leader = |page: &Page| page.player.world().hosts()[0].clone();
        while leader(&page).log().len() < 3 {
            page.update(time::Command::NextEvent, &mut Vec::new());
        }
        let values = values(page.player.world(), &leader(&page), false);
        let seen: Vec<_> = shown(&values).into_iter().map(|value| (&*value.text, value.safe)).collect();
        assert_eq!(seen, [("x=7", Some(true)), ("x=8", Some(false))]);
    }
}
