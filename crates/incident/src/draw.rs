//! The pictures of an incident, as SVG elements that the page shows and a file keeps.

mod lanes;
mod ring;

use std::fmt::Write;

use formats::svg;

use crate::model::{Episode, EpisodeKind, Incident};
use crate::time::{Millis, SECOND};

/// An element of a picture.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct SvgNode {
    /// *rect*, *text*.
    pub tag: &'static str,
    /// Its attributes, without colors.
    pub attributes: Vec<(&'static str, String)>,
    /// Its colors: *fill*, *stroke*.
    pub paints: Vec<(&'static str, Paint)>,
    /// The text in it.
    pub text: String,
    /// The elements in it.
    pub children: Vec<SvgNode>,
    /// The index of the episode that it shows.
    pub episode: Option<usize>,
}

/// A color: its custom property on the page, and its value in a file.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Paint(pub &'static str, pub &'static str);

const PANEL: Paint = Paint("--panel", "#fff");
const INK: Paint = Paint("--ink", "#171b24");
const SOFT: Paint = Paint("--soft", "#5b616d");
const LINE: Paint = Paint("--line", "#e5e2da");
const STRONG: Paint = Paint("--strong-line", "#868a93");
const BAD: Paint = Paint("--bad", "#b3261e");
/// As everywhere on the page.
const TERMS: [Paint; 8] = [
    Paint("--t8", "#7a4fd0"),
    Paint("--t1", "#56b4e9"),
    Paint("--t2", "#e69f00"),
    Paint("--t3", "#009e73"),
    Paint("--t4", "#cc79a7"),
    Paint("--t5", "#0072b2"),
    Paint("--t6", "#d55e00"),
    Paint("--t7", "#f0e442"),
];

fn paint_of(term: Option<u64>) -> Paint {
    TERMS[(term.unwrap_or(0) % 8) as usize]
}

/// The color of text on a term's color.
fn paint_on(term: Option<u64>) -> Paint {
    let is_dark = [TERMS[0], TERMS[5]].contains(&paint_of(term));
    if is_dark { Paint("--on-dark", "#fff") } else { Paint("--on", "#10151d") }
}

/// The time that a picture shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Window {
    /// Its left edge.
    pub from: Millis,
    /// Its right edge.
    pub to: Millis,
}

fn node(tag: &'static str, numbers: &[(&'static str, i64)]) -> SvgNode {
    SvgNode {
        tag,
        attributes: numbers.iter().map(|(name, value)| (*name, value.to_string())).collect(),
        ..SvgNode::default()
    }
}

fn rect((x, y): (i64, i64), (width, height): (i64, i64), paint: Paint) -> SvgNode {
    node("rect", &[("x", x), ("y", y), ("width", width.max(0)), ("height", height)]).paint("fill", paint)
}

fn line((x1, y1): (i64, i64), (x2, y2): (i64, i64), width: i64, paint: Paint) -> SvgNode {
    node("line", &[("x1", x1), ("y1", y1), ("x2", x2), ("y2", y2), ("stroke-width", width)])
        .paint("stroke", paint)
}

fn text_node((x, y): (i64, i64), text: impl Into<String>, paint: Paint) -> SvgNode {
    SvgNode { text: text.into(), ..node("text", &[("x", x), ("y", y)]).paint("fill", paint) }
}

/// The maximum width of a text at the usual size, in common fonts.
fn width_of(text: &str) -> i64 {
    text.chars().count() as i64 * 15 / 2
}

fn picture((width, height): (i64, i64), children: Vec<SvgNode>) -> SvgNode {
    SvgNode { children, ..node("svg", &[("font-size", 13)]) }.with("viewBox", format!("0 0 {width} {height}"))
}

impl SvgNode {
    fn with(mut self, name: &'static str, value: impl Into<String>) -> SvgNode {
        self.attributes.push((name, value.into()));
        self
    }

    fn paint(mut self, name: &'static str, paint: Paint) -> SvgNode {
        self.paints.push((name, paint));
        self
    }

    fn centered(self) -> SvgNode {
        self.with("text-anchor", "middle")
    }

    fn write(&self, out: &mut String) {
        let _ = write!(out, "<{}", self.tag);
        let paints = self.paints.iter().map(|(name, Paint(_, value))| (name, *value));
        for (name, value) in self.attributes.iter().map(|(name, value)| (name, &**value)).chain(paints) {
            let _ = write!(out, " {name}=\"{}\"", svg::escape(value));
        }
        let _ = write!(out, ">{}", svg::escape(&self.text));
        self.children.iter().for_each(|child| child.write(out));
        let _ = writeln!(out, "</{}>", self.tag);
    }
}

impl Incident {
    /// The time around an insight, with what leads up to it; without one, all the time of the logs.
    #[must_use]
    pub fn window(&self, insight: Option<usize>) -> Window {
        let (mut from, mut to) = (self.from, self.to);
        let (mut first, mut last) = (from, to);
        if let Some(insight) = insight.and_then(|index| self.insights.get(index)) {
            (from, to) = (insight.from, insight.to);
            // An unknown error may be before or after all lines of Raft.
            (first, last) = (first.min(to), last.max(from));
            let reach = (to - from).max(30 * SECOND);
            let near = self
                .episodes
                .iter()
                .filter(|other| !matches!(other.kind, EpisodeKind::Leads(_) | EpisodeKind::HadLed(_)));
            for other in near.filter(|other| {
                other.from <= insight.to + 6 * SECOND && insight.from - 6 * SECOND <= other.perhaps_to
            }) {
                from = from.min(other.from.max(insight.from - reach));
                to = to.max(other.perhaps_to.min(insight.to + reach));
            }
        }
        let margin = ((to - from) / 8).max(2 * SECOND);
        Window { from: (from - margin).max(first - 3 * SECOND), to: (to + margin).min(last + margin / 4) }
    }

    /// The picture for a report, as an SVG file: the sentences of an insight, and the lanes around it.
    #[must_use]
    pub fn svg(&self, insight: usize, window: Window) -> String {
        const WIDTH: i64 = 1000;
        let shown = &self.insights[insight];
        let when = format!("{}, {}", self.system, self.clock.span(shown.from, shown.to));
        let caveat = shown.caveat().unwrap_or_default();
        let (mut children, mut y) = (Vec::new(), 14);
        for (text, size, paint) in [
            (&shown.headline, 20, INK),
            (&when, 13, SOFT),
            (&caveat, 13, INK),
            (&shown.detail, 13, INK),
            (&shown.advice, 13, INK),
        ] {
            let width = (WIDTH - 48) * 13 / size * if size == 20 { 9 } else { 10 } / 10;
            for row in svg::wrap(text, (2 * width / width_of("mm")) as usize) {
                y += size * 3 / 2;
                let text = text_node((24, y), row, paint).with("font-size", size.to_string());
                children.push(if size == 20 { text.with("font-weight", "600") } else { text });
            }
        }
        let (lanes, height) = lanes::lanes(self, window, WIDTH - 48);
        children.push(
            SvgNode { children: lanes, ..node("g", &[]) }
                .with("transform", format!("translate(24 {})", y + 16)),
        );
        let size = (WIDTH, y + height + 32);
        children.insert(0, rect((0, 0), size, PANEL));
        let mut file = picture(size, children)
            .with("xmlns", "http://www.w3.org/2000/svg")
            .with("font-family", "system-ui, sans-serif");
        file.attributes.extend([("width", size.0.to_string()), ("height", size.1.to_string())]);
        let mut text = String::new();
        file.write(&mut text);
        text
    }

    /// A lane for each server, with the wall-clock time from left to right, and a line at a moment.
    #[must_use]
    pub fn lanes(&self, window: Window, width: i64, moment: Millis) -> SvgNode {
        let (mut children, height) = lanes::lanes(self, window, width);
        let x = window.x_of(moment, width);
        children.push(line((x, 20), (x, height - lanes::AXIS), 1, INK).with("pointer-events", "none"));
        picture((width, height), children)
    }

    /// The cluster at a moment.
    #[must_use]
    pub fn cluster(&self, moment: Millis) -> SvgNode {
        ring::ring(self, moment)
    }

    /// A text alternative for the picture of the cluster at a moment.
    #[must_use]
    pub fn cluster_in_words(&self, moment: Millis) -> String {
        ring::in_words(self, moment)
    }
}

impl Window {
    /// Whether some of an episode is in it.
    #[must_use]
    pub fn shows(self, episode: &Episode) -> bool {
        episode.from <= self.to && self.from <= episode.perhaps_to
    }

    fn x_of(self, at: Millis, width: i64) -> i64 {
        (at.clamp(self.from, self.to) - self.from) * width / (self.to - self.from).max(1)
    }
}
