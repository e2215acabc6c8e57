//! Scrolls elements into view.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, MouseEvent};

use crate::platform::find;

/// Finds the first element that matches `selector`, and scrolls its parent horizontally until the element is visible. Unlike the browser's
/// `scrollIntoView`, this never scrolls the host page.
pub(crate) fn show(root: &HtmlElement, selector: &str) {
    let Some(found) = find::<HtmlElement>(root, selector) else {
        return;
    };
    let Some(strip) = found.parent_element() else {
        return;
    };
    let (ours, space) = (found.get_bounding_client_rect(), strip.get_bounding_client_rect());
    let past_end = (ours.right() - space.right()).max(0.0);
    let before_start = (space.left() - ours.left()).max(0.0);
    strip.set_scroll_left(strip.scroll_left() + (past_end - before_start) as i32);
}

/// Scrolls a panel vertically until all elements that match `selector` are visible. If they don't all fit, the first one is shown.
pub(crate) fn reveal(panel: &Element, selector: &str) {
    let Ok(found) = panel.query_selector_all(selector) else {
        return;
    };
    let space = panel.get_bounding_client_rect();
    for index in (0..found.length()).rev() {
        if let Some(ours) = found.item(index).and_then(|found| found.dyn_into::<Element>().ok()) {
            let ours = ours.get_bounding_client_rect();
            let past_end = (ours.bottom() - space.bottom()).max(0.0);
            let before_start = (space.top() - ours.top()).max(0.0);
            panel.set_scroll_top(panel.scroll_top() + (past_end - before_start) as i32);
        }
    }
}

/// Toggles the `<details>` section whose summary was clicked. On opening, scrolls the section to the top of its panel
/// so that its content is visible.
pub(crate) fn raise_unfolded(event: &MouseEvent) {
    let section =
        event.target().and_then(|target| target.dyn_into::<Element>().ok()?.closest("details").ok()?);
    let Some((section, panel)) =
        section.and_then(|section| section.parent_element().map(|panel| (section, panel)))
    else {
        return;
    };
    event.prevent_default();
    if section.toggle_attribute("open") == Ok(true) {
        let below_top = section.get_bounding_client_rect().top() - panel.get_bounding_client_rect().top();
        panel.set_scroll_top(panel.scroll_top() + below_top as i32);
    }
}

/// In a very short window, as at 400% zoom, the whole page scrolls. If the top of the matching element is then above the viewport, this
/// scrolls the element back into view.
pub(crate) fn show_in_low_window(area: &Element, selector: &str) {
    let is_low = super::window()
        .and_then(|window| window.match_media("(height <= 18.75em)").ok()?)
        .is_some_and(|query| query.matches());
    if is_low
        && let Some(element) = find::<Element>(area, selector)
        && element.get_bounding_client_rect().top() < 0.0
    {
        element.scroll_into_view();
    }
}
