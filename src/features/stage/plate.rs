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
        // The browser can't be asked, because the first picture is drawn without one. These suit a wide font.
        let letter = |letter: char| match letter {
            ' ' | ',' | '.' | ':' | '\'' | 'f' | 'i' | 'j' | 'l' | 'r' | 't' => 0.4,
            letter if letter.is_ascii() => 0.67,
            _ => 1.0,
        };
        let widths = lines
            .iter()
            .enumerate()
            .map(|(index, line)| line.chars().map(letter).sum::<f64>() * if index == 0 { 1.0 } else { 0.94 });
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
        let Vector { x, y } = self.half;
        html! {
            <>
                <rect class="box" x={px(-x)} y={px(-y)} width={px(2.0 * x)} height={px(2.0 * y)} rx={px(y.min(14.0))} />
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
