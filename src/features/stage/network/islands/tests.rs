use super::*;
use crate::features::stage::geometry::{BODY, Needs};
use crate::ui::point::vector;

const MAX_SERVERS: u8 = 9;

/// The maximum number of groups to test. With more than six servers, testing all partitions into three groups would take a minute.
const fn groups_of(servers: u8) -> usize {
    if servers <= 6 { 3 } else { 2 }
}

fn layout(servers: u8) -> Layout {
    Needs::of(ServerSet::first(servers)).fit(vector(700.0, 500.0))
}

/// All partitions of this many servers into at most this many groups.
fn partitions(servers: u8, max: usize) -> Vec<Vec<ServerSet>> {
    let mut all: Vec<Vec<ServerSet>> = vec![Vec::new()];
    for id in ServerSet::first(servers).iter() {
        let joined = |groups: &Vec<ServerSet>| {
            (0..=groups.len())
                .map(|index| {
                    let mut groups = groups.clone();
                    match groups.get_mut(index) {
                        Some(group) => drop(group.insert(id)),
                        None => groups.push([id].into_iter().collect()),
                    }
                    groups
                })
                .collect::<Vec<_>>()
        };
        all = all.iter().flat_map(joined).filter(|groups| groups.len() <= max).collect();
    }
    all.into_iter().filter(|groups| 1 < groups.len()).collect()
}

/// Whether a point lies within a polygon: a ray from it crosses the edges an odd number of times.
fn is_inside(corners: &[Vector], at: Vector) -> bool {
    let edges = (0..corners.len()).map(|index| (corners[index], corners[(index + 1) % corners.len()]));
    let crosses = |(a, b): &(Vector, Vector)| {
        (a.y <= at.y) != (b.y <= at.y) && at.x < a.x + (at.y - a.y) / (b.y - a.y) * (b.x - a.x)
    };
    edges.filter(crosses).count() % 2 == 1
}

#[test]
fn an_island_contains_its_servers_and_touches_no_other() {
    for servers in 2..=MAX_SERVERS {
        let layout = layout(servers);
        for groups in partitions(servers, groups_of(servers)) {
            for &own in &groups {
                let island = island(layout, own, &groups);
                let positions: Vec<Vector> = own.iter().map(|server| layout.position(server)).collect();
                assert_eq!(island.discs, positions);
                for other in layout.servers.difference(own).iter() {
                    let position = layout.position(other);
                    let shore = |band: &Band| {
                        position.distance_to_line(band.way.start, band.way.end) - band.half_width
                    };
                    let near = island.bands.iter().map(shore).fold(f64::MAX, f64::min);
                    assert!(BODY + 5.0 < near, "{other} of {servers}: {near} from {:?}", own);
                    assert!(!island.is_filled || !is_inside(&island.discs, position), "{other} in {:?}", own);
                    let apart = positions.iter().map(|own| own.distance(position)).fold(f64::MAX, f64::min);
                    assert!(2.0 * layout.shape.shore() < apart, "{other} of {servers}");
                }
            }
        }
    }
}

#[test]
fn a_partition_can_be_healed_at_its_tear_unless_the_islands_cross() {
    for servers in 2..=MAX_SERVERS {
        let layout = layout(servers);
        for groups in partitions(servers, 2) {
            let buttons = tears::buttons(&tears::between(&groups, layout), &mut Space::new(layout));
            assert_eq!(buttons.len(), usize::from(!cross(layout, groups[0], groups[1])), "{groups:?}");
        }
    }
}

#[test]
fn a_tear_crosses_no_server_however_flat_the_picture_is() {
    for servers in 2..=MAX_SERVERS {
        for pixels in [vector(700.0, 500.0), vector(700.0, 230.0), vector(260.0, 500.0), vector(346.0, 52.0)]
        {
            let layout = Needs::of(ServerSet::first(servers)).fit(pixels);
            for tear in partitions(servers, 2).iter().flat_map(|groups| tears::between(groups, layout)) {
                for point in tear.corners {
                    assert!(BODY < layout.distance(point, layout.servers), "{servers} in {pixels}: {point}");
                }
            }
        }
    }
}

#[test]
fn every_split_has_its_tears_and_servers_change_seats_only_for_that() {
    for servers in 2..=MAX_SERVERS {
        let usual = layout(servers);
        for groups in partitions(servers, groups_of(servers)) {
            let seated = usual.seated_by(&groups);
            assert!(tears::separate(&groups, seated), "{groups:?}");
            assert_eq!(seated.in_order(seated.servers).len(), usize::from(servers));
            let sit_together = groups.iter().all(|own| !cross(usual, *own, usual.servers.difference(*own)));
            assert_eq!(seated == usual, sit_together, "{groups:?}");
        }
    }
}
