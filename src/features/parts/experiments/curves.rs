//! The diagram of an experiment.

use trials::{Chance, Point, Survey, Unit};

use super::decision::PastChances;
use crate::features::prelude::*;
use crate::features::{experiments, time};
use crate::ui::use_width;

/// The longest coordinate. A diagram has no size of its own.
const WHOLE: u64 = 10_000;
/// The times at the ends of the axis for times without a leader. It is logarithmic, because they differ so much.
const TIMES_US: [u64; 2] = [50_000, 20_000_000];

/// A diagram.
#[derive(PartialEq, Debug)]
pub(super) struct Diagram {
    lines: Vec<Polyline>,
    /// The places on both axes, with their names.
    across: Vec<(u64, String)>,
    up: Vec<(u64, String)>,
    /// What the axes show.
    names: [String; 2],
    /// What a click on a point does.
    how: &'static str,
}

/// A curve.
#[derive(PartialEq, Debug)]
struct Polyline {
    name: String,
    path: Vec<(u64, u64)>,
    dots: Vec<Dot>,
}

/// A point that tells its value and leads to one of its runs.
#[derive(PartialEq, Debug)]
struct Dot {
    at: (u64, u64),
    words: String,
    opens: Command,
}

impl Diagram {
    pub(super) fn new(survey: &Survey) -> Diagram {
        match survey.question().varies() {
            None => distributions(survey),
            Some(varies) => averages(survey, varies),
        }
    }

    /// How likely an outcome was at earlier moments.
    pub(super) fn of_chances(decision: &PastChances) -> Diagram {
        let known = decision.chances.known();
        let at = |chance: &Chance| chance.moment.at.as_micros();
        let [from, until] = [known.first(), known.last()].map(|chance| chance.map_or(0, at));
        let x = |at: u64| (at - from) * WHOLE / (until - from).max(1);
        let dot = |chance: &Chance| Dot {
            at: (x(at(chance)), chance.permille * WHOLE / 1_000),
            words: format!("{} s: {}", text::seconds(chance.moment.at), Unit::Share.show(chance.permille)),
            opens: time::Command::GoTo(chance.moment).into(),
        };
        let dots: Vec<Dot> = known.iter().map(dot).collect();
        let tick = |part: u64| {
            let at = from + part * (until - from) / 4;
            (x(at), format!("{} s", text::seconds(Time::from_micros(at))))
        };
        let path = dots.iter().map(|dot| dot.at).collect();
        Diagram {
            lines: vec![Polyline { name: decision.outcome.clone(), path, dots }],
            across: if until == from { Vec::new() } else { (0..=4).map(tick).collect() },
            up: [0, 1, 2].map(|half| (half * WHOLE / 2, Unit::Share.show(half * 500))).into(),
            names: ["time of the run".to_owned(), "chance".to_owned()],
            how: "Select a point to read its value. Click it to go there.",
        }
    }
}

const OPENS: &str = "Select a point to read its value. Click it to open one of its runs.";

/// For each time, the share of runs that took no longer (Figure 16).
fn distributions(survey: &Survey) -> Diagram {
    const TOLD: [(u64, &str); 2] = [(500, "half"), (900, "90 %")];
    let question = survey.question();
    let line = |(place, curve): (usize, &trials::Curve)| {
        let point = &curve.points[0];
        let count = point.values.len() as u64;
        let mut path = Vec::new();
        for ((value, _), share) in point.values.iter().zip(1..).filter(|((value, _), _)| *value < TIMES_US[1])
        {
            path.push((time(*value), (share - 1) * WHOLE / count));
            path.push((time(*value), share * WHOLE / count));
        }
        let dot = |(share, name): (u64, &str)| {
            let value = point.quantile(share).filter(|value| *value < TIMES_US[1])?;
            Some(Dot {
                at: (time(value), share * WHOLE / 1_000),
                words: format!("{}: {name} of the runs within {}", curve.name, question.unit().show(value)),
                opens: open(place, 0, point, share),
            })
        };
        Polyline { name: curve.name.clone(), path, dots: TOLD.into_iter().filter_map(dot).collect() }
    };
    let across = [100, 200, 500, 1_000, 2_000, 5_000, 10_000]
        .map(|ms: u64| (time(1_000 * ms), Unit::Time.show(1_000 * ms)));
    Diagram {
        lines: survey.curves().iter().enumerate().map(line).collect(),
        across: across.into(),
        up: vec![(0, "0".to_owned()), (WHOLE / 2, "half".to_owned()), (WHOLE, "all".to_owned())],
        names: [question.measures().to_owned(), "runs".to_owned()],
        how: OPENS,
    }
}

/// The average at each point.
fn averages(survey: &Survey, varies: &str) -> Diagram {
    let question = survey.question();
    let points = || survey.curves().iter().flat_map(|curve| &curve.points);
    let most = match question.unit() {
        Unit::Share => 1_000,
        // A round number of 20 ms.
        Unit::Time => points().filter_map(Point::average).max().unwrap_or(0).div_ceil(20_000).max(1) * 20_000,
    };
    let steps = survey.curves().first().map_or(1, |curve| curve.points.len() as u64 - 1).max(1);
    let x = |place: usize| place as u64 * WHOLE / steps;
    let line = |(number, curve): (usize, &trials::Curve)| {
        let dot = |(place, point): (usize, &Point)| {
            let average = point.average()?;
            let (value, at) = (question.unit().show(average), question.place(point.at));
            Some(Dot {
                at: (x(place), average * WHOLE / most),
                words: format!("{}, {varies} {at}: {value} {}", curve.name, question.measures()),
                opens: open(number, place, point, 500),
            })
        };
        let dots: Vec<Dot> = curve.points.iter().enumerate().filter_map(dot).collect();
        Polyline { name: curve.name.clone(), path: dots.iter().map(|dot| dot.at).collect(), dots }
    };
    let across = survey.curves().first().into_iter().flat_map(|curve| &curve.points).enumerate();
    Diagram {
        lines: survey.curves().iter().enumerate().map(line).collect(),
        across: across.map(|(place, point)| (x(place), question.place(point.at))).collect(),
        up: [0, 1, 2].map(|half| (half * WHOLE / 2, question.unit().show(half * most / 2))).into(),
        names: [varies.to_owned(), question.measures().to_owned()],
        how: OPENS,
    }
}

/// Opens the run whose value is at this share of all values.
fn open(curve: usize, point: usize, of: &Point, permille: u64) -> Command {
    experiments::Command::OpenTrial(curve, point, of.run_at(permille).unwrap_or(1)).into()
}

/// The place of a time on the logarithmic axis.
fn time(us: u64) -> u64 {
    let [first, last] = TIMES_US.map(logarithm);
    (logarithm(us.max(TIMES_US[0])) - first) * WHOLE / (last - first)
}

/// The binary logarithm in 1024ths, without the browser's functions for floats.
fn logarithm(value: u64) -> u64 {
    let whole = u64::from(value.ilog2());
    // From 1 to 2, in units of 2⁻³¹.
    let mut rest = (value << 31) >> whole;
    let mut parts = 0;
    for _ in 0..10 {
        rest = (rest * rest) >> 31;
        parts *= 2;
        if 2 << 31 <= rest {
            rest /= 2;
            parts += 1;
        }
    }
    whole * 1_024 + parts
}

// ── Drawing ──

/// The size without the axes, and their margins.
const HEIGHT: u64 = 210;
const LEFT: u64 = 52;
const RIGHT: u64 = 24;
const TOP: u64 = 22;
/// Below the horizontal axis: its names, and then a row for each pair of curves.
const BELOW: u64 = 40;
const ROW: u64 = 18;

#[derive(PartialEq, Properties)]
pub(super) struct CurvesProps {
    pub(super) diagram: Rc<Diagram>,
    pub(super) on: Callback<Command>,
}

/// The point whose value is shown.
type ChosenPoint = UseStateHandle<Option<usize>>;

/// The diagram. Arrow keys move from point to point, and Enter opens a run.
#[component]
pub(super) fn Curves(CurvesProps { diagram, on }: &CurvesProps) -> Html {
    let (node, chosen) = (use_node_ref(), use_state_eq(|| None::<usize>));
    let width = use_width(&node, 500);
    let dots: Vec<&Dot> = diagram.lines.iter().flat_map(|line| &line.dots).collect();
    let told = (*chosen).and_then(|place| dots.get(place));
    let (place, count, open) = (chosen.clone(), dots.len().max(1), on.clone());
    let opens = told.map(|dot| dot.opens.clone());
    let onkeydown = move |event: KeyboardEvent| {
        match &*event.key() {
            "ArrowRight" | "ArrowDown" => place.set(Some(place.map_or(0, |at| (at + 1) % count))),
            "ArrowLeft" | "ArrowUp" => place.set(Some(place.map_or(0, |at| (at + count - 1) % count))),
            "Enter" if place.is_some() => opens.iter().for_each(|opens| open.emit(opens.clone())),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    };
    let choose = chosen.setter();
    let onpointerleave = move |_: PointerEvent| choose.set(None);
    html! {
        <div class="curves" ref={node} tabindex="0" role="application" aria-label="Diagram: use the arrow keys to read its points, and Enter for the same as a click"
            {onkeydown} {onpointerleave}>
            { draw(diagram, width.saturating_sub(LEFT + RIGHT).max(100), &chosen, on) }
            <p class="reading" aria-live="polite">
                { told.map_or(diagram.how, |dot| &dot.words) }
            </p>
        </div>
    }
}

fn draw(diagram: &Diagram, width: u64, chosen: &ChosenPoint, on: &Callback<Command>) -> Html {
    let x = |at: u64| LEFT + at * width / WHOLE;
    let y = |at: u64| TOP + HEIGHT - at.min(WHOLE) * HEIGHT / WHOLE;
    let points =
        |line: &Polyline| line.path.iter().map(|at| format!("{},{} ", x(at.0), y(at.1))).collect::<String>();
    let rows = diagram.lines.len().div_ceil(2) as u64;
    let (right, bottom) = (x(WHOLE), y(0));
    let size = format!("0 0 {} {}", right + RIGHT, bottom + BELOW + rows * ROW);
    let mut places = 0..;
    let mut draw_dot = |dot: &Dot| {
        let (x, y) = (x(dot.at.0).to_string(), y(dot.at.1).to_string());
        let (place, choose) = (places.next(), chosen.setter());
        let class = classes!("dot", (**chosen == place).then_some("chosen"));
        let onpointerenter = move |_: PointerEvent| choose.set(place);
        html! {
            <g {class} {onpointerenter} onclick={click(&dot.opens, on)}>
                // Larger than what is visible, for fingers.
                <circle class="reach" cx={x.clone()} cy={y.clone()} r="12" />
                <circle cx={x} cy={y} r="4" />
            </g>
        }
    };
    html! {
        <svg viewBox={size} role="img" aria-label={format!("{} and {}", diagram.names[0], diagram.names[1])}>
            for (at, name) in diagram.across.iter() {
                <line class="grid" x1={x(*at).to_string()} x2={x(*at).to_string()} y1={TOP.to_string()} y2={bottom.to_string()} />
                <text class="across" x={x(*at).to_string()} y={(bottom + 15).to_string()}>{ name }</text>
            }
            for (at, name) in diagram.up.iter() {
                <line class="grid" x1={LEFT.to_string()} x2={right.to_string()} y1={y(*at).to_string()} y2={y(*at).to_string()} />
                <text class="up" x={(LEFT - 6).to_string()} y={(y(*at) + 4).to_string()}>{ name }</text>
            }
            <text x="0" y="11">{ text::capital(&diagram.names[1]) }</text>
            <text class="up" x={right.to_string()} y={(bottom + 31).to_string()}>{ &diagram.names[0] }</text>
            for (number, line) in diagram.lines.iter().enumerate() {
                <g class={format!("c{number}")}>
                    <polyline points={points(line)} />
                    { for line.dots.iter().map(&mut draw_dot) }
                    { key(number as u64, &line.name, width, bottom + BELOW) }
                </g>
            }
        </svg>
    }
}

/// The name of a curve, with a piece of its line. There are two in each row.
fn key(number: u64, name: &str, width: u64, top: u64) -> Html {
    let (x, y) = (LEFT + number % 2 * (width / 2), top + number / 2 * ROW + 6);
    html! {
        <>
            <polyline points={format!("{x},{y} {},{y}", x + 26)} />
            <text class="key" x={(x + 33).to_string()} y={(y + 4).to_string()}>{ name }</text>
        </>
    }
}
