use raft::{ClientId, ServerId};

use super::*;

fn needs(servers: u8, clients: u32) -> Needs {
    let mut needs = Needs { has_column: 0 < clients, ..Needs::of(ServerSet::first(servers)) };
    (1..=clients).for_each(|client| needs.clients.insert(ClientId(client)));
    needs
}

/// Calls `check` with many layouts, each with its size in pixels and its description.
fn each_layout(check: impl Fn(Layout, Vector, &str)) {
    for plain in (1..=9).flat_map(|servers| [0, 2, 10].map(|clients| needs(servers, clients))) {
        for needs in [plain, Needs { has_labels: true, keeps_clients: true, ..plain }] {
            for width in [200.0, 346.0, 480.0, 700.0, 1400.0] {
                for pixels in
                    [48.0, 90.0, 149.0, 150.0, 210.0, 330.0, 760.0].map(|height| vector(width, height))
                {
                    check(needs.fit(pixels), pixels, &format!("{needs:?} in {pixels}"));
                }
            }
        }
    }
}

#[test]
fn the_ring_closes() {
    for count in 2..=MAX_SERVERS {
        let mut points = vec![ORIGIN; count];
        unit_ring(&mut points);
        assert!(
            (points[0].distance(points[1]) - points[0].distance(points[count - 1])).abs() < 0.001,
            "{count}"
        );
    }
}

#[test]
fn every_client_and_every_server_with_its_island_is_visible_and_touches_no_other() {
    each_layout(|layout, _, case| {
        let (reach, servers) = (layout.shape.shore() + 1.5, layout.positions());
        for (index, at) in servers.iter().enumerate() {
            assert!(layout.view.contains(Rect::new(*at, ORIGIN).inflated(reach)), "{case}");
            assert!(servers[..index].iter().all(|other| 2.0 * reach < other.distance(*at)), "{case}");
        }
        let clients: Vec<Rect> = layout.clients.iter().map(|client| layout.client(client).area).collect();
        for (index, area) in clients.iter().enumerate() {
            assert!(layout.view.contains(*area), "{case}");
            assert!(servers.iter().all(|at| reach < area.distance(*at)), "{case}");
            assert!(clients[..index].iter().all(|other| !other.overlaps(*area)), "{case}");
        }
    });
}

#[test]
fn letters_have_12_pixels_and_targets_44_where_the_width_allows() {
    each_layout(|layout, pixels, case| {
        let scale = pixels.x / layout.view.size.x;
        assert!(12.0 <= layout.font_size * scale, "{case}");
        let target = 2.0 * layout.shape.radii().halo * scale;
        assert!(44.0 <= target || pixels.x < 47.0 * f64::from(layout.servers.len()), "{case}: {target}");
    });
}

#[test]
fn servers_shrink_then_the_client_leaves_and_then_the_ring_becomes_a_row() {
    for (width, height, expected) in [
        (1140.0, 810.0, (Shape::Ring, 62.0, 1)),
        (760.0, 540.0, (Shape::Ring, 41.0, 1)),
        (376.0, 248.0, (Shape::Ring, 26.0, 1)),
        (376.0, 170.0, (Shape::TightRing, 26.0, 1)),
        (200.0, 160.0, (Shape::TightRing, 25.0, 0)),
        (346.0, 140.0, (Shape::Row, 26.0, 0)),
        (346.0, 48.0, (Shape::Row, 20.0, 0)),
    ] {
        let layout = needs(5, 1).fit(vector(width, height));
        let radius = (BODY * width / layout.view.size.x).round();
        assert_eq!((layout.shape, radius, layout.clients.len()), expected, "{width}×{height}");
    }
}

#[test]
fn the_clients_of_a_story_stay_beside_a_row_on_a_phone() {
    for (height, style) in
        [(52.0, ClientStyle::Name), (90.0, ClientStyle::Words), (145.0, ClientStyle::Figure)]
    {
        let layout = Needs { keeps_clients: true, ..needs(5, 2) }.fit(vector(346.0, height));
        assert_eq!((layout.clients.len(), layout.client_style), (2, style));
    }
}

#[test]
fn in_a_ring_a_wire_passes_the_other_servers() {
    for servers in 1..=7 {
        for layout in [vector(850.0, 540.0), vector(376.0, 248.0)].map(|pixels| needs(servers, 2).fit(pixels))
        {
            for client in layout.clients.iter() {
                for server in layout.servers.iter() {
                    let (wire, others) = (layout.wire(client, server), layout.servers.without(server));
                    let is_clear = (0..=40).all(|step| BODY < layout.distance(wire.at(25 * step), others));
                    assert!(is_clear, "{client:?} to {server} of {servers}");
                }
            }
        }
    }
}

#[test]
fn servers_are_in_the_order_of_their_numbers() {
    let ids = [2, 5, 9].map(ServerId::new);
    let [some, all] =
        [Needs::of(ids.into_iter().collect()), needs(3, 0)].map(|needs| needs.fit(vector(700.0, 500.0)));
    assert_eq!(ids.map(|id| some.position(id)), all.positions());
}
