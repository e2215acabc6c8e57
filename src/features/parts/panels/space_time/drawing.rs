//! The static part of the diagram: lanes, arrows and marks. All arrows of a kind share one path, however
//! many messages there are.

use experiment::{Passage, SpaceTime, SpaceTimeMarkKind, Stretch, What};
use raft::Term;
use sim::Status;

use super::State;
use super::state::Sheet;
use super::words::{change, note};
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::text::thousandths as px;
use crate::ui::Drawn;
use crate::ui::point::{Vector, draw_arrow};

/// The static part of the diagram.
#[derive(PartialEq)]
pub(crate) struct Plot {
    pub(super) from: Time,
    pub(super) until: Time,
    pub(super) sheet: Sheet,
    /// The version of the events that it was drawn from.
    pub(super) version: u64,
    /// What it leaves out, if anything.
    pub(super) note: String,
    pub(super) picture: Drawn,
}

/// The arrows of all messages.
struct Arrows {
    /// A path for each kind.
    paths: [String; CLASSES.len()],
    /// The number of messages, and the number of arrows.
    counts: [usize; 2],
    /// Arrows between the same two servers that are closer than this are merged.
    gap: f64,
}

/// A period in which a server did not change.
struct LaneBar {
    x: f64,
    width: f64,
    lane: usize,
    stretch: Stretch,
}

/// A symbol on a lane.
struct Sign {
    x: f64,
    lane: usize,
    /// One of [`SIGNS`].
    class: &'static str,
    words: String,
    term: Term,
}

/// An action or a violation.
struct LaneMark {
    x: f64,
    /// A label, if there is room for it.
    words: String,
    class: &'static str,
}

/// The kinds of arrows in the style sheet. The last two are crosses for lost messages, and messages that are
/// still in flight at the end of the diagram.
const CLASSES: [&str; 7] = ["routine", "entries", "answers", "votes", "clients", "lost", "under-way"];
const LOST: usize = 5;
const UNDER_WAY: usize = 6;
/// The kinds of symbols in the style sheet, the most important one last.
const SIGNS: [&str; 4] = ["commit", "election", "leads", "status"];

/// More arrows than this cannot be told apart.
const MAX_ARROWS: usize = 1_200;
/// With more arrows than this, they have no heads.
const MAX_HEADS: usize = 600;
/// The length of a head, and half its width.
const HEAD: Option<(f64, f64)> = Some((7.0, 3.2));
/// Symbols that are closer than this would overlap.
const SIGN_WIDTH: f64 = 25.0;
/// The same for the labels of actions.
const WORDS_WIDTH: f64 = 96.0;

/// The current drawing.
pub(super) fn drawing(cx: &FeatureContext<State>, diagram: &SpaceTime) -> Plot {
    let (from, until) = cx.state.drawing();
    let sheet = cx.state.sheet(cx.player.world());
    let (width, height) = (px(sheet.x(until, from)), px(sheet.height()));
    let times = times(sheet, from, until);
    let grid: String = times.iter().map(|(x, _)| format!("M{} 22V{height}", px(*x))).collect();
    let arrows = arrows(cx, diagram);
    let bars = bars(sheet, diagram, from, until);
    let (deeds, signs) = marks(sheet, diagram, &bars, from, until);
    // On the page, names and cursor are separate elements. A saved picture includes them here.
    let cursor = (!cx.player.is_playing()).then(|| px(sheet.x(cx.player.world().now(), from)));
    let picture = html! {
        <svg class="drawing" aria-hidden="true" width={width.clone()} height={height.clone()}>
            <defs>
                <pattern id="strip-hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                    <line class="hatch-line" y2="6" />
                </pattern>
            </defs>
            <path class="grid" d={grid} />
            for (x, time) in times {
                <text class="time" x={px(x)} y="12">{ time }</text>
            }
            <path class="life clients" d={format!("M0 {}H{width}", px(sheet.y(sheet.lanes() - 1)))} />
            { for bars.iter().map(|bar| draw_bar(sheet, bar)) }
            for (class, path) in CLASSES.iter().zip(&arrows.paths) {
                <path class={classes!("arrows", *class)} d={path.clone()} />
            }
            for LaneMark { x, words, class } in deeds {
                <g {class}>
                    <path d={format!("M{} 20V{height}", px(x))} />
                    if !words.is_empty() {
                        <text x={px(x + 3.0)} y="28">{ words }</text>
                    }
                </g>
            }
            { for signs.iter().map(|sign| draw_sign(sheet, sign)) }
            { chain(cx.player, sheet, diagram, from) }
            if let Some(x) = cursor {
                <path class="cursor-line" d={format!("M{x} 16V{height}")} />
            }
            for lane in 0..sheet.lanes() {
                <text class="lane-name" x="3" y={px(sheet.y(lane) - 8.0)}>
                    { if lane + 1 == sheet.lanes() { "clients".to_owned() } else { format!("S{}", lane + 1) } }
                </text>
            }
        </svg>
    };
    let note = note(diagram, sheet, arrows.counts, arrows.gap);
    Plot { from, until, sheet, version: diagram.version(), note, picture: Drawn::new(picture) }
}

fn arrows(cx: &FeatureContext<State>, diagram: &SpaceTime) -> Arrows {
    let (from, until) = cx.state.drawing();
    let sheet = cx.state.sheet(cx.player.world());
    let messages: Vec<&Passage> = cx.state.messages_between(from, until).collect();
    let (mut drawn, mut gap) = (messages.clone(), 0.0);
    while MAX_ARROWS < drawn.len() && gap < 1_000.0 {
        gap = f64::max(2.0 * gap, 1.0);
        drawn = thinned(&messages, sheet, from, gap);
    }
    let counts = [messages.len(), drawn.len()];
    let head = HEAD.filter(|_| drawn.len() <= MAX_HEADS);
    let mut paths: [String; CLASSES.len()] = Default::default();
    for message in drawn {
        let line = sheet.arrow(message, from, diagram);
        let sort = if message.end.is_none() { UNDER_WAY } else { sort(message) };
        draw_arrow(&mut paths[sort], line, head.filter(|_| sort != LOST));
        if sort == LOST {
            cross(&mut paths[sort], line[1]);
        }
    }
    Arrows { paths, counts, gap }
}

/// The lines for actions and violations, and the symbols.
fn marks(
    sheet: Sheet,
    diagram: &SpaceTime,
    bars: &[LaneBar],
    from: Time,
    until: Time,
) -> (Vec<LaneMark>, Vec<Sign>) {
    use SpaceTimeMarkKind::{Commit, Deed, Election, Leads, Violation};
    let (mut deeds, mut signs) = (Vec::new(), Vec::new());
    for mark in diagram.marks().filter(|mark| from <= mark.moment.at && mark.moment.at <= until) {
        let x = sheet.x(mark.moment.at, from);
        let mut sign = |server: &ServerId, class, words, term: &Term| {
            signs.push(Sign { x, lane: usize::from(server.number()) - 1, class, words, term: *term });
        };
        match &mark.kind {
            Election(server, term) => sign(server, "election", term.to_string(), term),
            Leads(server, term) => sign(server, "leads", format!("★{term}"), term),
            Commit(server, index) => sign(server, "commit", format!("✓{index}"), &Term::ZERO),
            Deed { words, by_scenario: true } => place_deed(&mut deeds, x, words, "line"),
            Deed { words, by_scenario: false } => place_deed(&mut deeds, x, words, "deed"),
            Violation(property) => place_deed(&mut deeds, x, property.name(), "violation"),
        }
    }
    signs.extend(bars.windows(2).filter_map(status));
    (deeds, apart(signs))
}

/// Adds a line for an action. Its label is left out if it would overlap another one; the list has it.
fn place_deed(deeds: &mut Vec<LaneMark>, x: f64, words: &str, class: &'static str) {
    const MAX_LABEL_CHARS: usize = 22;
    let last = deeds.iter().rfind(|deed| !deed.words.is_empty());
    let has_room = last.is_none_or(|last| WORDS_WIDTH <= x - last.x);
    let words = match words.chars().count() {
        _ if !has_room => String::new(),
        ..=MAX_LABEL_CHARS => words.to_owned(),
        _ => words.chars().take(MAX_LABEL_CHARS - 1).chain(['…']).collect(),
    };
    deeds.push(LaneMark { x, words, class });
}

/// Removes messages of the same kind between the same two servers if they are closer than a gap.
fn thinned<'a>(messages: &[&'a Passage], sheet: Sheet, from: Time, gap: f64) -> Vec<&'a Passage> {
    let lanes = sheet.lanes();
    let mut last = vec![f64::MIN; CLASSES.len() * lanes * lanes];
    let is_apart = |message: &&&Passage| {
        let place = (sort(message) * lanes + sheet.lane(message.from)) * lanes + sheet.lane(message.to);
        let x = sheet.x(message.sent, from);
        let is_apart = gap <= x - last[place];
        if is_apart {
            last[place] = x;
        }
        is_apart
    };
    messages.iter().filter(is_apart).copied().collect()
}

/// The kind of a message, as an index into [`CLASSES`].
fn sort(message: &Passage) -> usize {
    match message.what {
        _ if message.end.is_some_and(|end| end.lost.is_some()) => LOST,
        _ if message.is_routine => 0,
        What::Entries(_) | What::Snapshot => 1,
        What::Stored(_) | What::Restored(_) => 2,
        What::AsksForVote { .. } | What::Votes(_) | What::TakeOver => 3,
        What::Request | What::Answer(_) => 4,
    }
}

/// A symbol where a server has crashed, restarted, paused or resumed.
fn status(pair: &[LaneBar]) -> Option<Sign> {
    let [before, bar] = pair else { return None };
    let (sign, _) = change(&before.stretch, &bar.stretch).filter(|_| before.lane == bar.lane)?;
    Some(Sign { x: bar.x, lane: bar.lane, class: "status", words: sign.to_owned(), term: Term::ZERO })
}

/// Keeps the most important of overlapping symbols, and the latest of equals.
fn apart(signs: Vec<Sign>) -> Vec<Sign> {
    let weight = |sign: &Sign| SIGNS.iter().position(|class| *class == sign.class);
    let mut kept: Vec<Sign> = Vec::new();
    for sign in signs {
        let near =
            kept.iter().rposition(|known| known.lane == sign.lane && (sign.x - known.x).abs() < SIGN_WIDTH);
        match near {
            Some(place) if weight(&kept[place]) <= weight(&sign) => kept[place] = sign,
            Some(_) => {}
            None => kept.push(sign),
        }
    }
    kept
}

fn bars(sheet: Sheet, diagram: &SpaceTime, from: Time, until: Time) -> Vec<LaneBar> {
    let mut bars: Vec<LaneBar> = Vec::new();
    for (lane, stretches) in diagram.lanes().iter().enumerate() {
        let first = stretches.partition_point(|stretch| stretch.since <= from).saturating_sub(1);
        let begun = stretches.iter().enumerate().skip(first);
        for (place, stretch) in begun.take_while(|(_, stretch)| stretch.since <= until) {
            let end = stretches.get(place + 1).map_or(until, |next| next.since).min(until);
            let x = sheet.x(stretch.since.max(from), from);
            let width = sheet.x(end, from) - x;
            // A period that is too short to see is left out, and the next one starts in its place.
            if 0.4 <= width || place + 1 == stretches.len() {
                bars.push(LaneBar { x, width, lane, stretch: *stretch });
            }
        }
    }
    bars
}

fn draw_bar(sheet: Sheet, LaneBar { x, width, lane, stretch }: &LaneBar) -> Html {
    let half = if stretch.status == Status::Leader { 6.5 } else { 3.5 };
    let (x, width, y) = (px(*x), px(*width), sheet.y(*lane));
    if stretch.status == Status::Crashed {
        return html! { <path class="life crashed" d={format!("M{x} {}h{width}", px(y))} /> };
    }
    let (name, is_paused) = (stretch.status.name(), stretch.is_paused);
    let class = classes!("life", name, is_paused.then_some("paused"), term_class(stretch.term));
    let (y, height) = (px(y - half), px(2.0 * half));
    html! {
        <>
            <rect {class} x={x.clone()} y={y.clone()} width={width.clone()} height={height.clone()} />
            if is_paused {
                <rect {x} {y} {width} {height} fill="url(#strip-hatch)" />
            }
        </>
    }
}

fn draw_sign(sheet: Sheet, Sign { x, lane, class, words, term }: &Sign) -> Html {
    let y = sheet.y(*lane);
    let half = 4.0 + 3.4 * words.chars().count() as f64;
    let shape = match *class {
        "election" => format!("M{} {}l12 -12l12 12l-12 12z", px(x - 12.0), px(y)),
        _ => format!("M{} {}h{w}v15h-{w}z", px(x - half), px(y - 7.5), w = px(2.0 * half)),
    };
    html! {
        <g class={classes!("strip-sign", *class, term_class(*term))}>
            <path d={shape} />
            <text x={px(*x)} y={px(y + 4.0)}>{ words }</text>
        </g>
    }
}

/// Round times that are far enough apart for their labels.
fn times(sheet: Sheet, from: Time, until: Time) -> Vec<(f64, String)> {
    const ROOM: f64 = 62.0;
    let room_us = sheet.time(Time::ZERO, ROOM).as_micros();
    let mut steps = (3..).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)));
    let step = steps.find(|step| room_us <= *step).unwrap_or(room_us);
    let first = from.as_micros().div_ceil(step);
    let last = until.as_micros() / step;
    let at = |number: u64| Time::from_micros(number * step);
    (first..=last).map(|number| (sheet.x(at(number), from), text::seconds(at(number)))).collect()
}

/// The arrows of the causes and effects, with the numbers of the list below the diagram.
fn chain(player: &Player, sheet: Sheet, diagram: &SpaceTime, from: Time) -> Html {
    let Some(story) = player.spotlight.story() else {
        return Html::default();
    };
    let here = story.causes.len();
    let consequences = story.consequences(&player.run);
    let numbered = story.causes.iter().zip(1..).chain(consequences.iter().zip(here + 2..));
    let arrows = numbered.filter_map(|(step, number)| {
        let [a, b] = sheet.arrow(diagram.message(step.message?)?, from, diagram);
        // Not in the middle, where the arrows of a broadcast cross.
        let at = a.towards(b, 0.42);
        Some(html! {
            <g class="told">
                <path d={arrow([a, b])} />
                <circle cx={px(at.x)} cy={px(at.y)} r="9" />
                <text x={px(at.x)} y={px(at.y + 4.0)}>{ number }</text>
            </g>
        })
    });
    arrows.collect()
}

/// The path of a single arrow.
pub(super) fn arrow(line: [Vector; 2]) -> String {
    let mut path = String::new();
    draw_arrow(&mut path, line, HEAD);
    path
}

/// Messages in flight at the cursor: the part of the way behind them, and the part ahead.
pub(super) fn flying(cx: &FeatureContext<State>) -> [String; 2] {
    let (mut come, mut to_go) = (String::new(), String::new());
    let (sheet, from, now) = (cx.state.sheet(cx.player.world()), cx.state.from, cx.player.world().now());
    let is_hidden = |id| cx.state.message(Some(id)).is_some_and(|known| !cx.state.shows(known));
    for (id, flight) in cx.player.world().flights() {
        let x = |at| sheet.x(at, from);
        let (x0, x1, x_now) = (x(flight.sent), x(flight.arrives), x(now));
        if is_hidden(id) || x1.max(x_now) < 0.0 || f64::from(sheet.width) < x0 {
            continue;
        }
        let [y0, y1] = [flight.packet.from(), flight.packet.to()].map(|end| sheet.y(sheet.lane(end)));
        // A held message stays where it was.
        let x_here = flight.held.map_or(x_now, x).min(x1);
        let part = if x1 <= x0 { 1.0 } else { ((x_here - x0) / (x1 - x0)).clamp(0.0, 1.0) };
        let here = Vector { x: x_here, y: y0 + (y1 - y0) * part };
        draw_arrow(&mut come, [Vector { x: x0, y: y0 }, here], None);
        let is_late = flight.held.is_some() || x1 < x_now;
        let bound = if is_late { Vector { x: x_now, y: here.y } } else { Vector { x: x1, y: y1 } };
        draw_arrow(&mut to_go, [here, bound], None);
    }
    [come, to_go]
}

fn cross(path: &mut String, Vector { x, y }: Vector) {
    const ARM: f64 = 4.0;
    draw_arrow(path, [Vector { x: x - ARM, y: y - ARM }, Vector { x: x + ARM, y: y + ARM }], None);
    draw_arrow(path, [Vector { x: x - ARM, y: y + ARM }, Vector { x: x + ARM, y: y - ARM }], None);
}

#[cfg(test)]
mod tests {
    use player::Speed;

    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::{Page, look, space_time, time};

    fn update(page: &mut Page, action: Command) {
        page.update(action, &mut Vec::new());
    }

    /// A cluster after this many seconds, with the diagram open.
    fn page(seconds: u64) -> Page {
        let mut page = Page::new(&Options { servers: 5, ..Options::default() }, 1, Vec::new());
        update(&mut page, Command::Look(look::Command::Open(Tab::SpaceTime)));
        update(&mut page, Command::Time(time::Command::SetSpeed(Speed::parse("10").unwrap())));
        for _ in 0..seconds {
            update(&mut page, Command::Time(time::Command::Pass(100_000)));
        }
        update(&mut page, Command::Time(time::Command::Pause));
        page
    }

    /// Waits for all events of the visible part.
    fn known(page: &mut Page) {
        while page.state::<State>().is_busy() {
            update(page, Command::Time(time::Command::Pass(0)));
        }
    }

    #[test]
    fn every_message_has_an_arrow_and_a_lost_one_has_a_cross() {
        let mut page = page(2);
        let crash = |server| sim::Action::Server(server, sim::ServerAction::Crash);
        let leader = page.world().leader().expect("two seconds are enough");
        let other = page.world().hosts().iter().map(sim::Host::id).find(|id| *id != leader).unwrap();
        page.act(crash(other));
        update(&mut page, Command::Time(time::Command::Play));
        update(&mut page, Command::Time(time::Command::Pass(10_000)));
        update(&mut page, Command::Time(time::Command::Pause));
        known(&mut page);
        let diagram = page.state::<State>().diagram().expect("it is open");
        let arrows = arrows(&page.view_context().for_feature(), diagram);
        assert_eq!(arrows.counts[0], arrows.counts[1]);
        let lines = |path: &str| path.matches('M').count();
        assert_eq!(lines(&arrows.paths[LOST]) % 3, 0, "a line and a cross each");
        assert!(0 < lines(&arrows.paths[LOST]) && 0 < lines(&arrows.paths[0]));
        let (sheet, (from, until)) =
            (page.state::<State>().sheet(page.world()), page.state::<State>().drawing());
        let bars = bars(sheet, diagram, from, until);
        let (deeds, signs) = marks(sheet, diagram, &bars, from, until);
        assert!(deeds.iter().any(|deed| deed.words == format!("crash {other}") && deed.class == "deed"));
        let lane = usize::from(other.number()) - 1;
        assert!(bars.iter().any(|bar| bar.lane == lane && bar.stretch.status == Status::Crashed));
        assert!(signs.iter().any(|sign| sign.lane == lane && sign.words == "✕"));
    }

    #[test]
    fn too_many_messages_are_thinned_with_a_note() {
        let mut page = page(40);
        for _ in 0..8 {
            update(&mut page, Command::SpaceTime(space_time::Command::ZoomOut));
        }
        known(&mut page);
        let diagram = page.state::<State>().diagram().expect("it is open");
        let arrows = arrows(&page.view_context().for_feature(), diagram);
        let [all, drawn] = arrows.counts;
        assert!(MAX_ARROWS < all && drawn <= MAX_ARROWS && 100 < drawn, "{all} {drawn}");
        let note = drawing(&page.view_context().for_feature(), diagram).note;
        assert!(note.contains("messages shown as") && note.contains("arrows."), "{note}");
        let length: usize = arrows.paths.iter().map(String::len).sum();
        assert!(length < 60 * MAX_ARROWS, "{length}");
    }
}
