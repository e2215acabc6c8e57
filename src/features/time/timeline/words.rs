//! The words on the timeline. Each takes the longest form that fits, and a mark without room for its label stays a tick.

use super::mark_label::{MarkLabel, Rank};
use super::rows::{Band, MarkCategory, RowView};
use super::scale::Scale;
use crate::features::prelude::*;

/// The least distance between two labels, in pixels.
const APART: f64 = 8.0;

/// The width of a text, in pixels. This suits a wide font.
fn width_of(words: &str) -> f64 {
    words.chars().map(|letter| if letter.is_ascii() || letter == '·' { 7.2 } else { 12.0 }).sum()
}

/// The words on a band of this many pixels.
pub(super) fn on_band(&Band { term, leader, count, .. }: &Band, pixels: f64) -> String {
    let forms = [
        tr!("term {} · {} leads", term, leader),
        tr!("term {term} · {leader}"),
        format!("{term} · {leader}"),
        term.to_string(),
    ];
    // Several leaders share it.
    let skipped = if count == 1 { 0 } else { 3 };
    forms.into_iter().skip(skipped).find(|words| width_of(words) + 10.0 < pixels).unwrap_or_default()
}

/// The words in a gap of this many pixels between two bands.
pub(super) fn in_gap(pixels: f64) -> Option<String> {
    Some(tr!("no leader")).filter(|words| width_of(words) < pixels)
}

/// The labels that fit on a timeline of this width, each with its middle in percent. Within a rank the newest come first.
pub(super) fn labels(row: &RowView, scale: Scale, width: u64) -> Vec<(f64, MarkLabel)> {
    let win = |band: &Band| MarkLabel { words: tr!("★ {} wins", band.leader), rank: Rank::Win };
    let is_seen = |band: &&Band| band.count == 1 && row.from < band.from;
    let wins = row.bands.iter().filter(is_seen).map(|band| (band.from, win(band)));
    let all: Vec<(Time, MarkLabel)> =
        wins.chain(row.marks.iter().filter_map(|mark| Some((mark.at, mark.label.clone()?)))).collect();
    let (width, mut placed) = (width as f64, Vec::<(f64, f64, &MarkLabel)>::new());
    // The flag of a broken guarantee stands among them.
    let flags = row.marks.iter().filter(|mark| mark.category == MarkCategory::Violation);
    let flags: Vec<f64> = flags.map(|mark| scale.percent(mark.at) * width / 100.0).collect();
    let of_rank = |rank| all.iter().rev().filter(move |(_, label)| label.rank == rank);
    let latest_request = of_rank(Rank::Request).take(1);
    for (at, label) in
        latest_request.chain([Rank::Fault, Rank::Win, Rank::Request].into_iter().flat_map(of_rank))
    {
        let half = width_of(&label.words) / 2.0;
        let middle = (scale.percent(*at) * width / 100.0).min(width - half).max(half);
        if 2.0 * half < width
            && flags.iter().all(|flag| half + 2.0 * APART <= (middle - flag).abs())
            && placed.iter().all(|(other, size, _)| half + size + APART <= (middle - other).abs())
        {
            placed.push((middle, half, label));
        }
    }
    placed.into_iter().map(|(middle, _, label)| (100.0 * middle / width, label.clone())).collect()
}
