//! Places the captions in the space–time diagram. Each group of related arrows (`Fan`), each election and each commit gets one caption,
//! unless that caption would overlap another.

use experiment::{Passage, SpaceTime, SpaceTimeMarkKind, What};
use raft::InstallOutcome;
use sim::Endpoint;

use super::state::Layout;
use crate::features::prelude::*;
use crate::ui::point::{Vector, vector};

/// With more arrows than this, no captions are drawn, because it would be unclear which arrows a caption belongs to.
const MAX_ARROWS: usize = 240;
/// `LETTER` is the width of a letter, `LINE` is the height of a line of text, and `MARGIN` is the gap between a caption and an arrow or a
/// lane. All are in pixels.
pub(super) const LETTER: f64 = 6.8;
const LINE: f64 = 14.0;
const MARGIN: f64 = 6.0;
/// The longest time between two consecutive messages that still share a caption (see `Fan`). It is shorter than the usual heartbeat
/// interval.
const MAX_GAP: Duration = Duration::from_millis(20);

#[derive(Debug)]
pub(super) struct Caption {
    pub(super) words: String,
    pub(super) center: Vector,
    /// The CSS class of the caption.
    pub(super) class: &'static str,
    half_width: f64,
}

impl Caption {
    fn overlaps(&self, other: &Caption) -> bool {
        (self.center.x - other.center.x).abs() < self.half_width + other.half_width + MARGIN
            && (self.center.y - other.center.y).abs() < LINE
    }

    fn is_crossed_by(&self, arrow: [Vector; 2]) -> bool {
        let heights = [self.center.y - LINE / 2.0, self.center.y + LINE / 2.0];
        let [Some(upper), Some(lower)] = heights.map(|y| x_at(arrow, y)) else { return false };
        upper.min(lower) < self.center.x + self.half_width
            && self.center.x - self.half_width < upper.max(lower)
    }
}

/// A group of arrows that share a caption. The group is either a set of requests of one kind, sent by one server at about the same time, or
/// the replies to such requests.
struct Fan {
    kind: Kind,
    /// The sender of the requests, or the receiver of the replies.
    hub: Endpoint,
    last_sent: Time,
    arrows: Vec<[Vector; 2]>,
}

#[derive(Clone, Copy, PartialEq)]
struct Kind {
    words: &'static str,
    is_reply: bool,
    class: &'static str,
}

fn kind_of(message: &Passage) -> Kind {
    let request = |words| Kind { words, is_reply: false, class: "asks" };
    let reply = |agrees: bool, words| Kind {
        words,
        is_reply: true,
        class: if agrees { "agrees" } else { "refuses" },
    };
    match message.what {
        What::Entries(_) if message.is_routine => {
            Kind { class: "routine", ..request(translatable("Heartbeat")) }
        }
        What::Stored(Some(_)) if message.is_routine => {
            Kind { class: "routine", ..reply(true, translatable("OK")) }
        }
        What::AsksForVote { is_pre: false } => request("RequestVote"),
        What::AsksForVote { is_pre: true } => request("PreVote"),
        What::Votes(true) => reply(true, translatable("Granted")),
        What::Votes(false) => reply(false, translatable("Refused")),
        What::Entries(_) => request("AppendEntries"),
        What::Stored(Some(_)) | What::Restored(InstallOutcome::Covers { .. }) => {
            reply(true, translatable("Stored"))
        }
        What::Stored(None) | What::Restored(InstallOutcome::StaleTerm) => {
            reply(false, translatable("Refused"))
        }
        What::Snapshot(_) => request("InstallSnapshot"),
        What::Restored(InstallOutcome::Wants { .. }) => reply(true, translatable("Send more")),
        What::TakeOver => request(translatable("Take over")),
        What::Request(_) => request(translatable("Request")),
        What::Answer(answer) if answer.took_effect() => reply(true, translatable("Done")),
        What::Answer(_) => reply(false, translatable("Refused")),
    }
}

/// Groups the messages whose arrows share a caption (see `Fan`). `messages` must be in the order in which they were sent.
fn fans(messages: &[&Passage], layout: Layout, diagram: &SpaceTime, from: Time) -> Vec<Fan> {
    let mut fans: Vec<Fan> = Vec::new();
    for message in messages {
        let kind = kind_of(message);
        let hub = if kind.is_reply { message.to } else { message.from };
        let arrow = layout.arrow(message, from, diagram);
        match fans
            .iter_mut()
            .rfind(|fan| (fan.kind, fan.hub) == (kind, hub) && message.sent <= fan.last_sent + MAX_GAP)
        {
            Some(fan) => {
                fan.arrows.push(arrow);
                fan.last_sent = message.sent;
            }
            None => fans.push(Fan { kind, hub, last_sent: message.sent, arrows: vec![arrow] }),
        }
    }
    fans
}

/// The x coordinate at which an arrow crosses the height `y`, or `None` if it doesn't cross that height.
fn x_at([start, end]: [Vector; 2], y: f64) -> Option<f64> {
    let part = (y - start.y) / (end.y - start.y);
    (0.0..=1.0).contains(&part).then_some(start.x + (end.x - start.x) * part)
}

fn caption(words: &str, class: &'static str, center: impl Fn(f64) -> Vector) -> Caption {
    let half_width = LETTER * language::width(words) as f64 / 2.0;
    Caption { words: words.to_owned(), center: center(half_width), class, half_width }
}

/// The possible positions for the caption of a group of arrows. Each position is halfway between two lanes. It is to the left of the arrows
/// if they are requests, and to their right if they are replies.
fn places_beside(fan: &Fan, layout: Layout) -> Vec<Caption> {
    let beside = |lane: usize| {
        let y = layout.y(lane) + layout.pitch() / 2.0;
        let crossings =
            fan.arrows.iter().flat_map(|arrow| [y - LINE / 2.0, y, y + LINE / 2.0].map(|y| x_at(*arrow, y)));
        let (edge, side) = match fan.kind.is_reply {
            true => (crossings.flatten().reduce(f64::max)?, 1.0),
            false => (crossings.flatten().reduce(f64::min)?, -1.0),
        };
        Some(caption(translated(fan.kind.words), fan.kind.class, |half| {
            vector(edge + side * (half + MARGIN), y)
        }))
    };
    (0..layout.lanes() - 1).filter_map(beside).collect()
}

/// For each symbol that marks an election, a win or a commit, the two possible positions for its caption: below the symbol and above it.
fn places_of_marks(layout: Layout, diagram: &SpaceTime, from: Time) -> impl Iterator<Item = Vec<Caption>> {
    diagram.marks().filter(move |mark| from <= mark.moment.at).filter_map(move |mark| {
        let (server, words, class) = match mark.kind {
            SpaceTimeMarkKind::Election(server, _) => (server, tr!("Campaigns"), "asks"),
            SpaceTimeMarkKind::Leads(server, term) => (server, tr!("Won term {term}"), "asks"),
            SpaceTimeMarkKind::Commit(server, _) => (server, tr!("Committed"), "agrees"),
            SpaceTimeMarkKind::Deed { .. } | SpaceTimeMarkKind::Violation(_) => return None,
        };
        let x = layout.x(mark.moment.at, from);
        let y = layout.y(layout.lane(Endpoint::Server(server)));
        let distance = layout.pitch().min(2.0 * (LINE + MARGIN)) / 2.0;
        Some([y + distance, y - distance].map(|y| caption(&words, class, |_| vector(x, y))).into())
    })
}

/// Places the captions for a drawing that begins at the time `from`. No caption crosses any of the x coordinates in `edges`. Captions for
/// heartbeats are placed last, so they only get the space that is left.
pub(super) fn captions(
    messages: &[&Passage],
    layout: Layout,
    diagram: &SpaceTime,
    from: Time,
    edges: &[f64],
) -> Vec<Caption> {
    if MAX_ARROWS < messages.len() {
        return Vec::new();
    }
    let fans = fans(messages, layout, diagram, from);
    let of_fans = |is_routine: bool| {
        let fans = fans.iter().filter(move |fan| (fan.kind.class == "routine") == is_routine);
        fans.map(|fan| places_beside(fan, layout))
    };
    let crossings = |place: &Caption| {
        fans.iter().flat_map(|fan| &fan.arrows).filter(|arrow| place.is_crossed_by(**arrow)).count()
    };
    let mut captions: Vec<Caption> = Vec::new();
    for places in of_fans(false).chain(places_of_marks(layout, diagram, from)).chain(of_fans(true)) {
        let is_free = |place: &Caption| {
            let is_cut = edges.iter().any(|edge| (place.center.x - edge).abs() < place.half_width + MARGIN);
            !is_cut && !captions.iter().any(|other| other.overlaps(place))
        };
        let best = places.into_iter().filter(is_free).min_by_key(crossings);
        captions.extend(best);
    }
    captions
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::{Page, look, space_time, time};

    /// The captions of the diagram at the moment when the first leader has been elected.
    fn of_first_election(servers: u8, seed: u64) -> Vec<Caption> {
        let mut page = Page::new(&Options { servers, ..Options::default() }, seed, Vec::new());
        page.update(look::Command::Open(Tab::SpaceTime), &mut Vec::new());
        page.update(space_time::Command::Measure(540, 280), &mut Vec::new());
        while page.player.world().leader().is_none() || page.state::<space_time::State>().is_busy() {
            page.update(time::Command::NextEvent, &mut Vec::new());
        }
        let state = page.state::<space_time::State>();
        let (from, until) = state.drawing();
        let messages: Vec<&Passage> = state.messages_between(from, until).collect();
        captions(
            &messages,
            state.layout(page.player.world()),
            state.diagram().expect("it is open"),
            from,
            &[0.0],
        )
    }

    #[test]
    fn an_election_with_one_candidate_has_one_caption_for_its_requests_and_one_for_its_votes() {
        let captions = of_first_election(5, 7);
        for words in ["RequestVote", "Granted", "Won term 1"] {
            assert_eq!(
                captions.iter().filter(|caption| caption.words == words).count(),
                1,
                "{words}: {captions:?}"
            );
        }
    }

    #[test]
    fn no_caption_lies_on_another() {
        for (servers, seed) in
            [3, 5, 9].into_iter().flat_map(|servers| (1..20).map(move |seed| (servers, seed)))
        {
            let captions = of_first_election(servers, seed);
            assert!(!captions.is_empty());
            for (index, one) in captions.iter().enumerate() {
                for other in &captions[..index] {
                    let apart = one.center - other.center;
                    let beside = one.half_width + other.half_width;
                    assert!(beside <= apart.x.abs() || LINE <= apart.y.abs(), "{one:?} and {other:?}");
                }
            }
        }
    }
}
