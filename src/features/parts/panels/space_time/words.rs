//! Describes the contents of the space–time diagram as text.

use experiment::{Passage, SpaceTime, SpaceTimeMark, SpaceTimeMarkKind, Stretch};
use language::translated_with;
use player::account::words::of_action;
use raft::Time;
use scenario::Instruction;
use sim::{Action, Branch, LossCause, Status};

use super::State;
use super::state::Layout;
use crate::features::prelude::*;

/// The maximum number of lines in the description.
const MAX_LINES: usize = 60;

/// Describes the message under the pointer. Returns an empty string if there is none.
pub(super) fn pointed(cx: &FeatureContext<State>) -> String {
    cx.state.message(cx.state.pointed).map_or_else(String::new, describe_message)
}

/// A note that tells the visitor what the diagram leaves out. `all` is the number of messages, `drawn` is the number of arrows, and `gap`
/// is the distance in pixels within which arrows were merged.
pub(super) fn note(diagram: &SpaceTime, layout: Layout, [all, drawn]: [usize; 2], gap: f64) -> String {
    if diagram.is_full() {
        let end = text::seconds(diagram.until().at);
        return tr!(
            "There are too many events to show, so the diagram ends at {end} s. Zoom in to see more."
        );
    }
    if all == drawn {
        return String::new();
    }
    // Messages only share arrows if there are hundreds of messages, so the text needs no singular forms of "messages" and "arrows".
    let [all, drawn] = [all, drawn].map(|number| text::thousands(number as u64));
    let gap = text::millis(layout.time(Time::ZERO, gap).since(Time::ZERO));
    tr!("{all} messages shown as {drawn} arrows. Similar messages within {gap} share an arrow.")
}

/// Describes the events in the visible part, in chronological order. If there are too many, messages are left out before other events.
pub(super) fn list(cx: &FeatureContext<State>) -> Vec<String> {
    let Some(diagram) = cx.state.diagram() else {
        return Vec::new();
    };
    let (from, until) = (cx.state.from, cx.state.until());
    let is_in = |at: Time| from <= at && at <= until;
    let marks = diagram.marks().filter(|mark| is_in(mark.moment.at));
    let stops = stops(diagram).filter(|(at, _)| is_in(*at));
    let lines = marks.map(|mark| (mark.moment.at, describe_mark(mark, &cx.player.run))).chain(stops);
    let mut lines: Vec<(Time, String)> = lines.take(MAX_LINES).collect();
    let is_notable = |message: &&Passage| {
        is_in(message.sent) && !message.is_routine
            || message.end.is_some_and(|end| end.lost.is_some() && is_in(end.moment.at))
    };
    let mut messages = diagram.messages().filter(is_notable);
    let free = MAX_LINES - lines.len();
    lines.extend(messages.by_ref().take(free).map(|message| (message.sent, describe_message(message))));
    let left = messages.count();
    lines.sort_by_key(|(at, _)| *at);
    let now = cx.player.world().now();
    let line = |(at, words): &(Time, String)| {
        let time = text::seconds(*at);
        if now < *at { tr!("{time} s: {words}, after the cursor") } else { tr!("{time} s: {words}") }
    };
    let mut descriptions: Vec<String> = lines.iter().map(line).collect();
    match left {
        0 => {}
        1 => descriptions.push(tr!("and 1 more message")),
        _ => descriptions.push(tr!("and {} more messages", text::thousands(left as u64))),
    }
    if descriptions.is_empty() {
        let [from, until] = [from, until].map(text::seconds);
        descriptions.push(tr!("There are only heartbeats from {from} s to {until} s."));
    }
    descriptions
}

/// The time and description of each crash, restart, pause and resume.
fn stops(diagram: &SpaceTime) -> impl Iterator<Item = (Time, String)> {
    diagram.lanes().iter().zip(1..).flat_map(|(stretches, server)| {
        stretches.windows(2).filter_map(move |pair| {
            let (_, what) = change(&pair[0], &pair[1])?;
            Some((pair[1].since, translated_with(what, &[&format!("S{server}")])))
        })
    })
}

/// Compares two consecutive periods on a server's lane. If the server crashed, restarted, paused or resumed between them, returns a symbol
/// and a sentence with a `{server}` placeholder.
pub(super) fn change(before: &Stretch, after: &Stretch) -> Option<(&'static str, &'static str)> {
    match (before.status, after.status) {
        (old, Status::Crashed) if old != Status::Crashed => Some(("✕", translatable("{server} crashes"))),
        (Status::Crashed, new) if new != Status::Crashed => Some(("▸", translatable("{server} restarts"))),
        _ if after.is_paused && !before.is_paused => Some(("‖", translatable("{server} pauses"))),
        _ if before.is_paused && !after.is_paused => Some(("▸", translatable("{server} resumes"))),
        _ => None,
    }
}

/// The action that `mark` represents in the diagram, if any. A `SpaceTimeMark` only stores its action as the text of a scenario statement,
/// so the `Action` has to be looked up in the run's history.
pub(super) fn action_of<'a>(mark: &SpaceTimeMark, run: &'a Experiment) -> Option<&'a Action> {
    let SpaceTimeMarkKind::Deed { words: statement, .. } = &mark.kind else { return None };
    let actions = run.history().branches().iter().flat_map(Branch::actions);
    let mut at_that_time =
        actions.filter(|timed| timed.moment.at == mark.moment.at).map(|timed| &timed.action);
    at_that_time.find(|action| Instruction::from(*action).to_string() == *statement)
}

fn describe_mark(mark: &SpaceTimeMark, run: &Experiment) -> String {
    match &mark.kind {
        SpaceTimeMarkKind::Election(server, term) => tr!("{server} starts an election in term {term}"),
        SpaceTimeMarkKind::Leads(server, term) => tr!("{server} becomes the leader in term {term}"),
        SpaceTimeMarkKind::Commit(server, index) => tr!("{server} commits entry {index}"),
        SpaceTimeMarkKind::Deed { by_scenario, .. } => action_of(mark, run)
            .map_or_else(|| tr!("1 manual action"), |action| of_action(action, !by_scenario)),
        SpaceTimeMarkKind::Violation(property) => tr!("{} is broken", translated(property.name())),
    }
}

/// Describes a message, for example *12.400 s, S3 → S2: 1 entry, term 3; it arrives at 12.412 s*.
pub(super) fn describe_message(message: &Passage) -> String {
    let (from, to) = (text::endpoint(message.from), text::endpoint(message.to));
    let what = text::message(message.what);
    let what = if message.term == raft::Term::ZERO { what } else { tr!("{what}, term {}", message.term) };
    let end = match message.end.map(|end| (text::seconds(end.moment.at), end.lost)) {
        None => tr!("it is in flight"),
        Some((at, None)) => tr!("it arrives at {at} s"),
        Some((at, Some(cause))) => tr!("it is lost at {at} s: {}", why(cause)),
    };
    tr!("{} s, {from} → {to}: {what}; {end}", text::seconds(message.sent))
}

fn why(cause: LossCause) -> &'static str {
    translated(match cause {
        LossCause::Dropped => "it was dropped on purpose",
        LossCause::ReceiverCrashed => "the receiver has crashed",
        LossCause::LinkCut => "the link is cut",
        LossCause::Chance => "the link is unreliable",
        LossCause::OtherCluster => "the receiver is in another cluster",
        LossCause::Intercepted => "a rule drops it",
    })
}
