//! The zigzag lines (tears) between the sides of a partition, and the buttons that heal the partition.

use crate::features::prelude::*;
use crate::features::stage;
use crate::features::stage::geometry::{Layout, Shape, Space};
use crate::features::stage::servers::offers::{self, Offer};
use crate::ui::point::{Rect, Vector, points, vector};

/// The length of one segment of the zigzag, and how far the zigzag swings to either side.
pub(super) const TOOTH: f64 = 12.0;
const SWING: f64 = 5.5;
/// The distance from the edge of the picture.
const MARGIN: f64 = 2.0;

/// A zigzag line that separates one side of a partition from the other servers.
pub(super) struct Tear {
    group: ServerSet,
    pub(super) corners: Vec<Vector>,
}

impl Tear {
    /// A zigzag along `line`. Sections that would leave the picture or cover the clients are omitted.
    fn along(line: &[Vector], group: ServerSet, layout: Layout) -> Tear {
        let (mut at, mut corners) = (line[0], Vec::new());
        let clearance = layout.shape.clearance();
        for next in line {
            while TOOTH <= at.distance(*next) {
                let heading = (*next - at).unit();
                let mut corner = at + heading.turned() * if corners.len() % 2 == 0 { SWING } else { -SWING };
                // If the ring of servers is flattened, the zigzag can graze a server. Move such a corner away from the server.
                if let Some(&server) =
                    layout.positions().iter().find(|server| server.distance(corner) < clearance)
                {
                    corner = server + (corner - server).unit() * clearance;
                }
                if layout.view.inflated(-MARGIN).distance(corner) == 0.0
                    && 0.0 < layout.column.distance(corner)
                {
                    corners.push(corner);
                }
                at = at + heading * TOOTH;
            }
        }
        Tear { group, corners }
    }

    /// A straight zigzag line that crosses the links of `server`, to show that this server is cut off from the others.
    fn before(server: ServerId, all: &[ServerId], layout: Layout) -> Tear {
        /// How far the zigzag extends beyond the outermost links.
        const OVERSHOOT: f64 = 42.0;
        let seat = all.iter().position(|other| *other == server).unwrap_or(0);
        let own = layout.position(server);
        let [one, other] = [1, all.len() - 1].map(|step| layout.position(all[(seat + step) % all.len()]));
        let middles = [one, other].map(|neighbor| own.towards(neighbor, 0.5));
        let along = if one == other { (one - own).turned() } else { other - one }.unit();
        // In a large ring, a server is almost in line with its two neighbors. Shift the zigzag inward, so that it doesn't touch the server.
        let inward = along.turned() * along.turned().dot(one - own).signum();
        let deeper =
            inward * (layout.shape.clearance() + 2.0 * SWING - (middles[0] - own).dot(inward)).max(0.0);
        let line = [middles[0] - along * OVERSHOOT + deeper, middles[1] + along * OVERSHOOT + deeper];
        Tear::along(&line, ServerSet::from_iter([server]), layout)
    }

    pub(super) fn draw(&self) -> Html {
        html! { <polyline class="tear" points={points(&self.corners)} /> }
    }
}

/// The zigzag lines that separate each group, except the largest, from the other servers.
pub(super) fn between(groups: &[ServerSet], layout: Layout) -> Vec<Tear> {
    let main = groups.iter().max_by_key(|servers| servers.len());
    let all = layout.in_order(layout.servers);
    let mut tears = Vec::new();
    for &group in groups.iter().filter(|group| Some(*group) != main) {
        if layout.shape.is_ring() {
            tears.extend(match group.iter().next() {
                Some(server) if group.len() == 1 => Some(Tear::before(server, &all, layout)),
                _ => through_ring(group, &all, layout),
            });
            continue;
        }
        for pair in all.windows(2).filter(|pair| group.contains(pair[0]) != group.contains(pair[1])) {
            let middle = layout.position(pair[0]).towards(layout.position(pair[1]), 0.5);
            let reach = layout.shape.clearance() + TOOTH;
            let line = match layout.shape {
                Shape::Column => [layout.view.min().x, layout.view.max().x].map(|x| vector(x, middle.y)),
                _ => [-reach, reach + SWING].map(|y| vector(middle.x, y)),
            };
            tears.push(Tear::along(&line, group, layout));
        }
    }
    tears
}

/// Whether, in a ring, the zigzag lines alone separate all sides of a partition.
pub(crate) fn separate(groups: &[ServerSet], layout: Layout) -> bool {
    groups.len() == between(groups, layout).len() + 1
}

/// The zigzag line that separates a group from the other servers, if the group's servers are adjacent in the ring.
fn through_ring(group: ServerSet, all: &[ServerId], layout: Layout) -> Option<Tear> {
    const PIECES: u32 = 24;
    /// How far the zigzag extends outside the ring, as a fraction of the distance between the two servers that it passes between.
    const OVERSHOOT: f64 = 0.25;
    let size = all.len();
    let member = |index: usize| group.contains(all[index % size]);
    let begins = |index: &usize| member(*index) && !member(index + size - 1);
    let first = (0..size).find(begins)?;
    if 1 < (0..size).filter(begins).count() {
        return None;
    }
    let last = first + group.len() as usize - 1;
    let position = |index: usize| layout.position(all[index % size]);
    let (before, after) = (position(first + size - 1), position(last + 1));
    // The outward direction must be perpendicular to the line between two servers. The direction from the ring's center can't be used,
    // because it isn't perpendicular if the ring is flattened.
    let outward = |one: Vector, other: Vector| (one - other).turned();
    let middle = if before == after { (position(first) - before).unit() } else { outward(before, after) };
    // Each side of the partition has a background shape (an island). Compute how far the two shapes extend toward the center of the ring.
    let shore = layout.shape.shore();
    let own = layout.band(position(first), position(last), group);
    let others = layout.servers.difference(group);
    let theirs = if before == after { shore } else { layout.band(before, after, others) };
    let (inner, outer) = (before.dot(middle) + theirs, position(first).dot(middle) - own);
    // The zigzag line leaves the ring in two places. At each end of the group, it passes between the group's outermost server and that
    // server's neighbor.
    let gap = |one: Vector, other: Vector| {
        let between = one.towards(other, 0.5);
        (between, between + outward(one, other) * (OVERSHOOT * one.distance(other)))
    };
    let ((near, start), (far, end)) = (gap(before, position(first)), gap(position(last), after));
    let between = near.towards(far, 0.5);
    let bend = between + middle * ((inner + outer) / 2.0 - between.dot(middle));
    let control = bend * 2.0 - between;
    let mut line = vec![start];
    for piece in 0..=PIECES {
        let part = f64::from(piece) / f64::from(PIECES);
        line.push(near.towards(control, part).towards(control.towards(far, part), part));
    }
    line.push(end);
    Some(Tear::along(&line, group, layout))
}

/// Places a *Heal* button for each side of a partition that has a zigzag line. The button goes on that line, as near the middle as
/// possible. If there is no room on the line, the button goes beyond one of the line's ends.
pub(super) fn buttons(tears: &[Tear], space: &mut Space) -> Vec<Offer> {
    let (mut buttons, mut served) = (Vec::new(), ServerSet::EMPTY);
    for Tear { group, corners, .. } in tears {
        let (Some(first), Some(last)) = (corners.first(), corners.last()) else { continue };
        let plate = offers::plate(translated("Heal"), space.layout);
        let (middle, beyond) = (corners.len() / 2, (*last - *first).unit() * (plate.size.y / 2.0));
        let area = |at| Rect::new(at, plate.size).moved_into(space.layout.view.inflated(-MARGIN));
        let mut places = Vec::new();
        for step in 0..=middle {
            places.extend([area(corners[middle - step]), area(*corners.get(middle + step).unwrap_or(last))]);
        }
        places.extend([area(*last + beyond), area(*first - beyond)]);
        if served != *group
            && let Some(at) = space.place(&places).or_else(|| space.beside(group.iter().next()?, plate.size))
        {
            let label = tr!("Heal all links between {} and the others", text::servers(*group));
            buttons.push(Offer {
                command: stage::Command::Rejoin(*group).into(),
                class: "heal",
                label,
                plate,
                at,
            });
            served = *group;
        }
    }
    buttons
}
