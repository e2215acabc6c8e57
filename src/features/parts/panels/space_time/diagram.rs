//! The diagram: a static drawing that is moved as a whole, and an overlay that moves with the cursor (the line at the current time).

use wasm_bindgen::JsValue;
use web_sys::Element;

use super::State;
use super::drawing::{Plot, arrow, in_flight};
use super::state::{Layout, Pixel};
use crate::features::prelude::*;
use crate::features::space_time;
use crate::text::{thousandths, thousandths as px};
use crate::ui::spoken;
use crate::ui::{style, use_size, use_stored};

#[derive(PartialEq, Properties)]
pub(super) struct DiagramProps {
    pub(super) drawing: Option<Rc<Plot>>,
    /// The time at the left edge of the visible part.
    pub(super) from: Time,
    pub(super) layout: Layout,
    /// A description of the message under the pointer.
    pub(super) words: AttrValue,
    /// The content to draw on top of the static drawing.
    pub(super) overlay: Html,
    pub(super) on: Callback<Command>,
}

/// A pointer press that is in progress: where it began, the scroll position at that time, and whether it has become a drag.
#[derive(Clone, Copy)]
struct Press {
    x: i32,
    from: Time,
    has_moved: bool,
}

/// A press counts as a click rather than a drag if the pointer moves at most this many pixels horizontally.
const DRAG_THRESHOLD: i32 = 4;

/// Draws the diagram, and handles pointer and keyboard input on it.
#[component]
pub(super) fn Diagram(DiagramProps { drawing, from, layout, words, overlay, on }: &DiagramProps) -> Html {
    use space_time::Command::{BeginAt, EndDrag, Hover, Measure};
    let node = use_node_ref();
    let press = use_stored(|| None::<Press>);
    let emit = on.reform(|command: space_time::Command| command.into());
    let measured = emit.clone();
    use_size(&node, move |width, height| measured.emit(Measure(width, height)));
    let (layout, from, area, pointed) = (*layout, *from, node.clone(), emit.clone());
    let pointer = Callback::from(move |event: PointerEvent| {
        match (&*event.type_(), press.get(), pixel_of(&area, &event)) {
            ("pointerdown", _, Some(at)) if event.button() == 0 => {
                // This only fails if the pointer is gone, and then there is nothing to capture.
                let _ = area.cast::<Element>().map(|area| area.set_pointer_capture(event.pointer_id()));
                press.set(Some(Press { x: at.x, from, has_moved: false }));
            }
            ("pointermove", Some(Press { x, from, has_moved }), Some(at))
                if has_moved || DRAG_THRESHOLD < (at.x - x).abs() =>
            {
                press.set(Some(Press { x, from, has_moved: true }));
                pointed.emit(BeginAt(layout.time(from, f64::from(x - at.x))));
            }
            ("pointermove", None, at) => pointed.emit(Hover(at)),
            ("pointerup", Some(Press { has_moved, .. }), at) => {
                press.set(None);
                let clicked = at.filter(|_| !has_moved);
                pointed.emit(clicked.map_or(EndDrag, space_time::Command::Press));
            }
            ("pointercancel", ..) => press.set(None),
            ("pointerleave", ..) => pointed.emit(Hover(None)),
            _ => {}
        }
    });
    let onkeydown = move |event: KeyboardEvent| {
        let held = event.alt_key() || event.ctrl_key() || event.meta_key() || event.shift_key();
        if let Some(action) = command_for_key(&event.key()).filter(|_| !held) {
            event.prevent_default();
            emit.emit(action);
        }
    };
    html! {
        <div class="diagram" data-strip="" ref={node} tabindex="0" role="application" aria-label={translated("Space–time diagram")}
            aria-roledescription={translated("diagram")} aria-describedby="strip-how"
            onpointerdown={&pointer} onpointermove={&pointer} onpointerup={&pointer} onpointercancel={&pointer}
            onpointerleave={&pointer} {onkeydown}>
            <p class="unseen" id="strip-how">
                { translated("Use the left and right arrow keys to move between messages, and the up and down arrow keys to move between servers. Press Enter for an explanation of a message.") }
            </p>
            <p class="unseen" data-say="">{ spoken(words) }</p>
            <div class="sheet" ~style={style(format!("height:{}px", layout.height().round() as i64))}>
                if let Some(drawing) = drawing {
                    <div class="reel" ~style={translate_x(layout.x(drawing.from, from))}>
                        { drawing.picture.show("drawing") }
                    </div>
                }
                { overlay.clone() }
            </div>
        </div>
    }
}

/// Where the pointer is in the diagram's own pixels. Those differ from the screen's pixels on a slide that is scaled with CSS.
fn pixel_of(node: &NodeRef, event: &PointerEvent) -> Option<Pixel> {
    let area = node.cast::<Element>()?;
    let bounds = area.get_bounding_client_rect();
    let scale = f64::from(area.client_width()) / bounds.width().max(1.0);
    let own = |on_screen: i32, edge: f64| ((f64::from(on_screen) - edge) * scale).round() as i32;
    Some(Pixel { x: own(event.client_x(), bounds.left()), y: own(event.client_y(), bounds.top()) })
}

fn translate_x(x: f64) -> JsValue {
    style(format!("transform:translateX({}px)", thousandths(x)))
}

/// Draws everything that changes with the current time: the cursor (the line at that time), the area to its right, the area after the end
/// of the run, the messages in flight, and the highlights for the selection.
pub(super) fn overlay(cx: &FeatureContext<State>) -> Html {
    let (state, now) = (&cx.state, cx.player.world().now());
    let layout = state.layout(cx.player.world());
    let [x, end] = [now, cx.player.run.end().at.max(now)].map(|at| layout.x(at, state.from));
    let (width, height) = (f64::from(layout.width), px(layout.height()));
    // Keep the cursor's time label visible near the edges. Avoid `clamp`, because its panic message would pull the
    // float formatting code into the binary.
    let label = x.min(width - 30.0).max(30.0);
    let half_lane = layout.pitch() / 2.0 - 1.0;
    let [traveled, remaining] = in_flight(cx);
    let alone = |id| Some(arrow(layout.arrow(state.message(id)?, state.from, state.diagram()?)));
    let selected = if let Some(Selected::Message(id)) = cx.player.selection() { Some(id) } else { None };
    html! {
        <>
            <i class="ahead" ~style={translate_x(x.max(0.0))} />
            <i class="blank" ~style={translate_x(end.max(0.0))} />
            <svg class="over" aria-hidden="true" width={layout.width.to_string()} height={height.clone()}>
                if let Some(server) = cx.player.selected_server() {
                    <rect class="chosen-lane" x="0" width={layout.width.to_string()} height={px(2.0 * half_lane)}
                        y={px(layout.y(usize::from(server.number()) - 1) - half_lane)} />
                }
                <path class="come" d={traveled} />
                <path class="to-go" d={remaining} />
                if let Some(path) = alone(state.pointed) {
                    <path class="pointed" d={path} />
                }
                if let Some(path) = alone(selected) {
                    <path class="pointed chosen" d={path} />
                }
                if -1.0 <= x && x <= width + 1.0 {
                    <g class="strip-cursor">
                        <line x1={px(x)} x2={px(x)} y1="14" y2={height} />
                        <rect x={px(label - 29.0)} y="0" width="58" height="16" rx="4" />
                        <text x={px(label)} y="12">{ text::seconds(now) }{ " s" }</text>
                    </g>
                }
            </svg>
        </>
    }
}

/// The command for a key that is pressed while the diagram has the focus.
fn command_for_key(key: &str) -> Option<space_time::Command> {
    Some(match key {
        "ArrowRight" => space_time::Command::SelectNext(true),
        "ArrowLeft" => space_time::Command::SelectNext(false),
        "ArrowDown" => space_time::Command::SelectInNextLane(true),
        "ArrowUp" => space_time::Command::SelectInNextLane(false),
        "Enter" => space_time::Command::Explain,
        _ => return None,
    })
}
