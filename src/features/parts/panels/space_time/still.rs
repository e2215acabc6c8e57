//! The diagram in a figure: a `strip` that wraps like a text, with a key.

use std::ops::Range;

use experiment::Stretch;
use sim::Status;

use super::drawing::{arrow, cross, draw_stretch};
use super::strip::{Arrow, Label, Place, Strip};
use super::words::describe_message;
use crate::features::prelude::*;
use crate::features::shared::screen::Paper;
use crate::ui::point::{Vector, draw_arrow, px, vector};

/// In pixels: the room for the names at the left, for the words above and below the lanes, and for one lane.
const NAMES: f64 = 52.0;
const MARGIN: f64 = 18.0;
const PITCH: f64 = 42.0;
const LINE: f64 = 13.0;

/// The messages from the player's moment, which is the first of the named `steps`, to the last one. `beats` are the moments at which
/// a message has had an effect.
pub(crate) fn still_messages(
    player: &Player,
    steps: &[(Moment, String)],
    beats: &[Moment],
    paper: Paper,
) -> Html {
    // The width of a page is that of figure-pictures.css.
    let (room, max_rows) = match paper {
        Paper::Page => (736.0 - NAMES, 4.0),
        Paper::Slide => (1_200.0 - NAMES, 2.5),
    };
    let strip = Strip::new(player, steps, beats, room * max_rows);
    let described: Vec<String> =
        strip.arrows.iter().map(|arrow| tr!("{}.", describe_message(&arrow.message))).collect();
    let label = if described.is_empty() {
        tr!("There are only idle heartbeats.")
    } else {
        described.join(language::gap())
    };
    html! {
        <div class="still-messages">
            <div role="img" aria-label={label}>{ for rows(&strip, room).into_iter().map(|row| draw_row(&strip, row)) }</div>
            { key(&strip) }
            if strip.is_cut_short {
                <p class="error">{ translated("The later messages don't fit. Choose steps that are closer together.") }</p>
            }
        </div>
    }
}

/// The pieces of a strip. A row ends before some words, where it cuts the fewest arrows.
fn rows(strip: &Strip, room: f64) -> Vec<Range<f64>> {
    /// So many pixels of a row are worth one whole arrow.
    const ARROW: f64 = 90.0;
    let mut rows = Vec::new();
    let mut start = 0.0;
    while strip.length() - start > room {
        let is_free = |x: &f64| !strip.labels.iter().any(|label| (label.from..label.to).contains(x));
        let worth = |x: f64| {
            x - ARROW
                * strip
                    .arrows
                    .iter()
                    .filter(|arrow| arrow.from < x && arrow.to.is_none_or(|to| to > x))
                    .count() as f64
        };
        let ends = strip
            .labels
            .iter()
            .map(|label| label.from - 2.0)
            .filter(|x| *x > start + room / 4.0 && *x <= start + room);
        let end = ends
            .filter(is_free)
            .max_by(|one, other| worth(*one).total_cmp(&worth(*other)))
            .unwrap_or(start + room);
        rows.push(start..end);
        start = end;
    }
    rows.push(start..strip.length());
    rows
}

fn y(lane: usize) -> f64 {
    MARGIN + (lane as f64 + 0.5) * PITCH
}

fn draw_row(strip: &Strip, row: Range<f64>) -> Html {
    let clients = strip.lanes.len();
    let has_clients = strip
        .arrows
        .iter()
        .any(|arrow| [arrow.message.from, arrow.message.to].map(|end| strip.lane(end)).contains(&clients));
    let bottom = y(clients + usize::from(has_clients)) - PITCH / 2.0;
    let left = row.start - NAMES;
    let [width, height] = [row.end - left + 2.0, bottom + MARGIN].map(px);
    let name = |lane, words: String| html! { <text class="lane-name" x={px(left)} y={px(y(lane) + 4.0)}>{ words }</text> };
    let lane = |(lane, stretches): (usize, &Vec<(f64, Stretch)>)| {
        let ends = stretches.iter().skip(1).map(|(from, _)| *from).chain([row.end]);
        let parts = stretches
            .iter()
            .zip(ends)
            .map(|((from, stretch), to)| (from.max(row.start)..to.min(row.end), stretch));
        let parts: Vec<_> = parts.filter(|(part, _)| !part.is_empty()).collect();
        let term = parts.first().map(|(_, stretch)| format!(" t{}", stretch.term)).unwrap_or_default();
        html! {
            <>
                { name(lane, format!("S{}{term}", lane + 1)) }
                { for parts.into_iter().map(|(part, stretch)| draw_stretch(part, y(lane), stretch)) }
            </>
        }
    };
    html! {
        <svg class="drawing" viewBox={format!("{} 0 {width} {height}", px(left))} {width} {height}>
            { for strip.lanes.iter().enumerate().map(lane) }
            if has_clients {
                { name(clients, tr!("clients")) }
                <path class="life clients" d={format!("M{}H{}", vector(row.start, y(clients)), px(row.end))} />
            }
            { for strip.arrows.iter().filter_map(|arrow| draw_message(arrow, strip, &row)) }
            { for strip.labels.iter().filter(|label| row.contains(&label.from)).map(|label| draw_label(label, bottom)) }
        </svg>
    }
}

/// How a message has ended, as a class of the style sheet.
fn ending(arrow: &Arrow) -> &'static str {
    match (arrow.to, arrow.message.end.and_then(|end| end.lost)) {
        (None, _) => "under-way",
        (Some(_), Some(_)) => "lost",
        (Some(_), None) => "entries",
    }
}

/// The part of an arrow that lies in a row.
fn draw_message(message: &Arrow, strip: &Strip, row: &Range<f64>) -> Option<Html> {
    let class = ending(message);
    let start = vector(message.from, y(strip.lane(message.message.from)));
    let receiver = y(strip.lane(message.message.to));
    // It ends at the edge of its lane, or visibly short of it.
    let short = if class == "entries" { 6.0 } else { 19.0 };
    let end = vector(message.to.unwrap_or(strip.length()), receiver - short * (receiver - start.y).signum());
    if end.x <= row.start || start.x >= row.end {
        return None;
    }
    let at = |x: f64| start.towards(end, (x - start.x) / (end.x - start.x));
    Some(draw_line(class, [at(start.x.max(row.start)), at(end.x.min(row.end))], end.x <= row.end))
}

fn draw_line(class: &'static str, line: [Vector; 2], has_end: bool) -> Html {
    let mut shaft = String::new();
    let mut end = String::new();
    draw_arrow(&mut shaft, line, None);
    match class {
        _ if !has_end => {}
        "lost" => cross(&mut end, line[1]),
        _ => end = arrow([line[1] - (line[1] - line[0]).unit() * 8.0, line[1]]),
    }
    html! { <><path class={classes!("arrows", class)} d={shaft} /><path class={classes!("arrows", class, "end")} d={end} /></> }
}

fn draw_label(Label { from, to, lines, place }: &Label, bottom: f64) -> Html {
    let (class, lane) = match *place {
        Place::Message(lane) => ("strip-sign sent", lane),
        Place::Event(lane) => ("strip-sign done-here", lane),
        Place::Network => {
            return html! { <g class="deed"><path d={format!("M{} 2V{}", px(*from), px(bottom))} /><text x={px(from + 4.0)} y="12">{ &lines[0] }</text></g> };
        }
        Place::Step => {
            let line = format!("M{}V{}", vector(*from, MARGIN), px(bottom + MARGIN - 2.0));
            return html! { <g class="at-step"><path d={line} /><text x={px(from + 3.0)} y={px(bottom + LINE)}>{ &lines[0] }</text></g> };
        }
    };
    let height = lines.len() as f64 * LINE + 4.0;
    let top = y(lane) - height / 2.0;
    html! {
        <g {class}>
            <rect x={px(*from)} y={px(top)} width={px(to - from)} height={px(height)} rx="4" />
            for (index, line) in lines.iter().enumerate() {
                <text x={px(from.midpoint(*to))} y={px(top + (index + 1) as f64 * LINE - 0.5)}>{ line }</text>
            }
        </g>
    }
}

/// The symbols that occur.
fn key(strip: &Strip) -> Html {
    let item = |sample: Html, words: &str| html! { <li><svg class="drawing" width="32" height="16">{ sample }</svg>{ words }</li> };
    let role = |status: Status| {
        let (_, stretch) = strip
            .lanes
            .iter()
            .flatten()
            .find(|(_, stretch)| stretch.status == status && !stretch.is_paused)?;
        Some(item(draw_stretch(1.0..31.0, 8.0, stretch), translated(status.name())))
    };
    let endings = [("entries", tr!("arrives")), ("lost", tr!("is lost")), ("under-way", tr!("on its way"))];
    let endings =
        endings.into_iter().filter(|(class, _)| strip.arrows.iter().any(|arrow| ending(arrow) == *class));
    html! {
        <ul class="legend">
            { for [Status::Leader, Status::Candidate, Status::Follower, Status::Crashed].into_iter().filter_map(role) }
            { for endings.map(|(class, words)| item(draw_line(class, [vector(0.0, 8.0), vector(27.0, 8.0)], true), &words)) }
            <li>{ translated("t2 is term 2. Time isn't to scale, and idle heartbeats are left out.") }</li>
        </ul>
    }
}
