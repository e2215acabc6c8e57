use super::*;

const SIZES: [(f64, f64); 6] =
    [(900.0, 700.0), (800.0, 340.0), (376.0, 248.0), (350.0, 130.0), (380.0, 480.0), (200.0, 500.0)];

fn ring(servers: u8, clients: u32) -> Ring {
    Ring::new(ServerSet::first(servers)).with_clients((1..=clients).map(ClientId))
}

/// A follower's radius in a picture of this many pixels.
fn radius_px(ring: Ring, width: f64, height: f64) -> f64 {
    (BODY * height / ring.fitted(width, height).view_box()[3]).round()
}

#[test]
fn the_ring_closes() {
    for servers in 2..=9 {
        let (ring, id) = (Ring { radius: Vector { x: 200.0, y: 200.0 }, ..ring(servers, 0) }, ServerId::new);
        let [gap, first] = [servers, 2].map(|other| ring.position(id(1)).distance(ring.position(id(other))));
        assert!((gap - first).abs() < 0.1, "{servers}: {gap} and {first}");
    }
}

#[test]
fn every_server_label_and_client_is_visible_and_covers_no_other() {
    let rings = (1..=9).flat_map(|servers| [0, 1, 3, 10].map(|clients| ring(servers, clients)));
    for ring in rings.flat_map(|ring| [ring, ring.with_labels()]) {
        for (width, height) in SIZES {
            let ring = ring.fitted(width, height);
            let bodies = ring.positions().map(|at| (at, Vector { x: 0.7 * PLATE, y: 0.7 * PLATE }));
            let labels = ring.servers.iter().map(|server| ring.label(server));
            let all: Vec<_> =
                bodies.chain(labels).chain(ring.client_areas()).filter(|(_, half)| 0.0 < half.y).collect();
            let case = format!(
                "{} servers, {} clients, {width}×{height}",
                ring.servers.len(),
                ring.clients().count()
            );
            for (index, (at, half)) in all.iter().enumerate() {
                let half = half.minus(Vector { x: 0.1, y: 0.1 });
                assert!(is_within(ring.view_box(), *at, half), "{case}: {at}");
                assert!(
                    all[..index].iter().all(|(other, size)| are_apart(*at, *other, half, *size)),
                    "{case}: {at}"
                );
            }
        }
    }
}

#[test]
fn a_follower_has_a_radius_of_50_pixels_on_a_large_screen_and_of_26_on_a_phone() {
    assert_eq!([radius_px(ring(5, 1), 850.0, 540.0), radius_px(ring(5, 1), 376.0, 248.0)], [50.0, 26.0]);
}

#[test]
fn in_a_low_picture_the_ring_gets_flat_so_that_servers_keep_their_terms() {
    for servers in 1..=7 {
        assert!(2 <= ring(servers, 1).fitted(374.0, 150.0).lines(), "{servers}");
    }
}

#[test]
fn a_wire_passes_the_other_servers() {
    for ring in (1..=7).flat_map(|servers| {
        [(850.0, 540.0), (376.0, 248.0)].map(|(width, height)| ring(servers, 2).fitted(width, height))
    }) {
        for (client, server) in
            ring.clients().flat_map(|client| ring.servers.iter().map(move |server| (client, server)))
        {
            let points = (0..=40).map(|step| ring.wire(client, server).at(25 * step));
            let others = ring.servers.without(server);
            let mut distances =
                points.flat_map(|at| others.iter().map(move |other| at.distance(ring.position(other))));
            assert!(
                distances.all(|distance| BODY < distance),
                "{client:?} to {server} of {}",
                ring.servers.len()
            );
        }
    }
}

#[test]
fn servers_are_in_the_order_of_their_numbers() {
    let ids = [2, 5, 9].map(ServerId::new);
    let [some, all] =
        [Ring::new(ids.into_iter().collect()), ring(3, 0)].map(|ring| ring.fitted(700.0, 500.0));
    assert_eq!(ids.map(|id| some.position(id)), [1, 2, 3].map(|number| all.position(ServerId::new(number))));
}
