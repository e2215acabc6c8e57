//! The `Label` type that the whole stage uses, and the limits on the number of labels in a picture.
//!
//! The `focus` module lists the labels, the most important first. [`place`] places them in that order until the picture is full.

use raft::{ClientId, Term};
use sim::{Endpoint, MessageId};

use super::geometry::{Layout, Plate, Shape, Space, Trajectory};
use super::messages::arrow::arrow;
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::ui::point::{Rect, Vector, px, translate, vector};

/// The maximum number of labels in a picture. More can't be read at a glance.
const MAX_LABELS: usize = 4;
const MAX_AT_A_STEP: usize = 3;
const MAX_ON_A_PHONE: usize = 2;
const MAX_DIFFERENT: usize = 2;
/// The distance between two neighboring dots of a `Counter` (a row with one dot per server), in em.
const PITCH: f64 = 0.9;
/// The size of the area around an arrowhead that labels stay out of.
const ARROWHEAD: Vector = vector(12.0, 12.0);

/// A few words about one thing in the picture.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Label {
    pub(crate) anchor: Anchor,
    pub(crate) tone: Tone,
    /// The label's full text, followed by shorter versions for small pictures.
    pub(crate) forms: Vec<String>,
    pub(crate) counter: Option<Counter>,
}

/// What a label is about.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Anchor {
    Server(ServerId),
    Client(ClientId),
    /// A message that has arrived or was lost. It is drawn as an arrow.
    Arrow {
        from: Endpoint,
        to: Endpoint,
    },
    /// A message in flight. The label moves with the message along its arrow.
    Flight {
        id: MessageId,
        from: Endpoint,
        to: Endpoint,
    },
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Tone {
    Neutral,
    Yes,
    No,
}

/// A row of dots, one per server. `count` of the `total` dots are filled.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Counter {
    pub(crate) term: Term,
    pub(crate) count: u32,
    pub(crate) total: u32,
}

impl Anchor {
    pub(crate) fn between(from: ServerId, to: ServerId) -> Anchor {
        Anchor::Arrow { from: Endpoint::Server(from), to: Endpoint::Server(to) }
    }

    /// The server that the label is attached to, or the servers at the ends of its arrow.
    pub(crate) fn servers(self) -> ServerSet {
        let server = |end| if let Endpoint::Server(server) = end { Some(server) } else { None };
        match self {
            Anchor::Server(server) => ServerSet::from_iter([server]),
            Anchor::Client(_) => ServerSet::EMPTY,
            Anchor::Arrow { from, to } | Anchor::Flight { from, to, .. } => {
                [from, to].into_iter().filter_map(server).collect()
            }
        }
    }

    /// The sender and the receiver, if the anchor is a message.
    pub(crate) fn way(self) -> Option<[Endpoint; 2]> {
        match self {
            Anchor::Arrow { from, to } | Anchor::Flight { from, to, .. } => Some([from, to]),
            _ => None,
        }
    }

    /// Whether both anchors are messages between the same two endpoints, in either direction.
    pub(crate) fn shares_link(self, other: Anchor) -> bool {
        self.way().is_some_and(|[from, to]| [Some([from, to]), Some([to, from])].contains(&other.way()))
    }

    fn is_in(self, layout: &Layout) -> bool {
        match self {
            Anchor::Client(client) => layout.has(Endpoint::Client(client)),
            Anchor::Arrow { from, to } | Anchor::Flight { from, to, .. } => {
                layout.has(from) && layout.has(to)
            }
            Anchor::Server(server) => layout.servers.contains(server),
        }
    }
}

impl Tone {
    /// The tone for a label's sign: `Some(true)` is ✓, `Some(false)` is ✕, and `None` is no sign.
    pub(crate) fn of(sign: Option<bool>) -> Tone {
        match sign {
            None => Tone::Neutral,
            Some(true) => Tone::Yes,
            Some(false) => Tone::No,
        }
    }

    pub(crate) fn class(self) -> Option<&'static str> {
        match self {
            Tone::Neutral => None,
            Tone::Yes => Some("yes"),
            Tone::No => Some("no"),
        }
    }

    pub(crate) fn sign(self) -> &'static str {
        match self {
            Tone::Neutral => "",
            Tone::Yes => "✓ ",
            Tone::No => "✕ ",
        }
    }
}

impl Label {
    pub(crate) fn new(anchor: Anchor, tone: Tone, words: String) -> Label {
        Label { anchor, tone, forms: vec![words], counter: None }
    }

    pub(crate) fn at(server: ServerId, tone: Tone, words: String) -> Label {
        Label::new(Anchor::Server(server), tone, words)
    }

    /// Adds a shorter text, which is used if the longer texts don't fit.
    pub(crate) fn or(mut self, words: impl Into<Option<String>>) -> Label {
        self.forms.extend(words.into());
        self
    }

    /// The ways to draw this label, in order of preference. If the label has a row of counting dots, all versions with the dots are
    /// preferred to the versions without them.
    fn plates(&self, layout: Layout) -> Vec<Plate> {
        let mut plates = Vec::new();
        if let Some(counter) = self.counter {
            let dots = counter.width(layout.font_size);
            plates.extend(self.forms.iter().map(|words| Plate::line(words, layout).indented(dots)));
        }
        let forms = with_shortened(&self.forms);
        plates.extend(forms.map(|words| Plate::line([self.tone.sign(), &words].concat(), layout)));
        plates
    }

    fn draw(&self, plate: &Plate, at: Vector, em: f64) -> Html {
        let class = classes!(
            "plate",
            "tag",
            self.tone.class(),
            self.counter.map(|counter| classes!("tally", term_class(counter.term)))
        );
        let dots =
            self.counter.filter(|_| plate.indent > 0.0).map(|counter| counter.draw(-plate.size.x / 2.0, em));
        // Screen readers get the same facts from the headline, the servers and the links.
        html! { <g {class} transform={translate(at)} aria-hidden="true">{ plate.draw() }{ dots }</g> }
    }
}

/// The forms of a label, and then the shortened last one if that is too long.
pub(super) fn with_shortened(forms: &[String]) -> impl Iterator<Item = String> {
    forms.iter().cloned().chain(forms.last().and_then(|words| shortened(words)))
}

/// The beginning of an author's label that is longer than the manual allows, for a picture that has no room for all of it.
fn shortened(words: &str) -> Option<String> {
    const KEPT: usize = 18;
    let starts = words.char_indices().map(|(end, _)| &words[..end]);
    let kept = starts.take_while(|start| language::width(start) <= KEPT).last()?;
    (language::width(words) > scenario::focus::MAX_LABEL).then(|| [kept, "…"].concat())
}

impl Counter {
    pub(super) fn width(self, em: f64) -> f64 {
        (f64::from(self.total) + 0.9) * PITCH * em
    }

    /// Draws the dots, with a vertical bar after the dot that completes a majority.
    pub(super) fn draw(self, left: f64, em: f64) -> Html {
        let majority = self.total / 2 + 1;
        let x = |dot: f64| left + (1.1 + dot) * PITCH * em;
        let dot = |index: u32| {
            let shift = if index < majority { 0.0 } else { 0.4 };
            html! { <circle class={classes!("pip", (index < self.count).then_some("yes"))} r={px(0.33 * em)} cx={px(x(f64::from(index) + shift))} /> }
        };
        let stroke = format!("M{}v{}", vector(x(f64::from(majority) - 0.3), -em / 2.0), px(em));
        html! { <>{ for (0..self.total).map(dot) }<path class="bar" d={stroke} /></> }
    }
}

/// The labels that were placed in a picture.
#[derive(Clone, PartialEq, Default)]
pub(crate) struct Placed {
    pub(crate) labels: Vec<Html>,
    /// The labels' arrows, and the short lines that connect labels to their servers.
    pub(crate) lines: Vec<Html>,
    /// The messages in flight that carry a label, each with the label's box and text (`Plate`).
    pub(crate) flights: Vec<(MessageId, Plate)>,
}

/// How close to other things a label may come.
#[derive(Clone, Copy, PartialEq)]
enum Fit {
    /// The label keeps a margin around itself. Unless the label is on a message's arrow, it must also stay outside the ring of servers.
    /// Such a label must not cover the line from a client to a server, or the zigzag line of a partition.
    Clear,
    /// The label only has to avoid the servers and the other labels.
    Tight,
}

/// How much the sentence above a picture relies on its labels.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) enum Reliance {
    /// The sentence is a generated headline, which can be understood without labels.
    #[default]
    None,
    /// The sentence was written by an author and needs the first few labels. In a cramped picture, these labels may be packed tightly.
    First,
    /// The labels only make sense together, like the vote counts of a split vote.
    All,
}

/// How many labels a picture can have at a step.
pub(super) fn most_at_a_step(layout: Layout) -> usize {
    if layout.is_phone { MAX_ON_A_PHONE } else { MAX_AT_A_STEP }
}

/// Places labels in order until the maximum number is reached, and skips any that don't fit. The step's annotations, such as outlines
/// around servers, count toward that maximum. `taken` is the number of labels that the annotations have already used.
pub(crate) fn place(labels: &[Label], reliance: Reliance, taken: usize, space: &mut Space) -> Placed {
    let layout = space.layout;
    let must_show = reliance != Reliance::None;
    let (max, max_different) = match reliance {
        Reliance::All => (labels.len(), labels.len()),
        Reliance::First => (most_at_a_step(layout).saturating_sub(taken), MAX_DIFFERENT),
        Reliance::None if layout.is_phone => (MAX_ON_A_PHONE, MAX_DIFFERENT),
        Reliance::None => (MAX_LABELS, MAX_DIFFERENT),
    };
    let fits = match (must_show, layout.shape) {
        // In the column layout, the gap between two servers' logs is only as high as a label, so the label can't keep a margin.
        (_, Shape::Column) => &[Fit::Tight][..],
        (true, _) => &[Fit::Clear, Fit::Tight],
        (false, _) => &[Fit::Clear],
    };

    let mut placed = Placed::default();
    // A label can have several versions of different sizes (`Plate`). For each distinct label text, this list stores the version that
    // fitted. Later labels with the same text reuse that version.
    let mut different: Vec<(&String, Plate)> = Vec::new();
    // `crowded` is a copy of `space` in which the labels of messages in flight also take up room, so that other labels avoid them. `space`
    // reserves no room for those moving labels, because they are positioned again in each animation frame.
    let mut crowded = space.clone();
    for label in labels.iter().filter(|label| label.anchor.is_in(&layout)) {
        let twin =
            different.iter().find(|(words, _)| **words == label.forms[0]).map(|(_, plate)| plate.clone());
        let is_new = twin.is_none();
        let is_full = placed.labels.len() + placed.flights.len() == max;
        if is_new && (is_full || different.len() == max_different) {
            continue;
        }
        // Draw a message's arrow even if the picture already has the maximum number of labels. An earlier label with the same text explains
        // this arrow too.
        let way = label.anchor.way().filter(|[from, to]| layout.has_way(*from, *to));
        if let (Anchor::Arrow { .. }, Some([from, to])) = (label.anchor, way) {
            placed.lines.push(arrow(label.tone.class(), layout.arrow(from, to)));
        }
        if let Some([from, to]) = way.filter(|_| !must_show) {
            let head = Rect::new(layout.arrow(from, to).end, ARROWHEAD);
            crowded.reserve(head);
            space.reserve(head);
        }
        let plates =
            if is_full { Vec::new() } else { twin.map_or_else(|| label.plates(layout), |plate| vec![plate]) };
        // If the servers are drawn in a column, messages travel on arcs that have no room for a label. So a request's label goes next to
        // the receiver, and a reply's label goes next to the sender.
        let anchor = match way {
            Some([_, Endpoint::Server(receiver)])
                if layout.shape == Shape::Column && label.tone == Tone::Neutral =>
            {
                Anchor::Server(receiver)
            }
            _ => label.anchor,
        };
        let found = fits.iter().find_map(|fit| {
            plates.iter().find_map(|plate| Some((plate, find_room(anchor, plate.size, *fit, &mut crowded)?)))
        });
        let Some((plate, (at, server))) = found else {
            let plate = plates.last().filter(|_| layout.shape == Shape::Column);
            placed.labels.extend(plate.and_then(|plate| below_rows(label, anchor, plate, &mut crowded)));
            continue;
        };
        different.extend(is_new.then(|| (&label.forms[0], plate.clone())));
        if let (Anchor::Flight { id, .. }, None, Some(_)) = (label.anchor, server, way) {
            placed.flights.push((id, plate.clone()));
            continue;
        }
        let area = Rect::new(at, plate.size);
        space.reserve(area);
        placed.labels.push(label.draw(plate, at, layout.font_size));
        // A message's label that doesn't fit on the link is placed next to a server. Its connecting line must still point at the link.
        let link = way.map(|[from, to]| layout.arrow(from, to));
        if let (Anchor::Flight { .. }, Some(link)) = (label.anchor, link) {
            placed.lines.push(arrow(label.tone.class(), link));
        }
        placed.lines.extend(server.map(|server| pointer(server, link, area, layout)));
    }
    placed
}

/// Draws a label that has no room between the rows of the column layout. It stands below the last row, and begins with its server's name.
fn below_rows(label: &Label, anchor: Anchor, plate: &Plate, space: &mut Space) -> Option<Html> {
    let layout = space.layout;
    let server = match anchor.way() {
        Some([Endpoint::Server(sender), _]) => sender,
        _ => anchor.servers().iter().next()?,
    };
    let plate = Plate::line(tr!("{}: {}", server, plate.words), layout);
    let at = space.place(&layout.places_below_rows(plate.size))?;
    Some(label.draw(&plate, at, layout.font_size))
}

/// The short line that connects a label to its server or its link.
fn pointer(server: ServerId, link: Option<Trajectory>, area: Rect, layout: Layout) -> Html {
    let position = layout.position(server);
    let path = if layout.shape == Shape::Column {
        layout.line_to_label(position, area)
    } else {
        let start = link.map_or(position, |link| link.at(350));
        Trajectory::between(start, area.inflated(-layout.clearance()).nearest(start), 0.0).path()
    };
    html! { <path class="pointer" d={path} /> }
}

/// Reserves a position for a label. Returns the label's center and, if the label is next to a server, that server.
fn find_room(
    anchor: Anchor,
    size: Vector,
    fit: Fit,
    space: &mut Space,
) -> Option<(Vector, Option<ServerId>)> {
    let layout = space.layout;
    let size = if fit == Fit::Clear { layout.with_clearance(size) } else { size };
    let at_server = |server, space: &mut Space| {
        let at = match fit {
            Fit::Tight => space.beside(server, size),
            Fit::Clear => space.outside(server, size),
        };
        Some((at?, Some(server)))
    };
    match anchor {
        Anchor::Server(server) => at_server(server, space),
        Anchor::Client(client) => Some((space.beside_client(client, size)?, None)),
        Anchor::Flight { from, to, .. } if layout.has_way(from, to) => {
            space.on(layout.way(from, to), size).map(|at| (at, None)).or_else(|| match from {
                // The link is too short for the label, so put the label next to the sender.
                Endpoint::Server(sender) if fit != Fit::Clear => at_server(sender, space),
                _ => None,
            })
        }
        Anchor::Arrow { from, to } | Anchor::Flight { from, to, .. } => {
            let on_arrow = layout.has_way(from, to).then(|| space.on(layout.arrow(from, to), size)).flatten();
            let at_client = |space: &mut Space| match (from, to) {
                (Endpoint::Client(client), _) | (_, Endpoint::Client(client)) => {
                    space.beside_client(client, size)
                }
                _ => None,
            };
            match on_arrow.or_else(|| at_client(space)) {
                Some(at) => Some((at, None)),
                None => {
                    let server = if let Endpoint::Server(sender) = from {
                        sender
                    } else {
                        anchor.servers().iter().next()?
                    };
                    at_server(server, space)
                }
            }
        }
    }
}
