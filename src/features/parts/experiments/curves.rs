//! Draws the results of an experiment as a line chart.

use language::translated_with;
use trials::{Chance, Point, Survey, Unit};

use super::decision::PastChances;
use crate::features::prelude::*;
use crate::features::{experiments, time};
use crate::ui::use_width;

/// The largest coordinate on either axis. Coordinates are relative to the chart's size, because a `Diagram` has no size in pixels.
const SCALE: u64 = 10_000;
/// The range of the axis that shows how long the cluster had no leader. The axis is logarithmic, because these times vary so widely.
const TIME_RANGE_US: [u64; 2] = [50_000, 20_000_000];

/// The data for a line chart, in coordinates from 0 to `SCALE`.
#[derive(PartialEq, Debug)]
pub(super) struct Diagram {
    lines: Vec<Polyline>,
    /// The ticks of the horizontal axis: positions and labels.
    x_ticks: Vec<(u64, String)>,
    /// The ticks of the vertical axis: positions and labels.
    y_ticks: Vec<(u64, String)>,
    /// The titles of the horizontal and the vertical axis.
    axis_labels: [String; 2],
    /// The text that tells the visitor what clicking a point does.
    hint: &'static str,
}

/// One named curve of the chart.
#[derive(PartialEq, Debug)]
struct Polyline {
    name: String,
    path: Vec<(u64, u64)>,
    dots: Vec<Dot>,
}

/// A point on a curve. Selecting the point shows `label`, and clicking it runs `on_click`.
#[derive(PartialEq, Debug)]
struct Dot {
    at: (u64, u64),
    label: String,
    on_click: Command,
}

impl Diagram {
    pub(super) fn new(survey: &Survey) -> Diagram {
        match survey.question().varies() {
            None => distributions(survey),
            Some(varies) => averages(survey, varies),
        }
    }

    /// A chart of how likely an outcome (such as "S1 leads") was at earlier moments of the run.
    pub(super) fn of_chances(decision: &PastChances) -> Diagram {
        let known = decision.chances.known();
        let at = |chance: &Chance| chance.moment.at.as_micros();
        let [from, until] = [known.first(), known.last()].map(|chance| chance.map_or(0, at));
        let x = |at: u64| (at - from) * SCALE / (until - from).max(1);
        let dot = |chance: &Chance| Dot {
            at: (x(at(chance)), chance.permille * SCALE / 1_000),
            label: tr!("{} s: {}", text::seconds(chance.moment.at), Unit::Share.show(chance.permille)),
            on_click: time::Command::GoTo(chance.moment).into(),
        };
        let dots: Vec<Dot> = known.iter().map(dot).collect();
        let tick = |part: u64| {
            let at = from + part * (until - from) / 4;
            (x(at), format!("{} s", text::seconds(Time::from_micros(at))))
        };
        let path = dots.iter().map(|dot| dot.at).collect();
        Diagram {
            lines: vec![Polyline { name: decision.outcome.clone(), path, dots }],
            x_ticks: if until == from { Vec::new() } else { (0..=4).map(tick).collect() },
            y_ticks: [0, 1, 2].map(|half| (half * SCALE / 2, Unit::Share.show(half * 500))).into(),
            axis_labels: [tr!("time of the run"), tr!("chance")],
            hint: translatable("Select a point to read its value. Click it to go there."),
        }
    }
}

const OPEN_HINT: &str = translatable("Select a point to read its value. Click it to open one of its runs.");

/// A chart of cumulative distributions, as in Figure 16: for each time, the share of runs that took at most that long.
fn distributions(survey: &Survey) -> Diagram {
    const MARKED_QUANTILES: [(u64, &str); 2] = [
        (500, translatable("{curve}: half of the runs within {time}")),
        (900, translatable("{curve}: 90 % of the runs within {time}")),
    ];
    let question = survey.question();
    let line = |(index, curve): (usize, &trials::Curve)| {
        let point = &curve.points[0];
        let count = point.values.len() as u64;
        let mut path = Vec::new();
        for ((value, _), share) in
            point.values.iter().zip(1..).filter(|((value, _), _)| *value < TIME_RANGE_US[1])
        {
            path.push((time_to_x(*value), (share - 1) * SCALE / count));
            path.push((time_to_x(*value), share * SCALE / count));
        }
        let dot = |(share, label): (u64, &str)| {
            let value = point.quantile(share).filter(|value| *value < TIME_RANGE_US[1])?;
            Some(Dot {
                at: (time_to_x(value), share * SCALE / 1_000),
                label: translated_with(label, &[&curve.label, &question.unit().show(value)]),
                on_click: open(index, 0, point, share),
            })
        };
        Polyline {
            name: curve.label.clone(),
            path,
            dots: MARKED_QUANTILES.into_iter().filter_map(dot).collect(),
        }
    };
    let x_ticks = [100, 200, 500, 1_000, 2_000, 5_000, 10_000]
        .map(|ms: u64| (time_to_x(1_000 * ms), Unit::Time.show(1_000 * ms)));
    Diagram {
        lines: survey.curves().iter().enumerate().map(line).collect(),
        x_ticks: x_ticks.into(),
        y_ticks: vec![(0, "0".to_owned()), (SCALE / 2, tr!("half")), (SCALE, tr!("all"))],
        axis_labels: [question.measures().to_owned(), tr!("runs")],
        hint: OPEN_HINT,
    }
}

/// A chart of the average result for each value of the parameter that the experiment varies.
fn averages(survey: &Survey, varies: &str) -> Diagram {
    let question = survey.question();
    let points = || survey.curves().iter().flat_map(|curve| &curve.points);
    let max = match question.unit() {
        Unit::Share => 1_000,
        // Round the largest average up to a multiple of 20 ms.
        Unit::Time => points().filter_map(Point::average).max().unwrap_or(0).div_ceil(20_000).max(1) * 20_000,
    };
    let steps = survey.curves().first().map_or(1, |curve| curve.points.len() as u64 - 1).max(1);
    let x = |index: usize| index as u64 * SCALE / steps;
    let line = |(number, curve): (usize, &trials::Curve)| {
        let dot = |(index, point): (usize, &Point)| {
            let average = point.average()?;
            let (value, at) = (question.unit().show(average), question.place(point.at));
            Some(Dot {
                at: (x(index), average * SCALE / max),
                label: tr!("{}, {varies} {at}: {value} {}", curve.label, question.measures()),
                on_click: open(number, index, point, 500),
            })
        };
        let dots: Vec<Dot> = curve.points.iter().enumerate().filter_map(dot).collect();
        Polyline { name: curve.label.clone(), path: dots.iter().map(|dot| dot.at).collect(), dots }
    };
    let x_ticks = survey.curves().first().into_iter().flat_map(|curve| &curve.points).enumerate();
    Diagram {
        lines: survey.curves().iter().enumerate().map(line).collect(),
        x_ticks: x_ticks.map(|(index, point)| (x(index), question.place(point.at))).collect(),
        y_ticks: [0, 1, 2].map(|half| (half * SCALE / 2, question.unit().show(half * max / 2))).into(),
        axis_labels: [varies.to_owned(), question.measures().to_owned()],
        hint: OPEN_HINT,
    }
}

/// The command that opens one of the simulated runs behind a point on a curve. The point's runs are ordered by their measured value, and
/// `permille` selects a position in that order, in thousandths. For example, 500 opens the median run.
fn open(curve: usize, point: usize, of: &Point, permille: u64) -> Command {
    experiments::Command::OpenTrial(curve, point, of.run_at(permille).unwrap_or(1)).into()
}

/// The position of a time on the logarithmic axis.
fn time_to_x(us: u64) -> u64 {
    let [first, last] = TIME_RANGE_US.map(logarithm);
    (logarithm(us.max(TIME_RANGE_US[0])) - first) * SCALE / (last - first)
}

/// The base-2 logarithm of `value`, multiplied by 1024. It uses only integers, to avoid the browser's floating-point functions.
fn logarithm(value: u64) -> u64 {
    let whole = u64::from(value.ilog2());
    // The mantissa of `value`: a fixed-point number between 1 and 2, in units of 2⁻³¹.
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

/// The height of the plot area. `LEFT`, `RIGHT` and `TOP` are its margins.
const HEIGHT: u64 = 210;
const LEFT: u64 = 52;
const RIGHT: u64 = 24;
const TOP: u64 = 22;
/// The height reserved for the labels below the horizontal axis. The rows of the legend come below these labels.
const BELOW: u64 = 40;
const ROW: u64 = 18;
/// The width reserved in a legend entry for the line sample, which comes before the curve's name.
const KEY: u64 = 33;

#[derive(PartialEq, Properties)]
pub(super) struct CurvesProps {
    pub(super) diagram: Rc<Diagram>,
    pub(super) on: Callback<Command>,
}

/// The index of the point whose value is shown below the chart.
type ChosenPoint = UseStateHandle<Option<usize>>;

/// The diagram. Arrow keys move from point to point, and Enter opens a run.
#[component]
pub(super) fn Curves(CurvesProps { diagram, on }: &CurvesProps) -> Html {
    let (node, chosen) = (use_node_ref(), use_state_eq(|| None::<usize>));
    let width = use_width(&node, 500);
    let dots: Vec<&Dot> = diagram.lines.iter().flat_map(|line| &line.dots).collect();
    let selected_dot = (*chosen).and_then(|index| dots.get(index));
    let (selected, count, open) = (chosen.clone(), dots.len().max(1), on.clone());
    let on_click = selected_dot.map(|dot| dot.on_click.clone());
    let onkeydown = move |event: KeyboardEvent| {
        match &*event.key() {
            "ArrowRight" | "ArrowDown" => selected.set(Some(selected.map_or(0, |at| (at + 1) % count))),
            "ArrowLeft" | "ArrowUp" => selected.set(Some(selected.map_or(0, |at| (at + count - 1) % count))),
            "Enter" if selected.is_some() => on_click.iter().for_each(|on_click| open.emit(on_click.clone())),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    };
    let choose = chosen.setter();
    let onpointerleave = move |_: PointerEvent| choose.set(None);
    html! {
        <div class="curves" ref={node} tabindex="0" role="application" aria-label={translated("Diagram: use the arrow keys to read the points, and press Enter to activate one")}
            {onkeydown} {onpointerleave}>
            { draw(diagram, width.saturating_sub(LEFT + RIGHT).max(100), &chosen, on) }
            <p class="reading" data-say="">
                { selected_dot.map_or(translated(diagram.hint), |dot| &dot.label) }
            </p>
        </div>
    }
}

fn draw(diagram: &Diagram, width: u64, chosen: &ChosenPoint, on: &Callback<Command>) -> Html {
    let x = |at: u64| LEFT + at * width / SCALE;
    let y = |at: u64| TOP + HEIGHT - at.min(SCALE) * HEIGHT / SCALE;
    let points =
        |line: &Polyline| line.path.iter().map(|at| format!("{},{} ", x(at.0), y(at.1))).collect::<String>();
    let columns =
        if diagram.lines.iter().all(|line| KEY + room_for(&line.name) <= width / 2) { 2 } else { 1 };
    let rows = (diagram.lines.len() as u64).div_ceil(columns);
    let mut taken = 0;
    let mut has_room = |middle: u64, name: &str| {
        let fits = taken + room_for(name) / 2 <= middle;
        if fits {
            taken = middle + room_for(name) / 2;
        }
        fits
    };
    let (right, bottom) = (x(SCALE), y(0));
    let size = format!("0 0 {} {}", right + RIGHT, bottom + BELOW + rows * ROW);
    let mut indexes = 0..;
    let mut draw_dot = |dot: &Dot| {
        let (x, y) = (x(dot.at.0).to_string(), y(dot.at.1).to_string());
        let (index, choose) = (indexes.next(), chosen.setter());
        let class = classes!("dot", (**chosen == index).then_some("chosen"));
        let onpointerenter = move |_: PointerEvent| choose.set(index);
        html! {
            <g {class} {onpointerenter} onclick={click(&dot.on_click, on)}>
                // The touch target, which is larger than the visible dot.
                <circle class="reach" cx={x.clone()} cy={y.clone()} r="12" />
                <circle cx={x} cy={y} r="4" />
            </g>
        }
    };
    html! {
        <svg viewBox={size} role="img" aria-label={language::list(&diagram.axis_labels)}>
            for (at, name) in diagram.x_ticks.iter() {
                <line class="grid" x1={x(*at).to_string()} x2={x(*at).to_string()} y1={TOP.to_string()} y2={bottom.to_string()} />
                if has_room(x(*at), name) {
                    <text class="across" x={x(*at).to_string()} y={(bottom + 15).to_string()}>{ name }</text>
                }
            }
            for (at, name) in diagram.y_ticks.iter() {
                <line class="grid" x1={LEFT.to_string()} x2={right.to_string()} y1={y(*at).to_string()} y2={y(*at).to_string()} />
                <text class="up" x={(LEFT - 6).to_string()} y={(y(*at) + 4).to_string()}>{ name }</text>
            }
            <text x="0" y="11">{ text::capitalize(&diagram.axis_labels[1]) }</text>
            <text class="up" x={right.to_string()} y={(bottom + 31).to_string()}>{ &diagram.axis_labels[0] }</text>
            for (number, line) in (0u64..).zip(&diagram.lines) {
                <g class={format!("c{number}")}>
                    <polyline points={points(line)} />
                    { for line.dots.iter().map(&mut draw_dot) }
                    { legend_entry(&line.name, LEFT + number % columns * (width / 2), bottom + BELOW + number / columns * ROW + 6) }
                </g>
            }
        </svg>
    }
}

/// The width to reserve for a label, assuming a wide font and including the gap to the next label.
fn room_for(label: &str) -> u64 {
    7 * language::width(label) as u64 + 8
}

/// Draws a legend entry: a short sample of a curve's line, followed by the curve's name.
fn legend_entry(name: &str, x: u64, y: u64) -> Html {
    html! {
        <>
            <polyline points={format!("{x},{y} {},{y}", x + 26)} />
            <text class="key" x={(x + KEY).to_string()} y={(y + 4).to_string()}>{ name }</text>
        </>
    }
}
