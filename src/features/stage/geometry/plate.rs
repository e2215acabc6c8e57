//! A plate is a box with one line of text. Messages, roles, counters and all other labels in the picture are drawn as plates.

use super::layout::{Layout, Shape};
use super::lettering::{PADDING, plate_height};
use crate::features::prelude::*;
use crate::ui::point::{ORIGIN, Rect, Vector, px, translate, vector};

/// How far the baseline of a line is below its middle, in em.
pub(crate) const BASELINE: f64 = 0.35;

/// A line of text in a box.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Plate {
    pub(crate) words: String,
    pub(crate) size: Vector,
    /// The space to the left of the text, for a row of dots that counts votes or copies.
    pub(crate) indent: f64,
    font_size: f64,
}

impl Plate {
    pub(crate) fn line(words: impl Into<String>, layout: Layout) -> Plate {
        let mut plate = Plate::sized(words, layout.font_size);
        if layout.shape == Shape::Column {
            plate.size.y = plate.size.y.min(layout.max_plate_height());
        }
        plate
    }

    pub(crate) fn sized(words: impl Into<String>, font_size: f64) -> Plate {
        let words = words.into();
        let size = vector(max_width(&words).max(1.0) * font_size + 2.0 * PADDING.x, plate_height(font_size));
        Plate { words, size, indent: 0.0, font_size }
    }

    /// A ✕ without a box. In the column layout, there is only room for the symbol itself, without padding.
    pub(crate) fn cross(layout: Layout) -> Plate {
        let plate = Plate::line("✕", layout);
        if layout.shape == Shape::Column {
            Plate { size: vector(0.8, 0.8) * layout.font_size, ..plate }
        } else {
            plate
        }
    }

    pub(crate) fn indented(self, indent: f64) -> Plate {
        Plate { size: self.size + vector(indent, 0.0), indent, ..self }
    }

    /// Draws the plate centered on the origin.
    pub(crate) fn draw(&self) -> Html {
        const CORNER: f64 = 7.0;
        html! {
            <>
                { rectangle("box", Rect::new(ORIGIN, self.size), CORNER) }
                <text direction={crate::words::direction(&self.words)} x={px(self.indent / 2.0)} y={px(BASELINE * self.font_size)}>{ &self.words }</text>
            </>
        }
    }

    /// Draws the plate centered on `at`. It is hidden from screen readers, which get the same facts from the servers and links.
    pub(crate) fn label(&self, class: &'static str, at: Vector) -> Html {
        html! { <g class={classes!("plate", class)} transform={translate(at)} aria-hidden="true">{ self.draw() }</g> }
    }
}

/// A rectangle whose corners have this radius.
pub(crate) fn rectangle(class: &'static str, area: Rect, corner: f64) -> Html {
    let (min, size) = (area.min(), area.size);
    html! { <rect {class} x={px(min.x)} y={px(min.y)} width={px(size.x)} height={px(size.y)} rx={px(corner)} /> }
}

/// Estimates the width of a text in a wide font, in em. The text can't be measured, because prerendering runs without a browser.
fn max_width(text: &str) -> f64 {
    const NARROW: f64 = 0.4;
    const LATIN: f64 = 0.67;
    let letter = |letter: char| match letter {
        ' ' | ',' | '.' | ':' | '\'' | 'f' | 'i' | 'j' | 'l' | 'r' | 't' => NARROW,
        'm' | 'M' | 'W' => 1.0,
        '!'..='~' => LATIN,
        _ => 1.0,
    };
    text.chars().map(letter).sum()
}

/// The width of a text in most fonts.
pub(crate) fn usual_width(text: &str, font_size: f64) -> f64 {
    const PART_OF_MAX: f64 = 0.88;
    PART_OF_MAX * max_width(text) * font_size
}

/// A line of text for a server or a client, centered vertically on `y`. The text is condensed if it might be wider than `room`.
pub(crate) fn fitted_line(class: &'static str, words: String, y: f64, font_size: f64, room: f64) -> Html {
    let is_tight = room < max_width(&words) * font_size;
    // A hidden picture leaves less than no room, and a negative length is an error in SVG.
    let length = is_tight.then(|| px(room.min(usual_width(&words, font_size)).max(0.0)));
    let adjust = length.is_some().then_some("spacingAndGlyphs");
    let y = px(y + BASELINE * font_size);
    html! { <text {class} {y} font-size={px(font_size)} lengthAdjust={adjust} textLength={length}>{ words }</text> }
}
