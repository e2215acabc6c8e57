//! Positions the popup that explains a glossary word.

use web_sys::{DomRect, Element, HtmlElement};

use crate::platform;

/// A rectangle in the window, in pixels.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Area {
    left: f64,
    top: f64,
    width: f64,
    height: f64,
}

impl Area {
    fn of(element: &Element) -> Area {
        let area: DomRect = element.get_bounding_client_rect();
        Area { left: area.left(), top: area.top(), width: area.width(), height: area.height() }
    }

    fn right(self) -> f64 {
        self.left + self.width
    }

    fn bottom(self) -> f64 {
        self.top + self.height
    }

    fn overlaps(self, other: Area) -> bool {
        self.left < other.right()
            && other.left < self.right()
            && self.top < other.bottom()
            && other.top < self.bottom()
    }

    fn contains(self, other: Area) -> bool {
        self.left <= other.left
            && other.right() <= self.right()
            && self.top <= other.top
            && other.bottom() <= self.bottom()
    }
}

/// Shows the popup (`card`) that explains a glossary word, near that word.
pub(super) fn put(card: &HtmlElement, word: &Element) {
    // Browsers without popovers show the card as a part of the page.
    let _ = card.show_popover();
    let move_to = |left: f64, top: f64| {
        // These only fail for invalid names.
        let _ = card.style().set_property("left", &format!("{}px", crate::text::thousandths(left)));
        let _ = card.style().set_property("top", &format!("{}px", crate::text::thousandths(top)));
    };
    move_to(0.0, 0.0);
    let app = word.closest(".app").ok().flatten();
    let stage = app.and_then(|app| app.query_selector(".picture").ok()?);
    let origin = Area::of(card);
    let (left, top) =
        corner(Area::of(word), origin, window().unwrap_or(origin), stage.as_ref().map(Area::of));
    move_to(left - origin.left, top - origin.top);
}

fn window() -> Option<Area> {
    let window = platform::window()?;
    let (width, height) = (window.inner_width().ok()?.as_f64()?, window.inner_height().ok()?.as_f64()?);
    Some(Area { left: 0.0, top: 0.0, width, height })
}

/// Chooses the top left corner for the popup (`card`). To avoid covering a server, this function tries three positions in order: below the
/// word, above the word, and below the picture of the cluster (`stage`).
fn corner(word: Area, card: Area, window: Area, stage: Option<Area>) -> (f64, f64) {
    let left = word.left.min(window.right() - card.width).max(0.0);
    let above = word.top - card.height;
    let tops = [Some(word.bottom()), Some(above), stage.map(Area::bottom)];
    let is_free = |top: &f64| {
        let card = Area { left, top: *top, ..card };
        window.contains(card) && !stage.is_some_and(|stage| stage.overlaps(card))
    };
    let top = tops.into_iter().flatten().find(is_free);
    (left, top.unwrap_or_else(|| word.bottom().min(window.bottom() - card.height).max(0.0)))
}

#[cfg(test)]
mod tests {
    use super::*;

    const WINDOW: Area = Area { left: 0.0, top: 0.0, width: 400.0, height: 800.0 };
    const STAGE: Area = Area { left: 0.0, top: 150.0, width: 400.0, height: 300.0 };
    const CARD: Area = Area { left: 0.0, top: 0.0, width: 300.0, height: 80.0 };

    /// The card's top left corner for a word whose top left corner is at this position.
    fn at(left: f64, top: f64) -> (f64, f64) {
        corner(Area { left, top, width: 50.0, height: 20.0 }, CARD, WINDOW, Some(STAGE))
    }

    #[test]
    fn an_explanation_opens_below_its_word() {
        assert_eq!(at(20.0, 500.0), (20.0, 520.0));
        assert_eq!(at(20.0, 20.0), (20.0, 40.0));
    }

    #[test]
    fn an_explanation_covers_no_server_and_stays_in_the_window() {
        assert_eq!(at(20.0, 120.0), (20.0, 40.0), "above the word, since the stage is below it");
        assert_eq!(at(20.0, 70.0), (20.0, 450.0), "below the stage, since there is no room above the word");
        assert_eq!(at(20.0, 770.0), (20.0, 690.0), "above the word at the end of the window");
        assert_eq!(at(330.0, 500.0), (100.0, 520.0));
    }
}
