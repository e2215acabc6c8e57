//! Draws episodes, such as elections and requests, as spans on the timeline. A span shows the episode's name if the name fits.

use player::account::{Account, Episode, Kind};

use super::scale::Scale;
use crate::features::prelude::*;
use crate::features::shared::episodes::look_of;

/// The minimum width of a span, in pixels. `PADDING` is the space around the span's name.
const MIN_WIDTH: f64 = 16.0;
const PADDING: f64 = 6.0;

/// An election, a request or another episode that has a duration. Actions and broken guarantees have no duration, and are
/// drawn as marks instead.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Span {
    pub(super) from: Time,
    /// The end of the episode; `None` while it is still in progress.
    pub(super) until: Option<Time>,
    pub(super) name: String,
    pub(super) look: Classes,
}

/// The spans of the current branch, starting at the time `from`. They are sorted from longest to shortest, so that short spans are drawn on
/// top of long ones.
pub(super) fn of(run: &Experiment, from: Time) -> Vec<Span> {
    let episodes = Account::at_end_of(run).into_iter().flat_map(Account::episodes);
    let mut shown: Vec<(&Episode, Time, Option<Time>)> = Vec::new();
    for episode in episodes {
        match &episode.kind {
            // Show only the periods without a leader. A server can campaign for a long time while a leader is working, and that is no
            // outage.
            Kind::Election(election) => {
                shown.extend(election.gaps.iter().map(|gap| (&**episode, gap.from, gap.until)))
            }
            Kind::Request(_) | Kind::Repair(_) | Kind::Membership(_) => {
                shown.push((episode, episode.start.at, episode.end.map(|end| end.at)));
            }
            _ => {}
        }
    }
    shown.retain(|(_, _, until)| until.is_none_or(|until| until >= from));
    let length =
        |start: Time, until: Option<Time>| until.map_or(u64::MAX, |until| until.since(start).as_micros());
    sim::sorted_places(shown.iter().map(|(_, start, until)| u64::MAX - length(*start, *until)))
        .map(|index| shown[index])
        .map(|(episode, start, until)| Span {
            from: start.max(from),
            until,
            name: episode.name(),
            look: look_of(episode),
        })
        .collect()
}

/// Whether the text fits into this many pixels, even in a wide font.
pub(super) fn fits(words: &str, pixels: f64) -> bool {
    words.chars().map(|letter| if letter.is_ascii() { 7.2 } else { 12.0 }).sum::<f64>() + PADDING <= pixels
}

/// Lays out the spans on a timeline that is `width` pixels wide. Returns each span's start and end in percent, and whether its name fits.
/// Later spans are drawn on top of earlier ones. `end` is the time that the run has reached.
pub(super) fn arrange<'a>(
    spans: &'a [Span],
    scale: Scale,
    end: Time,
    width: u64,
) -> Vec<(&'a Span, [f64; 2], bool)> {
    let pixel = 100.0 / width.max(1) as f64;
    let extent = |span: &Span| {
        let from = scale.percent(span.from);
        [from, span.until.map_or(100.0, |until| scale.percent(until)).max(from + MIN_WIDTH * pixel)]
    };
    let extents: Vec<[f64; 2]> = spans.iter().map(extent).collect();
    let arranged = |(index, span): (usize, &'a Span)| {
        let [from, until] = extents[index];
        let covers =
            extents[index + 1..].iter().filter(|[_, until]| from + pixel < *until).map(|[from, _]| *from);
        let free_until = covers.fold(scale.percent(end).min(until), f64::min);
        (span, [from, until], fits(&span.name, (free_until - from) / pixel))
    };
    spans.iter().enumerate().map(arranged).collect()
}
