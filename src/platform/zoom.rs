//! Corrects mouse and touch coordinates for elements that are scaled with the CSS property `zoom`.

use std::iter::successors;

use js_sys::Reflect;
use web_sys::Element;

use crate::platform::window;

/// Converts a pointer coordinate to the units of this element's `getBoundingClientRect`. Browsers without `currentCSSZoom`, such as WebKit,
/// report that rectangle in the element's own zoomed pixels, so the coordinate must be divided by the zoom.
pub(crate) fn in_units_of(element: &Element, coordinate: i32) -> f64 {
    if Reflect::has(element, &"currentCSSZoom".into()).unwrap_or_default() {
        return coordinate.into();
    }
    let ancestors = successors(Some(element.clone()), |child| child.parent_element());
    f64::from(coordinate) / ancestors.filter_map(|ancestor| own_zoom(&ancestor)).product::<f64>()
}

fn own_zoom(element: &Element) -> Option<f64> {
    let style = window()?.get_computed_style(element).ok()??;
    let zoom = js_sys::parse_float(&style.get_property_value("zoom").ok()?);
    (zoom > 0.0).then_some(zoom)
}
