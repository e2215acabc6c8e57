//! Draws a partition. Each group of connected servers gets a background shape, called an island. A single server that is cut off needs no
//! island, and in a lesson the zigzag line between the sides is enough.

use super::sides::NetworkSide;
use super::tears::{self, Tear};
use crate::features::prelude::*;
use crate::features::stage::geometry::{Layout, Shape, Space, Trajectory};
use crate::features::stage::inputs::StageInputs;
use crate::features::stage::servers::offers::Offer;
use crate::ui::point::{Vector, points, px};

/// The width of the outline of an `Island`.
const OUTLINE: f64 = 1.5;
/// Half the width of a band that connects two servers on the same side of a partition. `ARC_BAND` is for a band that arcs over other
/// servers in a row. `CROSSING_BAND` is for a band that crosses the background shape of another side.
const ARC_BAND: f64 = 3.0;
const CROSSING_BAND: f64 = 12.0;

/// The background shape of one side of a partition. It consists of a disc around each server, and bands that connect the discs. The bands
/// are as wide as possible without touching the other sides.
struct Island {
    discs: Vec<Vector>,
    bands: Vec<Band>,
    /// Whether the polygon between the island's servers is filled, in addition to the discs and the bands that connect them.
    is_filled: bool,
}

struct Band {
    way: Trajectory,
    half_width: f64,
}

/// The drawings of a partition.
pub(crate) struct PartitionView {
    /// The bottom layer: the background shape of each side, and the zigzag lines (tears) between the sides.
    pub(crate) ground: Html,
    pub(crate) buttons: Vec<Offer>,
    /// Points along the zigzag lines.
    pub(crate) tears: Vec<Vector>,
}

pub(crate) fn view(sides: &[NetworkSide], space: &mut Space, inputs: StageInputs<'_>) -> PartitionView {
    let layout = space.layout;
    let groups: Vec<ServerSet> = sides.iter().map(|side| side.servers).collect();
    let mut tears = tears::between(&groups, layout);
    // When the reader acts as a server, a panel with that server's state replaces the logs. Shorten the zigzag lines so that they don't
    // cross the panel.
    if layout.shape == Shape::Column
        && let Some(you) = inputs.player.deciding_as()
    {
        let edge = layout.cells(you).min().x - tears::TOOTH;
        tears.iter_mut().for_each(|tear| tear.corners.retain(|corner| corner.x < edge));
    }
    let buttons = if inputs.controls.offers_healing { tears::buttons(&tears, space) } else { Vec::new() };
    let has_islands = match layout.shape {
        Shape::Row => true,
        Shape::Column => false,
        _ if inputs.room.plan.is_some() => !tears::separate(&groups, layout),
        _ => groups.iter().filter(|group| group.len() > 1).count() > 1,
    };
    let draw_side = |side: &NetworkSide| {
        let shape = has_islands.then(|| draw(&island(layout, side.servers, &groups), layout));
        html! { <g class="island" role="img" aria-label={side.description(inputs)}>{ shape }</g> }
    };
    let mut ground: Vec<Html> = sides.iter().map(draw_side).collect();
    ground.extend(tears.iter().map(Tear::draw));
    PartitionView {
        ground: ground.into_iter().collect(),
        buttons,
        tears: tears.into_iter().flat_map(|tear| tear.corners).collect(),
    }
}

fn island(layout: Layout, servers: ServerSet, groups: &[ServerSet]) -> Island {
    let members = layout.in_order(servers);
    let is_row = layout.shape == Shape::Row;
    let has_area = 2 < members.len() && !is_row;
    let is_alone = is_row || groups.iter().all(|other| *other == servers || !cross(layout, servers, *other));
    let band = |index: usize| {
        let (one, other) = (members[index], members[(index + 1) % members.len()]);
        let way = Trajectory::between(layout.position(one), layout.position(other), 0.0);
        if !is_row {
            let most = layout.band(way.start, way.end, servers);
            Band { way, half_width: if is_alone { most } else { most.min(CROSSING_BAND) } }
        } else if layout.servers.iter().any(|stranger| one < stranger && stranger < other) {
            Band { way: layout.link(one, other), half_width: ARC_BAND }
        } else {
            Band { way, half_width: layout.shape.shore() }
        }
    };
    let bands = (0..members.len() - usize::from(!has_area)).map(band).collect();
    let discs = members.iter().map(|server| layout.position(*server)).collect();
    Island { discs, bands, is_filled: has_area && is_alone }
}

/// Whether the background shapes of two groups cross, because their servers alternate around the ring. This can happen while a card
/// is open, because the servers aren't reordered then.
fn cross(layout: Layout, one: ServerSet, other: ServerSet) -> bool {
    let sides: Vec<bool> =
        layout.in_order(one.union(other)).into_iter().map(|server| one.contains(server)).collect();
    let next = sides.iter().cycle().skip(1);
    2 < sides.iter().zip(next).filter(|(side, next)| side != next).count()
}

/// Draws the background shape of one side of a partition. To get an outline, the shape is drawn twice, first a little larger.
fn draw(island: &Island, layout: Layout) -> Html {
    let shape = |class: &'static str, more: f64| {
        html! {
            <g {class}>
                if island.is_filled {
                    <polygon class="area" points={points(&island.discs)} />
                }
                for band in island.bands.iter() {
                    <path d={band.way.path()} stroke-width={px(2.0 * (band.half_width + more))} />
                }
                for at in island.discs.iter() {
                    <circle cx={px(at.x)} cy={px(at.y)} r={px(layout.shape.shore() + more)} />
                }
            </g>
        }
    };
    html! { <>{ shape("shore", OUTLINE) }{ shape("ground", 0.0) }</> }
}

#[cfg(test)]
mod tests;
