//! A report as a picture, for a design document.

use std::fmt::Write;

use formats::svg;

use crate::report::PlanReport;

const MARGIN: usize = 24;
/// The maximum width of a character in common fonts, at 14 pixels.
const LETTER: usize = 8;

/// Writes from top to bottom.
#[derive(Default)]
struct Pen {
    elements: String,
    y: usize,
}

impl Pen {
    fn put(&mut self, x: usize, text: &str, style: &str) {
        let text = svg::escape(text);
        let _ = writeln!(self.elements, r#"<text x="{x}" y="{}" {style}>{text}</text>"#, self.y);
    }

    fn paragraph(&mut self, text: &str, letters: usize, height: usize, style: &str) {
        for row in svg::wrap(text, letters) {
            self.y += height;
            self.put(MARGIN, &row, style);
        }
    }
}

impl PlanReport {
    /// The whole report as an SVG file.
    #[must_use]
    pub fn svg(&self) -> String {
        let (soft, bold) = (r##"fill="#5b616d""##, r#"font-weight="600""#);
        let (mut pen, mut width) = (Pen { y: 12, ..Pen::default() }, 900);
        pen.paragraph(&self.headline, 70, 30, r#"font-size="20" font-weight="600""#);
        pen.paragraph(&self.cluster, 110, 21, soft);
        for section in &self.sections {
            pen.y += 14;
            pen.paragraph(&section.title, 110, 22, bold);
            for (place, row) in section.rows.iter().enumerate() {
                pen.y += 24;
                let mut x = MARGIN;
                for (column, cell) in row.iter().enumerate() {
                    pen.put(x, cell, if place == 0 { soft } else { "" });
                    x += MARGIN
                        + LETTER
                            * section.rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
                }
                let _ = writeln!(
                    pen.elements,
                    r##"<path d="M{MARGIN} {}H{}" stroke="#e5e2da"/>"##,
                    pen.y + 7,
                    x - MARGIN
                );
                width = width.max(x);
            }
            pen.y += if section.rows.is_empty() { 0 } else { 6 };
            pen.paragraph(&section.text, 110, 21, "");
        }
        pen.paragraph(&format!("Your settings: {}", self.own_settings()), 110, 21, "");
        pen.y += 14;
        pen.paragraph(&self.method, 110, 21, soft);
        let height = pen.y + MARGIN;
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
             font-family=\"system-ui, sans-serif\" font-size=\"14\" fill=\"#171b24\">\n\
             <rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>\n{}</svg>\n",
            pen.elements
        )
    }
}
