//! The timeline: a bar with a cursor at the current time. The list of branches shows a thin timeline for each branch.

mod branches;
mod label;
mod rows;
mod scale;
mod spans;

use wasm_bindgen::JsValue;
use web_sys::Element;

use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::features::time;
use crate::platform::zoom;
use crate::text::thousandths;
use crate::ui::{memo, style, use_stored, use_width};

use rows::{Band, RowView};
use scale::Scale;

pub(crate) use branches::branches;
pub(crate) use rows::TimelineView;

/// The positions of the cursor and of the run's end, in percent of the timeline's width. They are rounded to about a pixel, so that smaller
/// changes are not rendered.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct CursorView {
    now: f64,
    end: f64,
    /// The start and the width of the time range that the space–time diagram shows, if the diagram is open.
    window: Option<[f64; 2]>,
}

/// Computes the current position of the cursor on the timeline.
pub(crate) fn cursor(player: &Player, timeline: &TimelineView, window: Option<[Time; 2]>) -> CursorView {
    let rounded = |percent: f64| (percent * 10.0).floor() / 10.0;
    let [now, end] = times(player).map(|at| rounded(timeline.scale.percent(at)));

    let window = window.map(|window| {
        let [from, until] = window.map(|at| timeline.scale.percent(at).min(100.0));
        // Compute the width before rounding. If it were the difference of two rounded positions, it would change in every frame.
        [from, until - from].map(rounded)
    });
    CursorView { now, end, window }
}

/// Returns the cursor's time and the end of the run. The cursor is at the current time, unless the visitor has dragged it elsewhere.
fn times(player: &Player) -> [Time; 2] {
    let now = player.world().now();
    [player.dragged_to().unwrap_or(now), player.run.end().at.max(now)]
}

/// The current time for screen readers.
#[derive(Clone, PartialEq)]
pub(crate) struct Here {
    now_millis: AttrValue,
    end_millis: AttrValue,
    description: AttrValue,
    is_playing: bool,
}

/// Describes the current time for screen readers.
pub(crate) fn here(player: &Player) -> Here {
    let [now_millis, end_millis] = times(player).map(|at| millis(at).into());
    Here { now_millis, end_millis, description: description(player).into(), is_playing: player.is_playing() }
}

/// Describes the current moment, as in *12.480 of 16.000 s, term 3, S2 leads*.
fn description(player: &Player) -> String {
    let world = player.world();
    let [now, end] = [world.now(), player.run.end().at].map(text::seconds);
    let term = world.hosts().iter().map(sim::Host::term).max().unwrap_or_default();
    let leader = world.leader().map_or(tr!("no leader"), |leader| tr!("{leader} leads"));
    tr!("{now} of {end} s, term {term}, {leader}")
}

#[derive(PartialEq, Properties)]
pub(crate) struct TimelineProps {
    pub(crate) timeline: Rc<TimelineView>,
    pub(crate) cursor: CursorView,
    pub(crate) here: Here,
    pub(crate) on: Callback<Command>,
}

/// The width in pixels that is assumed for a timeline until it has been measured.
const WIDTH: u64 = 1_000;

/// The timeline of the current branch, as a slider that the visitor can drag.
#[component]
pub(crate) fn TimelinePanel(TimelineProps { timeline, cursor, here, on }: &TimelineProps) -> Html {
    let track = use_node_ref();
    let width = use_width(&track, WIDTH);
    let hover = use_state_eq(|| None::<f64>);
    let pointer = pointer(track.clone(), timeline.scale, hover.setter(), on.clone());
    // A screen reader announces every new value of a focused slider, so freeze the value while the slider has the focus during playback.
    let held = use_stored(|| here.clone());
    if !here.is_playing
        || !track.cast::<Element>().is_some_and(|track| track.matches(":focus").unwrap_or(false))
    {
        held.set(here.clone());
    }
    let here = held.get();
    let CursorView { now, end, window } = *cursor;
    // The `ahead` overlay dims the timeline to the right of the cursor. If the cursor is at the end of the run, the `blank` overlay already
    // covers that area, so move `ahead` out of view.
    let ahead = if now < end { now } else { 100.0 };
    html! {
        <div class="tape" role="group" aria-label={translated("Timeline")}>
            <div class="track" data-tape="" role="slider" tabindex="0" aria-label={translated("Time")} ref={track}
                aria-valuemin={millis(timeline.scale.from)} aria-valuemax={&here.end_millis}
                aria-valuenow={&here.now_millis} aria-valuetext={&here.description} aria-describedby="tape-summary"
                onpointerdown={&pointer} onpointermove={&pointer} onpointerup={&pointer} onpointerleave={&pointer}>
                <div class="frames">
                    { memo(marks, (timeline.clone(), width)) }
                    <i class="ahead" ~style={moved(ahead)} />
                    <i class="blank" ~style={moved(end)} />
                </div>
                <i class="cursor" ~style={moved(now)} />
                if let Some([from, width]) = window {
                    <i class="bracket" ~style={moved(from)}><i ~style={style(format!("width: {}%", thousandths(width)))} /></i>
                }
                if let Some(fraction) = *hover {
                    { tooltip(timeline, fraction, width) }
                }
            </div>
            <p class="unseen" id="tape-summary">{ &timeline.summary }</p>
            <ul class="unseen" aria-label={translated("Your actions and violations")}>
                for named in timeline.named.iter() {
                    <li>{ crate::ui::spoken(named) }</li>
                }
            </ul>
        </div>
    }
}

/// Sets the position of the pointer, as a fraction of the timeline.
type SetHover = UseStateSetter<Option<f64>>;

/// The pointer handler of the current branch: dragging scrubs, and hovering shows a tooltip.
fn pointer(track: NodeRef, scale: Scale, hover: SetHover, on: Callback<Command>) -> Callback<PointerEvent> {
    Callback::from(move |event: PointerEvent| {
        let Some(track) = track.cast::<Element>() else { return };
        let fraction = fraction(&track, event.client_x());
        let scrub = |fraction| on.emit(time::Command::Scrub(scale.time(fraction)).into());
        let is_finger = event.pointer_type() == "touch";
        match &*event.type_() {
            "pointerdown" if event.button() == 0 => {
                // This only fails if the pointer is gone, and then there is nothing to capture.
                let _ = track.set_pointer_capture(event.pointer_id());
                hover.set(None);
                // A finger may be about to scroll the host page, so it only counts once it moves sideways or lifts.
                fraction.into_iter().filter(|_| !is_finger).for_each(scrub);
            }
            "pointerup" if is_finger => fraction.into_iter().for_each(scrub),
            "pointermove" if is_finger && event.movement_x().abs() < event.movement_y().abs() => {}
            "pointermove" if track.has_pointer_capture(event.pointer_id()) => {
                fraction.into_iter().for_each(scrub)
            }
            "pointermove" => hover.set(fraction),
            "pointerleave" => hover.set(None),
            _ => {}
        }
    })
}

/// The tooltip for a time.
fn tooltip(timeline: &TimelineView, fraction: f64, width: u64) -> Html {
    let percent = 100.0 * fraction;
    html! {
        <>
            <i class="hover" ~style={moved(percent)} />
            <output class="hover-tells" aria-hidden="true"
                ~style={style(format!("left: {percent}%; transform: translateX(-{percent}%)", percent = thousandths(percent)))}>
                { timeline.describe(timeline.scale.time(fraction), timeline.scale.pixels(4, width)) }
            </output>
        </>
    }
}

/// Draws the current branch: a band for each leader, and marks for the events.
fn marks((timeline, width): &(Rc<TimelineView>, u64)) -> Html {
    let shown = &timeline.rows[0];
    html! {
        <>
            // The leaders' bars (bands) needn't be clipped, because the `blank` overlay hides everything after the end of the run.
            { bands(timeline, shown, *width, String::new()) }
            for (span, [from, until], has_name) in spans::arrange(&timeline.spans, timeline.scale, shown.end, *width) {
                <b class={classes!("episode", span.look.clone())} ~style={spanning(from, until)}>{ has_name.then(|| span.name.clone()) }</b>
            }
            for mark in shown.merged(timeline.scale, *width) {
                <i class={classes!("mark", mark.category.class())} ~style={at(timeline.scale.percent(mark.at))} />
            }
            if 1 < timeline.chances.len() {
                { chances(timeline) }
            }
        </>
    }
}

/// Draws a line chart over the timeline. For each earlier moment, the chart shows the probability of the outcome that the visitor is
/// investigating. The lower edge is 0%, and the upper edge is 100%.
fn chances(timeline: &TimelineView) -> Html {
    let point = |(at, permille): &(Time, u64)| {
        format!("{},{} ", thousandths(timeline.scale.percent(*at) * 10.0), 1_000 - permille)
    };
    let points: String = timeline.chances.iter().map(point).collect();
    html! {
        <svg class="chances" viewBox="0 0 1000 1000" preserveAspectRatio="none" aria-hidden="true">
            <polyline class="halo" points={points.clone()} />
            <polyline {points} />
        </svg>
    }
}

fn bands(timeline: &TimelineView, row: &RowView, width: u64, clip: String) -> Html {
    html! {
        <div class="bands" ~style={style(clip)}>
            for band in row.bands.iter() {
                { draw_band(timeline, band, row, width) }
            }
            </div>
    }
}

fn draw_band(timeline: &TimelineView, band: &Band, row: &RowView, width: u64) -> Html {
    let from = timeline.scale.percent(band.from);
    let until = band.until.map_or(100.0, |until| timeline.scale.percent(until));
    let in_sight = band.until.unwrap_or(row.end).min(row.end);
    let pixels = (timeline.scale.percent(in_sight) - from) * width as f64 / 100.0;
    // A band is the bar for a period with a leader. The spans for elections and requests are drawn over the bands and would cover a label,
    // so label a band only if the timeline has no spans.
    let is_bare = timeline.spans.is_empty();
    let forms = [tr!("term {} · {} leads", band.term, band.leader), band.leader.to_string()];
    let words = forms.into_iter().find(|words| is_bare && band.count == 1 && spans::fits(words, pixels));
    html! { <b class={term_class(band.term)} ~style={spanning(from, until)}>{ words }</b> }
}

fn spanning(from: f64, until: f64) -> JsValue {
    style(format!("left: {}%; width: {}%", thousandths(from), thousandths(until - from)))
}

/// The position of the pointer as a fraction of the width.
fn fraction(track: &Element, x: i32) -> Option<f64> {
    let x = zoom::in_units_of(track, x);
    let track = track.get_bounding_client_rect();
    (0.0 < track.width()).then(|| ((x - track.left()) / track.width()).clamp(0.0, 1.0))
}

fn at(percent: f64) -> JsValue {
    style(format!("left: {}%", thousandths(percent)))
}

fn moved(percent: f64) -> JsValue {
    style(format!("transform: translateX({}%)", thousandths(percent)))
}

fn millis(at: Time) -> String {
    (at.as_micros() / 1_000).to_string()
}

#[cfg(test)]
mod tests;
