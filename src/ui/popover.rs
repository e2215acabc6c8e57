//! A box that floats beside another element, within the frame.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::point::{Rect, Vector, px, vector};
use super::use_size;

/// The distance from the anchor, and from the edges of the frame, in pixels.
const GAP: f64 = 6.0;

#[derive(PartialEq, Properties)]
pub(crate) struct PopoverProps {
    /// The selector of the element that the box stands beside.
    pub(crate) anchor: String,
    /// The selector of the elements that the box should leave in sight.
    pub(crate) avoids: &'static str,
    pub(crate) class: &'static str,
    pub(crate) label: String,
    pub(crate) children: Html,
}

/// Draws a layer over its parent, and the box in that layer.
#[component]
pub(crate) fn Popover(props: &PopoverProps) -> Html {
    let layer = use_node_ref();
    let arrange = {
        let layer = layer.clone();
        let anchor = props.anchor.clone();
        let avoids = props.avoids;
        move || _ = layer.cast().and_then(|layer| arrange(&layer, &anchor, avoids))
    };
    let resized = arrange.clone();
    use_size(&layer, move |_, _| resized());
    use_effect(arrange);
    html! {
        <div class="popover" ref={layer}>
            <div class={props.class} role="group" aria-label={props.label.clone()} tabindex="-1">{ props.children.clone() }</div>
        </div>
    }
}

/// Measures the page, and moves the box to its place.
fn arrange(layer: &HtmlElement, anchor: &str, avoids: &str) -> Option<()> {
    let frame = layer.parent_element()?;
    let popup = layer.first_element_child()?.dyn_into::<HtmlElement>().ok()?;
    let origin = layer.get_bounding_client_rect();
    // A slide may be scaled with CSS, which changes the measured pixels, but not those of the style.
    let scale = origin.width() / f64::from(layer.offset_width());
    let area = |element: &Element| {
        let measured = element.get_bounding_client_rect();
        let size = vector(measured.width(), measured.height()) / scale;
        Rect::new(vector(measured.x() - origin.x(), measured.y() - origin.y()) / scale + size / 2.0, size)
    };
    let anchor = frame.query_selector(anchor).ok()??;
    let shape = anchor.query_selector(".body").ok()?.unwrap_or(anchor);
    let others = frame.query_selector_all(avoids).ok()?;
    let others: Vec<Rect> =
        (0..others.length()).filter_map(|index| Some(area(others.item(index)?.dyn_ref()?))).collect();
    let corner = place(area(&popup).size, area(&shape), area(layer), &others).min();
    popup.style().set_css_text(&format!("left:{}px;top:{}px", px(corner.x), px(corner.y)));
    Some(())
}

/// The place beside `anchor` and within `frame` that hides the smallest share of the anchor, and then of the `others`.
fn place(size: Vector, anchor: Rect, frame: Rect, others: &[Rect]) -> Rect {
    let away = (anchor.size + size) / 2.0 + vector(GAP, GAP);
    let along = (size - anchor.size) / 2.0;
    let hidden = |place: Rect, other: Rect| {
        let from = other.nearest(place.min());
        let to = other.nearest(place.max());
        (to.x - from.x) * (to.y - from.y) / (other.size.x * other.size.y).max(1.0)
    };
    let cost = |place: &Rect| {
        let shares =
            100.0 * hidden(*place, anchor) + others.iter().map(|other| hidden(*place, *other)).sum::<f64>();
        (1_000.0 * shares) as u64
    };
    let offsets = [0.0, 1.0, -1.0].into_iter().flat_map(|shift| {
        [1.0, -1.0].into_iter().flat_map(move |side| {
            [vector(shift * along.x, side * away.y), vector(side * away.x, shift * along.y)]
        })
    });
    let places =
        offsets.map(|offset| Rect::new(anchor.center + offset, size).moved_into(frame.inflated(-GAP)));
    places.min_by_key(cost).unwrap_or(anchor)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_box_stays_in_the_frame_and_beside_its_anchor_even_at_an_edge() {
        let size = vector(220.0, 150.0);
        for frame in [vector(358.0, 420.0), vector(390.0, 664.0), vector(680.0, 300.0), vector(1366.0, 650.0)]
        {
            let frame = Rect::new(frame / 2.0, frame);
            for (column, row) in
                (0..=10).flat_map(|column| (0..=10).map(move |row| (f64::from(column), f64::from(row))))
            {
                let at = vector(column * frame.size.x, row * frame.size.y) / 10.0;
                let anchor = Rect::new(at, vector(50.0, 50.0)).moved_into(frame);
                let popup = place(size, anchor, frame, &[]);
                assert!(frame.contains(popup) && !popup.overlaps(anchor), "{popup} for {anchor}");
                assert!(popup.overlaps(anchor.inflated(GAP + 1.0)), "{popup} is far from {anchor}");
            }
        }
    }

    #[test]
    fn the_box_leaves_a_neighbor_in_sight_if_it_can() {
        let frame = Rect::new(vector(500.0, 300.0), vector(1000.0, 600.0));
        let [anchor, below] = [300.0, 400.0].map(|y| Rect::new(vector(500.0, y), vector(60.0, 60.0)));
        assert!(!place(vector(220.0, 150.0), anchor, frame, &[below]).overlaps(below));
    }
}
