//! Words on a plate: the one shape of messages, roles, tallies and all other labels in the picture.

use super::ring::{Ring, translate};
use crate::features::prelude::*;
use crate::ui::point::{Vector, px};

/// Lines of text, of which the first is bold.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Plate {
    pub(super) lines: Vec<String>,
    /// Half its width and height.
    pub(super) half: Vector,
    line_height: f64,
}

impl Plate {
    pub(super) fn new(lines: Vec<String>, ring: Ring) -> Plate {
        let widths = lines
            .iter()
            .enumerate()
            .map(|(index, line)| width_of(line) * if index == 0 { 1.0 } else { 0.94 });
        let (width, line_height) = (widths.fold(1.0, f64::max) * ring.letters, 1.2 * ring.letters);
        let half = Vector { x: width / 2.0 + 8.0, y: lines.len() as f64 * line_height / 2.0 + 4.0 };
        Plate { lines, half, line_height }
    }

    pub(super) fn line(words: impl Into<String>, ring: Ring) -> Plate {
        Plate::new(vec![words.into()], ring)
    }

    /// The middle of a line, from the middle of the plate.
    pub(super) fn y(&self, line: usize) -> f64 {
        (line as f64 - (self.lines.len() - 1) as f64 / 2.0) * self.line_height
    }

    /// Around the origin.
    pub(super) fn draw(&self) -> Html {
        self.draw_with(self.half.y.min(16.0), Html::default())
    }

    /// As a cell of a log, around the origin. Its foot has the color of its term, and the second line.
    pub(super) fn draw_as_cell(&self) -> Html {
        const CORNER: f64 = 7.0;
        let Vector { x, y } = self.half;
        let top = if self.lines.len() == 1 { y - CORNER } else { 1.5 };
        let [left, right, inner, side, bottom] = [-x, x, x - CORNER, y - CORNER, y].map(px);
        let foot = format!(
            "M{left} {}H{right}V{side}Q{right} {bottom} {inner} {bottom}H-{inner}Q{left} {bottom} {left} {side}z",
            px(top)
        );
        self.draw_with(CORNER, html! { <path class="foot" d={foot} /> })
    }

    fn draw_with(&self, corner: f64, behind_words: Html) -> Html {
        let Vector { x, y } = self.half;
        html! {
            <>
                <rect class="box" x={px(-x)} y={px(-y)} width={px(2.0 * x)} height={px(2.0 * y)} rx={px(corner)} />
                { behind_words }
                for (index, line) in self.lines.iter().enumerate() {
                    <text y={px(self.y(index) + 0.29 * self.line_height)}>{ line }</text>
                }
            </>
        }
    }

    /// As a label. Screen readers get the same facts from the servers and links.
    pub(super) fn label(&self, class: impl Into<Classes>, at: Vector) -> Html {
        html! { <g class={classes!("plate", class.into())} transform={translate(at)} aria-hidden="true">{ self.draw() }</g> }
    }
}

/// The width of a text, in em. The browser can't be asked, because the first picture is drawn without one. This suits a wide font.
fn width_of(text: &str) -> f64 {
    let letter = |letter: char| match letter {
        ' ' | ',' | '.' | ':' | '\'' | 'f' | 'i' | 'j' | 'l' | 'r' | 't' => 0.4,
        letter if letter.is_ascii() => 0.67,
        _ => 1.0,
    };
    text.chars().map(letter).sum()
}

/// A centered line without a plate, with its baseline at `y`. If letters of this size would need more than `room`, they get narrower.
pub(super) fn fitted_line(class: &'static str, words: String, y: f64, letters: f64, room: f64) -> Html {
    let length = (room < 0.86 * width_of(&words) * letters).then(|| px(room));
    html! { <text {class} y={px(y)} lengthAdjust={length.is_some().then_some("spacingAndGlyphs")} textLength={length}>{ words }</text> }
}
