//! The diagram in words.

use experiment::{Passage, SpaceTime, SpaceTimeMark, SpaceTimeMarkKind, Stretch, What};
use raft::Time;
use sim::{LossCause, Status};

use super::State;
use super::state::Layout;
use crate::features::prelude::*;

/// The maximum number of lines in the description.
const MAX_LINES: usize = 60;

/// The message under the pointer.
pub(super) fn pointed(cx: &FeatureContext<State>) -> String {
    cx.state.message(cx.state.pointed).map_or_else(String::new, describe_message)
}

/// What the diagram leaves out, given the number of messages and of arrows, and the distance between these in pixels.
pub(super) fn note(diagram: &SpaceTime, layout: Layout, [all, drawn]: [usize; 2], gap: f64) -> String {
    if diagram.is_full() {
        let end = text::seconds(diagram.until().at);
        return format!("Too many events for one picture, so it ends at {end} s. Zoom in to see more.");
    }
    if all == drawn {
        return String::new();
    }
    let all = text::count(all as u64, "message", "messages");
    let drawn = text::count(drawn as u64, "arrow", "arrows");
    let gap = text::millis(layout.time(Time::ZERO, gap).since(Time::ZERO));
    format!("{all} shown as {drawn}. Similar messages within {gap} share an arrow.")
}

/// The events in the visible part, in the order of time. Marks take precedence over messages if there is
/// not enough room.
pub(super) fn list(cx: &FeatureContext<State>) -> Vec<String> {
    let Some(diagram) = cx.state.diagram() else {
        return Vec::new();
    };
    let (from, until) = (cx.state.from, cx.state.until());
    let is_in = |at: Time| from <= at && at <= until;
    let marks = diagram.marks().filter(|mark| is_in(mark.moment.at));
    let stops = stops(diagram).filter(|(at, _)| is_in(*at));
    let lines = marks.map(|mark| (mark.moment.at, describe_mark(mark))).chain(stops);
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
        let ahead = if now < *at { ", after the cursor" } else { "" };
        format!("{} s: {words}{ahead}", text::seconds(*at))
    };
    let mut descriptions: Vec<String> = lines.iter().map(line).collect();
    if left != 0 {
        descriptions.push(format!("and {}", text::count(left as u64, "more message", "more messages")));
    }
    if descriptions.is_empty() {
        let [from, until] = [from, until].map(text::seconds);
        descriptions.push(format!("There are only heartbeats from {from} s to {until} s."));
    }
    descriptions
}

/// When servers stopped and started.
fn stops(diagram: &SpaceTime) -> impl Iterator<Item = (Time, String)> {
    diagram.lanes().iter().zip(1..).flat_map(|(stretches, server)| {
        stretches.windows(2).filter_map(move |pair| {
            let (_, what) = change(&pair[0], &pair[1])?;
            Some((pair[1].since, format!("S{server} {what}")))
        })
    })
}

/// What has happened to a server between two periods, as a symbol and as a word.
pub(super) fn change(before: &Stretch, after: &Stretch) -> Option<(&'static str, &'static str)> {
    match (before.status, after.status) {
        (old, Status::Crashed) if old != Status::Crashed => Some(("✕", "crashes")),
        (Status::Crashed, new) if new != Status::Crashed => Some(("▸", "restarts")),
        _ if after.is_paused && !before.is_paused => Some(("‖", "pauses")),
        _ if before.is_paused && !after.is_paused => Some(("▸", "resumes")),
        _ => None,
    }
}

fn describe_mark(mark: &SpaceTimeMark) -> String {
    match &mark.kind {
        SpaceTimeMarkKind::Election(server, term) => format!("{server} starts an election in term {term}"),
        SpaceTimeMarkKind::Leads(server, term) => format!("{server} becomes the leader in term {term}"),
        SpaceTimeMarkKind::Commit(server, index) => format!("{server} commits entry {index}"),
        SpaceTimeMarkKind::Deed { words, by_scenario: false } => format!("you: {words}"),
        SpaceTimeMarkKind::Deed { words, by_scenario: true } => format!("the scenario: {words}"),
        SpaceTimeMarkKind::Violation(property) => format!("{} is broken", property.name()),
    }
}

/// A message in words: *S3 → S2: 1 entry, term 3; it arrives at 12.412 s*.
fn describe_message(message: &Passage) -> String {
    let (from, to) = (
        language::in_english(|| text::endpoint(message.from)),
        language::in_english(|| text::endpoint(message.to)),
    );
    let what = what(message);
    let term =
        if message.term == raft::Term::ZERO { String::new() } else { format!(", term {}", message.term) };
    let end = match message.end.map(|end| (text::seconds(end.moment.at), end.lost)) {
        None => "it is in flight".to_owned(),
        Some((at, None)) => format!("it arrives at {at} s"),
        Some((at, Some(cause))) => format!("it is lost at {at} s: {}", why(cause)),
    };
    format!("{} s, {from} → {to}: {what}{term}; {end}", text::seconds(message.sent))
}

fn what(message: &Passage) -> String {
    match message.what {
        What::AsksForVote { is_pre: false } => "asks for a vote".to_owned(),
        What::AsksForVote { is_pre: true } => "asks for a pre-vote".to_owned(),
        What::Votes(true) => "vote granted".to_owned(),
        What::Votes(false) => "vote refused".to_owned(),
        What::Entries(0) => "heartbeat".to_owned(),
        What::Entries(number) => text::count(number as u64, "entry", "entries"),
        What::Stored(Some(index)) | What::Restored(Some(index)) => format!("success up to entry {index}"),
        What::Stored(None) => "rejected".to_owned(),
        What::Snapshot => "part of a snapshot".to_owned(),
        What::Restored(None) => "more of the snapshot needed".to_owned(),
        What::TakeOver => "take over now".to_owned(),
        What::Request => "request".to_owned(),
        What::Answer(true) => "done".to_owned(),
        What::Answer(false) => "not the leader".to_owned(),
    }
}

fn why(cause: LossCause) -> &'static str {
    match cause {
        LossCause::Dropped => "it was dropped on purpose",
        LossCause::ReceiverCrashed => "the receiver has crashed",
        LossCause::LinkCut => "the link is cut",
        LossCause::Chance => "the link is unreliable",
        LossCause::OtherCluster => "the receiver is in another cluster",
        LossCause::Intercepted => "a rule drops it",
    }
}
