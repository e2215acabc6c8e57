//! Draws an outline around each group of servers, and a label with the number of servers in the group.

use player::argument::{Argument, Group};
use raft::Term;

use super::DrawnMarks;
use super::outline::{self, Outline};
use crate::features::prelude::*;
use crate::features::stage::geometry::{Plate, Shape, Space};
use crate::features::stage::label::{Counter, Tone, most_at_a_step, with_shortened};
use crate::ui::point::{Rect, Vector, px, translate, vector};

/// Draws an outline and a label for each group of servers. `written` is the number of other labels that the lesson's author wrote for the
/// step. Those labels take priority over the automatic *In both* label, which points out the servers that two groups share.
pub(super) fn draw(argument: &Argument, written: usize, space: &mut Space) -> DrawnMarks {
    let layout = space.layout;
    let shared = argument.shared().intersection(layout.servers);
    let (mut outlines, mut labels) = (Vec::new(), Vec::new());
    for (rank, group) in argument.groups.iter().enumerate() {
        let servers = group.servers.intersection(layout.servers);
        let others =
            argument.groups.iter().filter(|other| *other != group).flat_map(|other| other.servers.iter());
        let outline = outline::around(
            servers,
            others.collect::<ServerSet>().intersection(layout.servers),
            rank,
            layout,
        );
        let tone = Tone::of(group.is_majority);
        let own = Some(servers.difference(shared)).filter(|own| !own.is_empty()).unwrap_or(servers);
        // The second outline is dashed if it could be confused with the first one, because both are black or because they overlap.
        let is_dashed = rank > 0 && !shared.is_empty()
            || tone == Tone::Neutral
                && argument.groups[..rank].iter().any(|other| other.is_majority.is_none());
        let look = classes!(tone.class(), is_dashed.then_some("dashed"));
        if labels.len() < most_at_a_step(layout) {
            labels.extend(label(group, look.clone(), &outline, own, space));
        }
        outlines.push(html! { <path class={classes!("group", look)} d={outline.path} /> });
    }
    // If one group contains the other, the overlap is obvious and isn't marked.
    let is_nested = argument.groups.iter().any(|group| group.servers == shared);
    let overlap = if is_nested { ServerSet::EMPTY } else { shared };
    for at in overlap.iter().map(|server| layout.position(server)) {
        outlines.push(html! { <circle class="in-both" cx={px(at.x)} cy={px(at.y)} r={px(layout.shape.radii().halo - 1.0)} /> });
    }
    if labels.len() + written < most_at_a_step(layout) {
        let plate = Plate::line(tr!("In both"), layout);
        let at = overlap.iter().find_map(|server| space.beside(server, plate.size));
        labels.extend(at.map(|at| plate.label("tag of-group", at)));
    }
    DrawnMarks {
        labels: labels.len(),
        hides_idle_links: !shared.is_empty(),
        below: outlines.into_iter().collect(),
        above: labels.into_iter().collect(),
    }
}

/// Draws a group's label, using the longest text that fits. The label goes on the outline, or next to a server in `own`, which holds the
/// servers that are in no other group.
fn label(group: &Group, look: Classes, outline: &Outline, own: ServerSet, space: &mut Space) -> Option<Html> {
    let layout = space.layout;
    let em = layout.font_size;
    let tone = Tone::of(group.is_majority);
    let counter = group.dots.map(|(count, total)| Counter { term: Term::ZERO, count, total });
    let with_dots = |words: &String| Some(Plate::line(words, layout).indented(counter?.width(em)));
    let with_sign = |words: &String| Plate::line([tone.sign(), words].concat(), layout);
    let plates = || {
        with_shortened(&group.words)
            .flat_map(|words| with_dots(&words).into_iter().chain([with_sign(&words)]))
    };
    // A label that is nearer to a server outside the group seems to describe that server, so prefer a shorter label in a better position.
    let distance = |area: Rect, servers: ServerSet| {
        servers.iter().map(|server| area.distance(layout.position(server))).fold(f64::MAX, f64::min)
    };
    let outside = layout.servers.difference(group.servers);
    let is_near = |area: Rect| !layout.shape.is_ring() || distance(area, own) <= distance(area, outside);
    let mut tries =
        [true, false].into_iter().flat_map(|is_strict| plates().map(move |plate| (plate, is_strict)));
    let (plate, at) = tries.find_map(|(plate, is_strict)| {
        let mut places = places(plate.size, group, outline, own, space);
        places.retain(|area| !is_strict || is_near(*area) && space.is_off_tears(*area));
        Some((plate, space.place(&places)?))
    })?;
    let dots = counter.filter(|_| plate.indent > 0.0).map(|counter| counter.draw(-plate.size.x / 2.0, em));
    Some(
        html! { <g class={classes!("plate", "tag", "of-group", look)} transform={translate(at)}>{ plate.draw() }{ dots }</g> },
    )
}

fn places(size: Vector, group: &Group, outline: &Outline, own: ServerSet, space: &Space) -> Vec<Rect> {
    let layout = space.layout;
    let inside = layout.view.inflated(-1.0);
    if layout.shape == Shape::Column {
        // The label goes to the right end of a gap. A gap at the edge of the outline may belong to another group, too, so gaps inside the
        // outline come first.
        let mut places = Vec::new();
        for (servers, is_inside) in [(own, true), (own, false), (group.servers, false)] {
            for (server, side) in servers.iter().flat_map(|server| [(server, 1.0), (server, -1.0)]) {
                let neighbor = layout.position(server) + vector(0.0, side * layout.pitch());
                if !is_inside || layout.distance(neighbor, group.servers) < 1.0 {
                    places.extend(layout.places_in_gap(server, side, size).into_iter().rev());
                }
            }
        }
        places.extend(layout.places_below_rows(size).into_iter().rev());
        return places;
    }
    let on_rim = |&(point, outward): &(Vector, Vector)| {
        let reach = (outward.x * size.x).abs() + (outward.y * size.y).abs();
        [0.2, 0.42].map(|part| Rect::new(point + outward * (part * reach), size).moved_into(inside))
    };
    let beside = own.iter().flat_map(|server| {
        let is_near =
            move |area: Rect| area.distance(layout.position(server)) <= layout.shape.shore() + Space::BESIDE;
        space.around(server, size, 1.0, &is_near)
    });
    let (clear, crossing): (Vec<_>, Vec<_>) =
        outline.rim.iter().flat_map(on_rim).chain(beside).partition(|area| space.is_off_lines(*area));
    [clear, crossing].concat()
}
