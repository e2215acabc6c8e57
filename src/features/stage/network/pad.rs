//! Cutting links by drawing: a line across links cuts them, and a loop around servers separates them.

use web_sys::Element;

use crate::features::prelude::*;
use crate::features::stage;
use crate::features::stage::geometry::Layout;
use crate::ui::point::{Rect, Vector, points, px, vector};

#[derive(PartialEq, Properties)]
pub(crate) struct PadProps {
    pub(crate) layout: Layout,
    pub(crate) on: Callback<Command>,
}

/// The surface on which the visitor draws lines. It covers the whole picture, underneath the servers and messages.
#[component]
pub(crate) fn Pad(PadProps { layout, on }: &PadProps) -> Html {
    let stroke = use_state(Vec::<Vector>::new);
    let (layout, on) = (*layout, on.clone());
    let area = area(layout);
    let points = points(&stroke);
    let pointer =
        Callback::from(move |event: PointerEvent| match (&*event.type_(), locate(&event, layout)) {
            ("pointerdown", Some((pad, at))) if event.button() == 0 => {
                event.prevent_default();
                // If capturing the pointer fails, the line ends at the edge of the surface.
                let _ = pad.set_pointer_capture(event.pointer_id());
                stroke.set(vec![at]);
            }
            ("pointermove", Some((_, at))) if continues(&stroke, at) => {
                stroke.set([&stroke[..], &[at]].concat())
            }
            ("pointerup", _) => {
                command_for(&stroke, layout).into_iter().for_each(|command| on.emit(command.into()));
                stroke.set(Vec::new());
            }
            ("pointercancel", _) => stroke.set(Vec::new()),
            _ => {}
        });
    html! {
        <g>
            <rect class="pad" x={px(area.min().x)} y={px(area.min().y)} width={px(area.size.x)} height={px(area.size.y)}
                onpointerdown={&pointer} onpointermove={&pointer} onpointerup={&pointer} onpointercancel={&pointer} />
            <polyline class="stroke" {points} />
        </g>
    }
}

/// The minimum distance between two consecutive points of a drawn line.
const STEP: f64 = 5.0;
/// The maximum number of points in a line.
const MAX_POINTS: usize = 1_000;

/// Whether to add a point to the line: a line must be in progress, the pointer must have moved far enough, and the line must not be full.
fn continues(stroke: &[Vector], at: Vector) -> bool {
    stroke.last().is_some_and(|last| STEP <= last.distance(at)) && stroke.len() < MAX_POINTS
}

/// The element of the drawing surface, and the position of an event in SVG units.
fn locate(event: &PointerEvent, layout: Layout) -> Option<(Element, Vector)> {
    let pad: Element = event.target_dyn_into()?;
    let on_screen = pad.get_bounding_client_rect();
    let area = area(layout);
    let pixels =
        vector(event.client_x().into(), event.client_y().into()) - vector(on_screen.left(), on_screen.top());
    Some((pad, area.min() + pixels * (area.size.x / on_screen.width().max(1.0))))
}

/// The area of the drawing surface. It is deliberately larger than anything that can be visible.
fn area(layout: Layout) -> Rect {
    Rect::new(layout.view.center, layout.view.size * 3.0)
}

/// A link as a polyline, from the center of one server to the center of the other.
fn corners(layout: Layout, one: ServerId, other: ServerId) -> Vec<Vector> {
    let (link, mut corners) = (layout.link(one, other), vec![layout.position(one)]);
    if !link.is_straight() {
        corners.extend(link.points());
    }
    corners.push(layout.position(other));
    corners
}

/// The command for a drawn line. A line with only one point is a click, which toggles the link under the pointer.
fn command_for(stroke: &[Vector], layout: Layout) -> Option<stage::Command> {
    let at = *stroke.first()?;
    if stroke.len() == 1 {
        let reach = |&(one, other): &(ServerId, ServerId)| {
            corners(layout, one, other)
                .windows(2)
                .map(|piece| at.distance_to_line(piece[0], piece[1]))
                .fold(f64::MAX, f64::min)
        };
        let near = pairs(layout.servers).min_by(|one, other| reach(one).total_cmp(&reach(other)))?;
        return (reach(&near) <= MAX_CLICK_DISTANCE).then_some(stage::Command::ToggleLink(near.0, near.1));
    }
    let crossed = crossed(stroke, layout);
    (!crossed.is_empty()).then_some(stage::Command::Stroke(crossed))
}

/// A click counts as a click on a network link if it is at most this far from the link.
const MAX_CLICK_DISTANCE: f64 = 16.0;
/// A line that ends this close to its start counts as closed.
const MAX_LOOP_GAP: f64 = 70.0;

/// The links that a line crosses an odd number of times. A loop around servers therefore cuts exactly the
/// links between inside and outside.
pub(crate) fn crossed(stroke: &[Vector], layout: Layout) -> Vec<(ServerId, ServerId)> {
    let length: f64 = stroke.windows(2).map(|pair| pair[0].distance(pair[1])).sum();
    let is_closed = |gap: f64| gap <= MAX_LOOP_GAP && 4.0 * gap < length;
    let ends = stroke.last().zip(stroke.first());
    let closing = ends.filter(|(last, first)| is_closed(first.distance(**last)));
    let is_crossed = |&(one, other): &(ServerId, ServerId)| {
        let link = corners(layout, one, other);
        let lines = stroke.iter().zip(stroke.iter().skip(1)).chain(closing);
        let crossings = |(from, to): (&Vector, &Vector)| {
            link.windows(2).filter(|piece| intersect((piece[0], piece[1]), (*from, *to))).count()
        };
        lines.map(crossings).sum::<usize>() % 2 == 1
    };
    pairs(layout.servers).filter(is_crossed).collect()
}

fn pairs(servers: ServerSet) -> impl Iterator<Item = (ServerId, ServerId)> {
    let after = move |one| servers.iter().filter(move |other| one < *other).map(move |other| (one, other));
    servers.iter().flat_map(after)
}

/// Whether two line segments cross. An end point that lies exactly on the other segment is assigned to one side of that segment, so that no
/// crossing counts twice.
fn intersect((a, b): (Vector, Vector), (c, d): (Vector, Vector)) -> bool {
    let is_right = |from: Vector, to: Vector, at: Vector| 0.0 < (to - from).turned().dot(at - from);
    is_right(a, b, c) != is_right(a, b, d) && is_right(c, d, a) != is_right(c, d, b)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::stage::geometry::{BODY, Needs};

    fn layout(servers: u8) -> Layout {
        Needs::of(ServerSet::first(servers)).fit(vector(800.0, 800.0))
    }

    /// The links between the servers in `some` and all other servers.
    fn between(layout: Layout, some: ServerSet) -> Vec<(ServerId, ServerId)> {
        pairs(layout.servers).filter(|(one, other)| some.contains(*one) != some.contains(*other)).collect()
    }

    /// Simulates a hand-drawn line through `corners`, by adding evenly spaced points between each corner and the next.
    fn drawn(corners: &[Vector]) -> Vec<Vector> {
        let steps = |pair: &[Vector]| {
            let (from, way) = (pair[0], pair[1] - pair[0]);
            (0..20).map(move |step| from + way * (f64::from(step) / 20.0)).collect::<Vec<_>>()
        };
        let mut stroke: Vec<Vector> = corners.windows(2).flat_map(steps).collect();
        stroke.extend(corners.last());
        stroke
    }

    #[test]
    fn a_loop_around_servers_separates_them_from_all_others() {
        for servers in 2..=9 {
            let layout = layout(servers);
            for server in layout.servers.iter() {
                let (middle, r) = (layout.position(server), BODY + 20.0);
                let corners = [(1.0, 1.0), (-1.0, 1.0), (-1.0, -1.0), (1.0, -1.0), (1.0, 0.6)];
                let corners = corners.map(|(x, y)| middle + vector(x, y) * r);
                let alone = [server].into_iter().collect();
                // The loop is open at its end, as most hand-drawn ones are.
                assert_eq!(
                    crossed(&drawn(&corners), layout),
                    between(layout, alone),
                    "{server} of {servers}"
                );
            }
        }
    }

    #[test]
    fn a_line_through_the_ring_separates_the_two_sides() {
        for servers in 3..=9 {
            let layout = layout(servers);
            for first in 0..usize::from(servers) {
                for count in 1..usize::from(servers) {
                    let all: Vec<ServerId> = layout.servers.iter().collect();
                    let at = |index: usize| all[index % all.len()];
                    let side: ServerSet = (first..first + count).map(at).collect();
                    let gap = |one, other| (layout.position(one) + layout.position(other)) * 0.8;
                    let enters = gap(at(first + all.len() - 1), at(first));
                    let leaves = gap(at(first + count - 1), at(first + count));
                    let stroke = drawn(&[enters, Vector { x: 7.0, y: 5.0 }, leaves]);
                    assert_eq!(
                        crossed(&stroke, layout),
                        between(layout, side),
                        "{first} {count} of {servers}"
                    );
                }
            }
        }
    }

    #[test]
    fn a_line_cuts_the_links_that_it_crosses_once() {
        let layout = layout(5);
        let [one, other] = [1, 3].map(ServerId::new);
        let middle = (layout.position(one) + layout.position(other)) * 0.5;
        let across = layout.link(one, other).heading().turned();
        let ends = [middle - across * 9.0, middle + across * 9.0];
        let there = crossed(&drawn(&ends), layout);
        assert!(there.contains(&(one, other)) && there.len() < 4, "{there:?}");
        assert_eq!(crossed(&drawn(&[ends[0], ends[1], ends[0]]), layout), []);
    }

    #[test]
    fn a_line_down_through_a_row_separates_left_from_right() {
        let layout = Needs::of(ServerSet::first(5)).fit(vector(346.0, 120.0));
        let x = layout.positions()[1].x / 2.0 + 1.0;
        let stroke = drawn(&[vector(x, layout.view.min().y), vector(x, BODY)]);
        assert_eq!(crossed(&stroke, layout), between(layout, ServerSet::first(2)));
    }

    #[test]
    fn a_click_is_meant_for_the_link_below_it() {
        let layout = layout(5);
        let [s1, s2] = [1, 2].map(ServerId::new);
        let on_it = (layout.position(s1) + layout.position(s2)) * 0.5;
        assert_eq!(command_for(&[on_it], layout), Some(stage::Command::ToggleLink(s1, s2)));
        assert_eq!(command_for(&[on_it * 3.0], layout), None);
    }
}
