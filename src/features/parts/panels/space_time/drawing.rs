//! Draws the static part of the diagram: the lanes, the message arrows, and the symbols and lines that mark events. All arrows of one kind
//! share a single SVG path, however many messages there are.

use experiment::{Passage, SpaceTime, SpaceTimeMarkKind, Stretch, What};
use player::account::words::of_action;
use raft::Term;
use sim::{Action, ClusterAction, Status};

use super::State;
use super::captions::{Caption, LETTER, captions};
use super::state::Layout;
use super::words::{action_of, change, note};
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
    pub(super) layout: Layout,
    /// The `SpaceTime::version` that this plot was drawn from.
    pub(super) version: u64,
    /// A note that tells the visitor what the plot leaves out. Empty if nothing is left out.
    pub(super) note: String,
    pub(super) picture: Drawn,
}

/// The arrows of all messages.
struct Arrows {
    /// One SVG path for each class in `ARROW_CLASSES`.
    paths: [String; ARROW_CLASSES.len()],
    /// The number of messages, and the number of arrows that are left after merging.
    counts: [usize; 2],
    /// Arrows of the same kind between the same two servers are merged if they are closer than this many pixels.
    gap: f64,
}

/// A bar on a server's lane, covering a period in which the server's status and term did not change.
struct LaneBar {
    x: f64,
    width: f64,
    lane: usize,
    stretch: Stretch,
}

/// A symbol on a server's lane that marks an election, a win, a commit or a change of status.
struct Symbol {
    x: f64,
    lane: usize,
    /// One of [`SYMBOL_CLASSES`].
    class: &'static str,
    words: String,
    term: Term,
}

/// A vertical line across all lanes that marks an action or a violation.
struct LaneMark {
    x: f64,
    /// The label of the line. Empty if there is no room for it.
    words: String,
    class: &'static str,
}

/// The CSS classes for the kinds of arrows. `lost` is for lost messages, which end in a cross. `under-way` is for messages that are still
/// in flight at the end of the diagram.
const ARROW_CLASSES: [&str; 7] = ["routine", "entries", "answers", "votes", "clients", "lost", "under-way"];
const LOST: usize = 5;
const UNDER_WAY: usize = 6;
/// The CSS classes for the kinds of symbols, from the least important to the most important.
const SYMBOL_CLASSES: [&str; 4] = ["commit", "election", "leads", "status"];

/// If there are more arrows than this, similar arrows are merged, because they couldn't be told apart.
const MAX_ARROWS: usize = 1_200;
/// If there are more arrows than this, they are drawn without arrowheads.
const MAX_HEADS: usize = 600;
/// The length of an arrowhead and half of its width, in pixels.
const HEAD: Option<(f64, f64)> = Some((7.0, 3.2));
/// Symbols that are closer than this would overlap.
const SYMBOL_WIDTH: f64 = 25.0;
/// Labels of actions that are closer than this would overlap.
const LABEL_WIDTH: f64 = 160.0;
/// The width of a time label on the axis, in pixels.
const TIME_WIDTH: f64 = 56.0;

/// Draws the static part of the diagram for the time range that `State::drawing` returns.
pub(super) fn drawing(cx: &FeatureContext<State>, diagram: &SpaceTime) -> Plot {
    let (from, until) = cx.state.drawing();
    let layout = cx.state.layout(cx.player.world());
    let (width, height) = (px(layout.x(until, from)), px(layout.height()));
    let cursor = (!cx.player.is_playing()).then(|| layout.x(cx.player.world().now(), from));
    // While playback is paused, the drawing doesn't scroll. Labels can then be placed so that they aren't cut off at the edges of the
    // visible part and don't overlap the cursor's label.
    let mut edges = vec![0.0];
    if cursor.is_some() {
        edges.extend([cx.state.from, cx.state.until()].map(|at| layout.x(at, from)));
    }
    let mut times = times(layout, from, until);
    let grid: String = times.iter().map(|(x, _)| format!("M{} 22V{height}", px(*x))).collect();
    times.retain(|(x, _)| {
        let is_cut = edges.iter().any(|edge| (x - edge).abs() < TIME_WIDTH / 2.0);
        !is_cut && cursor.is_none_or(|cursor| TIME_WIDTH < (x - cursor).abs())
    });
    let arrows = arrows(cx, diagram);
    let bars = bars(layout, diagram, from, until);
    let (lane_marks, symbols) = marks(layout, diagram, &cx.player.run, &bars, from, until);
    let messages: Vec<&Passage> = cx.state.messages_between(from, until).collect();
    // While the visitor views the causes of an event, the arrows involved are numbered and explained in a list, so captions aren't needed.
    let has_chain = cx.player.inspection.spotlight.story().is_some();
    let captions = if has_chain { Vec::new() } else { captions(&messages, layout, diagram, from, &edges) };
    // On the page, the lane names and the cursor are separate elements. They are repeated in this SVG so that a saved picture has them.
    let picture = html! {
        <svg class="drawing" aria-hidden="true" aria-label={translated("Space–time diagram")} width={width.clone()} height={height.clone()}>
            <defs>
                <pattern id="strip-hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                    <line class="hatch-line" y2="6" />
                </pattern>
            </defs>
            <path class="grid" d={grid} />
            for (x, time) in times {
                <text class="time" x={px(x)} y="12">{ time }</text>
            }
            <path class="life clients" d={format!("M0 {}H{width}", px(layout.y(layout.lanes() - 1)))} />
            { for bars.iter().map(|bar| draw_bar(layout, bar)) }
            for (class, path) in ARROW_CLASSES.iter().zip(&arrows.paths) {
                <path class={classes!("arrows", *class)} d={path.clone()} />
            }
            for LaneMark { x, words, class } in lane_marks {
                <g {class}>
                    <path d={format!("M{} 20V{height}", px(x))} />
                    if !words.is_empty() {
                        { action_label(x, words, &edges) }
                    }
                </g>
            }
            { for symbols.iter().map(|symbol| draw_symbol(layout, symbol)) }
            for Caption { center, words, class, .. } in captions {
                <text class={classes!("arrow-caption", class)} x={px(center.x)} y={px(center.y + 4.0)}>{ words }</text>
            }
            { chain(cx.player, layout, diagram, from) }
            if let Some(x) = cursor {
                <path class="cursor-line" d={format!("M{} 16V{height}", px(x))} />
            }
            for lane in 0..layout.lanes() {
                <text class="lane-name" x="3" y={px(layout.y(lane) - 8.0)}>
                    { if lane + 1 == layout.lanes() { tr!("clients") } else { format!("S{}", lane + 1) } }
                </text>
            }
        </svg>
    };
    let note = note(diagram, layout, arrows.counts, arrows.gap);
    Plot { from, until, layout, version: diagram.version(), note, picture: Drawn::new(picture) }
}

fn arrows(cx: &FeatureContext<State>, diagram: &SpaceTime) -> Arrows {
    let (from, until) = cx.state.drawing();
    let layout = cx.state.layout(cx.player.world());
    let messages: Vec<&Passage> = cx.state.messages_between(from, until).collect();
    let (mut drawn, mut gap) = (messages.clone(), 0.0);
    while MAX_ARROWS < drawn.len() && gap < 1_000.0 {
        gap = f64::max(2.0 * gap, 1.0);
        drawn = thinned(&messages, layout, from, gap);
    }
    let counts = [messages.len(), drawn.len()];
    let head = HEAD.filter(|_| drawn.len() <= MAX_HEADS);
    let mut paths: [String; ARROW_CLASSES.len()] = Default::default();
    for message in drawn {
        let line = layout.arrow(message, from, diagram);
        let class_index = if message.end.is_none() { UNDER_WAY } else { class_index(message) };
        draw_arrow(&mut paths[class_index], line, head.filter(|_| class_index != LOST));
        if class_index == LOST {
            cross(&mut paths[class_index], line[1]);
        }
    }
    Arrows { paths, counts, gap }
}

/// Computes the vertical lines for actions and violations, and the symbols on the lanes.
fn marks(
    layout: Layout,
    diagram: &SpaceTime,
    run: &Experiment,
    bars: &[LaneBar],
    from: Time,
    until: Time,
) -> (Vec<LaneMark>, Vec<Symbol>) {
    use SpaceTimeMarkKind::{Commit, Deed, Election, Leads, Violation};
    let (mut lane_marks, mut symbols) = (Vec::new(), Vec::new());
    for mark in diagram.marks().filter(|mark| from <= mark.moment.at && mark.moment.at <= until) {
        let x = layout.x(mark.moment.at, from);
        let mut symbol = |server: &ServerId, class, words, term: &Term| {
            symbols.push(Symbol { x, lane: usize::from(server.number()) - 1, class, words, term: *term });
        };
        match &mark.kind {
            Election(server, term) => symbol(server, "election", term.to_string(), term),
            Leads(server, term) => symbol(server, "leads", format!("★{term}"), term),
            Commit(server, index) => symbol(server, "commit", format!("✓{index}"), &Term::ZERO),
            Deed { by_scenario, .. } => {
                let words = action_of(mark, run).map(label_of).unwrap_or_default();
                add_mark(&mut lane_marks, x, &words, if *by_scenario { "line" } else { "deed" });
            }
            Violation(property) => add_mark(&mut lane_marks, x, translated(property.name()), "violation"),
        }
    }
    symbols.extend(bars.windows(2).filter_map(status));
    (lane_marks, without_overlaps(symbols))
}

/// Draws an action's label to the right of the vertical line at `x`. The label goes to the left instead if it would be cut off at one of
/// the x coordinates in `edges`.
fn action_label(x: f64, words: String, edges: &[f64]) -> Html {
    let width = LETTER * language::width(&words) as f64;
    let is_cut = edges.iter().any(|edge| x < *edge && *edge < x + width);
    let (x, anchor) = if is_cut { (x - 3.0, "end") } else { (x + 3.0, "start") };
    html! { <text x={px(x)} y="28" text-anchor={anchor}>{ words }</text> }
}

fn label_of(action: &Action) -> String {
    match action {
        Action::Cluster(ClusterAction::Request { operation, .. }) => text::operation(*operation),
        action => of_action(action, false),
    }
}

/// Adds a vertical line for an action or a violation. The label is omitted if it would overlap the previous label. The event list still
/// describes the action.
fn add_mark(lane_marks: &mut Vec<LaneMark>, x: f64, words: &str, class: &'static str) {
    const MAX_LABEL_CHARS: usize = 26;
    let last = lane_marks.iter().rfind(|lane_mark| !lane_mark.words.is_empty());
    let has_room = last.is_none_or(|last| LABEL_WIDTH <= x - last.x);
    let words = match language::width(words) {
        _ if !has_room => String::new(),
        ..=MAX_LABEL_CHARS => words.to_owned(),
        _ => {
            let mut start = words.to_owned();
            while MAX_LABEL_CHARS <= language::width(&start) {
                start.pop();
            }
            start + "…"
        }
    };
    lane_marks.push(LaneMark { x, words, class });
}

/// Thins out similar messages, meaning those with the same kind, sender and receiver. A message is dropped if its arrow starts less than
/// `gap` pixels after the previous similar arrow that was kept.
fn thinned<'a>(messages: &[&'a Passage], layout: Layout, from: Time, gap: f64) -> Vec<&'a Passage> {
    let lanes = layout.lanes();
    let mut last = vec![f64::MIN; ARROW_CLASSES.len() * lanes * lanes];
    let is_apart = |message: &&&Passage| {
        let index =
            (class_index(message) * lanes + layout.lane(message.from)) * lanes + layout.lane(message.to);
        let x = layout.x(message.sent, from);
        let is_apart = gap <= x - last[index];
        if is_apart {
            last[index] = x;
        }
        is_apart
    };
    messages.iter().filter(is_apart).copied().collect()
}

/// The kind of a message, as an index into [`ARROW_CLASSES`].
fn class_index(message: &Passage) -> usize {
    match message.what {
        _ if message.end.is_some_and(|end| end.lost.is_some()) => LOST,
        _ if message.is_routine => 0,
        What::Entries(_) | What::Snapshot(_) => 1,
        What::Stored(_) | What::Restored(_) => 2,
        What::AsksForVote { .. } | What::Votes(_) | What::TakeOver => 3,
        What::Request(_) | What::Answer(_) => 4,
    }
}

/// The symbol to draw between two consecutive bars if the server crashed, restarted, paused or resumed there.
fn status(pair: &[LaneBar]) -> Option<Symbol> {
    let [before, bar] = pair else { return None };
    let (symbol, _) = change(&before.stretch, &bar.stretch).filter(|_| before.lane == bar.lane)?;
    Some(Symbol { x: bar.x, lane: bar.lane, class: "status", words: symbol.to_owned(), term: Term::ZERO })
}

/// Where symbols overlap, keeps only the most important one. Among equally important symbols, keeps the latest.
fn without_overlaps(symbols: Vec<Symbol>) -> Vec<Symbol> {
    let weight = |symbol: &Symbol| SYMBOL_CLASSES.iter().position(|class| *class == symbol.class);
    let mut kept: Vec<Symbol> = Vec::new();
    for symbol in symbols {
        let near = kept
            .iter()
            .rposition(|known| known.lane == symbol.lane && (symbol.x - known.x).abs() < SYMBOL_WIDTH);
        match near {
            Some(index) if weight(&kept[index]) <= weight(&symbol) => kept[index] = symbol,
            Some(_) => {}
            None => kept.push(symbol),
        }
    }
    kept
}

fn bars(layout: Layout, diagram: &SpaceTime, from: Time, until: Time) -> Vec<LaneBar> {
    let mut bars: Vec<LaneBar> = Vec::new();
    for (lane, stretches) in diagram.lanes().iter().enumerate() {
        let first = stretches.partition_point(|stretch| stretch.since <= from).saturating_sub(1);
        let begun = stretches.iter().enumerate().skip(first);
        for (index, stretch) in begun.take_while(|(_, stretch)| stretch.since <= until) {
            let end = stretches.get(index + 1).map_or(until, |next| next.since).min(until);
            let x = layout.x(stretch.since.max(from), from);
            let width = layout.x(end, from) - x;
            // Skip a period that is too short to see, unless it is the last one in its lane.
            if 0.4 <= width || index + 1 == stretches.len() {
                bars.push(LaneBar { x, width, lane, stretch: *stretch });
            }
        }
    }
    bars
}

fn draw_bar(layout: Layout, LaneBar { x, width, lane, stretch }: &LaneBar) -> Html {
    draw_stretch(*x..x + width, layout.y(*lane), stretch)
}

/// Draws the bar for a period in which a server's status and term did not change. `part` is the range of x coordinates
/// that the period covers.
pub(super) fn draw_stretch(part: std::ops::Range<f64>, y: f64, stretch: &Stretch) -> Html {
    let half = if stretch.status == Status::Leader { 6.5 } else { 3.5 };
    let x = px(part.start);
    let width = px(part.end - part.start);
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
                <rect {x} {y} {width} {height} fill="url(#strip-hatch) none" />
            }
        </>
    }
}

fn draw_symbol(layout: Layout, Symbol { x, lane, class, words, term }: &Symbol) -> Html {
    let y = layout.y(*lane);
    let half = 4.0 + 3.4 * language::width(words) as f64;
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

/// The x coordinates and labels of the ticks on the time axis. The ticks are at round times, far enough apart for the labels to fit.
fn times(layout: Layout, from: Time, until: Time) -> Vec<(f64, String)> {
    const MIN_SPACING: f64 = 70.0;
    let spacing_us = layout.time(Time::ZERO, MIN_SPACING).as_micros();
    let mut steps = (3..).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)));
    let step = steps.find(|step| spacing_us <= *step).unwrap_or(spacing_us);
    let first = from.as_micros().div_ceil(step);
    let last = until.as_micros() / step;
    let at = |number: u64| Time::from_micros(number * step);
    (first..=last).map(|number| (layout.x(at(number), from), text::seconds(at(number)) + " s")).collect()
}

/// If the visitor is viewing the causes and effects of an event, draws the arrows of the messages involved. The arrows are numbered as in
/// the list below the diagram.
fn chain(player: &Player, layout: Layout, diagram: &SpaceTime, from: Time) -> Html {
    let Some(story) = player.inspection.spotlight.story() else {
        return Html::default();
    };
    let here = story.causes.len();
    let consequences = story.consequences(&player.run);
    let numbered = story.causes.iter().zip(1..).chain(consequences.iter().zip(here + 2..));
    let arrows = numbered.filter_map(|(step, number)| {
        let [a, b] = layout.arrow(diagram.message(step.message?)?, from, diagram);
        // Put the number slightly off the middle of the arrow, because the arrows of a broadcast cross in the middle.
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

/// The SVG path of a single arrow.
pub(super) fn arrow(line: [Vector; 2]) -> String {
    let mut path = String::new();
    draw_arrow(&mut path, line, HEAD);
    path
}

/// Two SVG paths for the messages that are in flight at the current time: the distance already traveled, and the distance remaining.
pub(super) fn in_flight(cx: &FeatureContext<State>) -> [String; 2] {
    let (mut traveled, mut remaining) = (String::new(), String::new());
    let (layout, from, now) = (cx.state.layout(cx.player.world()), cx.state.from, cx.player.world().now());
    let is_hidden = |id| cx.state.message(Some(id)).is_some_and(|known| !cx.state.shows(known));
    for (id, flight) in cx.player.world().flights() {
        let x = |at| layout.x(at, from);
        let (x0, x1, x_now) = (x(flight.sent), x(flight.arrives), x(now));
        if is_hidden(id) || x1.max(x_now) < 0.0 || f64::from(layout.width) < x0 {
            continue;
        }
        let [y0, y1] = [flight.packet.from(), flight.packet.to()].map(|end| layout.y(layout.lane(end)));
        // A held message stays at the position where it was put on hold.
        let x_here = flight.held.map_or(x_now, x).min(x1);
        let part = if x1 <= x0 { 1.0 } else { ((x_here - x0) / (x1 - x0)).clamp(0.0, 1.0) };
        let here = Vector { x: x_here, y: y0 + (y1 - y0) * part };
        draw_arrow(&mut traveled, [Vector { x: x0, y: y0 }, here], None);
        let is_late = flight.held.is_some() || x1 < x_now;
        let bound = if is_late { Vector { x: x_now, y: here.y } } else { Vector { x: x1, y: y1 } };
        draw_arrow(&mut remaining, [here, bound], None);
    }
    [traveled, remaining]
}

pub(super) fn cross(path: &mut String, Vector { x, y }: Vector) {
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

    /// A page with the diagram open, after the cluster has run for this many seconds.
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

    /// Runs animation frames until the diagram has collected all events in its visible part.
    fn wait_for_events(page: &mut Page) {
        while page.state::<State>().is_busy() {
            update(page, Command::Time(time::Command::Pass(0)));
        }
    }

    #[test]
    fn every_message_has_an_arrow_and_a_lost_one_has_a_cross() {
        let mut page = page(2);
        let crash = |server| sim::Action::Server(server, sim::ServerAction::Crash);
        let leader = page.player.world().leader().expect("two seconds are enough");
        let other = page.player.world().hosts().iter().map(sim::Host::id).find(|id| *id != leader).unwrap();
        page.act(crash(other));
        update(&mut page, Command::Time(time::Command::Play));
        update(&mut page, Command::Time(time::Command::Pass(10_000)));
        update(&mut page, Command::Time(time::Command::Pause));
        wait_for_events(&mut page);
        let diagram = page.state::<State>().diagram().expect("it is open");
        let arrows = arrows(&page.view_context().for_feature(), diagram);
        assert_eq!(arrows.counts[0], arrows.counts[1]);
        let lines = |path: &str| path.matches('M').count();
        assert_eq!(lines(&arrows.paths[LOST]) % 3, 0, "a line and a cross each");
        assert!(0 < lines(&arrows.paths[LOST]) && 0 < lines(&arrows.paths[0]));
        let (layout, (from, until)) =
            (page.state::<State>().layout(page.player.world()), page.state::<State>().drawing());
        let bars = bars(layout, diagram, from, until);
        let (lane_marks, symbols) = marks(layout, diagram, &page.player.run, &bars, from, until);
        assert!(
            lane_marks.iter().any(|lane_mark| lane_mark.words.starts_with(&format!("{other} crashes"))
                && lane_mark.class == "deed")
        );
        let lane = usize::from(other.number()) - 1;
        assert!(bars.iter().any(|bar| bar.lane == lane && bar.stretch.status == Status::Crashed));
        assert!(symbols.iter().any(|symbol| symbol.lane == lane && symbol.words == "✕"));
    }

    #[test]
    fn too_many_messages_are_thinned_with_a_note() {
        let mut page = page(40);
        for _ in 0..8 {
            update(&mut page, Command::SpaceTime(space_time::Command::ZoomOut));
        }
        wait_for_events(&mut page);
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
