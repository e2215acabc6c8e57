//! The episodes on the timeline. Each is a span, which has its name if that fits.

use player::account::{Account, Episode, Kind};

use super::scale::Scale;
use crate::features::prelude::*;
use crate::features::shared::episodes::look_of;

/// In pixels: the least width of a span, and the room around its name.
const MIN_WIDTH: f64 = 16.0;
const PADDING: f64 = 6.0;

/// An episode that takes time. Actions and broken guarantees are marks.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Span {
    pub(super) from: Time,
    /// `None` while it is open.
    pub(super) until: Option<Time>,
    pub(super) name: String,
    pub(super) look: Classes,
}

/// The spans of the branch from a time on, the longest first, so that none hides a shorter one.
pub(super) fn of(run: &Experiment, from: Time) -> Vec<Span> {
    let episodes = Account::at_end_of(run).into_iter().flat_map(Account::episodes);
    let mut shown: Vec<(&Episode, Time, Option<Time>)> = Vec::new();
    for episode in episodes {
        match &episode.kind {
            // A server can campaign for a long time beside a working leader, and that is no outage.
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

/// Whether words fit into so many pixels, even in a wide font.
pub(super) fn fits(words: &str, pixels: f64) -> bool {
    words.chars().map(|letter| if letter.is_ascii() { 7.2 } else { 12.0 }).sum::<f64>() + PADDING <= pixels
}

/// Where each span begins and ends, in percent of a timeline of this width, and whether it has room for its name. Each span
/// lies on those before it. The run has reached `end`.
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
