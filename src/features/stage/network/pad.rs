//! Cutting links by drawing: a line across links cuts them, and a loop around servers separates them.

use web_sys::Element;

use super::ring::Ring;
use crate::features::prelude::*;
use crate::features::stage;
use crate::ui::point::{Vector, px};

#[derive(PartialEq, Properties)]
pub(super) struct PadProps {
    pub(super) ring: Ring,
    pub(super) on: Callback<Command>,
}

/// The area that receives the lines: everything below servers and messages.
#[component]
pub(super) fn Pad(PadProps { ring, on }: &PadProps) -> Html {
    let stroke = use_state(Vec::<Vector>::new);
    let (ring, on) = (*ring, on.clone());
    let [left, top, width, height] = ring.pad();
    let points: Vec<String> = stroke.iter().map(|at| format!("{},{}", px(at.x), px(at.y))).collect();
    let pointer = Callback::from(move |event: PointerEvent| match (&*event.type_(), locate(&event, ring)) {
        ("pointerdown", Some((pad, at))) => {
            event.prevent_default();
            // If this fails, a line ends at the edge.
            let _ = pad.set_pointer_capture(event.pointer_id());
            stroke.set(vec![at]);
        }
        ("pointermove", Some((_, at))) if continues(&stroke, at) => stroke.set([&stroke[..], &[at]].concat()),
        ("pointerup", _) => {
            command_for(&stroke, ring).into_iter().for_each(|command| on.emit(command.into()));
            stroke.set(Vec::new());
        }
        ("pointercancel", _) => stroke.set(Vec::new()),
        _ => {}
    });
    html! {
        <g>
            <rect class="pad" x={px(left)} y={px(top)} width={px(width)} height={px(height)}
                onpointerdown={&pointer} onpointermove={&pointer} onpointerup={&pointer} onpointercancel={&pointer} />
            <polyline class="stroke" points={points.join(" ")} />
        </g>
    }
}

/// The distance between two points of a line.
const STEP: f64 = 5.0;
/// The maximum number of points in a line.
const MAX_POINTS: usize = 1_000;

/// Whether a point is the next one of a line.
fn continues(stroke: &[Vector], at: Vector) -> bool {
    stroke.last().is_some_and(|last| STEP <= last.distance(at)) && stroke.len() < MAX_POINTS
}

/// The area, and the position of an event.
fn locate(event: &PointerEvent, ring: Ring) -> Option<(Element, Vector)> {
    let pad: Element = event.target_dyn_into()?;
    let on_screen = pad.get_bounding_client_rect();
    let [left, top, width, height] = ring.pad();
    let x = left + (f64::from(event.client_x()) - on_screen.left()) * width / on_screen.width().max(1.0);
    let y = top + (f64::from(event.client_y()) - on_screen.top()) * height / on_screen.height().max(1.0);
    Some((pad, Vector { x, y }))
}

/// The action for a line. A click is meant for the link below it.
fn command_for(stroke: &[Vector], ring: Ring) -> Option<stage::Command> {
    let at = *stroke.first()?;
    if stroke.len() == 1 {
        let reach = |&(one, other): &(ServerId, ServerId)| {
            at.distance_to_line(ring.position(one), ring.position(other))
        };
        let near = pairs(ring.servers).min_by(|one, other| reach(one).total_cmp(&reach(other)))?;
        return (reach(&near) <= MAX_CLICK_DISTANCE).then_some(stage::Command::ToggleLink(near.0, near.1));
    }
    let crossed = crossed(stroke, ring);
    (!crossed.is_empty()).then_some(stage::Command::Stroke(crossed))
}

/// The largest distance between a click and its link.
const MAX_CLICK_DISTANCE: f64 = 16.0;
/// A line that ends this close to its start counts as closed.
const MAX_LOOP_GAP: f64 = 70.0;

/// The links that a line crosses an odd number of times. A loop around servers therefore cuts exactly the
/// links between inside and outside.
pub(super) fn crossed(stroke: &[Vector], ring: Ring) -> Vec<(ServerId, ServerId)> {
    let length: f64 = stroke.windows(2).map(|pair| pair[0].distance(pair[1])).sum();
    let is_closed = |gap: f64| gap <= MAX_LOOP_GAP && 4.0 * gap < length;
    let ends = stroke.last().zip(stroke.first());
    let closing = ends.filter(|(last, first)| is_closed(first.distance(**last)));
    let is_crossed = |&(one, other): &(ServerId, ServerId)| {
        let link = (ring.position(one), ring.position(other));
        let lines = stroke.iter().zip(stroke.iter().skip(1)).chain(closing);
        lines.filter(|(from, to)| intersect(link, (**from, **to))).count() % 2 == 1
    };
    pairs(ring.servers).filter(is_crossed).collect()
}

fn pairs(servers: ServerSet) -> impl Iterator<Item = (ServerId, ServerId)> {
    let after = move |one| servers.iter().filter(move |other| one < *other).map(move |other| (one, other));
    servers.iter().flat_map(after)
}

/// Whether two lines cross. An end point on the other line belongs to only one side, so that no crossing
/// counts twice.
fn intersect((a, b): (Vector, Vector), (c, d): (Vector, Vector)) -> bool {
    let is_right = |from: Vector, to: Vector, at: Vector| 0.0 < to.minus(from).turned().dot(at.minus(from));
    is_right(a, b, c) != is_right(a, b, d) && is_right(c, d, a) != is_right(c, d, b)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::stage::ring::BODY;
    use crate::ui::point::ORIGIN;

    fn ring(servers: u8) -> Ring {
        Ring::new(ServerSet::first(servers)).fitted(800.0, 800.0)
    }

    /// The links between some and all the others.
    fn between(ring: Ring, some: ServerSet) -> Vec<(ServerId, ServerId)> {
        pairs(ring.servers).filter(|(one, other)| some.contains(*one) != some.contains(*other)).collect()
    }

    /// A stroke through these points, with points in between as a hand draws it.
    fn drawn(corners: &[Vector]) -> Vec<Vector> {
        let steps = |pair: &[Vector]| {
            let (from, way) = (pair[0], pair[1].minus(pair[0]));
            (0..20).map(move |step| from.plus(way, f64::from(step) / 20.0)).collect::<Vec<_>>()
        };
        let mut stroke: Vec<Vector> = corners.windows(2).flat_map(steps).collect();
        stroke.extend(corners.last());
        stroke
    }

    #[test]
    fn a_loop_around_servers_separates_them_from_all_others() {
        for servers in 2..=9 {
            let ring = ring(servers);
            for server in ring.servers.iter() {
                let (middle, r) = (ring.position(server), BODY + 20.0);
                let corners = [(1.0, 1.0), (-1.0, 1.0), (-1.0, -1.0), (1.0, -1.0), (1.0, 0.6)];
                let corners = corners.map(|(x, y)| middle.plus(Vector { x, y }, r));
                let alone = [server].into_iter().collect();
                // The loop is open at its end, as most hand-drawn ones are.
                assert_eq!(crossed(&drawn(&corners), ring), between(ring, alone), "{server} of {servers}");
            }
        }
    }

    #[test]
    fn a_line_through_the_ring_separates_the_two_sides() {
        for servers in 3..=9 {
            let ring = ring(servers);
            for first in 0..usize::from(servers) {
                for count in 1..usize::from(servers) {
                    let all: Vec<ServerId> = ring.servers.iter().collect();
                    let at = |index: usize| all[index % all.len()];
                    let side: ServerSet = (first..first + count).map(at).collect();
                    let gap =
                        |one, other| ORIGIN.plus(ring.position(one), 0.8).plus(ring.position(other), 0.8);
                    let enters = gap(at(first + all.len() - 1), at(first));
                    let leaves = gap(at(first + count - 1), at(first + count));
                    let stroke = drawn(&[enters, Vector { x: 7.0, y: 5.0 }, leaves]);
                    assert_eq!(crossed(&stroke, ring), between(ring, side), "{first} {count} of {servers}");
                }
            }
        }
    }

    #[test]
    fn a_line_cuts_the_links_that_it_crosses_once() {
        let ring = ring(5);
        let [one, other] = [1, 3].map(ServerId::new);
        let middle = ORIGIN.plus(ring.position(one), 0.5).plus(ring.position(other), 0.5);
        let across = ring.position(other).minus(ring.position(one)).unit().turned();
        let ends = [middle.plus(across, -9.0), middle.plus(across, 9.0)];
        let there = crossed(&drawn(&ends), ring);
        assert!(there.contains(&(one, other)) && there.len() < 4, "{there:?}");
        assert_eq!(crossed(&drawn(&[ends[0], ends[1], ends[0]]), ring), []);
    }

    #[test]
    fn a_click_is_meant_for_the_link_below_it() {
        let ring = ring(5);
        let [s1, s2] = [1, 2].map(ServerId::new);
        let on_it = ORIGIN.plus(ring.position(s1), 0.5).plus(ring.position(s2), 0.5);
        assert_eq!(command_for(&[on_it], ring), Some(stage::Command::ToggleLink(s1, s2)));
        assert_eq!(command_for(&[ORIGIN.plus(on_it, 3.0)], ring), None);
    }
}
