//! The timing diagram: durations on a logarithmic axis, with handles that the visitor can drag to change them.

use sim::SettingKind::{ElectionTimeout, HeartbeatInterval};
use sim::SettingUnit;
use web_sys::Element;

use super::State;
use super::timing::{Handle, Timing, TimingVerdict};
use crate::features::prelude::*;
use crate::features::shared::dial::{LinkSelection, WorldSetting, decades};
use crate::features::shared::quantity::{Value, write};
use crate::features::world;
use crate::text::thousandths;

/// Draws the Timing section: the durations on one axis, and whether they meet the timing requirement of §5.6.
pub(super) fn timing(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let timing = Timing::of(cx.player.world());
    let moved = on.reform(move |(handle, to)| set(timing.moved(handle, to), handle));
    html! {
        <section class="timing">
            <Axis {timing} on={moved} />
        </section>
    }
}

/// The command that applies a handle's new value when the visitor releases the handle.
fn set(timing: Timing, handle: Handle) -> Command {
    let (setting, value) = match handle {
        Handle::BroadcastMin | Handle::BroadcastMax => {
            (WorldSetting::Latency(LinkSelection::All), timing.latency)
        }
        Handle::Heartbeat => (WorldSetting::Of(HeartbeatInterval), Value::one(timing.heartbeat)),
        Handle::TimeoutMin | Handle::TimeoutMax => (WorldSetting::Of(ElectionTimeout), timing.timeout),
    };
    Command::World(world::Command::Set(setting, Some(value)))
}

#[derive(PartialEq, Properties)]
struct AxisProps {
    timing: Timing,
    /// Called with a handle and its new value when the visitor releases the handle.
    on: Callback<Dragged>,
}

/// The axis runs from `MIN_US` (one millisecond) to `MAX_US` (a hundred seconds).
const MIN_US: u64 = 1_000;
const MAX_US: u64 = 100_000_000;
const DECADES: u32 = 5;
/// The y coordinates of the rows for broadcast, heartbeat and election timeout. `BAND` is the height of the bar in each row.
const ROWS: [u32; 3] = [46, 88, 130];
const BAND: u32 = 16;
const HEIGHT: u32 = 172;

/// The diagram. Dragging a handle only previews the change; releasing it applies the change.
#[component]
fn Axis(AxisProps { timing, on }: &AxisProps) -> Html {
    let draft = use_state_eq(|| None::<Dragged>);
    let node = use_node_ref();
    let shown = draft.map_or(*timing, |(handle, to)| timing.moved(handle, to));
    let handle = |spec| draw_handle(spec, shown, &draft, &node, on);
    let ([class, symbol], word, why) = describe_verdict(shown.verdict());
    html! {
        <>
            <div class="heading">
                <h3>{ translated("Timing") }</h3>
                <b class={classes!("pill", class)} data-timing={class}>{ symbol }{ " " }{ word }</b>
                <small>{ translated("§5.6: broadcast ≪ election timeout ≪ time between crashes") }</small>
            </div>
            <div class="axis">
                <svg ref={node.clone()} height={HEIGHT.to_string()} role="group" aria-label={translated("Timing, from 1 ms to 100 s")}>
                    { scale() }
                    { gap(shown) }
                    { band(0, translated("broadcast"), shown.broadcast()) }
                    { band(1, translated("heartbeat"), Value::one(shown.heartbeat)) }
                    { band(2, translated("election timeout"), shown.timeout) }
                    { for HANDLES.map(handle) }
                </svg>
            </div>
            <p class="note">
                { why }{ language::gap() }
                { translated("A broadcast is a round trip to the fastest majority, plus a disk write. Crashes only happen when you cause them.") }
            </p>
        </>
    }
}

/// How to display a verdict on the timing (§5.6): its CSS class and symbol, its name, and an explanation.
fn describe_verdict(verdict: TimingVerdict) -> ([&'static str; 2], &'static str, &'static str) {
    let (steady, tight, broken) = (["steady", "✓"], ["tight", "!"], ["cannot-hold", "✕"]);
    match verdict {
        TimingVerdict::Steady => (
            steady,
            translated("steady"),
            translated(
                "The election timeout is at least ten times the broadcast time, so a leader stays in charge until it crashes.",
            ),
        ),
        TimingVerdict::Tight => (
            tight,
            translated("tight"),
            translated(
                "The election timeout should be at least ten times the broadcast time. Otherwise, votes may split or \
                 heartbeats may arrive too late.",
            ),
        ),
        TimingVerdict::OnlyThisOne => (
            tight,
            translated("no second leader"),
            translated(
                "The leader stays in charge as long as its heartbeats arrive in time. If it crashes, messages or disks \
                 are too slow to elect a stable replacement.",
            ),
        ),
        TimingVerdict::Disturbed => (
            broken,
            translated("no stable leader"),
            translated(
                "The leader's messages take longer to reach one server than that server's election timeout, so it \
                 keeps starting elections. Pre-Vote prevents that.",
            ),
        ),
        TimingVerdict::NoMajority => (
            broken,
            translated("no majority"),
            translated("Too few voters are running and can reach each other, so no leader can be elected."),
        ),
        TimingVerdict::CannotHold => (
            broken,
            translated("no stable leader"),
            translated(
                "An average broadcast takes as long as an average timeout, so most candidates give up before \
             their votes arrive.",
            ),
        ),
    }
}

fn scale() -> Html {
    html! {
        <g class="scale" aria-hidden="true">
            for (decade, name) in ["1 ms", "10 ms", "100 ms", "1 s", "10 s", "100 s"].into_iter().enumerate() {
                <line x1={percent(20.0 * decade as f64)} x2={percent(20.0 * decade as f64)} y1="18" y2={(HEIGHT - 18).to_string()} />
                <text x={percent(20.0 * decade as f64)} y={(HEIGHT - 4).to_string()} class={if decade == 5 { "end" } else if decade == 0 { "start" } else { "middle" }}>{ name }</text>
            }
        </g>
    }
}

/// Draws the gap between the slowest broadcast and the shortest election timeout, labeled with their ratio.
fn gap(timing: Timing) -> Html {
    let (from, to) = (position(timing.broadcast().max), position(timing.timeout.min));
    let (left, right) = (from.min(to), from.max(to));
    let times = match timing.ratio_in_tenths() {
        tenths if tenths < 100 => format!("{}.{} ×", tenths / 10, tenths % 10),
        tenths => format!("{} ×", tenths / 10),
    };
    let line = |x1: f64, x2: f64, y1: &'static str, y2: u32| {
        html! { <line x1={percent(x1)} x2={percent(x2)} {y1} y2={y2.to_string()} /> }
    };
    html! {
        <g class={classes!("gap", (to < from).then_some("reversed"))} aria-hidden="true">
            { line(left, right, "20", 20) }
            { line(from, from, "20", ROWS[0]) }
            { line(to, to, "20", ROWS[2]) }
            <text x={percent((left + right) / 2.0)} y="14" class="middle">{ times }</text>
        </g>
    }
}

fn band(row: usize, name: &str, length: Value) -> Html {
    let (from, to) = (position(length.min), position(length.max));
    let y = ROWS[row];
    // A phone has no room for the label beside the bar, so draw the label above the bar. Align it so that it extends toward the side with
    // more space.
    let (x, class) = if from < 50.0 { (from, "start") } else { (to, "end") };
    html! {
        <g class={classes!("band", format!("row-{row}"))} aria-hidden="true">
            <rect x={percent(from)} y={y.to_string()} width={percent(to - from)} height={BAND.to_string()} />
            <text x={percent(x)} y={(y - 6).to_string()} {class}>{ name }{ " " }<tspan>{ write(SettingUnit::Span, length) }</tspan></text>
        </g>
    }
}

/// The handle that is being moved, and its current value in microseconds.
type Dragged = (Handle, u64);
type DragState = UseStateHandle<Option<Dragged>>;

/// Creates an event listener that has access to `draft`, the drag in progress.
fn listen<E>(draft: &DragState, handler: impl Fn(E, &DragState) + 'static) -> Callback<E> {
    let draft = draft.clone();
    Callback::from(move |event| handler(event, &draft))
}

fn draw_handle(
    spec: HandleSpec,
    shown: Timing,
    draft: &DragState,
    svg: &NodeRef,
    on: &Callback<Dragged>,
) -> Html {
    let (handle, id, name, row, [grip, hit]) = spec;
    let (at, svg, on) = (shown.value_of(handle), svg.clone(), on.clone());
    let onpointerdown = listen(draft, move |event: PointerEvent, draft| {
        if event.button() == 0 {
            // If capturing the pointer fails, the drag only works while the pointer stays on the handle.
            let _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
            draft.set(Some((handle, at)));
        }
    });
    let onpointermove = listen(draft, move |event: PointerEvent, draft| {
        if draft.is_some_and(|(moved, _)| moved == handle)
            && let Some(to) = pointed_at(&svg, event.client_x())
        {
            draft.set(Some((handle, to)));
        }
    });
    let onpointercancel = listen(draft, |_: PointerEvent, draft| draft.set(None));
    let onkeydown = listen(draft, move |event: KeyboardEvent, draft| {
        if event.key() == "Escape" && draft.is_some() {
            event.prevent_default();
            draft.set(None);
        } else if !(event.ctrl_key() || event.alt_key() || event.meta_key())
            && let Some(to) = moved(&event.key(), at)
        {
            event.prevent_default();
            draft.set(Some((handle, to)));
        }
    });
    let release = listen(draft, move |(), draft| {
        if let Some(dragged) = **draft {
            draft.set(None);
            on.emit(dragged);
        }
    });
    let onpointerup = release.reform(|_: PointerEvent| ());
    let onkeyup = release.reform(|_: KeyboardEvent| ());
    let onfocusout = release.reform(|_: FocusEvent| ());
    html! {
        <svg class="handle" x={percent(position(at))} y={(ROWS[row] + BAND / 2).to_string()} overflow="visible">
            <g role="slider" tabindex="0" data-handle={id} aria-label={translated(name)} aria-valuemin={millis(MIN_US)}
                aria-valuemax={millis(MAX_US)} aria-valuenow={millis(at.clamp(MIN_US, MAX_US))} aria-valuetext={value_text(handle, shown)}
                {onpointerdown} {onpointermove} {onpointerup} {onpointercancel} {onkeydown} {onkeyup} {onfocusout}>
                <title>{ translated(name) }</title>
                <rect class="grip" x={grip} y="-12" width="9" height="24" rx="3.5" />
                <rect class="hit" x={hit} y="-21" width="30" height="42" />
            </g>
        </svg>
    }
}

/// The x offsets of a handle's visible grip and of its larger touch target. The two handles for a range sit just outside the range's bar,
/// so that they don't cover each other.
const BEFORE: [&str; 2] = ["-9", "-30"];
const CENTERED: [&str; 2] = ["-4.5", "-15"];
const AFTER: [&str; 2] = ["0", "0"];

/// Describes a handle: the `Handle`, its id, its name, its row, and two x offsets (for the visible grip and for the touch target).
type HandleSpec = (Handle, &'static str, &'static str, usize, [&'static str; 2]);

/// All handles, from left to right.
pub(super) const HANDLES: [HandleSpec; 5] = [
    (Handle::BroadcastMin, "broadcast-min", translatable("Fastest broadcast"), 0, BEFORE),
    (Handle::BroadcastMax, "broadcast-max", translatable("Slowest broadcast"), 0, AFTER),
    (Handle::Heartbeat, "heartbeat", translatable("Heartbeat"), 1, CENTERED),
    (Handle::TimeoutMin, "timeout-min", translatable("Shortest election timeout"), 2, BEFORE),
    (Handle::TimeoutMax, "timeout-max", translatable("Longest election timeout"), 2, AFTER),
];

/// The text for screen readers: a handle's value, and how stable leadership is with that value.
fn value_text(handle: Handle, timing: Timing) -> String {
    let length = |micros| write(SettingUnit::Span, Value::one(micros));
    let value = length(timing.value_of(handle));
    let (_, verdict, _) = describe_verdict(timing.verdict());
    let (travels, writes) = match handle {
        Handle::BroadcastMin => (timing.latency.min, timing.disk.min),
        Handle::BroadcastMax => (timing.latency.max, timing.disk.max),
        _ => return tr!("{value}; {verdict}"),
    };
    tr!("{value}: {} each way and {} to write; {verdict}", length(travels), length(writes))
}

/// The new value of a handle at `at` after the visitor presses `key`. Arrow keys move to the next round number, and Page Up and Page Down
/// move by five round numbers.
fn moved(key: &str, at: u64) -> Option<u64> {
    let stops = decades(MIN_US, MAX_US);
    let below = stops.partition_point(|stop| *stop < at);
    let above = stops.partition_point(|stop| *stop <= at);
    let last = stops.len() - 1;
    let index = match key {
        "ArrowRight" | "ArrowUp" => above,
        "ArrowLeft" | "ArrowDown" => below.saturating_sub(1),
        "PageUp" => above + 4,
        "PageDown" => below.saturating_sub(5),
        "Home" => 0,
        "End" => last,
        _ => return None,
    };
    Some(stops[index.min(last)])
}

/// Converts the mouse or touch position `x` to a duration on the axis, snapped to the nearest round number. The result is in microseconds.
fn pointed_at(node: &NodeRef, x: i32) -> Option<u64> {
    let axis = node.cast::<Element>()?.get_bounding_client_rect();
    let at = 100.0 * (f64::from(x) - axis.left()) / axis.width().max(1.0);
    let distance = |stop: &u64| (position(*stop) - at).abs();
    decades(MIN_US, MAX_US).into_iter().min_by(|one, other| distance(one).total_cmp(&distance(other)))
}

/// The position of a duration on the axis, in percent.
fn position(micros: u64) -> f64 {
    let decades = (micros.clamp(MIN_US, MAX_US) as f64 / MIN_US as f64).log10();
    100.0 * decades / f64::from(DECADES)
}

fn percent(position: f64) -> String {
    format!("{}%", thousandths(position))
}

fn millis(micros: u64) -> String {
    (micros / 1_000).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_axis_extends_from_a_millisecond_to_a_hundred_seconds() {
        let at = |millis: u64| thousandths(position(1_000 * millis));
        assert_eq!(
            [0, 1, 10, 100, 1_000, 100_000, 3_600_000].map(at),
            ["0.000", "0.000", "20.000", "40.000", "60.000", "100.000", "100.000"]
        );
    }

    #[test]
    fn a_key_moves_to_the_next_round_number() {
        for (key, from, to) in [
            ("ArrowRight", 150_000, 160_000),
            ("ArrowLeft", 150_000, 130_000),
            ("ArrowUp", 43_000, 50_000),
            ("ArrowDown", 43_000, 40_000),
            ("PageUp", 10_000, 16_000),
            ("PageDown", 10_000, 5_000),
            ("ArrowLeft", 500, 1_000),
            ("ArrowRight", 100_000_000, 100_000_000),
            ("Home", 150_000, 1_000),
            ("End", 150_000, 100_000_000),
        ] {
            assert_eq!(moved(key, from), Some(to), "{key} from {from}");
        }
        assert_eq!(moved("t", 150_000), None);
    }
}
