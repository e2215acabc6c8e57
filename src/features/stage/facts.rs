//! The panel of facts below the cluster. The panel shows the values of options, and draws durations as bars on a common scale.
//! `focus::facts` chooses the facts.

use sim::Span;

use super::geometry::{BASELINE, Layout, rectangle, usual_width};
use crate::features::prelude::*;
use crate::ui::point::{Rect, px, vector};

/// `ROW` is the height of a row, `PADDING` is the space around the rows, and `MAX_BAR` is the width of the longest bar. All are in em.
const ROW: f64 = 1.55;
const PADDING: f64 = 0.5;
const MAX_BAR: f64 = 22.0;

/// A row of the panel.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Fact {
    pub(crate) words: String,
    span: Option<Span>,
}

impl Fact {
    pub(crate) fn note(words: String) -> Fact {
        Fact { words, span: None }
    }

    pub(crate) fn bar(name: &str, span: Span) -> Fact {
        let [min, max] = [span.min, span.max].map(Duration::as_millis);
        let length = if min == max { format!("{max} ms") } else { format!("{min}–{max} ms") };
        Fact { words: tr!("{}: {}", name, length), span: Some(span) }
    }
}

/// The height of the panel with its margin, in em.
pub(super) fn height(rows: usize) -> f64 {
    rows as f64 * ROW + 2.5 * PADDING
}

/// The area of the panel, at the bottom of the picture.
pub(super) fn area(facts: &[Fact], layout: Layout) -> Rect {
    let em = layout.font_size;
    let bars = if facts.iter().any(|fact| fact.span.is_some()) { MAX_BAR * em } else { 0.0 };
    let words = facts.iter().map(|fact| usual_width(&fact.words, em)).fold(0.0, f64::max);
    let width = (words + bars + 4.0 * PADDING * em).min(layout.view.size.x - 2.0);
    let size = vector(width, (height(facts.len()) - PADDING / 2.0) * em - 1.0);
    Rect::new(vector(layout.view.center.x, layout.view.max().y - 1.0 - size.y / 2.0), size)
}

/// Draws the panel. A bar is solid up to the minimum of its range, and pale from there to the maximum.
pub(super) fn draw(facts: &[Fact], layout: Layout) -> Html {
    let em = layout.font_size;
    let area = area(facts, layout);
    let left = area.min().x + 2.0 * PADDING * em;
    let right = area.max().x - 2.0 * PADDING * em;
    let bars = || facts.iter().filter_map(|fact| Some((fact, fact.span?)));
    let longest = bars().map(|(_, span)| span.max.as_micros()).fold(1, u64::max);
    let start =
        left + bars().map(|(fact, _)| usual_width(&fact.words, em)).fold(0.0, f64::max) + 2.0 * PADDING * em;
    let row = |(index, fact): (usize, &Fact)| {
        let middle = area.min().y + (PADDING + (index as f64 + 0.5) * ROW) * em;
        let bar = |class, length: Duration| {
            let width = ((right - start) * length.as_micros() as f64 / longest as f64).max(2.0);
            rectangle(class, Rect::new(vector(start + width / 2.0, middle), vector(width, em)), 2.0)
        };
        // Condense text that might be wider than the panel.
        let length = (usual_width(&fact.words, em) > right - left).then(|| px((right - left).max(0.0)));
        html! {
            <g>
                <text x={px(left)} y={px(middle + BASELINE * em)} lengthAdjust="spacingAndGlyphs" textLength={length}>{ &fact.words }</text>
                if let Some(span) = fact.span.filter(|_| start < right) {
                    { bar("longest", span.max) }{ bar("shortest", span.min) }
                }
            </g>
        }
    };
    html! { <g class="step-facts">{ rectangle("panel-box", area, PADDING * em) }{ for facts.iter().enumerate().map(row) }</g> }
}
