use experiment::Experiment;
use raft::Time;

use super::*;

const MAX_SERVERS: u8 = 9;

/// The maximum number of groups. Partitions into three would take a minute for more servers.
const fn groups_of(servers: u8) -> usize {
    if servers <= 6 { 3 } else { 2 }
}

fn ring(servers: u8) -> Ring {
    Ring::new(ServerSet::first(servers)).fitted(700.0, 500.0)
}

fn group(servers: ServerSet) -> NetworkSide {
    NetworkSide { servers, votes: (servers.len(), 9), quorum: QuorumStatus::NoLeader }
}

/// All partitions of this many servers into at most this many groups.
fn partitions(servers: u8, max: usize) -> Vec<Vec<NetworkSide>> {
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
    let several = all.into_iter().filter(|groups| 1 < groups.len());
    several.map(|groups| groups.into_iter().map(group).collect()).collect()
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
        let ring = ring(servers);
        for groups in partitions(servers, groups_of(servers)) {
            for own in &groups {
                let island = island(ring, own.servers, &groups);
                let positions: Vec<Vector> = own.servers.iter().map(|server| ring.position(server)).collect();
                assert_eq!(island.discs, positions);
                for other in ring.servers.difference(own.servers).iter() {
                    let position = ring.position(other);
                    let shore =
                        |band: &Bridge| position.distance_to_line(band.from, band.to) - band.half_width;
                    let near = island.bands.iter().map(shore).fold(f64::MAX, f64::min);
                    assert!(BODY + 5.0 < near, "{other} of {servers}: {near} from {:?}", own.servers);
                    assert!(
                        !island.filled || !is_inside(&island.discs, position),
                        "{other} in {:?}",
                        own.servers
                    );
                    let apart = positions.iter().map(|own| own.distance(position)).fold(f64::MAX, f64::min);
                    assert!(2.0 * (BODY + SHORE) < apart, "{other} of {servers}");
                }
            }
        }
    }
}

#[test]
fn every_island_has_a_label_that_covers_nothing() {
    check_labels(2..=5);
}

#[test]
#[ignore = "slow"]
fn sweep_every_island_of_a_large_cluster_has_a_label_that_covers_nothing() {
    check_labels(6..=MAX_SERVERS);
}

fn check_labels(sizes: std::ops::RangeInclusive<u8>) {
    for servers in sizes {
        let ring = ring(servers);
        for groups in partitions(servers, groups_of(servers)) {
            let (names, half) = (Vec::from_iter(names(ring, &groups).iter().map(|name| name.0)), NAME);
            assert_eq!(names.len(), groups.len());
            for (index, name) in names.iter().enumerate() {
                assert!(is_clear(ring, *name, half), "{servers}: {groups:?}");
                let apart = names[..index].iter().all(|other| are_apart(*name, *other, half, half));
                assert!(apart, "{servers}: {groups:?} at {names:?}");
            }
        }
    }
}

#[test]
fn with_up_to_seven_servers_no_message_passes_the_label_of_a_side() {
    for ring in (3..=7).map(|servers| ring(servers).with_labels().fitted(700.0, 500.0)) {
        for groups in partitions(ring.servers.len() as u8, 2) {
            for (name, _) in names(ring, &groups) {
                assert!(is_outside(ring, &[], name, NAME), "{groups:?} at {name}, {:?}", ring.view_box());
            }
        }
    }
}

#[test]
fn a_partition_can_be_healed_at_its_gap_unless_the_islands_cross() {
    for servers in 2..=MAX_SERVERS {
        let ring = ring(servers);
        for groups in partitions(servers, 2) {
            let gaps = gaps(ring, &groups);
            let across = cross(ring, groups[0].servers, groups[1].servers);
            assert_eq!(gaps.len(), usize::from(!across), "{servers}: {groups:?}");
            for gap in gaps {
                assert!(is_clear(ring, gap.heal, BUTTON), "{servers}: {groups:?} at {:?}", gap.heal);
                let clear =
                    names(ring, &groups).iter().all(|(name, _)| are_apart(*name, gap.heal, NAME, BUTTON));
                assert!(clear, "{servers}: {groups:?}");
            }
        }
    }
}

#[test]
fn a_side_counts_the_voters_although_a_new_server_knows_no_members_yet() {
    let text = "servers 3\nelect S1\nrequest set x 1\nuntil C1 answered\nadd S4\npartition S1 | S2 S3 S4";
    let mut run = Experiment::new(scenario::Scenario::parse(text).unwrap()).unwrap();
    run.run(Time::from_micros(10_000_000), 10_000, |run| !sides(run.world()).is_empty());
    assert_eq!(groups(run.world()).iter().map(NetworkSide::share).collect::<Vec<_>>(), ["1 of 4", "2 of 3"]);
}

#[test]
fn the_line_of_a_partition_crosses_no_server_however_flat_the_ring_is() {
    for (servers, (width, height)) in
        (2..=MAX_SERVERS).flat_map(|n| [(700.0, 500.0), (700.0, 230.0), (260.0, 500.0)].map(|size| (n, size)))
    {
        let ring = Ring::new(ServerSet::first(servers)).fitted(width, height);
        for Gap { corners, .. } in partitions(servers, 2).iter().flat_map(|groups| gaps(ring, groups)) {
            for point in corners {
                let is_clear = ring.servers.iter().all(|server| BODY < ring.position(server).distance(point));
                assert!(is_clear, "{servers} servers in {width}×{height}: {point}");
            }
        }
    }
}
