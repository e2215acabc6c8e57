//! The outline around a group of servers, and the places for its label.

use crate::features::prelude::*;
use crate::features::stage::geometry::{ClientStyle, Layout, Shape};
use crate::ui::point::{ORIGIN, Rect, Vector, px, vector};

/// The outline around a group of servers. It consists of one or more closed shapes.
pub(super) struct Outline {
    pub(super) path: String,
    /// Points on the outline, each with the direction that leads outward. The best points for a label come first.
    pub(super) rim: Vec<(Vector, Vector)>,
}

/// Each group's outline is this much smaller than the previous group's, so that two outlines never coincide.
const INSET: f64 = 3.5;

/// The outline around `servers`. `others` are the servers of the other groups, and `rank` is the number of groups that were drawn before.
pub(super) fn around(servers: ServerSet, others: ServerSet, rank: usize, layout: Layout) -> Outline {
    let inset = INSET * rank as f64;
    if layout.shape.is_ring() {
        hull(servers, others, layout.shape.shore() + INSET - inset, layout)
    } else {
        boxes(servers, inset, layout)
    }
}

/// The outline for a ring: a rounded convex hull of the servers and their disks. It curves inward to avoid servers outside the group.
fn hull(servers: ServerSet, others: ServerSet, radius: f64, layout: Layout) -> Outline {
    let mut points: Vec<Vector> = servers.iter().map(|server| layout.position(server)).collect();
    if let ClientStyle::Shop(shop) = layout.client_style
        && shop.disk_unit > 0.0
    {
        // Make the outline enclose the servers' disks too. The outline is drawn at a distance of `radius` from `points`, so add four points
        // per disk, placed so that the outline fits closely around the disk and stays inside the picture.
        let room = layout.view.inflated(-radius);
        for disk in servers.iter().map(|server| shop.disk(server, &layout)) {
            let [x, y] =
                [disk.size.x, disk.size.y].map(|length| (length / 2.0 + 4.0 * INSET - radius).max(0.0));
            points.extend(
                [(-x, -y), (x, -y), (x, y), (-x, y)].map(|(x, y)| room.nearest(disk.center + vector(x, y))),
            );
        }
    }
    let corners = convex_hull(&points);
    let arc = |to: Vector| format!("A{0} {0} 0 0 1 {to}", px(radius));
    if let [center] = corners[..] {
        let [left, right] = [-radius, radius].map(|x| center + vector(x, 0.0));
        return Outline { path: format!("M{left}{}{}", arc(right), arc(left)), rim: Vec::new() };
    }
    let edge = |index: usize| (corners[index % corners.len()], corners[(index + 1) % corners.len()]);
    let outward = |(from, to): (Vector, Vector)| (from - to).turned();
    let mut path = format!("M{}", corners[0] + outward(edge(0)) * radius);
    let (mut outer, mut inner, mut shared) = (Vec::new(), Vec::new(), Vec::new());
    let is_in_other =
        |corner: Vector| layout.distance(corner, others) <= layout.distance(corner, layout.servers);
    for index in 0..corners.len() {
        let (from, to) = edge(index);
        let normal = outward((from, to));
        let is_beyond = |other: &ServerId| (layout.position(*other) - from).dot(normal) > 0.0;
        let strangers: ServerSet = layout.servers.difference(servers).iter().filter(is_beyond).collect();
        let room = layout.band(from, to, layout.servers.difference(strangers)) + INSET;
        let pinch = (radius - room).max(0.0);
        let middle = from.towards(to, 0.5) + normal * (radius - pinch);
        // `middle` is already pulled inward by `pinch`. A quadratic curve only bends half as far as its control point is moved, so move the
        // control point inward by `pinch` once more.
        path += &format!("Q{} {}", middle - normal * pinch, to + normal * radius);
        path += &arc(to + outward(edge(index + 1)) * radius);
        let places = [0.5, 0.3, 0.7].map(|part| (from.towards(to, part) + normal * (radius - pinch), normal));
        if is_in_other(from) && is_in_other(to) && strangers.intersection(others).is_empty() {
            // Another group's outline runs along this edge too, so a label here could seem to belong to either group. These places are
            // tried last.
            shared.extend(places);
        } else if strangers.is_empty() {
            outer.extend(places);
        } else {
            inner.extend(places);
        }
    }
    Outline { path: path + "z", rim: [outer, inner, shared].concat() }
}

/// The corners of the smallest convex polygon around some points, clockwise.
fn convex_hull(points: &[Vector]) -> Vec<Vector> {
    const TOLERANCE: f64 = 0.01;
    let leftmost = points
        .iter()
        .copied()
        .reduce(|one, other| if (other.x, other.y) < (one.x, one.y) { other } else { one });
    let mut corners = Vec::from_iter(leftmost);
    while let Some(&from) = corners.last() {
        let further_out = |best: Vector, other: Vector| {
            let aside = (other - from).dot((from - best).turned());
            let is_further_along = aside.abs() <= TOLERANCE && from.distance(other) > from.distance(best);
            if aside > TOLERANCE || is_further_along { other } else { best }
        };
        match points.iter().copied().filter(|point| *point != from).reduce(further_out) {
            Some(next) if !corners.contains(&next) => corners.push(next),
            _ => break,
        }
    }
    corners
}

/// The outline for servers that are laid out in a column or a row. Adjacent servers of the group share one box. In a column, the box also
/// encloses the servers' logs.
fn boxes(servers: ServerSet, inset: f64, layout: Layout) -> Outline {
    const CORNER: f64 = 16.0;
    let size = if layout.shape == Shape::Column {
        vector(
            2.0 * layout.shape.shore() + 2.0 * INSET,
            layout.pitch().min(2.0 * layout.shape.shore() + 4.0 * INSET) - 2.0,
        )
    } else {
        vector(2.0, 2.0) * layout.shape.shore()
    };
    let mut areas: Vec<Rect> = Vec::new();
    let mut is_open = false;
    for server in layout.in_order(layout.servers) {
        let mut area = Rect::new(layout.position(server), size);
        if layout.shape == Shape::Column {
            area =
                area.joined(Rect::new(vector(layout.view.max().x - 1.0, area.center.y), vector(0.0, size.y)));
        }
        if layout.shape == Shape::Column && layout.seat(server) == 0 {
            // Extend the box upward, so that its edge doesn't cross the indexes above the first log.
            let top = layout.cells(server).min().y - 1.9 * layout.font_size;
            area =
                area.joined(Rect::new(vector(area.center.x, top.max(layout.view.min().y - INSET)), ORIGIN));
        }
        match areas.last_mut() {
            _ if !servers.contains(server) => {}
            Some(last) if is_open => *last = last.joined(area),
            _ => areas.push(area),
        }
        is_open = servers.contains(server);
    }
    let mut outline = Outline { path: String::new(), rim: Vec::new() };
    for area in areas.into_iter().rev().map(|area| area.inflated(-inset)) {
        let (min, max) = (area.min(), area.max());
        let [across, down] = [area.size.x, area.size.y].map(|length| px(length - 2.0 * CORNER));
        let (start, r) = (min + vector(CORNER, 0.0), px(CORNER));
        outline.path += &format!(
            "M{start}h{across}q{r} 0 {r} {r}v{down}q0 {r} -{r} {r}h-{across}q-{r} 0 -{r} -{r}v-{down}q0 -{r} {r} -{r}z"
        );
        for (y, outward) in [(max.y, 1.0), (min.y, -1.0)] {
            outline.rim.push((vector(max.x - CORNER, y), vector(0.0, outward)));
        }
    }
    outline
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hull_has_only_the_outer_points_in_clockwise_order() {
        let points = [(5.0, 5.0), (0.0, 0.0), (5.0, 0.0), (10.0, 10.0), (10.0, 0.0), (0.0, 10.0)]
            .map(|(x, y)| vector(x, y));
        assert_eq!(convex_hull(&points), [points[1], points[4], points[3], points[5]]);
        assert_eq!(convex_hull(&points[1..3]), points[1..3]);
        assert_eq!(convex_hull(&points[..1]), points[..1]);
    }
}
