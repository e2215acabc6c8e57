//! A small picture for each chapter and each audience, made of the servers, entries and messages of the lessons.

use lessons::Chapter;
use player::Audience;
use yew::prelude::*;

/// A shape in a picture of 128 by 72 units. The fields `x` and `y` give the shape's center. The field `term` is a Raft term, which selects
/// the shape's color.
#[derive(Clone, Copy)]
enum Shape {
    /// A server, with the fields `(term, x, y, symbol)`. The symbol is drawn on the server, and a star marks the leader.
    Server(u8, u8, u8, &'static str),
    Crashed(u8, u8),
    /// A row of log entries, with the fields `(x, y, terms)`. `x` and `y` give the center of the first entry, and `terms` holds the term of
    /// each entry.
    Log(u8, u8, &'static [u8]),
    /// A box with text, such as a message or a ticket. The fields are `(term, x, y, width, text)`. A term of 0 gives a box without a term's
    /// color.
    Note(u8, u8, u8, u8, &'static str),
    /// Plain lines, such as links or arrows. The field is the `d` attribute of an SVG path.
    Lines(&'static str),
    /// The outline around a group of servers, with the fields `(term, path)`. `path` is the `d` attribute of an SVG path.
    Group(u8, &'static str),
}

use Shape::{Crashed, Group, Lines, Log, Note, Server};

const STAR: &str = "★";

/// The picture for each chapter, in chapter order. The pictures contain no words that need translation.
#[rustfmt::skip]
static PICTURES: [&[Shape]; 12] = [
    &[Lines("M30 50 64 22 98 50"), Server(1, 64, 22, STAR), Note(2, 30, 51, 40, "Ana"), Note(0, 98, 51, 40, "Ben")],
    &[Lines("M32 52 64 20 96 52"), Server(1, 64, 20, STAR), Server(1, 32, 52, ""), Server(1, 96, 52, ""), Note(0, 64, 54, 34, "x=?")],
    &[Lines("M28 36 100 18M28 36 100 54"), Group(2, "M28 19a17 17 0 1 1-17 17"), Server(2, 28, 36, ""), Server(2, 100, 18, ""), Server(2, 100, 54, ""), Note(0, 64, 25, 24, "✓"), Note(0, 64, 47, 24, "✓")],
    &[Server(1, 22, 36, STAR), Log(50, 17, &[1, 1, 2, 2]), Log(50, 36, &[1, 1, 2]), Log(50, 55, &[1, 1])],
    &[Group(1, "M20 22h44a14 14 0 0 1 0 28H20a14 14 0 0 1 0-28"), Group(2, "M64 19h44a17 17 0 0 1 0 34H64a17 17 0 0 1 0-34"), Server(1, 20, 36, ""), Server(1, 42, 36, ""), Server(3, 64, 36, "✓"), Server(2, 86, 36, ""), Server(2, 108, 36, "")],
    &[Crashed(32, 28), Lines("M50 28h26m-5-5 5 5-5 5"), Server(1, 96, 28, ""), Log(22, 55, &[1, 2]), Log(86, 55, &[1, 2])],
    &[Lines("M42 25h52M42 47h52"), Note(0, 22, 36, 36, "Ana"), Server(1, 106, 36, STAR), Note(1, 68, 25, 36, "€50"), Note(0, 68, 47, 36, "✓")],
    &[Log(26, 17, &[1, 1, 1, 2, 2]), Lines("M45 28v12m-4-4 4 4 4-4"), Note(1, 45, 54, 54, "Ana"), Log(83, 54, &[2, 2])],
    &[Server(1, 44, 20, STAR), Server(1, 24, 52, ""), Server(1, 64, 52, ""), Lines("M92 36H74m5-5-5 5 5 5"), Server(0, 106, 36, "+")],
    &[Lines("M64 8v10m0 6v10m0 6v10m0 6v8"), Server(2, 34, 21, STAR), Server(2, 34, 51, ""), Crashed(94, 21), Crashed(94, 51)],
    &[Server(2, 28, 36, STAR), Note(6, 64, 36, 20, "!"), Server(2, 100, 36, STAR)],
    &[Server(3, 22, 20, "?"), Crashed(22, 52), Log(50, 20, &[1, 2, 2, 4]), Log(50, 52, &[1, 3, 3])],
];

/// The picture of a chapter.
pub(crate) fn picture(chapter: Chapter) -> Html {
    framed(PICTURES[chapter.number - 1])
}

/// The picture on an audience's page. Implementers get a log with a wrong entry, operators a cluster with a crash, and lecturers a
/// question with its answers.
#[rustfmt::skip]
pub(crate) fn for_audience(audience: Audience) -> Html {
    framed(match audience {
        Audience::Implementers => &[Server(2, 20, 22, STAR), Log(48, 22, &[1, 1, 2]), Server(2, 20, 50, ""), Log(48, 50, &[1, 1, 1]), Note(6, 110, 50, 18, "!")],
        Audience::Operators => &[Lines("M40 52h48"), Crashed(64, 18), Server(2, 30, 52, STAR), Server(2, 98, 52, ""), Note(0, 102, 22, 36, "2 s")],
        Audience::Lecturers => &[Lines("M24 52 42 20 60 52z"), Server(1, 42, 20, "?"), Server(1, 24, 52, ""), Server(1, 60, 52, ""), Note(0, 100, 24, 34, "S2"), Note(3, 100, 48, 34, "S3")],
    })
}

fn framed(shapes: &[Shape]) -> Html {
    html! { <svg class="art" viewBox="0 0 128 72" aria-hidden="true">{ for shapes.iter().map(draw) }</svg> }
}

fn draw(shape: &Shape) -> Html {
    let group = |term: u8, is_full: bool, (x, y): (u8, u8), outline: Html, text: &'static str| {
        html! {
            <g class={classes!(format!("t{term}"), is_full.then_some("full"))} transform={format!("translate({x} {y})")}>{ outline }<text>{ text }</text></g>
        }
    };
    let boxed = |width: u8, height: u8| {
        html! {
            <rect x={format!("-{}", width / 2)} y={format!("-{}", height / 2)} width={width.to_string()} height={height.to_string()} rx="4" />
        }
    };
    match *shape {
        Server(term, x, y, sign) => group(term, sign == STAR, (x, y), html! { <circle r="10" /> }, sign),
        Crashed(x, y) => group(0, false, (x, y), html! { <circle r="10" stroke-dasharray="2 3" /> }, "✕"),
        Log(x, y, terms) => (0..)
            .zip(terms)
            .map(|(index, term)| group(*term, true, (x + 19 * index, y), boxed(16, 14), ""))
            .collect(),
        Note(term, x, y, width, text) => group(term, term != 0, (x, y), boxed(width, 18), text),
        Lines(path) => html! { <path class="t0" d={path} /> },
        Group(term, path) => html! { <path class={format!("t{term}")} d={path} /> },
    }
}

/// The site's logo, which is also used as the *You are here* marker. `www/site/mark.js` contains the same SVG paths.
pub(crate) fn raft() -> Html {
    html! {
        <svg viewBox="0 0 32 26" aria-hidden="true">
            <path d="M15.5 0v16H28C27 9 22 3 15.5 0z" fill="#e69f00" />
            <path d="M13 5v11H5c1.5-4.5 4.5-8.5 8-11z" fill="currentColor" />
            <path d="M3 20h5v2.5H3zm10.5 0h5v2.5h-5zM24 20h5v2.5h-5z" stroke="currentColor" stroke-width="4" stroke-linejoin="round" />
        </svg>
    }
}
